import type { AnyMachine } from '../core/machine.ts'
import type { TProgram } from '../lang/typed.ts'
import { generatedMachines, loadUsed, readSources, shippedFolder } from '../spec-loader/load.ts'

/** The shipped specs that these machines and monitors need. Loading all specs takes longer than most test files run. */
export async function programWith(...names: readonly string[]): Promise<TProgram> {
  const declaration = new RegExp(`^(machine|monitor) (${names.join('|')})\\b`, 'm')
  const roots = readSources(shippedFolder()).filter(one => declaration.test(one.text))
  const { program } = await loadUsed(shippedFolder(), ...roots)
  if (!program) throw new Error('the shipped specs have errors')
  return program
}

/** The reducer in gen/. */
export async function generatedMachine(name: string): Promise<AnyMachine> {
  const machine = (await generatedMachines([name])).get(name)
  if (!machine) throw new Error(`gen/ has no machine ${name}`)
  return machine
}
