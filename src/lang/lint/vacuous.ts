import type { Diagnostic } from '../../core/diagnostic.ts'
import { assertsOf } from '../asserts.ts'
import { within } from '../interpret/walk.ts'
import { didYouMean } from '../near.ts'
import { isStateful, reached } from '../reads-state.ts'
import type { TExpr, TMachine, TModel, TMutant, TProperty } from '../typed.ts'
import type { Analysed } from './unreachable.ts'
import { quoted, warning } from './warning.ts'

/** Warns about properties that are vacuous in every model that has them. */
export function vacuousProperties(
  models: readonly Analysed[],
  baseOf: (model: TModel) => TModel | undefined,
): Diagnostic[] {
  const found = new Map<string, Diagnostic | undefined>()
  for (const analysed of models)
    for (const property of analysed.model.properties) {
      const place = `${property.file} ${property.span.start}`
      if (found.has(place) && !found.get(place)) continue
      const why = !isSwitchedOff(property, analysed.model, baseOf) && vacuityReason(property, analysed)
      found.set(place, why ? warning('MU082', property, `\`${property.name}\` is vacuous: ${why}`) : undefined)
    }
  return [...found.values()].filter(one => one !== undefined)
}

/** Whether a literal, as in `always name: true`, overrides a property of a base model. */
function isSwitchedOff(property: TProperty, model: TModel, baseOf: (model: TModel) => TModel | undefined): boolean {
  const base = property.condition.kind === 'literal' && baseOf(model)
  if (!base) return false
  return (
    base.properties.some(one => one.name === property.name && one.span !== property.span) ||
    isSwitchedOff(property, base, baseOf)
  )
}

function vacuityReason({ condition, goal }: TProperty, { model, activity }: Analysed): string | undefined {
  for (const { source } of condition.kind === 'quantified' ? condition.ranges : [])
    if (source.kind === 'group' && model.groups.some(one => one.name === source.group && one.count === 0))
      return `\`${source.group}\` has no nodes`
  if ([...within(goal ?? condition)].some(comparesWithItself)) return 'it compares a value with itself'
  const constant = new Set<string>()
  let configured = false
  for (const side of goal ? [condition, goal] : [condition])
    for (const read of reached(side)) {
      configured ||= ['viewConfig', 'config', 'const'].includes(read.kind)
      if (!isStateful(read)) continue
      if (read.kind !== 'viewField' && read.kind !== 'monitorField') return undefined
      if (activity.writes(read.kind === 'viewField' ? read.machine : read.monitor, read.name)) return undefined
      constant.add(read.name)
    }
  if (constant.size > 0) return `no reachable handler changes ${quoted(constant)}`
  // A property may legitimately check the configuration alone.
  return configured ? undefined : 'it reads no state'
}

/** `a.term == a.term`, where `b.term` was meant. */
function comparesWithItself(expr: TExpr): boolean {
  if (expr.kind !== 'binary' || !['eq', 'ne', 'lt', 'le', 'gt', 'ge'].includes(expr.op)) return false
  const left = pathOf(expr.left)
  return left !== undefined && left === pathOf(expr.right)
}

function pathOf(expr: TExpr): string | undefined {
  if (expr.kind === 'local') return expr.slot
  if (expr.kind !== 'viewField' && expr.kind !== 'viewId' && expr.kind !== 'get') return undefined
  const base = pathOf(expr.base)
  return base && [base, expr.kind, 'machine' in expr && expr.machine, 'name' in expr && expr.name].join()
}

export function uncheckedProperties({ kind, properties }: TMachine): Diagnostic[] {
  return (kind === 'machine' ? properties : []).map(one =>
    warning(
      'MU082',
      one,
      `\`${one.name}\` is never checked: it is declared in a machine`,
      'move it to a model, as `forall n in nodes: …`',
    ),
  )
}

export function lintMutant({ decl, models, file }: TMutant): Diagnostic[] {
  const known = [
    'breach',
    'unhandled',
    ...(models.some(one => one.deadlock) ? ['deadlock'] : []),
    ...models.flatMap(one => one.properties.map(({ name }) => name)),
  ]
  if (decl.caught.every(({ text }) => known.includes(text))) return []
  known.push(...assertsOf(models.flatMap(one => one.monitors)))
  return decl.caught
    .filter(({ text }) => !known.includes(text))
    .map(({ text, span }) =>
      warning('MU082', { file, span }, `its models have no property \`${text}\``, didYouMean(text, known)),
    )
}
