import type { SbdDaemon } from '../../../../gen/cluster/sbd-fencing.ts'

/** One action of one resource on this node. */
export interface Operation {
  /** The instance as agents know it: `web`, or `web:1` of a unique clone. */
  readonly resource: string
  /** ocf, systemd, lsb, service or stonith. */
  readonly standard: string
  /** Empty for standards without providers. */
  readonly provider: string
  readonly type: string
  /** start, stop, monitor, promote, demote, notify, migrate_to, migrate_from, reload-agent, meta-data, validate-all. */
  readonly task: string
  /** The agent's name for the task, if it has another. */
  readonly action?: string
  /** Milliseconds; 0 for a non-recurring action. */
  readonly interval: number
  /** Milliseconds. */
  readonly timeout: number
  readonly parameters: ReadonlyMap<string, string>
  /** An agent sees these as `OCF_RESKEY_CRM_meta_…`. */
  readonly meta: ReadonlyMap<string, string>
  /** Called when nothing delays the action any longer. Unless it resolves with true, the action is cancelled. */
  readonly mayBegin?: () => Promise<boolean>
}

/** A request to fence or unfence one node with one device. */
export interface Fencing {
  readonly device: Pick<Operation, 'resource' | 'type' | 'parameters'>
  /** `list` and `status` are queries, which succeed if the device knows the target. */
  readonly action: 'reboot' | 'off' | 'on' | 'list' | 'status'
  readonly target: { readonly name: string; readonly id: number }
  /** Milliseconds. The device's `pcmk_ACTION_timeout` overrides it. */
  readonly timeout: number
  /** Once this is aborted, the agent is not started, nor started again. An agent that is running is left to finish. */
  readonly revoked?: AbortSignal
  /** The device's delays do not apply. */
  readonly undelayed?: boolean
  /** The agent is not started after this time, on the scale of `clock.now()`. */
  readonly startBy?: number | undefined
  /** The target's sbd, as each member has last seen it. */
  readonly sbd?: readonly SbdDaemon[]
}

/** The result of an action. */
export interface ActionResult {
  /** Only for fencing: there is no list of targets, or `startBy` has passed. */
  readonly inconclusive?: true
  /** As Pacemaker records it in `op-status`; see `statuses`. */
  readonly status: number
  /** An OCF exit code, even for agents of other standards. */
  readonly code: number
  readonly reason?: string
  /** The standard output of meta-data, validate-all and list. */
  readonly output?: string
}

/**
 * The execution statuses that an executor reports, with the values of `op-status` in a CIB. With `done`, the return code is the agent's,
 * mapped to OCF. It is 5 for an agent that is not installed or not executable, 3 if the class lacks the action, and otherwise 1.
 */
export const statuses = {
  /** The agent exited normally, and its exit code is the result. */
  done: 0,
  /** A stop or demotion cancelled a recurring monitor, or the executor was closed. */
  cancelled: 1,
  timedOut: 2,
  /** The agent could not be run, or was killed by a signal. */
  error: 4,
  notInstalled: 7,
} as const

/** Exit codes of resource agents (OCF resource agent API 1.1, "Exit codes"). */
export const codes = {
  ok: 0,
  generic: 1,
  badArguments: 2,
  unimplemented: 3,
  noPermission: 4,
  notInstalled: 5,
  notConfigured: 6,
  notRunning: 7,
  promoted: 8,
  degraded: 190,
  degradedPromoted: 191,
} as const

/** Pacemaker's descriptions, indexed by exit code. Alert agents and parsers of crm_mon match them. */
export const codeTexts = [
  ...['ok', 'error', 'invalid parameter', 'unimplemented feature', 'insufficient privileges', 'not installed'],
  ...['not configured', 'not running', 'promoted', 'promoted (failed)'],
]

/** A degraded resource is active, though more likely to fail soon. */
export function undegraded(code: number): number {
  return code === codes.degraded ? codes.ok : code === codes.degradedPromoted ? codes.promoted : code
}
