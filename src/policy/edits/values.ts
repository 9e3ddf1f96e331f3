import { sanitisedId } from '../../formats/cib/schema/values.ts'
import { updating } from '../../formats/cib/verbatim.ts'
import { childrenOf, type Element, within } from '../../formats/cib/xml.ts'
import { documentOf, resolved, resolvedChildren } from '../document.ts'
import { elementsAt } from '../elements.ts'
import { WrongRequest } from '../wrong-request.ts'
import {
  findNode,
  freshId,
  idOf,
  isClone,
  lineageOf,
  membersOf,
  nodeIn,
  withChild,
  withResources,
  withSection,
} from './tree.ts'

export type ValueSet = 'instance_attributes' | 'meta_attributes' | 'utilization'

/** A name-value pair; `null` deletes it. */
export interface Pair {
  readonly name: string
  readonly value: string | null
  /** Places a new pair as Pacemaker's tools do: in the set with the usual id, and a parameter on the clone that is named. */
  readonly asTool?: boolean
}

/** A permanent node attribute, a cluster property or a default. */
export interface SectionPair extends Pair {
  /** `nodes`, `crm_config`, `rsc_defaults` or `op_defaults`. */
  readonly section: string
  /** The name or id of the node, for the section `nodes`. */
  readonly node?: string | undefined
  /** The id of its set. By default the pair is changed in every set that contains it and has no rule. */
  readonly set?: string | undefined
  /** Only the pair with this id is changed, and a new pair gets it. */
  readonly id?: string | undefined
}

/** Sets a parameter or meta-attribute. A parameter that a clone lacks is set on the cloned resource, except by Pacemaker's tools. */
export function withValue(root: Element, resource: string, kind: ValueSet, pair: Pair): Element {
  const [named] = lineageOf(root, resource)
  const staysOnClone = kind === 'meta_attributes' || (kind === 'instance_attributes' && pair.asTool === true)
  const inner = !staysOnClone && isClone(named) && ownValue(named, kind, pair.name) === undefined
  const id = idOf((inner ? membersOf(named)[0] : undefined) ?? named)
  return withResources(root, [id], one => withOwnPair(root, one, { kind, id: `${id}-${kind}` }, pair))
}

export function withNodeUtilization(root: Element, name: string, pair: Pair): Element {
  const node = nodeIn(root, name)
  const changed = withOwnPair(root, node, { kind: 'utilization', id: `nodes-${idOf(node)}-utilization` }, pair)
  return withSection(root, 'nodes', all => all.with(all.indexOf(node), changed))
}

/**
 * Sets a pair as `crm_attribute` does, and gives new sets and pairs the ids that it would give them. Returns `root` itself if it has the
 * value already. The id of a new pair ends with `label`, by which a caller can later recognise a pair that it has created.
 */
export function withPair(root: Element, pair: SectionPair, label: string = pair.name): Element {
  const { section, name, value } = pair
  const node = section === 'nodes' ? findNode(root, pair.node) : undefined
  const [kind, id] = node
    ? ['instance_attributes', `nodes-${node.attributes.id}`]
    : section === 'crm_config'
      ? ['cluster_property_set', 'cib-bootstrap-options']
      : ['meta_attributes', `${section}-options`]
  const setId = pair.set && sanitisedId(pair.set)
  const { element } = elementsAt(root)

  function changed(owner: Element): Element {
    const sets = childrenOf(owner, kind).filter(set => (setId ? idOf(set) === setId : isPlain(set)))
    const found = sets.flatMap(set => set.children.filter(isPairNamed(name, pair.id)))
    if (found.length > 0 || value === null)
      return found.every(one => one.attributes.value === value) ? owner : assigned(owner, sets, pair)
    const old = setId ? sets[0] : setForNewPair(root, sets, id, section === 'crm_config' || pair.asTool)
    const set = old ?? element(kind, { id: setId || freshId(root, id, root) })
    const pairId = pair.id ?? freshId(root, `${set.attributes.id ?? id}-${label}`, root)
    const added = element('nvpair', { id: pairId, name, value })
    return withChild(owner, old, withChild(set, undefined, added))
  }

  return updating(root, ['configuration', section], owner => {
    if (section !== 'nodes') return changed(owner)
    return node ? withChild(owner, node, changed(node)) : owner
  })
}

