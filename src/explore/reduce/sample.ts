import { random } from '../../core/random.ts'
import type { TModel } from '../../lang/typed.ts'
import type { CheckedProperty } from '../packed/property-tables.ts'
import type { Space } from '../world/space.ts'
import { Ample, type Enabled } from './ample.ts'

/** The number of states that are sampled, and the length of a walk. */
const samples = 600
const longestWalk = 150
/** A reduced search takes several times as long for each state, which ample sets in fewer than one of this many do not repay. */
const rarest = 20

/**
 * Says why partial-order reduction would not pay in a model, or returns `undefined`. Unless the world rules it out, it is tried in the
 * states of seeded random walks. `Space.begin` must have succeeded, and is called again.
 */
export function whyOrderIsUseless(
  space: Space,
  model: TModel,
  checked: readonly CheckedProperty[],
): string | undefined {
  const ample = new Ample(
    space.parts,
    model,
    checked.map(one => one.evaluator),
  )
  if (ample.obstacle !== undefined) return ample.obstacle
  const rng = random(1)
  const first = space.next.slice()
  const isWithin = (state: Int32Array) =>
    checked.every(({ bound, evaluator }) => !bound || evaluator.value(state) === true)
  let reducible = 0
  for (let sample = 0, length = 0, state: Int32Array = first; sample < samples; sample++) {
    const enabled: Enabled[] = []
    if (length++ < longestWalk && isWithin(state))
      space.expand(state, (kind, node, _arg, outcome) => {
        const failed = space.parts.monitors.take().length > 0
        enabled.push({ kind, node, outcome, failed, next: space.next.slice() })
      })
    if (ample.candidates(state, enabled).length > 0) reducible++
    const onward = enabled.filter(({ outcome }) => outcome?.breach === undefined && !outcome?.unhandled)
    if (onward.length === 0) length = 0
    state = onward.length === 0 ? first : rng.pick(onward).next
  }
  space.begin()
  space.parts.monitors.take()
  if (reducible * rarest >= samples) return undefined
  return `${reducible === 0 ? 'none' : `only ${reducible}`} of ${samples} sampled states had a node whose steps are independent and invisible`
}
