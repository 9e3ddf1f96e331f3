import type { Severity } from '../lang/tree.ts'

const ranks: Readonly<Record<Severity, number>> = { error: 0, warning: 1, note: 2 }

interface Found {
  readonly severity: Severity
  readonly schedule: readonly unknown[]
}

/** A comparator that puts the most severe finding first, and breaks ties by the number of steps. */
export function bySeverity(a: Found, b: Found): number {
  return ranks[a.severity] - ranks[b.severity] || a.schedule.length - b.schedule.length
}
