import path from 'node:path'
import type { Diagnostic } from '../../../src/core/diagnostic.ts'
import type { Named, NodeId } from '../../../src/core/machine.ts'
import { keepsOrder } from '../../../src/lang/typed.ts'
import type { Event, Header } from '../../../src/trace/format.ts'
import type { Instant } from '../../../src/trace/instants.ts'
import { type LineLocation, problemAt } from '../../../src/trace/read.ts'
import { parseSegmentName } from '../../../src/trace/segments.ts'
import { kindOf, senderOf } from '../../../src/trace/written.ts'
import { hasSend } from '../booth/traces.ts'
import { sayBroken } from '../broken-properties.ts'
import { Alignment, placeOf } from './alignment.ts'
import { Causality, type Mode } from './causality.ts'
import { Extent } from './extent.ts'
import { nodeOf, releaseOf } from './headers.ts'
import type { Replayed } from './incarnation.ts'
import { inputs } from './inputs.ts'
import type { Judgement } from './judgement.ts'
import { noEvents } from './judgement.ts'
import type { Lessons } from './lessons.ts'
import { hashOf } from './link.ts'
import type { Release } from './linked-release.ts'
import { merge, type Next } from './merge.ts'
import { maxSteps, signalsOf } from './model-runs/history.ts'
import { record } from './model-runs/recorded.ts'
import type { Violation } from './property-checker.ts'
import { PropertyCheckers } from './property-checkers.ts'
import { whyGap, whyStuck } from './rejection.ts'
import { runtimeChecker } from './runtime/check.ts'
import { deadlinesOf } from './runtime/deadlines.ts'
import { type Follower, type Located, ReplayedEvent, type Selection } from './selection.ts'
import { instantOf } from './sites/clocks.ts'
import {
  gapBefore,
  hasLostState,
  isBuffered,
  isNextStart,
  lifeOf,
  lossOf,
  newStretch,
  type Stretch,
  wallTimeOf,
} from './stretch.ts'
import { Verdicts } from './verdicts.ts'
import { secondPrimaryWarning, stateLostWarning } from './warnings.ts'

/** A pass ends with a verdict, with a new lesson, or at an event that may be out of order. */
type End = Judgement | 'again' | { readonly doubtAt: number }

/** So many unmatched receipts from recorded nodes cannot all have been in flight. */
const maxUnmatched = 20
const damaged = 'a file is missing, damaged or not a trace'

/** One pass through the merged events. Those before the window are replayed for their state, and reject nothing. */
export class Pass {
  readonly #release: Release
  readonly #lessons: Lessons
  readonly #selection: Selection
  readonly #mode: Mode
  readonly #since: number
  readonly #visit: ((event: Event, header: Header) => void) | undefined
  readonly #follower: Follower | undefined
  /** The latest stretch of each node. */
  readonly #stretches = new Map<NodeId, Stretch>()
  /** The hash of the message that each node receives next. */
  readonly #arriving = new Map<NodeId, number>()
  /** Why the next event of a node is rejected: the header before it has another state. */
  readonly #mismatches = new Map<NodeId, string>()
  readonly #inputs = inputs()
  readonly #causality: Causality
  readonly #checkers: PropertyCheckers
  readonly #extent: Extent
  readonly #verdicts: Verdicts
  readonly #alignment = new Alignment()
  #damage: Diagnostic[] = []
  #steps = 0
  /** When the message of the present event was sent. */
  #sent: Instant | undefined

  constructor(release: Release, lessons: Lessons, selection: Selection, mode: Mode) {
    this.#release = release
    this.#lessons = lessons
    this.#selection = selection
    this.#mode = mode
    this.#since = selection.since ?? -Infinity
    this.#visit = selection.visitor?.()
    this.#follower = selection.follower?.()
    this.#checkers = new PropertyCheckers(lessons.broken)
    this.#causality = new Causality({
      mode,
      mixed: release.mixed === true,
      stretches: this.#stretches,
      onArrival: (sender, sentAt, receiver) => {
        if (this.#visit) this.#sent = instantOf(sender, sentAt)
        this.#follower?.arrived?.(sender, sentAt, receiver)
      },
      isOrdered: ({ header }) =>
        header.observed === true && keepsOrder(this.#checkers.own?.checker.model.world.transport ?? 'datagram'),
    })
    this.#extent = new Extent(this.#since, this.#causality.traffic)
    this.#verdicts = new Verdicts(this.#stretches, this.#extent, this.#checkers, this.#causality)
  }

