/* What a tool can change in a cluster, as lines that two stacks have in common. */

import { propertySet } from '../../../src/formats/cib/ticket-properties.ts'
import { childrenOf, type Element, within } from '../../../src/formats/cib/xml.ts'
import { select } from '../../../src/runtime/pacemaker-tools/xpath.ts'
import { rootOf } from '../policy/levels.ts'

/** The daemons write these by themselves, whenever they get to it. The time of a failure differs between the stacks, and Muster deletes it with its count. */
const ownValues =
  /^(?:dc-version|cluster-(?:name|infrastructure)|have-watchdog|last-lrm-refresh|last-failure-.*|.*#start_0|#.*)$/
/** These elements have no effect without children. */
const containers = /^(?:\w+_attributes|cluster_property_set|utilization|\w+_defaults|operations)$/

export function stateOf(cib: string): ReadonlySet<string> {
  const root = rootOf(cib)
  const tickets = childrenOf(within(root, 'status', 'tickets'), 'ticket_state').flatMap(({ attributes }) =>
    Object.entries(attributes).flatMap(([name, value]) =>
      ['id', 'last-granted'].includes(name) || value === 'false' ? [] : `ticket ${attributes.id} ${name}=${value}`,
    ),
  )
  const transient = childrenOf(within(root, 'status'), 'node_state').flatMap(state =>
    select(state, '//transient_attributes//nvpair').flatMap(({ attributes: { name = '', value } }) =>
      ownValues.test(name) || (name.startsWith('fail-count-') && value === '0')
        ? []
        : `transient on ${state.attributes.uname} ${name}=${value}`,
    ),
  )
  const sections = within(root, 'configuration')?.children ?? []
  return new Set([
    ...sections.flatMap(one => one.children.flatMap(it => linesOf(it, one.name))),
    ...tickets,
    ...transient,
  ])
}

function linesOf(element: Element, path: string): readonly string[] {
  const { name, attributes, children } = element
  if (attributes.id === propertySet || (name === 'nvpair' && ownValues.test(attributes.name ?? ''))) return []
  const here = `${path}/${name}[${attributes.id ?? ''}]`
  const below = children.flatMap(one => linesOf(one, here))
  // A lifetime ends at another second on each stack.
  const values = Object.entries(attributes).flatMap(([key, value]) =>
    /^(?:id|end)$/.test(key) ? [] : `${key}=${value}`,
  )
  const order = name === 'group' ? childrenOf(element, 'primitive').map(one => one.attributes.id) : []
  return containers.test(name) && below.length === 0 ? [] : [[here, ...values.sort(), ...order].join(' '), ...below]
}

/** The lines that only Pacemaker has (-), and those that only Muster has (+). */
export function differing(theirs: ReadonlySet<string>, ours: ReadonlySet<string>): readonly string[] {
  const only = (one: ReadonlySet<string>, other: ReadonlySet<string>, sign: string): string[] =>
    [...one].flatMap(line => (other.has(line) ? [] : sign + line))
  return [...only(theirs, ours, '-'), ...only(ours, theirs, '+')]
}
