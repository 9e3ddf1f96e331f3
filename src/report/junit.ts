import type { Diagnostic } from '../core/diagnostic.ts'
import type { Finding, Report } from '../explore/results/report.ts'
import { firstStep } from '../explore/results/rootless.ts'
import type { Severity } from '../lang/tree.ts'
import { plain, xml } from './escape.ts'

/** Where a property can be violated in several places, each finding has its own grade and lines, and what tells it from the others. */
export interface LocatedFinding extends Finding {
  readonly own?: { readonly severity: Severity; readonly lines: readonly number[]; readonly identity: string }
}

/** One model as it was checked. */
export interface Checked {
  readonly report: Omit<Report, 'findings'> & { readonly findings: readonly LocatedFinding[] }
  /** The search went on after each violation. */
  readonly exhaustive?: boolean
  readonly cpuSeconds: number
  readonly unmet: readonly string[]
  /** What was not looked at in whole, and why; without it what the report says. */
  readonly open?: { readonly why: string; readonly properties: readonly string[] }
  /** What its properties are rules of; without it the model. */
  readonly rules?: string
  /** What reading its file found. */
  readonly diagnostics?: readonly Diagnostic[]
  /** Where the model stands. */
  readonly file: string
  readonly line: number
  /** Its properties, each with its place. */
  readonly properties: readonly {
    readonly name: string
    /** Without it an error. */
    readonly severity?: Severity
    readonly file: string
    readonly line: number
    readonly text: string
  }[]
}

/**
 * The result for a CI server, in the XML that JUnit's Ant task writes: a suite a model, a case a property, and one for the
 * search itself, which fails when it was incomplete or proved nothing. What is no more than a note does not fail.
 */
export function junit(all: readonly Checked[]): string {
  const suites = all.map(suite).join('')
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n${suites}</testsuites>\n`
}

/** Why a search did not look at everything that it was to look at. */
export function whyIncomplete({ report, open }: Checked): string | undefined {
  if (open) return open.why
  return report.limit === undefined ? undefined : `stopped at the limit of ${report.limit}`
}

function suite(checked: Checked): string {
  const { report, cpuSeconds, properties, file } = checked
  const names = [...new Set([...properties.map(one => one.name), ...report.findings.map(one => one.property)])]
  const severity = (name: string) => properties.find(one => one.name === name)?.severity ?? 'error'
  const cases = names.flatMap(name => {
    const found = report.findings.filter(one => one.property === name)
    if (found.length === 0) return propertyCase(checked, name, severity(name), undefined)
    return found.map((one, i) =>
      propertyCase(checked, i === 0 ? name : `${name} ${i + 1}`, one.own?.severity ?? severity(name), one),
    )
  })
  const search = searchCase(checked)
  const all = [...cases, search]
  const count = (mark: string) => all.filter(one => one.includes(mark)).length
  const counts = `tests="${all.length}" failures="${count('<failure')}" errors="${count('<error')}" skipped="${count('<skipped')}"`
  return `  <testsuite name="${xml(report.model)}" ${counts} time="${cpuSeconds.toFixed(3)}" file="${xml(file)}">\n${all.join('')}  </testsuite>\n`
}

function propertyCase(checked: Checked, name: string, severity: Severity, finding: Finding | undefined): string {
  const head = `    <testcase classname="${xml(checked.report.model)}" name="${xml(name)}" time="0"`
  if (finding && severity === 'note')
    return `${head}>\n      <system-out>${xml(finding.text)}</system-out>\n    </testcase>\n`
  if (finding) {
    const lines = finding.steps.flatMap((step, i) => [
      `${i + firstStep(finding)}. ${step.text}`,
      ...step.changes.map(one => `     ${one}`),
    ])
    const message = xml(`violated after ${finding.length} steps: ${finding.text}`)
    const type = severity === 'error' ? 'violated' : severity
    return `${head}>\n      <failure message="${message}" type="${type}">${xml(lines.join('\n'))}</failure>\n    </testcase>\n`
  }
  const undecided = whyUndecided(checked, name)
  if (undecided) return `${head}>\n      <skipped message="${undecided}"/>\n    </testcase>\n`
  return `${head}/>\n`
}

/** Of a property that nothing was found of. */
function whyUndecided({ report, open, exhaustive }: Checked, name: string): string | undefined {
  if (open) return open.properties.includes(name) ? 'not every history was explored' : undefined
  if (report.limit !== undefined) return 'the search is incomplete'
  return report.verdict === 'violated' && !exhaustive
    ? 'the search stopped at a violation of another property'
    : undefined
}

function searchCase(checked: Checked): string {
  const { report, cpuSeconds } = checked
  const head = `    <testcase classname="${xml(report.model)}" name="search" time="${cpuSeconds.toFixed(3)}"`
  const open = whyIncomplete(checked)
  const why = open ?? (report.verdict === 'vacuous' ? `never reached: ${report.vacuous.join(', ')}` : undefined)
  const out = `<system-out>${xml(`${report.distinct} distinct, ${report.generated} generated, depth ${report.depth}`)}</system-out>`
  if (why === undefined) return `${head}>\n      ${out}\n    </testcase>\n`
  const type = open === undefined ? report.verdict : 'incomplete'
  return `${head}>\n      <error message="${xml(plain(why))}" type="${type}"/>\n      ${out}\n    </testcase>\n`
}
