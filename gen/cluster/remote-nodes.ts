// Written by `npm run gen` from spec/cluster/remote-nodes.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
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
import { type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { type SwitchedOffLate, SwitchedOffLateShape } from '../cluster/fencer.ts'
import {
  type AllKnowSatellites,
  AllKnowSatellitesShape,
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type CibWord,
  type Directed,
  DirectedShape,
  type Expecting,
  ExpectingShape,
  type Planned,
  PlannedShape,
  type Proceed,
  ProceedShape,
  type RemoteFound,
  RemoteFoundShape,
  type RemoteLost,
  RemoteLostShape,
  type RemoteRan,
  RemoteRanShape,
  type RemoteRetires,
  RemoteRetiresShape,
  type RemotesSeen,
  RemotesSeenShape,
  type RemotesSettled,
  RemotesSettledShape,
  type Synchronized,
  SynchronizedShape,
  satellitesOf,
} from '../cluster/messages.ts'
import { type Job, JobShape } from '../cluster/outcomes.ts'
import { type Notice, NoticeShape, recoveryHintsOn } from '../cluster/recovery.ts'
import {
  type Account,
  type Direct,
  DirectShape,
  type Directive,
  DirectiveShape,
  type Enquire,
  EnquireShape,
  type Render,
  RenderShape,
  type Tenure,
  TenureShape,
} from '../cluster/remote-messages.ts'
import { type CibLoaded, CibLoadedShape, type SaveCib, SaveCibShape } from '../cluster/replication.ts'
import { type Revision, RevisionShape } from '../cluster/revisions.ts'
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
 * (spec/cluster/remote-nodes.mu:40)
 */
export type Prepare = Rec & {
  readonly kind: 'Prepare'
  readonly satellite: NodeId
  readonly tenure: Tenure
  readonly directive: Directive
  readonly notice: Notice | null
}

/** spec/cluster/remote-nodes.mu:41 */
export type Prepared = Rec & {
  readonly kind: 'Prepared'
  readonly satellite: NodeId
  readonly tenure: Tenure
  readonly directive: Directive
  readonly notice: Notice | null
  readonly call: string
}

/** For the log: the grace period of these satellites has ended. (spec/cluster/remote-nodes.mu:49) */
export type GraceExpired = Rec & { readonly kind: 'GraceExpired'; readonly satellites: SortedSet<NodeId> }

/**
 * A satellite's current session: its parent, the session's serial number, and whether its whole state has been delivered.
 * (spec/cluster/remote-nodes.mu:52)
 */
export type Liaison = Rec & { readonly parent: NodeId; readonly serial: number; readonly reported: boolean }

export const PrepareShape: RecordShape = {
  kind: 'record',
  name: 'Prepare',
  tag: true,
  fields: [
    { name: 'satellite', shape: { kind: 'node' } },
    { name: 'tenure', shape: TenureShape },
    { name: 'directive', shape: DirectiveShape },
    { name: 'notice', shape: { kind: 'option', of: NoticeShape } },
  ],
}

export const PreparedShape: RecordShape = {
  kind: 'record',
  name: 'Prepared',
  tag: true,
  fields: [
    { name: 'satellite', shape: { kind: 'node' } },
    { name: 'tenure', shape: TenureShape },
    { name: 'directive', shape: DirectiveShape },
    { name: 'notice', shape: { kind: 'option', of: NoticeShape } },
    { name: 'call', shape: { kind: 'text' } },
  ],
}

export const GraceExpiredShape: RecordShape = {
  kind: 'record',
  name: 'GraceExpired',
  tag: true,
  fields: [{ name: 'satellites', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const LiaisonShape: RecordShape = {
  kind: 'record',
  name: 'Liaison',
  tag: false,
  fields: [
    { name: 'parent', shape: { kind: 'node' } },
    { name: 'serial', shape: { kind: 'int' } },
    { name: 'reported', shape: { kind: 'bool' } },
  ],
}

const patience$ = maker<Named>('kind')
const lull$ = maker<Named>('kind')
const suspicion$ = maker<Named>('kind')
const Ring$ = maker<Ring>('rep', 'seq')
const Misses$ = maker<CibWord>('kind', 'ring', 'satellites', 'vetted')
const Announce$ = maker<Announce>('kind', 'word')
const AllKnowSatellites$ = maker<AllKnowSatellites>('kind')
const Relays$ = maker<CibWord>('kind', 'satellite', 'tenure', 'account')
const GraceExpired$ = maker<GraceExpired>('kind', 'satellites')
const GoesOn$ = maker<CibWord>('kind', 'ring')
const GivesUp$ = maker<CibWord>('kind', 'ring', 'satellites')
const Dismiss$ = maker<Directive>('kind')
const Tenure$ = maker<Tenure>('ring', 'serial')
const Prepare$ = maker<Prepare>('kind', 'satellite', 'tenure', 'directive', 'notice')
const Direct$ = maker<Direct>('kind', 'tenure', 'directive', 'notice', 'call')
const Connects$ = maker<CibWord>('kind', 'ring', 'gained', 'broken')
const Liaison$ = maker<Liaison>('parent', 'serial', 'reported')
const Enquire$ = maker<Enquire>('kind', 'tenure', 'defined')
const RemoteLost$ = maker<RemoteLost>('kind', 'node')
const RemoteFound$ = maker<RemoteFound>('kind', 'node', 'own')
const RemoteRan$ = maker<RemoteRan>('kind', 'node', 'job', 'ending')
const RemoteRetires$ = maker<RemoteRetires>('kind', 'node')
const RemotesSeen$ = maker<RemotesSeen>('kind', 'nodes')
const Noted$ = maker<CibWord>('kind', 'ring')
const Proceed$ = maker<Proceed>('kind', 'without')

export type RemoteNodesPhase = 'Dormant' | 'Tracking'

export interface RemoteNodesConfig {}

export interface RemoteNodesState {
  readonly phase: RemoteNodesPhase
  /** The current ring. */
  readonly current: Ring
  /** Its members. */
  readonly peers: SortedSet<NodeId>
  /**
   * Members that have shown on this ring that their release supports satellites in the CIB. Other releases would regard the
   * satellites' resources as stopped.
   */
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
  /** The satellites of the CIB. */
  readonly listed: SortedSet<NodeId>
  /** This partition may fence. */
  readonly acts: boolean
  /** The `satellite-grace` property. */
  readonly grace: number
  /** The number of `ConnectionChanges` delivered on this ring, which numbers the sessions. */
  readonly serial: number
  /** The current session of each satellite that has one. */
  readonly liaisons: SortedMap<NodeId, Liaison>
  /** Satellites that may have active resources and have not reported. */
  readonly awaited: SortedSet<NodeId>
  /** Those of `awaited` for which the timer `gracePeriod` is running. */
  readonly timed: SortedSet<NodeId>
  /** Those of `awaited` without which transitions continue. */
  readonly excused: SortedSet<NodeId>
  /** The timer `resumeDelay` has been started to excuse the others. */
  readonly lulling: boolean
  /**
   * Satellites that have reported and wait for the next round of `StoredAck`. No action is sent to a satellite until every member has
   * stored its return, and has invalidated any attempt of its own to fence it.
   */
  readonly unnoted: SortedSet<NodeId>
  /** The satellites that the current round covers. */
  readonly noting: SortedSet<NodeId>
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
  readonly notices: SortedMap<NodeId, SortedMap<Job, Notice>>
  /** Satellites that reconnected while this node was fencing them, and that the device then switched off. */
  readonly switchedOff: SortedSet<NodeId>
  /**
   * Satellites whose grace period was recently skipped for that reason. One that boots before its loss is detected reconnects
   * during each fencing, so skipping it again would repeat the fencing for ever.
   */
  readonly graceSkipped: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type RemoteNodesGiven = Given<RemoteNodesConfig>
type RemoteNodesReading = Reading<RemoteNodesConfig, RemoteNodesState>
type RemoteNodesWork = Work<RemoteNodesConfig, RemoteNodesState>

/** The grace period. */
const patience: Named = patience$({ kind: 'patience' })

/**
 * The delay before transitions resume without the missing satellites. Most return sooner, and each later return costs a transition.
 */
const lull: Named = lull$({ kind: 'lull' })

/** How long `switchedOff` is remembered. It exceeds the time that a parent needs to detect a silent satellite. */
const suspicion: Named = suspicion$({ kind: 'suspicion' })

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
    listed: emptySet<NodeId>(),
    acts: false,
    grace: 0,
    serial: 0,
    liaisons: emptyMap<NodeId, Liaison>(),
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
    notices: emptyMap<NodeId, SortedMap<Job, Notice>>(),
    switchedOff: emptySet<NodeId>(),
    graceSkipped: emptySet<NodeId>(),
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
    switchedOff: state.switchedOff,
    graceSkipped: state.graceSkipped,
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
  if (phase !== 'Tracking' && !same(state.switchedOff, first.switchedOff)) {
    state.switchedOff = first.switchedOff
    settled = true
  }
  if (phase !== 'Tracking' && !same(state.graceSkipped, first.graceSkipped)) {
    state.graceSkipped = first.graceSkipped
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
    .with('Expecting', () => (x, { body }) => onExpecting(x, body as Expecting))
    .with('Linked', () => (x, { body }) => onLinked(x, body as Linked))
    .with('Unlinked', () => (x, { body }) => onUnlinked(x, body as Unlinked))
    .with('Render', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => (x, { body, from }) => onRender(x, body as Render, from))
      .with('Dormant', () => ignoring('the next session begins with a full report'))
      .exhaustive())
    .with('SwitchedOffLate', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => (x, { body }) => onSwitchedOffLate(x, body as SwitchedOffLate))
      .with('Dormant', () => ignoring('the next ring gives every satellite a grace period'))
      .exhaustive())
    .with('suspicion', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => x => onSuspicion(x))
      .with('Dormant', () => ignoring('a new ring was installed meanwhile'))
      .exhaustive())
    .with('lull', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => x => onLull(x))
      .with('Dormant', () => ignoring('a new ring was installed meanwhile'))
      .exhaustive())
    .with('patience', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => x => onPatience(x))
      .with('Dormant', () => ignoring('a new ring was installed meanwhile'))
      .exhaustive())
    .with('Planned', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => (x, { body }) => onPlanned(x, body as Planned))
      .with('Dormant', () => ignoring('the CIB has no satellites'))
      .exhaustive())
    .with('Directed', () => match<RemoteNodesPhase, Reaction<RemoteNodesWork>>(phase)
      .with('Tracking', () => (x, { body }) => onDirected(x, body as Directed))
      .with('Dormant', () => ignoring('the CIB has no satellites'))
      .exhaustive())
    .with('Prepared', () => (x, { body }) => onPrepared(x, body as Prepared))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/remote-nodes.mu:128 */
