import type { Join, Token } from '../../../gen/evs.ts'
import type { Body, Mcasted } from '../../../gen/types.ts'
import type { Named, NodeId } from '../../../src/core/machine.ts'
import { same } from '../../../src/core/value.ts'
import type { RingDatagram } from '../captures/decode.ts'
import {
  type Arrival,
  withHiddenStep,
  leaving,
  sendQueueOf,
  queueing,
  type Outgoing,
  type Shadow,
  withQueuesOf,
  started,
  step,
  synchronised,
  type Hypothesis,
  unknownBody,
  withSendQueue,
} from './shadow.ts'

/** A message that a node was seen to send. */
export interface Observed {
  readonly message: Named
  /** The receiver of a token, if its address is known. It is `undefined` for a multicast. */
  readonly to: NodeId | undefined
  /** Its first copy, and how many copies there are. */
  readonly datagram: RingDatagram
  copies: number
  /** The number of messages that had arrived at the node by then. */
  readonly arrivalCount: number
}

/** The context of the packet that is to be explained. */
export interface SearchContext {
  readonly shadow: Shadow
  /** The node's arrivals by position. Those before `oldest` have been discarded. */
  readonly arrivalAt: (position: number) => Arrival | undefined
  readonly oldest: number
  /** The packet to explain, followed by the node's next packets. */
  readonly ahead: readonly Observed[]
  /** The node's previous packet. */
  readonly before: Observed | undefined
  /** The search ends when the shadow's step count exceeds this. */
  readonly until: number
}

/** The cost of each kind of hidden step. Cheaper explanations are tried first. */
const costs = {
  timer: 1,
  woken: 1,
  early: 1,
  doubled: 3,
  overtaken: 1,
  leave: 1,
  dropped: 2,
  unseen: 2,
  withdrawn: 2,
  restart: 3,
  burst: 3,
}
/** The number of unprocessed messages above which `drained` delivers some. */
const maxBacklog = 24
/** The limit on consecutive messages that are sent but not captured. */
const maxUncaptured = 100
/** A burst loss drops at most this many messages, or all but at most this many. */
const maxBurst = 16
/** Limits on the deliveries without output, and on the states at each end of that path in which hidden steps are tried. */
const maxPathLength = 400
const maxBranchPoints = 48
/** The limit on consecutive loopback deliveries, most of which are the token of a single-node ring. */
const maxLoopbacks = 100

/** Yields the successors of a hypothesis that send the observed packet, with hidden steps that cost at most `budget`. */
export function* explanations(search: SearchContext, from: Hypothesis, budget: number): Generator<Hypothesis> {
  if (search.shadow.steps > search.until) return
  if (budget >= costs.doubled && isRepeat(search)) yield withHiddenStep(from, 'doubled', costs.doubled) as Hypothesis
  const path = from.outgoing.length > 0 ? [from] : advanced(search, from)
  if (budget >= costs.restart) yield* restarted(search, path, budget)
  if (from.outgoing.length > 0) {
    yield* compared(search, from, budget)
    return
  }
  const end = path[path.length - 1] as Hypothesis
  if (end.outgoing.length > 0) yield* compared(search, end, budget)
  if (budget <= 0) return
  // Burst loss: a paused node drops the messages that arrived meanwhile (totemsrp's pause timer), and a full socket drops new ones.
  if (budget >= costs.burst)
    for (const some of bursts(upTo(search) - from.taken)) {
      const next = withHiddenStep({ ...from, taken: from.taken + some }, 'dropped', costs.burst, some)
      if (next) yield* explanations(search, next, budget - costs.burst)
    }
  for (let i = path.length - 1; i >= 0; i--) {
    if (i >= maxBranchPoints && i < path.length - maxBranchPoints) continue
    const current = path[i] as Hypothesis
    if (current.outgoing.length > 0) continue
    for (const next of hiddenSteps(search, current, budget, i === 0))
      yield* explanations(search, next, budget - (next.cost - current.cost))
  }
}

/** After its interface has gone down and up, corosync sends each multicast several times to each node. */
function isRepeat({ ahead, before }: SearchContext): boolean {
  const seen = ahead[0] as Observed
  return seen.to === undefined && same(seen.message, before?.message)
}

/**
 * Explains a join by a restart anywhere on the path. A node starts with a join that lists only itself, and whose ring sequence number is
 * one above the stored one. The stored ring may be a single-node ring that was never captured.
 */
