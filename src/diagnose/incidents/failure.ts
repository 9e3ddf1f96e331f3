import { type Fact, isOfFenceDevice, minute, second, skew } from '../facts/fact.ts'
import { distinctBy, groupedBy } from '../grouped.ts'
import { closedAt, type Period } from '../state/periods.ts'
import { aftermath, type State } from '../state/state.ts'
import { isAbout } from './agents.ts'
import { isRedefinition } from './decisions.ts'
import { type Interruptions, interruptionsOf } from './dependents.ts'

/** What the state shows of the failed operations of one resource. `resources.ts` puts it into sentences. */
export interface FailureDiagnosis extends Reaction, Recurrence {
  readonly period: Period
  /** For each failed action, its most informative report, and then one report of each other node. */
  readonly failures: readonly (readonly [Fact, ...Fact[]])[]
  /** The failure that weighs most. */
  readonly main: Fact
  /** The periods of the agent's errors. */
  readonly agents: readonly Period[]
  /** The logs have only the scheduler's record, which may be old. */
  readonly isRecalled: boolean
  /** A change of the resource just before the failure, and the decision that followed from one. */
  readonly redefined: Fact | undefined
  readonly restart: Period | undefined
  /** The maintenance at whose end the failure was found. */
  readonly maintenance: Period | undefined
  /** The failures of other resources at the same time. */
  readonly alongside: readonly Fact[]
  readonly interruptions: Interruptions
  /** The line of a status that shows the resource as stopped or failed. */
  readonly stillStopped: Fact | undefined
  readonly lostInstance: Fact | undefined
  /** The fact with which all that was interrupted ran again. */
  readonly end: Fact | undefined
}

/** The decisions with which the cluster has answered a failure. */
interface Reaction {
  readonly plans: readonly Fact[]
  readonly recoveries: readonly Fact[]
  readonly bans: readonly Period[]
  /** The decisions on other resources that a recovery entailed. */
  readonly dependents: readonly Fact[]
  readonly promotion: Fact | undefined
  /** The effects of `on-fail=ignore`, `standby` and `stop`. */
  readonly ignored: Fact | undefined
  readonly standby: Fact | undefined
  readonly held: Fact | undefined
}

interface Recurrence {
  /** The resource fails and recovers in turn, and nothing has ended that. */
  readonly isLoop: boolean
  /** How often it is known to have failed again after a recovery. */
  readonly recurrences: number
  /** A cleanup after which it failed again in this period. */
  readonly cleanup: Fact | undefined
  /** The last failure of a later period that has not ended either. */
  readonly relapse: Fact | undefined
}

export function diagnoseFailure(period: Period, state: State): FailureDiagnosis {
  const { first, facts } = period
  const { resource = '' } = first
  const failures = [...groupedBy(facts, ({ action }) => action).values()].map(failureOf)
  const reports = failures.map(([best]) => best)
  // A monitor that fails first only sets off the recovery, whose failure weighs more.
  const main = reports.find(({ action }) => action === 'stop') ?? reports.at(-1) ?? first
  const reaction = reactionTo(period, main, state)
  const interruptions = interruptionsOf(period, state)
  const [stopped, lost] = [stillStopped(period, state), lostInstance(period, state)]
  const isRedefined = (one: Fact) => one.resource === resource && isRedefinition(one)
  return {
    period,
    failures,
    main,
    ...reaction,
    ...recurrenceIn(period, reaction, state),
    agents: state.periods(['agent', 'fence-device']).filter(one => isDuring(one, period) && isAbout(one, period)),
    // The scheduler recovers a resource only while it is failed, so the record is then a present one.
    isRecalled:
      reaction.recoveries.length === 0 && facts.every(({ kind, when }) => kind === 'failure-on-record' && !when),
    redefined: state.all('configured', { resource }, first.at - minute, first.at).find(one => one.order < first.order),
    restart: state.current('plan', first.at, minute).findLast(one => one.facts.some(isRedefined)),
    maintenance: maintenanceBefore(first, state),
    alongside: alongside(period, state),
    interruptions,
    stillStopped: stopped,
    lostInstance: lost,
    end: stopped || lost || interruptions.pending.length > 0 ? undefined : (interruptions.resumed.at(-1) ?? period.end),
  }
}

