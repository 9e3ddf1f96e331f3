import { memoised } from '../../../src/policy/lookup.ts'
import type { Host } from '../../lab/hosts/host.ts'
import type { Stack } from '../../lab/hosts/stack.ts'
import type { ExpectedVerdict } from '../../lab/recheck.ts'
import type { Cluster } from './cluster.ts'

export interface Scenario {
  readonly name: string
  /** The sizes of cluster on which it runs; 3 and 2 by default. Two nodes have `two_node`. */
  readonly nodes?: readonly number[]
  /** The resource whose downtime is measured; `http` by default. */
  readonly service?: string
  /** Resources that may be active on several nodes. */
  readonly clones?: readonly string[]
  /** A control: the observer must see a resource active twice. */
  readonly unsafe?: true
  /** The refusals of the gate that the scenario provokes. Any other fails it. */
  readonly refusal?: RegExp
  readonly traces?: ExpectedVerdict
  /** An expectation that Pacemaker is known to miss. That is reported, and does not fail the suite. */
  readonly pacemakerMisses?: { readonly expectation: RegExp; readonly remark: string }
  readonly run: (cluster: Cluster) => Promise<Ending>
}

export interface Ending {
  /** Exactly these must have been fenced during the run. */
  readonly fenced: readonly Host[]
  /** Which outcome it was, where several are right. */
  readonly remark?: string
}

/** A scenario that always runs on Pacemaker too, and keeps a record for each stack. */
export interface Compared {
  readonly on: (stack: Stack) => Scenario
  readonly compare: (ours: Stack, theirs: Stack) => Differences
}

interface Differences {
  readonly differences: readonly string[]
  readonly looks: number
  /** Describes the compared items, for the report. */
  readonly summary: string
}

export function compared<T>(
  scenarioOf: (record: Map<string, T>) => Scenario,
  compare: (ours: ReadonlyMap<string, T>, theirs: ReadonlyMap<string, T>) => Differences,
): Compared {
  const recordOf = memoised((_: Stack) => new Map<string, T>())
  return {
    on: memoised((stack: Stack) => scenarioOf(recordOf(stack))),
    compare: (ours, theirs) => compare(recordOf(ours), recordOf(theirs)),
  }
}
