import { readCib } from '../../formats/cib/read-cib.ts'
import { type Decision, decide } from '../decide.ts'
import { changesOf } from '../summary.ts'

export interface Parts {
  readonly resources: string
  readonly constraints?: string
  readonly options?: Readonly<Record<string, string>>
  /** The XML inside each `node` element, by node. */
  readonly nodes?: Readonly<Record<string, string>>
  /** The XML inside each `node_state` element (history and attributes), by node. */
  readonly states?: Readonly<Record<string, string>>
  readonly lost?: readonly string[]
  /** Further nodes, which are members but whose controllers have not joined yet. */
  readonly joining?: readonly string[]
  readonly quorate?: boolean
}

export const dummy = (id: string, inside = '') =>
  `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy">${inside}</primitive>`

/** The operation history of a running resource. */
export const runs = (id: string, more = '', type = 'Dummy') =>
  `<lrm><lrm_resources><lrm_resource id="${id}" class="ocf" provider="pacemaker" type="${type}">
<lrm_rsc_op id="${id}_last_0" operation="start" call-id="5" rc-code="0" op-status="0" interval="0"
 transition-key="1:1:0:x" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>${more}</lrm_resource></lrm_resources></lrm>`

/** The CIB of a cluster of two nodes, a and b, without fencing unless the options say otherwise. */
export function smallCib({
  resources,
  constraints = '',
  options = {},
  nodes = {},
  states = {},
  lost = [],
  joining = [],
  quorate = true,
}: Parts): string {
  const pairs = Object.entries({ 'stonith-enabled': 'false', ...options })
  const set = pairs.map(([name, value]) => `<nvpair id="o-${name}" name="${name}" value="${value}"/>`).join('')
  const state = (node: string) => {
    const there = lost.includes(node) ? 'in_ccm="false" crmd="offline"' : 'in_ccm="true" crmd="online"'
    const join = joining.includes(node) ? 'pending' : 'member'
    return `<node_state id="${node}" uname="${node}" ${there} join="${join}" expected="${join}">${states[node] ?? ''}</node_state>`
  }
  return `<cib have-quorum="${Number(quorate)}"><configuration>
<crm_config><cluster_property_set id="o">${set}</cluster_property_set></crm_config>
<nodes>${['a', 'b', ...joining].map(id => `<node id="${id}" uname="${id}">${nodes[id] ?? ''}</node>`).join('')}</nodes>
<resources>${resources}</resources><constraints>${constraints}</constraints></configuration>
<status>${[...new Set(['a', 'b', ...joining, ...Object.keys(states)])].map(state).join('')}</status></cib>`
}

export function decided(parts: Parts): Decision {
  const { root, diagnostics } = readCib(smallCib(parts), 'cib.xml')
  if (!root) throw new Error(diagnostics.map(one => one.message).join('; '))
  return decide(root, 1_700_000_000)
}

export const changes = (parts: Parts) =>
  changesOf(decided(parts)).map(({ what, resource, from, to }) => [what, resource, from, to].filter(Boolean).join(' '))
