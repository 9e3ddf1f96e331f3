import type { NodeId } from '../core/machine.ts'
import type { Observation } from './observations.ts'
import type { Json } from './values.ts'

/**
 * The trace format, version 2, in JSON Lines. `record.ts` writes it, `read.ts` reads it, and `trace.schema.json` is its schema.
 *
 * A header opens one incarnation of a node. Each following event is one node step: its external input and its results. Several nodes
 * and incarnations may share a file. An event belongs to the most recent header of its node.
 *
 * An incarnation that does not end with `stop` crashed, and its last line may be torn (partly written). A line that is not JSON
 * counts as torn if the file ends there or a header follows. Anywhere else it is an error.
 *
 * With `--trace-secrets`, any line may have a member `clear` with the plaintext of its encrypted texts (`encrypted.ts`).
 */
export const formatVersion = 2

/** Version 3 is the compact form, of a trace store (`segments.ts`). Its events have neither `effects`, `digest` nor `changed`. */
export const compactVersion = 3

/** The observations of 0.5.0 have no number. Version 2 adds parameters, tickets, deliveries and files, and version 3 the readings. */
export const observationsVersion = 3

/**
 * The maximum length of a line in bytes. A longer line is rejected before it is parsed. Nodes stay below it: clients submit 1.5 MB at
 * once and have 4 MiB in flight, a control character takes six bytes in JSON, and an event may contain a message twice.
 */
export const longestLine = 64 * 1024 * 1024

export interface Header {
  readonly muster: 'trace'
  readonly version: typeof formatVersion | typeof compactVersion
  readonly node: NodeId
  /** The number of earlier starts of the node. */
  readonly incarnation: number
  readonly stack: string
  /** The machines in stack order, lowest first. `hash` identifies the version of the machine's text. */
  readonly machines: readonly { readonly name: string; readonly module: string; readonly hash: string }[]
  /** By machine, its complete configuration, encoded by shape. */
  readonly config: { readonly [machine: string]: { readonly [field: string]: Json } }
  /** The model whose properties the run should be checked against, if known. */
  readonly model?: string
  /** Present if the file was started by a rotation in the middle of an incarnation. */
  readonly resumes?: Resumption
  /** Whether events have their observations, and the time at which their step began. Otherwise they have that of its end. */
  readonly observed?: true
  /** The version of the observations. */
  readonly observes?: 2 | typeof observationsVersion
  /** Present if the messages of applications are masked (`masks/bodies.ts`). Up to 0.7.0 they are in clear. */
  readonly masked?: true
  /** Names the monotonic clock that the processes of a machine share, and gives the time of the events at which it read 0. */
  readonly clock?: { readonly id: string; readonly zero: number }
  /** The lines of corosync.conf that list nodes, time the ring and decide quorum, as they were when the process started. */
  readonly file?: string
  /** Present if the state file had no state. The starts that it counted have failed, and may have left no trace. */
  readonly blank?: true
  /** Why the process has started without the state of the earlier ones, as a clause. */
  readonly lost?: string
  /** Why the events before this header were not recorded. */
  readonly gap?: string
  /** The milliseconds by which the system clock is ahead of the events' times, because it was set after the process started. */
  readonly clockStep?: number
  /** Present if steps do not wait for their saves. */
  readonly saves?: SaveOrder
  /** Up to 0.5.0: messages may leave in mid-step, before the first signal of this name, if no durable field has changed by then. */
  readonly sendsBefore?: string
}

/** What waits for a save in the background: all later messages, or only what the machines ask for (`spec/totem/saves.mu`). */
export type SaveOrder = 'beforeSends' | 'awaited'

/** The index of the next event, and by machine the whole state before it. */
export interface Resumption {
  readonly index: number
  readonly state: { readonly [machine: string]: { readonly [field: string]: Json } }
}

/** One node step: an external input and its results. */
export interface Event {
  readonly node: NodeId
  /** Counts from 0 within an incarnation. */
  readonly index: number
  /** Milliseconds, to three decimals. Times are comparable between the nodes of a run, and never decrease on one node. */
  readonly time: number
  readonly input: TraceInput
  /** The effects that left the node, in order. This and `digest` are empty in an event that is read from a compact trace. */
  readonly effects: readonly TraceEffect[]
  /** The `digestOf` the node's state after the step. */
  readonly digest: string
  /**
   * The fields that the step changed, keyed by `Machine.field`: each is the new value, a `MapChange` or a `ListChange`. It is
   * optional, and lets the checker report a mismatch precisely.
   */
  readonly changed?: { readonly [field: string]: Json } | undefined
  /** What the process did between the beginning of the previous step and that of this one. */
  readonly seen?: readonly Observation[] | undefined
}

export type TraceInput =
  /** The first event of an incarnation. `kept` is the durable state that the node restored, by machine. */
  | { readonly kind: 'start'; readonly kept?: { readonly [machine: string]: { readonly [field: string]: Json } } }
  | ({ readonly kind: 'message'; readonly from: NodeId; readonly message: Json } & TraceTimed)
  | ({ readonly kind: 'signal'; readonly signal: Json } & TraceTimed)
  | ({ readonly kind: 'timer'; readonly machine: string; readonly timer: Json } & TraceTimed)
  /** Changes fields of a machine's configuration. No machine takes a step. */
  | { readonly kind: 'configure'; readonly machine: string; readonly config: { readonly [field: string]: Json } }
  | Stop

/** The last event of an incarnation that shut down cleanly, or that halted with `error` at the input `fatal`. No machine takes a step. */
export interface Stop {
  readonly kind: 'stop'
  readonly error?: string
  readonly fatal?: TraceInput
}

/** The remaining time of each timer that the step queried. */
export interface TraceTimed {
  readonly left?: readonly { readonly machine: string; readonly timer: Json; readonly ms: number }[]
}

export type TraceEffect =
  | { readonly kind: 'send'; readonly machine: string; readonly message: Json; readonly to: readonly NodeId[] }
  | { readonly kind: 'emit'; readonly machine: string; readonly signal: Json }
  | {
      readonly kind: 'arm'
      readonly machine: string
      readonly timer: Json
      readonly least: number
      readonly most: number
    }
  | { readonly kind: 'cancel'; readonly machine: string; readonly timer: Json }
  | { readonly kind: 'failed'; readonly machine: string; readonly property: string; readonly site: number }
