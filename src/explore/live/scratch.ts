import type { Graph, Region } from './graph.ts'

/** An upper bound on the bytes that checking a property needs for each state, besides the graph. */
export const scratchBytes = 44

/**
 * The working memory of the traversals of a graph. Many traversals are short, so all share the arrays. One must end before the next
 * begins, and must leave `marks` and `region` zero.
 */
export class Scratch {
  static readonly #byGraph = new WeakMap<Graph, Scratch>()
  /** By state, a number that is not 0 once the traversal has visited it. */
  readonly marks: Int32Array
  /** The visited states in order, by which `clear` finds their marks. */
  readonly visited: Int32Array
  /** Stacks of at most one entry per state. Their pages cost nothing until a traversal gets that deep. */
  readonly stacks: readonly [Int32Array, Int32Array, Int32Array, Int32Array]
  readonly #region: Region

  static of(graph: Graph): Scratch {
    const scratch = Scratch.#byGraph.get(graph) ?? new Scratch(graph.size)
    Scratch.#byGraph.set(graph, scratch)
    return scratch
  }

  private constructor(size: number) {
    this.marks = new Int32Array(size)
    this.visited = new Int32Array(size)
    this.stacks = [new Int32Array(size), new Int32Array(size), new Int32Array(size), new Int32Array(size)]
    this.#region = new Uint8Array(size)
  }

  /** Ends a traversal that has visited this many states. */
  clear(count: number): void {
    const { marks, visited } = this
    for (let i = 0; i < count; i++) marks[visited[i] as number] = 0
  }

  /** Calls `use` with these states as a region, in time proportional to their number. Calls must not nest. */
  within<T>(states: Int32Array, use: (region: Region) => T): T {
    const region = this.#region
    for (let i = 0; i < states.length; i++) region[states[i] as number] = 1
    const result = use(region)
    for (let i = 0; i < states.length; i++) region[states[i] as number] = 0
    return result
  }
}
