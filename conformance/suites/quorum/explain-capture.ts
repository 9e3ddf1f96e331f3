import type { Input, Named, NodeId } from '../../../src/core/machine.ts'
import { initialState, type Node, type NodeState, nodeStep } from '../../../src/core/stack.ts'
import { key, type Rec, rec, setOf } from '../../../src/core/value.ts'
import { digestOf } from '../../../src/trace/digest.ts'
import { observeQuorum } from './info.ts'
import { votequorumService } from './replay-log.ts'
import { differences, type LoggedLook, type Mismatch } from './scenario.ts'
import { type RingName, ringOf, type WireMessage, type WireRing } from './wire-rings.ts'

/** The result of replaying a capture for one node. */
interface Explained {
  /** The number of comparisons: the node's own messages, and client observations. */
  readonly looks: number
  /** The number of client observations for which the packets left more than one candidate state. */
  readonly open: number
  /** The number of nodeinfo messages that already reflect messages received from other nodes. */
  readonly late: number
  readonly mismatches: readonly Mismatch[]
}

/** A state that the node may be in at some point of the capture. */
interface Candidate {
  readonly state: NodeState
  readonly timers: ReadonlyMap<string, { readonly due: number; readonly timer: Named }>
  /** The multicasts that the machines have emitted and that have not yet appeared in the capture. */
  readonly pending: readonly Named[]
}

/**
 * Replays a capture for one node. The Sync and Votequorum machines receive the captured memberships and messages in order, and their
 * multicasts must equal those of the real node. A capture does not show how many of a ring's last messages the node received, so every
 * prefix that fits the node's own messages remains a candidate. Each client observation must match one of the candidates.
 */
export function explainNode(node: Node, rings: readonly WireRing[], looks: readonly LoggedLook[]): Explained {
  return new Explanation(node).explain(rings, looks)
}

class Explanation {
  readonly #node: Node
  readonly #mismatches: Mismatch[] = []
  #looks = 0
  #open = 0
  #lateMessages = 0
  /**
   * `#now` assumes that all messages so far were delivered. `#ends` also allows any shorter prefix that includes the node's last message.
   */
  #now: readonly Candidate[] = []
  #ends: readonly Candidate[] = []
  /** The time of the last captured message, and the later rings of which no packet was captured. */
  #last = 0
  #unseen: WireRing[] = []

  constructor(node: Node) {
    this.#node = node
  }

