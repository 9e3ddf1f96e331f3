import type { ScenarioFailure, ScenarioResult } from '../simulate/scenario.ts'
import type { Case } from './junit.ts'

/** Lists the failed scenarios with the values that they inspected, then the number that passed. */
export function scenariosText(results: readonly ScenarioResult[]): string {
  if (results.length === 0) return ''
  const failed = results.filter(one => !one.ok)
  const failureLines = failed.flatMap(({ title, failure: { file, line, why, values } }) => [
    `scenario "${title}" fails (${file}:${line}): ${why}`,
    ...values.map(one => `        ${one.name}: ${one.value}`),
  ])
  const warnings = results.flatMap(one =>
    one.ok && one.warning ? `scenario "${one.title}": ${warningText(one.warning)}` : [],
  )
  const passed = results.length - failed.length
  return [...warnings, ...failureLines, `${passed} of ${results.length} scenarios pass`]
    .map(line => `${line}\n`)
    .join('')
}

export function warningText({ file, line, why }: ScenarioFailure): string {
  return `warning: ${file}:${line}: ${why}`
}

/** The results of scenarios as JSON. */
export function scenariosJson(results: readonly ScenarioResult[]): object[] {
  return results.map(one => (one.ok ? one : { ok: one.ok, title: one.title, ...one.failure }))
}

/** The result of a scenario, for JUnit and SARIF. */
export function scenarioCase(result: ScenarioResult): Case {
  const named = { suite: 'scenarios', name: result.title, title: `scenario "${result.title}"` }
  if (result.ok) return { ...named, status: 'ok' }
  const { file, line, why, values } = result.failure
  const details = [`${file}:${line}: ${why}`, ...values.map(one => `${one.name}: ${one.value}`)].join('\n')
  return { ...named, status: 'FAILED', details, at: { file, line } }
}
