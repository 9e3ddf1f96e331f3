import type { TStmt } from '../../lang/typed.ts'
import { apply, at, atom, type Code, emptyTuple, ifElse, infix, letIn, letRecursive, prec } from './code.ts'
import { itemsOf } from './collections.ts'
import { expr } from './expr.ts'
import type { Scope } from './scope.ts'
import { type Body, type Continuation, changesOf, statements } from './stmt.ts'

/** Translates a loop to a recursive operator of the variables that its body changes. The base case is the continuation. */
export function loop(stmt: TStmt & { kind: 'for' | 'while' }, scope: Scope, then: Continuation, body: Body): Code {
  return stmt.kind === 'for' ? forLoop(stmt, scope, then, body) : whileLoop(stmt, scope, then, body)
}

function forLoop(stmt: TStmt & { kind: 'for' }, scope: Scope, then: Continuation, body: Body): Code {
  const changes = changesOf(stmt.body, scope)
  const [name, outer] = scope.name('each')
  // A map is evaluated once, before the loop, because the body may assign the field that holds it.
  const [sourceName, wide] = outer.name('through')
  const [items, withItems] = wide.name('items')
  const { params, inner } = changes.asParams(withItems)
  const [first, second] = stmt.slots
  const [bound, round] = first ? inner.bind(first) : inner.name('each')
  const inside = second ? round.substitute(second.slot, at(atom(sourceName), atom(bound))) : round
  const next: Continuation = {
    code: after => apply(name, apply('Tail', atom(items)), ...changes.asArgs(after)),
    short: true,
  }
  const definition = ifElse(
    infix(atom(items), '=', emptyTuple, prec.compare),
    then.code(inner),
    letIn(bound, apply('Head', atom(items)).doc, statements(stmt.body, inside, next, body)),
  )
  const start = apply(name, itemsOf(stmt.source, scope), ...changes.asArgs(scope))
  const made = letRecursive(name, [items, ...params], definition, start)
  return second ? letIn(sourceName, expr(stmt.source, scope).doc, made) : made
}

function whileLoop(stmt: TStmt & { kind: 'while' }, scope: Scope, then: Continuation, body: Body): Code {
  const changes = changesOf(stmt.body, scope)
  const [name, outer] = scope.name('again')
  const [round, withCounter] = outer.name('round')
  const { params, inner } = changes.asParams(withCounter)
  const next: Continuation = {
    code: after => apply(name, atom(`${round} + 1`), ...changes.asArgs(after)),
    short: true,
  }
  const limit = infix(atom(round), '>=', expr(stmt.limit, scope), prec.compare)
  const limitExceeded = apply('Assert', atom('FALSE'), atom(`"line ${stmt.span.line}: loop limit exceeded"`))
  const iteration = ifElse(limit, limitExceeded, statements(stmt.body, inner, next, body))
  const definition = ifElse(expr(stmt.condition, inner), iteration, then.code(inner))
  return letRecursive(name, [round, ...params], definition, apply(name, atom('0'), ...changes.asArgs(scope)))
}