function onCibLoaded(x: RemoteNodesWork, { stored }: CibLoaded): void {
  const { state } = x
  if (!x.asked(47, stored !== null)) return x.refuse(47) // no configuration is stored yet
  if (stored !== null) {
    state.defined = x.wrote(48, stored.current.defined)
  } else {}
}

/** spec/cluster/remote-nodes.mu:132 */
function onSaveCib(x: RemoteNodesWork, { stored }: SaveCib): void {
  const { state } = x
  state.defined = x.wrote(49, stored.current.defined)
  state.vetted = x.wrote(50, emptySet<NodeId>())
  // all members store it before they report overdue satellites
  if (!x.asked(51, state.phase === 'Tracking')) return x.refuse(51)
  state.revised = x.wrote(52, true)
}

/** spec/cluster/remote-nodes.mu:138 */
function onRemotesSettled(x: RemoteNodesWork, { nodes }: RemotesSettled): void {
  const { state } = x
  state.vetted = x.wrote(53, union(state.vetted, nodes))
}

/** spec/cluster/remote-nodes.mu:142 */
function onTransitional(x: RemoteNodesWork): void {
  suspend(x, emptySet<NodeId>())
}

/** spec/cluster/remote-nodes.mu:143 */
function onRegular(x: RemoteNodesWork, { ring, members }: Regular): void {
  const { state } = x
  suspend(x, members)
  state.current = x.wrote(54, ring)
}