function* restarted(search: SearchContext, path: readonly Hypothesis[], budget: number): Generator<Hypothesis> {
  const seen = search.ahead[0] as Observed
  if (seen.message.kind !== 'Join') return
  const { leaving: leaves, proc, ringSeq } = seen.message as unknown as Join
  if (leaves || proc.size !== 1) return
  const most = (path[0] as Hypothesis).cost + budget
  const from = path.find(({ state }) => state.stored + 1 === ringSeq) ?? cutOff(search, path, ringSeq - 1)
  if (!from) return
  for (const start of startHypotheses(search.shadow, from, seen.arrivalCount, from.state.stored)) {
    const one = withHiddenStep(start, 'restart', costs.restart)
    if (one && one.cost <= most) yield* compared(search, one, most - one.cost)
  }
}

/** An upper bound on the steps in which an isolated node forms a single-node ring. */
const maxIsolatedSteps = 32

/**
 * Assumes that the node was isolated somewhere on the path, and stored a single-node ring. The number of that ring depends on the highest
 * one that the node had received, so each such value is tried once.
 */
function cutOff(search: SearchContext, path: readonly Hypothesis[], stored: number): Hypothesis | undefined {
  const tried = new Set<number>()
  for (const from of path.toReversed()) {
    const { heardSeq } = from.state
    if (tried.has(heardSeq)) continue
    tried.add(heardSeq)
    const found = alone(search, from, stored)
    if (found) return found
  }
  return undefined
}

function alone(search: SearchContext, from: Hypothesis, stored: number): Hypothesis | undefined {
  let current = from
  let unseen = 0
  for (let i = 0; i < maxIsolatedSteps && current.state.stored < stored; i++) {
    if (search.shadow.steps > search.until) return undefined
    unseen += current.outgoing.length
    const quiet = { ...current, outgoing: [] }
    const timer = [...current.state.armed].find(({ kind }) => kind === 'tokenLost' || kind === 'consensusLost')
    const next = deliverLoopback(search, quiet) ?? (timer && step(search.shadow, quiet, { kind: 'timer', timer }, upTo(search)))
    if (!next) return undefined
    current = next
  }
  return current.state.stored === stored ? withHiddenStep(current, 'unseen', costs.unseen, unseen) : undefined
}

/** Matches the first outgoing message with the packet, or assumes that it was not captured. A run of such losses is charged once. */
function* compared(search: SearchContext, hypothesis: Hypothesis, budget: number): Generator<Hypothesis> {
  const first = hypothesis.outgoing[0]
  if (!first) return
  const rest = hypothesis.outgoing.slice(1)
  if (fits(first, search.ahead[0] as Observed)) yield { ...hypothesis, outgoing: rest, uncaptured: 0 }
  const stepCost = hypothesis.uncaptured > 0 ? 0 : costs.unseen
  if (budget < stepCost || hypothesis.uncaptured >= maxUncaptured) return
  const next = withHiddenStep({ ...hypothesis, outgoing: rest, uncaptured: hypothesis.uncaptured + 1 }, 'unseen', stepCost)
  if (next) yield* explanations(search, next, budget - stepCost)
}

/** The next message that the machine would send without hidden steps, or `undefined` if it would wait. */
export function nextOutgoing(search: SearchContext, from: Hypothesis): Outgoing | undefined {
  return advanced(search, from).at(-1)?.outgoing[0]
}

/** Delivers the oldest messages of a long backlog, as long as they have no effect. */
export function drained(search: SearchContext, from: Hypothesis): Hypothesis {
  let current = from
  while (current.outgoing.length === 0 && current.loopback.length + upTo(search) - current.taken > maxBacklog) {
    const next = loopbackFirst(search, current) ? deliverLoopback(search, current) : deliverNext(search, current)
    if (next?.state !== current.state || next.outgoing.length > 0) break
    current = next
  }
  return current
}

export function fits(outgoing: Outgoing, seen: Observed): boolean {
  if (outgoing.message.kind !== seen.message.kind) return false
  if (outgoing.to !== undefined && seen.to !== undefined && outgoing.to !== seen.to) return false
  return same(outgoing.message, seen.message)
}

/**
 * Delivers arrivals and loopback messages in order, until the node sends a message or none is left. Returns all states of that path,
 * since a hidden step may occur in any of them.
 */
function advanced(search: SearchContext, from: Hypothesis): Hypothesis[] {
  const path = [from]
  let current = from
  let loopback = 0
  while (current.outgoing.length === 0 && path.length <= maxPathLength && search.shadow.steps <= search.until) {
    const isLoopback = loopbackFirst(search, current)
    loopback = isLoopback ? loopback + 1 : 0
    const next = isLoopback && loopback <= maxLoopbacks ? deliverLoopback(search, current) : deliverNext(search, current)
    if (!next) break
    current = next
    path.push(current)
  }
  return path
}

