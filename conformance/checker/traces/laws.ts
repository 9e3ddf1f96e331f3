import { type AnyMachine, Breach, type Named, type NodeId } from '../../../src/core/machine.ts'
import type { NodeState, Stack } from '../../../src/core/stack.ts'
import type { TModel, TProgram } from '../../../src/lang/typed.ts'
import { linkMachines, machinesOf } from '../../../src/specs/load.ts'
import { type BrokenLaw, lawsOneByOne, stepper } from '../broken-laws.ts'
import { checkHistory } from './history/check.ts'
import type { History } from './history/history.ts'
import { orderOf } from './history/order.ts'
import type { Coverage, Judgement, Rejection } from './judgement.ts'
import { hasUserMachine } from './own.ts'
import { modelFor, propertyChecker } from './properties.ts'
import { readsOf } from './reads.ts'

/** The reducers and properties that traces are checked against. */
export interface Laws {
  /** A node may have run corosync between a stop and its next start, so its messages from that time are not verified. */
  readonly mixed?: boolean
  /** Other releases that some nodes or incarnations ran. */
  readonly others?: readonly Laws[]
  /** Returns the reducer with this name and source hash, or the reason why it is unavailable. */
  readonly machineOf: (name: string, hash: string) => AnyMachine | { readonly missing: string }
  /** Creates the checker for a run of these stacks. It skips the monitors and properties named in `without`. */
  readonly judgeOf: (
    stacks: readonly Stack[],
    model: string | undefined,
    without: ReadonlySet<string>,
  ) => PropertyChecker | { readonly none: string }
  /** Returns a checker for a user's own machines, which then replaces that of `judgeOf`. */
  readonly historyJudgeOf?: (stacks: readonly Stack[], model: string | undefined) => HistoryChecker | undefined
}

/** Checks the properties once all steps are known. */
export interface HistoryChecker {
  readonly model: TModel
  readonly check: (history: History, coverage: Coverage) => Judgement
}

/** Checks monitors and invariants over all nodes, event by event. */
export interface PropertyChecker {
  readonly properties: readonly string[]
  readonly notes: readonly string[]
  /** Registers the stack of a node. It is called before the node's first event. */
  readonly runs?: (node: NodeId, stack: Stack) => void
  /** The assertions of monitors that raised a runtime error. The others were still checked. */
  readonly broken?: () => readonly BrokenLaw[]
  readonly after: (node: NodeId, state: NodeState, signals: readonly Named[], time?: number) => Violation | undefined
  readonly down: (node: NodeId, crashed: boolean) => Violation | undefined
  readonly stateLost?: (node: NodeId) => Violation | undefined
  /** Steps of this node may be missing. If its trace certainly has a gap, the monitors that cannot allow for that are given up. */
  readonly unrecorded?: (node: NodeId, isGap: boolean) => void
  /** The trace of this node goes on from a snapshot. */
  readonly resumed?: (node: NodeId, state: NodeState) => void
  /** Evaluates every invariant in the present state. */
  readonly recheck?: () => Violation | undefined
}

export interface Violation {
  readonly property: string
  readonly why: string
  readonly site?: Rejection['site']
  /** The property raised a runtime error, which `why` describes. That is a bug in Muster. */
  readonly broken?: boolean
}

/** Links the machines and models of a program. A trace of another version of a machine is not checked. */
export async function lawsOf(program: TProgram, model?: string): Promise<Laws> {
  const machineOf = await linkMachines(program)
  const known = machinesOf(program)
  return {
    machineOf: (name, hash) => {
      const machine = known.get(name)
      if (!machine) return { missing: `these specs have no machine ${name}` }
      if (machine.hash === hash) return machineOf(name)
      const short = (text: string) => text.slice(0, 12)
      return {
        missing: `it ran another text of ${name} (hash ${short(hash)}, now ${short(machine.hash)}); pass that version with --spec FOLDER`,
      }
    },
    historyJudgeOf: (stacks, named) => {
      const found = modelFor(stacks, { program, machineOf, model: model ?? named })
      if ('none' in found || !stacks.some(stack => hasUserMachine(stack.machines))) return undefined
      const subject = { program, machineOf, model: found, alone: model !== undefined }
      return {
        model: found,
        check: (history, coverage) =>
          checkHistory({ ...subject, history }, orderOf(history, found.world.duplicating > 0), coverage),
      }
    },
    judgeOf: (stacks, named, without) => {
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
  const { step, broken } = stepper(lawsOneByOne(machine, program))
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
