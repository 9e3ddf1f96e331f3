import {
  keepingTicketSettings,
  propertySet,
  standbyProperty,
  ticketsOnStandby,
} from '../../formats/cib/ticket-properties.ts'
import { element, updating } from '../../formats/cib/verbatim.ts'
import { childrenOf, type Element } from '../../formats/cib/xml.ts'
import { isTrue } from '../blocks.ts'
import { findNode, nodesOf, withChild } from './tree.ts'
import { withPair } from './values.ts'

/** This label in the id of a pair marks a standby that was set by a command. */
const byCommand = 'standby-by-command'

/** Standby is the node attribute that pcs and crmsh use. */
export function withStandby(root: Element, node: string, on: boolean): Element {
  const pair = { section: 'nodes', node, name: 'standby' }
  const without = withPair(root, { ...pair, value: null })
  return on ? withPair(without, { ...pair, value: 'on' }, byCommand) : without
}

/** Pacemaker keeps the standby of a ticket in the status, so a replacement of the configuration neither sets nor ends it. */
export function keepingTicketStandby(current: Element, given: Element): Element {
  const held = ticketsOnStandby(current)
  return [...ticketsOnStandby(given), ...held].reduce((root, ticket) => {
    const value = held.includes(ticket) ? 'true' : null
    return withPair(root, { section: 'crm_config', set: propertySet, name: standbyProperty(ticket), value })
  }, given)
}

/**
 * Carries over to a replacement CIB any standby that was set by a command, and the settings of a floating ticket member. The CIB of a
 * request `resources-configure` does not contain that state.
 */
export function keepingStandby(current: Element, given: Element): Element {
  let root = keepingTicketStandby(current, keepingTicketSettings(current, given))
  for (const node of nodesOf(current)) {
    const { id = '', uname = id } = node.attributes
    if (!standbyOf(node)?.attributes.id?.includes(byCommand) || standbyOf(findNode(root, uname))) continue
    if (!findNode(root, uname) && !findNode(root, id))
      root = updating(root, ['configuration', 'nodes'], nodes =>
        withChild(nodes, undefined, element('node', node.attributes)),
      )
    root = withStandby(root, findNode(root, uname) ? uname : id, true)
  }
  return root
}

function standbyOf(node: Element | undefined): Element | undefined {
  const pairs = childrenOf(node, 'instance_attributes').flatMap(set => set.children)
  return pairs.find(({ attributes }) => attributes.name === 'standby' && isTrue(attributes.value))
}
