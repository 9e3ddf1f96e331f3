// Written by `npm run gen` from spec/cluster/fence-scheduler.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  concat,
  drop,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  keepKeys,
  keysOf,
  merge,
  only,
  pairs,
  put,
  size,
  sortBy,
  subset,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { quickStep } from '../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../src/core/reduce.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { consentLasts } from '../cluster/fence-devices.ts'
import { alsoAnswers } from '../cluster/fence-events.ts'
import { type Call, CallShape } from '../cluster/fence-levels.ts'
import {
  type FencedBy,
  FencedByShape,
  type FencingOver,
  FencingOverShape,
  type FencingWanted,
  FencingWantedShape,
  type FencingWithdrawn,
  FencingWithdrawnShape,
  type NotSwitchingOff,
  NotSwitchingOffShape,
  type QuerySwitchingOff,
  QuerySwitchingOffShape,
  type Reappeared,
  ReappearedShape,
  type Rejoined,
  RejoinedShape,
  type Request,
  RequestShape,
  type SwitchOn,
  type SwitchOnDecided,
  SwitchOnDecidedShape,
  type SwitchOnFinished,
  SwitchOnFinishedShape,
  SwitchOnShape,
  type SwitchOnWanted,
  SwitchOnWantedShape,
  type SwitchingOn,
  SwitchingOnShape,
} from '../cluster/fencer.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type ControllerMessage,
  type FencingNeeded,
  FencingNeededShape,
  type FencingOrdered,
  FencingOrderedShape,
  type MemberStatus,
  type ProtocolAgreed,
  ProtocolAgreedShape,
  type Serving,
  ServingShape,
} from '../cluster/messages.ts'
import { protocolVersion, unfencingProtocol } from '../cluster/versions.ts'
import { $hashes } from '../hashes.ts'
import { type Regular, RegularShape, type Ring, RingShape } from '../totem/types.ts'

/**
 * Decides which member fences a target. The members try in turn, because a device may be reachable from some nodes only.
 *
 * Every member receives the same requests (`FencingNeeded`, `FencingOrdered`) and builds the same list of fencers. The first of them
 * passes the request to its `Fencer`, and multicasts the result (`Fenced` or `Unfenced`). All members see a failure at the same point
 * of the total order, and the next one takes over. When all have failed, the round restarts after a pause.
 *
 * `ClusterOneFencer` (cluster/models/combined-faults) checks that resources recover although a member cannot reach the device
 * (`recovers`), and `ClusterSplitLevel` checks the same for a level of two devices.
 */

const file = 'spec/cluster/fence-scheduler.mu'
const { delay, div, int, itemAt, valueAt } = partialOps(file)

/**
 * Every member has tried and failed. `retry` is the pause before the next round, or 0 if only an operator requested the fencing.
 */
export type FencingFailed = Rec & {
  readonly kind: 'FencingFailed'
  readonly node: NodeId
  readonly action: string
  readonly fencers: List<NodeId>
  readonly retry: number
}

/** An operator's request to unfence the node is dropped, because the node has to be fenced. */
export type UnfencingOverruled = Rec & { readonly kind: 'UnfencingOverruled'; readonly node: NodeId }

/** To the runtime: the next call of `on` for this node has to start within `consentLasts` from now. */
export type ConsentAsked = Rec & { readonly kind: 'ConsentAsked'; readonly node: NodeId }

/** For monitors: this node takes a call from an earlier ring to have ended. */
export type SwitchOnTimedOut = Rec & { readonly kind: 'SwitchOnTimedOut'; readonly call: SwitchOn }

/**
 * A call of `on` that waits for the consent of the `awaited` members, or for a ring if there are none (see `fencer/consent`).
 */
export type Proposal = Rec & {
  readonly call: SwitchOn
  readonly deserted: boolean
  readonly awaited: SortedSet<NodeId>
}

/**
 * The progress of one fencing. `fencers` lists the members still to try, and the first has its turn. `succeeded` holds the device
 * calls that have succeeded in this round. `failed`: a whole round has failed. `tried`: the members that have passed an unfencing on.
 */
export type Rotation = Rec & {
  readonly request: Request
  readonly fencers: List<NodeId>
  readonly succeeded: SortedSet<Call>
  readonly failed: boolean
  readonly tried: SortedSet<NodeId> | null
}

export const FencingFailedShape: RecordShape = {
  kind: 'record',
  name: 'FencingFailed',
  tag: true,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'action', shape: { kind: 'text' } },
    { name: 'fencers', shape: { kind: 'list', of: { kind: 'node' } } },
    { name: 'retry', shape: { kind: 'duration' } },
  ],
}