  explain(rings: readonly WireRing[], looks: readonly LoggedLook[]): Explained {
    const left = [...looks]
    const observeUntil = (time: number) => {
      for (let [look] = left; look && look.at < time; [look] = left) {
        left.shift()
        this.#observe(look)
      }
    }
    for (const step of installedRings(this.#node.self, rings)) this.#replay(step, observeUntil)
    observeUntil(Number.POSITIVE_INFINITY)
    return { looks: this.#looks, open: this.#open, late: this.#lateMessages, mismatches: this.#mismatches }
  }

  #replay({ ring, isFirst, exempt }: InstalledRing, observeUntil: (time: number) => void): void {
    const own = ring.messages.filter(one => one.from === this.#node.self)
    const at = own[0]?.at ?? ring.at
    // Its formation time is unknown: it precedes the first observation that shows it, and the next captured ring.
    if (at === undefined && !isFirst) this.#unseen.push(ring)
    if (at === undefined && !isFirst) return
    const from = at ?? this.#last
    observeUntil(from)
    const before = isFirst ? [this.#initial(from)] : this.#unseen.reduce(this.#installSingleton, this.#ends)
    this.#unseen = []
    this.#now = before.map(candidate => this.#install(candidate, ring, from))
    this.#ends = this.#now
    let left = own.length
    for (const message of ring.messages) {
      observeUntil(message.at)
      this.#last = message.at
      if (message.from === this.#node.self) {
        if (message !== exempt) this.#now = this.#matchSent(message)
        left--
      }
      this.#now = this.#now.map(candidate => this.#deliver(candidate, message))
      // If the ring ends, any number of the messages after the node's own last one may have been delivered.
      this.#ends = distinct(left === 0 ? [...this.#ends, ...this.#now] : this.#now)
    }
  }

  #install(candidate: Candidate, { rep, seq, members }: WireRing, at: number): Candidate {
    const signal = { kind: 'Regular', ring: rec({ rep, seq }), members: setOf(members) }
    return this.#step(candidate, at, { kind: 'signal', signal: rec(signal) as Named })
  }

  /** Installs a singleton ring of which no packet was captured, and returns a candidate for each prefix of the node's own deliveries. */
  readonly #installSingleton = (before: readonly Candidate[], ring: WireRing): readonly Candidate[] => {
    const at = this.#last
    const all: Candidate[] = []
    for (let candidates = before.map(candidate => this.#install(candidate, ring, at)); candidates.length > 0;) {
      all.push(...candidates)
      candidates = candidates.flatMap(candidate => {
        const [payload, ...pending] = candidate.pending
        return payload ? [this.#deliver({ ...candidate, pending }, { at, from: this.#node.self, payload })] : []
      })
    }
    return distinct(all)
  }

  #initial(at: number): Candidate {
    const fresh: Candidate = { state: initialState(this.#node), timers: new Map(), pending: [] }
    return this.#apply(fresh, at, { kind: 'start' })
  }

  /** Keeps the candidates that emitted this message. If none did, it records a mismatch and keeps all. */
  #matchSent({ at, payload }: WireMessage): readonly Candidate[] {
    // The replayed node has no quorum device, so it emits no nodeinfo about one.
    if (this.#now.length === 0 || ofDevice(payload)) return this.#now
    this.#looks++
    const leaving = isLeaving(payload)
    const advanced = this.#now.map(candidate =>
      leaving && !candidate.pending.some(isLeaving)
        ? this.#step(candidate, at, { kind: 'signal', signal: rec({ kind: 'ShutDown' }) as Named })
        : this.#fireTimers(candidate, at),
    )
    const fitting = advanced.flatMap(candidate => {
      const index = candidate.pending.findIndex(one => key(one) === key(payload))
      return index < 0 ? [] : [{ ...candidate, pending: candidate.pending.slice(index + 1) }]
    })
    if (fitting.length > 0) return fitting
    const late = advanced.flatMap(candidate => this.#late(candidate, at, payload) ?? [])
    if (late.length > 0) this.#lateMessages++
    if (late.length > 0) return late
    const pending = [
      ...new Set(advanced.map(candidate => candidate.pending.map(one => key(one)).join(' then ') || 'nothing')),
    ]
    this.#differs('what it said', at, { field: 'said', expected: key(payload), found: pending.join(' or ') })
    return advanced
  }

  /**
   * corosync lets a service send only when the token arrives, so its nodeinfo may reflect messages that were delivered in the meantime.
   * Returns the candidate that results from such a late turn, or `undefined` if that does not explain the message either.
   */
  #late(candidate: Candidate, at: number, payload: Rec & Named): Candidate | undefined {
    const index = candidate.pending.findIndex(one => one.kind === 'NodeInfo')
    if (payload.kind !== 'NodeInfo' || index < 0) return undefined
    const turn = rec({ kind: 'Turn', service: votequorumService }) as Named
    const afterTurn = this.#step({ ...candidate, pending: [] }, at, { kind: 'signal', signal: turn })
    if (!afterTurn.pending.some(one => key(one) === key(payload))) return undefined
    return { ...afterTurn, pending: candidate.pending.slice(index + 1) }
  }

  #deliver(candidate: Candidate, { at, from, payload }: WireMessage): Candidate {
    return this.#step(candidate, at, { kind: 'signal', signal: rec({ kind: 'Deliver', payload, from }) as Named })
  }

  #observe({ at, label, seen }: LoggedLook): void {
    if (this.#now.length === 0) return
    this.#looks++
    let found: ReturnType<typeof differences> | undefined
    let candidates = this.#now
    for (let alone = 0; alone <= this.#unseen.length; alone++) {
      if (alone > 0) candidates = this.#installSingleton(candidates, this.#unseen[alone - 1] as WireRing)
      const shown = distinct(candidates.map(candidate => this.#fireTimers(candidate, at))).map(candidate => ({
        candidate,
        found: differences(seen, observeQuorum(this.#node, candidate.state)),
      }))
      found ??= shown[0]?.found
      const fitting = shown.filter(one => one.found.length === 0).map(one => one.candidate)
      if (fitting.length === 0) continue
      if (shown.length > 1) this.#open++
      this.#now = fitting
      this.#ends = fitting
      this.#unseen = this.#unseen.slice(alone)
      return
    }
    for (const one of found ?? []) this.#differs(label, at, one)
  }

  #differs(label: string, at: number, what: Pick<Mismatch, 'field' | 'expected' | 'found'>): void {
    const when = new Date(at).toISOString()
    this.#mismatches.push({ look: this.#looks, label: `${label} at ${when}`, node: this.#node.self, ...what })
  }

  #fireTimers(candidate: Candidate, time: number): Candidate {
    let now = candidate
    for (;;) {
      const [due] = [...now.timers.values()].filter(one => one.due <= time).sort((a, b) => a.due - b.due)
      if (!due) return now
      const timers = new Map(now.timers)
      timers.delete(key(due.timer))
      now = this.#apply({ ...now, timers }, due.due, { kind: 'timer', timer: due.timer })
    }
  }

  #step(candidate: Candidate, at: number, input: Input): Candidate {
    return this.#apply(this.#fireTimers(candidate, at), at, input)
  }

  #apply({ state, timers, pending }: Candidate, at: number, input: Input): Candidate {
    const made = nodeStep(this.#node, state, input)
    const armed = new Map(timers)
    const emitted: Named[] = []
    for (const { effect } of made.effects) {
      if (effect.kind === 'arm') armed.set(key(effect.timer), { due: at + effect.least, timer: effect.timer })
      if (effect.kind === 'cancel') armed.delete(key(effect.timer))
      if (effect.kind === 'emit' && effect.signal.kind === 'Multicast')
        emitted.push((effect.signal as Named & { payload: Rec & Named }).payload)
    }
    return { state: made.state, timers: armed, pending: [...pending, ...emitted] }
  }
}

/** A ring that a node installed. */
interface InstalledRing {
  readonly ring: WireRing
  /** The ring is the first of an incarnation of the node. */
  readonly isFirst: boolean
  /** The first message of an incarnation, which the machines do not emit and which is therefore not compared. */
  readonly exempt: WireMessage | undefined
}

/**
 * Returns the rings that a node installed: those on which it sent a message, those that its service builds name (even if sent on a later
 * ring), and those that commit tokens give as its previous ring. Each incarnation sends one nodeinfo before it first synchronises.
 */
function installedRings(self: NodeId, rings: readonly WireRing[]): InstalledRing[] {
  const own = new Map(rings.map(ring => [ring, ring.messages.filter(one => one.from === self)] as const))
  const named = new Set<string>()
  const firstRings = new Set<number>()
  let youngest = 0
  for (const ring of rings) {
    const sent = own.get(ring) ?? []
    const built = sent.filter(one => one.payload.kind === 'ServiceBuild').map(one => ringOf(one.payload))
    for (const one of built) named.add(nameOf(one))
    const isFirst = beginsIncarnation(sent)
    if (isFirst) firstRings.add(Math.min(ring.seq, ...built.map(one => one.seq)))
    const old = ring.old.get(self)
    // The first ring of an incarnation has no previous ring.
    if (old && !isFirst && old.seq > youngest && sent.length > 0) named.add(nameOf(old))
    if (sent.length > 0) youngest = ring.seq
  }
  const installed = rings.filter(ring => (own.get(ring)?.length ?? 0) > 0 || named.has(nameOf(ring)))
  return installed.map(ring => {
    const sent = own.get(ring) ?? []
    return { ring, isFirst: firstRings.has(ring.seq), exempt: beginsIncarnation(sent) ? sent[0] : undefined }
  })
}

/** A regular nodeinfo is followed by a barrier, whereas the first of an incarnation is followed by a service build. */
function beginsIncarnation([first, next]: readonly WireMessage[]): boolean {
  return first?.payload.kind === 'NodeInfo' && (next === undefined || next.payload.kind === 'ServiceBuild')
}

function nameOf({ rep, seq }: RingName): string {
  return `${rep}.${seq}`
}

function ofDevice(payload: Named): boolean {
  return payload.kind === 'NodeInfo' && (payload as { about?: NodeId | null }).about === null
}

function isLeaving(payload: Named): boolean {
  const { flags } = payload as { flags?: Iterable<string> }
  return payload.kind === 'NodeInfo' && [...(flags ?? [])].includes('Leaving')
}

function distinct(candidates: readonly Candidate[]): Candidate[] {
  const byName = new Map<string, Candidate>()
  for (const candidate of candidates) {
    const timers = [...candidate.timers].map(([name, { due }]) => `${name} ${due}`).join()
    byName.set(`${digestOf(candidate.state)} ${timers} ${candidate.pending.map(one => key(one)).join()}`, candidate)
  }
  return [...byName.values()]
}
