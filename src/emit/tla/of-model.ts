import type { AnyMachine } from '../../core/machine.ts'
import { bodyOf } from '../../core/work.ts'
import { GraphRecorder } from '../../explore/live/explicit.ts'
import { postponedTimer } from '../../explore/live/postponed.ts'
import { close } from '../../explore/model/close.ts'
import type { ClosedModel } from '../../explore/model/closed.ts'
import type { Locals } from '../../explore/state/locals.ts'
import { PropertyEvaluator } from '../../explore/state/property-evaluator.ts'
import { beginningOf } from '../../explore/world/beginning.ts'
import { Space } from '../../explore/world/space.ts'
import { isLive } from '../../lang/temporal.ts'
import type { TModel, TProgram } from '../../lang/typed.ts'
import type { FairStep } from './instance.ts'
import { emitTla, type TlaModule, unsupportedFeatures } from './tla.ts'

const mostStates = 1_000_000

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
  const instance = { model, program, nodes, monitors, operators, ...(beginning && { beginning }) }
  const isExported = closed.properties.some(isLive) && unsupportedFeatures(model).length === 0
  return emitTla({
    ...instance,
    ...(closed.initial && { initially: closed.initial.choices }),
    ...(isExported && { fair: fairStepsOf(closed) }),
  })
}

/**
 * TLC needs a constant set of fair actions, so a search collects the messages and timers that occur. Restarting a timer changes no
 * variable of the module, so `WF` and `SF` would exclude the runs that do so for ever.
 */
function fairStepsOf(closed: ClosedModel): readonly FairStep[] | string {
  if (closed.fair.length === 0) return []
  const space = new Space(closed, () => {})
  if (space.begin() !== undefined) return 'the model has a runtime error'
  const recorder = new GraphRecorder(space)
  const building = recorder.complete(closed.bounds.map(one => new PropertyEvaluator(one, space.parts)))
  let built = building.next()
  for (; !built.done; built = building.next())
    if (built.value.states > mostStates)
      return `its fair actions are found by a search, which exceeds ${mostStates} states`
  const { actions } = recorder.labels
  const steps = actions.map(({ kind, node, arg, strong }): FairStep => {
    const n = closed.nodes.length
    if (kind === 'heal') return { kind, strong }
    if (kind === 'mend') return { kind, strong, from: Math.floor(arg / n) + 1, to: (arg % n) + 1 }
    if (kind === 'restart' || kind === 'resume') return { kind, strong, node: node + 1 }
    if (kind === 'operator') return { kind, strong, node: node + 1, index: arg }
    const { input, machine } = (space.parts.locals[node] as Locals).inputs.at(arg)
    return { kind: 'input', strong, node: node + 1, input, machine }
  })
  const timers = actions.flatMap((one, label) => (one.kind === 'timer' ? [label] : []))
  const postponed = postponedTimer(built.value, timers)
  if (postponed === undefined) return steps
  const { node, input } = steps[postponed] as FairStep & { kind: 'input' }
  return `node ${node} can restart its timer ${bodyOf(input).kind} for ever, but fairness in TLA+ would oblige it to fire`
}
