import type { Site } from '../../core/machine.ts'
import { foreignFunction } from '../hints/names.ts'
import type { Block, Expr, Ident, Stmt, TimerRef } from '../tree.ts'
import type { RoutineCall, TBlock, TExpr, TStmt, TTimer, TValue, Type } from '../typed.ts'
import { choiceExpr } from './choice.ts'
import { bind, didYouMean, excerpt, failed, type Local, report, type Scope, warn } from './context.ts'
import { bindElements, exprOf, infer, sourceExpr } from './expr.ts'
import { refuseFindingName } from './hidden-names.ts'
import { writeHint } from './hints.ts'
import { resolveType } from './names.ts'
import { elaboratePattern, exhaustive } from './patterns.ts'
import { pathOf } from './places.ts'
import { argsInOrder, asFields } from './references.ts'
import { memberName } from './source-names.ts'
import { callAsAssignment, ifAsMatch, withBoundGuards } from './sugar.ts'
import { bool, duration, fits, int, isUnknown, nodeId, setOf, show, unknown } from './types.ts'

export function elaborateBlock(scope: Scope, block: Block): TStmt[] {
  let inner = scope
  const made: TStmt[] = []
  const bound: Local[] = []
  for (const statement of withBoundGuards(block.statements)) {
    const next = elaborateStmt(inner, statement)
    made.push(next.stmt)
    if (next.local) bound.push(next.local)
    inner = next.scope
  }
  for (const local of bound)
    if (!scope.usedSlots.has(local.slot) && !local.name.startsWith('_'))
      warn(scope, 'MU050', local.span, `\`${local.name}\` is never used`)
  return made
}

interface CheckedStmt {
  readonly stmt: TStmt
  readonly scope: Scope
  readonly local?: Local
}

function elaborateStmt(scope: Scope, stmt: Stmt): CheckedStmt {
  const { span } = stmt
  const same = (made: TStmt): CheckedStmt => ({ stmt: made, scope })
  const site = (kind: Site['kind'], what: { span: Stmt['span'] }, more: Partial<Site> = {}): number | undefined =>
    scope.sites ? newSite(scope, kind, what.span, more) : undefined
  switch (stmt.kind) {
    case 'let':
    case 'var':
      return declaration(scope, stmt)
    case 'assign':
      return same(assign(scope, stmt, site))
    case 'if': {
      const match = ifAsMatch(stmt)
      if (match) return elaborateStmt(scope, match)
      const condition = exprOf(scope, stmt.condition, bool, 'the condition')
      const number = site('if', stmt.condition)
      const then = elaborateBlock(scope, stmt.then)
      const otherwise = stmt.otherwise && blockOf(scope, stmt.otherwise)
      return same({ kind: 'if', site: number, condition, then, ...(otherwise && { otherwise }), span })
    }
    case 'for': {
      const source = sourceExpr(scope, stmt.source)
      const { scope: inner, slots } = bindElements(scope, stmt.names, source.type)
      return same({ kind: 'for', slots, source, body: elaborateBlock(inner, stmt.body), span })
    }
    case 'while': {
      const condition = exprOf(scope, stmt.condition, bool, 'the condition')
      const number = site('while', stmt.condition)
      const limit = exprOf(scope, stmt.limit, int, 'the limit')
      return same({ kind: 'while', site: number, condition, limit, body: elaborateBlock(scope, stmt.body), span })
    }
    case 'when':
      return same(guard(scope, stmt, site))
    case 'ignore':
      return same({ kind: 'ignore', reason: stmt.reason, span })
    case 'matchStmt': {
      const subject = infer(scope, stmt.subject)
      const arms = stmt.arms.map(arm => {
        const { pattern, scope: inner } = elaboratePattern(scope, arm.pattern, subject.type)
        const where = arm.where && exprOf(inner, arm.where, bool, 'the condition')
        const number = arm.where && site('where', arm.where)
        return {
          pattern,
          ...(where && { where }),
          ...(number !== undefined && { site: number }),
          body: blockOf(inner, arm.body),
        }
      })
      exhaustive(scope, subject.type, stmt.arms, arms, span)
      return same({ kind: 'match', subject, arms, span })
    }
    case 'callStmt':
      return same(callStmt(scope, stmt, site))
    case 'return':
      return same(returnStmt(scope, stmt))
    default:
      return same(effect(scope, stmt, site))
  }
}

