import { type AnyMachine, Breach, type MachineState, type NodeId, type Site } from '../../../../src/core/machine.ts'
import { environment } from '../../../../src/explore/model/close.ts'
import type { View } from '../../../../src/explore/model/closed.ts'
import { showField, showIn } from '../../../../src/explore/model/difference.ts'
import { type Environment, evaluate } from '../../../../src/lang/interpret/evaluate.ts'
import type { TExpr } from '../../../../src/lang/typed.ts'
import type { Claim } from './claims.ts'
import type { History } from './history.ts'
import { LocalState } from './local-states.ts'
import type { Specs } from './specs.ts'
import { unsettled } from './views.ts'

/** A global state of a run: the local state of each node, and the states of the monitors along the path to it. */
export interface Cut {
  readonly locals: readonly LocalState[]
  readonly monitors: readonly MachineState[]
  /** The first assertion of a monitor that failed on that path. */
  readonly failed?: Failure | undefined
}

export interface Failure {
  readonly property: string
  readonly why: string
  readonly site: Site | undefined
  /** The values that the property read. */
  readonly seen: string
}

type Fields = Readonly<Record<string, unknown>>

/** Evaluates one claim on the cuts of a run, as the model checker does on states. */
export class Observer {
  readonly claim: Claim
  readonly view: View
  readonly environment: Environment
  readonly #monitors: readonly { readonly machine: AnyMachine; readonly context: { self: 0; config: unknown } }[]
  #cut: Cut = { locals: [], monitors: [] }
  #nodeIndexes = new Map<NodeId, number>()

  constructor(claim: Claim, { program, machineOf }: Specs) {
    this.claim = claim
    this.#monitors = claim.monitors.map(name => {
      const machine = machineOf(name)
      const made = machine.configure(0, {})
      if ('refused' in made) throw new Breach(name, made.refused.join('; '))
      return { machine, context: { self: 0, config: made.config } }
    })
    this.view = {
      field: (node, machine, name) => fieldOf(this.#at(node, machine), machine, name),
      config: (node, machine) => {
        const local = this.#at(node, machine)
        return local.step.node.contexts[machineIndex(local, machine)]?.config
      },
      up: node => this.#at(node).up,
      monitorField: (monitor, name) => (this.#cut.monitors[claim.monitors.indexOf(monitor)] as unknown as Fields)[name],
      paused: () => false,
      healed: false,
      settled: true,
      connected: () => false,
    }
    this.environment = environment(program, claim.groups, this.view)
  }

  /** As in a model, all nodes have started in the first state. */
  first(history: History): Cut {
    this.#nodeIndexes = new Map([...history.keys()].map((node, i) => [node, i]))
    const { world } = this.claim.model
    const locals = [...history.values()].map(steps => new LocalState({ steps, world }))
    const monitors = this.#monitors.map(({ machine, context }) => machine.initial(context))
    return locals.reduce<Cut>((cut, local) => this.#stepMonitors(cut, local), { locals, monitors })
  }

  /** Returns the cut after the next step of the node with this index. */
  after(cut: Cut, nodeIndex: number): Cut {
    const next = cut.locals[nodeIndex]?.next as LocalState
    return this.#stepMonitors({ locals: cut.locals.with(nodeIndex, next), monitors: cut.monitors }, next)
  }

  isMonitored({ signals }: LocalState): boolean {
    return signals.some(({ kind }) => this.#monitors.some(({ machine }) => hasHandler(machine, kind)))
  }

  /** Whether the model has a state for this cut. */
  settled({ locals }: Cut): boolean {
    return !this.claim.model.world.views || unsettled(locals).length === 0
  }

  /** Selects the cut that `view` and `holds` read. */
  select(cut: Cut): void {
    this.#cut = cut
  }

  holds(condition: TExpr, file: string): boolean {
    return evaluate(condition, this.environment, file) === true
  }

  /** The state of each monitor in a cut, for a report. */
  monitorTexts(cut: Cut): string[] {
    return this.#monitors.map(({ machine }, i) => formatMonitor(machine, cut.monitors[i] as MachineState))
  }

  #stepMonitors(cut: Cut, local: LocalState): Cut {
    if (!this.isMonitored(local)) return cut
    const [monitors, at] = [[...cut.monitors], local.step.node.self]
    let { failed } = cut
    for (const signal of local.signals)
      for (const [i, { machine, context }] of this.#monitors.entries()) {
        if (!hasHandler(machine, signal.kind)) continue
        const { state, effects } = machine.step(context, monitors[i], { kind: 'signal', signal, at })
        const refused = effects.find(effect => effect.kind === 'failed')
        if (refused)
          failed ??= {
            property: refused.property,
            site: machine.sites[refused.site],
            why: `the monitor ${machine.name} rejects ${showIn([machine], signal)} at node ${at}`,
            seen: formatMonitor(machine, monitors[i] as MachineState),
          }
        monitors[i] = state
      }
    return { locals: cut.locals, monitors, failed }
  }

  #at(node: NodeId, machine?: string): LocalState {
    const local = this.#cut.locals[this.#nodeIndexes.get(node) ?? -1]
    if (!local) throw new Untraced(`it reads node ${node}, which has no trace here`)
    if (machine !== undefined && machineIndex(local, machine) < 0)
      throw new Untraced(`it reads ${machine} at node ${node}, which runs other machines`)
    return local
  }
}

/** A property names a node that the run does not have. */
export class Untraced extends Error {}

function hasHandler(machine: AnyMachine, signal: string): boolean {
  return machine.hears.some(shape => shape.name === signal)
}

function machineIndex({ step }: LocalState, machine: string): number {
  return step.node.stack.machines.findIndex(one => one.name === machine)
}

export function fieldOf(local: LocalState, machine: string, name: string): unknown {
  return (local.state[machineIndex(local, machine)] as unknown as Fields | undefined)?.[name]
}

function formatMonitor(machine: AnyMachine, { armed: _, ...fields }: MachineState): string {
  return Object.entries(fields)
    .map(([field, value]) => `${machine.name}.${showField(machine, field, value).join(' = ')}`)
    .join(', ')
}
