// Written by `npm run gen` from spec/cluster/remote-nodes.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  among,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  intersect,
  keepKeys,
  keysOf,
  mapValues,
  meets,
  merge,
  pairs,
  put,
  size,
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
import { type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type CallFenceAgent,
  CallFenceAgentShape,
  type FenceAgentResult,
  FenceAgentResultShape,
  type SwitchedOffLate,
  SwitchedOffLateShape,
} from '../cluster/fencer.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type CommandSatellite,
  CommandSatelliteShape,
  type ControllerMessage,
  type FallbackBegun,
  FallbackBegunShape,
  type FencingNeeded,
  FencingNeededShape,
  type GraceRenewed,
  GraceRenewedShape,
  type Planned,
  PlannedShape,
  type Proceed,
  ProceedShape,
  type RemoteFound,
  RemoteFoundShape,
  type RemoteLost,
  RemoteLostShape,
  type RemoteResult,
  RemoteResultShape,
  type RemoteShutdownRequested,
  RemoteShutdownRequestedShape,
  type RemotesSeen,
  RemotesSeenShape,
  type RemotesSettled,
  RemotesSettledShape,
  type SatellitesExpected,
  SatellitesExpectedShape,
  type SatellitesSupported,
  SatellitesSupportedShape,
  type Synchronized,
  SynchronizedShape,
  satellitesOf,
} from '../cluster/messages.ts'
import { type Job, JobShape } from '../cluster/outcomes.ts'
import { type RecoveryHint, RecoveryHintShape, recoveryHintsOn, settlingStopsDue } from '../cluster/recovery.ts'
import {
  type Directive,
  DirectiveShape,
  type RemoteCommand,
  RemoteCommandShape,
  type RemoteReport,
  type RemoteSession,
  RemoteSessionShape,
  type RequestState,
  RequestStateShape,
  type RestartsPromised,
  RestartsPromisedShape,
  type SendReport,
  SendReportShape,
  type SettleStop,
  SettleStopShape,
} from '../cluster/remote-messages.ts'
import { type CibLoaded, CibLoadedShape, type SaveCib, SaveCibShape } from '../cluster/replication.ts'
import { type Revision, RevisionShape } from '../cluster/revisions.ts'
import { $hashes } from '../hashes.ts'
import { type Linked, LinkedShape, type Unlinked, UnlinkedShape } from '../satellite/satellite.ts'
import {
  type Regular,
  RegularShape,
  type Ring,
  RingShape,
  type Transitional,
  TransitionalShape,
} from '../totem/types.ts'

/**
 * The ring's side of satellites that run resources, which are comparable to Pacemaker Remote nodes. `cluster/remote-executor` is the
 * satellite's side, and `cluster/remote-messages` has the messages between the two.
 *
 * Like a member, a satellite is the authority on its own resource history. It reports that history in full at the start of each
 * *session*, which ends with the ring, the connection or the satellite's daemon. Nothing is retransmitted. An action that was
 * lost with a connection is missing from the next report, so the next transition schedules it again. An action that arrived appears in
 * the report as pending or with its result.
 *
 * A normal run:
 *
 * 1. On a new ring, the members exchange `OverdueSatellites`. The controller then lists the CIB's satellites in `SatellitesExpected`.
 * 2. Each parent (a member to which satellites are attached) multicasts its connections (`ConnectionChanges`), which starts their
 * sessions, and sends `RequestState` to those satellites.
 * 3. A satellite answers with its whole state (`SendReport`), which its parent multicasts (`RelayedReport`).
 * 4. Every member stores that the satellite is back, and multicasts `StoredAck`. After the last of these, the controller may `Proceed`.
 * 5. The parent sends the satellite its actions (`RemoteCommand`), and relays the results.
 *
 * No transition is computed while a satellite that may have active resources has not reported. After a short delay
 * (`ResumeWithoutSatellites`), transitions may resume with the actions that do not depend on it (see `cluster/remote-grace`). After
 * the grace period (`GracePeriodOver`) it is lost, and is fenced.
 *
 * `RemoteRules` and the models derived from it (cluster/models/remote) check that a resource is active at most once (`once`) and that the
 * members' replicas agree (`agreed`). In addition, a change of parent neither stops a resource nor fences the satellite (`untouched`,
 * in `RemoteOrphaned`), a satellite is not fenced during its grace period (`patient`, in `RemoteUnrelated`), and no action reaches it
 * before all members have stored its return (`storedByAll`, in `RemoteNoted`).
 */

const file = 'spec/cluster/remote-nodes.mu'
const { delay, int, min, valueAt } = partialOps(file)

/**
 * Asks the parent's runtime to add the agent's parameters to a command. The answers (`Prepared`) keep the order of the requests.
 */
export type Prepare = Rec & {
  readonly kind: 'Prepare'
  readonly satellite: NodeId
  /** session */ readonly tenure: RemoteSession
  readonly directive: Directive
  readonly notice: RecoveryHint | null
}

export type Prepared = Rec & {
  readonly kind: 'Prepared'
  readonly satellite: NodeId
  /** session */ readonly tenure: RemoteSession
  readonly directive: Directive
  readonly notice: RecoveryHint | null
  readonly call: string
}

/** For the log: the grace period of these satellites has ended. */
export type GraceExpired = Rec & { readonly kind: 'GraceExpired'; readonly satellites: SortedSet<NodeId> }

/**
 * A satellite's current session: its parent, the session's serial number, and whether its whole state has been delivered.
 */
export type RemoteSessionState = Rec & { readonly parent: NodeId; readonly serial: number; readonly reported: boolean }

export const PrepareShape: RecordShape = {
  kind: 'record',
  name: 'Prepare',
  tag: true,
  fields: [
    { name: 'satellite', shape: { kind: 'node' } },
    { name: 'tenure', source: 'session', shape: RemoteSessionShape },
    { name: 'directive', shape: DirectiveShape },
    { name: 'notice', shape: { kind: 'option', of: RecoveryHintShape } },
  ],
}

export const PreparedShape: RecordShape = {
  kind: 'record',
  name: 'Prepared',
  tag: true,
  fields: [
    { name: 'satellite', shape: { kind: 'node' } },
    { name: 'tenure', source: 'session', shape: RemoteSessionShape },
    { name: 'directive', shape: DirectiveShape },
    { name: 'notice', shape: { kind: 'option', of: RecoveryHintShape } },
    { name: 'call', shape: { kind: 'text' } },
  ],
}

