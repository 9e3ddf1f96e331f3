import { sanitisedId } from '../../formats/cib/schema/values.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { elementsAt } from '../elements.ts'
import { descendants } from '../support/limitation.ts'
import { unknownName } from '../wrong-request.ts'

/** A pure change of a CIB. Throws `WrongRequest` if it does not apply. */
export type Edit = (root: Element) => Element

const kinds: readonly string[] = ['primitive', 'group', 'clone', 'master']

export function idOf({ attributes }: Element): string {
  return attributes.id ?? ''
}

export function isClone({ name }: Element): boolean {
  return name === 'clone' || name === 'master'
}

/** The resources within an element, at any depth, parents first. */
export function membersOf(element: Element | undefined): Element[] {
  return (element?.children ?? []).flatMap(one => (kinds.includes(one.name) ? [one, ...membersOf(one)] : []))
}

/** A resource and its ancestors, innermost first. */
export function lineageOf(root: Element, id: string): readonly [Element, ...Element[]] {
  const all = membersOf(within(root, 'configuration', 'resources'))
  const resource = all.find(one => idOf(one) === id) ?? unknownName('resource', id, all.map(idOf))
  return [resource, ...all.filter(one => membersOf(one).includes(resource)).reverse()]
}

/** Finds a node by name, or else by id. */
export function findNode(root: Element, name: string | undefined): Element | undefined {
  const all = nodesOf(root)
  return all.find(one => one.attributes.uname === name) ?? all.find(one => one.attributes.id === name)
}

/** Like `findNode`, but throws `WrongRequest` if there is no such node. */
export function nodeIn(root: Element, name: string): Element {
  return findNode(root, name) ?? unknownName('node', name, nodesOf(root).map(unameOf))
}

export function nodesOf(root: Element): readonly Element[] {
  return childrenOf(within(root, 'configuration', 'nodes'), 'node')
}

export function unameOf(node: Element): string {
  return node.attributes.uname ?? idOf(node)
}

/** Replaces the child `old`, or appends a child if `old` is undefined. Returns `parent` itself if nothing changes. */
export function withChild(parent: Element, old: Element | undefined, now: Element): Element {
  if (old === now) return parent
  const { children } = parent
  return { ...parent, children: old ? children.with(children.indexOf(old), now) : [...children, now] }
}

/** Replaces the children of a section of the configuration. A missing section is appended. */
export function withSection(root: Element, name: string, change: (children: Element[]) => Element[]): Element {
  const inside = (configuration: Element): Element => {
    const old = within(configuration, name)
    const section = { ...(old ?? elementsAt(configuration).element(name, {})), children: change(old?.children ?? []) }
    return withChild(configuration, old, section)
  }
  return { ...root, children: root.children.map(one => (one.name === 'configuration' ? inside(one) : one)) }
}

/** Changes the resources with these ids, members before their parents. */
export function withResources(root: Element, ids: readonly string[], change: (resource: Element) => Element): Element {
  const visit = (element: Element): Element => {
    if (!kinds.includes(element.name)) return element
    const inner = element.name === 'primitive' ? element : { ...element, children: element.children.map(visit) }
    return ids.includes(idOf(element)) ? change(inner) : inner
  }
  return withSection(root, 'resources', all => all.map(visit))
}

/** A valid XML id like `wanted` that no element within `scope` has. */
export function freshId(root: Element, wanted: string, scope = within(root, 'configuration')): string {
  const used = new Set(descendants(scope).map(idOf))
  const base = sanitisedId(wanted)
  let id = base
  for (let i = 1; used.has(id); i++) id = `${base}-${i}`
  return id
}
