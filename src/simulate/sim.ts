import type { Named, NodeId } from '../core/machine.ts'
import { random } from '../core/random.ts'
import { awaits, hears, initialState, type Node, type NodeState, type NodeStep } from '../core/stack.ts'
import { createHost, type Host } from '../runtime/host/host.ts'
import type { Ports } from '../runtime/host/ports.ts'
import { emits } from '../runtime/host/signals.ts'
import { Inbox, type LinkRules } from '../runtime/model/inbox.ts'
import type { ViewSignals } from '../runtime/model/ring-views.ts'
import type { Codec } from '../runtime/ring/codec.ts'
import { type SimClock, simClock } from './sim-clock.ts'
import { type Links, type Reach, reach, type SimNet, simNet } from './sim-net.ts'
import { type Membership, membership } from './sim-views.ts'

export interface SimOptions {
  readonly nodes: readonly Node[]
  /** Seeds latencies, losses and ranged timers. Equal seeds give equal runs. */
  readonly seed: number
  /**
   * Messages travel over a simulated network, or the caller carries them to `deliver`, or an abstract membership replaces
   * them.
   */
  readonly world:
    | { readonly kind: 'links'; readonly links: Links }
    | { readonly kind: 'carried'; readonly send: (from: NodeId, to: NodeId, message: Named) => void }
    | { readonly kind: 'views'; readonly signals: ViewSignals }
  /** The links of the model, for messages that `await` defers. The default is reliable datagrams. */
  readonly linkRules?: LinkRules
  /** A node whose stack emits this signal goes down at once. */
  readonly gone?: string
  /** With a codec, messages are encoded and decoded, as between real nodes. */
  readonly codec?: Codec
  /** Receives the lines of each node's trace. */
  readonly record?: (node: NodeId, line: string) => void
  /** The trace store of a node that starts. */
  readonly store?: (node: NodeId) => Ports['store']
  /** The name of the model, for the headers of traces. */
  readonly model?: string
  /** The rates of the nodes' clocks. The default is 1. */
  readonly rates?: ReadonlyMap<NodeId, number>
  /** Called after each step. If the step is `torn`, the node crashes before it performs any effect. */
  readonly observe?: (node: NodeId, step: NodeStep, torn: boolean) => void
  readonly onDown?: (node: NodeId) => void
}

/** A cluster in one process. Its nodes are ordinary hosts on simulated clocks, disks and networks. */
export interface Sim {
  readonly clock: SimClock
  readonly reach: Reach
  /** Absent unless the world is links. */
  readonly net: SimNet | undefined
  readonly up: (node: NodeId) => boolean
  /** For a node that is down, this is the state with which it would start. */
  readonly state: (node: NodeId) => NodeState
  /** The first node that halted by itself, and the reason. */
  readonly halted: () => { readonly node: NodeId; readonly why: Error } | undefined
  readonly start: (node: NodeId) => void
  /** Starts the nodes so that their first view contains them all. */
  readonly startTogether: (nodes: readonly NodeId[]) => void
  /** A crash and a start, with no view in between. */
  readonly reboot: (node: NodeId) => void
  /** Counts the starts of a node. */
  readonly incarnations: (node: NodeId) => number
  /** Ends the traces of all nodes cleanly, without a membership change. */
  readonly finish: () => void
  /** Reads the node's own clock. */
  readonly now: (node: NodeId) => number
  /** Schedules a callback of a node. A pause delays it, and it is cancelled if the node goes down. */
  readonly at: (node: NodeId, time: number, act: () => void) => () => void
  /** As `at`, but after a delay on the clock of the node. */
  readonly after: (node: NodeId, ms: number, act: () => void) => () => void
  readonly deliver: (from: NodeId, to: NodeId, message: Named) => void
  /** Delivers the notice of a broken connection, after its deferred messages. */
  readonly notify: (from: NodeId, to: NodeId, notice: Named) => void
  /** Loses the messages of a link that `await` has deferred. */
  readonly dropDeferred: (from: NodeId, to: NodeId) => void
  /** Stops a node cleanly, which the last line of its trace records. */
  readonly stop: (node: NodeId) => void
  /** Crashes a node between two steps, or within the next one: that step saves its state, but its messages are lost. */
  readonly crash: (node: NodeId, when: 'now' | 'within its next step') => void
  /** Suspends a node, as SIGSTOP does. */
  readonly pause: (node: NodeId) => void
  readonly resume: (node: NodeId) => void
  readonly paused: (node: NodeId) => boolean
  readonly signal: (node: NodeId, signal: Named) => boolean
  readonly fire: (node: NodeId, machine: string, timer: Named) => boolean
  /** To be called after `reach` was changed from outside. */
  readonly reconnected: () => void
  readonly run: (ms: number) => void
}

