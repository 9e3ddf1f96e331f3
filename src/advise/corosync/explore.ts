import { NotSymmetric } from '../../explore/orbits/payloads.ts'
import { interrupted } from '../../explore-runner/drive.ts'
import type { ConfFinding, Explored } from './finding.ts'
import { maxNodesAnyOrder, maxNodesLate, type Voters } from './model.ts'
import { type ConfProof, proofOf } from './proof.ts'
import { isLimited, isManyNodes, manyNodes, sampleOf, sampleResult } from './sample.ts'
import {
  type ConfLimits,
  conclusion,
  lateSenders,
  lateSendersOmitted,
  type Result,
  type Scope,
  searchConf,
  stoppedAt,
} from './search.ts'

export interface ExploreLimits extends ConfLimits {
  /** The proof's budget, in units of `Limits.work`. If `proof` is given, it is used instead of a new one. */
  readonly proofWork?: number
  readonly proof?: ConfProof
}

/** The default budget for histories, under a minute of CPU. It is divided by the number of nodes, as larger states cost more. */
const defaultWork = 4_000_000
/** The same budget for clusters of more than `manyNodes` nodes. */
const largeClusterWork = 1_000_000
/** Default time limits. They are needed because a unit of work takes longer if a ring has very many delivery orders. */
const [defaultSeconds, largeClusterSeconds] = [40, 15]

/** The share of the budget for the search with late senders, and the share of the time limit for the proof. */
const lateShare = 0.75
const proofShare = 0.5

/** With more nodes, merely starting the search takes minutes. */
const maxNodes = 64

/** The maximum number of faults in the search that cross-checks a complete proof. */
const crossCheckFaults = 2

/**
 * The budget for the search with an abandoned ring that runs by default (about 5 s of CPU), and the least factor by which that search
 * costs more than one without.
 */
const abandonedRingWork = 150_000
const abandonedRingCostFactor = 8

/**
 * Checks the votes and options under every sequence of boots and up to `faults` partitions and crashes. Each violated property is a
 * finding with a shortest schedule, and so is a configuration that votequorum refuses. A proof for any number of faults is tried
 * first. If it covers every invariant, the search only cross-checks it, without late senders. Throws if the specs have errors.
 */
export async function exploreConf(conf: Voters, limits: ExploreLimits): Promise<Result> {
  if (limits.only) return await exploreBounded(conf, limits)
  const isLarge = conf.nodes.length > maxNodes || isManyNodes(conf, limits)
  const result = await (isLarge ? explorePartly : exploreWithProof)(conf, limits)
  const { stopped, undecided } = result.explored
  // If the search stopped early, a smaller cluster with the same options gives a hint. Fix searches (`first`) do not need it.
  const isWanted = stopped && undecided.length > 0 && limits.first === undefined && !limits.watch?.over()
  const some = isWanted && !isLimited(limits) ? sampleOf(conf) : undefined
  if (!some) return result
  const other = await exploreWithProof(some, limits)
  return addCpuTime({ ...result, explored: { ...result.explored, few: sampleResult(some, other) } }, other)
}

async function exploreWithProof(conf: Voters, limits: ExploreLimits): Promise<Result> {
  const startedAt = Date.now()
  const proof = limits.proof ?? (await proofOf(conf, { ...limits, ...timeShare(limits, proofShare) }))
  const within = { ...limits, proved: proof.proved, ...remainingTime(limits, startedAt) }
  if (!proof.whole) return withProof(await exploreBounded(conf, within), proof)
  const options = await searchConf(conf, { ...within, late: true, leaving: true, only: 'options' })
  if (limits.first && options.explored.verdict === 'violated') return withProof(options, proof)
  const scope = { faults: Math.min(limits.faults, crossCheckFaults), abandoned: 0, late: false, leaving: true } as const
  const histories = await searchConf(conf, { ...defaultBudget(conf, limits), ...within, ...scope, only: 'histories' })
  return withProof(joined(options, histories), proof)
}

/** Reports every property as undecided. A search of two nodes only supplies the list of properties. */
async function unexplored({ nodes, quorum }: Voters, limits: ExploreLimits): Promise<Result> {
  const some = { nodes: nodes.slice(0, 2), quorum }
  const { explored, properties } = await searchConf(some, { ...limits, faults: 0, late: false, leaving: true })
  const concluded = conclusion({
    found: new Map(),
    reasons: new Set([`more than ${maxNodes} nodes were not explored together`]),
    open: new Set(properties.map(one => one.name)),
  })
  return { explored: { ...explored, ...concluded, searched: limits.faults, stopped: true }, properties, work: 0 }
}

