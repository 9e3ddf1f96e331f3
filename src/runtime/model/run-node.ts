/*
 * Runs a user's model on real nodes (`muster run`). `model.ts` loads the model, `app.ts` hosts the application, `network/` carries
 * the messages, `inbox.ts` holds those that `await` defers, and `effect-queue.ts` orders the effects.
 * For a model with views, `ring-views.ts` adds a Totem ring.
 */

import { randomInt } from 'node:crypto'
import path from 'node:path'
import type { Named, NodeId } from '../../core/machine.ts'
import { random } from '../../core/random.ts'
import { awaits, type Node, type NodeStep, takers } from '../../core/stack.ts'
import { rec } from '../../core/value.ts'
import { projectRoot } from '../../spec-loader/project.ts'
import { withCurrentViews } from '../earlier/views.ts'
import { createHost, type Host } from '../host/host.ts'
import { type Ports, witnessed } from '../host/ports.ts'
import { emits, signalOf } from '../host/signals.ts'
import { MisfitError, openStore, type Store, type Stored } from '../host/store.ts'
import { after } from '../host/timer.ts'
import { openTrace, type TraceFile } from '../host/trace-file.ts'
import { Witness } from '../host/witness.ts'
import { type App, type AppHost, type AppNode, hostApp } from './app.ts'
import { EffectQueue } from './effect-queue.ts'
import { messageOf, SetupError } from './errors.ts'
import { Inbox } from './inbox.ts'
import { activate, type Linked, type Model, nodeOf } from './model.ts'
import { type AddressOptions, addressText, resolveNodes } from './network/addresses.ts'
import { type KeyOptions, keysOf } from './network/keys.ts'
import { type Network, openNetwork } from './network/network.ts'
import { type Protocol, protocolOf } from './network/transport.ts'
import { ringCodec, ringNode, signalsFromRing, signalsToRing } from './ring-views.ts'

export interface RunOptions<Of extends Model = Model> extends AddressOptions, KeyOptions {
  /** The id of the model's node to run. */
  readonly node: NodeId
  readonly app?: App<Of> | undefined
  /** The folder for durable state, by default `.muster/MODEL` in the project. Nodes may share it. */
  readonly state?: string | undefined
  /** Converts the stored state. It is called at each start that finds one. */
  readonly migrate?: Migrate | undefined
  /** The file that the trace is appended to. */
  readonly trace?: string | undefined
  /** Overrides the protocol that the model's `links` imply. */
  readonly transport?: Protocol | undefined
  /** Receives log lines about connections and dropped messages. By default they go to stderr. */
  readonly log?: ((text: string) => void) | undefined
}

export interface RunningNode<Of extends Model = Model> extends AppNode<Of> {
  /** Stops the node cleanly, and returns `ended`. */
  stop(): Promise<void>
  /** Settles once everything is closed. Rejects after a runtime error in the spec, a disk failure or an application error. */
  readonly ended: Promise<void>
}

/** Starts one node of a model on real sockets, clocks and disks. Rejects with a `SetupError`, and then nothing is open. */
export async function runNode<Of extends Model>(model: Of, options: RunOptions<NoInfer<Of>>): Promise<RunningNode<Of>> {
  const linked = activate(model)
  const { name, world } = linked.closed
  const self = options.node
  const node = nodeOf(linked, self)
  const log = options.log ?? (text => void process.stderr.write(`node ${self}: ${text}\n`))
  const protocol = protocolOf(world, options.transport)
  const resolved = await resolveNodes(idsOf(model), self, options)
  const keys = keysOf(resolved, options)
  let incarnation: Incarnation
  // Bind the port before touching the state: binding fails if this node is already running.
  const network = await openNetwork({
    ...resolved,
    self,
    model: name,
    protocol,
    keys,
    log,
    codec: world.views ? ringCodec : linked.codec,
    deliver: (from, message) => incarnation.deliver(from, message),
    lost: peer => incarnation.lost(peer),
  })
  try {
    incarnation = new Incarnation(linked, node, network, options)
  } catch (error) {
    await network.close()
    const remedy = error instanceof MisfitError ? '; convert it with `migrate`, or remove it to start afresh' : ''
    throw new SetupError(messageOf(error) + remedy, { cause: error })
  }
  log(
    `runs ${node.stack.name} of ${name} on ${protocol} ${addressText(resolved.listen)}${keys ? ', encrypted' : ''}, state in ${incarnation.store.file}`,
  )
  return incarnation.start(options.app as App | undefined) as unknown as RunningNode<Of>
}