type SiteOf = (kind: Site['kind'], what: { span: Stmt['span'] }, more?: Partial<Site>) => number | undefined

function declaration(scope: Scope, stmt: Extract<Stmt, { kind: 'let' | 'var' }>): CheckedStmt {
  const { span } = stmt
  const wanted = stmt.type && resolveType(scope, stmt.type)
  const value = rightSide(scope, stmt.value, wanted)
  const type = wanted ?? value.type ?? unknown
  const made = bind(
    scope,
    stmt.name,
    type.kind === 'int' && stmt.kind === 'var' && !wanted ? int : type,
    stmt.kind === 'var',
  )
  return {
    stmt: { kind: 'let', slot: made.local, value, mutable: stmt.kind === 'var', span },
    scope: made.scope,
    local: made.local,
  }
}

function guard(scope: Scope, stmt: Extract<Stmt, { kind: 'when' }>, site: SiteOf): TStmt {
  const { span } = stmt
  if (!scope.effects) report(scope, 'MU042', span, '`when` leaves a handler or a routine; a function has `if`')
  if (scope.effects && scope.result)
    report(scope, 'MU042', span, 'a routine with a result type must return a value', 'use `if … { return … }`')
  const condition = exprOf(scope, stmt.condition, bool, 'the guard')
  const number = site('when', stmt.condition, {
    ...(stmt.reason !== undefined && { reason: stmt.reason }),
    ...(stmt.awaits && { awaits: true }),
  })
  return {
    kind: 'when',
    site: number,
    condition,
    ...(stmt.reason !== undefined && { reason: stmt.reason }),
    ...(stmt.awaits && { awaits: true }),
    span,
  }
}

function callStmt(scope: Scope, stmt: Extract<Stmt, { kind: 'callStmt' }>, site: SiteOf): TStmt {
  const { span } = stmt
  const call = routineCall(scope, stmt.name, stmt.args, span)
  if (call) return { kind: 'routine', call, span }
  const fn = scope.machine?.fns.get(stmt.name.text) ?? scope.module.fns.get(stmt.name.text)
  const update = fn?.decl.inout && callAsAssignment(stmt, fn.decl)
  if (update) return assign(scope, update, site)
  if (fn?.decl.inout)
    report(
      scope,
      'MU046',
      span,
      `\`${stmt.name.text}\` changes its first argument, which must be a variable or a part of one`,
    )
  else if (fn) report(scope, 'MU039', span, `\`${stmt.name.text}\` is a function: its result is discarded here`)
  else
    report(
      scope,
      'MU020',
      stmt.name.span,
      `there is no routine \`${stmt.name.text}\` here`,
      didYouMean(stmt.name.text, scope.machine?.routines.keys() ?? []) ?? foreignFunction(stmt.name.text),
    )
  return { kind: 'ignore', reason: '', span }
}

function returnStmt(scope: Scope, stmt: Extract<Stmt, { kind: 'return' }>): TStmt {
  const { span } = stmt
  if (scope.inout) {
    const { name, slot, type } = scope.inout
    if (stmt.value) report(scope, 'MU043', span, 'unexpected return value', `assign \`${name}\`, which is \`inout\``)
    return { kind: 'return', value: { kind: 'local', slot, type, span }, span }
  }
  const value = stmt.value && rightSide(scope, stmt.value, scope.result)
  if (scope.result && !value) report(scope, 'MU043', span, `expected a return value of type ${show(scope.result)}`)
  if (!scope.result && value) report(scope, 'MU043', span, 'unexpected return value')
  return { kind: 'return', ...(value && { value }), span }
}

