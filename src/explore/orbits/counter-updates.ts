import { type RingOrder, renamedOrder } from '../state/views/order-text.ts'
import { packed } from '../tables/packing.ts'
import {
  type CounterState,
  canonicalOrder,
  encode,
  type Group,
  inheritOrder,
  mergeGroups,
  permuted,
  sameLabel,
} from './counter-state.ts'
import type { RingOutcome } from './ring-search.ts'
import { splitOff } from './ring-state.ts'
import { anywhere, type Split } from './splits.ts'
import type { LocalStep } from './template.ts'
import type { Templates } from './templates.ts'

/** A record of what happened in one ring during an action, from which a counterexample is replayed. */
export interface RingEvent {
  /**
   * `formed`: the members installed the view, and all messages were delivered. `opened`: they only installed it.
   * `delivered`: the messages of an open ring, or of one member's step, were delivered. `interrupted`: the ring ended
   * early, and its members continue in `components`.
   */
  readonly kind: 'formed' | 'opened' | 'delivered' | 'interrupted'
  readonly members: readonly number[]
  readonly order: RingOrder
  /** The members of an opened ring that have not installed the view. */
  readonly absent?: readonly number[]
  readonly components?: readonly (readonly number[])[]
}

/** Renames the nodes of an event. */
export function renamedEvent(
  { kind, members, order, absent, components }: RingEvent,
  to: (node: number) => number,
): RingEvent {
  const renamed = (nodes: readonly number[]) => nodes.map(to).sort((a, b) => a - b)
  return {
    kind,
    members: renamed(members),
    order: renamedOrder(order, to),
    ...(absent && { absent: renamed(absent) }),
    ...(components && { components: components.map(renamed) }),
  }
}

/** A successor state under construction, with the ring events so far. */
export interface Draft {
  readonly counters: CounterState
  readonly monitors: number
  readonly events: readonly RingEvent[]
  /** The remaining amount of each budget. */
  readonly budgets: readonly number[]
  readonly breach?: string
}

export function blocksByNode({ groups }: CounterState): number[] {
  const blocks: number[] = []
  for (const { nodes, block } of groups) for (const node of nodes) blocks[node] = block
  return blocks
}

/** Splits the first node of group `g` off into a group of its own, whose index is `at`. */
export function isolateNode(counters: CounterState, g: number): { counters: CounterState; node: number; at: number } {
  return { node: (counters.groups[g] as Group).nodes[0] as number, ...splitGroup(counters, g, 1) }
}

/** Splits the first `count` nodes of group `g` off into a group of their own, whose index is `at`. */
export function splitGroup(counters: CounterState, g: number, count: number): { counters: CounterState; at: number } {
  if ((counters.groups[g] as Group).nodes.length === count) return { counters, at: g }
  const split = splitOff(counters.groups, counters.relation, g, count)
  const from = split.groups.map((_, i) => (i < counters.groups.length ? i : g))
  return { counters: { ...split, idOrder: inheritOrder(counters.idOrder, from) }, at: counters.groups.length }
}

export function groupOf({ groups }: CounterState, node: number): number {
  return groups.findIndex(group => group.nodes.includes(node))
}

/** Applies a local step that names no peer to all nodes of the group at index `at`. */
export function afterStep(
  { groups, relation, idOrder }: CounterState,
  at: number,
  { next, unnamed }: LocalStep,
): CounterState {
  const group = groups[at] as Group
  const row = (relation[at] as readonly number[]).map(b => (b < 0 ? b : (unnamed[b] as number)))
  return { groups: groups.with(at, { ...group, template: next }), relation: relation.with(at, row), idOrder }
}

/** Replaces the ring status of each group. */
export function withStatuses(
  { groups, relation, idOrder }: CounterState,
  status: (group: Group, at: number) => number,
): CounterState {
  return { groups: groups.map((one, i) => ({ ...one, status: status(one, i) })), relation, idOrder }
}

/** Abstracts every group as between rings; see `Templates.betweenRings`. */
export function betweenRings(templates: Templates, counters: CounterState): CounterState {
  const groups = [...counters.groups]
  const relation = [...counters.relation]
  for (const [g, group] of counters.groups.entries()) {
    const { next, to } = templates.betweenRings(group.template)
    if (next === group.template) continue
    groups[g] = { ...group, template: next }
    relation[g] = (relation[g] as readonly number[]).map(b => (b < 0 ? b : (to[b] as number)))
  }
  return { groups, relation, idOrder: counters.idOrder }
}

/** Keeps the first of each set of drafts that are equal up to symmetry and ring events. */
export function distinctDrafts(drafts: readonly Draft[]): readonly Draft[] {
  if (drafts.length < 2) return drafts
  const found = new Map<string, Draft>()
  for (const draft of drafts) {
    const { groups, relation, idOrder } = draft.counters
    const merged = mergeGroups(groups, relation, sameLabel, idOrder)
    const stateKey = packed([draft.monitors, ...draft.budgets, ...encode(permuted(merged, canonicalOrder(merged)))])
    const key = `${stateKey} ${draft.breach}`
    if (!found.has(key)) found.set(key, draft)
  }
  return [...found.values()]
}

