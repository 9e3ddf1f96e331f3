import { type Event, isRepair } from '../../../../gen/survival/faults.ts'
import { leastFaults, type Violation } from '../../../../gen/survival/promises.ts'
import { List } from '../../../core/value.ts'
import type { Scope } from './scope.ts'

/** A violation, and a way to it. */
export interface Sighting {
  /** Equal for violations that are the same to whoever has to mend them. */
  readonly key: string
  readonly violation: Violation
  readonly events: readonly Event[]
  readonly faults: number
  readonly scope: Scope
}

export function sightingOf(violation: Violation, events: readonly Event[], scope: Scope): Sighting {
  const faults = Math.max(faultsIn(events), leastFaults(violation, new List(events)))
  return { key: `${violation.kind} ${subjectOf(violation, events.at(-1))}`, violation, events, faults, scope }
}

export function faultsIn(events: readonly Event[]): number {
  return events.filter(one => !isRepair(one)).length
}

function subjectOf(violation: Violation, last: Event | undefined): string {
  switch (violation.kind) {
    case 'Stranded':
      return `${violation.lack.goal.canonical} ${violation.lack.cause.kind}`
    case 'Unfenceable':
      return String(violation.host)
    case 'FenceRace':
      return ''
    case 'Moved':
    case 'Restarted':
      // One may be avoidable where the other is not.
      return `${violation.name} ${last && isRepair(last) ? 'repair' : 'fault'}`
    default:
      return violation.name
  }
}

/** Of each violation the way with the fewest faults, and of these the first with the fewest events. */
export function keepShortest(all: Map<string, Sighting>, one: Sighting): void {
  const known = all.get(one.key)
  if (!known || (one.faults - known.faults || one.events.length - known.events.length) < 0) all.set(one.key, one)
}
