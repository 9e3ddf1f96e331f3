import { type Cluster, satellitesOf } from '../../../../gen/cluster/messages.ts'
import { removedWhileBusy, unlistedWhileNeeded } from '../../../../gen/cluster/remote-removal.ts'
import type { NodeId } from '../../../core/machine.ts'
import type { Node, NodeState } from '../../../core/stack.ts'
import { setOf } from '../../../core/value.ts'
import { type Member, nameIn } from '../cluster.ts'
import { machineState } from '../machines.ts'
import { abridgedList } from './dispatch.ts'

/** The satellites to which this node's configuration gives a name. */
export function namedSatellites(node: Node, state: NodeState): readonly Member[] {
  const replicator = machineState(node, state, 'Replicator')
  return [...(replicator?.description?.file.names ?? [])].flatMap(([id, { name, satellite }]) =>
    satellite ? { id, name, ...(replicator?.keptNames.has(id) && { unnamed: true }) } : [],
  )
}

/** The satellites that this node is configured with. */
export function listedSatellites(node: Node, state: NodeState): (id: NodeId) => boolean {
  const known = machineState(node, state, 'Parent')?.known
  return id => known?.has(id) === true
}

export function whyNotRemoved(before: Cluster, after: Cluster): string | undefined {
  const busy = removedWhileBusy(before, after).items
  if (busy.length === 0) return undefined
  const names = abridgedList(busy.map(id => nameIn(before, id)))
  return `${names} may still run resources: a satellite can leave the CIB when it has been stopped or fenced`
}

/** A file that lists satellites. */
interface Listed {
  readonly file: string
  readonly satellites: ReadonlyMap<NodeId, unknown>
}

export function whyNotUnlisted(node: Node, state: NodeState, next?: Listed, inForce?: Listed): string | undefined {
  const cluster = machineState(node, state, 'Controller')?.replica.cluster
  if (!cluster || !next || !inForce) return undefined
  const needed = unlistedWhileNeeded(
    cluster,
    setOf([...inForce.satellites.keys()]),
    setOf([...next.satellites.keys()]),
  ).items
  if (needed.length === 0) return undefined
  const names = abridgedList(needed.map(id => nameIn(cluster, id)))
  return `the CIB still has ${names}: stop or fence a satellite, delete it from the CIB, and only then from ${next.file}`
}

/** The satellites that are in their grace period. */
export function awaitedSatellites(node: Node, state: NodeState): readonly NodeId[] {
  return machineState(node, state, 'RemoteNodes')?.timed.size
    ? (machineState(node, state, 'RemoteNodes')?.awaited.items ?? [])
    : []
}

export function satelliteNotes(node: Node, state: NodeState, cluster: Cluster): readonly string[] {
  const remote = machineState(node, state, 'RemoteNodes')
  if (!remote || satellitesOf(cluster).size === 0) return []
  const names = (ids: readonly NodeId[]) => abridgedList(ids.map(id => nameIn(cluster, id)))
  const awaited = awaitedSatellites(node, state)
  const older = remote.peers.items.filter(id => !remote.capable.has(id))
  const known = machineState(node, state, 'Parent')?.known
  const attached = awaited.filter(id => known?.get(id)?.whose.kind === 'Held')
  const hint = attached.length > 0 ? `. Attached, but perhaps without --resources: ${names(attached)}` : ''
  const held =
    remote.excused.size === awaited.length
      ? 'Resources that may run on these satellites, or are tied to such, wait until they'
      : 'Nothing changes until these satellites'
  return [
    ...(awaited.length > 0
      ? [`${held} have reported, or ${remote.grace / 1000} s have passed: ${names(awaited)}${hint}`]
      : []),
    ...(older.length > 0 && remote.capable.size > 0
      ? [
          `Nothing changes until ${names(older)} has answered: satellites in the CIB need this release on every ring node`,
        ]
      : []),
  ]
}
