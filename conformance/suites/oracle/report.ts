import { childrenOf, type Element, readXml, within } from '../../../src/formats/cib/xml.ts'
import { select } from '../../../src/runtime/pacemaker-tools/xpath.ts'

/** The cluster's own view, from `crm_mon --output-as=xml`. The keys of `roles` are of the form `p1 on op1`. */
export interface Report {
  readonly online: readonly string[]
  /** Whether a node is still joining, or is still to be fenced. */
  readonly changing: boolean
  /** The role of each active instance, followed by `failed` if it has failed. */
  readonly roles: ReadonlyMap<string, string>
}

export function readReport(xml: string): Report | undefined {
  const { root } = readXml(xml, 'crm_mon')
  const nodes = childrenOf(within(root, 'nodes'), 'node').map(one => one.attributes)
  if (!root || nodes.length === 0) return undefined
  const roles = select(root, '//resources//resource').flatMap(one =>
    childrenOf(one, 'node').map(node => {
      const { role, failed } = one.attributes
      return [keyOf(one, node), `${role}${failed === 'true' ? ' failed' : ''}`] as const
    }),
  )
  return {
    online: nodes.flatMap(one => (one.online === 'true' ? [one.name ?? ''] : [])),
    changing: nodes.some(one => one.pending === 'true' || one.unclean === 'true'),
    roles: new Map(roles.filter(([key]) => !key.startsWith('power '))),
  }
}

/** The fail count of each operation, from the status section of the CIB. */
export function readFailCounts(xml: string): ReadonlyMap<string, string> {
  // Pacemaker 3 writes the time at which the controller has joined, or 0.
  const isOnline = ({ attributes }: Element): boolean => /^(?:online|[1-9])/.test(attributes.crmd ?? '')
  const states = childrenOf(readXml(xml, 'status').root, 'node_state').filter(isOnline)
  const counts = states.flatMap(state =>
    childrenOf(within(state, 'transient_attributes', 'instance_attributes'), 'nvpair').flatMap(({ attributes: a }) => {
      const [, operation] = /^fail-count-(.*)/.exec(a.name ?? '') ?? []
      return operation === undefined || !a.value || a.value === '0'
        ? []
        : [[`${operation} on ${state.attributes.uname}`, a.value] as const]
    }),
  )
  return new Map(counts)
}

function keyOf(resource: Element, node: Element): string {
  return `${resource.attributes.id?.replace(/:\d+$/, '')} on ${node.attributes.name}`
}
