import type { Span } from '../core/diagnostic.ts'
import type { Site } from '../core/machine.ts'
import type { RecordShape, Shape } from '../core/shape.ts'
import type { MachineDecl, MonitorDecl, Severity, Temporal } from './tree.ts'
import type { Slot, TBlock, TExpr, TFn, TRange, TRoutine } from './typed-code.ts'

export interface TField {
  readonly name: string
  readonly shape: Shape
  readonly doc: readonly string[]
  readonly span: Span
  /** A setting without a default is required. */
  readonly initial?: TExpr
  /** The value that real nodes have. It takes the place of `initial`. */
  readonly deployed?: TExpr
}

export interface TStateField extends TField {
  readonly initial: TExpr
  readonly durable: boolean
  readonly phases?: readonly string[]
}

export interface TTimer {
  readonly shape: RecordShape
  readonly params: readonly Slot[]
  readonly least: TExpr
  readonly most: TExpr
  readonly doc: readonly string[]
  readonly span: Span
}

export interface THandler {
  readonly span: Span
  readonly doc: readonly string[]
  readonly input: 'start' | 'message' | 'signal' | 'timer' | 'crash'
  /** Absent for `start` and `crash`. */
  readonly shape?: RecordShape
  /** Every phase it covers, in declared order; empty when the machine has no phases. */
  readonly phases: readonly string[]
  readonly binds: readonly { readonly field: string; readonly slot: Slot }[]
  readonly whole?: Slot
  readonly from?: Slot
  readonly at?: Slot
  readonly body: TBlock
}

export interface TIgnore {
  readonly span: Span
  readonly input: 'message' | 'signal' | 'timer'
  readonly shape: RecordShape
  readonly phases: readonly string[]
  readonly reason: string | undefined
}

export interface TMachine {
  readonly kind: 'machine' | 'monitor'
  readonly name: string
  readonly module: string
  readonly file: string
  readonly doc: readonly string[]
  readonly span: Span
  /** SHA-256 (hex) of the canonical print of the machine and of every declaration it uses, directly or not. */
  readonly hash: string
  /** See `importsOf`. */
  readonly imports: string | undefined
  /** With the members of its parts in place of each `include`. */
  readonly decl: MachineDecl | MonitorDecl
  /** The `part of` declarations that it includes. */
  readonly included: readonly { readonly file: string; readonly span: Span }[]
  readonly config: readonly TField[]
  readonly requires: readonly { readonly condition: TExpr; readonly reason: string; readonly span: Span }[]
  readonly phases: readonly string[]
  readonly state: readonly TStateField[]
  readonly timers: readonly TTimer[]
  readonly fns: readonly TFn[]
  readonly routines: readonly TRoutine[]
  readonly handlers: readonly THandler[]
  readonly ignores: readonly TIgnore[]
  readonly sends: readonly RecordShape[]
  readonly emits: readonly RecordShape[]
  readonly sites: readonly Site[]
  readonly properties: readonly TProperty[]
}

export interface TStack {
  readonly name: string
  readonly doc: readonly string[]
  readonly machines: readonly TMachine[]
}

export interface TProperty {
  readonly temporal: Temporal
  /** `error` unless the text says otherwise. */
  readonly severity: Severity
  readonly name: string
  readonly doc: readonly string[]
  readonly span: Span
  readonly file: string
  /** As the formatter prints it, on one line. */
  readonly text: string
  /** The text of `span`, from which reports quote parts of the condition. */
  readonly source?: string
  readonly condition: TExpr
  readonly goal?: TExpr
  /** The duration after `within`. It is evaluated when the goal becomes due, with the names that `for` binds. */
  readonly deadline?: TExpr
  /**
   * `for n in nodes`. `condition` and `goal` are then both `exists` over these ranges, so that analyses see closed expressions. Their
   * bodies form the property that must hold for each binding.
   */
  readonly each?: readonly TRange[]
  /** Declared in a monitor: its fields may be read. */
  readonly monitor?: string
}
