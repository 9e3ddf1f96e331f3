import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { type Timed, timed } from './timed.ts'

/** The result of an exhaustive, exact search by SPIN's verifier. */
export interface SpinRun {
  readonly distinct: number
  readonly transitions: number
  readonly errors: number
  /** The CPU time of the search, excluding generation and compilation. */
  readonly cpuSeconds: number
  readonly bytes: number
}

/** A compiled verifier, which can be run repeatedly. */
export interface Verifier {
  /** CPU seconds of `spin -a` and gcc. */
  readonly compileSeconds: number
  readonly run: () => SpinRun
  readonly remove: () => void
}

/** Returns which tool is missing, or `undefined` if SPIN can be run. */
export function missingForSpin(): string | undefined {
  for (const [tool, flag] of [
    ['spin', '-V'],
    ['gcc', '--version'],
  ] as const)
    try {
      execFileSync(tool, [flag], { stdio: 'ignore' })
    } catch {
      return `${tool} is not installed`
    }
  return undefined
}

/** The options of `spin -a` and of the verifier. */
interface Options {
  readonly spin?: readonly string[]
  readonly pan?: readonly string[]
}

/** Compiles a model with `gcc -O2` and these flags. */
export function verifier(
  promela: string,
  flags: readonly string[] = ['-DSAFETY', '-DNOREDUCE'],
  { spin = [], pan = ['-m1000000'] }: Options = {},
): Verifier {
  const folder = mkdtempSync(path.join(tmpdir(), 'muster-spin-'))
  writeFileSync(path.join(folder, 'model.pml'), promela)
  const generated = timed(['spin', ...spin, '-a', 'model.pml'], folder)
  const compiled = timed(['gcc', '-O2', ...flags, '-DMEMLIM=16000', '-w', '-o', 'pan', 'pan.c'], folder)
  return {
    compileSeconds: generated.cpuSeconds + compiled.cpuSeconds,
    run: () => read(timed(['./pan', ...pan], folder)),
    remove: () => rmSync(folder, { recursive: true }),
  }
}

function read({ stdout: text, cpuSeconds }: Timed): SpinRun {
  if (text.includes('max search depth too small')) throw new Error('SPIN truncated its search')
  const number = (pattern: RegExp, name: string) => {
    const found = pattern.exec(text)
    if (!found) throw new Error(`SPIN told no ${name}: ${text.slice(0, 400)}`)
    return Number(found[1])
  }
  return {
    distinct: number(/([\d.e+]+) states, stored/, 'states'),
    transitions: number(/([\d.e+]+) transitions/, 'transitions'),
    errors: number(/errors: (\d+)/, 'errors'),
    cpuSeconds,
    bytes: number(/([\d.]+)\s+total actual memory usage/, 'memory') * 2 ** 20,
  }
}
