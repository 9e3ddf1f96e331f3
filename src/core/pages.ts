import { copyWith } from './parts.ts'

/**
 * A persistent representation of a large sorted map: pages of adjacent keys, shared between versions of the map. A write copies one
 * page and the list of pages.
 */
export interface Pages<K, V> {
  /** No page is empty. */
  readonly pages: readonly Page<K, V>[]
  /** A lower bound for each page, greater than every key of the previous page. The first page also takes keys below its bound. */
  readonly bounds: readonly K[]
  readonly size: number
}

interface Page<K, V> {
  readonly keys: readonly K[]
  readonly values: readonly V[]
}

/** Returns the index of a key in an ascending array, or `-1 - insertionIndex` if it is absent. */
type Search = <K>(ascending: readonly K[], key: K) => number

/** Smaller maps are copied as a whole, which is quicker. */
export const worthPages = 256
const width = 64

export function pagesOf<K, V>(keys: readonly K[], values: readonly V[]): Pages<K, V> {
  const pages: Page<K, V>[] = []
  for (let at = 0; at < keys.length; at += width)
    pages.push({ keys: keys.slice(at, at + width), values: values.slice(at, at + width) })
  return { pages, bounds: pages.map(page => page.keys[0] as K), size: keys.length }
}

export function joined<K, V, F extends 'keys' | 'values'>({ pages }: Pages<K, V>, field: F): Page<K, V>[F] {
  return ([] as unknown[]).concat(...pages.map(page => page[field])) as Page<K, V>[F]
}

export function pageValue<K, V>(all: Pages<K, V>, key: K, search: Search): V | undefined {
  const page = all.pages[pageOf(all, key, search)] as Page<K, V>
  const at = search(page.keys, key)
  return at < 0 ? undefined : page.values[at]
}

export function pagesWith<K, V>(all: Pages<K, V>, key: K, value: V, search: Search): Pages<K, V> {
  const { pages, bounds, size } = all
  const index = pageOf(all, key, search)
  const page = pages[index] as Page<K, V>
  const at = search(page.keys, key)
  if (at >= 0)
    return {
      pages: copyWith(pages, index, { keys: page.keys, values: copyWith(page.values, at, value) }),
      bounds,
      size,
    }
  const [keys, values] = [page.keys.toSpliced(-1 - at, 0, key), page.values.toSpliced(-1 - at, 0, value)]
  if (keys.length < 2 * width) return { pages: copyWith(pages, index, { keys, values }), bounds, size: size + 1 }
  const halves = pagesOf(keys, values)
  return {
    pages: pages.toSpliced(index, 1, ...halves.pages),
    bounds: bounds.toSpliced(index, 1, index === 0 ? (keys[0] as K) : (bounds[index] as K), keys[width] as K),
    size: size + 1,
  }
}

/** Removes a key. The map must contain that key and at least one other. */
export function pagesWithout<K, V>(all: Pages<K, V>, key: K, search: Search): Pages<K, V> {
  const { pages, bounds, size } = all
  const index = pageOf(all, key, search)
  const { keys, values } = pages[index] as Page<K, V>
  if (keys.length === 1) return { pages: pages.toSpliced(index, 1), bounds: bounds.toSpliced(index, 1), size: size - 1 }
  const at = search(keys, key)
  const rest = { keys: keys.toSpliced(at, 1), values: values.toSpliced(at, 1) }
  return { pages: copyWith(pages, index, rest), bounds, size: size - 1 }
}

function pageOf<K>({ bounds }: Pages<K, unknown>, key: K, search: Search): number {
  const at = search(bounds, key)
  return at >= 0 ? at : Math.max(0, -2 - at)
}
