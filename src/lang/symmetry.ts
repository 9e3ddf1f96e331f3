import type { Span } from '../core/diagnostic.ts'
import type { Value } from '../core/value.ts'
import { type Asymmetry, containsNodeIds } from './asymmetry.ts'
import { ConstantPropagation } from './constant-propagation.ts'
import { builtinForms, expressionForms, operatorForms, type Permuted } from './forms.ts'
import { choiceById, type IdChoice } from './id-choice.ts'
import { bindsOf, partsOf, partsOfStmt, routineCalledBy, statementsIn } from './interpret/walk.ts'
import { hasRange, isTotal } from './total.ts'
import type {
  TArm,
  TBlock,
  TExpr,
  TFn,
  TGenerator,
  THandler,
  TMachine,
  TPattern,
  TProgram,
  TRoutine,
  TStmt,
  Type,
} from './typed.ts'

/**
 * Symmetry analysis: finds the code that could distinguish nodes by their ids. A form passes only if `forms.ts` lists it as equivariant,
 * or a rule here shows that this use of it is. Branches that the configuration excludes are skipped. The analysis is conservative:
 * reported code may still be symmetric.
 */
export class SymmetryAnalysis {
  readonly found: Asymmetry[] = []
  /** The assignments that choose a node by its id. If `machine` is called without `idle`, they are reported in `found` instead. */
  readonly chosen: IdChoice[] = []
  readonly #fixed: (node: Value) => boolean
  readonly #ordered: boolean
  #file = ''
  #constants = new ConstantPropagation(undefined)
  #seen = new Set<unknown>()
  #machine: TMachine | undefined
  #idle: ReadonlySet<string> | undefined

  /** `fixed` selects the nodes that are never permuted. With `ordered`, messages to one node arrive in the order of sending. */
  constructor(fixed: (node: Value) => boolean, ordered: boolean) {
    this.#fixed = fixed
    this.#ordered = ordered
  }

  /**
   * Analyses the handlers whose input can occur (`canOccur`). `idle` lists the fields outside the cone of influence. If it is given, a
   * choice by id is ignored for those fields, and recorded in `chosen` for the others.
   */
  machine(
    machine: TMachine,
    config: Readonly<Record<string, Value>> | undefined,
    canOccur: (handler: THandler) => boolean = () => true,
    idle?: ReadonlySet<string>,
    program?: TProgram,
  ): void {
    this.#file = machine.file
    this.#constants = new ConstantPropagation(config, { machine, canOccur, ...(program && { program }) })
    this.#seen = new Set()
    this.#machine = machine
    this.#idle = idle
    for (const field of machine.state) this.#expr(field.initial)
    for (const timer of machine.timers) for (const one of [timer.least, timer.most]) this.#expr(one)
    for (const handler of machine.handlers) if (canOccur(handler)) this.#block(handler.body)
  }

  /** `invariant`: a runtime error in it is a violation, just as the value `false`. */
  property(condition: TExpr, file: string, invariant = false): void {
    this.#file = file
    this.#constants = new ConstantPropagation(undefined)
    this.#seen = new Set()
    this.#machine = undefined
    if (invariant) this.#invariant(condition, true)
    else this.#expr(condition)
  }

  #report(span: Span, what: string): void {
    this.found.push({ file: span.file ?? this.#file, span, what })
  }

  // ---------------------------------------------------------------- expressions

  #expr(expr: TExpr): void {
    if (expr.kind === 'binary' && this.#skipsRight(expr)) {
      this.#constantCondition(expr.left)
      return
    }
    const permuted = permutedOf(expr)
    const parts = partsOf(expr)
    if (permuted === 'inspected') {
      this.#inspect(expr)
      return
    }
    if (permuted === 'compares' && parts.some(one => containsNodeIds(one.type))) this.#report(expr.span, 'orders nodes')
    if (permuted === 'enumerates' && parts.some(one => isOrderedById(one.type)))
      this.#report(expr.span, expr.type.kind === 'list' ? 'sorts nodes' : 'orders nodes')
    for (const part of parts)
      if (permuted === 'bag') this.#unordered(part)
      else this.#expr(part)
  }

