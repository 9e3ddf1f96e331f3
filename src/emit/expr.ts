import type { Span } from '../core/diagnostic.ts'
import { type EnumShape, isPlain, type RecordShape } from '../core/shape.ts'
import { type Variant, variantOf } from '../core/source-names.ts'
import { within as parts } from '../lang/interpret/walk.ts'
import { positionOf } from '../lang/positions.ts'
import type { TExpr, TFn, Type } from '../lang/typed.ts'
import { atom, type Code, calling, hugging, parenthesise, prec, textOf } from './code.ts'
import { emitCollection } from './collections.ts'
import type { Body } from './file.ts'
import { type Doc, group, indent, join, line, record } from './layout.ts'
import { property, quoted } from './names.ts'
import { emitBinary, emitBuiltin } from './operators.ts'
import { bindingsOf, isFlat, literal, simpleSubject, testsOf } from './patterns.ts'
import { probeLibrary } from './probes.ts'
import { typeText } from './types.ts'

/** The literal `'line:column'`, which is passed to operations that can raise a runtime error. */
export function position(node: { readonly span: Span }): string {
  return quoted(positionOf(node.span))
}

/** An expression of a machine or a function. */
export function emitExpr(expr: TExpr, body: Body): Code {
  const code = withAlternatives(expr, emitUncounted(expr, body), body)
  const [counted] = body.file.probe(expr, code.doc)
  return counted ? { doc: counted, precedence: prec.call } : code
}

function withAlternatives(expr: TExpr, original: Code, body: Body): Code {
  const { file } = body
  return (file.differences?.alternativesOf.get(expr) ?? []).reduce((code, { counter, expr: other }) => {
    const name = file.useFrom(probeLibrary(file.module.name), '$differs')
    return calling(
      name,
      String(counter),
      ['() => ', code.doc],
      ['() => ', file.unprobed(() => emitExpr(other, body).doc)],
    )
  }, original)
}

function emitUncounted(expr: TExpr, body: Body): Code {
  const { file } = body
  switch (expr.kind) {
    case 'literal':
      return typeof expr.value === 'number' && expr.value < 0
        ? { doc: literal(expr.value), precedence: prec.unary }
        : atom(literal(expr.value))
    case 'none':
      return atom('null')
    case 'local':
      return atom(body.local(expr.slot))
    case 'field':
      return atom(`${body.part('state')}.${expr.name}`)
    case 'config':
      return atom(`${body.part('config')}.${expr.name}`)
    case 'self':
      return atom(body.part('self'))
    case 'phase':
      return atom(`${body.part('state')}.phase`)
    case 'const':
      return atom(file.constName(expr.module, expr.name))
    case 'call':
      return emitCall(expr.fn, expr.args, body)
    case 'extern':
      if (expr.onError !== undefined) return emitAttempt(expr, body)
      return calling(file.use('external'), quoted(expr.name), ...expr.args.map(part => emitExpr(part, body).doc))
    case 'builtin':
      return emitBuiltin(expr, body)
    case 'armed':
      return calling(file.use('has'), `${body.part('state')}.armed`, emitTimer(expr.timer, expr.args, body))
    case 'left':
      return calling(
        'x.left',
        quoted(`${expr.span.file ?? file.module.file}:${expr.span.line}:${expr.span.column}`),
        emitTimer(expr.timer, expr.args, body),
      )
    default:
      return emitCompound(expr, body)
  }
}

