/* Reports the decisions of `spec/cluster/authority.mu` to the operator. */
import { ignoresQuorum } from '../../../gen/cluster/authority.ts'
import { ringNodesOf } from '../../../gen/cluster/messages.ts'
import type { NodeId } from '../../core/machine.ts'
import { shellWord } from '../../core/shell.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import type { Listener } from '../groups/listeners.ts'
import type { Log } from '../host/log.ts'
import { nameIn } from './cluster.ts'
import { machineState } from './machines.ts'
import { abridgedList } from './remote/dispatch.ts'

/** Why a partition that has quorum, or ignores it, does nothing. */
export function outdatedNotes(node: Node, state: NodeState): string[] {
  const replicator = machineState(node, state, 'Replicator')
  const cluster = replicator?.loaded.at(0)?.cluster
  if (!cluster || replicator?.phase !== 'Accepting' || replicator.ringVerdict.hasNewest) return []
  if (!replicator.hasQuorum && !ignoresQuorum(cluster.cib)) return []
  const absent = ringNodesOf(cluster).items.filter(id => !replicator.replicas.has(id))
  const names = abridgedList(absent.map(id => nameIn(cluster, id))) || 'the absent nodes'
  return [
    `This partition waits for ${names}, which may have a newer CIB. Until then it acts as one without quorum. ` +
      `If you have made sure that the absent nodes are off, and accept the loss of their changes: ` +
      `muster quorum expected ${replicator.ringVotes?.total}`,
  ]
}

function isFencing(node: Node, state: NodeState, id: NodeId): boolean {
  return machineState(node, state, 'Controller')?.fencing.has(id) === true
}

/** Whether the changes of the CIB wait for a fencing that the cluster does not attempt, as in maintenance mode. */
export function awaitsOperator(node: Node, state: NodeState): boolean {
  const verdict = machineState(node, state, 'Replicator')?.ringVerdict
  return verdict?.isContested === true && verdict.absentHeirs.items.some(id => !isFencing(node, state, id))
}

/** Why the changes of the CIB wait. */
export function rivalNotes(node: Node, state: NodeState): string[] {
  const replicator = machineState(node, state, 'Replicator')
  const cluster = replicator?.loaded.at(0)?.cluster
  if (!cluster || !replicator?.writable || !replicator.ringVerdict.isContested) return []
  return replicator.ringVerdict.absentHeirs.items.map(id => {
    const name = nameIn(cluster, id)
    const remedy = isFencing(node, state, id)
      ? ''
      : `The cluster is not fencing it now, so start it, or run: muster fence reboot ${shellWord(name)}. `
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
