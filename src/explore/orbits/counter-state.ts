import { mix } from '../tables/packing.ts'
/**
 * A set of interchangeable nodes: they have the same label (template, block and ring status), and no other node's local state
 * tells them apart. Only the size of the set is part of the state's encoding.
 */
export interface Group {
  /** An id of `Templates`. Code that builds a quotient of a state puts the id of an equivalence class here. */
  readonly template: number
  readonly block: number
  /** An id of `RingStatuses`. */
  readonly status: number
  /** The indices of the nodes. They are meaningful only within this state, because storing a state renumbers them. */
  readonly nodes: readonly number[]
}

/**
 * The nodes of a global state under counter abstraction. Local states refer to peers, so counts alone are not enough:
 * `relation[i][j]` is the bucket in which a node of group `i` has the nodes of group `j`. The diagonal describes the
 * other nodes of the same group, and is -1 for a group of one node.
 */
export interface CounterState {
  readonly groups: readonly Group[]
  readonly relation: readonly (readonly number[])[]
  /** The constraints on the order of node ids. The field is absent while there are none. */
  readonly idOrder?: IdOrder | undefined
}

/**
 * A strict partial order on groups, transitively closed. `idOrder[i][j]` means that the nodes of group `j` precede
 * those of group `i`.
 */
export type IdOrder = readonly (readonly boolean[])[]

/** Carries an order over to new groups, where new group `i` is all or part of old group `from[i]`. */
export function inheritOrder(idOrder: IdOrder | undefined, from: readonly number[]): IdOrder | undefined {
  return idOrder && from.map(i => from.map(j => (idOrder[i] as readonly boolean[])[j] as boolean))
}

export function isBefore({ idOrder }: CounterState, first: number, second: number): boolean {
  return idOrder?.[second]?.[first] ?? false
}

interface CounterStateOf<G extends Group> {
  readonly groups: readonly G[]
  readonly relation: readonly (readonly number[])[]
  readonly idOrder: IdOrder | undefined
}

/** Merges all groups whose nodes are interchangeable and equally constrained by `idOrder`. */
export function mergeGroups<G extends Group>(
  groups: readonly G[],
  relation: readonly (readonly number[])[],
  haveSameLabel: (a: G, b: G) => boolean = sameLabel,
  idOrder?: IdOrder,
): CounterStateOf<G> {
  const n = groups.length
  /** Maps each group to the first group of the set that it is merged with. */
  const firstOf: number[] = []
  let anyMerged = false
  for (let j = 0; j < n; j++) {
    let first = j
    for (let i = 0; i < j && first === j; i++)
      if (
        firstOf[i] === i &&
        haveSameLabel(groups[i] as G, groups[j] as G) &&
        areInterchangeable(i, j, groups, relation)
      )
        if (!idOrder || sameConstraints(i, j, idOrder)) first = i
    firstOf.push(first)
    anyMerged ||= first !== j
  }
  if (!anyMerged) return { groups, relation, idOrder }
  const firsts = firstOf.filter((first, i) => first === i)
  return {
    groups: firsts.map(i => {
      const members = groups.filter((_, j) => firstOf[j] === i)
      return members.length === 1
        ? (groups[i] as G)
        : { ...(groups[i] as G), nodes: members.flatMap(group => group.nodes) }
    }),
    relation: firsts.map(i => {
      const row = relation[i] as readonly number[]
      // The diagonal of a merged group is the relation between any two of its parts.
      const other = firstOf.findIndex((first, j) => first === i && j !== i)
      return firsts.map(j => (i === j && other >= 0 ? row[other] : row[j]) as number)
    }),
    idOrder: inheritOrder(idOrder, firsts),
  }
}

export function sameLabel(a: Group, b: Group): boolean {
  return a.template === b.template && a.block === b.block && a.status === b.status
}

/** Tests whether swapping a node of group `i` with one of group `j` leaves `relation` unchanged. */
export function areInterchangeable(
  i: number,
  j: number,
  groups: readonly Group[],
  relation: readonly (readonly number[])[],
): boolean {
  const [rowI, rowJ] = [relation[i] as readonly number[], relation[j] as readonly number[]]
  const inner = rowI[j] as number
  if (rowJ[i] !== inner) return false
  if ((groups[i] as Group).nodes.length > 1 && rowI[i] !== inner) return false
  if ((groups[j] as Group).nodes.length > 1 && rowJ[j] !== inner) return false
  for (let k = 0; k < groups.length; k++) {
    if (k === i || k === j) continue
    const row = relation[k] as readonly number[]
    if (rowI[k] !== rowJ[k] || row[i] !== row[j]) return false
  }
  return true
}

/** Tests whether two groups are unordered with respect to each other, and ordered equally against every other group. */
function sameConstraints(i: number, j: number, idOrder: IdOrder): boolean {
  const [rowI, rowJ] = [idOrder[i] as readonly boolean[], idOrder[j] as readonly boolean[]]
  return idOrder.every((row, k) => row[i] === row[j] && rowI[k] === rowJ[k])
}

/**
 * Returns a permutation of the groups that nearly always is independent of their given order. This is canonical
 * labelling of a graph by colour refinement and individualisation, without backtracking: when refinement leaves a tie,
 * the first tied group gets a new colour. If the tied groups were not symmetric, one orbit may be stored under several
 * encodings. That costs states but is sound, because the result always is a permutation of the same state.
 */
