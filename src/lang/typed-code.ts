import type { ErrorVariant } from '../core/attempt.ts'
import type { Span } from '../core/diagnostic.ts'
import type { EnumShape, RecordShape, Shape } from '../core/shape.ts'
import type { Value } from '../core/value.ts'

/**
 * The typed tree: names are resolved, types attached, arguments ordered and conditions numbered. The code generator and the interpreter
 * both work on this tree, so neither has to resolve the source text.
 */
export type Type =
  | Shape
  /** A node as a model's properties see it: the fields of the machines that every node of the group has. */
  | { readonly kind: 'view'; readonly machines: readonly string[]; readonly named?: true }

interface Typed {
  readonly span: Span
}

interface ExprBase extends Typed {
  readonly type: Type
}

/** A local value: `slot` is unique within its function, routine, handler or property, and a valid JavaScript name. */
export interface Slot {
  readonly slot: string
  readonly name: string
  readonly type: Type
}

export type TExpr =
  | (ExprBase & { readonly kind: 'literal'; readonly value: Value })
  | (ExprBase & { readonly kind: 'local'; readonly slot: string })
  /** A field of the machine's (or monitor's) own state. */
  | (ExprBase & { readonly kind: 'field'; readonly name: string })
  | (ExprBase & { readonly kind: 'config'; readonly name: string })
  | (ExprBase & { readonly kind: 'self' | 'phase' })
  | (ExprBase & { readonly kind: 'const'; readonly module: string; readonly name: string })
  | (ExprBase & { readonly kind: 'call'; readonly fn: TFn; readonly args: readonly TExpr[] })
  /** The body of an `extern` function, by `module.name`. With `onError`, it is an `attempt`, whose result no analysis can predict either. */
  | (ExprBase & {
      readonly kind: 'extern'
      readonly name: string
      readonly args: readonly TExpr[]
      readonly onError?: ErrorVariant | null
    })
  | (ExprBase & { readonly kind: 'builtin'; readonly op: Builtin; readonly args: readonly TExpr[] })
  /** `armed(t)`, `left(t)`. */
  | (ExprBase & { readonly kind: 'armed' | 'left'; readonly timer: RecordShape; readonly args: readonly TExpr[] })
  /** A record, message or signal, every field in declared order. */
  | (ExprBase & { readonly kind: 'record'; readonly shape: RecordShape; readonly fields: readonly TExpr[] })
  | (ExprBase & {
      readonly kind: 'case'
      readonly shape: EnumShape
      readonly name: string
      readonly fields: readonly TExpr[]
    })
  | (ExprBase & { readonly kind: 'none' })
  | (ExprBase & { readonly kind: 'some'; readonly of: TExpr })
  | (ExprBase & { readonly kind: 'not' | 'negate'; readonly operand: TExpr })
  | (ExprBase & { readonly kind: 'binary'; readonly op: TOp; readonly left: TExpr; readonly right: TExpr })
  | (ExprBase & { readonly kind: 'is'; readonly subject: TExpr; readonly pattern: TPattern })
  | (ExprBase & { readonly kind: 'if'; readonly condition: TExpr; readonly then: TExpr; readonly otherwise: TExpr })
  | (ExprBase & {
      readonly kind: 'quantified'
      readonly quantifier: 'forall' | 'exists' | 'no'
      readonly ranges: readonly TRange[]
      readonly body: TExpr
    })
  | (ExprBase & {
      readonly kind: 'with'
      readonly base: TExpr
      readonly shape: RecordShape
      readonly fields: readonly { readonly name: string; readonly value: TExpr }[]
    })
  | (ExprBase & { readonly kind: 'get'; readonly base: TExpr; readonly name: string })
  /** Indexes a map or a list (from 0). An absent key is a runtime error. */
  | (ExprBase & { readonly kind: 'index'; readonly base: TExpr; readonly key: TExpr })
  | (ExprBase & { readonly kind: 'set' | 'list'; readonly items: readonly TExpr[] })
  | (ExprBase & { readonly kind: 'map'; readonly pairs: readonly { readonly key: TExpr; readonly value: TExpr }[] })
  | (ExprBase & { readonly kind: 'setOf' | 'listOf'; readonly item: TExpr; readonly gen: TGenerator })
  | (ExprBase & { readonly kind: 'mapOf'; readonly key: TExpr; readonly value: TExpr; readonly gen: TGenerator })
  | (ExprBase & { readonly kind: 'range'; readonly from: TExpr; readonly to: TExpr })
  | (ExprBase & { readonly kind: 'match'; readonly subject: TExpr; readonly arms: readonly TArm[] })
  // models, monitors' properties and scenarios only:
  /** A field (or `phase`) of one machine of a node. */
  | (ExprBase & { readonly kind: 'viewField'; readonly base: TExpr; readonly machine: string; readonly name: string })
  /** A call of a parameterless function of one machine of a node: `a.total`. */
  | (ExprBase & { readonly kind: 'viewCall'; readonly base: TExpr; readonly machine: string; readonly fn: TFn })
  /** The configuration of one machine of a node, as a record: `a.config`. */
  | (ExprBase & { readonly kind: 'viewConfig'; readonly base: TExpr; readonly machine: string })
  /** `a.id`, `a.up`, `a.paused`. */
  | (ExprBase & { readonly kind: 'viewId' | 'viewUp' | 'viewPaused'; readonly base: TExpr })
  /** The node with this id, as a view: `1.quorate`. */
  | (ExprBase & { readonly kind: 'viewOf'; readonly id: TExpr })
  /** In a property: a list of views. In a configuration: a set of node ids. `alive` are those that are up. */
  | (ExprBase & { readonly kind: 'group'; readonly group: string }) // 'nodes', 'alive' or a declared group
  /** No partition and no cut; both nodes can reach each other. */
  | (ExprBase & { readonly kind: 'healed' })
  | (ExprBase & { readonly kind: 'connected'; readonly a: TExpr; readonly b: TExpr })
  /** The messages of one kind that are in flight: a list of `{ sender, receiver, message }`. */
  | (ExprBase & { readonly kind: 'inFlight'; readonly shape: RecordShape })
  /** A field of a monitor's state, in a model's property. */
  | (ExprBase & { readonly kind: 'monitorField'; readonly monitor: string; readonly name: string })

