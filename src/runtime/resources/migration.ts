import { EditLogShape, noEdits } from '../../../gen/cluster/edits.ts'
import { type Cluster, type Replica, ReplicaShape } from '../../../gen/cluster/messages.ts'
import { StoredShape } from '../../../gen/cluster/replication.ts'
import { emptyContext, merged } from '../../../gen/policy/values.ts'
import { List, mapOf, rec } from '../../core/value.ts'
import { decode, encode, type Json } from '../../trace/values.ts'
import type { Stored } from '../host/store.ts'
import { clusterOf, entryIn, nameIn, withEncryptedSource } from './cluster.ts'

/**
 * Upgrades the stored state of earlier releases. Format 1 was the controller's replica, status included. Its configuration and standby
 * carry over. Ticket grants and the states of other nodes must not, and resources are probed anyway.
 */
export function withCurrentCib(stored: Stored): Stored | string {
  const old = stored.Controller?.replica as { readonly cluster: { readonly devices?: unknown } } | undefined
  if (!old) return withEditLog(stored)
  const { devices: _, ...withoutDevices } = old.cluster
  const read = decode(ReplicaShape, { ...old, cluster: withoutResults(withoutDevices) })
  if ('misfit' in read) return `Controller.replica.${read.misfit.path.join('.')}: expected ${read.misfit.expected}`
  const { place, cluster } = read.value as Replica
  const onStandby = cluster.hosts.keys.filter(
    id => merged(entryIn(cluster, id)?.transient ?? new List([]), emptyContext).get('standby')?.truth,
  )
  const imported = rec({ ring: place.ring, epoch: place.ring.seq === 0 ? 0 : place.index + 1 })
  const current = rec({
    cluster: withEncryptedSource(withoutStatus(cluster)),
    lineage: List.of(imported),
    imported,
    edits: noEdits,
    standby: mapOf(onStandby.map(id => [id, true] as const)),
    defined: mapOf([]),
  })
  return {
    ...stored,
    CibStore: { stored: encode(StoredShape, rec({ current, discarded: new List([]) })) },
    Leases: { revoked: [] },
    Controller: { seen: [] },
  }
}

/** Fail counts and histories had fewer fields in format 1, and do not carry over. */
function withoutResults(cluster: object): Json {
  return JSON.parse(JSON.stringify(cluster), (name, value) =>
    (name === 'failures' || name === 'histories') && Array.isArray(value) ? [] : value,
  )
}

/** Format 2 had no edit history. */
function withEditLog(stored: Stored): Stored {
  const old = stored.CibStore?.stored as
    | { readonly current: object; readonly discarded: readonly object[] }
    | null
    | undefined
  if (!old) return stored
  const completed = (configuration: object) => ({ edits: encode(EditLogShape, noEdits), ...configuration })
  return {
    ...stored,
    CibStore: { stored: { current: completed(old.current), discarded: old.discarded.map(completed) } },
  }
}

/** Compiles the text again, which masks secrets in the scheduler's input. The nodes are kept, since a dynamic nodelist changes them. */
function withoutStatus(old: Cluster): Cluster {
  const members = old.hosts.keys.map(id => ({ id, name: nameIn(old, id) }))
  const { cib } = clusterOf(old.source, 'CIB', members, { stored: true }).cluster ?? old
  const unknown = { transient: new List([]), failures: new List([]), peer: null }
  const nodes = old.cib.nodes.items.map(node =>
    rec({ ...(cib.nodes.items.find(one => one.name === node.name) ?? node), ...unknown }),
  )
  return rec({ ...old, cib: rec({ ...cib, nodes: new List(nodes), quorate: false, tickets: mapOf([]) }) }) as Cluster
}
