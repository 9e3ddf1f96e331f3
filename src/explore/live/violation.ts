import { IntList } from '../tables/int-list.ts'
import { components } from './components.ts'
import { fairPart } from './fair.ts'
import { type Graph, type Region, type Run, regionOf } from './graph.ts'
import { lasso, type Path, shortestPath } from './lasso.ts'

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
  const { without, starts } = obligationsOf(graph, formula)
  if (starts.length === 0) return undefined
  const fromInitial = ({ start, edges }: Path) => [...(stemTo(graph, start) as readonly number[]), ...edges]
  const ends = hasEnd(graph) && shortestPath(graph, starts, without, { state: state => isEnd(graph, state) })
  if (ends) return { edges: fromInitial(ends) }
  const loops = components(graph, without, starts, graph.size)
  const order = Int32Array.from({ length: loops.count }, (_, i) => i)
  if (nearest) {
    const lowest = order.map(i => loops.at(i).reduce((a, b) => Math.min(a, b)))
    order.sort((a, b) => (lowest[a] as number) - (lowest[b] as number))
  }
  for (const i of order) {
    const part = fairPart(graph, loops.at(i))
    if (!part) continue
    const fair = new Uint8Array(graph.size)
    for (const state of part) fair[state] = 1
    const path = shortestPath(graph, starts, without, { state: state => fair[state] === 1 }) as Path
    return lasso(graph, fromInitial(path), fair)
  }
  return undefined
}

/**
 * Whether the instances of a property, none of them violated, were tested: some fair run stays within the bounds and makes a goal due,
 * or every goal that becomes due is reached before a bound is.
 */
export function isTested(graph: Graph, formulas: readonly Formula[]): boolean {
  const isDecided = (one: Formula) => {
    if (one.kind === 'always eventually') return false
    const { without, starts } = obligationsOf(graph, one)
    return !shortestPath(graph, starts, without, { state: graph.open })
  }
  if (formulas.every(isDecided)) return true
  const condition = (state: number) =>
    formulas.some(one => (one.kind === 'leadsTo' ? one.condition(state) : state === 0))
  // Every fair run through such a state is a counterexample to an unreachable goal.
  return violation(graph, { kind: 'leadsTo', condition, goal: () => false }) !== undefined
}

/** The states in which the goal does not hold, and those of them in which it is due. */
function obligationsOf(graph: Graph, formula: Formula): { readonly without: Region; readonly starts: Int32Array } {
  const without = regionOf(graph, state => !formula.goal(state))
  const size = formula.kind === 'eventually' ? 1 : graph.size
  const starts = new IntList(size)
  for (let state = 0; state < size; state++)
    if (without[state] === 1 && (formula.kind !== 'leadsTo' || formula.condition(state))) starts.push(state)
  return { without, starts: starts.values }
}

function hasEnd(graph: Graph): boolean {
  for (let state = 0; state < graph.size; state++) if (isEnd(graph, state)) return true
  return false
}

function isEnd(graph: Graph, state: number): boolean {
  return graph.first[state] === graph.first[state + 1] && !graph.open(state)
}

export function stemTo(graph: Graph, state: number): readonly number[] | undefined {
  return shortestPath(graph, [0], undefined, { state: one => one === state })?.edges
}
