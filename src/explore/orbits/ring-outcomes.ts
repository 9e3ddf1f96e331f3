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
 * Computes and caches the outcomes of a ring: the states in which its members can end, over all orders of deliveries
 * and turns. Each method takes only the groups of the ring. Nodes are identified by their position, counted through
 * these groups, so equal rings in different global states share a cache entry.
 *
 * A method returns `undefined` if the outcomes depend on the leader of the ring and the leader is undecided.
 */
export class RingOutcomes {
  readonly #templates: Templates
  readonly #charge: ChargeWork
  readonly #search: RingSearch
  /** The search for final rings, which merges bisimilar outcomes. */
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
   * The members install the view, and all messages are delivered, including those left over from an interrupted ring.
   * If the ring `isFinal`, bisimilar outcomes are merged.
   */
  form(members: CounterState, monitors: number, isFinal: boolean): readonly RingOutcome[] | undefined {
    return this.#cached(members, [monitors, 0, Number(isFinal)], ring => {
      const initial = this.#afterInstall(ring, monitors)
      return typeof initial === 'string' ? failure(initial, monitors) : this.#outcomes(initial, isFinal)
    })
  }

  /** The members install the view, except for the groups marked in `absent`. No message is delivered yet. */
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

  /** Delivers all messages of an open ring. */
  complete(members: CounterState, monitors: number, isFinal: boolean): readonly RingOutcome[] | undefined {
    return this.#cached(members, [monitors, 2, Number(isFinal)], ring =>
      this.#outcomes(this.#resumed(ring, monitors), isFinal),
    )
  }

  /**
   * Interrupts an open ring. Groups with the same `block` continue together, and a negative block marks a group that
   * went down. The status of each resulting group holds the messages that it must send again in its next ring.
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

  /**
   * The single node of group `sender` takes `step`, and its messages are delivered to all members. `input` is the input
   * of that step, and identifies it in the cache.
   */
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
        ...group,
        block: i,
        queue: queue(i),
        awaitsTurn: false,
        resolved: false,
        ...(i === sender ? { template: step.next, outsiders: [...step.unnamed] } : this.#ownBuckets(group.template)),
      }))
      const relation = ring.relation.map((row, i) =>
        i === sender ? row.map(b => (b < 0 ? b : (step.unnamed[b] as number))) : row,
      )
      return this.#search.outcomes({ groups, relation, monitors, order: [] })
    })
  }

  /** Memoises `compute`. `request` holds the monitor state, a number for the operation, and its arguments. */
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
    // A final ring contains all nodes, so there are no outsiders to track.
    const groups = initial.groups.map(group => ({ ...group, outsiders: [] }))
    const outcomes = this.#finalSearch.outcomes({ ...initial, groups })
    // Merging is sound only if no member will send or leave later. Otherwise the ring is searched again without it.
    const allClassified = outcomes.every(
      ({ breach, groups: after }) =>
        breach !== undefined || after.every(group => this.#bisimulation.classOf(group.template)),
    )
    return allClassified ? outcomes : this.#search.outcomes(initial)
  }

  /** Rebuilds the state of an open ring from the statuses of its groups. */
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

  /** Returns the initial `outsiders` of a group, which map each bucket to itself. */
  #ownBuckets(template: number): Pick<RingGroup, 'outsiders'> {
    return { outsiders: this.#templates.at(template).buckets.map((_, b) => b) }
  }

  /** Installs the view at each group that is not absent. Returns the message of a runtime error if one occurs. */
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
        ...group,
        template: step.next,
        status: 0,
        block: i,
        awaitsTurn,
        resolved: false,
        queue: [...queue, ...step.sent],
        outsiders: [...step.unnamed],
      })
      relation.push(row.map(b => (b < 0 ? b : (step.named[b] as number))))
    }
    return { groups, relation, monitors: monitorState, order: [] }
  }
}

function failure(breach: string, monitors: number): readonly RingOutcome[] {
  return [{ groups: [], relation: [], monitors, order: [], breach }]
}
