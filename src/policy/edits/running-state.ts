// The parts of a configuration that record the state of a running cluster. A file would bring back outdated values, and could get a
// stale copy of a database promoted. So the text leaves them out, and applying it does not change them.

import { type CibObject, objectsOf, optionSections } from '../../formats/cib/crm/objects.ts'
import { propertySet } from '../../formats/cib/ticket-properties.ts'
import { isElement } from '../../formats/cib/verbatim.ts'
import type { Element } from '../../formats/cib/xml.ts'
import { isManual } from './placement.ts'
import { withoutRestartHolds } from './roles.ts'
import { idOf } from './tree.ts'

/** Standby, maintenance, promotion scores, and the attributes of the agents for PostgreSQL, MySQL, Galera and SAP HANA. */
const nodeState =
  /^(?:standby|maintenance)$|^(?:master-|hana_|lpa_)|-(?:data-status|last-committed)$|-log-(?:file|pos)-/
const clusterState = /^(?:dc-version|cluster-infrastructure|last-lrm-refresh)$/

/** DRBD's fence-peer handler keeps an outdated copy from being promoted with such a constraint. */
export function isDrbdBan(constraint: Element): boolean {
  return idOf(constraint).startsWith('drbd-fence-by-handler')
}

export function isState({ section, element }: CibObject): boolean {
  if (section === 'constraints') return isManual(element) || isDrbdBan(element)
  return section === 'crm_config' && (idOf(element) === propertySet || /_replication$|^SAPHanaSR$/.test(idOf(element)))
}

export function isStatePair(section: string, set: Element, { attributes: { name = '' } }: Element): boolean {
  if (section === 'nodes') return set.name === 'instance_attributes' && nodeState.test(name)
  return section === 'crm_config' && clusterState.test(name)
}

/** Operators and agents also set these values by command. The text shows them, but leaving one out does not delete it. */
export function isSetByCommand(section: string, set: Element, { attributes: { name = '' } }: Element): boolean {
  if (section === 'crm_config') return /^(?:maintenance-mode|stop-all-resources|cluster-name|have-watchdog)$/.test(name)
  if (section !== 'resources') return section === 'nodes'
  return set.name === 'meta_attributes' && /^(?:target-role|is-managed|maintenance)$/.test(name)
}

export function withoutState({ section, element }: CibObject): CibObject {
  const visit = (one: Element): Element => ({
    ...one,
    children: one.children.filter(child => !isStatePair(section, one, child)).map(visit),
  })
  return { section, element: visit(withoutRestartHolds(element)) }
}

export function isEmptySet({ section, element }: CibObject): boolean {
  return optionSections.includes(section) && !element.children.some(isElement) && idOf(element) !== ''
}

/** The objects that `muster cib show` prints. */
export function shownObjects(root: Element): CibObject[] {
  return objectsOf(root)
    .flatMap(one => (isState(one) ? [] : withoutState(one)))
    .filter(one => !isEmptySet(one))
}
