import type { ScenarioResult } from '../runtime/simulated/scenario.ts'

/** What went wrong, with the parts of nodes that were looked at; and how many went as they say. */
export function scenariosText(results: readonly ScenarioResult[]): string {
  if (results.length === 0) return ''
  const failed = results.filter(one => !one.ok)
  const failureLines = failed.flatMap(({ title, failure: { file, line, why, values } }) => [
    `scenario "${title}" fails (${file}:${line}): ${why}`,
    ...values.map(one => `        ${one.name}: ${one.value}`),
  ])
  const passed = results.length - failed.length
  return [...failureLines, `${passed} of ${results.length} scenarios pass`].map(line => `${line}\n`).join('')
}

/** The same for machines. */
export function scenariosJson(results: readonly ScenarioResult[]): object[] {
  return results.map(one => (one.ok ? one : { ok: one.ok, title: one.title, ...one.failure }))
}
