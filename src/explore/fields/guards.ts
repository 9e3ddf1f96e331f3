import type { DecisionTree } from './decision-tree.ts'
import type { Effect } from './steps.ts'

/** A few slots whose values often disable several actions, such as the program counter of one process. */
export interface Guard {
  readonly slots: readonly number[]
  readonly actions: readonly number[]
}

/** A guard caches a mask for each combination of its slots' values, so it may have at most this many. */
const maxCombinations = 1024

/** Groups the actions by the slots that most often disable them in some sample states. The choice affects only the speed. */
export function guardsOf(
  actions: readonly DecisionTree<Effect>[],
  samples: readonly Int32Array[],
  sizes: readonly number[],
): Guard[] {
  const guards = new Map<string, { slots: readonly number[]; actions: number[] }>()
  for (const [action, tree] of actions.entries()) {
    const slots = usualReason(tree, samples, sizes)
    if (!slots) continue
    const guard = guards.get(String(slots)) ?? { slots, actions: [] }
    guard.actions.push(action)
    guards.set(String(slots), guard)
  }
  return [...guards.values()].filter(one => one.actions.length > 1)
}

function usualReason(
  tree: DecisionTree<Effect>,
  samples: readonly Int32Array[],
  sizes: readonly number[],
): readonly number[] | undefined {
  const counts = new Map<string, number>()
  let [usual, most]: [readonly number[] | undefined, number] = [undefined, 0]
  for (const vector of samples) {
    const branch = tree.branch(vector)
    if (!branch?.result.idle) continue
    const slots = [...new Set(branch.queries.map(one => one.slot))]
    if (slots.reduce((product, one) => product * (sizes[one] as number), 1) > maxCombinations) continue
    const count = (counts.get(String(slots)) ?? 0) + 1
    counts.set(String(slots), count)
    if (count > most) [usual, most] = [slots, count]
  }
  return usual
}