export const GraceExpiredShape: RecordShape = {
  kind: 'record',
  name: 'GraceExpired',
  tag: true,
  fields: [{ name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const RemoteSessionStateShape: RecordShape = {
  kind: 'record',
  name: 'Liaison',
  source: 'RemoteSessionState',
  tag: false,
  fields: [
    { name: 'parent', shape: { kind: 'node' } },
    { name: 'serial', shape: { kind: 'int' } },
    { name: 'reported', shape: { kind: 'bool' } },
  ],
}

const gracePeriod$ = maker<Named>('kind')
const resumeDelay$ = maker<Named>('kind')
const switchOffExpiry$ = maker<Named>('kind')
const Ring$ = maker<Ring>('rep', 'seq')
const CallsInFlight$ = maker<ControllerMessage>('kind', 'ring', 'satellites')
const Announce$ = maker<Announce>('kind', 'word')
const OverdueSatellites$ = maker<ControllerMessage>('kind', 'ring', 'satellites', 'vetted')
const SatellitesSupported$ = maker<SatellitesSupported>('kind')
const RelayedReport$ = maker<ControllerMessage>('kind', 'satellite', 'tenure', 'account')
const GraceExpired$ = maker<GraceExpired>('kind', 'satellites')
const RebootOver$ = maker<ControllerMessage>('kind', 'node')
const ResumeWithoutSatellites$ = maker<ControllerMessage>('kind', 'ring')
const GracePeriodOver$ = maker<ControllerMessage>('kind', 'ring', 'satellites')
const RemoteSession$ = maker<RemoteSession>('ring', 'serial')
const SettleStop$ = maker<SettleStop>('kind', 'session', 'job', 'notice')
const Dismiss$ = maker<Directive>('kind')
const Prepare$ = maker<Prepare>('kind', 'satellite', 'tenure', 'directive', 'notice')
const RemoteCommand$ = maker<RemoteCommand>('kind', 'tenure', 'directive', 'notice', 'call')
const ConnectionChanges$ = maker<ControllerMessage>('kind', 'ring', 'gained', 'broken')
const RemoteSessionState$ = maker<RemoteSessionState>('parent', 'serial', 'reported')
const RequestState$ = maker<RequestState>('kind', 'tenure', 'defined')
const RemoteLost$ = maker<RemoteLost>('kind', 'node')
const RemoteFound$ = maker<RemoteFound>('kind', 'node', 'own')
const RemoteResult$ = maker<RemoteResult>('kind', 'node', 'job', 'ending')
const RemoteShutdownRequested$ = maker<RemoteShutdownRequested>('kind', 'node')
const RemotesSeen$ = maker<RemotesSeen>('kind', 'nodes')
const StoredAck$ = maker<ControllerMessage>('kind', 'ring')
const Proceed$ = maker<Proceed>('kind', 'without')

export type RemoteNodesPhase = 'Dormant' | 'Tracking'

export interface RemoteNodesConfig {}

export interface RemoteNodesState {
  readonly phase: RemoteNodesPhase
  /** The current ring. */
  readonly current: Ring
  /** Its members. */
  readonly peers: SortedSet<NodeId>
  /** The members that have shown on this ring that they track the satellites of the CIB. */
  readonly capable: SortedSet<NodeId>
  /**
   * Satellites whose grace period has ended; `None` until this partition may fence, a satellite reports, or a member supplies a set.
   */
  readonly overdue: SortedSet<NodeId> | null
  /**
   * The intersection of the `overdue` sets that members report on a new ring. These satellites get no new grace period.
   */
  readonly agreed: SortedSet<NodeId> | null
  /**
   * Satellites that have been probed under the current configuration, and have stopped every resource that it bans. They cannot have
   * received an action of a later configuration, because all members store a configuration before such actions are sent.
   */
  readonly vetted: SortedSet<NodeId>
  /** The union of the `vetted` sets that members report on a new ring. */
  readonly vouched: SortedSet<NodeId>
  /** For each resource, the revision at which its parameters last changed. */
  readonly defined: SortedMap<string, Revision>
  /** The satellites that are connected to this node. */
  readonly linked: SortedSet<NodeId>
  /**
   * The nodes for which this node's fencer waits for a device, and those of them that it has reported on this ring.
   */
  readonly calling: SortedSet<NodeId>
  readonly reportedCalls: SortedSet<NodeId>
  /** For each member, the satellites for which it still waits for a device that it called on an earlier ring. */
  readonly earlierCalls: SortedMap<NodeId, SortedSet<NodeId>>
  /** The satellites of the CIB. */
  readonly listed: SortedSet<NodeId>
  /** This partition may fence. */
  readonly acts: boolean
  /** The `satellite-grace` property. */
  readonly grace: number
  /** The number of `ConnectionChanges` delivered on this ring, which numbers the sessions. */
  readonly serial: number
  /** The current session of each satellite that has one. */
  /** remoteSessions */ readonly liaisons: SortedMap<NodeId, RemoteSessionState>
  /** Satellites that may have active resources and have not reported. */
  readonly awaited: SortedSet<NodeId>
  /** Those of `awaited` for which the timer `gracePeriod` is running. */
  readonly timed: SortedSet<NodeId>
  /** Those of `awaited` without which transitions continue. */
  readonly excused: SortedSet<NodeId>
  /** The timer `resumeDelay` has been started to excuse the others. */
  /** resumePending */ readonly lulling: boolean
  /**
   * Satellites that have reported and wait for the next round of `StoredAck`. No action is sent to a satellite until every member has
   * stored its return, and has invalidated any attempt of its own to fence it.
   */
  /** unstored */ readonly unnoted: SortedSet<NodeId>
  /** The satellites that the current round covers. */
  /** storing */ readonly noting: SortedSet<NodeId>
  /** The members whose `StoredAck` is outstanding in the current round. */
  readonly silent: SortedSet<NodeId>
  /** The configuration has changed since the last round began, so another round is needed. */
  readonly revised: boolean
  /** New connections of this node that have not been multicast yet. */
  readonly gained: SortedSet<NodeId>
  /** Broken connections of this node that have not been multicast yet. */
  readonly broken: SortedSet<NodeId>
  /** A `ConnectionChanges` of this node is in flight. Further changes wait, and are sent in one batch. */
  readonly announcing: boolean
  /** The current transition's recovery hints for the stops on each connected satellite. */
  readonly notices: SortedMap<NodeId, SortedMap<Job, RecoveryHint>>
  /** For each satellite of this parent, the stops whose agents wait for a restart or a settling stop. */
  readonly promises: SortedMap<NodeId, SortedSet<Job>>
  /** Satellites that reconnected while this node was fencing them, and that the device then switched off. */
  readonly switchedOff: SortedSet<NodeId>
  /**
   * Satellites whose grace period was recently skipped for that reason. One that boots before its loss is detected reconnects
   * during each fencing, so skipping it again would repeat the fencing for ever.
   */
  readonly graceSkipped: SortedSet<NodeId>
  /**
   * Satellites that the transition is fencing. Their reports are not accepted, until an attempt fails after such a report.
   */
  readonly beingFenced: SortedSet<NodeId>
  /** The satellites for which the transition last requested fencing, and those whose report was not accepted. */
  readonly requested: SortedSet<NodeId>
  readonly turnedAway: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type RemoteNodesGiven = Given<RemoteNodesConfig>
type RemoteNodesReading = Reading<RemoteNodesConfig, RemoteNodesState>
type RemoteNodesWork = Work<RemoteNodesConfig, RemoteNodesState>

/** The grace period. */
const gracePeriod: Named = gracePeriod$({ kind: 'patience' })

/**
 * The delay before transitions resume without the missing satellites. Most return sooner, and each later return costs a transition.
 */
const resumeDelay: Named = resumeDelay$({ kind: 'lull' })

/** How long `switchedOff` is remembered. It exceeds the time that a parent needs to detect a silent satellite. */
const switchOffExpiry: Named = switchOffExpiry$({ kind: 'suspicion' })

/** The state before `start`. */
function fresh({ self }: RemoteNodesGiven): RemoteNodesState {
  return {
    phase: 'Dormant',
    current: Ring$({ rep: self, seq: 0 }),
    peers: emptySet<NodeId>(),
    capable: emptySet<NodeId>(),
    overdue: null,
    agreed: null,
    vetted: emptySet<NodeId>(),
    vouched: emptySet<NodeId>(),
    defined: emptyMap<string, Revision>(),
    linked: emptySet<NodeId>(),
    calling: emptySet<NodeId>(),
    reportedCalls: emptySet<NodeId>(),
    earlierCalls: emptyMap<NodeId, SortedSet<NodeId>>(),
    listed: emptySet<NodeId>(),
    acts: false,
    grace: 0,
    serial: 0,
    liaisons: emptyMap<NodeId, RemoteSessionState>(),
    awaited: emptySet<NodeId>(),
    timed: emptySet<NodeId>(),
    excused: emptySet<NodeId>(),
    lulling: false,
    unnoted: emptySet<NodeId>(),
    noting: emptySet<NodeId>(),
    silent: emptySet<NodeId>(),
    revised: false,
    gained: emptySet<NodeId>(),
    broken: emptySet<NodeId>(),
    announcing: false,
    notices: emptyMap<NodeId, SortedMap<Job, RecoveryHint>>(),
    promises: emptyMap<NodeId, SortedSet<Job>>(),
    switchedOff: emptySet<NodeId>(),
    graceSkipped: emptySet<NodeId>(),
    beingFenced: emptySet<NodeId>(),
    requested: emptySet<NodeId>(),
    turnedAway: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: RemoteNodesState): Open<RemoteNodesState> {
  return {
    phase: state.phase,
    current: state.current,
    peers: state.peers,
    capable: state.capable,
    overdue: state.overdue,
    agreed: state.agreed,
    vetted: state.vetted,
    vouched: state.vouched,
    defined: state.defined,
    linked: state.linked,
    calling: state.calling,
    reportedCalls: state.reportedCalls,
    earlierCalls: state.earlierCalls,
    listed: state.listed,
    acts: state.acts,
    grace: state.grace,
    serial: state.serial,
    liaisons: state.liaisons,
    awaited: state.awaited,
    timed: state.timed,
    excused: state.excused,
    lulling: state.lulling,
    unnoted: state.unnoted,
    noting: state.noting,
    silent: state.silent,
    revised: state.revised,
    gained: state.gained,
    broken: state.broken,
    announcing: state.announcing,
    notices: state.notices,
    promises: state.promises,
    switchedOff: state.switchedOff,
    graceSkipped: state.graceSkipped,
    beingFenced: state.beingFenced,
    requested: state.requested,
    turnedAway: state.turnedAway,
    armed: state.armed,
  }
}

/** Fields that are tied to other phases go back to what they were at first; whether any was not there. */
function settle(state: Open<RemoteNodesState>, first: RemoteNodesState): boolean {
  const { phase } = state
  let settled = false
  if (phase !== 'Tracking' && !same(state.listed, first.listed)) {
    state.listed = first.listed
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.acts, first.acts)) {
    state.acts = first.acts
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.grace, first.grace)) {
    state.grace = first.grace
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.serial, first.serial)) {
    state.serial = first.serial
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.liaisons, first.liaisons)) {
    state.liaisons = first.liaisons
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.awaited, first.awaited)) {
    state.awaited = first.awaited
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.timed, first.timed)) {
    state.timed = first.timed
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.excused, first.excused)) {
    state.excused = first.excused
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.lulling, first.lulling)) {
    state.lulling = first.lulling
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.unnoted, first.unnoted)) {
    state.unnoted = first.unnoted
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.noting, first.noting)) {
    state.noting = first.noting
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.silent, first.silent)) {
    state.silent = first.silent
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.revised, first.revised)) {
    state.revised = first.revised
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.gained, first.gained)) {
    state.gained = first.gained
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.broken, first.broken)) {
    state.broken = first.broken
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.announcing, first.announcing)) {
    state.announcing = first.announcing
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.notices, first.notices)) {
    state.notices = first.notices
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.promises, first.promises)) {
    state.promises = first.promises
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.switchedOff, first.switchedOff)) {
    state.switchedOff = first.switchedOff
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.graceSkipped, first.graceSkipped)) {
    state.graceSkipped = first.graceSkipped
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.beingFenced, first.beingFenced)) {
    state.beingFenced = first.beingFenced
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.requested, first.requested)) {
    state.requested = first.requested
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.turnedAway, first.turnedAway)) {
    state.turnedAway = first.turnedAway
    settled = true
  }
  return settled
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: RemoteNodesPhase): Reaction<RemoteNodesWork> {
  return match<string, Reaction<RemoteNodesWork>>(name)
    .with('start', () => () => {})
    .with('CibLoaded', () => (x, { body }) => onCibLoaded(x, body as CibLoaded))
    .with('SaveCib', () => (x, { body }) => onSaveCib(x, body as SaveCib))
    .with('RemotesSettled', () => (x, { body }) => onRemotesSettled(x, body as RemotesSettled))
    .with('Transitional', () => x => onTransitional(x))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Synchronized', () => (x, { body }) => onSynchronized(x, body as Synchronized))
    .with('Announced', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Dormant', () => (x, { body }) => onAnnouncedInDormant(x, body as Announced))
      .with('Tracking', () => (x, { body }) => onAnnouncedInTracking(x, body as Announced))
      .exhaustive())
    .with('Expecting', () => (x, { body }) => onSatellitesExpected(x, body as SatellitesExpected))
    .with('GraceRenewed', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => (x, { body }) => onGraceRenewed(x, body as GraceRenewed))
      .with('Dormant', () => ignoring('the CIB has no satellites'))
      .exhaustive())
    .with('Linked', () => (x, { body }) => onLinked(x, body as Linked))
    .with('Unlinked', () => (x, { body }) => onUnlinked(x, body as Unlinked))
    .with('Render', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => (x, { body, from }) => onSendReport(x, body as SendReport, from))
      .with('Dormant', () => ignoring('the next session begins with a full report'))
      .exhaustive())
    .with('FencingNeeded', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => (x, { body }) => onFencingNeeded(x, body as FencingNeeded))
      .with('Dormant', () => ignoring('the CIB has no satellites'))
      .exhaustive())
    .with('Shoot', () => (x, { body }) => onCallFenceAgent(x, body as CallFenceAgent))
    .with('Shot', () => (x, { body }) => onFenceAgentResult(x, body as FenceAgentResult))
    .with('SwitchedOffLate', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => (x, { body }) => onSwitchedOffLate(x, body as SwitchedOffLate))
      .with('Dormant', () => ignoring('the next ring gives every satellite a grace period'))
      .exhaustive())
    .with('suspicion', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => x => onSwitchOffExpiry(x))
      .with('Dormant', () => ignoring('a new ring was installed meanwhile'))
      .exhaustive())
    .with('lull', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => x => onResumeDelay(x))
      .with('Dormant', () => ignoring('a new ring was installed meanwhile'))
      .exhaustive())
    .with('patience', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => x => onGracePeriod(x))
      .with('Dormant', () => ignoring('a new ring was installed meanwhile'))
      .exhaustive())
    .with('Planned', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => (x, { body }) => onPlanned(x, body as Planned))
      .with('Dormant', () => ignoring('the CIB has no satellites'))
      .exhaustive())
    .with('RestartsPromised', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => (x, { body, from }) => onRestartsPromised(x, body as RestartsPromised, from))
      .with('Dormant', () => ignoring('the next session begins with a full report'))
      .exhaustive())
    .with('FallbackBegun', () => x => onFallbackBegun(x))
    .with('Directed', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => (x, { body }) => onCommandSatellite(x, body as CommandSatellite))
      .with('Dormant', () => ignoring('the CIB has no satellites'))
      .exhaustive())
    .with('Prepared', () => (x, { body }) => onPrepared(x, body as Prepared))
    .otherwise(() => ignoring('not handled here'))
}

