/* No built-in name may hide a declaration. Where a name could mean either, it is refused. */

import { sourceNameOf } from '../../core/source-names.ts'
import type { Expr, Ident } from '../tree.ts'
import type { TFn, Type } from '../typed.ts'
import { report, type Scope } from './context.ts'
import { isNamed } from './source-names.ts'

type Where = Pick<Scope, 'program' | 'module'>

/** `declaration` names the other meaning, as in "a constant". */
export function refuseHiding(
  where: Where,
  { text, span }: Pick<Ident, 'text' | 'span'>,
  declaration: string,
  hint: string = 'rename the declaration',
): void {
  report(where, 'MU025', span, `\`${text}\` is built in, and is also ${declaration}`, hint)
}

/** Checks `id`, `up` or `paused` of a node with these machines. A node of `nodes` or `alive` may have those of any group. */
export function refuseHiddenMember(scope: Scope, machines: readonly string[], name: Ident): void {
  const { model, program } = scope
  const possible = machines === model?.common ? [...model.groups.values()].flat() : machines
  const owner = possible.find(one => {
    const { state = [], fns = [] } = model?.machine(one) ?? program.machines.get(one) ?? {}
    return [...state, ...fns.filter(fn => fn.params.length === 0)].some(part => sourceNameOf(part) === name.text)
  })
  if (owner === undefined) return
  const hint = `write \`.${owner}.${name.text}\` for that. To use the built-in, rename it: \`other as "${name.text}"\` keeps stored data`
  refuseHiding(scope, name, `declared in ${owner}`, hint)
}

/** Checks `self` or `phase` in a machine, or `nodes`, `alive` or `healed` in a model. */
export function refuseHiddenConstant(scope: Scope, name: Ident): void {
  if (scope.module.consts.has(name.text)) refuseHiding(scope, name, 'a constant')
}

/** Checks `config.setting`. */
export function refuseHiddenRecord(scope: Scope, name: Ident, setting: Ident): void {
  const type = scope.module.consts.get(name.text)?.type
  if (type?.kind === 'record' && type.fields.some(one => isNamed(one, setting.text)))
    refuseHiding(scope, name, 'a constant')
}

/** Checks a built-in function that is applied to a comprehension. */
export function refuseHiddenAggregate(scope: Scope, name: Ident): void {
  if (fnNamed(scope, name.text)?.params[0]?.type.kind === 'list') refuseHiding(scope, name, 'a function')
}

/** Checks `armed` or `left`, whose argument names a timer. */
export function refuseHiddenCall(scope: Scope, name: Ident, timer: Extract<Expr, { kind: 'name' | 'call' }>): void {
  const { text } = timer.name
  const isValue = timer.kind === 'call' ? fnNamed(scope, text) : scope.locals.has(text) || scope.module.consts.has(text)
  if (isValue && fnNamed(scope, name.text)) refuseHiding(scope, name, 'a function')
}

/** Checks `None` or `Some`, unless the expected type shows that an option is meant. */
export function refuseHiddenVariant(scope: Scope, name: Ident, wanted: Type | undefined): void {
  const declared = [...scope.module.visible.values()].flatMap(one => (one.kind === 'type' ? one.shape : []))
  const isDeclared = (wanted ? [wanted.kind === 'option' ? wanted.of : wanted] : declared).some(
    one =>
      (one.kind === 'enum' && one.cases.some(variant => isNamed(variant, name.text))) ||
      (one.kind === 'record' && isNamed(one, name.text)),
  )
  if (isDeclared) refuseHiding(scope, name, 'a variant or record')
}

/** A property with the name of one of the checker's own findings would be confused with it, as by `expect violated`. */
export function refuseFindingName(where: Where, { text, span }: Ident): void {
  if (text === 'breach' || text === 'unhandled')
    report(where, 'MU021', span, `\`${text}\` is reserved: the checker has a finding of that name`)
}

function fnNamed({ machine, module }: Scope, name: string): TFn | undefined {
  return (machine?.fns.get(name) ?? module.fns.get(name))?.fn
}