  run(chains: readonly (readonly string[])[]): End {
    const { until = Infinity, timeOf } = this.#selection
    const merged = merge(chains, {
      timeOf: event => {
        const stretch = this.#stretchOf(event)
        return timeOf ? timeOf(instantOf(stretch, event.time)) : event.time + stretch.offset
      },
      waitOf: event => this.#waitOf(event),
      isPastWindow: event => this.#wallTimeOf(event) > until,
    })
    const aligned = new Set<NodeId>()
    for (const next of merged) {
      const end = this.#take(next)
      if (end) return end
      if (this.#mode !== 'aligning' || next.kind !== 'event') continue
      if (next.event.time > this.#lessons.alignedUntil && aligned.add(next.event.node).size === this.#stretches.size)
        break
    }
    return this.#verdict()
  }

  /** The offsets of the clocks, as far as the pass has come. */
  offsets(): Lessons['offsets'] {
    return this.#alignment.offsets(this.#stretches.values())
  }

  #take(next: Next): End | undefined {
    switch (next.kind) {
      case 'problem':
        this.#damage.push(next.diagnostic)
        return parseSegmentName(next.diagnostic.file) ? undefined : this.#verdicts.undetermined([damaged], this.#damage)
      case 'header':
        return this.#open(next)
      case 'over':
        return this.#over(this.#stretchOf(next), next.isPastWindow)
      case 'stuck': {
        const { event } = next
        const wasSent = this.#causality.wasSent(senderOf(event), event.node, this.#arriving.get(event.node) as number)
        return this.#doubt(next) ?? this.#verdicts.rejected(next, whyStuck(event, wasSent))
      }
      case 'event':
        return this.#step(next)
    }
  }

  #stretchOf({ node }: { readonly node: NodeId }): Stretch {
    return this.#stretches.get(node) as Stretch
  }