function onCibLoaded(x: RemoteNodesWork, { stored }: CibLoaded): void {
  const { state } = x
  if (!x.asked(56, stored !== null)) return x.refuse(56) // no configuration is stored yet
  if (stored !== null) {
    state.defined = x.wrote(57, stored.current.defined)
  } else {}
}

function onSaveCib(x: RemoteNodesWork, { stored }: SaveCib): void {
  const { state } = x
  state.defined = x.wrote(58, stored.current.defined)
  state.vetted = x.wrote(59, emptySet<NodeId>())
  // all members store it before they report overdue satellites
  if (!x.asked(60, state.phase === 'Tracking')) return x.refuse(60)
  state.revised = x.wrote(61, true)
}

function onRemotesSettled(x: RemoteNodesWork, { nodes }: RemotesSettled): void {
  const { state } = x
  state.vetted = x.wrote(62, union(state.vetted, nodes))
}

function onTransitional(x: RemoteNodesWork): void {
  suspend(x, emptySet<NodeId>())
}

function onRegular(x: RemoteNodesWork, { ring, members }: Regular): void {
  const { state } = x
  suspend(x, members)
  state.current = x.wrote(63, ring)
}

function onSynchronized(x: RemoteNodesWork, { cluster }: Synchronized): void {
  const { state } = x
  // the CIB has no satellites, or the ring has ended
  if (!x.asked(64, size(satellitesOf(cluster)) !== 0 && size(state.peers) !== 0)) return x.refuse(64)
  state.reportedCalls = x.wrote(65, intersect(state.calling, satellitesOf(cluster)))
  if (x.asked(66, size(state.reportedCalls) !== 0)) {
    x.emit(Announce$({
      kind: 'Announce',
      word: CallsInFlight$({ kind: 'CallsInFlight', ring: state.current, satellites: state.reportedCalls }),
    }))
  }
  x.emit(Announce$({
    kind: 'Announce',
    word: OverdueSatellites$({ kind: 'Misses', ring: state.current, satellites: state.overdue, vetted: state.vetted }),
  }))
}

function onAnnouncedInDormant(x: RemoteNodesWork, { word: msg, from: from2 }: Announced): void {
  const { state } = x
  matched: {
    if (msg.kind === 'CallsInFlight') {
      const { ring: its, satellites: calls } = msg
      if (x.asked(67, same(its, state.current))) {
        state.earlierCalls = x.wrote(68, put(state.earlierCalls, from2, calls))
        break matched
      }
    }
    {
      break matched
    }
  }
  if (msg.kind === 'RebootOver') {
    const { node } = msg
    endCall(x, from2, node)
  } else {}
  // the message is for another machine, or from an earlier ring
  if (!x.asked(69, msg.kind === 'Misses')) return x.refuse(69)
  if (msg.kind === 'Misses') {
    const { ring, satellites, vetted: theirs } = msg
    // the message is for another machine, or from an earlier ring
    if (!x.asked(70, same(ring, state.current) && has(state.peers, from2))) return x.refuse(70)
    state.vouched = x.wrote(71, union(state.vouched, theirs))
    if (x.asked(72, satellites !== null)) {
      state.agreed = x.wrote(
        73,
        intersect(state.agreed ?? satellites ?? emptySet<NodeId>(), satellites ?? emptySet<NodeId>()),
      )
    }
    state.capable = x.wrote(74, union(state.capable, setOf<NodeId>([from2])))
    if (x.asked(75, same(state.capable, state.peers))) {
      x.emit(SatellitesSupported$({ kind: 'AllKnowSatellites' }))
    }
  } else {}
}

function onSatellitesExpected(
  x: RemoteNodesWork,
  { satellites, unclean, acting, wait, redefined }: SatellitesExpected,
): void {
  const { state } = x
  if (x.asked(76, state.phase === 'Dormant')) {
    x.become(77, 'Tracking')
    state.overdue = x.wrote(78, state.agreed)
    state.vetted = x.wrote(79, state.vouched)
    if (x.asked(80, !same(state.capable, state.peers))) {
      beginRound(x)
    }
  }
  const added = without(satellites, state.listed)
  state.listed = x.wrote(81, satellites)
  state.acts = x.wrote(82, acting)
  state.grace = x.wrote(83, wait)
  if (x.asked(84, state.acts || state.overdue !== null)) {
    state.overdue = x.wrote(85, intersect(state.overdue ?? emptySet<NodeId>(), unclean))
  }
  for (const s of (redefined ? keysOf(state.liaisons) : without(keysOf(state.liaisons), state.listed)).items) {
    endSession(x, s)
  }
  state.awaited = x.wrote(
    86,
    union(
      intersect(state.awaited, state.listed),
      without(intersect(added, unclean), state.overdue ?? emptySet<NodeId>()),
    ),
  )
  state.gained = x.wrote(87, intersect(union(state.gained, intersect(added, state.linked)), state.listed))
  review(x)
}

