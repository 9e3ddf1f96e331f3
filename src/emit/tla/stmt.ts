import { hasRange } from '../../core/fits.ts'
import type { Shape } from '../../core/shape.ts'
import { endOf } from '../../lang/interpret/statements.ts'
import type { RoutineCall, TBlock, TPathStep, TStmt, TValue, Type } from '../../lang/typed.ts'
import { apply, at, atom, type Code, dot, except, guarded, ifElse, infix, letIn, prec, quoted, setOf } from './code.ts'
import { conjunction, expr, fieldOf, subject, timerCode, unmatched } from './expr.ts'
import { loop } from './loops.ts'
import { match } from './patterns.ts'
import { routineCall } from './routines.ts'
import type { Scope } from './scope.ts'
import { call, fits, scalar } from './values.ts'
import { assigned, changesStep, fallsThrough } from './writes.ts'

/**
 * The code that follows a statement, as a function of the scope there. Statements are translated in continuation-passing style: an
 * assignment is a `LET` around its continuation, and a failed guard skips the continuation.
 */
export interface Continuation {
  readonly code: (scope: Scope) => Code
  /** Whether the code is short enough to be duplicated. */
  readonly short: boolean
}

/** The result of a body: `end` if it exits without a value, `returned` if it returns one. */
export interface Body {
  readonly of: 'handler' | 'routine' | 'fn'
  readonly end: (scope: Scope) => Code
  readonly returned: (value: Code, scope: Scope) => Code
}

/** Translates the block of a function to its return value. */
export function functionBody(block: TBlock, scope: Scope): Code {
  const body: Body = { of: 'fn', end: () => unmatched, returned: value => value }
  return statements(block, scope, { code: body.end, short: true }, body)
}

export function statements(block: TBlock, scope: Scope, then: Continuation, body: Body): Code {
  const [stmt, ...rest] = block
  if (!stmt) return then.code(scope)
  const after: Continuation =
    rest.length === 0 ? then : { code: inner => statements(rest, inner, then, body), short: false }
  return statement(stmt, scope, after, body)
}

function statement(stmt: TStmt, scope: Scope, then: Continuation, body: Body): Code {
  switch (stmt.kind) {
    case 'let':
      return withValue(stmt.value, scope, (value, inside) => {
        const [name, inner] = inside.bind(stmt.slot)
        return letIn(name, value.doc, then.code(inner))
      })
    case 'assign':
      return assignment(stmt, scope, then)
    case 'if': {
      const branches = [stmt.then, stmt.otherwise ?? []]
      return withJoinPoint(branches, scope, then, (next, inner) =>
        ifElse(
          expr(stmt.condition, inner),
          statements(stmt.then, inner, next, body),
          statements(stmt.otherwise ?? [], inner, next, body),
        ),
      )
    }
    case 'match':
      return withJoinPoint(
        stmt.arms.map(arm => arm.body),
        scope,
        then,
        (next, inner) => matchStmt(stmt, inner, next, body),
      )
    case 'for':
    case 'while':
      return loop(stmt, scope, then, body)
    case 'when': {
      const left = body.of === 'handler' && stmt.site !== undefined ? refused(scope) : body.end(scope)
      return guarded(
        expr(stmt.condition, scope),
        stmt.awaits ? call(scope.module, 'Defer', left) : left,
        then.code(scope),
      )
    }
    case 'ignore':
      return body.of === 'handler' ? withStep(refused(scope), scope, then) : then.code(scope)
    case 'return':
      if (!stmt.value) return body.end(scope)
      return withValue(stmt.value, scope, (value, inner) => body.returned(value, inner))
    case 'routine':
      if (stmt.call.type === undefined) return withStep(routineCall(stmt.call, scope), scope, then)
      return withValue(stmt.call, scope, (_, inner) => then.code(inner))
    default:
      return withStep(effect(stmt, scope), scope, then)
  }
}

function refused(scope: Scope): Code {
  return call(scope.module, 'Refuse', scope.step())
}

/** Continues with `work` as the current step record. */
function withStep(work: Code, scope: Scope, then: Continuation): Code {
  const [name, inner] = scope.name('w')
  if (then.short) return then.code(scope.withStep(work))
  return letIn(name, work.doc, then.code(inner.withStep(atom(name))))
}

/** Passes a value and the scope after its evaluation to `then`. A routine call or a choice also replaces the step record. */
function withValue(value: TValue, scope: Scope, then: (value: Code, scope: Scope) => Code): Code {
  const options = value.kind === 'builtin' && value.op === 'oneOf' ? value.args[0] : undefined
  if (value.kind !== 'routineCall' && !options) return then(expr(value, scope), scope)
  const made = options
    ? call(scope.module, 'Choose', scope.step(), expr(options, scope))
    : routineCall(value as RoutineCall, scope)
  const [name, inner] = scope.name('done')
  return letIn(name, made.doc, then(dot(atom(name), 'value'), inner.withStep(dot(atom(name), 'w'))))
}

type Effect = TStmt & { kind: 'emit' | 'send' | 'arm' | 'cancel' | 'become' | 'assert' }

function effect(stmt: Effect, scope: Scope): Code {
  const { module } = scope
  const w = scope.step()
  switch (stmt.kind) {
    case 'emit':
      return call(module, 'Emit', w, rangeChecked(stmt.signal.type, expr(stmt.signal, scope), stmt, scope))
    case 'send': {
      const to = expr(stmt.to, scope)
      const message = rangeChecked(stmt.message.type, expr(stmt.message, scope), stmt, scope)
      return call(module, 'Send', w, message, stmt.to.type.kind === 'set' ? to : setOf(to))
    }
    case 'arm':
      return call(module, 'Arm', w, rangeChecked(stmt.timer, timerCode(stmt.timer, stmt.args, scope), stmt, scope))
    case 'cancel':
      return call(module, 'Cancel', w, timerCode(stmt.timer, stmt.args, scope))
    case 'become':
      return call(module, 'Become', w, atom(quoted(stmt.phase)))
    case 'assert':
      return call(module, 'Asserted', w, atom(quoted(stmt.name)), expr(stmt.condition, scope))
  }
}

