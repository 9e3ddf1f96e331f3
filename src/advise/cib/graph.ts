/** The vertices that are reachable from `from`, including `from` itself. */
export function reachable<T>(edges: ReadonlyMap<T, readonly T[]>, ...from: readonly T[]): ReadonlySet<T> {
  const seen = new Set(from)
  // Iterating over a set also visits the elements that are added meanwhile.
  for (const one of seen) for (const next of edges.get(one) ?? []) seen.add(next)
  return seen
}

/** Groups the second elements of the pairs by their first, as an adjacency list. */
export function edgesOf<K, V>(pairs: Iterable<readonly [K, V]>): Map<K, V[]> {
  const edges = new Map<K, V[]>()
  for (const [from, to] of pairs) {
    const known = edges.get(from)
    if (known) known.push(to)
    else edges.set(from, [to])
  }
  return edges
}

export function undirected<T>(pairs: readonly (readonly [T, T])[]): Map<T, T[]> {
  return edgesOf([...pairs, ...pairs.map(([a, b]) => [b, a] as const)])
}
