import { List, SortedMap, SortedSet } from '../core/value.ts'
import type { SourceNames } from '../spec-loader/source-names.ts'
import { cibFields } from '../trace/without-cib.ts'

export interface Printing {
  /** Without it, the names are those of the trace. */
  readonly names?: SourceNames | undefined
  /** Replaces the texts that may have a part of a CIB, and so a password, by their sizes. */
  readonly hidesCib: boolean
}

/** Formats a value of a replay in the syntax of the spec language. The cost depends on `limit`, and not on the size of the value. */
export function valueText(value: unknown, { names, hidesCib }: Printing, limit: number, field = ''): string {
  let text = ''
  const isSecret = (name: string): boolean => hidesCib && (cibFields.has(name) || name === 'begun')
  function each<T>(open: string, items: Iterable<T>, print: (item: T) => void, close: string): void {
    text += open
    let isFirst = true
    for (const item of items) {
      if (text.length > limit) return
      if (!isFirst) text += ', '
      isFirst = false
      print(item)
    }
    text += close
  }
  function write(one: unknown, hides: boolean): void {
    if (typeof one === 'string') text += hides ? `${one.length} bytes` : one.slice(0, limit + 1)
    else if (typeof one !== 'object' || one === null) text += one ?? 'None'
    else if (one instanceof List) each('[', one, item => write(item, hides), ']')
    else if (one instanceof SortedSet) each('{', one, item => write(item, hides), '}')
    else if (one instanceof SortedMap) each('{', one, ([key, item]) => labelled(key, item, hides), '}')
    else record(one as Readonly<Record<string, unknown>>)
  }
  function labelled(label: unknown, item: unknown, hides: boolean): void {
    write(label, false)
    text += ': '
    write(item, hides)
  }
  function record(one: Readonly<Record<string, unknown>>): void {
    const kind = typeof one.kind === 'string' ? one.kind : undefined
    const fields = Object.keys(one).filter(name => name !== 'kind' || kind === undefined)
    const [name = '', ...labels] = names?.record(kind, fields) ?? [kind, ...fields]
    text += name
    if (fields.length > 0 || kind === undefined)
      each('(', fields.entries(), ([i, own]) => labelled(labels[i], one[own], isSecret(own)), ')')
  }
  write(value, isSecret(field))
  return text.length > limit ? `${text.slice(0, limit)}…` : text
}
