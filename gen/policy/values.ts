// Written by `npm run gen` from spec/policy/values.mu. Do not edit.

import { alter, emptyMap, get, merge, pairs } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { type List, type Rec, type SortedMap, compare, maker, mapOf } from '../../src/core/value.ts'
import { type DateExpression, DateExpressionShape } from '../policy/dates.ts'

/**
 * Name-value sets of the CIB, and the rules that decide when they apply. This implements node attribute, resource and operation
 * expressions ("Rules" in Pacemaker Explained). The CIB reader parses the values beforehand.
 */

const file = 'spec/policy/values.mu'
const { int, nested } = partialOps(file)

/**
 * A value in lower case, with each interpretation that it permits: as a boolean, a score, a duration in milliseconds, its
 * leading integer (`number`), and a decimal number times 1,000 (`thousandths`).
 */
export type Value = Rec & {
  readonly text: string
  readonly truth: boolean | null
  readonly score: number | null
  readonly ms: number | null
  readonly number: number | null
  readonly thousandths: number | null
}

/**
 * The `type` of a comparison: string, integer or number. Values that cannot be parsed so are compared as strings.
 */
export type ComparisonType = 'Text' | 'Whole' | 'Decimal'

export type Test = 'Defined' | 'Undefined' | 'Equal' | 'Unequal' | 'Less' | 'AtMost' | 'More' | 'AtLeast'

/**
 * A rule or expression. `Known` is a constant. `than` is the value to compare with. `Dated` is a date expression with its truth at
 * the scheduler's time, which the CIB reader or the controller sets.
 */
export type Rule =
  | Rec & { readonly kind: 'All'; readonly parts: List<Rule> }
  | Rec & { readonly kind: 'Any'; readonly parts: List<Rule> }
  | Rec & { readonly kind: 'Known'; readonly holds: boolean }
  | Rec & {
    readonly kind: 'Attribute'
    readonly name: string
    readonly test: Test
    readonly than: Value
    readonly as: ComparisonType
  }
  | Rec & {
    readonly kind: 'Agent'
    readonly class: string | null
    readonly provider: string | null
    readonly type: string | null
  }
  | Rec & { readonly kind: 'Operation'; readonly name: string; readonly interval: number | null }
  | Rec & { readonly kind: 'Dated'; readonly expression: DateExpression; readonly holds: boolean }

/** The context in which a rule is evaluated: node attributes, a resource agent and an operation. */
export type RuleContext = Rec & {
  readonly attributes: SortedMap<string, Value>
  readonly class: string
  readonly provider: string
  readonly type: string
  readonly operation: string
  readonly interval: number
}

/** A name-value set, which applies if its rule holds. */
export type NameValueSet = Rec & { readonly rule: Rule; readonly values: SortedMap<string, Value> }

