import { type Fact, isOfFenceDevice, minute, second, skew } from '../facts/fact.ts'
import { groupedBy } from '../grouped.ts'
import type { Claim } from '../state/claims.ts'
import type { Period } from '../state/periods.ts'
import type { State } from '../state/state.ts'
import type { Draft } from './account.ts'
import { claim, namesIn, open, overSince, say, sentence, timed, unless } from './sentences.ts'

type Recovery = Required<Pick<Draft, 'end' | 'outcome' | 'evidence'>>

const mostNamed = 4
const upheavals = ['node-lost', 'node-shutdown', 'quorum-lost', 'started', 'operation-failed'] as const
const setbackKinds = ['not-running', 'unplaceable', 'operation-failed', 'operation-timeout'] as const

/**
 * Says whether the resources ran again after `since`, which is a fencing, a loss or a decision. `absent` is a node that was lost,
 * and the outcome says also whether it came back after `from`.
 */
export function recoveryOf(since: Fact, all: readonly Fact[], state: State, absent = '', from = since.at): Recovery {
  const plans = ofServices(all)
  const back = state.all('node-joined', { node: absent }, from).find(({ order }) => order > since.order)
  // What happens after the next upheaval says nothing of this one, except for a resource that had yet to move.
  const next = back
    ? state.first([...upheavals, 'planned'], {}, back.at + skew)
    : state.first(upheavals, {}, since.at + 10 * second)
  const isOwn = ({ at, resource }: Fact) =>
    at < (next?.at ?? Infinity) || plans.some(one => one.resource === resource && (one.to || since.action === 'Stop'))
  const starts = startsAfter(since, plans, state).filter(isOwn)
  const awaited = plans.filter(({ to, resource }) => to !== undefined && !starts.some(one => one.resource === resource))
  const running = state.all('running', { program: 'status' })
  const shown = running.filter(one => awaited.some(({ to, resource }) => to === one.node && resource === one.resource))
  const unmoved = running.find(one => one.node === absent && awaited.some(({ resource }) => resource === one.resource))
  const removed = state.first('node-removed', { node: absent }, from)
  const idle = plans.filter(({ resource }) => ![...running, ...starts].some(one => one.resource === resource))
  const unplanned =
    plans.length === 0 && starts.length > 0
      ? state.near('operation', since.at, 10 * second).flatMap(one => (one.end ? [] : one.main))
      : []
  const setbacks = idle.flatMap(({ resource, at }) => state.all(setbackKinds, { resource }, at)).filter(isOwn)
  const isRetried = ({ resource, at }: Fact) =>
    state.all(['operation-begun', ...setbackKinds], { resource }, at + second).at(-1)?.kind === 'operation-begun'
  const setback = [...setbacks, ...unplanned]
    .filter(one => one.action === 'monitor' || !isRetried(one))
    // A start after a stop takes a new decision, which replaces the verdict of the old one.
    .filter(one => one.action || since.action !== 'Stop' || one.at > (starts[0]?.at ?? -Infinity) - skew)
    .find(
      ({ action, order, at }) =>
        !action || (action === 'start' ? order > since.order : action === 'monitor' && at > since.at + skew),
    )
  // A monitor fails only after the resource has run again.
  const stopped = (setback?.action === 'monitor' ? undefined : setback) ?? vacantRole(plans, state)
  const latest = awaited.filter(plan => plan === awaited.findLast(one => one.resource === plan.resource))
  const redirected = (plan: Fact): Fact => {
    const start =
      setbacks.some(one => one.resource === plan.resource) &&
      state.all('operation-begun', { resource: plan.resource }, plan.at).at(-1)
    return start || plan
  }
  const pending = latest
    .map(redirected)
    .filter(({ resource }) => ![...shown, stopped].some(one => one?.resource === resource))
  const unfenced = `No recognised line shows a fencing: unless ${absent} is down or has stopped its resources, they run twice.`
  const isSafe =
    back ?? state.first('fenced', {}, from - minute) ?? state.causeAmong('shutdown', absent, from, 10 * minute)
  const survived = since.by === 'a human' ? signOfSurvival(since, starts, state) : undefined
  const doubt = `But ${absent} kept running after its loss: unless it was then really switched off, or stopped its resources, they ran twice.`
  const mayRunTwice = survived ? !back : since.kind === 'node-lost' && starts.length > 0 && !isSafe
  const unmanaged = state
    .current('switched-off', from, Infinity, absent)
    .find(one => one.first.name === 'maintenance' && !one.end)
  const down = starts.length > 0 ? leftStopped(since, plans, state) : []
  const end = awaited.length + down.length > 0 || stopped || mayRunTwice ? undefined : (starts.at(-1) ?? back)
  const returned = back?.program === 'status' ? `the status shows ${absent} online` : `${absent} was back`
  const chosen = `The cluster chose ${namesIn(
    pending.map(one => ({ to: one.node, ...one })),
    'to',
  )} for ${namesIn(pending, 'resource', mostNamed)}`
  const away = `No recognised line shows ${absent} joining after that.`
  const outcome: Recovery['outcome'] = [
    claim(`${end ? overSince(end, since) : 'In part:'} ${startedText(starts)}.`, ...starts),
    { ...say`${shown[0]}.`, from: shown },
    open(`No recognised line shows ${namesIn(down, 'resource', mostNamed)} running again after the stop.`, ...down),
    say`${starts.length > 0 ? 'But' : 'No:'} ${stopped}.`,
    open(`${chosen}, and no recognised line shows the start there.`, ...pending),
    [
      back?.program === 'status' && say`But ${unmoved}: it is older than the recovery, unless that has moved back.`,
      back && back === end && claim(`${overSince(back, since)} ${returned}.`, back),
      sentence(claim(returned + timed('at', back), back)),
      say`${removed}${timed('at', removed)}.`,
      absent && { ...unless(['node-joined', { node: absent }, from + second], away, since), open: true },
    ],
    survived ? claim(doubt, survived) : mayRunTwice && unless(['fenced', {}, from - minute], unfenced, since),
    !end && claim(`${absent} was in maintenance, so the cluster does not recover what ran there.`, unmanaged?.first),
    !end && !back && since.kind === 'node-lost' && maintenanceDuring(since, state),
  ]
  return { end, outcome, evidence: [...starts, back] }
}

