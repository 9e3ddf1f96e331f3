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
export function plural(n: number, one: string, many = `${one}s`): string {
  return n === 1 ? one : many
}

/** `1 node`, `2 nodes`. */
export function counted(n: number, one: string, many?: string): string {
  return `${n} ${plural(n, one, many)}`
}

/** `1,200`. */
export function count(n: number): string {
  return String(n).replace(/\B(?=(\d{3})+$)/g, ',') // toLocaleString loads tables for 15 ms
}

/** `1 state`, `1,200 states`. */
export function countOf(n: number, one: string, many?: string): string {
  return `${count(n)} ${plural(n, one, many)}`
}
