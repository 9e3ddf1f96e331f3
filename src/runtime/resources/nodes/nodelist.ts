import type { ControllerState } from '../../../../gen/cluster/controller.ts'
import { reconciled, withFreeNames, withKept } from '../../../../gen/cluster/identity.ts'
import { mappingOf, ringNodesOf, withMapping } from '../../../../gen/cluster/messages.ts'
import type { AmendNodes, Deferred, Listing, Obstacle } from '../../../../gen/cluster/nodelist.ts'
import { rosterOf } from '../../../../gen/cluster/roster.ts'
import { tags } from '../../../../gen/tags.ts'
import type { Named, NodeId } from '../../../core/machine.ts'
import { mapOf, rec, type SortedMap, setOf } from '../../../core/value.ts'
import type { CorosyncConf } from '../../../formats/corosync-conf.ts'
import type { MachineConfig } from '../../control/configure.ts'
import type { Listener } from '../../groups/listeners.ts'
import { clusterOf, type Member, nameIn } from '../cluster.ts'
import { type NodeNames, namesOf } from './node-names.ts'

/** The part of a corosync.conf that the machine `Nodelist` uses. */
export function listingOf({ dynamic, totem, nodes }: CorosyncConf): Listing {
  return rec({
    dynamic: dynamic === true,
    version: totem.configVersion ?? 0,
    ids: setOf(nodes.map(node => node.id)),
  }) as Listing
}

export function nodelistConfig(conf: CorosyncConf, { id, name }: Member): MachineConfig {
  const { cluster } = clusterOf('<cib><configuration/></cib>', 'CIB', [{ id, name }])
  return { listing: listingOf(conf), entry: cluster?.cib.nodes.items[0] ?? null }
}

interface Naming {
  readonly agreed?: NodeNames | undefined
  /** They apply where the ring has not agreed on names. */
  readonly keptNames?: SortedMap<NodeId, string> | undefined
  readonly partial?: boolean
}

/**
 * The ring nodes for a new CIB, under their `agreed` names. The current nodes are kept while they are listed or may still run resources,
 * and by any `partial` edit. Such an edit adds no node: one that is marked `unseen` is added only when it joins.
 */
export function membersFor(
  listed: readonly Member[],
  { replica: { cluster }, members }: ControllerState,
  { agreed, keptNames, partial }: Naming = {},
): readonly Member[] {
  const dynamic = listed.some(one => one.unseen)
  const { gone, active } = rosterOf(cluster.cib, cluster.hosts, members, true)
  const names = withFreeNames(agreed ?? mapOf([]), withKept(namesOf(listed), keptNames ?? mapOf([])))
  const right = withMapping(cluster, reconciled(mappingOf(cluster), names, setOf([])))
  const isKept = (id: NodeId): boolean => partial || names.has(id) || active.has(id) || (dynamic && !gone.has(id))
  const kept = ringNodesOf(right)
    .items.filter(isKept)
    .map((id): Member => {
      const name = nameIn(right, id)
      return { id, name, ...(names.get(id)?.unnamed && names.get(id)?.name === name && { unnamed: true }) }
    })
  const others = listed.filter(({ id, name }) => !right.hosts.has(id) && names.get(id)?.name === name)
  return [...kept, ...others.map(one => (partial ? { ...one, unseen: true as const } : one))]
}

const obstacles: Readonly<Record<Obstacle, string>> = {
  Mismatch: 'is in the nodelist of some members only: give all the same corosync.conf, and reload it',
  Unlisted: 'has joined and is not in the nodelist: it runs no resources',
  NameTaken: 'has the name of another node of the CIB: it runs no resources until that one is removed',
  StillOnline: 'is delisted and still online: it leaves the CIB when it has stopped',
  Unclean: 'is delisted and may still run resources: it leaves the CIB when it is fenced',
  NotDynamic: 'has no `dynamic: 1` in its nodelist: no node is added or removed until all members have it',
}

export function obstacleText(node: NodeId, obstacle: Obstacle): string {
  return `Node ${node} ${obstacles[obstacle]}`
}

/** Logs the changes that the machine `Nodelist` makes or defers. */
export function nodelistLog(log: (text: string) => void): Listener {
  const signalHandlers: Readonly<Record<string, (signal: Named) => void>> = {
    [tags.AmendNodes]: signal => {
      const { added, removed } = signal as AmendNodes
      for (const id of removed) log(`Node ${id} is removed from the CIB`)
      for (const [id, { name }] of added) log(`Node ${id} is added to the CIB as ${name}`)
    },
    Deferred: signal => log(obstacleText((signal as Deferred).node, (signal as Deferred).obstacle)),
  }
  return { handlerFor: kind => signalHandlers[kind] }
}
