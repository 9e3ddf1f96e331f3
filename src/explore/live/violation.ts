import { components } from './components.ts'
import { fairPart } from './fair.ts'
import type { Graph, Run } from './graph.ts'
import { lasso, wayTo } from './lasso.ts'

/** A liveness property of all fair, maximal runs, given as predicates on state indices. */
export type Promised =
  | { readonly kind: 'eventually'; readonly goal: (state: number) => boolean }
  | { readonly kind: 'always eventually'; readonly goal: (state: number) => boolean }
  | {
      readonly kind: 'leadsTo'
      readonly condition: (state: number) => boolean
      readonly goal: (state: number) => boolean
    }

/**
 * Finds a fair run that violates the property, if there is one. Such a run stays for ever among states without the goal, or deadlocks
 * in one. `nearest` tries the components closest to the initial state first, which gives shorter runs.
 */
export function violation(graph: Graph, promise: Promised, nearest = false): Run | undefined {
  const without = (state: number) => !promise.goal(state)
  const starts = startsOf(graph, promise)
  if (starts.length === 0) return undefined
  const ends = wayTo(graph, starts, without, { state: state => isEnd(graph, state) })
  if (ends) {
    const start = ends[0] === undefined ? (starts.find(one => isEnd(graph, one)) as number) : sourceOf(graph, ends[0])
    return { edges: [...(stemTo(graph, start) as number[]), ...ends] }
  }
  const loops = components(graph, without, starts)
  if (nearest) loops.sort(([a = 0], [b = 0]) => a - b)
  for (const component of loops) {
    const part = fairPart(graph, component)
    if (!part) continue
    const states = new Set(part)
    const way = wayTo(graph, starts, without, { state: state => states.has(state) }) as number[]
    const start = way[0] === undefined ? (starts.find(one => states.has(one)) as number) : sourceOf(graph, way[0])
    return lasso(graph, [...(stemTo(graph, start) as number[]), ...way], part)
  }
  return undefined
}

/**
 * Whether the instances of a property, none of them violated, were tested: some fair run stays within the bounds and makes a goal due,
 * or every goal that becomes due is reached before a bound is.
 */
export function isTested(graph: Graph, promises: readonly Promised[]): boolean {
  const isDecided = (one: Promised) =>
    one.kind !== 'always eventually' &&
    !wayTo(graph, startsOf(graph, one), state => !one.goal(state), { state: graph.open })
  if (promises.every(isDecided)) return true
  const condition = (state: number) =>
    promises.some(one => (one.kind === 'leadsTo' ? one.condition(state) : state === 0))
  // Every fair run through such a state is a counterexample to an unreachable goal.
  return violation(graph, { kind: 'leadsTo', condition, goal: () => false }) !== undefined
}

/** The states in which the goal is due but does not hold. */
function startsOf(graph: Graph, promise: Promised): number[] {
  if (promise.kind === 'eventually') return promise.goal(0) ? [] : [0]
  const found: number[] = []
  for (let state = 0; state < graph.size; state++) {
    const due = promise.kind === 'always eventually' || promise.condition(state)
    if (due && !promise.goal(state)) found.push(state)
  }
  return found
}

function isEnd(graph: Graph, state: number): boolean {
  return !graph.open(state) && graph.first(state) === graph.first(state + 1)
}

export function stemTo(graph: Graph, state: number): number[] | undefined {
  return wayTo(graph, [0], () => true, { state: one => one === state })
}

/** The source state of an edge, by binary search: edges are numbered in the order of their sources. */
export function sourceOf(graph: Graph, edge: number): number {
  let [low, high] = [0, graph.size - 1]
  while (low < high) {
    const middle = (low + high + 1) >> 1
    if (graph.first(middle) <= edge) low = middle
    else high = middle - 1
  }
  return low
}
