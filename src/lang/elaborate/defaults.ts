import type { Expr, Pattern } from '../tree.ts'
import { fresh, type Module, type Program, report } from './context.ts'
import { exprOf } from './expr.ts'

/** The defaults of the fields of a module's records, messages and signals. They are literals, so they mean the same in every module that leaves the field out. */
export function fieldDefaults(program: Program, module: Module): void {
  const scope = fresh({ program, module })
  for (const item of module.tree.items) {
    if (item.kind !== 'type' && item.kind !== 'message' && item.kind !== 'signal') continue
    const declared = item.kind !== 'type' ? item.params : item.body.kind === 'fields' ? item.body.fields : []
    const symbol = module.own.get(item.name.text)
    if (symbol?.kind !== 'type' || symbol.shape.kind !== 'record') continue
    for (const { name, fallback } of declared) {
      const field = symbol.shape.fields.find(one => one.name === name.text)
      if (!fallback || !field) continue
      const literal = literalOf(fallback)
      if (literal) program.defaults.set(field, exprOf(scope, literal, field.shape, `\`${name.text}\``))
      else report(scope, 'MU037', fallback.span, 'a default must be a number, a text, `true`, `false` or `None`')
    }
  }
}

function literalOf(pattern: Pattern): Expr | undefined {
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
    case 'bindPattern':
      return undefined
  }
}
