import { listed } from '../../report/check-text.ts'
import { describe, nodeList } from '../facts/describe.ts'
import { type Fact, isOfFenceDevice, minute, second, skew } from '../facts/fact.ts'
import { endsAll } from '../facts/placements.ts'
import { distinctBy, groupedBy } from '../grouped.ts'
import type { Claim } from '../state/claims.ts'
import type { Period } from '../state/periods.ts'
import { changesIn, hasLog, type Shortfall, shortfallsFrom, targetOf } from '../state/shortfalls.ts'
import type { State } from '../state/state.ts'
import type { Draft } from './account.ts'
import { claim, namesIn, open, overSince, say, sentence, timed, unless } from './sentences.ts'

type Recovery = Required<Pick<Draft, 'end' | 'outcome' | 'evidence'>>

export const earlierRecovery = ' A log that is missing may show an earlier recovery.'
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
  const owed = shortfallsAfter(since, plans, state, back)
  const lasting = owed.filter(({ end }) => !end)
  const done = startsIn(owed)
  // A start after a stop takes a new decision, which replaces the verdict of the old one.
  const isCurrent = (one: Fact) => one.action || since.action !== 'Stop' || one.at > (done[0]?.at ?? -Infinity) - skew
  const stopped = lasting.flatMap(one => setbacksOf(one, state)).find(isCurrent)
  const starts = done.filter(({ resource }) => resource !== stopped?.resource)
  const shown = [...new Set(owed.flatMap(({ end }) => (end?.program === 'status' ? end : [])))]
  const unexplained = lasting.filter(({ resource }) => resource !== stopped?.resource)
  const pending = unexplained.flatMap(({ chosen }) => chosen ?? [])
  const isUnplaced = ({ resource }: Fact) =>
    (starts.length > 0 || back) && pending.every(one => one.resource !== resource)
  const isAbandoned = ({ first, chosen }: Shortfall) =>
    absent !== '' && first.action === 'Stop' && !first.instance && !chosen
  const abandoned = unexplained.filter(isAbandoned).map(({ first }) => first)
  const down = unexplained.map(({ first }) => first).filter(one => isUnplaced(one) && !abandoned.includes(one))
  const unmoved = state
    .all('running', { program: 'status', node: absent })
    .find(one => pending.some(({ resource }) => resource === one.resource))
  const removed = state.first('node-removed', { node: absent }, from)
  const unfenced = `No recognised line shows a fencing: unless ${absent} is down or has stopped its resources, they run twice.`
  const isSafe =
    back ?? state.first('fenced', {}, from - minute) ?? state.causeAmong('shutdown', absent, from, 10 * minute)
  const survived = since.by === 'a human' ? signOfSurvival(since, starts, state) : undefined
  const doubt = `But ${absent} kept running after its loss: unless it was then really switched off, or stopped its resources, they ran twice.`
  const mayRunTwice = survived ? !back : since.kind === 'node-lost' && starts.length > 0 && !isSafe
  const unmanaged = state
    .current('switched-off', from, Infinity, absent)
    .find(one => one.first.name === 'maintenance' && !one.end)
  // If a start is not logged, only the probe or monitor that found the resource running dates it.
  const seen = starts.length > 0 ? owed.flatMap(({ end }) => (end?.kind === 'running' ? end : [])) : []
  const latest = [...starts, ...seen].sort((a, b) => a.order - b.order).at(-1)
  const end =
    pending.length + down.length + abandoned.length > 0 || stopped || mayRunTwice
      ? undefined
      : (shown[0] ?? latest ?? back)
  const returned = back?.program === 'status' ? `the status shows ${absent} online` : `${absent} was back`
  const targets = listed([...new Set(pending.map(targetOf))])
  const awaited = [...new Set(pending.map(({ action = '' }) => (/^promote$/i.test(action) ? 'promotion' : 'start')))]
  const chosen = `The cluster chose ${targets} for ${namesIn(pending, 'resource', mostNamed)}`
  const away = `No recognised line shows ${absent} joining after that.`
  const verdict = end ? overSince(end.at < since.at ? since : end, since) : 'In part:'
  const outcome: Recovery['outcome'] = [
    claim(`${verdict} ${startedText(starts)}.${caveatOn(latest, back, state)}`, ...starts),
    end?.kind === 'running' && end !== shown[0] && say`Then ${end}.`,
    { ...(end && starts.length === 0 ? say`${overSince(end, since)} ${shown[0]}.` : say`${shown[0]}.`), from: shown },
    say`${starts.length > 0 ? 'But' : 'No:'} ${stopped}.`,
    !stopped &&
      claim(
        `${starts.length > 0 ? 'But' : 'No:'} the cluster chose no other node for ${namesIn(abandoned, 'resource', mostNamed)}.`,
        ...abandoned,
      ),
    obstaclesTo(abandoned[0] ?? (stopped?.kind === 'unplaceable' ? stopped : undefined), state),
    open(`No recognised line shows ${lackingIn(unexplained.filter(one => down.includes(one.first)))} again.`, ...down),
    open(`${chosen}, and no recognised line shows the ${awaited.join(' or ')} there.`, ...pending),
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

/** Whether the log of some node is missing at the time of a fact. */
export function lacksLog({ node, at }: Fact, state: State): boolean {
  const nodes = new Set([node, ...state.all(['node-lost', 'node-joined']).map(one => one.node)])
  return state.hosts < 2 || [...nodes].some(host => !state.reaches(host, at))
}

/** A start after the return of a node and another upheaval may answer that, while the recovery is in a log that is missing. */
function caveatOn(start: Fact | undefined, back: Fact | undefined, state: State): string {
  const next = start && back && state.first(upheavals, {}, back.at + skew, start.at)
  return next && lacksLog(next, state) ? earlierRecovery : ''
}

/** Names the standbys, bans, moves and disabled resources that were in effect when the scheduler found no node for a resource, and gave no reason. */
function obstaclesTo(verdict: Fact | undefined, state: State): Claim {
  const isExplained = !verdict || state.first('unplaced', { resource: verdict.resource })
  const settings = isExplained ? [] : state.current('switched-off', verdict.at, Infinity)
  const held = settings.flatMap(({ first, end }) =>
    !end && /^(?:standby|cli-|target-role)/.test(`${first.name}`) ? first : [],
  )
  return claim(`Possibly related: ${held.slice(-mostNamed).map(describe).join('; ')}.`, ...held)
}

/** Finds the shortfalls of the planned resources, and unless `since` is a decision itself, those of that time and their sequels. */
function shortfallsAfter(since: Fact, plans: readonly Fact[], state: State, back?: Fact): Shortfall[] {
  if (since.kind === 'planned' && plans.length > 0) {
    const entailed = state
      .all('planned', {}, since.at, since.at)
      .filter(({ action, at }) => action !== 'Demote' && Math.abs(at - since.at) < second / 4)
    const others = shortfallsFrom(
      [...plans, ...entailed],
      state,
      one => one.action === 'promote' && one.first.kind === 'planned' && one.chosen !== undefined,
    )
    return [...shortfallsFrom(plans, state), ...others.filter(one => servesClients(one, state))]
  }
  // What happens after the next upheaval says nothing of this one.
  const next = back
    ? state.first([...upheavals, 'planned'], {}, back.at + skew)
    : state.first(upheavals, {}, since.at + 10 * second)
  const until = next?.at ?? Infinity
  const belongs = ({ first, chosen, end }: Shortfall) =>
    first.at < until &&
    (end?.at ?? Infinity) >= since.at - second &&
    // An instance on the node that was left recovers nothing.
    (since.kind === 'planned' || targetOf(end ?? chosen ?? first) !== since.node) &&
    // A resource that was stopped before may be disabled, or run on a node whose log is missing.
    (first.at >= since.at - skew ||
      (end ? end.at < until && end.program !== 'status' : chosen?.kind === 'planned' && hasLog(chosen, state)))
  const begunBy = Math.min(since.at + (plans.length > 0 ? skew : minute), (back?.at ?? Infinity) + skew)
  const near = changesIn(state, since.at - minute, begunBy)
  const others = shortfallsFrom(near, state, belongs).filter(one => belongs(one) && servesClients(one, state))
  // A stop or demotion without a decision is of another event if it comes much later, or after the resource was back.
  const isOfOther = ({ resource, first, end }: Shortfall) =>
    (first.action === 'stop' || first.action === 'demote') &&
    !end &&
    (first.at > since.at + 10 * second ||
      others.some(one => one.resource === resource && (one.end?.order ?? Infinity) < first.order))
  return [...shortfallsFrom(plans, state), ...others.filter(one => !isOfOther(one))]
}

/** Fence devices and disabled resources do not, and one instance of a clone matters little if its node's log is missing anyway. */
export function servesClients({ resource, action, first, chosen, end }: Shortfall, state: State): boolean {
  const isDisabled = state.all('planned', { resource }, first.at).some(({ cause }) => cause === 'disabled')
  const isUnseen = chosen && action === 'start' && state.clones.has(resource) && !hasLog(chosen, state)
  return !isOfFenceDevice(first) && (end !== undefined || !(isDisabled || isUnseen))
}

/** Names what the resources lack, as in "a and b running, or c promoted". */
export function lackingIn(shortfalls: readonly Shortfall[]): string {
  const byAction = [...groupedBy(shortfalls, ({ action }) => action)]
  const names = (some: Shortfall[]) =>
    namesIn(
      some.map(({ first }) => first),
      'resource',
      mostNamed,
    )
  return byAction.map(([action, some]) => `${names(some)} ${action === 'start' ? 'running' : 'promoted'}`).join(', or ')
}

/** Returns the first start and the first promotion of each resource on each node, in order. A later one may be of another event. */
export function startsIn(shortfalls: readonly Shortfall[]): Fact[] {
  const ends = shortfalls.flatMap(({ end }) => (end?.kind === 'operation-done' ? end : []))
  const earliest = distinctBy(
    ends.sort((a, b) => b.order - a.order),
    one => `${one.resource} ${one.action} ${one.node}`,
  )
  return earliest.sort((a, b) => a.order - b.order)
}

/** Finds the failures and verdicts that have held up a start or promotion, unless it was then tried again or on another node. */
function setbacksOf({ resource, action, first, chosen }: Shortfall, state: State): Fact[] {
  const isRetried = ({ node, at, order }: Fact) =>
    chosen &&
    (chosen.kind === 'operation-begun' ? chosen.at >= at + second : chosen.order > order && targetOf(chosen) !== node)
  return state
    .all(setbackKinds, { resource }, first.at)
    .filter(one => (!one.action || (one.action === action && one.order >= first.order)) && !isRetried(one))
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

/** Says what was started when a node had joined again or quorum had returned, before the next failure. */
export function resumptionAfter(back: Fact | undefined, state: State): Claim {
  const starts = back ? startsIn(shortfallsAfter({ ...back, kind: 'planned' }, [], state)) : []
  const next = back && state.first(['operation-failed', 'operation-timeout', 'node-lost'], {}, back.at + skew)
  const resumed = starts.filter(({ order }) => order < (next?.order ?? Infinity))
  return claim(`Then ${startedText(resumed)}.`, ...resumed)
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
  const starts = end ? [] : startsIn(shortfallsFrom(stops, state)).filter(one => one.node !== node)
  return claim(`Meanwhile ${startedText(starts)}.`, ...starts)
}

/** Names the resources whose last logged result is their start on a lost node, while a loss of quorum lasts. */
export function strandedOn(node: string, period: Period, state: State): Claim {
  // Within a second, the stop on the previous node may be sorted behind the start.
  const changes = state.all(['operation-done', 'running']).filter(one => one.node === node || one.action !== 'stop')
  const results = distinctBy(changes, ({ resource }) => resource)
  const [since] = state.all(endsAll, { node }).slice(-1)
  const stranded = results.filter(
    one =>
      one.node === node &&
      one.action !== 'stop' &&
      one.order > (since?.order ?? -1) &&
      !state.clones.has(one.resource) &&
      !isOfFenceDevice(one),
  )
  const text = `No recognised line shows a recovery of ${namesIn(stranded, 'resource', mostNamed)}, which ran on ${node}.`
  return { ...open(text, ...stranded), lasting: period }
}

/** Leaves out the plans for fence devices, which serve no client, unless there are no others. */
export function ofServices(plans: readonly Fact[]): readonly Fact[] {
  return plans.every(isOfFenceDevice) ? plans : plans.filter(one => !isOfFenceDevice(one))
}

/** Says where resources were started or promoted, in a clause. */
export function startedText(starts: readonly Fact[]): string {
  const verbOf = ({ action, name }: Fact) =>
    name === 'migration' ? 'migrated to' : `${action === 'promote' ? 'promoted' : 'started'} on`
  const names = (some: Fact[]) => (some.length > mostNamed ? `${some.length} resources` : namesIn(some, 'resource'))
  const ofNodes = [...groupedBy(starts, one => `${verbOf(one)} ${one.node}`).values()]
  const alike = groupedBy(
    ofNodes,
    some => `${names(some)} ${some.length > 1 ? 'were' : 'was'} ${verbOf(some[0] as Fact)}`,
  )
  return [...alike].map(([clause, same]) => `${clause} ${nodeList(same.flat().map(({ node }) => node))}`).join(', and ')
}
