import path from 'node:path'
import * as immer from 'immer'
import * as patterns from 'ts-pattern'
import * as external from '../../core/external.ts'
import type { AnyMachine } from '../../core/machine.ts'
import { type Exports, libraries, link } from '../../emit/link.ts'
import { emitModule, generatedModules } from '../../emit/module.ts'
import { filesChangedBy, mutated } from '../../lang/mutate.ts'
import type { TModule, TMutant } from '../../lang/typed.ts'
import { memberMachines } from '../../runtime/tickets/configure.ts'
import { replicaMachines } from '../../runtime/tickets/replication/service.ts'
import { closure, generatedMachines, loadSpecs, readSources, shippedFolder } from '../../spec-loader/load.ts'
import { controllerParentMachines, controllerStack, remoteMachines } from '../../spec-loader/stacks.ts'
import { monitors } from './checks/oracle.ts'
import type { Spec } from './daemons.ts'
import { satelliteMonitors } from './satellite-clients.ts'

/** The generated machines, which live nodes run too. */
export async function shippedSpec(): Promise<Spec> {
  const machines = await generatedMachines([
    ...memberMachines,
    ...replicaMachines,
    ...monitors,
    ...remoteMachines,
    ...satelliteMonitors,
  ])
  for (const one of (await controllerStack(true)).machines) machines.set(one.name, one)
  return name => machines.get(name) as AnyMachine
}

/** The named mutants of machines that the simulation runs. */
export async function simulatedMutants(): Promise<TMutant[]> {
  const { program } = await loadSpecs(shippedFolder())
  const all = [...(program?.modules.values() ?? [])].flatMap(one => one.mutants)
  return all.filter(one =>
    [...memberMachines, ...controllerParentMachines, ...remoteMachines].includes(one.machine.name),
  )
}

/** Compiles the modules that a mutant affects and links them with `gen/`, because the controller's scheduler is too slow in the interpreter. */
export async function mutatedSpec(mutant: TMutant): Promise<Spec> {
  const sources = readSources(shippedFolder())
  const home = sources.filter(one => one.file === mutant.machine.file)
  const needed = closure(sources, home)
  const { program, diagnostics } = mutated(needed, mutant)
  if (!program) throw new Error(`mutant ${mutant.name}: ${diagnostics[0]?.message}`)
  const files = filesChangedBy(needed, mutant)
  const isAffected = (module: string): boolean =>
    closure(
      needed,
      needed.filter(one => one.module === module),
    ).some(one => files.has(one.file))
  const imports: Record<string, Exports> = {
    ...libraries,
    immer,
    'ts-pattern': patterns,
    'src/core/external': external,
  }
  for (const { name } of generatedModules(program).filter(one => !isAffected(one.name)))
    imports[`gen/${name}`] = await import(
      new URL(`../../../gen/${name}${path.extname(import.meta.url)}`, import.meta.url).href
    )
  const textOf = (name: string): string => emitModule(program.modules.get(name) as TModule, program, { types: false })
  const changed = link({ textOf, libraries: imports })(mutant.machine.module)[mutant.machine.name] as AnyMachine
  const shipped = await shippedSpec()
  return name => (name === changed.name ? changed : shipped(name))
}
