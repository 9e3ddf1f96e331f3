import { setImmediate } from 'node:timers/promises'
import { byName, messagesOf, parseNamed, shapeOf } from '../../core/codec.ts'
import { textOf } from '../../core/json.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { random } from '../../core/random.ts'
import { type Node, type NodeStep, takers } from '../../core/stack.ts'
import { rec, same } from '../../core/value.ts'
import { emits, signalOf } from '../../runtime/host/signals.ts'
import { type App, type AppHost, hostApp } from '../../runtime/model/app.ts'
import { messageOf, placedMessageOf } from '../../runtime/model/errors.ts'
import type { Linked } from '../../runtime/model/model.ts'
import { encoded } from '../../runtime/model/network/network.ts'
import { largest, protocolOf } from '../../runtime/model/network/transport.ts'
import type { Deed, Fault } from '../fault.ts'
import { createSim, type Sim } from '../sim.ts'
import { Links } from './links.ts'
import { Referee } from './property-checker.ts'
import type { FaultSource, Wait } from './source.ts'
import { ticking } from './ticks.ts'

export interface Setting {
  readonly model: Linked
  readonly app: App | undefined
  /** For ranged timers and for the app. */
  readonly seed: number
  readonly duration: number
  /** Whether the world's `operator` gives its signals. */
  readonly operator: boolean
  readonly record?: (line: string) => void
}

/** A run ends early after so many events in one simulated second: its messages multiply, or take no time. */
const busiest = 100_000

/** All nodes of a model with their apps, once through simulated time. The same setting and faults give the same run. */
export class Run {
  /** Those that had an effect, in their order. */
  readonly faults: Fault[]
  readonly referee: Referee
  readonly sim: Sim
  steps = 0
  longestTimer = 0
  flooded = false
  readonly #setting: Setting
  readonly #source: FaultSource
  readonly #links: Links
  readonly #apps = new Map<NodeId, AppHost>()
  readonly #told: ((deed: Deed) => void) | undefined
  /** What is one step of the model is under way, and the states within it are not judged. */
  #within: 'start' | 'reboot' | undefined
  /** The author's code has run, and may have settled promises. */
  #awaits = false
  #resuming = false
  #second = { ends: 0, events: 0 }
  #coded: Named | undefined

  constructor(setting: Setting, source: FaultSource) {
    const { closed } = setting.model
    const { views, gone, running } = closed.world
    const { record } = setting
    this.#setting = setting
    this.#source = source
    this.faults = [...source.drifts]
    this.sim = createSim({
      ...{ nodes: closed.nodes, seed: setting.seed, model: closed.name },
      world: views ? { kind: 'views', signals: views } : { kind: 'carried', send: this.#send.bind(this) },
      rates: new Map(source.drifts.map(({ node, rate }) => [node, rate])),
      ...(gone && { gone: gone.name }),
      ...(record && { record: (_, line) => record(line) }),
      observe: (node, step, torn) => torn || this.#observe(node, step),
      onDown: node => this.#down(node),
    })
    this.referee = new Referee(closed, this.sim)
    this.#links = new Links(closed, this.sim, sending => {
      const mishap = closed.begins && !this.referee.begun ? undefined : source.mishap(sending)
      if (mishap && !this.#over) this.faults.push(mishap)
      return mishap
    })
    const ids = closed.nodes.map(node => node.self)
    this.#told = running?.tells && ticking(this.sim, ids, running.tells.name, signal => this.referee.hear(1, signal))
  }

  async play(): Promise<this> {
    const { model, duration, operator } = this.#setting
    const { nodes, world } = model.closed
    const ids = nodes.map(node => node.self)
    this.#within = 'start'
    // With views and restarts, nodes begin switched off and boot one by one.
    const first = world.views && world.faults.restarts > 0 && !model.closed.begins ? [] : ids
    for (const id of first) this.#hostApp(id)
    this.sim.startTogether(first)
    this.#within = undefined
    this.#judge()
    // The way to where a model `begins` is a calm one.
    while (!this.referee.begun && !this.#over && this.sim.clock.now() < duration)
      await this.#pass({ kind: 'wait', until: duration, steps: 1 })
    for (const next of this.#source.deeds(this.sim)) {
      if (this.#over) break
      if (next.kind === 'wait') await this.#pass(next)
      else if (this.#possible(next)) this.#commit(next)
    }
    await this.#pass({ kind: 'wait', until: duration })
    const whole = this.sim.reach.healed() && ids.every(id => this.sim.up(id) && !this.sim.paused(id))
    const budget = (name: string) =>
      world.operators.reduce((sum, one) => sum + (one.signal.name === name ? one.most : 0), 0)
    const mayBeTold = operator && world.operators.some(({ signal }) => this.#given(signal.name) < budget(signal.name))
    if (whole && !mayBeTold && this.sim.clock.idle()) this.referee.atRest()
    for (const app of this.#apps.values()) app.end()
    this.sim.finish()
    return this
  }

  get #over(): boolean {
    return this.flooded || this.referee.violation !== undefined
  }

  #given(kind: string): number {
    return this.faults.filter(
      one => one.kind === 'signal' && !one.scheduled && (one.signal as { kind: string }).kind === kind,
    ).length
  }

  /** Always to the end of an instant, so that a deed is placed by its time alone. */
  async #pass({ until, steps = Infinity }: Wait): Promise<void> {
    const { clock } = this.sim
    const enough = this.steps + steps
    let end = Math.max(until, clock.now())
    for (let interrupted = true; interrupted && !this.#over; ) {
      interrupted = false
      clock.run(end, () => {
        this.#count()
        this.#judge()
        if (this.steps >= enough) end = clock.now()
        interrupted = this.#awaits || this.#over || this.steps >= enough
        return interrupted
      })
      if (!this.#awaits) continue
      this.#awaits = false
      await setImmediate()
      this.#judge()
    }
  }

  #count(): void {
    const now = this.sim.clock.now()
    if (now >= this.#second.ends) this.#second = { ends: now + 1000, events: 0 }
    if (++this.#second.events > busiest) this.flooded = true
  }

  #judge(): void {
    const halted = this.sim.halted()
    if (halted) this.referee.fail('breach', `${halted.why.message}, at node ${halted.node}`)
    this.referee.judge()
  }

  /** Shrinking leaves deeds behind that have lost their occasion. */
  #possible(deed: Deed): boolean {
    const { up, paused, reach } = this.sim
    if (deed.kind === 'heal' || deed.kind === 'mend') return !reach.healed()
    if (!('node' in deed)) return true
    if (deed.kind === 'restart') return !up(deed.node)
    return up(deed.node) && (deed.kind === 'crash' || paused(deed.node) === (deed.kind === 'resume'))
  }

  #commit(deed: Deed): void {
    this.faults.push({ ...deed, at: this.sim.clock.now() })
    this.#told?.(deed)
    this.referee.changed()
    if ('node' in deed) this.#disturbNode(deed)
    else this.#disturbNetwork(deed)
    this.#judge()
  }

  #disturbNetwork(deed: Exclude<Deed, { node: NodeId }>): void {
    const { reach } = this.sim
    if ('from' in deed) reach[deed.kind](deed.from, deed.to)
    else reach.split(deed.kind === 'split' ? deed.groups : [])
    this.#links.reconnected()
    this.sim.reconnected()
  }

