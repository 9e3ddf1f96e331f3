import type { Explicit } from '../live/explicit.ts'
import type { ClosedModel } from '../model/closed.ts'

interface Searched {
  readonly count: number
  readonly generated: number
  successors(index: number, visit: (input: number, target: number) => void): void
  ended(index: number): boolean
  tuple(index: number): Int32Array
}

/** Builds the same state graph as `explicit` from a finished search without violations, using its cached steps. */
export function* graphOf(engine: Searched, { fair }: ClosedModel): Generator<number, Explicit> {
  const { count } = engine
  const edges = engine.generated - 1
  const firsts = new Int32Array(count + 1)
  const [targets, labels, actions] = [new Int32Array(edges), new Int32Array(edges), new Int32Array(edges)]
  const fairness = fair.filter(one => one.what === 'operators')
  const strong = fairness.some(one => one.strength === 'strong')
  const names = new Map<number, number>()
  let edge = 0
  for (let from = 0; from < count; from++) {
    if ((from & 1023) === 0) yield count
    const first = edge
    firsts[from] = first
    engine.successors(from, (input, target) => {
      if (input >= 0 && fairness.length > 0 && !names.has(input)) names.set(input, names.size)
      targets[edge] = target
      labels[edge] = names.get(input) ?? -1
      actions[edge] = edge - first
      edge++
    })
  }
  firsts[count] = edge
  return {
    size: count,
    labels: names.size,
    first: one => firsts[one] as number,
    target: one => targets[one] as number,
    label: one => labels[one] as number,
    action: one => actions[one] as number,
    strong: () => strong,
    open: one => engine.ended(one),
    state: index => engine.tuple(index),
  }
}
