import { type Fact, isOfFenceDevice, minute, skew } from '../facts/fact.ts'
import { endsAll } from '../facts/placements.ts'
import { groupedBy } from '../grouped.ts'
import { deletedIn } from './outages.ts'
import { hasLog, type Shortfall, targetOf } from './shortfalls.ts'
import type { State } from './state.ts'

/** A node that went down this long before an incident may still be part of its outage. */
const longestLead = 30 * minute
const histories = new WeakMap<State, ReadonlyMap<string, readonly Fact[]>>()

/**
 * Finds the resources that ran, and the instances that were promoted, on a node that went down by `until`, and that had not come back
 * before `onset`. No decision need name them: the scheduler logs nothing of what it cannot start after a restart of the whole cluster.
 */
export function rolesLost(onset: Fact, until: Fact, state: State): Shortfall[] {
  const resets = state.all(endsAll, {}, onset.at - longestLead, until.at)
  if (resets.length === 0) return []
  if (!histories.has(state))
    histories.set(
      state,
      groupedBy(
        state.all(['operation-done', 'running', 'planned', 'operation-begun']),
        ({ resource = '' }) => resource,
      ),
    )
  return [...(histories.get(state) ?? [])].flatMap(([resource, own]): Shortfall | [] => {
    const action = state.clones.has(resource) ? 'promote' : 'start'
    const gains = (one: Fact) =>
      one.kind === 'running'
        ? action === 'start' || !!one.value
        : one.kind === 'operation-done' && one.action === action
    // Without the log of a node, the decision is all that shows what ran there.
    const chooses = (one: Fact) => one.action?.toLowerCase() === action || (action === 'start' && one.to !== undefined)
    const at = own.findLastIndex(
      one => one.order < onset.order && (gains(one) || (chooses(one) && !hasLog(one, state))),
    )
    const first = own[at]
    const reset = first && resets.find(({ node, order }) => node === targetOf(first) && order > first.order)
    if (!first || !reset || isOfFenceDevice(first)) return []
    const later = own.slice(at + 1)
    const end = later.find(gains)
    const between = later.filter(({ order }) => order < (end?.order ?? Infinity))
    const wasEnded = (one: Fact) =>
      one.at < Math.min(reset.at, onset.at) - skew &&
      one.node === reset.node &&
      /^(?:stop|demote)$/i.test(one.action ?? '')
    // It has run elsewhere meanwhile, or may have.
    const hasRun = (one: Fact) =>
      one.node !== reset.node &&
      (action === 'start' ? /^(?:stop|move|migrate)$/i : /^demote$/i).test(one.action ?? '') &&
      one.order > reset.order
    // The account has followed the decisions up to its end.
    const isDecided = (one: Fact) =>
      chooses(one) && ((one.order > onset.order && one.at <= until.at) || !hasLog(one, state))
    const isExcused = (one: Fact) =>
      wasEnded(one) || hasRun(one) || isDecided(one) || one.cause === 'disabled' || deletedIn(one)
    return between.some(isExcused) || (action === 'start' && runsBeside(first, onset, own, state))
      ? []
      : { resource, action, first, chosen: undefined, end }
  })
}

/** Whether another node had the resource too, as with a clone of which no line names an instance. */
function runsBeside(start: Fact, onset: Fact, own: readonly Fact[], state: State): boolean {
  const results = own.filter(({ kind, order }) => kind !== 'planned' && order < onset.order)
  return [...new Map(results.map(one => [one.node, one])).values()].some(
    ({ node, action, at }) =>
      node !== targetOf(start) &&
      action === 'start' &&
      state.reaches(node, start.at) &&
      !state.first(endsAll, { node }, at + skew, start.at - skew),
  )
}
