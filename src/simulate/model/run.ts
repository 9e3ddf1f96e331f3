import { setImmediate } from 'node:timers/promises'
import { byName, messagesOf, parseNamed, shapeOf } from '../../core/codec.ts'
import { textOf } from '../../core/json.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { random } from '../../core/random.ts'
import { type Node, type NodeStep, takers } from '../../core/stack.ts'
import { same } from '../../core/value.ts'
import type { ClosedModel } from '../../explore/model/closed.ts'
import { emits, signalOf } from '../../runtime/host/signals.ts'
import { type App, type AppHost, hostApp } from '../../runtime/model/app.ts'
import { messageOf, messageWithLocation } from '../../runtime/model/errors.ts'
import type { Linked } from '../../runtime/model/model.ts'
import { encodeOrHalt } from '../../runtime/model/network/network.ts'
import { maxMessageBytes, protocolOf } from '../../runtime/model/network/transport.ts'
import type { Action, Fault } from '../fault.ts'
import { createSim, type Sim } from '../sim.ts'
import type { Links as NetworkQuality } from '../sim-net.ts'
import { Links } from './links.ts'
import { PropertyChecker } from './property-checker.ts'
import { type FaultSource, scriptedFaults, type Wait } from './source.ts'
import { startTicks } from './ticks.ts'

export interface RunOptions {
  readonly model: ClosedModel
  /** Seeds ranged timers, the app and `network`. */
  readonly seed: number
  /** Replaces the links of the model with a network that draws its own latencies and duplicates. */
  readonly network?: NetworkQuality
  /** The model as users run it. With it, every message is checked for a handler and against the codec. */
  readonly linked?: Linked
  readonly app?: App | undefined
  readonly record?: (line: string) => void
}

/** A run ends early after so many events in one simulated second: its messages multiply, or take no time. */
const maxEventsPerSecond = 100_000

/**
 * The simulation driver. It runs the nodes of a model, with their apps, in simulated time, injects faults and checks the
 * properties. The same options and faults give the same run. `play` takes the faults from a `FaultSource`; other callers
 * use `start` and `inject`, and advance the clock of `sim`.
 */
export class Run {
  /** The faults that were injected, in order. */
  readonly faults: Fault[]
  readonly checker: PropertyChecker
  readonly sim: Sim
  steps = 0
  longestTimer = 0
  flooded = false
  readonly #options: RunOptions
  readonly #source: FaultSource
  readonly #links: Links
  readonly #apps = new Map<NodeId, AppHost>()
  readonly #announce: ((action: Action) => void) | undefined
  /** Set during an event that is one step of the model. The states within it are not checked. */
  #within: 'start' | 'reboot' | undefined
  /** The app's code has run, and may have settled promises. */
  #awaits = false
  #resuming = false
  #second = { ends: 0, events: 0 }
  #coded: Named | undefined

