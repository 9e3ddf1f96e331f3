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
  /** Present if the result counts only by its `expect`, whose violations these are. It then fails exactly if something is `unmet`. */
  readonly expected?: readonly string[]
  /** A violation fails the check even if its severity is `note`. */
  readonly notesFail?: boolean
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

/** A result that is no search, such as that of a scenario. */
export interface Case {
  readonly suite: string
  readonly name: string
  readonly status: 'ok' | 'FAILED' | 'skipped'
  /** The result in one line. */
  readonly title: string
  readonly details?: string | undefined
  readonly at?: { readonly file: string; readonly line: number } | undefined
}

/**
 * The results in the XML format of Ant's JUnit task. Each model is a suite with a case for each property, and one for the search,
 * which has an error if the search was incomplete or vacuous. The report has a failure or an error exactly if a result fails.
 */
export function junit(all: readonly Checked[], cases: readonly Case[] = []): string {
  const others = [...Map.groupBy(cases, one => one.suite)].map(([name, some]) => suiteOf(name, some.map(otherCase)))
  const suites = [...all.map(suite), ...others].join('')
  return `<?xml version="1.0" encoding="UTF-8"?>\n<testsuites>\n${suites}</testsuites>\n`
}

/** Whether the result passes because it matches its `expect`, whatever the search has found. */
export function isAsExpected({ expected, unmet }: Checked): boolean {
  return expected !== undefined && unmet.length === 0
}

export function isExpectedViolation(checked: Checked, { property }: Finding): boolean {
  return isAsExpected(checked) || (checked.expected?.includes(property) ?? false)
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
  const all = [...cases, searchCase(checked), ...(checked.expected ? [expectCase(checked)] : [])]
  return suiteOf(report.model, all, ` time="${cpuSeconds.toFixed(3)}" file="${xml(file)}"`)
}

function suiteOf(name: string, cases: readonly string[], attributes: string = ''): string {
  const count = (mark: string) => cases.filter(one => one.includes(mark)).length
  const counts = `tests="${cases.length}" failures="${count('<failure')}" errors="${count('<error')}" skipped="${count('<skipped')}"`
  return `  <testsuite name="${xml(name)}" ${counts}${attributes}>\n${cases.join('')}  </testsuite>\n`
}

function testCase(suite: string, name: string, content?: string): string {
  const head = `    <testcase classname="${xml(suite)}" name="${xml(name)}" time="0"`
  return content === undefined ? `${head}/>\n` : `${head}>\n      ${content}\n    </testcase>\n`
}

function otherCase({ suite, name, status, title, details = '' }: Case): string {
  const message = `message="${xml(plain(title))}"`
  if (status === 'ok') return testCase(suite, name)
  if (status === 'skipped') return testCase(suite, name, `<skipped ${message}/>`)
  return testCase(suite, name, `<failure ${message} type="failed">${xml(plain(details))}</failure>`)
}

function expectCase({ report, unmet }: Checked): string {
  const status = unmet.length > 0 ? 'FAILED' : 'ok'
  return otherCase({ suite: report.model, name: 'expect', status, title: unmet.join('; ') })
}

function propertyCase(checked: Checked, name: string, severity: Severity, finding: Finding | undefined): string {
  const { model } = checked.report
  if (!finding) {
    const undecided = whyUndecided(checked, name)
    return testCase(model, name, undecided && `<skipped message="${undecided}"/>`)
  }
  if (severity === 'note' && !checked.notesFail)
    return testCase(model, name, `<system-out>${xml(finding.text)}</system-out>`)
  const lines = finding.steps.flatMap((step, i) => [
    `${i + firstStep(finding)}. ${step.text}`,
    ...step.changes.map(one => `     ${one}`),
  ])
  const [when, steps] = [xml(`after ${finding.length} steps: ${finding.text}`), xml(lines.join('\n'))]
  if (isExpectedViolation(checked, finding))
    return testCase(model, name, `<system-out>violated as expected ${when}\n${steps}</system-out>`)
  const type = severity === 'error' ? 'violated' : severity
  return testCase(model, name, `<failure message="violated ${when}" type="${type}">${steps}</failure>`)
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
  if (why === undefined || isAsExpected(checked)) return `${head}>\n      ${out}\n    </testcase>\n`
  const type = open === undefined ? report.verdict : 'incomplete'
  return `${head}>\n      <error message="${xml(plain(why))}" type="${type}"/>\n      ${out}\n    </testcase>\n`
}
