import type { Field, RecordShape, Shape } from './shape.ts'
import type { Rec, SortedSet } from './value.ts'

/** A node of a cluster: corosync's nodeid, a positive integer below 2^32. */
export type NodeId = number

/** A message, a signal or a timer: a record that carries its name. */
export type Named = Rec & { readonly kind: string }

/** The input of one step of a machine. `at` is set only for monitors, and names the node that emitted the signal. */
export type Input =
  | { readonly kind: 'start' }
  | ({ readonly kind: 'message'; readonly message: Named; readonly from: NodeId } & Timed)
  | ({ readonly kind: 'signal'; readonly signal: Named; readonly at?: NodeId } & Timed)
  | ({ readonly kind: 'timer'; readonly timer: Named } & Timed)

/** In a recorded run, an input also carries the remaining time of each timer that the step queried. */
export interface Timed {
  readonly left?: readonly Remaining[]
}

/** The remaining milliseconds of a timer. `machine` is an index into the stack. */
export interface Remaining {
  readonly machine: number
  readonly timer: Named
  readonly ms: number
}

/** An output of a step. Durations are milliseconds. */
export type Effect =
  | { readonly kind: 'send'; readonly message: Named; readonly to: SortedSet<NodeId> }
  | { readonly kind: 'emit'; readonly signal: Named }
  | { readonly kind: 'arm'; readonly timer: Named; readonly least: number; readonly most: number }
  | { readonly kind: 'cancel'; readonly timer: Named }
  /** A monitor's assertion that did not hold. */
  | { readonly kind: 'failed'; readonly property: string; readonly site: number }

/** A location in a spec at which a step evaluates a condition (`when`, `if`, `match … where`) or assigns a field (`assign`). */
export interface Site {
  readonly kind: 'when' | 'if' | 'where' | 'while' | 'assert' | 'assign'
  readonly file: string
  readonly line: number
  readonly column: number
  /** The condition, or the assignment, as the formatter prints it, on one line. */
  readonly text: string
  /** `when … else "reason"`. */
  readonly reason?: string
  /** Marks the guard that a handler's `await` compiles to. A message that it refuses stays in flight. */
  readonly awaits?: true
  /** `assign` only: the state field whose value changes. */
  readonly field?: string
}

/** Called at each site in the order of execution: `true`/`false` for a condition, `undefined` and the value for an assignment. */
export type Watch = (site: number, held?: boolean, value?: unknown) => void

/** Returns the remaining milliseconds of a timer that was armed before the step, by the host's clock. */
export type Left = (timer: Named) => number

export interface Step<S> {
  readonly state: S
  readonly effects: readonly Effect[]
  /** Set if a guard in the handler's own body failed (`site`), or the machine ignores the input (`reason`). */
  readonly refused?: { readonly site?: number; readonly reason?: string }
}

/** The node id and configuration with which a machine runs. */
export interface Context<C> {
  readonly self: NodeId
  readonly config: C
}

export interface StateField extends Field {
  /** The field is written to disk before any effect of the step is performed. */
  readonly durable: boolean
  /** The phases to which the field is tied. In other phases it has its initial value. */
  readonly phases?: readonly string[]
}

export interface ConfigField extends Field {
  /** Whether the field has a default. */
  readonly optional: boolean
  /** Its default is `deployed`: the value that real nodes have. */
  readonly deployed?: true
}

/**
 * A generated or interpreted reducer. A state is a plain frozen object: `phase` if the machine has phases, then the fields in
 * declared order, then `armed`, the set of armed timers. All functions are pure. They throw only `Breach`, for a runtime error in the
 * spec (absent key, range, limit, division by zero).
 */
export interface Machine<C = unknown, S extends MachineState = MachineState, V extends Vocabulary = Vocabulary> {
  readonly kind: 'machine' | 'monitor'
  /** For the compiler only; never set. */
  readonly vocabulary?: V
  readonly name: string
  /** The module, as a path below spec/ without its ending: `votequorum`, `examples/raft`. */
  readonly module: string
  /** A hash of the machine's text and of everything it uses. With equal `imports`, equal hashes imply equal behaviour. */
  readonly hash: string
  /** A digest of the imports whose names several modules declare. */
  readonly imports?: string
  readonly config: readonly ConfigField[]
  readonly phases: readonly string[]
  readonly state: readonly StateField[]
  readonly timers: readonly RecordShape[]
  /** The messages (`receives`) and signals (`hears`) that the machine handles, and those that it can send and emit. */
  readonly receives: readonly RecordShape[]
  readonly hears: readonly RecordShape[]
  readonly sends: readonly RecordShape[]
  readonly emits: readonly RecordShape[]
  readonly sites: readonly Site[]
  /** The `file:line` of the machine's first `oneOf`, if it has one. */
  readonly choosesAt?: string
  /** Fills in defaults and checks each `require`. A refusal lists the reasons that the spec gives. */
  readonly configure: (self: NodeId, given: Readonly<Record<string, unknown>>) => { config: C } | { refused: string[] }
  /** Returns the state before `start`. After a restart, the durable fields are taken from `kept`. */
  readonly initial: (context: Context<C>, kept?: S) => S
  readonly step: (context: Context<C>, state: S, input: Input, watch?: Watch, left?: Left) => Step<S>
  /** Like `step`, but about three times faster, because it works on a plain copy instead of a draft. `nodeStep` prefers it. */
  readonly quick?: (context: Context<C>, state: S, input: Input, watch?: Watch, left?: Left) => Step<S>
  /** The `Rules` behind `step`, for callers that run them on another kind of draft. */
  readonly rules?: object
}

/** The unions of the signals that a machine handles and emits, and of the messages that it sends or receives. */
export interface Vocabulary {
  readonly hears: Named
  readonly emits: Named
  readonly messages: Named
}

export interface MachineState {
  readonly phase?: string
  readonly armed: SortedSet<Named>
}

// biome-ignore lint/suspicious/noExplicitAny: a list of machines of different configurations and states
export type AnyMachine = Machine<any, any>

/** A runtime error in a spec. The model checker reports it as a violation, and a live node halts. */
export class Breach extends Error {
  readonly where: string
  /** `where` is `file:line:column`; `what` says which operation failed and on what. */
  constructor(where: string, what: string) {
    super(`${where}: ${what}`)
    this.name = 'Breach'
    this.where = where
  }
}

export type { Field, Shape }

/** Whether generated code is that of this version of its machine. */
export function isGeneratedFrom(
  { hash, imports }: AnyMachine,
  declared: { readonly hash: string; readonly imports: string | undefined },
): boolean {
  return hash === declared.hash && imports === declared.imports
}
