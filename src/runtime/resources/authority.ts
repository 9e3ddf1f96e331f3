/* Reports the decisions of `spec/cluster/authority.mu` to the operator. */
import { type Authority, authorityOf, ignoresQuorum, unattendedRivals } from '../../../gen/cluster/authority.ts'
import { type Cluster, ringNodesOf } from '../../../gen/cluster/messages.ts'
import type { NodeId } from '../../core/machine.ts'
import { shellWord } from '../../core/shell.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import { type SortedSet, setOf } from '../../core/value.ts'
import type { Listener } from '../groups/listeners.ts'
import type { Log } from '../host/log.ts'
import { nameIn } from './cluster.ts'
import { machineState } from './machines.ts'
import { abridgedList } from './remote/dispatch.ts'

/** The partition's CIB and authority, which are unknown while a ring synchronises. */
function standing(node: Node, state: NodeState): { cluster: Cluster; authority: Authority } | undefined {
  const replicator = machineState(node, state, 'Replicator')
  const cluster = replicator?.loaded.at(0)?.cluster
  if (!cluster || replicator?.phase !== 'Accepting') return undefined
  const { hasQuorum, ringVerdict } = replicator
  return {
    cluster,
    authority: authorityOf(hasQuorum, ignoresQuorum(cluster.cib), ringVerdict, ringVerdict.absentHeirs),
  }
}

/** The expected votes with which the present members have quorum. */
export function presentVotes(node: Node, state: NodeState): number {
  return machineState(node, state, 'Replicator')?.ringVotes?.total ?? 1
}

/** Why a partition that has quorum, or ignores it, does nothing. */
export function outdatedNotes(node: Node, state: NodeState): string[] {
  const now = standing(node, state)
  if (now?.authority.kind !== 'MayLackChanges') return []
  const members = machineState(node, state, 'Replicator')?.replicas
  const absent = ringNodesOf(now.cluster).items.filter(id => !members?.has(id))
  const names = abridgedList(absent.map(id => nameIn(now.cluster, id))) || 'the absent nodes'
  return [
    `This partition waits for ${names}, which may have a newer CIB. Until then it acts as one without quorum. ` +
      `If you have made sure that the absent nodes are off, and accept the loss of their changes: ` +
      `muster quorum expected ${presentVotes(node, state)}`,
  ]
}

export function unattended(node: Node, state: NodeState): SortedSet<NodeId> {
  const now = standing(node, state)
  const beingFenced = setOf(machineState(node, state, 'Controller')?.fencing.keys ?? [])
  return now ? unattendedRivals(now.authority, beingFenced) : setOf([])
}

/** Why the changes of the CIB wait. */
export function rivalNotes(node: Node, state: NodeState): string[] {
  const now = standing(node, state)
  if (now?.authority.kind !== 'HasRivals') return []
  const unfenced = unattended(node, state)
  return now.authority.nodes.items.map(id => {
    const name = nameIn(now.cluster, id)
    const remedy = unfenced.has(id)
      ? `The cluster is not fencing it now, so start it, or run: muster fence reboot ${shellWord(name)}. `
      : ''
    return (
      `Changes of the CIB wait until ${name} has been fenced, because it could have quorum too. ${remedy}` +
      `If you have made sure that it is off: muster fence confirm ${shellWord(name)}`
    )
  })
}

export function authorityLog(node: Node, state: () => NodeState, log: Log): Listener {
  const report = (): void => {
    for (const note of outdatedNotes(node, state())) log('cib', note, 'warning')
  }
  return { handlerFor: kind => (kind === 'Serving' ? report : undefined) }
}
