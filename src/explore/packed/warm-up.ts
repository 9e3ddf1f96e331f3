import { random } from '../../core/random.ts'
import type { Space } from '../world/space.ts'

const walks = 12
const maxLength = 80
/** A walk ends after this many steps without a new local step, because it is probably in a cycle. */
const maxStaleSteps = 16
/** No further walk starts after this many new local steps. This bounds the cost for models whose steps never repeat. */
const maxNewSteps = 4000

/**
 * Takes random walks with a fixed seed to discover local states and messages that occur late in a search, so that the first layout has
 * space for them. The walks expand only states that satisfy `within`, and store no global states.
 */
export function warmUpWalks(space: Space, within: (state: Int32Array) => boolean): void {
  const rng = random(1)
  const { locals, monitors } = space.parts
  const steps = () => locals.reduce((sum, one) => sum + one.outcomes.length, 0)
  const limit = steps() + maxNewSteps
  for (let i = 0; i < walks && steps() < limit; i++) {
    if (space.begin() !== undefined) break
    let state = space.next.slice()
    let [known, since] = [steps(), 0]
    for (let step = 0; step < maxLength && since < maxStaleSteps && within(state); step++) {
      let seen = 0
      const next = new Int32Array(state.length)
      space.expand(state, (_kind, _node, _arg, outcome) => {
        if (outcome?.breach !== undefined || outcome?.unhandled) return
        seen++
        if (rng.between(1, seen) === 1) next.set(space.next)
      })
      if (seen === 0) break
      state = next
      since = steps() > known ? 0 : since + 1
      known = steps()
    }
  }
  monitors.take()
}
