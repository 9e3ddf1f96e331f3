import type { NodeId } from '../../core/machine.ts'
import { isNamedLikeFenceDevice } from '../meanings/agent-results.ts'
import type { Explanation } from '../meanings/lookup.ts'
import type { Problem, Topic } from '../status/trouble.ts'
import type { Told } from '../told.ts'

/** The details of a fact, as its line has them. A wording captures them in groups of these names. */
export interface Details {
  /** The node that the fact concerns: the writer of the line, unless the line names another. `node 3` if only its id is known. */
  readonly node: string
  readonly resource?: string
  /** The number of the clone's instance that a decision is about. */
  readonly instance?: string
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

/** `describe.ts` has a sentence for each kind. */
export type FactKind =
  RingKind | NodeKind | ResourceKind | FencingKind | WatchdogKind | ArbitrationKind | HostKind | Marker

type RingKind =
  | ('ring' | 'link-down' | 'link-up' | 'unlinked' | 'token-late' | 'contact-lost' | 'stalled' | 'retransmitted')
  | ('receive-failed' | 'mtu-trouble' | 'foreign-packets' | 'cannot-form' | 'loopback' | 'config-outdated')
  | 'reformed'
  | ('quorum-lost' | 'quorum-gained' | 'inquorate' | 'waits-for-all' | 'unsynchronised' | 'flapping' | 'alone')
type NodeKind =
  | ('node-lost' | 'node-joined' | 'node-offline' | 'remote-lost' | 'node-shutdown' | 'cluster-shutdown')
  | ('started' | 'stopped' | 'daemon-started' | 'daemon-died' | 'cannot-start' | 'corosync-lost' | 'corosync-absent')
  | ('locks-blocked' | 'locks-merged' | 'split-brain' | 'peer-disconnected' | 'peer-connected' | 'replica-unusable')
  | ('error' | 'warning' | 'remark' | 'reported' | 'setting' | 'reloaded' | 'reload-failed')
  | ('corosync-regained' | 'split-brain-resolved' | 'replica-quorate' | 'node-removed' | 'peer-handshake')
  | ('locks-fenced' | 'adopted' | 'trace-gap' | 'restarted' | 'plan-failed' | 'plan-succeeded' | 'noted')
type ResourceKind =
  | ('operation-failed' | 'operation-timeout' | 'failure-on-record' | 'operation-done' | 'agent-error' | 'agent-output')
  | ('banned' | 'active-twice' | 'planned' | 'attribute' | 'configured' | 'input-saved' | 'failure-noted' | 'barred')
  | ('blocked' | 'unplaceable' | 'given-up' | 'commanded' | 'running' | 'not-running' | 'cleared' | 'failure-ignored')
  | ('unplaced' | 'started-twice' | 'overlap-ended')
  | ('agent-warning' | 'operation-begun' | 'failure-counted')
type FencingKind =
  | ('fence-wanted' | 'fence-requested' | 'fence-delayed' | 'fence-awaited' | 'fence-written' | 'fence-received')
  | ('fenced' | 'fence-failed' | 'device-failed' | 'no-device' | 'fence-given-up' | 'fenced-alive' | 'unfenced')
  | ('unfenceable' | 'fence-passed' | 'no-fencing' | 'fence-agent-error' | 'unfence-failed' | 'unmanaged')
type WatchdogKind =
  | ('servant-late' | 'disk-slow' | 'disks-lost' | 'watchdog-starved' | 'watchdog-expired' | 'watchdog-fed')
  | ('self-reset' | 'timeouts-misfit' | 'lock-lost' | 'cannot-send')
  | ('servant-well' | 'disk-unreadable' | 'watchdog-armed' | 'loop-slow')
type ArbitrationKind =
  | ('device-awaited' | 'qnetd-unreachable' | 'qnetd-undecided' | 'qnetd-decided' | 'client-dropped')
  | ('ticket-unanswered' | 'ticket-handler' | 'ticket-revoked' | 'ticket-lost' | 'ticket-election' | 'ticket-granted')
  | ('client-refused' | 'ticket-withdrawn' | 'ticket-twice' | 'ticket-undecided' | 'ticket-delayed' | 'qnetd-reached')
type HostKind =
  | ('load' | 'card-down' | 'card-up' | 'out-of-memory' | 'lockup' | 'panic' | 'storage-error' | 'task-hung')
  | ('boot' | 'host-shutdown' | 'zeros' | 'clock-behind' | 'clock-stepped' | 'storage-restored' | 'administered')
  | ('backup' | 'save-slow')

/**
 * These describe the input rather than the cluster, and are in no timeline. `dropped` stands for older facts of the kind `name`.
 * `booted` is a line from some time after a boot, and `outlived` one that follows the report of its host's fencing in the same file.
 */
const markers = ['node-id', 'agent-type', 'exit-status', 'last-line', 'gap', 'dropped', 'booted', 'outlived'] as const
type Marker = (typeof markers)[number]

/** What one line states, or the lines about one ring. */
export interface Fact extends Details {
  readonly kind: FactKind
  /** The program that wrote the line, or `status` or `configuration` for a line of such a file. */
  readonly program: string
  /** The host that wrote the line. */
  readonly host: string
  told: Told
  /** Milliseconds, on one scale for all facts of a timeline. A line without a timestamp has the time of its neighbour. */
  at: number
  /** For a line that was repeated: how often it was logged at least, the last repetition, and the milliseconds until then. */
  repeats?: { readonly times: number; readonly last: Told; readonly lasts: number }
  readonly ring?: Ring
  /** What the message means, where the tables in `meanings` have it. */
  readonly explanation?: Explanation
  /** What a problem of a status is about. */
  readonly topic?: Topic
  readonly problem?: Problem
  /** The kind of reason that `why` gives for a decision. */
  readonly cause?: DecisionCause
  /** The fact is of a status, and the logs have changes after its time. */
  readonly outdated?: true
  /** The fact is of a status, and another output or the logs show a recovery that may be later. */
  readonly mayBeOver?: true
  /** Another line shows that the resource is a fence device. */
  isDevice?: true
  /** A status lists the resource in a clone, so it shows only the health of this instance. */
  readonly isOfClone?: true
  /** The scheduler acts on this record of a failure. */
  readonly isInEffect?: true
  /** The resources of this connection of DRBD are known from their handshakes. */
  readonly isResourceKnown?: true
  /** This connection of DRBD does not come back in the logs, while another of its host does. */
  readonly lasting?: true | undefined
  /** The unit of systemd whose lines stand for those of an agent. */
  readonly unit?: string
  /** The nodes that a status of DRBD shows as connected with each other. */
  readonly hosts?: readonly string[]
  /** The position in the timeline. */
  order: number
  /** A name that ends the line, and may therefore be cut off. */
  readonly tail?: string
}

/** Why Muster's scheduler has moved or stopped a resource. A `command` is a move or a ban. */
export type DecisionCause =
  | ('shutdown' | 'standby' | 'no-quorum' | 'command' | 'disabled' | 'deleted')
  | ('failure' | 'on-fail-standby' | 'on-fail-stop' | 'active-twice' | 'dependency' | 'dependency-unplaced')

/** A ring as one node logged it. A field is absent if its line is. */
export interface Ring {
  id?: string
  members?: readonly NodeId[]
  joined?: readonly NodeId[]
  left?: readonly NodeId[]
  /** The nodes that left without a leave message. */
  failed?: readonly NodeId[]
  /** The services have synchronised. */
  synced?: true
}

/** A fact before it is given its line. */
export type Stated = Partial<Details> &
  Pick<Fact, 'kind' | 'ring' | 'tail' | 'explanation' | 'topic' | 'problem' | 'cause' | 'isOfClone'>

/** A message pattern and its kind of fact. The first that matches a line applies; one without a kind marks the line as routine. */
export type Wording = readonly [kind: FactKind | undefined, pattern: RegExp, fixed?: Partial<Details>]

export interface Wordings {
  readonly programs: RegExp
  readonly lines: readonly Wording[]
}

export const unnamedHost = 'this node'
export const unnamedProgram = 'a program'

/** Durations, in milliseconds. */
export const second = 1_000
export const minute = 60_000
/** The clocks of two hosts may differ by this much. */
export const skew: number = 2 * second

export function isMarker({ kind }: Fact): boolean {
  return markers.some(marker => marker === kind)
}

/** The time of the first line after a boot. The journal's mark has the time of the line before it, and the pause as its span. */
export function upAgain({ at, span = '0' }: Fact): number {
  return at + Number.parseInt(span, 10)
}

/** Whether a fact is within a minute of the start of a daemon, or within the first minute of a boot. */
export function isDuringStart({ at, order }: Fact, start: Fact): boolean {
  return Math.abs(upAgain(start) - at) <= minute && (start.kind !== 'boot' || start.order < order)
}

/** The time of a fact's last repetition. */
export function lastTime({ at, repeats }: Fact): number {
  return at + (repeats?.lasts ?? 0)
}

/** Whether one host logged two facts within two seconds or, if they have no time of day, within ten lines. */
export function areLoggedTogether(a: Fact, b: Fact): boolean {
  const isNear = a.told.at !== undefined || Math.abs(a.told.line - b.told.line) <= 10
  return a.host === b.host && Math.abs(a.at - b.at) <= 2 * second && isNear
}

/** Whether the kernel logged `a` after `b`. Its lines are in order also within a second, unlike those of several daemons. */
export function followsInLog(a: Fact, b: Fact): boolean {
  const isOfOneKernel = a.program === 'kernel' && b.program === 'kernel' && a.host === b.host
  return isOfOneKernel && a.told.file === b.told.file && a.order > b.order
}

/** Whether `a` came after `b`: by at least a second, or later on one host, in the log of one program or by exact times. */
export function followsForCertain(a: Fact, b: Fact): boolean {
  const isExact = a.at % second !== 0 && b.at % second !== 0
  return a.at >= b.at + second || (a.host === b.host && (a.program === b.program || isExact) && a.order > b.order)
}

/** corosync 1 logs a new ring without saying who is in it, which does not show that the cluster is well. */
export function namesNodes({ ring: { id, members, joined, left, failed } = {} }: Fact): boolean {
  return [id, members, joined, left, failed].some(one => one !== undefined)
}

/** Whether a resource is a fence device, as far as other lines or its name show. */
export function isOfFenceDevice({ resource = '', isDevice }: Fact): boolean {
  return isDevice ?? isNamedLikeFenceDevice(resource)
}

/** Splits the result of an operation, as in `error (no disk)`, into the result and the agent's reason. */
export function resultOf(failed: Fact): Fact {
  const [, reason, bracketed, rest] =
    /^([\w ]+?)(?: \((?!failed\))(.+)\)|: (?!failed$)(.+))$/.exec(failed.reason ?? '') ?? []
  return reason ? { ...failed, reason, why: bracketed ?? rest ?? '' } : failed
}
