import {
  Breach,
  type Effect,
  type Input,
  type Left,
  type MachineState,
  type Named,
  type NodeId,
  type Watch,
} from './machine.ts'
import { compare, rec, SortedSet, search } from './value.ts'

const noEffects: readonly Effect[] = []

/** A mutable state during a step. */
export type Open<S> = { -readonly [K in keyof S]: S[K] }

/** The data that a machine's functions may read outside a step, in defaults and initial values. */
export interface Given<C> {
  readonly self: NodeId
  readonly config: C
}

/** The data that a machine's functions may read during a step. */
export interface Reading<C, S> extends Given<C> {
  readonly state: S
}

/**
 * The context of a machine's step in progress, which its handler and routines read and write. Conditions pass through `asked` and
 * assignments through `wrote`, so that coverage and refusals are derived from the code that actually runs.
 */
export class Work<C, S extends MachineState> implements Reading<C, Open<S>> {
  readonly self: NodeId
  readonly config: C
  readonly state: Open<S>
  /** In the order in which they were caused. */
  effects: readonly Effect[] = noEffects
  refused: { readonly site?: number; readonly reason?: string } | undefined
  /** Whether any field was assigned, even to its previous value. */
  touched = false
  readonly #watch: Watch | undefined
  readonly #left: Left | undefined

  constructor(context: Given<C>, state: Open<S>, watch: Watch | undefined, left?: Left) {
    this.self = context.self
    this.config = context.config
    this.state = state
    this.#watch = watch
    this.#left = left
  }

  /** Reports the outcome of the condition at a site to the watcher, and returns it. */
  asked(site: number, held: boolean): boolean {
    this.#watch?.(site, held)
    return held
  }

  /** Reports the value of the assignment at a site, and returns it. `T` is the field's type, never a narrower one. */
  wrote<T>(site: number, value: NoInfer<T>): T {
    this.#watch?.(site, undefined, value)
    this.touched = true
    return value
  }

  /** Goes to another phase. */
  become(site: number, phase: NonNullable<S['phase']>): void {
    this.#watch?.(site)
    this.touched = true
    this.state.phase = phase
  }

  /** Records that the guard at this site, in the handler's own body, failed. */
  refuse(site: number): void {
    this.refused = { site }
  }

  ignore(reason: string): void {
    this.refused = { reason }
  }

  /** Sending to an empty set has no effect. */
  send(message: Named, to: NodeId | SortedSet<NodeId>): void {
    const nodes = typeof to === 'number' ? new SortedSet([to]) : to
    if (nodes.size > 0) this.#addEffect({ kind: 'send', message, to: nodes })
  }

  emit(signal: Named): void {
    this.#addEffect({ kind: 'emit', signal })
  }

  /** Starts or restarts a timer. It fires after `least` to `most` milliseconds. */
  arm(timer: Named, least: number, most = least): void {
    this.#addEffect({ kind: 'arm', timer, least, most })
    const running = this.state.armed
    const at = placeOf(running, timer)
    if (at < 0) this.#setArmed(new SortedSet(running.items.toSpliced(-1 - at, 0, timer)))
  }

  /** Stops a timer; no effect if it does not run. */
  cancel(timer: Named): void {
    if (placeOf(this.state.armed, timer) < 0) return
    this.#addEffect({ kind: 'cancel', timer })
    this.disarm(timer)
  }

  /** Removes a timer that fired or was cancelled from the armed set. */
  disarm(timer: Named): void {
    this.#setArmed(disarmed(this.state.armed, timer))
  }

  #addEffect(effect: Effect): void {
    // Most steps have one effect, and pushing to an empty array would allocate seventeen slots.
    if (this.effects === noEffects) this.effects = [effect]
    else (this.effects as Effect[]).push(effect)
  }

  #setArmed(timers: SortedSet<Named>): void {
    this.touched = true
    this.state.armed = timers
  }

  /**
   * Returns the milliseconds until a timer fires: 0 if it is not armed, and its full duration if this step armed it. Throws a
   * `Breach` at `where` if the host does not provide remaining times.
   */
  left(where: string, timer: Named): number {
    if (placeOf(this.state.armed, timer) < 0) return 0
    const own = this.effects.findLast(one => one.kind === 'arm' && compare(one.timer, timer) === 0)
    if (own?.kind === 'arm') return own.least
    if (!this.#left) throw new Breach(where, `the remaining time of ${timer.kind} is not available here`)
    return this.#left(timer)
  }

  /** Checks a monitor's assertion. */
  assert(site: number, property: string, held: boolean): void {
    if (!this.asked(site, held)) this.#addEffect({ kind: 'failed', property, site })
  }
}

/** An input in the uniform form that handlers take. */
export interface Incoming {
  readonly name: string
  readonly body: Named
  /** The sender of a message, otherwise 0. */
  readonly from: NodeId
  /** The node that emitted a signal, for a monitor, otherwise 0. */
  readonly at: NodeId
}

export function incoming(input: Input): Incoming {
  const body = bodyOf(input)
  const from = input.kind === 'message' ? input.from : 0
  const at = input.kind === 'signal' ? (input.at ?? 0) : 0
  return { name: body.kind, body, from, at }
}

/** Returns the message, signal or timer of an input. Its `kind` is the input's name. */
export function bodyOf(input: Input): Named {
  switch (input.kind) {
    case 'start':
      return startBody
    case 'message':
      return input.message
    case 'signal':
      return input.signal
    case 'timer':
      return input.timer
  }
}
const startBody: Named = rec({ kind: 'start' })

/** Returns the armed set without this timer. */
export function disarmed(running: SortedSet<Named>, timer: Named): SortedSet<Named> {
  const at = placeOf(running, timer)
  return at < 0 ? running : new SortedSet(running.items.toSpliced(at, 1))
}

/**
 * Returns the index of a timer in the armed set, or `-1 - insertionIndex` if it is absent. Usually few timers are armed and most have
 * no parameters, so a linear scan by name is faster than a binary search over records.
 */
export function placeOf(running: SortedSet<Named>, timer: Named): number {
  const { items } = running
  if (items.length > 16) return search(items, timer)
  for (let i = 0; i < items.length; i++) {
    const one = items[i] as Named
    if (one === timer) return i
    const order = one.kind === timer.kind ? compare(one, timer) : compare(one.kind, timer.kind)
    if (order >= 0) return order === 0 ? i : -1 - i
  }
  return -1 - items.length
}
