import type { MachineState, NodeId } from '../../core/machine.ts'
import type { View } from '../model/closed.ts'
import { renamedState } from '../reduce/renaming.ts'
import type { Locals } from '../state/locals.ts'
import type { Parts } from '../state/parts.ts'
import { type StateTransform, viewOf } from '../state/property-evaluator.ts'
import { packed, renumbered } from '../tables/packing.ts'
import type { DataAbstraction } from './data-abstraction.ts'
import type { Orbit } from './orbit.ts'
import { anywhere, blocksOf } from './splits.ts'
import type { Templates } from './templates.ts'

/**
 * Builds one concrete state of an orbit, so that properties can be evaluated on it. Any member of the orbit will do,
 * because properties are symmetric. Variables outside the cone of influence have their initial values.
 */
export class ConcreteStates {
  readonly #parts: Parts
  readonly #templates: Templates
  /** Replaces placeholders by abstract sets, which refine the abstraction if a property depends on their value. */
  readonly #forProperties: StateTransform
  readonly #locals = new Map<string, number>()
  readonly #proxied = new WeakMap<readonly MachineState[], readonly MachineState[]>()

  constructor(parts: Parts, templates: Templates, abstraction: DataAbstraction) {
    this.#parts = parts
    this.#templates = templates
    this.#forProperties = (node, state) => {
      const cached = this.#proxied.get(state)
      if (cached) return cached
      const result = abstraction.forProperties(templates.abstractedFieldsOf(node - 1), state, node)
      this.#proxied.set(state, result)
      return result
    }
  }

  viewOf(state: Orbit): View {
    return viewOf(this.#parts, this.#concrete(state), this.#forProperties)
  }

  #concrete({ counters: { groups, relation }, monitors, budgets }: Orbit): Int32Array {
    const parts = this.#parts
    const result = new Int32Array(parts.width)
    const bucketOf: number[] = Array(parts.n).fill(0)
    const [anyBlock = 0] = blocksOf(groups)
    const blocks: number[] = Array(parts.n).fill(0)
    for (const [g, { template, nodes, block }] of groups.entries()) {
      const row = relation[g] as readonly number[]
      for (const [j, other] of groups.entries()) for (const node of other.nodes) bucketOf[node] = row[j] as number
      for (const node of nodes) {
        const saved = bucketOf[node] as number
        bucketOf[node] = 0
        result[node] = this.#localOf(template, node, bucketOf)
        bucketOf[node] = saved
        blocks[node] = block === anywhere ? anyBlock : block
      }
    }
    result[parts.monitorAt] = monitors
    result[parts.surroundingsAt] = parts.world.id({
      blocks: renumbered(blocks),
      cuts: [],
      left: budgets,
      paused: [],
      done: 0,
      open: [],
    })
    return result
  }

  /**
   * Instantiates a template as a local state of `node`. `bucketOf` gives the template's bucket for every other node.
   */
  #localOf(template: number, node: number, bucketOf: readonly number[]): number {
    const key = packed([template, node, ...bucketOf])
    const cached = this.#locals.get(key)
    if (cached !== undefined) return cached
    const { local, role, buckets } = this.#templates.at(template)
    const renaming = new Map<NodeId, NodeId>([[this.#templates.firstNode(role) + 1, node + 1]])
    const next = buckets.map(() => 0)
    for (const [other, b] of bucketOf.entries()) {
      if (other === node) continue
      const source = (buckets[b] as readonly number[])[next[b] as number] as number
      next[b] = (next[b] as number) + 1
      renaming.set(source + 1, other + 1)
    }
    const from = this.#templates.locals(role)
    const { state, ...rest } = from.states.at(local)
    const renamed = from.node.stack.machines.map((machine, m) =>
      renamedState(machine, state[m] as MachineState, id => renaming.get(id) ?? id),
    )
    const result = (this.#parts.locals[node] as Locals).adopt({ ...rest, state: renamed })
    this.#locals.set(key, result)
    return result
  }
}
