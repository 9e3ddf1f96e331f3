import type { Assumed } from '../assumption.ts'
import { mayHold } from '../defects.ts'
import {
  type Attributes,
  append,
  type DraftElement,
  descendants,
  element,
  nvpair,
  pairsAt,
  section,
} from './elements.ts'
import type { Position } from './lines.ts'
import { type Pair, ParseError } from './words.ts'

export const top: Position = { line: 1, column: 1 }

/** The limit on the elements that the statements of one text may visit in total. */
const maxWork = 20_000_000

/** How a reader completes what a text leaves out. */
export interface Conventions {
  /** A monitor without an interval gets one, as in pcs. Otherwise it only describes the probe. */
  readonly recurring?: boolean
  /** The full names of the installed agents, which complete short ones. */
  readonly agents?: readonly string[] | undefined
}

/** A configuration under construction. Statements come in any order, and may name resources that are defined later or never. */
export class Draft {
  /** All sections except nodes, resources and constraints. */
  readonly others = element('configuration', top)
  readonly nodes = new Map<string, DraftElement>()
  readonly resources = new Map<string, DraftElement>()
  readonly constraints = new Map<string, DraftElement>()
  readonly parents = new Map<DraftElement, DraftElement>()
  /** Resources whose configuration the text has; others are only named in it. */
  readonly defined = new Set<DraftElement>()
  /** Primitives created by a pcs command, which adds operations that the text does not show. */
  readonly created = new Set<DraftElement>()
  /** The sections that the text lists in full, so that an absent entry does not exist. */
  readonly complete = new Set<'nodes' | 'properties' | 'resources'>()
  readonly assumptions = new Map<
    string,
    { readonly at: Position; readonly assumed: Assumed; readonly names: string[] }
  >()
  /** Resources that only constraints name, each with the defined one that is probably meant. */
  readonly misspelt = new Map<DraftElement, string>()
  /** The options of quorum and of its device. */
  readonly quorum = new Map<string, string>()
  readonly conventions: Conventions
  #work = 0

  constructor(conventions: Conventions = {}) {
    this.conventions = conventions
  }

  assume(at: Position, what: string, assumed: Assumed = 'other', resource?: string): void {
    if (!this.assumptions.has(what)) this.assumptions.set(what, { at, assumed, names: [] })
    if (resource !== undefined) this.assumptions.get(what)?.names.push(resource)
  }

