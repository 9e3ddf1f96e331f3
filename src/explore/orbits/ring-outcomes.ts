import { packed } from '../tables/packing.ts'
import type { Bisimulation } from './bisimulation.ts'
import type { CounterState } from './counter-state.ts'
import { ifOrderDecided } from './id-order.ts'
import { interruptedOutcomes } from './interrupted-ring.ts'
import { maxRingStates, type RingOutcome, RingSearch, tooManyStates } from './ring-search.ts'
import type { RingGroup, RingState } from './ring-state.ts'
import type { RingStatuses } from './ring-status.ts'
import { RingSteps } from './ring-steps.ts'
import type { LocalStep } from './template.ts'
import type { Templates } from './templates.ts'
import { type ChargeWork, costs } from './work.ts'

/**
 * Rings of nodes that are alike: every order in which what their members say can be delivered, and in which they have their
 * turns to speak. Orders that differ by an exchange of members are one, and those that come to the same go on as one from there.
 */
export class RingOutcomes {
  readonly #templates: Templates
  readonly #charge: ChargeWork
  readonly #search: RingSearch
  /** Of rings that last. */
  readonly #finalSearch: RingSearch
  readonly #steps: RingSteps
  readonly #statuses: RingStatuses
  readonly #bisimulation: Bisimulation
  readonly #cache = new Map<string, readonly RingOutcome[] | undefined>()

  constructor(templates: Templates, statuses: RingStatuses, bisimulation: Bisimulation, charge: ChargeWork) {
    this.#templates = templates
    this.#statuses = statuses
    this.#bisimulation = bisimulation
    this.#steps = new RingSteps(templates)
    this.#charge = charge
    this.#search = new RingSearch(templates, this.#steps, charge)
    this.#finalSearch = new RingSearch(templates, this.#steps, charge, bisimulation)
  }

