import type { Join, Token } from '../../../gen/totem/evs/messages.ts'
import type { Body, SequencedMessage } from '../../../gen/totem/types.ts'
import type { Named, NodeId } from '../../../src/core/machine.ts'
import { same } from '../../../src/core/value.ts'
import { costs } from './costs.ts'
import {
  type Arrival,
  type Hypothesis,
  leaving,
  type Observed,
  type Outgoing,
  queueing,
  type Shadow,
  sendQueueOf,
  started,
  step,
  synchronised,
  unknownBody,
  withHiddenStep,
  withQueuesOf,
  withSendQueue,
} from './shadow.ts'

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
export function* explanations(ctx: SearchContext, from: Hypothesis, budget: number): Generator<Hypothesis> {
  if (ctx.shadow.steps > ctx.until) return
  if (budget >= costs.doubled && isRepeat(ctx)) yield withHiddenStep(from, 'doubled', costs.doubled) as Hypothesis
  const path = from.outgoing.length > 0 ? [from] : advanced(ctx, from)
  if (budget >= costs.restart) yield* restarted(ctx, path, budget)
  if (from.outgoing.length > 0) {
    yield* compared(ctx, from, budget)
    return
  }
  const end = path[path.length - 1] as Hypothesis
  if (end.outgoing.length > 0) yield* compared(ctx, end, budget)
  if (budget <= 0) return
  // Burst loss: a paused node drops the messages that arrived meanwhile (totemsrp's pause timer), and a full socket drops new ones.
  if (budget >= costs.burst)
    for (const some of bursts(upTo(ctx) - from.taken)) {
      const next = withHiddenStep({ ...from, taken: from.taken + some }, 'dropped', costs.burst, some)
      if (next) yield* explanations(ctx, next, budget - costs.burst)
    }
  for (let i = path.length - 1; i >= 0; i--) {
    if (i >= maxBranchPoints && i < path.length - maxBranchPoints) continue
    const here = path[i] as Hypothesis
    if (here.outgoing.length > 0) continue
    for (const next of hiddenSteps(ctx, here, budget, i === 0))
      yield* explanations(ctx, next, budget - (next.cost - here.cost))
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
function* restarted(ctx: SearchContext, path: readonly Hypothesis[], budget: number): Generator<Hypothesis> {
  const seen = ctx.ahead[0] as Observed
  if (seen.message.kind !== 'Join') return
  const { leaving: leaves, proc, ringSeq } = seen.message as unknown as Join
  if (leaves || proc.size !== 1) return
  const most = (path[0] as Hypothesis).cost + budget
  const from = path.find(({ state }) => state.stored + 1 === ringSeq) ?? cutOff(ctx, path, ringSeq - 1)
  if (!from) return
  for (const start of startHypotheses(ctx.shadow, from, seen.arrivalCount, from.state.stored)) {
    const one = withHiddenStep(start, 'restart', costs.restart)
    if (one && one.cost <= most) yield* compared(ctx, one, most - one.cost)
  }
}

/** An upper bound on the steps in which an isolated node forms a single-node ring. */
const maxIsolatedSteps = 32

/**
 * Assumes that the node was isolated somewhere on the path, and stored a single-node ring. The number of that ring depends on the highest
 * one that the node had received, so each such value is tried once.
 */
function cutOff(ctx: SearchContext, path: readonly Hypothesis[], stored: number): Hypothesis | undefined {
  const tried = new Set<number>()
  for (const from of path.toReversed()) {
    const { heardSeq } = from.state
    if (tried.has(heardSeq)) continue
    tried.add(heardSeq)
    const found = alone(ctx, from, stored)
    if (found) return found
  }
  return undefined
}

function alone(ctx: SearchContext, from: Hypothesis, stored: number): Hypothesis | undefined {
  let here = from
  let unseen = 0
  for (let i = 0; i < maxIsolatedSteps && here.state.stored < stored; i++) {
    if (ctx.shadow.steps > ctx.until) return undefined
    unseen += here.outgoing.length
    const quiet = { ...here, outgoing: [] }
    const timer = [...here.state.armed].find(({ kind }) => kind === 'tokenLost' || kind === 'consensusLost')
    const next = deliverLoopback(ctx, quiet) ?? (timer && step(ctx.shadow, quiet, { kind: 'timer', timer }, upTo(ctx)))
    if (!next) return undefined
    here = next
  }
  return here.state.stored === stored ? withHiddenStep(here, 'unseen', costs.unseen, unseen) : undefined
}

/** Matches the first outgoing message with the packet, or assumes that it was not captured. A run of such losses is charged once. */
function* compared(ctx: SearchContext, hypothesis: Hypothesis, budget: number): Generator<Hypothesis> {
  const first = hypothesis.outgoing[0]
  if (!first) return
  const rest = hypothesis.outgoing.slice(1)
  if (fits(first, ctx.ahead[0] as Observed)) yield { ...hypothesis, outgoing: rest, uncaptured: 0 }
  const stepCost = hypothesis.uncaptured > 0 ? 0 : costs.unseen
  if (budget < stepCost || hypothesis.uncaptured >= maxUncaptured) return
  const next = withHiddenStep(
    { ...hypothesis, outgoing: rest, uncaptured: hypothesis.uncaptured + 1 },
    'unseen',
    stepCost,
  )
  if (next) yield* explanations(ctx, next, budget - stepCost)
}

/** The next message that the machine would send without hidden steps, or `undefined` if it would wait. */
export function nextOutgoing(ctx: SearchContext, from: Hypothesis): Outgoing | undefined {
  return advanced(ctx, from).at(-1)?.outgoing[0]
}

/** Delivers the oldest messages of a long backlog, as long as they have no effect. */
export function drained(ctx: SearchContext, from: Hypothesis): Hypothesis {
  let here = from
  while (here.outgoing.length === 0 && here.loopback.length + upTo(ctx) - here.taken > maxBacklog) {
    const next = loopbackFirst(ctx, here) ? deliverLoopback(ctx, here) : deliverNext(ctx, here)
    if (next?.state !== here.state || next.outgoing.length > 0) break
    here = next
  }
  return here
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
function advanced(ctx: SearchContext, from: Hypothesis): Hypothesis[] {
  const path = [from]
  let here = from
  let loopback = 0
  while (here.outgoing.length === 0 && path.length <= maxPathLength && ctx.shadow.steps <= ctx.until) {
    const isLoopback = loopbackFirst(ctx, here)
    loopback = isLoopback ? loopback + 1 : 0
    const next = isLoopback && loopback <= maxLoopbacks ? deliverLoopback(ctx, here) : deliverNext(ctx, here)
    if (!next) break
    here = next
    path.push(here)
  }
  return path
}

function loopbackFirst(ctx: SearchContext, here: Hypothesis): boolean {
  const [first] = here.loopback
  return first !== undefined && (first.after <= here.taken || here.taken >= upTo(ctx))
}

const upTo = ({ ahead }: SearchContext) => (ahead[0] as Observed).arrivalCount

/** Delivers the next loopback message, if there is one. */
function deliverLoopback(ctx: SearchContext, here: Hypothesis): Hypothesis | undefined {
  const first = here.loopback[0]
  if (!first) return undefined
  const after = Math.max(first.after, here.taken)
  return deliver(
    ctx,
    { ...here, loopback: here.loopback.slice(1) },
    { message: first.message, from: ctx.shadow.self },
    after,
  )
}

/** Delivers the next arrival, if one precedes the observed packet. */
function deliverNext(ctx: SearchContext, here: Hypothesis): Hypothesis | undefined {
  if (here.taken >= upTo(ctx)) return undefined
  const position = Math.max(here.taken, ctx.oldest)
  const arrival = ctx.arrivalAt(position)
  const next = { ...here, taken: position + 1 }
  if (here.takenEarly.includes(position)) return { ...next, takenEarly: here.takenEarly.filter(one => one > position) }
  return arrival ? deliver(ctx, next, arrival, upTo(ctx)) : next
}

/** Reads the other links before that of the next message, until the node sends something; `undefined` if nothing waits there. */
function deliverOtherLinks(ctx: SearchContext, from: Hypothesis): Hypothesis | undefined {
  const via = ctx.arrivalAt(from.taken)?.via
  const end = Math.min(upTo(ctx), from.taken + maxBranchPoints)
  let here: Hypothesis | undefined = from
  for (let position = from.taken + 1; via && here?.outgoing.length === 0 && position < end; position++) {
    const arrival = ctx.arrivalAt(position)
    if (arrival && arrival.via !== via && !here.takenEarly.includes(position))
      here = deliver(ctx, { ...here, takenEarly: [...here.takenEarly, position] }, arrival, upTo(ctx))
  }
  return here === from ? undefined : here
}

function deliver(
  ctx: SearchContext,
  here: Hypothesis,
  { message, from }: Omit<Arrival, 'via'>,
  after: number,
): Hypothesis | undefined {
  if (message.kind === 'Token') return deliverToken(ctx, here, message as unknown as Token, from, after)
  return step(ctx.shadow, here, { kind: 'message', message, from }, after)
}

/**
 * Delivers a token, after inferring the send queue. Its first messages are the multicasts that the node is observed to send next, and its
 * length follows from the backlog field of the token that the node forwards.
 */
function deliverToken(
  ctx: SearchContext,
  here: Hypothesis,
  token: Token,
  from: NodeId,
  after: number,
): Hypothesis | undefined {
  const { shadow } = ctx
  const { state } = here
  const input = { kind: 'message', message: token as unknown as Named, from } as const
  // A step is slow if many messages are missing, so it counts as several against the limit.
  const missing = Math.max(0, token.seq - state.aru)
  shadow.steps += missing < maxMissing ? (missing * missing) >> 12 : 0
  if (shadow.steps > ctx.until) return undefined
  const firsts = upcoming(ctx, here, token)
  let ready = here
  if (firsts.length > 0 && !here.ordinalKnown)
    ready = { ...here, ordinalKnown: true, state: { ...state, sentEver: (firsts[0] as SequencedMessage).ordinal } }
  if (state.phase !== 'Operational') return step(shadow, ready, input, after)
  const bodies = firsts.map(({ body }) => body)
  const left = sendQueueOf(state).size
  const tried = visit(shadow, ready, input, bodies, bodies.length, after)
  const wanted = backlogObserved(ctx)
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
function upcoming({ ahead, shadow }: SearchContext, { state }: Hypothesis, token: Token): SequencedMessage[] {
  const found: SequencedMessage[] = []
  for (const { message } of ahead) {
    if (message.kind !== 'Mcast') break
    const { of } = message as unknown as { readonly of: SequencedMessage }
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
function* hiddenSteps(ctx: SearchContext, here: Hypothesis, budget: number, first: boolean): Generator<Hypothesis> {
  const { shadow, ahead } = ctx
  const seen = ahead[0] as Observed
  const { state } = here
  const now = seen.arrivalCount
  const made: (Hypothesis | undefined)[] = []
  if (here.loopback.length > 0 && here.taken < seen.arrivalCount) {
    const next = loopbackFirst(ctx, here) ? deliverNext(ctx, here) : deliverLoopback(ctx, here)
    made.push(withHiddenStep(next, 'overtaken', costs.overtaken))
  }
  made.push(withHiddenStep(deliverOtherLinks(ctx, here), 'overtaken', costs.overtaken))
  // A node processes its loopback messages promptly, so no other hidden step is tried before them.
  if (here.loopback.length > 0 && !first) {
    yield* made.filter(one => one !== undefined)
    return
  }
  for (const timer of state.armed)
    made.push(withHiddenStep(step(shadow, here, { kind: 'timer', timer }, now), 'timer', costs.timer))
  if (seen.message.kind === 'HoldCancel' && state.held) {
    // The wake-up need not be a message, so the queues stay unchanged. The next token shows their length.
    const next = step(shadow, here, queueing(state, unknownBody), now)
    made.push(withHiddenStep(next && { ...next, state: withQueuesOf(next.state, state) }, 'woken', costs.woken))
  }
  if (seen.message.kind === 'Join') {
    const { leaving: leaves } = seen.message as unknown as Join
    if (leaves) made.push(withHiddenStep(step(shadow, here, leaving, now), 'leave', costs.leave))
  }
  if (budget >= costs.dropped && here.taken < seen.arrivalCount) {
    made.push(withHiddenStep({ ...here, taken: here.taken + 1 }, 'dropped', costs.dropped))
  }
  for (const one of made) if (one && one.cost - here.cost <= budget) yield one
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
export function* startHypotheses(
  shadow: Shadow,
  before: Hypothesis,
  arrivalCount: number,
  stored: number,
): Generator<Hypothesis> {
  for (let early = 0; early <= Math.min(maxEarly, arrivalCount); early++) {
    const start = started(shadow, { ...before, taken: arrivalCount - early }, stored, arrivalCount)
    const one = early === 0 ? start : withHiddenStep(start, 'early', costs.early, early)
    if (one) yield one
  }
}
