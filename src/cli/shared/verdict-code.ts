import type { Verdict } from '../../explore/results/report.ts'

/** The exit codes of `muster check`, for all kinds of target. */
export const exitCodes: Readonly<Record<Verdict, number>> = { holds: 0, violated: 1, incomplete: 2, vacuous: 3 }
export const misuse = 4

export function codeOfWorst(verdicts: readonly Verdict[]): number {
  const worst = (['violated', 'incomplete', 'vacuous'] as const).find(one => verdicts.includes(one))
  return exitCodes[worst ?? 'holds']
}