/** spec/cluster/remote-nodes.mu:158 */
function onSynchronized(x: RemoteNodesWork, { cluster }: Synchronized): void {
  const { state } = x
  // the CIB has no satellites, or the ring has ended
  if (!x.asked(55, size(satellitesOf(cluster)) !== 0 && size(state.peers) !== 0)) return x.refuse(55)
  x.emit(Announce$({
    kind: 'Announce',
    word: Misses$({ kind: 'Misses', ring: state.current, satellites: state.overdue, vetted: state.vetted }),
  }))
}

/** spec/cluster/remote-nodes.mu:162 */
function onAnnouncedInDormant(x: RemoteNodesWork, { word: msg, from: from2 }: Announced): void {
  const { state } = x
  // the message is for another machine, or from an earlier ring
  if (!x.asked(56, msg.kind === 'Misses')) return x.refuse(56)
  if (msg.kind === 'Misses') {
    const { ring, satellites, vetted: theirs } = msg
    // the message is for another machine, or from an earlier ring
    if (!x.asked(57, same(ring, state.current) && has(state.peers, from2))) return x.refuse(57)
    state.vouched = x.wrote(58, union(state.vouched, theirs))
    if (x.asked(59, satellites !== null)) {
      state.agreed = x.wrote(
        60,
        intersect(state.agreed ?? satellites ?? emptySet<NodeId>(), satellites ?? emptySet<NodeId>()),
      )
    }
    state.capable = x.wrote(61, union(state.capable, setOf<NodeId>([from2])))
    if (x.asked(62, same(state.capable, state.peers))) {
      x.emit(AllKnowSatellites$({ kind: 'AllKnowSatellites' }))
    }
  } else {}
}

/** spec/cluster/remote-nodes.mu:171 */
function onExpecting(x: RemoteNodesWork, { satellites, unclean, acting, wait, redefined }: Expecting): void {
  const { state } = x
  if (x.asked(63, state.phase === 'Dormant')) {
    x.become(64, 'Tracking')
    state.overdue = x.wrote(65, state.agreed)
    state.vetted = x.wrote(66, state.vouched)
    if (x.asked(67, !same(state.capable, state.peers))) {
      beginRound(x)
    }
  }
  const added = without(satellites, state.listed)
  state.listed = x.wrote(68, satellites)
  state.acts = x.wrote(69, acting)
  state.grace = x.wrote(70, wait)
  if (x.asked(71, state.acts || state.overdue !== null)) {
    state.overdue = x.wrote(72, intersect(state.overdue ?? emptySet<NodeId>(), unclean))
  }
  for (const s of (redefined ? keysOf(state.liaisons) : without(keysOf(state.liaisons), state.listed)).items) {
    endSession(x, s)
  }
  state.awaited = x.wrote(
    73,
    union(
      intersect(state.awaited, state.listed),
      without(intersect(added, unclean), state.overdue ?? emptySet<NodeId>()),
    ),
  )
  state.gained = x.wrote(74, intersect(union(state.gained, intersect(added, state.linked)), state.listed))
  review(x)
}

/** spec/cluster/remote-nodes.mu:196 */
function onLinked(x: RemoteNodesWork, { satellite }: Linked): void {
  const { state } = x
  state.linked = x.wrote(75, union(state.linked, setOf<NodeId>([satellite])))
  if (!x.asked(76, state.phase === 'Tracking')) return x.refuse(76) // the connection is announced on the next ring
  state.gained = x.wrote(77, union(state.gained, intersect(setOf<NodeId>([satellite]), state.listed)))
  announce(x)
}

/** spec/cluster/remote-nodes.mu:202 */
function onUnlinked(x: RemoteNodesWork, { satellite }: Unlinked): void {
  const { state } = x
  state.linked = x.wrote(78, without(state.linked, setOf<NodeId>([satellite])))
  // the next ring is only informed of open connections
  if (!x.asked(79, state.phase === 'Tracking')) return x.refuse(79)
  state.gained = x.wrote(80, without(state.gained, setOf<NodeId>([satellite])))
  state.broken = x.wrote(81, union(state.broken, intersect(setOf<NodeId>([satellite]), state.listed)))
  announce(x)
}

/** spec/cluster/remote-nodes.mu:218 */
function onRender(x: RemoteNodesWork, { tenure: session, account: report }: Render, satellite: NodeId): void {
  const { self } = x
  // the report is from an earlier session
  if (!x.asked(82, isCurrentSession(x, satellite, session, self))) return x.refuse(82)
  x.emit(Announce$({
    kind: 'Announce',
    word: Relays$({ kind: 'Relays', satellite, tenure: session, account: report }),
  }))
}

