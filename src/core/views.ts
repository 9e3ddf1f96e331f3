import type { Named, NodeId } from './machine.ts'

/** The result of one node's step within a round. */
export interface RoundStep<S> {
  readonly state: S
  /** Signals that left the node's stack, in order. */
  readonly signals: readonly Named[]
}

export interface RoundRules<S> {
  /** Installs the view at one member. `members` is in ascending order. */
  readonly install: (node: NodeId, state: S, members: readonly NodeId[]) => RoundStep<S>
  /** Gives a member its turn to multicast in a new ring. Without turns, a member multicasts when it installs the view. */
  readonly turn?: (node: NodeId, state: S) => RoundStep<S> | undefined
  /** Delivers a multicast payload to a member. */
  readonly deliver: (node: NodeId, state: S, payload: unknown, from: NodeId) => RoundStep<S>
  /** The payload of a signal that is a multicast, else `undefined`. */
  readonly multicast: (signal: Named) => unknown
  /** Receives each signal that leaves the node and is not a multicast. */
  readonly left: (node: NodeId, signal: Named) => void
}

/** The maximum number of multicasts in a round. More mean that members answer each other for ever. */
export const roundLimit = 10_000

/**
 * Runs one round of the abstract membership in one network component. Each member installs the view, in ascending order, and then
 * takes its turn, if there are turns. Their multicasts are delivered in order of emission, each to all members in ascending order,
 * until none is left. Returns `undefined` if `roundLimit` is exceeded.
 */
export function round<S>(members: readonly NodeId[], states: Map<NodeId, S>, rules: RoundRules<S>): true | undefined {
  const queue: { from: NodeId; payload: unknown }[] = []
  const take = (node: NodeId, step: RoundStep<S>) => collect(node, step, states, rules, queue)
  for (const node of members) take(node, rules.install(node, states.get(node) as S, members))
  for (const node of members) {
    const turn = rules.turn?.(node, states.get(node) as S)
    if (turn) take(node, turn)
  }
  return drain(members, states, rules, queue)
}

/** Delivers, as `round` does, the multicasts of a step outside a membership change, such as a timeout. */
export function speak<S>(
  node: NodeId,
  step: RoundStep<S>,
  members: readonly NodeId[],
  states: Map<NodeId, S>,
  rules: RoundRules<S>,
): true | undefined {
  const queue: { from: NodeId; payload: unknown }[] = []
  collect(node, step, states, rules, queue)
  return drain(members, states, rules, queue)
}

function collect<S>(
  node: NodeId,
  step: RoundStep<S>,
  states: Map<NodeId, S>,
  rules: RoundRules<S>,
  queue: { from: NodeId; payload: unknown }[],
): void {
  states.set(node, step.state)
  for (const signal of step.signals) {
    const payload = rules.multicast(signal)
    if (payload === undefined) rules.left(node, signal)
    else queue.push({ from: node, payload })
  }
}

function drain<S>(
  members: readonly NodeId[],
  states: Map<NodeId, S>,
  rules: RoundRules<S>,
  queue: { from: NodeId; payload: unknown }[],
): true | undefined {
  for (let delivered = 0; delivered < queue.length; delivered++) {
    if (delivered > roundLimit) return undefined
    const { from, payload } = queue[delivered] as { from: NodeId; payload: unknown }
    for (const node of members)
      collect(node, rules.deliver(node, states.get(node) as S, payload, from), states, rules, queue)
  }
  return true
}
