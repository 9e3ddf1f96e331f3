import type { Span } from '../core/diagnostic.ts'
import type { RecordShape } from '../core/shape.ts'
import type { Act, Fault, MutantDecl } from './tree.ts'
import type { TExpr } from './typed-code.ts'
import type { TMachine, TProperty, TStack } from './typed-machine.ts'

/** Models, mutants and scenarios, checked. */

/** A closed system; bases are already applied. */
export interface TModel {
  readonly name: string
  readonly module: string
  readonly file: string
  readonly span: Span
  readonly doc: readonly string[]
  /** `base model`: it exists for others to derive from, and is checked only by name. */
  readonly isBase?: true
  /** Node ids are given out from 1, in the order of these groups. */
  readonly groups: readonly TGroup[]
  /** `deployed settings`. It changes no search, but the fingerprints in stored checkpoints include it. */
  readonly isDeployed?: true
  /** The model continues a search of 0.7.0, in which a setting had the default in front of its `deployed` value. */
  readonly hasFormerDefaults?: true
  readonly world: TWorld
  readonly monitors: readonly TMachine[]
  readonly properties: readonly TModelProperty[]
  readonly fair: readonly TFair[]
  readonly fairNames: readonly TFairName[]
  /** `assume within`: liveness is not checked on the runs that leave these bounds. */
  readonly assumedBounds: readonly string[]
  readonly bounds: readonly { readonly name: string; readonly condition: TExpr }[]
  /** The search begins where this first holds on a fault-free run. If absent, it begins at the start of all nodes. */
  readonly begins?: { readonly name: string; readonly text: string; readonly condition: TExpr }
  /** `no deadlock`; `condition` describes the valid end states. */
  readonly deadlock?: { readonly text: string; readonly file: string; readonly condition: TExpr }
  readonly expect: {
    readonly verdict?: 'holds' | 'vacuous' | 'incomplete' | 'violated'
    readonly violated: readonly { readonly property: string; readonly steps?: number }[]
    readonly distinct?: number
    readonly generated?: number
    readonly depth?: number
  }
}
export interface TModelProperty extends TProperty {
  /** Of `refines`: the expressions of the mapping as they are written. `condition` is the list of them. */
  readonly mapped?: readonly string[]
  /** Of `refines`: the abstract model, whose only property is its own side of the mapping. */
  readonly abstract?: TModel
}
/** A fairness condition: an action that is enabled continuously (`weak`) or infinitely often (`strong`) eventually occurs. */
export interface TFair {
  readonly strength: 'weak' | 'strong'
  readonly what: FairKind
  /** Restricts the condition to the message, signal or timer with this serialised name. */
  readonly only?: string
  /** The machine of that timer. */
  readonly machine?: string
}
/** A message, signal or timer that a `fair` clause can name by `word`. */
export interface TFairName extends Omit<TFair, 'strength'> {
  readonly word: string
}
export type FairKind = (typeof fairKinds)[number]
export const fairKinds = ['deliver', 'timers', 'operators', 'restarts', 'heal'] as const

