/** All that can be reached from `from` along these edges, itself included. */
export function reached<T>(edges: ReadonlyMap<T, readonly T[]>, ...from: readonly T[]): ReadonlySet<T> {
  const seen = new Set(from)
  // What is added while a set is walked is walked, too.
  for (const one of seen) for (const next of edges.get(one) ?? []) seen.add(next)
  return seen
}

/** For each first of a pair all its seconds. */
export function edgesOf<K, V>(pairs: Iterable<readonly [K, V]>): Map<K, V[]> {
  const edges = new Map<K, V[]>()
  for (const [from, to] of pairs) {
    const known = edges.get(from)
    if (known) known.push(to)
    else edges.set(from, [to])
  }
  return edges
}

export function bothWays<T>(pairs: readonly (readonly [T, T])[]): Map<T, T[]> {
  return edgesOf([...pairs, ...pairs.map(([a, b]) => [b, a] as const)])
}
