import type { Entry, Key } from './entries.ts'
import type { History } from './history.ts'
import { within } from './periods.ts'

/** An action may wait this long for others. */
const transitionMs = 600_000

/** The decision behind an action on one of these resources. Without its node's trace, `at` is when the ring learnt the result. */
export function decisionBehind(
  history: History,
  node: Key,
  names: readonly string[],
  at: number,
): Entry<'decision'> | undefined {
  // A failure and the plan that answers it are one step.
  const isBefore = (one: Entry<'decision'>): boolean =>
    one.at < at || history.isTraced(node, at) || one.verb !== 'recover'
  return within(history.all('decision'), at - transitionMs, at).findLast(
    one => one.verb !== undefined && names.includes(one.subject ?? '') && isBefore(one),
  )
}
