import type { Assumed } from '../../formats/cib/assumption.ts'
import type { Severity } from '../../lang/tree.ts'
import { listed } from '../../report/check-text.ts'

/** The properties that a CIB is checked against. Their names appear in reports and in the file of accepted findings. */
export const properties = {
  valid: 'Pacemaker accepts the file',
  defined: 'no constraint misspells the name of a resource',
  read: 'the whole file was parsed without assumptions',
  fenced: 'every node can be fenced',
  fencedTwoWays: 'every node can be fenced while one fence device is unresponsive',
  noFenceRace: 'two nodes have no fence race',
  runsOnce: 'no resource is active twice',
  oneSite: 'a site that loses a ticket is fenced before another takes over',
  settles: 'the cluster reaches a stable state',
  allRun: 'every resource runs before any fault',
  survives: 'no resource stays stopped while a node could run it',
  recovers: 'no failure blocks a resource',
  staysPut: 'no healthy resource moves unnecessarily',
  undisturbed: 'no healthy resource restarts unnecessarily',
  interleaved: 'ordered clones are interleaved',
  cleared: 'no constraint is left over from a move or ban',
  forgiven: 'no fail count bans a resource from a node permanently',
  effective: 'every constraint can have an effect',
  consistent: 'constraints do not contradict each other',
  grouped: 'colocations move groups as a whole',
  directed: 'colocation and ordering constraints have the same direction',
  together: 'ordered resources are colocated',
  ordered: 'colocated resources are ordered',
  hasStorage: 'a resource runs with, and starts after, the storage that its parameters name',
  everywhere: 'clones run on all nodes',
  unprobed: 'a node that runs nothing is not probed',
  promotable: 'agents that need promotion are in promotable clones',
  managed: 'the cluster manages its resources',
  monitored: 'every resource has a monitor operation',
  patient: 'timeouts are as long as agents advise',
  known: 'Pacemaker recognises every option and value',
  supported: 'Muster nodes accept the CIB',
} as const

/** A finding about a CIB. Errors and warnings affect the verdict; notes do not. */
export interface CibFinding {
  readonly property: keyof typeof properties
  readonly severity: Severity
  readonly meaning: string
  readonly remedy?: string
  /** Whether a search of the changed CIB confirmed that the remedy removes the finding. */
  readonly remedyChecked?: boolean
  /** The relevant lines of the CIB, the most important first. */
  readonly lines: readonly number[]
  /** The events that lead to the violation. The list is empty if the cluster is already in that state. */
  readonly schedule: readonly string[]
  /** All affected resources or nodes. `meaning` may name only some of them. */
  readonly names?: readonly string[]
  /** What the reader of a text has assumed, if the finding reports that. */
  readonly assumed?: Assumed
  /** The user's reason for accepting the finding, which then does not count for the verdict. */
  readonly accepted?: string
}

/** Creates a finding with an empty schedule. */
export function finding(
  severity: Severity,
  property: CibFinding['property'],
  lines: readonly number[],
  meaning: string,
  remedy?: string,
): CibFinding {
  return { property, severity, meaning, ...(remedy !== undefined && { remedy }), lines, schedule: [] }
}

/** Lists distinct names for a sentence, and abbreviates a long list. */
export function some(names: readonly string[]): string {
  return listed([...new Set(names)], 6)
}

/** Lists names, followed by the singular or plural form of a verb. */
export function namesWithVerb(names: readonly string[], one: string, many: string): string {
  return `${some(names)} ${new Set(names).size === 1 ? one : many}`
}
