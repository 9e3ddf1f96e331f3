import type { Span } from '../core/diagnostic.ts'
import type { ConfKey, ConfSection } from './conf-tree.ts'
import type { Report } from './report.ts'
import { unknownKey, unknownSection } from './unknown-names.ts'
import { checkValue, wholeNumber } from './value-kinds.ts'
import type { Vocabulary } from './vocabulary.ts'

/** The span of each value in the file, by path: `totem.token`, `nodelist.node.0.nodeid`. */
export type Spans = Map<string, Span>

/** The keys of one section by name. The value accessors return `undefined` for a key that is absent or was reported as invalid. */
export interface Options {
  /** Whether the key is in the file, valid or not. */
  readonly given: (name: string) => boolean
  readonly span: (name: string) => Span | undefined
  readonly text: (name: string) => string | undefined
  readonly number: (name: string) => number | undefined
  /** The number, unless it is 0. */
  readonly count: (name: string) => number | undefined
  readonly flag: (name: string) => boolean | undefined
}

export interface Context {
  readonly report: Report
  readonly spans: Spans
}

/** Merges sections of one name, and reports invalid values and names that are not in the vocabulary. */
export function options(
  path: string,
  sections: readonly Pick<ConfSection, 'keys' | 'sections'>[],
  vocabulary: Vocabulary,
  { report, spans }: Context,
): Options {
  const keys = new Map<string, ConfKey>()
  const all = sections.flatMap(section => section.keys)
  for (const key of all) {
    const before = keys.get(key.name)
    if (!Object.hasOwn(vocabulary.keys, key.name)) unknownKey(path, key, vocabulary, report)
    else if (before && before.value !== key.value)
      report.warn('CF009', key.nameSpan, `duplicate key ${path}.${key.name}; the last one takes effect`)
    keys.set(key.name, key)
    spans.set(`${path}.${key.name}`, key.valueSpan)
  }
  for (const inner of sections.flatMap(section => section.sections))
    if (!vocabulary.sections.includes(inner.name)) unknownSection(path, inner, vocabulary, report)

  const refused = new Set<string>()
  for (const key of all) {
    const kind = Object.hasOwn(vocabulary.keys, key.name) ? vocabulary.keys[key.name] : undefined
    const remark = kind && checkValue(key.name, kind, key.value, keys.get(key.name) === key)
    if (!remark) continue
    if (remark.severity === 'error') refused.add(key.name)
    report[remark.severity === 'error' ? 'error' : 'warn'](remark.code, key.valueSpan, remark.message, remark.hint)
  }
  const text = (name: string) => (refused.has(name) ? undefined : keys.get(name)?.value)
  const number = (name: string) => wholeNumber(text(name) ?? '')
  return {
    given: name => keys.has(name),
    span: name => keys.get(name)?.valueSpan,
    text,
    number,
    count: name => number(name) || undefined,
    flag: name => {
      const value = number(name)
      return value === undefined ? undefined : value > 0
    },
  }
}