function onGraceRenewed(x: RemoteNodesWork, { satellites }: GraceRenewed): void {
  const { state } = x
  const before2 = state.overdue
  if (before2 !== null) {
    state.overdue = x.wrote(88, without(before2, satellites))
  } else {}
  state.awaited = x.wrote(89, union(state.awaited, intersect(satellites, state.listed)))
  state.timed = x.wrote(90, emptySet<NodeId>())
  review(x)
}

function onLinked(x: RemoteNodesWork, { satellite }: Linked): void {
  const { state } = x
  state.linked = x.wrote(91, union(state.linked, setOf<NodeId>([satellite])))
  if (!x.asked(92, state.phase === 'Tracking')) return x.refuse(92) // the connection is announced on the next ring
  state.gained = x.wrote(93, union(state.gained, intersect(setOf<NodeId>([satellite]), state.listed)))
  announce(x)
}

function onUnlinked(x: RemoteNodesWork, { satellite }: Unlinked): void {
  const { state } = x
  state.linked = x.wrote(94, without(state.linked, setOf<NodeId>([satellite])))
  // the next ring is only informed of open connections
  if (!x.asked(95, state.phase === 'Tracking')) return x.refuse(95)
  state.gained = x.wrote(96, without(state.gained, setOf<NodeId>([satellite])))
  state.broken = x.wrote(97, union(state.broken, intersect(setOf<NodeId>([satellite]), state.listed)))
  announce(x)
}

function onSendReport(x: RemoteNodesWork, { tenure: session, account: report }: SendReport, satellite: NodeId): void {
  const { self } = x
  // the report is from an earlier session
  if (!x.asked(98, isCurrentSession(x, satellite, session, self))) return x.refuse(98)
  x.emit(Announce$({
    kind: 'Announce',
    word: RelayedReport$({ kind: 'Relays', satellite, tenure: session, account: report }),
  }))
}

function onAnnouncedInTracking(x: RemoteNodesWork, { word: msg, from: from2 }: Announced): void {
  const { state } = x
  matched: {
    if (msg.kind === 'Connects') {
      const { ring, gained: opened, broken: closed } = msg
      if (x.asked(99, same(ring, state.current))) {
        connect(x, from2, intersect(opened, state.listed), closed)
        break matched
      }
    }
    if (msg.kind === 'Relays') {
      const { satellite, tenure: session, account: report } = msg
      if (x.asked(100, isCurrentSession(x, satellite, session, from2))) {
        deliverReport(x, satellite, report)
        break matched
      }
    }
    if (msg.kind === 'Noted') {
      const { ring: ring2 } = msg
      if (x.asked(101, same(ring2, state.current))) {
        state.silent = x.wrote(102, without(state.silent, setOf<NodeId>([from2])))
        state.capable = x.wrote(103, union(state.capable, setOf<NodeId>([from2])))
        if (x.asked(104, size(state.silent) === 0)) {
          state.noting = x.wrote(105, emptySet<NodeId>())
        }
        break matched
      }
    }
    if (msg.kind === 'GoesOn') {
      const { ring: ring3 } = msg
      if (x.asked(106, same(ring3, state.current) && state.lulling)) {
        state.lulling = x.wrote(107, false)
        state.excused = x.wrote(108, state.awaited)
        break matched
      }
    }
    if (msg.kind === 'GivesUp') {
      const { ring: ring4, satellites } = msg
      if (x.asked(109, same(ring4, state.current) && state.acts && meets(satellites, state.timed))) {
        x.emit(GraceExpired$({ kind: 'GraceExpired', satellites: intersect(satellites, state.timed) }))
        state.overdue = x.wrote(110, union(state.overdue ?? emptySet<NodeId>(), intersect(satellites, state.timed)))
        state.awaited = x.wrote(111, without(state.awaited, intersect(satellites, state.timed)))
        break matched
      }
    }
    if (msg.kind === 'RebootOver') {
      const { node } = msg
      if (x.asked(112, has(state.listed, node))) {
        endCall(x, from2, node)
        if (x.asked(113, !isHeld(x, node))) {
          admit(x, setOf<NodeId>([node]))
        }
        break matched
      }
    }
    if (msg.kind === 'Fenced') {
      const { node: node2, done: done2 } = msg
      if (x.asked(114, !done2 && has(state.turnedAway, node2))) {
        admit(x, setOf<NodeId>([node2]))
        break matched
      }
    }
    {
      return
      break matched
    }
  }
  review(x)
}

/**
 * A satellite that returns while it is being fenced is not used before the device has answered. The call would otherwise reboot it
 * under its new resources, and could not count as its fencing. `RemoteFencedOnce` (cluster/models/remote-fencing) checks that.
 */
function onFencingNeeded(x: RemoteNodesWork, { requests }: FencingNeeded): void {
  const { state } = x
  const now = setOf<NodeId>(
    pairs(keepKeys(requests, state.listed)).filter(([n, request]) => request.action !== 'on').map(([n, request]) => n),
  )
  state.beingFenced = x.wrote(
    115,
    union(
      state.beingFenced,
      without(
        without(now, state.requested),
        setOf<NodeId>(pairs(state.liaisons).filter(([n2, s]) => s.reported).map(([n2, s]) => n2)),
      ),
    ),
  )
  admit(x, without(state.requested, now))
  state.requested = x.wrote(116, now)
  announce(x)
}

function onCallFenceAgent(x: RemoteNodesWork, { node, action }: CallFenceAgent): void {
  const { state } = x
  if (x.asked(117, among<string>(action, 'reboot', 'off'))) {
    state.calling = x.wrote(118, union(state.calling, setOf<NodeId>([node])))
  }
}

function onFenceAgentResult(x: RemoteNodesWork, { node }: FenceAgentResult): void {
  const { state } = x
  if (x.asked(119, has(state.reportedCalls, node))) {
    x.emit(Announce$({ kind: 'Announce', word: RebootOver$({ kind: 'RebootOver', node }) }))
  }
  state.calling = x.wrote(120, without(state.calling, setOf<NodeId>([node])))
  state.reportedCalls = x.wrote(121, without(state.reportedCalls, setOf<NodeId>([node])))
}

function onSwitchedOffLate(x: RemoteNodesWork, { node }: SwitchedOffLate): void {
  const { state } = x
  if (!x.asked(122, has(state.listed, node))) return x.refuse(122) // the node is not a satellite
  // this time the satellite gets its grace period
  if (!x.asked(123, !has(state.graceSkipped, node))) return x.refuse(123)
  state.switchedOff = x.wrote(124, union(state.switchedOff, setOf<NodeId>([node])))
  x.arm(switchOffExpiry, 30000)
  skipGrace(x)
}

function onSwitchOffExpiry(x: RemoteNodesWork): void {
  const { state } = x
  state.switchedOff = x.wrote(125, emptySet<NodeId>())
  state.graceSkipped = x.wrote(126, emptySet<NodeId>())
}

function onResumeDelay(x: RemoteNodesWork): void {
  const { self, state } = x
  // only the member with the lowest id sends this
  if (!x.asked(127, self === min(state.peers, '436:18'))) return x.refuse(127)
  x.emit(Announce$({ kind: 'Announce', word: ResumeWithoutSatellites$({ kind: 'GoesOn', ring: state.current }) }))
}

function onGracePeriod(x: RemoteNodesWork): void {
  const { self, state } = x
  // only the member with the lowest id sends this
  if (!x.asked(128, self === min(state.peers, '441:18'))) return x.refuse(128)
  x.emit(Announce$({
    kind: 'Announce',
    word: GracePeriodOver$({ kind: 'GivesUp', ring: state.current, satellites: state.timed }),
  }))
}

function onPlanned(x: RemoteNodesWork, { transition, cluster }: Planned): void {
  const { state } = x
  state.notices = x.wrote(129, mapValues(keepKeys(cluster.hosts, state.linked), h => recoveryHintsOn(transition, h)))
  for (const [s, h2] of pairs(keepKeys(cluster.hosts, keysOf(state.promises)))) {
    if (x.asked(130, isParentOf(x, s) && valueAt(state.liaisons, s, '451:28').reported)) {
      const session = RemoteSession$({ ring: state.current, serial: valueAt(state.liaisons, s, '452:60').serial })
      for (const [job, notice] of pairs(settlingStopsDue(transition, h2, valueAt(state.promises, s, '453:60')))) {
        x.send(SettleStop$({ kind: 'SettleStop', session, job, notice }), s)
      }
    }
  }
}

