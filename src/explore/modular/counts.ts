/** A vector of counts, such as the number of nodes of each role. */
export type Counts = readonly number[]

/** Yields every way to write `count` as an ordered sum of `parts` non-negative numbers. */
export function* compositions(count: number, parts: number): Generator<Counts> {
  if (parts === 0) {
    if (count === 0) yield []
    return
  }
  if (parts === 1) {
    yield [count]
    return
  }
  for (let first = 0; first <= count; first++)
    for (const rest of compositions(count - first, parts - 1)) yield [first, ...rest]
}

/** Yields every vector between zero and `limits`, inclusive. */
export function* countsUpTo(limits: Counts): Generator<Counts> {
  let current: Counts = limits.map(() => 0)
  for (;;) {
    yield current
    const at = limits.findIndex((count, i) => (current[i] as number) < count)
    if (at < 0) return
    current = current.map((count, i) => (i < at ? 0 : i === at ? count + 1 : count))
  }
}

/**
 * Yields every partition of a vector into non-zero vectors exactly once, with the parts in lexicographically
 * non-increasing order.
 */
export function* partitions(counts: Counts, largest: Counts = counts): Generator<readonly Counts[]> {
  if (counts.every(count => count === 0)) {
    yield []
    return
  }
  for (const block of countsUpTo(counts)) {
    if (block.every(one => one === 0) || compare(block, largest) > 0) continue
    const remaining = counts.map((count, i) => count - (block[i] as number))
    for (const rest of partitions(remaining, block)) yield [block, ...rest]
  }
}

function compare(a: Counts, b: Counts): number {
  const at = a.findIndex((one, i) => one !== b[i])
  return at < 0 ? 0 : (a[at] as number) - (b[at] as number)
}