function reactionTo(period: Period, main: Fact, state: State): Reaction {
  const { first, last } = period
  const { resource = '' } = first
  const bans = bansAfter(period, state)
  const recoveries = recoveriesIn(period, state)
  const plans = state.all('planned', { resource }, first.at, last.at + 5 * second)
  const decided = recoveries.flatMap(({ at, node }) =>
    state.all('planned', {}, at, at + second).filter(one => one.node === node || one.action === 'Restart'),
  )
  const mayBeHeld = recoveries.length + bans.length === 0 && main.action === 'monitor'
  return {
    plans,
    recoveries,
    bans,
    dependents: distinctBy(decided, one => one.resource).filter(
      one => one.resource !== resource && one.action !== 'Recover' && !isOfFenceDevice(one),
    ),
    promotion: promotionAfter(period, state),
    ignored: state.first('failure-ignored', { resource }, first.at, Math.min(last.at + 5 * second, closedAt(period))),
    standby: plans.find(({ cause }) => cause === 'on-fail-standby'),
    held: mayBeHeld ? plans.find(one => isHeldStopped(one, main)) : undefined,
  }
}

function recurrenceIn(period: Period, { bans, recoveries }: Reaction, state: State): Recurrence {
  const { first, last, facts, end, repair, relapses } = period
  const isLoop = relapses > 1 && !repair && bans.length === 0
  // Every node logs each rise of a fail count, or in Muster each failure, but not the recovery in between.
  const isCount = ({ program }: Fact) => program.endsWith('attrd') || (program === 'muster' && recoveries.length > 0)
  const counted = facts.filter(one => isCount(one) && one.host === last.host && one.node === last.node)
  const mayHaveRecurred = last.at > first.at + skew && !repair && facts.every(({ action }) => action === 'monitor')
  const cleanups = state.all('cleared', { resource: first.resource ?? '', node: last.node }, first.at + skew, last.at)
  return {
    isLoop,
    recurrences: isLoop || mayHaveRecurred ? Math.max(relapses, counted.length - 1) : 0,
    cleanup: cleanups.find(({ order }) => facts.some(one => one.order > order && one.kind !== 'failure-on-record')),
    relapse: repair && !end ? lastingFailure(period, state) : undefined,
  }
}

/** Finds the last decision on who takes the role after a failure. */
function promotionAfter({ first, last, repair }: Period, state: State): Fact | undefined {
  const { resource } = first
  const done = state.all('operation-done', { resource }, last.at).find(({ action }) => action === 'promote')
  return state
    .all('planned', { resource }, first.at, Math.min(done?.at ?? Infinity, last.at + minute / 2))
    .findLast(({ action, order }) => action === 'Promote' && order < (repair?.order ?? Infinity))
}

/** Nothing is monitored in maintenance, so a failure that is found at its end may be as old as the maintenance. */
function maintenanceBefore({ node, resource, at, action }: Fact, state: State): Period | undefined {
  return state.current('switched-off', at, Infinity).find(({ first, end }) => {
    const isMeant = first.resource ? first.resource === resource : [node, 'the cluster'].includes(first.node)
    return action === 'monitor' && isMeant && first.name?.startsWith('maintenance') && end && end.at <= at + second
  })
}

/** Finds the latest failure of the resource, if that is of a later period which has not ended either. */
function lastingFailure(period: Period, state: State): Fact | undefined {
  const latest = state.periods('operation').findLast(({ first }) => first.resource === period.first.resource)
  return latest === period || latest?.end ? undefined : latest?.last
}

/** Whether a decision answers a failure with a stop alone. */
function isHeldStopped({ action, node, at, reason, why, cause, instance }: Fact, failure: Fact): boolean {
  const isFitting = why
    ? cause === 'on-fail-stop'
    : reason === 'node availability' && !instance && at <= failure.at + second
  return action === 'Stop' && node === failure.node && isFitting
}

/** Finds a clone's instance that was stopped for good after its start or monitor had failed. The start of another one does not replace it. */
function lostInstance({ first, facts, end }: Period, state: State): Fact | undefined {
  const { resource } = first
  const plans = state.all('planned', { resource }, first.at, end?.at)
  const failed = facts.findLast(
    ({ action, node }) =>
      (action === 'start' || action === 'monitor') &&
      plans.some(one => one.node === node && one.instance && one.action === 'Stop'),
  )
  const later = failed
    ? state
        .all(['operation-done', 'running', 'cleared'], { resource, node: failed.node }, failed.at)
        .filter(({ order }) => order > failed.order)
    : []
  return end?.node.startsWith('node ') || plans.some(({ to }) => to) || later.some(({ action }) => action !== 'stop')
    ? undefined
    : failed
}

