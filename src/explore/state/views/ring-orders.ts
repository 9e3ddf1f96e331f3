import type { Named } from '../../../core/machine.ts'
import { key, type Value } from '../../../core/value.ts'
import { roundLimit } from '../../../core/views.ts'
import { packed } from '../../tables/packing.ts'
import { Interner } from '../../tables/pairs.ts'
import type { Locals } from '../locals.ts'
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
export interface End extends Omit<Ring, 'mute'> {
  /** The signals for the monitors, in order. */
  readonly left: readonly Heard[]
  readonly order: RingOrder
  readonly breach?: string
}

export interface Heard {
  readonly node: number
  readonly signals: readonly Named[]
}

/** An intermediate state of a ring. Payloads and signals are interned, so that equal states have equal keys. */
interface Course {
  readonly locals: readonly number[]
  readonly queues: readonly (readonly number[])[]
  readonly mute: readonly boolean[]
  readonly modes: readonly Mode[]
  readonly left: readonly number[]
  readonly order: RingOrder
}

/** The limit on states of one ring. Beyond it, the members reply to each other for ever or have too many interleavings. */
const mostCourses = 20 * roundLimit

/**
 * Explores every delivery order of a ring's multicasts. An order is total, shared by all members and FIFO per sender. Equal results
 * are returned once, with the first order that produces them.
 */
export class RingOrders {
  readonly #inputs: ViewInputs
  readonly #locals: readonly Locals[]
  readonly #listening: boolean
  readonly #pulse: () => void
  readonly #heard = new Interner<Heard>()
  readonly #known = new Map<string, readonly End[]>()

  /** `listening`: the model has monitors. `pulse` is called periodically, and may throw. */
  constructor(inputs: ViewInputs, locals: readonly Locals[], listening: boolean, pulse: () => void) {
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
    return this.#said(signals).map(one => this.#inputs.at(one))
  }

  /** The possible results of delivering every multicast to every member. */
  settled(ring: Ring): readonly End[] {
    return this.#ends(ring, [ring.members.map((_, i) => i)], false)
  }

  /**
   * The possible results of interrupting a ring. Its members continue in `groups` (indices into `members`); a member in no group went
   * down. Each group delivers a prefix of one common order, and then only messages of its own members. A multicast that its sender's
   * group did not deliver stays pending for the next ring. A member that had no turn sends nothing for it.
   */
  abandoned(ring: Ring, groups: readonly (readonly number[])[]): readonly End[] {
    return this.#ends(ring, groups, true)
  }

