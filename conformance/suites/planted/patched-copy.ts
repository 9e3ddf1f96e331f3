import {
  lstatSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  unlinkSync,
  writeFileSync,
} from 'node:fs'
import path from 'node:path'
import { packageRoot } from '../../../src/spec-loader/load.ts'

export interface Patch {
  /** A source file, relative to src/runtime. */
  readonly file: string
  /** Texts that the file has exactly once, each with its replacement. `$&` stands for the text. */
  readonly edits: Readonly<Record<string, string>>
}

/** Mirrors the checkout with links, and compiles patches of different files into the mirror. Returns the command that runs it. */
export async function patchedCopy(folder: string, patches: readonly Patch[]): Promise<string[]> {
  const { transformSync } = await import('rolldown/utils')
  symlinkSync(packageRoot(), folder)
  for (const patch of patches) {
    const options = { tsconfig: false, typescript: { rewriteImportExtensions: 'rewrite' } } as const
    const { code, errors } = transformSync(patch.file, patchedSource(patch), options)
    if (errors.length > 0) throw errors[0]
    replaceCompiled(folder, patch.file.replace(/ts$/, 'js'), code)
  }
  return [
    process.execPath,
    '--preserve-symlinks',
    '--preserve-symlinks-main',
    path.join(folder, 'dist/src/cli/main.js'),
  ]
}

/** Replaces a compiled file of a mirror. Its name is relative to src/runtime. */
export function replaceCompiled(mirror: string, file: string, code: string): void {
  replaceIn(mirror, `dist/src/runtime/${file}`, code)
}

/** Each linked folder on the way becomes a folder of links, so the original is not touched. */
function replaceIn(mirror: string, file: string, text: string): void {
  let at = mirror
  for (const name of file.split('/')) {
    if (lstatSync(at).isSymbolicLink()) {
      const original = readlinkSync(at)
      unlinkSync(at)
      mkdirSync(at)
      for (const entry of readdirSync(original)) symlinkSync(path.join(original, entry), path.join(at, entry))
    }
    at = path.join(at, name)
  }
  unlinkSync(at)
  writeFileSync(at, text)
}

/** Throws if the patch no longer applies. */
export function patchedSource({ file, edits }: Patch): string {
  let source = readFileSync(path.join(packageRoot(), 'src/runtime', file), 'utf8')
  for (const [text, replacement] of Object.entries(edits)) {
    const count = source.split(text).length - 1
    if (count !== 1) throw new Error(`src/runtime/${file} has this text ${count} times instead of once: ${text}`)
    source = source.replace(text, replacement)
  }
  return source
}