/** Finds the stops of resources that had no node left, or were to restart with a recovered one, and whose start is not logged. */
function leftStopped({ at }: Fact, plans: readonly Fact[], state: State): Fact[] {
  const restarts = state.all('planned', {}, at - minute, at + 10 * second).filter(({ action }) => action === 'Restart')
  const halts = [...restarts, ...plans.filter(({ action }) => action === 'Stop')]
  return halts.flatMap(({ resource, instance, at }) => {
    const results = state.all(['operation-done', 'running'], { resource }, at)
    const begun = state.all('operation-begun', { resource }, at).find(one => state.first('any', { host: one.node }))
    const [stop = begun] = results
    const isMoved = state.all('planned', { resource }, at).some(({ to }) => to)
    return stop && results.every(({ action }) => action === 'stop') && !instance && !isMoved && !isOfFenceDevice(stop)
      ? stop
      : []
  })
}

/** Finds the failure of a planned promotion, unless the role was then filled, or given to another node. */
function vacantRole(plans: readonly Fact[], state: State): Fact | undefined {
  const promotions = plans.filter(({ action }) => action === 'Promote')
  const failures = promotions.flatMap(plan => failedPromotion(plan.resource, plan.to ?? plan.node, plan, state) ?? [])
  const replaces = ({ kind, action, value, to, node }: Fact, failure: Fact) =>
    action === 'promote' || (kind === 'running' && value) || (action === 'Promote' && (to ?? node) !== failure.node)
  return failures.find(failure =>
    state
      .all(['operation-done', 'running', 'planned'], { resource: failure.resource }, failure.at)
      .every(one => one.order < failure.order || !replaces(one, failure)),
  )
}

function failedPromotion(resource: string | undefined, node: string, since: Fact, state: State): Fact | undefined {
  const failures = state.all(['operation-failed', 'operation-timeout'], { resource, node }, since.at, since.at + minute)
  return failures.find(({ action, order }) => action === 'promote' && order > since.order)
}

