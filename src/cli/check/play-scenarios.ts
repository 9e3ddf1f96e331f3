import type { AnyMachine } from '../../core/machine.ts'
import type { TProgram, TScenario } from '../../lang/typed.ts'
import { runScenario, type ScenarioResult } from '../../simulate/scenario.ts'

/** Plays scenarios one after another. */
export function playScenarios(
  scenarios: readonly TScenario[],
  program: TProgram,
  machineOf: (name: string) => AnyMachine,
): ScenarioResult[] {
  return scenarios.map(one => runScenario(one, { program, machineOf }))
}
