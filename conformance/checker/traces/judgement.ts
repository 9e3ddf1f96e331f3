import type { Diagnostic } from '../../../src/core/diagnostic.ts'
import type { NodeId, Site } from '../../../src/core/machine.ts'
import type { Temporal } from '../../../src/lang/tree.ts'
import type { Fault, Tally } from './runtime/rules.ts'
import type { Warning } from './warnings.ts'

/** The verdict on a recorded run. */
export type Judgement =
  /** Every event is a step of the spec with exactly the recorded effects, and every property held throughout. */
  | ({ readonly judgement: 'accepted' } & Coverage)
  | ({ readonly judgement: 'rejected'; readonly rejection: Rejection } & Coverage)
  /** There is no verdict: for example, a file is not a trace, its spec is unavailable, or a property raised a runtime error. */
  | ({
      readonly judgement: 'undetermined'
      readonly reasons: readonly string[]
      readonly diagnostics: readonly Diagnostic[]
    } & Coverage)

/** The reason for `undetermined` if the selected period is empty. */
export const noEvents = 'the traces have no event of that time'

/** The extent of the check. */
export interface Coverage {
  /** The length of the longest accepted prefix of the merged order. */
  readonly events: number
  readonly nodes: readonly NodeId[]
  /** The addresses of booth members, by id. */
  readonly addresses?: Readonly<Record<string, string>>
  readonly lives: number
  readonly crashes: number
  /** The number of messages received whose sending no trace covers. */
  readonly unverified: number
  readonly properties: readonly string[]
  /** The checks that were skipped, with reasons. */
  readonly notes: readonly string[]
  /** The times of the first and the last event that were checked. This and the next three are absent for plain traces. */
  readonly period?: { readonly from: number; readonly until: number }
  readonly gaps?: readonly Gap[]
  readonly runtime?: RuntimeSummary
  /** What the traces cannot show of the runtime. */
  readonly unobserved?: readonly string[]
  /** The part of `unobserved` that is the same for every run of these stacks. */
  readonly limits?: readonly string[]
  readonly warnings?: readonly Warning[]
  /** The signals of a daemon whose effects are among them. */
  readonly uncheckedSignals?: readonly string[]
  /** This and the following fields are set for a user's own machines, whose runs are checked as a whole. */
  readonly model?: string
  /** The evidence by which the steps of different nodes were ordered. */
  readonly order?: 'lines' | 'times' | 'messages'
  /** Absent when a step was not the spec's. */
  readonly outcomes?: readonly Outcome[]
}

/** A time for which a node's steps are not in the traces. Without `from` or `until`, it reaches beyond them. */
export interface Gap {
  readonly node: NodeId
  readonly from?: number
  readonly until?: number
  readonly why: string
}

/** What the runtime and its environment did. Times are milliseconds. */
export interface RuntimeSummary extends Readonly<Tally>, Readonly<Traffic> {
  /** The clocks of two nodes differed by at least this much. */
  readonly clockOffset: number
  /** For a user's own machines: the timers that fired while a message was in flight. */
  readonly earlyTimers?: number
  /** What the models assume about each of these. */
  readonly assumptions: Readonly<Record<'network' | 'pauses' | 'clocks', string>> & { readonly earlyTimers?: string }
}

/** The result for one property, or for the assertions of one monitor. */
export interface Outcome {
  readonly name: string
  readonly kind: Temporal | 'monitor'
  readonly model: string
  readonly outcome:
    | ('held' | 'violated' | 'undetermined')
    | ('seen' | 'not seen')
    | ('met' | 'open' | 'not triggered')
    | 'not judged'
  /** A location or a reason. It may be empty. */
  readonly detail: string
}

/** One event that no run of the spec has. */
export interface Rejection {
  readonly file: string
  /** From 1. */
  readonly line: number
  readonly column: number
  readonly node: NodeId
  readonly incarnation: number
  /** The index of the event within its incarnation. */
  readonly index: number
  readonly time: number
  /** A one-line description of the input. */
  readonly input: string
  readonly why: string
  /** The rule for the runtime that the event breaks, if the reducers agree with it. */
  readonly rule?: Fault['rule']
  /** The guard, condition or assignment of the spec that explains the difference. */
  readonly site?: Site
  /** For a plain trace: the spec's handler of the input. */
  readonly handler?: Omit<Site, 'kind'>
  readonly expected?: string
  readonly found?: string
  /** Every condition that the step evaluated, in order, with its result. */
  readonly way: readonly { readonly site: Site; readonly held: boolean }[]
}

export const exitCodes = { accepted: 0, rejected: 1, undetermined: 2 } as const

/** What the network did to the messages whose sender and receiver were both being recorded. */
export interface Traffic {
  messages: number
  lost: number
  duplicated: number
  reordered: number
  /** The largest change in the offset between two clocks, and the time in which it arose. */
  drift?: { readonly ms: number; readonly within: number }
}
