import type { ClosedModel } from '../model/closed.ts'
import type { Finding, Report } from './report.ts'

/** With `initially`, the first action of a path chooses the initial state and does not count as a step. */
export function withoutChoice({ initial }: ClosedModel, finding: Finding): Finding {
  return initial ? { ...finding, length: finding.path.length - 1 } : finding
}

/** The number of a counterexample's first step: the choice of an initial state is step 0. */
export function firstStep({ path, length }: Finding): number {
  return path.length > length ? 0 : 1
}

/** Counts as TLC does: a search stores the root of a model with `initially`, which is no state. */
export function withoutRoot(model: ClosedModel, report: Report): Report {
  if (!model.initial) return report
  const findings = report.findings.map(one => withoutChoice(model, one))
  return { ...report, distinct: report.distinct - 1, generated: report.generated - 1, findings }
}
