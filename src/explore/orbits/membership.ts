/*
 * Membership changes in the search with counter abstraction (`search.ts` defines the terms). `world/rings.ts` does the same for
 * concrete nodes.
 *
 * When the nodes of a block change, those that are up form a ring: each installs the view and multicasts, and then all messages are
 * delivered. Usually that is one step. With a budget for `abandoned`, a ring may instead stay open, so that the next fault interrupts it:
 *
 *     between rings ──── formCompletely ─────────────────────▶ settled
 *           │  ▲                                                  ▲
 *   #leaveOpen └──── interrupt ────┐                              │
 *           └──────────────────▶ open ──── complete ──────────────┘
 *
 * Every operation works in three stages. It cuts the ring's groups out of the global state (`restrictTo`), asks `RingOutcomes` what can
 * happen among them, and embeds each answer in the global state again (`applyOutcome`). Equal rings in different global states thus
 * share one computation. A group is always named by its index in `CounterState.groups`.
 */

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

/** A ring within a global state. Its leader may have been split off from a group, which renumbers the groups. */
interface Ring {
  readonly counters: CounterState
  readonly members: readonly number[]
  /** Returns the index that a group had before such a split. */
  readonly originalOf: (group: number) => number
}

/** The successors that an operation gives a ring, or `undefined` if they depend on which node leads it, and that is still open. */
type Successors = readonly Draft[] | undefined

/** The blocks into which `#leaveOpen` divides a ring while it is cut out. */
const side = { installs: 0, absent: 1 } as const

/** Each operation returns all possible successors. A block has at most one open ring. */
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
    return this.#forEachLeader(draft.counters, members, ring => {
      const { counters: alone, indices } = restrictTo(ring.counters, ring.members)
      const outcomes = this.#ringOutcomes.form(alone, draft.monitors, this.isFinal(draft))
      return embedded({ ...draft, counters: ring.counters }, indices, outcomes, { kind: 'formed' })
    })
  }

  /** Delivers all messages of an open ring whose members have all installed the view. */
  complete(draft: Draft, block: number): readonly Draft[] {
    return this.#forEachLeader(draft.counters, this.members(draft.counters, block), ring => {
      const { counters: alone, indices } = restrictTo(ring.counters, ring.members)
      const outcomes = this.#ringOutcomes.complete(alone, draft.monitors, this.isFinal(draft))
      return embedded({ ...draft, counters: ring.counters }, indices, outcomes, { kind: 'delivered' })
    })
  }

  /** Opens a ring without delivering a message, once for each non-empty subset of members that installs the view. */
  #leaveOpen(draft: Draft, block: number): readonly Draft[] {
    const subsets = [...installationSubsets(draft.counters, this.members(draft.counters, block))]
    return subsets.flatMap(({ counters, present, missing }) =>
      this.#forEachLeader(counters, [...present, ...missing], ring => this.#open(draft, ring, missing)),
    )
  }

  /** `missing` are the groups that do not install the view. */
  #open(draft: Draft, { counters, members, originalOf }: Ring, missing: readonly number[]): Successors {
    const sideOf = (group: number): number => (missing.includes(originalOf(group)) ? side.absent : side.installs)
    const { counters: alone, indices } = restrictTo(counters, members, sideOf)
    const isAbsent = alone.groups.map(group => group.block === side.absent)
    const absent = alone.groups.flatMap((group, i) => (isAbsent[i] ? group.nodes : []))
    const outcomes = this.#ringOutcomes.open(alone, isAbsent, draft.monitors)
    return embedded({ ...draft, counters }, indices, outcomes, { kind: 'opened', ...(absent.length > 0 && { absent }) })
  }

  /**
   * Interrupts the open ring of these groups. `componentOf` numbers the sets of groups that continue together, and is negative for a
   * group that went down. Afterwards the groups are between rings, and keep their undelivered messages.
   */
  interrupt(draft: Draft, members: readonly number[], componentOf: (group: number) => number): readonly Draft[] {
    const successors = this.#forEachLeader(draft.counters, members, ring =>
      this.#interrupt(draft, ring, group => componentOf(ring.originalOf(group))),
    )
    return successors.map(successor => ({ ...successor, counters: betweenRings(this.#templates, successor.counters) }))
  }

  #interrupt(draft: Draft, { counters, members }: Ring, componentOf: (group: number) => number): Successors {
    const groupAt = (index: number): Group => counters.groups[index] as Group
    const isAbsent = (index: number): boolean => this.statusOf(groupAt(index)).phase === 'absent'
    // A member that has not installed the view takes no part in the ring's deliveries. It keeps its queue unless it went down.
    const released = withStatuses(counters, (group, index) => {
      if (!members.includes(index) || !isAbsent(index)) return group.status
      return this.#statuses.id('none', componentOf(index) < 0 ? [] : this.statusOf(group).queue)
    })
    const present = members.filter(index => !isAbsent(index))
    const { counters: alone, indices } = restrictTo(released, present, componentOf)
    const components = [...new Set(present.map(componentOf))]
      .filter(component => component >= 0)
      .map(component =>
        present.filter(index => componentOf(index) === component).flatMap(index => groupAt(index).nodes),
      )
    const outcomes = this.#ringOutcomes.interrupt(alone, draft.monitors)
    return embedded({ ...draft, counters: released }, indices, outcomes, { kind: 'interrupted', components })
  }

  /** Tries an operation without deciding which member has the lowest id. Only if it needs to know is it run for each possible leader. */
  #forEachLeader(
    counters: CounterState,
    members: readonly number[],
    operation: (ring: Ring) => Successors,
  ): readonly Draft[] {
    const forAnyLeader = operation({ counters, members, originalOf: group => group })
    if (forAnyLeader) return forAnyLeader
    return [...leaderChoices(this.#templates, counters, members)].flatMap(choice => {
      const successors = operation({ ...choice, originalOf: group => choice.from[group] as number })
      if (!successors) throw new OrderUndecided()
      return successors
    })
  }
}

/** Embeds each outcome of a ring in the global state. `indices` are the ring's groups in that state. */
function embedded(
  draft: Draft,
  indices: readonly number[],
  outcomes: readonly RingOutcome[] | undefined,
  event: Pick<RingEvent, 'kind' | 'absent' | 'components'>,
): Successors {
  return outcomes?.map(outcome => applyOutcome(draft, indices, outcome, event))
}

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
