import type { Mutant } from '../lang/mutants.ts'
import { type Colours, plain, wrapped } from './check-text.ts'

export type MutantStatus = 'killed' | 'survived' | 'looks equivalent' | 'undecided' | 'not reached' | 'does not check'

export interface Outcome {
  readonly mutant: Mutant
  readonly fate: MutantStatus
  /** The model that detected the mutant, and its finding. */
  readonly by?: string
}
/** Where a mutant has had another value than the original. The examples are scenarios, and searches that expect a violation. */
export interface Reached {
  readonly mutant: Mutant
  readonly reach: 'under a property' | 'by examples' | 'never'
  /** The checks of that kind. */
  readonly by: readonly string[]
}

interface NamedMutant {
  readonly name: string
  readonly caught: boolean
  readonly by: readonly string[]
}

/** The share of each file's mutants that searches and walks reach, followed by the others. */
export function reachText(all: readonly Reached[], ink: Colours = plain): string {
  const share = (some: readonly Reached[]): string => {
    const reached = some.filter(one => one.reach === 'under a property').length
    return `${reached} of ${some.length} (${((100 * reached) / Math.max(1, some.length)).toFixed(0)} %)`
  }
  const those = (reach: Reached['reach']): Reached[] => all.filter(one => one.reach === reach)
  return `${[
    `${ink.bold('weak mutation')}  ${share(all)} have another value in a search or walk that holds`,
    ...[...Map.groupBy(all, one => one.mutant.file)].map(([file, own]) => `  ${file}: ${share(own)}`),
    ...listed('another value only in scenarios and counterexamples', those('by examples'), ink),
    ...listed('never another value', those('never'), ink),
  ].join('\n')}\n`
}

/** The mutation score by operator, followed by every mutant that was reached and not killed, with its line. */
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
    ...(['survived', 'undecided', 'looks equivalent'] as const).flatMap(fate =>
      listed(
        fate,
        results.filter(one => one.fate === fate),
        ink,
      ),
    ),
    ...(named.length > 0 ? [ink.bold('named mutants')] : []),
    ...named.map(one => `  ${one.caught ? ink.good('caught') : ink.bad('MISSED')} ${one.name} by ${one.by.join(', ')}`),
  ].join('\n')}\n`
}

function listed(title: string, found: readonly Pick<Outcome, 'mutant'>[], ink: Colours): string[] {
  if (found.length === 0) return []
  const line = ({ mutant }: Pick<Outcome, 'mutant'>): string =>
    `  ${mutant.file}:${mutant.span.line}:${mutant.span.column}: ${mutant.operator}: ${changeText(mutant)}`
  return [ink.bold(title), ...found.flatMap(one => wrapped(line(one), 6))]
}

export function changeText({ from, to }: Mutant): string {
  const short = (text: string): string => text.replace(/\s+/g, ' ').replace(/^(.{59}).{2,}/, '$1…')
  return `${short(from)}${to === '' ? '' : ` → ${short(to)}`}`
}

/** The machine-readable result of `muster mutate`, version 1. */
export function mutationJson(
  reached: readonly Reached[],
  results: readonly Outcome[],
  named: readonly NamedMutant[],
): object {
  const described = ({ name, operator, file, span: { line, column }, from, to }: Mutant): object => ({
    name,
    operator,
    file,
    line,
    column,
    from,
    to,
  })
  return {
    version: 1,
    weak: reached.map(({ mutant, reach, by }) => ({ ...described(mutant), reach, by })),
    mutants: results.map(({ mutant, fate, by }) => ({ ...described(mutant), fate, ...(by !== undefined && { by }) })),
    named,
  }
}