  #skipsRight({ op, left }: Extract<TExpr, { kind: 'binary' }>): boolean {
    return ['and', 'or', 'implies'].includes(op) && this.#constants.truthOf(left) === (op === 'or')
  }

  /** The value of such a condition is known, but an operand that is evaluated first may still fail at some nodes only. */
  #constantCondition(expr: TExpr): void {
    if (this.#constants.value(expr) === undefined) {
      if (!isTotal(expr)) this.#expr(expr)
    } else if (expr.kind === 'not') this.#constantCondition(expr.operand)
    else if (expr.kind === 'binary')
      for (const one of this.#skipsRight(expr) ? [expr.left] : partsOf(expr)) this.#constantCondition(one)
  }

  #all(exprs: readonly (TExpr | undefined)[]): void {
    for (const one of exprs) if (one) this.#expr(one)
  }

  #extern(expr: TExpr & { kind: 'extern' }): void {
    // The order of evaluation decides which error comes first, and whether one comes at all.
    if (expr.onError !== undefined) this.#report(expr.span, 'uses `attempt`')
    else if ([expr, ...expr.args].some(one => containsNodeIds(one.type)))
      this.#report(expr.span, 'calls an extern function')
  }

  #inspect(expr: TExpr): void {
    const { span } = expr
    switch (expr.kind) {
      case 'literal':
        if (containsNodeIds(expr.type) && !this.#fixed(expr.value)) this.#report(span, 'names a node')
        return
      case 'const':
        if (containsNodeIds(expr.type)) this.#report(span, 'names nodes')
        return
      case 'connected':
        // Its operands may be numbers.
        for (const end of [expr.a, expr.b])
          if (containsNodeIds(end.type)) this.#expr(end)
          else if (end.kind !== 'literal' || !this.#fixed(end.value)) this.#report(end.span, 'names a node')
        return
      case 'call':
      case 'viewCall':
        this.#fn(expr.fn)
        this.#all(partsOf(expr))
        return
      case 'extern':
        this.#extern(expr)
        return
      case 'if': {
        const truth = this.#constants.truthOf(expr.condition)
        if (truth !== undefined) this.#constantCondition(expr.condition)
        this.#all(truth === undefined ? partsOf(expr) : [truth ? expr.then : expr.otherwise])
        return
      }
      case 'is':
        this.#pattern(expr.pattern, expr.subject.type, span)
        this.#expr(expr.subject)
        return
      case 'match':
        for (const arm of this.#arms(expr)) this.#expr(arm.value)
        return
      case 'binary':
        this.#expr(expr.left)
        this.#unordered(expr.right)
        return
      case 'builtin':
        if (containsNodeIds(expr.type)) this.#report(span, 'orders nodes')
        // The rounding of a sum of floats depends on their order.
        if (expr.op === 'sum' && expr.type.kind === 'float32') this.#all(expr.args)
        else for (const arg of expr.args) this.#unordered(arg)
        return
      case 'quantified':
        this.#quantified(expr)
        return
      case 'setOf':
        this.#comprehension(expr.gen, expr.item)
        return
      case 'listOf':
        this.#sequence(expr.gen, span)
        this.#expr(expr.item)
        return
      case 'mapOf':
        // Of two values for one key the last stays, so the order matters unless every element has its own key.
        if (isElement(expr.key, expr.gen) && expr.gen.source.kind === 'group') this.#comprehension(expr.gen, expr.key)
        else if (isElement(expr.key, expr.gen)) this.#all([expr.gen.source, expr.gen.where, ...expr.gen.by])
        else this.#sequence(expr.gen, span)
        this.#all([expr.key, expr.value])
        return
      default:
        this.#report(span, 'lists nodes in the order of their ids')
    }
  }

  /** The arms that may be taken. Their patterns, guards and subject are checked here. */
  #arms<A extends Pick<TArm, 'pattern' | 'where'>>(match: {
    readonly subject: TExpr
    readonly arms: readonly A[]
    readonly span: Span
  }): readonly A[] {
    const { subject, span } = match
    const arms = this.#constants.arms(subject, match.arms)
    if (arms.length === match.arms.length) {
      this.#expr(subject)
      for (const arm of arms) this.#pattern(arm.pattern, subject.type, span)
    } else if (containsNodeIds(subject.type) && arms.some(arm => bindsOf(arm.pattern).length > 0)) this.#expr(subject)
    this.#all(arms.map(arm => arm.where))
    return arms
  }

  /** A quantifier stops at the first element that decides it, so whether it meets a runtime error may depend on the order. */
  #quantified(expr: Extract<TExpr, { kind: 'quantified' }>): void {
    const [, ...inner] = partsOf(expr)
    if (expr.ranges.some(({ source }) => containsNodeIds(source.type)) && !inner.every(isTotal))
      this.#report(expr.span, 'may meet a runtime error, or stop before it, depending on the order of ids')
    for (const { source } of expr.ranges) this.#unordered(source)
    this.#expr(expr.body)
  }

  /** A condition that has to have the value `wanted`: the first element that fails is a violation, however it fails. */
  #invariant(expr: TExpr, wanted: boolean): void {
    if (expr.kind === 'not') this.#invariant(expr.operand, !wanted)
    else if (expr.kind === 'quantified' && (expr.quantifier !== 'exists') === wanted) {
      for (const { source } of expr.ranges) this.#unordered(source)
      this.#invariant(expr.body, expr.quantifier === 'forall')
    } else if (expr.kind === 'binary' && ['and', 'or', 'implies'].includes(expr.op)) {
      if (expr.op === (wanted ? 'and' : 'or')) this.#invariant(expr.left, wanted)
      else this.#expr(expr.left)
      this.#invariant(expr.right, wanted)
    } else this.#expr(expr)
  }

  /** A collection whose order does not matter to its user. */
  #unordered(list: TExpr): void {
    if (list.kind === 'group') return
    if (list.kind === 'listOf') this.#comprehension(list.gen, list.item)
    else if (keepsItems(list)) for (const part of partsOf(list)) this.#unordered(part)
    else this.#expr(list)
  }

  #comprehension({ source, where, by }: TGenerator, item: TExpr): void {
    this.#unordered(source)
    this.#all([where, ...by, item])
  }

  /** Checks a generator whose iteration order affects the result. */
  #sequence({ source, where, by }: TGenerator, span: Span): void {
    if (isOrderedById(source.type) || by.some(one => containsNodeIds(one.type))) this.#report(span, 'sorts nodes')
    this.#all([source, where, ...by])
  }

  #pattern(pattern: TPattern, type: Type, span: Span): void {
    if (pattern.kind === 'value' && type.kind === 'node' && !this.#fixed(pattern.value))
      this.#report(span, 'names a node')
    if (pattern.kind === 'some' && type.kind === 'option') this.#pattern(pattern.of, type.of, span)
    if (pattern.kind === 'case') {
      const fields = pattern.shape.cases.find(one => one.name === pattern.name)?.fields ?? []
      for (const [i, one] of pattern.fields.entries()) if (fields[i]) this.#pattern(one, fields[i].shape, span)
    }
  }

  #fn(fn: TFn): void {
    if (this.#seen.has(fn)) return
    this.#seen.add(fn)
    if ('expr' in fn.body) this.#expr(fn.body.expr)
    else this.#block(fn.body.block)
  }

  // ---------------------------------------------------------------- statements

  #block(block: TBlock): void {
    for (const stmt of block) this.#stmt(stmt)
  }

  #stmt(stmt: TStmt): void {
    if (stmt.kind === 'if') {
      const truth = this.#constants.truthOf(stmt.condition)
      if (truth !== undefined) {
        this.#constantCondition(stmt.condition)
        this.#block(truth ? stmt.then : (stmt.otherwise ?? []))
        return
      }
    }
    if (stmt.kind === 'match') {
      for (const arm of this.#arms(stmt)) this.#block(arm.body)
      return
    }
    if (stmt.kind === 'for' && isOrderedById(stmt.source.type) && !this.#commutes(stmt)) {
      this.#report(stmt.span, 'iterates over nodes in the order of their ids, and the iterations may not commute')
    }
    const chosen = this.#machine && this.#idle && choiceById(this.#machine, stmt)
    const { exprs, blocks } = chosen ? { exprs: [chosen.of], blocks: [] } : partsOfStmt(stmt)
    if (chosen && !this.#idle?.has(chosen.field)) this.chosen.push(chosen)
    for (const one of exprs) this.#expr(one)
    for (const one of blocks) this.#block(one)
    const called = routineCalledBy(stmt)
    if (called) this.#routine(called)
  }

  #routine(routine: TRoutine): void {
    if (this.#seen.has(routine)) return
    this.#seen.add(routine)
    this.#block(routine.body)
  }

  /**
   * Whether the iterations of a loop commute: each sends to its own node, writes under its own key, or accumulates into a number or a
   * set, and none reads a variable that another writes.
   */
  #commutes(loop: Extract<TStmt, { kind: 'for' }>): boolean {
    const isOwn = (expr: TExpr) => isElement(expr, loop)
    const nameOf = (target: { slot: string } | { field: string }) =>
      'slot' in target ? `slot ${target.slot}` : `field ${target.field}`
    const written = new Set<string>()
    const ops = new Map<string, string>()
    const inner = new Set<string>()
    for (const stmt of statementsIn(loop.body)) {
      if (stmt.kind === 'let') inner.add(`slot ${stmt.slot.slot}`)
      if (stmt.kind === 'assign') written.add(nameOf(stmt.target))
    }
    const reads = (expr: TExpr): boolean =>
      (expr.kind === 'local' && written.has(`slot ${expr.slot}`) && !inner.has(`slot ${expr.slot}`)) ||
      (expr.kind === 'field' && written.has(`field ${expr.name}`)) ||
      expr.kind === 'armed' ||
      // A function may read any field.
      (expr.kind === 'call' && expr.fn.owner !== undefined && [...written].some(one => one.startsWith('field'))) ||
      partsOf(expr).some(reads)
    const commutes = (stmt: TStmt): boolean => {
      const { exprs, blocks } = partsOfStmt(stmt)
      switch (stmt.kind) {
        case 'let':
          return stmt.value.kind !== 'routineCall' && !exprs.some(reads)
        case 'if':
        case 'match':
          return !exprs.some(reads) && blocks.every(block => block.every(commutes))
        case 'send':
          return !exprs.some(reads) && (!this.#ordered || isOwn(stmt.to))
        case 'assign': {
          if (stmt.value.kind === 'routineCall') return false
          if ('slot' in stmt.target && inner.has(nameOf(stmt.target))) return !exprs.some(reads)
          const [step, ...rest] = stmt.path
          if (step?.kind === 'key' && isOwn(step.key)) return rest.length === 0 && !reads(stmt.value)
          const op = stmt.path.length === 0 ? accumulationOp(stmt.target, stmt.value, reads) : undefined
          // With terms of both signs, a partial sum may exceed the range in some orders only.
          if (op === 'add' && hasRange(stmt.targetType) && !addsConstant(stmt.value)) return false
          const before = ops.get(nameOf(stmt.target)) ?? op
          if (op) ops.set(nameOf(stmt.target), op)
          return op !== undefined && before === op
        }
        default:
          return false
      }
    }
    return loop.body.every(commutes)
  }
}