function loopbackFirst(search: SearchContext, current: Hypothesis): boolean {
  const [first] = current.loopback
  return first !== undefined && (first.after <= current.taken || current.taken >= upTo(search))
}

const upTo = ({ ahead }: SearchContext) => (ahead[0] as Observed).arrivalCount

/** Delivers the next loopback message, if there is one. */
function deliverLoopback(search: SearchContext, current: Hypothesis): Hypothesis | undefined {
  const first = current.loopback[0]
  if (!first) return undefined
  const after = Math.max(first.after, current.taken)
  return deliver(search, { ...current, loopback: current.loopback.slice(1) }, { message: first.message, from: search.shadow.self }, after)
}

/** Delivers the next arrival, if one precedes the observed packet. */
function deliverNext(search: SearchContext, current: Hypothesis): Hypothesis | undefined {
  if (current.taken >= upTo(search)) return undefined
  const position = Math.max(current.taken, search.oldest)
  const arrival = search.arrivalAt(position)
  const next = { ...current, taken: position + 1 }
  if (current.takenEarly.includes(position)) return { ...next, takenEarly: current.takenEarly.filter(one => one > position) }
  return arrival ? deliver(search, next, arrival, upTo(search)) : next
}

/** Reads the other links before that of the next message, until the node sends something; `undefined` if nothing waits there. */
function deliverOtherLinks(search: SearchContext, from: Hypothesis): Hypothesis | undefined {
  const via = search.arrivalAt(from.taken)?.via
  const end = Math.min(upTo(search), from.taken + maxBranchPoints)
  let current: Hypothesis | undefined = from
  for (let position = from.taken + 1; via && current?.outgoing.length === 0 && position < end; position++) {
    const arrival = search.arrivalAt(position)
    if (arrival && arrival.via !== via && !current.takenEarly.includes(position))
      current = deliver(search, { ...current, takenEarly: [...current.takenEarly, position] }, arrival, upTo(search))
  }
  return current === from ? undefined : current
}

function deliver(search: SearchContext, current: Hypothesis, { message, from }: Omit<Arrival, 'via'>, after: number): Hypothesis | undefined {
  if (message.kind === 'Token') return deliverToken(search, current, message as unknown as Token, from, after)
  return step(search.shadow, current, { kind: 'message', message, from }, after)
}

/**
 * Delivers a token, after inferring the send queue. Its first messages are the multicasts that the node is observed to send next, and its
 * length follows from the backlog field of the token that the node forwards.
 */
function deliverToken(search: SearchContext, current: Hypothesis, token: Token, from: NodeId, after: number): Hypothesis | undefined {
  const { shadow } = search
  const { state } = current
  const input = { kind: 'message', message: token as unknown as Named, from } as const
  // A step is slow if many messages are missing, so it counts as several against the limit.
  const missing = Math.max(0, token.seq - state.aru)
  shadow.steps += missing < maxMissing ? (missing * missing) >> 12 : 0
  if (shadow.steps > search.until) return undefined
  const firsts = upcoming(search, current, token)
  let ready = current
  if (firsts.length > 0 && !current.ordinalKnown)
    ready = { ...current, ordinalKnown: true, state: { ...state, sentEver: (firsts[0] as Mcasted).ordinal } }
  if (state.phase !== 'Operational') return step(shadow, ready, input, after)
  const bodies = firsts.map(({ body }) => body)
  const left = sendQueueOf(state).size
  const tried = visit(shadow, ready, input, bodies, bodies.length, after)
  const wanted = backlogObserved(search)
  const got = tried && backlogPredicted(tried)
  if (wanted === undefined || got === undefined || wanted === got) return tried
  const waits = bodies.length + wanted - got
  if (waits < bodies.length || waits > maxQueued) return tried
  if (waits >= left) return visit(shadow, ready, input, bodies, waits, after) ?? tried
  // The queue shrank without sending: either the other queue became active, or messages were withdrawn.
  const done = state.waiting
    ? withHiddenStep(step(shadow, ready, synchronised(state), after), 'synchronised', 0)
    : withHiddenStep(ready, 'withdrawn', costs.withdrawn)
  return (done && visit(shadow, done, input, bodies, waits, after)) ?? tried
}

/** The machine ignores a token that is further ahead. */
const maxMissing = 16_384

/** The capacity of corosync's send queue. */
const maxQueued = 1_024