/** For large clusters: checks the options, then histories without late senders until a small budget is spent. */
async function explorePartly(conf: Voters, limits: ExploreLimits): Promise<Result> {
  if (conf.nodes.length > maxNodes) return await unexplored(conf, limits)
  const within = { ...limits, abandoned: 0, leaving: true, maxSeconds: largeClusterSeconds }
  const all = await searchConf(conf, { ...within, late: true, only: 'options' })
  const isWhole = all.limit === undefined || all.limit === interrupted
  const options = isWhole ? all : merged(all, await searchConf(conf, { ...within, late: false, only: 'options' }))
  const maxWork = Math.round(largeClusterWork / conf.nodes.length)
  const result = joined(options, await searchConf(conf, { ...within, maxWork, late: false, only: 'histories' }))
  if (result.limit === interrupted) return result
  const why = `above ${manyNodes} nodes the search is partial and no proof is attempted, unless --max-seconds allows more time`
  const reasons = [...new Set(result.explored.reasons.map(one => (one.startsWith(stoppedAt) ? why : one)))]
  return { ...result, explored: { ...result.explored, reasons } }
}

/** Merges a proof into a search result. Proved properties are decided even if the search was incomplete. */
function withProof(result: Result, { proved, cpuSeconds, whole }: ConfProof): Result {
  const { reasons, undecided, ...rest } = result.explored
  const wrong = rest.findings.find(one => proved.includes(one.property))
  if (wrong) throw new Error(`${wrong.property} was proved, and is violated: the proof is wrong`)
  const open = undecided.filter(name => !proved.includes(name))
  const concluded = conclusion({
    found: new Map(rest.findings.map(one => [one.property, one])),
    reasons: new Set(open.length > 0 ? reasons : []),
    open: new Set(open),
  })
  return { ...result, explored: { ...rest, ...concluded, proved, whole, cpuSeconds: rest.cpuSeconds + cpuSeconds } }
}

/**
 * Searches with the given number of abandoned rings. If none is given, searches without any, and then with one if the first search was
 * cheap enough.
 */
async function exploreBounded(conf: Voters, limits: ExploreLimits): Promise<Result> {
  if (limits.abandoned !== undefined) return await exploreWithLateSenders(conf, limits)
  const startedAt = Date.now()
  const whole = await exploreWithLateSenders(conf, { ...limits, abandoned: 0 })
  const isFound = limits.first && whole.explored.verdict === 'violated'
  if (isFound || whole.limit !== undefined || abandonedRingCostFactor * whole.work > abandonedRingWork) return whole
  const tried = await exploreOneAbandonedRing(conf, { ...limits, ...remainingTime(limits, startedAt) })
  if (!tried) return whole
  const one = tried.limit === undefined ? tried : whole
  const { cpuSeconds, reasons, undecided, ...explored } = one.explored
  const concluded = conclusion({ found: shortest(tried, whole), reasons: new Set(reasons), open: new Set(undecided) })
  return addCpuTime({ ...one, explored: { ...explored, cpuSeconds, ...concluded } }, one === tried ? whole : tried)
}

/** The default budget, which applies only if the user set no limit. */
function defaultBudget({ nodes }: Voters, limits: ConfLimits): Pick<ConfLimits, 'maxWork'> {
  return isLimited(limits) ? {} : { maxWork: Math.round(defaultWork / nodes.length) }
}

function timeShare({ maxSeconds }: ConfLimits, share: number): Pick<ConfLimits, 'maxSeconds'> {
  return maxSeconds === undefined ? {} : { maxSeconds: share * maxSeconds }
}

/** The remainder of the time limit, at least one second. */
function remainingTime({ maxSeconds }: ConfLimits, startedAt: number): Pick<ConfLimits, 'maxSeconds'> {
  return maxSeconds === undefined ? {} : { maxSeconds: Math.max(1, maxSeconds - (Date.now() - startedAt) / 1000) }
}

/** The shorter counterexample of each property. `plain` wins ties, because its schedules are simpler. */
function shortest(result: Result, plain: Result): Map<string, ConfFinding> {
  const found = new Map(result.explored.findings.map(one => [one.property, one]))
  for (const one of plain.explored.findings) {
    const known = found.get(one.property)
    if (!known || known.schedule.length >= one.schedule.length) found.set(one.property, one)
  }
  return found
}

