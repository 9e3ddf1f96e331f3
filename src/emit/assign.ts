import { endOf } from '../lang/interpret/statements.ts'
import type { TExpr, TPathStep, TStmt } from '../lang/typed.ts'
import { calling, hugging, parenthesise, prec, textOf } from './code.ts'
import { emitExpr, member, position } from './expr.ts'
import type { Body } from './file.ts'
import { type Doc, record } from './layout.ts'
import { emitValue, rangeChecked, widened } from './stored-value.ts'

type Assign = TStmt & { kind: 'assign' }

/**
 * Emits `target := value`. An assignment to `target[key].field` builds a new value for the whole target. The order of evaluation is:
 * a routine on the right-hand side, the keys, the lookups along the path, the value.
 */
export function emitAssign(stmt: Assign, body: Body): Doc[] {
  const { target, path, site } = stmt
  const state = 'field' in target
  const targetText = state ? `${body.part('state')}.${target.field}` : body.local(target.slot)
  const before: Doc[] = []
  let value = emitValue(stmt.value, body)
  if (stmt.value.kind === 'routineCall' && path.length > 0) {
    const name = body.free('result')
    before.push([`const ${name} = `, value.doc])
    value = { doc: name, precedence: prec.atom }
  }
  const keys = path.map(step => (step.kind === 'key' ? keyOf(step.key, before, body) : undefined))
  if (!state) {
    const whole =
      path.length === 0
        ? widened(stmt.value, value, stmt.targetType, body)
        : replaceAtPath(targetText, path, keys, value.doc, stmt, body)
    return [...before, [`${targetText} = `, whole]]
  }
  const checked = rangeChecked(endOf(stmt), value.doc, stmt, body, stmt.value)
  const result = replaceAtPath(targetText, path, keys, checked, stmt, body)
  return [...before, [`${targetText} = `, site === undefined ? result : calling('x.wrote', String(site), result).doc]]
}

/** A key may be used twice, for the lookup and for the update, so a compound key is evaluated once into a constant. */
function keyOf(key: TExpr, before: Doc[], body: Body): Doc {
  const code = emitExpr(key, body)
  if (textOf(code) !== undefined) return code.doc
  const name = body.free('key')
  before.push([`const ${name} = `, code.doc])
  return name
}

function replaceAtPath(
  base: Doc,
  path: readonly TPathStep[],
  keys: readonly (Doc | undefined)[],
  value: Doc,
  stmt: Assign,
  body: Body,
): Doc {
  const [step] = path
  if (!step) return value
  const { file } = body
  const key = keys[0] ?? ''
  const at = position(stmt)
  const last = path.length === 1
  const child: Doc = last
    ? ''
    : step.kind === 'field'
      ? [parenthesise({ doc: base, precedence: prec.call }, prec.call), `.${step.name}`]
      : calling(file.use(step.of === 'map' ? 'valueAt' : 'itemAt'), base, key, at).doc
  const inner = last ? value : replaceAtPath(child, path.slice(1), keys.slice(1), value, stmt, body)
  if (step.kind === 'field')
    return hugging(file.use('alter'), base, record([member(step.name, { doc: inner, precedence: prec.arrow })])).doc
  return step.of === 'map'
    ? calling(file.use('put'), base, key, inner).doc
    : calling(file.use('replaceAt'), base, key, inner, at).doc
}