/** This message precedes the result of the stop, and so any transition that could abandon the restart. */
function onRestartsPromised(x: RemoteNodesWork, { session, stops }: RestartsPromised, satellite: NodeId): void {
  const { self, state } = x
  // the report is from an earlier session
  if (!x.asked(131, isCurrentSession(x, satellite, session, self))) return x.refuse(131)
  state.promises = x.wrote(
    132,
    size(stops) === 0
      ? dropKeys(state.promises, setOf<NodeId>([satellite]))
      : merge(state.promises, mapOf<NodeId, SortedSet<Job>>([[satellite, stops]])),
  )
}

function onFallbackBegun(x: RemoteNodesWork): void {
  const { state } = x
  state.notices = x.wrote(133, emptyMap<NodeId, SortedMap<Job, RecoveryHint>>())
}

/** Every member sees each command, and the satellite's parent forwards it. `Dismiss` also ends the session. */
function onCommandSatellite(x: RemoteNodesWork, { node, directive }: CommandSatellite): void {
  const { state } = x
  const spared = same(directive, Dismiss$({ kind: 'Dismiss' })) && (has(state.unnoted, node) || has(state.noting, node))
  if (x.asked(134, isParentOf(x, node) && valueAt(state.liaisons, node, '473:29').reported && !spared)) {
    const notice = directive.kind === 'BeginJob'
      ? get(get(state.notices, node) ?? emptyMap<Job, RecoveryHint>(), directive.job)
      : null
    const session = RemoteSession$({ ring: state.current, serial: valueAt(state.liaisons, node, '478:58').serial })
    x.emit(Prepare$({ kind: 'Prepare', satellite: node, tenure: session, directive, notice }))
  }
  if (!x.asked(135, same(directive, Dismiss$({ kind: 'Dismiss' })))) return x.refuse(135) // the session continues
  state.liaisons = x.wrote(136, dropKeys(state.liaisons, setOf<NodeId>([node])))
  state.gained = x.wrote(137, union(state.gained, intersect(setOf<NodeId>([node]), state.linked)))
  state.awaited = x.wrote(138, without(state.awaited, setOf<NodeId>([node])))
  review(x)
}

function onPrepared(x: RemoteNodesWork, { satellite, tenure: session, directive, notice, call }: Prepared): void {
  const { state } = x
  x.send(
    RemoteCommand$({ kind: 'Direct', tenure: session, directive, notice, call }),
    intersect(setOf<NodeId>([satellite]), state.linked),
  )
}

function suspend(x: RemoteNodesWork, members: SortedSet<NodeId>): void {
  const { state } = x
  x.become(0, 'Dormant')
  state.peers = x.wrote(1, members)
  state.capable = x.wrote(2, emptySet<NodeId>())
  state.agreed = x.wrote(3, null)
  state.vouched = x.wrote(4, emptySet<NodeId>())
  state.reportedCalls = x.wrote(5, emptySet<NodeId>())
  state.earlierCalls = x.wrote(6, emptyMap<NodeId, SortedSet<NodeId>>())
  x.cancel(gracePeriod)
  x.cancel(resumeDelay)
  x.cancel(switchOffExpiry)
}

/** Multicasts the changes in this node's connections. */
function announce(x: RemoteNodesWork): void {
  const { state } = x
  // nothing has changed, or an announcement is in flight
  if (!x.asked(7, !state.announcing && size(union(state.gained, state.broken)) !== 0)) return
  x.emit(Announce$({
    kind: 'Announce',
    word: ConnectionChanges$({ kind: 'Connects', ring: state.current, gained: state.gained, broken: state.broken }),
  }))
  state.announcing = x.wrote(8, true)
  state.gained = x.wrote(9, emptySet<NodeId>())
  state.broken = x.wrote(10, emptySet<NodeId>())
}

/**
 * Applies a `ConnectionChanges`: ends the sessions of the broken connections (`closed`), and starts sessions for the new ones
 * (`opened`).
 */
function connect(x: RemoteNodesWork, parent: NodeId, opened: SortedSet<NodeId>, closed: SortedSet<NodeId>): void {
  const { self, state } = x
  for (const s of intersect(closed, keysOf(state.liaisons)).items) {
    if (x.asked(11, valueAt(state.liaisons, s, '299:10').parent === parent)) {
      endSession(x, s)
    }
  }
  state.serial = x.wrote(12, int(state.serial + 1, '301:15'))
  state.promises = x.wrote(13, dropKeys(state.promises, opened))
  for (const s2 of opened.items) {
    if (x.asked(14, has(keysOf(state.liaisons), s2))) {
      forgetState(x, s2)
    }
    state.liaisons = x.wrote(
      15,
      put(state.liaisons, s2, RemoteSessionState$({ parent, serial: state.serial, reported: false })),
    )
  }
  if (!x.asked(16, parent === self)) return // another node is the parent
  state.announcing = x.wrote(17, false)
  state.gained = x.wrote(18, without(state.gained, intersect(opened, closed)))
  x.send(
    RequestState$({
      kind: 'Enquire',
      tenure: RemoteSession$({ ring: state.current, serial: state.serial }),
      defined: state.defined,
    }),
    intersect(opened, state.linked),
  )
}

/** Marks the state of a satellite that had reported as unknown again. */
function forgetState(x: RemoteNodesWork, satellite: NodeId): void {
  const { state } = x
  if (!x.asked(19, valueAt(state.liaisons, satellite, '315:10').reported)) return // the satellite had not reported
  state.awaited = x.wrote(20, union(state.awaited, setOf<NodeId>([satellite])))
  x.emit(RemoteLost$({ kind: 'RemoteLost', node: satellite }))
}

/** Ends a session. A parent that is still connected to the satellite starts the next one. */
function endSession(x: RemoteNodesWork, satellite: NodeId): void {
  const { state } = x
  forgetState(x, satellite)
  state.liaisons = x.wrote(21, dropKeys(state.liaisons, setOf<NodeId>([satellite])))
  state.gained = x.wrote(22, union(state.gained, intersect(setOf<NodeId>([satellite]), state.linked)))
}

/** Passes a satellite's delivered report to the controller. */
function deliverReport(x: RemoteNodesWork, satellite: NodeId, report: RemoteReport): void {
  const { state } = x
  matched: {
    if (report.kind === 'WholeState') {
      if (x.asked(23, isHeld(x, satellite))) {
        state.turnedAway = x.wrote(24, union(state.turnedAway, setOf<NodeId>([satellite])))
        break matched
      }
    }
    if (report.kind === 'WholeState') {
      const { own } = report
      if (x.asked(25, !valueAt(state.liaisons, satellite, '330:33').reported)) {
        state.liaisons = x.wrote(
          26,
          put(state.liaisons, satellite, alter(valueAt(state.liaisons, satellite, '331:9'), { reported: true })),
        )
        state.unnoted = x.wrote(27, union(state.unnoted, setOf<NodeId>([satellite])))
        state.awaited = x.wrote(28, without(state.awaited, setOf<NodeId>([satellite])))
        state.overdue = x.wrote(29, without(state.overdue ?? emptySet<NodeId>(), setOf<NodeId>([satellite])))
        if (x.asked(30, has(state.excused, satellite))) {
          state.excused = x.wrote(31, emptySet<NodeId>())
        }
        if (x.asked(32, has(state.timed, satellite))) {
          x.arm(gracePeriod, delay(state.grace, '338:33'))
        }
        x.emit(RemoteFound$({ kind: 'RemoteFound', node: satellite, own }))
        break matched
      }
    }
    if (report.kind === 'JobResult') {
      const { job, ending } = report
      if (x.asked(33, valueAt(state.liaisons, satellite, '341:36').reported)) {
        x.emit(RemoteResult$({ kind: 'RemoteRan', node: satellite, job, ending }))
        break matched
      }
    }
    if (report.kind === 'ShutdownWanted') {
      if (x.asked(34, valueAt(state.liaisons, satellite, '346:28').reported)) {
        x.emit(RemoteShutdownRequested$({ kind: 'RemoteRetires', node: satellite }))
        break matched
      }
    }
    {
      // the report is out of sequence
      break matched
    }
  }
}

/**
 * Starts a round of `StoredAck`. That message waits for the save of `seen` (see `savedBefore` in `cluster/stacks`).
 */
function beginRound(x: RemoteNodesWork): void {
  const { state } = x
  state.noting = x.wrote(35, state.unnoted)
  state.unnoted = x.wrote(36, emptySet<NodeId>())
  state.silent = x.wrote(37, state.peers)
  state.revised = x.wrote(38, false)
  x.emit(RemotesSeen$({ kind: 'RemotesSeen', nodes: state.noting }))
  x.emit(Announce$({ kind: 'Announce', word: StoredAck$({ kind: 'Noted', ring: state.current }) }))
}

/**
 * Runs after each event. It starts a round if one is due, adjusts the timers, and lets the controller proceed if nothing is
 * outstanding.
 */
