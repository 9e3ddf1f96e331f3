import type { TExpr, TProperty } from '../../lang/typed.ts'

/** A condition that has to hold in some state for its property to be tested. */
export interface Antecedent {
  /** The property, as `always name`. */
  readonly of: string
  readonly text: string
  /** A conjunct may be false everywhere because the invariant is true, so its absence is only a note. */
  readonly optional: boolean
}

type Found = { readonly condition: TExpr; readonly part: TExpr; readonly optional: boolean }

/** Extracts A of `A implies B`, P of `P ~> Q`, and both A and B of `no x: A and B`. Enclosing quantifiers become `exists`. */
export function antecedentsOf(property: TProperty): (Antecedent & { readonly condition: TExpr })[] {
  const { temporal, name, condition, source, span } = property
  const found =
    temporal === 'leadsTo'
      ? [{ condition, part: condition, optional: false }]
      : temporal === 'always'
        ? within(condition)
        : []
  return found.map(({ part, ...one }) => {
    const written = source?.slice(part.span.start - span.start, part.span.end - span.start) ?? ''
    return { ...one, of: `${temporal} ${name}`, text: written.replace(/(\s|\/\/.*)+/g, ' ') }
  })
}

function within(expr: TExpr): Found[] {
  if (expr.kind === 'binary' && expr.op === 'implies')
    return [{ condition: expr.left, part: expr.left, optional: false }]
  if (expr.kind !== 'quantified' || expr.quantifier === 'exists') return []
  const parts =
    expr.quantifier === 'forall'
      ? within(expr.body)
      : conjuncts(expr.body).map(part => ({ condition: part, part, optional: true }))
  if (expr.quantifier === 'no' && parts.length < 2) return []
  return parts.map(one => ({ ...one, condition: { ...expr, quantifier: 'exists', body: one.condition } }))
}

function conjuncts(expr: TExpr): TExpr[] {
  return expr.kind === 'binary' && expr.op === 'and' ? [...conjuncts(expr.left), ...conjuncts(expr.right)] : [expr]
}
