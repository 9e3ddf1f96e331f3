import type { Span } from '../../core/diagnostic.ts'
import type { NodeId } from '../../core/machine.ts'
import type { Verdict } from '../../explore/results/report.ts'
import type { AnyCorosyncConf } from '../../formats/any-corosync-conf.ts'
import type { Severity } from '../../lang/tree.ts'
import type { Survival } from './survival.ts'

/** The result of checking one configuration. */
export interface ConfCheck extends Explored {
  readonly file: string
  /** The requested bound on faults. */
  readonly faults: number
  readonly survival?: Survival
  readonly corosync2?: NonNullable<AnyCorosyncConf['corosync2']>
  /** Messages about accepted findings that no longer occur. */
  readonly outdated?: readonly string[]
}

export interface Explored {
  /** Errors and warnings make it `violated`; notes do not. */
  readonly verdict: Verdict
  /** The bound on faults that the search used. It can be below the requested one if a proof covers every invariant. */
  readonly searched: number
  /** The bound on abandoned rings that the search used. */
  readonly abandoned: number
  readonly distinct: number
  readonly generated: number
  readonly cpuSeconds: number
  /** Sorted by severity, then by the length of the schedule. */
  readonly findings: readonly ConfFinding[]
  /** Why the verdict is `incomplete` or `vacuous`. */
  readonly reasons: readonly string[]
  /** Whether a search reached a limit. */
  readonly stopped: boolean
  /** Properties that have no finding, but whose search was incomplete. */
  readonly undecided: readonly string[]
  /** The invariants proved for any number of faults and abandoned rings. `whole` says whether all were proved. */
  readonly proved: readonly string[]
  readonly whole: boolean
  /** The result for a smaller cluster, if this one was too large to decide. */
  readonly few?: SampleResult
}

export interface ConfFinding {
  /** The name of the violated property, or `refused`, or `differing-` and a setting. */
  readonly property: string
  readonly severity: Severity
  /** The explanation, from the property's doc comment. */
  readonly meaning: string
  /** How to prevent the violation. */
  readonly remedy?: string
  readonly partitions: number
  readonly crashes: number
  /** Faults of the quorum device: it crashes, a node loses its connection to it, or a split changes which nodes reach it. */
  readonly losses: number
  /** Clean shutdowns. They differ from crashes only with allow_downscale. */
  readonly leaves: number
  /** A shortest counterexample. It is empty if the finding needs no steps. */
  readonly schedule: readonly ScheduleStep[]
  /** The location of the setting in the file. */
  readonly at?: Span
  /** The user's reason for accepting the finding, which then does not count for the verdict. */
  readonly accepted?: string
}

/** One step of a schedule, for an operator. */
export interface ScheduleStep {
  /** The index of the step, from 0. */
  readonly action: number
  readonly text: string
  readonly fault?: 'partition' | 'crash' | 'loss' | 'leave'
  /** The views after the step, each with its quorum state: `{1, 2} quorate`. */
  readonly views: readonly string[]
  /** The status of every running node, by ascending id. */
  readonly nodes: readonly NodeStatus[]
}

/** The output of `corosync-quorumtool -s` on one node, with `flags` in the tool's order. */
export interface NodeStatus {
  readonly id: NodeId
  readonly members: readonly NodeId[]
  readonly quorate: boolean
  readonly expected: number
  readonly highest: number
  readonly total: number
  readonly quorum: number
  readonly flags: readonly string[]
}

/** The output of `corosync-quorumtool -s` as one line: `Quorate: Yes, Expected votes: 4, …`. */
export function statusText({ quorate, expected, highest, total, quorum, flags, members }: NodeStatus): string {
  const blocked = quorate ? '' : ' Activity blocked'
  const votes = `Expected votes: ${expected}, Highest expected: ${highest}, Total votes: ${total}`
  const shown = flags.length > 0 ? `, Flags: ${flags.join(' ')}` : ''
  return `Quorate: ${quorate ? 'Yes' : 'No'}, ${votes}, Quorum: ${quorum}${blocked}${shown}, Members: ${members.join(' ')}`
}

/** `1 partition and 2 crashes` */
export function faultsText({ partitions, crashes, losses, leaves }: Faults): string {
  const some = (n: number, one: string, more: string) => (n === 0 ? [] : [`${n} ${n === 1 ? one : more}`])
  const all = [
    ...some(partitions, 'partition', 'partitions'),
    ...some(crashes, 'crash', 'crashes'),
    ...some(losses, 'loss of the quorum device', 'losses of the quorum device'),
    ...some(leaves, 'leave', 'leaves'),
  ]
  return all.join(' and ') || 'no fault'
}

type Faults = Pick<ConfFinding, 'partitions' | 'crashes' | 'losses' | 'leaves'>

export function faultsIn(schedule: readonly ScheduleStep[]): Faults {
  const count = (what: ScheduleStep['fault']) => schedule.filter(one => one.fault === what).length
  return { partitions: count('partition'), crashes: count('crash'), losses: count('loss'), leaves: count('leave') }
}

/** The result for the same options on a cluster that is small enough to explore. */
export interface SampleResult {
  readonly nodes: number
  /** The properties proved for any number of faults, and the violated ones. */
  readonly proved: readonly string[]
  readonly violated: readonly string[]
}
