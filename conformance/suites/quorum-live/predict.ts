import type { AnyMachine, Input, Named, NodeId } from '../../../src/core/machine.ts'
import { initialState, type Node, type NodeState, nodeStep } from '../../../src/core/stack.ts'
import { key, type Rec, rec, setOf } from '../../../src/core/value.ts'
import type { CorosyncConf } from '../../../src/formats/corosync-conf.ts'
import { settingsOf } from '../../../src/runtime/control/configure.ts'
import { quorumInfo } from '../../../src/runtime/groups/quorum-info.ts'
import { observeQuorum } from '../quorum/info.ts'
import { votequorumNode } from '../quorum/play.ts'
import { votequorumService } from '../quorum/replay-log.ts'
import type { ObservedQuorum } from '../quorum/scenario.ts'
import { formatOutcome, outcomesOf, outcomesWithTimers, promptOutcomesOf } from './orders.ts'
import { type Entry, formatPayload } from './stream.ts'

/** The history of a cluster: the inputs of votequorum at each node, and corosync.conf over time. */
export interface History {
  readonly streams: ReadonlyMap<NodeId, readonly Entry[]>
  readonly confAt: (time: number) => CorosyncConf
}

/** How late a timer may fire, in milliseconds. Other inputs within that time may precede it. */
export const slack = 80

/** A multicast, with the number of rings that its sender had installed, and the members of its ring. */
interface SentMessage {
  readonly payload: Rec
  readonly rings: number
  readonly to: readonly NodeId[]
}

interface RunningNode {
  readonly node: Node
  /** The same node without services, as the models configure it. */
  readonly modelNode: Node
  state: NodeState
  readonly timers: Map<string, { readonly due: number; readonly timer: Named }>
  /** How many rings it has installed. */
  rings: number
  /** Whether it has received a peer's message on this ring, other than an initial nodeinfo. */
  received: boolean
  /** Its current ring: the members, its own state before the installation, the ring id (known from its turn on), and its outcome. */
  ring:
    | { readonly members: readonly NodeId[]; readonly atInstall: NodeState; name?: string; outcome?: string }
    | undefined
}

/**
 * Runs the votequorum reducers of all nodes along a recorded history. The history supplies the memberships and the order of messages; the
 * reducers compute the content of each message and the state of each node. A received message that no reducer has sent, or a different
 * answer to an operator, is listed in `violations`.
 */
export class Prediction {
  readonly violations: string[] = []
  /** Whether a timer was due so shortly before another input that their order is unknown. */
  ambiguous = false
  /**
   * Counts of the rings that all members completed: all, those whose outcome depends on the order of messages, those explored with late
   * turns too, and those to which late turns add outcomes. `unexplained` lists the observed outcomes that the search did not find.
   */
  rings = 0
  orderDependent = 0
  exhaustive = 0
  lateDependent = 0
  readonly unexplained: string[] = []
  /** The number of turns, and of those taken after the node had received a peer's message. */
  turns = 0
  late = 0
  /** The number of messages and answers to operators that were compared with the reducers'. */
  looks = 0
  readonly #history: History
  readonly #machine: AnyMachine
  readonly #late: number
  readonly #next = new Map<NodeId, number>()
  readonly #alive = new Map<NodeId, RunningNode>()
  /** The last state of each stopped node, from which its next incarnation takes the stored part. */
  readonly #stored = new Map<NodeId, NodeState>()
  /** All multicasts by sender; and by receiver and sender, those that have been received. */
  readonly #sent = new Map<NodeId, SentMessage[]>()
  readonly #received = new Map<string, Set<SentMessage>>()
  /** The nodeinfo messages that corosync sends at its start, before there is a ring. */
  readonly #initialMessages = new Set<Rec>()

  /** Timers fire `late` milliseconds after they are due. */
  constructor(history: History, machine: AnyMachine, late = 0) {
    this.#history = history
    this.#machine = machine
    this.#late = late
  }

  /** A node's view at this time, which must not decrease between calls. `undefined` if it is down or refuses its configuration. */
  at(time: number, node: NodeId): ObservedQuorum | undefined {
    this.#replayUntil(time)
    const running = this.#alive.get(node)
    if (!running) return undefined
    this.#fire(node, running, time)
    return observeQuorum(running.node, running.state)
  }

