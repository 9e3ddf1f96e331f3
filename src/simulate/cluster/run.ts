import { Memo } from '../../core/memo.ts'
import { watchAssumptions } from './checks/assumptions.ts'
import { watchAvailability } from './checks/availability.ts'
import { watchBeliefs } from './checks/beliefs.ts'
import { watchCalm } from './checks/calm.ts'
import { watchContact } from './checks/contact.ts'
import { watchConvergence } from './checks/convergence.ts'
import { watchDeadlines } from './checks/deadlines.ts'
import { type Predict, watchDryRuns } from './checks/dry-runs.ts'
import { watchFencings } from './checks/fencings.ts'
import { watchHarmlessSteps } from './checks/harmless-steps.ts'
import { watchKeptValues } from './checks/kept-values.ts'
import { watchNeedlessStops } from './checks/needless-stops.ts'
import { createOracle } from './checks/oracle.ts'
import { watchPrimaries } from './checks/primaries.ts'
import { proposeActions } from './checks/proposals.ts'
import { escalationTime, hasRecovered, supplyLostCib } from './checks/recovery.ts'
import { watchExecutors, watchNotifications, watchQuorum } from './checks/rules.ts'
import { watchTexts } from './checks/text-checks.ts'
import { type WaitCounts, watchWaits } from './checks/waits.ts'
import type { CibFacts } from './cib.ts'
import { watchReportedFailures } from './conditions.ts'
import { createWorld } from './create-world.ts'
import { type Spec, supervisor } from './daemons.ts'
import { runDrbd } from './hosts/drbd.ts'
import { runQuorumDevice } from './hosts/quorum-device.ts'
import { runSbd, watchAnnouncements } from './hosts/sbd.ts'
import { watchClocks } from './hosts/wrong-clocks.ts'
import { inject, whenDue } from './inject.ts'
import { runLifeCycle } from './life-cycle.ts'
import { createOperator } from './operator.ts'
import { recordDaemons } from './recording.ts'
import { finishMemberChange } from './registry-files.ts'
import { watchReplicas } from './replicas.ts'
import { checkRestartHolds } from './replication.ts'
import { runSatelliteClients } from './satellite-clients.ts'
import type { Fault } from './schedule.ts'
import { mainTicket, membershipTime, type Setup } from './setup.ts'
import { runSteadyWriters } from './steady-writers.ts'
import { kindOf, type Violation, violate, type World } from './world.ts'

/** A trial and a fault schedule together determine a run. */
export interface Trial {
  readonly spec: Spec
  readonly setup: Setup
  readonly facts: readonly CibFacts[]
  readonly seed: number
  /** Replaces the seed of latencies and other timing, in a variant. */
  readonly timing?: number
  /** Without it, the operator makes no dry runs. */
  readonly predict?: Predict | undefined
  /** The daemons record their traces, as real ones do. That costs time, so most seeds leave it out. */
  readonly records?: boolean
  /** Abandons the run, which is then rejected. */
  readonly signal?: AbortSignal | undefined
  /** A lapse of this kind (see `kindOf`) ends the run, as other violations do. */
  readonly endsAt?: string
  /** Called before anything runs. */
  readonly observe?: (world: World) => void
}

export interface Run {
  /** The faults whose scheduled time the run has reached. */
  readonly faults: readonly Fault[]
  /** The violation that has ended the run. */
  readonly violation: Violation | undefined
  /** See `World.lapses`. */
  readonly lapses: readonly Violation[]
  readonly waits: Readonly<WaitCounts>
  readonly steps: number
  /** Simulated time in milliseconds. */
  readonly simulated: number
  readonly excused: number
  /** The number of changes that were compared with their dry runs. */
  readonly dryRuns: number
}

