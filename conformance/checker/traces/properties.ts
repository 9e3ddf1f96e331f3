import {
  type AnyMachine,
  Breach,
  type Context,
  type MachineState,
  type Named,
  type NodeId,
  type Site,
} from '../../../src/core/machine.ts'
import type { NodeState, Stack } from '../../../src/core/stack.ts'
import { rec, same, type Value } from '../../../src/core/value.ts'
import { show } from '../../../src/explore/model/difference.ts'
import { crash } from '../../../src/lang/interpret/machine.ts'
import type { TModel, TProgram, TProperty } from '../../../src/lang/typed.ts'
import { daemonStacks } from '../../../src/spec-loader/daemons.ts'
import { type ConditionWorld, compileConditions } from './conditions.ts'
import type { PropertyChecker, Violation } from './property-checker.ts'
import { actorPrefix, type Reads, readsOf, restrictToActor } from './reads.ts'

interface CheckerOptions {
  readonly program: TProgram
  readonly machineOf: (name: string) => AnyMachine
  /** The model to check against. By default it is chosen by the stacks. */
  readonly model?: string | undefined
}

/**
 * Checks the monitors and `always` properties of a model. `nodes` are the nodes that have started so far, and `alive` those that are
 * running. Properties that read the network, pauses or configurations are skipped.
 */
export function propertyChecker(
  stacks: readonly Stack[],
  options: CheckerOptions,
): PropertyChecker | { readonly none: string } {
  const model = modelFor(stacks, options)
  return 'none' in model ? model : new Properties(stacks, model, options).checker()
}

/** Returns the named model, or else the first one that has exactly these stacks and expects no violation. */
export function modelFor(
  stacks: readonly Stack[],
  { program, model: wanted }: CheckerOptions,
): TModel | { readonly none: string } {
  const models = [...program.modules.values()].flatMap(module => module.models)
  const ran = new Set(stacks.map(one => one.name))
  const stacksOf = (model: TModel) => new Set(model.groups.map(group => group.stack.name))
  const names = [...ran].join(' and ')
  if (wanted !== undefined) {
    const named = models.find(model => model.name === wanted)
    if (!named) return { none: `unknown model ${wanted}: no property was checked` }
    const missing = [...ran].find(one => !stacksOf(named).has(one))
    if (missing === undefined) return named
    return { none: `model ${wanted} does not include ${missing}: no property was checked` }
  }
  const matches = (model: TModel) => {
    const its = stacksOf(model)
    return its.size === ran.size && [...ran].every(one => its.has(one))
  }
  const includes = (model: TModel): boolean =>
    [...ran].every(one => daemonStacks.includes(one) && stacksOf(model).has(one))
  const correct = models.filter(model => model.expect.violated.length === 0)
  // The traces of parents may come without those of their satellites, or the reverse.
  const found = correct.find(matches) ?? correct.find(includes)
  return found ?? { none: `no model includes ${names}${ran.size > 1 ? ' together' : ''}: no property was checked` }
}

interface Invariant {
  readonly property: TProperty
  readonly site: Site
  readonly monitors: boolean
  /** The fields that it reads, as indexes into the list of all fields that invariants read. */
  readonly fields: readonly number[]
  readonly holds: () => unknown
  /** The conditions to recheck after a step of one node: see `restrictToActor`. */
  readonly afterStep: readonly (() => unknown)[]
}

/** The fields of one machine that invariants read. */
interface MachineFields {
  readonly machine: string
  readonly names: readonly string[]
  /** The index of the first of them in the list of all such fields. */
  readonly first: number
}

/** The position of each machine in a node's state, and the machines that invariants read. */
interface StackLayout {
  readonly of: ReadonlyMap<string, number>
  readonly read: readonly (MachineFields & { readonly position: number })[]
}

