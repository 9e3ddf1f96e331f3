import type { MachineState } from '../../core/machine.ts'
import type { LocalStep } from '../orbits/template.ts'
import type { Templates } from '../orbits/templates.ts'
import type { Parts } from '../state/parts.ts'
import { packed } from '../tables/packing.ts'
import { crashed } from '../world/successor.ts'
import { type Counts, countsUpTo } from './counts.ts'

/** One node in a ring that it has installed; of the others only what it may still hear of them, by buckets of its template. */
interface LocalState {
  readonly template: number
  /** How many members are still to be heard to the end of what they say in this ring, and how many have been. */
  readonly fresh: readonly number[]
  readonly heard: readonly number[]
  /** What it said in this ring itself and has not heard yet, oldest first. */
  readonly own: readonly number[]
  /** Its turn to speak is still to come. */
  readonly awaitsTurn: boolean
}

/** A node when its ring is complete: its template, and how many members of the ring are in each of its buckets. */
export interface CompletedState {
  readonly template: number
  readonly members: readonly number[]
}

/**
 * `stale`: from a ring that was given up, heard before what the same node says in this one; `last`: what a member says in a ring
 * last; `extra`: said at any other time.
 */
type MessageKind = 'stale' | 'last' | 'extra'
interface Message {
  readonly role: number
  readonly payload: number
  readonly kind: MessageKind
}

/** The abstraction cannot tell whether something goes wrong, or it does. */
export class Unproved extends Error {}

/**
 * Everything that one node may come to, whatever happens around it: views of any members, one after another, complete or given up
 * at any moment, with crashes and starts without end. What the others say is not looked at together with it: each may say
 * whatever some node was found to say. So there are no global states, and no histories that could be too long or too many.
 *
 * This is a thread-modular analysis (Flanagan and Qadeer, "Thread-modular model checking", SPIN 2003), a Cartesian abstraction:
 * no local state is missed, and some are found that no history has.
 */
export class ThreadModularStates {
  readonly #templates: Templates
  readonly #parts: Parts
  readonly #resetDead: (state: readonly MachineState[], role: number) => readonly MachineState[]
  readonly #states: LocalState[] = []
  readonly #keys = new Set<string>()
  readonly #messages: Message[] = []
  /** By seat, how many of the words it was told. */
  readonly #delivered: number[] = []
  /** Templates of nodes that are about to install a view, and of nodes that are down. */
  readonly #betweenRings = new Set<number>()
  readonly #down = new Set<number>()
  readonly #completed = new Map<string, CompletedState>()
  /** Roles whose nodes may say nothing in a ring. */
  readonly #silent = new Set<number>()
  readonly #emissions = new Set<number>()

  /** `overwritten`: a local state without what it does not matter for the next view. */
  constructor(
    templates: Templates,
    parts: Parts,
    resetDead: (state: readonly MachineState[], role: number) => readonly MachineState[],
  ) {
    this.#templates = templates
    this.#parts = parts
    this.#resetDead = resetDead
  }

  /** What nodes may be when no ring is open. */
  get completed(): Iterable<CompletedState> {
    return this.#completed.values()
  }

  /** Templates of nodes that are down. */
  get down(): Iterable<number> {
    return this.#down
  }

