import type { EnumShape, RecordShape } from '../../core/shape.ts'
import { defaultOf, withDefault } from '../defaults.ts'
import { foreignFunction, foreignValue } from '../hints/names.ts'
import type { Arg, Expr, Ident } from '../tree.ts'
import type { Slot, TExpr, TMachine, TTimer, Type } from '../typed.ts'
import { attemptExpr } from './attempt.ts'
import { builtins, callBuiltin, isBuiltin } from './builtins.ts'
import { didYouMean, failed, nameHint, report, type Scope } from './context.ts'
import { effectMonitors, effectsExpr } from './effects.ts'
import { exprOf, infer } from './expr.ts'
import { refuseHiddenCall, refuseHiddenConstant, refuseHiddenRecord, refuseHiddenVariant } from './hidden-names.ts'
import { fieldsHint, monitorHint, scopeHint } from './hints.ts'
import { inFlightExpr } from './in-flight.ts'
import { qualifyFields } from './monitor-reads.ts'
import { recordNamed } from './names.ts'
import { firstAt } from './repeats.ts'
import { declaredAs, isNamed, memberName, named } from './source-names.ts'
import { bool, duration, fits, isUnknown, nodeId, optionOf, show, unknown } from './types.ts'
import { dotOfView, groupNamed, nodeWithId, predefinedNames } from './views.ts'

/** Resolves a lower-case name: a local, a field, `self`, `phase`, a constant or a group. */

export function nameExpr(scope: Scope, name: Ident): TExpr {
  const { span } = name
  const local = scope.locals.get(name.text)
  if (local) {
    scope.usedSlots.add(local.slot)
    return { kind: 'local', slot: local.slot, type: local.type, span }
  }
  const machine = scope.machine
  const variable = memberName(scope, name)
  const field = machine?.fields.get(variable)
  if (field) {
    machine?.read.add(variable)
    return { kind: 'field', name: variable, type: field, span }
  }
  if (name.text === 'self' && machine && !machine.monitor) {
    refuseHiddenConstant(scope, name)
    return { kind: 'self', type: nodeId, span }
  }
  if (name.text === 'phase' && machine?.phase) {
    refuseHiddenConstant(scope, name)
    return { kind: 'phase', type: machine.phase, span }
  }
  const constant = scope.module.consts.get(name.text)
  if (constant) {
    if (scope.model && ['nodes', 'alive', 'healed'].includes(name.text)) refuseHiddenConstant(scope, name)
    scope.module.used.add(name.text)
    return { kind: 'const', module: constant.module, name: constant.name, type: constant.type, span }
  }
  const group = scope.model && groupNamed(scope, name)
  if (group) return group
  const known = [
    ...scope.locals.keys(),
    ...(machine?.fields.keys() ?? []),
    ...scope.module.consts.keys(),
    ...(machine?.timers.keys() ?? []),
    'true',
    'false',
    'self',
    'phase',
    'config',
    ...(scope.model ? predefinedNames(scope) : []),
  ]
  report(
    scope,
    'MU020',
    span,
    `there is no \`${name.text}\` here`,
    scopeHint(scope, name.text) ?? foreignValue(name.text) ?? didYouMean(name.text, known),
  )
  return failed(span)
}

