import { roundLimit } from '../../../core/views.ts'
import { Trie } from '../../tables/pairs.ts'
import type { Locals, Outcome } from '../locals.ts'
import type { Monitors } from '../monitors.ts'
import { type TimerSet, union } from '../timer-sets.ts'
import { livelockText } from './livelock.ts'
import type { ViewInputs } from './view-inputs.ts'

/** The result of one round in a connected component. */
interface RoundOutcome {
  /** The local states of its members, in the order in which they were given. */
  readonly next: readonly number[]
  /** The events for the monitors, in order, as ids from `Monitors.noticed`. */
  readonly heard: readonly number[]
  readonly arms: TimerSet
  readonly breach: string | undefined
}

/** The layout of an outcome's digest: the next local state, the event for the monitors, and the offset of its multicasts. */
const [nextAt, eventAt, multicastsAt, perOutcome] = [0, 1, 2, 3]
const noEvents: readonly number[] = []

/**
 * Runs and caches the rounds of the abstract membership (`round` and `speak` of core/views.ts), which deliver multicasts in the order
 * of emission. Most steps of a round are cached, so it reads integer digests in place of outcomes. Nodes are indices here.
 */
export class ViewRounds {
  readonly #inputs: ViewInputs
  readonly #locals: readonly Locals[]
  readonly #monitors: Monitors
  /** By node and index of an outcome, `perOutcome` numbers; the next state counts from 1, so that 0 is unknown. */
  readonly #digests: Int32Array[]
  /** Lists of letters, each ended by -1. The first is empty. */
  readonly #multicasts: number[] = [-1]
  readonly #sequences = new Trie()
  readonly #known = new Map<number, RoundOutcome>()

  // The current round: the members' states, the letters in the order of emission, the monitors' events and any runtime error.
  #next: number[] = []
  readonly #queue: number[] = []
  #queued = 0
  #events: number[] | undefined
  #arms: TimerSet
  #breach: string | undefined

  constructor(inputs: ViewInputs, locals: readonly Locals[], monitors: Monitors) {
    this.#inputs = inputs
    this.#locals = locals
    this.#monitors = monitors
    this.#digests = locals.map(() => new Int32Array(64 * perOutcome))
  }

  /** Installs the view of these nodes (ascending, not empty), each in its local state of `state`. */
  install(members: readonly number[], state: Int32Array): RoundOutcome {
    const id = this.#id(0, members, state)
    const known = this.#known.get(id)
    if (known) return known
    this.#begin(members, state)
    const view = this.#inputs.view(members)
    for (let i = 0; i < members.length; i++) {
      const node = members[i] as number
      this.#take(i, node, this.#inputs.installed(node, members, view))
    }
    for (let i = 0; i < members.length; i++) {
      const node = members[i] as number
      const turn = this.#inputs.turn(node)
      if (turn >= 0) this.#take(i, node, turn)
    }
    return this.#finish(id, members)
  }

  /** Delivers the multicasts of one member's step, given as an outcome index, to a component. `state` precedes the step. */
  speak(node: number, outcome: number, members: readonly number[], state: Int32Array): RoundOutcome {
    // `#id` appends no negative element, so this key differs from those of `install`.
    const id = this.#id(this.#sequences.follow(this.#sequences.follow(0, -1 - node), outcome), members, state)
    const known = this.#known.get(id)
    if (known) return known
    this.#begin(members, state)
    const next = this.#follow(node, outcome)
    const place = members.indexOf(node)
    if (place >= 0) this.#next[place] = next
    return this.#finish(id, members)
  }

  #id(from: number, members: readonly number[], state: Int32Array): number {
    const n = this.#locals.length
    let id = from
    for (let i = 0; i < members.length; i++) {
      const node = members[i] as number
      id = this.#sequences.follow(id, (state[node] as number) * n + node)
    }
    return id
  }

  #begin(members: readonly number[], state: Int32Array): void {
    this.#next = members.map(node => state[node] as number)
    this.#queued = 0
    this.#events = undefined
    this.#arms = undefined
    this.#breach = undefined
  }

  /** Delivers each letter to all members until no multicast is left. */
  #finish(id: number, members: readonly number[]): RoundOutcome {
    for (let at = 0; at < this.#queued; at++) {
      if (at > roundLimit) {
        this.#breach ??= livelockText
        break
      }
      const letter = this.#queue[at] as number
      for (let i = 0; i < members.length; i++) {
        const node = members[i] as number
        this.#take(i, node, this.#inputs.opened(node, letter))
      }
    }
    const made = { next: this.#next, heard: this.#events?.slice() ?? noEvents, arms: this.#arms, breach: this.#breach }
    this.#known.set(id, made)
    return made
  }

  #take(place: number, node: number, input: number): void {
    const index = (this.#locals[node] as Locals).index(this.#next[place] as number, input)
    this.#next[place] = this.#follow(node, index)
  }

  /** Adds a step's multicasts, signals and runtime error to the round, and returns the next local state. */
  #follow(node: number, index: number): number {
    const at = index * perOutcome
    let digests = this.#digests[node] as Int32Array
    if (at >= digests.length || digests[at + nextAt] === 0) digests = this.#digest(node, index)
    const heard = digests[at + eventAt] as number
    if (heard >= 0) {
      this.#events ??= []
      this.#events.push(heard)
    }
    const said = this.#multicasts
    for (let i = digests[at + multicastsAt] as number; (said[i] as number) >= 0; i++)
      this.#queue[this.#queued++] = said[i] as number
    const next = digests[at + nextAt] as number
    if (next > 0) return next - 1
    const outcome = (this.#locals[node] as Locals).outcomes[index] as Outcome
    this.#breach ??= outcome.breach
    this.#arms = union(this.#arms, outcome.arms)
    return outcome.next
  }

  /** Computes the digest of an outcome. With a runtime error or `arms` the next state is -1, and `#follow` reads the outcome itself. */
  #digest(node: number, index: number): Int32Array {
    const at = index * perOutcome
    let digests = this.#digests[node] as Int32Array
    if (at >= digests.length) {
      const more = new Int32Array(2 * at)
      more.set(digests)
      this.#digests[node] = digests = more
    }
    const { node: of, outcomes } = this.#locals[node] as Locals
    const { next, signals, emitted, breach, arms } = outcomes[index] as Outcome
    const said = this.#multicasts
    const first = said.length
    for (const signal of signals) {
      const payload = this.#inputs.said(signal)
      if (payload >= 0) said.push(this.#inputs.letter(payload, node))
    }
    digests[at + multicastsAt] = said.length > first ? first : 0
    if (said.length > first) said.push(-1)
    digests[at + eventAt] = this.#monitors.noticed(of.self, emitted)
    digests[at + nextAt] = breach === undefined && arms === undefined ? next + 1 : -1
    return digests
  }
}
