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
  const [shown, last] =
    items.length > most
      ? [items.slice(0, most - 1), `${items.length - most + 1} more`]
      : [items.slice(0, -1), items.at(-1)]
  return shown.length === 0 ? `${last ?? ''}` : `${shown.join(', ')} and ${last}`
}
