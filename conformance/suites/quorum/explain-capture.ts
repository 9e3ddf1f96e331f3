import type { Input, Named, NodeId } from '../../../src/core/machine.ts'
import { initialState, type Node, type NodeState, nodeStep } from '../../../src/core/stack.ts'
import { key, type Rec, rec, setOf } from '../../../src/core/value.ts'
import { digestOf } from '../../../src/trace/digest.ts'
import { see } from './info.ts'
import { votequorum } from './replay-log.ts'
import { differences, type LoggedLook, type Mismatch } from './scenario.ts'
import { type RingName, ringOf, type WireMessage, type WireRing } from './wire-rings.ts'

/** The result of replaying a capture for one node. */
export interface Explained {
  /** The number of comparisons: the node's own messages, and client observations. */
  readonly looks: number
  /** The number of client observations for which the packets left more than one candidate state. */
  readonly open: number
  /** The number of nodeinfo messages that already reflect messages received from other nodes. */
  readonly late: number
  readonly mismatches: readonly Mismatch[]
}

/** A state that the node may be in at some point of the capture. */
interface Guess {
  readonly state: NodeState
  readonly timers: ReadonlyMap<string, { readonly due: number; readonly timer: Named }>
  /** The multicasts that the machines have emitted and that have not yet appeared in the capture. */
  readonly said: readonly Named[]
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
  #lateWords = 0
  /**
   * `#now` assumes that all messages so far were delivered. `#ends` also allows any shorter prefix that includes the node's last message.
   */
  #now: readonly Guess[] = []
  #ends: readonly Guess[] = []
  /** The time of the last captured message, and the later rings of which no packet was captured. */
  #last = 0
  #unseen: WireRing[] = []

  constructor(node: Node) {
    this.#node = node
  }

