import { readFileSync } from 'node:fs'
import path from 'node:path'
import type { Diagnostic } from '../../core/diagnostic.ts'
import { type ReportRequest, relative } from '../../explore-runner/reports.ts'
import type { CorosyncConf } from '../../formats/corosync-conf.ts'
import { type Case, type Checked, junit } from '../../report/junit.ts'
import { sarif } from '../../report/sarif.ts'
import { packageRoot } from '../../spec-loader/load.ts'
import { type ConfCheck, statusText } from './finding.ts'
import type { ListedProperty } from './search.ts'

/** A checked file, with everything that the reports need. */
export interface CheckedConf {
  readonly check: ConfCheck
  readonly conf: CorosyncConf
  readonly text: string
  /** The parser's diagnostics. */
  readonly diagnostics: readonly Diagnostic[]
  /** The properties that were checked. */
  readonly properties: readonly ListedProperty[]
}

/** Renders the results as JUnit or SARIF, or prints the given JSON. */
export function confSummary(
  format: ReportRequest['format'],
  files: readonly CheckedConf[],
  json: object,
  cases?: readonly Case[],
): string {
  if (format === 'json') return `${JSON.stringify(json, null, 2)}\n`
  const checked = files.map(checkedOf)
  if (format === 'junit') return junit(checked, cases)
  const { version } = JSON.parse(readFileSync(path.join(packageRoot(), 'package.json'), 'utf8')) as { version: string }
  return `${JSON.stringify(sarif(checked, version, [], cases), null, 2)}\n`
}

/** Converts a result for JUnit and SARIF. Each finding has a line in the file, and each step lists every node's status. */
function checkedOf({ check, properties, diagnostics }: CheckedConf): Checked {
  const file = relative(path.resolve(check.file))
  const { distinct, generated, cpuSeconds, verdict, reasons, undecided } = check
  const counting = check.findings.filter(one => one.accepted === undefined)
  const findings = counting.map(({ property, meaning, remedy, schedule }) => ({
    property,
    text: remedy ? `${meaning} ${remedy}` : meaning,
    length: schedule.length,
    path: [],
    steps: schedule.map(({ action, text, nodes }) => ({
      action,
      text,
      changes: nodes.map(node => `node ${node.id}: ${statusText(node)}`),
    })),
  }))
  const found = counting.map(({ property, severity, meaning, at }) => ({
    name: property,
    severity,
    text: meaning,
    file,
    line: at?.line ?? 1,
  }))
  const held = properties
    .filter(({ name }) => !found.some(one => one.name === name))
    .map(({ name, severity, meaning }) => ({ name, severity, text: meaning, file, line: 1 }))
  return {
    file,
    line: 1,
    cpuSeconds,
    unmet: [],
    rules: 'corosync.conf',
    properties: [...found, ...held],
    diagnostics,
    report: {
      model: file,
      verdict,
      distinct,
      generated,
      depth: 0,
      bytes: 0,
      findings,
      vacuous: [],
      oneSided: [],
      neverTaken: [],
      bounded: 0,
      reducerRuns: 0,
      coverage: {},
    },
    ...(reasons.length > 0 && { open: { why: reasons.join('; '), properties: undecided } }),
  }
}
