import { isPlain } from '../../core/shape.ts'
import type { Expr, Ident, Pattern } from '../tree.ts'
import type { TArm, TExpr, TPattern, Type } from '../typed.ts'
import { bind, didYouMean, report, type Scope } from './context.ts'
import { exprOf, infer } from './expr.ts'
import { firstAt, refuseRepeatedNames } from './repeats.ts'
import { named } from './source-names.ts'
import { bool, isUnknown, join, show, unknown } from './types.ts'

export function elaboratePattern(scope: Scope, pattern: Pattern, type: Type): { pattern: TPattern; scope: Scope } {
  refuseRepeatedNames(scope, namesIn(pattern))
  return patternOf(scope, pattern, type)
}

function namesIn(pattern: Pattern): Ident[] {
  if (pattern.kind === 'casePattern') return pattern.fields.flatMap(namesIn)
  return pattern.kind === 'bindPattern' ? [pattern.name] : []
}

function patternOf(scope: Scope, pattern: Pattern, type: Type): { pattern: TPattern; scope: Scope } {
  switch (pattern.kind) {
    case 'bindPattern': {
      if (pattern.name.text === '_') return { pattern: { kind: 'any' }, scope }
      const made = bind(scope, pattern.name, type)
      return { pattern: { kind: 'bind', slot: made.local }, scope: made.scope }
    }
    case 'numberPattern':
    case 'textPattern':
    case 'boolPattern': {
      const kind = {
        numberPattern: ['int', 'node', 'duration'],
        textPattern: ['text', 'opaque'],
        boolPattern: ['bool'],
      }[pattern.kind]
      if (!kind.includes(type.kind) && !isUnknown(type))
        report(scope, 'MU038', pattern.span, `${JSON.stringify(pattern.value)} cannot match ${show(type)}`)
      return { pattern: { kind: 'value', value: pattern.value }, scope }
    }
    case 'casePattern':
      return casePattern(scope, pattern, type)
  }
}

function casePattern(
  scope: Scope,
  pattern: Extract<Pattern, { kind: 'casePattern' }>,
  type: Type,
): { pattern: TPattern; scope: Scope } {
  const name = pattern.name.text
  if (type.kind === 'option') {
    if (name === 'None' && pattern.fields.length === 0) return { pattern: { kind: 'value', value: null }, scope }
    if (name === 'Some' && pattern.fields[0] && pattern.fields.length === 1) {
      const of = patternOf(scope, pattern.fields[0], type.of)
      return { pattern: { kind: 'some', of: of.pattern }, scope: of.scope }
    }
    report(scope, 'MU038', pattern.span, `an option is \`None\` or \`Some(…)\``)
    return { pattern: { kind: 'any' }, scope }
  }
  if (type.kind !== 'enum') {
    if (!isUnknown(type)) report(scope, 'MU038', pattern.span, `\`${name}\` cannot match ${show(type)}`)
    return { pattern: { kind: 'any' }, scope }
  }
  const found = named(scope, type.cases, pattern.name)
  if (!found) {
    report(
      scope,
      'MU038',
      pattern.name.span,
      `${show(type)} has no case \`${name}\``,
      didYouMean(
        name,
        type.cases.map(one => one.name),
      ),
    )
    return { pattern: { kind: 'any' }, scope }
  }
  if (pattern.fields.length !== found.fields.length && pattern.fields.length > 0)
    report(
      scope,
      'MU038',
      pattern.span,
      `\`${name}\` has ${found.fields.length} field${found.fields.length === 1 ? '' : 's'}`,
      'use `_` for those that do not matter',
    )
  if (isPlain(type)) return { pattern: { kind: 'value', value: found.name }, scope }
  let inner = scope
  const fields = found.fields.map((field, i) => {
    const sub = pattern.fields[i]
    if (!sub) return { kind: 'any' } as const
    const made = patternOf(inner, sub, field.shape)
    inner = made.scope
    return made.pattern
  })
  return { pattern: { kind: 'case', name: found.name, shape: type, fields }, scope: inner }
}

