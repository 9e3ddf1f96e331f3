import { holdsAt } from '../../gen/policy/dates.ts'
import { type NameValueSet, passesTest, type Rule, type Test } from '../../gen/policy/values.ts'
import { List, mapOf, rec } from '../core/value.ts'
import { readBoolean, readMs, readScore } from '../formats/cib/data-types.ts'
import { isTime, readDate } from '../formats/cib/dates.ts'
import { childrenOf, type Element, within } from '../formats/cib/xml.ts'
import { type Document, resolvedChildren } from './document.ts'
import { make, readingOf, valuesOf } from './records.ts'

const noBlocks = new List<NameValueSet>([])
const always = rec({ kind: 'Known', holds: true }) as Rule

/** The nvpair sets in order of precedence: the set with the id `first`, then by descending score, and on a tie the last one first. */
export function setsOf(
  document: Document,
  element: Element | undefined,
  name: string,
  first?: string,
): readonly Element[] {
  const rank = (set: Element) =>
    first !== undefined && set.attributes.id === first ? Infinity : (readScore(set.attributes.score ?? '') ?? 0)
  return resolvedChildren(document, element, name)
    .map(set => ({ set, rank: rank(set) }))
    .reverse()
    .sort((a, b) => (a.rank === b.rank ? 0 : b.rank - a.rank))
    .map(one => one.set)
}

export function blocksOf(
  document: Document,
  element: Element | undefined,
  name: string,
  first?: string,
): List<NameValueSet> {
  if (!within(element, name)) return noBlocks
  const sets = setsOf(document, element, name, first)
  return new List(
    sets.map(set => make.block({ rule: ruleOf(document, childrenOf(set, 'rule')[0]), values: pairsOf(document, set) })),
  )
}

/** The utilization sets, with each name prefixed by `#utilization:` so that they can be stored among other attributes. */
export function utilizationOf(document: Document, element: Element | undefined): readonly NameValueSet[] {
  return blocksOf(document, element, 'utilization').items.map(({ rule, values }) =>
    make.block({ rule, values: mapOf([...values].map(([name, value]) => [`#utilization:${name}`, value] as const)) }),
  )
}

function pairsOf(document: Document, set: Element): NameValueSet['values'] {
  const pairs = new Map<string, string>()
  const holder = childrenOf(set, 'attributes')[0] ?? set
  for (const { attributes } of resolvedChildren(document, holder, 'nvpair')) {
    const { name, value } = attributes
    if (name !== undefined && value !== undefined && value !== '#default' && !pairs.has(name)) pairs.set(name, value)
  }
  return valuesOf(pairs)
}

const tests: Readonly<Record<string, string>> = {
  defined: 'Defined',
  not_defined: 'Undefined',
  eq: 'Equal',
  ne: 'Unequal',
  lt: 'Less',
  lte: 'AtMost',
  gt: 'More',
  gte: 'AtLeast',
}

const kinds: Readonly<Record<string, string>> = { integer: 'Whole', number: 'Decimal' }

/** The resource-dependent inputs to the rule of a location constraint. */
export interface RuleSubject {
  /** Replaces `%0` to `%9` in an attribute name with the submatches of the `rsc-pattern`. */
  readonly expanded: (name: string) => string
  readonly textOf: (source: string, name: string) => string | undefined
}

/** Converts a rule for the scheduler. Date expressions are evaluated here. */
export function ruleOf(document: Document, element: Element | undefined, subject?: RuleSubject): Rule {
  if (!element) return always
  const { attributes } = element
  const reference = attributes['id-ref']
  if (reference !== undefined) return ruleOf(document, document.byId(reference), subject)
  const parts = new List(element.children.map(child => conditionOf(document, child, subject)))
  if (parts.size === 0) return always
  return rec({ kind: attributes['boolean-op']?.toLowerCase() === 'or' ? 'Any' : 'All', parts }) as Rule
}