function visit(
  shadow: Shadow,
  before: Hypothesis,
  input: Parameters<typeof step>[2],
  bodies: readonly Body[],
  waits: number,
  after: number,
): Hypothesis | undefined {
  const others = Array<Body>(Math.max(0, waits - bodies.length)).fill(unknownBody)
  const state = withSendQueue(before.state, [...bodies, ...others])
  const more = Math.max(0, waits - sendQueueOf(before.state).size)
  const ready = { ...before, state }
  return step(shadow, (more > 0 ? withHiddenStep(ready, 'queued', 0, more) : ready) as Hypothesis, input, after)
}

/** The new multicasts that the node originates from this packet on, up to its next packet of another kind. */
function upcoming({ ahead, shadow }: SearchContext, { state }: Hypothesis, token: Token): Mcasted[] {
  const found: Mcasted[] = []
  for (const { message } of ahead) {
    if (message.kind !== 'Mcast') break
    const { of } = message as unknown as { readonly of: Mcasted }
    if (
      of.from === shadow.self &&
      of.seq > token.seq &&
      same(of.ring, state.ring) &&
      found[found.length - 1]?.seq !== of.seq
    )
      found.push(of)
  }
  return found
}

function backlogObserved({ ahead }: SearchContext): number | undefined {
  const next = ahead.find(({ message }) => message.kind !== 'Mcast')?.message
  return next?.kind === 'Token' ? (next as unknown as Token).backlog : undefined
}

function backlogPredicted({ outgoing, state }: Hypothesis): number | undefined {
  const last = outgoing[outgoing.length - 1]?.message
  if (last?.kind === 'Token') return (last as unknown as Token).backlog
  return state.saved.kind === 'Ringing' ? state.saved.token.backlog : undefined
}

/** Yields the result of each hidden step that is possible in this state and within the budget. */
function* hiddenSteps(search: SearchContext, current: Hypothesis, budget: number, first: boolean): Generator<Hypothesis> {
  const { shadow, ahead } = search
  const seen = ahead[0] as Observed
  const { state } = current
  const now = seen.arrivalCount
  const made: (Hypothesis | undefined)[] = []
  if (current.loopback.length > 0 && current.taken < seen.arrivalCount) {
    const next = loopbackFirst(search, current) ? deliverNext(search, current) : deliverLoopback(search, current)
    made.push(withHiddenStep(next, 'overtaken', costs.overtaken))
  }
  made.push(withHiddenStep(deliverOtherLinks(search, current), 'overtaken', costs.overtaken))
  // A node processes its loopback messages promptly, so no other hidden step is tried before them.
  if (current.loopback.length > 0 && !first) {
    yield* made.filter(one => one !== undefined)
    return
  }
  for (const timer of state.armed)
    made.push(withHiddenStep(step(shadow, current, { kind: 'timer', timer }, now), 'timer', costs.timer))
  if (seen.message.kind === 'HoldCancel' && state.held) {
    // The wake-up need not be a message, so the queues stay unchanged. The next token shows their length.
    const next = step(shadow, current, queueing(state, unknownBody), now)
    made.push(withHiddenStep(next && { ...next, state: withQueuesOf(next.state, state) }, 'woken', costs.woken))
  }
  if (seen.message.kind === 'Join') {
    const { leaving: leaves } = seen.message as unknown as Join
    if (leaves) made.push(withHiddenStep(step(shadow, current, leaving, now), 'leave', costs.leave))
  }
  if (budget >= costs.dropped && current.taken < seen.arrivalCount) {
    made.push(withHiddenStep({ ...current, taken: current.taken + 1 }, 'dropped', costs.dropped))
  }
  for (const one of made) if (one && one.cost - current.cost <= budget) yield one
}

/** The sizes of burst loss to try: a few messages, or all but a few. */
function bursts(left: number): number[] {
  const counts = Array.from({ length: Math.min(maxBurst, left - 1) }, (_, i) => left - i)
  const few = Array.from({ length: maxBurst }, (_, i) => i + 2)
  return [...counts, ...few.filter(some => some < left - maxBurst)]
}

/** The limit on messages that wait in a starting node's socket before it sends its first packet. */
const maxEarly = 24

/** Yields the possible starts of a node. Its socket opens before it sends anything, so it may still read some earlier arrivals. */
export function* startHypotheses(shadow: Shadow, before: Hypothesis, arrivalCount: number, stored: number): Generator<Hypothesis> {
  for (let early = 0; early <= Math.min(maxEarly, arrivalCount); early++) {
    const start = started(shadow, { ...before, taken: arrivalCount - early }, stored, arrivalCount)
    const one = early === 0 ? start : withHiddenStep(start, 'early', costs.early, early)
    if (one) yield one
  }
}
