import { type Attributes, type Part, part } from './parts.ts'
import type { Words } from './words.ts'

const deepest = 16

/** Parses a rule of crmsh or pcs. `and` and `or` have equal precedence and associate to the left, as in pcs. */
export function readRule(words: Words, attributes: Attributes, depth = 0): Part {
  const at = words.place
  let parts = [term(words, depth)]
  let joint: string | undefined
  let nested = depth
  while (words.sees(/^(?:and|or)$/i)) {
    const next = words.take(/./)?.toLowerCase()
    if (joint !== undefined && next !== joint) {
      parts = [part('rule', at, { 'boolean-op': joint, score: '0' }, parts)]
      nested++
    }
    joint = next
    parts.push(term(words, nested))
  }
  return part('rule', at, { 'boolean-op': joint, ...attributes }, parts)
}

function term(words: Words, depth: number): Part {
  if (depth > deepest) words.fail(`a rule that is nested at most ${deepest} deep`)
  if (!words.take('(')) return readExpression(words)
  const rule = readRule(words, { score: '0' }, depth + 1)
  words.need('")"', ')')
  return rule
}

const comparison = /^(?:\w+:)?(?:lt|gt|lte|gte|eq|ne)$/
const calendar = /^(?:years|months|weeks|days|hours|minutes|seconds|monthdays|weekdays|yeardays|weekyears|moon)=/

export function readExpression(words: Words): Part {
  const at = words.place
  const test = words.take(/^(?:not_)?defined$/)
  if (test) return part('expression', at, { operation: test, attribute: words.need('an attribute', /./) })
  if (words.take('date') || words.sees('date-spec')) return date(words)
  if (!words.sees(comparison, 1) && words.take('op'))
    return part('op_expression', at, { name: words.need('an operation'), ...words.attributes(/^interval=/) })
  if (!words.sees(comparison, 1) && words.take('resource')) {
    const [standard, provider, type] = words
      .need('an agent', /:/)
      .split(':')
      .map(one => one || undefined)
    return part('rsc_expression', at, { class: standard, provider, type })
  }
  const attribute = words.need('an attribute', /./)
  const [operation, prefix] = words.need('a comparison', comparison).split(':').reverse()
  const type = prefix ?? (words.sees(/./, 1) ? words.take(/^(?:string|integer|number|version)$/) : undefined)
  const written = words.need('a value', /^/)
  const [, source, value = written] = /^(param|meta)\{(.*)\}$/.exec(written) ?? []
  return part('expression', at, { attribute, operation, type, value, 'value-source': source })
}

function date(words: Words): Part {
  const at = words.place
  if (words.take(/^(?:date[-_])?spec$/))
    return part('date_expression', at, { operation: 'date_spec' }, [part('date_spec', at, words.attributes(calendar))])
  const operation = words.need('lt, gt or in_range', /^(?:lt|gt|in|in_range)$/)
  // pcs prints a date, its time and its zone without quotation marks.
  const instant = () => words.all(/^(?:[-+]?\d|Z$)/).join(' ') || undefined
  const named = words.attributes(/^(?:start|end)=/)
  if (operation === 'lt' || operation === 'gt') {
    const bound = operation === 'lt' ? 'end' : 'start'
    return part('date_expression', at, { operation, [bound]: named[bound] ?? instant() ?? words.fail('a date') })
  }
  const start = instant()
  const end = words.take('to') && instant()
  words.take('duration')
  const duration = words.sees(calendar) ? [part('duration', at, words.attributes(calendar))] : []
  return part('date_expression', at, { operation: 'in_range', start, end, ...named }, duration)
}
