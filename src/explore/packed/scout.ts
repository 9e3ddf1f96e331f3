/*
 * Lets a second thread, the scout, expand states of a model that has no kernel. It has a `Space` of its own, and takes batches that lie
 * a little ahead of the search. The search never waits: it expands a batch itself if no answer has come.
 *
 * The threads exchange only ids. Only the search adds to the tables of `Parts`, and the scout copies that by expanding the same states
 * in the same order. It gives up any other state that needs a new entry. So the result is the same with and without a scout.
 */

import { checksDeadlock } from '../model/checker-only.ts'
import type { ClosedModel } from '../model/closed.ts'
import type { TimerSet } from '../state/timer-sets.ts'
import { IntList } from '../tables/int-list.ts'
import type { Visit } from '../world/actions.ts'
import type { Space } from '../world/space.ts'
import { hasKernel } from './features.ts'

export interface Request {
  /** The states that have added to the tables since the last request, and the number of additions so far. */
  readonly adding: Int32Array
  readonly additions: number
  /** The number of a batch, and its states. */
  readonly batch: number
  readonly states: Int32Array
}

export interface Answer {
  readonly batch: number
  /** For each state, the number of its actions and then these, or only `givenUp`. */
  readonly actions: Int32Array
}

/** The search's end of the connection. Each request gets one answer. */
export interface ScoutPort {
  /** The number of states that are worth a request. */
  readonly batchSize: number
  readonly send: (request: Request) => void
  readonly receive: () => Answer | undefined
}

/** The states that have been stored and checked. `at` returns nothing for one that is not to be expanded. */
export interface Queue {
  readonly count: number
  readonly at: (index: number) => Int32Array | undefined
}

/** A check for deadlock adds to the tables out of order, and a world of views has further tables. */
export function suitsScout(model: ClosedModel): boolean {
  return !hasKernel(model) && !checksDeadlock(model) && model.world.transport !== 'views'
}

const givenUp = -1
/** An action has its kind, node and argument, the id of the timers that it arms, and then the successor. */
const actionWords = 4

/** Counts the additions to the tables of a space, and to one more: that of the sets of timers that its actions arm. */
class Tables {
  additions = 0
  readonly timerSets: TimerSet[] = [undefined]
  readonly #ids = new Map<TimerSet, number>()
  readonly #onAdd: () => void

  constructor(space: Space, beforeAdding: () => void) {
    this.#onAdd = () => {
      beforeAdding()
      this.additions++
    }
    space.parts.watch(this.#onAdd)
  }

  idOf(timers: TimerSet): number {
    if (timers === undefined) return 0
    const known = this.#ids.get(timers)
    if (known !== undefined) return known
    this.#onAdd()
    this.#ids.set(timers, this.timerSets.length)
    return this.timerSets.push(timers) - 1
  }
}

/** The scout's side. `space` has begun. Returns the function that answers a request. */
export function scouting(space: Space): (request: Request) => Answer {
  const { width, monitors } = space.parts
  const [actions, state] = [new IntList(), new Int32Array(width)]
  // One error serves every time, since a new one would record its stack.
  const giveUp = new Error('the search must expand this state')
  let mayAdd = false
  const tables = new Tables(space, () => {
    if (!mayAdd) throw giveUp
  })
  const load = (states: Int32Array, at: number): Int32Array => {
    for (let i = 0; i < width; i++) state[i] = states[at + i] as number
    return state
  }
  const copy: Visit = () => void tables.idOf(space.arms)
  const note: Visit = (kind, node, arg, outcome) => {
    if (monitors.take().length > 0 || outcome?.breach !== undefined || outcome?.unhandled) throw giveUp
    actions.push(kind)
    actions.push(node)
    actions.push(arg)
    actions.push(tables.idOf(space.arms))
    actions.pushAll(space.next)
  }
  return ({ adding, additions, batch, states }) => {
    mayAdd = true
    for (let at = 0; at < adding.length; at += width) space.expand(load(adding, at), copy)
    if (tables.additions !== additions) throw new Error('the threads of the search have different tables')
    mayAdd = false
    actions.size = 0
    for (let at = 0; at < states.length; at += width) {
      const head = actions.size
      actions.push(givenUp)
      try {
        space.expand(load(states, at), note)
        actions.set(head, (actions.size - head - 1) / (actionWords + width))
      } catch (error) {
        if (error !== giveUp) throw error
        actions.size = head + 1
      }
    }
    return { batch, actions: actions.values.slice() }
  }
}

