import path from 'node:path'
import type { AnyMachine } from '../core/machine.ts'
import { withRecordedCount } from '../evidence/counts.ts'
import { readLedger } from '../evidence/ledger.ts'
import type { TModel, TProgram } from '../lang/typed.ts'
import { generatedMachines, loadUsed, modelsOf, readSources, shippedFolder } from '../spec-loader/load.ts'

/** The shipped specs that these machines and monitors need. Loading all specs takes longer than most test files run. */
export async function programWith(...names: readonly string[]): Promise<TProgram> {
  const declaration = new RegExp(`^(machine|monitor) (${names.join('|')})\\b`, 'm')
  const roots = readSources(shippedFolder()).filter(one => declaration.test(one.text))
  const { program } = await loadUsed(shippedFolder(), ...roots)
  if (!program) throw new Error('the shipped specs have errors')
  return program
}

/** The shipped models, each with the number of states that `spec/evidence.json` records. */
export function countedModels(program: TProgram): TModel[] {
  const ledger = readLedger(path.join(shippedFolder(), 'evidence.json'))
  return [...modelsOf(program).values()].filter(one => !one.isBase).map(one => withRecordedCount(one, ledger))
}

/** The reducer in gen/. */
export async function generatedMachine(name: string): Promise<AnyMachine> {
  const machine = (await generatedMachines([name])).get(name)
  if (!machine) throw new Error(`gen/ has no machine ${name}`)
  return machine
}
