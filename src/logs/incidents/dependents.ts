import { describe } from '../facts/describe.ts'
import { type Fact, second } from '../facts/fact.ts'
import type { Claim } from '../state/claims.ts'
import type { Period } from '../state/periods.ts'
import { changesIn, type Shortfall, shortfallsFrom } from '../state/shortfalls.ts'
import type { State } from '../state/state.ts'
import { lackingIn, servesClients, startedText, startsIn } from './recovery.ts'
import { claim, open, overSince } from './sentences.ts'

/** What the recovery of a resource has interrupted: the resources that depend on it, and a promoted role. */
export interface Interruptions {
  readonly pending: readonly Shortfall[]
  /** The starts and promotions that came after the resource itself was back. */
  readonly resumed: readonly Fact[]
}

/** Takes the shortfalls between a failure and its end, since only the DC logs which resources depend on the failed one. */
export function interruptionsOf({ first, end }: Period, state: State): Interruptions {
  if (end?.kind !== 'operation-done') return { pending: [], resumed: [] }
  const failed = new Set(state.current('operation', end.at, end.at - first.at).map(one => one.first.resource))
  const belongs = (one: Shortfall) =>
    (one.resource === first.resource || !failed.has(one.resource)) && (one.end?.at ?? Infinity) >= end.at - second
  const all = shortfallsFrom(changesIn(state, first.at, end.at), state, belongs)
  const owed = all.filter(one => belongs(one) && servesClients(one, state))
  // Within a second, the lines of another host may be in any order.
  const isSequel = (one: Fact) =>
    (one.order > end.order || (one.at >= end.at && one.host !== end.host)) &&
    (one.resource !== end.resource ||
      one.action !== end.action ||
      (state.clones.has(end.resource) && one.node !== end.node))
  return { pending: owed.filter(one => !one.end), resumed: startsIn(owed).filter(isSequel) }
}

/** Says how far the recovery has come, once the failed resource itself is back with `end`. */
export function recoveryText(end: Fact, onset: Fact, { pending, resumed }: Interruptions): Claim {
  const back = describe(end) + (resumed.length > 0 ? `, and then ${startedText(resumed)}` : '')
  if (pending.length === 0) return claim(`${overSince(resumed.at(-1) ?? end, onset)} ${back}.`, end, ...resumed)
  return open(
    `In part: ${back}. No recognised line shows ${lackingIn(pending)} again.`,
    end,
    ...pending.map(one => one.first),
  )
}
