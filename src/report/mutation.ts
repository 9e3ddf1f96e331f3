import type { Mutant } from '../lang/mutants.ts'
import { type Colours, plain, wrapped } from './check-text.ts'

export type MutantStatus = 'killed' | 'survived' | 'looks equivalent' | 'undecided' | 'not reached' | 'does not check'

export interface Outcome {
  readonly mutant: Mutant
  readonly fate: MutantStatus
  /** The model that detected the mutant, and its finding. */
  readonly by?: string
}
interface NamedMutant {
  readonly name: string
  readonly caught: boolean
  readonly by: readonly string[]
}

/** The mutation score by operator, followed by every mutant that was not killed, with its line. */
export function mutationText(results: readonly Outcome[], named: readonly NamedMutant[], ink: Colours = plain): string {
  const fates: readonly MutantStatus[] = ['killed', 'survived', 'looks equivalent', 'undecided', 'not reached']
  const count = (fate: MutantStatus, operator?: string) =>
    results.filter(one => one.fate === fate && (operator === undefined || one.mutant.operator === operator)).length
  const row = (name: string, operator?: string) =>
    `  ${name.padEnd(16)}${fates.map(fate => String(count(fate, operator)).padStart(fate.length + 2)).join('')}`
  const names = [...new Set(results.map(one => one.mutant.operator))].sort()
  const all = results.length - count('does not check')
  const byScenarios = results.filter(one => one.by?.startsWith('"')).length
  const percent = (n: number): string => `${((100 * n) / all).toFixed(0)} %`
  const score =
    all === 0
      ? ''
      : `, score ${percent(count('killed'))}, or ${percent(count('killed') - byScenarios)} without scenarios`
  return `${[
    `${ink.bold('mutants')}  ${all} that compile${score}`,
    `  ${'operator'.padEnd(16)}${fates.map(fate => `  ${fate}`).join('')}`,
    ...names.map(name => row(name, name)),
    row('all'),
    ...listed('survived', results, ink),
    ...listed('undecided', results, ink),
    ...listed('not reached', results, ink),
    ...listed('looks equivalent', results, ink),
    ...(named.length > 0 ? [ink.bold('named mutants')] : []),
    ...named.map(one => `  ${one.caught ? ink.good('caught') : ink.bad('MISSED')} ${one.name} by ${one.by.join(', ')}`),
  ].join('\n')}\n`
}

function listed(fate: MutantStatus, results: readonly Outcome[], ink: Colours): string[] {
  const found = results.filter(one => one.fate === fate)
  if (found.length === 0) return []
  const line = ({ mutant }: Outcome): string =>
    `  ${mutant.file}:${mutant.span.line}: ${mutant.operator}: ${changeText(mutant)}`
  return [ink.bold(fate), ...found.flatMap(one => wrapped(line(one), 6))]
}

export function changeText({ from, to }: Mutant): string {
  const short = (text: string): string => text.replace(/\s+/g, ' ').replace(/^(.{59}).{2,}/, '$1…')
  return `${short(from)}${to === '' ? '' : ` → ${short(to)}`}`
}

/** The machine-readable result of `muster mutate`, version 1. */
export function mutationJson(results: readonly Outcome[], named: readonly NamedMutant[]): object {
  return {
    version: 1,
    mutants: results.map(({ mutant: { name, operator, file, span, from, to }, fate, by }) => ({
      name,
      operator,
      file,
      line: span.line,
      column: span.column,
      from,
      to,
      fate,
      ...(by !== undefined && { by }),
    })),
    named,
  }
}