/** spec/cluster/remote-nodes.mu:237 */
function onAnnouncedInTracking(x: RemoteNodesWork, { word: msg, from: from2 }: Announced): void {
  const { state } = x
  matched: {
    if (msg.kind === 'Connects') {
      const { ring, gained: opened, broken: closed } = msg
      if (x.asked(83, same(ring, state.current))) {
        connect(x, from2, intersect(opened, state.listed), closed)
        break matched
      }
    }
    if (msg.kind === 'Relays') {
      const { satellite, tenure: session, account: report } = msg
      if (x.asked(84, isCurrentSession(x, satellite, session, from2))) {
        deliverReport(x, satellite, report)
        break matched
      }
    }
    if (msg.kind === 'Noted') {
      const { ring: ring2 } = msg
      if (x.asked(85, same(ring2, state.current))) {
        state.silent = x.wrote(86, without(state.silent, setOf<NodeId>([from2])))
        state.capable = x.wrote(87, union(state.capable, setOf<NodeId>([from2])))
        if (x.asked(88, size(state.silent) === 0)) {
          state.noting = x.wrote(89, emptySet<NodeId>())
        }
        break matched
      }
    }
    if (msg.kind === 'GoesOn') {
      const { ring: ring3 } = msg
      if (x.asked(90, same(ring3, state.current) && state.lulling)) {
        state.lulling = x.wrote(91, false)
        state.excused = x.wrote(92, state.awaited)
        break matched
      }
    }
    if (msg.kind === 'GivesUp') {
      const { ring: ring4, satellites } = msg
      if (x.asked(93, same(ring4, state.current) && state.acts && meets(satellites, state.timed))) {
        x.emit(GraceExpired$({ kind: 'GraceExpired', satellites: intersect(satellites, state.timed) }))
        state.overdue = x.wrote(94, union(state.overdue ?? emptySet<NodeId>(), intersect(satellites, state.timed)))
        state.awaited = x.wrote(95, without(state.awaited, intersect(satellites, state.timed)))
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

/** spec/cluster/remote-nodes.mu:349 */
function onSwitchedOffLate(x: RemoteNodesWork, { node }: SwitchedOffLate): void {
  const { state } = x
  if (!x.asked(96, has(state.listed, node))) return x.refuse(96) // the node is not a satellite
  // this time the satellite gets its grace period
  if (!x.asked(97, !has(state.graceSkipped, node))) return x.refuse(97)
  state.switchedOff = x.wrote(98, union(state.switchedOff, setOf<NodeId>([node])))
  x.arm(suspicion, 30000)
  skipGrace(x)
}

/** spec/cluster/remote-nodes.mu:357 */
function onSuspicion(x: RemoteNodesWork): void {
  const { state } = x
  state.switchedOff = x.wrote(99, emptySet<NodeId>())
  state.graceSkipped = x.wrote(100, emptySet<NodeId>())
}

/** spec/cluster/remote-nodes.mu:373 */
function onLull(x: RemoteNodesWork): void {
  const { self, state } = x
  // only the member with the lowest id sends this
  if (!x.asked(101, self === min(state.peers, '374:18'))) return x.refuse(101)
  x.emit(Announce$({ kind: 'Announce', word: GoesOn$({ kind: 'GoesOn', ring: state.current }) }))
}

/** spec/cluster/remote-nodes.mu:378 */
function onPatience(x: RemoteNodesWork): void {
  const { self, state } = x
  // only the member with the lowest id sends this
  if (!x.asked(102, self === min(state.peers, '379:18'))) return x.refuse(102)
  x.emit(Announce$({
    kind: 'Announce',
    word: GivesUp$({ kind: 'GivesUp', ring: state.current, satellites: state.timed }),
  }))
}

/** spec/cluster/remote-nodes.mu:386 */
function onPlanned(x: RemoteNodesWork, { transition, cluster }: Planned): void {
  const { state } = x
  state.notices = x.wrote(103, mapValues(keepKeys(cluster.hosts, state.linked), h => recoveryHintsOn(transition, h)))
}

/**
 * Every member sees each command, and the satellite's parent forwards it. `Dismiss` also ends the session.
 * (spec/cluster/remote-nodes.mu:391)
 */
function onDirected(x: RemoteNodesWork, { node, directive }: Directed): void {
  const { state } = x
  const spared = same(directive, Dismiss$({ kind: 'Dismiss' })) && (has(state.unnoted, node) || has(state.noting, node))
  if (x.asked(104, isParentOf(x, node) && valueAt(state.liaisons, node, '394:29').reported && !spared)) {
    const notice = directive.kind === 'BeginJob'
      ? get(get(state.notices, node) ?? emptyMap<Job, Notice>(), directive.job)
      : null
    const session = Tenure$({ ring: state.current, serial: valueAt(state.liaisons, node, '399:58').serial })
    x.emit(Prepare$({ kind: 'Prepare', satellite: node, tenure: session, directive, notice }))
  }
  if (!x.asked(105, same(directive, Dismiss$({ kind: 'Dismiss' })))) return x.refuse(105) // the session continues
  state.liaisons = x.wrote(106, dropKeys(state.liaisons, setOf<NodeId>([node])))
  state.gained = x.wrote(107, union(state.gained, intersect(setOf<NodeId>([node]), state.linked)))
  state.awaited = x.wrote(108, without(state.awaited, setOf<NodeId>([node])))
  review(x)
}

/** spec/cluster/remote-nodes.mu:410 */
function onPrepared(x: RemoteNodesWork, { satellite, tenure: session, directive, notice, call }: Prepared): void {
  const { state } = x
  x.send(
    Direct$({ kind: 'Direct', tenure: session, directive, notice, call }),
    intersect(setOf<NodeId>([satellite]), state.linked),
  )
}

/** spec/cluster/remote-nodes.mu:147 */
function suspend(x: RemoteNodesWork, members: SortedSet<NodeId>): void {
  const { state } = x
  x.become(0, 'Dormant')
  state.peers = x.wrote(1, members)
  state.capable = x.wrote(2, emptySet<NodeId>())
  state.agreed = x.wrote(3, null)
  state.vouched = x.wrote(4, emptySet<NodeId>())
  x.cancel(patience)
  x.cancel(lull)
  x.cancel(suspicion)
}

/** Multicasts the changes in this node's connections. (spec/cluster/remote-nodes.mu:210) */
function announce(x: RemoteNodesWork): void {
  const { state } = x
  // nothing has changed, or an announcement is in flight
  if (!x.asked(5, !state.announcing && size(union(state.gained, state.broken)) !== 0)) return
  x.emit(Announce$({
    kind: 'Announce',
    word: Connects$({ kind: 'Connects', ring: state.current, gained: state.gained, broken: state.broken }),
  }))
  state.announcing = x.wrote(6, true)
  state.gained = x.wrote(7, emptySet<NodeId>())
  state.broken = x.wrote(8, emptySet<NodeId>())
}

/**
 * Applies a `ConnectionChanges`: ends the sessions of the broken connections (`closed`), and starts sessions for the new ones
 * (`opened`). (spec/cluster/remote-nodes.mu:265)
 */
function connect(x: RemoteNodesWork, parent: NodeId, opened: SortedSet<NodeId>, closed: SortedSet<NodeId>): void {
  const { self, state } = x
  for (const s of intersect(closed, keysOf(state.liaisons)).items) {
    if (x.asked(9, valueAt(state.liaisons, s, '267:10').parent === parent)) {
      endSession(x, s)
    }
  }
  state.serial = x.wrote(10, int(state.serial + 1, '269:15'))
  for (const s2 of opened.items) {
    if (x.asked(11, has(keysOf(state.liaisons), s2))) {
      forgetState(x, s2)
    }
    state.liaisons = x.wrote(12, put(state.liaisons, s2, Liaison$({ parent, serial: state.serial, reported: false })))
  }
  if (!x.asked(13, parent === self)) return // another node is the parent
  state.announcing = x.wrote(14, false)
  state.gained = x.wrote(15, without(state.gained, intersect(opened, closed)))
  x.send(
    Enquire$({
      kind: 'Enquire',
      tenure: Tenure$({ ring: state.current, serial: state.serial }),
      defined: state.defined,
    }),
    intersect(opened, state.linked),
  )
}

/** Marks the state of a satellite that had reported as unknown again. (spec/cluster/remote-nodes.mu:281) */
function forgetState(x: RemoteNodesWork, satellite: NodeId): void {
  const { state } = x
  if (!x.asked(16, valueAt(state.liaisons, satellite, '282:10').reported)) return // the satellite had not reported
  state.awaited = x.wrote(17, union(state.awaited, setOf<NodeId>([satellite])))
  x.emit(RemoteLost$({ kind: 'RemoteLost', node: satellite }))
}

/**
 * Ends a session. A parent that is still connected to the satellite starts the next one.
 * (spec/cluster/remote-nodes.mu:287)
 */
function endSession(x: RemoteNodesWork, satellite: NodeId): void {
  const { state } = x
  forgetState(x, satellite)
  state.liaisons = x.wrote(18, dropKeys(state.liaisons, setOf<NodeId>([satellite])))
  state.gained = x.wrote(19, union(state.gained, intersect(setOf<NodeId>([satellite]), state.linked)))
}

/** Passes a satellite's delivered report to the controller. (spec/cluster/remote-nodes.mu:294) */
function deliverReport(x: RemoteNodesWork, satellite: NodeId, report: Account): void {
  const { state } = x
  matched: {
    if (report.kind === 'WholeState') {
      const { own } = report
      if (x.asked(20, !valueAt(state.liaisons, satellite, '296:33').reported)) {
        state.liaisons = x.wrote(
          21,
          put(state.liaisons, satellite, alter(valueAt(state.liaisons, satellite, '297:9'), { reported: true })),
        )
        state.unnoted = x.wrote(22, union(state.unnoted, setOf<NodeId>([satellite])))
        state.awaited = x.wrote(23, without(state.awaited, setOf<NodeId>([satellite])))
        state.overdue = x.wrote(24, without(state.overdue ?? emptySet<NodeId>(), setOf<NodeId>([satellite])))
        if (x.asked(25, has(state.excused, satellite))) {
          state.excused = x.wrote(26, emptySet<NodeId>())
        }
        if (x.asked(27, has(state.timed, satellite))) {
          x.arm(patience, delay(state.grace, '304:33'))
        }
        x.emit(RemoteFound$({ kind: 'RemoteFound', node: satellite, own }))
        break matched
      }
    }
    if (report.kind === 'JobResult') {
      const { job, ending } = report
      if (x.asked(28, valueAt(state.liaisons, satellite, '307:36').reported)) {
        x.emit(RemoteRan$({ kind: 'RemoteRan', node: satellite, job, ending }))
        break matched
      }
    }
    if (report.kind === 'ShutdownWanted') {
      if (x.asked(29, valueAt(state.liaisons, satellite, '312:28').reported)) {
        x.emit(RemoteRetires$({ kind: 'RemoteRetires', node: satellite }))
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
 * Starts a round of `StoredAck`. Durable state is saved before a step's messages are sent, so `StoredAck` proves that `seen` is on
 * disk. (spec/cluster/remote-nodes.mu:319)
 */
function beginRound(x: RemoteNodesWork): void {
  const { state } = x
  state.noting = x.wrote(30, state.unnoted)
  state.unnoted = x.wrote(31, emptySet<NodeId>())
  state.silent = x.wrote(32, state.peers)
  state.revised = x.wrote(33, false)
  x.emit(RemotesSeen$({ kind: 'RemotesSeen', nodes: state.noting }))
  x.emit(Announce$({ kind: 'Announce', word: Noted$({ kind: 'Noted', ring: state.current }) }))
}

/**
 * Runs after each event. It starts a round if one is due, adjusts the timers, and lets the controller proceed if nothing is
 * outstanding. (spec/cluster/remote-nodes.mu:330)
 */
function review(x: RemoteNodesWork): void {
  const { state } = x
  announce(x)
  if (x.asked(34, size(state.silent) === 0 && (size(state.unnoted) !== 0 || state.revised))) {
    beginRound(x)
  }
  state.timed = x.wrote(35, state.acts ? intersect(state.timed, state.awaited) : emptySet<NodeId>())
  if (x.asked(36, size(state.timed) === 0)) {
    x.cancel(patience)
  }
  if (x.asked(37, state.acts && size(state.timed) === 0 && size(state.awaited) !== 0)) {
    state.timed = x.wrote(38, state.awaited)
    x.arm(patience, delay(state.grace, '337:7'))
  }
  skipGrace(x)
  const missing = state.acts ? state.awaited : emptySet<NodeId>()
  state.excused = x.wrote(39, intersect(intersect(state.excused, missing), state.vetted))
  const excusable = !same(missing, state.excused) && subset(missing, state.vetted)
  if (x.asked(40, excusable && !state.lulling)) {
    x.arm(lull, 2000)
  }
  if (x.asked(41, state.lulling && !excusable)) {
    x.cancel(lull)
  }
  state.lulling = x.wrote(42, excusable)
  if (x.asked(43, size(state.silent) === 0 && same(missing, state.excused))) {
    x.emit(Proceed$({ kind: 'Proceed', without: missing }))
  }
}

/**
 * Ends the grace period of satellites that were switched off. They will not find another parent, so their fencing is repeated at
 * once. (spec/cluster/remote-nodes.mu:364)
 */
function skipGrace(x: RemoteNodesWork): void {
  const { state } = x
  const lost = without(intersect(state.switchedOff, state.timed), keysOf(state.liaisons))
  if (!x.asked(44, size(lost) !== 0)) return // no satellite that was switched off is in its grace period
  state.switchedOff = x.wrote(45, without(state.switchedOff, lost))
  state.graceSkipped = x.wrote(46, union(state.graceSkipped, lost))
  x.arm(suspicion, 30000)
  x.emit(Announce$({ kind: 'Announce', word: GivesUp$({ kind: 'GivesUp', ring: state.current, satellites: lost }) }))
}

/** Whether this is the satellite's current session, with this parent. (spec/cluster/remote-nodes.mu:225) */
function isCurrentSession({ state }: RemoteNodesReading, satellite: NodeId, session: Tenure, parent: NodeId): boolean {
  const l = get(state.liaisons, satellite)
  if (l !== null) return l.parent === parent && same(session, Tenure$({ ring: state.current, serial: l.serial }))
  return false
}

/** spec/cluster/remote-nodes.mu:233 */
function isParentOf({ self, state }: RemoteNodesReading, satellite: NodeId): boolean {
  return has(keysOf(state.liaisons), satellite) && valueAt(state.liaisons, satellite, '233:80').parent === self
}

const settings: Settings<RemoteNodesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 148, column: 5, text: 'become Dormant', field: 'phase' },
  /* 1 */ { kind: 'assign', file, line: 149, column: 5, text: 'peers := members', field: 'peers' },
  /* 2 */ { kind: 'assign', file, line: 150, column: 5, text: 'capable := {}', field: 'capable' },
  /* 3 */ { kind: 'assign', file, line: 151, column: 5, text: 'agreed := None', field: 'agreed' },
  /* 4 */ { kind: 'assign', file, line: 152, column: 5, text: 'vouched := {}', field: 'vouched' },
  /* 5 */ { kind: 'when', file, line: 211, column: 10, text: 'not announcing and gained + broken != {}', reason: 'nothing has changed, or an announcement is in flight' },
  /* 6 */ { kind: 'assign', file, line: 213, column: 5, text: 'announcing := true', field: 'announcing' },
  /* 7 */ { kind: 'assign', file, line: 214, column: 5, text: 'gained := {}', field: 'gained' },
  /* 8 */ { kind: 'assign', file, line: 215, column: 5, text: 'broken := {}', field: 'broken' },
  /* 9 */ { kind: 'if', file, line: 267, column: 10, text: 'remoteSessions[s].parent == parent' },
  /* 10 */ { kind: 'assign', file, line: 269, column: 5, text: 'serial := serial + 1', field: 'serial' },
  /* 11 */ { kind: 'if', file, line: 271, column: 10, text: 's in keys(remoteSessions)' },
  /* 12 */ { kind: 'assign', file, line: 272, column: 7, text: 'remoteSessions[s] := RemoteSessionState(parent: parent, serial: serial, reported: false)', field: 'liaisons' },
  /* 13 */ { kind: 'when', file, line: 274, column: 10, text: 'parent == self', reason: 'another node is the parent' },
  /* 14 */ { kind: 'assign', file, line: 275, column: 5, text: 'announcing := false', field: 'announcing' },
  /* 15 */ { kind: 'assign', file, line: 276, column: 5, text: 'gained := gained - opened & closed', field: 'gained' },
  /* 16 */ { kind: 'when', file, line: 282, column: 10, text: 'remoteSessions[satellite].reported', reason: 'the satellite had not reported' },
  /* 17 */ { kind: 'assign', file, line: 283, column: 5, text: 'awaited := awaited + { satellite }', field: 'awaited' },
  /* 18 */ { kind: 'assign', file, line: 289, column: 5, text: 'remoteSessions := remoteSessions - { satellite }', field: 'liaisons' },
  /* 19 */ { kind: 'assign', file, line: 290, column: 5, text: 'gained := gained + { satellite } & linked', field: 'gained' },
  /* 20 */ { kind: 'where', file, line: 296, column: 29, text: 'not remoteSessions[satellite].reported' },
  /* 21 */ { kind: 'assign', file, line: 297, column: 9, text: 'remoteSessions[satellite].reported := true', field: 'liaisons' },
  /* 22 */ { kind: 'assign', file, line: 298, column: 9, text: 'unstored := unstored + { satellite }', field: 'unnoted' },
  /* 23 */ { kind: 'assign', file, line: 299, column: 9, text: 'awaited := awaited - { satellite }', field: 'awaited' },
  /* 24 */ { kind: 'assign', file, line: 300, column: 9, text: 'overdue := Some((overdue ?? {}) - { satellite })', field: 'overdue' },
  /* 25 */ { kind: 'if', file, line: 302, column: 12, text: 'satellite in excused' },
  /* 26 */ { kind: 'assign', file, line: 302, column: 35, text: 'excused := {}', field: 'excused' },
  /* 27 */ { kind: 'if', file, line: 304, column: 12, text: 'satellite in timed' },
  /* 28 */ { kind: 'where', file, line: 307, column: 36, text: 'remoteSessions[satellite].reported' },
  /* 29 */ { kind: 'where', file, line: 312, column: 28, text: 'remoteSessions[satellite].reported' },
  /* 30 */ { kind: 'assign', file, line: 320, column: 5, text: 'storing := unstored', field: 'noting' },
  /* 31 */ { kind: 'assign', file, line: 321, column: 5, text: 'unstored := {}', field: 'unnoted' },
  /* 32 */ { kind: 'assign', file, line: 322, column: 5, text: 'silent := peers', field: 'silent' },
  /* 33 */ { kind: 'assign', file, line: 323, column: 5, text: 'revised := false', field: 'revised' },
  /* 34 */ { kind: 'if', file, line: 332, column: 8, text: 'silent == {} and (unstored != {} or revised)' },
  /* 35 */ { kind: 'assign', file, line: 333, column: 5, text: 'timed := if acts then timed & awaited else {}', field: 'timed' },
  /* 36 */ { kind: 'if', file, line: 334, column: 8, text: 'timed == {}' },
  /* 37 */ { kind: 'if', file, line: 335, column: 8, text: 'acts and timed == {} and awaited != {}' },
  /* 38 */ { kind: 'assign', file, line: 336, column: 7, text: 'timed := awaited', field: 'timed' },
  /* 39 */ { kind: 'assign', file, line: 341, column: 5, text: 'excused := excused & missing & vetted', field: 'excused' },
  /* 40 */ { kind: 'if', file, line: 343, column: 8, text: 'excusable and not resumePending' },
  /* 41 */ { kind: 'if', file, line: 344, column: 8, text: 'resumePending and not excusable' },
  /* 42 */ { kind: 'assign', file, line: 345, column: 5, text: 'resumePending := excusable', field: 'lulling' },
  /* 43 */ { kind: 'if', file, line: 346, column: 8, text: 'silent == {} and missing == excused' },
  /* 44 */ { kind: 'when', file, line: 366, column: 10, text: 'lost != {}', reason: 'no satellite that was switched off is in its grace period' },
  /* 45 */ { kind: 'assign', file, line: 367, column: 5, text: 'switchedOff := switchedOff - lost', field: 'switchedOff' },
  /* 46 */ { kind: 'assign', file, line: 368, column: 5, text: 'graceSkipped := graceSkipped + lost', field: 'graceSkipped' },
  /* 47 */ { kind: 'when', file, line: 129, column: 10, text: 'stored is Some(s)', reason: 'no configuration is stored yet' },
  /* 48 */ { kind: 'assign', file, line: 130, column: 5, text: 'defined := s.current.defined', field: 'defined' },
  /* 49 */ { kind: 'assign', file, line: 133, column: 5, text: 'defined := stored.current.defined', field: 'defined' },
  /* 50 */ { kind: 'assign', file, line: 134, column: 5, text: 'vetted := {}', field: 'vetted' },
  /* 51 */ { kind: 'when', file, line: 135, column: 10, text: 'phase == Tracking', reason: 'all members store it before they report overdue satellites' },
  /* 52 */ { kind: 'assign', file, line: 136, column: 5, text: 'revised := true', field: 'revised' },
  /* 53 */ { kind: 'assign', file, line: 138, column: 30, text: 'vetted := vetted + nodes', field: 'vetted' },
  /* 54 */ { kind: 'assign', file, line: 145, column: 5, text: 'current := ring', field: 'current' },
  /* 55 */ { kind: 'when', file, line: 159, column: 10, text: 'satellitesOf(cluster) != {} and peers != {}', reason: 'the CIB has no satellites, or the ring has ended' },
  /* 56 */ { kind: 'when', file, line: 163, column: 10, text: 'msg is OverdueSatellites(ring, satellites, theirs) and ring == current and from in peers', reason: 'the message is for another machine, or from an earlier ring' },
  /* 57 */ { kind: 'when', file, line: 163, column: 65, text: 'ring == current and from in peers', reason: 'the message is for another machine, or from an earlier ring' },
  /* 58 */ { kind: 'assign', file, line: 165, column: 5, text: 'vouched := vouched + theirs', field: 'vouched' },
  /* 59 */ { kind: 'if', file, line: 166, column: 8, text: 'satellites != None' },
  /* 60 */ { kind: 'assign', file, line: 166, column: 29, text: 'agreed := Some((agreed ?? satellites ?? {}) & (satellites ?? {}))', field: 'agreed' },
  /* 61 */ { kind: 'assign', file, line: 167, column: 5, text: 'capable := capable + { from }', field: 'capable' },
  /* 62 */ { kind: 'if', file, line: 168, column: 8, text: 'capable == peers' },
  /* 63 */ { kind: 'if', file, line: 172, column: 8, text: 'phase == Dormant' },
  /* 64 */ { kind: 'assign', file, line: 173, column: 7, text: 'become Tracking', field: 'phase' },
  /* 65 */ { kind: 'assign', file, line: 174, column: 7, text: 'overdue := agreed', field: 'overdue' },
  /* 66 */ { kind: 'assign', file, line: 175, column: 7, text: 'vetted := vouched', field: 'vetted' },
  /* 67 */ { kind: 'if', file, line: 178, column: 10, text: 'capable != peers' },
  /* 68 */ { kind: 'assign', file, line: 181, column: 5, text: 'listed := satellites', field: 'listed' },
  /* 69 */ { kind: 'assign', file, line: 182, column: 5, text: 'acts := acting', field: 'acts' },
  /* 70 */ { kind: 'assign', file, line: 183, column: 5, text: 'grace := wait', field: 'grace' },
  /* 71 */ { kind: 'if', file, line: 184, column: 8, text: 'acts or overdue != None' },
  /* 72 */ { kind: 'assign', file, line: 184, column: 34, text: 'overdue := Some((overdue ?? {}) & unclean)', field: 'overdue' },
  /* 73 */ { kind: 'assign', file, line: 189, column: 5, text: 'awaited := awaited & listed + (added & unclean - (overdue ?? {}))', field: 'awaited' },
  /* 74 */ { kind: 'assign', file, line: 190, column: 5, text: 'gained := (gained + added & linked) & listed', field: 'gained' },
  /* 75 */ { kind: 'assign', file, line: 197, column: 5, text: 'linked := linked + { satellite }', field: 'linked' },
  /* 76 */ { kind: 'when', file, line: 198, column: 10, text: 'phase == Tracking', reason: 'the connection is announced on the next ring' },
  /* 77 */ { kind: 'assign', file, line: 199, column: 5, text: 'gained := gained + { satellite } & listed', field: 'gained' },
  /* 78 */ { kind: 'assign', file, line: 203, column: 5, text: 'linked := linked - { satellite }', field: 'linked' },
  /* 79 */ { kind: 'when', file, line: 204, column: 10, text: 'phase == Tracking', reason: 'the next ring is only informed of open connections' },
  /* 80 */ { kind: 'assign', file, line: 205, column: 5, text: 'gained := gained - { satellite }', field: 'gained' },
  /* 81 */ { kind: 'assign', file, line: 206, column: 5, text: 'broken := broken + { satellite } & listed', field: 'broken' },
  /* 82 */ { kind: 'when', file, line: 219, column: 10, text: 'isCurrentSession(satellite, session, self)', reason: 'the report is from an earlier session' },
  /* 83 */ { kind: 'where', file, line: 239, column: 53, text: 'ring == current' },
  /* 84 */ { kind: 'where', file, line: 240, column: 55, text: 'isCurrentSession(satellite, session, from)' },
  /* 85 */ { kind: 'where', file, line: 244, column: 29, text: 'ring == current' },
  /* 86 */ { kind: 'assign', file, line: 245, column: 9, text: 'silent := silent - { from }', field: 'silent' },
  /* 87 */ { kind: 'assign', file, line: 246, column: 9, text: 'capable := capable + { from }', field: 'capable' },
  /* 88 */ { kind: 'if', file, line: 247, column: 12, text: 'silent == {}' },
  /* 89 */ { kind: 'assign', file, line: 247, column: 27, text: 'storing := {}', field: 'noting' },
  /* 90 */ { kind: 'where', file, line: 249, column: 43, text: 'ring == current and resumePending' },
  /* 91 */ { kind: 'assign', file, line: 250, column: 9, text: 'resumePending := false', field: 'lulling' },
  /* 92 */ { kind: 'assign', file, line: 251, column: 9, text: 'excused := awaited', field: 'excused' },
  /* 93 */ { kind: 'where', file, line: 253, column: 47, text: 'ring == current and acts and satellites meets timed' },
  /* 94 */ { kind: 'assign', file, line: 255, column: 9, text: 'overdue := Some((overdue ?? {}) + satellites & timed)', field: 'overdue' },
  /* 95 */ { kind: 'assign', file, line: 256, column: 9, text: 'awaited := awaited - satellites & timed', field: 'awaited' },
  /* 96 */ { kind: 'when', file, line: 350, column: 10, text: 'node in listed', reason: 'the node is not a satellite' },
  /* 97 */ { kind: 'when', file, line: 351, column: 10, text: 'node not in graceSkipped', reason: 'this time the satellite gets its grace period' },
  /* 98 */ { kind: 'assign', file, line: 352, column: 5, text: 'switchedOff := switchedOff + { node }', field: 'switchedOff' },
  /* 99 */ { kind: 'assign', file, line: 358, column: 5, text: 'switchedOff := {}', field: 'switchedOff' },
  /* 100 */ { kind: 'assign', file, line: 359, column: 5, text: 'graceSkipped := {}', field: 'graceSkipped' },
  /* 101 */ { kind: 'when', file, line: 374, column: 10, text: 'self == min(peers)', reason: 'only the member with the lowest id sends this' },
  /* 102 */ { kind: 'when', file, line: 379, column: 10, text: 'self == min(peers)', reason: 'only the member with the lowest id sends this' },
  /* 103 */ { kind: 'assign', file, line: 387, column: 5, text: 'notices := { s: recoveryHintsOn(transition, h) for s, h in cluster.hosts & linked }', field: 'notices' },
  /* 104 */ { kind: 'if', file, line: 394, column: 8, text: 'isParentOf(node) and remoteSessions[node].reported and not spared' },
  /* 105 */ { kind: 'when', file, line: 402, column: 10, text: 'directive == Dismiss', reason: 'the session continues' },
  /* 106 */ { kind: 'assign', file, line: 403, column: 5, text: 'remoteSessions := remoteSessions - { node }', field: 'liaisons' },
  /* 107 */ { kind: 'assign', file, line: 404, column: 5, text: 'gained := gained + { node } & linked', field: 'gained' },
  /* 108 */ { kind: 'assign', file, line: 405, column: 5, text: 'awaited := awaited - { node }', field: 'awaited' },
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
    { name: 'listed', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'acts', shape: { kind: 'bool' }, durable: false, phases: ['Tracking'] },
    { name: 'grace', shape: { kind: 'duration' }, durable: false, phases: ['Tracking'] },
    { name: 'serial', shape: { kind: 'int' }, durable: false, phases: ['Tracking'] },
    {
      name: 'liaisons',
      shape: { kind: 'map', key: { kind: 'node' }, of: LiaisonShape },
      durable: false,
      phases: ['Tracking'],
    },
    { name: 'awaited', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'timed', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'excused', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'lulling', shape: { kind: 'bool' }, durable: false, phases: ['Tracking'] },
    { name: 'unnoted', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'noting', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'silent', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'revised', shape: { kind: 'bool' }, durable: false, phases: ['Tracking'] },
    { name: 'gained', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'broken', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'announcing', shape: { kind: 'bool' }, durable: false, phases: ['Tracking'] },
    {
      name: 'notices',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'map', key: JobShape, of: NoticeShape } },
      durable: false,
      phases: ['Tracking'],
    },
    { name: 'switchedOff', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
    { name: 'graceSkipped', shape: { kind: 'set', of: { kind: 'node' } }, durable: false, phases: ['Tracking'] },
  ],
  fresh,
  react,
  draft: (before, write) => produce<RemoteNodesState, Open<RemoteNodesState>>(before, write),
}

/** spec/cluster/remote-nodes.mu:54 */
export const RemoteNodes: Machine<RemoteNodesConfig, RemoteNodesState, {
  hears: CibLoaded
    | SaveCib
    | RemotesSettled
    | Transitional
    | Regular
    | Synchronized
    | Announced
    | Expecting
    | Linked
    | Unlinked
    | SwitchedOffLate
    | Planned
    | Directed
    | Prepared,
  emits: Announce
    | RemoteLost
    | RemoteFound
    | RemoteRan
    | RemoteRetires
    | RemotesSeen
    | Proceed
    | AllKnowSatellites
    | GraceExpired
    | Prepare,
  messages: Render | Enquire | Direct,
}> = {
  kind: 'machine',
  name: 'RemoteNodes',
  module: 'cluster/remote-nodes',
  hash: '26be08dbc95473848038557b44b4b25b2bc72727e22c84c3304afbc01a108337',
  config: settings.fields,
  phases: ['Dormant', 'Tracking'],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'patience', tag: true, fields: [] },
    { kind: 'record', name: 'lull', tag: true, fields: [] },
    { kind: 'record', name: 'suspicion', tag: true, fields: [] },
  ],
  receives: [RenderShape],
  hears: [
    CibLoadedShape,
    SaveCibShape,
    RemotesSettledShape,
    TransitionalShape,
    RegularShape,
    SynchronizedShape,
    AnnouncedShape,
    ExpectingShape,
    LinkedShape,
    UnlinkedShape,
    SwitchedOffLateShape,
    PlannedShape,
    DirectedShape,
    PreparedShape,
  ],
  sends: [EnquireShape, DirectShape],
  emits: [
    AnnounceShape,
    RemoteLostShape,
    RemoteFoundShape,
    RemoteRanShape,
    RemoteRetiresShape,
    RemotesSeenShape,
    ProceedShape,
    AllKnowSatellitesShape,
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
