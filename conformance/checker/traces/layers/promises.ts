/* The configurations and situations in which a property of a machine is not promised. */
import type { RecordedActivityState } from '../../../../gen/cluster/models/evidence.ts'
import type { EvsState } from '../../../../gen/totem/evs.ts'
import type { VotequorumConfig, VotequorumState } from '../../../../gen/votequorum/votequorum.ts'
import type { NodeId } from '../../../../src/core/machine.ts'
import type { Node } from '../../../../src/core/stack.ts'
import { same } from '../../../../src/core/value.ts'
import { configOf } from '../machine-config.ts'

export interface Situation {
  /** For each running node, the states of its machines. */
  readonly nodes: readonly ((machine: string) => unknown)[]
  readonly monitorState: (monitor: string) => unknown
  /** Whether all recent messages had a recorded send. */
  readonly isOrdered: boolean
}

/** By invariant: the option of a node that gives it up, if there is one. */
export const givenUpBy: Readonly<Record<string, (node: Node) => string | undefined>> = {
  oneQuorate: node => {
    const config = configOf<VotequorumConfig>(node, 'Votequorum')
    if (!config) return undefined
    const total = config.votes.values.reduce((sum, votes) => sum + votes, 0)
    const options = {
      two_node: config.twoNode,
      last_man_standing: config.lastManStanding,
      allow_downscale: config.allowDownscale,
      auto_tie_breaker: config.tieBreaker.kind !== 'Off',
      'a quorum device': config.device !== null,
      'a low expected_votes': (config.expectedVotes ?? total) < total,
    }
    return Object.entries(options).find(([, isSet]) => isSet)?.[0]
  },
}

/** By invariant: why it need not hold in this situation. It is asked only after the invariant has failed. */
export const excuses: Readonly<Record<string, (situation: Situation) => string | undefined>> = {
  oneQuorate: ({ nodes }) => {
    const quorate = nodes.map(of => of('Votequorum') as VotequorumState).filter(one => one.quorate)
    const isAsListed = ({ settings, known }: VotequorumState): boolean => {
      const { votes, twoNode, device } = settings
      const total = votes.values.reduce((sum, one) => sum + one, 0)
      const isKept = [...known].every(([node, one]) => one.votes === votes.get(node) && one.expected >= total)
      return isKept && !twoNode && device === null && same(votes, quorate[0]?.settings.votes)
    }
    return quorate.every(isAsListed) ? undefined : 'the nodes had different or changed votes'
  },
  recoveredFirst: situation => withoutOrder(situation) ?? withoutStoredRing(situation),
  releasedByAll: withoutOrder,
  safeAtAll: withoutOrder,
  runsOnce: ({ monitorState }) =>
    (monitorState('RecordedActivity') as Partial<RecordedActivityState> | undefined)?.isolates
      ? 'a node may have been isolated by fencing'
      : undefined,
}

/** Only the token orders the steps of two members finely enough for these, so one whose message had no recorded send may be ahead. */
function withoutOrder({ isOrdered }: Situation): string | undefined {
  return isOrdered ? undefined : 'messages came from a part of the run that has no trace'
}

/** A node that has lost its state folder is still a member of the others' ring, but numbers its rings from 0 again. */
function withoutStoredRing({ nodes }: Situation): string | undefined {
  const all = nodes.map(of => of('Evs') as EvsState)
  const isNew = ({ members }: EvsState): boolean => members.size <= 1
  return all.some(isNew) ? 'a node had started alone, and may have lost its stored ring' : undefined
}

/** Whether a node's configuration has what the properties of this machine are about. */
export function uses(node: Node, machine: string): boolean {
  const config = configOf<{ enabled?: boolean; sites?: { has: (node: NodeId) => boolean } }>(node, machine)
  if (machine === 'ViewFilter') return config?.enabled === true
  if (machine === 'Ticket') return config?.sites?.has(node.self) === true
  return config !== undefined
}

/** The nodes that have this machine, as far as the configuration of one node shows. */
export function peersWith(node: Node, machine: string): readonly NodeId[] {
  const field = <T>(of: string, name: string): T | undefined => configOf<Record<string, T>>(node, of)?.[name]
  if (machine === 'Ticket') return [...(field<Iterable<NodeId>>('Ticket', 'sites') ?? [])]
  if (machine === 'Satellite') return field<{ keys: readonly NodeId[] }>('Parent', 'satellites')?.keys ?? []
  return [...(field<Iterable<NodeId>>('Evs', 'peers') ?? [])]
}
