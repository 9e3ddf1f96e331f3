import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import type { Project } from '../emit/specifier.ts'

/** Derives the conventions for generated code from the `tsconfig*.json` files of a folder. `extends` is not followed. */
export function conventionsOf(root: string): Project {
  const files = readdirSync(root).filter(name => /^tsconfig.*\.json$/.test(name))
  const text = files.map(name => readFileSync(path.join(root, name), 'utf8').replace(/^\s*\/\/.*/gm, '')).join('\n')
  const sets = (...options: readonly string[]) => options.some(one => new RegExp(`"${one}"\\s*:\\s*true`).test(text))
  return {
    ending: sets('allowImportingTsExtensions', 'rewriteRelativeImportExtensions') ? '.ts' : '.js',
    unchecked: sets('noUnusedLocals', 'noUnusedParameters'),
  }
}
