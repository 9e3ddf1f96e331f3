import { full, type Mode, over, own } from '../state/views/modes.ts'
import { halt } from '../state/views/order-text.ts'
import { packed } from '../tables/packing.ts'
import { canonical, keyOf, type RingGroup, type RingState } from './ring-state.ts'
import type { RingFailure, RingSteps } from './ring-steps.ts'
import { type ChargeWork, costs } from './work.ts'

/**
 * A ring during its interruption. `modes` says, for each component that continues, which messages it still receives.
 * A component is a set of members that move to the next ring together. A group is a set of interchangeable members, and
 * its queue holds their own multicasts that are not delivered yet. A turn is the signal that a model's `turns` clause
 * gives each member once per ring, so that it can multicast; it is not a visit of the token.
 */
interface InterruptedState extends RingState {
  readonly modes: readonly Mode[]
}

/**
 * Returns all outcomes of an interrupted ring, with the undelivered messages in the queues, and all runtime errors in
 * the spec (`breach`) on the way. Returns `undefined` if there are more than `maxRingStates` states. `charge` counts
 * the work against the limit of the search.
 *
 * Within a ring, a group's `block` is the index of the initial group that it descends from.
 * `componentOfBlock` maps each initial group of the ring to the component in which it continues, numbered from 0, or to
 * -1 if it went down. As in `RingOrders.abandoned`, each component receives a prefix of one total order (mode `full`),
 * then only messages of its own members (`own`), then nothing (`over`).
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
      // The queue of a node that went down is lost, and a turn that was not taken lapses.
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
        if (!outcomes.has(next.breach))
          outcomes.set(next.breach, { breach: next.breach, state: { ...state, order: next.order } })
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
): Generator<InterruptedState | RingFailure> {
  const { groups, modes } = state
  const withModes = (next: RingState | RingFailure) => ('breach' in next ? next : { ...next, modes })
  const modeOf = (group: RingGroup) => modes[componentOf(group)]
  // Turns come first, because the first order found for an outcome is the one that a counterexample shows.
  for (const [i, group] of groups.entries())
    if (group.awaitsTurn && modeOf(group) === full) yield withModes(steps.takeTurn(state, i).next)
  const anyFull = modes.includes(full)
  // Components that receive only their own messages are independent, so they are run one after another.
  const active = anyFull ? -1 : modes.findIndex(mode => mode !== over)
  for (const [i, group] of groups.entries()) {
    // A message that the sender's own component no longer receives stays in its queue. A message of a node that went
    // down is delivered only while some component receives the total order.
    if (group.queue.length === 0 || modeOf(group) === over || (!anyFull && componentOf(group) !== active)) continue
    const receives = (other: RingGroup) =>
      modeOf(other) === full || (modeOf(other) === own && componentOf(other) === componentOf(group))
    yield withModes(steps.deliver(state, i, receives))
  }
  // A component may move to its next mode at any time. `halt` records this in the order of events.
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
