import { createHash } from 'node:crypto'
import type { NodeId } from '../core/machine.ts'
import { withoutKeys } from './keys.ts'
import type { Reading } from './readings.ts'

/** What a node's process really did, noted beside the system call. An event lists the observations since the previous step. */
export type Observation =
  | Pause
  | Save
  | SaveProgress
  | Send
  | Spawn
  | Exit
  | Survivors
  | PlanError
  | OwnError
  | TicketWrite
  | Deliveries
  | Reread
  | Reading
  | ClockChange
  | Closed

/** The event loop did not turn for this long: the process was stopped, starved or busy. */
export interface Pause {
  readonly kind: 'pause'
  readonly ms: number
}

/** The system clock has gained `stepped` milliseconds on the monotonic clock, and the machine was `suspended` for so many of them. */
export interface ClockChange {
  readonly kind: 'clocks'
  readonly stepped: number
  readonly suspended: number
}

/** The socket between a parent and a satellite has closed while it was in use. */
export interface Closed {
  readonly kind: 'closed'
  readonly peer: NodeId
}

export const fileCalls = ['write', 'overwrite', 'sync', 'rename', 'syncFolder'] as const
export type FileCall = (typeof fileCalls)[number]

export interface Save {
  readonly kind: 'save'
  /** The calls that succeeded, in order. `overwrite` goes to the reserve of a full disk. */
  readonly calls: readonly FileCall[]
  /** The `stateChecksum` of the durable state, if it was written whole. */
  readonly state?: string
}

/**
 * A save in the background writes the state in which it began, and ends with a `Save` or with `saveFailed`. Each event has `unsaved` while
 * the state before it is not on disk.
 */
export interface SaveProgress {
  readonly kind: 'saveBegan' | 'saveFailed' | 'unsaved'
}

export interface Send {
  readonly kind: 'send'
  /** The name of the message. */
  readonly message: string
  /** The nodes for which the transport was given the message. */
  readonly to: readonly NodeId[]
  /** Those for which it wrote nothing to a socket, as when a link is down. */
  readonly dropped?: readonly NodeId[]
}

/** The start of an agent's process. It has no values of parameters, which may be secret. */
export interface Spawn {
  readonly kind: 'spawn'
  /** Counts the processes of one incarnation. */
  readonly process: number
  /** The operation for which it runs. */
  readonly resource: string
  readonly task: string
  readonly interval: number
  readonly timeout: number
  /** The following are read from the arguments, environment and input of the process. */
  readonly standard: 'ocf' | 'lsb' | 'systemd' | 'stonith'
  readonly action: string
  /** The instance that an OCF agent is given, or the node that a fence agent is given. */
  readonly subject?: string
  /** When it began. This and the following are absent up to 0.5.0. */
  readonly time?: number
  /** For a fence agent: the milliseconds after which it will be killed. */
  readonly limit?: number
  readonly configured?: Configured
}

/** What a second reader of the CIB says of an agent's process. It shares no code with the one that builds the call. */
export interface Configured {
  /** The parameters that the process lacks, has in excess, or has with another value. */
  readonly deviations: readonly string[]
  /** The least and the most milliseconds by which the process is delayed. */
  readonly delay?: readonly [least: number, most?: number]
  /** A fence device's own timeout for the action, or 0 if it has none. It is absent if the reader cannot tell. */
  readonly timeout?: number
}

export interface Exit {
  readonly kind: 'exit'
  readonly process: number
  /** `null` if a signal ended the process. */
  readonly code: number | null
}

/** So many processes of an agent's group still ran a second after its timeout. It is noted only if there are any. */
export interface Survivors {
  readonly kind: 'survivors'
  readonly process: number
  readonly count: number
}

/** A write to a site's CIB, as read from the arguments of the command or from the request to the node. */
export interface TicketWrite {
  readonly kind: 'ticket'
  readonly ticket: string
  readonly state: 'granted' | 'standby' | 'revoked' | 'unchanged'
  /** For a grant to a node: the milliseconds of its lease, or `null` if it has no end. */
  readonly lease?: number | null
}

/** The group messages that the control socket was given for its clients. */
export interface Deliveries {
  readonly kind: 'deliveries'
  readonly count: number
  /** See `withDelivery`. */
  readonly checksum: number
}

/** The lines of corosync.conf that a reload has read: see `Header.file`. */
export interface Reread {
  readonly kind: 'file'
  readonly text: string
}

/** Adds one delivery to a checksum that depends on their order. A message with views has no process id, and counts with 0. */
export function withDelivery(checksum: number, client: number, node: NodeId, pid: number, bytes: number): number {
  const mix = (sum: number, part: number): number => Math.imul(sum ^ part, 0x0100_0193) + 1
  return mix(mix(mix(mix(checksum, client), node), pid), bytes) & 0xffff
}

/** A plan of the event's own step has ended with this error. A replay may lack it, as when the planner ran out of memory. */
export interface PlanError {
  readonly kind: 'planError'
  readonly error: string
}

/** The daemon's own code has thrown an error outside a step, and a report or an answer is missing for it. */
export interface OwnError {
  readonly kind: 'error'
  readonly error: string
}

/** Identifies the JSON text of a durable state. Keys are left out, because a replay does not have them. */
export function stateChecksum(json: string): string {
  return createHash('sha256').update(withoutKeys(json)).digest('hex').slice(0, 16)
}
