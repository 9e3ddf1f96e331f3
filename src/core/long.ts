import { copyPlus } from './parts.ts'

/**
 * A persistent list for queue-like use (append, take, drop): the slice `from`..`upTo` of a shared array, followed by `tail`. The
 * shared array only grows at its end, beyond every existing slice, so no list ever changes.
 */
export interface Long<T> {
  readonly shared: T[]
  readonly from: number
  readonly upTo: number
  readonly tail: readonly T[]
}

/** The size from which a list uses this representation. It also bounds the tail, which most appends copy. */
export const short = 32

export function longOf<T>(items: readonly T[]): Long<T> {
  return { shared: [...items], from: 0, upTo: items.length, tail: [] }
}

export function sizeOf({ from, upTo, tail }: Long<unknown>): number {
  return upTo - from + tail.length
}

export function itemOf<T>({ shared, from, upTo, tail }: Long<T>, index: number): T | undefined {
  if (index < 0) return undefined
  return index < upTo - from ? shared[from + index] : tail[index - (upTo - from)]
}

export function itemsOf<T>({ shared, from, upTo, tail }: Long<T>): T[] {
  return [...shared.slice(from, upTo), ...tail]
}

export function appended<T>(list: Long<T>, item: T): Long<T> {
  const { tail } = list
  if (tail.length < short) return withTail(list, copyPlus(tail, item))
  // The last item stays in the tail, so that replacing it leaves the shared array unchanged.
  return withTail(extendShared(list, tail.slice(0, -1)), [tail.at(-1) as T, item])
}

/** Lists the fields explicitly, because an object spread is slower. */
function withTail<T>({ shared, from, upTo }: Long<T>, tail: readonly T[]): Long<T> {
  return { shared, from, upTo, tail }
}

/** Appends to the shared array if this slice ends where the array ends and covers most of it. Otherwise copies the slice first. */
function extendShared<T>({ shared, from, upTo }: Long<T>, items: readonly T[]): Long<T> {
  const canExtend = shared.length === upTo && from <= upTo - from + short
  const array = canExtend ? shared : shared.slice(from, upTo)
  for (const item of items) array.push(item)
  return { shared: array, from: canExtend ? from : 0, upTo: array.length, tail: [] }
}

/** Returns the first `n` items. The list must have at least `n`. */
export function taken<T>(list: Long<T>, n: number): Long<T> {
  const { from, upTo, tail } = list
  const before = upTo - from
  if (n >= before) return withTail(list, tail.slice(0, n - before))
  return { shared: list.shared, from, upTo: from + n, tail: [] }
}

/** Returns all but the first `n` items. The list must have at least `n`. */
export function dropped<T>(list: Long<T>, n: number): Long<T> {
  const { from, upTo, tail } = list
  const before = upTo - from
  const { shared } = list
  return n <= before
    ? { shared, from: from + n, upTo, tail }
    : { shared, from: upTo, upTo, tail: tail.slice(n - before) }
}