/** Operators with their operand types resolved. `lt` … compare ints, durations, text, nodes by the canonical order. */
export type TOp =
  | 'and'
  | 'or'
  | 'implies'
  | 'eq'
  | 'ne'
  | 'lt'
  | 'le'
  | 'gt'
  | 'ge'
  | 'inSet'
  | 'inList'
  | 'inMap'
  | 'notInSet'
  | 'notInList'
  | 'notInMap'
  | 'subset'
  | 'meets'
  | 'orElse'
  | 'add'
  | 'sub'
  | 'mul'
  | 'div'
  | 'mod'
  | 'fadd'
  | 'fsub'
  | 'fmul'
  | 'fdiv'
  | 'union'
  | 'without'
  | 'intersect'
  | 'concat'
  | 'mapPlus'
  | 'mapWithout'
  | 'mapKeep'

/** `min`/`max`/`sum`/`first` of one collection, `least`/`greatest` of two or more values. */
export type Builtin =
  | 'size'
  | 'min'
  | 'max'
  | 'least'
  | 'greatest'
  | 'sum'
  | 'first'
  | 'last'
  | 'keys'
  | 'values'
  | 'get'
  | 'append'
  | 'take'
  | 'drop'
  | 'before'
  | 'indices'
  | 'reverse'
  | 'toSet'
  | 'toList'
  | 'abs'
  | 'float32'
  | 'rounded'
  /** Any item of a set. It is always the whole right side of a statement. */
  | 'oneOf'

export interface TRange {
  /** One slot; for a map two, key and value. */
  readonly slots: readonly Slot[]
  /** Several names over one source (`a, b in nodes`) are ranges of their own: they may be equal. */
  readonly source: TExpr
}

export interface TGenerator {
  readonly slots: readonly Slot[]
  readonly source: TExpr
  readonly where?: TExpr
  readonly by: readonly TExpr[]
}