/** `None`, `Some(x)`, a case, a phase, a record, a message or a signal. */
export function upperExpr(scope: Scope, name: Ident, args: readonly Arg[], span: Expr['span'], wanted?: Type): TExpr {
  if (name.text === 'None' || name.text === 'Some') refuseHiddenVariant(scope, name, wanted)
  if (name.text === 'None' && args.length === 0) {
    if (wanted?.kind === 'option') return { kind: 'none', type: wanted, span }
    if (wanted && isUnknown(wanted)) return failed(span)
    report(
      scope,
      wanted ? 'MU030' : 'MU034',
      span,
      wanted ? `\`None\` is an option, but ${show(wanted)} is expected` : 'cannot infer the type of this `None`',
      'give the name a type: `var x: Node? = None`',
    )
    return failed(span)
  }
  if (name.text === 'Some' && args.length === 1 && args[0]) {
    const of = infer(scope, args[0].value, wanted?.kind === 'option' ? wanted.of : undefined)
    if (of.type.kind === 'option')
      report(scope, 'MU024', span, 'an option of an option cannot tell `None` from `Some(None)`')
    return {
      kind: 'some',
      of,
      type: wanted?.kind === 'option' && fits(of.type, wanted.of) ? wanted : optionOf(of.type),
      span,
    }
  }
  const shape = caseNamed(scope, name, wanted)
  if (shape) {
    const found = named(scope, shape.cases, name)
    const fields = argsInOrder(scope, name, found?.fields ?? [], args, span)
    return { kind: 'case', shape, name: found?.name ?? name.text, fields, type: shape, span }
  }
  const record = recordNamed(scope.module, name.text)
  if (record) return recordExpr(scope, name, named(scope, [record.shape], name) ?? record.shape, args, span)
  const foreign =
    args.length > 0
      ? foreignFunction(name.text)
      : /^(true|false|nil|null)$/i.test(name.text)
        ? foreignValue(name.text)
        : monitorHint(scope, name.text)
  const cases = [...scope.module.visible.values()].flatMap(one =>
    one.kind === 'type' && one.shape.kind === 'enum' ? one.shape.cases.map(c => c.name) : [],
  )
  report(
    scope,
    'MU020',
    name.span,
    `there is no \`${name.text}\` here`,
    nameHint(scope, name.text, []) ??
      foreign ??
      didYouMean(name.text, [
        ...(wanted?.kind === 'enum' ? wanted.cases.map(one => one.name) : []),
        'None',
        'Some',
        ...scope.module.consts.keys(),
        ...(scope.model ? [...predefinedNames(scope), ...scope.model.monitors.keys()] : []),
        ...cases,
        ...scope.module.visible.keys(),
        ...(scope.machine?.phase?.cases.map(one => one.name) ?? []),
      ]),
  )
  return failed(span)
}

function recordExpr(scope: Scope, name: Ident, shape: RecordShape, args: readonly Arg[], span: Expr['span']): TExpr {
  return { kind: 'record', shape, fields: argsInOrder(scope, name, shape.fields, args, span), type: shape, span }
}

/** The enum that has a variant: the expected type if it does, otherwise the only visible one. */
function caseNamed(scope: Scope, name: Ident, wanted?: Type): EnumShape | undefined {
  const target = wanted?.kind === 'option' ? wanted.of : wanted
  if (target?.kind === 'enum' && target.cases.some(one => isNamed(one, name.text))) return target
  if (recordNamed(scope.module, name.text)) return undefined
  const found = [...scope.module.visible].flatMap(([key, one]) => {
    const has = one.kind === 'type' && one.shape.kind === 'enum' && one.shape.cases.some(c => isNamed(c, name.text))
    if (has) scope.module.used.add(key)
    return has && one.kind === 'type' && one.shape.kind === 'enum' ? [one.shape] : []
  })
  if (found.length > 1)
    report(scope, 'MU025', name.span, `\`${name.text}\` is a case of ${found.map(one => show(one)).join(' and ')}`)
  return found[0]
}

export function asFields(params: readonly Slot[]): { readonly name: string; readonly shape: Type }[] {
  return params.map(one => withDefault(declaredAs({ name: one.name, shape: one.type }, one), defaultOf(one)))
}

/**
 * Matches positional and named arguments to fields, and returns them in the order of declaration. If there are only as many arguments as
 * required fields, they are for those, wherever the fields with defaults stand.
 */
