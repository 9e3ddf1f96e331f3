/** One line of a sum of times. */
export interface Term {
  readonly what: string
  readonly ms: number
}

export function total(terms: readonly Term[]): number {
  return terms.reduce((sum, one) => sum + one.ms, 0)
}

export function longest(sums: readonly (readonly Term[])[]): readonly Term[] {
  return sums.reduce((best, one) => (total(one) > total(best) ? one : best), [])
}