  explain(rings: readonly WireRing[], looks: readonly LoggedLook[]): Explained {
    const left = [...looks]
    const lookUntil = (time: number) => {
      for (let [look] = left; look && look.at < time; [look] = left) {
        left.shift()
        this.#look(look)
      }
    }
    for (const step of roundsOf(this.#node.self, rings)) this.#play(step, lookUntil)
    lookUntil(Number.POSITIVE_INFINITY)
    return { looks: this.#looks, open: this.#open, late: this.#lateWords, mismatches: this.#mismatches }
  }

  #play({ ring, born, exempt }: Round, lookUntil: (time: number) => void): void {
    const own = ring.said.filter(one => one.from === this.#node.self)
    const at = own[0]?.at ?? ring.at
    // Its formation time is unknown: it precedes the first observation that shows it, and the next captured ring.
    if (at === undefined && !born) this.#unseen.push(ring)
    if (at === undefined && !born) return
    const from = at ?? this.#last
    lookUntil(from)
    const before = born ? [this.#born(from)] : this.#unseen.reduce(this.#alone, this.#ends)
    this.#unseen = []
    this.#now = before.map(guess => this.#install(guess, ring, from))
    this.#ends = this.#now
    let left = own.length
    for (const message of ring.said) {
      lookUntil(message.at)
      this.#last = message.at
      if (message.from === this.#node.self) {
        if (message !== exempt) this.#now = this.#says(message)
        left--
      }
      this.#now = this.#now.map(guess => this.#hear(guess, message))
      // If the ring ends, any number of the messages after the node's own last one may have been delivered.
      this.#ends = distinct(left === 0 ? [...this.#ends, ...this.#now] : this.#now)
    }
  }

  #install(guess: Guess, { rep, seq, members }: WireRing, at: number): Guess {
    const signal = { kind: 'Regular', ring: rec({ rep, seq }), members: setOf(members) }
    return this.#step(guess, at, { kind: 'signal', signal: rec(signal) as Named })
  }

  /** Installs a singleton ring of which no packet was captured, and returns a candidate for each prefix of the node's own deliveries. */
  readonly #alone = (before: readonly Guess[], ring: WireRing): readonly Guess[] => {
    const at = this.#last
    const all: Guess[] = []
    for (let guesses = before.map(guess => this.#install(guess, ring, at)); guesses.length > 0; ) {
      all.push(...guesses)
      guesses = guesses.flatMap(guess => {
        const [payload, ...said] = guess.said
        return payload ? [this.#hear({ ...guess, said }, { at, from: this.#node.self, payload })] : []
      })
    }
    return distinct(all)
  }

  #born(at: number): Guess {
    const fresh: Guess = { state: initialState(this.#node), timers: new Map(), said: [] }
    return this.#make(fresh, at, { kind: 'start' })
  }

  /** Keeps the candidates that emitted this message. If none did, it records a mismatch and keeps all. */
  #says({ at, payload }: WireMessage): readonly Guess[] {
    // The replayed node has no quorum device, so it emits no nodeinfo about one.
    if (this.#now.length === 0 || ofDevice(payload)) return this.#now
    this.#looks++
    const leaving = isLeaving(payload)
    const able = this.#now.map(guess =>
      leaving && !guess.said.some(isLeaving)
        ? this.#step(guess, at, { kind: 'signal', signal: rec({ kind: 'ShutDown' }) as Named })
        : this.#passed(guess, at),
    )
    const fitting = able.flatMap(guess => {
      const place = guess.said.findIndex(one => key(one) === key(payload))
      return place < 0 ? [] : [{ ...guess, said: guess.said.slice(place + 1) }]
    })
    if (fitting.length > 0) return fitting
    const late = able.flatMap(guess => this.#late(guess, at, payload) ?? [])
    if (late.length > 0) this.#lateWords++
    if (late.length > 0) return late
    const said = [...new Set(able.map(guess => guess.said.map(one => key(one)).join(' then ') || 'nothing'))]
    this.#differs('what it said', at, { field: 'said', expected: key(payload), found: said.join(' or ') })
    return able
  }

  /**
   * corosync lets a service send only when the token arrives, so its nodeinfo may reflect messages that were delivered in the meantime.
   * Returns the candidate that results from such a late turn, or `undefined` if that does not explain the message either.
   */
  #late(guess: Guess, at: number, payload: Rec & Named): Guess | undefined {
    const place = guess.said.findIndex(one => one.kind === 'NodeInfo')
    if (payload.kind !== 'NodeInfo' || place < 0) return undefined
    const turn = rec({ kind: 'Turn', service: votequorum }) as Named
    const spoken = this.#step({ ...guess, said: [] }, at, { kind: 'signal', signal: turn })
    if (!spoken.said.some(one => key(one) === key(payload))) return undefined
    return { ...spoken, said: guess.said.slice(place + 1) }
  }

  #hear(guess: Guess, { at, from, payload }: WireMessage): Guess {
    return this.#step(guess, at, { kind: 'signal', signal: rec({ kind: 'Deliver', payload, from }) as Named })
  }

  #look({ at, label, seen }: LoggedLook): void {
    if (this.#now.length === 0) return
    this.#looks++
    let found: ReturnType<typeof differences> | undefined
    let guesses = this.#now
    for (let alone = 0; alone <= this.#unseen.length; alone++) {
      if (alone > 0) guesses = this.#alone(guesses, this.#unseen[alone - 1] as WireRing)
      const shown = distinct(guesses.map(guess => this.#passed(guess, at))).map(guess => ({
        ...{ guess, found: differences(seen, see(this.#node, guess.state)) },
      }))
      found ??= shown[0]?.found
      const fitting = shown.filter(one => one.found.length === 0).map(one => one.guess)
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

  #passed(guess: Guess, time: number): Guess {
    let now = guess
    for (;;) {
      const [due] = [...now.timers.values()].filter(one => one.due <= time).sort((a, b) => a.due - b.due)
      if (!due) return now
      const timers = new Map(now.timers)
      timers.delete(key(due.timer))
      now = this.#make({ ...now, timers }, due.due, { kind: 'timer', timer: due.timer })
    }
  }

  #step(guess: Guess, at: number, input: Input): Guess {
    return this.#make(this.#passed(guess, at), at, input)
  }

  #make({ state, timers, said }: Guess, at: number, input: Input): Guess {
    const made = nodeStep(this.#node, state, input)
    const armed = new Map(timers)
    const told: Named[] = []
    for (const { effect } of made.effects) {
      if (effect.kind === 'arm') armed.set(key(effect.timer), { due: at + effect.least, timer: effect.timer })
      if (effect.kind === 'cancel') armed.delete(key(effect.timer))
      if (effect.kind === 'emit' && effect.signal.kind === 'Multicast')
        told.push((effect.signal as Named & { payload: Rec & Named }).payload)
    }
    return { state: made.state, timers: armed, said: [...said, ...told] }
  }
}

/** A ring that a node installed. */
interface Round {
  readonly ring: WireRing
  /** The ring is the first of an incarnation of the node. */
  readonly born: boolean
  /** The first message of an incarnation, which the machines do not emit and which is therefore not compared. */
  readonly exempt: WireMessage | undefined
}

/**
 * Returns the rings that a node installed: those on which it sent a message, those that its service builds name (even if sent on a later
 * ring), and those that commit tokens give as its previous ring. Each incarnation sends one nodeinfo before it first synchronises.
 */
function roundsOf(self: NodeId, rings: readonly WireRing[]): Round[] {
  const own = new Map(rings.map(ring => [ring, ring.said.filter(one => one.from === self)] as const))
  const named = new Set<string>()
  const births = new Set<number>()
  let youngest = 0
  for (const ring of rings) {
    const said = own.get(ring) ?? []
    const built = said.filter(one => one.payload.kind === 'ServiceBuild').map(one => ringOf(one.payload))
    for (const one of built) named.add(nameOf(one))
    const born = beginsLife(said)
    if (born) births.add(Math.min(ring.seq, ...built.map(one => one.seq)))
    const old = ring.old.get(self)
    // The first ring of an incarnation has no previous ring.
    if (old && !born && old.seq > youngest && said.length > 0) named.add(nameOf(old))
    if (said.length > 0) youngest = ring.seq
  }
  const installed = rings.filter(ring => (own.get(ring)?.length ?? 0) > 0 || named.has(nameOf(ring)))
  return installed.map(ring => {
    const said = own.get(ring) ?? []
    return { ring, born: births.has(ring.seq), exempt: beginsLife(said) ? said[0] : undefined }
  })
}

/** A regular nodeinfo is followed by a barrier, whereas the first of an incarnation is followed by a service build. */
function beginsLife([first, next]: readonly WireMessage[]): boolean {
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

function distinct(guesses: readonly Guess[]): Guess[] {
  const byName = new Map<string, Guess>()
  for (const guess of guesses) {
    const timers = [...guess.timers].map(([name, { due }]) => `${name} ${due}`).join()
    byName.set(`${digestOf(guess.state)} ${timers} ${guess.said.map(one => key(one)).join()}`, guess)
  }
  return [...byName.values()]
}
