import { createHash } from 'node:crypto'
import type { NodeId } from '../core/machine.ts'
import { withoutKeys } from './keys.ts'

/** What a node's process really did, noted beside the system call. An event lists the observations since the previous step. */
export type Observation = Pause | Save | SaveProgress | Send | Spawn | Exit | PlanError

/** The event loop did not turn for this long: the process was stopped, starved or busy. */
export interface Pause {
  readonly kind: 'pause'
  readonly ms: number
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

/** The start of an agent's process. It has no parameters, which may be secret. */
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
}

export interface Exit {
  readonly kind: 'exit'
  readonly process: number
  /** `null` if a signal ended the process. */
  readonly code: number | null
}

/** A plan of the event's own step has ended with this error. A replay may lack it, as when the planner ran out of memory. */
export interface PlanError {
  readonly kind: 'planError'
  readonly error: string
}

/** Identifies the JSON text of a durable state. Keys are left out, because a replay does not have them. */
export function stateChecksum(json: string): string {
  return createHash('sha256').update(withoutKeys(json)).digest('hex').slice(0, 16)
}
