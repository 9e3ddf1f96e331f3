/*
 * Formats the declarations of a .mu file as layout documents (`Doc`). Printing a node consumes the comments before it from `trivia`,
 * so nodes must be printed in source order. The function `stack` prints one element on each line; it is unrelated to machine stacks.
 */

import { brackets, type Doc, filled, group, indent, line, listOf, newline, stop } from './format-doc.ts'
import { bodyDoc, exprDoc, hanging } from './format-expr.ts'
import { changeDoc, modelPartDoc, propertyDoc, scenarioDoc } from './format-model.ts'
import { identDoc, namesDoc, paramsDoc, typeDoc } from './format-names.ts'
import { blockDoc, elseDoc } from './format-stmt.ts'
import { stack, type Trivia } from './format-trivia.ts'
import { writeText } from './literals.ts'
import type {
  Bind,
  Block,
  CaseDecl,
  Cases,
  FieldDecl,
  FnDecl,
  Ident,
  Item,
  MachinePart,
  OnDecl,
  RoutineDecl,
  Use,
} from './tree.ts'

export function useDoc(trivia: Trivia, use: Use): Doc {
  const module = identDoc(trivia, use.module)
  if (use.names.length === 0) return ['use ', module]
  return [use.exported ? 'export use ' : 'use ', module, ': ', filled(use.names.map(name => identDoc(trivia, name)))]
}

/** Formats a top-level declaration. The caller prints its doc comment. */
export function itemDoc(trivia: Trivia, item: Item): Doc {
  switch (item.kind) {
    case 'type': {
      const name = identDoc(trivia, item.name)
      return [
        item.ordered ? 'ordered type ' : 'type ',
        name,
        ' =',
        item.body.kind === 'cases' ? casesDoc(trivia, item.body) : [' ', typeDoc(trivia, item.body)],
      ]
    }
    case 'epoch': {
      const name = identDoc(trivia, item.name)
      return ['epoch ', name, item.per ? [' per ', identDoc(trivia, item.per)] : '']
    }
    case 'opaque':
      return ['opaque ', identDoc(trivia, item.name)]
    case 'signal':
    case 'message': {
      const name = identDoc(trivia, item.name)
      return [`${item.kind} `, name, item.params.length > 0 ? paramsDoc(trivia, item.params) : '']
    }
    case 'const': {
      const name = identDoc(trivia, item.name)
      const type = typeDoc(trivia, item.type)
      return ['const ', name, ': ', type, ' =', hanging(trivia, item.value)]
    }
    case 'fn':
      return fnDoc(trivia, item)
    case 'machine':
    case 'monitor':
    case 'part': {
      const name: Doc = item.kind === 'part' ? ['of ', identDoc(trivia, item.machine)] : identDoc(trivia, item.name)
      const parts = stack(trivia, item.parts, { print: part => partDoc(trivia, part), end: item.span.end })
      return [`${item.kind} `, name, ' ', closed(item.parts.length, parts)]
    }
    case 'stack': {
      const name = identDoc(trivia, item.name)
      return ['stack ', name, ' = ', filled(item.machines.map(machine => identDoc(trivia, machine)))]
    }
    case 'model': {
      const name = identDoc(trivia, item.name)
      const base: Doc = item.base ? [' of ', identDoc(trivia, item.base)] : ''
      const parts = stack(trivia, item.parts, {
        print: part => (part.kind === 'property' ? propertyDoc(trivia, part) : modelPartDoc(trivia, part)),
        end: item.span.end,
      })
      return [item.isBase ? 'base model ' : 'model ', name, base, ' ', closed(item.parts.length, parts)]
    }
    case 'mutant': {
      const name = identDoc(trivia, item.name)
      const machine = identDoc(trivia, item.machine)
      const models = namesDoc(trivia, item.models)
      const changes = stack(trivia, item.changes, {
        print: changeDoc,
        end: item.caught[0]?.span.start ?? item.span.end,
      })
      const caught: Doc = ['caught by ', namesDoc(trivia, item.caught), trivia.before(item.span.end)]
      return ['mutant ', name, ' of ', machine, ' on ', models, ' {', indent(changes, newline, caught), newline, '}']
    }
    case 'scenario':
      return scenarioDoc(trivia, item)
  }
}

/** Puts braces around the `count` elements that `stack` has printed. Gives `{}` if there is neither an element nor a comment. */
export function closed(count: number, inner: Doc): Doc {
  const empty = count === 0 && Array.isArray(inner) && inner.every(one => one === '')
  return empty ? '{}' : ['{', indent(inner), newline, '}']
}

/** Formats the cases of an enum as `A | B(x: int)`. If that is too long, each case gets its own line, which starts with a bar. */
function casesDoc(trivia: Trivia, { cases }: Cases): Doc {
  // The comments on a case precede its bar.
  const docs = cases.map(one => ({ before: trivia.before(one.name.span.start), text: caseDoc(trivia, one) }))
  // A single case without fields would be read as an alias if it had no bar.
  const first: Doc =
    cases.length === 1 && cases[0]?.fields.length === 0 ? '| ' : { kind: 'either', flat: '', broken: '| ' }
  return group(indent(...docs.flatMap(({ before, text }, i) => [line, before, i === 0 ? first : '| ', text])))
}

