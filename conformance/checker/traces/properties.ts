import type { Finished } from '../../../gen/cluster/messages.ts'
import type { RecordedActivityState } from '../../../gen/cluster/models/evidence.ts'
import { effectiveExitCode } from '../../../gen/policy/ocf.ts'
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
import { crash } from '../../../src/lang/interpret/machine.ts'
import type { TModel, TProgram, TProperty } from '../../../src/lang/typed.ts'
import { valueMask } from '../../../src/trace/masks/values.ts'
import { type ConditionWorld, compileConditions } from './conditions.ts'
import { layersOf } from './layers/layers.ts'
import type { Situation } from './layers/promises.ts'
import { Scope } from './layers/scope.ts'
import { fieldsOf, layoutIn, type MachineFields, type StackLayout } from './layouts.ts'
import { modelFor } from './model-choice.ts'
import type { PropertyChecker, Violation } from './property-checker.ts'
import { actorPrefix, readsOf, restrictToActor } from './reads.ts'
import { type Fields, failedAssertion, meaningOf, type Scene } from './violations.ts'
import { secondPrimaryBy, startsInIsolation, unknownRoles } from './warnings.ts'

interface CheckerOptions {
  readonly program: TProgram
  readonly machineOf: (name: string) => AnyMachine
  /** The model to check against. By default the stacks decide. */
  readonly model?: string | undefined
}

/**
 * Checks monitors and `always` properties: those of a model, or for Muster's daemons those of all their machines. `nodes` are the nodes
 * that have started so far, and `alive` those that are running. Properties that read the network, pauses or configurations are skipped.
 */
export function propertyChecker(
  stacks: readonly Stack[],
  options: CheckerOptions,
): PropertyChecker | { readonly none: string } {
  const layers = options.model === undefined ? layersOf(stacks, options.program) : undefined
  const model = layers ?? modelFor(stacks, options.program, options.model)
  return 'none' in model ? model : new Properties(stacks, model, options, layers && new Scope(layers)).checker()
}

interface Invariant {
  readonly property: TProperty
  readonly site: Site
  readonly monitors: boolean
  /** The machines that it reads. */
  readonly machines: readonly string[]
  /** The fields that it reads, as indexes into the list of all fields that invariants read. */
  readonly fields: readonly number[]
  readonly holds: () => unknown
  /** The conditions to recheck after a step of one node: see `restrictToActor`. */
  readonly afterStep: readonly (() => unknown)[]
}

/** After a message without a recorded send, its receiver may be ahead of other nodes by as much as their clocks differ. */
const unorderedMs = 60_000
const mask = valueMask()

class Properties {
  readonly #model: TModel
  /** Present if the properties belong to machines, and not to a model. */
  readonly #scope: Scope | undefined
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
  readonly #states = new Map<NodeId, NodeState>()
  readonly #up = new Set<NodeId>()
  #nodes: readonly NodeId[] = []
  #alive: readonly NodeId[] = []
  /** The node that took the last step. */
  #actor: NodeId = 0
  /** The time of the last step, and that at which a message was last taken on trust. */
  #time = 0
  #trustedAt = -Infinity
  /** The machines of the invariant that is being evaluated. */
  #machines: readonly string[] = []

  constructor(stacks: readonly Stack[], model: TModel, { program, machineOf }: CheckerOptions, scope?: Scope) {
    this.#model = model
    this.#scope = scope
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
      machines: [...reads.fields.keys()],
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
      properties: () => this.#scope?.checked(this.#names()) ?? this.#names(),
      notes: () => [
        ...this.#skipped,
        ...(this.#scope?.notes(this.#names()) ?? []),
        ...unknownRoles(this.#activity()).flatMap(one => one.note ?? []),
      ],
      warnings: () => [...unknownRoles(this.#activity()), ...startsInIsolation(this.#activity())],
      secondPrimaries: (node, signals) =>
        signals.flatMap(one => {
          const activity = one.kind === 'Finished' && this.#activity()
          return (activity && secondPrimaryBy(one, node, activity)) || []
        }),
      runs: (node, isReal) => {
        this.#stacks.set(node.self, node.stack)
        this.#withdraw(this.#scope?.runs(node, isReal) ?? [])
      },
      after: (node, state, signals, time = 0) => {
        this.#time = time
        return this.#after(
          node,
          state,
          timed ? [rec({ kind: 'RecordedAt', time: Math.floor(time) }), ...signals] : signals,
        )
      },
      trusted: time => {
        this.#trustedAt = Math.max(this.#trustedAt, time)
      },
      down: (node, crashed) => this.#down(node, crashed),
      stateLost: node => this.#notifyMonitors(rec({ kind: 'StateLost' }), node),
      saveLost: node => void this.#notifyMonitors(rec({ kind: 'SaveLost' }), node),
      unrecorded: (node, isGap) => this.#unrecorded(node, isGap),
      resumed: (node, state) => this.#resumed(node, state),
      recheck: () => this.#checkAll(),
    }
  }

  /** The monitors and invariants that are being evaluated. */
  #names(): string[] {
    return [...this.#monitors.map(one => one.machine.name), ...this.#invariants.map(one => one.property.name)]
  }

  #activity(): RecordedActivityState | undefined {
    const monitor = this.#scope && this.#monitors.find(one => one.machine.name === 'RecordedActivity')
    return monitor?.state as RecordedActivityState | undefined
  }

  #withdraw(names: readonly string[]): void {
    this.#invariants = this.#invariants.filter(one => !names.includes(one.property.name))
  }