/**
 * Removes a meta-attribute from these elements at any depth, and appends a set with its new value. The new elements take the line and
 * column of `at`.
 */
export function overridden(children: Element[], at: Element, name: string, value: string): Element[] {
  const without = (all: Element[]): Element[] =>
    all.filter(one => !isPairNamed(name)(one)).map(one => ({ ...one, children: without(one.children) }))
  return [...without(children), elementsAt(at).pairs('meta_attributes', name, { [name]: value })]
}

/** An element's own value, ignoring references, templates and inheritance. */
export function ownValue({ children }: Element, kind: ValueSet, name: string): string | undefined {
  return children.flatMap(set => (set.name === kind ? set.children : [])).find(one => one.attributes.name === name)
    ?.attributes.value
}

/** Sets or deletes a pair in the sets of `owner`. If none of them can take a new pair, it goes into a new set named after `id`. */
function withOwnPair(
  root: Element,
  owner: Element,
  { kind, id }: { readonly kind: string; readonly id: string },
  { name, value, asTool }: Pair,
): Element {
  // biome-ignore lint/suspicious/noControlCharactersInRegex: XML cannot hold them
  if (/[\x00-\x08\v\f\x0e-\x1f]/.test(name + value)) throw new WrongRequest('a CIB cannot hold control characters')
  const document = documentOf(root, 0)
  const isNamed = isPairNamed(name)
  const sets = childrenOf(owner, kind)
  const holders = sets.filter(
    set => set.children.some(isNamed) || resolvedChildren(document, resolved(document, set), 'nvpair').some(isNamed),
  )
  // A value behind an id-ref may be shared with other resources. A new pair might be overridden by that value, or by one with a rule.
  const indirect = holders.find(set => !isPlain(set) || !set.children.some(one => isNamed(one) && idOf(one) !== ''))
  if (indirect)
    throw new WrongRequest(
      `${name} is set by a rule or an id-ref in ${idOf(resolved(document, indirect))}: change it with muster cib replace`,
    )
  if (holders.length > 0 || value === null) return assigned(owner, holders, { name, value })
  const { element } = elementsAt(root)
  const old = setForNewPair(root, sets.filter(isPlain), id, asTool)
  const set = old ?? element(kind, { id: freshId(root, id) })
  const pair = element('nvpair', { id: freshId(root, `${idOf(set)}-${name}`), name, value })
  return withChild(owner, old, withChild(set, undefined, pair))
}

/** The set with the usual id, or else the first that no other element shares through an id-ref. */
function setForNewPair(root: Element, sets: readonly Element[], usual: string, onlyUsual = false): Element | undefined {
  const refersTo = (id: string, one: Element): boolean =>
    one.attributes['id-ref'] === id || one.children.some(child => refersTo(id, child))
  return sets.find(set => idOf(set) === usual) ?? sets.find(set => !onlyUsual && !refersTo(idOf(set), root))
}

/** Changes or deletes the pair in those of these sets that contain it. */
function assigned(
  owner: Element,
  sets: readonly Element[],
  { name, value, id }: Pair & Pick<SectionPair, 'id'>,
): Element {
  const changed = (one: Element): Element[] =>
    !isPairNamed(name, id)(one) ? [one] : value === null ? [] : [{ ...one, attributes: { ...one.attributes, value } }]
  const children = owner.children.map(set =>
    sets.includes(set) ? { ...set, children: set.children.flatMap(changed) } : set,
  )
  return { ...owner, children }
}

function isPairNamed(name: string, id?: string): (element: Element) => boolean {
  return one => one.name === 'nvpair' && one.attributes.name === name && (id === undefined || idOf(one) === id)
}

/** Whether a set applies unconditionally, and is no reference to another set. */
function isPlain(set: Element): boolean {
  return !('id-ref' in set.attributes) && !within(set, 'rule')
}
