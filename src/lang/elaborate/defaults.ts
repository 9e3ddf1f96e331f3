import { withDefault } from '../defaults.ts'
import type { Expr, Fallback, Param } from '../tree.ts'
import type { TExpr, Type } from '../typed.ts'
import { fresh, type Module, type Program, report, type Scope } from './context.ts'
import { exprOf } from './expr.ts'

/** The defaults of the fields of a module's records, messages and signals. They are literals, so they mean the same in every module that leaves the field out. */
export function fieldDefaults(program: Program, module: Module): void {
  const scope = fresh({ program, module })
  for (const item of module.tree.items) {
    if (item.kind !== 'type' && item.kind !== 'message' && item.kind !== 'signal') continue
    const declared = item.kind !== 'type' ? item.params : item.body.kind === 'fields' ? item.body.fields : []
    const symbol = module.own.get(item.name.text)
    if (symbol?.kind !== 'type' || symbol.shape.kind !== 'record') continue
    for (const param of declared) {
      const field = symbol.shape.fields.find(one => one.name === param.name.text)
      if (field) withDefault(field, defaultFor(scope, param, field.shape))
    }
  }
}

/** The checked default of a field or parameter, if it declares one. */
export function defaultFor(scope: Scope, { name, fallback }: Param, type: Type): TExpr | undefined {
  if (!fallback) return undefined
  const literal = literalOf(fallback)
  if (literal) return exprOf(scope, literal, type, `\`${name.text}\``)
  report(scope, 'MU037', fallback.span, 'a default must be a number, a text, `true`, `false`, `None`, `{}` or `[]`')
  return undefined
}

function literalOf(pattern: Fallback): Expr | undefined {
  switch (pattern.kind) {
    case 'numberPattern':
      return { ...pattern, kind: 'number' }
    case 'textPattern':
      return { ...pattern, kind: 'text' }
    case 'boolPattern':
      return { ...pattern, kind: 'bool' }
    case 'casePattern':
      return pattern.name.text === 'None' && pattern.fields.length === 0
        ? { kind: 'upper', name: pattern.name, span: pattern.span }
        : undefined
    case 'empty':
      return pattern.text === '{}'
        ? { kind: 'empty', span: pattern.span }
        : { kind: 'list', items: [], span: pattern.span }
    case 'bindPattern':
      return undefined
  }
}
