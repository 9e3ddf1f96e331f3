/*
 * Reduces a transition graph to what nodes can observe: the real actions, and which of them waits for which. Pseudo-events run nothing,
 * so they count only by the order that they cause.
 */

import { within } from '../../../src/formats/cib/xml.ts'
import { actionsOf, type Decision } from '../../../src/policy/decide.ts'
import { rootOf } from './levels.ts'

interface GraphNode {
  /** The operation key and the node. */
  readonly name: string
  readonly pseudo: boolean
  /** The ids of the actions that it waits for. One that the graph lacks makes the transition invalid. */
  readonly inputs: readonly number[]
}

export type Graph = ReadonlyMap<number, GraphNode>

/** The agent of an anonymous clone cannot tell which instance it is called for. */
function nameOf(key = '', node = ''): string {
  return `${key.replace(/:\d+_/, '_')} ${node}`
}

export function graphIn(xml: string): Graph {
  return new Map(
    rootOf(xml).children.flatMap(synapse => {
      const triggers = within(synapse, 'inputs')?.children ?? []
      const inputs = triggers.flatMap(({ children }) => children.map(one => Number(one.attributes.id)))
      return (within(synapse, 'action_set')?.children ?? []).map(({ name, attributes: a }) => [
        Number(a.id),
        { name: nameOf(a.operation_key ?? a.operation, a.on_node), pseudo: name === 'pseudo_event', inputs },
      ])
    }),
  )
}

export function graphDecided(decision: Decision): Graph {
  const named = actionsOf(decision)
  return new Map(
    decision.synapses.items.map(({ action, inputs, missing }, at) => {
      const { element, key, node } = named[at] as (typeof named)[number]
      return [
        action,
        { name: nameOf(key, node?.name), pseudo: element === 'pseudo_event', inputs: [...inputs, ...missing] },
      ]
    }),
  )
}

/** The ids of all actions that one waits for, directly or not. */
function awaited(graph: Graph, id: number): ReadonlySet<number> {
  const all = new Set(graph.get(id)?.inputs)
  for (const one of all) for (const input of graph.get(one)?.inputs ?? []) all.add(input)
  return all
}

/** The real actions that can run: those that wait neither for themselves nor for an action that is missing. */
function runnable(graph: Graph): readonly number[] {
  const isStuck = (id: number): boolean => !graph.has(id) || awaited(graph, id).has(id)
  return [...graph].flatMap(([id, { pseudo }]) => (pseudo || [id, ...awaited(graph, id)].some(isStuck) ? [] : id))
}

export function realActions(graph: Graph): readonly string[] {
  return runnable(graph).map(id => graph.get(id)?.name ?? '')
}

/** Each pair of real actions of which one waits for the other. */
export function orderOf(graph: Graph): readonly string[] {
  const pairs = runnable(graph).flatMap(id =>
    [...awaited(graph, id)].flatMap(first =>
      graph.get(first)?.pseudo ? [] : `${graph.get(first)?.name} before ${graph.get(id)?.name}`,
    ),
  )
  return [...new Set(pairs)]
}
