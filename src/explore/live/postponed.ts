import { components } from './components.ts'
import { demandsOf, fairPart } from './fair.ts'
import { enables, type Graph } from './graph.ts'

/**
 * Returns the first of these fair timers that a cycle restarts without firing it, where plain weak or strong fairness would oblige it
 * to fire. If there is none, restarts make no difference to which runs are fair.
 */
export function postponedTimer(graph: Graph, timers: readonly number[]): number | undefined {
  const { size, label, strong, target } = graph
  const unfired: Graph = { ...graph, target: new Int32Array(target.length) }
  const all = Int32Array.from({ length: size }, (_, state) => state)
  return timers.find(timer => {
    // The timer stays enabled, but firing it leads to an extra state outside the region.
    for (let edge = 0; edge < target.length; edge++)
      unfired.target[edge] = label[edge] === timer ? size : (target[edge] as number)
    const [region, only] = [new Uint8Array(size + 1), new Set([timer])]
    for (const state of all) if (strong[timer] || enables(graph, state, only)) region[state] = 1
    const cycles = components(unfired, region, all, size)
    for (let i = 0; i < cycles.count; i++) {
      const isRestarted = demandsOf(unfired, cycles.at(i)).some(one => one.label === timer && one.taken)
      if (isRestarted && fairPart(graph, cycles.at(i))) return true
    }
    return false
  })
}
