/** Groups items by key, in the order of their first occurrence. */
export function groupedBy<T, K>(items: Iterable<T>, keyOf: (item: T) => K): Map<K, T[]> {
  const groups = new Map<K, T[]>()
  for (const item of items) {
    const key = keyOf(item)
    if (!groups.get(key)?.push(item)) groups.set(key, [item])
  }
  return groups
}

/** `a, b and c`. A list of more than `most` items ends in `and N more`. */
export function listed(items: readonly (number | string)[], most = Number.POSITIVE_INFINITY): string {
  return joinedBy('and', items.length > most ? [...items.slice(0, most - 1), `${items.length - most + 1} more`] : items)
}

/** `a, b or c`. */
export function alternatives(items: readonly string[]): string {
  return joinedBy('or', items)
}

/** `Intl.ListFormat` would load its tables, which slows the start of a command. */
function joinedBy(conjunction: string, items: readonly (number | string)[]): string {
  return items.length < 2 ? items.join('') : `${items.slice(0, -1).join(', ')} ${conjunction} ${items.at(-1)}`
}

/** The form of a noun for this count. */
export function plural(count: number, one: string, many = `${one}s`): string {
  return count === 1 ? one : many
}

/** `1 node`, `2 nodes`. */
export function counted(count: number, one: string, many?: string): string {
  return `${count} ${plural(count, one, many)}`
}
