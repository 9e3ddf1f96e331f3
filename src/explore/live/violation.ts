import type { Liveness } from '../../lang/tree.ts'
import { IntList } from '../tables/int-list.ts'
import { components } from './components.ts'
import { fairPart } from './fair.ts'
import { type Graph, optional, type Region, type Run, regionOf } from './graph.ts'
import { lasso, type Path, shortestPath } from './lasso.ts'

/** A liveness property of all fair runs, given as predicates on state indices. */
export type Formula =
  | { readonly kind: Exclude<Liveness, 'leadsTo'>; readonly goal: (state: number) => boolean }
  | {
      readonly kind: 'leadsTo'
      readonly condition: (state: number) => boolean
      readonly goal: (state: number) => boolean
      /** The milliseconds of its deadline. */
      readonly within?: (state: number) => number
    }

/**
 * Finds a fair run that violates the property, if there is one. Such a run stays for ever among states without the goal (for
 * `eventually always`, it need only return to one again and again), or ends
 * in one where all actions are optional. A deadlock is preferred to a cycle, and that to any other end, because models state the
 * lengths of their counterexamples. `nearest` tries the components closest to the initial state first,
 * which gives shorter runs.
 */
export function violation(graph: Graph, formula: Formula, nearest = false): Run | undefined {
  const { without, starts } = obligationsOf(graph, formula)
  if (starts.length === 0) return undefined
  const deadlock = runTo(graph, { without, starts }, state => isDeadlock(graph, state))
  if (deadlock) return deadlock
  const region = formula.kind === 'eventually always' ? regionOf(graph, () => true) : without
  const lacksGoal = (state: number): boolean => without[state] === 1
  const loops = components(graph, region, starts, graph.size)
  const order = Int32Array.from({ length: loops.count }, (_, i) => i)
  if (nearest) {
    const lowest = order.map(i => loops.at(i).reduce((a, b) => Math.min(a, b)))
    order.sort((a, b) => (lowest[a] as number) - (lowest[b] as number))
  }
  for (const i of order) {
    const part = fairPart(graph, loops.at(i), lacksGoal)
    if (!part) continue
    const fair = new Uint8Array(graph.size)
    for (const state of part) fair[state] = 1
    const path = shortestPath(graph, starts, without, { state: state => fair[state] === 1 && lacksGoal(state) }) as Path
    return lasso(graph, fromInitial(graph, path), fair)
  }
  return runTo(graph, { without, starts }, state => mayEnd(graph, state))
}

/** Finds a run that reaches a state `outside` the bounds while its goal is due. Every finite run is the beginning of a fair one. */
export function leavingRun(graph: Graph, formula: Formula, outside: (state: number) => boolean): Run | undefined {
  return runTo(graph, obligationsOf(graph, formula), outside)
}

/** A run to a wanted state, from a moment at which the goal is due and without reaching it. */
function runTo(graph: Graph, { without, starts }: Obligations, wanted: (state: number) => boolean): Run | undefined {
  // Most graphs have no such state, and a scan is cheaper than a search.
  let some = 0
  while (some < graph.size && !(without[some] === 1 && wanted(some))) some++
  const path = some < graph.size ? shortestPath(graph, starts, without, { state: wanted }) : undefined
  return path && { edges: fromInitial(graph, path) }
}

function fromInitial(graph: Graph, { start, edges }: Path): number[] {
  return [...(stemTo(graph, start) as readonly number[]), ...edges]
}

/**
 * Whether the instances of a property, none of them violated, were tested: some fair run stays within the bounds and makes a goal due,
 * or every goal that becomes due is reached before a bound is.
 */
export function isTested(graph: Graph, formulas: readonly Formula[]): boolean {
  const isDecided = (one: Formula) =>
    (one.kind === 'eventually' || one.kind === 'leadsTo') && !leavingRun(graph, one, graph.open)
  if (formulas.every(isDecided)) return true
  const condition = (state: number) =>
    formulas.some(one => (one.kind === 'leadsTo' ? one.condition(state) : state === 0))
  // Every fair run through such a state is a counterexample to an unreachable goal.
  return violation(graph, { kind: 'leadsTo', condition, goal: () => false }) !== undefined
}

/** The states in which the goal does not hold, and those of them in which it is due. */
interface Obligations {
  readonly without: Region
  readonly starts: Int32Array
}

function obligationsOf(graph: Graph, formula: Formula): Obligations {
  const without = regionOf(graph, state => !formula.goal(state))
  const size = formula.kind === 'eventually' ? 1 : graph.size
  const starts = new IntList(size)
  for (let state = 0; state < size; state++)
    if (without[state] === 1 && (formula.kind !== 'leadsTo' || formula.condition(state))) starts.push(state)
  return { without, starts: starts.values }
}

function mayEnd({ first, label, open }: Graph, state: number): boolean {
  for (let edge = first[state] as number; edge < (first[state + 1] as number); edge++)
    if (label[edge] !== optional) return false
  return !open(state)
}

export function isDeadlock(graph: Graph, state: number): boolean {
  return graph.first[state] === graph.first[state + 1] && !graph.open(state)
}

export function stemTo(graph: Graph, state: number): readonly number[] | undefined {
  return shortestPath(graph, [0], undefined, { state: one => one === state })?.edges
}
