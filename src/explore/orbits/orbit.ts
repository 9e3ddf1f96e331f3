import type { Outcome } from '../state/locals.ts'
import type { CounterState } from './counter-state.ts'
import type { RingEvent } from './counter-updates.ts'

/**
 * A global state of the search. It stands for all concrete states that differ only by a permutation of symmetric nodes.
 */
export interface Orbit {
  readonly counters: CounterState
  readonly monitors: number
  /** The remaining amount of each budget, or -1 if it is unlimited. */
  readonly budgets: readonly number[]
}

/** The label of a transition. It refers to nodes by their indices in the source state. */
export interface Action {
  readonly kind: number
  readonly node: number
  /** For a timer, its input id at the first node of the role. For a command, its index in the model's operators. */
  readonly arg: number
  /** For a change of the network, returns the new block of each node, or `anywhere`. */
  readonly blocksOf?: () => readonly number[]
  /**
   * Another node of the block in which a node starts, or a node of the block that a split divides. It is absent if
   * there is no such node, or if the split repartitions all nodes.
   */
  readonly neighbour?: number
  /** The ring events that the action caused, in order. Interruptions precede the rings that replace them. */
  readonly events: readonly RingEvent[]
}

export type PendingAction = Omit<Action, 'events'>

/** Receives a transition. If `stopped` is set, the action failed and `next` must not be explored. */
export type Visit = (action: Action, next: Orbit, stopped?: Pick<Outcome, 'breach' | 'unhandled'>) => void
