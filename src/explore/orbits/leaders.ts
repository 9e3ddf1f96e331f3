import { type CounterState, type Group, type IdOrder, isBefore } from './counter-state.ts'
import { isolateNode } from './counter-updates.ts'
import type { Templates } from './templates.ts'

/** A state in which the leader of a ring is decided. */
interface LeaderChoice {
  readonly counters: CounterState
  /** Maps each group to the group of the original state that it is all or part of. */
  readonly from: readonly number[]
  /** The indices of the ring's groups in the new state. */
  readonly members: readonly number[]
}

/**
 * Yields one state for each group of a ring that can contain the leader, which is each group that no other member
 * precedes. The leader is split off, and the id order records that it precedes the other members.
 *
 * This decides the order of ids lazily. It is sound because all nodes are symmetric: the choices cover every total
 * order that extends the constraints so far, and any total order that extends the final constraints gives a concrete
 * run.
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

/** Adds to the id order that the leader precedes the other members of the ring, and closes it transitively. */
function orderWithLeader(counters: CounterState, leader: number, ring: readonly number[]): IdOrder {
  const all = [...counters.groups.keys()]
  const upToLeader = all.map(i => i === leader || isBefore(counters, i, leader))
  const afterLeader = all.map(
    i => i !== leader && ring.some(m => m !== leader && (m === i || isBefore(counters, m, i))),
  )
  return all.map(i => all.map(j => isBefore(counters, j, i) || ((afterLeader[i] && upToLeader[j]) ?? false)))
}

/** Records the leader in the template of each member, where it gets a bucket of its own. */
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