function review(x: RemoteNodesWork): void {
  const { state } = x
  announce(x)
  if (x.asked(39, size(state.silent) === 0 && (size(state.unnoted) !== 0 || state.revised))) {
    beginRound(x)
  }
  state.timed = x.wrote(40, state.acts ? intersect(state.timed, state.awaited) : emptySet<NodeId>())
  if (x.asked(41, size(state.timed) === 0)) {
    x.cancel(gracePeriod)
  }
  if (x.asked(42, state.acts && size(state.timed) === 0 && size(state.awaited) !== 0)) {
    state.timed = x.wrote(43, state.awaited)
    x.arm(gracePeriod, delay(state.grace, '370:7'))
  }
  skipGrace(x)
  const missing = state.acts ? state.awaited : emptySet<NodeId>()
  state.excused = x.wrote(44, intersect(intersect(state.excused, missing), state.vetted))
  const excusable = !same(missing, state.excused) && subset(missing, state.vetted)
  if (x.asked(45, excusable && !state.lulling)) {
    x.arm(resumeDelay, 2000)
  }
  if (x.asked(46, state.lulling && !excusable)) {
    x.cancel(resumeDelay)
  }
  state.lulling = x.wrote(47, excusable)
  if (x.asked(48, size(state.silent) === 0 && same(missing, state.excused))) {
    x.emit(Proceed$({ kind: 'Proceed', without: missing }))
  }
}

function endCall(x: RemoteNodesWork, fencer: NodeId, satellite: NodeId): void {
  const { state } = x
  if (!x.asked(49, has(state.earlierCalls, fencer))) return // the member has reported no call
  state.earlierCalls = x.wrote(
    50,
    put(state.earlierCalls, fencer, without(valueAt(state.earlierCalls, fencer, '401:29'), setOf<NodeId>([satellite]))),
  )
}

/** Accepts these satellites again, and starts a new session for each one whose report was not accepted. */
function admit(x: RemoteNodesWork, satellites: SortedSet<NodeId>): void {
  const { state } = x
  state.beingFenced = x.wrote(51, without(state.beingFenced, satellites))
  for (const s of intersect(intersect(satellites, state.turnedAway), keysOf(state.liaisons)).items) {
    endSession(x, s)
  }
  state.turnedAway = x.wrote(52, without(state.turnedAway, satellites))
}

/**
 * Ends the grace period of satellites that were switched off. They will not find another parent, so their fencing is repeated at
 * once.
 */
function skipGrace(x: RemoteNodesWork): void {
  const { state } = x
  const lost = without(intersect(state.switchedOff, state.timed), keysOf(state.liaisons))
  if (!x.asked(53, size(lost) !== 0)) return // no satellite that was switched off is in its grace period
  state.switchedOff = x.wrote(54, without(state.switchedOff, lost))
  state.graceSkipped = x.wrote(55, union(state.graceSkipped, lost))
  x.arm(switchOffExpiry, 30000)
  x.emit(Announce$({
    kind: 'Announce',
    word: GracePeriodOver$({ kind: 'GivesUp', ring: state.current, satellites: lost }),
  }))
}

/** Whether this is the satellite's current session, with this parent. */
function isCurrentSession(
  { state }: RemoteNodesReading,
  satellite: NodeId,
  session: RemoteSession,
  parent: NodeId,
): boolean {
  const l = get(state.liaisons, satellite)
  if (l !== null) return l.parent === parent && same(session, RemoteSession$({ ring: state.current, serial: l.serial }))
  return false
}

function isParentOf({ self, state }: RemoteNodesReading, satellite: NodeId): boolean {
  return has(keysOf(state.liaisons), satellite) && valueAt(state.liaisons, satellite, '260:80').parent === self
}

function isHeld({ state }: RemoteNodesReading, satellite: NodeId): boolean {
  return has(state.beingFenced, satellite) || state.earlierCalls.values.some(calls => has(calls, satellite))
}