export const ValueShape: RecordShape = {
  kind: 'record',
  name: 'Value',
  tag: false,
  fields: [
    { name: 'text', shape: { kind: 'text' } },
    { name: 'truth', shape: { kind: 'option', of: { kind: 'bool' } } },
    { name: 'score', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'ms', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'number', shape: { kind: 'option', of: { kind: 'int' } } },
    { name: 'thousandths', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const ComparisonTypeShape: EnumShape = {
  kind: 'enum',
  name: 'Kind',
  source: 'ComparisonType',
  cases: [{ name: 'Text', fields: [] }, { name: 'Whole', fields: [] }, { name: 'Decimal', fields: [] }],
}

export const TestShape: EnumShape = {
  kind: 'enum',
  name: 'Test',
  cases: [
    { name: 'Defined', fields: [] },
    { name: 'Undefined', fields: [] },
    { name: 'Equal', fields: [] },
    { name: 'Unequal', fields: [] },
    { name: 'Less', fields: [] },
    { name: 'AtMost', fields: [] },
    { name: 'More', fields: [] },
    { name: 'AtLeast', fields: [] },
  ],
}

export const RuleShape: EnumShape = {
  kind: 'enum',
  name: 'Rule',
  get cases(): EnumShape['cases'] { return [
    { name: 'All', fields: [{ name: 'parts', shape: { kind: 'list', of: RuleShape } }] },
    { name: 'Any', fields: [{ name: 'parts', shape: { kind: 'list', of: RuleShape } }] },
    { name: 'Known', fields: [{ name: 'holds', shape: { kind: 'bool' } }] },
    {
      name: 'Attribute',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'test', shape: TestShape },
        { name: 'than', shape: ValueShape },
        { name: 'as', shape: ComparisonTypeShape },
      ],
    },
    {
      name: 'Agent',
      fields: [
        { name: 'class', shape: { kind: 'option', of: { kind: 'text' } } },
        { name: 'provider', shape: { kind: 'option', of: { kind: 'text' } } },
        { name: 'type', shape: { kind: 'option', of: { kind: 'text' } } },
      ],
    },
    {
      name: 'Operation',
      fields: [
        { name: 'name', shape: { kind: 'text' } },
        { name: 'interval', shape: { kind: 'option', of: { kind: 'int' } } },
      ],
    },
    {
      name: 'Dated',
      fields: [{ name: 'expression', shape: DateExpressionShape }, { name: 'holds', shape: { kind: 'bool' } }],
    },
  ] },
}

export const RuleContextShape: RecordShape = {
  kind: 'record',
  name: 'About',
  source: 'RuleContext',
  tag: false,
  fields: [
    { name: 'attributes', shape: { kind: 'map', key: { kind: 'text' }, of: ValueShape } },
    { name: 'class', shape: { kind: 'text' } },
    { name: 'provider', shape: { kind: 'text' } },
    { name: 'type', shape: { kind: 'text' } },
    { name: 'operation', shape: { kind: 'text' } },
    { name: 'interval', shape: { kind: 'int' } },
  ],
}

export const NameValueSetShape: RecordShape = {
  kind: 'record',
  name: 'Block',
  source: 'NameValueSet',
  tag: false,
  fields: [
    { name: 'rule', shape: RuleShape },
    { name: 'values', shape: { kind: 'map', key: { kind: 'text' }, of: ValueShape } },
  ],
}

const RuleContext$ = maker<RuleContext>('attributes', 'class', 'provider', 'type', 'operation', 'interval')

/** The empty context. */
export const emptyContext: RuleContext = RuleContext$({
  attributes: emptyMap<string, Value>(),
  class: '',
  provider: '',
  type: '',
  operation: '',
  interval: 0,
})

export function holds(rule: Rule, context: RuleContext): boolean {
  return nested(
    () => {
      if (rule.kind === 'All') {
        const { parts } = rule
        return parts.items.every(p => holds(p, context))
      }
      if (rule.kind === 'Any') {
        const { parts: parts2 } = rule
        return parts2.items.some(p2 => holds(p2, context))
      }
      if (rule.kind === 'Known') {
        const { holds: known } = rule
        return known
      }
      if (rule.kind === 'Dated') {
        const { holds: known2 } = rule
        return known2
      }
      if (rule.kind === 'Attribute') {
        const { name: name2, test, than, as: as2 } = rule
        return passesTest(get(context.attributes, name2), test, than, as2)
      }
      if (rule.kind === 'Agent') {
        const { class: class2, provider, type: type2 } = rule
        return (class2 ?? context.class) === context.class &&
          (provider ?? context.provider) === context.provider &&
          (type2 ?? context.type) === context.type
      }
      const { name: name3, interval } = rule
      return name3 === context.operation && (interval ?? context.interval) === context.interval
    },
    '49:1',
  )
}

/** Evaluates a rule for a node. A single attribute expression, the usual case, needs no context to be built. */
export function holdsOn(rule: Rule, attributes: SortedMap<string, Value>): boolean {
  if (rule.kind === 'Attribute') {
    const { name: name2, test, than, as: as2 } = rule
    return passesTest(get(attributes, name2), test, than, as2)
  }
  return holds(rule, alter(emptyContext, { attributes }))
}

export function passesTest(value: Value | null, test: Test, than: Value, as2: ComparisonType): boolean {
  if (value === null) return test === 'Undefined' || test === 'Unequal'
  if (test === 'Defined') return true
  if (test === 'Undefined') return false
  if (test === 'Equal') return compareValues(value, than, as2) === 0
  if (test === 'Unequal') return compareValues(value, than, as2) !== 0
  if (test === 'Less') return compareValues(value, than, as2) < 0
  if (test === 'AtMost') return compareValues(value, than, as2) <= 0
  if (test === 'More') return compareValues(value, than, as2) > 0
  return compareValues(value, than, as2) >= 0
}

/** Compares two values; the result is negative if `a` is less. */
export function compareValues(a: Value, b: Value, as2: ComparisonType): number {
  const x2: number | null = (as2 === 'Whole' ? a.number : as2 === 'Decimal' ? a.thousandths : null) as number | null
  const y: number | null = (as2 === 'Whole' ? b.number : as2 === 'Decimal' ? b.thousandths : null) as number | null
  if (x2 !== null && y !== null) {
    return int((x2 ?? 0) - (y ?? 0), '86:39')
  }
  return a.text === b.text ? 0 : compare(a.text, b.text) < 0 ? -1 : 1
}

/** Merges the sets whose rules hold. The first set that defines a name gives its value. */
export function merged(valueSets: List<NameValueSet>, context: RuleContext): SortedMap<string, Value> {
  let all: SortedMap<string, Value> = emptyMap<string, Value>()
  for (const valueSet of valueSets.items) {
    if (holds(valueSet.rule, context)) {
      all = merge(valueSet.values, all)
    }
  }
  return all
}

/** Extracts the utilization attributes, which are stored among other values with the prefix `#utilization:`. */
export function utilizationOf(values: SortedMap<string, Value>): SortedMap<string, number> {
  return mapOf<string, number>(
    pairs(values).filter(
      ([name2, v]) => compare(name2, '#utilization:') > 0 && compare(name2, '#utilization;') < 0
    ).map(([name2, v]) => [name2, v.number ?? 0] as const),
  )
}

/**
 * Reads a boolean, with a default. `scoreValue`, `durationValue` (in milliseconds) and `textValue` (as text) do the same for their
 * types.
 */
export function boolValue(values: SortedMap<string, Value>, name2: string, otherwise: boolean): boolean {
  const v = get(values, name2)
  if (v !== null) return v.truth ?? otherwise
  return otherwise
}

export function scoreValue(values: SortedMap<string, Value>, name2: string, otherwise: number): number {
  const v = get(values, name2)
  if (v !== null) return v.score ?? otherwise
  return otherwise
}

export function durationValue(values: SortedMap<string, Value>, name2: string, otherwise: number): number {
  const v = get(values, name2)
  if (v !== null) return v.ms ?? otherwise
  return otherwise
}

export function textValue(values: SortedMap<string, Value>, name2: string, otherwise: string): string {
  const v = get(values, name2)
  if (v !== null) return v.text
  return otherwise
}
