import type { ClosedModel } from '../model/closed.ts'
import { afterSpending, budgetIndex, isMembershipFinal } from '../state/budgets.ts'
import type { CounterState, Group } from './counter-state.ts'
import {
  applyOutcome,
  betweenRings,
  type Draft,
  type RingEvent,
  restrictTo,
  splitGroup,
  withStatuses,
} from './counter-updates.ts'
import { OrderUndecided } from './id-order.ts'
import { leaderChoices } from './leaders.ts'
import type { RingOutcomes } from './ring-outcomes.ts'
import type { RingOutcome } from './ring-search.ts'
import type { RingStatus, RingStatuses } from './ring-status.ts'
import type { Templates } from './templates.ts'

/**
 * Applies membership changes to counter states, as `Rings` does for concrete states. Each operation returns all
 * possible results. A block has at most one open ring, which is interrupted when the members of the block change.
 */
export class MembershipChanges {
  readonly #templates: Templates
  readonly #ringOutcomes: RingOutcomes
  readonly #statuses: RingStatuses
  readonly #model: ClosedModel

  constructor(templates: Templates, ringOutcomes: RingOutcomes, statuses: RingStatuses, model: ClosedModel) {
    this.#model = model
    this.#templates = templates
    this.#ringOutcomes = ringOutcomes
    this.#statuses = statuses
  }

