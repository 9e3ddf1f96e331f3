import { execFileSync } from 'node:child_process'
import path from 'node:path'
import { loadSpecs, modelsOf, packageRoot } from '../../src/spec-loader/load.ts'
import { missingForSpin, type SpinRun, type Verifier, verifier } from '../suites/spin/spin.ts'
import { references } from '../suites/spin/suite.ts'
import { median } from './figures.ts'

/** Each figure is the median of this many runs, in which the engines alternate. */
const runs = 5
const compared = ['Raft3211', 'TwoPhase8', 'Raft3300'] as const
/** SPIN takes minutes for this model, so it runs only once, with the faster flags. */
const large = 'Raft3300'
const protocols = [
  ...['Evs2', 'Evs2Lossy', 'Evs2Duplicating', 'Evs2Crash', 'Evs2Reboot', 'Evs2Split'],
  ...['Two', 'TwoCrash', 'Majority3', 'Majority5', 'TieBreakerGuard', 'LowestMoves'],
]

interface SearchResult {
  readonly model: string
  readonly verdict: string
  readonly distinct: number
  readonly generated: number
  readonly depth: number
  readonly cpuSeconds: number
  readonly bytes: number
  readonly reducerRuns: number
}

/**
 * Compares the explorer with SPIN, and measures it on the protocol models. Each run has its own
 * process, and reports the CPU time of the search alone, over all threads.
 */
export async function benchExplorer(write: (line: string) => void): Promise<void> {
  compareWithSpin(write)
  write('')
  await measureProtocols(write)
}

const engines: readonly (readonly [string, readonly string[]])[] = [
  ['JavaScript', ['--engine', 'javascript']],
  ['WebAssembly', []],
  ['WebAssembly, 2 workers', ['--workers', '2']],
  ['WebAssembly, 4 workers', ['--workers', '4']],
]
const spins: readonly (readonly [string, readonly string[]])[] = [
  ['SPIN, gcc -O2', []],
  ['SPIN, gcc -O2 -DSAFETY -DNOREDUCE', ['-DSAFETY', '-DNOREDUCE']],
]

function compareWithSpin(write: (line: string) => void): void {
  const missing = missingForSpin()
  if (missing) write(`without SPIN: ${missing}`)
  write('| model | by | distinct | generated | CPU s | bytes per state | times SPIN |')
  write('|---|---|---|---|---|---|---|')
  for (const name of compared) {
    const by = name === large ? spins.slice(1) : spins
    const pans = missing ? [] : by.map(([by, flags]) => [by, verifier(references[name] as string, flags)] as const)
    const ours = new Map<string, SearchResult[]>()
    const theirs = new Map<string, SpinRun[]>()
    for (let i = 0; i < runs; i++) {
      for (const [by, flags] of engines) push(ours, by, check(name, flags))
      if (i === 0 || name !== large) for (const [by, pan] of pans) push(theirs, by, pan.run())
    }
    for (const [, pan] of pans) (pan as Verifier).remove()
    const plain = theirs.get((by[0] as (typeof spins)[number])[0])
    const spin = plain && median(plain.map(one => one.cpuSeconds))
    for (const [by, found] of ours) {
      const [first] = found as [SearchResult, ...SearchResult[]]
      const seconds = median(found.map(one => one.cpuSeconds))
      write(
        row(
          name,
          by,
          first.distinct,
          first.generated,
          seconds,
          first.bytes,
          spin === undefined ? '' : (spin / seconds).toFixed(1),
        ),
      )
    }
    for (const [by, found] of theirs) {
      const [first] = found as [SpinRun, ...SpinRun[]]
      const seconds = median(found.map(one => one.cpuSeconds))
      write(row(name, by, first.distinct, first.transitions, seconds, first.bytes, ((spin ?? 0) / seconds).toFixed(1)))
    }
  }
}

function row(
  name: string,
  by: string,
  distinct: number,
  generated: number,
  seconds: number,
  bytes: number,
  times: string,
): string {
  return `| \`${name}\` | ${by} | ${count(distinct)} | ${count(generated)} | ${seconds.toFixed(2)} | ${(bytes / distinct).toFixed(0)} | ${times} |`
}

async function measureProtocols(write: (line: string) => void): Promise<void> {
  const { program } = await loadSpecs()
  const known = program ? modelsOf(program) : new Map()
  write('| model | distinct | CPU s | generated/s | distinct/s | steps cached | bytes per state |')
  write('|---|---|---|---|---|---|---|')
  for (const name of protocols.filter(one => known.has(one))) {
    const found = [...Array(runs)].map(() => check(name, []))
    const [first] = found as [SearchResult, ...SearchResult[]]
    const seconds = Math.max(0.001, median(found.map(one => one.cpuSeconds)))
    const rate = (n: number) => count(Math.round(n / seconds / 1000) * 1000)
    // In a world with views one action runs many steps, so the share of cached steps can come out negative, and is then omitted.
    const share = 1 - first.reducerRuns / first.generated
    const cached = share < 0 ? '' : `${(share * 100).toFixed(first.generated > 100_000 ? 2 : 1)} %`
    const bytes = first.distinct > 10_000 ? (first.bytes / first.distinct).toFixed(0) : ''
    const line = `| \`${name}\` | ${count(first.distinct)} | ${seconds.toFixed(2)} | ${rate(first.generated)} | ${rate(first.distinct)} | ${cached} | ${bytes} |`
    write(line)
  }
}

function check(model: string, flags: readonly string[]): SearchResult {
  const main = path.join(packageRoot(), 'dist', 'src', 'cli', 'main.js')
  let out: string
  try {
    out = execFileSync(process.execPath, [main, 'check', model, '--json', ...flags], {
      encoding: 'utf8',
      maxBuffer: 2 ** 28,
    })
  } catch (error) {
    out = (error as { stdout: string }).stdout // A violated model exits with 1.
  }
  return (JSON.parse(out) as { models: [SearchResult] }).models[0]
}

function push<T>(map: Map<string, T[]>, name: string, value: T): void {
  map.set(name, [...(map.get(name) ?? []), value])
}
function count(n: number): string {
  return String(n).replace(/\B(?=(\d{3})+$)/g, ',')
}