const settings: Settings<RemoteNodesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 160, column: 5, text: 'become Dormant', field: 'phase' },
  /* 1 */ { kind: 'assign', file, line: 161, column: 5, text: 'peers := members', field: 'peers' },
  /* 2 */ { kind: 'assign', file, line: 162, column: 5, text: 'capable := {}', field: 'capable' },
  /* 3 */ { kind: 'assign', file, line: 163, column: 5, text: 'agreed := None', field: 'agreed' },
  /* 4 */ { kind: 'assign', file, line: 164, column: 5, text: 'vouched := {}', field: 'vouched' },
  /* 5 */ { kind: 'assign', file, line: 165, column: 5, text: 'reportedCalls := {}', field: 'reportedCalls' },
  /* 6 */ { kind: 'assign', file, line: 166, column: 5, text: 'earlierCalls := {}', field: 'earlierCalls' },
  /* 7 */ { kind: 'when', file, line: 238, column: 10, text: 'not announcing and gained + broken != {}', reason: 'nothing has changed, or an announcement is in flight' },
  /* 8 */ { kind: 'assign', file, line: 240, column: 5, text: 'announcing := true', field: 'announcing' },
  /* 9 */ { kind: 'assign', file, line: 241, column: 5, text: 'gained := {}', field: 'gained' },
  /* 10 */ { kind: 'assign', file, line: 242, column: 5, text: 'broken := {}', field: 'broken' },
  /* 11 */ { kind: 'if', file, line: 299, column: 10, text: 'remoteSessions[s].parent == parent' },
  /* 12 */ { kind: 'assign', file, line: 301, column: 5, text: 'serial := serial + 1', field: 'serial' },
  /* 13 */ { kind: 'assign', file, line: 302, column: 5, text: 'promises := promises - opened', field: 'promises' },
  /* 14 */ { kind: 'if', file, line: 304, column: 10, text: 's in keys(remoteSessions)' },
  /* 15 */ { kind: 'assign', file, line: 305, column: 7, text: 'remoteSessions[s] := RemoteSessionState(parent: parent, serial: serial, reported: false)', field: 'liaisons' },
  /* 16 */ { kind: 'when', file, line: 307, column: 10, text: 'parent == self', reason: 'another node is the parent' },
  /* 17 */ { kind: 'assign', file, line: 308, column: 5, text: 'announcing := false', field: 'announcing' },
  /* 18 */ { kind: 'assign', file, line: 309, column: 5, text: 'gained := gained - opened & closed', field: 'gained' },
  /* 19 */ { kind: 'when', file, line: 315, column: 10, text: 'remoteSessions[satellite].reported', reason: 'the satellite had not reported' },
  /* 20 */ { kind: 'assign', file, line: 316, column: 5, text: 'awaited := awaited + { satellite }', field: 'awaited' },
  /* 21 */ { kind: 'assign', file, line: 322, column: 5, text: 'remoteSessions := remoteSessions - { satellite }', field: 'liaisons' },
  /* 22 */ { kind: 'assign', file, line: 323, column: 5, text: 'gained := gained + { satellite } & linked', field: 'gained' },
  /* 23 */ { kind: 'where', file, line: 329, column: 27, text: 'isHeld(satellite)' },
  /* 24 */ { kind: 'assign', file, line: 329, column: 48, text: 'turnedAway := turnedAway + { satellite }', field: 'turnedAway' },
  /* 25 */ { kind: 'where', file, line: 330, column: 29, text: 'not remoteSessions[satellite].reported' },
  /* 26 */ { kind: 'assign', file, line: 331, column: 9, text: 'remoteSessions[satellite].reported := true', field: 'liaisons' },
  /* 27 */ { kind: 'assign', file, line: 332, column: 9, text: 'unstored := unstored + { satellite }', field: 'unnoted' },
  /* 28 */ { kind: 'assign', file, line: 333, column: 9, text: 'awaited := awaited - { satellite }', field: 'awaited' },
  /* 29 */ { kind: 'assign', file, line: 334, column: 9, text: 'overdue := Some((overdue ?? {}) - { satellite })', field: 'overdue' },
  /* 30 */ { kind: 'if', file, line: 336, column: 12, text: 'satellite in excused' },
  /* 31 */ { kind: 'assign', file, line: 336, column: 35, text: 'excused := {}', field: 'excused' },
  /* 32 */ { kind: 'if', file, line: 338, column: 12, text: 'satellite in timed' },
  /* 33 */ { kind: 'where', file, line: 341, column: 36, text: 'remoteSessions[satellite].reported' },
  /* 34 */ { kind: 'where', file, line: 346, column: 28, text: 'remoteSessions[satellite].reported' },
  /* 35 */ { kind: 'assign', file, line: 353, column: 5, text: 'storing := unstored', field: 'noting' },
  /* 36 */ { kind: 'assign', file, line: 354, column: 5, text: 'unstored := {}', field: 'unnoted' },
  /* 37 */ { kind: 'assign', file, line: 355, column: 5, text: 'silent := peers', field: 'silent' },
  /* 38 */ { kind: 'assign', file, line: 356, column: 5, text: 'revised := false', field: 'revised' },
  /* 39 */ { kind: 'if', file, line: 365, column: 8, text: 'silent == {} and (unstored != {} or revised)' },
  /* 40 */ { kind: 'assign', file, line: 366, column: 5, text: 'timed := if acts then timed & awaited else {}', field: 'timed' },
  /* 41 */ { kind: 'if', file, line: 367, column: 8, text: 'timed == {}' },
  /* 42 */ { kind: 'if', file, line: 368, column: 8, text: 'acts and timed == {} and awaited != {}' },
  /* 43 */ { kind: 'assign', file, line: 369, column: 7, text: 'timed := awaited', field: 'timed' },
  /* 44 */ { kind: 'assign', file, line: 374, column: 5, text: 'excused := excused & missing & vetted', field: 'excused' },
  /* 45 */ { kind: 'if', file, line: 376, column: 8, text: 'excusable and not resumePending' },
  /* 46 */ { kind: 'if', file, line: 377, column: 8, text: 'resumePending and not excusable' },
  /* 47 */ { kind: 'assign', file, line: 378, column: 5, text: 'resumePending := excusable', field: 'lulling' },
  /* 48 */ { kind: 'if', file, line: 379, column: 8, text: 'silent == {} and missing == excused' },
  /* 49 */ { kind: 'when', file, line: 400, column: 10, text: 'fencer in earlierCalls', reason: 'the member has reported no call' },
  /* 50 */ { kind: 'assign', file, line: 401, column: 5, text: 'earlierCalls[fencer] := earlierCalls[fencer] - { satellite }', field: 'earlierCalls' },
  /* 51 */ { kind: 'assign', file, line: 406, column: 5, text: 'beingFenced := beingFenced - satellites', field: 'beingFenced' },
  /* 52 */ { kind: 'assign', file, line: 408, column: 5, text: 'turnedAway := turnedAway - satellites', field: 'turnedAway' },
  /* 53 */ { kind: 'when', file, line: 428, column: 10, text: 'lost != {}', reason: 'no satellite that was switched off is in its grace period' },
  /* 54 */ { kind: 'assign', file, line: 429, column: 5, text: 'switchedOff := switchedOff - lost', field: 'switchedOff' },
  /* 55 */ { kind: 'assign', file, line: 430, column: 5, text: 'graceSkipped := graceSkipped + lost', field: 'graceSkipped' },
  /* 56 */ { kind: 'when', file, line: 141, column: 10, text: 'stored is Some(s)', reason: 'no configuration is stored yet' },
  /* 57 */ { kind: 'assign', file, line: 142, column: 5, text: 'defined := s.current.defined', field: 'defined' },
  /* 58 */ { kind: 'assign', file, line: 145, column: 5, text: 'defined := stored.current.defined', field: 'defined' },
  /* 59 */ { kind: 'assign', file, line: 146, column: 5, text: 'vetted := {}', field: 'vetted' },
  /* 60 */ { kind: 'when', file, line: 147, column: 10, text: 'phase == Tracking', reason: 'all members store it before they report overdue satellites' },
  /* 61 */ { kind: 'assign', file, line: 148, column: 5, text: 'revised := true', field: 'revised' },
  /* 62 */ { kind: 'assign', file, line: 150, column: 30, text: 'vetted := vetted + nodes', field: 'vetted' },
  /* 63 */ { kind: 'assign', file, line: 157, column: 5, text: 'current := ring', field: 'current' },
  /* 64 */ { kind: 'when', file, line: 173, column: 10, text: 'satellitesOf(cluster) != {} and peers != {}', reason: 'the CIB has no satellites, or the ring has ended' },
  /* 65 */ { kind: 'assign', file, line: 174, column: 5, text: 'reportedCalls := calling & satellitesOf(cluster)', field: 'reportedCalls' },
  /* 66 */ { kind: 'if', file, line: 175, column: 8, text: 'reportedCalls != {}' },
  /* 67 */ { kind: 'where', file, line: 181, column: 45, text: 'its == current' },
  /* 68 */ { kind: 'assign', file, line: 181, column: 62, text: 'earlierCalls[from] := calls', field: 'earlierCalls' },
  /* 69 */ { kind: 'when', file, line: 183, column: 10, text: 'msg is OverdueSatellites(ring, satellites, theirs) and ring == current and from in peers', reason: 'the message is for another machine, or from an earlier ring' },
  /* 70 */ { kind: 'when', file, line: 183, column: 65, text: 'ring == current and from in peers', reason: 'the message is for another machine, or from an earlier ring' },
  /* 71 */ { kind: 'assign', file, line: 185, column: 5, text: 'vouched := vouched + theirs', field: 'vouched' },
  /* 72 */ { kind: 'if', file, line: 186, column: 8, text: 'satellites != None' },
  /* 73 */ { kind: 'assign', file, line: 186, column: 29, text: 'agreed := Some((agreed ?? satellites ?? {}) & (satellites ?? {}))', field: 'agreed' },
  /* 74 */ { kind: 'assign', file, line: 187, column: 5, text: 'capable := capable + { from }', field: 'capable' },
  /* 75 */ { kind: 'if', file, line: 188, column: 8, text: 'capable == peers' },
  /* 76 */ { kind: 'if', file, line: 192, column: 8, text: 'phase == Dormant' },
  /* 77 */ { kind: 'assign', file, line: 193, column: 7, text: 'become Tracking', field: 'phase' },
  /* 78 */ { kind: 'assign', file, line: 194, column: 7, text: 'overdue := agreed', field: 'overdue' },
  /* 79 */ { kind: 'assign', file, line: 195, column: 7, text: 'vetted := vouched', field: 'vetted' },
  /* 80 */ { kind: 'if', file, line: 197, column: 10, text: 'capable != peers' },
  /* 81 */ { kind: 'assign', file, line: 200, column: 5, text: 'listed := satellites', field: 'listed' },
  /* 82 */ { kind: 'assign', file, line: 201, column: 5, text: 'acts := acting', field: 'acts' },
  /* 83 */ { kind: 'assign', file, line: 202, column: 5, text: 'grace := wait', field: 'grace' },
  /* 84 */ { kind: 'if', file, line: 203, column: 8, text: 'acts or overdue != None' },
  /* 85 */ { kind: 'assign', file, line: 203, column: 34, text: 'overdue := Some((overdue ?? {}) & unclean)', field: 'overdue' },
  /* 86 */ { kind: 'assign', file, line: 208, column: 5, text: 'awaited := awaited & listed + (added & unclean - (overdue ?? {}))', field: 'awaited' },
  /* 87 */ { kind: 'assign', file, line: 209, column: 5, text: 'gained := (gained + added & linked) & listed', field: 'gained' },
  /* 88 */ { kind: 'assign', file, line: 214, column: 34, text: 'overdue := Some(before - satellites)', field: 'overdue' },
  /* 89 */ { kind: 'assign', file, line: 215, column: 5, text: 'awaited := awaited + satellites & listed', field: 'awaited' },
  /* 90 */ { kind: 'assign', file, line: 216, column: 5, text: 'timed := {}', field: 'timed' },
  /* 91 */ { kind: 'assign', file, line: 224, column: 5, text: 'linked := linked + { satellite }', field: 'linked' },
  /* 92 */ { kind: 'when', file, line: 225, column: 10, text: 'phase == Tracking', reason: 'the connection is announced on the next ring' },
  /* 93 */ { kind: 'assign', file, line: 226, column: 5, text: 'gained := gained + { satellite } & listed', field: 'gained' },
  /* 94 */ { kind: 'assign', file, line: 230, column: 5, text: 'linked := linked - { satellite }', field: 'linked' },
  /* 95 */ { kind: 'when', file, line: 231, column: 10, text: 'phase == Tracking', reason: 'the next ring is only informed of open connections' },
  /* 96 */ { kind: 'assign', file, line: 232, column: 5, text: 'gained := gained - { satellite }', field: 'gained' },
  /* 97 */ { kind: 'assign', file, line: 233, column: 5, text: 'broken := broken + { satellite } & listed', field: 'broken' },
  /* 98 */ { kind: 'when', file, line: 246, column: 10, text: 'isCurrentSession(satellite, session, self)', reason: 'the report is from an earlier session' },
  /* 99 */ { kind: 'where', file, line: 266, column: 53, text: 'ring == current' },
  /* 100 */ { kind: 'where', file, line: 267, column: 55, text: 'isCurrentSession(satellite, session, from)' },
  /* 101 */ { kind: 'where', file, line: 271, column: 29, text: 'ring == current' },
  /* 102 */ { kind: 'assign', file, line: 272, column: 9, text: 'silent := silent - { from }', field: 'silent' },
  /* 103 */ { kind: 'assign', file, line: 273, column: 9, text: 'capable := capable + { from }', field: 'capable' },
  /* 104 */ { kind: 'if', file, line: 274, column: 12, text: 'silent == {}' },
  /* 105 */ { kind: 'assign', file, line: 274, column: 27, text: 'storing := {}', field: 'noting' },
  /* 106 */ { kind: 'where', file, line: 276, column: 43, text: 'ring == current and resumePending' },
  /* 107 */ { kind: 'assign', file, line: 277, column: 9, text: 'resumePending := false', field: 'lulling' },
  /* 108 */ { kind: 'assign', file, line: 278, column: 9, text: 'excused := awaited', field: 'excused' },
  /* 109 */ { kind: 'where', file, line: 280, column: 47, text: 'ring == current and acts and satellites meets timed' },
  /* 110 */ { kind: 'assign', file, line: 282, column: 9, text: 'overdue := Some((overdue ?? {}) + satellites & timed)', field: 'overdue' },
  /* 111 */ { kind: 'assign', file, line: 283, column: 9, text: 'awaited := awaited - satellites & timed', field: 'awaited' },
  /* 112 */ { kind: 'where', file, line: 285, column: 30, text: 'node in listed' },
  /* 113 */ { kind: 'if', file, line: 287, column: 12, text: 'not isHeld(node)' },
  /* 114 */ { kind: 'where', file, line: 289, column: 35, text: 'not done and node in turnedAway' },
  /* 115 */ { kind: 'assign', file, line: 386, column: 5, text: 'beingFenced := beingFenced + (now - requested - { n for n, s in remoteSessions where s.reported })', field: 'beingFenced' },
  /* 116 */ { kind: 'assign', file, line: 388, column: 5, text: 'requested := now', field: 'requested' },
  /* 117 */ { kind: 'if', file, line: 392, column: 8, text: 'action in { "reboot", "off" }' },
  /* 118 */ { kind: 'assign', file, line: 392, column: 40, text: 'calling := calling + { node }', field: 'calling' },
  /* 119 */ { kind: 'if', file, line: 395, column: 8, text: 'node in reportedCalls' },
  /* 120 */ { kind: 'assign', file, line: 396, column: 5, text: 'calling := calling - { node }', field: 'calling' },
  /* 121 */ { kind: 'assign', file, line: 397, column: 5, text: 'reportedCalls := reportedCalls - { node }', field: 'reportedCalls' },
  /* 122 */ { kind: 'when', file, line: 412, column: 10, text: 'node in listed', reason: 'the node is not a satellite' },
  /* 123 */ { kind: 'when', file, line: 413, column: 10, text: 'node not in graceSkipped', reason: 'this time the satellite gets its grace period' },
  /* 124 */ { kind: 'assign', file, line: 414, column: 5, text: 'switchedOff := switchedOff + { node }', field: 'switchedOff' },
  /* 125 */ { kind: 'assign', file, line: 420, column: 5, text: 'switchedOff := {}', field: 'switchedOff' },
  /* 126 */ { kind: 'assign', file, line: 421, column: 5, text: 'graceSkipped := {}', field: 'graceSkipped' },
  /* 127 */ { kind: 'when', file, line: 436, column: 10, text: 'self == min(peers)', reason: 'only the member with the lowest id sends this' },
  /* 128 */ { kind: 'when', file, line: 441, column: 10, text: 'self == min(peers)', reason: 'only the member with the lowest id sends this' },
  /* 129 */ { kind: 'assign', file, line: 449, column: 5, text: 'notices := { s: recoveryHintsOn(transition, h) for s, h in cluster.hosts & linked }', field: 'notices' },
  /* 130 */ { kind: 'if', file, line: 451, column: 10, text: 'isParentOf(s) and remoteSessions[s].reported' },
  /* 131 */ { kind: 'when', file, line: 462, column: 10, text: 'isCurrentSession(satellite, session, self)', reason: 'the report is from an earlier session' },
  /* 132 */ { kind: 'assign', file, line: 463, column: 5, text: 'promises := if stops == {} then promises - { satellite } else promises + { satellite: stops }', field: 'promises' },
  /* 133 */ { kind: 'assign', file, line: 467, column: 22, text: 'notices := {}', field: 'notices' },
  /* 134 */ { kind: 'if', file, line: 473, column: 8, text: 'isParentOf(node) and remoteSessions[node].reported and not spared' },
  /* 135 */ { kind: 'when', file, line: 481, column: 10, text: 'directive == Dismiss', reason: 'the session continues' },
  /* 136 */ { kind: 'assign', file, line: 482, column: 5, text: 'remoteSessions := remoteSessions - { node }', field: 'liaisons' },
  /* 137 */ { kind: 'assign', file, line: 483, column: 5, text: 'gained := gained + { node } & linked', field: 'gained' },
  /* 138 */ { kind: 'assign', file, line: 484, column: 5, text: 'awaited := awaited - { node }', field: 'awaited' },
]

