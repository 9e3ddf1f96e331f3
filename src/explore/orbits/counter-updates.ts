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

/** What happened in a ring. */
export interface RingEvent {
  /**
   * `formed`: the members installed their view and heard each other; `opened`: they installed it; `heard`: after that, or
   * when one of them spoke; `givenUp`: they go on in `parts`.
   */
  readonly kind: 'formed' | 'opened' | 'delivered' | 'interrupted'
  readonly members: readonly number[]
  readonly order: RingOrder
  /** Of the members of a ring that is open, those that have not installed the view. */
  readonly absent?: readonly number[]
  readonly components?: readonly (readonly number[])[]
}

/** The same of nodes with other names. */
export function renamedEvent(
  { kind, members, order, absent, components }: RingEvent,
  to: (node: number) => number,
): RingEvent {
  const renamed = (nodes: readonly number[]) => nodes.map(to).sort((a, b) => a - b)
  return {
    ...{ kind, members: renamed(members), order: renamedOrder(order, to) },
    ...(absent && { absent: renamed(absent) }),
    ...(components && { components: components.map(renamed) }),
  }
}

/** Nodes and rings while a successor is made. */
export interface Draft {
  readonly counters: CounterState
  readonly monitors: number
  readonly events: readonly RingEvent[]
  /** Of each budget. */
  readonly budgets: readonly number[]
  readonly breach?: string
}

export function blocksByNode({ groups }: CounterState): number[] {
  const blocks: number[] = []
  for (const { nodes, block } of groups) for (const node of nodes) blocks[node] = block
  return blocks
}

/** The crowd with one node of a group in a group of its own, which is at `at`. */
export function isolateNode(counters: CounterState, g: number): { counters: CounterState; node: number; at: number } {
  return { node: (counters.groups[g] as Group).nodes[0] as number, ...splitGroup(counters, g, 1) }
}

/** The same with so many of its first. */
export function splitGroup(counters: CounterState, g: number, count: number): { counters: CounterState; at: number } {
  if ((counters.groups[g] as Group).nodes.length === count) return { counters, at: g }
  const split = splitOff(counters.groups, counters.relation, g, count)
  const from = split.groups.map((_, i) => (i < counters.groups.length ? i : g))
  return { counters: { ...split, idOrder: inheritOrder(counters.idOrder, from) }, at: counters.groups.length }
}

export function groupOf({ groups }: CounterState, node: number): number {
  return groups.findIndex(group => group.nodes.includes(node))
}

/** The crowd after a step of all of a group. */
export function afterStep(
  { groups, relation, idOrder }: CounterState,
  at: number,
  { next, unnamed }: LocalStep,
): CounterState {
  const group = groups[at] as Group
  const row = (relation[at] as readonly number[]).map(b => (b < 0 ? b : (unnamed[b] as number)))
  return { groups: groups.with(at, { ...group, template: next }), relation: relation.with(at, row), idOrder }
}

/** The crowd with another standing of some groups. */
export function withStatuses(
  { groups, relation, idOrder }: CounterState,
  status: (group: Group, at: number) => number,
): CounterState {
  return { groups: groups.map((one, i) => ({ ...one, status: status(one, i) })), relation, idOrder }
}

/** As nodes are between rings: without what they do not need of the others. */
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

/** Of ways that come to the same, but for names of nodes and what happened in rings, the first. */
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

/** The crowd with one group in another block. */
export function inBlock({ groups, relation, idOrder }: CounterState, at: number, block: number): CounterState {
  return { groups: groups.with(at, { ...(groups[at] as Group), block }), relation, idOrder }
}

/**
 * Some groups as a crowd of their own, without the order of ids, in an order that depends on them alone, so that rings that are
 * alike are one; with where each is. `blockOf` says what their blocks are there.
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

/** What a ring of these groups came to, among the others; `rung` says more of what happened there. */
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

/** The crowd with so many of each group, from the first, in other blocks. Who is down goes anywhere with everybody. */
export function applySplit(
  templates: Templates,
  counters: CounterState,
  { counts, stay, leave, divides, witnesses }: Split,
): CounterState {
  const groups: Group[] = []
  /** Of which group each is a part; those who leave a group in which others stay come after all. */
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