  /**
   * The members install their view and hear each other, with what they still had to say before. Places are counted in the
   * order of the groups. `undefined`: it depends on who of them comes first in the order of ids, which is open. `lasts`: all
   * nodes are members, and stay so; then of what comes to one outlook there is one.
   */
  form(members: CounterState, monitors: number, isFinal: boolean): readonly RingOutcome[] | undefined {
    return this.#cached(members, [monitors, 0, Number(isFinal)], ring => {
      const initial = this.#afterInstall(ring, monitors)
      return typeof initial === 'string' ? failure(initial, monitors) : this.#outcomes(initial, isFinal)
    })
  }

  /** The members install their view, but for those that are `absent` by group, and nothing is heard yet. */
  open(members: CounterState, absent: readonly boolean[], monitors: number): readonly RingOutcome[] | undefined {
    const flags = absent.map(isAbsent => (isAbsent ? 1 : 0))
    return this.#cached(members, [monitors, 1, ...flags], ring => {
      const state = this.#afterInstall(ring, monitors, absent)
      if (typeof state === 'string') return failure(state, monitors)
      const groups = state.groups.map((group, i) => ({
        ...group,
        status: this.#statuses.id(absent[i] ? 'absent' : group.awaitsTurn ? 'awaitsTurn' : 'member', group.queue),
      }))
      return [{ ...state, groups }]
    })
  }

  /** The members of a ring that was open hear each other. */
  complete(members: CounterState, monitors: number, isFinal: boolean): readonly RingOutcome[] | undefined {
    return this.#cached(members, [monitors, 2, Number(isFinal)], ring =>
      this.#outcomes(this.#resumed(ring, monitors), isFinal),
    )
  }

  /**
   * The ring that these had installed is given up: those of one `block` go on together, and who is in a block below 0 went
   * down. What is left to say to each of them stands by it afterwards.
   */
  interrupt(members: CounterState, monitors: number): readonly RingOutcome[] | undefined {
    const blocks = members.groups.map(group => group.block)
    const componentIds = new Map([...new Set(blocks.filter(block => block >= 0))].map((block, i) => [block, i]))
    const componentOf = blocks.map(block => componentIds.get(block) ?? -1)
    return this.#cached(members, [monitors, 3, ...componentOf], ring => {
      const results = interruptedOutcomes(
        this.#resumed(ring, monitors),
        componentOf,
        this.#steps,
        this.#charge,
        maxRingStates,
      )
      if (!results) return [{ ...tooManyStates, monitors }]
      return results.map(result => {
        if ('breach' in result) return { ...result.state, groups: [], relation: [], breach: result.breach }
        return {
          ...result,
          groups: result.groups.map(group => ({ ...group, status: this.#statuses.id('none', group.queue) })),
        }
      })
    })
  }

  /** One of a group takes a step of its own, and what it says is delivered to all members; it is the group's first. */
  multicast(
    members: CounterState,
    sender: number,
    step: LocalStep,
    input: number,
    monitors: number,
  ): readonly RingOutcome[] | undefined {
    const queue = (i: number) => (i === sender ? step.sent : [])
    return this.#cached(members, [monitors, 4, sender, input], ring => {
      const groups = ring.groups.map((group, i) => ({
        ...{ ...group, block: i, queue: queue(i), awaitsTurn: false, resolved: false },
        ...(i === sender ? { template: step.next, outsiders: [...step.unnamed] } : this.#ownBuckets(group.template)),
      }))
      const relation = ring.relation.map((row, i) =>
        i === sender ? row.map(b => (b < 0 ? b : (step.unnamed[b] as number))) : row,
      )
      return this.#search.outcomes({ groups, relation, monitors, order: [] })
    })
  }

  #cached(
    members: CounterState,
    request: readonly number[],
    compute: (ring: CounterState) => readonly RingOutcome[],
  ): readonly RingOutcome[] | undefined {
    const numbers = [...request]
    for (const { template, status, nodes } of members.groups) numbers.push(template, status, nodes.length)
    for (const row of members.relation) for (const bucket of row) numbers.push(bucket)
    const key = packed(numbers)
    if (this.#cache.has(key)) return this.#cache.get(key)
    let position = 0
    const renumbered = members.groups.map(group => ({ ...group, block: 0, nodes: group.nodes.map(() => position++) }))
    this.#charge(costs.ring)
    const result = ifOrderDecided(() => compute({ groups: renumbered, relation: members.relation }))
    this.#cache.set(key, result)
    return result
  }

  #outcomes(initial: RingState, isFinal: boolean): readonly RingOutcome[] {
    if (!isFinal) return this.#search.outcomes(initial)
    // Nobody is outside.
    const groups = initial.groups.map(group => ({ ...group, outsiders: [] }))
    const outcomes = this.#finalSearch.outcomes({ ...initial, groups })
    // Where somebody may yet say something, or leave, what the others know makes a difference after all.
    const allClassified = outcomes.every(
      ({ breach, groups: after }) =>
        breach !== undefined || after.every(group => this.#bisimulation.classOf(group.template)),
    )
    return allClassified ? outcomes : this.#search.outcomes(initial)
  }

  /** An open ring, as it stands. */
  #resumed({ groups, relation }: CounterState, monitors: number): RingState {
    const ringGroups = groups.map((group, i) => {
      const { phase, queue } = this.#statuses.at(group.status)
      return {
        ...group,
        ...this.#ownBuckets(group.template),
        status: 0,
        block: i,
        queue,
        awaitsTurn: phase === 'awaitsTurn',
        resolved: false,
      }
    })
    return { groups: ringGroups, relation, monitors, order: [] }
  }

  #ownBuckets(template: number): Pick<RingGroup, 'outsiders'> {
    return { outsiders: this.#templates.at(template).buckets.map((_, b) => b) }
  }

  #afterInstall(ring: CounterState, monitors: number, absent: readonly boolean[] = []): RingState | string {
    const groups: RingGroup[] = []
    const relation: number[][] = []
    let monitorState = monitors
    for (const [i, group] of ring.groups.entries()) {
      const row = ring.relation[i] as readonly number[]
      const { queue } = this.#statuses.at(group.status)
      if (absent[i]) {
        groups.push({
          ...group,
          ...this.#ownBuckets(group.template),
          status: 0,
          block: i,
          queue,
          awaitsTurn: false,
          resolved: false,
        })
        relation.push([...row])
        continue
      }
      const counts: number[] = []
      for (const [j, other] of ring.groups.entries()) {
        const bucket = row[j] as number
        if (bucket >= 0) counts[bucket] = (counts[bucket] ?? 0) + other.nodes.length - (i === j ? 1 : 0)
      }
      const memberCounts = this.#templates.at(group.template).buckets.map((_, b) => counts[b] ?? 0)
      const step = this.#templates.install(group.template, memberCounts)
      if (step.outcome.breach !== undefined) return step.outcome.breach
      monitorState = this.#templates.monitorsAfter(monitorState, step)
      const awaitsTurn = this.#templates.turn(step.next) !== undefined
      groups.push({
        ...{ ...group, template: step.next, status: 0, block: i, awaitsTurn, resolved: false },
        ...{ queue: [...queue, ...step.sent], outsiders: [...step.unnamed] },
      })
      relation.push(row.map(b => (b < 0 ? b : (step.named[b] as number))))
    }
    return { groups, relation, monitors: monitorState, order: [] }
  }
}

function failure(breach: string, monitors: number): readonly RingOutcome[] {
  return [{ groups: [], relation: [], monitors, order: [], breach }]
}
