import type { ColocationConstraint, Location, Order } from '../../../gen/policy/cib.ts'
import { infinity } from '../../../gen/policy/scores.ts'
import { tags } from '../../../gen/tags.ts'
import { type Element, within } from '../../formats/cib/xml.ts'
import type { Document } from '../../policy/document.ts'
import { inputOf, type PolicyInput } from '../../policy/input.ts'
import { type ConfiguredResource, configuredResources, type Setting, settingsIn } from './configured.ts'
import { reachable, undirected } from './graph.ts'

/** The CIB under check, both as written and with its resource sets, tags and patterns expanded. */
export class Subject {
  readonly document: Document
  readonly input: PolicyInput
  readonly resources: ReadonlyMap<string, ConfiguredResource>
  readonly constraints: readonly Element[]
  readonly options: ReadonlyMap<string, Setting>
  readonly defaults: ReadonlyMap<string, Setting>
  readonly locations: readonly Location[]
  readonly colocations: readonly ColocationConstraint[]
  readonly orders: readonly Order[]
  /** The orderings next to a resource set with require-all=false. */
  readonly setOrders: readonly Order[]
  readonly #colocated: ReadonlyMap<string, readonly string[]>
  readonly #indices: ReadonlyMap<string, number>

  constructor(document: Document) {
    const settings = (section: string, sets: string) => {
      const element = within(document.configuration, section)
      return element ? settingsIn(document, element, sets) : new Map()
    }
    this.document = document
    this.input = inputOf(document.root, document.now)
    this.resources = configuredResources(document)
    this.constraints = within(document.configuration, 'constraints')?.children ?? []
    this.options = settings('crm_config', 'cluster_property_set')
    this.defaults = settings('rsc_defaults', 'meta_attributes')
    const all = this.input.cib.constraints.items
    this.locations = all.flatMap(one => (one.kind === tags.RscLocation ? one._1 : []))
    this.colocations = all.flatMap(one => (one.kind === tags.RscColocation ? one._1 : []))
    this.orders = all.flatMap(one => (one.kind === tags.RscOrder ? one._1 : []))
    this.setOrders = all.flatMap(one => (one.kind === tags.RscSetOrder ? one._1.order : []))
    this.#indices = new Map(this.input.resources.map((one, at) => [one.entry.name, at]))
    this.#colocated = undirected(this.colocations.filter(one => one.score > 0).map(one => this.ends(one)))
  }

  /** The indices of the nodes that run corosync. */
  get clusterNodes(): readonly number[] {
    return this.input.nodes.flatMap(({ kind }, host) => (kind === 'cluster' ? host : []))
  }

  /** The entries of the section `nodes`, by name. */
  get nodeElements(): ReadonlyMap<string | undefined, Element> {
    return new Map(within(this.document.configuration, 'nodes')?.children.map(one => [one.attributes.uname, one]))
  }

  node(host: number): string {
    return this.input.nodes[host]?.name ?? ''
  }

  name(resource: number): string {
    return this.input.resources[resource]?.entry.name ?? ''
  }

  /** The index of a resource in the configuration, or -1. */
  place(name: string): number {
    return this.#indices.get(name) ?? -1
  }

  /** The outermost parent of a resource, or itself. */
  top(resource: number | string): string {
    const at = typeof resource === 'string' ? this.place(resource) : resource
    const parent = this.input.resources[at]?.entry.parent ?? null
    return parent === null ? this.name(at) : this.top(parent)
  }

  /** Whether it is, or is part of, a clone or bundle. */
  isCloned(resource: number | string): boolean {
    const sort = this.input.resources[this.place(this.top(resource))]?.entry.sort
    return sort === 'Clone' || sort === 'Bundle'
  }

  /** The top-level resources of a constraint: the primary (or first), then the dependent (or then). */
  ends(one: ColocationConstraint | Order): readonly [string, string] {
    return 'first' in one
      ? [this.top(one.first), this.top(one.next)]
      : [this.top(one.primary.resource), this.top(one.dependent.resource)]
  }

  /** The top-level resources that positive colocations connect to this one, directly or indirectly, including itself. */
  boundTo(top: string): ReadonlySet<string> {
    return reachable(this.#colocated, top)
  }

  /** The lines of the elements with these ids. */
  lines(...ids: readonly string[]): number[] {
    const elements = ids.map(id => this.document.byId(id) ?? this.input.resources[this.place(id)]?.element)
    return [...new Set(elements.flatMap(one => one?.line ?? []))]
  }

  optionLines(...names: readonly string[]): number[] {
    return names.flatMap(name => this.options.get(name)?.line ?? [])
  }
}

export function isMandatory({ score }: { readonly score: number }): boolean {
  return score >= infinity
}

export function isBan({ score }: { readonly score: number }): boolean {
  return score <= -infinity
}
