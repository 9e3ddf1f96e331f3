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
    .with('ProtocolAgreed', () => x => onProtocolAgreed(x))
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
  if (!x.asked(47, size(state.storedCalls) !== 0)) return x.refuse(47) // no call was in flight
  inherit(x, state.storedCalls)
  publishCalls(x)
}

/** spec/cluster/fencer/consent.mu */
function onCallTimeout(x: FenceSchedulerWork, { call }: CallTimeout): void {
  const { state } = x
  state.inheritedCalls = x.wrote(48, without(state.inheritedCalls, setOf<SwitchOn>([call])))
  x.emit(SwitchOnTimedOut$({ kind: 'SwitchOnTimedOut', call }))
  publishCalls(x)
  if (!x.asked(49, has(state.orphanedCalls, call))) return x.refuse(49) // no report has waited for this call
  state.orphanedCalls = x.wrote(50, without(state.orphanedCalls, setOf<SwitchOn>([call])))
  reportEnd(x, call.node)
}

/**
 * This precedes the node's status report, and thus any fencing on the new ring.
 * (spec/cluster/fencer/consent.mu)
 */
function onProtocolAgreed(x: FenceSchedulerWork): void {
  const { state } = x
  if (!x.asked(51, state.formed !== null)) return x.refuse(51) // there is nothing to pass on
  const ring = state.formed
  if (ring !== null) {
    if (!x.asked(52, size(state.inheritedCalls) !== 0)) return x.refuse(52) // there is nothing to pass on
    x.emit(Announce$({
      kind: 'Announce',
      word: SwitchOnsInFlight$({ kind: 'SwitchOnsInFlight', ring, calls: state.inheritedCalls }),
    }))
  } else {}
}

/** spec/cluster/fencer/consent.mu */
function onServing(x: FenceSchedulerWork, { quorate }: Serving): void {
  const { state } = x
  state.ringQuorate = x.wrote(53, quorate)
  state.newcomers = x.wrote(54, emptySet<NodeId>())
  for (const [node, proposal] of pairs(state.proposals)) {
    if (x.asked(55, size(proposal.awaited) === 0)) {
      propose(x, node)
    }
  }
}

