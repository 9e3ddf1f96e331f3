import { areInterchangeable, type CounterState, type IdOrder, sameLabel } from './counter-state.ts'

/** What made no difference of what was known of the order of ids: the nodes of the one group come before those of the other. */
export interface DroppedConstraint {
  readonly first: readonly number[]
  readonly second: readonly number[]
}

/**
 * What is known of the order of ids, as far as it makes a difference. Where nodes of two groups may be exchanged, the order
 * aside, and all that is known of the ones and a third group is known of the others, too, then that the ones come before the
 * others says nothing, and is told when it was known: whatever order there is, those of their places that come first may be
 * given to the ones.
 */
export function reduceIdOrder(
  { groups, relation, idOrder }: CounterState,
  onDropped?: (constraint: DroppedConstraint) => void,
): IdOrder | undefined {
  if (!idOrder) return undefined
  const nodes = groups.map(group => group.nodes)
  const precedes = (first: number, second: number) => idOrder[second]?.[first] as boolean
  const symmetricPairs = groups.flatMap((group, j) =>
    groups
      .slice(0, j)
      .flatMap((other, i) =>
        sameLabel(other, group) && areInterchangeable(i, j, groups, relation) ? [[i, j] as const] : [],
      ),
  )
  /** By group, another one that it is one with; itself when there is none. */
  const mergedInto = groups.map((_, i) => i)
  const sameConstraints = (i: number, j: number) =>
    mergedInto.every(
      (target, k) =>
        k === i || k === j || target !== k || (precedes(i, k) === precedes(j, k) && precedes(k, i) === precedes(k, j)),
    )
  for (let changed = symmetricPairs.length > 0; changed; ) {
    changed = false
    for (const [i, j] of symmetricPairs) {
      if (mergedInto[i] !== i || mergedInto[j] !== j || !sameConstraints(i, j)) continue
      const [nodesI, nodesJ] = [nodes[i] as readonly number[], nodes[j] as readonly number[]]
      if (precedes(i, j)) onDropped?.({ first: nodesI, second: nodesJ })
      if (precedes(j, i)) onDropped?.({ first: nodesJ, second: nodesI })
      nodes[i] = [...nodesI, ...nodesJ]
      mergedInto[j] = i
      changed = true
    }
  }
  const rootOf = (i: number): number => (mergedInto[i] === i ? i : rootOf(mergedInto[i] as number))
  const roots = groups.map((_, i) => rootOf(i))
  const result = roots.map(i => roots.map(j => i !== j && precedes(j, i)))
  return result.some(row => row.includes(true)) ? result : undefined
}
