import { misfit } from '../core/fits.ts'
import { type AnyMachine, Breach, type Named, type NodeId } from '../core/machine.ts'
import type { Shape } from '../core/shape.ts'
import { type Node, whyCheckerOnly } from '../core/stack.ts'
import { rec, type Value } from '../core/value.ts'
import { close } from '../explore/model/close.ts'
import type { ClosedModel } from '../explore/model/closed.ts'
import { show, showField } from '../explore/model/difference.ts'
import { type Environment, evaluate } from '../lang/interpret/evaluate.ts'
import type { TAct, TExpr, TModel, TProgram, TScenario } from '../lang/typed.ts'
import type { Transmission } from './fault.ts'
import { LatestEffects } from './scenario-effects.ts'
import { ScenarioWorld } from './scenario-world.ts'
import type { Sim } from './sim.ts'

export type ScenarioResult =
  /** `warning` is the first invariant that the scenario has violated. */
  | { readonly ok: true; readonly title: string; readonly warning?: ScenarioFailure }
  | { readonly ok: false; readonly title: string; readonly failure: ScenarioFailure }

/** The act that failed. `values` are the fields that a failed `expect` read. */
export interface ScenarioFailure {
  readonly file: string
  readonly line: number
  readonly column: number
  readonly why: string
  readonly values: readonly { readonly name: string; readonly value: string }[]
  /** Simulated milliseconds. */
  readonly time: number
}

interface Link {
  readonly program: TProgram
  readonly machineOf: (name: string) => AnyMachine
  /** Whether a violated invariant is only a warning. A scenario may leave the world for which its model states them. */
  readonly warnsOfInvariants?: boolean
  /** Receives the lines of each node's trace. */
  readonly record?: (node: NodeId, line: string) => void
}

/** Milliseconds that `deliver` waits for its message. */
const deliveryTimeout = 10_000

/**
 * Runs a scenario in the simulation. All nodes are up at first, unless the model's world has views and `restarts`: then
 * `restart` boots them. A failed assertion ends the scenario.
 */
export function runScenario(scenario: TScenario, link: Link): ScenarioResult {
  const checked = playActs(scenario, link, withInvariants)
  if (checked.ok || !link.warnsOfInvariants) return checked
  const plain = playActs(scenario, link, withoutInvariants)
  return plain.ok ? { ...plain, warning: checked.failure } : plain
}

function playActs(scenario: TScenario, link: Link, choose: typeof withInvariants): ScenarioResult {
  const { model, title } = scenario
  const closed = close(model, link.program, link.machineOf)
  const failed = (act: TAct | undefined, why: string, values: ScenarioFailure['values'], time: number) => {
    const { line, column } = act?.span ?? scenario.span
    return { ok: false, title, failure: { file: scenario.file, line, column, why, values, time } } as const
  }
  if (closed.refused.length > 0) return failed(undefined, closed.refused.join('; '), [], 0)
  const { nodes } = closed
  const unplayable = model.world.initially
    ? '`initially` works only in the model checker: a scenario gives signals with `run`'
    : nodes.map(one => whyCheckerOnly(one.stack)).find(why => why !== undefined)
  if (unplayable) return failed(undefined, unplayable, [], 0)
  const effects = new LatestEffects(scenario.acts)
  const world = new ScenarioWorld(
    choose(withoutScriptedNotices(closed, scenario), model),
    step => effects.add(step),
    link.record,
  )
  const { sim } = world
  for (const act of scenario.acts) {
    if (act.kind !== 'expectThat') effects.clear()
    const failure = play(act, { sim, link, model, world, effects, nodes }) ?? runtimeFailure(world)
    if (failure) return failed(act, failure.why, failure.values ?? [], sim.clock.now())
  }
  return { ok: true, title }
}

/** A scenario that gives the notice of a broken connection itself decides when each one arrives. */
function withoutScriptedNotices(closed: ClosedModel, { acts }: TScenario): ClosedModel {
  const { notice, ...world } = closed.world
  return acts.some(act => act.kind === 'run' && act.signal.name === notice?.name) ? { ...closed, world } : closed
}