/** Asserts that a value that is stored or output lies within the ranges of its type. */
function rangeChecked(type: Type, value: Code, stmt: TStmt, scope: Scope): Code {
  if (type.kind === 'view' || !hasRange(type)) return value
  const where = atom(quoted(`line ${stmt.span.line}`))
  const { module } = scope
  if (type.kind === 'int' && type.min !== undefined && type.max !== undefined)
    return call(module, 'InRange', value, scalar(type.min), scalar(type.max), where)
  const [name] = scope.name('value')
  const inRange = fits(type as Shape, atom(name), module)
  if (inRange === undefined) return value
  const outside = apply('Assert', atom('FALSE'), where)
  return atom(['(', letIn(name, value.doc, ifElse(atom(inRange), atom(name), outside)).doc, ')'])
}

/** Translates an assignment. A routine on the right-hand side runs first, so the target is read from the step that it returns. */
function assignment(stmt: TStmt & { kind: 'assign' }, scope: Scope, then: Continuation): Code {
  return withValue(stmt.value, scope, (value, inner) => {
    const { target, path } = stmt
    const state = 'field' in target
    const read = state ? dot(dot(inner.step(), 'state'), target.field) : inner.local(target.slot)
    const right = state ? rangeChecked(endOf(stmt), value, stmt, inner) : value
    const made = replaceAtPath(right, read, path, inner)
    if (state) return withStep(except(inner.step(), [[`.state.${target.field}`, made]]), inner, then)
    const [name, after] = inner.name(nameOf(inner.local(target.slot)))
    return letIn(name, made.doc, then.code(after.substitute(target.slot, atom(name))))
  })
}

function nameOf(code: Code): string {
  return typeof code.doc === 'string' ? (/^[a-z]+/i.exec(code.doc)?.[0] ?? 'it') : 'it'
}

/** A copy of `base` in which the component at `path` is `value`. */
function replaceAtPath(value: Code, base: Code, path: readonly TPathStep[], scope: Scope): Code {
  const [step, ...rest] = path
  if (!step) return value
  const { module } = scope
  if (step.kind === 'field') {
    const name = fieldOf(step.shape, step.name, scope)
    return except(base, [[`.${name}`, replaceAtPath(value, dot(base, name), rest, scope)]])
  }
  const key = expr(step.key, scope)
  if (step.of === 'map') return call(module, 'Put', base, key, replaceAtPath(value, at(base, key), rest, scope))
  const item = at(base, infix(key, '+', atom('1'), prec.sum))
  return call(module, 'Replaced', base, key, replaceAtPath(value, item, rest, scope))
}

function matchStmt(stmt: TStmt & { kind: 'match' }, scope: Scope, then: Continuation, body: Body): Code {
  const [head, value, inner] = subject(expr(stmt.subject, scope), scope)
  const last = stmt.arms.length - 1
  const chain = stmt.arms.reduceRight<Code>((rest, arm, i) => {
    const { conditions, scope: bound } = match(arm.pattern, value, inner)
    const where = arm.where ? [expr(arm.where, bound)] : []
    const made = statements(arm.body, bound, then, body)
    if (where.length + conditions.length === 0 || (i === last && !arm.where)) return made
    return ifElse(conjunction([...conditions, ...where]), made, rest)
  }, unmatched)
  return head(chain)
}

/**
 * Translates branches that share a continuation. It becomes a local operator (a join point) of the variables that the branches may
 * change, unless it is short or at most one branch reaches it.
 */
function withJoinPoint(
  branches: readonly TBlock[],
  scope: Scope,
  then: Continuation,
  make: (next: Continuation, scope: Scope) => Code,
): Code {
  if (then.short || branches.filter(fallsThrough).length <= 1) return make(then, scope)
  const changes = changesOf(branches.flat(), scope)
  const [name, outer] = scope.name('after')
  const { params, inner } = changes.asParams(outer)
  const next: Continuation = { code: at => apply(name, ...changes.asArgs(at)), short: true }
  const head = params.length === 0 ? name : `${name}(${params.join(', ')})`
  return letIn(head, then.code(inner).doc, make(next, outer))
}

/** The variables that a block may change: the step record, and the locals of enclosing blocks. */
interface Changes {
  /** Binds them to fresh parameter names. */
  readonly asParams: (scope: Scope) => { readonly params: readonly string[]; readonly inner: Scope }
  /** Returns their current values, as arguments. */
  readonly asArgs: (scope: Scope) => readonly Code[]
}

export function changesOf(block: TBlock, scope: Scope): Changes {
  const work = scope.work !== undefined && changesStep(block)
  const slots = assigned(block).filter(slot => scope.has(slot))
  return {
    asParams: from => {
      let inner = from
      const params: string[] = []
      if (work) {
        const [name, next] = inner.name('w')
        params.push(name)
        inner = next.withStep(atom(name))
      }
      for (const slot of slots) {
        const [name, next] = inner.name(nameOf(scope.local(slot)))
        params.push(name)
        inner = next.substitute(slot, atom(name))
      }
      return { params, inner }
    },
    asArgs: at => [...(work ? [at.step()] : []), ...slots.map(slot => at.local(slot))],
  }
}
