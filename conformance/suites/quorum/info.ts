import type { NodeId } from '../../../src/core/machine.ts'
import type { Node, NodeState } from '../../../src/core/stack.ts'
import type { SortedMap, SortedSet } from '../../../src/core/value.ts'
import { flagsOf, quorumInfo } from '../../../src/runtime/groups/quorum-info.ts'
import { shownNode } from './read-log.ts'
import type { ObservedQuorum } from './scenario.ts'

interface Votequorum {
  readonly current: SortedSet<NodeId>
  readonly known: Standings
  /** Nodes that left uncleanly; corosync keeps them in one list with the others. */
  readonly departed: Standings
}
type Standings = SortedMap<NodeId, { readonly votes: number; readonly expected: number; readonly member: boolean }>

/** Returns the status that `corosync-quorumtool -s` would show on a node whose lowest machine is votequorum. */
export function observeQuorum(node: Node, state: NodeState): ObservedQuorum {
  const info = quorumInfo(node, state)
  if (!info) throw new Error('votequorum tells nothing of itself')
  return {
    members: votequorumOf(state).current.items,
    quorate: info.quorate,
    expected: info.expected,
    highest: info.highestExpected,
    total: info.total,
    quorum: info.quorum,
    flags: flagsOf(info).join(' '),
  }
}

/** Returns votequorum's table of nodes, with the membership, votes and expected votes of each. */
export function counted(state: NodeState): ReadonlyMap<NodeId, string> {
  const { known, departed } = votequorumOf(state)
  const all = [...known, ...departed].sort(([a], [b]) => a - b)
  return new Map(all.map(([id, { member, votes, expected }]) => [id, shownNode(member, votes, expected)] as const))
}

function votequorumOf(state: NodeState): Votequorum {
  return state[0] as unknown as Votequorum
}
