import type { Named } from '../../../core/machine.ts'
import { key, type Value } from '../../../core/value.ts'
import { roundLimit } from '../../../core/views.ts'
import { packed } from '../../tables/packing.ts'
import { Interner } from '../../tables/pairs.ts'
import type { Locals } from '../locals.ts'
import { type TimerSet, union } from '../timer-sets.ts'
import { livelockText, RingGraph } from './livelock.ts'
import { full, type Mode, over, own } from './modes.ts'
import { type RingOrder, turn } from './order-text.ts'
import type { ViewInputs } from './view-inputs.ts'

/** A ring between its installation and its last delivery. `members` are ascending node indices; the other arrays are by member. */
export interface Ring {
  readonly members: readonly number[]
  readonly locals: readonly number[]
  /** The member's multicasts that no member of its group has received yet, oldest first. */
  readonly pending: readonly (readonly Value[])[]
  /** Whether the member is still waiting for its turn to send. */
  readonly mute: readonly boolean[]
}

/** One possible result of a ring. */
export interface RingResult extends Omit<Ring, 'mute'> {
  /** The signals for the monitors, in order. */
  readonly left: readonly Emission[]
  readonly order: RingOrder
  /** The timers that any order with this result arms. A run can take all of these orders in turn. */
  readonly arms?: TimerSet
  readonly breach?: string
}

export interface Emission {
  readonly node: number
  readonly signals: readonly Named[]
}

/** An intermediate state of a ring. Payloads and signals are interned, so that equal states have equal keys. */
interface RingState {
  readonly locals: readonly number[]
  readonly queues: readonly (readonly number[])[]
  readonly mute: readonly boolean[]
  readonly modes: readonly Mode[]
  readonly left: readonly number[]
  readonly arms?: TimerSet
  readonly order: RingOrder
}

/** The limit on states of one ring. Beyond it, the members reply to each other for ever or have too many interleavings. */
const mostRingStates = 20 * roundLimit
export const tooManyInterleavings = 'a ring has too many interleavings to explore'

/**
 * Explores every delivery order of a ring's multicasts. An order is total, shared by all members and FIFO per sender. Equal results
 * are returned once, with the first order that produces them. A reachable state from which no order ends is a livelock.
 */
export class RingOrders {
  readonly #inputs: ViewInputs
  readonly #locals: readonly Locals[]
  readonly #listening: boolean
  readonly #pulse: (reached?: string) => void
  readonly #emissions = new Interner<Emission>()
  readonly #known = new Map<string, readonly RingResult[]>()

  /** `listening`: the model has monitors. `pulse` is `Parts.pulse`, and may throw. */
  constructor(inputs: ViewInputs, locals: readonly Locals[], listening: boolean, pulse: (reached?: string) => void) {
    this.#pulse = pulse
    this.#inputs = inputs
    this.#locals = locals
    this.#listening = listening
  }