  /** All states that monitors may come to. */
  monitors(): readonly number[] {
    const { monitors } = this.#parts
    if (!monitors.some) return [0]
    for (const [role] of this.#templates.roles.entries())
      this.#emissions.add(monitors.heardId(this.#templates.firstNode(role) + 1, crashed))
    const reached = new Set([0])
    for (const monitorState of reached)
      for (const emission of this.#emissions) {
        reached.add(monitors.after(monitorState, emission))
        if (monitors.take().length > 0) throw new Unproved('a monitor assertion may fail')
        if (reached.size > maxMonitorStates) throw new Unproved('monitors have too many states')
      }
    return [...reached]
  }

  /** Finds them all; yields now and then. Throws `Unproved` where something may breach. */
  *computeFixpoint(): Generator<void> {
    for (const role of this.#templates.roles.keys()) this.#addDown(this.#templates.down(role))
    let installed = 0
    for (let grows = true; grows; ) {
      grows = false
      for (const template of [...this.#betweenRings].slice(installed)) {
        installed++
        grows = true
        this.#installViews(template)
        yield
      }
      for (let i = 0; i < this.#states.length; i++) {
        const state = this.#states[i] as LocalState
        if (this.#delivered[i] === undefined) this.#localSteps(state)
        for (let at = this.#delivered[i] ?? 0; at < this.#messages.length; at++)
          this.#deliver(state, this.#messages[at] as Message)
        grows ||= this.#delivered[i] !== this.#messages.length
        this.#delivered[i] = this.#messages.length
        if (i % 64 === 0) yield
      }
    }
  }

  // ---------------------------------------------------------------- between two rings

  #addDown(template: number): void {
    if (this.#down.has(template)) return
    this.#down.add(template)
    const { role } = this.#templates.at(template)
    const step = this.#templates.take(template, this.#parts.start[this.#templates.firstNode(role)] as number)
    this.#checkStep(step)
    if (step.sent.length > 0) throw new Unproved('a node sends a message at startup')
    this.#leaveRing(step.next)
  }

  /** The next view may come, or a crash. */
  #leaveRing(template: number): void {
    const { next } = this.#templates.betweenRings(template)
    this.#addDown(this.#templates.crashed(next).next)
    const { role } = this.#templates.at(next)
    this.#betweenRings.add(this.#templates.mapped(next, state => this.#resetDead(state, role)).next)
  }

  /** Any view that it may be in, whoever of its members comes first in the order of ids. */
  #installViews(before: number): void {
    const { buckets } = this.#templates.at(before)
    const views = countsUpTo(buckets.map((bucket, b) => (b === 0 ? 0 : bucket.length)))
    for (const { template, counts } of [...views].flatMap(view => this.#leaderChoices(before, view))) {
      const step = this.#templates.install(template, counts)
      this.#checkStep(step)
      const fresh = this.#zeroCounts(step.next)
      for (const [b, count] of counts.entries()) addCount(fresh, step.named[b], count)
      const awaitsTurn = this.#templates.turn(step.next) !== undefined
      this.#announce(template, step.sent, !awaitsTurn)
      this.#add({ template: step.next, fresh, heard: this.#zeroCounts(step.next), own: step.sent, awaitsTurn })
    }
  }

  /** Nothing is kept of who came first in other rings. */
  #leaderChoices(template: number, counts: Counts): readonly { readonly template: number; readonly counts: Counts }[] {
    if (!this.#templates.idOrderUse) return [{ template, counts }]
    return counts.flatMap((size, leader) => {
      if (size === 0 && leader > 0) return []
      const { next, unnamed, named } = this.#templates.withLeader(template, leader)
      const shifted = this.#zeroCounts(next)
      for (const [b, count] of counts.entries())
        addCount(shifted, unnamed[b], b === leader && b > 0 ? count - 1 : count)
      if (leader > 0) addCount(shifted, named[leader], 1)
      return [{ template: next, counts: shifted }]
    })
  }

  // ---------------------------------------------------------------- in a ring

  /** What needs nobody else: its turn, its own words, its timers. */
  #localSteps(state: LocalState): void {
    const { template, own, awaitsTurn } = state
    if (awaitsTurn) {
      const step = this.#templates.turn(template) as LocalStep
      this.#announce(template, step.sent, true)
      this.#advance({ ...state, own: [...own, ...step.sent], awaitsTurn: false }, step)
    }
    const [first] = own
    if (first !== undefined)
      for (const step of this.#templates.deliverAll(template, 0, first))
        this.#react({ ...state, own: own.slice(1) }, step)
    const { role, local } = this.#templates.at(template)
    for (const input of this.#templates.locals(role).states.at(local).timers)
      this.#react(state, this.#templates.take(template, input))
  }

  #deliver(state: LocalState, { role, payload, kind }: Message): void {
    const { role: ownRole, buckets } = this.#templates.at(state.template)
    const maySend = state.awaitsTurn || state.own.length > 0 || this.#silent.has(role)
    if (role === ownRole && (kind === 'extra' || (kind === 'stale' && maySend)))
      for (const step of this.#templates.deliverAll(state.template, 0, payload)) this.#react(state, step)
    for (const [b, [peer = -1]] of buckets.entries()) {
      if (b === 0 || this.#templates.roleOf[peer] !== role) continue
      if ((state.fresh[b] as number) > 0)
        this.#deliverFrom(state, b, payload, 'fresh', kind === 'last' ? 'heard' : 'fresh')
      if ((state.heard[b] as number) > 0 && kind === 'extra') this.#deliverFrom(state, b, payload, 'heard', 'heard')
    }
  }

  /** One of a bucket is heard, and then is among these. */
  #deliverFrom(
    state: LocalState,
    bucket: number,
    payload: number,
    from: 'fresh' | 'heard',
    to: 'fresh' | 'heard',
  ): void {
    const without = { ...state, [from]: state[from].with(bucket, (state[from][bucket] as number) - 1) }
    if (payload === silence) {
      this.#add({ ...without, [to]: without[to].with(bucket, (without[to][bucket] as number) + 1) })
      return
    }
    for (const step of this.#templates.deliverAll(state.template, bucket, payload))
      this.#react(without, step, { bucket: step.named[bucket] as number, to })
  }

  /** What it says to something that it hears, or when a timer ends, may come at any time. */
  #react(state: LocalState, step: LocalStep, sender?: Sender): void {
    const { role } = this.#templates.at(state.template)
    for (const payload of step.sent)
      for (const kind of ['stale', 'extra'] as const) this.#addMessage({ role, payload, kind })
    this.#advance(state, step, sender)
  }

  #advance(state: LocalState, step: LocalStep, sender?: Sender): void {
    this.#checkStep(step)
    const now = { fresh: this.#zeroCounts(step.next), heard: this.#zeroCounts(step.next) }
    for (const among of ['fresh', 'heard'] as const)
      for (const [b, count] of state[among].entries()) addCount(now[among], step.unnamed[b], count)
    if (sender) addCount(now[sender.to], sender.bucket, 1)
    this.#add({ ...state, ...now, template: step.next })
  }

  #add(state: LocalState): void {
    const { template, fresh, heard, own, awaitsTurn } = state
    const key = packed([template, awaitsTurn ? 1 : 0, own.length, ...own, ...fresh, ...heard])
    if (this.#keys.has(key)) return
    this.#keys.add(key)
    this.#states.push(state)
    this.#leaveRing(template)
    if (awaitsTurn || own.length > 0 || fresh.some(count => count > 0)) return
    const { next, to } = this.#templates.betweenRings(template)
    const members = this.#zeroCounts(next)
    for (const [b, count] of heard.entries()) addCount(members, to[b], count)
    this.#completed.set(packed([next, ...members]), { template: next, members })
  }

  /** What somebody brings to a new ring; `whole`: with this it has said all. */
  #announce(template: number, sent: readonly number[], isComplete: boolean): void {
    const { role } = this.#templates.at(template)
    for (const payload of sent) this.#addMessage({ role, payload, kind: 'stale' })
    if (!isComplete) return
    const last = sent.at(-1)
    if (last === undefined && !this.#silent.has(role)) {
      this.#silent.add(role)
      // What all seats were told may mean more now.
      this.#delivered.fill(0)
    }
    this.#addMessage({ role, payload: last ?? silence, kind: 'last' })
  }

  #addMessage(message: Message): void {
    const isSame = (one: Message) =>
      one.role === message.role && one.payload === message.payload && one.kind === message.kind
    if (!this.#messages.some(isSame)) this.#messages.push(message)
  }

  #zeroCounts(template: number): number[] {
    return Array<number>(this.#templates.at(template).buckets.length).fill(0)
  }

  #checkStep({ outcome: { breach, unhandled, emitted }, next }: LocalStep): void {
    if (breach !== undefined || unhandled) throw new Unproved(breach ?? 'an input may be unhandled')
    if (emitted.length > 0 && this.#parts.monitors.some)
      this.#emissions.add(this.#parts.monitors.heardId(this.#templates.selfOf(next), emitted))
  }
}

/** Who was heard last: where it is now. */
interface Sender {
  readonly bucket: number
  readonly to: 'fresh' | 'heard'
}

/** Of somebody who says nothing in a ring. */
const silence = -1

const maxMonitorStates = 64

function addCount(counts: number[], bucket: number | undefined, count: number): void {
  if (count > 0) counts[bucket as number] = (counts[bucket as number] as number) + count
}