  #disturbNode(deed: Extract<Deed, { node: NodeId }>): void {
    const { sim } = this
    const { node } = deed
    const { machines, closed } = this.#setting.model
    switch (deed.kind) {
      case 'signal':
        sim.hear(node, parseNamed(byName(machines.flatMap(one => one.hears)), JSON.stringify(deed.signal)))
        break
      case 'leave':
        if (closed.world.running?.leaving) sim.hear(node, signalOf(closed.world.running.leaving, []))
        if (sim.up(node)) sim.stop(node)
        break
      case 'crash':
      case 'crashWithin':
        sim.crash(node, deed.kind === 'crash' ? 'now' : 'within its next step')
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

  /** Before the node starts: the app is called after the first step, and hears what that emitted. */
  #hostApp(id: NodeId): void {
    const { model, app, seed } = this.#setting
    if (!app) return
    const { sim } = this
    const hosted = hostApp(model, model.closed.nodes[id - 1] as Node, {
      hear: signal => {
        const before = this.steps
        sim.hear(id, signal)
        this.#judge()
        // A crash within this step ends the caller, too.
        if (this.steps === before) throw new Error(`node ${id} has crashed`)
      },
      state: () => sim.state(id),
      now: () => sim.now(id),
      after: (ms, act) => this.#later(id, ms, act),
      random: random(seed)
        .fork(2000 + id)
        .fork(sim.lives(id)),
      failed: thrown =>
        this.#apps.get(id) === hosted && this.referee.fail('app', `${placedMessageOf(thrown)}, at node ${id}`),
    })
    this.#apps.set(id, hosted)
    hosted.node.after(0, () => hosted.start(app))
  }

  /** Each call of the author's code is an event of its own, also when a pause has held several back. */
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
    const { views, gone } = this.#setting.model.closed.world
    this.steps++
    for (const { effect } of step.effects)
      if (effect.kind === 'arm') this.longestTimer = Math.max(this.longestTimer, effect.most)
    this.referee.step(node, step)
    this.#apps.get(node)?.observe(step)
    if (!views && !this.#within && !(gone && emits(step, gone.name))) this.#judge()
  }

  #down(node: NodeId): void {
    this.#apps.get(node)?.end()
    this.#apps.delete(node)
    this.#links.down(node, this.#within === 'reboot')
    this.referee.hear(node, rec({ kind: 'crash' }))
    if (this.#within === 'reboot') this.#hostApp(node)
  }

  #send(from: NodeId, to: NodeId, message: Named): void {
    const { stack } = this.#setting.model.closed.nodes[to - 1] as Node
    if (takers(stack, { kind: 'message', from, message }).length === 0)
      this.referee.fail('unhandled', `no machine of node ${to} handles ${message.kind} from node ${from}`)
    if (from !== to && message !== this.#coded) {
      this.#coded = message
      const why = garbled(this.#setting.model, message)
      if (why !== undefined) this.referee.fail('codec', why)
    }
    if (this.#within === 'start' || this.sim.up(to)) this.#links.send(from, to, message)
  }
}

/** Why a message would not arrive as it was sent. */
function garbled({ codec, machines, closed }: Linked, message: Named): string | undefined {
  const text = (one: Named) => textOf(shapeOf(messagesOf(machines), one), one).slice(0, 300)
  try {
    const arrived = codec.decode(encoded(codec, message, largest[protocolOf(closed.world)]))
    return same(arrived, message) ? undefined : `${text(message)} arrives as ${text(arrived)}`
  } catch (error) {
    return `${text(message)}: ${messageOf(error)}`
  }
}
