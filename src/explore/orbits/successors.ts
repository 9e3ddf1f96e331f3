import type { ClosedModel } from '../model/closed.ts'
import { afterSpending, budgetIndex } from '../state/budgets.ts'
import type { Parts } from '../state/parts.ts'
import { kindOf } from '../world/actions.ts'
import { crashed } from '../world/successor.ts'
import type { CounterState, Group } from './counter-state.ts'
import {
  afterStep,
  applyOutcome,
  applySplit,
  blocksByNode,
  type Draft,
  distinctDrafts,
  groupOf,
  inBlock,
  isolateNode,
  restrictTo,
} from './counter-updates.ts'
import { ifOrderDecided, OrderUndecided } from './id-order.ts'
import { leaderChoices } from './leaders.ts'
import { MembershipChanges } from './membership.ts'
import type { Action, Orbit, PendingAction, Visit } from './orbit.ts'
import type { RingOutcomes } from './ring-outcomes.ts'
import type { RingStatuses } from './ring-status.ts'
import { anywhere, blocksOf, splits } from './splits.ts'
import type { Templates } from './templates.ts'

/**
 * The transition relation on orbits. One node of each group acts for the whole group, which is sound because the
 * actions of the others lead to symmetric states.
 */
export class Successors {
  readonly #parts: Parts
  readonly #model: ClosedModel
  readonly #templates: Templates
  readonly #ringOutcomes: RingOutcomes
  readonly #membership: MembershipChanges

  constructor(parts: Parts, templates: Templates, ringOutcomes: RingOutcomes, statuses: RingStatuses) {
    this.#parts = parts
    this.#model = parts.model
    this.#templates = templates
    this.#ringOutcomes = ringOutcomes
    this.#membership = new MembershipChanges(templates, ringOutcomes, statuses, parts.model)
  }

