import type { Diagnostic, Span } from '../../core/diagnostic.ts'
import type { Site } from '../../core/machine.ts'
import type { EnumShape, RecordShape, Shape } from '../../core/shape.ts'
import { didYouMean } from '../near.ts'
import type { FileTree, FnDecl, Ident, MachineDecl, ModelDecl, MonitorDecl, StackDecl } from '../tree.ts'
import type { Slot, TExpr, TFn, TMachine, TModel, TRoutine, TStack, TTimer, Type } from '../typed.ts'
import { unknown } from './types.ts'

export { didYouMean }

/** The symbol table entry of a capitalised top-level name. */
export type SymbolEntry =
  | {
      readonly kind: 'type'
      readonly shape: Shape
      readonly module: Module
      readonly sort: 'type' | 'message' | 'signal' | 'opaque'
    }
  | { readonly kind: 'machine'; readonly decl: MachineDecl | MonitorDecl; readonly module: Module }
  | { readonly kind: 'stack'; readonly decl: StackDecl; readonly module: Module }
  | { readonly kind: 'model'; readonly decl: ModelDecl; readonly module: Module }

export interface Const {
  readonly name: string
  readonly module: string
  readonly type: Type
  value: TExpr | undefined
}

export interface SourceTree {
  readonly module: string
  readonly file: string
  readonly text: string
  readonly tree: FileTree
  /** The tokens of each declaration, for hashing (`bareTexts`), if they are cached. */
  readonly bare?: readonly string[]
}

/** A reference that spells the serialised name of a declaration that has a source name. */
export interface SerialisedReference {
  readonly file: string
  readonly span: Span
  readonly source: string
}

export interface Module {
  readonly name: string
  readonly file: string
  readonly text: string
  readonly tree: FileTree
  /** The tokens of each declaration (`bareTexts`). */
  readonly bare: () => readonly string[]
  /** `own` holds the symbols declared here; `visible` adds the imported ones. */
  readonly own: Map<string, SymbolEntry>
  readonly visible: Map<string, SymbolEntry>
  readonly consts: Map<string, Const>
  readonly fns: Map<string, { readonly decl: FnDecl; readonly fn: TFn }>
  readonly used: Set<string>
  /** The key in `visible` of each capitalised name that this file spells differently. */
  readonly spellings: Map<string, string>
}

/** The state of the type checker for the whole program. */
export interface Program {
  readonly modules: Map<string, Module>
  readonly diagnostics: Diagnostic[]
  readonly machines: Map<string, TMachine>
  readonly stacks: Map<StackDecl, TStack>
  readonly models: Map<string, TModel>
  /** The declarations of functions and settings that properties read, which therefore count as used. */
  readonly viewed: Set<Span>
  readonly references: SerialisedReference[]
}

/** The machine whose parts are being elaborated. */
export interface MachineScope {
  readonly name: string
  readonly monitor: boolean
  /** The variables, timers and phases that have a source name, and all settings (`source-names.ts`). */
  readonly members: readonly { readonly name: string }[]
  readonly settings: readonly { readonly name: string }[]
  readonly config: Map<string, Type>
  readonly fields: Map<string, Type>
  readonly phase: EnumShape | undefined
  readonly timers: Map<string, TTimer>
  readonly fns: Map<string, { readonly decl: FnDecl; readonly fn: TFn }>
  readonly routines: Map<string, TRoutine>
  readonly sites: Site[]
  readonly sends: Set<RecordShape>
  readonly emits: Set<RecordShape>
  /** The names that are read or called; `written` has those that are assigned or armed. Warnings about unused names rely on both. */
  readonly read: Set<string>
  readonly written: Set<string>
}

/** The model whose properties and configurations are being elaborated. */
export interface ModelScope {
  /** For errors in a clause that a base model has. */
  readonly name?: string
  readonly groups: Map<string, readonly string[]>
  /** The machines that every node has. */
  readonly common: readonly string[]
  readonly idsOf: (group: string) => readonly number[] | undefined
  readonly machinesOfNode: (id: number) => readonly string[] | undefined
  readonly machine: (name: string) => TMachine | undefined
  readonly monitors: Map<string, TMachine>
}

export interface Local extends Slot {
  readonly mutable: boolean
  readonly span: Span
}

