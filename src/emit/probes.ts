// Probes are the counters of code that is generated for a measurement. The code in gen/ has none.

import type { Span } from '../core/diagnostic.ts'
import { expressionsIn, statementsIn, within } from '../lang/interpret/walk.ts'
import type { TBlock, TExpr, TFn, TMachine, TModule } from '../lang/typed.ts'

/** A stretch of a spec that has run if one of its counters is positive. */
export interface Region {
  readonly file: string
  readonly span: Span
  readonly counters: readonly number[]
}

/** The test of an `if`, `when` or `while`, or an arm of a `match` other than the last. */
export interface Condition {
  readonly owner: TMachine | TFn
  readonly file: string
  readonly span: Span
  readonly held: readonly number[]
  readonly failed: readonly number[]
}

/** The probes of one module. Each has two counters; the second counts the value `false`. */
export class Probes {
  /** The first counter of each probed statement, block and expression. */
  readonly counterOf = new Map<object, number>()
  readonly regions: Region[] = []
  readonly conditions: Condition[] = []
  /** The operands of `and` and `or`, other than those that are such an expression themselves. */
  readonly operands: Condition[] = []
  readonly #file: string

  constructor(module: TModule) {
    this.#file = module.file
    for (const fn of module.fns) this.#addFunction(fn, fn)
    for (const machine of module.machines) {
      for (const fn of machine.fns) this.#addFunction(fn, machine)
      for (const { body } of [...machine.handlers, ...machine.routines]) this.#addBlock(body, machine)
    }
  }

  get size(): number {
    return 2 * this.counterOf.size
  }

  #countersOf(node: object): [number, number] {
    const first = this.counterOf.get(node) ?? this.size
    this.counterOf.set(node, first)
    return [first, first + 1]
  }

  #place(span: Span): Pick<Region, 'file' | 'span'> {
    return { file: span.file ?? this.#file, span }
  }

  #addRegion(node: { readonly span: Span }): void {
    this.regions.push({ ...this.#place(node.span), counters: this.#countersOf(node) })
  }

  #addFunction({ body }: TFn, owner: Condition['owner']): void {
    if ('block' in body) this.#addBlock(body.block, owner)
    else {
      this.#addRegion(body.expr)
      this.#addExpressions(within(body.expr), owner)
    }
  }

  #addBlock(block: TBlock, owner: Condition['owner']): void {
    /** `when x is Some(v)` is followed by a `match` at the same place, which only binds the name. */
    const guards = new Set<number>()
    for (const stmt of statementsIn(block)) {
      this.#addRegion(stmt)
      if (stmt.kind === 'when') guards.add(stmt.span.start)
      if (stmt.kind === 'if' || stmt.kind === 'when' || stmt.kind === 'while') this.#addTest(stmt.condition, owner)
      if (stmt.kind !== 'match' || guards.has(stmt.span.start)) continue
      const arms = stmt.arms.map(({ where, body }) => ({ node: body, span: (where ?? body[0] ?? stmt).span }))
      this.#addArms(arms, owner)
    }
    this.#addExpressions(expressionsIn(block), owner)
  }

  #addExpressions(all: Iterable<TExpr>, owner: Condition['owner']): void {
    for (const expr of all) {
      if (expr.kind === 'if') this.#addTest(expr.condition, owner)
      if (isConnective(expr))
        for (const one of [expr.left, expr.right]) if (!isConnective(one)) this.#addTest(one, owner, this.operands)
      if (expr.kind !== 'match') continue
      const arms = expr.arms.map(({ where, value }) => ({ node: value, span: (where ?? value).span }))
      this.#addArms(arms, owner)
    }
  }

  #addTest(test: TExpr, owner: Condition['owner'], into = this.conditions): void {
    // The duration of a timer recurs in each of its `arm` statements.
    if (this.counterOf.has(test)) return
    const [held, failed] = this.#countersOf(test)
    into.push({ owner, ...this.#place(test.span), held: [held], failed: [failed] })
  }

  #addArms(arms: readonly { readonly node: object; readonly span: Span }[], owner: Condition['owner']): void {
    if (arms.every(({ node }) => this.counterOf.has(node))) return
    const counters = arms.map(({ node }) => this.#countersOf(node))
    for (const [i, { span }] of arms.slice(0, -1).entries())
      this.conditions.push({
        owner,
        ...this.#place(span),
        held: counters[i] ?? [],
        failed: counters.slice(i + 1).flat(),
      })
  }
}

function isConnective(expr: TExpr): expr is TExpr & { readonly kind: 'binary' } {
  return expr.kind === 'binary' && (expr.op === 'and' || expr.op === 'or')
}

const known = new WeakMap<TModule, Probes>()

export function probesOf(module: TModule): Probes {
  if (!known.has(module)) known.set(module, new Probes(module))
  return known.get(module) as Probes
}

/** The library from which a module imports `$probe(counter, value)` and `$differs(counter, original, mutant)`, which return the original value. */
export function probeLibrary(module: string): string {
  return `probes:${module}`
}
