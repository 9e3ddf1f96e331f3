import type { Cluster } from '../../../gen/cluster/messages.ts'
import type { Listener } from '../groups/listeners.ts'
import type { ResourceContext } from './context.ts'
import { readingMetadata } from './fencing.ts'
import { unassignedDevices, unassignedText } from './topology.ts'

/** Reports the devices of a stored or a first CIB that a change could not have added, and that fence no node. */
export function unassignedNotes({
  cluster,
  executor,
  log,
}: ResourceContext): Listener & { readonly notes: () => string[] } {
  const abilitiesOf = readingMetadata(executor)
  let notes: string[] = []
  let latest: Cluster | undefined

  async function review(): Promise<void> {
    const now = cluster()
    if (now.source === latest?.source && now.hosts === latest.hosts) return
    latest = now
    const found = (await unassignedDevices(now, abilitiesOf)).map(
      one => `${unassignedText(one)}. Until then it is not used`,
    )
    if (latest !== now) return
    for (const note of found.filter(one => !notes.includes(one))) log('fencing', note, 'error')
    notes = found
  }
  return {
    handlerFor: kind => (kind === 'Serving' || kind === 'Reconfigured' ? () => void review() : undefined),
    notes: () => notes,
  }
}
