/** The result of one check of a live run. It is `unchecked` if nothing is violated, but a part could not be checked. */
export interface Verdict {
  readonly verdict: 'holds' | 'violated' | 'unchecked'
  readonly violations: readonly string[]
  /** The reason for each part that could not be checked. */
  readonly unchecked: readonly string[]
}

export function verdictOf(violations: readonly string[], unchecked: readonly string[]): Verdict {
  const verdict = violations.length > 0 ? 'violated' : unchecked.length > 0 ? 'unchecked' : 'holds'
  return { verdict, violations, unchecked }
}

export function verdictText(title: string, { verdict, violations, unchecked }: Verdict): string {
  return `${[`${title}: ${verdict}`, ...violations, ...unchecked.map(why => `not checked: ${why}`)].join('\n  ')}\n`
}