function caseDoc(trivia: Trivia, { name, fields }: CaseDecl): Doc {
  const label = identDoc(trivia, name)
  if (fields.length === 0) return label
  const docs = fields.map(field => {
    const word = field.name ? [identDoc(trivia, field.name), ': '] : ''
    return [word, typeDoc(trivia, field.type)]
  })
  return [label, brackets('(', docs, ')')]
}

function fnDoc(trivia: Trivia, fn: FnDecl): Doc {
  const name = identDoc(trivia, fn.name)
  if (fn.inout)
    return ['fn ', name, paramsDoc(trivia, fn.params, 'inout '), ' ', stop, blockDoc(trivia, fn.body as Block)]
  const params = paramsDoc(trivia, fn.params)
  const result = typeDoc(trivia, fn.result)
  if (fn.body.kind === 'extern') return ['extern fn ', name, params, ': ', result]
  const body: Doc = fn.body.kind === 'block' ? [' ', stop, blockDoc(trivia, fn.body)] : [' =', bodyDoc(trivia, fn.body)]
  return ['fn ', name, params, ': ', result, body]
}

function routineDoc(trivia: Trivia, routine: RoutineDecl): Doc {
  const name = identDoc(trivia, routine.name)
  const params = paramsDoc(trivia, routine.params)
  const result: Doc = routine.result ? [': ', typeDoc(trivia, routine.result)] : ''
  return ['routine ', name, params, result, ' ', stop, blockDoc(trivia, routine.body)]
}

function partDoc(trivia: Trivia, part: MachinePart): Doc {
  switch (part.kind) {
    case 'config':
    case 'durable':
      return [`${part.kind} `, fieldsDoc(trivia, part.fields, part.span.end)]
    case 'include':
      return ['include ', identDoc(trivia, part.module)]
    case 'phases':
      return ['phases ', listOf(part.names.map(name => identDoc(trivia, name)))]
    case 'state': {
      const phases = inPhases(trivia, part.phases)
      return ['state', phases, ' ', fieldsDoc(trivia, part.fields, part.span.end)]
    }
    case 'timer': {
      const name = identDoc(trivia, part.name)
      const params: Doc = part.params.length > 0 ? paramsDoc(trivia, part.params) : ''
      const least = exprDoc(trivia, part.least)
      return ['timer ', name, params, ' = ', least, part.most ? [' .. ', exprDoc(trivia, part.most)] : '']
    }
    case 'require':
      return elseDoc('require ', exprDoc(trivia, part.condition), part.reason)
    case 'ignores': {
      const inputs = listOf(part.inputs.map(input => identDoc(trivia, input)))
      const phases = inPhases(trivia, part.phases)
      const reason: Doc = part.reason === undefined ? '' : indent(line, 'because ', writeText(part.reason))
      return group(['ignore ', inputs, phases, reason])
    }
    case 'fn':
      return fnDoc(trivia, part)
    case 'routine':
      return routineDoc(trivia, part)
    case 'on':
      return onDoc(trivia, part)
    case 'property':
      return propertyDoc(trivia, part)
  }
}

function inPhases(trivia: Trivia, phases: readonly Ident[]): Doc {
  return phases.length === 0 ? '' : [' in ', namesDoc(trivia, phases)]
}

function fieldsDoc(trivia: Trivia, fields: readonly FieldDecl[], end: number): Doc {
  const print = (field: FieldDecl): Doc => {
    const name = identDoc(trivia, field.name)
    const type = typeDoc(trivia, field.type)
    const initial: Doc = field.initial ? [' =', hanging(trivia, field.initial)] : ''
    return [name, ': ', type, initial, field.deployed ? [' deployed', hanging(trivia, field.deployed)] : '']
  }
  return closed(fields.length, stack(trivia, fields, { print, end }))
}

function onDoc(trivia: Trivia, on: OnDecl): Doc {
  const docs: Doc[] = ['on ', identDoc(trivia, on.input)]
  if (on.binds.length > 0)
    docs.push(
      brackets(
        '(',
        on.binds.map(bind => bindDoc(trivia, bind)),
        ')',
      ),
    )
  if (on.whole) docs.push(' as ', identDoc(trivia, on.whole))
  if (on.from) docs.push(' from ', identDoc(trivia, on.from))
  if (on.at) docs.push(' at ', identDoc(trivia, on.at))
  docs.push(inPhases(trivia, on.phases), on.awaited ? [' await ', exprDoc(trivia, on.awaited)] : '', ' ')
  return [docs, stop, blockDoc(trivia, on.body)]
}

function bindDoc(trivia: Trivia, { field, name }: Bind): Doc {
  const label = identDoc(trivia, field)
  return field.text === name.text ? label : [label, ': ', identDoc(trivia, name)]
}
