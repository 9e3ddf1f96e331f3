// Written by `npm run gen` from spec/cluster/stored-state.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { alter, emptyMap, first, pairs } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape } from '../../src/core/shape.ts'
import { List, maker, mapOf } from '../../src/core/value.ts'
import { noEdits } from '../cluster/edits.ts'
import type { Configuration, Replica } from '../cluster/messages.ts'
import type { Revision } from '../cluster/revisions.ts'
import type { Cib, FailCountEntry, NodeEntry } from '../policy/cib.ts'
import { type NameValueSet, boolValue, emptyContext, merged } from '../policy/values.ts'

/** How a node starts when its stored state is damaged, or is in the format of an earlier release. */

const file = 'spec/cluster/stored-state.mu'
const { int, itemAt } = partialOps(file)

export type DamageResponse = 'RejoinWithoutState' | 'RefuseToStart'

export const DamageResponseShape: EnumShape = {
  kind: 'enum',
  name: 'DamageResponse',
  cases: [{ name: 'RejoinWithoutState', fields: [] }, { name: 'RefuseToStart', fields: [] }],
}

const Revision$ = maker<Revision>('ring', 'epoch')
const Configuration$ = maker<Configuration>('cluster', 'lineage', 'standby', 'defined', 'imported', 'edits')

/**
 * A node without its state may reuse a ring id. Controllers tolerate that, since they compare digests as well as revisions (see
 * `ClusterLostDisk`), and it runs nothing until a member or the operator supplies a CIB (see `cluster/provenance`). The clients of a
 * node without resources may rely on unique ring ids.
 */
export function responseToDamage(runsResources: boolean): DamageResponse {
  return runsResources ? 'RejoinWithoutState' : 'RefuseToStart'
}

/**
 * The configuration from format 1, which stored the controller's replica with its status. Only the configuration and standby carry over.
 * Ticket grants and the states of other nodes must not, and resources are probed anyway. `compiled` is its text compiled by this release.
 * The list of nodes is kept, since a dynamic nodelist changes it.
 */
export function importedConfiguration(old: Replica, compiled: Cib): Configuration {
  const entries = old.cluster.cib.nodes
  const revision = Revision$({
    ring: old.place.ring,
    epoch: old.place.ring.seq === 0 ? 0 : int(old.place.index + 1, '21:95'),
  })
  const cib = alter(compiled, {
    nodes: new List<NodeEntry>(entries.items.map(n => withoutStatus(n, compiled))),
    quorate: false,
    tickets: emptyMap<string, boolean>(),
  })
  return Configuration$({
    cluster: alter(old.cluster, { cib }),
    lineage: List.of<Revision>(revision),
    standby: mapOf<NodeId, boolean>(
      pairs(old.cluster.hosts).filter(
        ([n2, h]) => boolValue(merged(itemAt(entries, h, '29:30').transient, emptyContext), 'standby', false)
      ).map(([n2, h]) => [n2, true] as const),
    ),
    defined: emptyMap<string, Revision>(),
    imported: revision,
    edits: noEdits,
  })
}

export function withoutStatus(old: NodeEntry, compiled: Cib): NodeEntry {
  return alter(first(new List<NodeEntry>(compiled.nodes.items.filter(n => n.name === old.name))) ?? old, {
    transient: List.of<NameValueSet>(),
    failures: List.of<FailCountEntry>(),
    peer: null,
  })
}
