import { match } from 'ts-pattern'
import { Breach, type Named, type NodeId } from '../../core/machine.ts'
import type { Node, NodeState, NodeStep } from '../../core/stack.ts'
import { rec, type Value } from '../../core/value.ts'
import type { ClosedModel, ClosedProperty, View } from '../../explore/model/closed.ts'
import { OpenGoals, overdueText } from '../../explore/model/open-goals.ts'
import type { Sim } from '../sim.ts'
import { type Watching, watchers } from '../sim-monitors.ts'

export interface Violation {
  /** A property or assertion of the model, or `breach`, `unhandled`, `codec`, `app`. */
  readonly property: string
  readonly why: string
  /** Simulated milliseconds. */
  readonly at: number
  /** The `within` bound that the run had left before. A search stops there; real nodes do not. */
  readonly beyond?: string
}

/** A violation without source locations, and with the node at which it was found. */
export interface BriefViolation {
  readonly property: string
  readonly why: string
  readonly node: NodeId | undefined
}

/** Times are sums of fractions. */
const roundingMs = 0.001

/** Checks a simulation run against the properties and monitors of its model, and records the first violation. */
export class PropertyChecker {
  violation: Violation | undefined
  brief: BriefViolation | undefined
  /** All violated properties. A run ends only after the tick of its first violation, so there may be several. */
  readonly violated = new Set<string>()
  /** The `sometimes` properties that came true, and `begins` if it did. */
  readonly seen = new Set<ClosedProperty>()
  /** The liveness properties. Their goals are due since a time of the simulation. */
  readonly #goals = new Map<ClosedProperty, OpenGoals<number>>()
  /** The time of the last check, whether a node was paused then, and the time that has counted for deadlines. */
  #clock = { at: 0, isPaused: false, awake: 0 }
  readonly #model: ClosedModel
  readonly #sim: Sim
  readonly monitors: Watching
  readonly #view: View
  /** The fields that the properties read, for each node. */
  readonly #read: readonly (readonly ReadField[])[]
  readonly #states = new Map<NodeId, NodeState>()
  /** The properties whose value may have changed since they were evaluated. */
  readonly #stale = new Set<ClosedProperty>()
  /** Whether the run has reached the state in which the model `begins`. As in a search, checking starts there. */
  begun = false
  #beyond: ClosedProperty | undefined
  /** The node that stepped or crashed since the last check, and the property that is being evaluated. */
  #node: NodeId | undefined
  #evaluating: ClosedProperty | undefined

  constructor(model: ClosedModel, sim: Sim) {
    this.#model = model
    this.#sim = sim
    const machines = model.monitors.map(one => one.machine)
    this.monitors = watchers(machines, name => machines.find(one => one.name === name) as never)
    this.#view = simView(model.nodes, sim, this.monitors.field)
    this.#read = model.nodes.map(node => fieldsRead(node, model.properties))
    for (const one of model.properties)
      if (one.obligations) this.#goals.set(one, new OpenGoals(one.temporal, one.obligations))
    this.invalidate()
  }