export function canonicalOrder({ groups, relation, idOrder }: CounterState): readonly number[] {
  const n = groups.length
  const colours = new Int32Array(n)
  for (let i = 0; i < n; i++) {
    const { template, nodes, status } = groups[i] as Group
    colours[i] = mix(template, nodes.length + 64 * status)
  }
  let order = sortedByColour(colours)
  let tie = firstTie(order, colours)
  if (tie < 0) return order
  const edges = edgeColours(groups, relation, idOrder)
  for (;;) {
    refineColours(colours, edges)
    order = sortedByColour(colours)
    tie = firstTie(order, colours)
    if (tie < 0) return order
    const first = order[tie] as number
    colours[first] = mix(colours[first] as number, 0x5bd1e995)
  }
}

function sortedByColour(colours: Int32Array): number[] {
  const order: number[] = []
  for (let i = 0; i < colours.length; i++) {
    const colour = colours[i] as number
    let at = i
    for (; at > 0 && (colours[order[at - 1] as number] as number) > colour; at--) order[at] = order[at - 1] as number
    order[at] = i
  }
  return order
}

/** Returns the first position in `order` whose group has the same colour as the next, or -1 if all colours differ. */
function firstTie(order: readonly number[], colours: Int32Array): number {
  for (let i = 0; i + 1 < order.length; i++)
    if (colours[order[i] as number] === colours[order[i + 1] as number]) return i
  return -1
}

/** Colours each ordered pair of groups, row by row, with a hash of their buckets, shared block and id order. */
function edgeColours(
  groups: readonly Group[],
  relation: CounterState['relation'],
  idOrder: IdOrder | undefined,
): Int32Array {
  const n = groups.length
  const result = new Int32Array(n * n)
  for (let i = 0; i < n; i++)
    for (let j = 0; j < n; j++) {
      const sameBlock = (groups[i] as Group).block === (groups[j] as Group).block ? 1 : 0
      const buckets = mix(
        (relation[i] as readonly number[])[j] as number,
        (relation[j] as readonly number[])[i] as number,
      )
      const ordered = idOrder ? orderColour(idOrder, i, j) : 0
      result[i * n + j] = mix(buckets, sameBlock + 2 * ordered)
    }
  return result
}

function orderColour(idOrder: IdOrder, i: number, j: number): number {
  if (idOrder[i]?.[j]) return 1
  return idOrder[j]?.[i] ? 2 : 0
}

/** Runs three rounds of colour refinement: each colour is hashed with the multiset of its neighbours' colours. */
function refineColours(colours: Int32Array, edges: Int32Array): void {
  const n = colours.length
  const next = new Int32Array(n)
  for (let round = 0; round < 3; round++) {
    for (let i = 0; i < n; i++) {
      let sum = 0
      for (let j = 0; j < n; j++) if (i !== j) sum = (sum + mix(edges[i * n + j] as number, colours[j] as number)) | 0
      next[i] = mix(mix(colours[i] as number, edges[i * n + i] as number), sum)
    }
    colours.set(next)
  }
}

/** Reorders the groups, and renumbers the non-negative blocks in the order of their first occurrence. */
export function permuted<G extends Group>(
  { groups, relation, idOrder }: CounterStateOf<G>,
  order: readonly number[],
): CounterStateOf<G> {
  const blocks = new Map<number, number>()
  return {
    groups: order.map(i => {
      const group = groups[i] as G
      if (group.block < 0) return group
      const block = blocks.get(group.block) ?? blocks.size
      blocks.set(group.block, block)
      return { ...group, block }
    }),
    relation: order.map(i => order.map(j => (relation[i] as readonly number[])[j] as number)),
    idOrder: inheritOrder(idOrder, order),
  }
}

/** Encodes a state as numbers. The encoding has the size of each group but not its nodes. */
export function encode({ groups, relation, idOrder }: CounterState): number[] {
  const numbers = [groups.length]
  for (const { template, block, status, nodes } of groups) numbers.push(template, block, status, nodes.length)
  for (const row of relation) for (const bucket of row) numbers.push(bucket)
  for (const row of idOrder ?? []) {
    const earlier = row.flatMap((isEarlier, j) => (isEarlier ? [j] : []))
    numbers.push(earlier.length, ...earlier)
  }
  return numbers
}

/** Decodes the result of `encode`, starting at index `at`. `assignNodes` supplies the nodes of each group in turn. */
export function decode(
  numbers: ArrayLike<number>,
  at: number,
  assignNodes: (template: number, count: number) => readonly number[],
): CounterState {
  const n = numbers[at] as number
  const groups: Group[] = []
  for (let i = 0; i < n; i++) {
    const from = at + 1 + 4 * i
    const [template, count] = [numbers[from] as number, numbers[from + 3] as number]
    groups.push({
      template,
      block: numbers[from + 1] as number,
      status: numbers[from + 2] as number,
      nodes: assignNodes(template, count),
    })
  }
  const from = at + 1 + 4 * n
  const relation = groups.map((_, i) => groups.map((__, j) => numbers[from + n * i + j] as number))
  return { groups, relation, idOrder: decodeIdOrder(numbers, from + n * n, n) }
}

function decodeIdOrder(numbers: ArrayLike<number>, from: number, n: number): IdOrder | undefined {
  if (from >= numbers.length) return undefined
  const result = Array.from({ length: n }, () => Array<boolean>(n).fill(false))
  let at = from
  for (const row of result) {
    const count = numbers[at++] as number
    for (let k = 0; k < count; k++) row[numbers[at++] as number] = true
  }
  return result
}
