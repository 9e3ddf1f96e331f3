import type { Value } from '../core/value.ts'
import { ConstantPropagation } from './constant-propagation.ts'
import type { ConstructedVariants } from './constructed-variants.ts'
import { partsOf, partsOfStmt, statementsIn } from './interpret/walk.ts'
import type {
  TBlock,
  TExpr,
  TFn,
  THandler,
  TMachine,
  TOp,
  TPattern,
  TProgram,
  TRoutine,
  TStmt,
  TValue,
} from './typed.ts'

/**
 * Computes the cone of influence of a machine: the fields whose values can affect a condition, an observable effect, a property or
 * another such field. Branches that the configuration excludes, and handlers whose input cannot occur, are skipped. The result is an
 * over-approximation: it may include irrelevant fields, but misses no relevant one.
 */
export class Influence {
  readonly #machine: TMachine
  readonly #constants: ConstantPropagation
  readonly #canOccur: (handler: THandler) => boolean
  readonly #isObserved: (signal: string) => boolean
  readonly #variants: ConstructedVariants
  /** The fields in the cone. `#slots` holds the relevant locals of each body. */
  readonly #fields: Set<string>
  readonly #slots = new Map<unknown, Set<string>>()
  readonly #fns = new Set<TFn>()
  #routines = new Set<TRoutine>()
  #body: unknown
  #changed = false

  /** `isObserved` selects the signals that have a consumer other than the log. `seen` lists the fields that properties read. */
  constructor(
    machine: TMachine,
    config: Readonly<Record<string, Value>>,
    canOccur: (handler: THandler) => boolean,
    isObserved: (signal: string) => boolean,
    variants: ConstructedVariants,
    seen: readonly string[],
    program: TProgram,
  ) {
    this.#machine = machine
    this.#constants = new ConstantPropagation(config, { machine, canOccur, program })
    this.#canOccur = canOccur
    this.#isObserved = isObserved
    this.#variants = variants
    this.#fields = new Set(seen)
    // Iterate to a fixed point.
    do {
      this.#changed = false
      this.#routines = new Set()
      for (const handler of machine.handlers)
        if (canOccur(handler)) {
          this.#body = handler
          this.#block(handler.body)
        }
    } while (this.#changed)
  }

  /** The fields outside the cone of influence. */
  get idle(): ReadonlySet<string> {
    return new Set(this.#machine.state.map(field => field.name).filter(name => !this.#fields.has(name)))
  }

  /** Whether a field of an input is in the cone of influence. */
  asks(signal: string, field: string): boolean {
    return this.#machine.handlers.some(handler => {
      if (handler.shape?.name !== signal || !this.#canOccur(handler)) return false
      const bind = handler.binds.find(one => one.field === field)
      return handler.whole !== undefined || (bind !== undefined && this.#has(handler, bind.slot.slot))
    })
  }

  #has(body: unknown, slot: string): boolean {
    return this.#slots.get(body)?.has(slot) ?? false
  }

  #block(block: TBlock): void {
    for (const stmt of block) this.#stmt(stmt)
  }

  #stmt(stmt: TStmt): void {
    switch (stmt.kind) {
      case 'let':
        this.#assigned(stmt.value, this.#has(this.#body, stmt.slot.slot))
        return
      case 'assign': {
        const { target, path, value } = stmt
        const wanted = 'slot' in target ? this.#has(this.#body, target.slot) : this.#fields.has(target.field)
        // Indexing can fail with a runtime error, which is observable.
        for (const step of path)
          if (step.kind === 'key') {
            this.#read(step.key)
            this.#add('slot' in target ? { slot: target.slot } : { field: target.field })
          }
        this.#assigned(value, wanted)
        return
      }
      case 'emit': {
        const { signal } = stmt
        if (signal.kind !== 'record' || this.#isObserved(signal.shape.name)) this.#read(signal)
        else for (const field of signal.fields) if (!cannotFail(field)) this.#read(field)
        return
      }
      case 'if': {
        const truth = this.#constants.truthOf(stmt.condition)
        if (truth === undefined) break
        this.#block(truth ? stmt.then : (stmt.otherwise ?? []))
        return
      }
      case 'match':
        this.#read(stmt.subject)
        for (const arm of this.#arms(stmt.subject, stmt.arms)) {
          if (arm.where) this.#read(arm.where)
          this.#block(arm.body)
        }
        return
      case 'routine':
        for (const one of stmt.call.args) this.#read(one)
        this.#routine(stmt.call.routine)
        return
    }
    const { exprs, blocks } = partsOfStmt(stmt)
    for (const one of exprs) this.#read(one)
    for (const one of blocks) this.#block(one)
    if (stmt.kind === 'return' && stmt.value?.kind === 'routineCall') this.#routine(stmt.value.routine)
  }

