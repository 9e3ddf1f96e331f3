import path from 'node:path'
import type { AnyMachine } from '../../core/machine.ts'
import { readLedger, warnsOfInvariants } from '../../evidence/ledger.ts'
import type { TProgram, TScenario } from '../../lang/typed.ts'
import { runScenario, type ScenarioResult } from '../../simulate/scenario.ts'
import { specFolder } from '../../spec-loader/load.ts'

/** Plays scenarios one after another. `spec` is the folder of the specs, if it is not the usual one. */
export function playScenarios(
  scenarios: readonly TScenario[],
  program: TProgram,
  machineOf: (name: string) => AnyMachine,
  spec?: string,
): ScenarioResult[] {
  if (scenarios.length === 0) return []
  const ledger = readLedger(path.join(spec ?? specFolder(), 'evidence.json'))
  return scenarios.map(one => runScenario(one, { program, machineOf, warnsOfInvariants: warnsOfInvariants(ledger) }))
}