export interface TArm {
  readonly pattern: TPattern
  readonly where?: TExpr
  readonly value: TExpr
}

export type TPattern =
  | { readonly kind: 'any' }
  | { readonly kind: 'bind'; readonly slot: Slot }
  | { readonly kind: 'value'; readonly value: Value } // a number, text, bool or a case without payload of a plain enum, and None (null)
  | { readonly kind: 'some'; readonly of: TPattern }
  | { readonly kind: 'case'; readonly name: string; readonly shape: EnumShape; readonly fields: readonly TPattern[] }

export type TStmt =
  | (Typed & { readonly kind: 'let'; readonly slot: Slot; readonly value: TValue; readonly mutable: boolean })
  /** `slot` or `field` is the variable; the path leads down into it. */
  | (Typed & {
      readonly kind: 'assign'
      readonly site: number | undefined
      readonly target: { readonly slot: string } | { readonly field: string }
      readonly targetType: Type
      readonly path: readonly TPathStep[]
      readonly value: TValue
    })
  | (Typed & {
      readonly kind: 'if'
      readonly site: number | undefined
      readonly condition: TExpr
      readonly then: TBlock
      readonly otherwise?: TBlock
    })
  | (Typed & { readonly kind: 'for'; readonly slots: readonly Slot[]; readonly source: TExpr; readonly body: TBlock })
  | (Typed & {
      readonly kind: 'while'
      readonly site: number | undefined
      readonly condition: TExpr
      readonly limit: TExpr
      readonly body: TBlock
    })
  | (Typed & {
      readonly kind: 'when'
      readonly site: number | undefined
      readonly condition: TExpr
      readonly reason?: string
      /** The guard is the `await` of its handler. */
      readonly awaits?: true
    })
  | (Typed & { readonly kind: 'ignore'; readonly reason: string })
  | (Typed & {
      readonly kind: 'match'
      readonly subject: TExpr
      readonly arms: readonly {
        readonly pattern: TPattern
        readonly where?: TExpr
        readonly site?: number
        readonly body: TBlock
      }[]
    })
  | (Typed & { readonly kind: 'routine'; readonly call: RoutineCall })
  | (Typed & { readonly kind: 'emit'; readonly signal: TExpr })
  /** To one node or a set of nodes. */
  | (Typed & { readonly kind: 'send'; readonly message: TExpr; readonly to: TExpr })
  /** `least`/`most` as written after `for`, or the timer's own. */
  | (Typed & {
      readonly kind: 'arm'
      readonly timer: RecordShape
      readonly args: readonly TExpr[]
      readonly least: TExpr
      readonly most: TExpr
    })
  | (Typed & { readonly kind: 'cancel'; readonly timer: RecordShape; readonly args: readonly TExpr[] })
  | (Typed & { readonly kind: 'become'; readonly phase: string; readonly site: number | undefined })
  | (Typed & { readonly kind: 'assert'; readonly site: number; readonly name: string; readonly condition: TExpr })
  | (Typed & { readonly kind: 'return'; readonly value?: TValue })

export type TBlock = readonly TStmt[]

export type TValue = TExpr | RoutineCall

export interface RoutineCall extends Typed {
  readonly kind: 'routineCall'
  readonly routine: TRoutine
  readonly args: readonly TExpr[]
  readonly type: Type | undefined
}

export type TPathStep =
  | { readonly kind: 'field'; readonly name: string; readonly shape: RecordShape }
  | { readonly kind: 'key'; readonly key: TExpr; readonly of: 'map' | 'list' }

export interface TFn {
  readonly module: string
  readonly name: string
  /** The machine or monitor whose state and configuration it may read; absent for a function of the module. */
  readonly owner: string | undefined
  readonly doc: readonly string[]
  readonly span: Span
  readonly params: readonly Slot[]
  readonly result: Type
  readonly body: { readonly expr: TExpr } | { readonly block: TBlock }
}

export interface TRoutine {
  readonly name: string
  readonly doc: readonly string[]
  readonly span: Span
  readonly params: readonly Slot[]
  readonly result: Type | undefined
  readonly body: TBlock
}
