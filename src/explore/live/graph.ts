/** The label of an action that need never be taken: a fault, or one that a model with `fair` clauses does not name. */
export const optional = -1
/** The label of an action without fairness that nevertheless keeps a behaviour going: none ends where it is enabled. */
export const progressing = -2

/** A finite state graph with fairness labels, on which liveness is decided. State 0 is the initial state. */
export interface Graph {
  readonly size: number
  /** The edges of state `s` are those from `first[s]` up to `first[s + 1]`, in the order of its actions. */
  readonly first: Int32Array
  readonly target: Int32Array
  /** By edge, the fair action to which it belongs, or one of the two above. Several edges of one state may have the same label. */
  readonly label: Int32Array
  /** The fair timers that an edge arms. Their time begins again, which ends the obligation to fire them just as firing does. */
  readonly restarts?: (edge: number) => readonly number[]
  /** By fair action, whether it is strongly fair rather than weakly. */
  readonly strong: readonly boolean[]
  /** Whether a state is outside a bound, so that its successors are unknown. */
  readonly open: (state: number) => boolean
}

/** How time passes in the graph of a timed model. It does not count while a node is paused. */
export interface GraphTime {
  /** The milliseconds of a tick. */
  readonly tick: number
  /** State 0 is a root, so the first edge of a run is no step. */
  readonly hasRoot: boolean
  readonly isTick: (edge: number) => boolean
  /** Whether time can pass in a state without changing it. Such a tick has no edge. */
  readonly idles: (state: number) => boolean
}

/** A set of states: 1 for a member, 0 for any other. */
export type Region = Uint8Array

/** A path of edges from state 0. With `loop` it is a lasso whose cycle begins at that index; otherwise it ends there. */
export interface Run {
  readonly edges: readonly number[]
  readonly loop?: number
  /** What is wrong at its end, if the kind of end does not say that. It begins with a colon. */
  readonly why?: string
}

export function regionOf({ size }: Graph, contains: (state: number) => boolean): Region {
  const region = new Uint8Array(size)
  for (let state = 0; state < size; state++) region[state] = contains(state) ? 1 : 0
  return region
}

/** The source state of an edge, by binary search: edges are numbered in the order of their sources. */
export function sourceOf({ size, first }: Graph, edge: number): number {
  let [low, high] = [0, size - 1]
  while (low < high) {
    const middle = (low + high + 1) >> 1
    if ((first[middle] as number) <= edge) low = middle
    else high = middle - 1
  }
  return low
}

/** Whether an edge of a state has one of these labels. */
export function enables({ first, label }: Graph, state: number, labels: ReadonlySet<number>): boolean {
  for (let edge = first[state] as number; edge < (first[state + 1] as number); edge++)
    if (labels.has(label[edge] as number)) return true
  return false
}