export interface TGroup {
  /** `nodes` when it is the only one and has no name. */
  readonly name: string
  readonly first: number
  readonly count: number
  readonly stack: TStack
  /** The model's settings by machine. In them, `nodes` and groups are sets of node ids. */
  readonly configs: ReadonlyMap<string, readonly { readonly name: string; readonly value: TExpr }[]>
}
/** The environment of a model. A budget is `Infinity` if the fault is unbounded, and 0 if it is disabled. */
export interface TWorld {
  readonly transport: 'datagram' | 'soup' | 'fifo' | 'stream' | 'views' | 'none'
  readonly lossy: number
  readonly duplicating: number
  readonly faults: Readonly<Record<Fault, number>>
  /** Crashes are those of a real process (`kills`). They draw on the budget `crashes`. */
  readonly kills?: true
  /** The faults that only these nodes may have. */
  readonly faultsAt?: Readonly<Partial<Record<NodeFault, readonly number[]>>>
  /** `Infinity` when not given: timers may fire at any time. */
  readonly timersEarly: number
  /** The timers that have a budget of their own instead. Absent if there are none. */
  readonly timerBudgets?: readonly TTimerBudget[]
  /** Timed clocks: a tick in milliseconds, in which each clock gains or loses at most `drift` parts in `per` of it. */
  readonly clocks?: { readonly tick: number; readonly drift: number; readonly per: number }
  /**
   * Continuous time, which can be simulated but not model-checked. A fault occurs every `least` to `most` milliseconds. Monitors receive
   * `tells` ten times a second, and a node receives `leaving` before it is stopped.
   */
  readonly running?: {
    readonly least: number
    readonly most: number
    readonly tells?: RecordShape
    readonly leaving?: RecordShape
  }
  /** The minimum and maximum delay of a message. Timed and running worlds only. */
  readonly delay?: { readonly least: TExpr; readonly most: TExpr }
  /** Streams: the signal, with the field `peer` alone, that tells an end of a connection that it broke. */
  readonly notice?: RecordShape
  /** Streams: messages are delivered in one fixed order, before anything else happens. */
  readonly oneOrder?: true
  /** A node that emits this signal goes down before anything else happens; it is no fault. */
  readonly gone?: RecordShape
  /** Actions that occur in this order, each at any time. */
  readonly schedule: readonly TScheduled[]
  readonly operators: readonly TOperator[]
  /** Absent where there is one initial state. */
  readonly initially?: readonly TInitially[]
  readonly views?: {
    readonly installed: RecordShape
    readonly multicast: RecordShape
    readonly deliver: RecordShape
    readonly anyOrder: boolean
    /** Each member of a new ring receives this once, in any order, and possibly after the multicasts of others. */
    readonly turns?: RecordShape
  }
}
export type NodeFault = 'crashes' | 'reboots' | 'pauses'
export function mayHave({ faultsAt }: TWorld, fault: NodeFault, node: number): boolean {
  return faultsAt?.[fault]?.includes(node) ?? true
}
/** How often the timers of one name may fire while messages are in flight. */
export interface TTimerBudget {
  readonly machine: string
  readonly timer: RecordShape
  readonly most: number
  /** The timer's parameter that names a node. While that node is down, the timer is not early. */
  readonly peer?: string
}
/** Whether some timer has a limit on firing while messages are in flight. */
export function limitsEarlyTimers({ timersEarly, timerBudgets = [] }: TWorld): boolean {
  return [timersEarly, ...timerBudgets.map(one => one.most)].some(Number.isFinite)
}
/** Whether the messages from one node to another arrive in the order of sending. */
export function keepsOrder(transport: TWorld['transport']): boolean {
  return transport === 'fifo' || transport === 'stream'
}
/** Under `kills`, how many signals an application may give while it has yet to receive those of an earlier step. */
export const signalsAfterKill = 2

export type TScheduled = Extract<
  TAct,
  { kind: 'heal' | 'split' | 'cut' | 'mend' | 'crash' | 'restart' | 'pause' | 'resume' | 'run' }
>
export interface TOperator {
  readonly signal: RecordShape
  /** One for each field of the signal: the values the world may choose. */
  readonly choices: readonly TExpr[]
  /** Absent: at any node. A set of node ids. */
  readonly at?: TExpr
  readonly most: number
}
/** Each node receives the signal once after its start. The resulting states that satisfy `where` are the initial states. */
export interface TInitially extends Omit<TOperator, 'most'> {
  readonly where?: { readonly text: string; readonly file: string; readonly condition: TExpr }
}
export interface TMutant {
  readonly name: string
  readonly doc: readonly string[]
  readonly file: string
  readonly decl: MutantDecl
  readonly machine: TMachine
  readonly models: readonly TModel[]
  readonly caught: readonly string[]
}
export interface TScenario {
  readonly title: string
  readonly doc: readonly string[]
  readonly file: string
  readonly span: Span
  readonly model: TModel
  readonly acts: readonly TAct[]
}
export type TAct =
  | Exclude<Act, { kind: 'settle' | 'fire' | 'run' | 'expectThat' | 'deliver' | 'lose' | 'forge' }>
  | (Omit<Act & { kind: 'forge' }, 'message'> & { readonly message: TExpr })
  | ({ readonly span: Span } & { readonly kind: 'settle'; readonly ms: number })
  | ({ readonly span: Span } & {
      readonly kind: 'deliver' | 'lose'
      readonly message: RecordShape
      readonly from?: number
      readonly to: number
    })
  | ({ readonly span: Span } & {
      readonly kind: 'fire'
      readonly machine: string
      readonly timer: RecordShape
      readonly args: readonly TExpr[]
      readonly at: number
    })
  | ({ readonly span: Span } & {
      readonly kind: 'run'
      readonly signal: RecordShape
      readonly args: readonly TExpr[]
      readonly at: number
    })
  | ({ readonly span: Span } & { readonly kind: 'expectThat'; readonly condition: TExpr; readonly text: string })
