import path from 'node:path'
import type { ClockLink, Instant, Sample } from '../../../../src/trace/instants.ts'
import type { Stretch } from '../stretch.ts'
import { Standstills } from './standstills.ts'

/** Of the messages between two clocks within this time, the fastest is kept. */
const sampleMs = 5000
/** A larger change of the apparent latency is kept too, since a clock may have stood still. */
const jumpMs = 250
const maxSamples = 4096
/** From a node through its member, an arbitrator and the other member to a node of that site, with two to spare. */
const maxHops = 6
/** As the leases do, this allows for clocks that are slewed by a twelfth in opposite directions. */
const drift = 13 / 11 - 1

/** The processes of one machine share a clock. A trace that does not name it has one of its own. */
export function instantOf({ header, at, clockStep }: Stretch, time: number): Instant {
  const clock = header.clock?.id ?? `${path.dirname(at.file)} ${header.node} ${header.incarnation}`
  return { clock, time: time - (header.clock?.zero ?? 0), wall: time + clockStep }
}

/** Orders the readings of different clocks, by the messages between them and the drift that is possible since. */
export class Clocks {
  readonly #samples = new Map<string, Map<string, Sample[]>>()
  readonly #standstills = new Standstills()

  note(from: Instant, to: Instant): void {
    if (from.clock === to.clock) return
    this.#standstills.note(from)
    this.#standstills.note(to)
    const links = this.#samples.get(from.clock) ?? new Map<string, Sample[]>()
    const samples = links.get(to.clock) ?? []
    this.#samples.set(from.clock, links.set(to.clock, samples))
    const [sample, last] = [{ sent: from.time, received: to.time }, samples.at(-1)]
    const gain = last ? last.received - last.sent - (sample.received - sample.sent) : Infinity
    const isLater = Math.floor((last?.sent ?? 0) / sampleMs) !== Math.floor(sample.sent / sampleMs)
    if (isLater || Math.abs(gain) > jumpMs) samples.push(sample)
    else if (gain > 0) samples[samples.length - 1] = sample
    if (samples.length > maxSamples) links.set(to.clock, samples.filter(isKept))
  }

  /** Returns a function that says by how many milliseconds an instant is certainly later than this one, or a negative number. */
  after({ clock, time }: Instant): (other: Instant) => number {
    const latest = new Map([[clock, time]])
    for (let [hops, changed] = [0, new Set([clock])]; hops < maxHops && changed.size > 0; hops++) {
      const from = changed
      changed = new Set()
      for (const one of from)
        for (const [to, samples] of this.#samples.get(one) ?? []) {
          const bound = this.#latestBy(samples, one, to, latest.get(one) as number)
          if (to !== clock && bound < (latest.get(to) ?? Infinity) && changed.add(to)) latest.set(to, bound)
        }
    }
    return other => other.time - (latest.get(other.clock) ?? Infinity)
  }

  links(): ClockLink[] {
    return [...this.#samples].flatMap(([from, links]) => [...links].map(([to, samples]) => ({ from, to, samples })))
  }

  /** Adds the messages of another recording. */
  add(other: Clocks): void {
    this.#standstills.add(other.#standstills)
    for (const [from, links] of other.#samples)
      for (const [to, samples] of links) {
        const own = this.#samples.get(from) ?? new Map<string, Sample[]>()
        const all = [...(own.get(to) ?? []), ...samples].sort((a, b) => a.sent - b.sent)
        this.#samples.set(from, own.set(to, all))
      }
  }

  /** The latest time that the receiver's clock can have shown when the sender's showed `time`. */
  #latestBy(samples: readonly Sample[], sender: string, receiver: string, time: number): number {
    const bounds = nearest(samples, time).map(({ sent, received }) => {
      const bound = received + time - sent + drift * Math.abs(time - sent)
      if (sent < time) return this.#standstills.within(sender, sent, time) ? Infinity : bound
      return this.#standstills.within(receiver, bound, received) ? received : bound
    })
    return Math.min(...bounds)
  }
}

/** Thins out the older half. */
const isKept = (_: Sample, index: number): boolean => index > maxSamples / 2 || index % 2 === 0

/** The few samples that were sent just before and after a time. */
function nearest(samples: readonly Sample[], time: number): Sample[] {
  let [low, high] = [0, samples.length]
  while (low < high) {
    const middle = (low + high) >> 1
    if ((samples[middle] as Sample).sent < time) low = middle + 1
    else high = middle
  }
  return samples.slice(Math.max(0, low - 4), low + 4)
}