class Properties {
  readonly #model: TModel
  #monitors: { readonly machine: AnyMachine; readonly context: Context<unknown>; state: MachineState }[]
  #invariants: readonly Invariant[]
  /** For each field that invariants read, whether the last step changed it. */
  readonly #changed: boolean[] = []
  readonly #fields: readonly MachineFields[]
  readonly #severalStacks: boolean
  /** The layout of each node's state. Stacks of one name can differ: only a node with a watchdog device runs `Watchdog`. */
  readonly #layouts = new Map<NodeId, StackLayout>()
  /** The stack that each node runs, or is about to start. */
  readonly #stacks = new Map<NodeId, Stack>()
  readonly #skipped: string[]
  /** The names of the monitors and invariants that are being checked. */
  readonly #names: string[] = []
  readonly #states = new Map<NodeId, NodeState>()
  readonly #up = new Set<NodeId>()
  #nodes: readonly NodeId[] = []
  #alive: readonly NodeId[] = []
  /** The node that took the last step. */
  #actor: NodeId = 0

  constructor(stacks: readonly Stack[], model: TModel, { program, machineOf }: CheckerOptions) {
    this.#model = model
    this.#monitors = model.monitors.map(({ name }) => {
      const machine = machineOf(name)
      const made = machine.configure(0, {})
      if ('refused' in made) throw new TypeError(`the monitor ${name} has a configuration`)
      const context = { self: 0, config: made.config }
      return { machine, context, state: machine.initial(context) }
    })
    const always = model.properties.filter(property => property.temporal === 'always')
    const all = always.map(property => ({ property, reads: readsOf(property.condition) }))
    const checkable = all.filter(({ reads }) => !reads.network && !reads.config)
    const fields = fieldsOf(checkable.map(({ reads }) => reads))
    this.#fields = fields
    this.#severalStacks = stacks.length > 1
    const parts = checkable.map(({ property, reads }) =>
      reads.monitors ? [property.condition] : restrictToActor(property.condition),
    )
    const compiled = compileConditions(
      program,
      checkable.flatMap(({ property: { condition, file } }, i) =>
        [condition, ...(parts[i] ?? [])].map(one => ({ condition: one, file })),
      ),
      this.#world(),
    )
    this.#invariants = checkable.map(({ property, reads }, i) => ({
      property,
      site: siteOf(property),
      monitors: reads.monitors,
      holds: compiled.shift() as () => unknown,
      afterStep: compiled.splice(0, parts[i]?.length),
      fields: fields.flatMap(({ machine, names, first }) =>
        names.flatMap((name, i) => (reads.fields.get(machine)?.has(name) ? [first + i] : [])),
      ),
    }))
    this.#skipped = [
      ...all
        .filter(({ reads }) => reads.network)
        .map(({ property }) => `${property.name} refers to the network, which traces do not record`),
      ...all
        .filter(({ reads }) => reads.config)
        .map(({ property }) => `${property.name} refers to configurations, which recorded states do not include`),
      ...model.properties
        .filter(one => one.temporal !== 'always')
        .map(one => `${one.name} (${one.temporal}) cannot be decided on a finite prefix of one run`),
    ].map(note => `${model.name}: ${note}`)
    this.#rename()
  }

  #world(): ConditionWorld {
    return {
      viewState: (node, machine) => this.#machine(node, machine),
      viewUp: node => this.#up.has(node),
      group: name => this.#group(name),
      viewPaused: () => false,
      healed: false,
      connected: () => false,
      monitorField: (monitor, field) => {
        const found = this.#monitors.find(one => one.machine.name === monitor)
        if (!found) throw new TypeError(`${monitor} is not a monitor of this model`)
        return (found.state as unknown as Record<string, Value>)[field] as Value
      },
    }
  }

  checker(): PropertyChecker {
    const timed = this.#monitors.some(({ machine }) => machine.hears.some(shape => shape.name === 'RecordedAt'))
    return {
      properties: this.#names,
      notes: this.#skipped,
      runs: (node, stack) => void this.#stacks.set(node, stack),
      after: (node, state, signals, time = 0) =>
        this.#after(node, state, timed ? [rec({ kind: 'RecordedAt', time: Math.floor(time) }), ...signals] : signals),
      down: (node, crashed) => this.#down(node, crashed),
      stateLost: node => this.#notifyMonitors(rec({ kind: 'StateLost' }), node),
      unrecorded: (node, isGap) => this.#unrecorded(node, isGap),
      resumed: (node, state) => this.#resumed(node, state),
      recheck: () => this.#checkAll(),
    }
  }

  #rename(): void {
    const names = [...this.#monitors.map(one => one.machine.name), ...this.#invariants.map(one => one.property.name)]
    this.#names.splice(0, Infinity, ...names)
  }

  #unrecorded(node: NodeId, isGap: boolean): void {
    this.#states.delete(node)
    this.#regroup()
    this.#notifyMonitors(rec({ kind: 'Unrecorded' }), node)
    const tolerant = this.#monitors.filter(({ machine }) => machine.hears.some(shape => shape.name === 'Unrecorded'))
    if (!isGap || tolerant.length === this.#monitors.length) return
    const before = [...this.#names]
    this.#monitors = tolerant
    this.#invariants = this.#invariants.filter(one => !one.monitors)
    this.#rename()
    const given = before.filter(name => !this.#names.includes(name))
    this.#skipped.push(`${given.join(', ')}, from the first gap of node ${node} on: they need the whole history`)
  }

  /** The signal `ResumedM` gets its fields from those of the machine `M`. */
  #resumed(node: NodeId, state: NodeState): void {
    const shapes = this.#monitors.flatMap(one => one.machine.hears)
    for (const [i, { name }] of this.#stacks.get(node)?.machines.entries() ?? []) {
      const shape = shapes.find(one => one.name === `Resumed${name}`)
      const fields = shape?.fields.map(field => [field.name, (state[i] as unknown as Fields)[field.name]]) ?? []
      if (shape) this.#notifyMonitors(rec({ kind: shape.name, ...(Object.fromEntries(fields) as object) }), node)
    }
  }

  #after(node: NodeId, state: NodeState, signals: readonly Named[]): Violation | undefined {
    const before = this.#states.get(node)
    const started = !this.#up.has(node)
    this.#states.set(node, state)
    if (started) {
      const stack = this.#stacks.get(node)
      if (stack) this.#layouts.set(node, layoutIn(stack, this.#fields))
      this.#up.add(node)
      this.#regroup()
    }
    // Monitors get every signal, because a violation before the window does not end the check.
    const violation = signals.map(signal => this.#notifyMonitors(signal, node)).find(Boolean)
    if (violation) return violation
    if (started || !before) return this.#checkAll()
    this.#actor = node
    this.#markChanged(node, before, state)
    const emitted = signals.length > 0
    for (const one of this.#invariants) {
      if (!(emitted && one.monitors) && !one.fields.some(field => this.#changed[field])) continue
      const failed = this.#evaluate(one, one.afterStep)
      if (failed) return failed
    }
    return undefined
  }

  #markChanged(node: NodeId, before: NodeState, after: NodeState): void {
    if (this.#severalStacks) this.#changed.fill(false)
    for (const { position, names, first } of this.#layoutOf(node).read) {
      const [old, now] = [before[position], after[position]] as unknown as [Fields, Fields]
      const touched = old !== now
      for (let i = 0; i < names.length; i++) {
        const name = names[i] as string
        this.#changed[first + i] = touched && !same(old[name], now[name])
      }
    }
  }

  #down(node: NodeId, crashed: boolean): Violation | undefined {
    this.#up.delete(node)
    this.#regroup()
    const failed = crashed ? this.#notifyMonitors(rec({ kind: crash.name }), node) : undefined
    return failed ?? this.#checkAll()
  }

  #regroup(): void {
    this.#nodes = [...this.#states.keys()].sort((a, b) => a - b)
    this.#alive = this.#nodes.filter(node => this.#up.has(node))
  }

  #notifyMonitors(signal: Named, at: NodeId): Violation | undefined {
    for (const monitor of this.#monitors) {
      const { machine, context } = monitor
      if (!machine.hears.some(shape => shape.name === signal.kind)) continue
      try {
        const step = machine.step(context, monitor.state, { kind: 'signal', signal, at })
        monitor.state = step.state
        for (const effect of step.effects)
          if (effect.kind === 'failed')
            return failedAssertion(machine, effect.property, machine.sites[effect.site], signal, at, step.state)
      } catch (error) {
        if (!(error instanceof Breach)) throw error
        return { property: machine.name, why: error.message, broken: true }
      }
    }
    return undefined
  }

  #checkAll(): Violation | undefined {
    for (const one of this.#invariants) {
      const failed = this.#evaluate(one, [one.holds])
      if (failed) return failed
    }
    return undefined
  }

  #evaluate({ property, site }: Invariant, conditions: readonly (() => unknown)[]): Violation | undefined {
    try {
      for (const holds of conditions) if (holds() !== true) return { property: property.name, why: property.text, site }
    } catch (error) {
      if (!(error instanceof Breach)) throw error
      return { property: property.name, why: error.message, site, broken: true }
    }
    return undefined
  }

  #layoutOf(node: NodeId): StackLayout {
    const layout = this.#layouts.get(node)
    if (!layout) throw new TypeError(`the stack of node ${node} is unknown`)
    return layout
  }

  #machine(node: NodeId, machine: string): Readonly<Record<string, Value>> {
    const position = this.#layouts.get(node)?.of.get(machine) ?? -1
    const state = this.#states.get(node)?.[position] as unknown as Record<string, Value> | undefined
    if (!state) throw new Breach(this.#model.file, `node ${node} has not started`)
    return state
  }

  #group(name: string): readonly NodeId[] {
    if (name.startsWith(actorPrefix)) {
      const group = this.#group(name.slice(actorPrefix.length))
      return group.includes(this.#actor) ? [this.#actor] : []
    }
    if (name === 'nodes') return this.#nodes
    if (name === 'alive') return this.#alive
    const { groups } = this.#model
    const group = groups.find(one => one.name === name)
    if (!group) return []
    // A run's node ids may differ from the model's. If only one group runs a stack, that stack identifies its members.
    if (groups.length > 1 && groups.filter(one => one.stack.name === group.stack.name).length === 1)
      return this.#nodes.filter(node => this.#stacks.get(node)?.name === group.stack.name)
    return this.#nodes.filter(node => node >= group.first && node < group.first + group.count)
  }
}

