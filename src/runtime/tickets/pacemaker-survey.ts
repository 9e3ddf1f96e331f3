import { propertiesIn } from '../../formats/cib/ticket-properties.ts'
import { childrenOf, type Element, readXml, within } from '../../formats/cib/xml.ts'
import { isTrue } from '../../policy/blocks.ts'
import type { Survey } from './cib.ts'

/** What Pacemaker's CIB, with its status, says of the site. */
export function surveyOf(xml: string, wallMs: number): Survey {
  const { root, diagnostics } = readXml(xml, 'the CIB')
  if (!root) throw new Error(`the output of cibadmin is no CIB: ${diagnostics[0]?.message}`)
  const idsOf = (nodes: readonly Element[]): number[] =>
    nodes.map(one => Number(one.attributes.id)).filter(Number.isInteger)
  // From Pacemaker 2.1.7 on it is the time of joining.
  const isMember = ({ attributes: { in_ccm: since = '' } }: Element): boolean => isTrue(since) || Number(since) > 0
  const fencing = childrenOf(within(root, 'configuration', 'crm_config'), 'cluster_property_set')
    .flatMap(set => childrenOf(set, 'nvpair'))
    .filter(({ attributes: { name } }) => name === 'stonith-enabled' || name === 'fencing-enabled')
    .every(one => isTrue(one.attributes.value ?? ''))
  const granted = childrenOf(within(root, 'status', 'tickets'), 'ticket_state').filter(one =>
    isTrue(one.attributes.granted ?? ''),
  )
  const left = ({ attributes }: Element): number =>
    Math.max(0, Math.floor(Number(attributes.expires) * 1000 - wallMs)) || 0
  return {
    partition: {
      members: idsOf(childrenOf(within(root, 'status'), 'node_state').filter(isMember)),
      configured: idsOf(childrenOf(within(root, 'configuration', 'nodes'), 'node')),
      quorate: isTrue(root.attributes['have-quorum'] ?? ''),
      fencing,
    },
    grants: Object.fromEntries(granted.map(one => [one.attributes.id ?? '', left(one)])),
    properties: propertiesIn(root),
  }
}
