import { sanitisedId } from '../../../formats/cib/schema/values.ts'
import { keepingTicketSettings } from '../../../formats/cib/ticket-properties.ts'
import { element, updating } from '../../../formats/cib/verbatim.ts'
import { childrenOf, type Element, within } from '../../../formats/cib/xml.ts'
import { isTrue } from '../../../policy/blocks.ts'

/** A permanent node attribute, a cluster property or a default. A value of `null` deletes it. */
export interface Pair {
  /** `nodes`, `crm_config`, `rsc_defaults` or `op_defaults`. */
  readonly section: string
  /** By name or id. */
  readonly node?: string | undefined
  /** The id of its set. By default the pair is changed in every set that contains it and has no rule. */
  readonly set?: string | undefined
  readonly name: string
  readonly value: string | null
}

/** This label in the id of a pair marks a standby that was set by a command. */
const byCommand = 'standby-by-command'

export function nodeIn(root: Element, name: string | undefined): Element | undefined {
  const nodes = childrenOf(within(root, 'configuration', 'nodes'), 'node')
  return nodes.find(one => one.attributes.uname === name) ?? nodes.find(one => one.attributes.id === name)
}

/** Returns `root` itself if it has the value already. New sets and pairs get the ids that `crm_attribute` would give them. */
export function withPair(root: Element, pair: Pair, label: string = pair.name): Element {
  const { section, name, value } = pair
  const node = section === 'nodes' ? nodeIn(root, pair.node) : undefined
  const [kind, defaultSetId] = node
    ? ['instance_attributes', `nodes-${node.attributes.id}`]
    : section === 'crm_config'
      ? ['cluster_property_set', 'cib-bootstrap-options']
      : ['meta_attributes', `${section}-options`]
  const isPair = (one: Element) => one.name === 'nvpair' && one.attributes.name === name
  const isEligible = (set: Element) =>
    pair.set ? set.attributes.id === sanitisedId(pair.set) : !within(set, 'rule') && !set.attributes['id-ref']

  function changed(holder: Element): Element {
    const sets = childrenOf(holder, kind).filter(isEligible)
    const found = sets.flatMap(set => set.children.filter(isPair))
    if (found.length === 0 && value !== null)
      return added(
        holder,
        sets.find(one => one.attributes.id === defaultSetId) ??
          (section === 'crm_config' && !pair.set ? undefined : sets[0]),
        value,
      )
    if (found.every(one => one.attributes.value === value)) return holder
    const now = (one: Element) =>
      !isPair(one) ? [one] : value === null ? [] : [{ ...one, attributes: { ...one.attributes, value } }]
    return {
      ...holder,
      children: holder.children.map(set =>
        sets.includes(set) ? { ...set, children: set.children.flatMap(now) } : set,
      ),
    }
  }

  function added(holder: Element, found: Element | undefined, text: string): Element {
    const set = found ?? element(kind, { id: pair.set ? sanitisedId(pair.set) : freeId(root, defaultSetId) })
    const made = element('nvpair', {
      id: freeId(root, `${set.attributes.id ?? defaultSetId}-${label}`),
      name,
      value: text,
    })
    return replacing(holder, found, { ...set, children: [...set.children, made] })
  }

  return updating(root, ['configuration', section], holder => {
    if (section !== 'nodes') return changed(holder)
    return node ? replacing(holder, node, changed(node)) : holder
  })
}

/** Standby is the node attribute that pcs and crmsh use. */
export function withStandby(root: Element, node: string, on: boolean): Element {
  const pair = { section: 'nodes', node, name: 'standby' }
  const without = withPair(root, { ...pair, value: null })
  return on ? withPair(without, { ...pair, value: 'on' }, byCommand) : without
}

/**
 * Carries over to a replacement CIB any standby that was set by a command, and the settings of a floating ticket member. The files given
 * to `muster resources --replace` do not contain that state.
 */
export function keepingStandby(current: Element, given: Element): Element {
  let root = keepingTicketSettings(current, given)
  for (const node of childrenOf(within(current, 'configuration', 'nodes'), 'node')) {
    const { id = '', uname = id } = node.attributes
    if (!standbyOf(node)?.attributes.id?.includes(byCommand) || standbyOf(nodeIn(root, uname))) continue
    if (!nodeIn(root, uname) && !nodeIn(root, id))
      root = updating(root, ['configuration', 'nodes'], nodes =>
        replacing(nodes, undefined, element('node', node.attributes)),
      )
    root = withStandby(root, nodeIn(root, uname) ? uname : id, true)
  }
  return root
}

function standbyOf(node: Element | undefined): Element | undefined {
  const pairs = childrenOf(node, 'instance_attributes').flatMap(set => set.children)
  return pairs.find(({ attributes }) => attributes.name === 'standby' && isTrue(attributes.value))
}

function replacing(parent: Element, old: Element | undefined, now: Element): Element {
  if (old === now) return parent
  return {
    ...parent,
    children: old ? parent.children.map(one => (one === old ? now : one)) : [...parent.children, now],
  }
}

function freeId(root: Element, wanted: string): string {
  const has = (at: Element, id: string): boolean => at.attributes.id === id || at.children.some(one => has(one, id))
  let id = sanitisedId(wanted)
  for (let n = 1; has(root, id); n++) id = `${sanitisedId(wanted)}-${n}`
  return id
}