type EffectStmt = Extract<Stmt, { kind: 'emit' | 'send' | 'arm' | 'cancel' | 'become' | 'assert' }>

function effect(scope: Scope, stmt: EffectStmt, site: SiteOf): TStmt {
  const { span } = stmt
  const machine = scope.machine
  if (!scope.effects || !machine)
    report(scope, 'MU042', span, `a function is pure: no \`${stmt.kind}\` in it`, 'make it a routine')
  switch (stmt.kind) {
    case 'emit':
    case 'send': {
      const message = infer(scope, stmt.kind === 'emit' ? stmt.signal : stmt.message)
      const wanted = stmt.kind === 'emit' ? 'signal' : 'message'
      const shape = message.type.kind === 'record' ? message.type : undefined
      if (!shape || sortOf(scope, shape) !== wanted) {
        if (!isUnknown(message.type))
          report(
            scope,
            'MU044',
            message.span,
            `\`${stmt.kind}\` takes a ${wanted}; this is ${show(message.type)}`,
            'a `message` is sent to a node; a `signal` is emitted on this one',
          )
      } else machine?.[stmt.kind === 'emit' ? 'emits' : 'sends'].add(shape)
      if (stmt.kind === 'emit') return { kind: 'emit', signal: message, span }
      const to = infer(scope, stmt.to, stmt.to.kind === 'number' ? nodeId : setOf(nodeId))
      if (!fits(to.type, nodeId) && !fits(to.type, setOf(nodeId)))
        report(scope, 'MU030', to.span, `\`to\` takes a node or a set of nodes; this is ${show(to.type)}`)
      return { kind: 'send', message, to, span }
    }
    case 'arm':
    case 'cancel': {
      const found = timerOf(scope, stmt.timer)
      if (stmt.kind === 'cancel') return { kind: 'cancel', timer: found.timer.shape, args: found.args, span }
      const least = stmt.duration ? exprOf(scope, stmt.duration, duration, 'the duration') : found.timer.least
      return {
        kind: 'arm',
        timer: found.timer.shape,
        args: found.args,
        least,
        most: stmt.duration ? least : found.timer.most,
        span,
      }
    }
    case 'become': {
      const known = machine?.phase?.cases.map(one => one.name) ?? []
      const phase = memberName(scope, stmt.phase)
      if (!known.includes(phase))
        report(
          scope,
          'MU045',
          stmt.phase.span,
          `there is no phase \`${stmt.phase.text}\``,
          didYouMean(stmt.phase.text, known),
        )
      machine?.written.add(phase)
      return { kind: 'become', phase, site: site('assign', stmt, { field: 'phase' }), span }
    }
    case 'assert': {
      if (!machine?.monitor)
        report(scope, 'MU042', span, 'monitors assert; a machine has guards, and a model has properties')
      refuseFindingName(scope, stmt.name)
      const condition = exprOf(scope, stmt.condition, bool, 'the assertion')
      return { kind: 'assert', site: site('assert', stmt.condition) ?? 0, name: stmt.name.text, condition, span }
    }
  }
}

function blockOf(scope: Scope, body: Block | Stmt): TBlock {
  return elaborateBlock(scope, body.kind === 'block' ? body : { kind: 'block', statements: [body], span: body.span })
}

function newSite(scope: Scope, kind: Site['kind'], span: Stmt['span'], more: Partial<Site>): number {
  const sites = scope.machine?.sites ?? []
  sites.push({
    kind,
    file: scope.module.file,
    line: span.line,
    column: span.column,
    text: excerpt(scope.module, span),
    ...more,
  })
  return sites.length - 1
}