  /** The liveness properties with open goals. */
  get pending(): ClosedProperty[] {
    return [...this.#goals].flatMap(([one, { open }]) => (open.size > 0 ? one : []))
  }

  fail(property: string, why: string, brief?: Partial<BriefViolation>): void {
    this.violated.add(property)
    this.brief ??= { property, why, node: this.#node, ...brief }
    this.violation ??= { property, why, at: this.#sim.clock.now(), ...(this.#beyond && { beyond: this.#beyond.name }) }
  }

  step(node: NodeId, step: NodeStep): void {
    const before = this.#states.get(node)
    this.#states.set(node, step.state)
    this.#node = node
    const now = step.state
    for (const { machine, name, readers } of this.#read[node - 1] ?? []) {
      if (
        before &&
        (before[machine] === now[machine] || fieldOf(before, machine, name) === fieldOf(now, machine, name))
      )
        continue
      for (const one of readers) this.#stale.add(one)
    }
    for (const one of this.#model.properties) if (one.reads.monitors || one.goal?.reads.monitors) this.#stale.add(one)
    this.#guarded(() => this.monitors.step(node, step))
  }

  /** Passes a signal of the world to the monitors. */
  signal(node: NodeId, signal: Named): void {
    this.#guarded(() => this.monitors.sendSignal(signal, node))
    this.invalidate()
  }

  crash(node: NodeId): void {
    this.#node = node
    this.signal(node, rec({ kind: 'crash' }))
  }

  /** Marks all properties as stale, after an event other than a step. */
  invalidate(): void {
    for (const one of this.#model.properties) this.#stale.add(one)
  }

  /** To be called in each state that a search would see. */
  check(): void {
    this.#guarded(() => {
      const { begins, bounds } = this.#model
      if (!this.begun && begins?.evaluate(this.#view) === false) return
      this.#checkDeadlines()
      for (const one of this.#stale) {
        this.#evaluating = one
        this.#evaluate(one)
      }
      if (this.#stale.size > 0) this.#stale.clear()
      this.#beyond ??= bounds.find(one => {
        this.#evaluating = one
        return !one.evaluate(this.#view)
      })
      this.begun = true
      if (begins) this.seen.add(begins)
    })
    this.#node = undefined
    this.#evaluating = undefined
  }

  /** Fails the open obligations, because no event is left that could meet them. */
  checkQuiescent(): void {
    for (const [one, { open }] of this.#goals)
      for (const { obligation } of open.values()) {
        const instance = obligation.instance()
        this.fail(one.name, `${located(one)}${instance && `, with ${instance}`}, but all nodes are quiescent`)
      }
  }

  #checkDeadlines(): void {
    if (this.#goals.size === 0) return
    const [now, { at, isPaused, awake }] = [this.#sim.clock.now(), this.#clock]
    const { paused } = this.#sim
    this.#clock = {
      at: now,
      isPaused: this.#model.nodes.some(one => paused(one.self)),
      awake: awake + (isPaused ? 0 : now - at),
    }
    for (const [one, goals] of this.#goals) {
      const late = goals.overdue(this.#clock.awake - roundingMs)
      if (!late) continue
      const why = overdueText(late, `${(late.since / 1000).toFixed(3)} s`)
      this.fail(one.name, `${located(one)}: ${why}`, { why })
    }
  }

  #evaluate(one: ClosedProperty): void {
    match(one.temporal)
      .with('always', () => one.evaluate(this.#view) || this.fail(one.name, located(one), { why: one.text }))
      .with('sometimes', () => (one.isTotal && this.seen.has(one)) || (one.evaluate(this.#view) && this.seen.add(one)))
      .with('leadsTo', 'eventually', 'always eventually', 'eventually always', () =>
        this.#goals.get(one)?.observe(this.#view, this.#clock.at, this.#clock.awake),
      )
      // The report names it as not checked.
      .with('refines', () => undefined)
      .exhaustive()
  }

  #guarded(act: () => void): void {
    try {
      act()
    } catch (error) {
      if (!(error instanceof Breach)) throw error
      this.fail('breach', error.message, this.#evaluating && { property: this.#evaluating.name })
    }
    const broken = this.monitors.broken()
    if (broken)
      this.fail(broken.property, `${broken.site}, at node ${broken.node}`, { why: broken.monitor, node: broken.node })
  }
}

interface ReadField {
  /** The index of the machine in the stack. */
  readonly machine: number
  readonly name: string
  readonly readers: ClosedProperty[]
}

function fieldsRead({ stack }: Node, properties: readonly ClosedProperty[]): ReadField[] {
  const fields = new Map<string, ReadField>()
  for (const property of properties)
    for (const { machine, name } of [...property.reads.fields, ...(property.goal?.reads.fields ?? [])]) {
      const key = `${machine}.${name}`
      if (!fields.has(key))
        fields.set(key, { machine: stack.machines.findIndex(one => one.name === machine), name, readers: [] })
      fields.get(key)?.readers.push(property)
    }
  return [...fields.values()].filter(one => one.machine >= 0)
}

function located({ file, line, text }: ClosedProperty): string {
  return `${file}:${line}: ${text}`
}

function simView(nodes: readonly Node[], sim: Sim, monitorField: Watching['field']): View {
  const ids = nodes.map(one => one.self)
  const indices = new Map(nodes.map(one => [one.self, new Map(one.stack.machines.map((m, i) => [m.name, i]))]))
  const contexts = new Map(nodes.map(one => [one.self, one.contexts]))
  const at = (node: NodeId, machine: string) => indices.get(node)?.get(machine) ?? -1
  const connected = (a: NodeId, b: NodeId) => sim.reach.reaches(a, b) && sim.reach.reaches(b, a)
  return {
    field: (node, machine, name) => fieldOf(sim.state(node), at(node, machine), name),
    config: (node, machine) => rec(contexts.get(node)?.[at(node, machine)]?.config as Readonly<Record<string, Value>>),
    up: node => sim.up(node),
    paused: node => sim.paused(node),
    get healed() {
      return ids.every(a => ids.every(b => sim.reach.reaches(a, b)))
    },
    settled: true,
    connected,
    monitorField,
  }
}

function fieldOf(state: NodeState, machine: number, name: string): unknown {
  return (state[machine] as unknown as Readonly<Record<string, unknown>> | undefined)?.[name]
}
