// The parts of a configuration that record the state of a running cluster. A file would bring back outdated values, and could get a
// stale copy of a database promoted. So the text leaves them out, and applying it does not change them.

import { type CibObject, objectsOf, optionSections } from '../../formats/cib/crm/objects.ts'
import { propertySet } from '../../formats/cib/ticket-properties.ts'
import { isElement } from '../../formats/cib/verbatim.ts'
import { type Element, within } from '../../formats/cib/xml.ts'
import { type Author, authorOf, withAuthor, withoutLabels } from './authorship.ts'
import { clusterHolds, resourceHolds } from './hold-values.ts'
import { isManual } from './placement.ts'
import { withoutRestartHolds } from './roles.ts'
import { idOf } from './tree.ts'

/** Standby, maintenance, promotion scores, and the attributes of the agents for PostgreSQL, MySQL, Galera and SAP HANA. */
const nodeState =
  /^(?:standby|maintenance)$|^(?:master-|hana_|lpa_)|-(?:data-status|last-committed)$|-log-(?:file|pos)-/
const clusterState = /^(?:dc-version|cluster-infrastructure|last-lrm-refresh)$/

/** DRBD's fence-peer handler keeps an outdated copy from being promoted with such a constraint. Its option `--id-prefix` changes the id. */
export function isDrbdBan(constraint: Element): boolean {
  const [id, { rsc }, rule] = [idOf(constraint), constraint.attributes, within(constraint, 'rule')]
  if (id.startsWith('drbd-fence-by-handler')) return true
  if (!rule || !id.endsWith(`-${rsc}`) || rule.attributes.score !== '-INFINITY') return false
  const prefix = id.slice(0, -`-${rsc}`.length)
  return idOf(rule) === `${prefix}-rule-${rsc}` && rule.children.some(one => idOf(one) === `${prefix}-expr-${rsc}`)
}

export function isState({ section, element }: CibObject): boolean {
  if (section === 'constraints') return isManual(element) || isDrbdBan(element)
  return section === 'crm_config' && (idOf(element) === propertySet || /_replication$|^SAPHanaSR$/.test(idOf(element)))
}

export function isStatePair(section: string, set: Element, pair: Element): boolean {
  const { name = '' } = pair.attributes
  if (section !== 'nodes' && section !== 'crm_config') return false
  if (authorOf(pair) === 'agent') return set.name !== 'utilization'
  return section === 'nodes' ? set.name === 'instance_attributes' && nodeState.test(name) : clusterState.test(name)
}

/** Operators and agents also set these values by command. The text shows them, but leaving one out does not delete it. */
export function isSetByCommand(section: string, set: Element, pair: Element): boolean {
  const { name = '' } = pair.attributes
  if (authorOf(pair) !== undefined) return true
  if (section === 'crm_config') return clusterHolds.has(name) || name === 'cluster-name' || name === 'have-watchdog'
  if (section !== 'resources') return section === 'nodes'
  return set.name === 'meta_attributes' && resourceHolds.has(name)
}

/** Labels what a tool has written, unless its name shows already that it is running state. */
export function asWrittenBy(author: Author, before: Element, after: Element): Element {
  return withAuthor(
    before,
    after,
    author,
    (section, set, pair) => isStatePair(section, set, pair) || isState({ section, element: set }),
  )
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
    .map(one => ({ ...one, element: withoutLabels(one.element) }))
    .filter(one => !isEmptySet(one))
}
