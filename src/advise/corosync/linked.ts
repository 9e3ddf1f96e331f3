import path from 'node:path'
import type { AnyMachine, NodeId } from '../../core/machine.ts'
import type { TModel, TProgram } from '../../lang/typed.ts'
import { linkMachines, loadUsed, modelsOf, packageRoot } from '../../spec-loader/load.ts'
import { print } from '../../spec-loader/problems.ts'
import { type Bounds, confModels, type Voters } from './model.ts'

/** The models of a configuration, ready to be closed. */
interface LinkedConf {
  readonly program: TProgram
  readonly machineOf: (name: string) => AnyMachine
  /** The first model checks the options alone, and the last checks histories. */
  readonly models: readonly TModel[]
  /** The configured node id of each node of the models. */
  readonly ids: readonly NodeId[]
}

/** Compiles the models of a configuration. `spec` is a folder that replaces the shipped specs. Throws if they have errors. */
export async function linkedConf(conf: Voters, { spec, ...bounds }: Bounds & { spec?: string }): Promise<LinkedConf> {
  const { text, models, ids } = confModels(conf, bounds)
  const source = { module: 'checked/conf', file: 'the model of the configuration', text }
  const specs = await loadUsed(spec ?? path.join(packageRoot(), 'spec'), source)
  const { program } = specs
  if (!program) {
    const errors = specs.diagnostics.filter(one => one.severity === 'error')
    throw new Error(print(errors, new Map(specs.sources.map(one => [one.file, one.text]))))
  }
  const all = modelsOf(program)
  return { program, machineOf: await linkMachines(program), models: models.map(name => all.get(name) as TModel), ids }
}
