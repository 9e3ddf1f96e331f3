import { braces, brackets, commas, type Doc } from './format-doc.ts'
import type { Trivia } from './format-trivia.ts'
import { writeNumber, writeText } from './literals.ts'
import type { Fallback, Ident, Param, Pattern, TypeExpr } from './tree.ts'

export function identDoc(trivia: Trivia, name: Ident): Doc {
  return [
    trivia.before(name.span.start),
    name.text,
    name.serialised === undefined ? '' : ` as ${writeText(name.serialised)}`,
  ]
}
export function namesDoc(trivia: Trivia, names: readonly Ident[]): Doc {
  return commas(names.map(name => identDoc(trivia, name)))
}

export function patternDoc(trivia: Trivia, pattern: Pattern): Doc {
  switch (pattern.kind) {
    case 'casePattern': {
      const name = identDoc(trivia, pattern.name)
      if (pattern.fields.length === 0) return name
      return [name, '(', commas(pattern.fields.map(field => patternDoc(trivia, field))), ')']
    }
    case 'bindPattern':
      return identDoc(trivia, pattern.name)
    case 'numberPattern':
      return [trivia.before(pattern.span.start), writeNumber(pattern.value)]
    case 'textPattern':
      return [trivia.before(pattern.span.start), writeText(pattern.value)]
    case 'boolPattern':
      return [trivia.before(pattern.span.start), String(pattern.value)]
  }
}

export function typeDoc(trivia: Trivia, type: TypeExpr): Doc {
  switch (type.kind) {
    case 'named':
      return identDoc(trivia, type.name)
    case 'applied': {
      const name = identDoc(trivia, type.name)
      return [name, '<', commas(type.args.map(arg => typeDoc(trivia, arg))), '>']
    }
    case 'optional':
      // `??` would be read as the operator.
      return [typeDoc(trivia, type.of), type.of.kind === 'optional' ? ' ?' : '?']
    case 'range':
      return [trivia.before(type.span.start), `${writeNumber(type.min)}..${writeNumber(type.max)}`]
    case 'fields':
      return braces(
        type.fields.map(field => paramDoc(trivia, field)),
        trivia.before(type.span.end),
      )
  }
}

function paramDoc(trivia: Trivia, param: Param): Doc {
  const name = identDoc(trivia, param.name)
  return [name, ': ', typeDoc(trivia, param.type), param.fallback ? [' = ', fallbackDoc(trivia, param.fallback)] : '']
}

function fallbackDoc(trivia: Trivia, fallback: Fallback): Doc {
  return fallback.kind === 'empty' ? [trivia.before(fallback.span.start), fallback.text] : patternDoc(trivia, fallback)
}

export function paramsDoc(trivia: Trivia, params: readonly Param[], mode = ''): Doc {
  return brackets(
    '(',
    params.map((param, i) => [i === 0 ? mode : '', paramDoc(trivia, param)]),
    ')',
  )
}
