import { readsState } from '../reads-state.ts'
import type { Expr, PropertyDecl } from '../tree.ts'
import type { TExpr, TProperty } from '../typed.ts'
import { excerpt, report, type Scope } from './context.ts'
import { bindRanges, exprOf } from './expr.ts'
import { refuseFindingName } from './hidden-names.ts'
import { qualifyFields } from './monitor-reads.ts'
import { sourceOf } from './repeats.ts'
import { bool, duration } from './types.ts'

export function propertyOf(scope: Scope, part: PropertyDecl): TProperty {
  refuseFindingName(scope, part.name)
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
  const goal = part.goal && closed({ ...inner, hints: quantifierHints(scope, part) }, part.goal, 'the goal')
  const deadline = part.deadline && exprOf(inner, part.deadline, duration, 'the deadline')
  const quoted = (word: string, expr: Expr | undefined): string => (expr ? word + excerpt(scope.module, expr.span) : '')
  const text = quoted('', part.condition) + quoted(' ~> ', part.goal) + quoted(' within ', part.deadline)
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
    ...(deadline && { deadline }),
    ...(part.each && { each: ranges }),
  }
}

function forText({ module }: Scope, ranges: NonNullable<PropertyDecl['each']>): string {
  return `for ${ranges.map(one => excerpt(module, one.span)).join(', ')}`
}

/** In TLA+ `\A n \in S: P ~> Q` binds `n` on both sides; here a quantifier ends at the arrow. */
function quantifierHints(scope: Scope, { name, condition }: PropertyDecl): Map<string, string> {
  const ranges = condition.kind === 'quantified' ? condition.ranges : []
  const hint = `a quantifier ends at \`~>\`; write \`leadsTo ${name.text} ${forText(scope, ranges)}: … ~> …\``
  return new Map(ranges.flatMap(range => range.names.map(one => [one.text, hint])))
}

/** Elaborates a property that a machine or monitor declares, in a scope without nodes. */
export function propertyStub(scope: Scope, part: PropertyDecl, monitor: string): TProperty {
  const inner: Scope = {
    ...scope,
    model: {
      groups: new Map(),
      common: [],
      idsOf: () => undefined,
      machinesOfNode: () => undefined,
      machine: () => undefined,
      monitors: new Map(),
    },
  }
  const { condition, goal, deadline, each, ...rest } = propertyOf(inner, part)
  return {
    ...rest,
    monitor,
    // Checkpoints identify a property by its text.
    ...(!each && !deadline && { text: excerpt(scope.module, part.condition.span) }),
    condition: qualifyFields(condition, monitor),
    ...(goal && { goal: qualifyFields(goal, monitor) }),
    ...(deadline && { deadline: qualifyFields(deadline, monitor) }),
    ...(each && { each: each.map(range => ({ ...range, source: qualifyFields(range.source, monitor) })) }),
  }
}
