import type { AnyMachine, Input, NodeId } from '../../core/machine.ts'
import type { Node } from '../../core/stack.ts'
import type { List, Value } from '../../core/value.ts'
import type { Temporal } from '../../lang/tree.ts'
import type { TFair, TProgram, TWorld } from '../../lang/typed.ts'
import type { Antecedent } from './antecedents.ts'

/** A closed system, ready to be explored: what a model's text comes to once its machines are linked. */
export interface ClosedModel {
  readonly name: string
  /** Where the model is written. */
  readonly program: TProgram
  /** In the order of their ids. */
  readonly nodes: readonly Node[]
  readonly monitors: readonly {
    readonly machine: AnyMachine
    readonly context: { readonly self: NodeId; readonly config: unknown }
  }[]
  readonly world: TWorld
  /** The operator's inputs, each with where it may come and which budget it draws on (an index into `world.operators`). */
  readonly operators: readonly {
    readonly operator: number
    readonly at: readonly number[]
    readonly input: Input & { kind: 'signal' }
  }[]
  /** Absent where there is one initial state. */
  readonly initial?: Initial
  /** Some handler has an `await`. */
  readonly awaits?: boolean
  /** What happens in this order, each at any time. */
  readonly schedule: readonly ClosedAct[]
  /** How many ticks (milliseconds, when clocks are running) a message is under way, at least and at most; without it, any time. */
  readonly delay?: { readonly least: number; readonly most: number }
  readonly properties: readonly ClosedProperty[]
  readonly bounds: readonly ClosedProperty[]
  /** Where the search begins, if not at the start of all nodes. */
  readonly begins?: ClosedProperty
  /** `sometimes`, each a part of a property: where one is never seen the property said nothing. */
  readonly antecedents: readonly ClosedProperty[]
  readonly fair: readonly TFair[]
  /** Configurations that a machine's `require` refused, in its words; then nothing can be explored. */
  readonly refused: readonly string[]
}

/** The initial states: one input of each choice is taken, in this order, and all conditions hold afterwards. */
export interface Initial {
  readonly choices: readonly { readonly node: number; readonly inputs: readonly (Input & { kind: 'signal' })[] }[]
  readonly conditions: readonly ClosedProperty[]
}

/** An act of the schedule; nodes are indices. A split is who is in which block, by node. */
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
  /** What it reads, so that its value can be remembered: fields by machine, and the rest. */
  readonly reads: Reads
  readonly evaluate: (view: View) => boolean
  /** The same, taken apart by the nodes that its quantifier chooses. */
  readonly instances?: Instances
  /** Set on the antecedents of a model. */
  readonly antecedent?: Antecedent
  /** Of a `leadsTo`, what it leads to. */
  readonly goal?: ClosedProperty
  /** Of `refines`: this model's side of the mapping. */
  readonly mapping?: { readonly texts: readonly string[]; readonly values: (view: View) => List<Value> }
  /** Of `refines`: the abstract model, whose only property has the other side. */
  readonly abstract?: ClosedModel
  /** Of a property with `for`: the choices whose goal is due in a state. Then `evaluate` speaks of some choice. */
  readonly each?: (view: View) => readonly Obligation[]
}

/** What is promised of one node or value. */
export interface Obligation {
  /** The same for the same choice in every state. */
  readonly key: string
  /** For people: `c = 2`. */
  readonly instance: string
  readonly met: (view: View) => boolean
}

/** A field of a machine; `own`: of what it has there of the node itself, this part alone. */
export interface FieldRead {
  readonly machine: string
  readonly name: string
  readonly own?: string
}

export interface Reads {
  readonly fields: readonly FieldRead[]
  readonly up: boolean
  readonly network: boolean
  /** Of the network, which nodes are connected, and not only whether all are. */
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
  /** What a machine of a node is configured with, as a record. */
  readonly config: (node: NodeId, machine: string) => unknown
  readonly up: (node: NodeId) => boolean
  readonly paused: (node: NodeId) => boolean
  readonly healed: boolean
  /** No ring is open: every member heard all that was said. */
  readonly settled: boolean
  readonly connected: (a: NodeId, b: NodeId) => boolean
  readonly monitorField: (monitor: string, name: string) => unknown
  /** Only the states of a `Space` tell these: the messages of one kind in flight, and that only faults are enabled. */
  readonly inFlight?: (message: string) => Value
  readonly stuck?: () => boolean
}

/**
 * A condition that begins with a quantifier over one node or two, taken apart: the same condition for each choice of them,
 * in the order in which the quantifier asks. Its value is that of `forall`, or of `exists`, or the opposite.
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
