import { type Event, isRepair } from '../../../../gen/survival/faults.ts'
import { minimumFaults, type Violation } from '../../../../gen/survival/properties.ts'
import { List } from '../../../core/value.ts'
import type { Scope } from './scope.ts'

/** A counterexample: a violation and the events that lead to it. */
export interface Counterexample {
  /** The key is equal for violations that an operator would regard as one problem. */
  readonly key: string
  readonly violation: Violation
  readonly events: readonly Event[]
  readonly faults: number
  readonly scope: Scope
  /** Set for a resource that moves, if the events before the last had already changed its placement. */
  readonly hasMovedBefore?: true
}

export function counterexampleOf(violation: Violation, events: readonly Event[], scope: Scope): Counterexample {
  const faults = Math.max(faultsIn(events), minimumFaults(violation, new List(events)))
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
      // A disturbance after a repair is distinct from one after a fault, since only one of them may be avoidable.
      return `${violation.name} ${last && isRepair(last) ? 'repair' : 'fault'}`
    default:
      return violation.name
  }
}

/** Keeps the counterexample with the fewest faults for each key, and among those the first with the fewest events. */
export function keepShortest(all: Map<string, Counterexample>, one: Counterexample): void {
  const known = all.get(one.key)
  if (!known || (one.faults - known.faults || one.events.length - known.events.length) < 0) all.set(one.key, one)
}
