import type { Checkpoint } from './checkpoint.ts'
import type { OneSided, SiteCounts } from './coverage.ts'
import type { Growth } from './growth.ts'
import type { StepReport } from './path.ts'

export interface Limits {
  readonly states: number
  readonly depth: number
  /** The limit on the search's estimate of its memory. */
  readonly bytes: number
  /** Whether the real memory has reached that limit, or will once `more` bytes are allocated. */
  readonly full?: (more: number) => boolean
  /** The limit on the work of the `orbits` search, in machine-independent units: some 50,000 per second of CPU. */
  readonly work?: number
  /** Polled during the search, which ends if it returns the name of a limit. Callers use it for timeouts and interrupts. */
  readonly enough: () => false | string
}
export const noLimits: Limits = {
  states: Number.POSITIVE_INFINITY,
  depth: Number.POSITIVE_INFINITY,
  bytes: Number.POSITIVE_INFINITY,
  enough: () => false,
}

/** Thrown in the middle of a state's expansion when a limit is met. */
export class LimitReached extends Error {}

export type Verdict = 'holds' | 'vacuous' | 'violated' | 'incomplete'

export interface Finding {
  /** The property's name, or `breach` for a runtime error, or `unhandled` for an input that no machine handles. */
  readonly property: string
  readonly text: string
  readonly length: number
  /** Action indices: `--path 0/3/1` replays them. */
  readonly path: readonly number[]
  readonly steps: readonly StepReport[]
  /** For a lasso: the index of the step at which its cycle begins. */
  readonly loop?: number
  /** For a property with `for`: the instance that fails, such as `c = 2`. */
  readonly instance?: string
  /** For a quantified invariant: the values for which it is false, such as `n = 3, op = 1`. */
  readonly witness?: string
  /** For liveness: `fair` clauses, each of which rules this run out. */
  readonly missingFairness?: readonly string[]
  /** For a cycle: the timers that are armed throughout it, and never fire. */
  readonly starvedTimers?: readonly string[]
  /** For `refines`: the abstract model's expressions around the step that it cannot take. An initial state has no `before`. */
  readonly mapped?: readonly { readonly expression: string; readonly before?: string; readonly after: string }[]
  /** For a finding without steps: the steps before the search, which start the nodes and lead to `begins`. */
  readonly leadIn?: readonly StepReport[]
}

/** A run that leaves a bound while the goal of a liveness property is due. */
export interface Undecided {
  readonly bound: string
  readonly run: Finding
}

export interface Report {
  readonly model: string
  readonly verdict: Verdict
  readonly distinct: number
  /** The initial state and the successors of all enabled actions, including duplicates. */
  readonly generated: number
  /** As in TLC: the number of states on the longest of the shortest paths, including the initial state. */
  readonly depth: number
  readonly bytes: number
  readonly findings: readonly Finding[]
  /** `sometimes` properties and antecedents that never held, faults that never occurred, and liveness that was not tested. */
  readonly vacuous: readonly string[]
  readonly undecided?: readonly Undecided[]
  /** What the verdict on liveness takes for granted, apart from fairness. */
  readonly assumed?: readonly string[]
  /** Conjuncts of `no x: A and B` that held in no state. They do not change the verdict. */
  readonly neverTrue?: readonly string[]
  /** Conditions that were only ever true, only ever false, or never evaluated. */
  readonly oneSided: readonly OneSided[]
  /** Messages, signals and timers that a machine handles or ignores but never received. */
  readonly neverTaken: readonly { readonly machine: string; readonly input: string }[]
  /** For an incomplete search: the limit that was reached. */
  readonly limit?: string
  /** The phase in which it was reached, unless that was the search itself. */
  readonly phase?: string
  /** For an incomplete search: the `sometimes` properties that had not held yet. */
  readonly unseen?: readonly string[]
  readonly grew?: readonly { readonly what: string; readonly size: number }[]
  readonly growing?: readonly Growth[]
  /** The number of states outside a bound (a state constraint in TLC), which were not expanded. */
  readonly bounded: number
  readonly reducerRuns: number
  /** For the `orbits` search: its work, in the units of `Limits.work`. */
  readonly work?: number
  /** With partial-order reduction: the number of states in which only an ample set was expanded. */
  readonly reduced?: number
  /** Why a requested partial-order reduction was not applied. */
  readonly whyUnreduced?: string
  /** By machine. */
  readonly coverage: Readonly<Record<string, SiteCounts>>
}

/** How a search ended. */
export type Conclusion = Pick<Report, 'verdict' | 'findings' | 'vacuous'> &
  Partial<Pick<Report, 'neverTrue' | 'undecided' | 'assumed' | 'limit' | 'phase' | 'unseen' | 'grew' | 'growing'>>

/** A search that is saved to be resumed later. */
export interface SavedSearch {
  readonly checkpoint: Checkpoint
  /** The packed words of all visited states. They may be a view of the search's memory, and change when it continues. */
  readonly log: Int32Array
}

/** A pass that follows the search for invariants. */
export interface Phase {
  readonly name: string
  /** The number of states that it has handled, if it goes through them one by one. */
  readonly states?: number
  /** The memory that it needs beyond that of the search. */
  readonly bytes: number
}

export interface Progress {
  /** Absent during the search itself. */
  readonly phase?: Phase
  /** For a breadth-first search: returns the data that another process needs to resume from here. */
  readonly save?: () => SavedSearch
  readonly growing?: () => readonly Growth[]
  readonly depth: number
  readonly distinct: number
  readonly generated: number
  readonly frontier: number
  readonly bytes: number
}

/** Runs a search to its end, without looking at its progress. */
export function returned<T>(steps: Generator<unknown, T>): T {
  for (;;) {
    const { done, value } = steps.next()
    if (done) return value
  }
}
