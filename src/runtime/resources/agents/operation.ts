/** One action of one resource on this node. */
export interface Operation {
  /** The instance as agents know it: `web`, or `web:1` of a unique clone. */
  readonly resource: string
  /** ocf, systemd, lsb, service or stonith. */
  readonly standard: string
  /** Empty where there is none. */
  readonly provider: string
  readonly type: string
  /** start, stop, monitor, promote, demote, notify, migrate_to, migrate_from, reload-agent, meta-data, validate-all. */
  readonly task: string
  /** Milliseconds; 0 for what runs once. */
  readonly interval: number
  /** Milliseconds. */
  readonly timeout: number
  readonly parameters: ReadonlyMap<string, string>
  /** An agent sees these as `OCF_RESKEY_CRM_meta_…`. */
  readonly meta: ReadonlyMap<string, string>
}

/** One node to be fenced, or let in again, through one device. */
export interface Fencing {
  readonly device: Pick<Operation, 'resource' | 'type' | 'parameters'>
  /** `list` and `status` only ask, and succeed if the device knows the target. */
  readonly action: 'reboot' | 'off' | 'on' | 'list' | 'status'
  readonly target: { readonly name: string; readonly id: number }
  /** Milliseconds; `pcmk_reboot_timeout` and the like of the device go before it. */
  readonly timeout: number
}

/** How an action ended. */
export interface Ended {
  /** As Pacemaker records it in `op-status`; see `statuses`. */
  readonly status: number
  /** An exit code of OCF, whatever the standard of the agent. */
  readonly code: number
  readonly reason?: string
  /** What meta-data and validate-all printed. */
  readonly output?: string
}

/** Values of `op-status` in a CIB that an executor gives. */
export const statuses = {
  /** The agent ran to its end; its code says how it went. */
  done: 0,
  /** A recurring monitor gave way to a stop, or the executor was closed. */
  cancelled: 1,
  timedOut: 2,
  /** It could not be run, or something ended it. */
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

/** A degraded resource is active, though more likely to fail soon. */
export function undegraded(code: number): number {
  return code === codes.degraded ? codes.ok : code === codes.degradedPromoted ? codes.promoted : code
}

/** Of the result of a monitor. */
export function foundActive({ status, code }: Ended): boolean {
  return status === statuses.done && (undegraded(code) === codes.ok || undegraded(code) === codes.promoted)
}
