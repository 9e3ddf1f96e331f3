// The numbers of states that `evidence.json` records. They are measurements, so a command updates them. A count in a model's own
// `expect`, such as that of a published algorithm, is a requirement.

import type { TModel } from '../lang/typed.ts'
import type { Observed } from './baseline.ts'
import type { Ledger } from './ledger.ts'

/** The model, which expects its recorded number of states unless it states one itself. */
export function withRecordedCount(model: TModel, ledger: Ledger | string): TModel {
  const { states = {} } = typeof ledger === 'string' ? {} : ledger
  if (model.expect.distinct !== undefined || !Object.hasOwn(states, model.name)) return model
  return { ...model, expect: { ...model.expect, distinct: states[model.name] as number } }
}

/** The numbers of states of the complete searches that differ from the ledger's, by model. A ledger without `states` records none. */
export function changedCounts(
  observed: readonly Observed[],
  { states }: Ledger,
  models: ReadonlyMap<string, TModel>,
): Map<string, number> {
  const recorded = new Map(Object.entries(states ?? {}))
  const isRecorded = ({ check, seen }: Observed): boolean =>
    check.kind === 'search' &&
    (seen.verdict === 'holds' || seen.verdict === 'vacuous') &&
    models.get(check.name)?.expect.distinct === undefined
  const found = states ? observed.filter(isRecorded) : []
  return new Map(
    found
      .map(({ check, seen }) => [check.name, seen.counts[0] as number] as const)
      .filter(([name, count]) => recorded.get(name) !== count),
  )
}

/** The ledger's counts with these changes, in the order of their names. Those of deleted models are dropped. */
export function statesAfter(
  { states = {} }: Ledger,
  changed: ReadonlyMap<string, number>,
  models: ReadonlyMap<string, TModel>,
): Record<string, number> {
  const all = [...new Map([...Object.entries(states), ...changed])].filter(([name]) => models.has(name))
  return Object.fromEntries(all.sort(([a], [b]) => (a < b ? -1 : 1)))
}
