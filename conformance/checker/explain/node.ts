import type { CommitToken, EvsState, Join } from '../../../gen/evs.ts'
import type { AnyMachine, Named, NodeId } from '../../../src/core/machine.ts'
import type { RingDatagram } from '../captures/decode.ts'
import { fromCommitToken } from './from-commit-token.ts'
import { onOwnRing, withOwnMessages } from './own-ring.ts'
import { explanations, fits, startHypotheses, type SearchContext, type Observed, drained, nextOutgoing } from './search.ts'
import {
  sameHypothesis,
  type Arrival,
  type Hidden,
  type HiddenKind,
  hiddenKinds,
  withHiddenStep,
  type Implementation,
  type Outgoing,
  type Shadow,
  shadowOf,
  type Hypothesis,
  hypothesisOf,
} from './shadow.ts'

/** Where the machine cannot have sent what its node was seen to send. */
export interface Stop {
  readonly node: NodeId
  readonly seen: Observed
  /** What the likeliest way there has come to. */
  readonly state: EvsState
  /** What the machine would have sent next, taking what had come to it; nothing when it would have waited. */
  readonly instead: Outgoing | undefined
}

/** What became of one node of a capture. */
export interface Explanation {
  readonly node: NodeId
  /** Of the packets it sent: all, those its shadow sends too, and those before there was a shadow. */
  readonly packets: number
  readonly explained: number
  readonly unshadowed: number
  readonly hidden: Hidden
  /** How often it could not be gone on, and the first of these places. */
  readonly stopped: number
  readonly stops: readonly Stop[]
}

export interface Explainer {
  readonly receives: (arrival: Arrival) => void
  readonly sends: (message: Named, to: NodeId | undefined, datagram: RingDatagram) => void
  /** No more comes: explains what still waits for what follows it. */
  readonly end: () => Explanation
}

/** What a node sends is explained once its next packet that is no multicast, or so many packets, were seen. */
const lookahead = 64
/** So far back other ways are looked for when the likeliest led nowhere. */
const maxFrames = 48
/** Of what came to a node at least so much is kept: a node that is dead takes nothing, and no socket holds more. */
const minArrivalsKept = 4_096
/** Steps of the reducer for one packet, and for one that needs another look at those before it. */
const maxSteps = 2_000
const maxRetrySteps = 160_000
const perPacket = 40
/** Places told of where a node could not be followed. */
const maxStops = 16
/** Packets before the one that cannot be explained, from which on another way is looked for. */
const backtrackDepths = [1, 3, 8, 20, maxFrames]
/** Ways that are kept, as a rule and in another look. */
const beamWidth = 2
const wideBeamWidth = 24

const overKnet = ({ datagram }: Observed) => datagram.sender !== undefined
const blankOf = (by: Shadow) => hypothesisOf(by.machine.initial(by.context) as EvsState, true)

interface Frame {
  readonly hypotheses: readonly Hypothesis[]
  readonly seen: Observed
}

/**
 * Follows one node through a capture: its shadow is the machine of the spec, and a packet is explained when the shadow sends it too,
 * having taken what came to the node or lost it. Memory is bounded. Where a packet cannot be explained, the shadow begins anew as
 * soon as a packet tells enough of the node's state.
 */
export function explainer(machine: AnyMachine, node: NodeId, implementation: Implementation, onStop: (stop: Stop) => void): Explainer {
  const shadow = shadowOf(machine, node, implementation)
  const arrivals: Arrival[] = []
  let discarded = 0
  let hypotheses: readonly Hypothesis[] = []
  let frames: Frame[] = []
  /** Seen and not yet explained. */
  const waiting: Observed[] = []
  let first = true
  /** The node is taken to have begun on a ring of its own. Until it passes on a token, that may prove wrong. */
  let guessed = false
  let last: { readonly message: Named; readonly seen: Observed; readonly to: Set<NodeId | string> } | undefined
  const stops: Stop[] = []
  let stopped = 0
  const hidden = new Map<HiddenKind, number>()
  const count = { packets: 0, explained: 0, unshadowed: 0 }

  const arrivalAt = (position: number): Arrival | undefined => arrivals[position - discarded]
  /** What is known around the first of these packets; the reducer may take so many steps over it. */
  const contextFor = (by: Shadow, ahead: readonly Observed[], before: Observed | undefined, stepLimit: number): SearchContext => ({
    ...{ shadow: by, arrivalAt, oldest: discarded, ahead, before, until: by.steps + stepLimit },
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
    const seen: Observed = { message, to: unicast ? to : undefined, datagram, copies: 1, arrivalCount: discarded + arrivals.length }
    last = { message, seen, to: new Set([address]) }
    waiting.push(seen)
    while (waiting.length > 1 && (waiting.length >= lookahead || !onlyMulticasts())) explainFirst()
  }

  /** Whether nothing but multicasts waits: how many there are is not known yet. */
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

  /** Another way through the packets before this one: a dearer explanation of one of them may lead further. */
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

  /** Steps that all looks together may have taken by now: what is hostile is not looked at as closely any more. */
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
      const search = contextFor(by, ahead, before, stepLimit)
      for (const one of from) {
        const left = budget - (one.cost - least)
        if (left < 0) continue
        for (const candidate of explanations(search, overKnet(seen) ? withOwnMessages(by, one, seen.message) : one, left)) {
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
    const search = contextFor(by, waiting, undefined, maxSteps)
    return { state: best.state, instead: nextOutgoing(search, best) }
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
