import { nearest } from '../nearest.ts'
import type { Element } from './element.ts'
import { isElement } from './verbatim.ts'

/** Something that Pacemaker's schema forbids, and that the scheduler would silently skip or misread. */
export interface Malformation {
  readonly at: Element
  readonly what: string
}

const sets = 'meta_attributes instance_attributes'
const ofResource = `${sets} utilization operations`

/** Only the elements that hand edits usually touch. */
const allowed = table({
  configuration: 'crm_config nodes resources constraints rsc_defaults op_defaults fencing-topology acls tags alerts',
  crm_config: 'cluster_property_set',
  nodes: 'node',
  resources: 'primitive template group clone master bundle',
  constraints: 'rsc_location rsc_colocation rsc_order rsc_ticket',
  primitive: ofResource,
  group: `${ofResource} primitive`,
  clone: `${ofResource} primitive group`,
  operations: 'op',
})

const required = table({
  primitive: 'id class type',
  group: 'id',
  clone: 'id',
  node: 'id uname',
  op: 'id name interval',
  nvpair: 'id name',
  rsc_location: 'id',
  rsc_colocation: 'id',
  rsc_order: 'id',
  rsc_ticket: 'id ticket',
})

function table(words: Readonly<Record<string, string>>): ReadonlyMap<string, readonly string[]> {
  return new Map(Object.entries(words).map(([name, text]) => [name, text.split(' ')]))
}

/** Unknown elements, missing attributes and repeated ids. This is a small part of Pacemaker's schema. */
export function malformationsIn(configuration: Element): readonly Malformation[] {
  const found: Malformation[] = []
  function look(at: Element): void {
    const { name, attributes } = at
    const inherits = 'id-ref' in attributes || 'template' in attributes
    for (const key of inherits ? [] : (required.get(name) ?? []))
      if (!attributes[key]) found.push({ at, what: `${labelOf(at)} has no ${key}` })
    const known = allowed.get(name)
    for (const child of at.children.filter(isElement)) {
      if (known && !known.includes(child.name)) {
        const close = found.length < 10 ? nearest(child.name, new Set(known)) : undefined
        found.push({
          at: child,
          what: `${labelOf(child)} cannot be in <${name}>${close ? `; did you mean ${close}?` : ''}`,
        })
      } else look(child)
    }
  }
  look(configuration)
  return [
    ...found,
    ...repeatedIds(configuration).map(([at]) => ({ at, what: `the id ${at.attributes.id} is used twice` })),
  ]
}

function labelOf({ name, attributes }: Element): string {
  const id = attributes.id ?? attributes.name
  return `<${name}>${id ? ` ${id}` : ''}`
}

/** Elements that name another by its id, and nodes, whose ids are of their own. */
const referring = new Set(['obj_ref', 'resource_ref', 'role', 'node'])

/** Each element whose id an earlier one has, with that one. */
export function repeatedIds(configuration: Element): readonly (readonly [again: Element, first: Element])[] {
  const seen = new Map<string, Element>()
  const found: [Element, Element][] = []
  function look(element: Element): void {
    const { id } = element.attributes
    if (id !== undefined && !referring.has(element.name)) {
      const first = seen.get(id)
      if (first) found.push([element, first])
      else seen.set(id, element)
    }
    for (const child of element.children) look(child)
  }
  look(configuration)
  return found
}
