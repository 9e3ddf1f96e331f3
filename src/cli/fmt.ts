import { realpathSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { readNamedText } from '../formats/input/files.ts'
import { format } from '../lang/format.ts'
import { parse } from '../lang/parse.ts'
import { projectRoot, readSources, specFolder } from '../spec-loader/load.ts'
import { print } from '../spec-loader/problems.ts'
import { asLines, type OutputOptions, printResult } from './shared/output.ts'
import { refuse } from './shared/refuse.ts'

/**
 * Formats specs, or with `check` only lists the unformatted files. A folder stands for the specs in it; the default is the project's. Exit
 * codes: 0 done, 1 `check` found some, 4 a file could not be read, parsed or written (the others are still processed).
 */
export async function run(
  targets: readonly string[],
  options: OutputOptions & { readonly check?: boolean },
): Promise<number> {
  if (targets.length === 0 && projectRoot() === undefined)
    return refuse('there is no project here; name the files or folders to format')
  const all = filesOf(targets.length > 0 ? targets : [path.relative('.', specFolder()) || '.'])
  const outcomes = all.map(file => formatFile(file, options))
  const files = all.filter((_, i) => outcomes[i] === 'differs')
  const lines = files.map(file => (options.check ? `${file} is not formatted` : file))
  if (files.length > 0 || !outcomes.includes('broken'))
    printResult(options, { changed: files.length > 0, files }, asLines(lines))
  if (outcomes.includes('broken')) return 4
  return options.check && files.length > 0 ? 1 : 0
}

function formatFile(file: string, options: { readonly check?: boolean }): 'same' | 'differs' | 'broken' {
  try {
    const text = readNamedText(file)
    const { tree, diagnostics } = parse(text, file)
    if (!tree) {
      process.stderr.write(print(diagnostics, new Map([[file, text]])))
      return 'broken'
    }
    const formatted = format(tree)
    if (formatted === text) return 'same'
    if (!options.check) replaceFile(file, formatted)
    return 'differs'
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === undefined) throw error
    process.stderr.write(`muster: ${(error as Error).message}\n`)
    return 'broken'
  }
}

/** Replaces a file atomically, so a reader finds the old text or the new one. Symbolic links and the mode are preserved. */
function replaceFile(file: string, text: string): void {
  const target = realpathSync(file)
  const fresh = `${target}.${process.pid}.new`
  try {
    writeFileSync(fresh, text, { mode: statSync(target).mode, flag: 'wx' })
    renameSync(fresh, target)
  } catch (error) {
    rmSync(fresh, { force: true })
    throw error
  }
}

function filesOf(targets: readonly string[]): string[] {
  return targets.flatMap(target => {
    const folder = statSync(target, { throwIfNoEntry: false })?.isDirectory()
    return folder ? readSources(target, target).map(source => source.file) : [target]
  })
}