/** Searches with one abandoned ring. Returns `undefined` if the orbit search does not apply. */
async function exploreOneAbandonedRing(conf: Voters, limits: ExploreLimits): Promise<Result | undefined> {
  const { maxWork = abandonedRingWork, late = true, orbits = true } = limits
  if (conf.quorum.device || conf.nodes.length < 2 || !orbits) return undefined
  const within = { ...limits, abandoned: 1, requireOrbits: true, maxWork: Math.min(maxWork, abandonedRingWork) }
  try {
    return await searchConf(conf, { ...within, late, leaving: true })
  } catch (error) {
    if (error instanceof NotSymmetric) return undefined
    throw error
  }
}

/** Searches with late senders. If that hits a limit, the rest of the budget goes to the smaller search without them. */
async function exploreWithLateSenders(conf: Voters, limits: ExploreLimits): Promise<Result> {
  const { late = true, orbits = true } = limits
  const members = conf.nodes.length + (conf.quorum.device ? 1 : 0)
  const wanted = { late: late && (orbits || members <= maxNodesLate), leaving: true }
  if (!wanted.late) return await searchConf(conf, { ...limits, ...wanted })
  const startedAt = Date.now()
  const { maxWork } = defaultBudget(conf, limits)
  const share = maxWork === undefined ? {} : { maxWork: lateShare * maxWork, maxSeconds: defaultSeconds }
  const { scope, result } = await searchWidestScope(
    conf,
    { ...share, ...limits, ...timeShare(limits, lateShare) },
    wanted,
  )
  if (!scope.late || result.limit === undefined || result.limit === interrupted) return result
  const rest = maxWork === undefined ? {} : { maxWork: maxWork - result.work }
  const early = await searchConf(conf, {
    ...rest,
    ...limits,
    ...remainingTime(limits, startedAt),
    ...scope,
    late: false,
  })
  return merged(result, early)
}

/** Searches the widest scope that keeps the nodes symmetric: drops leave announcements first, then late senders. */
async function searchWidestScope(
  conf: Voters,
  limits: ExploreLimits,
  wanted: Scope,
): Promise<{ readonly scope: Scope; readonly result: Result }> {
  const less = conf.quorum.allowDownscale && conf.nodes.length > maxNodesAnyOrder ? [{ ...wanted, leaving: false }] : []
  for (const scope of [wanted, ...less])
    try {
      return { scope, result: await searchConf(conf, { ...limits, ...scope }) }
    } catch (error) {
      if (!(error instanceof NotSymmetric)) throw error
    }
  const scope = { ...wanted, late: false }
  return { scope, result: await searchConf(conf, { ...limits, ...scope }) }
}

/** Merges an incomplete search with late senders and a search without them. */
function merged(late: Result, early: Result): Result {
  const [all, some] = [late.explored, early.explored]
  const reasons = new Set([
    ...all.reasons.map(one => (one.startsWith(stoppedAt) ? `${lateSenders} were partly explored: ${one}` : one)),
    ...some.reasons.filter(one => one !== lateSendersOmitted),
  ])
  const explored = {
    ...sumStatistics(all, some),
    ...conclusion({ found: shortest(late, early), reasons, open: new Set(all.undecided) }),
  }
  return { ...early, ...late, explored, properties: early.properties }
}

/** Adds up the statistics of two searches. All other fields come from `a`. */
function sumStatistics(a: Explored, b: Explored): Explored {
  return {
    ...a,
    distinct: a.distinct + b.distinct,
    generated: a.generated + b.generated,
    cpuSeconds: a.cpuSeconds + b.cpuSeconds,
    stopped: a.stopped || b.stopped,
  }
}

/** Merges two searches that checked different properties. */
function joined(a: Result, b: Result): Result {
  const [one, other] = [a.explored, b.explored]
  const explored = {
    ...sumStatistics(other, one),
    ...conclusion({
      found: new Map([...one.findings, ...other.findings].map(finding => [finding.property, finding])),
      reasons: new Set([...one.reasons, ...other.reasons]),
      open: new Set([...one.undecided, ...other.undecided]),
    }),
  }
  return { ...a, ...b, explored, properties: [...a.properties, ...b.properties], work: a.work + b.work }
}

/** Adds the CPU time of another search. */
function addCpuTime(result: Result, { explored: { cpuSeconds } }: Result): Result {
  return { ...result, explored: { ...result.explored, cpuSeconds: result.explored.cpuSeconds + cpuSeconds } }
}