/** Moves the group at index `at` to another block. */
export function inBlock({ groups, relation, idOrder }: CounterState, at: number, block: number): CounterState {
  return { groups: groups.with(at, { ...(groups[at] as Group), block }), relation, idOrder }
}

/**
 * Restricts a state to the groups in `members`, and drops the id order. The groups are sorted canonically, so that
 * equal rings share a cache entry. `indices` gives their indices in the original state, and `blockOf` their new blocks.
 */
export function restrictTo(
  { groups, relation }: CounterState,
  members: readonly number[],
  blockOf: (group: number) => number = () => 0,
): { counters: CounterState; indices: readonly number[] } {
  const inner = members.map(i => members.map(j => (relation[i] as readonly number[])[j] as number))
  const selected = members.map(i => {
    const { template, status, nodes } = groups[i] as Group
    return { template, block: blockOf(i), status, nodes }
  })
  const order = canonicalOrder({ groups: selected, relation: inner })
  const indices = order.map(i => members[i] as number)
  return {
    indices,
    counters: {
      groups: order.map(i => selected[i] as Group),
      relation: indices.map(i => indices.map(j => (relation[i] as readonly number[])[j] as number)),
    },
  }
}

/**
 * Replaces the groups at the indices `ring` by the groups of an outcome, and records the event. Nodes outside the ring
 * have taken no step, so they keep their buckets for the members. `RingGroup.outsiders` gives the members' new buckets for them.
 */
export function applyOutcome(
  { counters, events, budgets }: Draft,
  ring: readonly number[],
  outcome: RingOutcome,
  event: Pick<RingEvent, 'kind' | 'absent' | 'components'>,
): Draft {
  const ringNodes = ring.flatMap(i => (counters.groups[i] as Group).nodes)
  const order = renamedOrder(outcome.order, position => ringNodes[position] as number)
  const common = { monitors: outcome.monitors, events: [...events, { ...event, members: ringNodes, order }], budgets }
  if (outcome.breach !== undefined) return { ...common, counters, breach: outcome.breach }
  const others: number[] = []
  for (let i = 0; i < counters.groups.length; i++) if (!ring.includes(i)) others.push(i)
  const from = outcome.groups.map(group => ring[group.block] as number)
  const groups = [
    ...others.map(i => counters.groups[i] as Group),
    ...outcome.groups.map(({ template, nodes, status }, p) => ({
      template,
      block: (counters.groups[from[p] as number] as Group).block,
      status,
      nodes: nodes.map(position => ringNodes[position] as number),
    })),
  ]
  const relation: number[][] = []
  for (const i of others) {
    const row = counters.relation[i] as readonly number[]
    const nextRow: number[] = []
    for (const j of others) nextRow.push(row[j] as number)
    for (const j of from) nextRow.push(row[j] as number)
    relation.push(nextRow)
  }
  for (const [p, { outsiders }] of outcome.groups.entries()) {
    const row = counters.relation[from[p] as number] as readonly number[]
    const nextRow: number[] = []
    for (const j of others) nextRow.push(outsiders[row[j] as number] as number)
    for (const bucket of outcome.relation[p] as readonly number[]) nextRow.push(bucket)
    relation.push(nextRow)
  }
  const idOrder = inheritOrder(counters.idOrder, [...others, ...from])
  return { ...common, counters: { groups, relation, idOrder } }
}

/** Applies a split to a state. If it repartitions all nodes, those that are down are placed `anywhere`. */
export function applySplit(
  templates: Templates,
  counters: CounterState,
  { counts, stay, leave, divides, witnesses }: Split,
): CounterState {
  const groups: Group[] = []
  /** Maps each new group to its original. The leaving part of a divided group is appended after all others. */
  const from: number[] = []
  const leaving: Group[] = []
  const leavingFrom: number[] = []
  for (const [g, group] of counters.groups.entries()) {
    const { nodes, block, template } = group
    const count = counts[g] as number
    const free = block === anywhere || (divides === undefined && !templates.at(template).up)
    const isDivided = count > 0 && count < nodes.length
    const to = free ? anywhere : count === nodes.length ? leave : stay(block)
    groups.push({ ...group, block: to, ...(isDivided && { nodes: nodes.slice(count) }) })
    from.push(g)
    if (!isDivided) continue
    leaving.push({ ...group, block: leave, nodes: nodes.slice(0, count) })
    leavingFrom.push(g)
  }
  groups.push(...leaving)
  from.push(...leavingFrom)
  const relation = from.map((a, i) => {
    const row = counters.relation[a] as readonly number[]
    return from.map((b, j) => (i === j && (groups[i] as Group).nodes.length < 2 ? -1 : (row[b] as number)))
  })
  let result: CounterState = { groups, relation, idOrder: inheritOrder(counters.idOrder, from) }
  for (const { group, block } of witnesses) {
    const isolated = isolateNode(result, group)
    result = inBlock(isolated.counters, isolated.at, block)
  }
  return result
}