/** The context in which an expression or a statement is checked. */
export interface Scope {
  readonly program: Program
  readonly module: Module
  readonly machine?: MachineScope
  readonly model?: ModelScope
  /** `nodes` are sets of ids in a configuration, and views in a property. */
  readonly configuring?: boolean
  /** In an `expect` of a scenario, which can read the effects of the step before it. */
  readonly expecting?: boolean
  /** A body that may cause effects: a handler or a routine. */
  readonly effects?: boolean
  /** Conditions get site numbers. */
  readonly sites?: boolean
  readonly result?: Type
  /** In a function with an `inout` parameter: its variable, which every `return` yields. */
  readonly inout?: Local
  /** Hints for names that a user may expect to be bound here, but that are not. */
  readonly hints?: ReadonlyMap<string, string>
  readonly locals: ReadonlyMap<string, Local>
  /** The number of slots allocated in this body for each name. */
  readonly slots: Map<string, number>
  /** Slots that were read, for warnings. */
  readonly usedSlots: Set<string>
}

/** Each error may search all names for a hint, so checking ends after this many. */
const maxErrors = 100

export class TooManyErrors extends Error {
  readonly diagnostics: Diagnostic[]

  constructor(found: readonly Diagnostic[]) {
    super()
    const errors = found.filter(one => one.severity === 'error')
    const last = errors.pop() as Diagnostic
    this.diagnostics = [
      ...errors,
      { ...last, hint: `this is error ${maxErrors}, and the rest of the specs was not checked` },
    ]
  }
}

function reporter(severity: 'error' | 'warning') {
  return (scope: Pick<Scope, 'program' | 'module'>, code: string, span: Span, message: string, hint?: string): void => {
    const file = span.file ?? scope.module.file
    scope.program.diagnostics.push({ severity, code, message, file, span, ...(hint && { hint }) })
    if (severity === 'error' && scope.program.diagnostics.filter(one => one.severity === 'error').length >= maxErrors)
      throw new TooManyErrors(scope.program.diagnostics)
  }
}

export const report = reporter('error')
export const warn = reporter('warning')

export function failed(span: Span): TExpr {
  return { kind: 'literal', value: false, type: unknown, span }
}

/** The text of a node on one line, as written. */
export function excerpt(module: Module, span: Span): string {
  const bare = module.text.slice(span.start, span.end).replace(/\/\/[^\n]*/g, '')
  return bare.replace(/\s+/g, ' ').trim()
}

/** JavaScript's own words, and names that generated code uses for itself, may not be slots. */
const taken = new Set(
  (
    'break case catch class const continue debugger default delete do else enum export extends false finally for function if ' +
    'implements import in instanceof interface let new null package private protected public return static super switch this ' +
    'throw true try typeof var void while with yield await async arguments eval undefined x s c state config self input match ' +
    'P produce size union'
  ).split(' '),
)

/** A scope with one more local; its slot is unique in the body. */
export function bind(scope: Scope, name: Ident, type: Type, mutable = false): { scope: Scope; local: Local } {
  const base = taken.has(name.text) ? `${name.text}_` : name.text
  const count = (scope.slots.get(base) ?? 0) + 1
  scope.slots.set(base, count)
  const slot = count === 1 ? base : `${base}_${count}`
  const local: Local = { slot, name: name.text, type, mutable, span: name.span }
  if (name.text === '_') return { scope, local }
  return { scope: { ...scope, locals: new Map([...scope.locals, [name.source ?? name.text, local]]) }, local }
}

export function fresh(scope: Omit<Scope, 'locals' | 'slots' | 'usedSlots'>): Scope {
  return { ...scope, locals: new Map(), slots: new Map(), usedSlots: new Set() }
}

/** A hint for an unknown name: the `use` line that would import it, or else the most similar of `names`. */
export function nameHint(
  { program, module }: Pick<Scope, 'program' | 'module'>,
  wanted: string,
  names: Iterable<string>,
): string | undefined {
  const there = [...program.modules.values()].find(
    one => one !== module && (one.own.has(wanted) || one.fns.get(wanted)?.fn.module === one.name),
  )
  return there && !module.visible.has(wanted)
    ? `\`use ${there.name}: ${wanted}\` imports it`
    : didYouMean(wanted, names)
}
