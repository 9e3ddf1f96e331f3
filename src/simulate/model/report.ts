import { countOf } from '../../core/lists.ts'
import { type Fault, faultText } from '../fault.ts'
import type { Violation } from './property-checker.ts'

/** The number of faults that the text lists. The result contains all of them. */
const mostListed = 50

export function reportOf(all: Totals): string {
  const counts = `${countOf(all.runs, 'run')}, ${countOf(Math.round(all.simulated / 1000), 'simulated second')}, ${countOf(all.steps, 'step')}`
  const lines = all.found ? finding(all.found) : coverage(all)
  return `${[`${all.model}  ${all.found ? 'violated' : 'no violation'}  ${counts}`, ...lines].join('\n  ')}\n`
}

function finding({
  property,
  why,
  at,
  beyond,
  seed,
  faults,
  drawn,
  repeatable,
}: NonNullable<Totals['found']>): string[] {
  const timed = (ms: number, text: string) => `${(ms / 1000).toFixed(3).padStart(9)} s  ${text}`
  return [
    `${property}: ${why}`,
    repeatable
      ? `seed ${seed}, with ${faults.length} of its ${countOf(drawn, 'disturbance')}:`
      : `seed ${seed} is not reproducible: the app uses a clock, randomness or state outside the node`,
    ...(faults.length > mostListed ? ['…'] : []),
    ...faults.slice(-mostListed).map(fault => timed(fault.at, faultText(fault))),
    timed(at, `${property} fails`),
    ...(beyond === undefined ? [] : [`this run goes beyond \`within ${beyond}\`, where muster check stops`]),
  ]
}

/** Describes what the runs covered, so that the reader can weigh the absence of a violation. */
function coverage({ seed, injected, unseen, unchecked, pending, flooded }: Totals): string[] {
  const kinds = Object.entries(injected).map(([kind, count]) => `${kind} ${count.toLocaleString('en-US')}`)
  return [
    `from seed ${seed}: ${kinds.sort().join(', ') || 'no faults'}`,
    ...unchecked.map(name => `not checked: ${name}, which needs a search of the abstract model`),
    ...unseen.map(name => `never reached: ${name}`),
    ...Object.entries(pending).map(
      ([name, first]) => `undecided: ${name} is still pending at the end of seed ${first}`,
    ),
    ...(flooded > 0 ? [`${countOf(flooded, 'run')} ended early: messages multiply, or a loop takes no time`] : []),
  ]
}

export interface Simulation {
  readonly model: string
  readonly seed: number
  readonly runs: number
  readonly steps: number
  /** Milliseconds of all runs together. */
  readonly simulated: number
  /** How many faults of each kind there were. */
  readonly injected: Readonly<Partial<Record<Fault['kind'], number>>>
  /** The `sometimes` properties, and a `begins`, that came true in no run. */
  readonly unseen: readonly string[]
  /** The properties that no simulation checks. */
  readonly unchecked: readonly string[]
  /** The liveness properties with an open obligation at the end of a run, each with the first such seed. */
  readonly pending: Readonly<Record<string, number>>
  /** The number of runs that ended early because they had too many events per simulated second. */
  readonly flooded: number
  readonly found?: Violation & {
    readonly seed: number
    /** The faults after shrinking. `drawn` is their number before it. */
    readonly faults: readonly Fault[]
    readonly drawn: number
    /** False if the same faults gave a different run, so that the app must have its own clock, randomness or state. */
    readonly repeatable: boolean
  }
  /** The result as text. */
  readonly report: string
}

export type Totals = Omit<Simulation, 'report'>
