import type { Cluster } from '../../../../gen/cluster/messages.ts'
import { awaitWithTimeout } from '../../host/clock.ts'
import type { ResourceContext } from '../context.ts'
import { readingMetadata } from '../fencing/fencing.ts'
import { unassignedDevices, unassignedText } from '../fencing/topology.ts'

export interface UnassignedNotes {
  /** Brings the notes up to date. It does not wait for an agent that hangs. */
  readonly review: () => Promise<unknown>
  readonly notes: () => string[]
}

const patienceMs = 1000

/** The status's notes on the devices of a stored or a first CIB that a change could not have added, and that fence no node. */
export function unassignedNotes({ cluster, executor, system }: ResourceContext): UnassignedNotes {
  const abilitiesOf = readingMetadata(executor)
  let notes: string[] = []
  let latest: { readonly cluster: Cluster; readonly reviewed: Promise<void> } | undefined

  async function find(now: Cluster): Promise<void> {
    const found = await unassignedDevices(now, abilitiesOf)
    if (latest?.cluster === now) notes = found.map(one => `${unassignedText(one)}. Until then it is not used`)
  }

  function review(): Promise<unknown> {
    const now = cluster()
    if (now.source !== latest?.cluster.source || now.hosts.size !== latest.cluster.hosts.size)
      latest = { cluster: now, reviewed: awaitWithTimeout(system.clock, patienceMs, find(now)) }
    return latest.reviewed
  }
  return { review, notes: () => notes }
}
