import type { NodeId } from '../core/machine.ts'
import type { Json } from './values.ts'

/**
 * The trace format, version 2: JSON Lines. A header opens one life of a node; after it comes one event a line, each an
 * outside input of one node step with all that the step did. Several nodes, and several lives of one, may share a
 * file: an event belongs to the last header above it with its node. `trace.schema.json` says the same to a machine.
 *
 * A life that does not end with `stop` ended in a crash. Its last line may be torn: a line that is no JSON is taken as
 * torn when the file ends there or a header follows, and is an error anywhere else.
 *
 * With `--trace-secrets` any line may have a member `clear`, for people: the plain form of its encrypted texts (`encrypted.ts`).
 */
export const formatVersion = 2

/**
 * No line is longer than this many bytes; a longer one is refused before it is parsed. A node writes none that is: clients
 * hand in 1.5 MB at once, and have 4 MiB under way; a control character takes six bytes here, and an event may tell a
 * message twice.
 */
export const longestLine = 64 * 1024 * 1024

export interface Header {
  readonly muster: 'trace'
  readonly version: typeof formatVersion
  readonly node: NodeId
  /** How often the node was started before: 0 in its first life. */
  readonly incarnation: number
  readonly stack: string
  /** Lowest first, as in the stack. `hash` tells which text of the machine ran. */
  readonly machines: readonly { readonly name: string; readonly module: string; readonly hash: string }[]
  /** By machine, its complete configuration, encoded by shape. */
  readonly config: { readonly [machine: string]: { readonly [field: string]: Json } }
  /** The model whose properties the run should be judged by, when the run knows one. */
  readonly model?: string
  /** Of a file that a rotation began in the middle of a life. */
  readonly resumes?: Resumption
}

/** The index of the next event, and by machine the whole state before it. */
export interface Resumption {
  readonly index: number
  readonly state: { readonly [machine: string]: { readonly [field: string]: Json } }
}

/** One outside input of a node and what came of it. */
export interface Event {
  readonly node: NodeId
  /** 0, 1, 2 … within one life. */
  readonly index: number
  /** Milliseconds, to three decimals; comparable between the nodes of one run, and never falling on one node. */
  readonly time: number
  readonly input: TraceInput
  /** What left the node, in order. */
  readonly effects: readonly TraceEffect[]
  /** Of the whole node state after the step: `digestOf`. Equal states have equal digests. */
  readonly digest: string
  /**
   * Fields whose value is another than before the step, as `Machine.field`; of a map perhaps a `MapChange`, of a list a `ListChange`.
   * Optional: it makes rejections precise.
   */
  readonly changed?: { readonly [field: string]: Json } | undefined
}

export type TraceInput =
  /** The first event of a life. `kept` is, by machine, the durable state that the node came back with. */
  | { readonly kind: 'start'; readonly kept?: { readonly [machine: string]: { readonly [field: string]: Json } } }
  | ({ readonly kind: 'message'; readonly from: NodeId; readonly message: Json } & TraceTimed)
  | ({ readonly kind: 'signal'; readonly signal: Json } & TraceTimed)
  | ({ readonly kind: 'timer'; readonly machine: string; readonly timer: Json } & TraceTimed)
  /** From here on these fields of a machine's configuration have these values; no machine takes a step. */
  | { readonly kind: 'configure'; readonly machine: string; readonly config: { readonly [field: string]: Json } }
  /** The last event of a life that ended in good order; no machine sees it. */
  | { readonly kind: 'stop' }

/** What was left of the timers that the step asked about, if it asked. */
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
