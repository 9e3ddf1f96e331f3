import { type Element, within } from '../../formats/cib/xml.ts'
import { documentOf, resolved, resolvedChildren } from '../document.ts'
import { elementsAt } from '../elements.ts'
import { WrongRequest } from '../wrong-request.ts'
import { freshId, idOf, isClone, lineageOf, membersOf, nodeIn, withResources, withSection } from './tree.ts'

export type ValueSet = 'instance_attributes' | 'meta_attributes' | 'utilization'

/** A name-value pair; `null` deletes it. */
export interface Pair {
  readonly name: string
  readonly value: string | null
}

/** Sets a parameter or meta-attribute. As with crm_resource, a parameter of a clone goes to the resource in it. */
export function withValue(root: Element, resource: string, kind: ValueSet, pair: Pair): Element {
  const [named] = lineageOf(root, resource)
  const inner = kind !== 'meta_attributes' && isClone(named) && ownValue(named, kind, pair.name) === undefined
  const id = idOf((inner ? membersOf(named)[0] : undefined) ?? named)
  return withResources(root, [id], one => ({
    ...one,
    children: withPair(root, one.children, { kind, id: `${id}-${kind}` }, pair),
  }))
}

/** Sets a permanent node attribute. */
export function withNodeAttribute(
  root: Element,
  name: string,
  pair: Pair,
  kind: ValueSet = 'instance_attributes',
): Element {
  const node = nodeIn(root, name)
  const id = `nodes-${idOf(node)}${kind === 'instance_attributes' ? '' : `-${kind}`}`
  const children = withPair(root, node.children, { kind, id }, pair)
  return withSection(root, 'nodes', all => all.with(all.indexOf(node), { ...node, children }))
}

/** An element's own value, ignoring references, templates and inheritance. */
export function ownValue({ children }: Element, kind: ValueSet, name: string): string | undefined {
  return children.flatMap(set => (set.name === kind ? set.children : [])).find(one => one.attributes.name === name)
    ?.attributes.value
}

/** `id` is that of the set to prefer, and to create if there is none. */
function withPair(
  root: Element,
  children: Element[],
  { kind, id }: { readonly kind: string; readonly id: string },
  { name, value }: Pair,
): Element[] {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: XML cannot hold them
  if (/[\x00-\x08\v\f\x0e-\x1f]/.test(name + value)) throw new WrongRequest('a CIB cannot hold control characters')
  const document = documentOf(root, 0)
  const isNamed = (pair: Element): boolean => pair.name === 'nvpair' && pair.attributes.name === name
  const isPlain = (set: Element): boolean => !('id-ref' in set.attributes) && !within(set, 'rule')
  const sets = children.filter(one => one.name === kind)
  const holders = sets.filter(
    set => set.children.some(isNamed) || resolvedChildren(document, resolved(document, set), 'nvpair').some(isNamed),
  )
  // Changing such a value would change other resources, and adding one beside it might have no effect.
  const indirect = holders.find(set => !isPlain(set) || !set.children.some(one => isNamed(one) && idOf(one) !== ''))
  if (indirect)
    throw new WrongRequest(
      `${name} is set by a rule or an id-ref in ${idOf(resolved(document, indirect))}: change it with muster cib`,
    )
  if (holders.length > 0 || value === null) {
    const changed = (pair: Element): Element[] =>
      !isNamed(pair) ? [pair] : value === null ? [] : [{ ...pair, attributes: { ...pair.attributes, value } }]
    return children.map(set => (holders.includes(set) ? { ...set, children: set.children.flatMap(changed) } : set))
  }
  const { element } = elementsAt(root)
  const old = sets.find(set => isPlain(set) && idOf(set) === id) ?? sets.find(isPlain)
  const set = old ?? element(kind, { id: freshId(root, id) })
  const pair = element('nvpair', { id: freshId(root, `${idOf(set)}-${name}`), name, value })
  const filled = { ...set, children: [...set.children, pair] }
  return old ? children.with(children.indexOf(old), filled) : [...children, filled]
}