const rules: Rules<RemoteNodesConfig, RemoteNodesState> = {
  state: [
    { name: 'current', shape: RingShape, durable: false },
    { name: 'peers', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'capable', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'overdue', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } }, durable: false },
    { name: 'agreed', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'node' } } }, durable: false },
    { name: 'vetted', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'vouched', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'defined', shape: { kind: 'map', key: { kind: 'text' }, of: RevisionShape }, durable: false },
    { name: 'linked', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'calling', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'reportedCalls', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    {
      name: 'earlierCalls',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'listed', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'acts', shape: { kind: 'bool' }, durable: false, phases: ['Tracking'] },
    { name: 'grace', shape: { kind: 'duration' }, durable: false, phases: ['Tracking'] },
    { name: 'serial', shape: { kind: 'int' }, durable: false, phases: ['Tracking'] },
    {
      name: 'liaisons',
      source: 'remoteSessions',
      shape: { kind: 'map', key: { kind: 'node' }, of: RemoteSessionStateShape },
      durable: false,
      phases: ['Tracking'],
    },
    { name: 'awaited', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'timed', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'excused', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'lulling', source: 'resumePending', shape: { kind: 'bool' }, durable: false, phases: ['Tracking'] },
    {
      name: 'unnoted',
      source: 'unstored',
      shape: { kind: 'set', of: { kind: 'node' } },
      durable: false,
      phases: ['Tracking'],
    },
    {
      name: 'noting',
      source: 'storing',
      shape: { kind: 'set', of: { kind: 'node' } },
      durable: false,
      phases: ['Tracking'],
    },
    { name: 'silent', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'revised', shape: { kind: 'bool' }, durable: false, phases: ['Tracking'] },
    { name: 'gained', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'broken', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'announcing', shape: { kind: 'bool' }, durable: false, phases: ['Tracking'] },
    {
      name: 'notices',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'map', key: JobShape, of: RecoveryHintShape } },
      durable: false,
      phases: ['Tracking'],
    },
    {
      name: 'promises',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: JobShape } },
      durable: false,
      phases: ['Tracking'],
    },
    { name: 'switchedOff', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'graceSkipped', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'beingFenced', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'requested', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'turnedAway', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
  ],
  fresh,
  react,
  draft: (before, write) => produce<RemoteNodesState, Open<RemoteNodesState>>(before, write),
}

export const RemoteNodes: Machine<RemoteNodesConfig, RemoteNodesState, {
  hears: CibLoaded
    | SaveCib
    | RemotesSettled
    | Transitional
    | Regular
    | Synchronized
    | Announced
    | SatellitesExpected
    | GraceRenewed
    | Linked
    | Unlinked
    | FencingNeeded
    | CallFenceAgent
    | FenceAgentResult
    | SwitchedOffLate
    | Planned
    | FallbackBegun
    | CommandSatellite
    | Prepared,
  emits: Announce
    | RemoteLost
    | RemoteFound
    | RemoteResult
    | RemoteShutdownRequested
    | RemotesSeen
    | Proceed
    | SatellitesSupported
    | GraceExpired
    | Prepare,
  messages: SendReport | RestartsPromised | RequestState | SettleStop | RemoteCommand,
}> = {
  kind: 'machine',
  name: 'RemoteNodes',
  module: 'cluster/remote-nodes',
  hash: $hashes['cluster/remote-nodes.RemoteNodes'],
  imports: 'dc1328f3a9a124c7',
  config: settings.fields,
  phases: ['Dormant', 'Tracking'],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'patience', source: 'gracePeriod', tag: true, fields: [] },
    { kind: 'record', name: 'lull', source: 'resumeDelay', tag: true, fields: [] },
    { kind: 'record', name: 'suspicion', source: 'switchOffExpiry', tag: true, fields: [] },
  ],
  receives: [SendReportShape, RestartsPromisedShape],
  hears: [
    CibLoadedShape,
    SaveCibShape,
    RemotesSettledShape,
    TransitionalShape,
    RegularShape,
    SynchronizedShape,
    AnnouncedShape,
    SatellitesExpectedShape,
    GraceRenewedShape,
    LinkedShape,
    UnlinkedShape,
    FencingNeededShape,
    CallFenceAgentShape,
    FenceAgentResultShape,
    SwitchedOffLateShape,
    PlannedShape,
    FallbackBegunShape,
    CommandSatelliteShape,
    PreparedShape,
  ],
  sends: [RequestStateShape, SettleStopShape, RemoteCommandShape],
  emits: [
    AnnounceShape,
    RemoteLostShape,
    RemoteFoundShape,
    RemoteResultShape,
    RemoteShutdownRequestedShape,
    RemotesSeenShape,
    ProceedShape,
    SatellitesSupportedShape,
    GraceExpiredShape,
    PrepareShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy, settle),
}