function idsOf(model: Model): NodeId[] {
  return model.nodes.map(one => one.id)
}

const now = () => performance.timeOrigin + performance.now()

/** A delay of 0 uses `setImmediate`, because a timer would delay every signal by a millisecond. */
function soonOrAfter(ms: number, act: () => void): () => void {
  if (ms > 0) return after(ms, act)
  const soon = setImmediate(act)
  return () => clearImmediate(soon)
}

/** One run of a node, from start to stop: its hosts, store, trace, network and application. */
export class Incarnation {
  readonly host: Host
  /** The host of the membership protocol, if the model has views. */
  readonly ring: Host | undefined
  readonly store: Store
  readonly #model: Linked
  readonly #network: Network
  readonly #app: AppHost
  readonly #inbox: Inbox | undefined
  readonly #queue = new EffectQueue(
    thrown => this.#fail(thrown),
    () => this.#inbox?.takeNext() ?? false,
  )
  readonly #trace: TraceFile | undefined
  readonly #witness: Witness | undefined
  readonly #random = random(randomInt(2 ** 47))
  #settle: (closed: Promise<void>) => void = () => {}
  readonly #ended = new Promise<void>(resolve => {
    this.#settle = resolve
  })
  #finished = false

  constructor(model: Linked, node: Node, network: Network, options: Omit<RunOptions, 'app'>) {
    this.#model = model
    this.#network = network
    const { views } = model.closed.world
    const folder = options.state ?? path.join(projectRoot() ?? '.', '.muster', model.name)
    if (views) {
      const ring = ringNode(node.self, idsOf(model))
      this.ring = this.#createHost(ring, openDurable(path.join(folder, 'ring'), ring), {
        record: undefined,
        observe: step => {
          for (const signal of signalsFromRing(views, step)) this.notify(signal)
        },
      })
    } else if (awaits(node.stack))
      this.#inbox = new Inbox({
        links: model.closed.world,
        host: () => this.host,
        after: (ms, act) => after(ms, () => this.#queue.input(act)),
        halt: why => this.#end(why),
      })
    // Open the trace first: opening the store counts an incarnation, which must appear in the trace.
    this.#trace = options.trace === undefined ? undefined : openTrace(options.trace)
    this.#witness = this.#trace && new Witness()
    try {
      this.store = openDurable(folder, node, options.migrate)
      this.host = this.#createHost(node, this.store, {
        record: this.#trace?.record,
        witness: this.#witness,
        observe: step => this.#observe(step),
      })
    } catch (error) {
      this.#trace?.close()
      this.#witness?.close()
      throw error
    }
    this.#app = hostApp(model, node, {
      now,
      after: soonOrAfter,
      random: this.#random,
      state: this.host.state,
      sendSignal: signal => this.#signalFromApp(signal),
      handOver: acts => this.#queue.handOver(acts),
      failed: thrown => this.#fail(thrown),
    })
  }

  start(app: App | undefined): RunningNode {
    this.host.start()
    if (!this.#finished) this.ring?.start()
    if (app) this.#app.start(app)
    return { ...this.#app.node, ended: this.#ended, stop: () => this.#stop() }
  }

  /** Returns `false` if no machine receives this kind of message. */
  deliver(from: NodeId, message: Named): boolean {
    const host = this.ring ?? this.host
    if (takers(host.node.stack, { kind: 'message', from, message }).length === 0) return false
    this.#queue.input(() => (this.#inbox ?? host).deliver(from, message))
    return true
  }

  /** Reports a broken connection. It loses the deferred messages of a stream only if a fault of the model can do so. */
  lost(peer: NodeId): void {
    const { transport, notice, kills, faults } = this.#model.closed.world
    this.#queue.input(() => {
      if (transport === 'stream' && (kills || faults.cuts + faults.partitions > 0)) this.#inbox?.drop(peer)
      if (!notice) return
      if (this.#inbox) this.#inbox.notify(peer, signalOf(notice, [peer]))
      else this.host.sendSignal(signalOf(notice, [peer]))
    })
  }

  /** Queues a signal that does not come from the application. */
  notify(signal: Named): void {
    this.#queue.input(() => this.host.sendSignal(signal))
  }

  #createHost(node: Node, store: Store, ports: Pick<Ports, 'record' | 'observe' | 'witness'>): Host {
    const { kept } = store
    const { save, send } = witnessed(ports.witness, { save: store.save, send: this.#network.send })
    return createHost(
      node,
      {
        now,
        save,
        choose: this.#random.between,
        ...ports,
        after: (ms, fire) => after(ms, () => this.#queue.input(fire)),
        send: (to, message) => this.#queue.send(() => send(to, message)),
      },
      {
        incarnation: kept.incarnation,
        changes: true,
        model: this.#model.name,
        ...(kept.state && { kept: kept.state }),
        onHalt: why => this.#end(why),
        onDeferred: this.#inbox?.onDeferred,
      },
    )
  }

  /** Throws if the node has halted, so that the application does not assume that the signal's result is on disk. */
  #signalFromApp(signal: Named): void {
    this.host.sendSignal(signal)
    const halted = this.host.halted()
    if (halted) throw halted
    this.#queue.retry()
  }

  #observe(step: NodeStep): void {
    const { views, gone } = this.#model.closed.world
    this.#app.observe(step)
    for (const answer of savesEnded(this.host.node, step)) this.notify(answer)
    if (views) for (const signal of signalsToRing(views, step)) setImmediate(() => this.ring?.sendSignal(signal))
    if (gone && emits(step, gone.name)) this.#leave()
  }

  #stop(): Promise<void> {
    const leaving = this.#model.closed.world.running?.leaving
    if (leaving) this.host.sendSignal(signalOf(leaving, []))
    this.#leave()
    return this.#ended
  }

  /** Stops taking steps. The last step's messages are still sent, and its signals still reach the application. */
  #leave(): void {
    this.host.stop(true)
    setImmediate(() => {
      this.ring?.sendSignal(rec({ kind: 'Leave' }))
      this.#end()
    })
  }

  #fail(thrown: unknown): void {
    this.#end(thrown instanceof Error ? thrown : new Error(String(thrown)))
  }

  #end(why?: Error): void {
    if (this.#finished) return
    this.#finished = true
    this.host.stop(false)
    this.ring?.stop(false)
    this.#queue.clear()
    this.#app.end()
    this.#trace?.close()
    this.#witness?.close()
    this.#settle(this.#network.close().then(() => why && Promise.reject(why)))
  }
}

