import { spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'

/** The result of one run of TLC. */
export interface TlcRun {
  readonly distinct: number
  readonly generated: number
  /** The depth of the complete search; `undefined` if the search ended early. */
  readonly depth: number | undefined
  /** The invariant that is violated, and how many steps lead there. */
  readonly violated?: { readonly invariant: string; readonly steps: number }
  /** A temporal property is violated. */
  readonly lasso?: true
  /** TLC's message for any other failure: an error in the module, or a runtime error in the spec. */
  readonly error?: string
  /** TLC was stopped at the time limit. */
  readonly late?: true
}

/** How long TLC may take for one run, in seconds. */
export const timeoutSeconds = Number(process.env.MUSTER_TLC_SECONDS ?? 120)

/** Why TLC cannot be run; `undefined` when it can. */
export function missingForTlc(): string | undefined {
  const jar = process.env.TLA2TOOLS
  if (!jar) return 'TLA2TOOLS does not name a tla2tools.jar'
  if (!existsSync(jar)) return `TLA2TOOLS names ${jar}, which is not there`
  return spawnSync('java', ['-version'], { stdio: 'ignore' }).error ? 'java is not installed' : undefined
}

/** Runs TLC with one worker on a module and a configuration. */
export function tlc(name: string, module: string, config: string): TlcRun {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-tlc-'))
  writeFileSync(path.join(folder, `${name}.tla`), module)
  writeFileSync(path.join(folder, `${name}.cfg`), config)
  // The serial collector keeps Java to one thread. TLC evaluates recursively, and a step of the view filter needs a deep stack.
  const java = ['-XX:+UseSerialGC', '-Xss64m', '-cp', process.env.TLA2TOOLS ?? '', 'tlc2.TLC']
  const options = ['-workers', '1', '-noGenerateSpecTE', '-metadir', path.join(folder, 'states')]
  const { stdout, stderr, error } = spawnSync('java', [...java, ...options, `${name}.tla`], {
    cwd: folder,
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
    timeout: 1000 * timeoutSeconds,
  })
  rmSync(folder, { recursive: true })
  const late = (error as NodeJS.ErrnoException | undefined)?.code === 'ETIMEDOUT'
  return { ...read(`${stdout}${stderr}`), ...(late && { late }) }
}

export function read(text: string): TlcRun {
  const number = (pattern: RegExp) => {
    const found = pattern.exec(text)?.[1]
    return found === undefined ? undefined : Number(found)
  }
  // The last of these lines has the totals; earlier ones report progress.
  const totals = [...text.matchAll(/(\d+) states generated, (\d+) distinct states found/g)].at(-1)
  const run = {
    distinct: Number(totals?.[2] ?? 0),
    generated: Number(totals?.[1] ?? 0),
    depth: number(/depth of the complete state graph search is (\d+)/),
  }
  const invariant = /Error: (?:Invariant|The invariant of) (\w+) is (?:violated|equal to FALSE)/.exec(text)?.[1]
  if (invariant !== undefined) {
    const states = [...text.matchAll(/^State (\d+):/gm)].map(found => Number(found[1]))
    return { ...run, violated: { invariant, steps: Math.max(1, ...states) - 1 } }
  }
  if (/Error: Temporal propert.* violated/.test(text)) return { ...run, lasso: true }
  const error = /Error: ([\s\S]{0,600})/.exec(text)?.[1] ?? (run.depth === undefined ? text.slice(-600) : undefined)
  return error === undefined ? run : { ...run, error }
}
