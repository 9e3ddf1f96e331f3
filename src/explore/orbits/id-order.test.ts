import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { CounterState, IdOrder } from './counter-state.ts'
import { type DroppedConstraint, reduceIdOrder } from './id-order-reduction.ts'
import { constraintsOf, isImpliedBy } from './id-order-subsumption.ts'

type Pair = readonly [number, number]

/** Nodes that differ only in their templates and in the constraints on their order. */
interface Case {
  readonly templates: readonly number[]
  /** The constraints `[later, earlier]`, transitively closed. */
  readonly pairs: readonly Pair[]
}

/** Returns the transitive closure of acyclic constraints. */
function transitiveClosure(n: number, pairs: readonly Pair[]): Pair[] {
  const rows = Array.from({ length: n }, () => Array<boolean>(n).fill(false))
  for (const [later, earlier] of pairs) (rows[later] as boolean[])[earlier] = true
  for (let k = 0; k < n; k++)
    for (let i = 0; i < n; i++)
      for (let j = 0; j < n; j++) if (rows[i]?.[k] && rows[k]?.[j]) (rows[i] as boolean[])[j] = true
  return rows.flatMap((row, i) => row.flatMap((is, j): Pair[] => (is ? [[i, j]] : [])))
}

const cases: fc.Arbitrary<Case> = fc.integer({ min: 2, max: 5 }).chain(n =>
  fc
    .record({
      templates: fc.array(fc.integer({ min: 0, max: 2 }), { minLength: n, maxLength: n }),
      order: fc.shuffledSubarray([...Array(n).keys()], { minLength: n, maxLength: n }),
      some: fc.array(fc.boolean(), { minLength: n * n, maxLength: n * n }),
    })
    .map(({ templates, order, some }) => {
      const pairs = order.flatMap((later, i) => order.slice(0, i).map((earlier): Pair => [later, earlier]))
      return {
        templates,
        pairs: transitiveClosure(
          n,
          pairs.filter((_, i) => some[i]),
        ),
      }
    }),
)

function counterStateOf({ templates, pairs }: Case): CounterState {
  const groups = templates.map((template, i) => ({ template, block: 0, status: 0, nodes: [i] }))
  const idOrder = templates.map((_, i) =>
    templates.map((__, j) => pairs.some(([later, by]) => later === i && by === j)),
  )
  return { groups, relation: templates.map((_, i) => templates.map((__, j) => (i === j ? -1 : 1))), idOrder }
}

function pairsOf({ idOrder }: Pick<CounterState, 'idOrder'>): Pair[] {
  return (idOrder ?? []).flatMap((row, i) => row.flatMap((is, j): Pair[] => (is ? [[i, j]] : [])))
}

function allOrders(nodes: readonly number[]): number[][] {
  if (nodes.length < 2) return [[...nodes]]
  return nodes.flatMap((node, i) => allOrders(nodes.toSpliced(i, 1)).map(rest => [node, ...rest]))
}

function ordersWith(n: number, pairs: readonly Pair[]): number[][] {
  return allOrders([...Array(n).keys()]).filter(order =>
    pairs.every(([later, earlier]) => order.indexOf(earlier) < order.indexOf(later)),
  )
}

/** Returns the sequences of templates over all total orders that satisfy the constraints. */
function templateSequences(templates: readonly number[], pairs: readonly Pair[]): Set<string> {
  return new Set(ordersWith(templates.length, pairs).map(order => `${order.map(one => templates[one])}`))
}

/** Permutes a total order so that the dropped constraints hold again, as `assignIds` does for a counterexample. */
function restoreDropped(order: readonly number[], dropped: readonly DroppedConstraint[]): number[] {
  const result = [...order]
  for (const { first, second } of [...dropped].reverse()) {
    const all = [...first, ...second]
    const places = all.map(one => result.indexOf(one)).sort((a, b) => a - b)
    for (const [i, one] of all.entries()) result[places[i] as number] = one
  }
  return result
}

