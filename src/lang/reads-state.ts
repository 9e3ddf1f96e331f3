import { stateReadBy } from './forms.ts'
import { expressionsOf, within } from './interpret/walk.ts'
import type { TExpr, TFn, TModel } from './typed.ts'

/** Whether an expression may have another value in another state. */
export function readsState(expr: TExpr): boolean {
  return [...reached(expr)].some(isStateful)
}

export function isStateful(expr: TExpr): boolean {
  return stateReadBy(expr) !== 'nothing'
}

/** The expressions in an expression, and in the functions that it calls. */
export function* reached(expr: TExpr): Generator<TExpr> {
  const bodies: Iterable<TExpr>[] = [within(expr)]
  const called = new Set<TFn>()
  for (const body of bodies)
    for (const one of body) {
      yield one
      if ((one.kind !== 'call' && one.kind !== 'viewCall') || called.has(one.fn)) continue
      called.add(one.fn)
      bodies.push(expressionsOf(one.fn))
    }
}

/**
 * Whether a model must lose messages from the middle of its queues. Nodes cannot tell that from a later loss at the head, so it matters
 * only to a property that reads the messages in flight.
 */
export function losesWithinQueues({ world, properties }: TModel): boolean {
  const readsMail = (expr: TExpr | undefined): boolean =>
    expr !== undefined && [...reached(expr)].some(one => one.kind === 'inFlight')
  return (
    world.transport === 'fifo' &&
    world.lossy > 0 &&
    properties.some(one => [one.condition, one.goal, one.deadline].some(readsMail))
  )
}
