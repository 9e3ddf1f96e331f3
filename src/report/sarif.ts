import type { Diagnostic } from '../core/diagnostic.ts'
import type { AnyMachine } from '../core/machine.ts'
import { firstStep } from '../explore/results/rootless.ts'
import type { Severity } from '../lang/tree.ts'
import { plain } from './escape.ts'
import {
  type Case,
  type Checked,
  isAsExpected,
  isExpectedViolation,
  type LocatedFinding,
  whyIncomplete,
} from './junit.ts'

const schema = 'https://json.schemastore.org/sarif-2.1.0.json'

/** The results as SARIF 2.1.0. Locations are lines of the specs, with relative paths, and counterexamples are code flows. */
export function sarif(
  all: readonly Checked[],
  version: string,
  machines: readonly AnyMachine[],
  cases: readonly Case[] = [],
): object {
  const rules = new Map<string, object>()
  const results = all.flatMap(one => [
    ...(isAsExpected(one) ? [] : failures(one)),
    ...oneSidedConditions(one, machines),
    ...(one.diagnostics ?? []).map(diagnostic => diagnosticResult(one, diagnostic)),
  ])
  results.push(...cases.filter(one => one.status === 'FAILED').map(caseResult))
  for (const one of all)
    for (const { name, text } of one.properties)
      rules.set(ruleOf(one, name), {
        id: ruleOf(one, name),
        name,
        shortDescription: message(text || name),
      })
  for (const { ruleId } of results as { ruleId: string }[])
    if (!rules.has(ruleId))
      rules.set(ruleId, { id: ruleId, name: ruleId, shortDescription: message(builtIn[ruleId] ?? ruleId) })
  const ids = [...rules.keys()]
  return {
    $schema: schema,
    version: '2.1.0',
    runs: [
      {
        tool: { driver: { name: 'Muster', version, rules: [...rules.values()] } },
        columnKind: 'utf16CodeUnits',
        results: results.map(one => ({ ...one, ruleIndex: ids.indexOf((one as { ruleId: string }).ruleId) })),
      },
    ],
  }
}

function failures(one: Checked): object[] {
  const why = whyIncomplete(one)
  const findings = one.report.findings.filter(finding => !isExpectedViolation(one, finding))
  return [
    ...findings.map(finding => violationResult(one, finding)),
    ...one.report.vacuous.map(what => note(one, 'vacuous', 'warning', `never reached: ${what}`)),
    ...(why === undefined ? [] : [note(one, 'incomplete', 'warning', why)]),
    ...(one.expected ? one.unmet.map(what => note(one, 'expect', 'error', what)) : []),
  ]
}

function caseResult({ suite, name, title, details, at }: Case): object {
  return {
    ruleId: 'failed',
    level: 'error',
    message: message(details ? `${title}\n${details}` : title),
    ...(at && { locations: [locationOf(at.file, at.line)] }),
    partialFingerprints: { 'muster/v1': plain(`${suite}/${name}`) },
  }
}

const builtIn: Readonly<Record<string, string>> = {
  vacuous: 'the result is vacuous: an intended situation was never reached',
  incomplete: 'the search is incomplete',
  expect: 'the result differs from the expected one',
  failed: 'a test has failed',
  guard: 'a condition was always true or always false',
}

function violationResult(one: Checked, finding: LocatedFinding): object {
  const properties = new Map(one.properties.map(property => [property.name, property]))
  const source = properties.get(finding.property) ?? one
  const { own } = finding
  const [line = source.line, ...more] = own?.lines ?? []
  const location = locationOf(source.file, line)
  const steps = finding.steps.map((step, i) => ({
    location: { ...location, message: message(`${i + firstStep(finding)}. ${step.text}`) },
    nestingLevel: 0,
    executionOrder: i + 1,
    state: Object.fromEntries(step.changes.map((change, k) => [`${k}`, message(change)])),
  }))
  return {
    ruleId: ruleOf(one, finding.property),
    level: own?.severity ?? properties.get(finding.property)?.severity ?? 'error',
    message: message(
      own
        ? finding.text
        : `${finding.property} is violated after ${finding.length} steps in ${one.report.model}: ${finding.text}`,
    ),
    locations: [location],
    ...(more.length > 0 && { relatedLocations: more.map(other => locationOf(source.file, other)) }),
    partialFingerprints: {
      'muster/v1': `${one.report.model}/${finding.property}${own ? `/${plain(own.identity)}` : ''}`,
    },
    ...(steps.length > 0 && { codeFlows: [{ threadFlows: [{ locations: steps }] }] }),
  }
}

function ruleOf({ rules, report }: Checked, property: string): string {
  return `${rules ?? report.model}/${property}`
}

/** The result for a diagnostic from parsing the file. */
function diagnosticResult(
  { file, report }: Checked,
  { severity, code, message: text, span, hint }: Diagnostic,
): object {
  return {
    ruleId: code,
    level: severity,
    message: message(hint === undefined ? text : `${text} (${hint})`),
    locations: [locationOf(file, span.line, span.column)],
    partialFingerprints: { 'muster/v1': `${report.model}/${code}/${span.line}` },
  }
}

function note(one: Checked, ruleId: string, level: Severity, text: string): object {
  return {
    ruleId,
    level,
    message: message(`${one.report.model}: ${text}`),
    locations: [locationOf(one.file, one.line)],
    partialFingerprints: { 'muster/v1': `${one.report.model}/${ruleId}/${plain(text)}` },
  }
}

/** Notes for the conditions that were always true or always false. */
function oneSidedConditions(one: Checked, machines: readonly AnyMachine[]): object[] {
  return one.report.oneSided.flatMap(({ machine, site, seen }) => {
    const source = machines.find(({ name }) => name === machine)?.sites[site]
    if (!source || seen === 'never') return []
    return [
      {
        ruleId: 'guard',
        level: 'note',
        message: message(`${one.report.model}: \`${source.text}\` was always ${seen}`),
        locations: [locationOf(source.file, source.line, source.column)],
        partialFingerprints: { 'muster/v1': `${one.report.model}/${machine}/${source.line}:${source.column}` },
      },
    ]
  })
}

/** Braces are doubled: `{1}` in a message stands for its second argument (SARIF 2.1.0, 3.11.5). */
function message(text: string): { readonly text: string } {
  return { text: plain(text).replace(/[{}]/g, '$&$&') }
}

function locationOf(file: string, line: number, column = 1): object {
  const uri = file.split(/[\\/]/).map(encodeURIComponent).join('/')
  return {
    physicalLocation: { artifactLocation: { uri }, region: { startLine: Math.max(1, line), startColumn: column } },
  }
}