  #wallTimeOf(event: Event): number {
    return event.time + this.#stretchOf(event).clockStep
  }

  // ---------------------------------------------------------------- stretches

  #open({ header, at, time }: Extract<Next, { kind: 'header' }>): End | undefined {
    const { node, incarnation, resumes, clockStep = 0 } = header
    const last = this.#stretches.get(node)
    if (time !== undefined && time + clockStep <= this.#since)
      this.#damage = this.#damage.filter(one => path.dirname(one.file) !== path.dirname(at.file))
    const isSameLife = resumes !== undefined && last?.header.incarnation === incarnation
    if (isSameLife && last.phase === 'running' && last.life?.nextIndex() === resumes.index) {
      const why = last.life.differsFrom(header)
      last.clockStep = clockStep
      if (why === undefined) return undefined
      this.#mismatches.set(node, why)
    }
    const found = releaseOf(header, this.#release)
    if (!found) this.#selection.onUnknown?.(header)
    const release = found ?? this.#release
    const result = nodeOf(header, release)
    if ('reasons' in result)
      return this.#verdicts.undetermined(
        result.reasons.map(reason => `node ${node}: ${reason}`),
        result.path ? [problemAt(at, 'TR003', result.path, result.reasons.join('; '))] : [],
      )
    const previous = last?.life ? last : last?.previous
    const stretch = newStretch(
      { header, ...result },
      { at, release, previous, time, offset: this.#lessons.offsets.get(placeOf(at)) },
    )
    if (previous && hasLostState(stretch) && time !== undefined && time <= previous.time) {
      const message = `incarnation ${incarnation} of node ${node} appears twice`
      return this.#verdicts.undetermined([message], [problemAt(at, 'TR003', ['incarnation'], message)])
    }
    const end = last && this.#close(last, isSameLife ? 'trace' : 'process')
    if (previous) previous.previous = undefined
    this.#stretches.set(node, stretch)
    return end ?? (this.#mode === 'aligning' ? undefined : this.#prepareChecker(stretch))
  }

  #prepareChecker(stretch: Stretch): End | undefined {
    const stacks = this.#lessons.stacks.get(stretch.release) ?? []
    this.#lessons.stacks.set(stretch.release, stacks)
    const { stack } = stretch.node
    if (!stacks.some(one => one.name === stack.name) && stacks.push(stack) > 1) return 'again'
    this.#checkers.prepare(stretch, stacks)
    return undefined
  }

  #over(stretch: Stretch, isPastWindow: boolean): End | undefined {
    const last = stretch.life ? stretch : stretch.previous
    if (last && !last.life?.stopped() && !(isPastWindow && last === stretch))
      this.#extent.gap({ node: last.header.node, from: wallTimeOf(last), why: 'its trace ends without a stop' })
    return this.#close(stretch, isPastWindow ? 'window' : isBuffered(stretch) ? 'trace' : 'process')
  }

  #close(stretch: Stretch, ending: 'process' | 'trace' | 'window'): End | undefined {
    const { phase, life, header } = stretch
    stretch.phase = 'ended'
    if (phase !== 'running' || !life) return undefined
    this.#causality.ends(stretch)
    this.#extent.ends(stretch)
    this.#alignment.ends(stretch, this.#stretches.values())
    // The node keeps its state for the rest of the window.
    if (ending === 'window') return undefined
    const failed = this.#checkers.of(stretch)?.down(header.node, !life.stopped())
    if (wallTimeOf(stretch) < this.#since) return undefined
    if (ending === 'process' && !life.stopped()) this.#extent.crashes++
    if (failed?.broken) return this.#without(failed, `the end of node ${header.node}`)
    return failed && this.#verdicts.undetermined([`${failed.property}: ${failed.why}`], [])
  }

  /** Called once the first event of a stretch has been replayed. */
  #begin(stretch: Stretch, { lostTail, unsaved }: Replayed): End | undefined {
    const { header, at } = stretch
    const isInWindow = wallTimeOf(stretch) >= this.#since
    stretch.hasLostPast ||= lostTail === true
    stretch.phase = 'running'
    stretch.rules = runtimeChecker(stretch, stretch.time, this.#extent.tally, this.#extent.omissions, now =>
      deadlinesOf(stretch, now, this.#extent.deadlines),
    )
    const gap = gapBefore(stretch)
    if (gap) this.#extent.gap(gap)
    if (gap) this.#checkers.reportUnseenNodes(stretch, this.#stretches)
    if (isInWindow && !header.resumes) this.#extent.lives++
    this.#extent.begins(stretch)
    this.#causality.begins(stretch)
    this.#checkers.begins(stretch, gap !== undefined)
    if (unsaved || stretch.hasLostPast || !isNextStart(stretch)) this.#checkers.of(stretch)?.saveLost?.(header.node)
    const loss = lossOf(stretch)
    if (loss === undefined) return undefined
    const message = `node ${header.node} restarts with lost or stale persistent state at ${placeOf(at)}`
    // The model of a user's own machines has no such fault.
    if (this.#checkers.own)
      return this.#verdicts.undetermined([message], [problemAt(at, 'TR003', ['incarnation'], message)])
    if (isInWindow) {
      this.#extent.notes.add(message)
      this.#extent.warn({ ...stateLostWarning(loss, header.node, wallTimeOf(stretch)), note: message })
    }
    const failed = this.#checkers.of(stretch)?.stateLost?.(header.node)
    return failed && this.#verdicts.undetermined([`${failed.property}: ${failed.why}`], [])
  }

  // ---------------------------------------------------------------- events

  /** An undecodable message does not wait, since the replay rejects it. */
  #waitOf(event: Event): () => number {
    const stretch = this.#stretchOf(event)
    if (kindOf(event) !== 'message' || stretch.phase === 'ended') return noWait
    const [from, isExcused] = [senderOf(event), this.#wallTimeOf(event) < this.#since]
    let hash: number | undefined
    return () => {
      if (hash === undefined) {
        const outside = this.#inputs.see(stretch.node.stack, event)
        if ('why' in outside || !hasSend(stretch.node, outside.input)) return 0
        hash = hashOf(outside.input.message)
        this.#arriving.set(event.node, hash)
      }
      return this.#causality.waitOf(from, stretch, hash, event.time, isExcused)
    }
  }

  #step(next: Located): End | undefined {
    const { event } = next
    const stretch = this.#stretchOf(event)
    if (stretch.phase === 'ended') return undefined
    const isInWindow = this.#wallTimeOf(event) >= this.#since
    const mismatch = this.#mismatches.get(event.node)
    if (mismatch && this.#mismatches.delete(event.node) && isInWindow)
      return this.#verdicts.rejected(next, { why: mismatch, path: [] })
    const replayed = lifeOf(stretch, this.#inputs).replay(event)
    if (!replayed.ok) return isInWindow ? this.#verdicts.rejected(next, replayed) : this.#abandon(stretch, next.at)
    const isFirst = isInWindow && this.#extent.reach(event.node, this.#wallTimeOf(event))
    stretch.time = event.time
    const end = stretch.phase === 'pending' ? this.#begin(stretch, replayed) : undefined
    if (end) return end
    const { outside, step } = replayed
    if (isInWindow && !step) this.#extent.halts(event)
    this.#sent = undefined
    if (outside && hasSend(stretch.node, outside.input)) this.#receive(stretch, outside.input, isInWindow)
    if (step) this.#causality.send(stretch, step, isInWindow)
    if (this.#mode === 'aligning') return undefined
    if (isInWindow && outside?.input.kind === 'message' && this.#causality.hasGap)
      return this.#doubt(next) ?? this.#verdicts.rejected(next, whyGap(event))
    if (isInWindow) this.#visit?.(new ReplayedEvent(event, stretch, replayed, this.#sent), stretch.header)
    const doubt = this.#causality.unmatched > maxUnmatched ? this.#doubt(next) : undefined
    return doubt ?? this.#check(next, replayed, isInWindow ? (isFirst ? 'first' : 'inside') : 'before')
  }

  /** A step before the window is not the spec's, so the node's state is unknown until its next header. */
  #abandon(stretch: Stretch, at: LineLocation): End | undefined {
    this.#extent.notes.add(
      `node ${stretch.header.node} from ${placeOf(at)}, which is rejected, until its next start or snapshot`,
    )
    return this.#close(stretch, 'trace')
  }

  #receive(
    receiver: Stretch,
    { from, message }: { readonly from: NodeId; readonly message: Named },
    isInWindow: boolean,
  ): void {
    const sender = this.#stretches.get(from)
    const hash = this.#arriving.get(receiver.header.node) as number
    const isVerified = this.#causality.receive(from, receiver, message, hash)
    // A message that equals a recorded one may still have been sent after the end of a trace.
    if (isVerified && sender?.phase === 'running' && sender.release === receiver.release) return
    if (!isVerified) this.#unverified(from, receiver, isInWindow)
    this.#checkers.of(receiver)?.trusted?.(receiver.time + receiver.offset)
    this.#checkers.reportUnseenNodes(receiver, this.#stretches)
  }

  #unverified(from: NodeId, receiver: Stretch, isInWindow: boolean): void {
    const sender = this.#stretches.get(from)
    if (isInWindow) this.#extent.unverified++
    if (isInWindow && !sender?.life && !sender?.previous) this.#extent.untraced(from)
    if (sender?.phase !== 'running')
      this.#checkers.reportUnrecorded(receiver.release, from, sender ? 'certainly' : 'possibly')
    if (!sender) return
    this.#checkers.cutHistory(from)
    if (sender.phase === 'pending') sender.hasLostPast = true
  }

  #check(next: Located, replayed: Replayed, place: 'before' | 'first' | 'inside'): End | undefined {
    const { event } = next
    const stretch = this.#stretchOf(event)
    const life = lifeOf(stretch, this.#inputs)
    const { outside, step, before, early = 0 } = replayed
    const signals = step ? signalsOf(step) : []
    const fault = stretch.rules?.check(
      event,
      outside && step && before && { index: event.index, outside, before, step, signals, early },
    )
    this.#follower?.took(next, stretch, signals)
    const { own } = this.#checkers
    if (own) {
      if (this.#steps++ === maxSteps)
        return this.#verdicts.undetermined([`the run has more than ${maxSteps} events`], [])
      record(own.history, life, event, next.at, replayed)
    }
    const checker = this.#checkers.of(stretch)
    const failed =
      checker?.after(event.node, life.state(), signals, event.time + stretch.offset) ??
      (place === 'first' ? checker?.recheck?.() : undefined)
    if (failed?.broken) return this.#without(failed, placeOf(next.at))
    if (place === 'before') return undefined
    for (const found of checker?.secondPrimaries?.(event.node, signals) ?? [])
      this.#extent.warn(
        secondPrimaryWarning(found, { node: event.node, time: this.#wallTimeOf(event), index: event.index }),
      )
    if (fault) return this.#verdicts.rejected(next, { ...fault, path: [] })
    if (failed) return this.#doubt(next) ?? this.#verdicts.violated(next, failed)
    this.#extent.events++
    return undefined
  }

  // ---------------------------------------------------------------- verdicts

  #doubt({ event }: Located): End | undefined {
    this.#causality.unmatched = 0
    const isOpen = this.#causality.isInDoubt && event.time > this.#lessons.alignedUntil
    return isOpen ? { doubtAt: event.time } : undefined
  }

  #without({ property, why }: Violation, at: string): End {
    this.#lessons.broken.push({ property, why, at })
    return 'again'
  }

  #verdict(): Judgement {
    const { since, until } = this.#selection
    const own = this.#checkers.own?.verdict(this.#verdicts.coverage(), this.#since)
    if (this.#damage.length > 0 && own?.judgement !== 'rejected')
      return this.#verdicts.undetermined([damaged], this.#damage)
    if (this.#extent.events === 0 && (since !== undefined || until !== undefined || this.#stretches.size === 0))
      return this.#verdicts.undetermined([noEvents], [])
    const found = own?.judgement === 'rejected' ? own : (this.#verdicts.doubts() ?? own)
    if (found) return found
    const broken = this.#checkers.broken()
    if (broken.length === 0) return { judgement: 'accepted', ...this.#verdicts.coverage() }
    return { ...this.#verdicts.undetermined(broken.map(sayBroken), []), ...this.#verdicts.coverage([]) }
  }
}

const noWait = (): number => 0
