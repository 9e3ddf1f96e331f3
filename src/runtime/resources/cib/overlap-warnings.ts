import type { Cluster } from '../../../../gen/cluster/messages.ts'
import { dependencies } from '../../../../gen/cluster/ticket-loss.ts'
import { optionsOf } from '../../../../gen/policy/unpack/options.ts'
import { stopTimes } from '../../../policy/stop-time/stop-time.ts'
import { configurationOf } from '../configuration.ts'

/** Names the new settings with which a site may keep a resource after it has lost the ticket. No wait of the other sites covers those. */
export function overlapWarnings(before: Cluster, after: Cluster): string[] {
  const found = overlapsIn(after)
  const known = found.length > 0 ? overlapsIn(before) : []
  return found.filter(one => !known.includes(one))
}

/** A cluster without any fencing has its own warnings. */
function overlapsIn(cluster: Cluster): string[] {
  const { cib } = cluster
  const configuration = dependencies(cib).size > 0 && configurationOf(cluster)
  if (!configuration) return []
  const { fencing, devices } = optionsOf(cib)
  return [...stopTimes({ ...configuration, cib }, { ringMs: 0, isPacemaker: false })].flatMap(([ticket, time]) => [
    ...time.frozen.map(
      name => `${name} can run at two sites: loss-policy=freeze keeps it active without the ticket ${ticket}`,
    ),
    ...(fencing && devices ? time.unfenced : []).map(
      name =>
        `${name} can run at two sites: if its stop fails after the loss of the ticket ${ticket}, its node is not fenced`,
    ),
  ])
}
