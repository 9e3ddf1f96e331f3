import { describe } from '../facts/describe.ts'
import { type Fact, minute, second, skew } from '../facts/fact.ts'
import type { Claim } from '../state/claims.ts'
import type { Period } from '../state/periods.ts'
import { changesIn, hasLog, isUndone, type Shortfall, shortfallsFrom } from '../state/shortfalls.ts'
import type { State } from '../state/state.ts'
import { earlierRecovery, lackingIn, lacksLog, servesClients, startedText, startsIn } from './recovery.ts'
import { claim, open, overSince } from './sentences.ts'

/** What the recovery of a resource has interrupted: the resources that depend on it, and a promoted role. */
export interface Interruptions {
  readonly pending: readonly Shortfall[]
  /** The starts and promotions that came after the resource itself was back. */
  readonly resumed: readonly Fact[]
  /** The resource may have been back earlier, in a log that is missing. */
  readonly isLate: boolean
}

const upheavals = ['node-lost', 'node-joined', 'node-shutdown', 'cleared', 'operation-failed', 'planned'] as const
/** A start that begins later than this after a failure is rarely its recovery. */
const longestWait = 5 * minute

/** Whether the end of a failure follows another event, while its recovery may be in a log that is missing. */
function mayHaveEndedBefore({ last, end, repair }: Period, state: State): boolean {
  if (end?.kind !== 'operation-done') return false
  const { resource, at } = last
  const begun =
    state
      .all('operation-begun', { resource, node: end.node }, at, end.at)
      .findLast(({ action }) => action === end.action) ?? end
  const next = state.all(upheavals, {}, at + skew, begun.at).find(one => one.at > at + skew && one.order < end.order)
  if (!next && begun.at <= Math.min(at + longestWait, (repair?.at ?? Infinity) + skew)) return false
  // After a cleanup, only its own node may log that a probe has found the resource running.
  if (repair && repair.at < begun.at - skew && !state.reaches(last.node, repair.at)) return true
  // Pacemaker's DC and every node of Muster log all decisions.
  if (last.program === 'muster' || state.first(['planned', 'input-saved'], {}, at, at + skew))
    return state
      .all(['planned', 'operation-begun'], { resource }, at, end.at)
      .some(one => one.action !== 'Stop' && !hasLog(one, state) && one.at < begun.at - skew)
  return lacksLog(last, state)
}

/** Takes the shortfalls between a failure and its end, since only the DC logs which resources depend on the failed one. */
export function interruptionsOf(period: Period, state: State): Interruptions {
  const { first, end } = period
  if (end?.kind !== 'operation-done') return { pending: [], resumed: [], isLate: false }
  const isBackLate = mayHaveEndedBefore(period, state)
  const loss = state.first('node-lost', {}, end.at + skew)?.at ?? Infinity
  const failed = new Set(state.current('operation', end.at, end.at - first.at).map(one => one.first.resource))
  const belongs = (one: Shortfall) =>
    one.first.at < loss &&
    (one.resource === first.resource || !failed.has(one.resource)) &&
    (one.end?.at ?? Infinity) >= end.at - second
  const all = shortfallsFrom(changesIn(state, isBackLate ? end.at - skew : first.at, end.at), state, belongs)
  // If several instances have failed, the start of one says nothing of the others.
  const nodes = new Set(period.facts.flatMap(({ action, node }) => (action === 'monitor' ? node : [])))
  const hasFailedToo = (one: Shortfall) =>
    nodes.size > 1 && one.resource === first.resource && nodes.has(one.first.node)
  const owed = all.filter(one => belongs(one) && (servesClients(one, state) || hasFailedToo(one)))
  const isLate = isBackLate || (owed.some(one => one.end && one.end.at >= loss) && lacksLog(period.last, state))
  // Within a second, the lines of another host may be in any order.
  const isSequel = (one: Fact) =>
    (one.order > end.order || (one.at >= end.at && one.host !== end.host)) &&
    !(one.node !== end.node && isUndone(one, state)) &&
    (one.resource !== end.resource ||
      one.action !== end.action ||
      (state.clones.has(end.resource) && one.node !== end.node))
  return { pending: owed.filter(one => !one.end), resumed: startsIn(owed).filter(isSequel), isLate }
}

/** Says how far the recovery has come, once the failed resource itself is back with `end`. */
export function recoveryText(end: Fact, onset: Fact, { pending, resumed, isLate }: Interruptions): Claim {
  const back = describe(end) + (resumed.length > 0 ? `, and then ${startedText(resumed)}` : '')
  const earlier = isLate ? earlierRecovery : ''
  if (pending.length === 0)
    return claim(`${overSince(resumed.at(-1) ?? end, onset)} ${back}.${earlier}`, end, ...resumed)
  return open(
    `In part: ${back}. No recognised line shows ${lackingIn(pending)} again.${earlier}`,
    end,
    ...pending.map(one => one.first),
  )
}
