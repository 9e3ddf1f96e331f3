import { replayHistory } from '../../../src/cli/replay-history.ts'
import { random } from '../../../src/core/random.ts'
import { subjectOf } from '../../../src/history/history.ts'
import type { Account } from '../../../src/history/incidents.ts'
import { summaryOf } from '../../../src/history/summary.ts'
import { compileBriefly } from '../../../src/policy/compile-briefly.ts'
import type { Recording } from '../../checker/traces/sites/recordings.ts'
import type { SuiteResult } from '../suite.ts'
import { selectedSeeds } from '../verdicts/seeds.ts'
import { rejectionIn } from '../verdicts/simulated.ts'
import { isInjected } from './causes.ts'
import { type Comparison, machineOf } from './comparison.ts'
import { judgeOutages } from './outages.ts'
import { differenceOf, shiftedSegment } from './shifted.ts'
import { withComparison } from './simulated.ts'
import { judgeTimeline } from './timeline.ts'

/** For each claim of one run, what is wrong with it. */
type Findings = Record<'outages' | 'traceless' | 'timeline' | 'causes' | 'shifts' | 'verdicts', (string | undefined)[]>

/** The seeds lie above those of the other suites. */
const seedBase = 40_000_001
const shifts = [-3_600_000, -30_000, -2000, 2000, 30_000, 3_600_000]
/** A cause is a guess. These shares lie below the measured ones, and catch a regression. */
const leastRight = { outages: 0.92, timeline: 0.99, causes: 0.7, shifts: 0.7 } as const

/**
 * Lets the simulation check the explanations of its own runs: their outages, timelines and causes, and whether a wrong clock changes them.
 * MUSTER_SEED selects the range of seeds, and MUSTER_ROUNDS their number.
 */
export async function explanations(): Promise<SuiteResult> {
  const { MUSTER_VERBOSE } = process.env
  const seeds = selectedSeeds(seedBase, 100)
  compileBriefly()
  const all: Findings = { outages: [], traceless: [], timeline: [], causes: [], shifts: [], verdicts: [] }
  const failures: { name: string; lines: string[] }[] = []
  const wrongIn = (findings: Findings['outages']): string[] => findings.filter(one => one !== undefined)
  for (const seed of seeds) {
    const found = await judgeSeed(seed)
    for (const kind of Object.keys(all) as (keyof Findings)[]) all[kind].push(...found[kind])
    const lines = wrongIn(found.verdicts)
    if (lines.length > 0) failures.push({ name: `seed ${seed}`, lines })
    if (MUSTER_VERBOSE)
      process.stderr.write(`${[`seed ${seed}`, ...wrongIn(Object.values(found).flat())].join('\n  ')}\n`)
  }
  const rate = (findings: Findings['outages']): string =>
    `${findings.length - wrongIn(findings).length} of ${findings.length}`
  const told = [
    `in ${seeds.length} runs from seed ${seeds[0]}, ${rate(all.outages)} outages lie within their stated bounds`,
    `${all.traceless.length} more lay between two checks, and left no trace`,
    `${rate(all.timeline)} bars and sentences agree with the truth`,
    `${rate(all.causes)} named causes were injected`,
    `${rate(all.shifts)} accounts stay the same when one clock is shifted`,
    `${rate(all.verdicts)} correct runs are not rejected`,
  ]
  const matched = seeds.length - failures.length
  for (const kind of Object.keys(leastRight) as (keyof typeof leastRight)[])
    if (wrongIn(all[kind]).length > Math.max(3, (1 - leastRight[kind]) * all[kind].length))
      failures.push({ name: kind, lines: wrongIn(all[kind]).slice(0, 10) })
  return {
    suite: 'explanations',
    played: seeds.length,
    matched,
    looks: all.outages.length,
    failures,
    leftOut: [],
    told,
  }
}

function judgeSeed(seed: number): Promise<Findings> {
  return withComparison(seed, async (comparison, { run, machines, recordings }) => {
    const { account, verdicts } = comparison
    const r = random(seed)
    const [machine, ms] = [r.pick(machines), r.pick(shifts)]
    const difference = differenceOf(account, await shiftedAccount(recordings, machine, ms))
    return {
      ...judgeOutages(comparison),
      timeline: judgeTimeline(comparison),
      causes: judgeCauses(comparison),
      shifts: [difference && `with the clock of ${machine} shifted by ${ms} ms, ${difference}`],
      verdicts: run.violation || run.excused > 0 ? [] : [rejectionIn(verdicts)],
    }
  })
}

function judgeCauses({ account, truth, trueTime, machinesOf }: Comparison): Findings['causes'] {
  return account.incidents.flatMap(incident => {
    const [cause] = summaryOf(account, incident).causes
    // A rejection is no guess at a cause, and `verdicts` counts the wrong ones.
    if (!cause || cause.entry.kind === 'rejection') return []
    const [{ by }, subject] = [cause.entry, subjectOf(cause.entry)]
    const moment = { from: trueTime(cause.moment.from, by), until: trueTime(cause.moment.until, by) }
    const machines = [account.history.machine(subject).name, ...machinesOf(subject)]
    const isRight = isInjected(cause, machines, moment, truth.faults)
    return [isRight ? undefined : `no injected fault explains "${cause.text}" at ${(moment.from / 1000).toFixed(1)} s`]
  })
}

async function shiftedAccount(given: readonly Recording[], machine: string, ms: number): Promise<Account> {
  const recordings = given.map(({ name, files }) => ({
    name,
    files: files.map(file => (machineOf(file) === machine ? shiftedSegment(file, ms) : file)),
  }))
  const replayed = await replayHistory({ recordings }, {})
  if (typeof replayed === 'string') throw new Error(replayed)
  return replayed.account
}
