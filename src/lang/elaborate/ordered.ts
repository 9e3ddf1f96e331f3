import type { EnumShape } from '../../core/shape.ts'
import type { TypeDecl } from '../tree.ts'
import type { TExpr, Type } from '../typed.ts'
import { bind, report, type Scope } from './context.ts'
import { int, listOf, show } from './types.ts'

// The variants of an `ordered type` compare by their position in the declaration. Comparisons are rewritten to those of
// integers, so the reductions (`forms.ts`), the interpreter and the generators meet no new form of expression.

const ordered = new WeakSet<Type>()

export function declareOrdered(where: Pick<Scope, 'program' | 'module'>, { body, name }: TypeDecl, shape: Type): void {
  const withFields = body.kind === 'cases' ? body.cases.find(one => one.fields.length > 0) : body
  if (withFields)
    report(
      where,
      'MU024',
      withFields.span,
      `the ordered type \`${name.source ?? name.text}\` must consist of variants without fields`,
    )
  else ordered.add(shape)
}

export function hasOrderedVariants(type: Type): type is EnumShape {
  return ordered.has(type)
}

/** The position of an ordered variant. Any other expression is returned as it is. */
export function ranked(subject: TExpr): TExpr {
  const { type, span } = subject
  if (!hasOrderedVariants(type)) return subject
  const literal = (value: number): TExpr => ({ kind: 'literal', value, type: int, span })
  if (subject.kind === 'case') return literal(type.cases.findIndex(one => one.name === subject.name))
  const arms = type.cases.map(({ name }, i) => ({
    pattern: { kind: 'value', value: name } as const,
    value: literal(i),
  }))
  return { kind: 'match', subject, arms, type: int, span }
}

/** The positions of the items of a set or list of ordered variants. */
export function ranksOf(scope: Scope, source: TExpr, type: EnumShape): TExpr {
  const { span } = source
  const { local } = bind(scope, { text: 'variant', span }, type)
  const item = ranked({ kind: 'local', slot: local.slot, type, span })
  return { kind: 'listOf', item, gen: { slots: [local], source, by: [] }, type: listOf(int), span }
}

/** The variant at a position. */
export function variantAt(key: TExpr, shape: EnumShape): TExpr {
  const { span } = key
  const items = shape.cases.map(({ name }): TExpr => ({ kind: 'case', shape, name, fields: [], type: shape, span }))
  return { kind: 'index', base: { kind: 'list', items, type: listOf(shape), span }, key, type: shape, span }
}

/** A key after `by`. Within a compound key, ordered variants would sort by name, so that is refused. */
export function sortKey(scope: Scope, key: TExpr): TExpr {
  const inner = new Set<Type>([key.type])
  for (const type of inner) {
    if (type !== key.type && hasOrderedVariants(type))
      report(
        scope,
        'MU031',
        key.span,
        `within ${show(key.type)}, ${show(type)} would sort by name`,
        'make it a key of its own',
      )
    if ('of' in type) inner.add(type.of)
    if ('key' in type) inner.add(type.key)
    const fields =
      type.kind === 'record' ? type.fields : type.kind === 'enum' ? type.cases.flatMap(one => one.fields) : []
    for (const field of fields) inner.add(field.shape)
  }
  return ranked(key)
}
