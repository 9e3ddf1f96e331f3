/*
 * Puts the events of all machines on one time base. Durations come from the monotonic clocks, which an operator or a time service cannot
 * set. The messages between the machines give the offsets of those clocks. The system clocks only label the result.
 */

import { groupedBy } from '../core/lists.ts'
import type { ClockLink, Instant, Sample } from '../trace/instants.ts'
import { alignedClocks, type Scale, scaled } from './clock-offsets.ts'
import type { Key, Period } from './entries.ts'

/** A period of a monotonic clock in which one daemon's system clock was `lead` milliseconds ahead of it. */
export interface Reading {
  readonly machine: Key
  readonly clock: string
  readonly lead: number
  readonly from: number
  until: number
}

/** By how much a machine's system clock was ahead of the time base, at least and at most. */
export interface Skew {
  readonly machine: Key
  readonly least: number
  readonly most: number
}

/** What the clocks leave open about a length on the time base. */
export interface ClockErrors {
  /** It is empty if the system clocks agree. */
  readonly skews: readonly Skew[]
  /** The rate of the slowest monotonic clock, as a share of that of the time base, which follows the fastest. */
  readonly pace: number
  /** The periods that only a system clock has measured, because no message relates a machine's clock before them to that after them. */
  readonly seams: readonly (Period & { readonly machine: Key })[]
}

/** A rate is measured over this time. */
const paceMs = 5000
/** Time services slew a clock by up to a twelfth in either direction. */
const leastPace = 11 / 13

/** System clocks that differ by less need no correction. */
const toleranceMs = 50

/** Whether the system clocks can serve as the time base: none was set, and no message has arrived before it was sent. */
export function clocksAgree(readings: readonly Reading[], links: readonly ClockLink[]): boolean {
  const leads = new Map(readings.map(one => [one.clock, one.lead]))
  const isCausal = (from: string, to: string, { sent, received }: Sample): boolean =>
    received + (leads.get(to) ?? Infinity) >= sent + (leads.get(from) ?? -Infinity) - toleranceMs
  const isInOrder = (one: Reading, i: number, own: readonly Reading[]): boolean =>
    one.from + one.lead >= (own[i - 1]?.from ?? -Infinity) + (own[i - 1]?.lead ?? 0)
  return (
    readings.every(one => Math.abs(one.lead - (leads.get(one.clock) ?? 0)) <= toleranceMs) &&
    [...groupedBy(readings, one => one.machine).values()].every(own => own.every(isInOrder)) &&
    links.every(({ from, to, samples }) => samples.every(one => isCausal(from, to, one)))
  )
}

export class Timebase {
  readonly #scales: ReadonlyMap<string, Scale>
  /** By machine, in the order of its trace. */
  readonly #readings: ReadonlyMap<Key, readonly Reading[]>
  /** Added to the times of each group of clocks that messages connect. */
  readonly #origins = new Map<object, number>()

