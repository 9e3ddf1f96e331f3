import type { ClosedProperty, View } from '../model/closed.ts'
import { type PropertyValue, propertyValueOf } from '../model/property-value.ts'
import { packed } from '../tables/packing.ts'
import { Interner } from '../tables/pairs.ts'
import { canonicalOrder, encode, mergeGroups, permuted } from './counter-state.ts'
import type { Orbit } from './orbit.ts'
import { projectionOf } from './projection.ts'
import type { Templates } from './templates.ts'

/** A template, projected on the variables that one property reads. Equal projections have the same `id`. */
export interface ObservedTemplate {
  readonly id: number
  /** For each bucket, an id of the facts that these variables hold about its nodes. */
  readonly signatures: readonly number[]
}

/**
 * Caches the value of one property. The key is the canonical form of the state's projection on all that the property
 * reads, so states with equal keys have the same value.
 */
export class PropertyCache {
  readonly property: ClosedProperty
  readonly #templates: Templates
  readonly #texts = new Interner<true>()
  readonly #observed: ObservedTemplate[] = []
  readonly #cache = new Map<string, PropertyValue>()

  constructor(property: ClosedProperty, templates: Templates) {
    this.property = property
    this.#templates = templates
  }

  /**
   * Returns the value of the property in a state. `view` builds the concrete state, and is called only on a cache miss.
   */
  evaluate(state: Orbit, view: () => View): PropertyValue {
    const { reads } = this.property
    const { groups, relation } = state.counters
    const observed = groups.map(group => this.observe(group.template))
    const projected = groups.map((group, g) => ({
      template: (observed[g] as ObservedTemplate).id,
      nodes: group.nodes,
      block: reads.network ? group.block : 0,
      status: 0,
    }))
    const signatures = relation.map((row, i) =>
      row.map(b => (b < 0 ? b : ((observed[i] as ObservedTemplate).signatures[b] as number))),
    )
    const merged = mergeGroups(projected, signatures)
    const counters = permuted(merged, canonicalOrder(merged))
    const key = packed([reads.monitors ? state.monitors : 0, ...encode(counters)])
    const cached = this.#cache.get(key)
    if (cached !== undefined) return cached
    const result = propertyValueOf(() => this.property.evaluate(view()))
    this.#cache.set(key, result)
    return result
  }

  observe(template: number): ObservedTemplate {
    const cached = this.#observed[template]
    if (cached) return cached
    const { fields, up: readsUp } = this.property.reads
    const { role, up, leaves } = this.#templates.at(template)
    const projection = projectionOf(this.#templates, template, fields)
    const text = `${role} ${readsUp ? up && !leaves : ''} ${projection.text}`
    const buckets = projection.signatures.map(signature => this.#texts.id(signature, () => true))
    const result = { id: this.#texts.id(text, () => true), signatures: buckets }
    this.#observed[template] = result
    return result
  }
}