describe('the partial order of node ids', () => {
  it('admits the same sequences of templates once redundant constraints are dropped', async () => {
    await fc.assert(
      fc.property(cases, one => {
        const dropped: DroppedConstraint[] = []
        const idOrder = reduceIdOrder(counterStateOf(one), constraint => dropped.push(constraint))
        const remaining = pairsOf({ idOrder })
        expect(remaining).toEqual(transitiveClosure(one.templates.length, remaining))
        expect(templateSequences(one.templates, remaining)).toEqual(templateSequences(one.templates, one.pairs))
        for (const order of ordersWith(one.templates.length, remaining)) {
          const real = restoreDropped(order, dropped)
          expect(ordersWith(one.templates.length, one.pairs)).toContainEqual(real)
          expect(real.map(node => one.templates[node])).toEqual(order.map(node => one.templates[node]))
        }
      }),
    )
  })

  it('is dropped entirely among interchangeable nodes', () => {
    const one: Case = {
      templates: [4, 4, 4],
      pairs: transitiveClosure(3, [
        [1, 0],
        [2, 1],
      ]),
    }
    const dropped: DroppedConstraint[] = []
    expect(reduceIdOrder(counterStateOf(one), constraint => dropped.push(constraint))).toBeUndefined()
    expect(restoreDropped([2, 1, 0], dropped)).toEqual([0, 1, 2])
  })

  it('is implied by another exactly when a permutation within classes maps its constraints into the other', async () => {
    const both = fc.tuple(cases, fc.iterator(fc.boolean()), fc.boolean())
    let found = 0
    await fc.assert(
      fc.property(both, ([stronger, keeps, swaps]) => {
        const n = stronger.templates.length
        const classOf = stronger.templates.map(template => stronger.templates.indexOf(template))
        const moved = (node: number) =>
          swaps ? (stronger.templates.lastIndexOf(stronger.templates[node] as number) as number) : node
        const kept = stronger.pairs.filter(() => keeps.next().value)
        const weaker = transitiveClosure(
          n,
          swaps ? kept.map(([a, b]): Pair => [moved(a), b]).filter(([a, b]) => a !== b) : kept,
        )
        if (weaker.some(([a, b]) => a === b)) return
        const permutations = allOrders([...Array(n).keys()]).filter(to =>
          to.every((image, i) => classOf[image] === classOf[i]),
        )
        const wanted = permutations.some(to =>
          weaker.every(([a, b]) => stronger.pairs.some(([c, d]) => c === to[a] && d === to[b])),
        )
        if (wanted) found++
        expect(isImpliedBy(constraintsOf(n, weaker), constraintsOf(n, stronger.pairs), classOf)).toBe(wanted)
      }),
    )
    expect(found).toBeGreaterThan(0)
  })

  it('supports more than 32 nodes', () => {
    const n = 40
    const chain = transitiveClosure(
      n,
      [...Array(n - 1).keys()].map(i => [i + 1, i]),
    )
    const alone = [...Array(n).keys()]
    expect(isImpliedBy(constraintsOf(n, [[39, 0]]), constraintsOf(n, chain), alone)).toBe(true)
    expect(isImpliedBy(constraintsOf(n, [[0, 39]]), constraintsOf(n, chain), alone)).toBe(false)
    expect(isImpliedBy(constraintsOf(n, [[0, 39]]), constraintsOf(n, chain), Array(n).fill(0))).toBe(true)
  })

  it('is implied by every order while it is empty', () => {
    const idOrder: IdOrder | undefined = undefined
    expect(reduceIdOrder({ groups: [], relation: [], idOrder })).toBeUndefined()
    expect(isImpliedBy(constraintsOf(0, []), constraintsOf(2, [[1, 0]]), [0, 1])).toBe(true)
    expect(isImpliedBy(constraintsOf(2, [[1, 0]]), constraintsOf(0, []), [0, 1])).toBe(false)
  })
})
