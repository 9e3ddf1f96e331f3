import type { MachineState } from '../../core/machine.ts'
import type { LocalStep } from '../orbits/template.ts'
import type { Templates } from '../orbits/templates.ts'
import type { Parts } from '../state/parts.ts'
import { packed } from '../tables/packing.ts'
import { crashed } from '../world/successor.ts'
import { type Counts, countsUpTo } from './counts.ts'

/**
 * The local state of one node in an installed ring, with the messages that it may still receive. The other members are
 * only counted, by the buckets of its template.
 *
 * A role is a class of interchangeable nodes. A template is a local state up to a renaming of nodes, and a bucket is a
 * set of peers that it cannot distinguish; bucket 0 is the node itself. A step maps each bucket to a new one for the
 * nodes that its input names (`named`), such as the sender, and to one for the rest (`unnamed`). A turn is the signal
 * that a model's `turns` clause gives each member once per ring, so that it can multicast.
 */
interface LocalState {
  readonly template: number
  /**
   * `fresh` counts the members whose last regular message of this ring is still to come, and `heard` those whose last
   * has been delivered.
   */
  readonly fresh: readonly number[]
  readonly heard: readonly number[]
  /** The payloads that the node sent on installation or in its turn and has not received yet, oldest first. */
  readonly own: readonly number[]
  /** The node has not taken its turn yet. */
  readonly awaitsTurn: boolean
}

/** A node after a complete ring: its template, and the number of other members in each of its buckets. */
export interface CompletedState {
  readonly template: number
  readonly members: readonly number[]
}

/**
 * Says when a message can be delivered. Regular messages are those sent on installation or in a turn; the term is
 * unrelated to Totem's regular configuration.
 * - `stale`: before the sender's last regular message. This covers its earlier regular messages, and any left over from
 *   an interrupted ring.
 * - `last`: as the sender's last regular message of a ring.
 * - `extra`: at any time. This covers replies and messages sent by timers.
 */
type MessageKind = 'stale' | 'last' | 'extra'
interface Message {
  readonly role: number
  readonly payload: number
  readonly kind: MessageKind
}

/** Thrown when the analysis cannot rule out a violation. The violation may be real or spurious. */
export class Unproved extends Error {}

/**
 * Computes an over-approximation of the local states of each role. The environment of a node may install any view,
 * interrupt a ring at any moment, crash and restart the node without limit, and deliver any message that some node of
 * the sender's role was found to send. Local states and messages grow together to a fixpoint.
 *
 * This is a Cartesian abstraction, which builds no global state. By induction over a concrete run, each of its messages
 * and local states is found. Some of those found occur in no run.
 */
export class ThreadModularStates {
  readonly #templates: Templates
  readonly #parts: Parts
  readonly #resetDead: (state: readonly MachineState[], role: number) => readonly MachineState[]
  readonly #states: LocalState[] = []
  readonly #keys = new Set<string>()
  readonly #messages: Message[] = []
  /** For each local state, the number of entries of `#messages` that have been applied to it. */
  readonly #delivered: number[] = []
  /** The templates of nodes that are about to install a view. */
  readonly #betweenRings = new Set<number>()
  readonly #down = new Set<number>()
  readonly #completed = new Map<string, CompletedState>()
  /** The roles whose nodes may send no message in their turn or, without turns, on installation. */
  readonly #silent = new Set<number>()
  readonly #emissions = new Set<number>()

  /** `resetDead` resets the variables that the next view overwrites without reading them. */
  constructor(
    templates: Templates,
    parts: Parts,
    resetDead: (state: readonly MachineState[], role: number) => readonly MachineState[],
  ) {
    this.#templates = templates
    this.#parts = parts
    this.#resetDead = resetDead
  }

  /** The states that a node can have after a complete ring. */
  get completed(): Iterable<CompletedState> {
    return this.#completed.values()
  }

  /** The templates of nodes that are down. */
  get down(): Iterable<number> {
    return this.#down
  }

  /**
   * Returns the states that the monitors can reach on any sequence of the emissions found and of crashes. Throws
   * `Unproved` if a monitor may fail, or if there are too many states.
   */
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

