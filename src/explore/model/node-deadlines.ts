import type { NodeId } from '../../core/machine.ts'
import type { Node, NodeState } from '../../core/stack.ts'
import type { TProgram, TProperty } from '../../lang/typed.ts'
import { environment, readsOf } from './close.ts'
import type { View } from './closed.ts'
import { obligationsOf } from './obligations.ts'
import { type OpenGoal, OpenGoals } from './open-goals.ts'

/** A deadline that speaks of one node's state alone, with the machines that the node must have. */
export interface LocalDeadline {
  readonly property: TProperty
  readonly program: TProgram
  readonly machines: readonly string[]
}

/** The models that state the deadlines of Muster's daemons, by module. */
const deadlineModels: Readonly<Record<string, string>> = {
  'totem/properties/deadlines': 'FormsAlone',
  'cluster/models/deadlines': 'NodeDeadlines',
}

/** The specs of releases up to 0.7.0 have none. */
export function deadlinesIn(program: TProgram): LocalDeadline[] {
  return Object.entries(deadlineModels)
    .flatMap(([module, name]) => program.modules.get(module)?.models.find(one => one.name === name)?.properties ?? [])
    .flatMap(property => {
      const { condition, goal, deadline } = property
      if (!goal || !deadline) return []
      const { fields } = readsOf([condition, goal, deadline])
      return { property, program, machines: [...new Set(fields.map(one => one.machine))] }
    })
}

/** A field that the last evaluation of a deadline has read. */
interface Read {
  readonly machine: number
  readonly name: string
  readonly value: unknown
}

interface Followed<Place> {
  readonly property: TProperty
  readonly goals: OpenGoals<Place>
  reads: Read[] | undefined
}

export interface Missed<Place> {
  readonly property: TProperty
  readonly goal: OpenGoal<Place>
}

/** Follows the deadlines of one process. A deadline is evaluated again only after a field has changed that decided its last value. */
export class NodeDeadlines<Place> {
  #followed: Followed<Place>[]
  readonly #view: View
  readonly #slack: number
  #node: Node
  #state: NodeState = []
  #reads: Read[] = []

  /** A goal may be late by `slack` milliseconds. */
  constructor(deadlines: readonly LocalDeadline[], node: Node, slack: number = 0) {
    const positions = new Map(node.stack.machines.map((one, i) => [one.name, i]))
    const ids = new Map<string, NodeId[]>([['nodes', [node.self]]])
    this.#slack = slack
    this.#node = node
    this.#view = this.#viewOf(positions)
    this.#followed = deadlines
      .filter(one => one.machines.every(name => positions.has(name)))
      .map(({ property, program }) => {
        const obligations = obligationsOf(property, view => environment(program, ids, view))
        return { property, goals: new OpenGoals<Place>(property.temporal, obligations), reads: undefined }
      })
  }

  get names(): string[] {
    return this.#followed.map(one => one.property.name)
  }

  /**
   * Takes the state after a step, and returns a deadline that had passed before it. That one is not followed any further. `time` must
   * stand still while the process is paused.
   */
  step(node: Node, state: NodeState, place: Place, time: number): Missed<Place> | undefined {
    let missed: Missed<Place> | undefined
    this.#node = node
    this.#state = state
    for (const one of this.#followed) {
      const goal = one.goals.overdue(time - this.#slack)
      if (goal) missed ??= { property: one.property, goal }
      if (one.reads?.every(read => fieldIn(state, read.machine, read.name) === read.value)) continue
      one.reads = this.#reads = []
      one.goals.observe(this.#view, place, time)
    }
    if (missed) this.#followed = this.#followed.filter(one => one.property !== missed.property)
    return missed
  }

  #viewOf(positions: ReadonlyMap<string, number>): View {
    return {
      field: (_, owner, name) => {
        const machine = positions.get(owner) as number
        const value = fieldIn(this.#state, machine, name)
        if (!this.#reads.some(one => one.name === name && one.machine === machine))
          this.#reads.push({ machine, name, value })
        return value
      },
      config: (_, owner) => this.#node.contexts[positions.get(owner) as number]?.config,
      up: () => true,
      paused: () => false,
      healed: false,
      settled: true,
      connected: () => false,
      monitorField: () => undefined,
    }
  }
}

function fieldIn(state: NodeState, machine: number, name: string): unknown {
  return Reflect.get(state[machine] as object, name)
}
