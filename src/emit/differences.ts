// Weak mutation. Beside the original code, these probes compute what a mutant would, and note whether that has ever been another value.

import type { Span } from '../core/diagnostic.ts'
import { expressionsIn, partsOf, routineCalledBy, statementsIn, within } from '../lang/interpret/walk.ts'
import type { Operator } from '../lang/mutants.ts'
import type { TBlock, TExpr, TModule, TOp, TStmt } from '../lang/typed.ts'

/** It stands for the mutant of this operator whose change overlaps the span. Its counter is its index. */
export interface Difference {
  readonly operator: Operator
  readonly file: string
  readonly span: Pick<Span, 'start' | 'end'>
}

/** What a mutant computes in place of an expression. */
export interface Alternative {
  readonly counter: number
  readonly expr: TExpr
}

type Binary = TExpr & { readonly kind: 'binary' }

const boundaries: Partial<Record<TOp, TOp>> = { lt: 'le', le: 'lt', gt: 'ge', ge: 'gt' }
const comparisons: readonly TOp[] = ['lt', 'le', 'gt', 'ge', 'eq', 'ne']
/** Without one of these statements, its target keeps its value. */
const writes: Partial<Record<TStmt['kind'], Operator>> = {
  assign: 'drop-assign',
  become: 'drop-become',
  cancel: 'drop-cancel',
}

/** A change within a comparison, or within a chain of `and` or of `or`, counts only if it changes the value of the whole. */
export class Differences {
  readonly all: Difference[] = []
  readonly alternativesOf = new Map<TExpr, Alternative[]>()
  /** The counters of the statements that write, and of the guards. */
  readonly counterOf = new Map<TStmt, number>()
  readonly #file: string

  constructor(module: TModule) {
    this.#file = module.file
    for (const { body } of [...module.fns, ...module.machines.flatMap(one => one.fns)])
      if ('block' in body) this.#addBlock(body.block)
      else this.#addExpressions([...within(body.expr)])
    for (const { body } of module.machines.flatMap(one => [...one.handlers, ...one.routines])) this.#addBlock(body)
    for (const { condition } of module.machines.flatMap(one => one.requires))
      this.#addExpressions([...within(condition)])
  }

  #add(operator: Operator, { file = this.#file, start, end }: Span): number {
    return this.all.push({ operator, file, span: { start, end } }) - 1
  }

  #addBlock(block: TBlock): void {
    for (const stmt of statementsIn(block)) {
      const operator = writes[stmt.kind]
      // A routine has effects besides its result, so its call counts whenever it runs.
      if (operator && !routineCalledBy(stmt)) this.counterOf.set(stmt, this.#add(operator, stmt.span))
      if (stmt.kind === 'when')
        this.#addAlternative(stmt.condition, 'drop-guard', stmt.span, truth(stmt.condition, true))
    }
    this.#addExpressions([...expressionsIn(block)])
  }

  #addExpressions(all: readonly TExpr[]): void {
    const links = new Set(
      all.filter(isChain).flatMap(one => partsOf(one).filter(part => isChain(part) && part.op === one.op)),
    )
    for (const expr of new Set(all))
      if (isChain(expr) && !links.has(expr)) this.#addChain(expr)
      else if (expr.kind === 'binary' && comparisons.includes(expr.op)) this.#addComparison(expr)
  }

  #addComparison(whole: Binary): void {
    const op = boundaries[whole.op]
    if (op) this.#addAlternative(whole, 'boundary', between(whole.left, whole.right), { ...whole, op })
    for (const side of ['left', 'right'] as const) {
      const one = whole[side]
      if (one.kind === 'literal' && typeof one.value === 'number' && one.type.kind === 'int')
        this.#addAlternative(whole, 'off-by-one', one.span, { ...whole, [side]: { ...one, value: one.value + 1 } })
    }
  }

  #addChain(whole: Binary): void {
    const operands = operandsOf(whole, whole.op)
    const joined = (op: TOp, parts: readonly TExpr[]): TExpr =>
      parts.reduce((left, right) => ({ ...whole, op, left, right }))
    for (const [i, one] of operands.entries()) {
      this.#addAlternative(whole, 'drop-operand', one.span, joined(whole.op, operands.toSpliced(i, 1)))
      const next = operands[i + 1]
      if (!next) continue
      // `and` binds more tightly than `or`.
      const other =
        whole.op === 'and'
          ? joined('or', [joined('and', operands.slice(0, i + 1)), joined('and', operands.slice(i + 1))])
          : joined('or', operands.toSpliced(i, 2, joined('and', [one, next])))
      this.#addAlternative(whole, 'and-or', between(one, next), other)
    }
  }

  #addAlternative(original: TExpr, operator: Operator, span: Span, expr: TExpr): void {
    this.alternativesOf.getOrInsert(original, []).push({ counter: this.#add(operator, span), expr })
  }
}

const isChain = (expr: TExpr): expr is Binary => expr.kind === 'binary' && (expr.op === 'and' || expr.op === 'or')

function operandsOf(expr: TExpr, op: TOp): TExpr[] {
  return expr.kind === 'binary' && expr.op === op
    ? [...operandsOf(expr.left, op), ...operandsOf(expr.right, op)]
    : [expr]
}

const between = (left: TExpr, right: TExpr): Span => ({ ...left.span, start: left.span.end, end: right.span.start })
const truth = ({ type, span }: TExpr, value: boolean): TExpr => ({ kind: 'literal', type, span, value })

const known = new WeakMap<TModule, Differences>()

export function differencesOf(module: TModule): Differences {
  return known.getOrInsertComputed(module, () => new Differences(module))
}
