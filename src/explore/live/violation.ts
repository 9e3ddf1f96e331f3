import { components } from './components.ts'
import { fairPart } from './fair.ts'
import type { Graph, Run } from './graph.ts'
import { lasso, shortestPath } from './lasso.ts'

/** A liveness property of all fair, maximal runs, given as predicates on state indices. */
export type Formula =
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
export function violation(graph: Graph, formula: Formula, nearest = false): Run | undefined {
  const without = (state: number) => !formula.goal(state)
  const starts = startsOf(graph, formula)
  if (starts.length === 0) return undefined
  const ends = shortestPath(graph, starts, without, { state: state => isEnd(graph, state) })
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
    const path = shortestPath(graph, starts, without, { state: state => states.has(state) }) as number[]
    const start = path[0] === undefined ? (starts.find(one => states.has(one)) as number) : sourceOf(graph, path[0])
    return lasso(graph, [...(stemTo(graph, start) as number[]), ...path], part)
  }
  return undefined
}

/**
 * Whether the instances of a property, none of them violated, were tested: some fair run stays within the bounds and makes a goal due,
 * or every goal that becomes due is reached before a bound is.
 */
export function isTested(graph: Graph, formulas: readonly Formula[]): boolean {
  const isDecided = (one: Formula) =>
    one.kind !== 'always eventually' &&
    !shortestPath(graph, startsOf(graph, one), state => !one.goal(state), { state: graph.open })
  if (formulas.every(isDecided)) return true
  const condition = (state: number) =>
    formulas.some(one => (one.kind === 'leadsTo' ? one.condition(state) : state === 0))
  // Every fair run through such a state is a counterexample to an unreachable goal.
  return violation(graph, { kind: 'leadsTo', condition, goal: () => false }) !== undefined
}

/** The states in which the goal is due but does not hold. */
function startsOf(graph: Graph, formula: Formula): number[] {
  if (formula.kind === 'eventually') return formula.goal(0) ? [] : [0]
  const found: number[] = []
  for (let state = 0; state < graph.size; state++) {
    const due = formula.kind === 'always eventually' || formula.condition(state)
    if (due && !formula.goal(state)) found.push(state)
  }
  return found
}

function isEnd(graph: Graph, state: number): boolean {
  return !graph.open(state) && graph.first(state) === graph.first(state + 1)
}

export function stemTo(graph: Graph, state: number): number[] | undefined {
  return shortestPath(graph, [0], () => true, { state: one => one === state })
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
