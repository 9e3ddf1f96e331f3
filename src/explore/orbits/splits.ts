/**
 * The block of a node that is down and may be in any block. Its block has no effect until it starts, so the choice is
 * delayed until then. A node that goes down in a partitioned network keeps its block until the network heals or all
 * nodes are repartitioned.
 */
export const anywhere = -1

/** The properties of a group that matter to a split. */
interface Divisible {
  readonly block: number
  readonly count: number
  readonly up: boolean
}

/**
 * A split of the network. `counts[g]` nodes of group `g` move to block `leave`, and the others move from their block `b` to
 * `stay(b)`.
 */
export interface Split {
  readonly counts: readonly number[]
  readonly stay: (block: number) => number
  readonly leave: number
  /** The block that is divided. If it is absent, all nodes are repartitioned into two blocks. */
  readonly divides?: number
  /**
   * Neither side of a split may be empty. For each side that would be, one node of `group`, which is down, is fixed in
   * `block`.
   */
  readonly witnesses: readonly { readonly group: number; readonly block: number }[]
}

/** Returns the blocks in ascending order, or block 0 if all nodes are `anywhere`. */
export function blocksOf(groups: readonly Pick<Divisible, 'block'>[]): number[] {
  const found = new Set(groups.map(group => group.block).filter(block => block !== anywhere))
  return found.size === 0 ? [0] : [...found].sort((a, b) => a - b)
}

/**
 * Yields all splits, up to symmetry within groups and the exchange of the two sides. A split divides either all nodes
 * or one existing block into two.
 */
export function* splits(groups: readonly Divisible[]): Generator<Split> {
  const downGroups = groups.flatMap((group, g) => (group.up ? [] : [g]))
  for (const counts of bipartitions(groups.map(group => (group.up ? group.count : 0)))) {
    const anyLeave = counts.some(count => count > 0)
    const anyStay = groups.some((group, g) => group.up && group.count > (counts[g] as number))
    const sides = [...(anyStay ? [] : [0]), ...(anyLeave ? [] : [1])]
    for (const witnesses of witnessChoices(groups, downGroups, sides))
      yield { counts, stay: () => 0, leave: 1, witnesses }
  }
  const blocks = blocksOf(groups)
  if (blocks.length === 1) return
  const leave = Math.max(...blocks) + 1
  const free = groups.flatMap((group, g) => (group.block === anywhere ? [g] : []))
  for (const block of blocks)
    for (const counts of bipartitions(groups.map(group => (group.block === block ? group.count : 0)))) {
      const sides = counts.some(count => count > 0) ? [] : [leave]
      for (const witnesses of witnessChoices(groups, free, sides))
        yield { counts, stay: one => one, leave, divides: block, witnesses }
    }
}

/** Returns all ways to pick one node for each of the empty `sides`, from the groups in `from`. */
function witnessChoices(
  groups: readonly Divisible[],
  from: readonly number[],
  sides: readonly number[],
): Split['witnesses'][] {
  const [first, second] = sides
  if (first === undefined) return [[]]
  if (second === undefined) return from.map(group => [{ group, block: first }])
  return from.flatMap((group, i) =>
    from.slice(i).flatMap(other => {
      if (other === group && (groups[group] as Divisible).count < 2) return []
      return [
        [
          { group, block: first },
          { group: other, block: second },
        ],
      ]
    }),
  )
}

/**
 * Yields each vector of counts up to `sizes`, including zeros. Of a vector and its complement, it yields only the
 * lexicographically smaller.
 */
function* bipartitions(sizes: readonly number[]): Generator<number[]> {
  const counts = sizes.map(() => 0)
  for (;;) {
    const firstUnequal = counts.findIndex((count, i) => count !== (sizes[i] as number) - count)
    if (firstUnequal < 0 || 2 * (counts[firstUnequal] as number) < (sizes[firstUnequal] as number)) yield [...counts]
    let at = counts.length - 1
    while (at >= 0 && counts[at] === sizes[at]) counts[at--] = 0
    if (at < 0) return
    counts[at] = (counts[at] as number) + 1
  }
}
