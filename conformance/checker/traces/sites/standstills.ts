import type { Instant } from '../../../../src/trace/instants.ts'

interface Readings {
  from: number
  until: number
}

/** A smaller step of the system clock is not told from the rounding of a trace. */
const leastStepMs = 250

/** Finds where a machine's clock may have stood still, as when it was suspended. Its system clock has then jumped ahead of it. */
export class Standstills {
  /** For each clock and each lead of the system clock, the first and the last reading. */
  readonly #leads = new Map<string, Map<number, Readings>>()

  note({ clock, time, wall }: Instant): void {
    this.#extend(clock, Math.round(wall - time), { from: time, until: time })
  }

  add(other: Standstills): void {
    for (const [clock, leads] of other.#leads) for (const [lead, readings] of leads) this.#extend(clock, lead, readings)
  }

  /** Whether the clock may have stood still between two of its times. */
  within(clock: string, from: number, until: number): boolean {
    const leads = [...(this.#leads.get(clock) ?? [])].sort(([, a], [, b]) => a.from - b.from)
    return leads.some(([lead, readings], i) => {
      const [before = Infinity, earlier = readings] = leads[i - 1] ?? []
      return lead - before >= leastStepMs && Math.min(earlier.until, readings.from) < until && readings.from > from
    })
  }

  #extend(clock: string, lead: number, { from, until }: Readings): void {
    const readings = this.#leads.getOrInsertComputed(clock, () => new Map()).getOrInsert(lead, { from, until })
    readings.from = Math.min(readings.from, from)
    readings.until = Math.max(readings.until, until)
  }
}