/** The right side of `let`, `:=` and `return`: an expression, a choice, or the call of a routine. */
function rightSide(scope: Scope, expr: Expr, wanted: Type | undefined): TValue {
  const call = expr.kind === 'call' ? routineCall(scope, expr.name, expr.args, expr.span) : undefined
  if (!call) return choiceExpr(scope, expr, wanted) ?? (wanted ? exprOf(scope, expr, wanted) : infer(scope, expr))
  if (!call.type) report(scope, 'MU043', expr.span, `\`${call.routine.name}\` returns no value`)
  else if (wanted && !fits(call.type, wanted))
    report(scope, 'MU030', expr.span, `this is ${show(call.type)}, but ${show(wanted)} is expected`)
  return call
}

function routineCall(
  scope: Scope,
  name: Ident,
  args: Extract<Stmt, { kind: 'callStmt' }>['args'],
  span: Stmt['span'],
): RoutineCall | undefined {
  const routine = scope.machine?.routines.get(name.text)
  if (!routine) return undefined
  if (!scope.effects) report(scope, 'MU042', span, 'a function is pure: it calls no routine')
  scope.machine?.read.add(`${name.text}()`)
  const params = asFields(routine.params)
  return {
    kind: 'routineCall',
    routine,
    args: argsInOrder(scope, name, params, args, span),
    type: routine.result,
    span,
  }
}

function timerOf(scope: Scope, ref: TimerRef): { timer: TTimer; args: TExpr[] } {
  const timer = scope.machine?.timers.get(memberName(scope, ref.name))
  if (timer) {
    scope.machine?.written.add(`timer ${timer.shape.name}`)
    return { timer, args: argsInOrder(scope, ref.name, timer.shape.fields, ref.args, ref.span) }
  }
  report(
    scope,
    'MU020',
    ref.name.span,
    `there is no timer \`${ref.name.text}\``,
    didYouMean(ref.name.text, scope.machine?.timers.keys() ?? []),
  )
  const zero = failed(ref.span)
  return {
    timer: {
      shape: { kind: 'record', name: ref.name.text, tag: true, fields: [] },
      params: [],
      least: zero,
      most: zero,
      doc: [],
      span: ref.span,
    },
    args: [],
  }
}

function assign(scope: Scope, stmt: Extract<Stmt, { kind: 'assign' }>, site: SiteOf): TStmt {
  const { place, span } = stmt
  const local = scope.locals.get(place.name.text)
  const variable = local ? local.name : memberName(scope, place.name)
  const field = local ? undefined : scope.machine?.fields.get(variable)
  if (local && !local.mutable)
    report(
      scope,
      'MU046',
      place.span,
      `\`${local.name}\` was bound by \`let\`, or is a parameter: it cannot be assigned`,
      scope.machine?.fields.has(local.name)
        ? `it shadows the field of the same name; in a handler bind it as \`(${local.name}: theirs)\``
        : 'use `var`',
    )
  if (!local && !field) {
    report(
      scope,
      'MU046',
      place.name.span,
      `there is no state \`${place.name.text}\` to write`,
      writeHint(scope, place.name.text),
    )
  }
  if (field && !scope.effects)
    report(scope, 'MU042', span, 'a function is pure: it writes no state', 'make it a routine')
  if (field) scope.machine?.written.add(variable)
  const type = local?.type ?? field ?? unknown
  const { path, type: end } = pathOf(scope, place, type)
  const value = rightSide(scope, stmt.value, end)
  const number = field ? site('assign', stmt, { field: variable }) : undefined
  const target = local ? { slot: local.slot } : { field: variable }
  return { kind: 'assign', site: number, target, targetType: type, path, value, span }
}

/** How a record type was declared. This file need not import it: the value may be a field of another type. */
function sortOf(scope: Scope, shape: { readonly name: string }): string | undefined {
  const symbols = [scope.module.visible, ...[...scope.program.modules.values()].map(one => one.own)].map(all =>
    all.get(shape.name),
  )
  for (const symbol of symbols) if (symbol?.kind === 'type' && symbol.shape === shape) return symbol.sort
  return undefined
}
