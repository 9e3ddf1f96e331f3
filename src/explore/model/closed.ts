import type { AnyMachine, Input, NodeId } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import type { List, Value } from '../../core/value.ts'
import type { Temporal } from '../../lang/tree.ts'
import type { TFair, TFairName, TProgram, TWorld } from '../../lang/typed.ts'
import type { Antecedent } from './antecedents.ts'
import type { MachinesBy } from './fingerprint.ts'

/** A closed system, ready to be explored: the linked and configured machines, their environment (`world`) and the properties. */
export interface ClosedModel {
  readonly name: string
  readonly fingerprint: (machines?: MachinesBy) => string
  /** The program that contains the model. */
  readonly program: TProgram
  /** In the order of their ids. */
  readonly nodes: readonly Node[]
  readonly monitors: readonly {
    readonly machine: AnyMachine
    readonly context: { readonly self: NodeId; readonly config: unknown }
  }[]
  readonly world: TWorld
  /** The operator's inputs, each with the nodes that can receive it and its budget (an index into `world.operators`). */
  readonly operators: readonly {
    readonly operator: number
    readonly at: readonly number[]
    readonly input: Input & { kind: 'signal' }
  }[]
  /** Absent where there is one initial state. */
  readonly initial?: Initial
  /** Some handler has an `await`. */
  readonly awaits?: boolean
  /** Scripted actions, which happen in this order but at any time. */
  readonly schedule: readonly ClosedAct[]
  /** The bounds on message delay, in ticks (milliseconds when clocks are running). Without them, any delay is possible. */
  readonly delay?: { readonly least: number; readonly most: number }
  readonly properties: readonly ClosedProperty[]
  readonly bounds: readonly ClosedProperty[]
  /** The condition that selects the initial state, if that is not the state in which all nodes have just started. */
  readonly begins?: ClosedProperty
  /** `sometimes` properties for vacuity detection: if one never holds, the property that it comes from was not tested. */
  readonly antecedents: readonly ClosedProperty[]
  readonly fair: readonly TFair[]
  readonly fairNames: readonly TFairName[]
  readonly assumedBounds: readonly string[]
  /** A lossy queue loses messages at any position (see `losesWithinQueues`). */
  readonly losesWithin: boolean
  /** The messages of `require` clauses that refused a configuration. A model with any cannot be explored. */
  readonly refused: readonly string[]
}

/** The initial states: one input of each choice is taken, in this order, and all conditions hold afterwards. */
export interface Initial {
  readonly choices: readonly { readonly node: number; readonly inputs: readonly (Input & { kind: 'signal' })[] }[]
  readonly conditions: readonly ClosedProperty[]
}

/** An action of the schedule. Nodes are indices, and `blocks` gives each node's block of the partition. */
export type ClosedAct =
  | { readonly kind: 'heal' }
  | { readonly kind: 'split'; readonly blocks: readonly number[] }
  | { readonly kind: 'cut' | 'mend'; readonly from: number; readonly to: number }
  | { readonly kind: 'crash' | 'restart' | 'pause' | 'resume'; readonly node: number }
  | { readonly kind: 'run'; readonly node: number; readonly input: Input & { kind: 'signal' } }

export interface ClosedProperty {
  readonly name: string
  readonly temporal: Temporal
  readonly text: string
  readonly file: string
  readonly line: number
  /** The parts of a state that the property reads. Its value is cached on these. */
  readonly reads: Reads
  readonly evaluate: (view: View) => boolean
  /** Set on a `sometimes` property that cannot raise a runtime error. */
  readonly isTotal?: boolean
  /** The condition split into one instance for each choice of its quantified nodes. */
  readonly instances?: Instances
  /** For an invariant that begins with `forall` or `no`: the values for which it is false in a state, such as `n = 3`. */
  readonly witness?: (view: View) => string | undefined
  /** Set on the antecedents of a model. */
  readonly antecedent?: Antecedent
  /** The right-hand side of a `leadsTo`. */
  readonly goal?: ClosedProperty
  /** For `refines`: this model's side of the refinement mapping. */
  readonly mapping?: { readonly texts: readonly string[]; readonly values: (view: View) => List<Value> }
  /** For `refines`: the abstract model, whose only property holds the other side of the mapping. */
  readonly abstract?: ClosedModel
  /** The property has `for`. `evaluate` is then true if the goal of some instance is due. */
  readonly isQuantified?: true
  /** The property has `within`. */
  readonly hasDeadline?: true
  /** For a liveness property: the goals that are due in a state. */
  readonly obligations?: (view: View) => readonly Obligation[]
}

/** The goal of a liveness property, or of its instance for one node or value. */
export interface Obligation {
  /** Identifies the instance across states. */
  readonly key: string
  /** The text for reports, such as `c = 2`. It is empty without `for`. */
  readonly instance: () => string
  readonly met: (view: View) => boolean
  /** The milliseconds that the goal may take if it becomes due in this state. Without a deadline, that is `Infinity`. */
  readonly within: (view: View) => number
}

/** A field of a machine. With `own`, only that part of the node's own entry in the field is read. */
export interface FieldRead {
  readonly machine: string
  readonly name: string
  readonly own?: string
}

export interface Reads {
  readonly fields: readonly FieldRead[]
  readonly up: boolean
  readonly network: boolean
  /** The property reads which pairs of nodes are connected, not only whether all are. */
  readonly links: boolean
  readonly monitors: boolean
  /** The messages in flight. */
  readonly mail?: boolean
  /** Whether any action is enabled, which depends on all of a state. */
  readonly stuck?: boolean
}

/** A global state as properties see it. Nodes are named by id. */
export interface View {
  readonly field: (node: NodeId, machine: string, name: string) => unknown
  /** The configuration of a node's machine, as a record. */
  readonly config: (node: NodeId, machine: string) => unknown
  readonly up: (node: NodeId) => boolean
  readonly paused: (node: NodeId) => boolean
  readonly healed: boolean
  /** No ring is open: every multicast has been delivered to every member. */
  readonly settled: boolean
  readonly connected: (a: NodeId, b: NodeId) => boolean
  readonly monitorField: (monitor: string, name: string) => unknown
  /** Only views of a `Space` provide these: the messages of one kind in flight, and whether only faults are enabled. */
  readonly inFlight?: (message: string) => Value
  readonly stuck?: () => boolean
}

/**
 * A condition that begins with a quantifier over one or two nodes, split into one instance for each choice of nodes, in evaluation
 * order. The instances are combined by `forall` if `all` is set and by `exists` otherwise; `negated` inverts the result.
 */
export interface Instances {
  readonly all: boolean
  readonly negated: boolean
  readonly each: readonly Instance[]
}

export interface Instance {
  readonly nodes: readonly NodeId[]
  readonly evaluate: (view: View) => boolean
}