  #arms<A extends { readonly pattern: TPattern; readonly where?: TExpr }>(
    subject: TExpr,
    arms: readonly A[],
  ): readonly A[] {
    const left = this.#constants.arms(subject, arms)
    return left.filter(({ pattern }) => pattern.kind !== 'case' || this.#variants.has(pattern.shape, pattern.name))
  }

  #assigned(value: TValue, wanted: boolean): void {
    if (value.kind === 'routineCall') {
      for (const one of value.args) this.#read(one)
      this.#routine(value.routine)
    } else if (wanted || !cannotFail(value)) this.#read(value)
  }

  #routine(routine: TRoutine): void {
    if (this.#routines.has(routine)) return
    this.#routines.add(routine)
    const outer = this.#body
    this.#body = routine
    this.#block(routine.body)
    this.#body = outer
  }

  /** Adds the variables that an expression reads to the cone. */
  #read(expr: TExpr): void {
    if (expr.kind === 'call' && this.#constants.value(expr) !== undefined) return
    switch (expr.kind) {
      case 'field':
        this.#add({ field: expr.name })
        return
      case 'local':
        this.#add({ slot: expr.slot })
        return
      case 'if': {
        const truth = this.#constants.truthOf(expr.condition)
        if (truth === undefined) break
        this.#read(truth ? expr.then : expr.otherwise)
        return
      }
      case 'binary': {
        const left = this.#constants.truthOf(expr.left)
        if ((expr.op === 'and' && left === false) || (expr.op === 'or' && left === true)) return
        if (expr.op === 'implies' && left === false) return
        break
      }
      case 'match':
        this.#read(expr.subject)
        for (const arm of this.#arms(expr.subject, expr.arms)) {
          if (arm.where) this.#read(arm.where)
          this.#read(arm.value)
        }
        return
      case 'call':
        this.#fn(expr.fn)
        break
    }
    for (const part of partsOf(expr)) this.#read(part)
  }

  #fn(fn: TFn): void {
    if (this.#fns.has(fn)) return
    this.#fns.add(fn)
    const outer = this.#body
    this.#body = fn
    if ('expr' in fn.body) this.#read(fn.body.expr)
    else for (const stmt of statementsIn(fn.body.block)) for (const one of partsOfStmt(stmt).exprs) this.#read(one)
    this.#body = outer
  }

  #add(one: { readonly field: string } | { readonly slot: string }): void {
    const known = 'field' in one ? this.#fields : (this.#slots.get(this.#body) ?? new Set<string>())
    if (!('field' in one)) this.#slots.set(this.#body, known)
    const name = 'field' in one ? one.field : one.slot
    if (known.has(name)) return
    known.add(name)
    this.#changed = true
  }
}

/** Whether the analysis treats an expression as free of runtime errors. */
function cannotFail(expr: TExpr, calls: readonly TFn[] = []): boolean {
  if (expr.kind === 'builtin' && expr.op !== 'size' && expr.op !== 'keys') return false
  if (expr.kind === 'call') {
    const { fn } = expr
    if (calls.includes(fn) || !('expr' in fn.body) || !cannotFail(fn.body.expr, [...calls, fn])) return false
  }
  if (expr.kind === 'binary' && !totalOps.has(expr.op)) return false
  if (expr.kind === 'with' && expr.fields.some(({ value }) => value.type.kind === 'int')) return false
  return totalKinds.has(expr.kind) && partsOf(expr).every(one => cannotFail(one, calls))
}
const totalOps: ReadonlySet<TOp> = new Set<TOp>([
  ...(['and', 'or', 'implies', 'eq', 'ne', 'lt', 'le', 'gt', 'ge', 'subset', 'meets', 'orElse'] as const),
  ...(['inSet', 'inList', 'inMap', 'notInSet', 'notInList', 'notInMap'] as const),
  ...(['union', 'without', 'intersect', 'concat', 'mapPlus', 'mapWithout', 'mapKeep'] as const),
])
const totalKinds: ReadonlySet<TExpr['kind']> = new Set<TExpr['kind']>([
  ...([
    'literal',
    'local',
    'field',
    'config',
    'self',
    'phase',
    'none',
    'some',
    'record',
    'case',
    'get',
    'set',
  ] as const),
  ...(['match', 'call', 'builtin', 'if', 'not', 'is', 'binary', 'with', 'setOf', 'listOf', 'mapOf'] as const),
])