  spend(at: Position, elements: number): void {
    this.#work += elements
    if (this.#work > maxWork) throw new ParseError(at, 'the text exceeds the limit on nodes, resources or changes')
  }

  node(uname: string, at: Position): DraftElement {
    const node = this.nodes.get(uname) ?? element('node', at, { uname })
    this.nodes.set(uname, node)
    return node
  }

  /** Finds or creates a resource. A new one is a primitive without an agent, until a statement gives its kind. */
  resource(id: string, at: Position, kind?: string): DraftElement {
    const one = this.resources.get(id) ?? element('primitive', at, { id })
    this.resources.set(id, one)
    if (kind === undefined || kind === one.name) return one
    const parent = this.parents.get(one)
    if (one.name !== 'primitive' || this.defined.has(one) || (parent && !mayHold.get(parent.name)?.includes(kind)))
      throw new ParseError(at, `${id} cannot be a ${kind}: see line ${one.line}`)
    return Object.assign(one, { name: kind, attributes: { id } })
  }

  /** Defines a resource. A later definition replaces an earlier one, as when a listing follows the commands that made it. */
  define(kind: string, id: string, at: Position, attributes: Attributes = {}): DraftElement {
    const one = this.resource(id, at, kind)
    this.spend(at, one.children.length)
    this.defined.add(one)
    this.created.delete(one)
    return Object.assign(one, element(kind, at, { ...attributes, id }, this.membersOf(one)))
  }

  membersOf(one: DraftElement): DraftElement[] {
    return one.children.filter(child => this.parents.has(child))
  }

  primitivesOf(one: DraftElement): DraftElement[] {
    return one.name === 'primitive' ? [one] : this.membersOf(one).flatMap(member => this.primitivesOf(member))
  }

  /** Moves a resource to the end of a parent's members. */
  adopt(parent: DraftElement, member: DraftElement, at: Position): void {
    const full = parent.name !== 'group' && this.membersOf(parent).some(other => other !== member)
    if (full || !mayHold.get(parent.name)?.includes(member.name))
      throw new ParseError(at, `${member.attributes.id} cannot be in ${parent.attributes.id}`)
    this.release(member, at)
    this.parents.set(append(parent, member), parent)
  }

  release(member: DraftElement, at: Position): void {
    const parent = this.parents.get(member)
    if (!parent) return
    this.spend(at, parent.children.length)
    parent.children = parent.children.filter(child => child !== member)
    this.parents.delete(member)
  }

  /** Removes a resource with its members, its constraints, and a parent that becomes empty. */
  remove(one: DraftElement, at: Position): void {
    const parent = this.parents.get(one)
    const gone = new Set(
      descendants(one)
        .filter(inner => inner === one || this.parents.has(inner))
        .map(inner => inner.attributes.id ?? ''),
    )
    this.unname(at, gone)
    this.release(one, at)
    for (const id of gone) this.resources.delete(id)
    if (parent && parent.name !== 'bundle' && this.membersOf(parent).length === 0) this.remove(parent, at)
  }

  /** Removes the constraints that name these resources, optionally of one `kind`. Resource sets only lose them, until they are empty. */
  unname(at: Position, gone: ReadonlySet<string>, kind?: string): void {
    const names = (ids: readonly (string | undefined)[]): boolean => ids.some(id => id !== undefined && gone.has(id))
    this.unconstrain(at, one => {
      const { name, attributes: a, children } = one
      if (name !== (kind ?? name)) return false
      if (!children.some(child => child.name === 'resource_set')) return names([a.rsc, a['with-rsc'], a.first, a.then])
      for (const set of children) set.children = set.children.filter(ref => !names([ref.attributes.id]))
      one.children = children.filter(set => set.children.length > 0)
      return one.children.length === 0
    })
  }

  /** Changes the first set of this kind, as the tools do. An empty value deletes the name. */
  set(holder: DraftElement, kind: string, pairs: readonly Pair[]): void {
    for (const pair of pairs) {
      const set = section(holder, kind, pair)
      this.spend(pair, holder.children.length + set.children.length)
      set.children = set.children.filter(child => child.attributes.name !== pair.name)
      if (pair.value !== '') append(set, nvpair(pair))
    }
  }

  setMeta(resource: DraftElement, at: Position, values: Readonly<Record<string, string>>): void {
    this.set(resource, 'meta_attributes', pairsAt(at, values))
  }

  setProperties(pairs: readonly Pair[]): void {
    this.set(section(this.others, 'crm_config'), 'cluster_property_set', pairs)
  }

  /** Adds a constraint. One without an id gets the id that pcs would give it. A repeated constraint is stored once. */
  constrain(one: DraftElement): DraftElement {
    const wanted = one.attributes.id ?? defaultId(one)
    let id = wanted
    for (let n = 1; one.attributes.id === undefined && differs(this.constraints.get(id), one); n++) {
      this.spend(one, 20)
      id = `${wanted}-${n}`
    }
    one.attributes.id = id
    this.constraints.set(id, one)
    return one
  }

  unconstrain(at: Position, which: (constraint: DraftElement) => boolean): void {
    this.spend(at, this.constraints.size)
    for (const [id, one] of this.constraints) if (which(one)) this.constraints.delete(id)
  }
}

function defaultId({ name, attributes: a }: DraftElement): string {
  const strength = name === 'rsc_order' ? (a.kind ?? a.score ?? 'Mandatory').replace('Mandatory', 'mandatory') : a.score
  const words = [name.slice('rsc_'.length), a.ticket, a.rsc ?? a.first, a.node ?? a['with-rsc'] ?? a.then, strength]
  return words.filter(word => word !== undefined).join('-')
}

function differs(known: DraftElement | undefined, one: DraftElement): boolean {
  const meaning = ({ attributes }: DraftElement) =>
    Object.entries(attributes)
      .filter(([name, value]) => name !== 'id' && value !== 'Started' && value !== 'Mandatory')
      .sort()
      .join()
  return known !== undefined && (known.children.length > 0 || meaning(known) !== meaning(one))
}
