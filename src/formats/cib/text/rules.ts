import { type Attributes, type DraftElement, element } from './elements.ts'
import type { Words } from './words.ts'

const maxDepth = 16

/** Parses a rule of crmsh or pcs. `and` and `or` have equal precedence and associate to the left, as in pcs. */
export function readRule(words: Words, attributes: Attributes, depth = 0): DraftElement {
  const at = words.position
  let parts = [term(words, depth)]
  let operator: string | undefined
  let nested = depth
  while (words.sees(/^(?:and|or)$/i)) {
    const next = words.take(/./)?.toLowerCase()
    if (operator !== undefined && next !== operator) {
      parts = [element('rule', at, { 'boolean-op': operator, score: '0' }, parts)]
      nested++
    }
    operator = next
    parts.push(term(words, nested))
  }
  return element('rule', at, { 'boolean-op': operator, ...attributes }, parts)
}

function term(words: Words, depth: number): DraftElement {
  if (depth > maxDepth) words.fail(`a rule that is nested at most ${maxDepth} deep`)
  if (!words.take('(')) return readExpression(words)
  const rule = readRule(words, { score: '0' }, depth + 1)
  words.need('")"', ')')
  return rule
}

const comparison = /^(?:\w+:)?(?:lt|gt|lte|gte|eq|ne)$/
const calendar = /^(?:years|months|weeks|days|hours|minutes|seconds|monthdays|weekdays|yeardays|weekyears|moon)=/

export function readExpression(words: Words): DraftElement {
  const at = words.position
  const test = words.take(/^(?:not_)?defined$/)
  if (test) return element('expression', at, { operation: test, attribute: words.need('an attribute', /./) })
  if (words.take('date') || words.sees('date-spec')) return date(words)
  if (!words.sees(comparison, 1) && words.take('op'))
    return element('op_expression', at, { name: words.need('an operation'), ...words.attributes(/^interval=/) })
  if (!words.sees(comparison, 1) && words.take('resource')) {
    const [standard, provider, type] = words
      .need('an agent', /:/)
      .split(':')
      .map(one => one || undefined)
    return element('rsc_expression', at, { class: standard, provider, type })
  }
  const attribute = words.need('an attribute', /./)
  const [operation, prefix] = words.need('a comparison', comparison).split(':').reverse()
  const type = prefix ?? (words.sees(/./, 1) ? words.take(/^(?:string|integer|number|version)$/) : undefined)
  const written = words.need('a value', /^/)
  const [, source, value = written] = /^(param|meta)\{(.*)\}$/.exec(written) ?? []
  return element('expression', at, { attribute, operation, type, value, 'value-source': source })
}

function date(words: Words): DraftElement {
  const at = words.position
  if (words.take(/^(?:date[-_])?spec$/))
    return element('date_expression', at, { operation: 'date_spec' }, [
      element('date_spec', at, words.attributes(calendar)),
    ])
  const operation = words.need('lt, gt or in_range', /^(?:lt|gt|in|in_range)$/)
  // pcs prints a date, its time and its zone without quotation marks.
  const instant = () => words.all(/^(?:[-+]?\d|Z$)/).join(' ') || undefined
  const named = words.attributes(/^(?:start|end)=/)
  if (operation === 'lt' || operation === 'gt') {
    const bound = operation === 'lt' ? 'end' : 'start'
    return element('date_expression', at, { operation, [bound]: named[bound] ?? instant() ?? words.fail('a date') })
  }
  const start = instant()
  const end = words.take('to') && instant()
  words.take('duration')
  const duration = words.sees(calendar) ? [element('duration', at, words.attributes(calendar))] : []
  return element('date_expression', at, { operation: 'in_range', start, end, ...named }, duration)
}
