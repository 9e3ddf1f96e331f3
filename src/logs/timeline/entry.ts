import type { Told } from '../told.ts'

/** The details of an event, as its line has them. A wording captures them in groups of these names. */
export interface Details {
  /** The node that the event concerns. It is the writer of the line, unless the line names another. */
  readonly node: string
  readonly resource?: string
  /** The action of a resource or a fence device: `monitor`, `stop`, `reboot`, … */
  readonly action?: string
  readonly reason?: string
  /** The reason for a decision as a clause, where the scheduler gives it. */
  readonly why?: string
  /** The node that acts. */
  readonly by?: string
  /** The program that made the request. */
  readonly client?: string
  readonly device?: string
  /** The node to which a resource moves. */
  readonly to?: string
  /** A time span with its unit: `12000ms`, `20s`. */
  readonly span?: string
  readonly count?: string
  readonly name?: string
  readonly value?: string
  /** The original time of the event, if the line only repeats a record of it. */
  readonly when?: string
}

export type EntryKind =
  | ResourceKind
  | FencingKind
  | WatchdogKind
  | ArbitrationKind
  | ('contact-lost' | 'node-lost' | 'node-id' | 'node-shutdown' | 'quorum-lost' | 'quorum-gained' | 'cluster-shutdown')
  | ('corosync-lost' | 'stalled' | 'node-joined' | 'locks-blocked' | 'locks-merged')
  | ('pacemaker-started' | 'inquorate' | 'remote-lost' | 'corosync-absent' | 'daemon-died' | 'cannot-start')
  | ('storage-error' | 'task-hung' | 'split-brain')
  | ('load' | 'card-down' | 'out-of-memory' | 'lockup' | 'panic' | 'boot' | 'host-shutdown' | 'zeros')

type ResourceKind =
  | ('operation-failed' | 'operation-timeout' | 'failure-on-record' | 'operation-done' | 'agent-error')
  | ('banned' | 'active-twice' | 'planned' | 'attribute' | 'configured' | 'input-saved')
  | ('failure-noted' | 'agent-output' | 'barred' | 'blocked' | 'unplaceable' | 'given-up' | 'commanded')
type FencingKind =
  | ('fence-wanted' | 'fence-requested' | 'fence-delayed' | 'fence-awaited' | 'fence-written' | 'fence-received')
  | ('fenced' | 'fence-failed' | 'device-failed' | 'no-device' | 'fence-given-up' | 'fenced-alive' | 'unfenced')
  | ('unfenceable' | 'no-fencing' | 'fence-agent-error')
type WatchdogKind =
  | ('servant-late' | 'disk-slow' | 'disks-lost' | 'watchdog-starved' | 'watchdog-expired' | 'watchdog-fed')
  | ('self-reset' | 'timeouts-misfit' | 'lock-lost' | 'cannot-send')
  | ('servant-well' | 'disk-unreadable' | 'watchdog-armed' | 'loop-slow')
type ArbitrationKind =
  | ('device-awaited' | 'qnetd-unreachable' | 'qnetd-undecided' | 'qnetd-decided' | 'client-dropped')
  | ('ticket-unanswered' | 'ticket-handler' | 'ticket-revoked' | 'ticket-lost' | 'ticket-election' | 'ticket-granted')
  | ('client-refused' | 'ticket-withdrawn' | 'ticket-twice' | 'ticket-undecided' | 'ticket-delayed')

/** One typed event of the timeline. */
export interface Entry extends Details {
  readonly kind: EntryKind
  readonly program: string
  /** The host that wrote the line. */
  readonly host: string
  readonly told: Told
  /** Milliseconds, comparable among the entries of one timeline as far as the hosts' clocks agree. */
  readonly at: number
}

/** A message pattern and its kind of event. The first that matches a line applies; one without a kind ignores the line. */
export type Wording = readonly [kind: EntryKind | undefined, pattern: RegExp, fixed?: Partial<Details>]

export interface Wordings {
  readonly programs: RegExp
  readonly lines: readonly Wording[]
}

export const unnamedHost = 'this node'

/** Syslog has the short name where the cluster may have the full one. */
export function sameHost(one: string | undefined, other: string | undefined): boolean {
  if (one === undefined || other === undefined) return false
  const [a, b] = [one.toLowerCase(), other.toLowerCase()]
  return a === b || a.startsWith(`${b}.`) || b.startsWith(`${a}.`)
}