interface SimNode {
  readonly node: Node
  host: Host | undefined
  /** Only a stack with `await` has one. It survives a reboot, like other messages in flight. */
  inbox?: Inbox
  stored: NodeState | undefined
  incarnations: number
  shutdowns: number
  /** The callbacks that wait for a paused node. It is absent while the node runs. */
  waiting: (() => void)[] | undefined
  crashing: boolean
}

export function createSim(options: SimOptions): Sim {
  const clock = simClock()
  const r = random(options.seed)
  const simNodes = new Map<NodeId, SimNode>(
    options.nodes.map(node => [
      node.self,
      { node, host: undefined, stored: undefined, incarnations: 0, shutdowns: 0, waiting: undefined, crashing: false },
    ]),
  )
  const departing: SimNode[] = []
  let halted: { node: NodeId; why: Error } | undefined
  const simNode = (node: NodeId): SimNode => {
    const found = simNodes.get(node)
    if (!found) throw new RangeError(`no node ${node}`)
    return found
  }
  const up = (node: NodeId) => simNode(node).host !== undefined
  const rate = (node: NodeId) => options.rates?.get(node) ?? 1
  const now = (node: NodeId) => clock.now() * rate(node)
  const after: Sim['after'] = (node, ms, act) => schedule(node, clock.now() + ms / rate(node), act)
  const deliver: Sim['deliver'] = (from, to, message) =>
    whenRunning(simNode(to), () => (simNode(to).inbox ?? simNode(to).host)?.deliver(from, message))

  const net =
    options.world.kind === 'links'
      ? simNet(clock, r.fork(1), options.world.links, ({ from, to, message }) => deliver(from, to, message))
      : undefined
  const connections = net?.reach ?? reach()
  const views: Membership | undefined =
    options.world.kind === 'views'
      ? membership({
          signals: options.world.signals,
          nodes: [...simNodes.keys()].sort((a, b) => a - b),
          up,
          connected: (a, b) => connections.reaches(a, b) && connections.reaches(b, a),
          signal: (node, signal) => void simNode(node).host?.sendSignal(signal),
          handles: (node, signal) => hears(simNode(node).node.stack, signal),
        })
      : undefined

  function schedule(node: NodeId, time: number, act: () => void): () => void {
    const at = simNode(node)
    const { shutdowns } = at
    return clock.at(time, () => at.shutdowns === shutdowns && whenRunning(at, act))
  }

  function whenRunning(at: SimNode, act: () => void): void {
    if (at.waiting) at.waiting.push(act)
    else afterInput(at, act())
  }

  /** Completes an input of one node, and handles the deferred messages that it has enabled. */
  function afterInput<T>(at: SimNode, result: T): T {
    do afterStep(result)
    while (!at.waiting && at.inbox?.takeNext())
    return result
  }

  function inboxOf(at: SimNode): Inbox {
    return new Inbox({
      links: options.linkRules ?? { transport: 'datagram', lossy: 0 },
      host: () => at.host,
      after: (ms, act) => after(at.node.self, ms, act),
      halt: why => {
        halted ??= { node: at.node.self, why }
        at.host?.stop(false)
      },
    })
  }

  /** Runs after any input: delivers the multicasts to the views, and takes down the nodes that crashed or left. */
  function afterStep<T>(result: T): T {
    views?.pass()
    for (let at = departing.shift(); at; at = departing.shift()) if (at.host) down(at)
    return result
  }

  function send(from: NodeId, to: NodeId, message: Named): void {
    if (!simNodes.has(to) || simNode(from).crashing) return
    if (options.world.kind === 'carried') options.world.send(from, to, message)
    if (!net) return
    const bytes = options.codec?.encode(message, from)
    const arrived = bytes && 'bytes' in bytes ? options.codec?.decode(bytes.bytes) : bytes
    if (arrived === undefined) net.send(from, to, message)
    else if ('message' in arrived) net.send(arrived.from ?? from, to, arrived.message)
  }

  function portsOf(at: SimNode): Ports {
    const self = at.node.self
    const choices = r.fork(1000 + self)
    return {
      now: () => now(self),
      traceTime: clock.now,
      send: (to, message) => send(self, to, message),
      after: (ms, fire) => after(self, ms, fire),
      choose: choices.between,
      save: state => {
        at.stored = state
      },
      record: options.record && (line => options.record?.(self, line)),
      store: options.store?.(self),
      observe: step => {
        options.observe?.(self, step, at.crashing)
        if (at.crashing || (options.gone !== undefined && emits(step, options.gone))) departing.push(at)
        if (!at.crashing) views?.emitted(self, step)
      },
    }
  }

  function down(at: SimNode, orderly = false): void {
    at.inbox?.drop()
    end(at, orderly)
    views?.settle()
  }

  function end(at: SimNode, orderly: boolean): void {
    at.host?.stop(orderly)
    at.host = undefined
    at.waiting = undefined
    at.crashing = false
    at.shutdowns++
    views?.gone(at.node.self)
    options.onDown?.(at.node.self)
  }

  function startTogether(nodes: readonly NodeId[]): void {
    for (const node of nodes) {
      const at = simNode(node)
      if (at.host) throw new Error(`node ${node} is up`)
      // An empty input makes the new incarnation try the messages that have survived.
      if (at.inbox) after(node, 0, () => undefined)
      else if (awaits(at.node.stack)) at.inbox = inboxOf(at)
      at.host = createHost(at.node, portsOf(at), {
        incarnation: at.incarnations++,
        ...(at.stored && { kept: at.stored }),
        ...(options.model !== undefined && { model: options.model }),
        changes: true,
        onDeferred: at.inbox?.onDeferred,
        onHalt: why => {
          halted ??= { node, why }
        },
      })
      at.host.start()
    }
    afterStep(views?.settle())
  }

  return {
    clock,
    reach: connections,
    net,
    up,
    now,
    at: schedule,
    after,
    deliver,
    notify: (from, to, notice) => {
      const at = simNode(to)
      whenRunning(at, () => (at.inbox ? at.inbox.notify(from, notice) : at.host?.sendSignal(notice)))
    },
    dropDeferred: (from, to) => simNode(to).inbox?.drop(from),
    startTogether,
    state: node => simNode(node).host?.state() ?? initialState(simNode(node).node, simNode(node).stored),
    halted: () => halted,
    incarnations: node => simNode(node).incarnations,
    start: node => startTogether([node]),
    reboot: node => {
      end(simNode(node), false)
      startTogether([node])
    },
    stop: node => down(simNode(node), true),
    finish: () => {
      for (const { host } of simNodes.values()) host?.stop(true)
    },
    crash: (node, when) => {
      if (when === 'now') down(simNode(node))
      else simNode(node).crashing = true
    },
    paused: node => simNode(node).waiting !== undefined,
    pause: node => {
      if (up(node)) simNode(node).waiting ??= []
    },
    resume: node => {
      const at = simNode(node)
      const waiting = at.waiting ?? []
      at.waiting = undefined
      for (const act of waiting) whenRunning(at, act)
    },
    signal: (node, signal) => afterInput(simNode(node), simNode(node).host?.sendSignal(signal) ?? false),
    fire: (node, machine, timer) => afterInput(simNode(node), simNode(node).host?.fire(machine, timer) ?? false),
    reconnected: () => views?.settle(),
    run: ms => clock.run(clock.now() + ms, () => halted !== undefined),
  }
}