export function argsInOrder(
  scope: Scope,
  name: Ident,
  fields: readonly { readonly name: string; readonly shape: Type }[],
  args: readonly Arg[],
  span: Expr['span'],
): TExpr[] {
  const given = new Map<string, TExpr>()
  const required = fields.filter(field => !defaultOf(field))
  const isMinimal =
    args.length === required.length &&
    args.every(arg => arg.kind === 'arg' || required.some(field => isNamed(field, arg.name.text)))
  for (const [i, arg] of args.entries()) {
    const field = arg.kind === 'arg' ? (isMinimal ? required : fields)[i] : named(scope, fields, arg.name)
    const first = field && given.get(field.name)
    if (!field) {
      if (arg.kind === 'arg')
        report(
          scope,
          'MU037',
          arg.span,
          `\`${name.text}\` takes ${fields.length} argument${fields.length === 1 ? '' : 's'}`,
        )
      else
        report(
          scope,
          'MU037',
          arg.name.span,
          `\`${name.text}\` has no \`${arg.name.text}\``,
          didYouMean(
            arg.name.text,
            fields.map(one => one.name),
          ),
        )
      infer(scope, arg.value, unknown)
    } else if (first)
      report(scope, 'MU037', arg.span, `\`${field.name}\` is given twice`, firstAt(scope.module.file, first.span))
    else given.set(field.name, exprOf(scope, arg.value, field.shape, `\`${field.name}\``))
  }
  const missing = required.filter(field => !given.has(field.name))
  if (missing.length > 0 && args.length === given.size)
    report(scope, 'MU037', span, `\`${name.text}\` lacks ${missing.map(one => `\`${one.name}\``).join(', ')}`)
  return fields.map(field => given.get(field.name) ?? { ...(defaultOf(field) ?? failed(span)), span })
}

/** Rejects `left(t)` outside handlers and routines, and for a timer whose duration is a range. */
function refuseLeftOf(scope: Scope, timer: TTimer, span: Expr['span']): void {
  if (!scope.effects)
    report(scope, 'MU072', span, '`left` is allowed only in handlers and routines', 'pass it on as a value')
  if (timer.most !== timer.least)
    report(
      scope,
      'MU072',
      span,
      `the host chooses the duration of \`${timer.shape.name}\`, so its remaining time is unknown`,
    )
}

export function callExpr(scope: Scope, expr: Extract<Expr, { kind: 'call' }>): TExpr {
  const { name, args, span } = expr
  const inner = name.text === 'armed' || name.text === 'left' ? args[0]?.value : undefined
  const timer =
    (inner?.kind === 'name' || inner?.kind === 'call') && scope.machine?.timers.get(memberName(scope, inner.name))
  if ((name.text === 'armed' || name.text === 'left') && timer && args.length === 1) {
    const params = argsInOrder(scope, name, timer.shape.fields, inner?.kind === 'call' ? inner.args : [], span)
    refuseHiddenCall(scope, name, inner)
    if (name.text === 'left') refuseLeftOf(scope, timer, span)
    return { kind: name.text, timer: timer.shape, args: params, type: name.text === 'armed' ? bool : duration, span }
  }
  const found = scope.machine?.fns.get(name.text) ?? scope.module.fns.get(name.text)
  if (found) {
    if (scope.machine?.fns.has(name.text)) scope.machine.read.add(`${name.text}()`)
    else scope.module.used.add(name.text)
    const params = asFields(found.fn.params)
    return {
      kind: 'call',
      fn: found.fn,
      args: argsInOrder(scope, name, params, args, span),
      type: found.fn.result,
      span,
    }
  }
  if (name.text === 'connected' && scope.model && args.length === 2) {
    const [a, b] = args.map(arg => infer(scope, arg.value)) as [TExpr, TExpr]
    return { kind: 'connected', a, b, type: bool, span }
  }
  if (name.text === 'inFlight' && !scope.machine?.routines.has(name.text)) return inFlightExpr(scope, expr)
  if (name.text === 'attempt' && !scope.machine?.routines.has(name.text)) return attemptExpr(scope, expr)
  if (scope.expecting && effectMonitors.has(name.text)) return effectsExpr(scope, expr)
  if (name.text === 'oneOf' && !scope.machine?.routines.has(name.text)) {
    report(scope, 'MU059', span, '`oneOf` cannot be a part of an expression', foreignFunction(name.text))
    return failed(span)
  }
  if (isBuiltin(name.text)) {
    const values = args.map(arg => {
      if (arg.kind === 'namedArg') report(scope, 'MU037', arg.span, `\`${name.text}\` takes positional arguments`)
      return arg.value
    })
    return callBuiltin(scope, name, values, span)
  }
  if ((name.text === 'armed' || name.text === 'left') && args[0]?.value.kind === 'name') {
    const { text } = args[0].value.name
    report(
      scope,
      'MU020',
      args[0].span,
      `there is no timer \`${text}\` here`,
      didYouMean(text, scope.machine?.timers.keys() ?? []),
    )
    return failed(span)
  }
  if (scope.machine?.routines.has(name.text))
    report(
      scope,
      'MU039',
      span,
      `\`${name.text}\` is a routine: call it as a statement, or as the whole right side of \`let\`, \`var\`, \`:=\` or \`return\``,
    )
  else
    report(
      scope,
      'MU020',
      name.span,
      `there is no function \`${name.text}\` here`,
      foreignFunction(name.text) ??
        nameHint(scope, name.text, [
          ...(scope.machine?.fns.keys() ?? []),
          ...(scope.machine?.routines.keys() ?? []),
          ...scope.module.fns.keys(),
          ...builtins,
          'armed',
          'left',
          'connected',
          'inFlight',
        ]),
    )
  for (const arg of args) infer(scope, arg.value, unknown)
  return failed(span)
}