  /** Tests whether all nodes are up in one block, and no remaining budget allows a fault or a command. */
  isFinal({ counters: { groups }, budgets }: Pick<Draft, 'counters' | 'budgets'>): boolean {
    const block = groups[0]?.block
    if (!groups.every(group => group.block === block && this.#templates.at(group.template).up)) return false
    return isMembershipFinal(this.#model.world, budgets)
  }

  /** Returns the indices of the groups that are up in a block. */
  members({ groups }: CounterState, block: number): number[] {
    const indices: number[] = []
    for (let i = 0; i < groups.length; i++) {
      const group = groups[i] as Group
      if (group.block === block && this.#templates.at(group.template).up) indices.push(i)
    }
    return indices
  }

  /** Returns the status of a group with respect to an open ring. */
  statusOf({ status }: Group): RingStatus {
    return this.#statuses.at(status)
  }

  isOpen(group: Group): boolean {
    return this.statusOf(group).phase !== 'none'
  }

  /** Appends messages to the queue of the group at index `at`, whose ring is open. */
  enqueue(counters: CounterState, at: number, sent: readonly number[]): CounterState {
    return withStatuses(counters, (group, i) => {
      if (i !== at) return group.status
      const { phase, queue } = this.statusOf(group)
      return this.#statuses.id(phase, [...queue, ...sent])
    })
  }

  /**
   * Forms a ring of the nodes that are up in a block. The results are the completed rings and, if the budget of
   * interrupted membership changes (`abandoned`) allows it, the rings that stay open so that a later action can interrupt them.
   */
  form(draft: Draft, block: number): readonly Draft[] {
    const budgets = afterSpending(draft.budgets, budgetIndex.abandoned)
    const completed = this.formCompletely(draft, block)
    if (!budgets) return completed
    const leftOpen = this.#leaveOpen({ ...draft, budgets }, block)
    return [
      ...completed,
      ...(this.isFinal(draft) ? leftOpen.filter(successor => this.#canActWhileOpen(successor)) : leftOpen),
    ]
  }

  /**
   * Tests whether leaving a final ring open adds behaviour. That requires that all members have installed the view,
   * since the ring could never complete otherwise, and that some member can fire a timer or leave before it completes.
   */
  #canActWhileOpen({ counters: { groups } }: Draft): boolean {
    if (groups.some(group => this.statusOf(group).phase === 'absent')) return false
    return groups.some(({ template }) => {
      const { role, local, leaves } = this.#templates.at(template)
      return leaves || this.#templates.locals(role).states.at(local).timers.length > 0
    })
  }

  /** Forms a ring and delivers all its messages. */
  formCompletely(draft: Draft, block: number): readonly Draft[] {
    const members = this.members(draft.counters, block)
    if (members.length === 0) return [draft]
    return this.#withLeaderIfNeeded(draft, members, (counters, ring) => {
      const { counters: subState, indices } = restrictTo(counters, ring)
      const outcomes = this.#ringOutcomes.form(subState, draft.monitors, this.isFinal(draft))
      return this.#applied({ ...draft, counters }, indices, outcomes, { kind: 'formed' })
    })
  }

  /** Delivers all messages of an open ring whose members have all installed the view. */
  complete(draft: Draft, block: number): readonly Draft[] {
    return this.#withLeaderIfNeeded(draft, this.members(draft.counters, block), (counters, ring) => {
      const { counters: subState, indices } = restrictTo(counters, ring)
      const outcomes = this.#ringOutcomes.complete(subState, draft.monitors, this.isFinal(draft))
      return this.#applied({ ...draft, counters }, indices, outcomes, { kind: 'delivered' })
    })
  }

  /** Opens a ring without delivering a message, once for each non-empty subset of members that installs the view. */
  #leaveOpen(draft: Draft, block: number): readonly Draft[] {
    const members = this.members(draft.counters, block)
    return [...installationSubsets(draft.counters, members)].flatMap(({ counters: divided, present, missing }) =>
      this.#withLeaderIfNeeded({ ...draft, counters: divided }, [...present, ...missing], (counters, ring, from) => {
        const { counters: subState, indices } = restrictTo(counters, ring, i => (missing.includes(from(i)) ? 1 : 0))
        const absent = subState.groups.map(group => group.block === 1)
        const absentNodes = subState.groups.flatMap((group, i) => (absent[i] ? group.nodes : []))
        const event = { kind: 'opened', ...(absentNodes.length > 0 && { absent: absentNodes }) } as const
        return this.#applied(
          { ...draft, counters },
          indices,
          this.#ringOutcomes.open(subState, absent, draft.monitors),
          event,
        )
      }),
    )
  }

  /**
   * Interrupts the open ring of the groups in `ring`. `componentOfGroup` numbers the sets of groups that continue
   * together, and is negative for a group that went down. Afterwards the groups are between rings, and keep their
   * undelivered messages.
   */
  interrupt(draft: Draft, ring: readonly number[], componentOfGroup: (group: number) => number): readonly Draft[] {
    const successors = this.#withLeaderIfNeeded(draft, ring, (counters, members, from) => {
      const isAbsent = (i: number) => this.statusOf(counters.groups[i] as Group).phase === 'absent'
      const component = (i: number) => componentOfGroup(from(i))
      // A member that has not installed the view takes no part in the ring's deliveries.
      const withoutAbsent = withStatuses(counters, (group, i) => {
        if (!members.includes(i) || !isAbsent(i)) return group.status
        return component(i) < 0 ? 0 : this.#statuses.id('none', this.statusOf(group).queue)
      })
      const present = members.filter(i => !isAbsent(i))
      const { counters: subState, indices } = restrictTo(withoutAbsent, present, component)
      const blocks = [...new Set(present.map(component))].filter(id => id >= 0)
      const components = blocks.map(id =>
        present.filter(i => component(i) === id).flatMap(i => (counters.groups[i] as Group).nodes),
      )
      const event = { kind: 'interrupted', components } as const
      return this.#applied(
        { ...draft, counters: withoutAbsent },
        indices,
        this.#ringOutcomes.interrupt(subState, draft.monitors),
        event,
      )
    })
    return successors.map(successor => ({ ...successor, counters: betweenRings(this.#templates, successor.counters) }))
  }

  /** Embeds each outcome of a ring in the global state. `indices` are the ring's groups in that state. */
  #applied(
    draft: Draft,
    indices: readonly number[],
    outcomes: readonly RingOutcome[] | undefined,
    event: Pick<RingEvent, 'kind' | 'absent' | 'components'>,
  ): readonly Draft[] | undefined {
    return outcomes?.map(outcome => applyOutcome(draft, indices, outcome, event))
  }

  /**
   * Runs `compute` on a ring. If it returns `undefined` because it needs the leader, it is run once for each possible
   * leader. Choosing a leader may split a group, so `from` maps each group index back to the original one.
   */
  #withLeaderIfNeeded(
    { counters }: Draft,
    members: readonly number[],
    compute: (
      counters: CounterState,
      members: readonly number[],
      from: (group: number) => number,
    ) => readonly Draft[] | undefined,
  ): readonly Draft[] {
    const result = compute(counters, members, identity)
    if (result) return result
    return [...leaderChoices(this.#templates, counters, members)].flatMap(choice => {
      const successors = compute(choice.counters, choice.members, group => choice.from[group] as number)
      if (!successors) throw new OrderUndecided()
      return successors
    })
  }
}

const identity = (group: number) => group

interface Installation {
  readonly counters: CounterState
  /** The groups that install the view. `missing` holds those that do not. */
  readonly present: readonly number[]
  readonly missing: readonly number[]
}

/** Yields each non-empty subset of the nodes of these groups, up to symmetry, splitting groups as needed. */
function* installationSubsets(counters: CounterState, members: readonly number[]): Generator<Installation> {
  let subsets: readonly Installation[] = [{ counters, present: [], missing: [] }]
  for (const g of members) {
    const count = (counters.groups[g] as Group).nodes.length
    subsets = subsets.flatMap(({ counters: current, present, missing }) =>
      Array.from({ length: count + 1 }, (_, absentCount) => {
        if (absentCount === 0) return { counters: current, present: [...present, g], missing }
        const { counters: divided, at } = splitGroup(current, g, absentCount)
        return { counters: divided, present: at === g ? present : [...present, g], missing: [...missing, at] }
      }),
    )
  }
  for (const subset of subsets) if (subset.present.length > 0) yield subset
}
