import { full, type Mode, over, own } from '../state/views/modes.ts'
import { halt } from '../state/views/order-text.ts'
import { packed } from '../tables/packing.ts'
import { canonical, keyOf, type RingGroup, type RingState } from './ring-state.ts'
import type { RingSteps } from './ring-steps.ts'
import { type ChargeWork, costs } from './work.ts'

/** A ring that is given up, on its way: by each of the parts that its members go on in, what these still take. */
interface InterruptedState extends RingState {
  readonly modes: readonly Mode[]
}

/**
 * What a ring that is given up may come to, with what is left to say to each of its members; or a breach.
 *
 * `partOf`: by group of the ring's beginning, in which part it goes on, counted from 0; -1 for who went down. Members of
 * one part got the same, parts different ends of one order, as `RingOrders.abandoned` has it. `mostCourses`: with more of
 * them, `undefined`.
 */
export function interruptedOutcomes(
  initial: RingState,
  componentOfBlock: readonly number[],
  steps: RingSteps,
  charge: ChargeWork,
  maxRingStates: number,
): readonly (RingState | { readonly breach: string; readonly state: RingState })[] | undefined {
  const components = Math.max(-1, ...componentOfBlock) + 1
  const componentOf = (group: RingGroup) => componentOfBlock[group.block] as number
  const start: InterruptedState = { ...canonical(initial), modes: Array<Mode>(components).fill(full) }
  const seen = new Set([keyWithModes(start)])
  const queue = [start]
  const outcomes = new Map<string, RingState | { readonly breach: string; readonly state: RingState }>()
  let cost = 0
  for (let at = 0; at < queue.length; at++) {
    const state = queue[at] as InterruptedState
    if (at > maxRingStates) return undefined
    cost += state.groups.length ** 2
    if (at % 64 === 63) {
      charge(Math.round(cost * costs.pair))
      cost = 0
    }
    if (state.modes.every(mode => mode === over)) {
      // Who went down says nothing any more, and who had no turn said nothing.
      const groups = state.groups.map(group => ({
        ...group,
        awaitsTurn: false,
        queue: componentOf(group) < 0 ? [] : group.queue,
      }))
      const outcome = canonical({ ...state, groups })
      const key = keyOf(outcome)
      if (!outcomes.has(key)) outcomes.set(key, outcome)
      continue
    }
    for (const next of successorsOf(state, componentOf, steps)) {
      if ('breach' in next) {
        if (!outcomes.has(next.breach)) outcomes.set(next.breach, { breach: next.breach, state })
        continue
      }
      const successor = { ...canonical(next), modes: next.modes }
      const key = keyWithModes(successor)
      if (seen.has(key)) continue
      seen.add(key)
      queue.push(successor)
    }
  }
  return [...outcomes.values()]
}

function* successorsOf(
  state: InterruptedState,
  componentOf: (group: RingGroup) => number,
  steps: RingSteps,
): Generator<InterruptedState | { readonly breach: string }> {
  const { groups, modes } = state
  const withModes = (next: RingState | string) => (typeof next === 'string' ? { breach: next } : { ...next, modes })
  const modeOf = (group: RingGroup) => modes[componentOf(group)]
  // Turns come first: of the ways to one end the plainest is told.
  for (const [i, group] of groups.entries())
    if (group.awaitsTurn && modeOf(group) === full) yield withModes(steps.takeTurn(state, i).next)
  const anyFull = modes.includes(full)
  // Parts that only take what their own members said have nothing to do with each other: one after another.
  const active = anyFull ? -1 : modes.findIndex(mode => mode !== over)
  for (const [i, group] of groups.entries()) {
    // What a part did not get of its own members was never sent; and of who went down only that is told which somebody gets.
    if (group.queue.length === 0 || modeOf(group) === over || (!anyFull && componentOf(group) !== active)) continue
    const receives = (other: RingGroup) =>
      modeOf(other) === full || (modeOf(other) === own && componentOf(other) === componentOf(group))
    yield withModes(steps.deliver(state, i, receives))
  }
  for (const [component, mode] of modes.entries()) {
    if (mode === over || (!anyFull && component !== active)) continue
    const first = groups.find(group => componentOf(group) === component) as RingGroup
    yield {
      ...state,
      modes: modes.with(component, (mode + 1) as Mode),
      order: [...state.order, halt(first.nodes[0] as number)],
    }
  }
}

function keyWithModes(state: InterruptedState): string {
  return `${keyOf(state)} ${packed(state.modes)}`
}
