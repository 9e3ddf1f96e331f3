import type { Outcome } from '../state/locals.ts'
import type { CounterState } from './counter-state.ts'
import type { RingEvent } from './counter-updates.ts'

/** A global state of nodes that are alike: who is the same as whom, instead of who is who. */
export interface Orbit {
  readonly counters: CounterState
  readonly monitors: number
  /** What is left of each budget. */
  readonly budgets: readonly number[]
}

/** What was done, by the names that the nodes have in the state before. */
export interface Action {
  readonly kind: number
  readonly node: number
  /** A timer's or an operator's input, by its number at the role's first node. */
  readonly arg: number
  /** Of a change of the network: the block of each node afterwards, or `anywhere`. */
  readonly blocksOf?: () => readonly number[]
  /** Somebody else of the block in which a node starts, or which a split divides; not there when that is everybody's. */
  readonly neighbour?: number
  /** What happened in rings, in order; those that are given up come before their members change. */
  readonly events: readonly RingEvent[]
}

export type PendingAction = Omit<Action, 'events'>

export type Visit = (action: Action, next: Orbit, stopped?: Pick<Outcome, 'breach' | 'unhandled'>) => void
