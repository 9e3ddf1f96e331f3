/**
 * Where a node is that is down, and that may be anywhere: nobody sees on which side of a split it is before it starts, so its
 * block is chosen then. One that went down in one of several blocks stays there until everything is divided anew.
 */
export const anywhere = -1

/** A group as far as a split concerns it. */
export interface Divisible {
  readonly block: number
  readonly count: number
  readonly up: boolean
}

/** A way to divide groups: so many of each leave for block `leave`; those of a block who stay are in `stay` of it. */
export interface Split {
  readonly counts: readonly number[]
  readonly stay: (block: number) => number
  readonly leave: number
  /** The block that is divided; without it, everybody. */
  readonly divides?: number
  /** On a side on which nobody is up, somebody is down: one of this group, in this block from now on. */
  readonly witnesses: readonly { readonly group: number; readonly block: number }[]
}

/** The blocks there are. */
export function blocksOf(groups: readonly Pick<Divisible, 'block'>[]): number[] {
  const found = new Set(groups.map(group => group.block).filter(block => block !== anywhere))
  return found.size === 0 ? [0] : [...found].sort((a, b) => a - b)
}

/**
 * All ways to split anew, one of those that differ by an exchange of nodes within a group or of the two sides: everybody into
 * two blocks, or one of the present blocks into two.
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

/** One of these groups for each of the sides. */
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

/** So many of each, perhaps of none; of a way and the one with the sides exchanged, the lesser. */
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