export const tick = 500
/** The process handles its own signals and timers after this many ticks. */
const ticksPerTurn = 20
/** The time allowed for recovery. The longest monitor interval and the longest timeout of a faulty agent are added to it. */
const recoveryTime = 180_000
/** A cluster that gets arbitrary proposals never comes to rest. It runs for this long instead. */
const proposalTime = 20_000
const satelliteTime = 90_000
/** Machines that have just booted form a ring in this time, beyond their token and consensus timeouts. */
const settlingTime = 12_000
const maxStepsPerTick = 500_000
/** All members schedule the same CIB, so they share the result. */
const transitions = new Memo(8)

/** Injects the faults and awaits recovery. If faults without a duration remain, it repairs them and awaits recovery again. */
export async function runSchedule(
  { spec, setup, facts, seed, timing = seed, predict, records, signal, endsAt, observe }: Trial,
  faults: readonly Fault[],
  log?: (line: string) => void,
): Promise<Run> {
  const world = createWorld(setup, facts, timing, log)
  const { clock } = world
  const assumptions = watchAssumptions(world)
  const oracle = createOracle(world, spec, assumptions)
  const checkNotifications = watchNotifications(world)
  const contact = watchContact(world)
  const textChecks = watchTexts(world, () => world.sites.every(oracle.areOwed))
  const dryRuns = watchDryRuns(world, contact, predict, textChecks.predicted)
  watchKeptValues(world, oracle.areOwed)
  const lifeCycle = runLifeCycle(world)
  const operator = createOperator(world, dryRuns, textChecks)
  for (const watch of [
    watchQuorum,
    watchExecutors,
    watchBeliefs,
    watchClocks,
    watchFencings,
    watchReportedFailures,
    watchNeedlessStops,
  ])
    watch(world)
  const [sampleAvailability, checkReplicas] = [watchAvailability(world, oracle.mayWait), watchReplicas(world)]
  await watchDeadlines(world)
  const waits = watchWaits(world, oracle, operator, assumptions)
  const availability = [watchCalm(world), watchPrimaries(world), waits.sample]
  const harmlessSteps = watchHarmlessSteps(world)
  if (records) recordDaemons(world)
  const convergence = watchConvergence(world, oracle, operator, assumptions.of(mainTicket))
  const clients = runSatelliteClients(world, spec)
  observe?.(world)
  const supervise = supervisor(world, spec)
  const devices = world.sites.flatMap(site => [runQuorumDevice(world, site), runDrbd(world, site)])
  runSbd(world)
  runSteadyWriters(world)
  if (setup.proposals) proposeActions(world)
  const canFence = watchAnnouncements(world)
  const repairs: (() => void)[] = []
  let [steps, ticks] = [0, 0]

  function sample(): void {
    for (const one of [assumptions, contact, dryRuns, harmlessSteps]) one.sample()
    sampleAvailability()
  }
  async function runFor(ms: number): Promise<void> {
    for (const end = clock.now() + ms; clock.now() < end && !world.violation;) {
      for (const poll of [lifeCycle.advance, supervise, ...devices]) clock.at(clock.now(), poll)
      steps += await advance(world, clock.now() + tick)
      sample()
      for (const check of [...availability, convergence.sample]) check()
      const lapse = world.lapses.find(one => kindOf(one) === endsAt)
      if (lapse) world.violation ??= lapse
      if (++ticks % ticksPerTurn === 0) await new Promise(setImmediate)
      signal?.throwIfAborted()
    }
  }
  async function recover(): Promise<void> {
    await runFor(Math.max(...setup.sites.map(membershipTime)))
    if (setup.proposals) return runFor(proposalTime)
    let left = recoveryTime + Math.max(...facts.map(one => one.longestInterval))
    const agentTimeouts = [...world.machines, ...world.satellites].flatMap(one =>
      [...one.agents].filter(agent => agent.faultyResource).map(agent => agent.timeout),
    )
    left += Math.max(0, ...agentTimeouts) + escalationTime(world) + 2 * assumptions.longestWait()
    function hasMembers(): boolean {
      if (finishMemberChange(world, left <= 0, operator.forceMembers)) return true
      // A floating member stores each step in its cluster's CIB.
      supplyLostCib(world, operator)
      return false
    }
    const isOver = (): boolean =>
      hasMembers() &&
      hasRecovered(world, { oracle, operator, canFence, checkReplicas }, left <= 0) &&
      convergence.hasConverged(left <= 0) &&
      (left <= 0 || world.faults.size > 0 || !lifeCycle.isBusy())
    for (; !world.violation && !isOver(); left -= 4 * tick) await runFor(4 * tick)
    if (world.faults.size === 0) checkNotifications()
    checkRestartHolds(world, operator.restartedAt)
    const problem = world.faults.size === 0 ? clients.problem : clients.orphan
    for (let left = satelliteTime; !world.violation && problem(); left -= tick) {
      if (left <= 0) violate(world, 'satellitesRecover', problem() as string)
      await runFor(tick)
    }
  }
  /** The repair would end a wait before it is known to be too long. */
  async function outlastWaits(): Promise<void> {
    const settled = clock.now() + Math.max(...setup.sites.map(membershipTime)) + settlingTime
    const latest = settled + recoveryTime + 2 * assumptions.longestWait()
    const isUndecided = (): boolean =>
      clock.now() < settled ? waits.isLacking() : clock.now() < latest && waits.isOpen()
    while (!world.violation && !setup.proposals && isUndecided()) await runFor(tick)
  }

  let [pendingFaults, lastEnd] = [faults.length, 0]
  whenDue(world, faults, fault => {
    const end = inject(world, operator, fault)
    lifeCycle.request(fault)
    sample()
    pendingFaults--
    lastEnd = Math.max(lastEnd, clock.now() + (fault.ms ?? 0))
    if (fault.ms === undefined) repairs.push(end)
    else clock.at(clock.now() + fault.ms, end)
  })
  await catchingRejections(world, async () => {
    while (!world.violation && (pendingFaults > 0 || clock.now() < lastEnd)) await runFor(tick)
    await recover()
    if (repairs.length === 0 || world.violation) return
    // A lasting fault may cost a site its ticket only later.
    await runFor(Math.max(0, ...(setup.booth?.conf.tickets ?? []).map(one => one.expire + assumptions.longestWait())))
    await outlastWaits()
    for (const repair of repairs) repair()
    await recover()
  })
  const simulated = clock.now()
  const reached = faults.filter(one => one.at <= simulated)
  return {
    faults: reached,
    violation: world.violation,
    lapses: world.lapses,
    waits: waits.counts,
    steps,
    simulated,
    excused: oracle.excused(),
    dryRuns: dryRuns.compared(),
  }
}

