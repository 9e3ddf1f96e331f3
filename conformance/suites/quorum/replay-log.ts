import type { Input, Named, NodeId } from '../../../src/core/machine.ts'
import { initialState, type Node, type NodeState, nodeStep } from '../../../src/core/stack.ts'
import { key, type Rec, rec, setOf } from '../../../src/core/value.ts'
import { nodeInfoFlags } from '../../../src/spec-loader/externs/services.ts'
import { counted, observeQuorum } from './info.ts'
import type { LogEntry, LoggedInfo } from './read-log.ts'
import { differences, type LoggedLook, type Mismatch, type VoteChange } from './scenario.ts'

/** Votequorum's number among the services. */
export const votequorumService = 5

interface Logged {
  readonly entries: readonly LogEntry[]
  readonly looks: readonly LoggedLook[]
  readonly changes?: readonly VoteChange[]
}

/**
 * Feeds one node's votequorum machine with the inputs in its log, and compares its nodeinfo messages, quorum notifications, node table
 * and status with the recorded ones. This checks runs whose membership changes were not scripted. With `tables` off the node tables are
 * not compared, because the log shows a table before a timer lowers the expected votes, and not after.
 */
export function replayLog(
  node: Node,
  { entries, looks, changes = [] }: Logged,
  tables: boolean,
): { readonly looks: number; readonly mismatches: readonly Mismatch[] } {
  const replay = new Replay(node, changes)
  let next = 0
  for (const entry of entries) {
    for (let look = looks[next]; look && look.at < entry.at; look = looks[++next]) replay.look(look)
    replay.take(entry, tables)
  }
  for (const look of looks.slice(next)) replay.look(look)
  return { looks: replay.looks, mismatches: replay.mismatches }
}

class Replay {
  looks = 0
  readonly mismatches: Mismatch[] = []
  readonly #node: Node
  readonly #changes: readonly VoteChange[]
  #state: NodeState | undefined
  readonly #timers = new Map<string, { readonly due: number; readonly timer: Named }>()
  #now = 0
  /** The node's own nodeinfo messages that are not yet delivered, and its notifications that the log has not yet shown. */
  #pendingInfo: string[] = []
  #notifications: boolean[] = []

  constructor(node: Node, changes: readonly VoteChange[]) {
    this.#node = node
    this.#changes = changes
  }

  take(entry: LogEntry, tables: boolean): void {
    this.#passUntil(entry.at)
    if (entry.kind === 'told') this.#compare('a verdict', 'quorate', entry.quorate, this.#notifications.shift())
    else if (entry.kind === 'counted') this.#compareTables(entry.nodes, tables)
    else {
      if (this.#notifications.length > 0) this.#compare('no verdict', 'quorate', undefined, this.#notifications.shift())
      this.#input(entry)
    }
  }

  #input(entry: Exclude<LogEntry, { readonly kind: 'told' | 'counted' }>): void {
    switch (entry.kind) {
      case 'start':
        this.#timers.clear()
        this.#pendingInfo = []
        this.#state = initialState(this.#node, this.#state)
        this.#step({ kind: 'start' })
        break
      case 'ring': {
        const ring = rec({ rep: entry.members[0] ?? 0, seq: 0 })
        this.#signal({ kind: 'Regular', ring, members: setOf(entry.members) })
        break
      }
      case 'turn':
        this.#signal({ kind: 'Turn', service: votequorumService })
        break
      case 'activate':
        this.#signal({ kind: 'Activate', service: votequorumService })
        break
      case 'heard':
        this.#deliverNodeInfo(entry.from, entry.about, entry.info)
        break
      case 'changed': {
        const [change] = [...this.#changes].sort((a, b) => Math.abs(a.at - entry.at) - Math.abs(b.at - entry.at))
        if (change) this.#signal({ kind: 'Deliver', payload: change.payload, from: entry.from })
        break
      }
      case 'shut down':
    }
  }

  #compareTables(logged: ReadonlyMap<NodeId, string>, tables: boolean): void {
    if (tables && this.#state && logged.size > 0)
      this.#compare('a count', 'known', formatTable(logged), formatTable(counted(this.#state)))
  }

  look({ at, label, seen }: LoggedLook): void {
    this.#passUntil(at)
    this.looks++
    if (!this.#state) throw new Error(`${label}: the log does not have the node's start`)
    const found = differences(seen, observeQuorum(this.#node, this.#state))
    for (const one of found) this.mismatches.push({ look: this.looks, label, node: this.#node.self, ...one })
  }

  #deliverNodeInfo(from: NodeId, about: number, { votes, expected, flags }: LoggedInfo): void {
    const payload = rec({
      kind: 'NodeInfo',
      about: about === 0 ? null : about,
      votes,
      expected,
      flags: nodeInfoFlags(flags),
    })
    const mine = from === this.#node.self && about === from ? this.#pendingInfo.shift() : undefined
    // The first nodeinfo of an incarnation is sent before any ring exists, and the machine does not emit it.
    if (mine !== undefined) this.#compare('its own nodeinfo', 'said', key(payload), mine)
    this.#signal({ kind: 'Deliver', payload, from })
  }

  #passUntil(time: number): void {
    for (;;) {
      const [due] = [...this.#timers.values()].filter(one => one.due <= time).sort((a, b) => a.due - b.due)
      if (!due) break
      this.#now = due.due
      this.#timers.delete(key(due.timer))
      this.#step({ kind: 'timer', timer: due.timer })
    }
    this.#now = time
  }

  #signal(signal: Readonly<Record<string, unknown>> & { readonly kind: string }): void {
    this.#step({ kind: 'signal', signal: rec(signal) as Named })
  }

  #step(input: Input): void {
    if (!this.#state) return
    const made = nodeStep(this.#node, this.#state, input)
    this.#state = made.state
    for (const { effect } of made.effects) {
      if (effect.kind === 'arm')
        this.#timers.set(key(effect.timer), { due: this.#now + effect.least, timer: effect.timer })
      if (effect.kind === 'cancel') this.#timers.delete(key(effect.timer))
      if (effect.kind !== 'emit') continue
      const { signal } = effect as { signal: Named & { payload?: Rec & { about?: number }; quorate?: boolean } }
      if (signal.kind === 'Multicast' && signal.payload?.about === this.#node.self)
        this.#pendingInfo.push(key(signal.payload))
      if (signal.kind === 'QuorumChanged') this.#notifications.push(signal.quorate === true)
    }
  }

  #compare(label: string, field: Mismatch['field'], expected: unknown, found: unknown): void {
    this.looks++
    if (expected === found) return
    this.mismatches.push({
      look: this.looks,
      label: `${label} at ${new Date(this.#now).toISOString()}`,
      node: this.#node.self,
      field,
      expected: String(expected),
      found: String(found),
    })
  }
}

function formatTable(nodes: ReadonlyMap<NodeId, string>): string {
  return [...nodes]
    .sort(([a], [b]) => a - b)
    .map(([id, one]) => `${id}: ${one}`)
    .join(', ')
}
