import { Breach } from '../core/machine.ts'
import { key, Rec, type Value } from '../core/value.ts'
import { compile } from './interpret/expressions.ts'
import { Scope } from './interpret/frame.ts'
import { expressionsOf, statementsIn, within } from './interpret/walk.ts'
import type { TExpr, TFn, THandler, TMachine, TPattern, TProgram } from './typed.ts'

type Config = Readonly<Record<string, Value>>

/** A machine in the context of a model. */
export interface MachineContext {
  readonly machine: TMachine
  /** Whether the input of a handler can occur in the model. */
  readonly canOccur?: (handler: THandler) => boolean
  /** If this is given, calls with constant arguments are evaluated. */
  readonly program?: TProgram
}

/**
 * Constant propagation: evaluates expressions that depend only on a machine's configuration, so that other analyses can skip dead
 * branches. Given the machine, it also treats fields that always keep a constant initial value as constants.
 */
export class ConstantPropagation {
  readonly #config: Config | undefined
  readonly #context: MachineContext | undefined
  readonly #fields = new Map<string, Value>()
  readonly #callResults = new Map<TExpr, Value | undefined>()

  constructor(config: Config | undefined, context?: MachineContext) {
    this.#config = config
    this.#context = context
    if (!context) return
    for (const [name, value] of this.#constantFields(context)) this.#fields.set(name, value)
    // Calls that read constant fields can be evaluated only now.
    this.#callResults.clear()
  }

  /** The fields that always keep their initial values. */
  #constantFields({
    machine: { state, handlers, routines },
    canOccur = () => true,
  }: MachineContext): Map<string, Value> {
    const found = new Map<string, Value>()
    for (const { name, initial } of state) {
      const value = this.value(initial)
      if (value !== undefined) found.set(name, value)
    }
    for (const { body } of [...handlers.filter(canOccur), ...routines])
      for (const stmt of statementsIn(body)) {
        if (stmt.kind !== 'assign' || !('field' in stmt.target)) continue
        const first = found.get(stmt.target.field)
        const now = stmt.path.length > 0 || stmt.value.kind === 'routineCall' ? undefined : this.value(stmt.value)
        if (first === undefined || now === undefined || key(first) !== key(now)) found.delete(stmt.target.field)
      }
    return found
  }

  /** The value of a condition, if it is constant. */
  truthOf(expr: TExpr): boolean | undefined {
    const value = this.value(expr)
    return typeof value === 'boolean' ? value : undefined
  }

  value(expr: TExpr): Value | undefined {
    switch (expr.kind) {
      case 'literal':
        return expr.value
      case 'none':
        return null
      case 'config':
        return this.#config?.[expr.name]
      case 'field':
        return this.#fields.get(expr.name)
      case 'get': {
        const base = this.value(expr.base)
        return base instanceof Rec ? (base as unknown as Record<string, Value>)[expr.name] : undefined
      }
      case 'case':
        return expr.fields.length === 0 && expr.shape.cases.every(one => one.fields.length === 0)
          ? expr.name
          : undefined
      case 'not': {
        const operand = this.value(expr.operand)
        return typeof operand === 'boolean' ? !operand : undefined
      }
      case 'is': {
        const subject = this.value(expr.subject)
        return subject === undefined ? undefined : matches(expr.pattern, subject)
      }
      case 'binary': {
        const [left, right] = [this.value(expr.left), this.value(expr.right)]
        if (expr.op === 'and' && (left === false || right === false)) return false
        if (expr.op === 'or' && (left === true || right === true)) return true
        if (left === undefined || right === undefined) return undefined
        if (expr.op === 'and' || expr.op === 'or') return expr.op === 'and'
        if (expr.op === 'eq') return key(left) === key(right)
        if (expr.op === 'ne') return key(left) !== key(right)
        return undefined
      }
      case 'call':
        return this.#result(expr)
      default:
        return undefined
    }
  }

  /** The cached result of a call, if it is constant. */
  #result(call: TExpr & { kind: 'call' }): Value | undefined {
    if (this.#callResults.has(call)) return this.#callResults.get(call)
    const made = this.#evaluate(call)
    this.#callResults.set(call, made)
    return made
  }

  #evaluate(call: TExpr & { kind: 'call' }): Value | undefined {
    const { machine, program } = this.#context ?? {}
    if (!machine || !program || !this.#config || !this.#isClosed(call)) return undefined
    const x = { self: 0, config: this.#config, state: Object.fromEntries(this.#fields) }
    try {
      return compile(call, new Scope(program, machine.file))({ locals: [], x, world: undefined })
    } catch (error) {
      if (error instanceof Breach) return undefined
      throw error
    }
  }

  /** Whether an expression reads only constants, and the functions that it calls read only constants and their own locals. */
  #isClosed(expr: TExpr): boolean {
    const seen = new Set<TFn>()
    const isOpen = (part: TExpr, inside: boolean): boolean => {
      if (part.kind === 'local') return !inside
      if (part.kind === 'field') return !this.#fields.has(part.name)
      if (part.kind === 'config') return this.#config?.[part.name] === undefined
      if (!staticKinds.has(part.kind)) return true
      if (part.kind !== 'call' || seen.has(part.fn)) return false
      seen.add(part.fn)
      return expressionsOf(part.fn).some(one => isOpen(one, true))
    }
    return ![...within(expr)].some(part => isOpen(part, false))
  }

  /** The arms of a match that remain reachable if its subject is constant. */
  arms<A extends { readonly pattern: TPattern; readonly where?: TExpr }>(
    subject: TExpr,
    arms: readonly A[],
  ): readonly A[] {
    const value = this.value(subject)
    if (value === undefined) return arms
    const fits = arms.map(arm => matches(arm.pattern, value))
    const taken = arms.findIndex((arm, i) => fits[i] === true && arm.where === undefined)
    return arms.filter((_, i) => fits[i] !== false && (taken < 0 || i <= taken))
  }
}

/** The forms that can be evaluated before a run, because they read neither the node's identity nor the world. */
const staticKinds: ReadonlySet<TExpr['kind']> = new Set<TExpr['kind']>([
  ...(['literal', 'const', 'call', 'builtin', 'record', 'case', 'none', 'some', 'not', 'negate', 'binary'] as const),
  ...(['is', 'if', 'quantified', 'with', 'get', 'index', 'set', 'list', 'map', 'setOf', 'listOf', 'mapOf'] as const),
  ...(['range', 'match'] as const),
])

function matches(pattern: TPattern, value: Value): boolean | undefined {
  switch (pattern.kind) {
    case 'any':
    case 'bind':
      return true
    case 'value':
      return key(pattern.value) === key(value)
    case 'some':
      return value === null ? false : matches(pattern.of, value)
    case 'case':
      if (typeof value === 'string') return value === pattern.name
      if (!(value instanceof Rec)) return undefined
      if ((value as Rec & { kind?: unknown }).kind !== pattern.name) return false
      return pattern.fields.every(one => one.kind === 'any' || one.kind === 'bind') ? true : undefined
  }
}
