import { whyCheckerOnly } from '../../core/stack.ts'
import type { ClosedModel } from './closed.ts'

/** Why the nodes of a model cannot run outside the model checker, on real or simulated hosts. */
export function whyNotRun({ initial, nodes }: Pick<ClosedModel, 'initial' | 'nodes'>): string[] {
  const reasons = new Set(nodes.flatMap(one => whyCheckerOnly(one.stack) ?? []))
  return [...(initial ? ['`initially` works only in the model checker: use settings or `on start`'] : []), ...reasons]
}

/** Why the properties of a model cannot be checked in simulated time. */
export function whyNotChecked(model: ClosedModel): string[] {
  return [
    ...(readsInFlight(model) ? ['`inFlight` works only in the model checker'] : []),
    ...(checksDeadlock(model) ? ['`no deadlock` works only in the model checker'] : []),
  ]
}

export function readsInFlight({ properties, bounds, begins }: ClosedModel): boolean {
  return [...properties, ...bounds, begins].some(one => one?.reads.mail || one?.goal?.reads.mail)
}

export function checksDeadlock({ properties }: ClosedModel): boolean {
  return properties.some(one => one.reads.stuck)
}
