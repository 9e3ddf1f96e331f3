import type { CommitToken, Join } from '../../../gen/totem/evs/messages.ts'
import type { EvsState } from '../../../gen/totem/evs.ts'
import type { AnyMachine, Named, NodeId } from '../../../src/core/machine.ts'
import type { RingDatagram } from '../captures/decode.ts'
import { fromCommitToken } from './from-commit-token.ts'
import { onOwnRing, withOwnMessages } from './own-ring.ts'
import { drained, explanations, fits, nextOutgoing, type SearchContext, startHypotheses } from './search.ts'
import {
  type Arrival,
  type Hidden,
  type HiddenKind,
  type Hypothesis,
  hiddenKinds,
  hypothesisOf,
  type Implementation,
  type Observed,
  type Outgoing,
  type Shadow,
  sameHypothesis,
  shadowOf,
  withHiddenStep,
} from './shadow.ts'

/** A captured packet that the shadow cannot send. */
export interface Stop {
  readonly node: NodeId
  readonly seen: Observed
  /** The state of the most likely hypothesis before the packet. */
  readonly state: EvsState
  /** The message that the machine would have sent without hidden steps, or `undefined` if it would have waited. */
  readonly instead: Outgoing | undefined
}

/** The result for one node of a capture. */
export interface Explanation {
  readonly node: NodeId
  /** The numbers of packets that it sent: in all, explained, and while its state was unknown. */
  readonly packets: number
  readonly explained: number
  readonly unshadowed: number
  readonly hidden: Hidden
  /** The number of packets that could not be explained. `stops` lists the first of them. */
  readonly stopped: number
  readonly stops: readonly Stop[]
}

export interface Explainer {
  readonly receives: (arrival: Arrival) => void
  readonly sends: (message: Named, to: NodeId | undefined, datagram: RingDatagram) => void
  /** Explains the packets that still wait for lookahead, and returns the result. */
  readonly end: () => Explanation
}

/** Packets wait until the lookahead contains one that is not a multicast, or has this length. */
const lookahead = 64
/** The number of packets over which the search can backtrack. */
const maxFrames = 48
/** At least this many arrivals are retained. A dead node processes none, and no socket buffers more. */
const minArrivalsKept = 4_096
/** Limits on the reducer steps for one packet, and for one attempt at backtracking. */
const maxSteps = 2_000
const maxRetrySteps = 160_000
const perPacket = 40
/** The number of stops that are reported for a node. */
const maxStops = 16
/** The numbers of packets by which the search backtracks, in turn. */
const backtrackDepths = [1, 3, 8, 20, maxFrames]
/** The number of hypotheses that are retained: normally, and when backtracking. */
const beamWidth = 2
const wideBeamWidth = 24

const overKnet = ({ datagram }: Observed) => datagram.sender !== undefined
const blankOf = (by: Shadow) => hypothesisOf(by.machine.initial(by.context) as EvsState, true)

interface Frame {
  readonly hypotheses: readonly Hypothesis[]
  readonly seen: Observed
}

/**
 * Follows one node through a capture by a beam search over hypotheses, in bounded memory. After a packet that cannot be explained, the
 * shadow starts again at the next packet that reveals enough of the node's state.
 */
