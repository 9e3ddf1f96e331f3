import { whyNotChecked, whyNotRun } from '../../explore/model/checker-only.ts'
import { close } from '../../explore/model/close.ts'
import type { ClosedModel } from '../../explore/model/closed.ts'
import { noLimits } from '../../explore/results/report.ts'
import { defaultSearchOptions, explore } from '../../explore/search/search.ts'
import { simulating } from '../../explore/search/simulate.ts'
import { interpretMachine } from '../../lang/interpret/machine.ts'
import { mutated } from '../../lang/mutate.ts'
import type { TModel, TMutant } from '../../lang/typed.ts'
import { simulationRun } from '../../simulate/model/runs.ts'
import { provideExterns } from '../../spec-loader/externs/machines.ts'
import { machinesOf, modelsOf, type Source } from '../../spec-loader/load.ts'

/** After this many states the search gives way to seeded random walks. A mutant that they miss too has survived. */
const maxStates = 4_000_000
const walks = { seed: 1, runs: 20_000, depth: 500 }
const maxRuns = 160

/** Lists the properties that a named mutant violates in each of its models. The lists are empty if the mutated text has errors. */
export function violatedBy(
  sources: readonly Source[],
  mutant: TMutant,
): { readonly model: string; readonly properties: readonly string[] }[] {
  const { program } = mutated(sources, mutant)
  if (!program) return mutant.models.map(({ name }) => ({ model: name, properties: [] }))
  const machines = machinesOf(program)
  const machineOf = (name: string) => {
    const machine = interpretMachine(machines.get(name) as never, program)
    provideExterns(machine)
    return machine
  }
  return mutant.models.map(({ name }) => {
    const model = modelsOf(program).get(name) as TModel
    const closed = close(model, program, machineOf)
    if (!model.world.running) {
      const limits = { ...noLimits, states: maxStates }
      const { findings, limit } = explore(closed, limits, () => undefined, mutant.caught, defaultSearchOptions)
      if (findings.length > 0 || limit === undefined)
        return { model: name, properties: findings.map(one => one.property) }
      return { model: name, properties: violatedInWalks(closed) }
    }
    if ([...whyNotRun(closed), ...whyNotChecked(closed)].length > 0) return { model: name, properties: [] }
    return { model: name, properties: violatedInRuns(closed, mutant.caught) }
  })
}

/** A run ends at its first violation, which need not be a wanted one. Those count only if no later run has the wanted ones. */
function violatedInRuns(closed: ClosedModel, wanted: readonly string[]): readonly string[] {
  let others: readonly string[] = []
  for (let seed = 1; seed <= maxRuns; seed++) {
    const { violated } = simulationRun(closed, seed)
    if (violated.length > 0 && wanted.every(one => violated.includes(one))) return violated
    if (others.length === 0) others = violated
  }
  return others
}

function violatedInWalks(closed: ClosedModel): string[] {
  const search = simulating(closed, walks, noLimits)
  for (;;) {
    const { done, value } = search.next()
    if (done) return value.found ? [value.found.finding.property] : []
  }
}
