/** A line of a list, or a heading with a list below it. */
export type Item = string | { readonly heading: string; readonly items: readonly Item[] }

/** A section of crm_simulate's output. An empty item is an empty line. */
export function section(heading: string, items: readonly Item[]): string {
  return `${heading}:\n${lines(items, '  ')}`
}

function lines(items: readonly Item[], indent: string): string {
  const line = (item: Item) =>
    typeof item === 'string'
      ? `${indent}* ${item}\n`
      : `${indent}* ${item.heading}:\n${lines(item.items, `${indent}  `)}`
  return items.map(item => (item === '' ? '\n' : line(item))).join('')
}

/** `Online: [ a b ]`, or nothing without names. */
export function nameList(label: string, names: readonly string[]): readonly string[] {
  return names.length === 0 ? [] : [`${label}: [ ${names.join(' ')} ]`]
}

/** Formats the remarks that apply, as in ` (promotable, unique)`. */
export function remarks(...all: readonly (string | false | undefined)[]): string {
  const made = all.filter(Boolean)
  return made.length === 0 ? '' : ` (${made.join(', ')})`
}
