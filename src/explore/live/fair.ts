import { components } from './components.ts'
import type { Graph } from './graph.ts'

/** For a set of states: in how many of them each fair action is enabled, and which fair actions label an edge within the set. */
interface Tally {
  readonly enabled: ReadonlyMap<number, number>
  readonly taken: ReadonlySet<number>
}

export function tallyOf(graph: Graph, states: readonly number[]): Tally {
  const within = new Set(states)
  const enabled = new Map<number, number>()
  const taken = new Set<number>()
  for (const state of states) {
    const here = new Set<number>()
    for (let edge = graph.first(state); edge < graph.first(state + 1); edge++) {
      const label = graph.label(edge)
      if (label < 0) continue
      here.add(label)
      if (within.has(graph.target(edge))) taken.add(label)
    }
    for (const label of here) enabled.set(label, (enabled.get(label) ?? 0) + 1)
  }
  return { enabled, taken }
}

/**
 * Finds a strongly connected subset of a component that a fair run can traverse for ever, if there is one. If an action is enabled in
 * all states of a set but never taken within it, no subset is fair either. If a strongly fair action is enabled in some states but
 * never taken, those states are removed and the components of the rest are examined.
 */
export function fairPart(graph: Graph, component: readonly number[]): readonly number[] | undefined {
  const work: (readonly number[])[] = [component]
  for (let states = work.pop(); states; states = work.pop()) {
    const { enabled, taken } = tallyOf(graph, states)
    const size = states.length
    const starved = [...enabled].filter(([label]) => !taken.has(label))
    if (starved.some(([, count]) => count === size)) continue
    const avoided = new Set(starved.filter(([label]) => graph.strong(label)).map(([label]) => label))
    if (avoided.size === 0) return states
    const left = states.filter(state => !canTake(graph, state, avoided))
    const within = new Set(left)
    // Components are examined in the order found, so that the result depends only on the graph.
    work.push(...components(graph, state => within.has(state), left).reverse())
  }
  return undefined
}

function canTake(graph: Graph, state: number, labels: ReadonlySet<number>): boolean {
  for (let edge = graph.first(state); edge < graph.first(state + 1); edge++)
    if (labels.has(graph.label(edge))) return true
  return false
}