/** Finds the line by which a node that was confirmed to be off had outlived its loss, unless it had stopped what was then started. */
function signOfSurvival({ node, at }: Fact, starts: readonly Fact[], state: State): Fact | undefined {
  const last = state.all(['node-lost', 'node-joined', 'started'], { host: node }, -Infinity, at).at(-1)
  const isMutual =
    last?.kind === 'node-lost' && state.first('node-lost', { node }, last.at - minute / 4, last.at + minute / 4)
  const isKept = ({ resource }: Fact) =>
    state.all('operation-done', { resource, node }, -Infinity, at).at(-1)?.action !== 'stop'
  return isMutual && (starts.length === 0 || starts.some(isKept)) ? last : undefined
}

/** Says what was started when a node had joined again. */
export function resumptionAfter(back: Fact | undefined, state: State): Claim {
  const starts = back ? startsAfter({ ...back, kind: 'planned' }, [], state) : []
  return claim(`Then ${startedText(starts)}.`, ...starts)
}

/** Finds the maintenance of the whole cluster, if that has begun before a fact and lasts. */
export function maintenanceDuring({ at }: Fact, state: State): Claim {
  const held = state
    .current('switched-off', at, Infinity)
    .find(({ first, end }) => first.name === 'maintenance-mode' && !end)
  return claim(
    'While maintenance-mode is on, the cluster neither fences the node nor recovers what ran there.',
    held?.first,
  )
}

/** Says where the resources were started that a node gave up when it lost quorum. */
export function takeoverAfter({ node, first: { at }, end }: Period, state: State): Claim {
  const stops = ofServices(state.all('planned', { node }, at - 10 * second, at + minute / 2))
  const starts = stops[0] && !end ? startsAfter(stops[0], stops, state).filter(one => one.node !== node) : []
  return claim(`Meanwhile ${startedText(starts)}.`, ...starts)
}

/** Leaves out the plans for fence devices, which serve no client, unless there are no others. */
export function ofServices(plans: readonly Fact[]): readonly Fact[] {
  return plans.every(isOfFenceDevice) ? plans : plans.filter(one => !isOfFenceDevice(one))
}

/** Finds the starts and promotions after a fact. Without the scheduler's plans, only the time connects them with it. */
function startsAfter(since: Fact, plans: readonly Fact[], state: State): Fact[] {
  const isStart = ({ action }: Fact) => action === 'start' || action === 'promote'
  const isUndone = ({ resource, node, at, order }: Fact) =>
    state
      .all(['operation-done', 'operation-failed'], { resource, node }, at, at + 5 * second)
      .some(one => one.order > order && !isStart(one))
  const hasFailure = ({ at }: Fact) => state.first(['operation-failed', 'failure-on-record'], {}, at, at + 5 * second)
  // A fence device moves before the fencing. What starts on the node that was left recovers only a resource that was to move.
  const recovers = ({ resource, node, at, action, order }: Fact) => {
    const plan = plans.findLast(one => one.resource === resource)
    if (action === 'start' && (failedPromotion(resource, node, since, state)?.order ?? order) < order) return false
    if (node === since.node && since.kind !== 'planned') return plan?.to !== undefined && at > since.at + 3 * second
    if (plan?.action === 'Stop' && node === plan.node && at < plan.at) return false
    if (!plan) return plans.length === 0 && at >= since.at - second && at <= since.at + minute
    return node !== plan.node || plan.to === undefined || at > since.at + 3 * second
  }
  const done = state.all('operation-done', {}, Math.min(since.at, plans[0]?.at ?? since.at), since.at + 10 * minute)
  const services = done.filter(one => plans.length > 0 || !isOfFenceDevice(one))
  const starts = services.filter(one => isStart(one) && recovers(one) && !(hasFailure(one) && isUndone(one)))
  return [...groupedBy(starts, one => `${one.resource} ${one.action}`).values()].flatMap(same => same.slice(0, 1))
}

/** Says where resources were started or promoted, in a clause. */
export function startedText(starts: readonly Fact[]): string {
  const places = groupedBy(starts, ({ action, name, node }) =>
    name === 'migration' ? `migrated to ${node}` : `${action === 'promote' ? 'promoted' : 'started'} on ${node}`,
  )
  const names = (some: Fact[]) => (some.length > mostNamed ? `${some.length} resources` : namesIn(some, 'resource'))
  const clauses = [...places].map(([place, some]) => `${names(some)} ${some.length > 1 ? 'were' : 'was'} ${place}`)
  return clauses.join(', and ')
}
