import { departuresOf } from '../core/deployed.ts'
import type { ClosedModel } from '../explore/model/closed.ts'
import type { Finding, Report } from '../explore/results/report.ts'

/** The machine-readable result of `muster check`, version 1. */
export function checkJson(
  results: readonly {
    readonly report: Report
    readonly closed?: Pick<ClosedModel, 'nodes'>
    readonly cpuSeconds: number
    readonly unmet: readonly string[]
    readonly notes?: readonly string[]
  }[],
): object {
  return {
    version: 1,
    models: results.map(({ report, closed, cpuSeconds, unmet, notes }) => ({
      model: report.model,
      verdict: report.verdict,
      distinct: report.distinct,
      generated: report.generated,
      depth: report.depth,
      cpuSeconds: Math.round(cpuSeconds * 1000) / 1000,
      bytes: report.bytes,
      bounded: report.bounded,
      reducerRuns: report.reducerRuns,
      ...(report.reduced !== undefined && { reduction: { notes: notes ?? [], partial: report.reduced } }),
      ...(report.limit !== undefined && { limit: report.limit, grew: report.grew }),
      ...(report.phase !== undefined && { phase: report.phase }),
      ...(report.neverTrue && { neverTrue: report.neverTrue }),
      ...(report.growing && { growing: report.growing }),
      ...(closed && departuresOf(closed.nodes).length > 0 && { notDeployed: departuresOf(closed.nodes) }),
      ...(report.assumed && { assumed: report.assumed }),
      ...(report.undecided && {
        undecided: report.undecided.map(({ bound, run }) => ({ bound, run: findingJson(run) })),
      }),
      vacuous: report.vacuous,
      oneSided: report.oneSided,
      neverTaken: report.neverTaken,
      unmetExpectations: unmet,
      findings: report.findings.map(findingJson),
    })),
  }
}

function findingJson(finding: Finding): object {
  return { ...finding, path: finding.path.join('/') }
}