/** All fields that properties read, machine by machine. */
function fieldsOf(reads: readonly Reads[]): MachineFields[] {
  let first = 0
  const machines = new Set(reads.flatMap(one => [...one.fields.keys()]))
  return [...machines].map(machine => {
    const names = [...new Set(reads.flatMap(one => [...(one.fields.get(machine) ?? [])]))]
    const made = { machine, names, first }
    first += names.length
    return made
  })
}

function layoutIn({ machines }: Stack, fields: readonly MachineFields[]): StackLayout {
  const of = new Map(machines.map(({ name }, position) => [name, position]))
  const read = fields.flatMap(one => {
    const position = of.get(one.machine)
    return position === undefined ? [] : [{ ...one, position }]
  })
  return { of, read }
}

export function siteOf({ span, file, text }: TProperty): Site {
  return { kind: 'assert', file, line: span.line, column: span.column, text }
}

type Fields = Readonly<Record<string, unknown>>

function failedAssertion(
  machine: AnyMachine,
  property: string,
  site: Site | undefined,
  signal: Named,
  at: NodeId,
  state: MachineState,
): Violation {
  // Show the value of the first field that the assertion mentions.
  const field = site?.text.match(/\w+/g)?.find(word => machine.state.some(one => one.name === word))
  const value =
    field === undefined ? '' : `, with ${field} = ${show((state as unknown as Fields)[field]).slice(0, 600)}`
  return {
    property,
    why: `the monitor ${machine.name} rejects ${signal.kind} at node ${at}${site ? ` (${site.text})` : ''}${value}`,
    ...(site && { site }),
  }
}
