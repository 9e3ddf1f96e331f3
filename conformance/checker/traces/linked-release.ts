import { type AnyMachine, Breach } from '../../../src/core/machine.ts'
import type { Stack } from '../../../src/core/stack.ts'
import { deadlinesIn, type LocalDeadline } from '../../../src/explore/model/node-deadlines.ts'
import type { TModel, TProgram } from '../../../src/lang/typed.ts'
import { linkMachines, machinesOf } from '../../../src/spec-loader/load.ts'
import { stepper, withInterpreter } from '../broken-properties.ts'
import type { Coverage, Judgement } from './judgement.ts'
import { modelFor } from './model-choice.ts'
import { checkHistory } from './model-runs/check.ts'
import type { History } from './model-runs/history.ts'
import { orderOf } from './model-runs/order.ts'
import { hasUserMachine } from './own.ts'
import { propertyChecker } from './properties.ts'
import type { PropertyChecker } from './property-checker.ts'
import { readsOf } from './reads.ts'

/** The reducers and properties of one release, which its traces are checked against. */
export interface Release {
  /** A node may have run corosync between a stop and its next start, so its messages from that time are not verified. */
  readonly mixed?: boolean
  /** Other releases that some nodes or incarnations ran. */
  readonly others?: readonly Release[]
  /** Returns the reducer with this name and source hash, or the reason why it is unavailable. */
  readonly machineOf: (name: string, hash: string) => AnyMachine | { readonly missing: string }
  /** Creates the checker for a run of these stacks. It skips the monitors and properties named in `without`. */
  readonly checkerOf: (
    stacks: readonly Stack[],
    model: string | undefined,
    without: ReadonlySet<string>,
  ) => PropertyChecker | { readonly none: string }
  readonly deadlines?: readonly LocalDeadline[]
  /** Returns a checker for a user's own machines, which then replaces that of `checkerOf`. */
  readonly historyCheckerOf?: (stacks: readonly Stack[], model: string | undefined) => HistoryChecker | undefined
}

/** Checks the properties once all steps are known. */
export interface HistoryChecker {
  readonly model: TModel
  readonly check: (history: History, coverage: Coverage) => Judgement
}

/** Links the machines and models of a program. A trace of another version of a machine is not checked. */
export async function linkRelease(program: TProgram, model?: string): Promise<Release> {
  const machineOf = await linkMachines(program)
  const known = machinesOf(program)
  return {
    deadlines: deadlinesIn(program),
    machineOf: (name, hash) => {
      const machine = known.get(name)
      if (!machine) return { missing: `these specs have no machine ${name}` }
      if (machine.hash === hash) return machineOf(name)
      const short = (text: string) => text.slice(0, 12)
      return {
        missing: `it ran another text of ${name} (hash ${short(hash)}, now ${short(machine.hash)}); pass that version with --spec FOLDER`,
      }
    },
    historyCheckerOf: (stacks, named) => {
      const found = modelFor(stacks, program, model ?? named)
      if ('none' in found || !stacks.some(stack => hasUserMachine(stack.machines))) return undefined
      const subject = { program, machineOf, model: found, alone: model !== undefined }
      return {
        model: found,
        check: (history, coverage) =>
          checkHistory({ ...subject, history }, orderOf(history, found.world.duplicating > 0), coverage),
      }
    },
    checkerOf: (stacks, named, without) => {
      const monitors: ReturnType<typeof faultTolerant>[] = []
      const monitorOf = (name: string) => {
        const made = faultTolerant(machineOf(name), program)
        monitors.push(made)
        return made.machine
      }
      const checked = without.size === 0 ? program : withoutProperties(program, without)
      const checker = propertyChecker(stacks, { program: checked, machineOf: monitorOf, model: model ?? named })
      return 'none' in checker ? checker : { ...checker, broken: () => monitors.flatMap(one => one.broken()) }
    },
  }
}

/** Wraps a monitor so that a runtime error in one assertion does not stop the others from being checked. */
function faultTolerant(machine: AnyMachine, program: TProgram) {
  const { step, broken } = stepper(withInterpreter(machine, program))
  const checked: AnyMachine = {
    ...machine,
    step: (context, state, input) => {
      const made = step(context, state, input)
      if (made instanceof Breach) throw made
      return made
    },
  }
  return { machine: checked, broken }
}

/** Removes the named monitors and properties. If a model loses a monitor, it also loses the properties that read any monitor. */
function withoutProperties(program: TProgram, without: ReadonlySet<string>): TProgram {
  const reduced = (model: TModel): TModel => {
    const monitors = model.monitors.filter(one => !without.has(one.name))
    const lostMonitor = monitors.length < model.monitors.length
    const properties = model.properties.filter(
      one => !without.has(one.name) && !(lostMonitor && readsOf(one.condition).monitors),
    )
    return { ...model, monitors, properties }
  }
  const modules = [...program.modules].map(
    ([name, module]) => [name, { ...module, models: module.models.map(reduced) }] as const,
  )
  return { ...program, modules: new Map(modules) }
}
