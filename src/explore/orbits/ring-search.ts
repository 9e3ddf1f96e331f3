import { roundLimit } from '../../core/views.ts'
import { livelockText, RingGraph } from '../state/views/livelock.ts'
import { type RingOrder, turn } from '../state/views/order-text.ts'
import { equalNumbers } from '../tables/packing.ts'
import type { Bisimulation } from './bisimulation.ts'
import { DeliveryOrders, type Sequence } from './delivery-orders.ts'
import { allSenders, canonical, keyOf, type RingGroup, type RingState, sendersBeforeTurn } from './ring-state.ts'
import type { RingFailure, RingSteps, RingSuccessor } from './ring-steps.ts'
import type { Templates } from './templates.ts'
import { TurnReduction } from './turn-reduction.ts'
import { type ChargeWork, costs } from './work.ts'

/** The state of a ring after its last delivery, or a runtime error on the way there. */
export interface RingOutcome {
  readonly groups: readonly RingGroup[]
  readonly relation: readonly (readonly number[])[]
  readonly monitors: number
  /** One order of turns and deliveries that leads to this outcome, with nodes given by their positions in the ring. */
  readonly order: RingOrder
  readonly breach?: string
}

/** The limit on the states of one ring. Members that reply to each other without end would exceed any limit. */
export const maxRingStates = 20 * roundLimit

/**
 * Finds all outcomes of a ring. It first tests each member alone for confluence (`DeliveryOrders`); if all are
 * confluent, the ring has one outcome. Otherwise it searches the interleavings of turns and deliveries breadth-first,
 * up to symmetry. With a `bisimulation`, it keeps one outcome of each class.
 */
export class RingSearch {
  readonly #templates: Templates
  readonly #charge: ChargeWork
  readonly #orders: DeliveryOrders
  readonly #turns: TurnReduction
  readonly #steps: RingSteps
  readonly #bisimulation: Bisimulation | undefined

  constructor(templates: Templates, steps: RingSteps, charge: ChargeWork, bisimulation?: Bisimulation) {
    this.#templates = templates
    this.#steps = steps
    this.#turns = new TurnReduction(templates)
    this.#charge = charge
    this.#bisimulation = bisimulation
    this.#orders = new DeliveryOrders(templates, charge, bisimulation)
  }

  /** Returns the outcomes of a ring whose members have installed the view. */
  outcomes(initial: RingState): readonly RingOutcome[] {
    return this.#ifConfluent(initial) ?? this.#searchAll(initial)
  }