/** The number of requests that may await their answers. */
const mostPending = 3
/** How many batches ahead of the search a request lies: enough for its answer to come in time, but not so many that it lacks entries. */
const lead = { least: 6, most: 24 }

/** The search's side. */
export class ScoutedSpace {
  readonly #space: Space
  readonly #port: ScoutPort
  readonly #tables: Tables
  readonly #answers = new Map<number, Int32Array>()
  #pending = 0
  #lastAsked = -1
  readonly #adding = new IntList()
  /** The state that is being expanded, until it has been noted in `#adding`. */
  #unnoted: Int32Array | undefined
  /** The first state that has not been expanded, and the end of its batch. */
  #next = 0
  #end = 0
  #actions: Int32Array | undefined
  #at = 0

  /** `space` has begun, and has expanded nothing. */
  constructor(space: Space, port: ScoutPort) {
    this.#space = space
    this.#port = port
    this.#tables = new Tables(space, () => {
      if (this.#unnoted) this.#adding.pushAll(this.#unnoted)
      this.#unnoted = undefined
    })
  }

  /** Like `Space.expand`, for a state of the queue. A round that is repeated goes back to states that were expanded before. */
  expand(index: number, queue: Queue, visit: Visit): void {
    if (index >= this.#end) this.#beginBatch(Math.floor(index / this.#port.batchSize), queue)
    const actions = index < this.#next ? undefined : this.#actions
    if (actions && actions[this.#at] !== givenUp) this.#at = this.#visitAll(actions, this.#at, visit)
    else {
      this.#expandHere(queue.at(index) as Int32Array, visit)
      if (actions) this.#at++
    }
    this.#next = Math.max(this.#next, index + 1)
  }

  #expandHere(state: Int32Array, visit: Visit): void {
    this.#unnoted = state
    this.#space.expand(state, (kind, node, arg, outcome) => {
      this.#tables.idOf(this.#space.arms)
      visit(kind, node, arg, outcome)
    })
    this.#unnoted = undefined
  }

  #visitAll(actions: Int32Array, head: number, visit: Visit): number {
    const space = this.#space
    const { next, fired } = space
    let at = head + 1
    for (let left = actions[head] as number; left > 0; left--, at += actionWords + next.length) {
      const kind = actions[at] as number
      for (let i = 0; i < next.length; i++) next[i] = actions[at + actionWords + i] as number
      space.arms = this.#tables.timerSets[actions[at + 3] as number]
      fired[kind] = (fired[kind] as number) + 1
      visit(kind, actions[at + 1] as number, actions[at + 2] as number, undefined)
    }
    return at
  }

  #beginBatch(batch: number, queue: Queue): void {
    const port = this.#port
    for (let answer = port.receive(); answer; answer = port.receive(), this.#pending--)
      if (answer.batch >= batch) this.#answers.set(answer.batch, answer.actions)
    this.#actions = this.#answers.get(batch)
    this.#answers.delete(batch)
    this.#at = 0
    this.#end = (batch + 1) * port.batchSize
    const last = Math.min(batch + lead.most, Math.floor(queue.count / port.batchSize) - 1)
    for (let one = Math.max(this.#lastAsked + 1, batch + lead.least); this.#pending < mostPending; one++) {
      if (one > last && this.#adding.size === 0) break
      this.#ask(one > last ? undefined : one, queue)
    }
  }

  /** Without a batch, the request only keeps the scout's tables current. */
  #ask(batch: number | undefined, queue: Queue): void {
    const { batchSize } = this.#port
    const states = new IntList(batchSize * this.#space.parts.width)
    for (let i = 0; batch !== undefined && i < batchSize; i++) {
      const state = queue.at(batch * batchSize + i)
      if (state) states.pushAll(state)
    }
    const { additions } = this.#tables
    this.#port.send({ adding: this.#adding.values.slice(), additions, batch: batch ?? -1, states: states.values })
    this.#adding.size = 0
    this.#pending++
    this.#lastAsked = batch ?? this.#lastAsked
  }
}
