/**
 * A persistent vector for long lists that are updated by index: a 32-way trie, shared between versions, and a tail with the last
 * items. An update copies one node on each level. Most appends copy only the tail.
 */
export interface Parts<T> {
  readonly tree: Branch
  /** By how many bits an index is shifted to choose among the branches at the root. */
  readonly shift: number
  /** The number of items in the tree, whose leaves are always full. */
  readonly stored: number
  readonly tail: readonly T[]
}

type Branch = readonly unknown[]

/** Shorter lists are copied as a whole, which is quicker. */
export const worthParts = 128
const bits = 5
const width = 1 << bits
const mask = width - 1

export function partsOf<T>(items: readonly T[]): Parts<T> {
  let parts: Parts<T> = { tree: [], shift: bits, stored: 0, tail: items.slice(0, width) }
  for (let at = width; at < items.length; at += width) parts = withTail(parts, items.slice(at, at + width))
  return parts
}

export function countOf({ stored, tail }: Parts<unknown>): number {
  return stored + tail.length
}

export function partItem<T>(parts: Parts<T>, index: number): T | undefined {
  if (index >= parts.stored) return parts.tail[index - parts.stored]
  if (index < 0) return undefined
  let branch = parts.tree
  for (let shift = parts.shift; shift > 0; shift -= bits) branch = branch[(index >>> shift) & mask] as Branch
  return branch[index & mask] as T
}

export function allItems<T>(parts: Parts<T>): T[] {
  const items: T[] = []
  for (let i = 0, count = countOf(parts); i < count; i++) items.push(partItem(parts, i) as T)
  return items
}

/** Replaces the item at an existing index. */
export function rewritten<T>({ tree, shift, stored, tail }: Parts<T>, index: number, item: T): Parts<T> {
  return index < stored
    ? { tree: copyPath(tree, shift, 0, index, item), shift, stored, tail }
    : { tree, shift, stored, tail: copyWith(tail, index - stored, item) }
}

export function lengthened<T>(parts: Parts<T>, item: T): Parts<T> {
  const { tree, shift, stored, tail } = parts
  return tail.length < width ? { tree, shift, stored, tail: copyPlus(tail, item) } : withTail(parts, [item])
}

/** Moves the full tail into the tree, which gains a level if it is full, and makes `next` the tail. */
function withTail<T>({ tree, shift, stored, tail }: Parts<T>, next: readonly T[]): Parts<T> {
  const full = stored >>> shift === width
  const higher = full ? shift + bits : shift
  return {
    tree: copyPath(full ? [tree] : tree, higher, bits, stored, tail),
    shift: higher,
    stored: stored + width,
    tail: next,
  }
}

function copyPath(branch: Branch, shift: number, downTo: number, index: number, replacement: unknown): Branch {
  const at = (index >>> shift) & mask
  return copyWith(
    branch,
    at,
    shift === downTo ? replacement : copyPath((branch[at] ?? []) as Branch, shift - bits, downTo, index, replacement),
  )
}

/** Several times as quick as an array's own `with`. */
export function copyWith<T>(items: readonly T[], index: number, item: T): T[] {
  const copy = items.slice()
  copy[index] = item
  return copy
}

/** Allocates the exact length, whereas spreading and pushing reserve seventeen spare slots. */
export function copyPlus<T>(items: readonly T[], item: T): T[] {
  return items.toSpliced(items.length, 0, item)
}