/** A status bears only on the last failure of a resource, and not on one after whose recovery it was stopped again. */
function stillStopped(period: Period, state: State): Fact | undefined {
  const { end } = period
  const { resource, order } = period.last
  const hasLater = state.periods('operation').some(({ first }) => first.resource === resource && first.order > order)
  const isStoppedAgain =
    end &&
    !lostInstance(period, state) &&
    state.all('planned', { resource }, end.at + skew).some(one => one.action === 'Stop')
  return (end && hasLater) || isStoppedAgain ? undefined : state.first('not-running', { resource })
}

function isDuring({ facts }: Period, period: Period): boolean {
  const { first, last } = period
  return facts.some(({ at }) => at >= first.at - 2 * minute && at <= Math.min(last.at + minute, closedAt(period)))
}

/** A clone or group is banned under its own name, on the node of the failure. A resource that failed itself is neither. */
function bansAfter(period: Period, state: State): Period[] {
  const { first, last, facts } = period
  const failed = new Set(state.periods(['operation', 'record']).map(one => one.first.resource))
  const isOfParent = ({ resource, node, at }: Fact) =>
    !failed.has(resource) &&
    facts.some(one => one.node === node) &&
    at >= first.at - second &&
    (resource?.includes(first.resource ?? '') || at <= last.at + 5 * second)
  const cleanup = state.all('cleared', { resource: first.resource }).findLast(({ order }) => order < first.order)
  const bans = state.periods('ban').filter(one => isDuring(one, period) && one.last.order > (cleanup?.order ?? -1))
  const own = [first, ...bans.map(one => one.first).filter(isOfParent)]
  return bans.filter(ban => own.some(({ resource }) => resource === ban.first.resource))
}

/** Finds the other resources whose monitors failed within a minute. A record of the scheduler does not have the time of its failure. */
function alongside(period: Period, state: State): Fact[] {
  const failure = period.first
  const isFound = ({ kind, action }: Fact) => kind !== 'failure-on-record' && action === 'monitor'
  const isCuredBefore = (one: Period, other: Period) =>
    Math.min(one.end?.at ?? Infinity, closedAt(one) - aftermath) < other.first.at - aftermath
  const near = state
    .near('operation', failure.at, minute)
    .flatMap(one => (isCuredBefore(one, period) || isCuredBefore(period, one) ? [] : one.first))
  const others = near.filter(one => isFound(one) && one.resource !== failure.resource && one.at <= closedAt(period))
  return isFound(failure) ? others : []
}

/** Finds the decisions to recover the resource of a period. One failure may lead to several transitions, which count once. */
function recoveriesIn({ first, last, facts, end }: Period, state: State): Fact[] {
  const until = Math.min(end?.at ?? Infinity, last.at + 5 * minute)
  const plans = state.all('planned', { resource: first.resource }, first.at, until)
  const all = plans.filter(({ action, node }) => action === 'Recover' && facts.some(one => one.node === node))
  return all.filter((one, i) => one.at - (all[i - 1]?.at ?? -Infinity) > minute / 2)
}

/** Several daemons report the first failure of an action. Returns their most informative line, and then one for each other node. */
function failureOf(reports: readonly Fact[]): [Fact, ...Fact[]] {
  // A node that is known only by its id may be one of those that other lines name.
  const byName = reports.filter(({ node }) => !/^(?:node \d+|this node|its node)$/.test(node))
  const all = byName.length > 0 ? byName : reports
  const weight = ({ kind, span, reason = '', why = '' }: Fact) =>
    (span ? 2_000 : kind === 'operation-timeout' ? 1_000 : kind === 'failure-on-record' ? -3 : 0) +
    (reason + why).length
  // A failure that is known only from its fail count has no result to tell.
  const withResult = new Set(
    all.flatMap(({ kind, reason, node }) => (kind === 'operation-timeout' || reason ? node : [])),
  )
  const earliest = all.find(({ node }) => withResult.has(node)) ?? all[0]
  const own = all.filter(({ node }) => node === earliest?.node)
  // A later failure on that node may have another result.
  const known = own.find(({ kind, reason }) => kind !== 'failure-on-record' && (kind === 'operation-timeout' || reason))
  const relapse = own.find(({ kind, at }) => kind !== 'failure-on-record' && at > (known?.at ?? Infinity) + skew)
  const best = own.filter(({ at }) => at < (relapse?.at ?? Infinity)).reduce((a, b) => (weight(b) > weight(a) ? b : a))
  const others = distinctBy(all, ({ node }) => node).filter(({ node }) => node !== best.node)
  return [best, ...others]
}
