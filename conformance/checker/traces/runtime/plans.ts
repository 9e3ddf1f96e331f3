import type { RuleChecker } from './rules.ts'

/** Without this rule, the first sign of such an error would be a message that the replay has not sent. */
export function planRules(): RuleChecker {
  let error: string | undefined
  return {
    saw: one => {
      if (one.kind === 'planError') error = one.error
      return undefined
    },
    took: ({ signals }) => {
      const recorded = error
      error = undefined
      if (recorded === undefined || signals.some(one => one.kind === 'PlanFailed')) return undefined
      return { rule: 'planned', why: `the plan failed with ${JSON.stringify(recorded)}, but the replay computes one` }
    },
  }
}
