import type { Finding, Report } from './report.ts'

/** What these functions need of the state space. */
interface Space {
  readonly hasRoot: boolean
}

/** From a root, the first action of a path chooses the initial state and does not count as a step. */
export function withoutChoice({ hasRoot }: Space, finding: Finding): Finding {
  return hasRoot ? { ...finding, length: finding.path.length - 1 } : finding
}

/** The number of a counterexample's first step: the choice of an initial state is step 0. */
export function firstStep({ path, length }: Finding): number {
  return path.length > length ? 0 : 1
}

/** Counts as TLC does: a search stores the root of several initial states, which is no state. */
export function withoutRoot(space: Space, report: Report): Report {
  if (!space.hasRoot) return report
  const findings = report.findings.map(one => withoutChoice(space, one))
  const undecided = report.undecided?.map(one => ({ ...one, run: withoutChoice(space, one.run) }))
  return {
    ...report,
    ...(undecided && { undecided }),
    distinct: report.distinct - 1,
    generated: report.generated - 1,
    findings,
  }
}