/** spec/cluster/fencer/consent.mu */
function onSwitchOnWanted(x: FenceSchedulerWork, { proposal, deserted }: SwitchOnWanted): void {
  const { state } = x
  const key = proposal.node
  state.proposals = x.wrote(
    56,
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
  if (!x.asked(57, has(state.proposed, node))) return x.refuse(57) // no member knows of a call
  state.proposed = x.wrote(58, put(state.proposed, node, false))
  reportEnd(x, node)
}

function onRegular(x: FenceSchedulerWork, { ring, members }: Regular): void {
  const { state } = x
  suspendConsent(x, members)
  state.formed = x.wrote(59, ring)
  for (const node of keysOf(state.rotations).items) {
    x.cancel(retry(node))
  }
  state.needed = x.wrote(60, emptyMap<NodeId, Request>())
  state.ordered = x.wrote(61, emptyMap<NodeId, Request>())
  state.rotations = x.wrote(62, emptyMap<NodeId, Rotation>())
  state.rebooters = x.wrote(63, emptyMap<NodeId, NodeId>())
  state.undelivered = x.wrote(64, emptySet<NodeId>())
  state.joined = x.wrote(65, members)
}

function onFencingNeeded(x: FenceSchedulerWork, { requests }: FencingNeeded): void {
  const { state } = x
  state.needed = x.wrote(66, requests)
  reconcile(x)
}

/** A request joins an open one whose result also answers it. */
function onFencingOrdered(x: FenceSchedulerWork, { node, request }: FencingOrdered): void {
  const { state } = x
  const open = get(state.ordered, node)
  matched: {
    if (open !== null) {
      if (x.asked(67, open.action !== 'on')) {
        if (x.asked(68, request.action === 'on')) {
          x.emit(UnfencingOverruled$({ kind: 'UnfencingOverruled', node }))
        }
        // the open request stands
        if (!x.asked(69, request.action !== 'on' && !alsoAnswers(open.action, request.action))) return x.refuse(69)
        break matched
      }
    }
    {
      break matched
    }
  }
  state.ordered = x.wrote(70, put(state.ordered, node, request))
  reconcile(x)
}

/**
 * A satellite's return ends an operator's request, as a new ring does for a member. Otherwise a satellite that boots faster than its
 * device answers would be rebooted for ever.
 */
function onReappeared(x: FenceSchedulerWork, { node }: Reappeared): void {
  const { state } = x
  if (x.asked(71, has(keysOf(state.ordered), node))) {
    endOrder(x, node)
  }
}

function onRetry(x: FenceSchedulerWork, { node }: Retry): void {
  takeTurn(x, node, 0)
}

function onFencingOver(x: FenceSchedulerWork, { node, action, done: done2, succeeded }: FencingOver): void {
  const { self, state } = x
  if (x.asked(72, done2 && action !== 'on')) {
    state.undelivered = x.wrote(73, union(state.undelivered, setOf<NodeId>([node])))
  }
  if (x.asked(74, action !== 'on')) {
    x.emit(Announce$({ kind: 'Announce', word: Fenced$({ kind: 'Fenced', node, done: done2, succeeded }) }))
  } else {
    const ring = state.formed
    matched: {
      if (ring !== null) {
        if (x.asked(75, !done2 && has(state.rotations, node) && size(remaining(x, node, self, succeeded)) !== 0)) {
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
      if (x.asked(76, done2 && from2 === self)) {
        state.undelivered = x.wrote(77, without(state.undelivered, setOf<NodeId>([node])))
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
      if (x.asked(78, done3)) {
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
      if (x.asked(79, !done4 && isUnfencing(x, node3))) {
        x.ignore('the request was withdrawn')
        break matched3
      }
    }
    if (msg.kind === 'Fenced') {
      const { node: node4, done: done5, succeeded: succeeded2 } = msg
      if (x.asked(80, !done5)) {
        passOn(x, node4, from2, isUndone(x, node4) ? emptySet<Call>() : succeeded2)
        break matched3
      }
    }
    if (msg.kind === 'Fenced') {
      const { node: node5 } = msg
      if (x.asked(81, has(keysOf(state.ordered), node5))) {
        state.needed = x.wrote(82, dropKeys(state.needed, setOf<NodeId>([node5])))
        endOrder(x, node5)
        break matched3
      }
    }
    if (msg.kind === 'Unfenced') {
      const { node: node6, done: done6 } = msg
      if (x.asked(83, !done6)) {
        passOn(x, node6, from2, emptySet<Call>())
        break matched3
      }
    }
    if (msg.kind === 'Unfenced') {
      const { node: node7 } = msg
      if (x.asked(84, has(state.ordered, node7) && isUnfencing(x, node7))) {
        state.needed = x.wrote(85, dropKeys(state.needed, setOf<NodeId>([node7])))
        endOrder(x, node7)
        break matched3
      }
    }
    if (msg.kind === 'UnfencingPassed') {
      const { ring, node: node8, succeeded: succeeded3 } = msg
      if (x.asked(86, same(ring, state.formed) && isUnfencing(x, node8))) {
        state.rotations = x.wrote(
          87,
          put(
            state.rotations,
            node8,
            alter(valueAt(state.rotations, node8, '181:9'), {
              tried: union(
                valueAt(state.rotations, node8, '181:40').tried ?? emptySet<NodeId>(),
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
      if (x.asked(88, same(ring2, state.formed))) {
        noteReport(x, from2, report)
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
              13,
            'spec/cluster/fencer/consent.mu:63:51',
          ),
          11,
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
  const { state } = x
  x.emit(ConsentAsked$({ kind: 'ConsentAsked', node }))
  if (x.asked(
    10,
    state.ringQuorate === false && valueAt(state.proposals, node, 'spec/cluster/fencer/consent.mu:99:39').deserted,
  )) {
    decide(x, node, false)
  } else {
    const ring = state.formed
    matched: {
      if (ring !== null) {
        if (x.asked(11, state.ringQuorate !== null)) {
          state.proposals = x.wrote(
            12,
            put(
              state.proposals,
              node,
              alter(valueAt(state.proposals, node, 'spec/cluster/fencer/consent.mu:102:7'), { awaited: state.joined }),
            ),
          )
          state.proposed = x.wrote(13, put(state.proposed, node, true))
          x.arm(
            freshConsent(node),
            delay(div(consentLasts, 2, 'spec/cluster/fencer/consent.mu:40:36'), 'spec/cluster/fencer/consent.mu:104:7'),
          )
          x.emit(Announce$({
            kind: 'Announce',
            word: SwitchOnProposed$({
              kind: 'SwitchOnProposed',
              ring,
              call: valueAt(state.proposals, node, 'spec/cluster/fencer/consent.mu:105:55').call,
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
  state.proposals = x.wrote(14, dropKeys(state.proposals, setOf<NodeId>([node])))
  x.emit(SwitchOnDecided$({ kind: 'SwitchOnDecided', node, allowed }))
}

/**
 * The report covers all calls of this node for the target, including those of its earlier daemons.
 * (spec/cluster/fencer/consent.mu)
 */
function reportEnd(x: FenceSchedulerWork, node: NodeId): void {
  const { state } = x
  if (!x.asked(15, get(state.proposed, node) === false)) return // this daemon has not finished any calls
  // the call of an earlier daemon may still be in flight
  if (!x.asked(16, !state.orphanedCalls.items.some(c => c.node === node))) return
  x.emit(Announce$({ kind: 'Announce', word: SwitchOnEnded$({ kind: 'SwitchOnEnded', node }) }))
}

/** spec/cluster/fencer/consent.mu */
function receiveConsent(x: FenceSchedulerWork, msg: ControllerMessage, from2: NodeId): void {
  const { self, state } = x
  matched: {
    if (msg.kind === 'SwitchOnProposed') {
      const { ring, call } = msg
      if (x.asked(17, same(ring, state.formed))) {
        state.currentCalls = x.wrote(18, union(state.currentCalls, setOf<SwitchOn>([call])))
        if (x.asked(19, isUndone(x, call.node))) {
          const key = call.node
          state.rotations = x.wrote(
            20,
            put(
              state.rotations,
              key,
              alter(valueAt(state.rotations, key, 'spec/cluster/fencer/consent.mu:131:34'), {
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
      if (x.asked(21, same(ring2, state.formed) && own.fencer === self && has(state.proposals, own.node))) {
        count(x, own.node, from2)
        break matched
      }
    }
    if (msg.kind === 'SwitchOnsInFlight') {
      const { ring: ring3, calls } = msg
      if (x.asked(22, same(ring3, state.formed))) {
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
      state.currentCalls = x.wrote(23, without(state.currentCalls, ended))
      state.inheritedCalls = x.wrote(24, without(state.inheritedCalls, ended))
      state.orphanedCalls = x.wrote(25, without(state.orphanedCalls, ended))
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
  const { state } = x
  state.proposals = x.wrote(
    26,
    put(
      state.proposals,
      node,
      alter(valueAt(state.proposals, node, 'spec/cluster/fencer/consent.mu:157:5'), {
        awaited: without(
          valueAt(state.proposals, node, 'spec/cluster/fencer/consent.mu:157:32').awaited,
          setOf<NodeId>([from2]),
        ),
      }),
    ),
  )
  // other members have yet to consent
  if (!x.asked(27, size(valueAt(state.proposals, node, 'spec/cluster/fencer/consent.mu:158:10').awaited) === 0)) return
  if (x.asked(28, !has(state.armed, freshConsent(node)))) {
    propose(x, node)
  } else {
    decide(x, node, true)
  }
}

function endOrder(x: FenceSchedulerWork, node: NodeId): void {
  const { state } = x
  state.ordered = x.wrote(29, dropKeys(state.ordered, setOf<NodeId>([node])))
  reconcile(x)
}

/** Starts and withdraws rotations so that they match the requests. */
function reconcile(x: FenceSchedulerWork): void {
  const { state } = x
  for (const [node, request] of pairs(keepKeys(state.ordered, keysOf(state.needed)))) {
    if (x.asked(30, request.action === 'on' && valueAt(state.needed, node, '104:37').action !== 'on')) {
      state.ordered = x.wrote(31, dropKeys(state.ordered, setOf<NodeId>([node])))
      x.emit(UnfencingOverruled$({ kind: 'UnfencingOverruled', node }))
    }
  }
  const requests = merge(state.needed, state.ordered)
  for (const [node2, rotation] of pairs(state.rotations)) {
    if (x.asked(
      32,
      !has(keysOf(requests), node2) || valueAt(requests, node2, '111:40').action !== rotation.request.action,
    )) {
      state.rotations = x.wrote(33, dropKeys(state.rotations, setOf<NodeId>([node2])))
      x.cancel(retry(node2))
      x.emit(FencingWithdrawn$({ kind: 'FencingWithdrawn', node: node2 }))
    }
  }
  for (const [node3, request2] of pairs(requests)) {
    if (x.asked(34, has(keysOf(state.rotations), node3))) {
      state.rotations = x.wrote(
        35,
        put(state.rotations, node3, alter(valueAt(state.rotations, node3, '119:9'), { request: request2 })),
      )
    } else {
      state.rotations = x.wrote(
        36,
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
  const rotation = valueAt(state.rotations, node, '133:20')
  if (!x.asked(37, itemAt(rotation.fencers, 0, '134:10') === self)) return // another member has its turn
  // the target has just been fenced, and that result will end the request
  if (!x.asked(38, !has(state.undelivered, node))) return
  const othersTried: boolean | null = (rotation.request.action === 'on'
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
  state.incarnations = x.wrote(39, put(state.incarnations, from2, report.since))
  state.rebooters = x.wrote(
    40,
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
    41,
    has(keysOf(state.rotations), node) &&
      itemAt(valueAt(state.rotations, node, '203:38').fencers, 0, '203:38') === from2,
  )) return
  const rotation = valueAt(state.rotations, node, '204:20')
  const all = fencersOf(x, node, rotation.request.action)
  const rest = remaining(x, node, from2, succeeded)
  if (x.asked(42, size(rest) === 0)) {
    state.rotations = x.wrote(
      43,
      put(
        state.rotations,
        node,
        alter(rotation, { fencers: all, succeeded: emptySet<Call>(), failed: true, tried: null }),
      ),
    )
    const pause: number = has(keysOf(state.needed), node) ? config.pause : 0
    x.emit(FencingFailed$({ kind: 'FencingFailed', node, action: rotation.request.action, fencers: all, retry: pause }))
    if (x.asked(44, itemAt(all, 0, '211:10') === self)) {
      x.arm(retry(node), config.pause)
    }
    if (x.asked(45, has(keysOf(state.ordered), node))) {
      endOrder(x, node)
    }
  } else {
    state.rotations = x.wrote(
      46,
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
    valueAt(state.rotations, node, 'spec/cluster/fencer/consent.mu:165:27').request.action !== 'on' &&
    state.currentCalls.items.some(c => c.node === node)
}

/**
 * The order in which members try. The target comes last, because it could not report its own success and would be fenced again. A
 * member is the first to try its own unfencing. A member that is already rebooting the target comes first.
 */
function fencersOf({ state }: FenceSchedulerReading, node: NodeId, action: string): List<NodeId> {
  return action === 'on' && has(state.joined, node)
    ? concat(List.of<NodeId>(node), new List<NodeId>(without(state.joined, setOf<NodeId>([node])).items))
    : new List<NodeId>(sortBy(state.joined.items, n2 => [n2 === node, get(state.rebooters, node) !== n2, n2]))
}

function isUnfencing({ state }: FenceSchedulerReading, node: NodeId): boolean {
  return has(state.rotations, node) && valueAt(state.rotations, node, '193:60').request.action === 'on'
}

/**
 * The members still to try after a failure. If that attempt got further in a level, members that failed at an earlier device of it may
 * now be able to complete it.
 */
function remaining(x: FenceSchedulerReading, node: NodeId, from2: NodeId, succeeded: SortedSet<Call>): List<NodeId> {
  const { state } = x
  return subset(succeeded, valueAt(state.rotations, node, '198:25').succeeded)
    ? drop(valueAt(state.rotations, node, '198:61').fencers, 1)
    : new List<NodeId>(
        fencersOf(x, node, valueAt(state.rotations, node, '199:38').request.action).items.filter(n => n !== from2),
      )
}

const settings: Settings<FenceSchedulerConfig> = {
  fields: [
    { name: 'pause', shape: { kind: 'duration' }, optional: true },
  ],
  defaults: {
    pause: () => 10000,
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
  /* 10 */ { kind: 'if', file: 'spec/cluster/fencer/consent.mu', line: 99, column: 8, text: 'ringQuorate == Some(false) and proposals[node].deserted' },
  /* 11 */ { kind: 'where', file: 'spec/cluster/fencer/consent.mu', line: 101, column: 40, text: 'ringQuorate != None' },
  /* 12 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 102, column: 7, text: 'proposals[node].awaited := joined', field: 'proposals' },
  /* 13 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 103, column: 7, text: 'proposed[node] := true', field: 'proposed' },
  /* 14 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 109, column: 5, text: 'proposals := proposals - { node }', field: 'proposals' },
  /* 15 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 122, column: 10, text: 'get(proposed, node) == Some(false)', reason: 'this daemon has not finished any calls' },
  /* 16 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 123, column: 10, text: 'no c in orphanedCalls: c.node == node', reason: 'the call of an earlier daemon may still be in flight' },
  /* 17 */ { kind: 'where', file: 'spec/cluster/fencer/consent.mu', line: 129, column: 42, text: 'Some(ring) == formed' },
  /* 18 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 130, column: 9, text: 'currentCalls := currentCalls + { call }', field: 'currentCalls' },
  /* 19 */ { kind: 'if', file: 'spec/cluster/fencer/consent.mu', line: 131, column: 12, text: 'isUndone(call.node)' },
  /* 20 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 131, column: 34, text: 'rotations[call.node].succeeded := {}', field: 'rotations' },
  /* 21 */ { kind: 'where', file: 'spec/cluster/fencer/consent.mu', line: 135, column: 40, text: 'Some(ring) == formed and own.fencer == self and own.node in proposals' },
  /* 22 */ { kind: 'where', file: 'spec/cluster/fencer/consent.mu', line: 139, column: 44, text: 'Some(ring) == formed' },
  /* 23 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 148, column: 9, text: 'currentCalls := currentCalls - ended', field: 'currentCalls' },
  /* 24 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 149, column: 9, text: 'inheritedCalls := inheritedCalls - ended', field: 'inheritedCalls' },
  /* 25 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 150, column: 9, text: 'orphanedCalls := orphanedCalls - ended', field: 'orphanedCalls' },
  /* 26 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 157, column: 5, text: 'proposals[node].awaited := proposals[node].awaited - { from }', field: 'proposals' },
  /* 27 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 158, column: 10, text: 'proposals[node].awaited == {}', reason: 'other members have yet to consent' },
  /* 28 */ { kind: 'if', file: 'spec/cluster/fencer/consent.mu', line: 160, column: 8, text: 'not armed(freshConsent(node))' },
  /* 29 */ { kind: 'assign', file, line: 97, column: 5, text: 'ordered := ordered - { node }', field: 'ordered' },
  /* 30 */ { kind: 'if', file, line: 104, column: 10, text: 'request.action == "on" and needed[node].action != "on"' },
  /* 31 */ { kind: 'assign', file, line: 105, column: 9, text: 'ordered := ordered - { node }', field: 'ordered' },
  /* 32 */ { kind: 'if', file, line: 111, column: 10, text: 'node not in keys(requests) or requests[node].action != rotation.request.action' },
  /* 33 */ { kind: 'assign', file, line: 112, column: 9, text: 'rotations := rotations - { node }', field: 'rotations' },
  /* 34 */ { kind: 'if', file, line: 118, column: 10, text: 'node in keys(rotations)' },
  /* 35 */ { kind: 'assign', file, line: 119, column: 9, text: 'rotations[node].request := request', field: 'rotations' },
  /* 36 */ { kind: 'assign', file, line: 121, column: 9, text: 'rotations[node] := Rotation( request: request, fencers: fencersOf(node, request.action), succeeded: {}, failed: false )', field: 'rotations' },
  /* 37 */ { kind: 'when', file, line: 134, column: 10, text: 'rotation.fencers[0] == self', reason: 'another member has its turn' },
  /* 38 */ { kind: 'when', file, line: 135, column: 10, text: 'node not in undelivered', reason: 'the target has just been fenced, and that result will end the request' },
  /* 39 */ { kind: 'assign', file, line: 190, column: 5, text: 'incarnations[from] := report.since', field: 'incarnations' },
  /* 40 */ { kind: 'assign', file, line: 191, column: 5, text: 'rebooters := rebooters + { target: from for target in keys(report.rebooting) }', field: 'rebooters' },
  /* 41 */ { kind: 'when', file, line: 203, column: 10, text: 'node in keys(rotations) and rotations[node].fencers[0] == from', reason: 'the request was withdrawn' },
  /* 42 */ { kind: 'if', file, line: 207, column: 8, text: 'rest == []' },
  /* 43 */ { kind: 'assign', file, line: 208, column: 7, text: 'rotations[node] := rotation with { fencers: all, succeeded: {}, failed: true, tried: None }', field: 'rotations' },
  /* 44 */ { kind: 'if', file, line: 211, column: 10, text: 'all[0] == self' },
  /* 45 */ { kind: 'if', file, line: 212, column: 10, text: 'node in keys(ordered)' },
  /* 46 */ { kind: 'assign', file, line: 214, column: 7, text: 'rotations[node] := rotation with { fencers: rest, succeeded: rotation.succeeded + succeeded }', field: 'rotations' },
  /* 47 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 44, column: 10, text: 'storedCalls != {}', reason: 'no call was in flight' },
  /* 48 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 66, column: 5, text: 'inheritedCalls := inheritedCalls - { call }', field: 'inheritedCalls' },
  /* 49 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 69, column: 10, text: 'call in orphanedCalls', reason: 'no report has waited for this call' },
  /* 50 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 70, column: 5, text: 'orphanedCalls := orphanedCalls - { call }', field: 'orphanedCalls' },
  /* 51 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 80, column: 10, text: 'formed is Some(ring) and inheritedCalls != {}', reason: 'there is nothing to pass on' },
  /* 52 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 80, column: 35, text: 'inheritedCalls != {}', reason: 'there is nothing to pass on' },
  /* 53 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 84, column: 5, text: 'ringQuorate := Some(quorate)', field: 'ringQuorate' },
  /* 54 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 85, column: 5, text: 'newcomers := {}', field: 'newcomers' },
  /* 55 */ { kind: 'if', file: 'spec/cluster/fencer/consent.mu', line: 87, column: 10, text: 'proposal.awaited == {}' },
  /* 56 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 92, column: 5, text: 'proposals[proposal.node] := Proposal(call: proposal, deserted: deserted, awaited: {})', field: 'proposals' },
  /* 57 */ { kind: 'when', file: 'spec/cluster/fencer/consent.mu', line: 116, column: 10, text: 'node in proposed', reason: 'no member knows of a call' },
  /* 58 */ { kind: 'assign', file: 'spec/cluster/fencer/consent.mu', line: 117, column: 5, text: 'proposed[node] := false', field: 'proposed' },
  /* 59 */ { kind: 'assign', file, line: 62, column: 5, text: 'formed := Some(ring)', field: 'formed' },
  /* 60 */ { kind: 'assign', file, line: 64, column: 5, text: 'needed := {}', field: 'needed' },
  /* 61 */ { kind: 'assign', file, line: 65, column: 5, text: 'ordered := {}', field: 'ordered' },
  /* 62 */ { kind: 'assign', file, line: 66, column: 5, text: 'rotations := {}', field: 'rotations' },
  /* 63 */ { kind: 'assign', file, line: 67, column: 5, text: 'rebooters := {}', field: 'rebooters' },
  /* 64 */ { kind: 'assign', file, line: 68, column: 5, text: 'undelivered := {}', field: 'undelivered' },
  /* 65 */ { kind: 'assign', file, line: 69, column: 5, text: 'joined := members', field: 'joined' },
  /* 66 */ { kind: 'assign', file, line: 79, column: 5, text: 'needed := requests', field: 'needed' },
  /* 67 */ { kind: 'where', file, line: 84, column: 45, text: 'open.action != "on"' },
  /* 68 */ { kind: 'if', file, line: 85, column: 10, text: 'request.action == "on"' },
  /* 69 */ { kind: 'when', file, line: 86, column: 12, text: 'request.action != "on" and not alsoAnswers(open.action, request.action)', reason: 'the open request stands' },
  /* 70 */ { kind: 'assign', file, line: 88, column: 5, text: 'ordered[node] := request', field: 'ordered' },
  /* 71 */ { kind: 'if', file, line: 94, column: 8, text: 'node in keys(ordered)' },
  /* 72 */ { kind: 'if', file, line: 151, column: 8, text: 'done and action != "on"' },
  /* 73 */ { kind: 'assign', file, line: 151, column: 34, text: 'undelivered := undelivered + { node }', field: 'undelivered' },
  /* 74 */ { kind: 'if', file, line: 152, column: 8, text: 'action != "on"' },
  /* 75 */ { kind: 'where', file, line: 154, column: 40, text: 'not done and node in rotations and remaining(node, self, succeeded) != []' },
  /* 76 */ { kind: 'where', file, line: 162, column: 41, text: 'done and from == self' },
  /* 77 */ { kind: 'assign', file, line: 163, column: 7, text: 'undelivered := undelivered - { node }', field: 'undelivered' },
  /* 78 */ { kind: 'where', file, line: 165, column: 49, text: 'done' },
  /* 79 */ { kind: 'where', file, line: 169, column: 35, text: 'not done and isUnfencing(node)' },
  /* 80 */ { kind: 'where', file, line: 170, column: 43, text: 'not done' },
  /* 81 */ { kind: 'where', file, line: 171, column: 32, text: 'node in keys(ordered)' },
  /* 82 */ { kind: 'assign', file, line: 172, column: 9, text: 'needed := needed - { node }', field: 'needed' },
  /* 83 */ { kind: 'where', file, line: 175, column: 34, text: 'not done' },
  /* 84 */ { kind: 'where', file, line: 176, column: 31, text: 'node in ordered and isUnfencing(node)' },
  /* 85 */ { kind: 'assign', file, line: 177, column: 9, text: 'needed := needed - { node }', field: 'needed' },
  /* 86 */ { kind: 'where', file, line: 180, column: 52, text: 'Some(ring) == formed and isUnfencing(node)' },
  /* 87 */ { kind: 'assign', file, line: 181, column: 9, text: 'rotations[node].tried := Some((rotations[node].tried ?? {}) + { from })', field: 'rotations' },
  /* 88 */ { kind: 'where', file, line: 184, column: 43, text: 'Some(ring) == formed' },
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
  imports: 'c9145ab938c27f4d',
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
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