/** Emits constructors, operators, conditionals and matches. */
function emitCompound(expr: TExpr, body: Body): Code {
  const { file } = body
  const sub = (part: TExpr) => emitExpr(part, body)
  switch (expr.kind) {
    case 'record':
      return emitRecord(expr.shape, undefined, expr.fields, body)
    case 'case':
      return isPlain(expr.shape) ? atom(quoted(expr.name)) : emitRecord(expr.shape, expr.name, expr.fields, body)
    case 'some':
      return sub(expr.of)
    case 'not':
      return emitNot(expr.operand, body)
    case 'negate':
      return expr.operand.kind === 'literal' && expr.operand.value !== 0
        ? { doc: ['-', sub(expr.operand).doc], precedence: prec.unary }
        : calling(file.use('negate'), sub(expr.operand).doc)
    case 'binary':
      return emitBinary(expr, body)
    case 'is':
      return emitIs(expr, body, false)
    case 'if':
      return ternary(
        parenthesise(sub(expr.condition), prec.orElse),
        parenthesise(sub(expr.then), prec.ternary),
        parenthesise(sub(expr.otherwise), prec.ternary),
      )
    case 'with': {
      const fields = expr.fields.map(field => member(field.name, sub(field.value)))
      return hugging(file.use('alter'), sub(expr.base).doc, record(fields))
    }
    case 'get':
      return { doc: [parenthesise(sub(expr.base), prec.call), `.${expr.name}`], precedence: prec.call }
    case 'match':
      return emitMatch(expr, body)
    default:
      return emitCollection(expr, body)
  }
}

function ternary(condition: Doc, then: Doc, otherwise: Doc): Code {
  return {
    doc: group([condition, indent([line, '? ', indent(then), line, ': ', indent(otherwise)])]),
    precedence: prec.ternary,
  }
}

/** `name: value`, or the shorthand `name` if both are the same. */
export function member(name: string, value: Code): Doc {
  return textOf(value) === name ? name : [`${property(name)}: `, value.doc]
}

function emitNot(operand: TExpr, body: Body): Code {
  if (operand.kind === 'is') return emitIs(operand, body, true)
  const code = emitExpr(operand, body)
  // `!(a === b)` reads better as `a !== b`.
  if (operand.kind === 'binary' && code.precedence === prec.equal) {
    if (operand.op === 'eq' || operand.op === 'ne')
      return emitBinary({ ...operand, op: operand.op === 'eq' ? 'ne' : 'eq' }, body)
  }
  return { doc: ['!', parenthesise(code, prec.unary)], precedence: prec.unary }
}

function emitCall(fn: TFn, args: readonly TExpr[], body: Body): Code {
  const name = `${fn.module}.${fn.name}`
  if (costly.has(name) && args.length === 1 && body.file.context.needs(fn) === 'nothing')
    return calling(
      body.file.use('$delegated'),
      quoted(name),
      body.file.fnName(fn),
      emitExpr(args[0] as TExpr, body).doc,
    )
  const given = body.file.context.needs(fn) === 'nothing' ? [] : ['x']
  if (given.length > 0) body.passesContext = true
  return calling(body.file.fnName(fn), ...given, ...args.map(arg => emitExpr(arg, body).doc))
}

/** The functions of the library that a daemon may compute in another thread (`core/delegation.ts`). */
const costly: ReadonlySet<string> = new Set(['cluster/planner.planTransition', 'cluster/steps.runScheduler'])

/** A record, message or signal; a case with its `kind`. */
function emitRecord(
  shape: RecordShape | EnumShape,
  name: string | undefined,
  values: readonly TExpr[],
  body: Body,
): Code {
  const { file } = body
  const variant = variantOf(shape, name) as Variant
  const declared = variant.fields
  const kind = shape.kind === 'record' ? (shape.tag ? shape.name : undefined) : name
  const fields: Doc[] = declared.map((field, i) => member(field.name, emitExpr(values[i] as TExpr, body)))
  const names = declared.map(field => field.name)
  const make = file.maker(
    typeText(file, shape),
    file.context.nameOf(variant),
    kind === undefined ? names : ['kind', ...names],
  )
  return hugging(make, record(kind === undefined ? fields : [`kind: ${quoted(kind)}`, ...fields]))
}

/** `<A, B>`, in TypeScript. */
export function typeArgs(body: Body, ...types: readonly Type[]): Doc {
  return body.file.typed(`<${types.map(type => typeText(body.file, type)).join(', ')}>`)
}

/** A timer: a constant when it has no parameters, otherwise a record made here. */
export function emitTimer(timer: RecordShape, args: readonly TExpr[], body: Body): Doc {
  const name = body.file.own(`timer ${body.machine?.name} ${timer.name}`)
  return timer.fields.length === 0 ? name : calling(name, ...args.map(arg => emitExpr(arg, body).doc)).doc
}