function permutedOf(expr: TExpr): Permuted {
  if (expr.kind === 'binary') return operatorForms[expr.op]
  return expr.kind === 'builtin' ? builtinForms[expr.op] : expressionForms[expr.kind][0]
}

/** Whether an expression identifies the element of an iteration: the item of a set, the key of a map, or the id of a node. */
function isElement(expr: TExpr, { slots }: Pick<TGenerator, 'slots'>): boolean {
  const named = expr.kind === 'viewId' ? expr.base : expr
  return named.kind === 'local' && named.slot === slots[0]?.slot
}

/** Whether a list has the items of its operands, in some order. */
function keepsItems(list: TExpr): boolean {
  if (list.kind === 'builtin') return ['values', 'toList', 'reverse'].includes(list.op)
  return list.kind === 'binary' && list.op === 'concat'
}

function addsConstant(sum: TExpr): boolean {
  return sum.kind === 'binary' && sum.right.kind === 'literal' && (sum.right.value as number) >= 0
}

/** The operator of an accumulation such as `x := x + …`, provided that its right operand reads nothing that the loop writes. */
function accumulationOp(
  target: { readonly slot: string } | { readonly field: string },
  value: TExpr,
  reads: (expr: TExpr) => boolean,
): string | undefined {
  if (value.kind !== 'binary' || !['add', 'union', 'without', 'intersect'].includes(value.op)) return undefined
  const { left, right, op } = value
  const itself =
    'slot' in target
      ? left.kind === 'local' && left.slot === target.slot
      : left.kind === 'field' && left.name === target.field
  return itself && !reads(right) ? op : undefined
}

/** Whether the iteration order of a set or map depends on node ids. */
function isOrderedById(type: Type): boolean {
  return (type.kind === 'set' && containsNodeIds(type)) || (type.kind === 'map' && containsNodeIds(type.key))
}