  constructor(options: RunOptions, source: FaultSource = scriptedFaults([])) {
    const { model: closed, network, record } = options
    const { views, gone, running } = closed.world
    this.#options = options
    this.#source = source
    this.faults = [...source.drifts]
    this.sim = createSim({
      nodes: closed.nodes,
      seed: options.seed,
      model: closed.name,
      linkRules: closed.world,
      world: network
        ? { kind: 'links', links: network }
        : views
          ? { kind: 'views', signals: views }
          : { kind: 'carried', send: this.#send.bind(this) },
      rates: new Map(source.drifts.map(({ node, rate }) => [node, rate])),
      ...(gone && { gone: gone.name }),
      ...(record && { record: (_, line) => record(line) }),
      observe: (node, step, torn) => torn || this.#observe(node, step),
      onDown: node => this.#down(node),
    })
    this.checker = new PropertyChecker(closed, this.sim)
    this.#links = new Links(closed, this.sim, transmission => {
      const messageFault = closed.begins && !this.checker.begun ? undefined : source.messageFault(transmission)
      if (messageFault && !this.over) this.faults.push(messageFault)
      return messageFault
    })
    const ids = closed.nodes.map(node => node.self)
    this.#announce =
      running?.tells && startTicks(this.sim, ids, running.tells.name, signal => this.checker.signal(1, signal))
  }

  start(): void {
    const { nodes, world, begins } = this.#options.model
    this.#within = 'start'
    // With views and restarts, nodes begin switched off and boot one by one.
    const first = world.views && world.faults.restarts > 0 && !begins ? [] : nodes.map(node => node.self)
    for (const id of first) this.#hostApp(id)
    this.sim.startTogether(first)
    this.#within = undefined
    this.check()
  }

  /** Performs the whole run. With `operator`, the fault source may send the signals of the world's `operator`. */
  async play(duration: number, operator: boolean): Promise<this> {
    const { nodes, world } = this.#options.model
    this.start()
    // No fault is injected until the model `begins`.
    while (!this.checker.begun && !this.over && this.sim.clock.now() < duration)
      await this.#advance({ kind: 'wait', until: duration, steps: 1 })
    for (const next of this.#source.actions(this.sim)) {
      if (this.over) break
      if (next.kind === 'wait') await this.#advance(next)
      else if (this.#possible(next)) this.inject(next)
    }
    await this.#advance({ kind: 'wait', until: duration })
    this.check()
    const whole = this.sim.reach.healed() && nodes.every(({ self }) => this.sim.up(self) && !this.sim.paused(self))
    const budget = (name: string) =>
      world.operators.reduce((sum, one) => sum + (one.signal.name === name ? one.most : 0), 0)
    const signalsLeft =
      operator && world.operators.some(({ signal }) => this.#signalsSent(signal.name) < budget(signal.name))
    if (whole && !signalsLeft && this.sim.clock.idle()) this.checker.checkQuiescent()
    for (const app of this.#apps.values()) app.end()
    this.sim.finish()
    return this
  }

  get over(): boolean {
    return this.flooded || this.checker.violation !== undefined
  }

  #signalsSent(kind: string): number {
    return this.faults.filter(
      one => one.kind === 'signal' && !one.scheduled && (one.signal as { kind: string }).kind === kind,
    ).length
  }

  /** Always runs to the end of an instant, so that its time alone places an action. */
  async #advance({ until, steps = Infinity }: Wait): Promise<void> {
    const { clock } = this.sim
    const enough = this.steps + steps
    let end = Math.max(until, clock.now())
    for (let interrupted = true; interrupted && !this.over;) {
      interrupted = false
      clock.run(end, () => {
        this.#count()
        this.check()
        if (this.steps >= enough) end = clock.now()
        interrupted = this.#awaits || this.over || this.steps >= enough
        return interrupted
      })
      if (!this.#awaits) continue
      this.#awaits = false
      await setImmediate()
      this.check()
    }
  }

  #count(): void {
    const now = this.sim.clock.now()
    if (now >= this.#second.ends) this.#second = { ends: now + 1000, events: 0 }
    if (++this.#second.events > maxEventsPerSecond) this.flooded = true
  }

  /** Checks the current state, and whether a node has halted. */
  check(): void {
    const halted = this.sim.halted()
    if (halted)
      this.checker.fail('breach', `${halted.why.message}, at node ${halted.node}`, {
        why: halted.why.message,
        node: halted.node,
      })
    this.checker.check()
  }

  /** Shrinking may leave actions that are no longer enabled. */
  #possible(action: Action): boolean {
    const { up, paused, reach } = this.sim
    if (action.kind === 'heal' || action.kind === 'mend') return !reach.healed()
    if (!('node' in action)) return true
    if (action.kind === 'restart') return !up(action.node)
    return up(action.node) && (action.kind === 'crash' || paused(action.node) === (action.kind === 'resume'))
  }

  inject(action: Action): void {
    this.faults.push({ ...action, at: this.sim.clock.now() })
    this.#announce?.(action)
    this.checker.invalidate()
    if ('node' in action) this.#injectAtNode(action)
    else this.#injectInNetwork(action)
    this.check()
  }

  #injectInNetwork(action: Exclude<Action, { node: NodeId }>): void {
    const { reach } = this.sim
    if ('from' in action) reach[action.kind](action.from, action.to)
    else reach.split(action.kind === 'split' ? action.groups : [])
    this.#links.reconnected()
    this.sim.reconnected()
  }

  #injectAtNode(action: Extract<Action, { node: NodeId }>): void {
    const { sim } = this
    const { node } = action
    const { nodes, world } = this.#options.model
    switch (action.kind) {
      case 'signal':
        sim.signal(
          node,
          parseNamed(
            byName(nodes.flatMap(one => one.stack.machines).flatMap(one => one.hears)),
            JSON.stringify(action.signal),
          ),
        )
        break
      case 'leave':
        if (world.running?.leaving) sim.signal(node, signalOf(world.running.leaving, []))
        if (sim.up(node)) sim.stop(node)
        break
      case 'crash':
      case 'crashWithin':
        sim.crash(node, action.kind === 'crash' ? 'now' : 'within its next step')
        break
      case 'reboot':
        this.#within = 'reboot'
        sim.reboot(node)
        this.#within = undefined
        break
      case 'restart':
        this.#hostApp(node)
        sim.start(node)
        break
      case 'pause':
        sim.pause(node)
        break
      case 'resume':
        this.#resuming = true
        sim.resume(node)
        this.#resuming = false
    }
  }

  /** To be called before the node starts. The app starts after the first step, and receives the signals of that step. */
  #hostApp(id: NodeId): void {
    const { model, linked, app, seed } = this.#options
    if (!linked || !app) return
    const { sim } = this
    const hosted = hostApp(linked, model.nodes[id - 1] as Node, {
      sendSignal: signal => {
        const before = this.steps
        sim.signal(id, signal)
        this.check()
        // A crash within this step ends the caller, too.
        if (this.steps === before) throw new Error(`node ${id} has crashed`)
      },
      state: () => sim.state(id),
      now: () => sim.now(id),
      after: (ms, act) => this.#later(id, ms, act),
      random: random(seed)
        .fork(2000 + id)
        .fork(sim.incarnations(id)),
      failed: thrown =>
        this.#apps.get(id) === hosted && this.checker.fail('app', `${messageWithLocation(thrown)}, at node ${id}`),
    })
    this.#apps.set(id, hosted)
    hosted.node.after(0, () => hosted.start(app))
  }

  /** Each call of the app's code is a separate event, even if a pause has delayed several. */
  #later(id: NodeId, ms: number, act: () => void): () => void {
    return this.sim.after(id, ms, () => {
      if (this.#resuming) this.#later(id, 0, act)
      else {
        this.#awaits = true
        act()
      }
    })
  }

  #observe(node: NodeId, step: NodeStep): void {
    const { views, gone } = this.#options.model.world
    this.steps++
    for (const { effect } of step.effects)
      if (effect.kind === 'arm') this.longestTimer = Math.max(this.longestTimer, effect.most)
    this.checker.step(node, step)
    this.#apps.get(node)?.observe(step)
    if (!views && !this.#within && !(gone && emits(step, gone.name))) this.check()
  }

  #down(node: NodeId): void {
    this.#apps.get(node)?.end()
    this.#apps.delete(node)
    this.#links.down(node, this.#within === 'reboot')
    this.checker.crash(node)
    if (this.#within === 'reboot') this.#hostApp(node)
  }

  #send(from: NodeId, to: NodeId, message: Named): void {
    const { model, linked } = this.#options
    const { stack } = model.nodes[to - 1] as Node
    if (linked && takers(stack, { kind: 'message', from, message }).length === 0)
      this.checker.fail('unhandled', `no machine of node ${to} handles ${message.kind} from node ${from}`)
    if (linked && from !== to && message !== this.#coded) {
      this.#coded = message
      const why = codecError(linked, message)
      if (why !== undefined) this.checker.fail('codec', why)
    }
    if (this.#within === 'start' || this.sim.up(to)) this.#links.send(from, to, message)
  }
}

/** Returns the reason why a message would not survive encoding and decoding, if any. */
function codecError({ codec, machines, closed }: Linked, message: Named): string | undefined {
  const text = (one: Named) => textOf(shapeOf(messagesOf(machines), one), one).slice(0, 300)
  try {
    const arrived = codec.decode(encodeOrHalt(codec, message, maxMessageBytes[protocolOf(closed.world)]))
    return same(arrived, message) ? undefined : `${text(message)} arrives as ${text(arrived)}`
  } catch (error) {
    return `${text(message)}: ${messageOf(error)}`
  }
}
