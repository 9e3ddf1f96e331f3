import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { generatedFiles, isGenerated } from '../../emit/files.ts'
import { conventionsOf } from '../../project/tsconfig.ts'
import { loadPortable, loadSpecs, packageRoot, shippedFolder, specFolder } from '../../spec-loader/load.ts'
import { printProblems } from '../../spec-loader/problems.ts'
import { asLines, type OutputOptions, printResult } from '../shared/output.ts'
import { refuse } from '../shared/refuse.ts'
import { misuse } from '../shared/verdict-code.ts'

interface GenOptions extends OutputOptions {
  readonly check?: boolean
  readonly out?: string
  readonly spec?: string
}

/** A difference between a folder and the files that the specs generate. */
interface Drift {
  readonly file: string
  readonly how: 'missing' | 'changed' | 'stale'
}

/**
 * Generates gen/ from spec/. It writes only changed files, and removes those whose spec is gone. With `check` it reports the
 * differences and writes nothing. Exit codes: 0, 1 for a difference under `check`, 4 when the specs have errors.
 */
export async function run(options: GenOptions): Promise<number> {
  const folder = path.resolve(options.spec ?? specFolder())
  const root = path.dirname(folder)
  const out = path.resolve(options.out ?? path.join(root, 'gen'))
  const own = folder !== shippedFolder()
  if (out === path.join(packageRoot(), 'gen')) {
    if (own) return refuse(`${out} belongs to Muster; choose another folder with --out`)
    if (path.basename(path.dirname(root)) === 'node_modules')
      return refuse('there is no spec/ with a .mu file here or above; `muster new DIR` creates a project')
  }
  const specs = await loadSpecs(folder)
  printProblems(specs)
  if (!specs.program) return misuse
  const { program = specs.program } = await loadPortable(folder)
  const files = generatedFiles(program, own ? conventionsOf(root) : undefined)
  const foreign = own && [...files.keys()].map(file => path.join(out, file)).find(isHandwritten)
  if (foreign) return refuse(`${foreign} was not generated and would be overwritten; move it, or use --out`)
  return synchronise(out, files, options.check === true, options)
}

function isHandwritten(file: string): boolean {
  return existsSync(file) && !isGenerated(readFileSync(file, 'utf8'))
}

/** Makes a folder match the given files, or with `check` only reports the differences. Returns the exit code. */
export function synchronise(
  folder: string,
  files: ReadonlyMap<string, string>,
  check: boolean,
  output: OutputOptions = {},
): number {
  const drift = driftOf(folder, files)
  if (!check) for (const one of drift) write(folder, one, files.get(one.file))
  const shown = path.relative(process.cwd(), folder) || '.'
  const lines = [
    ...drift.map(one => `${shown}/${one.file}: ${check ? one.how : done[one.how]}`),
    ...(check && drift.length > 0 ? ['run npm run gen to update the generated files'] : []),
  ]
  printResult(output, { changed: drift.length > 0, files: drift.map(one => `${shown}/${one.file}`) }, asLines(lines))
  return check && drift.length > 0 ? 1 : 0
}

const done = { missing: 'written', changed: 'written', stale: 'removed' } as const

/** Lists the missing, changed and stale files, by path. A file that was not generated is never stale. */
export function driftOf(folder: string, files: ReadonlyMap<string, string>): Drift[] {
  const drift: Drift[] = []
  for (const [file, text] of files) {
    const at = path.join(folder, file)
    if (!existsSync(at)) drift.push({ file, how: 'missing' })
    else if (readFileSync(at, 'utf8') !== text) drift.push({ file, how: 'changed' })
  }
  for (const file of present(folder)) {
    if (!files.has(file) && isGenerated(readFileSync(path.join(folder, file), 'utf8')))
      drift.push({ file, how: 'stale' })
  }
  return drift.sort((a, b) => (a.file < b.file ? -1 : 1))
}

function present(folder: string): string[] {
  if (!existsSync(folder)) return []
  return readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .map(file => file.split(path.sep).join('/'))
    .filter(file => file.endsWith('.ts') || file.endsWith('.md'))
}

/** Replaces a file atomically, so that a concurrent reader sees either the old or the new text. */
function write(folder: string, drift: Drift, text: string | undefined): void {
  const at = path.join(folder, drift.file)
  if (text === undefined) {
    rmSync(at)
    return
  }
  mkdirSync(path.dirname(at), { recursive: true })
  writeFileSync(`${at}.new`, text)
  renameSync(`${at}.new`, at)
}
