import { ringNodesOf } from '../../../../gen/cluster/messages.ts'
import { unsafeStep } from '../../../../gen/cluster/nodelist.ts'
import type { NodeId } from '../../../core/machine.ts'
import type { Node, NodeState } from '../../../core/stack.ts'
import { setOf } from '../../../core/value.ts'
import { machineState } from '../machines.ts'

/** The ring nodes of the CIB, which a listed node enters when it first joins. It is `undefined` if the node runs no resources. */
export function joinedNodes(node: Node, state: NodeState): readonly NodeId[] | undefined {
  const controller = machineState(node, state, 'Controller')
  return controller && ringNodesOf(controller.replica.cluster).items
}

/** The reason why a running node with resources cannot go from one nodelist to the other, if there is one. */
export function whyNotOneStep(
  before: readonly NodeId[],
  now: readonly NodeId[],
  joined: readonly NodeId[],
): string | undefined {
  const unsafe = unsafeStep(setOf(before), setOf(now), setOf(joined))
  if (!unsafe) return undefined
  const risk = 'the nodes could then form a quorum that lacks the latest CIB'
  if (unsafe.kind === 'Unjoined')
    return `node ${unsafe.nodes.items.join(', ')} was added and has not joined yet; start or remove it before you remove another, because ${risk}`
  const changes = [
    ...now.filter(id => !before.includes(id)).map(id => `adds node ${id}`),
    ...before.filter(id => !now.includes(id)).map(id => `removes node ${id}`),
  ]
  return `the nodelist ${changes.join(' and ')} at once; reload all nodes after each single change, because ${risk}`
}