function monitorNamed(scope: Scope, name: Ident): TMachine | undefined {
  const text = scope.module.spellings.get(name.text) ?? name.text
  return named(scope, [...(scope.model?.monitors.values() ?? [])], { ...name, text, source: name.text })
}

export function dotExpr(scope: Scope, expr: Extract<Expr, { kind: 'dot' }>): TExpr {
  const { name, span } = expr
  if (expr.base.kind === 'name' && expr.base.name.text === 'config' && scope.machine && !scope.locals.has('config')) {
    refuseHiddenRecord(scope, expr.base.name, name)
    const setting = named(scope, scope.machine.settings, name)?.name ?? name.text
    const type = scope.machine.config.get(setting)
    if (!type)
      report(
        scope,
        'MU033',
        name.span,
        `the configuration has no \`${name.text}\``,
        didYouMean(name.text, scope.machine.config.keys()),
      )
    else scope.machine.read.add(`config.${setting}`)
    return type ? { kind: 'config', name: setting, type, span } : failed(span)
  }
  const monitor = expr.base.kind === 'upper' ? monitorNamed(scope, expr.base.name) : undefined
  if (monitor) {
    const field = named(scope, monitor.state, name)
    const fn = monitor.fns.find(one => one.name === name.text && one.params.length === 0)
    if (fn && !field) {
      for (const part of monitor.decl.parts)
        if (part.kind === 'fn' && part.name.text === fn.name) scope.program.viewed.add(part.name.span)
      return qualifyFields({ kind: 'call', fn, args: [], type: fn.result, span }, monitor.name)
    }
    if (!field)
      report(
        scope,
        'MU033',
        name.span,
        `monitor ${monitor.name} has no \`${name.text}\``,
        didYouMean(
          name.text,
          monitor.state.map(one => one.name),
        ),
      )
    return field
      ? { kind: 'monitorField', monitor: monitor.name, name: field.name, type: field.shape, span }
      : failed(span)
  }
  const base = infer(scope, expr.base)
  if (base.type.kind === 'view' || (scope.model && !scope.configuring && expr.base.kind === 'number'))
    return dotOfView(scope, base, name, span)
  const followed = nodeWithId(scope, base, name)
  if (followed) return dotOfView(scope, followed, name, span)
  if (base.type.kind === 'record') {
    const field = named(scope, base.type.fields, name)
    if (field) return { kind: 'get', base, name: field.name, type: field.shape, span }
    report(
      scope,
      'MU033',
      name.span,
      `${show(base.type)} has no field \`${name.text}\``,
      didYouMean(
        name.text,
        base.type.fields.map(one => one.name),
      ),
    )
  } else if (!isUnknown(base.type))
    report(scope, 'MU032', span, `${show(base.type)} has no fields`, fieldsHint(scope, base, name.text))
  return failed(span)
}
