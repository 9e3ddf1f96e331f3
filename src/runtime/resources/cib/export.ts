import type { Cluster, Configuration } from '../../../../gen/cluster/messages.ts'
import { element, updating } from '../../../formats/cib/verbatim.ts'
import { type Element, within } from '../../../formats/cib/xml.ts'
import { withStandby } from '../../../policy/edits/standby.ts'
import { patchedSource } from '../../../spec-loader/externs/cib-delta.ts'
import { nameIn } from '../cluster.ts'
import { treeOf } from '../configuration.ts'
import { withNodesOf } from '../nodes/node-names.ts'

/** Attributes of the root element that describe the state of a cluster rather than its configuration. */
const volatileAttributes: ReadonlySet<string> = new Set([
  ...['epoch', 'num_updates', 'have-quorum', 'dc-uuid', 'execution-date', 'no-quorum-panic'],
  ...['cib-last-written', 'update-origin', 'update-client', 'update-user'],
])
const sections = ['crm_config', 'nodes', 'resources', 'constraints']

export const epochOf = ({ lineage }: Configuration): number => lineage.at(0)?.epoch ?? 0

/** The CIB as operators and tools see it: with comments, its version, every node and an empty status. */
export function exported(configuration: Configuration): Element {
  const { cluster, standby } = configuration
  let root = completed(cluster, epochOf(configuration))
  // Earlier releases stored standby outside the XML.
  for (const [id, on] of standby) root = withStandby(root, nameIn(cluster, id), on)
  return root
}

/** Reconstructs an earlier version by undoing the changes in the history. */
export function exportedAt(configuration: Configuration, epoch: number): Element | { readonly error: string } {
  const { cluster, edits } = configuration
  const [oldest, newest] = [oldestEpoch(configuration), epochOf(configuration)]
  if (epoch === newest) return exported(configuration)
  if (epoch < oldest || epoch > newest)
    return { error: `there is no epoch ${epoch}: the history has ${oldest} to ${newest}` }
  let source: string | undefined = cluster.source
  for (const entry of edits.history) if (entry.epoch > epoch) source &&= patchedSource(source, entry.remark.undo)
  if (!source || !treeOf(source)) return { error: `the history of epoch ${epoch} is damaged` }
  return completed({ ...cluster, source }, epoch)
}

export function oldestEpoch(configuration: Configuration): number {
  const last = configuration.edits.history.items.at(-1)
  return last ? last.epoch - 1 : epochOf(configuration)
}

/** Removes the status section and the volatile attributes, which are not stored. */
export function storable(root: Element): Element {
  const attributes = Object.fromEntries(
    Object.entries(root.attributes).filter(([name]) => !volatileAttributes.has(name)),
  )
  return { ...root, attributes, children: root.children.filter(one => one.name !== 'status') }
}

function completed(cluster: Cluster, epoch: number): Element {
  const stored = storable(treeOf(cluster.source) ?? element('cib'))
  const whole = updating(stored, ['configuration'], found => ({
    ...found,
    children: [...found.children, ...sections.filter(name => !within(found, name)).map(name => element(name))],
  }))
  const root = withNodesOf(whole, cluster)
  // These are the values of Pacemaker 2.1.5, which refuses to change a CIB with a newer feature set.
  const defaults = { crm_feature_set: '3.16.1', 'validate-with': 'pacemaker-3.9', admin_epoch: '0' }
  const attributes = { ...defaults, ...root.attributes, epoch: String(epoch), num_updates: '0' }
  return { ...root, attributes, children: [...root.children, element('status')] }
}