  #unrecorded(node: NodeId, isGap: boolean): void {
    this.#states.delete(node)
    this.#regroup()
    this.#notifyMonitors(rec({ kind: 'Unrecorded' }), node)
    const tolerant = this.#monitors.filter(({ machine }) => machine.hears.some(shape => shape.name === 'Unrecorded'))
    if (!isGap || tolerant.length === this.#monitors.length) return
    const before = this.#names()
    this.#monitors = tolerant
    this.#invariants = this.#invariants.filter(one => !one.monitors)
    const given = before.filter(name => !this.#names().includes(name))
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
    this.#scope?.heard(signals)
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
    const failed = this.#notifyMonitors(rec({ kind: crashed ? crash.name : 'StoppedCleanly' }), node)
    return failed ?? this.#checkAll()
  }

  #regroup(): void {
    this.#nodes = [...this.#states.keys()].sort((a, b) => a - b)
    this.#alive = this.#nodes.filter(node => this.#up.has(node))
    this.#scope?.together(this.#alive)
  }

  #notifyMonitors(signal: Named, at: NodeId): Violation | undefined {
    for (const monitor of this.#monitors) {
      const { machine, context } = monitor
      if (!machine.hears.some(shape => shape.name === signal.kind)) continue
      try {
        const step = machine.step(context, monitor.state, { kind: 'signal', signal: this.#comparable(signal), at })
        monitor.state = step.state
        for (const effect of step.effects)
          if (effect.kind === 'failed') {
            const failed = failedAssertion(machine, effect.property, machine.sites[effect.site], signal, at, step.state)
            return this.#worded(failed, { at, signal, monitor: step.state })
          }
      } catch (error) {
        if (!(error instanceof Breach)) throw error
        return { property: machine.name, why: error.message, broken: true }
      }
    }
    return undefined
  }

  /** The traces of 0.7.0 have the messages of applications in clear, and may be checked together with later ones. */
  #comparable(signal: Named): Named {
    if (!this.#scope) return signal
    return ['body', 'bodies', 'payload'].some(name => name in signal) ? mask(signal) : withEffectiveCode(signal)
  }

  #checkAll(): Violation | undefined {
    for (const one of this.#invariants) {
      const failed = this.#evaluate(one, [one.holds])
      if (failed) return failed
    }
    return undefined
  }

  #evaluate({ property, site, machines }: Invariant, conditions: readonly (() => unknown)[]): Violation | undefined {
    this.#machines = machines
    try {
      if (conditions.every(holds => holds() === true)) return undefined
      if (!this.#scope?.excuses(property.name, this.#situation()))
        return this.#worded({ property: property.name, why: property.text, site }, { at: this.#actor })
    } catch (error) {
      if (!(error instanceof Breach)) throw error
      return { property: property.name, why: error.message, site, broken: true }
    }
    return undefined
  }

  /** Only Muster's own guarantees have words. */
  #worded(violation: Violation, scene: Omit<Scene, 'nodes'>): Violation {
    const nodes = new Map(
      this.#alive.map(node => [
        node,
        (machine: string) => this.#states.get(node)?.[this.#layouts.get(node)?.of.get(machine) ?? -1],
      ]),
    )
    return { ...violation, why: (this.#scope && meaningOf(violation.property, { ...scene, nodes })) ?? violation.why }
  }

  #situation(): Situation {
    return {
      nodes: this.#group('alive').map(node => name => this.#machine(node, name)),
      monitorState: name => this.#monitors.find(one => one.machine.name === name)?.state,
      isOrdered: this.#time - this.#trustedAt > unorderedMs,
    }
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
    if (this.#scope) {
      const all = name === 'alive' ? this.#alive : this.#nodes
      const hasMachines = (node: NodeId): boolean => this.#machines.every(one => this.#layoutOf(node).of.has(one))
      return this.#severalStacks ? all.filter(hasMachines) : all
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

/** A trace is checked by the monitors of its own release, and those up to 0.8.0 do not know the degraded exit codes. */
export function withEffectiveCode(signal: Named): Named {
  if (signal.kind !== 'Finished') return signal
  const { ending } = signal as Finished
  const code = effectiveExitCode(ending.code)
  return code === ending.code ? signal : rec({ ...signal, ending: rec({ ...ending, code }) })
}

export function siteOf({ span, file, text }: TProperty): Site {
  return { kind: 'assert', file, line: span.line, column: span.column, text }
}
