export { groupedBy } from '../core/lists.ts'

/** Retains the last item of each key, at the position of the first. */
export function distinctBy<T>(items: readonly T[], keyOf: (item: T) => unknown): T[] {
  return [...new Map(items.map(item => [keyOf(item), item])).values()]
}
