import { type CounterState, type Group, type IdOrder, isBefore } from './counter-state.ts'
import { isolateNode } from './counter-updates.ts'
import type { Templates } from './templates.ts'

/** A crowd in which it is known who of a ring comes first in the order of ids. */
export interface LeaderChoice {
  readonly counters: CounterState
  /** By group, the one of the crowd before that it is a part of. */
  readonly from: readonly number[]
  /** The groups of the ring. */
  readonly members: readonly number[]
}

/**
 * Everybody who may come first among the members of a ring, as far as is known, one of those that nothing tells apart; that
 * the others of the ring, and whoever comes after one of them, come after it is known from then on. So an order of all nodes
 * is decided only as far as somebody has asked for it: in the end any order of ids that goes with all answers will do.
 */
export function* leaderChoices(
  templates: Templates,
  counters: CounterState,
  members: readonly number[],
): Generator<LeaderChoice> {
  for (const g of members) {
    if (members.some(h => isBefore(counters, h, g))) continue
    const { counters: divided, at: leader } = isolateNode(counters, g)
    const ring = leader === g ? members : [...members, leader]
    const from = divided.groups.map((_, i) => (i === leader ? g : i))
    const idOrder = orderWithLeader(divided, leader, ring)
    yield { counters: markLeader(templates, { ...divided, idOrder }, leader, ring), from, members: ring }
  }
}

/** All that is known when this one is known to come first in a ring. */
function orderWithLeader(counters: CounterState, leader: number, ring: readonly number[]): IdOrder {
  const all = [...counters.groups.keys()]
  const upToLeader = all.map(i => i === leader || isBefore(counters, i, leader))
  const afterLeader = all.map(i =>
    i !== leader && ring.some(m => m !== leader && (m === i || isBefore(counters, m, i))),
  )
  return all.map(i => all.map(j => isBefore(counters, j, i) || ((afterLeader[i] && upToLeader[j]) ?? false)))
}

function markLeader(
  templates: Templates,
  counters: CounterState,
  leader: number,
  ring: readonly number[],
): CounterState {
  const groups = [...counters.groups]
  const relation = [...counters.relation]
  for (const i of ring) {
    const group = groups[i] as Group
    const row = relation[i] as readonly number[]
    const { next, unnamed, named } = templates.withLeader(group.template, i === leader ? 0 : (row[leader] as number))
    groups[i] = { ...group, template: next }
    relation[i] = row.map((b, j) => (b < 0 ? b : ((j === leader && i !== leader ? named : unnamed)[b] as number)))
  }
  return { ...counters, groups, relation }
}