/** The library's modules whose machines wait for a save (`spec/totem/saves.mu`). */
const waitingForSaves: readonly string[] = ['totem/evs', 'groups/view-filter']

/** Answers those machines at once, because this host saves each step before its effects. */
function savesEnded({ stack }: Node, { effects }: NodeStep): Named[] {
  return effects.flatMap(({ machine, effect }) =>
    effect.kind === 'emit' &&
    effect.signal.kind === 'AwaitSave' &&
    waitingForSaves.includes(stack.machines[machine]?.module ?? '')
      ? [rec({ ...effect.signal, kind: 'SaveEnded', stored: true })]
      : [],
  )
}

/** Converts the durable state of an earlier spec, as JSON by machine and field, to that of the current spec. */
type Migrate = (kept: Stored) => Stored

/** Opens the store of a user's model. A stored field that is no longer declared durable is refused, because it would be lost. */
function openDurable(folder: string, { stack, self }: Node, migrate: Migrate = kept => kept): Store {
  const durable = stack.machines.flatMap(({ name, state }) =>
    state.filter(field => field.durable).map(field => `${name}.${field.name}`),
  )
  return openStore(folder, stack, self, {
    adapt: stored => {
      const kept = migrate(withCurrentViews(stored))
      const lost = Object.entries(kept)
        .flatMap(([machine, fields]) => Object.keys(fields).map(field => `${machine}.${field}`))
        .find(field => !durable.includes(field))
      return lost === undefined ? kept : `${lost} is in the stored state, but no longer declared durable`
    },
  })
}