  #ends(ring: Ring, groups: readonly (readonly number[])[], stops: boolean): readonly End[] {
    const queues = ring.pending.map(all => all.map(one => this.#inputs.payload(one)))
    const { locals, mute } = ring
    const start: Course = { locals, queues, mute, modes: groups.map(() => full), left: [], order: [] }
    const name = `${stops} ${ring.members} ${JSON.stringify(groups)} ${nameOf(start)}`
    const known = this.#known.get(name)
    if (known) return known
    const made = this.#explore(ring, groups, stops, start)
    this.#known.set(name, made)
    return made
  }

  #explore(ring: Ring, groups: readonly (readonly number[])[], stops: boolean, start: Course): readonly End[] {
    const seen = new Set([nameOf(start)])
    const queue = [start]
    const ends = new Map<string, End>()
    const end = (course: Course, breach?: string) => {
      const name = `${nameOf({ ...course, mute: [], modes: [] })} ${breach}`
      if (!ends.has(name)) ends.set(name, this.#endOf(ring, course, breach))
    }
    for (let at = 0; at < queue.length; at++) {
      const course = queue[at] as Course
      if (at % 64 === 63) this.#pulse()
      if (at > mostCourses) return [this.#endOf(ring, course, 'a ring has too many interleavings to explore')]
      const done = stops
        ? course.modes.every(mode => mode === over)
        : course.queues.every(one => one.length === 0) && !course.mute.includes(true)
      if (done) {
        end(course)
        continue
      }
      for (const next of this.#steps(ring, groups, stops, course)) {
        if (typeof next === 'string') {
          end(course, next)
          continue
        }
        const count = seen.size
        if (seen.add(nameOf(next)).size > count) queue.push(next)
      }
    }
    return [...ends.values()]
  }

  /** The successors of a ring state. A string is a runtime error. */
  #steps(ring: Ring, groups: readonly (readonly number[])[], stops: boolean, course: Course): (Course | string)[] {
    const found: (Course | string)[] = []
    const modeOf = (i: number) => course.modes[groups.findIndex(one => one.includes(i))]
    // Turns come first, so that the simplest order is the one reported for a result.
    for (const [i, mute] of course.mute.entries())
      if (mute && modeOf(i) === full) found.push(this.#speak(ring, i, course))
    for (let sender = 0; sender < ring.members.length; sender++) {
      const queue = course.queues[sender] as readonly number[]
      // A multicast that the sender's own group does not deliver counts as never sent.
      if (queue.length > 0 && modeOf(sender) !== over) found.push(this.#deliver(ring, groups, sender, course))
    }
    if (stops)
      for (const [g, mode] of course.modes.entries())
        if (mode !== over) found.push({ ...course, modes: course.modes.with(g, (mode + 1) as Mode) })
    return found
  }

  #speak(ring: Ring, i: number, course: Course): Course | string {
    const node = ring.members[i] as number
    const { next, said, heard, breach } = this.#take(node, course.locals[i] as number, this.#inputs.turn(node))
    if (breach !== undefined) return breach
    return {
      ...course,
      locals: course.locals.with(i, next),
      queues: course.queues.with(i, [...(course.queues[i] as number[]), ...said]),
      mute: course.mute.with(i, false),
      left: this.#listened(node, course.left, heard),
      order: [...course.order, turn(node)],
    }
  }

  #listened(node: number, left: readonly number[], heard: Heard | undefined): readonly number[] {
    if (!heard || !this.#listening) return left
    return [...left, this.#heard.id(`${node} ${heard.signals.map(key).join()}`, () => heard)]
  }

  #deliver(ring: Ring, groups: readonly (readonly number[])[], sender: number, course: Course): Course | string {
    const [payload = 0, ...rest] = course.queues[sender] as readonly number[]
    const from = ring.members[sender] as number
    const [locals, queues] = [[...course.locals], [...course.queues]]
    let { left } = course
    queues[sender] = rest
    const takers = groups.flatMap((group, g) =>
      course.modes[g] === full || (course.modes[g] === own && group.includes(sender)) ? group : [],
    )
    for (const i of [...takers].sort((a, b) => a - b)) {
      const node = ring.members[i] as number
      const { next, said, heard, breach } = this.#take(
        node,
        locals[i] as number,
        this.#inputs.delivered(node, payload, from),
      )
      if (breach !== undefined) return breach
      locals[i] = next
      queues[i] = [...(queues[i] as number[]), ...said]
      left = this.#listened(node, left, heard)
    }
    return { ...course, locals, queues, left, order: [...course.order, from] }
  }

  #take(node: number, local: number, input: number) {
    const { next, signals, emitted, breach } = (this.#locals[node] as Locals).take(local, input)
    const heard: Heard | undefined = emitted.length > 0 ? { node, signals: emitted } : undefined
    return { next, said: this.#said(signals), heard, breach }
  }

  #said(signals: readonly Named[]): number[] {
    return signals.map(one => this.#inputs.said(one)).filter(one => one >= 0)
  }

  #endOf({ members }: Ring, { locals, queues, left, order }: Course, breach?: string): End {
    return {
      ...{ members, locals, order, left: left.map(id => this.#heard.at(id)) },
      pending: queues.map(queue => queue.map(id => this.#inputs.at(id))),
      ...(breach !== undefined && { breach }),
    }
  }
}

/** The key of a ring state. It omits `order`, so that orders with the same effect are merged. */
function nameOf({ locals, queues, mute, modes, left }: Course): string {
  const numbers = [...locals]
  for (const queue of queues) numbers.push(queue.length, ...queue)
  for (const one of mute) numbers.push(one ? 1 : 0)
  numbers.push(...modes, ...left)
  return packed(numbers)
}
