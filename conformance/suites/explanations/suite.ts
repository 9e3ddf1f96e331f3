import path from 'node:path'
import { replayHistory } from '../../../src/cli/replay-history.ts'
import { random } from '../../../src/core/random.ts'
import type { Entry } from '../../../src/history/entries.ts'
import { subjectOf } from '../../../src/history/history.ts'
import type { Account } from '../../../src/history/incidents.ts'
import { firstWhere } from '../../../src/history/periods.ts'
import type { Step } from '../../../src/history/step.ts'
import { summaryOf } from '../../../src/history/summary.ts'
import { compileBriefly } from '../../../src/policy/compile-briefly.ts'
import { drawTrial } from '../../../src/simulate/cluster/simulate.ts'
import { shippedSpec } from '../../../src/simulate/cluster/spec.ts'
import type { World } from '../../../src/simulate/cluster/world.ts'
import type { ReplayedEvent } from '../../checker/traces/selection.ts'
import type { Recording } from '../../checker/traces/sites/recordings.ts'
import type { SuiteResult } from '../suite.ts'
import { selectedSeeds } from '../verdicts/seeds.ts'
import { rejectionIn, withRecordedRun } from '../verdicts/simulated.ts'
import { isInjected } from './causes.ts'
import { type Comparison, judgeOutages } from './outages.ts'
import { differenceOf, shiftedSegment } from './shifted.ts'
import { type Truth, watchTruth } from './truth.ts'

/** For each claim of one run, what is wrong with it. */
type Findings = Record<'outages' | 'causes' | 'shifts' | 'verdicts', (string | undefined)[]>

/** The seeds lie above those of the other suites. */
const seedBase = 40_000_001
const shifts = [-3_600_000, -30_000, -2000, 2000, 30_000, 3_600_000]
/** A cause is a guess, and a resource may die unseen. These shares lie below those of the first draw, and catch a regression. */
const leastRight = { outages: 0.85, causes: 0.7, shifts: 0.7 } as const

/**
 * Lets the simulation check the explanations of its own runs: their outages, their causes, and whether a wrong clock changes them.
 * MUSTER_SEED selects the range of seeds, and MUSTER_ROUNDS their number.
 */
export async function explanations(): Promise<SuiteResult> {
  const { MUSTER_VERBOSE } = process.env
  const seeds = selectedSeeds(seedBase, 100)
  compileBriefly()
  const all: Findings = { outages: [], causes: [], shifts: [], verdicts: [] }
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

const machineOf = (file: string): string => file.split(path.sep).at(-4) as string

/** Notes the true time of each step, and the machines on which each node has run. */
class Anchors {
  readonly times: { readonly time: number; readonly truth: number }[] = []
  readonly machines = new Map<number, Set<string>>()
  readonly #truth: Truth

  constructor(truth: Truth) {
    this.#truth = truth
  }

  add({ node, time, slack, stretch: given }: Step): void {
    const stretch = given as ReplayedEvent['stretch']
    const machine = machineOf(stretch.at.file)
    const truth = slack ? undefined : this.#truth.timeOf(machine, stretch.time)
    if (truth !== undefined) this.times.push({ time, truth })
    this.machines.set(node.self, (this.machines.get(node.self) ?? new Set<string>()).add(machine))
  }
}

async function judgeSeed(seed: number): Promise<Findings> {
  let watched: Truth | undefined
  const observe = (world: World): void => {
    watched = watchTruth(world)
  }
  const trial = { ...drawTrial({ spec: await shippedSpec() }, seed), observe }
  return withRecordedRun(trial, async ({ run, machines, recordings }) => {
    const truth = watched as Truth
    const replayed = await replayHistory({ recordings }, {}, () => new Anchors(truth))
    if (typeof replayed === 'string') throw new Error(replayed)
    const { account, followers, verdicts } = replayed
    const comparison = comparisonOf(account, followers, truth)
    const r = random(seed)
    const [machine, ms] = [r.pick(machines), r.pick(shifts)]
    const difference = differenceOf(account, await shiftedAccount(recordings, machine, ms))
    return {
      outages: judgeOutages(comparison),
      causes: judgeCauses(comparison, followers, truth),
      shifts: [difference && `with the clock of ${machine} shifted by ${ms} ms, ${difference}`],
      verdicts: run.violation || run.excused > 0 ? [] : [rejectionIn(verdicts)],
    }
  })
}

type Followers = ReadonlyMap<string, readonly Anchors[]>

function comparisonOf(account: Account, followers: Followers, truth: Truth): Comparison {
  const times = [...followers.values()].flatMap(all => all.flatMap(one => one.times)).sort((a, b) => a.time - b.time)
  const machinesIn = (ring: string): string[] =>
    (followers.get(ring) ?? []).flatMap(one => [...one.machines.values()].flatMap(names => [...names]))
  return {
    account,
    servingsOf: ({ name, rings }) => {
      const machines = new Set(rings.flatMap(machinesIn))
      return truth
        .servings()
        .filter(one => one.resource.replace(/:\d+$/, '') === name && machines.has(one.machine.name))
    },
    trueTime: time => {
      const next = times[firstWhere(times, one => one.time >= time)] ?? times.at(-1)
      return next ? next.truth + time - next.time : time
    },
  }
}

function judgeCauses({ account, trueTime }: Comparison, followers: Followers, truth: Truth): Findings['causes'] {
  const { history } = account
  const machinesOf = (entry: Entry): string[] => {
    const { recording, id, name } = history.machine(subjectOf(entry))
    return [name, ...(followers.get(recording) ?? []).flatMap(one => [...(one.machines.get(id) ?? [])])]
  }
  return account.incidents.flatMap(incident => {
    const [cause] = summaryOf(account, incident).causes
    if (!cause) return []
    const moment = { from: trueTime(cause.moment.from), until: trueTime(cause.moment.until) }
    const isRight = isInjected(cause, machinesOf(cause.entry), moment, truth.faults())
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