  /**
   * Visits the initial states. With `restarts`, all nodes are down. Without, all have started and completed their first
   * ring, and each outcome of that ring is an initial state.
   */
  begin(budgets: readonly number[], visit: Visit): void {
    const { roles } = this.#templates
    const startDown = this.#model.world.faults.restarts > 0
    const block = startDown ? anywhere : 0
    const groups = roles.map((nodes, role) => ({ template: this.#templates.down(role), block, status: 0, nodes }))
    const counters: CounterState = {
      groups,
      relation: groups.map((group, i) => groups.map((_, j) => this.#initialBucket(group, roles, i, j))),
    }
    const action = { kind: -1, node: 0, arg: 0 }
    if (startDown) {
      visit({ ...action, events: [] }, { counters, monitors: 0, budgets })
      return
    }
    let draft: Draft = { counters, monitors: 0, events: [], budgets }
    for (const [g, { template }] of groups.entries()) {
      const step = this.#templates.take(template, this.#startInput(template))
      if (step.outcome.breach !== undefined) {
        this.#emit(visit, action, { ...draft, breach: step.outcome.breach })
        return
      }
      draft = {
        ...draft,
        counters: afterStep(draft.counters, g, step),
        monitors: this.#templates.monitorsAfter(draft.monitors, step),
      }
    }
    for (const formed of this.#membership.formCompletely(draft, 0)) this.#emit(visit, action, formed)
  }

  /** Tests whether some ring is open. Properties are not evaluated in such a state. */
  isOpen({ counters }: Orbit): boolean {
    return counters.groups.some(group => this.#membership.isOpen(group))
  }

  /** Tests whether all nodes are in one ring that no remaining fault or command can change. */
  isFinal(state: Orbit): boolean {
    return this.#membership.isFinal(state)
  }

  /**
   * Visits each enabled action with its successor, in a deterministic order. A node that has announced that it leaves
   * does so before anything else happens. The generator yields regularly, so that the caller can check its limits.
   */
  *expand(state: Orbit, visit: Visit): Generator<void> {
    const { groups } = state.counters
    const leavers = [...groups.keys()].filter(g => this.#templates.at((groups[g] as Group).template).leaves)
    if (leavers.length > 0) {
      for (const g of leavers) this.#goDown(state, g, kindOf.leave, state.budgets, visit)
      return
    }
    for (const [g, group] of groups.entries()) this.#timers(state, g, group, visit)
    yield
    if (this.#model.operators.length > 0)
      for (const [g, group] of groups.entries()) this.#operators(state, g, group, visit)
    yield
    for (const [g, group] of groups.entries()) {
      this.#faults(state, g, group, visit)
      yield
    }
    yield* this.#network(state, visit)
    this.#completions(state, visit)
  }

  #timers(state: Orbit, g: number, { template }: Group, visit: Visit): void {
    const { role, local, up } = this.#templates.at(template)
    if (!up) return
    for (const input of this.#templates.locals(role).states.at(local).timers)
      this.#step(state, g, input, { kind: kindOf.timer, node: 0, arg: input }, state.budgets, visit)
  }

  #operators(state: Orbit, g: number, { template }: Group, visit: Visit): void {
    const { role, up } = this.#templates.at(template)
    if (!up) return
    const first = this.#templates.firstNode(role)
    for (const [i, { operator, at }] of this.#model.operators.entries()) {
      const budgets = afterSpending(state.budgets, budgetIndex.operators + operator)
      if (!budgets || !at.includes(first)) continue
      const input = (this.#parts.operated[first] as readonly number[])[i] as number
      this.#step(state, g, input, { kind: kindOf.operator, node: 0, arg: i }, budgets, visit)
    }
  }

  /**
   * One node of group `g` takes a timer or a command. Its messages are delivered in its ring, or queued if the ring is
   * open. If the result depends on the leader, the step is taken for each possible leader.
   */
  #step(state: Orbit, g: number, input: number, action: PendingAction, budgets: readonly number[], visit: Visit): void {
    if (this.#tryStep(state, g, input, action, budgets, visit)) return
    const { counters } = state
    const members = this.#membership.members(counters, (counters.groups[g] as Group).block)
    for (const choice of leaderChoices(this.#templates, counters, members))
      for (const [i, from] of choice.from.entries())
        if (from === g && !this.#tryStep({ ...state, counters: choice.counters }, i, input, action, budgets, visit))
          throw new OrderUndecided()
  }

  /** Visits the successors of a step and returns true, or returns false if they depend on an undecided leader. */
  #tryStep(
    state: Orbit,
    g: number,
    input: number,
    action: PendingAction,
    budgets: readonly number[],
    visit: Visit,
  ): boolean {
    const step = ifOrderDecided(() => this.#templates.take((state.counters.groups[g] as Group).template, input))
    if (!step) return false
    // An idle input, which every machine refuses or ignores, is not enabled.
    if (step.outcome.idle && !step.outcome.unhandled) return true
    const { counters, node, at } = isolateNode(state.counters, g)
    const taken = { ...action, node }
    if (step.outcome.breach !== undefined || step.outcome.unhandled) {
      visit({ ...taken, events: [] }, { ...state, budgets }, step.outcome)
      return true
    }
    const monitors = this.#templates.monitorsAfter(state.monitors, step)
    const isOpen = this.#membership.isOpen(counters.groups[at] as Group)
    if (step.sent.length === 0 || isOpen) {
      const after = afterStep(counters, at, step)
      const queued = isOpen ? this.#membership.enqueue(after, at, step.sent) : after
      this.#emit(visit, taken, { counters: queued, monitors, events: [], budgets })
      return true
    }
    const members = this.#membership.members(counters, (counters.groups[at] as Group).block)
    const ring = restrictTo(counters, members)
    const outcomes = this.#ringOutcomes.multicast(ring.counters, ring.indices.indexOf(at), step, input, monitors)
    if (!outcomes) return false
    for (const outcome of outcomes) {
      this.#emit(
        visit,
        taken,
        applyOutcome({ counters, monitors, events: [], budgets }, ring.indices, outcome, { kind: 'delivered' }),
      )
    }
    return true
  }

  /** Visits the crash and the reboot of a node that is up, or the start of one that is down in each possible block. */
  #faults(state: Orbit, g: number, { template }: Group, visit: Visit): void {
    const { up } = this.#templates.at(template)
    const crash = up ? afterSpending(state.budgets, budgetIndex.crashes) : undefined
    const reboot = up ? afterSpending(state.budgets, budgetIndex.reboots) : undefined
    const restart = up ? undefined : afterSpending(state.budgets, budgetIndex.restarts)
    if (crash) this.#goDown(state, g, kindOf.crash, crash, visit)
    if (reboot) this.#goDown(state, g, kindOf.reboot, reboot, visit)
    if (!restart) return
    const { counters, node, at } = isolateNode(state.counters, g)
    const { block } = counters.groups[at] as Group
    for (const target of block === anywhere ? blocksOf(state.counters.groups) : [block]) {
      const neighbour = state.counters.groups.find(group => group.block === target)?.nodes.find(one => one !== node)
      const draft = { counters: inBlock(counters, at, target), monitors: state.monitors, events: [], budgets: restart }
      const action = { node, arg: 0, kind: kindOf.restart, ...(neighbour !== undefined && { neighbour }) }
      for (const ready of this.#interruptOpenRing(draft, target))
        this.#formRing(action, this.#started(ready, node), target, visit)
    }
  }

  /** One node of group `g` crashes, leaves or reboots, and the nodes that are then up in its block form a new ring. */
  #goDown(state: Orbit, g: number, kind: number, budgets: readonly number[], visit: Visit): void {
    const { counters, node, at } = isolateNode(state.counters, g)
    const { block, template } = counters.groups[at] as Group
    const reboots = kind === kindOf.reboot
    const nextBlock = !reboots && blocksOf(state.counters.groups).length === 1 ? anywhere : block
    const { monitors } = this.#parts
    const monitorState = monitors.some
      ? monitors.hear(state.monitors, this.#templates.selfOf(template), crashed)
      : state.monitors
    for (const ready of this.#interruptOpenRing({ counters, monitors: monitorState, events: [], budgets }, block, at)) {
      const index = groupOf(ready.counters, node)
      const step = this.#templates.crashed((ready.counters.groups[index] as Group).template)
      const draft = { ...ready, counters: afterStep(inBlock(ready.counters, index, nextBlock), index, step) }
      this.#formRing({ node, arg: 0, kind }, reboots ? this.#started(draft, node) : draft, block, visit)
    }
  }

  /** Interrupts the open ring of a block, if it has one. Its members continue together, except for the group `down`. */
  #interruptOpenRing(draft: Draft, block: number, down = -1): readonly Draft[] {
    const { groups } = draft.counters
    if (this.#model.world.faults.abandoned === 0) return [draft]
    const members = this.#membership
      .members(draft.counters, block)
      .filter(i => this.#membership.isOpen(groups[i] as Group))
    return members.length === 0 ? [draft] : this.#membership.interrupt(draft, members, i => (i === down ? -1 : 0))
  }

  /** Forms the new ring of a block after a node has started or gone down, and visits the results. */
  #formRing(action: PendingAction, draft: Draft, block: number, visit: Visit): void {
    const successors = draft.breach === undefined ? this.#membership.form(draft, block) : [draft]
    for (const successor of successors) this.#emit(visit, action, successor)
  }

  #started(draft: Draft, node: number): Draft {
    const at = groupOf(draft.counters, node)
    const { template } = draft.counters.groups[at] as Group
    const step = this.#templates.take(template, this.#startInput(template))
    if (step.outcome.breach !== undefined) return { ...draft, breach: step.outcome.breach }
    return {
      ...draft,
      counters: afterStep(draft.counters, at, step),
      monitors: this.#templates.monitorsAfter(draft.monitors, step),
    }
  }

  /** Visits every split of the network and, if it is partitioned, its healing. */
  *#network(state: Orbit, visit: Visit): Generator<void> {
    const { n } = this.#parts
    if (n === 1 || this.#model.world.faults.partitions === 0) return
    const { groups } = state.counters
    const budgets = afterSpending(state.budgets, budgetIndex.partitions)
    if (budgets) {
      const divisible = groups.map(group => ({
        block: group.block,
        count: group.nodes.length,
        up: this.#templates.at(group.template).up,
      }))
      for (const split of splits(divisible)) {
        const { divides } = split
        const neighbour = groups.find(group => group.block === divides)?.nodes[0]
        const action = { kind: kindOf.split, ...(neighbour !== undefined && { neighbour }) }
        this.#changeNetwork(state, applySplit(this.#templates, state.counters, split), action, budgets, visit)
        yield
      }
    }
    if (blocksOf(groups).length > 1) {
      const healed = groups.map(group => ({ ...group, block: this.#templates.at(group.template).up ? 0 : anywhere }))
      this.#changeNetwork(state, { ...state.counters, groups: healed }, { kind: kindOf.heal }, state.budgets, visit)
    }
  }

  /**
   * Changes the blocks to those of `counters`. Open rings whose members change are interrupted, and each block with new
   * members forms a ring.
   */
  #changeNetwork(
    previous: Orbit,
    counters: CounterState,
    action: Pick<Action, 'kind' | 'neighbour'>,
    budgets: readonly number[],
    visit: Visit,
  ): void {
    const blockOf: number[] = []
    for (const { nodes, block } of previous.counters.groups) for (const node of nodes) blockOf[node] = block
    const countUp = (within: CounterState, block: number) =>
      this.#membership.members(within, block).reduce((sum, i) => sum + (within.groups[i] as Group).nodes.length, 0)
    const changed: number[] = []
    const unchanged = new Set<number>()
    for (const block of blocksOf(counters.groups)) {
      const members = this.#membership.members(counters, block)
      if (members.length === 0) continue
      // All nodes of a new group come from one old block, so its first node identifies that block.
      const [only, ...others] = members.map(i => blockOf[(counters.groups[i] as Group).nodes[0] as number] as number)
      const fromOneBlock = others.every(one => one === only)
      if (fromOneBlock && countUp(previous.counters, only as number) === countUp(counters, block))
        unchanged.add(only as number)
      else changed.push(block)
    }
    let drafts: readonly Draft[] = [{ counters, monitors: previous.monitors, events: [], budgets }]
    const extend = (compute: (draft: Draft) => readonly Draft[]) => {
      drafts = drafts.flatMap(draft => (draft.breach === undefined ? compute(draft) : [draft]))
    }
    const oldBlocks = this.isOpen(previous) ? blocksOf(previous.counters.groups) : []
    for (const old of oldBlocks) {
      if (unchanged.has(old)) continue
      extend(draft => {
        const { groups } = draft.counters
        const ring = [...groups.keys()].filter(i => {
          const group = groups[i] as Group
          return blockOf[group.nodes[0] as number] === old && this.#membership.isOpen(group)
        })
        return ring.length === 0 ? [draft] : this.#membership.interrupt(draft, ring, i => (groups[i] as Group).block)
      })
    }
    for (const block of changed) {
      // Outcomes multiply across blocks, so duplicates are removed before each ring. The store removes the last ones.
      drafts = distinctDrafts(drafts)
      extend(draft => this.#membership.form(draft, block))
    }
    const taken = { ...action, node: 0, arg: 0, blocksOf: () => blocksByNode(counters) }
    for (const draft of drafts) this.#emit(visit, taken, draft)
  }

  /** Completes each open ring whose members have all installed the view. */
  #completions(state: Orbit, visit: Visit): void {
    if (!this.isOpen(state)) return
    const { counters, monitors, budgets } = state
    for (const block of blocksOf(counters.groups)) {
      const members = this.#membership.members(counters, block).map(i => counters.groups[i] as Group)
      const allInstalled = members.every(member =>
        ['member', 'awaitsTurn'].includes(this.#membership.statusOf(member).phase),
      )
      if (members.length === 0 || !allInstalled) continue
      const action = { kind: kindOf.complete, node: members[0]?.nodes[0] as number, arg: 0 }
      for (const draft of this.#membership.complete({ counters, monitors, events: [], budgets }, block))
        this.#emit(visit, action, draft)
    }
  }

  #emit(visit: Visit, action: PendingAction, { counters, monitors, events, budgets, breach }: Draft): void {
    visit({ ...action, events }, { counters, monitors, budgets }, breach === undefined ? undefined : { breach })
  }

  #startInput(template: number): number {
    return this.#parts.start[this.#templates.firstNode(this.#templates.at(template).role)] as number
  }

  /**
   * Returns the bucket in which a node of role `i` initially has the other nodes of role `j`, or -1 if there are none.
   */
  #initialBucket({ template }: Group, roles: readonly (readonly number[])[], i: number, j: number): number {
    const others = (roles[j] as readonly number[]).filter(one => one !== this.#templates.firstNode(i))
    const { buckets } = this.#templates.at(template)
    if (others.length === 0) return -1
    return buckets.findIndex((bucket, b) => b > 0 && bucket.includes(others[0] as number))
  }
}
