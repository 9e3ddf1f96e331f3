import { type CounterState, canonicalOrder, mergeGroups, permuted } from './counter-state.ts'

/** The id order as a bit matrix over nodes. The bit in row `a` and column `b` means that `b` precedes `a`. */
export interface OrderConstraints {
  readonly bits: Int32Array
  /** The number of bits that are set. */
  readonly count: number
}

/**
 * A state, separated into its canonical form without the id order and the constraints of that order. The constraints
 * number the nodes consecutively through the groups of `shape`.
 */
interface SeparatedState {
  readonly shape: CounterState
  readonly constraints: OrderConstraints
  /** Maps each node to the first node of its group in `shape`. Only the id order distinguishes nodes of one class. */
  readonly classOf: readonly number[]
}

const noConstraints: OrderConstraints = { bits: new Int32Array(0), count: 0 }

export function separateIdOrder({ groups, relation, idOrder }: CounterState): SeparatedState {
  if (!idOrder) return { shape: { groups, relation }, constraints: noConstraints, classOf: [] }
  const merged = mergeGroups(groups, relation)
  const shape = permuted(merged, canonicalOrder(merged))
  const positions = new Map<number, number>()
  const classOf: number[] = []
  for (const { nodes } of shape.groups) {
    const first = positions.size
    for (const node of nodes) {
      positions.set(node, positions.size)
      classOf.push(first)
    }
  }
  const pairs: [number, number][] = []
  for (const [i, { nodes }] of groups.entries())
    for (const [j, other] of groups.entries())
      if (idOrder[i]?.[j])
        for (const later of nodes)
          for (const earlier of other.nodes)
            pairs.push([positions.get(later) as number, positions.get(earlier) as number])
  return { shape, constraints: constraintsOf(classOf.length, pairs), classOf }
}

/** Builds the matrix from pairs `[later, earlier]`. */
export function constraintsOf(nodes: number, pairs: readonly (readonly [number, number])[]): OrderConstraints {
  const words = (nodes + 31) >>> 5
  const bits = new Int32Array(nodes * words)
  for (const [later, earlier] of pairs)
    bits[later * words + (earlier >>> 5)] = (bits[later * words + (earlier >>> 5)] as number) | (1 << (earlier & 31))
  return { bits, count: pairs.length }
}

function isSet({ bits }: OrderConstraints, nodes: number, later: number, earlier: number): boolean {
  const word = bits[later * ((nodes + 31) >>> 5) + (earlier >>> 5)] as number
  return ((word >>> (earlier & 31)) & 1) === 1
}

/**
 * Tests whether some permutation within the classes maps every constraint of `weaker` to one of `stronger`. A state
 * with the weaker constraints then has all the behaviours of the other. The backtracking search gives up after
 * `maxTries` and returns false, which is safe: it only loses a subsumption.
 */
export function isImpliedBy(weaker: OrderConstraints, stronger: OrderConstraints, classOf: readonly number[]): boolean {
  if (weaker.count === 0) return true
  if (weaker.count > stronger.count) return false
  const n = classOf.length
  /** Only nodes that occur in a constraint need an image. */
  const constrained = [...classOf.keys()].filter(a =>
    classOf.some((_, b) => isSet(weaker, n, a, b) || isSet(weaker, n, b, a)),
  )
  const images: number[] = Array(n).fill(-1)
  const taken: boolean[] = Array(n).fill(false)
  let tries = maxTries
  const fits = (a: number, image: number): boolean =>
    constrained.every(b => {
      const other = images[b] as number
      if (other < 0) return true
      if (isSet(weaker, n, a, b) && !isSet(stronger, n, image, other)) return false
      return !isSet(weaker, n, b, a) || isSet(stronger, n, other, image)
    })
  const assign = (i: number): boolean => {
    if (i === constrained.length) return true
    const a = constrained[i] as number
    for (let step = 0; step < n; step++) {
      const image = (a + step) % n
      if (taken[image] || classOf[image] !== classOf[a] || tries-- <= 0 || !fits(a, image)) continue
      images[a] = image
      taken[image] = true
      if (assign(i + 1)) return true
      taken[image] = false
      images[a] = -1
    }
    return false
  }
  return assign(0)
}

const maxTries = 2000