/** Keeps the invariants that the model claims, unless only the model checker can evaluate them or say where they apply. */
function withInvariants({ begins, ...closed }: ClosedModel, { expect }: TModel): ClosedModel {
  if ([begins, ...closed.bounds].some(one => one?.reads.mail)) return withoutInvariants(closed)
  const properties = closed.properties.filter(
    ({ temporal, name, reads }) =>
      temporal === 'always' && !reads.mail && !reads.stuck && !expect.violated.some(one => one.property === name),
  )
  return { ...closed, ...(begins && { begins }), properties }
}

function withoutInvariants({ begins: _, ...closed }: ClosedModel): ClosedModel {
  return { ...closed, bounds: [], properties: [] }
}

interface Player {
  readonly sim: Sim
  readonly link: Link
  readonly model: TModel
  readonly world: ScenarioWorld
  readonly effects: LatestEffects
  readonly nodes: readonly Node[]
}

interface ActFailure {
  readonly why: string
  readonly values?: ScenarioFailure['values']
}

/** Reports a runtime error in the spec, a failed assertion or a violated invariant, any of which may follow any act. */
function runtimeFailure({ sim, checker, forged }: ScenarioWorld): ActFailure | undefined {
  const halted = sim.halted()
  if (halted) return { why: `node ${halted.node} halted: ${halted.why.message}` }
  const broken = checker.monitors.broken()
  if (broken) return { why: `${broken.property} of ${broken.monitor} is violated at node ${broken.node}` }
  checker.invalidate()
  checker.check()
  const { violation, brief } = checker
  // A model claims no invariant beyond its bounds, or against forgery. A runtime error in a monitor counts anywhere.
  if (!violation || ((forged || violation.beyond !== undefined) && brief?.property !== 'breach')) return undefined
  return { why: `${brief?.property} is violated after ${violation.at} ms: ${violation.why}` }
}

function play(act: TAct, player: Player): ActFailure | undefined {
  const { sim, world } = player
  switch (act.kind) {
    case 'settle':
      return void world.run(act.ms)
    case 'heal':
      return void world.reconnect(() => sim.reach.heal())
    case 'split':
      return void world.reconnect(() => sim.reach.split(act.groups))
    case 'cut':
      return void world.reconnect(() => sim.reach.cut(act.from, act.to))
    case 'mend':
      return void world.reconnect(() => sim.reach.mend(act.from, act.to))
    case 'crash':
      return sim.up(act.node) ? void sim.crash(act.node, 'now') : { why: `node ${act.node} is down` }
    case 'restart':
      return sim.up(act.node) ? { why: `node ${act.node} is up` } : void sim.start(act.node)
    case 'pause':
      return sim.up(act.node) ? void sim.pause(act.node) : { why: `node ${act.node} is down` }
    case 'resume':
      return void sim.resume(act.node)
    case 'deliver':
    case 'lose':
      return deliverOrLose(act, player)
    case 'forge':
      return forge(act, player)
    case 'fire': {
      const timer = named(act.timer.name, act.timer.fields, act.args, player)
      return sim.fire(act.at, act.machine, timer) ? undefined : { why: `${act.timer.name} is not armed at ${act.at}` }
    }
    case 'run': {
      const signal = named(act.signal.name, act.signal.fields, act.args, player)
      return sim.signal(act.at, signal) ? undefined : { why: `node ${act.at} has no handler for ${act.signal.name}` }
    }
    case 'expectThat':
      return expectation(act.condition, act.text, player)
  }
}

/** A message that no node has sent arrives now, whatever the state of the network. */
function forge({ message, from, to }: TAct & { readonly kind: 'forge' }, player: Player): ActFailure | undefined {
  if (!player.sim.up(to)) return { why: `node ${to} is down` }
  player.world.forged = true
  try {
    const value = evaluate(message, environment(player, new Map()), player.model.file)
    const why = misfit(message.type as Shape, value)
    return why === undefined ? void player.sim.deliver(from, to, value as Named) : { why }
  } catch (error) {
    if (!(error instanceof Breach)) throw error
    return { why: error.message }
  }
}

