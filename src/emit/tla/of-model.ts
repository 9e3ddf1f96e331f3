import type { AnyMachine } from '../../core/machine.ts'
import { close } from '../../explore/model/close.ts'
import { beginningOf } from '../../explore/world/beginning.ts'
import type { TModel, TProgram } from '../../lang/typed.ts'
import { emitTla, type TlaModule } from './tla.ts'

/** Instantiates a model and translates it to TLA+. An invalid configuration is also reported as `refused`. */
export function tlaOf(
  model: TModel,
  program: TProgram,
  machineOf: (name: string) => AnyMachine,
): TlaModule | { readonly refused: readonly string[] } {
  const closed = close(model, program, machineOf)
  const { refused, nodes, monitors, operators } = closed
  if (refused.length > 0) return { refused }
  const beginning = model.begins && beginningOf(closed)
  if (typeof beginning === 'string') return { refused: [beginning] }
  return emitTla({ model, program, nodes, monitors, operators, ...(beginning && { beginning }) })
}
