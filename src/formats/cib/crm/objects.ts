// A configuration as crmsh sees it: a flat list of objects, each of which is one statement of its text.

import { element, isElement, updating } from '../verbatim.ts'
import { childrenOf, type Element, within } from '../xml.ts'

/** A child of a section, a member of a group or clone, or the whole fencing topology. A `<crmsh-ref>` stands in for each of its members. */
export interface CibObject {
  readonly section: string
  readonly element: Element
}

export const topology = 'fencing-topology'
/** This set of properties overrides the others, wherever it stands. crmsh merges it into another unless it comes first. */
export const bootstrap = 'cib-bootstrap-options'
export const optionSections: readonly string[] = ['crm_config', 'rsc_defaults', 'op_defaults']
const sections: readonly string[] = [
  'nodes',
  'resources',
  'constraints',
  topology,
  'tags',
  'alerts',
  'acls',
  ...optionSections,
]

/** Identifies an object. Nodes and the users of ACLs have names of their own, which may equal an id. */
export function keyOf({ section, element: { name, attributes } }: CibObject): string {
  if (section === topology) return 'the fencing topology'
  if (name === 'node') return `node ${attributes.uname}`
  if (attributes.id === undefined) return `${section} ${attributes['id-ref'] ?? 'without a name'}`
  return name === 'acl_target' ? `user ${attributes.id}` : attributes.id
}

export function byKey(objects: readonly CibObject[]): Map<string, CibObject> {
  return new Map(objects.map(one => [keyOf(one), one]))
}

export function objectsOf(root: Element): CibObject[] {
  return sections.flatMap(name => objectsIn(within(root, 'configuration', name) ?? element(name)))
}

/** The objects of one section. Members precede their group or clone. */
export function objectsIn(section: Element): CibObject[] {
  const children = section.children.filter(isElement)
  if (section.name === topology) return children.length > 0 ? [{ section: topology, element: section }] : []
  children.sort((a, b) => Number(b.attributes.id === bootstrap) - Number(a.attributes.id === bootstrap))
  return children.flatMap(flattened).map(one => ({ section: section.name, element: one }))
}

function flattened(parent: Element): Element[] {
  const isMember = ({ name }: Element): boolean => name === 'primitive' || name === 'group'
  const children = parent.children.map(one =>
    isMember(one) ? { ...one, name: 'crmsh-ref', attributes: { id: one.attributes.id ?? '' }, children: [] } : one,
  )
  return [...parent.children.filter(isMember).flatMap(flattened), { ...parent, children }]
}

export function memberIdsOf(parent: Element): string[] {
  return childrenOf(parent, 'crmsh-ref').map(one => one.attributes.id ?? '')
}

/** Replaces all objects of a CIB. Those that it has already keep their order, which breaks the scheduler's ties. */
export function withObjects(root: Element, objects: readonly CibObject[]): Element {
  const all = byKey(objects)
  const members = new Set(objects.flatMap(one => memberIdsOf(one.element)))
  const nested = (parent: Element): Element => ({
    ...parent,
    children: parent.children.map(one =>
      one.name === 'crmsh-ref' ? nested((all.get(one.attributes.id ?? '') as CibObject).element) : one,
    ),
  })
  function filled(old: Element): Element {
    const own = objects.filter(one => one.section === old.name && !members.has(keyOf(one)))
    if (own.length === 0 && !old.children.some(isElement)) return old
    if (old.name === topology) return own[0]?.element ?? { ...old, children: [] }
    const wanted = byKey(own)
    const staying = new Set(wanted.keys())
    // The order of sets of options decides their precedence, so it is taken from `objects`.
    const isRanked = (key: string): boolean => optionSections.includes(old.name) && key !== bootstrap
    const ranked = [...staying].filter(isRanked).values()
    const children = old.children.flatMap(one => {
      if (!isElement(one)) return one
      const key = keyOf({ section: old.name, element: one })
      const next = staying.has(key) && wanted.get(isRanked(key) ? (ranked.next().value ?? key) : key)
      return next && wanted.delete(keyOf(next)) ? next.element : []
    })
    return { ...old, children: [...children, ...[...wanted.values()].map(one => one.element)].map(nested) }
  }
  return sections.reduce((cib, name) => updating(cib, ['configuration', name], filled), root)
}