/** Runs events up to `until`. All promise continuations run after each event, as in Node's event loop, so the order is deterministic. */
function advance(world: World, until: number): Promise<number> {
  return new Promise(resolve => {
    const resolved = Promise.resolve()
    let steps = 0
    const counted = (): boolean => ++steps > 0
    // A `nextTick` callback that a microtask schedules runs only when the microtask queue is empty.
    const afterMicrotasks = (): void => process.nextTick(next)
    function next(): void {
      const before = steps
      try {
        transitions.during(() => world.clock.run(until, counted))
      } catch (error) {
        crashed(world, error)
      }
      if (steps > maxStepsPerTick) violate(world, 'livelock', `more than ${maxStepsPerTick} events in ${tick} ms`)
      if (steps === before || world.violation) resolve(steps)
      else void resolved.then(afterMicrotasks)
    }
    next()
  })
}

/** An unhandled rejection would end a real daemon. */
async function catchingRejections(world: World, work: () => Promise<void>): Promise<void> {
  const rejected = (error: unknown): void => crashed(world, error)
  process.on('unhandledRejection', rejected)
  try {
    await work()
    await new Promise(setImmediate)
  } finally {
    process.off('unhandledRejection', rejected)
  }
}

function crashed(world: World, error: unknown): void {
  violate(world, 'crash', (error as Error).stack ?? String(error))
}
