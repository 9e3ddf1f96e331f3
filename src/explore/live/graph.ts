/** A finite state graph with fairness labels, on which liveness is decided. State 0 is the initial state. */
export interface Graph {
  readonly size: number
  /** The edges of state `s` are those from `first(s)` up to `first(s + 1)`. */
  readonly first: (state: number) => number
  readonly target: (edge: number) => number
  /** The fair action to which an edge belongs, or -1. Several edges of one state may have the same label. */
  readonly label: (edge: number) => number
  /** The number of fair actions, which are numbered from 0. Each is weakly fair unless it is `strong`. */
  readonly labels: number
  readonly strong: (label: number) => boolean
  /** Whether a state is outside a bound, so that its successors are unknown. A run that reaches it is not checked. */
  readonly open: (state: number) => boolean
}

/** A path of edges from state 0. With `loop` it is a lasso whose cycle begins at that index; otherwise it ends in a deadlock. */
export interface Run {
  readonly edges: readonly number[]
  readonly loop?: number
}
