import type { ClosedModel } from '../model/closed.ts'
import { places, spent, staysSo } from '../state/budgets.ts'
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
 * Views of nodes that are alike, as `Rings` has them of nodes with names: each way that a change of membership may go. A
 * component has one open ring at most, which is given up when the component becomes another.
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

  /** All nodes are together, and nothing is left that could change that. */
  isFinal({ counters: { groups }, budgets }: Pick<Draft, 'counters' | 'budgets'>): boolean {
    const block = groups[0]?.block
    if (!groups.every(group => group.block === block && this.#templates.at(group.template).up)) return false
    return staysSo(this.#model.world, budgets)
  }

  /** The groups of a block that are up. */
  members({ groups }: CounterState, block: number): number[] {
    const indices: number[] = []
    for (let i = 0; i < groups.length; i++) {
      const group = groups[i] as Group
      if (group.block === block && this.#templates.at(group.template).up) indices.push(i)
    }
    return indices
  }

  /** How the nodes of a group stand to an open ring. */
  statusOf({ status }: Group): RingStatus {
    return this.#statuses.at(status)
  }

  isOpen(group: Group): boolean {
    return this.statusOf(group).phase !== 'none'
  }

  /** The crowd when nodes of a group, whose ring is open, have more to say in it. */
  enqueue(counters: CounterState, at: number, sent: readonly number[]): CounterState {
    return withStatuses(counters, (group, i) => {
      if (i !== at) return group.status
      const { phase, queue } = this.statusOf(group)
      return this.#statuses.id(phase, [...queue, ...sent])
    })
  }

  /** Those of a block that are up install their view, and hear each other, or may be given up before that. */
  form(draft: Draft, block: number): readonly Draft[] {
    const budgets = spent(draft.budgets, places.abandoned)
    const completed = this.formCompletely(draft, block)
    if (!budgets) return completed
    const leftOpen = this.#leaveOpen({ ...draft, budgets }, block)
    return [
      ...completed,
      ...(this.isFinal(draft) ? leftOpen.filter(successor => this.#canActWhileOpen(successor)) : leftOpen),
    ]
  }

  /** In a ring that lasts: all have installed the view, so that it ends, and something may happen before that. */
  #canActWhileOpen({ counters: { groups } }: Draft): boolean {
    if (groups.some(group => this.statusOf(group).phase === 'absent')) return false
    return groups.some(({ template }) => {
      const { role, local, leaves } = this.#templates.at(template)
      return leaves || this.#templates.locals(role).states.at(local).timers.length > 0
    })
  }

  /** They hear each other. */
  formCompletely(draft: Draft, block: number): readonly Draft[] {
    const members = this.members(draft.counters, block)
    if (members.length === 0) return [draft]
    return this.#withLeaderIfNeeded(draft, members, (counters, ring) => {
      const { counters: subState, indices } = restrictTo(counters, ring)
      const outcomes = this.#ringOutcomes.form(subState, draft.monitors, this.isFinal(draft))
      return this.#applied({ ...draft, counters }, indices, outcomes, { kind: 'formed' })
    })
  }

  /** They have installed it before, all of them, and hear each other now. */
  complete(draft: Draft, block: number): readonly Draft[] {
    return this.#withLeaderIfNeeded(draft, this.members(draft.counters, block), (counters, ring) => {
      const { counters: subState, indices } = restrictTo(counters, ring)
      const outcomes = this.#ringOutcomes.complete(subState, draft.monitors, this.isFinal(draft))
      return this.#applied({ ...draft, counters }, indices, outcomes, { kind: 'delivered' })
    })
  }

  /** Nobody hears anything yet, and some have not installed the view. */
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
   * An open ring is given up, that of these groups: `partOf` says which of them go on together, by a number from 0; below 0, who
   * went down. They are then as between rings, with what they still have to say.
   */
  interrupt(draft: Draft, ring: readonly number[], componentOfGroup: (group: number) => number): readonly Draft[] {
    const successors = this.#withLeaderIfNeeded(draft, ring, (counters, members, from) => {
      const isAbsent = (i: number) => this.statusOf(counters.groups[i] as Group).phase === 'absent'
      const component = (i: number) => componentOfGroup(from(i))
      // Who has not installed the view has no part in it.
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

  #applied(
    draft: Draft,
    indices: readonly number[],
    outcomes: readonly RingOutcome[] | undefined,
    event: Pick<RingEvent, 'kind' | 'absent' | 'components'>,
  ): readonly Draft[] | undefined {
    return outcomes?.map(outcome => applyOutcome(draft, indices, outcome, event))
  }

  /** What comes of a ring; where that depends on who of it comes first, for each who may. `from`: of each group, which it was. */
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
  /** Groups of those who do something, and of those who do not. */
  readonly present: readonly number[]
  readonly missing: readonly number[]
}

/** Each choice of some of these groups' nodes, at least one, one of those that differ by an exchange alone. */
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
