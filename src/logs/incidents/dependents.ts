import { describe } from '../facts/describe.ts'
import { type Fact, isOfFenceDevice, minute } from '../facts/fact.ts'
import { distinctBy } from '../grouped.ts'
import type { Claim } from '../state/claims.ts'
import type { Period } from '../state/periods.ts'
import type { State } from '../state/state.ts'
import { startedText } from './recovery.ts'
import { claim, namesIn, open, overSince } from './sentences.ts'

/** What the recovery of a resource has interrupted: the resources that depend on it, and a promoted role. */
export interface Interruptions {
  /** The stops and demotions that nothing has undone. */
  readonly pending: readonly Fact[]
  /** The starts and promotions that have undone the others after the resource itself was back. */
  readonly resumed: readonly Fact[]
}

/** Takes the results between a failure and its end, since only the DC logs which resources depend on the failed one. */
export function interruptionsOf({ first, facts, end }: Period, state: State): Interruptions {
  if (end?.kind !== 'operation-done') return { pending: [], resumed: [] }
  const between = state.all('operation-done', {}, first.at, end.at).filter(({ order }) => order < end.order)
  const failed = new Set(state.current('operation', end.at, end.at - first.at).map(one => one.first.resource))
  const isOfDependent = ({ resource, at }: Fact) =>
    !failed.has(resource) &&
    state
      .all('planned', { resource }, first.at, at)
      .every(({ action, to }) => action !== 'Stop' && (!to || state.first('any', { host: to })))
  const halts = [...facts, ...between].filter(one =>
    one.action === 'demote'
      ? one.resource === first.resource
      : one.action === 'stop' && one.order > first.order && !isOfFenceDevice(one) && isOfDependent(one),
  )
  const undone = distinctBy(halts.toReversed(), ({ resource }) => resource).map(halt => {
    const later = state.all(['operation-done', 'running'], { resource: halt.resource }, halt.at)
    const undoes = ({ kind, action, value }: Fact) =>
      halt.action === 'demote' ? action === 'promote' || value === 'promoted' : action === 'start' || kind === 'running'
    return { halt, undoing: later.find(one => one.order > halt.order && undoes(one)) }
  })
  const isSequel = ({ kind, order, at }: Fact) =>
    kind === 'operation-done' && order > end.order && at < end.at + 10 * minute
  return {
    pending: undone.flatMap(({ halt, undoing }) => (undoing ? [] : halt)),
    resumed: undone
      .flatMap(({ undoing }) => undoing ?? [])
      .filter(isSequel)
      .sort((a, b) => a.order - b.order),
  }
}

/** Says how far the recovery has come, once the failed resource itself is back with `end`. */
export function recoveryText(end: Fact, onset: Fact, { pending, resumed }: Interruptions): Claim {
  const back = describe(end) + (resumed.length > 0 ? `, and then ${startedText(resumed)}` : '')
  if (pending.length === 0) return claim(`${overSince(resumed.at(-1) ?? end, onset)} ${back}.`, end, ...resumed)
  const stops = pending.filter(({ action }) => action === 'stop')
  const awaited = [
    stops.length < pending.length && `${onset.resource} promoted`,
    stops.length > 0 && `${namesIn(stops, 'resource', 4)} running`,
  ]
  return open(
    `In part: ${back}. No recognised line shows ${awaited.filter(Boolean).join(', or ')} again.`,
    end,
    ...pending,
  )
}