export const UnfencingOverruledShape: RecordShape = {
  kind: 'record',
  name: 'UnfencingOverruled',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const ConsentAskedShape: RecordShape = {
  kind: 'record',
  name: 'ConsentAsked',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const SwitchOnTimedOutShape: RecordShape = {
  kind: 'record',
  name: 'SwitchOnTimedOut',
  tag: true,
  fields: [{ name: 'call', shape: SwitchOnShape }],
}

export const ProposalShape: RecordShape = {
  kind: 'record',
  name: 'Proposal',
  tag: false,
  fields: [
    { name: 'call', shape: SwitchOnShape },
    { name: 'deserted', shape: { kind: 'bool' } },
    { name: 'awaited', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

export const RotationShape: RecordShape = {
  kind: 'record',
  name: 'Rotation',
  tag: false,
  fields: [
    { name: 'request', shape: RequestShape },
    { name: 'fencers', shape: { kind: 'list', of: { kind: 'node' } } },
    { name: 'succeeded', shape: { kind: 'set', of: CallShape } },
    { name: 'failed', shape: { kind: 'bool' } },
    { name: 'tried', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } } },
  ],
}

const retry$ = maker<Retry>('kind', 'node')
const callTimeout$ = maker<CallTimeout>('kind', 'call')
const freshConsent$ = maker<FreshConsent>('kind', 'node')
const SwitchOnTimedOut$ = maker<SwitchOnTimedOut>('kind', 'call')
const SwitchOnsInFlight$ = maker<ControllerMessage>('kind', 'ring', 'calls')
const Announce$ = maker<Announce>('kind', 'word')
const Proposal$ = maker<Proposal>('call', 'deserted', 'awaited')
const SwitchOnConsent$ = maker<ControllerMessage>('kind', 'ring', 'call')
const UnfencingOverruled$ = maker<UnfencingOverruled>('kind', 'node')
const Fenced$ = maker<ControllerMessage>('kind', 'node', 'done', 'succeeded')
const UnfencingPassed$ = maker<ControllerMessage>('kind', 'ring', 'node', 'succeeded')
const Unfenced$ = maker<ControllerMessage>('kind', 'node', 'done')
const FencedBy$ = maker<FencedBy>('kind', 'fencer', 'node', 'succeeded')
const SwitchingOn$ = maker<SwitchingOn>('kind', 'nodes')
const ConsentAsked$ = maker<ConsentAsked>('kind', 'node')
const SwitchOnProposed$ = maker<ControllerMessage>('kind', 'ring', 'call')
const SwitchOnDecided$ = maker<SwitchOnDecided>('kind', 'node', 'allowed')
const SwitchOnEnded$ = maker<ControllerMessage>('kind', 'node')
const QuerySwitchingOff$ = maker<QuerySwitchingOff>('kind', 'proposal')
const FencingWithdrawn$ = maker<FencingWithdrawn>('kind', 'node')
const Rotation$ = maker<Rotation>('request', 'fencers', 'succeeded', 'failed', 'tried')
const FencingWanted$ = maker<FencingWanted>('kind', 'node', 'request')
const Rejoined$ = maker<Rejoined>('kind', 'node', 'restarted')
const FencingFailed$ = maker<FencingFailed>('kind', 'node', 'action', 'fencers', 'retry')

export interface FenceSchedulerConfig {
  /** The pause between two rounds. */
  readonly pause: number
  /** Whether a call is proposed again if its consent was slow. Consent waits for the members' disks. */
  readonly renewsConsent: boolean
}

export interface FenceSchedulerState {
  /** `currentCalls` and `inheritedCalls`, for the next daemon. */
  readonly storedCalls: SortedSet<SwitchOn>
  /** The current ring. */
  readonly formed: Ring | null
  /** Its members. */
  readonly joined: SortedSet<NodeId>
  /** The `since` in each node's last status report, to detect a restart of its daemon. */
  readonly incarnations: SortedMap<NodeId, number>
  /** The fencing that the transition waits for, by target. */
  readonly needed: SortedMap<NodeId, Request>
  /**
   * The fencing that operators have requested, by target. It takes precedence over `needed`, and gets only one round.
   */
  readonly ordered: SortedMap<NodeId, Request>
  /** The fencing in progress, by target. */
  readonly rotations: SortedMap<NodeId, Rotation>
  /** For each target, a member that was already rebooting it when this ring formed. */
  readonly rebooters: SortedMap<NodeId, NodeId>
  /** The targets that this node has fenced on this ring, until that result is delivered. */
  readonly undelivered: SortedSet<NodeId>
  /** The version of the controllers' protocol that the ring uses. */
  readonly fencingProtocol: number
  /** Whether this ring has quorum, once all members have reported. */
  readonly ringQuorate: boolean | null
  /** This node's open proposals, by target. */
  readonly proposals: SortedMap<NodeId, Proposal>
  /** For each target for which this daemon has ever proposed a call, whether that attempt continues. */
  readonly proposed: SortedMap<NodeId, boolean>
  /** The calls that were proposed on this ring, until their fencer has finished. All members have the same. */
  readonly currentCalls: SortedSet<SwitchOn>
  /** The calls from earlier rings that may still be in flight. */
  readonly inheritedCalls: SortedSet<SwitchOn>
  /** Those of them that an earlier daemon of this node made. Nothing reports their end. */
  readonly orphanedCalls: SortedSet<SwitchOn>
  /** The members that have joined while calls were inherited, until all have reported. */
  readonly newcomers: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type FenceSchedulerGiven = Given<FenceSchedulerConfig>
type FenceSchedulerReading = Reading<FenceSchedulerConfig, FenceSchedulerState>
type FenceSchedulerWork = Work<FenceSchedulerConfig, FenceSchedulerState>

type Retry = Rec & { readonly kind: 'retry'; readonly node: NodeId }
const retry = (node: NodeId): Retry => retry$({ kind: 'retry', node })

type CallTimeout = Rec & { readonly kind: 'callTimeout'; readonly call: SwitchOn }
const callTimeout = (call: SwitchOn): CallTimeout => callTimeout$({ kind: 'callTimeout', call })

/** Runs while a consent would leave enough time to start the call. */
type FreshConsent = Rec & { readonly kind: 'freshConsent'; readonly node: NodeId }
const freshConsent = (node: NodeId): FreshConsent => freshConsent$({ kind: 'freshConsent', node })

/** The state before `start`. */
function fresh(): FenceSchedulerState {
  return {
    storedCalls: emptySet<SwitchOn>(),
    formed: null,
    joined: emptySet<NodeId>(),
    incarnations: emptyMap<NodeId, number>(),
    needed: emptyMap<NodeId, Request>(),
    ordered: emptyMap<NodeId, Request>(),
    rotations: emptyMap<NodeId, Rotation>(),
    rebooters: emptyMap<NodeId, NodeId>(),
    undelivered: emptySet<NodeId>(),
    fencingProtocol: protocolVersion,
    ringQuorate: null,
    proposals: emptyMap<NodeId, Proposal>(),
    proposed: emptyMap<NodeId, boolean>(),
    currentCalls: emptySet<SwitchOn>(),
    inheritedCalls: emptySet<SwitchOn>(),
    orphanedCalls: emptySet<SwitchOn>(),
    newcomers: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: FenceSchedulerState): Open<FenceSchedulerState> {
  return {
    storedCalls: state.storedCalls,
    formed: state.formed,
    joined: state.joined,
    incarnations: state.incarnations,
    needed: state.needed,
    ordered: state.ordered,
    rotations: state.rotations,
    rebooters: state.rebooters,
    undelivered: state.undelivered,
    fencingProtocol: state.fencingProtocol,
    ringQuorate: state.ringQuorate,
    proposals: state.proposals,
    proposed: state.proposed,
    currentCalls: state.currentCalls,
    inheritedCalls: state.inheritedCalls,
    orphanedCalls: state.orphanedCalls,
    newcomers: state.newcomers,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<FenceSchedulerWork> {
  return match<string, Reaction<FenceSchedulerWork>>(name)
    .with('freshConsent', () => ignoring('only its being armed matters'))
    .with('start', () => x => onStart(x))
    .with('callTimeout', () => (x, { body }) => onCallTimeout(x, body as CallTimeout))
    .with('ProtocolAgreed', () => (x, { body }) => onProtocolAgreed(x, body as ProtocolAgreed))
    .with('Serving', () => (x, { body }) => onServing(x, body as Serving))
    .with('SwitchOnWanted', () => (x, { body }) => onSwitchOnWanted(x, body as SwitchOnWanted))
    .with('NotSwitchingOff', () => (x, { body }) => onNotSwitchingOff(x, body as NotSwitchingOff))
    .with('SwitchOnFinished', () => (x, { body }) => onSwitchOnFinished(x, body as SwitchOnFinished))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('FencingNeeded', () => (x, { body }) => onFencingNeeded(x, body as FencingNeeded))
    .with('FencingOrdered', () => (x, { body }) => onFencingOrdered(x, body as FencingOrdered))
    .with('Reappeared', () => (x, { body }) => onReappeared(x, body as Reappeared))
    .with('retry', () => (x, { body }) => onRetry(x, body as Retry))
    .with('FencingOver', () => (x, { body }) => onFencingOver(x, body as FencingOver))
    .with('Announced', () => (x, { body }) => onAnnounced(x, body as Announced))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/fencer/consent.mu */
function onStart(x: FenceSchedulerWork): void {
  const { state } = x
  if (!x.asked(49, size(state.storedCalls) !== 0)) return x.refuse(49) // no call was in flight
  inherit(x, state.storedCalls)
  publishCalls(x)
}

/** spec/cluster/fencer/consent.mu */
function onCallTimeout(x: FenceSchedulerWork, { call }: CallTimeout): void {
  const { state } = x
  state.inheritedCalls = x.wrote(50, without(state.inheritedCalls, setOf<SwitchOn>([call])))
  x.emit(SwitchOnTimedOut$({ kind: 'SwitchOnTimedOut', call }))
  publishCalls(x)
  if (!x.asked(51, has(state.orphanedCalls, call))) return x.refuse(51) // no report has waited for this call
  state.orphanedCalls = x.wrote(52, without(state.orphanedCalls, setOf<SwitchOn>([call])))
  reportEnd(x, call.node)
}

/**
 * This precedes the node's status report, and thus any fencing on the new ring.
 * (spec/cluster/fencer/consent.mu)
 */
function onProtocolAgreed(x: FenceSchedulerWork, { protocol }: ProtocolAgreed): void {
  const { state } = x
  state.fencingProtocol = x.wrote(53, protocol)
  if (!x.asked(54, state.formed !== null)) return x.refuse(54) // there is nothing to pass on
  const ring = state.formed
  if (ring !== null) {
    // there is nothing to pass on
    if (!x.asked(55, coordinates(x) && size(state.inheritedCalls) !== 0)) return x.refuse(55)
    x.emit(Announce$({
      kind: 'Announce',
      word: SwitchOnsInFlight$({ kind: 'SwitchOnsInFlight', ring, calls: state.inheritedCalls }),
    }))
  } else {}
}

/** spec/cluster/fencer/consent.mu */
function onServing(x: FenceSchedulerWork, { quorate }: Serving): void {
  const { state } = x
  state.ringQuorate = x.wrote(56, quorate)
  state.newcomers = x.wrote(57, emptySet<NodeId>())
  for (const [node, proposal] of pairs(state.proposals)) {
    if (x.asked(58, size(proposal.awaited) === 0)) {
      propose(x, node)
    }
  }
}

/** spec/cluster/fencer/consent.mu */
function onSwitchOnWanted(x: FenceSchedulerWork, { proposal, deserted }: SwitchOnWanted): void {
  const { state } = x
  const key = proposal.node
  state.proposals = x.wrote(
    59,
    put(state.proposals, key, Proposal$({ call: proposal, deserted, awaited: emptySet<NodeId>() })),
  )
  propose(x, proposal.node)
}

/** spec/cluster/fencer/consent.mu */
function onNotSwitchingOff(x: FenceSchedulerWork, { proposal }: NotSwitchingOff): void {
  const { state } = x
  const ring = state.formed
  if (ring !== null) {
    x.emit(Announce$({ kind: 'Announce', word: SwitchOnConsent$({ kind: 'SwitchOnConsent', ring, call: proposal }) }))
  } else {}
}

/** spec/cluster/fencer/consent.mu */
function onSwitchOnFinished(x: FenceSchedulerWork, { node }: SwitchOnFinished): void {
  const { state } = x
  if (!x.asked(60, has(state.proposed, node))) return x.refuse(60) // no member knows of a call
  state.proposed = x.wrote(61, put(state.proposed, node, false))
  reportEnd(x, node)
}

function onRegular(x: FenceSchedulerWork, { ring, members }: Regular): void {
  const { state } = x
  suspendConsent(x, members)
  state.formed = x.wrote(62, ring)
  for (const node of keysOf(state.rotations).items) {
    x.cancel(retry(node))
  }
  state.needed = x.wrote(63, emptyMap<NodeId, Request>())
  state.ordered = x.wrote(64, emptyMap<NodeId, Request>())
  state.rotations = x.wrote(65, emptyMap<NodeId, Rotation>())
  state.rebooters = x.wrote(66, emptyMap<NodeId, NodeId>())
  state.undelivered = x.wrote(67, emptySet<NodeId>())
  state.joined = x.wrote(68, members)
}

function onFencingNeeded(x: FenceSchedulerWork, { requests }: FencingNeeded): void {
  const { state } = x
  state.needed = x.wrote(69, requests)
  reconcile(x)
}

/** A request joins an open one whose result also answers it. */
function onFencingOrdered(x: FenceSchedulerWork, { node, request }: FencingOrdered): void {
  const { state } = x
  const open = get(state.ordered, node)
  matched: {
    if (open !== null) {
      if (x.asked(70, coordinates(x) && open.action !== 'on')) {
        if (x.asked(71, request.action === 'on')) {
          x.emit(UnfencingOverruled$({ kind: 'UnfencingOverruled', node }))
        }
        // the open request stands
        if (!x.asked(72, request.action !== 'on' && !alsoAnswers(open.action, request.action))) return x.refuse(72)
        break matched
      }
    }
    {
      break matched
    }
  }
  state.ordered = x.wrote(73, put(state.ordered, node, request))
  reconcile(x)
}

/**
 * A satellite's return ends an operator's request, as a new ring does for a member. Otherwise a satellite that boots faster than its
 * device answers would be rebooted for ever.
 */
function onReappeared(x: FenceSchedulerWork, { node }: Reappeared): void {
  const { state } = x
  if (x.asked(74, has(keysOf(state.ordered), node))) {
    endOrder(x, node)
  }
}

function onRetry(x: FenceSchedulerWork, { node }: Retry): void {
  takeTurn(x, node, 0)
}

function onFencingOver(x: FenceSchedulerWork, { node, action, done: done2, succeeded }: FencingOver): void {
  const { self, state } = x
  if (x.asked(75, done2 && action !== 'on')) {
    state.undelivered = x.wrote(76, union(state.undelivered, setOf<NodeId>([node])))
  }
  if (x.asked(77, action !== 'on')) {
    x.emit(Announce$({ kind: 'Announce', word: Fenced$({ kind: 'Fenced', node, done: done2, succeeded }) }))
  } else {
    const ring = state.formed
    matched: {
      if (ring !== null) {
        if (x.asked(
          78,
          !done2 && coordinates(x) && has(state.rotations, node) && size(remaining(x, node, self, succeeded)) !== 0,
        )) {
          x.emit(Announce$({
            kind: 'Announce',
            word: UnfencingPassed$({ kind: 'UnfencingPassed', ring, node, succeeded }),
          }))
          break matched
        }
      }
      {
        x.emit(Announce$({ kind: 'Announce', word: Unfenced$({ kind: 'Unfenced', node, done: done2 }) }))
        break matched
      }
    }
  }
}

function onAnnounced(x: FenceSchedulerWork, { word: msg, from: from2 }: Announced): void {
  const { self, state } = x
  matched: {
    if (msg.kind === 'Fenced') {
      const { node, done: done2 } = msg
      if (x.asked(79, done2 && from2 === self)) {
        state.undelivered = x.wrote(80, without(state.undelivered, setOf<NodeId>([node])))
        break matched
      }
    }
    {
      break matched
    }
  }
  matched2: {
    if (msg.kind === 'Fenced') {
      const { node: node2, done: done3, succeeded } = msg
      if (x.asked(81, done3)) {
        x.emit(FencedBy$({ kind: 'FencedBy', fencer: from2, node: node2, succeeded }))
        break matched2
      }
    }
    {
      break matched2
    }
  }
  matched3: {
    if (msg.kind === 'Fenced') {
      const { node: node3, done: done4 } = msg
      if (x.asked(82, !done4 && isUnfencing(x, node3))) {
        x.ignore('the request was withdrawn')
        break matched3
      }
    }
    if (msg.kind === 'Fenced') {
      const { node: node4, done: done5, succeeded: succeeded2 } = msg
      if (x.asked(83, !done5)) {
        passOn(x, node4, from2, isUndone(x, node4) ? emptySet<Call>() : succeeded2)
        break matched3
      }
    }
    if (msg.kind === 'Fenced') {
      const { node: node5 } = msg
      if (x.asked(84, has(keysOf(state.ordered), node5))) {
        state.needed = x.wrote(85, dropKeys(state.needed, setOf<NodeId>([node5])))
        endOrder(x, node5)
        break matched3
      }
    }
    if (msg.kind === 'Unfenced') {
      const { node: node6, done: done6 } = msg
      if (x.asked(86, !done6)) {
        passOn(x, node6, from2, emptySet<Call>())
        break matched3
      }
    }
    if (msg.kind === 'Unfenced') {
      const { node: node7 } = msg
      if (x.asked(87, has(state.ordered, node7) && isUnfencing(x, node7))) {
        state.needed = x.wrote(88, dropKeys(state.needed, setOf<NodeId>([node7])))
        endOrder(x, node7)
        break matched3
      }
    }
    if (msg.kind === 'UnfencingPassed') {
      const { ring, node: node8, succeeded: succeeded3 } = msg
      if (x.asked(89, same(ring, state.formed) && isUnfencing(x, node8))) {
        state.rotations = x.wrote(
          90,
          put(
            state.rotations,
            node8,
            alter(valueAt(state.rotations, node8, '193:9'), {
              tried: union(
                valueAt(state.rotations, node8, '193:40').tried ?? emptySet<NodeId>(),
                setOf<NodeId>([from2]),
              ),
            }),
          ),
        )
        passOn(x, node8, from2, succeeded3)
        break matched3
      }
    }
    if (msg.kind === 'StatusReport') {
      const { ring: ring2, report } = msg
      if (x.asked(91, same(ring2, state.formed))) {
        noteReport(x, from2, report)
        break matched3
      }
    }
    if (msg.kind === 'Brings') {
      const { ring: ring3, report: report2 } = msg
      if (x.asked(92, same(ring3, state.formed))) {
        noteReport(x, from2, report2)
        break matched3
      }
    }
    {
      receiveConsent(x, msg, from2)
      break matched3
    }
  }
}

/** spec/cluster/fencer/consent.mu */
function suspendConsent(x: FenceSchedulerWork, members: SortedSet<NodeId>): void {
  const { state } = x
  state.ringQuorate = x.wrote(0, null)
  inherit(x, state.currentCalls)
  state.currentCalls = x.wrote(1, emptySet<SwitchOn>())
  if (x.asked(2, size(state.inheritedCalls) !== 0)) {
    state.newcomers = x.wrote(3, union(state.newcomers, without(members, state.joined)))
  }
  for (const node of keysOf(state.proposals).items) {
    state.proposals = x.wrote(
      4,
      put(
        state.proposals,
        node,
        alter(valueAt(state.proposals, node, 'spec/cluster/fencer/consent.mu:55:7'), { awaited: emptySet<NodeId>() }),
      ),
    )
    if (x.asked(5, !subset(without(state.joined, setOf<NodeId>([node])), members))) {
      state.proposals = x.wrote(
        6,
        put(
          state.proposals,
          node,
          alter(valueAt(state.proposals, node, 'spec/cluster/fencer/consent.mu:56:49'), { deserted: true }),
        ),
      )
    }
  }
}

/** The margin allows for the drift of the clocks. (spec/cluster/fencer/consent.mu) */
function inherit(x: FenceSchedulerWork, calls: SortedSet<SwitchOn>): void {
  const { self, state } = x
  state.inheritedCalls = x.wrote(7, union(state.inheritedCalls, calls))
  state.orphanedCalls = x.wrote(
    8,
    union(state.orphanedCalls, only(calls, c => c.fencer === self && !has(state.proposed, c.node))),
  )
  for (const call of calls.items) {
    x.arm(
      callTimeout(call),
      delay(
        div(
          int(
            int(
              consentLasts + int(call.timeout * 1, 'spec/cluster/fencer/consent.mu:63:67'),
              'spec/cluster/fencer/consent.mu:63:52',
            ) *
              11,
            'spec/cluster/fencer/consent.mu:63:51',
          ),
          10,
          'spec/cluster/fencer/consent.mu:63:51',
        ),
        'spec/cluster/fencer/consent.mu:63:25',
      ),
    )
  }
}

/** spec/cluster/fencer/consent.mu */
function publishCalls(x: FenceSchedulerWork): void {
  const { state } = x
  state.storedCalls = x.wrote(9, union(state.currentCalls, state.inheritedCalls))
  x.emit(SwitchingOn$({ kind: 'SwitchingOn', nodes: setOf<NodeId>(state.storedCalls.items.map(c => c.node)) }))
}

/**
 * A minority cannot speak for the nodes that may fence. It is enough, though, that only the target has left: its reboot may have cost
 * the quorum. (spec/cluster/fencer/consent.mu)
 */
function propose(x: FenceSchedulerWork, node: NodeId): void {
  const { config, state } = x
  x.emit(ConsentAsked$({ kind: 'ConsentAsked', node }))
  if (x.asked(10, !coordinates(x))) {
    decide(x, node, true)
  } else if (x.asked(
    11,
    state.ringQuorate === false && valueAt(state.proposals, node, 'spec/cluster/fencer/consent.mu:102:46').deserted,
  )) {
    decide(x, node, false)
  } else {
    const ring = state.formed
    matched: {
      if (ring !== null) {
        if (x.asked(12, state.ringQuorate !== null)) {
          state.proposals = x.wrote(
            13,
            put(
              state.proposals,
              node,
              alter(valueAt(state.proposals, node, 'spec/cluster/fencer/consent.mu:105:7'), { awaited: state.joined }),
            ),
          )
          state.proposed = x.wrote(14, put(state.proposed, node, true))
          if (x.asked(15, config.renewsConsent)) {
            x.arm(
              freshConsent(node),
              delay(
                div(consentLasts, 2, 'spec/cluster/fencer/consent.mu:40:36'),
                'spec/cluster/fencer/consent.mu:107:33',
              ),
            )
          }
          x.emit(Announce$({
            kind: 'Announce',
            word: SwitchOnProposed$({
              kind: 'SwitchOnProposed',
              ring,
              call: valueAt(state.proposals, node, 'spec/cluster/fencer/consent.mu:108:55').call,
            }),
          }))
          break matched
        }
      }
      {
        break matched
      }
    }
  }
}

/** spec/cluster/fencer/consent.mu */
function decide(x: FenceSchedulerWork, node: NodeId, allowed: boolean): void {
  const { state } = x
  state.proposals = x.wrote(16, dropKeys(state.proposals, setOf<NodeId>([node])))
  x.emit(SwitchOnDecided$({ kind: 'SwitchOnDecided', node, allowed }))
}

/**
 * The report covers all calls of this node for the target, including those of its earlier daemons.
 * (spec/cluster/fencer/consent.mu)
 */
function reportEnd(x: FenceSchedulerWork, node: NodeId): void {
  const { state } = x
  // this daemon has not finished any calls
  if (!x.asked(17, coordinates(x) && get(state.proposed, node) === false)) return
  // the call of an earlier daemon may still be in flight
  if (!x.asked(18, !state.orphanedCalls.items.some(c => c.node === node))) return
  x.emit(Announce$({ kind: 'Announce', word: SwitchOnEnded$({ kind: 'SwitchOnEnded', node }) }))
}

/** spec/cluster/fencer/consent.mu */
function receiveConsent(x: FenceSchedulerWork, msg: ControllerMessage, from2: NodeId): void {
  const { self, state } = x
  matched: {
    if (msg.kind === 'SwitchOnProposed') {
      const { ring, call } = msg
      if (x.asked(19, same(ring, state.formed))) {
        state.currentCalls = x.wrote(20, union(state.currentCalls, setOf<SwitchOn>([call])))
        if (x.asked(21, isUndone(x, call.node))) {
          const key = call.node
          state.rotations = x.wrote(
            22,
            put(
              state.rotations,
              key,
              alter(valueAt(state.rotations, key, 'spec/cluster/fencer/consent.mu:134:34'), {
                succeeded: emptySet<Call>(),
              }),
            ),
          )
        }
        publishCalls(x)
        x.emit(QuerySwitchingOff$({ kind: 'QuerySwitchingOff', proposal: call }))
        break matched
      }
    }
    if (msg.kind === 'SwitchOnConsent') {
      const { ring: ring2, call: own } = msg
      if (x.asked(23, same(ring2, state.formed) && own.fencer === self && has(state.proposals, own.node))) {
        count(x, own.node, from2)
        break matched
      }
    }
    if (msg.kind === 'SwitchOnsInFlight') {
      const { ring: ring3, calls } = msg
      if (x.asked(24, same(ring3, state.formed))) {
        inherit(x, has(state.newcomers, from2) ? calls : without(calls, state.inheritedCalls))
        publishCalls(x)
        for (const node of setOf<NodeId>(calls.items.filter(c => c.fencer === self).map(c => c.node)).items) {
          reportEnd(x, node)
        }
        break matched
      }
    }
    if (msg.kind === 'SwitchOnEnded') {
      const { node: node2 } = msg
      const ended = only(
        union(state.currentCalls, state.inheritedCalls),
        c2 => c2.fencer === from2 && c2.node === node2,
      )
      for (const call2 of ended.items) {
        x.cancel(callTimeout(call2))
      }
      state.currentCalls = x.wrote(25, without(state.currentCalls, ended))
      state.inheritedCalls = x.wrote(26, without(state.inheritedCalls, ended))
      state.orphanedCalls = x.wrote(27, without(state.orphanedCalls, ended))
      publishCalls(x)
      break matched
    }
    {
      // the message is for another machine, or from an earlier ring
      break matched
    }
  }
}

/** spec/cluster/fencer/consent.mu */
function count(x: FenceSchedulerWork, node: NodeId, from2: NodeId): void {
  const { config, state } = x
  state.proposals = x.wrote(
    28,
    put(
      state.proposals,
      node,
      alter(valueAt(state.proposals, node, 'spec/cluster/fencer/consent.mu:160:5'), {
        awaited: without(
          valueAt(state.proposals, node, 'spec/cluster/fencer/consent.mu:160:32').awaited,
          setOf<NodeId>([from2]),
        ),
      }),
    ),
  )
  // other members have yet to consent
  if (!x.asked(29, size(valueAt(state.proposals, node, 'spec/cluster/fencer/consent.mu:161:10').awaited) === 0)) return
  if (x.asked(30, config.renewsConsent && !has(state.armed, freshConsent(node)))) {
    propose(x, node)
  } else {
    decide(x, node, true)
  }
}

function endOrder(x: FenceSchedulerWork, node: NodeId): void {
  const { state } = x
  state.ordered = x.wrote(31, dropKeys(state.ordered, setOf<NodeId>([node])))
  reconcile(x)
}

/** Starts and withdraws rotations so that they match the requests. */
function reconcile(x: FenceSchedulerWork): void {
  const { state } = x
  for (const [node, request] of pairs(keepKeys(state.ordered, keysOf(state.needed)))) {
    if (x.asked(
      32,
      request.action === 'on' && valueAt(state.needed, node, '111:37').action !== 'on' && coordinates(x),
    )) {
      state.ordered = x.wrote(33, dropKeys(state.ordered, setOf<NodeId>([node])))
      x.emit(UnfencingOverruled$({ kind: 'UnfencingOverruled', node }))
    }
  }
  const requests = merge(state.needed, state.ordered)
  for (const [node2, rotation] of pairs(state.rotations)) {
    if (x.asked(
      34,
      !has(keysOf(requests), node2) || valueAt(requests, node2, '118:40').action !== rotation.request.action,
    )) {
      state.rotations = x.wrote(35, dropKeys(state.rotations, setOf<NodeId>([node2])))
      x.cancel(retry(node2))
      x.emit(FencingWithdrawn$({ kind: 'FencingWithdrawn', node: node2 }))
    }
  }
  for (const [node3, request2] of pairs(requests)) {
    if (x.asked(36, has(keysOf(state.rotations), node3))) {
      state.rotations = x.wrote(
        37,
        put(state.rotations, node3, alter(valueAt(state.rotations, node3, '126:9'), { request: request2 })),
      )
    } else {
      state.rotations = x.wrote(
        38,
        put(
          state.rotations,
          node3,
          Rotation$({
            request: request2,
            fencers: fencersOf(x, node3, request2.action),
            succeeded: emptySet<Call>(),
            failed: false,
            tried: null,
          }),
        ),
      )
      takeTurn(x, node3, request2.delay)
    }
  }
}

function takeTurn(x: FenceSchedulerWork, node: NodeId, delay2: number): void {
  const { self, state } = x
  const rotation = valueAt(state.rotations, node, '140:20')
  if (!x.asked(39, itemAt(rotation.fencers, 0, '141:10') === self)) return // another member has its turn
  // the target has just been fenced, and that result will end the request
  if (!x.asked(40, !has(state.undelivered, node))) return
  const othersTried: boolean | null = (rotation.request.action === 'on' && coordinates(x)
    ? subset(without(state.joined, setOf<NodeId>([self])), rotation.tried ?? emptySet<NodeId>())
    : null) as boolean | null
  x.emit(FencingWanted$({
    kind: 'FencingWanted',
    node,
    request: alter(rotation.request, { delay: delay2, succeeded: rotation.succeeded, othersTried, needsConsent: true }),
  }))
}

function noteReport(x: FenceSchedulerWork, from2: NodeId, report: MemberStatus): void {
  const { state } = x
  x.emit(Rejoined$({ kind: 'Rejoined', node: from2, restarted: get(state.incarnations, from2) !== report.since }))
  state.incarnations = x.wrote(41, put(state.incarnations, from2, report.since))
  state.rebooters = x.wrote(
    42,
    merge(
      state.rebooters,
      mapOf<NodeId, NodeId>(keysOf(report.rebooting).items.map(target => [target, from2] as const)),
    ),
  )
}

/** Gives the turn to the next member after a failure, or ends the round. */
function passOn(x: FenceSchedulerWork, node: NodeId, from2: NodeId, succeeded: SortedSet<Call>): void {
  const { config, self, state } = x
  // the request was withdrawn
  if (!x.asked(
    43,
    has(keysOf(state.rotations), node) &&
      itemAt(valueAt(state.rotations, node, '216:38').fencers, 0, '216:38') === from2,
  )) return
  const rotation = valueAt(state.rotations, node, '217:20')
  const all = fencersOf(x, node, rotation.request.action)
  const rest = remaining(x, node, from2, succeeded)
  if (x.asked(44, size(rest) === 0)) {
    state.rotations = x.wrote(
      45,
      put(
        state.rotations,
        node,
        alter(rotation, { fencers: all, succeeded: emptySet<Call>(), failed: true, tried: null }),
      ),
    )
    const pause: number = has(keysOf(state.needed), node) ? config.pause : 0
    x.emit(FencingFailed$({ kind: 'FencingFailed', node, action: rotation.request.action, fencers: all, retry: pause }))
    if (x.asked(46, itemAt(all, 0, '224:10') === self)) {
      x.arm(retry(node), config.pause)
    }
    if (x.asked(47, has(keysOf(state.ordered), node))) {
      endOrder(x, node)
    }
  } else {
    state.rotations = x.wrote(
      48,
      put(state.rotations, node, alter(rotation, { fencers: rest, succeeded: union(rotation.succeeded, succeeded) })),
    )
    takeTurn(x, node, 0)
  }
}

/**
 * Whether a call of `on` may undo the calls with which members have begun to fence the node.
 * (spec/cluster/fencer/consent.mu)
 */
function isUndone({ state }: FenceSchedulerReading, node: NodeId): boolean {
  return has(state.rotations, node) &&
    valueAt(state.rotations, node, 'spec/cluster/fencer/consent.mu:172:27').request.action !== 'on' &&
    state.currentCalls.items.some(c => c.node === node)
}

function coordinates({ state }: FenceSchedulerReading): boolean {
  return state.fencingProtocol >= unfencingProtocol
}

/**
 * The order in which members try. The target comes last, because it could not report its own success and would be fenced again. A
 * member is the first to try its own unfencing. A member that is already rebooting the target comes first.
 */
function fencersOf(x: FenceSchedulerReading, node: NodeId, action: string): List<NodeId> {
  const { state } = x
  return action === 'on' && has(state.joined, node)
    ? concat(
        List.of<NodeId>(node),
        new List<NodeId>(without(state.joined, setOf<NodeId>([node])).items.filter(n => coordinates(x))),
      )
    : new List<NodeId>(sortBy(state.joined.items, n2 => [n2 === node, get(state.rebooters, node) !== n2, n2]))
}

function isUnfencing(x: FenceSchedulerReading, node: NodeId): boolean {
  const { state } = x
  return coordinates(x) &&
    has(state.rotations, node) &&
    valueAt(state.rotations, node, '206:78').request.action === 'on'
}

/**
 * The members still to try after a failure. If that attempt got further in a level, members that failed at an earlier device of it may
 * now be able to complete it.
 */
function remaining(x: FenceSchedulerReading, node: NodeId, from2: NodeId, succeeded: SortedSet<Call>): List<NodeId> {
  const { state } = x
  return subset(succeeded, valueAt(state.rotations, node, '211:25').succeeded)
    ? drop(valueAt(state.rotations, node, '211:61').fencers, 1)
    : new List<NodeId>(
        fencersOf(x, node, valueAt(state.rotations, node, '212:38').request.action).items.filter(n => n !== from2),
      )
}

const settings: Settings<FenceSchedulerConfig> = {
  fields: [
    { name: 'pause', shape: { kind: 'duration' }, optional: true },
    { name: 'renewsConsent', shape: { kind: 'bool' }, optional: true, deployed: true },
  ],
  defaults: {
    pause: () => 10000,
    renewsConsent: () => false,
  },
  deployed: {
    renewsConsent: () => true,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 50, column: 5, text: 'ringQuorate := None', field: 'ringQuorate' },
  /* 1 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 52, column: 5, text: 'currentCalls := {}', field: 'currentCalls' },
  /* 2 */ { kind: 'if', file: 'spec/cluster/fencer/consent.mu', line: 53, column: 8, text: 'inheritedCalls != {}' },
  /* 3 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 53, column: 31, text: 'newcomers := newcomers + (members - joined)', field: 'newcomers' },
  /* 4 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 55, column: 7, text: 'proposals[node].awaited := {}', field: 'proposals' },
  /* 5 */ { kind: 'if', file: 'spec/cluster/fencer/consent.mu', line: 56, column: 10, text: 'not joined - { node } subset members' },
  /* 6 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 56, column: 49, text: 'proposals[node].deserted := true', field: 'proposals' },
  /* 7 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 61, column: 5, text: 'inheritedCalls := inheritedCalls + calls', field: 'inheritedCalls' },
  /* 8 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 62, column: 5, text: 'orphanedCalls := orphanedCalls + { c for c in calls where c.fencer == self and c.node not in proposed }', field: 'orphanedCalls' },
  /* 9 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 74, column: 5, text: 'storedCalls := currentCalls + inheritedCalls', field: 'storedCalls' },
  /* 10 */ { kind: 'if', file: 'spec/cluster/fencer/consent.mu', line: 100, column: 8, text: 'not coordinates()' },
  /* 11 */ { kind: 'if', file: 'spec/cluster/fencer/consent.mu', line: 102, column: 15, text: 'ringQuorate == Some(false) and proposals[node].deserted' },
  /* 12 */ { kind: 'where', file: 'spec/cluster/fencer/consent.mu', line: 104, column: 40, text: 'ringQuorate != None' },
  /* 13 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 105, column: 7, text: 'proposals[node].awaited := joined', field: 'proposals' },
  /* 14 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 106, column: 7, text: 'proposed[node] := true', field: 'proposed' },
  /* 15 */ { kind: 'if', file: 'spec/cluster/fencer/consent.mu', line: 107, column: 10, text: 'config.renewsConsent' },
  /* 16 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 112, column: 5, text: 'proposals := proposals - { node }', field: 'proposals' },
  /* 17 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 125, column: 10, text: 'coordinates() and get(proposed, node) == Some(false)', reason: 'this daemon has not finished any calls' },
  /* 18 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 126, column: 10, text: 'no c in orphanedCalls: c.node == node', reason: 'the call of an earlier daemon may still be in flight' },
  /* 19 */ { kind: 'where', file: 'spec/cluster/fencer/consent.mu', line: 132, column: 42, text: 'Some(ring) == formed' },
  /* 20 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 133, column: 9, text: 'currentCalls := currentCalls + { call }', field: 'currentCalls' },
  /* 21 */ { kind: 'if', file: 'spec/cluster/fencer/consent.mu', line: 134, column: 12, text: 'isUndone(call.node)' },
  /* 22 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 134, column: 34, text: 'rotations[call.node].succeeded := {}', field: 'rotations' },
  /* 23 */ { kind: 'where', file: 'spec/cluster/fencer/consent.mu', line: 138, column: 40, text: 'Some(ring) == formed and own.fencer == self and own.node in proposals' },
  /* 24 */ { kind: 'where', file: 'spec/cluster/fencer/consent.mu', line: 142, column: 44, text: 'Some(ring) == formed' },
  /* 25 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 151, column: 9, text: 'currentCalls := currentCalls - ended', field: 'currentCalls' },
  /* 26 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 152, column: 9, text: 'inheritedCalls := inheritedCalls - ended', field: 'inheritedCalls' },
  /* 27 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 153, column: 9, text: 'orphanedCalls := orphanedCalls - ended', field: 'orphanedCalls' },
  /* 28 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 160, column: 5, text: 'proposals[node].awaited := proposals[node].awaited - { from }', field: 'proposals' },
  /* 29 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 161, column: 10, text: 'proposals[node].awaited == {}', reason: 'other members have yet to consent' },
  /* 30 */ { kind: 'if', file: 'spec/cluster/fencer/consent.mu', line: 163, column: 8, text: 'config.renewsConsent and not armed(freshConsent(node))' },
  /* 31 */ { kind: 'assign', file, line: 104, column: 5, text: 'ordered := ordered - { node }', field: 'ordered' },
  /* 32 */ { kind: 'if', file, line: 111, column: 10, text: 'request.action == "on" and needed[node].action != "on" and coordinates()' },
  /* 33 */ { kind: 'assign', file, line: 112, column: 9, text: 'ordered := ordered - { node }', field: 'ordered' },
  /* 34 */ { kind: 'if', file, line: 118, column: 10, text: 'node not in keys(requests) or requests[node].action != rotation.request.action' },
  /* 35 */ { kind: 'assign', file, line: 119, column: 9, text: 'rotations := rotations - { node }', field: 'rotations' },
  /* 36 */ { kind: 'if', file, line: 125, column: 10, text: 'node in keys(rotations)' },
  /* 37 */ { kind: 'assign', file, line: 126, column: 9, text: 'rotations[node].request := request', field: 'rotations' },
  /* 38 */ { kind: 'assign', file, line: 128, column: 9, text: 'rotations[node] := Rotation( request: request, fencers: fencersOf(node, request.action), succeeded: {}, failed: false )', field: 'rotations' },
  /* 39 */ { kind: 'when', file, line: 141, column: 10, text: 'rotation.fencers[0] == self', reason: 'another member has its turn' },
  /* 40 */ { kind: 'when', file, line: 142, column: 10, text: 'node not in undelivered', reason: 'the target has just been fenced, and that result will end the request' },
  /* 41 */ { kind: 'assign', file, line: 203, column: 5, text: 'incarnations[from] := report.since', field: 'incarnations' },
  /* 42 */ { kind: 'assign', file, line: 204, column: 5, text: 'rebooters := rebooters + { target: from for target in keys(report.rebooting) }', field: 'rebooters' },
  /* 43 */ { kind: 'when', file, line: 216, column: 10, text: 'node in keys(rotations) and rotations[node].fencers[0] == from', reason: 'the request was withdrawn' },
  /* 44 */ { kind: 'if', file, line: 220, column: 8, text: 'rest == []' },
  /* 45 */ { kind: 'assign', file, line: 221, column: 7, text: 'rotations[node] := rotation with { fencers: all, succeeded: {}, failed: true, tried: None }', field: 'rotations' },
  /* 46 */ { kind: 'if', file, line: 224, column: 10, text: 'all[0] == self' },
  /* 47 */ { kind: 'if', file, line: 225, column: 10, text: 'node in keys(ordered)' },
  /* 48 */ { kind: 'assign', file, line: 227, column: 7, text: 'rotations[node] := rotation with { fencers: rest, succeeded: rotation.succeeded + succeeded }', field: 'rotations' },
  /* 49 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 44, column: 10, text: 'storedCalls != {}', reason: 'no call was in flight' },
  /* 50 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 66, column: 5, text: 'inheritedCalls := inheritedCalls - { call }', field: 'inheritedCalls' },
  /* 51 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 69, column: 10, text: 'call in orphanedCalls', reason: 'no report has waited for this call' },
  /* 52 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 70, column: 5, text: 'orphanedCalls := orphanedCalls - { call }', field: 'orphanedCalls' },
  /* 53 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 80, column: 5, text: 'fencingProtocol := protocol', field: 'fencingProtocol' },
  /* 54 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 81, column: 10, text: 'formed is Some(ring) and coordinates() and inheritedCalls != {}', reason: 'there is nothing to pass on' },
  /* 55 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 81, column: 35, text: 'coordinates() and inheritedCalls != {}', reason: 'there is nothing to pass on' },
  /* 56 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 85, column: 5, text: 'ringQuorate := Some(quorate)', field: 'ringQuorate' },
  /* 57 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 86, column: 5, text: 'newcomers := {}', field: 'newcomers' },
  /* 58 */ { kind: 'if', file: 'spec/cluster/fencer/consent.mu', line: 88, column: 10, text: 'proposal.awaited == {}' },
  /* 59 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 93, column: 5, text: 'proposals[proposal.node] := Proposal(call: proposal, deserted: deserted, awaited: {})', field: 'proposals' },
  /* 60 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 119, column: 10, text: 'node in proposed', reason: 'no member knows of a call' },
  /* 61 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 120, column: 5, text: 'proposed[node] := false', field: 'proposed' },
  /* 62 */ { kind: 'assign', file, line: 69, column: 5, text: 'formed := Some(ring)', field: 'formed' },
  /* 63 */ { kind: 'assign', file, line: 71, column: 5, text: 'needed := {}', field: 'needed' },
  /* 64 */ { kind: 'assign', file, line: 72, column: 5, text: 'ordered := {}', field: 'ordered' },
  /* 65 */ { kind: 'assign', file, line: 73, column: 5, text: 'rotations := {}', field: 'rotations' },
  /* 66 */ { kind: 'assign', file, line: 74, column: 5, text: 'rebooters := {}', field: 'rebooters' },
  /* 67 */ { kind: 'assign', file, line: 75, column: 5, text: 'undelivered := {}', field: 'undelivered' },
  /* 68 */ { kind: 'assign', file, line: 76, column: 5, text: 'joined := members', field: 'joined' },
  /* 69 */ { kind: 'assign', file, line: 86, column: 5, text: 'needed := requests', field: 'needed' },
  /* 70 */ { kind: 'where', file, line: 91, column: 45, text: 'coordinates() and open.action != "on"' },
  /* 71 */ { kind: 'if', file, line: 92, column: 10, text: 'request.action == "on"' },
  /* 72 */ { kind: 'when', file, line: 93, column: 12, text: 'request.action != "on" and not alsoAnswers(open.action, request.action)', reason: 'the open request stands' },
  /* 73 */ { kind: 'assign', file, line: 95, column: 5, text: 'ordered[node] := request', field: 'ordered' },
  /* 74 */ { kind: 'if', file, line: 101, column: 8, text: 'node in keys(ordered)' },
  /* 75 */ { kind: 'if', file, line: 159, column: 8, text: 'done and action != "on"' },
  /* 76 */ { kind: 'assign', file, line: 159, column: 34, text: 'undelivered := undelivered + { node }', field: 'undelivered' },
  /* 77 */ { kind: 'if', file, line: 160, column: 8, text: 'action != "on"' },
  /* 78 */ { kind: 'where', file, line: 163, column: 11, text: 'not done and coordinates() and node in rotations and remaining(node, self, succeeded) != []' },
  /* 79 */ { kind: 'where', file, line: 174, column: 41, text: 'done and from == self' },
  /* 80 */ { kind: 'assign', file, line: 175, column: 7, text: 'undelivered := undelivered - { node }', field: 'undelivered' },
  /* 81 */ { kind: 'where', file, line: 177, column: 49, text: 'done' },
  /* 82 */ { kind: 'where', file, line: 181, column: 35, text: 'not done and isUnfencing(node)' },
  /* 83 */ { kind: 'where', file, line: 182, column: 43, text: 'not done' },
  /* 84 */ { kind: 'where', file, line: 183, column: 32, text: 'node in keys(ordered)' },
  /* 85 */ { kind: 'assign', file, line: 184, column: 9, text: 'needed := needed - { node }', field: 'needed' },
  /* 86 */ { kind: 'where', file, line: 187, column: 34, text: 'not done' },
  /* 87 */ { kind: 'where', file, line: 188, column: 31, text: 'node in ordered and isUnfencing(node)' },
  /* 88 */ { kind: 'assign', file, line: 189, column: 9, text: 'needed := needed - { node }', field: 'needed' },
  /* 89 */ { kind: 'where', file, line: 192, column: 52, text: 'Some(ring) == formed and isUnfencing(node)' },
  /* 90 */ { kind: 'assign', file, line: 193, column: 9, text: 'rotations[node].tried := Some((rotations[node].tried ?? {}) + { from })', field: 'rotations' },
  /* 91 */ { kind: 'where', file, line: 196, column: 43, text: 'Some(ring) == formed' },
  /* 92 */ { kind: 'where', file, line: 197, column: 39, text: 'Some(ring) == formed' },
]

const rules: Rules<FenceSchedulerConfig, FenceSchedulerState> = {
  state: [
    { name: 'storedCalls', shape: { kind: 'set', of: SwitchOnShape }, durable: true },
    { name: 'formed', shape: { kind: 'option', of: RingShape }, durable: false },
    { name: 'joined', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'incarnations', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'needed', shape: { kind: 'map', key: { kind: 'node' }, of: RequestShape }, durable: false },
    { name: 'ordered', shape: { kind: 'map', key: { kind: 'node' }, of: RequestShape }, durable: false },
    { name: 'rotations', shape: { kind: 'map', key: { kind: 'node' }, of: RotationShape }, durable: false },
    { name: 'rebooters', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'node' } }, durable: false },
    { name: 'undelivered', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'fencingProtocol', shape: { kind: 'int' }, durable: false },
    { name: 'ringQuorate', shape: { kind: 'option', of: { kind: 'bool' } }, durable: false },
    { name: 'proposals', shape: { kind: 'map', key: { kind: 'node' }, of: ProposalShape }, durable: false },
    { name: 'proposed', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'bool' } }, durable: false },
    { name: 'currentCalls', shape: { kind: 'set', of: SwitchOnShape }, durable: false },
    { name: 'inheritedCalls', shape: { kind: 'set', of: SwitchOnShape }, durable: false },
    { name: 'orphanedCalls', shape: { kind: 'set', of: SwitchOnShape }, durable: false },
    { name: 'newcomers', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<FenceSchedulerState, Open<FenceSchedulerState>>(before, write),
}

export const FenceScheduler: Machine<FenceSchedulerConfig, FenceSchedulerState, {
  hears: ProtocolAgreed
    | Serving
    | SwitchOnWanted
    | NotSwitchingOff
    | SwitchOnFinished
    | Regular
    | FencingNeeded
    | FencingOrdered
    | Reappeared
    | FencingOver
    | Announced,
  emits: SwitchingOn
    | ConsentAsked
    | Announce
    | SwitchOnDecided
    | QuerySwitchingOff
    | UnfencingOverruled
    | FencingWithdrawn
    | FencingWanted
    | Rejoined
    | FencingFailed
    | SwitchOnTimedOut
    | FencedBy,
  messages: never,
}> = {
  kind: 'machine',
  name: 'FenceScheduler',
  module: 'cluster/fence-scheduler',
  hash: $hashes['cluster/fence-scheduler.FenceScheduler'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'retry', tag: true, fields: [{ name: 'node', shape: { kind: 'node' } }] },
    { kind: 'record', name: 'callTimeout', tag: true, fields: [{ name: 'call', shape: SwitchOnShape }] },
    { kind: 'record', name: 'freshConsent', tag: true, fields: [{ name: 'node', shape: { kind: 'node' } }] },
  ],
  receives: [],
  hears: [
    ProtocolAgreedShape,
    ServingShape,
    SwitchOnWantedShape,
    NotSwitchingOffShape,
    SwitchOnFinishedShape,
    RegularShape,
    FencingNeededShape,
    FencingOrderedShape,
    ReappearedShape,
    FencingOverShape,
    AnnouncedShape,
  ],
  sends: [],
  emits: [
    SwitchingOnShape,
    ConsentAskedShape,
    AnnounceShape,
    SwitchOnDecidedShape,
    QuerySwitchingOffShape,
    UnfencingOverruledShape,
    FencingWithdrawnShape,
    FencingWantedShape,
    RejoinedShape,
    FencingFailedShape,
    SwitchOnTimedOutShape,
    FencedByShape,
  ],
  sites,
  rules,
  configure: (self, given, deployed) => configure(settings, self, given, deployed),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
