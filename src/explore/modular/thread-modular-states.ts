import type { MachineState } from '../../core/machine.ts'
import type { Move } from '../orbits/template.ts'
import type { Templates } from '../orbits/templates.ts'
import type { Parts } from '../state/parts.ts'
import { packed } from '../tables/packing.ts'
import { crashed } from '../world/successor.ts'
import { type Counts, choices } from './counts.ts'

/** One node in a ring that it has installed; of the others only what it may still hear of them, by buckets of its template. */
interface Seat {
  readonly kind: number
  /** How many members are still to be heard to the end of what they say in this ring, and how many have been. */
  readonly fresh: readonly number[]
  readonly heard: readonly number[]
  /** What it said in this ring itself and has not heard yet, oldest first. */
  readonly own: readonly number[]
  /** Its turn to speak is still to come. */
  readonly mute: boolean
}

/** A node when its ring is complete: its template, and how many members of the ring are in each of its buckets. */
export interface Ended {
  readonly kind: number
  readonly members: readonly number[]
}

/**
 * `stale`: from a ring that was given up, heard before what the same node says in this one; `last`: what a member says in a ring
 * last; `extra`: said at any other time.
 */
type Sort = 'stale' | 'last' | 'extra'
interface Word {
  readonly role: number
  readonly payload: number
  readonly sort: Sort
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
export class Seats {
  readonly #templates: Templates
  readonly #parts: Parts
  readonly #overwritten: (state: readonly MachineState[], role: number) => readonly MachineState[]
  readonly #seats: Seat[] = []
  readonly #names = new Set<string>()
  readonly #words: Word[] = []
  /** By seat, how many of the words it was told. */
  readonly #told: number[] = []
  /** Templates of nodes that are about to install a view, and of nodes that are down. */
  readonly #between = new Set<number>()
  readonly #down = new Set<number>()
  readonly #ended = new Map<string, Ended>()
  /** Roles whose nodes may say nothing in a ring. */
  readonly #silent = new Set<number>()
  readonly #heard = new Set<number>()

  /** `overwritten`: a local state without what it does not matter for the next view. */
  constructor(
    templates: Templates,
    parts: Parts,
    overwritten: (state: readonly MachineState[], role: number) => readonly MachineState[],
  ) {
    this.#templates = templates
    this.#parts = parts
    this.#overwritten = overwritten
  }

  /** What nodes may be when no ring is open. */
  get ended(): Iterable<Ended> {
    return this.#ended.values()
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
      this.#heard.add(monitors.heardId(this.#templates.first(role) + 1, crashed))
    const reached = new Set([0])
    for (const one of reached)
      for (const what of this.#heard) {
        reached.add(monitors.after(one, what))
        if (monitors.take().length > 0) throw new Unproved('a monitor assertion may fail')
        if (reached.size > mostMonitors) throw new Unproved('monitors have too many states')
      }
    return [...reached]
  }

