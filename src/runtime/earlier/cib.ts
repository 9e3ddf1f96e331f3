import { EditLogShape, noEdits } from '../../../gen/cluster/edits.ts'
import { type Cluster, type Replica, ReplicaShape } from '../../../gen/cluster/messages.ts'
import { StoredShape } from '../../../gen/cluster/replication.ts'
import { importedConfiguration } from '../../../gen/cluster/stored-state.ts'
import { List, rec } from '../../core/value.ts'
import { decode, encode, type Json } from '../../trace/values.ts'
import type { Stored } from '../host/store.ts'

/** The work on a CIB's text that the first format needs. It belongs to the resource manager, which this folder does not import. */
export interface CibTexts {
  readonly withEncryptedSource: (cluster: Cluster) => Cluster
  /** Compiles the text again, which masks secrets in the scheduler's input. */
  readonly recompiled: (cluster: Cluster) => Cluster['cib']
}

/** Converts the state of a node with resources, which may lack the variables that are given defaults here. */
export function withCurrentCib(stored: Stored, texts: CibTexts): Stored | string {
  const now = withConfiguration(stored, texts)
  if (typeof now === 'string' || !now.CibStore) return now
  const { recordedHome = null, recordedCommit = null, recordedNames = [] } = stored.CibStore ?? {}
  return {
    ...now,
    CibStore: { ...now.CibStore, recordedHome, recordedCommit, recordedNames },
    Replicator: { lacksState: false, ...now.Replicator },
    Controller: { deletions: [], ...now.Controller },
    Leases: { managedTickets: [], ...now.Leases },
    FenceScheduler: { storedCalls: [], ...now.FenceScheduler },
  }
}

/** Format 1 was the controller's replica, status included. */
function withConfiguration(stored: Stored, { withEncryptedSource, recompiled }: CibTexts): Stored | string {
  const old = stored.Controller?.replica as { readonly cluster: { readonly devices?: unknown } } | undefined
  if (!old) return withEditLog(stored)
  const { devices: _, ...withoutDevices } = old.cluster
  const read = decode(ReplicaShape, { ...old, cluster: withoutResults(withoutDevices) })
  if ('misfit' in read) return `Controller.replica.${read.misfit.path.join('.')}: expected ${read.misfit.expected}`
  const { place, cluster } = read.value as Replica
  const current = importedConfiguration(rec({ place, cluster: withEncryptedSource(cluster) }), recompiled(cluster))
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