export function elaborateMatch(scope: Scope, expr: Extract<Expr, { kind: 'match' }>, wanted?: Type): TExpr {
  const subject = infer(scope, expr.subject)
  let type = wanted
  const arms: TArm[] = []
  for (const arm of expr.arms) {
    const { pattern, scope: inner } = elaboratePattern(scope, arm.pattern, subject.type)
    const where = arm.where && exprOf(inner, arm.where, bool, 'the condition')
    const value = type ? exprOf(inner, arm.value, type) : infer(inner, arm.value)
    type = wanted ?? (type ? join(type, value.type) : value.type)
    arms.push({ pattern, ...(where && { where }), value })
  }
  exhaustive(scope, subject.type, expr.arms, arms, expr.span)
  return { kind: 'match', subject, arms, type: type ?? unknown, span: expr.span }
}

/** Checks that a match is exhaustive and has no unreachable arm. */
export function exhaustive(
  scope: Scope,
  type: Type,
  written: readonly { readonly span: Expr['span'] }[],
  arms: readonly { readonly pattern: TPattern; readonly where?: unknown }[],
  span: Expr['span'],
): void {
  const covered = new Set<string>()
  let all = false
  for (const [i, arm] of arms.entries()) {
    const name = headOf(arm.pattern)
    const at = written[i]?.span ?? span
    const first = arms.findIndex((one, k) => k < i && !one.where && subsumes(one.pattern, arm.pattern))
    if (first >= 0)
      report(scope, 'MU041', at, 'this arm is never reached', firstAt(scope.module.file, written[first]?.span ?? span))
    if (arm.where !== undefined) continue
    if (irrefutable(arm.pattern)) all = true
    else if (name !== undefined && deepIrrefutable(arm.pattern)) covered.add(name)
  }
  if (all || isUnknown(type)) return
  const wanted =
    type.kind === 'enum'
      ? type.cases.map(one => one.name)
      : type.kind === 'option'
        ? ['None', 'Some']
        : type.kind === 'bool'
          ? ['true', 'false']
          : undefined
  const missing = wanted?.filter(one => !covered.has(one))
  if (missing?.length === 0) return
  report(
    scope,
    'MU040',
    span,
    missing
      ? `this match does not cover ${missing.map(one => `\`${one}\``).join(', ')}`
      : `this match does not cover every ${show(type)}`,
    'an arm `_ => …` covers the rest',
  )
}

/** Whether every value that matches `later` matches `earlier` too. */
function subsumes(earlier: TPattern, later: TPattern): boolean {
  if (irrefutable(earlier)) return true
  if (earlier.kind === 'value') return later.kind === 'value' && later.value === earlier.value
  if (earlier.kind === 'some') return later.kind === 'some' && subsumes(earlier.of, later.of)
  if (earlier.kind !== 'case' || later.kind !== 'case' || earlier.name !== later.name) return false
  return earlier.fields.every((one, i) => subsumes(one, later.fields[i] as TPattern))
}

function irrefutable(pattern: TPattern): boolean {
  return pattern.kind === 'any' || pattern.kind === 'bind'
}
function deepIrrefutable(pattern: TPattern): boolean {
  if (pattern.kind === 'some') return irrefutable(pattern.of)
  return pattern.kind === 'value' || (pattern.kind === 'case' && pattern.fields.every(irrefutable))
}
function headOf(pattern: TPattern): string | undefined {
  switch (pattern.kind) {
    case 'value':
      return pattern.value === null
        ? 'None'
        : typeof pattern.value === 'string' || typeof pattern.value === 'boolean'
          ? String(pattern.value)
          : undefined
    case 'some':
      return irrefutable(pattern.of) ? 'Some' : undefined
    case 'case':
      return pattern.fields.every(irrefutable) ? pattern.name : undefined
    default:
      return undefined
  }
}