function attributeRule(name: string, test: string, than: string, as = 'Text'): Rule {
  return rec({ kind: 'Attribute', name, test, than: readingOf(than), as }) as Rule
}

function expressionOf(document: Document, a: Element['attributes'], subject: RuleSubject | undefined): Rule {
  const test = tests[a.operation ?? '']
  if (a.attribute === undefined || test === undefined) return never
  const name = subject?.expanded(a.attribute) ?? a.attribute
  if (test === 'Defined' || test === 'Undefined') return attributeRule(name, test, '')
  const source = a['value-source'] ?? 'literal'
  const than = source === 'literal' ? a.value : subject?.textOf(source, a.value ?? '')
  // An undefined reference value equals only an undefined attribute.
  if (than === undefined)
    return test === 'Equal' || test === 'Unequal'
      ? attributeRule(name, test === 'Equal' ? 'Undefined' : 'Defined', '')
      : never
  if (a.type === 'version') return versionRule(document, name, test as Test, than)
  const ordered = test !== 'Equal' && test !== 'Unequal'
  return attributeRule(name, test, than, kinds[a.type ?? (ordered ? 'number' : 'string')])
}

/** The scheduler cannot parse versions, so the rule lists those values of the nodes' attribute that pass the comparison. */
function versionRule({ configuration, status }: Document, name: string, test: Test, than: string): Rule {
  const versions = new Set([...valuesBelow(within(configuration, 'nodes'), name), ...valuesBelow(status, name)])
  const parts = [...versions]
    .filter(one => passesTest(readingOf(String(Math.sign(byVersion(one, than)))), test, readingOf('0'), 'Whole'))
    .map(one => attributeRule(name, 'Equal', one))
  if (test === 'Unequal') parts.push(attributeRule(name, 'Undefined', ''))
  return rec({ kind: 'Any', parts: new List(parts) }) as Rule
}

function conditionOf(document: Document, element: Element, subject: RuleSubject | undefined): Rule {
  const { name, attributes: a } = element
  if (name === 'rule') return ruleOf(document, element, subject)
  if (name === 'expression') return expressionOf(document, a, subject)
  const text = (value: string | undefined) => value ?? null
  if (name === 'rsc_expression')
    return rec({ kind: 'Agent', class: text(a.class), provider: text(a.provider), type: text(a.type) }) as Rule
  if (name === 'op_expression')
    return rec({
      kind: 'Operation',
      name: a.name ?? '',
      interval: a.interval === undefined ? null : readMs(a.interval),
    }) as Rule
  const expression = name === 'date_expression' && isTime(document.now) ? readDate(element) : undefined
  if (!expression) return never
  const holds = holdsAt(expression, rec({ utc: document.now, offset: document.utcOffset }))
  return rec({ kind: 'Dated', expression, holds }) as Rule
}

const never = rec({ kind: 'Known', holds: false }) as Rule

export function isTrue(text: string | undefined): boolean {
  return text !== undefined && readBoolean(text) === true
}

/** Compares dotted versions numerically. The result is negative if `a` is older. */
function byVersion(a: string, b: string): number {
  const parts = (text: string) => text.split('.').map(part => Number.parseInt(part, 10) || 0)
  const [left, right] = [parts(a), parts(b)]
  for (let i = 0; i < Math.max(left.length, right.length); i++) {
    const order = (left[i] ?? 0) - (right[i] ?? 0)
    if (order !== 0) return order
  }
  return 0
}

/** All values of an attribute below an element. Histories are skipped: they have none, and make up most of a CIB. */
function valuesBelow(element: Element | undefined, attribute: string): readonly string[] {
  if (!element || element.name === 'lrm') return []
  const { name, value } = element.attributes
  if (element.name === 'nvpair') return name === attribute && value !== undefined ? [value] : []
  return element.children.flatMap(child => valuesBelow(child, attribute))
}
