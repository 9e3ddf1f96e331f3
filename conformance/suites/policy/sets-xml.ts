import type { Cib } from '../../../gen/policy/cib.ts'
import type { NameValueSet, Rule, Test, Value } from '../../../gen/policy/values.ts'
import { type Tag, tag } from '../../../src/formats/cib/print-xml.ts'

/** By the role constants of spec/policy/state.mu. */
export function roleName(role: number): string | undefined {
  return [undefined, 'Stopped', 'Started', 'Unpromoted', 'Promoted'][role]
}

/** The text of a number in a scenario says only whether it is 0. */
export function textOf({ text, number }: Value): string {
  return number === null ? text : String(number)
}

const operations: Readonly<Record<Test, string>> = {
  Defined: 'defined',
  Undefined: 'not_defined',
  Equal: 'eq',
  Unequal: 'ne',
  Less: 'lt',
  AtMost: 'lte',
  More: 'gt',
  AtLeast: 'gte',
}
const comparisons = { Text: 'string', Whole: 'integer', Decimal: 'number' } as const

/** Writes name-value sets and rules, and gives the elements of one CIB their ids. */
export class SetWriter {
  readonly #cib: Cib
  #count = 0

  constructor(cib: Cib) {
    this.#cib = cib
  }

  id(): string {
    return `id-${++this.#count}`
  }

  /** The first set of the input has precedence, so the scores descend. A shutdown lock belongs in the status. */
  of(element: string, sets: Iterable<NameValueSet>): Tag[] {
    return [...sets].flatMap(({ rule, values }, at) =>
      [...values]
        .filter(([name]) => !name.startsWith('#locked-'))
        .map(([name, value]) => {
          const [holder, key, text] = this.#pair(element, name, value)
          const condition = rule.kind === 'Known' && rule.holds ? [] : [this.rule(rule, { score: 0 })]
          return tag(holder, { id: this.id(), score: 1000 - at }, [...condition, this.pair(key, text)])
        }),
    )
  }

  pair(name: string, value: string | number): Tag {
    return tag('nvpair', { id: this.id(), name, value })
  }

  /** The CIB reader passes a container, a reconnect interval and the utilization as attributes whose names begin with `#`. */
  #pair(element: string, name: string, value: Value): [element: string, name: string, value: string] {
    if (name === '#container') return [element, 'container', this.#cib.resources.at(value.number ?? -1)?.name ?? '']
    if (name === '#pause') return ['instance_attributes', 'reconnect_interval', textOf(value)]
    if (name.startsWith('#utilization:')) return ['utilization', name.slice('#utilization:'.length), textOf(value)]
    return [element, name, textOf(value)]
  }

  rule(rule: Rule, attributes: Tag['attributes'] = {}): Tag {
    const parts = rule.kind === 'All' || rule.kind === 'Any' ? rule.parts.items : [rule]
    const own = { id: this.id(), 'boolean-op': rule.kind === 'Any' ? 'or' : 'and', ...attributes }
    return tag(
      'rule',
      own,
      parts.map(one => this.#expression(one)),
    )
  }

  #expression(rule: Rule): Tag {
    const id = this.id()
    switch (rule.kind) {
      case 'All':
      case 'Any':
        return this.rule(rule, { score: 0 })
      case 'Known':
        // A date can stand in every kind of rule.
        return tag(
          'date_expression',
          rule.holds ? { id, operation: 'lt', end: '2100-01-01' } : { id, operation: 'gt', start: '2100-01-01' },
        )
      case 'Attribute': {
        const compared =
          rule.test === 'Defined' || rule.test === 'Undefined'
            ? {}
            : { value: textOf(rule.than), type: comparisons[rule.as] }
        return tag('expression', { id, attribute: rule.name, operation: operations[rule.test], ...compared })
      }
      case 'Agent':
        return tag('rsc_expression', {
          id,
          class: rule.class ?? undefined,
          provider: rule.provider ?? undefined,
          type: rule.type ?? undefined,
        })
      case 'Operation':
        return tag('op_expression', {
          id,
          name: rule.name,
          interval: rule.interval === null ? undefined : `${rule.interval}ms`,
        })
      case 'Dated':
        throw new Error('no CIB can give a date rule its truth')
    }
  }
}
