// Written by `npm run gen` from spec/survival/quorum.mu. Do not edit.

import { alter, first, has, pairs, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf } from '../../src/core/value.ts'

/**
 * Quorum in `muster check CIB.xml`: the result of votequorum once a membership has settled. All nodes have been members before the
 * first fault, so wait_for_all has no effect.
 */

const file = 'spec/survival/quorum.mu'
const { div, int, sum } = partialOps(file)

/**
 * The quorum settings of a cluster. `votes` has those of each node, and `device` those that the quorum device gives to this partition.
 * `tieBreakers` lists the nodes in the order of auto_tie_breaker_node, and `decider` is the first of them in the last majority.
 */
export type Voting = Rec & {
  readonly votes: SortedMap<number, number>
  readonly device: number
  readonly deviceVotesForAll: boolean
  readonly expected: number
  readonly twoNode: boolean
  readonly lastManStanding: boolean
  readonly tieBreakers: List<number>
  readonly decider: number | null
}

export const VotingShape: RecordShape = {
  kind: 'record',
  name: 'Voting',
  tag: false,
  fields: [
    { name: 'votes', shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'int' } } },
    { name: 'device', shape: { kind: 'int' } },
    { name: 'deviceVotesForAll', shape: { kind: 'bool' } },
    { name: 'expected', shape: { kind: 'int' } },
    { name: 'twoNode', shape: { kind: 'bool' } },
    { name: 'lastManStanding', shape: { kind: 'bool' } },
    { name: 'tieBreakers', shape: { kind: 'list', of: { kind: 'int' } } },
    { name: 'decider', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

const Voting$ = maker<Voting>(
  'votes',
  'device',
  'deviceVotesForAll',
  'expected',
  'twoNode',
  'lastManStanding',
  'tieBreakers',
  'decider',
)

/** The settings that pcs and crmsh write by default: one vote for each node, and two_node for a pair. */
export function defaultVoting(hosts: SortedSet<number>): Voting {
  return Voting$({
    votes: mapOf<number, number>(hosts.items.map(h => [h, 1] as const)),
    device: 0,
    deviceVotesForAll: false,
    expected: size(hosts),
    twoNode: size(hosts) === 2,
    lastManStanding: false,
    tieBreakers: List.of<number>(),
    decider: null,
  })
}

export function votesAmong(voting: Voting, up: SortedSet<number>): number {
  return int(
    sum(pairs(voting.votes).filter(([h, v]) => has(up, h)).map(([h, v]) => v), '30:52') + voting.device,
    '30:52',
  )
}

export function hasMajority(voting: Voting, up: SortedSet<number>): boolean {
  return int(2 * votesAmong(voting, up), '33:3') > voting.expected ||
    voting.twoNode && size(up) <= 2 && size(voting.tieBreakers) === 0
}

export function isQuorate(voting: Voting, up: SortedSet<number>): boolean {
  return hasMajority(voting, up) ||
    votesAmong(voting, up) === div(voting.expected, 2, '36:56') && has(up, voting.decider ?? -1)
}

/** The settings after these nodes have been the members for longer than last_man_standing_window. */
export function settleVoting(voting: Voting, up: SortedSet<number>): Voting {
  let voting2: Voting = voting
  const total = votesAmong(voting2, up)
  voting2 = alter(voting2, {
    expected: voting2.lastManStanding && isQuorate(voting2, up) ? total : Math.max(voting2.expected, total),
  })
  if (hasMajority(voting2, up)) {
    voting2 = alter(voting2, { decider: first(new List<number>(voting2.tieBreakers.items.filter(h => has(up, h)))) })
  }
  return voting2
}

/** The settings as a node sees them that is cut off. The quorum device votes for the other side. */
export function cutOff(voting: Voting): Voting {
  return voting.deviceVotesForAll ? voting : alter(voting, { device: 0 })
}
