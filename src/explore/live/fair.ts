import { components } from './components.ts'
import { enables, type Graph } from './graph.ts'
import { Scratch } from './scratch.ts'

/** A fair action that is enabled in a set of states. */
interface Demand {
  readonly label: number
  /** The number of states in which it is enabled, and the last of them. */
  states: number
  last: number
  /** An edge within the set takes it, or restarts its timer. */
  taken: boolean
}

/** The fair actions that are enabled in a set of states, in ascending order. */
export function demandsOf(graph: Graph, states: Int32Array): Demand[] {
  const { first, target, label: labels, restarts } = graph
  const byLabel: (Demand | undefined)[] = []
  const all: Demand[] = []
  const restarted = new Set<readonly number[]>()
  Scratch.of(graph).within(states, within => {
    for (let i = 0; i < states.length; i++) {
      const state = states[i] as number
      for (let edge = first[state] as number; edge < (first[state + 1] as number); edge++) {
        if (restarts && within[target[edge] as number] === 1) restarted.add(restarts(edge))
        const label = labels[edge] as number
        if (label < 0) continue
        let demand = byLabel[label]
        if (!demand) {
          demand = { label, states: 0, last: -1, taken: false }
          byLabel[label] = demand
          all.push(demand)
        }
        if (demand.last !== state) demand.states++
        demand.last = state
        if (within[target[edge] as number] === 1) demand.taken = true
      }
    }
  })
  for (const label of [...restarted].flat()) if (byLabel[label]) byLabel[label].taken = true
  return all.sort((a, b) => a.label - b.label)
}

/**
 * Finds a strongly connected subset of a component that a fair run can traverse for ever, if there is one. If an action is enabled in
 * all states of a set but never taken within it, no subset is fair either. If a strongly fair action is enabled in some states but
 * never taken, those states are removed and the components of the rest are examined. The subset has a `wanted` state.
 */
export function fairPart(
  graph: Graph,
  component: Int32Array,
  wanted: (state: number) => boolean = () => true,
): Int32Array | undefined {
  const work = [component]
  for (let states = work.pop(); states; states = work.pop()) {
    if (!states.some(wanted)) continue
    const size = states.length
    const starved = demandsOf(graph, states).filter(one => !one.taken)
    if (starved.some(one => one.states === size)) continue
    const avoided = new Set(starved.map(one => one.label).filter(label => graph.strong[label]))
    if (avoided.size === 0) return states
    const left = states.filter(state => !enables(graph, state, avoided)).sort()
    const found = Scratch.of(graph).within(left, within => components(graph, within, left, left.length))
    // Components are examined in the order found, so that the result depends only on the graph.
    for (let i = found.count - 1; i >= 0; i--) work.push(found.at(i))
  }
  return undefined
}
