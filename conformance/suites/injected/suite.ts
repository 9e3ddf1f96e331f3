import { execFileSync } from 'node:child_process'
import { readdirSync } from 'node:fs'
import path from 'node:path'
import { random } from '../../../src/core/random.ts'
import { packageRoot } from '../../../src/spec-loader/load.ts'
import { musterDriver, pacemakerDriver } from '../oracle/driver.ts'
import { diagnosisOf } from '../posted/log-sources.ts'
import { cannotRun, obstacleTo } from '../services/lab-suite.ts'
import { type SuiteResult, skipped } from '../suite.ts'
import { damaged } from './damage.ts'
import { checkHistories } from './histories.ts'
import { history, oneFault, type Play, record } from './record.ts'
import { detailLogs, inFolder, logsIn, systemLogs, truthIn } from './saved.ts'
import { mistakesWithSlowStarts } from './slow-start.ts'
import { falsehoods, omissions } from './truth.ts'

const archive = (name: string): string => path.join(packageRoot(), 'conformance/suites/injected', `${name}.tar.xz`)
const seedsFrom = (first: number, count: number) => Array.from({ length: count }, (_, i) => first + i)

/**
 * Diagnoses recorded runs, each with one injected fault or none. The fault must be the first answer, and no statement may be false,
 * not even if lines are dropped, repeated or cut off, or a start is slow. MUSTER_TIMES multiplies the number of damaged copies.
 */
export async function injected(): Promise<SuiteResult> {
  return await inFolder(folder => {
    for (const name of ['recorded', 'guests']) execFileSync('tar', ['-xJf', archive(name), '-C', folder])
    return checkRuns('injected', folder)
  })
}

/** Diagnoses recorded histories, in which faults and their repairs follow each other within seconds. */
export async function histories(): Promise<SuiteResult> {
  return await inFolder(folder => {
    execFileSync('tar', ['-xJf', archive('histories'), '-C', folder])
    return checkHistories('histories', folder)
  })
}

/** How the runs of a suite are played and checked, and how many of them its archive has for each stack. */
interface Recording {
  readonly name: string
  readonly play: Play
  readonly check: typeof checkRuns
  readonly pacemaker: number
  readonly muster: number
}

export function injectedLive(): Promise<SuiteResult> {
  return live('injected-live', { name: 'recorded', play: oneFault, check: checkRuns, pacemaker: 215, muster: 50 })
}

export function historiesLive(): Promise<SuiteResult> {
  return live('histories-live', { name: 'histories', play: history, check: checkHistories, pacemaker: 20, muster: 6 })
}

/** Checks new runs of both stacks, and only at night. `MUSTER_RERECORD=1` plays the recorded seeds, and replaces the recordings. */
async function live(suite: string, { name, play, check, pacemaker, muster }: Recording): Promise<SuiteResult> {
  const { CI, MUSTER_RERECORD, MUSTER_SEED = '1', MUSTER_ROUNDS = '20' } = process.env
  const obstacle = obstacleTo({ python3: '/usr/bin/python3', bsdutils: '/usr/bin/logger' })
  if (obstacle !== undefined) return (CI ? cannotRun : skipped)(suite, obstacle)
  const seeds = (recorded: number) =>
    MUSTER_RERECORD ? seedsFrom(10_000, recorded) : seedsFrom(1_000 * Number(MUSTER_SEED), Number(MUSTER_ROUNDS))
  return await inFolder(async folder => {
    await record(play, pacemakerDriver(), seeds(pacemaker), path.join(folder, 'pacemaker'))
    const lines = await record(play, musterDriver(packageRoot()), seeds(muster), path.join(folder, 'muster'))
    if (MUSTER_RERECORD) pack(folder, name)
    const result = await check(suite, folder)
    const played = result.played + 1
    if (lines.length === 0) return { ...result, played, matched: result.matched + 1 }
    return { ...result, played, failures: [...result.failures, { name: 'the traces', lines }] }
  })
}

/** Archives the system logs of all runs, and the much longer detail logs of every tenth. */
function pack(folder: string, name: string): void {
  const wanted = /^\w+\/\d+\/.*\b(?:truth\.json|messages|muster\.log)$|^\w+\/\d+0\/.*\.log$/
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter(file => wanted.test(file))
  const flags = ['--owner=0', '--group=0', '--mtime=@0', '-cJf', archive(name), '-C', folder, '-T', '-']
  execFileSync('tar', flags, { input: files.sort().join('\n') })
}

/** Checks the runs in FOLDER/STACK/RUN. */
async function checkRuns(suite: string, folder: string): Promise<SuiteResult> {
  const seed = Number(process.env.MUSTER_SEED ?? 1)
  const copies = 2 * Number(process.env.MUSTER_TIMES ?? 1)
  const runs = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(name => path.basename(name) === 'truth.json')
    .map(name => path.dirname(name))
    .sort()
  const failures: { name: string; lines: string[] }[] = []
  const counts = new Map<string, number>()
  let looks = 0
  for (const [i, name] of runs.entries()) {
    const run = path.join(folder, name)
    const truth = truthIn(run)
    const draw = random(seed).fork(i)
    const [system, own] = [logsIn(run, systemLogs), logsIn(run, detailLogs)]
    const whole = system.map(({ text }) => text).join('\n')
    const lines: string[] = []
    for (const logs of own.length > 0 ? [system, own, [...system, ...own]] : [system]) {
      const diagnosis = await diagnosisOf(logs)
      const hasOwnLog = logs.some(({ file }) => file.startsWith(truth.node))
      lines.push(...omissions(truth, diagnosis, path.dirname(name), hasOwnLog), ...falsehoods(truth, diagnosis, whole))
      for (let copy = 0; copy < copies; copy++) {
        const partial = await diagnosisOf(logs.map(({ file, text }) => ({ file, text: damaged(text, draw) })))
        lines.push(...falsehoods(truth, partial, whole).map(text => `false after damage: ${text}`))
      }
      looks += 1 + copies
    }
    const slow = name.startsWith('guests') ? [] : await mistakesWithSlowStarts(truth, system)
    lines.push(...slow.flat())
    looks += slow.length
    counts.set(truth.fault, (counts.get(truth.fault) ?? 0) + 1)
    if (lines.length > 0)
      failures.push({ name: `${name} (${truth.fault} on ${truth.node})`, lines: [...new Set(lines)] })
  }
  const told = [
    `seed ${seed}; ${[...counts]
      .sort()
      .map(([fault, count]) => `${fault} ${count}`)
      .join(', ')}`,
  ]
  return { suite, matched: runs.length - failures.length, played: runs.length, looks, failures, leftOut: [], told }
}