/** A message in flight arrives now, or never. If there is none, `lose` takes the next one, and `deliver` waits for it. */
function deliverOrLose(
  act: TAct & { readonly kind: 'deliver' | 'lose' },
  { world, model }: Player,
): ActFailure | undefined {
  if (model.world.views) return { why: 'there are no messages in this world' }
  const { links } = world
  const fits = ({ from, to, message }: Omit<Transmission, 'at' | 'nth'>) =>
    message === act.message.name && to === act.to && (act.from === undefined || from === act.from)
  const find = () => [...links.inFlight.keys()].find(one => fits({ ...one, message: one.message.kind }))
  const flying = find()
  if (act.kind === 'lose') {
    if (flying) links.lose(flying)
    else world.toLose = fits
    return undefined
  }
  if (!flying) world.run(deliveryTimeout, () => find() !== undefined)
  const found = find()
  const ahead = found && links.aheadOf(found)
  if (ahead) return { why: `${act.message.name} cannot overtake ${ahead.message.kind} on a ${model.world.transport}` }
  if (found) return void links.deliver(found)
  const from = act.from === undefined ? '' : ` from ${act.from}`
  return { why: `no ${act.message.name}${from} to ${act.to} came by` }
}

// ------------------------------------------------------------------ expressions

function expectation(condition: TExpr, text: string, player: Player): ActFailure | undefined {
  const seen = new Map<string, string>()
  let why = `expected ${text}`
  try {
    if (evaluate(condition, environment(player, seen), player.model.file) === true) return undefined
  } catch (error) {
    if (!(error instanceof Breach)) throw error
    why = error.message
  }
  return { why, values: [...seen].map(([name, value]) => ({ name, value })) }
}

/** The environment in which expressions are evaluated. It records in `seen` the values that they read. */
function environment(player: Player, seen: Map<string, string>): Environment {
  const { sim, link, model, world } = player
  const ids = idsOf(model)
  return {
    program: link.program,
    group: name => (name === 'alive' ? (ids.get('nodes') ?? []).filter(sim.up) : (ids.get(name) ?? [])),
    viewUp: node => {
      seen.set(`${node}.up`, String(sim.up(node)))
      return sim.up(node)
    },
    viewPaused: node => {
      seen.set(`${node}.paused`, String(sim.paused(node)))
      return sim.paused(node)
    },
    viewField: (node, machine, name) => {
      const { stack } = player.nodes.find(one => one.self === node) as Node
      const index = stack.machines.findIndex(one => one.name === machine)
      const value = (sim.state(node)[index] as unknown as Readonly<Record<string, Value>>)[name] as Value
      const [label, text] = showField(stack.machines[index] as AnyMachine, name, value)
      seen.set(`${node}.${machine}.${label}`, text)
      return value
    },
    viewConfig: (node, machine) => {
      const { stack, contexts } = player.nodes.find(one => one.self === node) as Node
      const index = stack.machines.findIndex(one => one.name === machine)
      return rec(contexts[index]?.config as Record<string, Value>)
    },
    healed: sim.reach.healed(),
    connected: (a, b) => sim.reach.reaches(a, b) && sim.reach.reaches(b, a),
    monitorField: (monitor, field) => {
      const latest = player.effects.field(monitor, field)
      if (latest !== undefined) seen.set(`${monitor}(${field})`, show(latest))
      return latest ?? world.checker.monitors.field(monitor, field)
    },
  }
}

function named(
  name: string,
  fields: readonly { readonly name: string }[],
  args: readonly TExpr[],
  player: Player,
): Named {
  const env = environment(player, new Map())
  const values = args.map(arg => evaluate(arg, env, player.model.file))
  return rec({ kind: name, ...Object.fromEntries(fields.map((field, i) => [field.name, values[i]])) }) as Named
}

function idsOf(model: TModel): ReadonlyMap<string, readonly NodeId[]> {
  const groups = model.groups.map(group => [group.name, members(group)] as const)
  return new Map([...groups, ['nodes', groups.flatMap(([, ids]) => ids)]])
}

function members(group: TModel['groups'][number]): NodeId[] {
  return Array.from({ length: group.count }, (_, i) => group.first + i)
}
