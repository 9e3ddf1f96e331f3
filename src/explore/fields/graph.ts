import type { Built, Explicit, Reader } from '../live/explicit.ts'
import { progressing } from '../live/graph.ts'
import { FairLabels } from '../live/labels.ts'
import type { Parts } from '../state/parts.ts'
import { kindOf } from '../world/actions.ts'

interface Searched {
  readonly count: number
  readonly generated: number
  successors(index: number, visit: (operator: number, target: number) => void): void
  ended(index: number): boolean
  readonly reader: Reader
}

/** Builds the same state graph as `explicit` from a finished search without violations, using its cached steps. */
export function* graphOf(engine: Searched, parts: Parts): Generator<Built, Explicit> {
  const { count: size } = engine
  const edges = engine.generated - 1
  const bytes = 4 * (size + 2 * edges)
  yield { states: 0, bytes }
  const [first, target, label] = [new Int32Array(size + 1), new Int32Array(edges), new Int32Array(edges)]
  const labels = new FairLabels(parts)
  let edge = 0
  const visit = (operator: number, to: number): void => {
    target[edge] = to
    label[edge++] = operator < 0 ? progressing : labels.of(kindOf.operator, 0, operator)
  }
  const expand = (from: number, to: number): void => {
    for (let state = from; state < to; state++) {
      engine.successors(state, visit)
      first[state + 1] = edge
    }
  }
  for (let from = 0; from < size; from += 4096) {
    yield { states: from, bytes }
    expand(from, Math.min(size, from + 4096))
  }
  const strong = labels.actions.map(one => one.strong)
  return { size, first, target, label, strong, bytes, open: one => engine.ended(one), reader: () => engine.reader }
}