  constructor(readings: readonly Reading[], links: readonly ClockLink[]) {
    this.#scales = alignedClocks(new Set(readings.map(one => one.clock)), links)
    this.#readings = groupedBy(readings, one => one.machine)
    const groups = groupedBy(readings, one => this.#scaleOf(one).group)
    for (const [group, own] of [...groups].sort(([, a], [, b]) => lengthOf(b) - lengthOf(a)))
      this.#origins.set(group, this.#originOf(own))
  }

  /** It is a period if the clock has stood still at about that time, as in a paused machine. */
  momentOf(instant: Instant): Period {
    const scale = this.#scales.get(instant.clock)
    if (!scale) return { from: instant.wall, until: instant.wall }
    const [origin = 0, { from, until }] = [this.#origins.get(scale.group), scaled(scale, instant.time)]
    return { from: origin + from, until: origin + until }
  }

  /** Converts a time of a machine's system clock. */
  timeOf(machine: Key, wall: number): number {
    const distance = ({ from, until, lead }: Reading): number => Math.max(0, from + lead - wall, wall - until - lead)
    const [reading] = (this.#readings.get(machine) ?? []).toSorted((a, b) => distance(a) - distance(b))
    return reading ? this.momentOf({ clock: reading.clock, time: wall - reading.lead, wall }).from : wall
  }

  errors(): ClockErrors {
    const all = [...this.#readings.values()]
    const seams = all.flatMap(own =>
      own.slice(1).flatMap((next, i) => {
        const last = own[i] as Reading
        if (this.#scaleOf(last).group === this.#scaleOf(next).group) return []
        return { machine: last.machine, from: this.#timeOn(last, last.until), until: this.#timeOn(next, next.from) }
      }),
    )
    return {
      skews: this.#skews(),
      pace: all.flat().reduce((least, one) => Math.min(least, this.#paceOf(one)), 1),
      seams,
    }
  }

  /** The lower quartile leaves out a pause of the clock, and the times without messages, in which it seems to keep pace. */
  #paceOf(reading: Reading): number {
    const length = reading.until - reading.from
    const count = length < 3 * paceMs ? 1 : Math.floor(length / paceMs)
    const timeAt = (i: number): number => this.#timeOn(reading, reading.from + (i * length) / count)
    const paces = Array.from({ length: count }, (_, i) => length / count / (timeAt(i + 1) - timeAt(i)))
    return length < paceMs / 2 ? 1 : Math.max(leastPace, paces.sort((a, b) => a - b)[count >> 2] as number)
  }

  #timeOn({ clock }: Reading, time: number): number {
    return this.momentOf({ clock, time, wall: 0 }).from
  }

  #skews(): Skew[] {
    return [...this.#readings].map(([machine, own]) => {
      const all = own.flatMap(one => [this.#skewOf(one, one.from), this.#skewOf(one, one.until)]).sort((a, b) => a - b)
      return { machine, least: all[0] ?? 0, most: all.at(-1) ?? 0 }
    })
  }

  #scaleOf({ clock }: Reading): Scale {
    return this.#scales.get(clock) as Scale
  }

  #skewOf({ clock, lead }: Reading, time: number): number {
    return time + lead - this.momentOf({ clock, time, wall: 0 }).from
  }

  /**
   * The first group takes the system time that most of its readings show. No message connects another group to it, as when all nodes
   * have rebooted. The system clock of a machine that is in both is assumed to have kept its error.
   */
  #originOf(own: readonly Reading[]): number {
    const isPlaced = (one: Reading): boolean => this.#origins.has(this.#scaleOf(one).group)
    const errors = new Map<Key, number | undefined>()
    for (const machine of new Set(own.map(one => one.machine))) {
      const known = (this.#readings.get(machine) ?? []).filter(isPlaced).map(one => this.#skewOf(one, one.until))
      errors.set(machine, known.sort((a, b) => Math.abs(a) - Math.abs(b))[0])
    }
    const linked = own.filter(one => errors.get(one.machine) !== undefined)
    const votes = (linked.length > 0 ? linked : own)
      .map(one => ({ ...one, origin: this.#skewOf(one, one.until) - (errors.get(one.machine) ?? 0) }))
      .sort((a, b) => b.origin - a.origin)
    const origin = middleOf(votes)?.origin ?? 0
    // A machine may boot with its clock set back.
    return own.reduce((least, one) => {
      const all = this.#readings.get(one.machine) ?? []
      const before = all[all.indexOf(one) - 1]
      if (!before || !isPlaced(before)) return least
      const end = this.momentOf({ clock: before.clock, time: before.until, wall: 0 }).from
      return Math.max(least, end - scaled(this.#scaleOf(one), one.from).from)
    }, origin)
  }
}

/** The median by length. */
function middleOf<R extends Reading>(sorted: readonly R[]): R | undefined {
  let left = lengthOf(sorted) / 2
  for (const one of sorted) {
    left -= one.until - one.from
    if (left <= 0) return one
  }
  return undefined
}

function lengthOf(readings: readonly Reading[]): number {
  return readings.reduce((sum, one) => sum + one.until - one.from, 0)
}