  /** Returns the only outcome if every member is confluent, and otherwise `undefined`. */
  #ifConfluent(initial: RingState): readonly RingOutcome[] | undefined {
    const state = this.#resolveConfluent(initial)
    return state.groups.every(group => group.resolved) ? [outcomeOf(state)] : undefined
  }

  /**
   * Advances each confluent group to its result and marks it as resolved. Its queue stays, for the other groups to
   * receive. This is sound only while no member replies (multicasts on a delivery), because the confluence
   * test did not consider that message; `#search` checks that.
   */
  #resolveConfluent(state: RingState): RingState {
    const { groups, relation, monitors } = state
    const sequences = this.#pendingSequences(state)
    if (!sequences) return state
    let monitorState = monitors
    const nextRelation = [...relation]
    const order = [...state.order]
    const results = groups.map((group, i) => {
      if (group.resolved) return undefined
      const { senders, senderIndex } = allSenders(state, i, sequences)
      const result = this.#orders.confluentResult(group.template, senders)
      return result && { ...result, senderIndex }
    })
    const allResolved = groups.every((group, i) => group.resolved || results[i])
    const nextGroups = groups.map((group, i) => {
      const result = results[i]
      if (!result) return group
      // The messages of a pending turn may vary with the order and matter to other members. The group is resolved only
      // if they do not vary, or if all groups are confluent.
      const turnSequence = group.awaitsTurn ? this.#orders.onlySequence((sequences[i] as Sequence).slice(-1)) : []
      const sent = turnSequence ?? (allResolved ? (this.#templates.turn(group.template)?.sent ?? []) : undefined)
      if (!sent) return group
      for (const step of this.#orders.emittingSteps(result.monitors))
        monitorState = this.#templates.monitorsAfter(monitorState, step)
      nextRelation[i] = (relation[i] as readonly number[]).map((b, j) => {
        const index = result.senderIndex[j] as number
        return b < 0 ? b : ((index < 0 ? result.silentBuckets[b] : result.senderBuckets[index]) as number)
      })
      const outsiders = group.outsiders.map(b => (b < 0 ? b : (result.silentBuckets[b] as number)))
      if (group.awaitsTurn) order.push(...group.nodes.map(turn))
      return {
        ...group,
        template: result.template,
        queue: [...group.queue, ...sent],
        awaitsTurn: false,
        outsiders,
        resolved: true,
      }
    })
    return { groups: nextGroups, relation: nextRelation, monitors: monitorState, order }
  }

  /**
   * Returns the pending messages of each group: its queue, then the alternatives for what it sends in a pending turn.
   * Returns `undefined` if a reply, a runtime error or a peer's turn that sends nothing may precede such a turn.
   */
  #pendingSequences(state: RingState): readonly Sequence[] | undefined {
    const { groups } = state
    let sequences: readonly Sequence[] = groups.map(({ template, queue, awaitsTurn }) =>
      awaitsTurn ? [...queue, this.#orders.alternatives([this.#templates.turn(template)?.sent ?? []])] : queue,
    )
    // A turn depends on the messages received before it, which depend on other turns. This iterates to a fixpoint.
    for (;;) {
      const next: Sequence[] = []
      for (const [i, { template, queue, awaitsTurn }] of groups.entries()) {
        const alternatives = awaitsTurn
          ? this.#orders.turnSequences(template, sendersBeforeTurn(state, i, sequences).senders)
          : undefined
        if (awaitsTurn && alternatives === undefined) return undefined
        next.push(alternatives === undefined ? queue : [...queue, alternatives])
      }
      if (next.every((sequence, i) => equalNumbers(sequence, sequences[i] as Sequence))) return sequences
      sequences = next
    }
  }

  #searchAll(initial: RingState): readonly RingOutcome[] {
    return this.#search(initial, true) ?? (this.#search(initial, false) as readonly RingOutcome[])
  }

  /**
   * Searches the interleavings breadth-first. With `resolveEarly`, confluent groups are resolved in every state, and
   * the search returns `undefined` as soon as a member replies, because that invalidates the shortcut.
   */
  #search(initial: RingState, resolveEarly: boolean): readonly RingOutcome[] | undefined {
    const normalise = (state: RingState) => canonical(resolveEarly ? this.#resolveConfluent(state) : state)
    const start = normalise(initial)
    const seen = new Map([[keyOf(start), 0]])
    const graph = new RingGraph()
    const queue = [start]
    const outcomes = new Map<string, RingOutcome>()
    let cost = 0
    const addOutcome = (outcome: RingOutcome) => {
      const key = outcome.breach ?? this.#outcomeKey(outcome)
      if (!outcomes.has(key)) outcomes.set(key, outcome)
    }
    for (let at = 0; at < queue.length; at++) {
      const state = queue[at] as RingState
      if (at > maxRingStates) return [{ ...tooManyStates, monitors: state.monitors }]
      cost += state.groups.length ** 2
      if (at % 64 === 63) {
        this.#charge(Math.round(cost * costs.pair))
        cost = 0
      }
      const isDrained = (group: RingGroup) => group.queue.length === 0 && !group.awaitsTurn
      if (state.groups.every(group => group.resolved) || state.groups.every(isDrained)) {
        addOutcome(outcomeOf(state))
        graph.addEnd(at)
        continue
      }
      for (const next of this.#successors(state)) {
        if ('breach' in next) {
          addOutcome({ ...state, ...next })
          graph.addEnd(at)
          continue
        }
        if (resolveEarly && next.replied) return undefined
        const successor = normalise(next)
        const key = keyOf(successor)
        const known = seen.get(key)
        graph.addEdge(at, known ?? queue.length)
        if (known === undefined) seen.set(key, queue.push(successor) - 1)
      }
    }
    if (graph.firstLivelocked(queue.length) >= 0) addOutcome({ ...livelock, monitors: initial.monitors })
    return [...outcomes.values()]
  }

  #outcomeKey({ groups, relation, monitors, order }: RingOutcome): string {
    const classKey = this.#bisimulation?.keyOf({ groups, relation })
    return classKey === undefined ? keyOf({ groups, relation, monitors, order }) : `${monitors} ${classKey}`
  }

  /**
   * Yields the successors of a ring state, or a failure in place of one. A turn is a step of its own only
   * if it is dependent (`TurnReduction`). Otherwise it is fused with the delivery of its first message.
   */
  *#successors(state: RingState): Generator<RingSuccessor | RingFailure> {
    // Turns come first, because the first order found for an outcome is the one that a counterexample shows.
    for (const [i, { awaitsTurn }] of state.groups.entries())
      if (awaitsTurn && this.#turns.isDependent(state, i)) yield this.#steps.takeTurn(state, i).next
    for (const [i, { queue, awaitsTurn }] of state.groups.entries())
      if (queue.length > 0) yield this.#steps.deliver(state, i)
      else if (awaitsTurn) {
        const { next, sender } = this.#steps.takeTurn(state, i)
        yield 'breach' in next || (next.groups[sender] as RingGroup).queue.length === 0
          ? next
          : this.#steps.deliver(next, sender)
      }
  }
}

/** Completes a ring state in which the remaining order is irrelevant, by listing the queued messages group by group. */
function outcomeOf(state: RingState): RingOutcome {
  const order = state.groups.flatMap(({ nodes, queue }) => nodes.flatMap(position => queue.map(() => position)))
  const drained = state.groups.map(group => ({ ...group, queue: [], resolved: true }))
  const { groups, relation, monitors } = canonical({ ...state, groups: drained })
  return { groups, relation, monitors, order: [...state.order, ...order] }
}

/** The outcome of a ring that can reach a state from which no order of deliveries ends. */
export const livelock = {
  groups: [],
  relation: [],
  order: [],
  breach: livelockText,
}

/** The outcome of a ring that exceeds `maxRingStates`. It ends a path like a runtime error, but is no violation. */
export const tooManyStates = {
  groups: [],
  relation: [],
  order: [],
  breach: 'a ring has too many interleavings to explore',
}