function emitIs(expr: TExpr & { kind: 'is' }, body: Body, negated: boolean): Code {
  const { file } = body
  const subject = emitExpr(expr.subject, body)
  const text = textOf(subject)
  const tests = testsOf(expr.pattern, text ?? 'it')
  const [only] = tests
  if (only === undefined) return atom(String(!negated))
  const not = (code: Code): Code =>
    negated ? { doc: ['!', parenthesise(code, prec.unary)], precedence: prec.unary } : code
  if (tests.length > 1) {
    return not(
      text === undefined
        ? calling(file.use('given'), subject.doc, ['it => ', conjunction(tests).doc])
        : conjunction(tests),
    )
  }
  const test = negated ? opposite(only) : only
  if (text !== undefined) return { doc: test, precedence: prec.equal }
  return { doc: [parenthesise(subject, prec.call), test.slice('it'.length)], precedence: prec.equal }
}

/** `a === b` for `a !== b`, and the other way round. */
function opposite(test: string): string {
  return test.includes(' !== ') ? test.replace(' !== ', ' === ') : test.replace(' === ', ' !== ')
}

function conjunction(tests: readonly string[]): Code {
  return { doc: tests.join(' && '), precedence: tests.length === 1 ? prec.equal : prec.and }
}

/** Emits a `match` expression as a chain of ternaries. Pattern variables are replaced by their access paths. */
function emitMatch(expr: TExpr & { kind: 'match' }, body: Body): Code {
  const { file } = body
  const known = simpleSubject(expr.subject, body)
  const path = known ?? body.free('it')
  const flat = isFlat(expr.arms)
  const last = expr.arms.length - 1
  const chain = expr.arms.reduceRight<Code | undefined>((rest, arm, i) => {
    const bindings = bindingsOf(arm.pattern, path)
    for (const bind of bindings) body.accessPaths.set(bind.slot.slot, bind.path)
    const tests: Doc[] = testsOf(arm.pattern, path)
    if (arm.where) tests.push(parenthesise(emitExpr(arm.where, body), prec.equal))
    const value = bindings
      .filter(bind => bind.inner && inClosure(arm.value, bind.slot.slot))
      .reduceRight<() => Code>(
        (rest, bind) => () => bindToName(bind, body, rest),
        () => emitExpr(arm.value, body),
      )()
    if (tests.length === 0 || (flat && i === last)) return value
    const otherwise = rest ?? calling(file.use('unmatched'), position(expr))
    return ternary(join(' && ', tests), parenthesise(value, prec.ternary), parenthesise(otherwise, prec.ternary))
  }, undefined)
  const value = chain ?? calling(file.use('unmatched'), position(expr))
  if (known !== undefined) return value
  return calling(file.use('given'), emitExpr(expr.subject, body).doc, group([`${path} =>`, indent([line, value.doc])]))
}

/** Binds a pattern variable to a parameter, because TypeScript forgets the narrowing of an access path inside closures. */
function bindToName(bind: ReturnType<typeof bindingsOf>[number], body: Body, rest: () => Code): Code {
  const name = body.free(bind.slot.name)
  body.accessPaths.set(bind.slot.slot, name)
  return calling(body.file.use('given'), bind.path, group([`${name} =>`, indent([line, rest().doc])]))
}

const closures: ReadonlySet<TExpr['kind']> = new Set(['quantified', 'setOf', 'listOf', 'mapOf', 'match', 'is'])

function inClosure(expr: TExpr, slot: string): boolean {
  const uses = (part: TExpr) => [...parts(part)].some(one => one.kind === 'local' && one.slot === slot)
  return [...parts(expr)].some(part => closures.has(part.kind) && uses(part))
}

function emitAttempt({ args, onError }: TExpr & { kind: 'extern' }, body: Body): Code {
  const value = args[0] as TExpr
  const name = `${body.file.use('$attempt')}${body.file.context.types ? `<${typeText(body.file, value.type)}>` : ''}`
  const variant = onError ? [`{ variant: ${quoted(onError.variant)}, field: ${quoted(onError.field)} }`] : []
  return calling(name, ['() => ', emitExpr(value, body).doc], ...variant)
}
