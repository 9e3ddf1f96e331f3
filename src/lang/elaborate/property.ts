import { readsState } from '../reads-state.ts'
import type { Expr, PropertyDecl } from '../tree.ts'
import type { TExpr, TProperty } from '../typed.ts'
import { excerpt, report, type Scope } from './context.ts'
import { bindRanges, exprOf } from './expr.ts'
import { sourceOf } from './repeats.ts'
import { bool } from './types.ts'

/** A property of a model or of a monitor. */
export function propertyOf(scope: Scope, part: PropertyDecl): TProperty {
  const { ranges, scope: inner } = bindRanges(scope, part.each ?? [])
  const closed = (within: Scope, expr: Expr, what: string): TExpr => {
    const body = exprOf(within, expr, bool, what)
    return part.each ? { kind: 'quantified', quantifier: 'exists', ranges, body, type: bool, span: body.span } : body
  }
  for (const { source } of part.goal ? [] : ranges)
    if (readsState(source))
      report(
        scope,
        'MU074',
        source.span,
        `this changes during a run, so \`${part.temporal}\` cannot range over it`,
        `write \`leadsTo ${part.name.text} for …: true ~> …\``,
      )
  const goal = part.goal && closed({ ...inner, hints: outOfReach(scope, part) }, part.goal, 'the goal')
  const text = [part.condition, ...(part.goal ? [part.goal] : [])]
    .map(one => excerpt(scope.module, one.span))
    .join(' ~> ')
  return {
    severity: part.severity ?? 'error',
    temporal: part.temporal,
    name: part.name.text,
    doc: part.doc,
    span: part.span,
    file: scope.module.file,
    text: part.each ? `${forText(scope, part.each)}: ${text}` : text,
    source: sourceOf(scope, part),
    condition: closed(inner, part.condition, 'the property'),
    ...(goal && { goal }),
    ...(part.each && { each: ranges }),
  }
}

function forText({ module }: Scope, ranges: NonNullable<PropertyDecl['each']>): string {
  return `for ${ranges.map(one => excerpt(module, one.span)).join(', ')}`
}

/** In TLA+ `\A n \in S: P ~> Q` binds `n` on both sides; here a quantifier ends at the arrow. */
function outOfReach(scope: Scope, { name, condition }: PropertyDecl): Map<string, string> {
  const ranges = condition.kind === 'quantified' ? condition.ranges : []
  const hint = `a quantifier ends at \`~>\`; write \`leadsTo ${name.text} ${forText(scope, ranges)}: … ~> …\``
  return new Map(ranges.flatMap(range => range.names.map(one => [one.text, hint])))
}
