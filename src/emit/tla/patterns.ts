import { isPlain } from '../../core/shape.ts'
import type { TPattern } from '../../lang/typed.ts'
import { at, atom, type Code, dot, emptyTuple, infix, prec, quoted } from './code.ts'
import type { Scope } from './scope.ts'
import { scalar } from './values.ts'

/** A value matches if all conditions hold. The scope maps each variable of the pattern to its access path in the value. */
interface Matched {
  readonly conditions: readonly Code[]
  readonly scope: Scope
}

export function match(pattern: TPattern, value: Code, scope: Scope): Matched {
  switch (pattern.kind) {
    case 'any':
      return { conditions: [], scope }
    case 'bind':
      return { conditions: [], scope: scope.substitute(pattern.slot.slot, value) }
    case 'value':
      return { conditions: [equal(value, pattern.value === null ? emptyTuple : scalar(pattern.value))], scope }
    case 'some': {
      const inner = match(pattern.of, at(value, atom('1')), scope)
      return { conditions: [infix(value, '#', emptyTuple, prec.compare), ...inner.conditions], scope: inner.scope }
    }
    case 'case': {
      const name = atom(quoted(pattern.name))
      if (isPlain(pattern.shape)) return { conditions: [equal(value, name)], scope }
      const declared = pattern.shape.cases.find(one => one.name === pattern.name)?.fields ?? []
      const first: Matched = { conditions: [equal(dot(value, 'kind'), name)], scope }
      return pattern.fields.reduce((matched, field, i) => {
        const path = dot(value, scope.module.field(pattern.name, declared[i]?.name ?? ''))
        const inner = match(field, path, matched.scope)
        return { conditions: [...matched.conditions, ...inner.conditions], scope: inner.scope }
      }, first)
    }
  }
}

function equal(a: Code, b: Code): Code {
  return infix(a, '=', b, prec.compare)
}
