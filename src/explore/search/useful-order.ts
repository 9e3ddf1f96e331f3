import { isLive } from '../../lang/temporal.ts'
import { whyOrderIsUseless } from '../reduce/sample.ts'
import type { EngineChoice, EngineContext } from './engine.ts'

/** Says why a requested partial-order reduction would not pay. `Space.begin` must have succeeded. */
export function whyUnreduced(
  { space, checked }: EngineContext,
  { reduce, samplesOrder }: EngineChoice,
): string | undefined {
  if (!reduce?.order || !samplesOrder) return undefined
  if (space.model.properties.some(isLive)) return 'liveness is checked on all states'
  return whyOrderIsUseless(space, reduce.order, checked)
}

export function withoutOrder({ reduce, ...unreduced }: EngineChoice): EngineChoice {
  if (!reduce?.classes.length) return unreduced
  const { order: _, ...symmetry } = reduce
  return { ...unreduced, reduce: symmetry }
}
