// The checks of a project, as its file `evidence.json` selects them.

import { type Check, scenariosOf, searchOf, walksIn, walksOf } from '../../evidence/checks.ts'
import { withRecordedCount } from '../../evidence/counts.ts'
import { type Ledger, warnsOfInvariants } from '../../evidence/ledger.ts'
import { isLibrary } from '../../lang/library.ts'
import type { TModel, TProgram } from '../../lang/typed.ts'
import { modelsOf, type Source } from '../../spec-loader/load.ts'
import { maxDefaultStates, modelsWithoutExpect, timedRuns } from './selection.ts'

/** The models that `muster test` would search or simulate, the walks of the ledger, and all scenarios. */
export function checksOf(program: TProgram, sources: readonly Source[], ledger: Ledger): Check[] {
  const models = [...modelsOf(program).values()]
    .filter(one => !isLibrary(one))
    .map(one => withRecordedCount(one, ledger))
  const plain = modelsWithoutExpect(sources, models)
  const ofModels = models.flatMap(model => {
    const walks = walksIn(ledger, model)
    const isMeant =
      !model.isBase && (model.expect.verdict !== undefined || (plain.includes(model) && walks.length === 0))
    if (model.world.running) return isMeant && walks.length === 0 ? [walksOf(model, timedRuns)] : walks
    return isMeant ? [searchOf(model), ...walks] : walks
  })
  return [...scenariosOf(program, warnsOfInvariants(ledger)), ...ofModels]
}

export function isLeftOut({ kind, name, model }: Check, { required, deferred }: Ledger): boolean {
  const isCostly = (model.expect.distinct ?? 0) > maxDefaultStates || deferred.includes(name)
  return kind === 'search' && isCostly && !required.includes(name)
}

/** The limit that ends a search which has grown far beyond what it expects. */
export function statesFor(model: TModel): number {
  return 2 * Math.max(maxDefaultStates, model.expect.distinct ?? 0)
}

/** A budget never leaves out a search on which a claim rests. */
export function withCitedRequired(ledger: Ledger): Ledger {
  const cited = Object.values(ledger.guarantees ?? {}).flatMap(({ claims = [] }) => claims.map(one => one.search))
  return { ...ledger, required: [...ledger.required, ...cited] }
}