  /** Finds them all; yields now and then. Throws `Unproved` where something may breach. */
  *fill(): Generator<void> {
    for (const role of this.#templates.roles.keys()) this.#goesDown(this.#templates.down(role))
    let installed = 0
    for (let grows = true; grows; ) {
      grows = false
      for (const kind of [...this.#between].slice(installed)) {
        installed++
        grows = true
        this.#installs(kind)
        yield
      }
      for (let i = 0; i < this.#seats.length; i++) {
        const seat = this.#seats[i] as Seat
        if (this.#told[i] === undefined) this.#alone(seat)
        for (let at = this.#told[i] ?? 0; at < this.#words.length; at++) this.#hears(seat, this.#words[at] as Word)
        grows ||= this.#told[i] !== this.#words.length
        this.#told[i] = this.#words.length
        if (i % 64 === 0) yield
      }
    }
  }

  // ---------------------------------------------------------------- between two rings

  #goesDown(kind: number): void {
    if (this.#down.has(kind)) return
    this.#down.add(kind)
    const { role } = this.#templates.at(kind)
    const move = this.#templates.take(kind, this.#parts.start[this.#templates.first(role)] as number)
    this.#checked(move)
    if (move.said.length > 0) throw new Unproved('a node sends a message at startup')
    this.#rests(move.next)
  }

  /** The next view may come, or a crash. */
  #rests(kind: number): void {
    const { next } = this.#templates.rested(kind)
    this.#goesDown(this.#templates.crashed(next).next)
    const { role } = this.#templates.at(next)
    this.#between.add(this.#templates.changed(next, state => this.#overwritten(state, role)).next)
  }

  /** Any view that it may be in, whoever of its members comes first in the order of ids. */
  #installs(before: number): void {
    const { buckets } = this.#templates.at(before)
    const views = choices(buckets.map((one, b) => (b === 0 ? 0 : one.length)))
    for (const { kind, counts } of [...views].flatMap(view => this.#led(before, view))) {
      const move = this.#templates.install(kind, counts)
      this.#checked(move)
      const fresh = this.#none(move.next)
      for (const [b, count] of counts.entries()) put(fresh, move.meant[b], count)
      const mute = this.#templates.turn(move.next) !== undefined
      this.#says(kind, move.said, !mute)
      this.#add({ kind: move.next, fresh, heard: this.#none(move.next), own: move.said, mute })
    }
  }

  /** Nothing is kept of who came first in other rings. */
  #led(kind: number, counts: Counts): readonly { readonly kind: number; readonly counts: Counts }[] {
    if (!this.#templates.ordering) return [{ kind, counts }]
    return counts.flatMap((some, first) => {
      if (some === 0 && first > 0) return []
      const { next, rest, meant } = this.#templates.follow(kind, first)
      const led = this.#none(next)
      for (const [b, count] of counts.entries()) put(led, rest[b], b === first && b > 0 ? count - 1 : count)
      if (first > 0) put(led, meant[first], 1)
      return [{ kind: next, counts: led }]
    })
  }

  // ---------------------------------------------------------------- in a ring

  /** What needs nobody else: its turn, its own words, its timers. */
  #alone(seat: Seat): void {
    const { kind, own, mute } = seat
    if (mute) {
      const move = this.#templates.turn(kind) as Move
      this.#says(kind, move.said, true)
      this.#goesOn({ ...seat, own: [...own, ...move.said], mute: false }, move)
    }
    const [first] = own
    if (first !== undefined)
      for (const move of this.#templates.hear(kind, 0, first)) this.#answers({ ...seat, own: own.slice(1) }, move)
    const { role, local } = this.#templates.at(kind)
    for (const input of this.#templates.locals(role).states.at(local).timers)
      this.#answers(seat, this.#templates.take(kind, input))
  }

  #hears(seat: Seat, { role, payload, sort }: Word): void {
    const { role: ownRole, buckets } = this.#templates.at(seat.kind)
    const speaks = seat.mute || seat.own.length > 0 || this.#silent.has(role)
    if (role === ownRole && (sort === 'extra' || (sort === 'stale' && speaks)))
      for (const move of this.#templates.hear(seat.kind, 0, payload)) this.#answers(seat, move)
    for (const [b, [one = -1]] of buckets.entries()) {
      if (b === 0 || this.#templates.roleOf[one] !== role) continue
      if ((seat.fresh[b] as number) > 0) this.#hearsFrom(seat, b, payload, 'fresh', sort === 'last' ? 'heard' : 'fresh')
      if ((seat.heard[b] as number) > 0 && sort === 'extra') this.#hearsFrom(seat, b, payload, 'heard', 'heard')
    }
  }

  /** One of a bucket is heard, and then is among these. */
  #hearsFrom(seat: Seat, bucket: number, payload: number, from: 'fresh' | 'heard', to: 'fresh' | 'heard'): void {
    const left = { ...seat, [from]: seat[from].with(bucket, (seat[from][bucket] as number) - 1) }
    if (payload === silence) {
      this.#add({ ...left, [to]: left[to].with(bucket, (left[to][bucket] as number) + 1) })
      return
    }
    for (const move of this.#templates.hear(seat.kind, bucket, payload))
      this.#answers(left, move, { bucket: move.meant[bucket] as number, to })
  }

  /** What it says to something that it hears, or when a timer ends, may come at any time. */
  #answers(seat: Seat, move: Move, speaker?: Speaker): void {
    const { role } = this.#templates.at(seat.kind)
    for (const payload of move.said) for (const sort of ['stale', 'extra'] as const) this.#word({ role, payload, sort })
    this.#goesOn(seat, move, speaker)
  }

  #goesOn(seat: Seat, move: Move, speaker?: Speaker): void {
    this.#checked(move)
    const now = { fresh: this.#none(move.next), heard: this.#none(move.next) }
    for (const among of ['fresh', 'heard'] as const)
      for (const [b, count] of seat[among].entries()) put(now[among], move.rest[b], count)
    if (speaker) put(now[speaker.to], speaker.bucket, 1)
    this.#add({ ...seat, ...now, kind: move.next })
  }

  #add(seat: Seat): void {
    const { kind, fresh, heard, own, mute } = seat
    const name = packed([kind, mute ? 1 : 0, own.length, ...own, ...fresh, ...heard])
    if (this.#names.has(name)) return
    this.#names.add(name)
    this.#seats.push(seat)
    this.#rests(kind)
    if (mute || own.length > 0 || fresh.some(count => count > 0)) return
    const { next, to } = this.#templates.rested(kind)
    const members = this.#none(next)
    for (const [b, count] of heard.entries()) put(members, to[b], count)
    this.#ended.set(packed([next, ...members]), { kind: next, members })
  }

  /** What somebody brings to a new ring; `whole`: with this it has said all. */
  #says(kind: number, said: readonly number[], whole: boolean): void {
    const { role } = this.#templates.at(kind)
    for (const payload of said) this.#word({ role, payload, sort: 'stale' })
    if (!whole) return
    const last = said.at(-1)
    if (last === undefined && !this.#silent.has(role)) {
      this.#silent.add(role)
      // What all seats were told may mean more now.
      this.#told.fill(0)
    }
    this.#word({ role, payload: last ?? silence, sort: 'last' })
  }

  #word(word: Word): void {
    const isSame = (one: Word) => one.role === word.role && one.payload === word.payload && one.sort === word.sort
    if (!this.#words.some(isSame)) this.#words.push(word)
  }

  #none(kind: number): number[] {
    return Array<number>(this.#templates.at(kind).buckets.length).fill(0)
  }

  #checked({ outcome: { breach, unhandled, emitted }, next }: Move): void {
    if (breach !== undefined || unhandled) throw new Unproved(breach ?? 'an input may be unhandled')
    if (emitted.length > 0 && this.#parts.monitors.some)
      this.#heard.add(this.#parts.monitors.heardId(this.#templates.selfOf(next), emitted))
  }
}

/** Who was heard last: where it is now. */
interface Speaker {
  readonly bucket: number
  readonly to: 'fresh' | 'heard'
}

/** Of somebody who says nothing in a ring. */
const silence = -1

const mostMonitors = 64

function put(counts: number[], bucket: number | undefined, count: number): void {
  if (count > 0) counts[bucket as number] = (counts[bucket as number] as number) + count
}
