/** Families of configurations whose plans grow in different ways. Each gives the CIB of a size, with its number of nodes. */

import type { Cib } from '../../gen/policy/cib.ts'
import { clusterOf } from '../../src/runtime/resources/cluster.ts'

export interface SizedCib {
  readonly xml: string
  readonly nodes: number
}

const times = (count: number, text: (i: number) => string): string =>
  Array.from({ length: count }, (_, i) => text(i)).join('')

const pairs = (tag: string, id: string, values: Readonly<Record<string, unknown>>): string =>
  `<${tag} id="${id}-${tag}">${Object.entries(values)
    .map(([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`)
    .join('')}</${tag}>`

const primitive = (id: string, more = ''): string =>
  `<primitive id="${id}" class="ocf" provider="muster" type="Trial">${more}<operations><op id="${id}-m" name="monitor" interval="10"/></operations></primitive>`

const primitives = (count: number): string => times(count, i => primitive(`r${i}`))
const group = (id: string, size: number): string =>
  `<group id="${id}">${times(size, i => primitive(`${id}-${i}`))}</group>`
const clone = (id: string, meta: Readonly<Record<string, unknown>>): string =>
  `<clone id="${id}">${pairs('meta_attributes', id, meta)}${primitive(`${id}-0`)}</clone>`
const set = (count: number, from = 0, sequential = true): string =>
  `<resource_set id="set${from}" sequential="${sequential}">${times(count, i => `<resource_ref id="r${from + i}"/>`)}</resource_set>`

function cib(nodes: number, resources: string, constraints = '', strategy = 'default'): SizedCib {
  const xml = `<cib validate-with="pacemaker-3.7" admin_epoch="0" epoch="1" num_updates="0"><configuration>
<crm_config>${pairs('cluster_property_set', 'options', { 'placement-strategy': strategy })}</crm_config>
<nodes>${times(nodes, i => `<node id="${i + 1}" uname="n${i + 1}"/>`)}</nodes>
<resources><primitive id="power" class="stonith" type="fence_muster"/>${resources}</resources>
<constraints>${constraints}</constraints>
<rsc_defaults>${pairs('meta_attributes', 'defaults', { 'resource-stickiness': 100 })}</rsc_defaults>
</configuration><status/></cib>`
  return { xml, nodes }
}

export const costlyCibs = {
  primitives: n => cib(3, primitives(n)),
  'primitives on 32 nodes': n => cib(32, primitives(n)),
  'balanced primitives': n => cib(3, primitives(n), '', 'balanced'),
  'migratable primitives': n =>
    cib(
      3,
      times(n, i => primitive(`r${i}`, pairs('meta_attributes', `r${i}`, { 'allow-migrate': true }))),
    ),
  'spread groups': n =>
    cib(
      3,
      times(n, i => group(`r${i}`, 4)),
      `<rsc_colocation id="spread" score="-100">${set(n)}</rsc_colocation>`,
    ),
  'one group': n => cib(3, group('r0', n)),
  'ordered chain': n => cib(3, primitives(n), `<rsc_order id="chain">${set(n)}</rsc_order>`),
  'serialized set': n => cib(3, primitives(n), `<rsc_order id="turns" kind="Serialize">${set(n)}</rsc_order>`),
  'ordered sets': n =>
    cib(3, primitives(2 * n), `<rsc_order id="sets">${set(n, 0, false)}${set(n, n, false)}</rsc_order>`),
  'promotable clones on 16 nodes': n =>
    cib(
      16,
      times(n, i => clone(`r${i}`, { promotable: true, notify: true })),
    ),
  'ordered clones on 16 nodes': n =>
    cib(
      16,
      times(n, i => clone(`r${i}`, { interleave: true })),
      `<rsc_order id="chain">${set(n)}</rsc_order>`,
    ),
  'one unique clone': n => cib(3, clone('r0', { 'globally-unique': true, 'clone-max': n, 'clone-node-max': n })),
} satisfies Record<string, (size: number) => SizedCib>

export function compiled({ xml, nodes }: SizedCib): Cib | undefined {
  const members = Array.from({ length: nodes }, (_, i) => ({ id: i + 1, name: `n${i + 1}` }))
  return clusterOf(xml, 'CIB', members).cluster?.cib
}