  /** Replays the entries in order of time. The receipt of a message waits until its sender has sent it. */
  #replayUntil(time: number): void {
    for (;;) {
      const waiting = [...this.#history.streams]
        .flatMap(([node, entries]) => {
          const entry = entries[this.#next.get(node) ?? 0]
          return entry && entry.at <= time ? [{ node, entry }] : []
        })
        .sort((a, b) => a.entry.at - b.entry.at)
      const [first] = waiting
      if (!first) return
      const replayed = waiting.find(one => this.#take(one.node, one.entry))
      const { node, entry } = replayed ?? first
      if (!replayed) this.#reportUnsent(node, entry)
      this.#next.set(node, (this.#next.get(node) ?? 0) + 1)
    }
  }

  /** Replays one entry. Returns `false` if it is the receipt of a message that has not been sent yet. */
  #take(node: NodeId, entry: Entry): boolean {
    if (entry.kind === 'start') return this.#start(node, entry.at, entry.sendsNodeInfo)
    const running = this.#alive.get(node)
    if (!running) return true
    const payload = entry.kind === 'heard' ? this.#find(node, running, entry) : undefined
    if (entry.kind === 'heard' && !payload) return false
    this.#fire(node, running, entry.at)
    switch (entry.kind) {
      case 'ring': {
        running.received = false
        running.rings++
        running.ring = { members: entry.members, atInstall: running.state }
        const ring = rec({ rep: entry.members[0] ?? 0, seq: 0 })
        this.#signal(node, running, entry.at, rec({ kind: 'Regular', ring, members: setOf(entry.members) }))
        break
      }
      case 'turn':
        this.turns++
        if (running.received) this.late++
        if (running.ring) running.ring.name = entry.ring
        this.#signal(node, running, entry.at, rec({ kind: 'Turn', service: votequorumService }))
        break
      case 'activate':
        this.#signal(node, running, entry.at, rec({ kind: 'Activate', service: votequorumService }))
        this.#checkOutcome(running)
        break
      case 'heard':
        if (entry.from !== node && !this.#initialMessages.has(payload as Rec)) running.received = true
        this.#signal(node, running, entry.at, rec({ kind: 'Deliver', payload: payload as Rec, from: entry.from }))
        break
      case 'read again': {
        const settings = rec(settingsOf(this.#history.confAt(entry.at)))
        this.#signal(node, running, entry.at, rec({ kind: 'Reload', settings, succeeded: true }))
        break
      }
      case 'shut down':
        this.#signal(node, running, entry.at, rec({ kind: 'ShutDown' }))
        break
      case 'asked':
        this.#ask(node, running, entry)
        break
      case 'gone':
        this.#gone(node)
    }
    return true
  }

  #start(node: NodeId, at: number, sendsNodeInfo: boolean): boolean {
    this.#gone(node)
    const conf = this.#history.confAt(at)
    const made = votequorumNode(conf, this.#machine, node, 'Synchronised')
    const modelNode = votequorumNode(conf, this.#machine, node, 'InTurn')
    if (!made || !modelNode) return true
    const running: RunningNode = {
      node: made,
      modelNode,
      state: initialState(made, this.#stored.get(node)),
      timers: new Map(),
      rings: 0,
      received: false,
      ring: undefined,
    }
    this.#alive.set(node, running)
    // A node does not receive the undelivered messages of its previous incarnation.
    this.#received.set(`${node} ${node}`, new Set(this.#sentBy(node)))
    this.#step(node, running, at, { kind: 'start' })
    if (sendsNodeInfo) this.#sendInitialNodeInfo(running)
    return true
  }

  /** corosync sends one nodeinfo before there is a ring. The reducer does not, so it is added here. */
  #sendInitialNodeInfo({ node, state }: RunningNode): void {
    const { votes, expected, flags } = quorumInfo(node, state) ?? {}
    const payload = rec({ kind: 'NodeInfo', about: node.self, votes, expected, flags })
    this.#initialMessages.add(payload)
    this.#sentBy(node.self).push({ payload, rings: 0, to: [] })
  }

  #gone(node: NodeId): void {
    const running = this.#alive.get(node)
    if (running) this.#stored.set(node, running.state)
    this.#alive.delete(node)
  }

  /** Finds the sender's first message that matches the entry and that this node has not received, and marks it as received. */
  #find(node: NodeId, running: RunningNode, entry: Entry & { readonly kind: 'heard' }): Rec | undefined {
    const { from, payload } = entry
    const all = this.#sentBy(from)
    const received = this.#receivedFrom(node, from)
    for (const one of all) {
      if (received.has(one)) continue
      const sent = one.payload as Rec & Named
      // The log does not show the content of a Reconfigure, so any that was sent on a ring with this node matches.
      const change = sent.kind === 'Reconfigure' && one.to.includes(node)
      if (payload === 'a change' ? change : key(sent) === key(payload)) {
        this.looks++
        received.add(one)
        return sent
      }
      // A node receives its own messages in order, except that those queued while a ring formed may follow later ones.
      if (from === node && one.rings === running.rings) return undefined
    }
    return undefined
  }

  #receivedFrom(node: NodeId, from: NodeId): Set<SentMessage> {
    const name = `${node} ${from}`
    const known = this.#received.get(name) ?? new Set()
    this.#received.set(name, known)
    return known
  }

  #reportUnsent(node: NodeId, entry: Entry): void {
    if (entry.kind !== 'heard') throw new TypeError('only what is heard waits')
    const { from, payload } = entry
    const received = this.#receivedFrom(node, from)
    const sent = this.#sentBy(from).filter(one => !received.has(one))
    this.violations.push(
      `${new Date(entry.at).toISOString()} node ${node} heard ${formatPayload(payload)} of node ${from}, ` +
        `which by the model said ${sent.map(one => formatPayload(one.payload)).join(' then ') || 'nothing more'}`,
    )
    const running = this.#alive.get(node)
    if (running && payload !== 'a change')
      this.#signal(node, running, entry.at, rec({ kind: 'Deliver', payload, from }))
  }

  /** Records a node's outcome of its ring. Once all members have one, checks that the models allow the combination. */
  #checkOutcome(running: RunningNode): void {
    if (!running.ring) return
    running.ring.outcome = formatOutcome(running.node, running.state)
    const { members, name } = running.ring
    const all = members.flatMap(one => this.#alive.get(one) ?? [])
    if (all.length < members.length || all.some(({ ring }) => ring?.name !== name || ring?.outcome === undefined))
      return
    const atInstall = all.map(one => ({ node: one.modelNode, state: one.ring?.atInstall as NodeState }))
    const [prompt, late] = [promptOutcomesOf(atInstall), outcomesOf(atInstall)]
    const outcomes = late ?? prompt
    if (!outcomes) return
    const outcome = all.map(({ ring }) => ring?.outcome).join(' | ')
    this.rings++
    if (outcomes.size > 1) this.orderDependent++
    if (late) this.exhaustive++
    if (late && prompt && late.size > prompt.size) this.lateDependent++
    if (outcomes.has(outcome)) return
    const explained = () => {
      if (outcomesWithTimers(atInstall)?.has(outcome)) return 'a timer fired before all were heard'
      return late ? 'nothing that is known explains it' : 'it has too many orders in which some speak late'
    }
    this.unexplained.push(`ring ${name}: ${outcome}; in models ${[...outcomes].join(' or ')}: ${explained()}`)
  }

  #ask(node: NodeId, running: RunningNode, { at, signal, done }: Entry & { readonly kind: 'asked' }): void {
    const answers = this.#signal(node, running, at, signal).flatMap(one =>
      one.kind === 'Answered' ? [(one as Named & { answer: string }).answer] : [],
    )
    this.looks++
    const ok = answers.every(answer => answer === 'Ok')
    if (ok !== done)
      this.violations.push(
        `node ${node} ${done ? 'did' : 'refused'} ${formatPayload(signal as unknown as Rec)}; by the model: ${answers.join()}`,
      )
  }

  #fire(node: NodeId, running: RunningNode, time: number): void {
    for (;;) {
      const all = [...running.timers.values()].sort((a, b) => a.due - b.due)
      if (all.some(({ due }) => due <= time && time < due + slack)) this.ambiguous = true
      const next = all.find(({ due }) => due + this.#late <= time)
      if (!next) return
      running.timers.delete(key(next.timer))
      this.#step(node, running, next.due + this.#late, { kind: 'timer', timer: next.timer })
    }
  }

  #signal(node: NodeId, running: RunningNode, at: number, signal: unknown): readonly Named[] {
    return this.#step(node, running, at, { kind: 'signal', signal: signal as Named })
  }

  /** Steps a node, records its timers and multicasts, and returns the signals that it emits. */
  #step(node: NodeId, running: RunningNode, at: number, input: Input): readonly Named[] {
    const made = nodeStep(running.node, running.state, input)
    running.state = made.state
    const signals: Named[] = []
    for (const { effect } of made.effects) {
      if (effect.kind === 'arm') running.timers.set(key(effect.timer), { due: at + effect.least, timer: effect.timer })
      if (effect.kind === 'cancel') running.timers.delete(key(effect.timer))
      if (effect.kind !== 'emit') continue
      signals.push(effect.signal)
      const { payload } = effect.signal as Named & { payload?: Rec & { about?: NodeId | null } }
      if (effect.signal.kind === 'Multicast' && payload)
        this.#sentBy(node).push({ payload, rings: running.rings, to: running.ring?.members ?? [] })
    }
    return signals
  }

  #sentBy(node: NodeId): SentMessage[] {
    const known = this.#sent.get(node) ?? []
    this.#sent.set(node, known)
    return known
  }
}
