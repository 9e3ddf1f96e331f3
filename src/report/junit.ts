import type { Diagnostic } from '../core/diagnostic.ts'
import type { Finding, Report } from '../explore/results/report.ts'
import { firstStep } from '../explore/results/rootless.ts'
import type { Severity } from '../lang/tree.ts'
import { plain, xml } from './escape.ts'

/** A finding of a property that can be violated in several places. `own` has its severity, its lines and a key that identifies it. */
export interface LocatedFinding extends Finding {
  readonly own?: { readonly severity: Severity; readonly lines: readonly number[]; readonly identity: string }
}

/** The result of checking one model. */
export interface Checked {
  readonly report: Omit<Report, 'findings'> & { readonly findings: readonly LocatedFinding[] }
  /** Whether the search continued after each violation. */
  readonly exhaustive?: boolean
  readonly cpuSeconds: number
  readonly unmet: readonly string[]
  /** Why the search is incomplete, and which properties are undecided. If absent, the report's limit decides. */
  readonly open?: { readonly why: string; readonly properties: readonly string[] }
  /** The prefix of the SARIF rule ids. It defaults to the model's name. */
  readonly rules?: string
  /** The diagnostics from parsing the model's file. */
  readonly diagnostics?: readonly Diagnostic[]
  /** The position of the model's declaration. */
  readonly file: string
  readonly line: number
  /** The model's properties, with their positions. */
  readonly properties: readonly {
    readonly name: string
    /** Defaults to `error`. */
    readonly severity?: Severity
    readonly file: string
    readonly line: number
    readonly text: string
  }[]
}

/**
 * The results in the XML format of Ant's JUnit task. Each model is a suite with a case for each property, and one for the search,
 * which has an error if the search was incomplete or vacuous. A finding of severity `note` does not fail.
 */
export function junit(all: readonly Checked[]): string {
  const suites = all.map(suite).join('')
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n${suites}</testsuites>\n`
}

/** The reason why a search is incomplete, if it is. */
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

/** The reason why a property without a finding is still undecided, if it is. */
function whyUndecided({ report, open, exhaustive }: Checked, name: string): string | undefined {
  if (open) return open.properties.includes(name) ? 'not every history was explored' : undefined
  if (report.undecided)
    return report.undecided.some(one => one.run.property === name)
      ? 'a run leaves the bounds before its goal'
      : undefined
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
