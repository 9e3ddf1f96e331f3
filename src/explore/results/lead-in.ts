import type { Parts } from '../state/parts.ts'
import type { EarlyStep } from '../world/taken.ts'
import { stepReport } from './path.ts'
import type { Finding } from './report.ts'
import { changesOf } from './step-text.ts'

/** Gives a finding with an empty path the steps that led to the initial state, up to the one that failed. */
export function withLeadIn(space: { parts: Parts; early: readonly EarlyStep[] }, finding: Finding): Finding {
  const { parts, early } = space
  if (finding.length > 0 || early.length === 0) return finding
  const failing = early.findIndex(step => step.failed.some(one => one.property === finding.property))
  const leadIn = early
    .slice(0, failing < 0 ? undefined : failing + 1)
    .map(({ from, next, taken }) =>
      taken
        ? stepReport(parts, from, taken)
        : { action: 0, text: 'all nodes start', changes: changesOf(parts, from, next) },
    )
  return { ...finding, leadIn }
}
