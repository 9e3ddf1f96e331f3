import { createHash } from 'node:crypto'
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import type { SpecFile } from '../lang/check-parsed.ts'
import { bareTexts } from '../lang/elaborate/hash.ts'
import { isLibrary, libraryFiles, libraryModules } from '../lang/library.ts'
import type { Parsed } from '../lang/parse.ts'
import { packageRoot } from './project.ts'

// Parsing a spec takes longer than exploring a small model, so each build caches the syntax trees of the shipped specs in
// dist/trees. A file whose text has changed since is parsed again.

const built = path.basename(path.resolve(import.meta.dirname, '..', '..')) === 'dist'
const folder = path.join(packageRoot(), 'dist', 'trees')

/** Replaces the cached trees. */
export function keepTrees(files: readonly (SpecFile & Parsed)[]): void {
  rmSync(folder, { recursive: true, force: true })
  mkdirSync(folder, { recursive: true })
  for (const { module, file, text, tree } of files)
    if (tree)
      writeFileSync(fileOf(module), `${hashOf(file, text)}\n${JSON.stringify({ tree, bare: bareTexts(text, tree) })}`)
}

/** Returns the tree that the build cached for exactly this text, if there is one. */
export function cachedParse(source: SpecFile): Parsed | undefined {
  if (!built) return undefined
  const module = source.module.slice(isLibrary(source) ? libraryModules.length : 0)
  const file = source.file.slice(isLibrary(source) ? libraryFiles.length : 0)
  let cached: string
  try {
    cached = readFileSync(fileOf(module), 'utf8')
  } catch {
    return undefined
  }
  const end = cached.indexOf('\n')
  return cached.slice(0, end) === hashOf(file, source.text)
    ? { ...(JSON.parse(cached.slice(end + 1)) as Pick<Parsed, 'tree' | 'bare'>), diagnostics: [] }
    : undefined
}

/** The cache file of a module. Its first line is the result of `hashOf`, and the rest is JSON. */
function fileOf(module: string): string {
  return path.join(folder, `${module.replaceAll('/', '.')}.json`)
}

function hashOf(file: string, text: string): string {
  return createHash('sha256').update(`${file}\n${text}`).digest('hex')
}
