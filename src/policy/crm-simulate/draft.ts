import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import type { Values } from '../graph/configuration.ts'
import { memoised } from '../lookup.ts'
import type { NodeName } from '../nodes.ts'

/** A copy of a CIB in which everything but the resources section may be mutated. */
export interface Draft {
  readonly root: Element
  /** Finds or creates the `node_state` of a node. */
  readonly stateOf: (node: Pick<NodeName, 'name' | 'id'>) => Element
  /** Finds the child with this id through an index. */
  readonly find: (parent: Element, id: string) => Element | undefined
  /** Finds the child with this id, or creates it with these attributes. */
  readonly entry: (parent: Element, name: string, id: string, attributes?: Values) => Element
}

export function draftOf(original: Element): Draft {
  const root = copyOf(original)
  const status = part(root, 'status')
  const index = memoised((parent: Element) => new Map(parent.children.map(one => [one.attributes.id, one])))
  const find: Draft['find'] = (parent, id) => index(parent).get(id)
  const entry: Draft['entry'] = (parent, name, id, attributes) => {
    const element = find(parent, id) ?? append(parent, name, { id, ...attributes })
    index(parent).set(id, element)
    return element
  }
  const states = new Map(childrenOf(status, 'node_state').map(one => [one.attributes.uname, one]))
  return {
    root,
    find,
    entry,
    stateOf: ({ name, id }) => states.get(name) ?? entry(status, 'node_state', id, { uname: name }),
  }
}

/** Attributes are shared with the original, so `set` replaces them as a whole. */
function copyOf(element: Element): Element {
  return element.name === 'resources' ? element : { ...element, children: element.children.map(copyOf) }
}

/** Sets attributes. An undefined value removes the attribute. */
export function set(element: Element, values: Values): void {
  const attributes = { ...element.attributes }
  for (const [name, value] of Object.entries(values)) {
    if (value !== undefined) attributes[name] = value
    else if (name in attributes) delete attributes[name]
  }
  Object.assign(element, { attributes })
}

export function append(parent: Element, name: string, attributes: Values): Element {
  const element = { name, attributes: {}, children: [], line: parent.line, column: parent.column }
  set(element, attributes)
  parent.children.push(element)
  return element
}

/** Finds or creates the first child with this name. */
export function part(parent: Element, name: string, id?: string): Element {
  return within(parent, name) ?? append(parent, name, { id })
}

/** Finds the `nvpair` with this name in an element's sets, or creates it without a value. */
export function pairOf(holder: Element, sets: string, id: string, name: string): Element {
  const known = childrenOf(holder, sets)
    .flatMap(one => one.children)
    .find(one => one.attributes.name === name)
  return known ?? append(part(holder, sets, id), 'nvpair', { id: `${id}-${name.replace(/[#:]/g, '.')}`, name })
}

/** Finds or creates a transient node attribute. */
export function transientPair(state: Element, name: string): Element {
  const { id } = state.attributes
  return pairOf(part(state, 'transient_attributes', id), 'instance_attributes', `status-${id}`, name)
}

export function bringUp(state: Element): void {
  set(state, { in_ccm: 'true', crmd: 'online', join: 'member', expected: 'member' })
}

/** A node that is down has no history and no transient attributes. */
export function takeDown(state: Element): void {
  set(state, { in_ccm: 'false', crmd: 'offline', join: 'down', expected: 'down' })
  state.children.length = 0
}