  /** Installs a view at one member. Returns its next state, its multicasts, whether it awaits a turn, and its emitted signals. */
  install(node: number, local: number, members: readonly number[]) {
    const { said, ...made } = this.#take(node, local, this.#inputs.installed(node, members))
    return { ...made, said: said.map(one => this.#inputs.at(one)), mute: this.#inputs.turn(node) >= 0 }
  }

  /** The payloads among the signals that left a stack. */
  said(signals: readonly Named[]): Value[] {
    return this.#multicasts(signals).map(one => this.#inputs.at(one))
  }

  /** The possible results of delivering every multicast to every member. */
  settled(ring: Ring): readonly RingResult[] {
    return this.#ends(ring, [ring.members.map((_, i) => i)], false)
  }

  /**
   * The possible results of interrupting a ring. Its members continue in `groups` (indices into `members`); a member in no group went
   * down. Each group delivers a prefix of one common order, and then only messages of its own members. A multicast that its sender's
   * group did not deliver stays pending for the next ring. A member that had no turn sends nothing for it.
   */
  abandoned(ring: Ring, groups: readonly (readonly number[])[]): readonly RingResult[] {
    return this.#ends(ring, groups, true)
  }

  #ends(ring: Ring, groups: readonly (readonly number[])[], interrupted: boolean): readonly RingResult[] {
    const queues = ring.pending.map(all => all.map(one => this.#inputs.payload(one)))
    const { locals, mute } = ring
    const start: RingState = { locals, queues, mute, modes: groups.map(() => full), left: [], order: [] }
    const name = `${interrupted} ${ring.members} ${JSON.stringify(groups)} ${keyOf(start)}`
    const known = this.#known.get(name)
    if (known) return known
    const made = this.#explore(ring, groups, interrupted, start)
    this.#known.set(name, made)
    return made
  }

  #explore(
    ring: Ring,
    groups: readonly (readonly number[])[],
    interrupted: boolean,
    start: RingState,
  ): readonly RingResult[] {
    const seen = new Map([[keyOf(start), 0]])
    const graph = new RingGraph()
    const queue = [start]
    const ends = new Map<string, RingResult>()
    const end = (state: RingState, breach?: string) => {
      const name = `${keyOf({ ...state, mute: [], modes: [], arms: undefined })} ${breach}`
      const first = ends.get(name) ?? this.#endOf(ring, state, breach)
      ends.set(name, { ...first, arms: union(first.arms, state.arms) })
    }
    for (let at = 0; at < queue.length; at++) {
      const state = queue[at] as RingState
      if (at % 64 === 63) this.#pulse()
      // Replies that never repeat a state are cut off at the same length as in `ViewRounds`.
      if (state.order.length > roundLimit) return [this.#endOf(ring, start, livelockText)]
      if (at > mostRingStates) {
        this.#pulse(`${mostRingStates} states in one ring`)
        // A caller that cannot stop at a limit must not lose the transition.
        return [this.#endOf(ring, state, tooManyInterleavings)]
      }
      const done = interrupted
        ? state.modes.every(mode => mode === over)
        : state.queues.every(one => one.length === 0) && !state.mute.includes(true)
      if (done) {
        end(state)
        graph.addEnd(at)
        continue
      }
      for (const next of this.#steps(ring, groups, interrupted, state)) {
        if (typeof next === 'string') {
          end(state, next)
          graph.addEnd(at)
          continue
        }
        const name = keyOf(next)
        const known = seen.get(name)
        graph.addEdge(at, known ?? queue.length)
        if (known === undefined) seen.set(name, queue.push(next) - 1)
      }
    }
    const livelocked = queue[graph.firstLivelocked(queue.length)]
    if (livelocked) end(livelocked, livelockText)
    return [...ends.values()]
  }

  /** The successors of a ring state. A string is a runtime error. */
  #steps(
    ring: Ring,
    groups: readonly (readonly number[])[],
    interrupted: boolean,
    state: RingState,
  ): (RingState | string)[] {
    const found: (RingState | string)[] = []
    const modeOf = (i: number) => state.modes[groups.findIndex(one => one.includes(i))]
    // Turns come first, so that the simplest order is the one reported for a result.
    for (const [i, mute] of state.mute.entries())
      if (mute && modeOf(i) === full) found.push(this.#takeTurn(ring, i, state))
    for (let sender = 0; sender < ring.members.length; sender++) {
      const queue = state.queues[sender] as readonly number[]
      // A multicast that the sender's own group does not deliver counts as never sent.
      if (queue.length > 0 && modeOf(sender) !== over) found.push(this.#deliver(ring, groups, sender, state))
    }
    if (interrupted)
      for (const [g, mode] of state.modes.entries())
        if (mode !== over) found.push({ ...state, modes: state.modes.with(g, (mode + 1) as Mode) })
    return found
  }

  #takeTurn(ring: Ring, i: number, state: RingState): RingState | string {
    const node = ring.members[i] as number
    const { next, said, heard, arms, breach } = this.#take(node, state.locals[i] as number, this.#inputs.turn(node))
    if (breach !== undefined) return breach
    return {
      ...state,
      locals: state.locals.with(i, next),
      queues: state.queues.with(i, [...(state.queues[i] as number[]), ...said]),
      arms: union(state.arms, arms),
      mute: state.mute.with(i, false),
      left: this.#recorded(node, state.left, heard),
      order: [...state.order, turn(node)],
    }
  }

  #recorded(node: number, left: readonly number[], heard: Emission | undefined): readonly number[] {
    if (!heard || !this.#listening) return left
    return [...left, this.#emissions.id(`${node} ${heard.signals.map(key).join()}`, () => heard)]
  }

  #deliver(ring: Ring, groups: readonly (readonly number[])[], sender: number, state: RingState): RingState | string {
    const [payload = 0, ...rest] = state.queues[sender] as readonly number[]
    const from = ring.members[sender] as number
    const [locals, queues] = [[...state.locals], [...state.queues]]
    let { left, arms } = state
    queues[sender] = rest
    const takers = groups.flatMap((group, g) =>
      state.modes[g] === full || (state.modes[g] === own && group.includes(sender)) ? group : [],
    )
    for (const i of [...takers].sort((a, b) => a - b)) {
      const node = ring.members[i] as number
      const {
        next,
        said,
        heard,
        arms: armed,
        breach,
      } = this.#take(node, locals[i] as number, this.#inputs.delivered(node, payload, from))
      if (breach !== undefined) return breach
      locals[i] = next
      arms = union(arms, armed)
      queues[i] = [...(queues[i] as number[]), ...said]
      left = this.#recorded(node, left, heard)
    }
    return { ...state, locals, queues, left, arms, order: [...state.order, from] }
  }

  #take(node: number, local: number, input: number) {
    const { next, signals, emitted, arms, breach } = (this.#locals[node] as Locals).take(local, input)
    const heard: Emission | undefined = emitted.length > 0 ? { node, signals: emitted } : undefined
    return { next, said: this.#multicasts(signals), heard, arms, breach }
  }

  #multicasts(signals: readonly Named[]): number[] {
    return signals.map(one => this.#inputs.said(one)).filter(one => one >= 0)
  }

  #endOf({ members }: Ring, { locals, queues, left, order }: RingState, breach?: string): RingResult {
    return {
      members,
      locals,
      order,
      left: left.map(id => this.#emissions.at(id)),
      pending: queues.map(queue => queue.map(id => this.#inputs.at(id))),
      ...(breach !== undefined && { breach }),
    }
  }
}

/** The key of a ring state. It omits `order`, so that orders with the same effect are merged. */
function keyOf({ locals, queues, mute, modes, left, arms }: RingState): string {
  const numbers = [...locals]
  for (const queue of queues) numbers.push(queue.length, ...queue)
  for (const one of mute) numbers.push(one ? 1 : 0)
  numbers.push(...modes, ...left)
  return `${arms ?? ''} ${packed(numbers)}`
}
