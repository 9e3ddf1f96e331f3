import type { ModelDecl, ModelPart } from '../tree.ts'
import type { TExpr, TModel, TModelProperty } from '../typed.ts'
import { excerpt, type ModelScope, type Module, nameHint, report, type Scope } from './context.ts'
import { exprOf, infer } from './expr.ts'
import { unknown } from './types.ts'
import { scopeOf } from './world.ts'

type Refines = Extract<ModelPart, { kind: 'refines' }>
type Behaviour = { readonly model: TModel; readonly names: ModelScope }
type BehaviourOf = (module: Module, decl: ModelDecl) => Behaviour

/** `refines name: Abstract { here as there }`, as a property whose condition lists the mapped expressions. */
export function refinementOf(scope: Scope, part: Refines, behaviourOf: BehaviourOf): TModelProperty {
  const { program, module } = scope
  const { model, names } = abstractModel(scope, part, behaviourOf) ?? {}
  const there = names && scopeOf(program, module, names)
  const abstract = there ? part.mapping.map(one => infer(there, one.abstract)) : []
  const concrete = part.mapping.map((one, i) =>
    exprOf(scope, one.concrete, abstract[i]?.type ?? unknown, 'the left side of `as`'),
  )
  const side = (which: 'concrete' | 'abstract', items: readonly TExpr[]): TModelProperty => ({
    temporal: 'refines',
    severity: 'error',
    name: part.name.text,
    doc: part.doc,
    span: part.span,
    file: module.file,
    text: textOf(module, part),
    condition: { kind: 'list', items, type: unknown, span: part.span },
    mapped: part.mapping.map(one => excerpt(module, one[which].span)),
  })
  return {
    ...side('concrete', concrete),
    ...(model && { abstract: { ...model, properties: [side('abstract', abstract)] } }),
  }
}

function textOf(module: Module, { model, mapping }: Refines): string {
  return `${model.text} { ${mapping.map(one => excerpt(module, one.span)).join(', ')} }`
}

function abstractModel(
  scope: Scope,
  { model: { text, span } }: Refines,
  behaviourOf: BehaviourOf,
): Behaviour | undefined {
  const { module } = scope
  const symbol = module.visible.get(text)
  if (symbol) module.used.add(text)
  if (symbol?.kind !== 'model') {
    report(scope, 'MU022', span, `there is no model \`${text}\` here`, nameHint(scope, text, module.visible.keys()))
    return undefined
  }
  const found = behaviourOf(symbol.module, symbol.decl)
  if (found.model.world.running)
    report(scope, 'MU055', span, `\`${text}\` has \`clocks running\`, so it can only be simulated, not refined`)
  return found
}