  /**
   * Computes the fixpoint, and yields regularly so that the caller can check its limits. Throws `Unproved` if a step
   * may fail.
   */
  *computeFixpoint(): Generator<void> {
    for (const role of this.#templates.roles.keys()) this.#addDown(this.#templates.down(role))
    let installed = 0
    for (let grows = true; grows;) {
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

  // ---------------------------------------------------------------- between rings

  /** Adds the template of a node that is down, and starts the node. */
  #addDown(template: number): void {
    if (this.#down.has(template)) return
    this.#down.add(template)
    const { role } = this.#templates.at(template)
    const step = this.#templates.take(template, this.#parts.start[this.#templates.firstNode(role)] as number)
    this.#checkStep(step)
    if (step.sent.length > 0) throw new Unproved('a node sends a message at startup')
    this.#leaveRing(step.next)
  }

  /** Ends a node's ring in its current state. Next it either crashes or installs another view. */
  #leaveRing(template: number): void {
    const { next } = this.#templates.betweenRings(template)
    this.#addDown(this.#templates.crashed(next).next)
    const { role } = this.#templates.at(next)
    this.#betweenRings.add(this.#templates.mapped(next, state => this.#resetDead(state, role)).next)
  }

  /** Installs every view that contains the node, with every possible leader. */
  #installViews(before: number): void {
    const { buckets } = this.#templates.at(before)
    const views = countsUpTo(buckets.map((bucket, b) => (b === 0 ? 0 : bucket.length)))
    for (const { template, counts } of [...views].flatMap(view => this.#leaderChoices(before, view))) {
      const step = this.#templates.install(template, counts)
      this.#checkStep(step)
      const fresh = this.#zeroCounts(step.next)
      for (const [b, count] of counts.entries()) addCount(fresh, step.named[b], count)
      const awaitsTurn = this.#templates.turn(step.next) !== undefined
      this.#addRegular(template, step.sent, !awaitsTurn)
      this.#add({ template: step.next, fresh, heard: this.#zeroCounts(step.next), own: step.sent, awaitsTurn })
    }
  }

  /**
   * Returns the template and the counts of a view for each possible leader. The leader is the member that comes first
   * in the order of node ids, and matters only if the spec uses that order (`idOrderUse`). The choice ignores the
   * leaders of earlier rings, which over-approximates a fixed order of ids.
   */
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

  // ---------------------------------------------------------------- within a ring

  /** Takes the steps that need no peer: the turn, the delivery of the node's own next message, and the timers. */
  #localSteps(state: LocalState): void {
    const { template, own, awaitsTurn } = state
    if (awaitsTurn) {
      const step = this.#templates.turn(template) as LocalStep
      this.#addRegular(template, step.sent, true)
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

  /** Delivers a message from every sender that its role and kind allow, including the node itself. */
  #deliver(state: LocalState, { role, payload, kind }: Message): void {
    const { role: ownRole, buckets } = this.#templates.at(state.template)
    // The node's own `stale` message must precede its last regular one. In a silent role, no such message marks the end.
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

  /** Delivers a payload from a member of `bucket`, and moves that member from the counts `from` to the counts `to`. */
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

  /** Takes a step for a delivery or a timer. Its messages may arrive at any time, in this ring or a later one. */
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

  /** Adds a local state. Its ring may be interrupted here, and is complete if no regular message is outstanding. */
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

  /**
   * Adds the regular messages of a step. `isComplete` means that the node sends no further regular message in this
   * ring.
   */
  #addRegular(template: number, sent: readonly number[], isComplete: boolean): void {
    const { role } = this.#templates.at(template)
    for (const payload of sent) this.#addMessage({ role, payload, kind: 'stale' })
    if (!isComplete) return
    const last = sent.at(-1)
    if (last === undefined && !this.#silent.has(role)) {
      this.#silent.add(role)
      // `#deliver` allows more for a silent role, so all messages must be applied again.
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

/** The sender of the message that a step received: its new bucket, and the counts that it joins. */
interface Sender {
  readonly bucket: number
  readonly to: 'fresh' | 'heard'
}

/** The pseudo-payload that ends the regular messages of a member that sends none. Its delivery runs no step. */
const silence = -1

const maxMonitorStates = 64

function addCount(counts: number[], bucket: number | undefined, count: number): void {
  if (count > 0) counts[bucket as number] = (counts[bucket as number] as number) + count
}