export function explainer(
  machine: AnyMachine,
  node: NodeId,
  implementation: Implementation,
  onStop: (stop: Stop) => void,
): Explainer {
  const shadow = shadowOf(machine, node, implementation)
  const arrivals: Arrival[] = []
  let discarded = 0
  let hypotheses: readonly Hypothesis[] = []
  let frames: Frame[] = []
  /** The observed packets that have yet to be explained. */
  const waiting: Observed[] = []
  let first = true
  /** The node is assumed to have started on a single-node ring. The guess can be withdrawn until the node forwards a token. */
  let guessed = false
  let last: { readonly message: Named; readonly seen: Observed; readonly to: Set<NodeId | string> } | undefined
  const stops: Stop[] = []
  let stopped = 0
  const hidden = new Map<HiddenKind, number>()
  const count = { packets: 0, explained: 0, unshadowed: 0 }

  const arrivalAt = (position: number): Arrival | undefined => arrivals[position - discarded]
  /** The context of the first packet in `ahead`. */
  const contextFor = (
    by: Shadow,
    ahead: readonly Observed[],
    before: Observed | undefined,
    stepLimit: number,
  ): SearchContext => ({
    shadow: by,
    arrivalAt,
    oldest: discarded,
    ahead,
    before,
    until: by.steps + stepLimit,
  })

  function receives(one: Arrival): void {
    arrivals.push(one)
    if (arrivals.length < 2 * minArrivalsKept) return
    arrivals.splice(0, minArrivalsKept)
    discarded += minArrivalsKept
  }

  function sends(message: Named, to: NodeId | undefined, datagram: RingDatagram): void {
    const address = datagram.receiver ?? datagram.to.address
    count.packets++
    // A multicast is a datagram for each of the others: the copies follow one another.
    if (last?.message === message && !last.to.has(address)) {
      last.to.add(address)
      last.seen.copies++
      return
    }
    const unicast = message.kind === 'Token' || message.kind === 'CommitToken'
    const seen: Observed = {
      message,
      to: unicast ? to : undefined,
      datagram,
      copies: 1,
      arrivalCount: discarded + arrivals.length,
    }
    last = { message, seen, to: new Set([address]) }
    waiting.push(seen)
    while (waiting.length > 1 && (waiting.length >= lookahead || !onlyMulticasts())) explainFirst()
  }

  /** Whether only multicasts are waiting, so that the end of the token visit has not been captured yet. */
  function onlyMulticasts(): boolean {
    return waiting.every(({ message }) => message.kind === 'Mcast')
  }

  function explainFirst(): boolean {
    const seen = waiting[0]
    if (!seen) return false
    if (!shadow || hypotheses.length === 0) begin(seen)
    else follow(shadow, seen)
    waiting.shift()
    first = false
    return true
  }

  function follow(by: Shadow, seen: Observed): void {
    const found =
      next(by, hypotheses, waiting, frames.at(-1)?.seen, maxSteps, beamWidth, by.steps > allowed() ? 1 : 4) ??
      alone(by, hypotheses[0] as Hypothesis, seen) ??
      backtrack(by)
    if (!found && guessed) {
      count.unshadowed += count.explained
      count.explained = 0
      hypotheses = []
      guessed = false
      forget()
      begin(seen)
      return
    }
    if (!found) {
      stopped++
      const stop = { node, seen, ...instead(by) }
      if (stops.length < maxStops) stops.push(stop)
      onStop(stop)
      forget()
      begin(seen)
      return
    }
    if (seen.message.kind === 'Token') guessed = false
    frames.push({ hypotheses, seen })
    if (frames.length > maxFrames) frames.shift()
    hypotheses = found
    count.explained += seen.copies
  }

  function alone(by: Shadow, before: Hypothesis, seen: Observed): readonly Hypothesis[] | undefined {
    if (!overKnet(seen) || by.steps > allowed()) return undefined
    const from = onOwnRing(by, withHiddenStep(before, 'alone', 0) as Hypothesis, seen.message, seen.arrivalCount)
    return from.length > 0 ? next(by, from, waiting, undefined, maxSteps, wideBeamWidth, 2) : undefined
  }

  /** Searches the preceding packets again with a wider beam: a costlier explanation of one of them may explain this packet too. */
  function backtrack(by: Shadow): readonly Hypothesis[] | undefined {
    if (by.steps > allowed()) return undefined
    const until = by.steps + maxRetrySteps
    for (const back of backtrackDepths) {
      const at = Math.max(0, frames.length - back)
      const behind = [...frames.slice(at).map(frame => frame.seen), ...waiting]
      let all: readonly Hypothesis[] | undefined = frames[at]?.hypotheses
      for (let i = 0; all && i <= frames.length - at; i++) {
        const stepLimit = Math.min(8 * maxSteps, until - by.steps)
        all = next(by, all, behind.slice(i, i + lookahead), behind[i - 1], stepLimit, wideBeamWidth, 6, 2)
      }
      if (all) return all
      if (at === 0) return undefined
    }
    return undefined
  }

  /** The total number of steps allowed so far. Beyond it the search is shallower, which bounds the work on hostile input. */
  const allowed = () => maxRetrySteps * 2 + count.packets * perPacket

  function next(
    by: Shadow,
    from: readonly Hypothesis[],
    ahead: readonly Observed[],
    before: Observed | undefined,
    stepLimit: number,
    width: number,
    maxCost: number,
    slack = 0,
  ): readonly Hypothesis[] | undefined {
    if (stepLimit <= 0) return undefined
    const seen = ahead[0] as Observed
    const least = Math.min(...from.map(({ cost }) => cost))
    const found: Hypothesis[] = []
    let enough = maxCost
    for (let budget = 0; budget <= enough && found.length < width; budget++) {
      const ctx = contextFor(by, ahead, before, stepLimit)
      for (const one of from) {
        const left = budget - (one.cost - least)
        if (left < 0) continue
        for (const candidate of explanations(
          ctx,
          overKnet(seen) ? withOwnMessages(by, one, seen.message) : one,
          left,
        )) {
          if (found.length === 0) enough = Math.min(maxCost, budget + slack)
          if (!found.some(other => sameHypothesis(other, candidate))) found.push(candidate)
          if (found.length >= width) break
        }
      }
    }
    if (found.length === 0) return undefined
    return found.map(one => drained(contextFor(by, ahead, before, 0), one))
  }

  function instead(by: Shadow): Pick<Stop, 'state' | 'instead'> {
    const [best] = hypotheses as readonly [Hypothesis, ...Hypothesis[]]
    const ctx = contextFor(by, waiting, undefined, maxSteps)
    return { state: best.state, instead: nextOutgoing(ctx, best) }
  }

  function begin(seen: Observed): void {
    const found = (shadow ? beginnings(shadow, seen) : []).flatMap(one => {
      const [outgoing, ...rest] = one.outgoing
      return outgoing && fits(outgoing, seen) ? [{ ...one, outgoing: rest }] : []
    })
    const guess = shadow && first && found.length === 0 ? alone(shadow, blankOf(shadow), seen) : undefined
    guessed = guess !== undefined
    hypotheses = guess ?? found
    if (hypotheses.length > 0) count.explained += seen.copies
    else count.unshadowed += seen.copies
  }

  function beginnings(by: Shadow, { message, arrivalCount: upTo }: Observed): Hypothesis[] {
    if (first && message.kind === 'Join') {
      const { proc, failed, ringSeq, leaving } = message as unknown as Join
      if (proc.size !== 1 || failed.size > 0 || leaving || ringSeq < 1) return []
      return [...startHypotheses(by, blankOf(by), upTo, ringSeq - 1)]
    }
    if (message.kind !== 'CommitToken') return []
    const one = fromCommitToken(by, message as unknown as CommitToken, upTo)
    return one ? [one] : []
  }

  function forget(): void {
    tally(hypotheses[0])
    hypotheses = []
    frames = []
  }

  function tally(best: Hypothesis | undefined): void {
    for (const kind of hiddenKinds) {
      const times = best?.hidden[kind] ?? 0
      if (times > 0) hidden.set(kind, (hidden.get(kind) ?? 0) + times)
    }
  }

  function end(): Explanation {
    while (explainFirst());
    tally(hypotheses[0])
    const { packets, explained: done, unshadowed } = count
    return { node, packets, explained: done, unshadowed, hidden: Object.fromEntries(hidden), stopped, stops }
  }

  return { receives, sends, end }
}
