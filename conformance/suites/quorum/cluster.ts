import type { Input, Named, NodeId } from '../../../src/core/machine.ts'
import { initialState, type Node, type NodeState, nodeStep } from '../../../src/core/stack.ts'
import { key, rec, setOf, type Value } from '../../../src/core/value.ts'
import { type RoundRules, type RoundStep, round, speak } from '../../../src/core/views.ts'
import { simClock } from '../../../src/simulate/sim-clock.ts'
import { observeQuorum } from './info.ts'
import type { ObservedQuorum } from './scenario.ts'

interface LiveNode {
  readonly node: Node
  state: NodeState
  /** The members of the installed view; empty before the first view. */
  view: readonly NodeId[]
  /** The functions that cancel the armed timers, by key. */
  readonly timers: Map<string, () => void>
}

/** Votequorum on several nodes over an abstract membership, in simulated time: each component of the network has one view. */
export interface QuorumCluster {
  /** Starts a node. If `alone`, it first installs a singleton view; otherwise its first view comes with the next `settle`. */
  readonly start: (id: NodeId, node: Node, alone: boolean) => void
  /** Stops a node uncleanly. Its durable state survives a restart. */
  readonly crash: (id: NodeId) => void
  /** Shuts a node down cleanly, so that votequorum can announce it. */
  readonly leave: (id: NodeId) => void
  /** Sends a signal to one node, as an operator would, and delivers the resulting multicasts. */
  readonly inject: (id: NodeId, signal: Named) => void
  /** Partitions the network. Nodes are connected if `blockOf` maps them to the same number. */
  readonly connect: (blockOf: (id: NodeId) => number) => void
  /** Installs a new view in every component whose membership has changed, and delivers the resulting multicasts. */
  readonly settle: () => void
  /** Advances the clock, and fires the timers that expire on the way, earliest first. */
  readonly passUntil: (time: number) => void
  readonly up: () => readonly NodeId[]
  readonly see: (id: NodeId) => ObservedQuorum
}

/** Creates a cluster at time 0, with all nodes down and no partition. */
export function quorumCluster(): QuorumCluster {
  const alive = new Map<NodeId, LiveNode>()
  const left = new Map<NodeId, NodeState>()
  const clock = simClock()
  let blockOf: (id: NodeId) => number = () => 0

  const up = () => [...alive.keys()].sort((a, b) => a - b)

  function component(id: NodeId): NodeId[] {
    return up().filter(other => blockOf(other) === blockOf(id))
  }

  function step(id: NodeId, input: Input): RoundStep<NodeState> {
    const live = alive.get(id) as LiveNode
    const made = nodeStep(live.node, live.state, input)
    live.state = made.state
    const signals: Named[] = []
    for (const { effect } of made.effects) {
      if (effect.kind === 'emit') signals.push(effect.signal)
      if (effect.kind === 'arm' || effect.kind === 'cancel') live.timers.get(key(effect.timer))?.()
      if (effect.kind !== 'arm') continue
      const cancel = clock.at(clock.now() + effect.least, () => fire(id, live, effect.timer))
      live.timers.set(key(effect.timer), cancel)
    }
    return { state: made.state, signals }
  }

  const rules: RoundRules<NodeState> = {
    install: (id, _, members) => {
      const view = { kind: 'Regular', ring: rec({ rep: members[0] as NodeId, seq: 0 }), members: setOf(members) }
      return step(id, { kind: 'signal', signal: rec(view) })
    },
    deliver: (id, _, payload, from) =>
      step(id, { kind: 'signal', signal: rec({ kind: 'Deliver', payload: payload as Value, from }) }),
    multicast: signal =>
      signal.kind === 'Multicast' ? (signal as unknown as { payload: unknown }).payload : undefined,
    left: () => {},
  }

  const states = () => new Map([...alive].map(([id, live]) => [id, live.state]))

  function settle(): void {
    const done = new Set<NodeId>()
    for (const id of up()) {
      if (done.has(id)) continue
      const members = component(id)
      for (const one of members) done.add(one)
      if (members.every(one => alive.get(one)?.view.join() === members.join())) continue
      install(members)
    }
  }

  function install(members: readonly NodeId[]): void {
    for (const one of members) (alive.get(one) as LiveNode).view = members
    if (!round(members, states(), rules)) throw new Error('the members answer each other for ever')
  }

  function fire(id: NodeId, live: LiveNode, timer: Named): void {
    if (alive.get(id) !== live || !live.state.some(machine => machine.armed.has(timer))) return
    deliverAll(id, live, step(id, { kind: 'timer', timer }))
  }

  function deliverAll(id: NodeId, live: LiveNode, result: RoundStep<NodeState>): void {
    if (!speak(id, result, live.view, states(), rules)) throw new Error('the members answer each other for ever')
  }

  function inject(id: NodeId, signal: Named): void {
    deliverAll(id, alive.get(id) as LiveNode, step(id, { kind: 'signal', signal }))
  }

  function crash(id: NodeId): void {
    const live = alive.get(id)
    if (live) left.set(id, live.state)
    alive.delete(id)
  }

  return {
    start: (id, node, alone) => {
      alive.set(id, { node, state: initialState(node, left.get(id)), view: [], timers: new Map() })
      step(id, { kind: 'start' })
      if (alone) install([id])
    },
    crash,
    leave: id => {
      inject(id, rec({ kind: 'ShutDown' }))
      crash(id)
    },
    inject,
    connect: next => {
      blockOf = next
    },
    settle,
    passUntil: clock.run,
    up,
    see: id => {
      const { node, state } = alive.get(id) as LiveNode
      return observeQuorum(node, state)
    },
  }
}
