import type { AnyMachine } from '../../../core/machine.ts'
import { libraries, link } from '../../../emit/link.ts'
import { emitModule } from '../../../emit/module.ts'
import { mutated } from '../../../lang/mutate.ts'
import type { TMutant } from '../../../lang/typed.ts'
import { closure, generatedMachines, loadSpecs, shippedFolder } from '../../../specs/load.ts'
import { controllerMachines, controllerStack } from '../../../specs/stacks.ts'
import type { Spec } from './daemons.ts'
import { monitors } from './oracle.ts'

/** The generated machines, which live nodes run too. */
export async function shippedSpec(): Promise<Spec> {
  const machines = await generatedMachines(['Ticket', ...monitors])
  for (const one of (await controllerStack(false)).machines) machines.set(one.name, one)
  return name => machines.get(name) as AnyMachine
}

/** The mutants in `spec/mutants` of machines that the simulation runs. */
export async function simulatedMutants(): Promise<TMutant[]> {
  const { program } = await loadSpecs(shippedFolder())
  const all = [...(program?.modules.values() ?? [])].flatMap(one => one.mutants)
  return all.filter(one => ['Ticket', ...controllerMachines].includes(one.machine.name))
}

/** The mutated machine is compiled: the scheduler within the controller is too slow in the interpreter. */
export async function mutatedSpec(mutant: TMutant): Promise<Spec> {
  const { sources } = await loadSpecs(shippedFolder())
  const home = sources.filter(one => one.file === mutant.machine.file)
  const { program, diagnostics } = mutated(closure(sources, home), mutant)
  if (!program) throw new Error(`mutant ${mutant.name}: ${diagnostics[0]?.message}`)
  const textOf = (name: string): string | undefined => {
    const module = program.modules.get(name)
    return module && emitModule(module, program, { types: false })
  }
  const changed = link({ textOf, libraries })(home[0]?.module ?? '')[mutant.machine.name] as AnyMachine
  const shipped = await shippedSpec()
  return name => (name === changed.name ? changed : shipped(name))
}
