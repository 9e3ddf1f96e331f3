import path from 'node:path'
import { relative } from '../../explore-runner/reports.ts'
import type { Checked } from '../../report/junit.ts'
import type { CibCheck } from './check.ts'
import { properties } from './finding.ts'

/** Converts a result for JUnit and SARIF, without the accepted findings. */
export function checkedOf(
  { file: given, verdict, findings: all, reasons, explored }: CibCheck,
  cpuSeconds: number,
): Checked {
  const file = relative(path.resolve(given))
  const counting = all.filter(one => one.accepted === undefined)
  const findings = counting.map(({ property, severity, lines, meaning, remedy, schedule }) => ({
    property,
    text: remedy ? `${meaning} Remedy: ${remedy}` : meaning,
    length: schedule.length,
    path: [],
    steps: schedule.map((text, action) => ({ action, text, changes: [] })),
    own: { severity, lines, identity: meaning },
  }))
  const { distinct = 0, generated = 0, searched: depth = 0, runs: reducerRuns = 0 } = explored ?? {}
  return {
    file,
    line: 1,
    cpuSeconds,
    unmet: [],
    rules: 'cib',
    exhaustive: explored !== undefined,
    properties: Object.entries(properties).map(([name, text]) => ({ name, text, file, line: 1 })),
    report: {
      model: file,
      verdict,
      distinct,
      generated,
      depth,
      bytes: 0,
      findings,
      vacuous: [],
      oneSided: [],
      neverTaken: [],
      bounded: 0,
      reducerRuns,
      coverage: {},
    },
    ...(reasons.length > 0 && { open: { why: reasons.join('; '), properties: Object.keys(properties) } }),
  }
}
