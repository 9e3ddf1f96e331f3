import { type Fault, faultText } from '../fault.ts'
import type { Violation } from './property-checker.ts'

/** Faults that are listed; the result has them all. */
const mostListed = 50

export function reportOf(all: Totals): string {
  const counts = `${counted(all.runs, 'run')}, ${counted(Math.round(all.simulated / 1000), 'simulated second')}, ${counted(all.steps, 'step')}`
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
      ? `seed ${seed}, with ${faults.length} of its ${counted(drawn, 'disturbance')}:`
      : `seed ${seed} is not reproducible: the app uses a clock, randomness or state outside the node`,
    ...(faults.length > mostListed ? ['…'] : []),
    ...faults.slice(-mostListed).map(fault => timed(fault.at, faultText(fault))),
    timed(at, `${property} fails`),
    ...(beyond === undefined ? [] : [`this run goes beyond \`within ${beyond}\`, where muster check stops`]),
  ]
}

/** That nothing was found is worth as much as what was tried. */
function coverage({ seed, injected, unseen, pending, flooded }: Totals): string[] {
  const kinds = Object.entries(injected).map(([kind, count]) => `${kind} ${count.toLocaleString('en-US')}`)
  return [
    `from seed ${seed}: ${kinds.sort().join(', ') || 'no faults'}`,
    ...unseen.map(name => `never reached: ${name}`),
    ...Object.entries(pending).map(
      ([name, first]) => `undecided: ${name} is still pending at the end of seed ${first}`,
    ),
    ...(flooded > 0 ? [`${counted(flooded, 'run')} ended early: messages multiply, or a loop takes no time`] : []),
  ]
}

function counted(count: number, noun: string): string {
  return `${count.toLocaleString('en-US')} ${noun}${count === 1 ? '' : 's'}`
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
  /** The liveness properties that still waited at the end of a run, each with the first such seed. */
  readonly pending: Readonly<Record<string, number>>
  /** Runs that were ended early, since ever more happened in ever less time. */
  readonly flooded: number
  readonly found?: Violation & {
    readonly seed: number
    /** Shrunk, from so many as `drawn` says. */
    readonly faults: readonly Fault[]
    readonly drawn: number
    /** `false`: the same faults gave another run, so the app has a clock, chance or memory of its own. */
    readonly repeatable: boolean
  }
  /** All of this for a person. */
  readonly report: string
}

export type Totals = Omit<Simulation, 'report'>
