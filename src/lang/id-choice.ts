import type { Span } from '../core/diagnostic.ts'
import { type Asymmetry, containsNodeIds } from './asymmetry.ts'
import { expressionsIn, expressionsOf, partsOf, partsOfStmt, statementsIn, within } from './interpret/walk.ts'
import type { TExpr, TFn, TMachine, TStmt } from './typed.ts'

/** An assignment such as `field := Some(min(nodes))`, which stores the node with the lowest id (or the highest, with `max`). */
export interface IdChoice {
  readonly machine: string
  readonly file: string
  readonly field: string
  readonly op: 'min' | 'max'
  /** The candidate nodes. */
  readonly of: TExpr
  readonly span: Span
}

/** The choice by id that a statement makes, if it does nothing else. */
export function choiceById({ name, file }: TMachine, stmt: TStmt): IdChoice | undefined {
  if (stmt.kind !== 'assign' || !('field' in stmt.target) || stmt.path.length > 0) return undefined
  const { value } = stmt
  const chosen = value.kind === 'some' ? value.of : value
  if (chosen.kind !== 'builtin' || chosen.type.kind !== 'node' || chosen.args.length !== 1) return undefined
  const [of] = chosen.args
  if ((chosen.op !== 'min' && chosen.op !== 'max') || !of) return undefined
  return { machine: name, file: stmt.span.file ?? file, field: stmt.target.field, op: chosen.op, of, span: stmt.span }
}

/**
 * Escape analysis: finds where a node chosen by its id is passed on, or affects the candidates of a later choice. All other uses only
 * test it for equality or membership, so the choice among symmetric nodes does not matter.
 */
export function findEscapes(machine: TMachine, all: readonly IdChoice[]): Asymmetry[] {
  const chosen = all.filter(one => one.machine === machine.name)
  const fields = new Set(chosen.map(one => one.field))
  const isChosen = (expr: TExpr) => expr.kind === 'field' && fields.has(expr.name)
  const found: Asymmetry[] = []
  const report = ({ span }: { readonly span: Span }) =>
    found.push({ file: span.file ?? machine.file, span, what: 'passes on a node that was chosen by its id' })
  const checkOperands = (exprs: Iterable<TExpr>) => {
    for (const expr of exprs)
      if (containsNodeIds(expr.type)) for (const part of partsOf(expr)) if (isChosen(part)) report(part)
  }
  for (const { body } of [...machine.handlers, ...machine.routines]) {
    checkOperands(expressionsIn(body))
    for (const stmt of statementsIn(body)) for (const expr of partsOfStmt(stmt).exprs) if (isChosen(expr)) report(expr)
  }
  for (const fn of machine.fns) {
    checkOperands(expressionsOf(fn))
    if ('expr' in fn.body && isChosen(fn.body.expr)) report(fn.body.expr)
    if ('block' in fn.body)
      for (const stmt of statementsIn(fn.body.block))
        for (const expr of partsOfStmt(stmt).exprs) if (isChosen(expr)) report(expr)
  }
  for (const { of } of chosen) for (const expr of reached(of)) if (isChosen(expr)) report(expr)
  return found
}

/** Every expression in an expression, and in what it calls. */
function reached(expr: TExpr): TExpr[] {
  const seen = new Set<TFn>()
  const all: TExpr[] = []
  const visit = (exprs: Iterable<TExpr>) => {
    for (const one of exprs) {
      all.push(one)
      if (one.kind !== 'call' || seen.has(one.fn)) continue
      seen.add(one.fn)
      visit(expressionsOf(one.fn))
    }
  }
  visit(within(expr))
  return all
}
