import { areInterchangeable, type CounterState, type IdOrder, sameLabel } from './counter-state.ts'

/** A constraint that was dropped from the id order: the nodes in `first` preceded those in `second`. */
export interface DroppedConstraint {
  readonly first: readonly number[]
  readonly second: readonly number[]
}

/**
 * Removes redundant constraints from the id order, and returns `undefined` if none remain.
 *
 * A constraint between two groups is redundant if their nodes are interchangeable apart from the order, and both are
 * ordered equally against all other groups. In any total order, the nodes of the two groups can be permuted among their
 * positions so that the constraint holds, and this permutation is a symmetry of the state. `onDropped` receives each
 * such constraint, so that a counterexample can apply the permutation.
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
  /** Maps each group to the group that it was merged into, or to itself. */
  const mergedInto = groups.map((_, i) => i)
  const sameConstraints = (i: number, j: number) =>
    mergedInto.every(
      (target, k) =>
        k === i || k === j || target !== k || (precedes(i, k) === precedes(j, k) && precedes(k, i) === precedes(k, j)),
    )
  for (let changed = symmetricPairs.length > 0; changed;) {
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
