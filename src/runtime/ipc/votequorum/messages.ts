import type { NodeState } from '../../../../gen/votequorum/messages.ts'
import type { NodeId } from '../../../core/machine.ts'
import type { RingId } from '../../../formats/totem/bytes.ts'
import type { QuorumInfo } from '../../groups/quorum-info.ts'
import { message } from '../wire.ts'

/** Encodes an event with the context that the client passed to trackstart. */
export type Notification = (context: bigint) => Buffer

const states: Readonly<Record<NodeState, number>> = { Member: 1, Dead: 2, Departing: 3 }
const deviceFlags = ['DeviceRegistered', 'DeviceAlive', 'DeviceCastsVote', 'DeviceMasterWins']
const infoSize = 320

export function infoResponse(node: NodeId, info: QuorumInfo | undefined): Buffer {
  if (!info) return message(1, 'NotExist', infoSize)
  const flags = [
    ...[info.twoNode, info.quorate, info.waitForAll, info.lastManStanding, info.autoTieBreaker, info.allowDownscale],
    ...deviceFlags.map(flag => info.flags.has(flag)),
  ].reduce((bits, on, bit) => bits | (Number(on) << bit), 0)
  const votes = [info.votes, info.expected, info.highestExpected, info.total, info.quorum].map(saturated)
  return message(1, 'Ok', infoSize, {
    24: [node, states[info.state], ...votes, flags, saturated(info.deviceVotes)],
    60: (info.deviceName ?? '').slice(0, 254),
  })
}

/** A registered device comes last, as node 0 in state 0. */
export function quorumNotification(
  quorate: boolean,
  nodes: Iterable<readonly [NodeId, NodeState]>,
  device: boolean,
): Notification {
  const pairs = [...[...nodes].flatMap(([node, state]) => [node, states[state]]), ...(device ? [0, 0] : [])]
  return context =>
    message(3, 'Ok', 48 + 4 * pairs.length, { 24: quorate, 32: context, 40: pairs.length / 2, 48: pairs })
}

export function expectedNotification(votes: number): Notification {
  return context => message(4, 'Ok', 40, { 24: context, 32: saturated(votes) })
}

export function nodeListNotification({ rep, seq }: RingId, members: readonly NodeId[]): Notification {
  const fields = { 32: rep, 40: BigInt(seq), 48: members.length, 56: members }
  return context => message(5, 'Ok', 56 + 4 * members.length, { 24: context, ...fields })
}

/** A sum of votes can exceed 32 bits. */
function saturated(votes: number): number {
  return Math.min(votes, 0xffff_ffff)
}
