// Written by `npm run gen` from spec/ticket/members/registry-members.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  alter,
  concat,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  given,
  has,
  intersect,
  keepKeys,
  keepPairs,
  keysOf,
  last,
  mapValues,
  meets,
  merge,
  only,
  pairs,
  put,
  size,
  sortBy,
  subset,
  union,
  without,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { quickStep } from '../../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../../src/core/reduce.ts'
import { List, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import {
  type Agreement,
  AgreementShape,
  type Ballot,
  type MemberSettings,
  MemberSettingsShape,
  type Seat,
  type Statement,
  StatementShape,
  agreesOnList,
  awaitedFor,
  firstVersion,
  hasSameList,
  highest,
  isRelated,
  nextList,
  noVersion,
  ownersOf,
  sitesOf,
  tentativeVersion,
} from '../../ticket/members/lists.ts'
import {
  type AskStatement,
  AskStatementShape,
  type Challenge,
  ChallengeShape,
  type MemberStatement,
  MemberStatementShape,
  type Unlisted,
  UnlistedShape,
} from '../../ticket/members/messages.ts'
import {
  type AgreementStored,
  AgreementStoredShape,
  type Basis,
  type CheckLease,
  CheckLeaseShape,
  type ContactsChanged,
  ContactsChangedShape,
  type Electorate,
  type ElectorateChanged,
  ElectorateChangedShape,
  ElectorateShape,
  type ForceMembers,
  ForceMembersShape,
  type KnownPeer,
  type LeaseChecked,
  LeaseCheckedShape,
  type LeaseFacts,
  type MemberStarted,
  MemberStartedShape,
  type MembersForced,
  MembersForcedShape,
  type SettingsReloaded,
  SettingsReloadedShape,
} from '../../ticket/members/signals.ts'
import {
  type CandidacyChanged,
  CandidacyChangedShape,
  type Elected,
  ElectedShape,
  type Heartbeat,
  HeartbeatShape,
  type ModesCompared,
  ModesComparedShape,
  type MyIndex,
  MyIndexShape,
} from '../../ticket/messages.ts'

/**
 * Decides who the members of a registry are, and compares their settings.
 *
 * Votes are counted by a list that the members have agreed on and stored, not by booth.conf. An edited file only says which list is
 * wanted. Once all members of that file have it, the list moves there by one voter at a time (`nextList`), and Paxos among the
 * members of each list chooses its successor. Three rules keep the majorities of any two leases overlapping:
 *
 * 1. A step begins only when every remaining site has the list in force, and no lease from an earlier one. All leases thus come from
 * two consecutive lists, whose majorities meet.
 * 2. A site that leaves need not answer. Instead, a member accepts its removal only while it has promised it nothing, and promises it
 * nothing afterwards.
 * 3. A member without a stored list takes that of any member that it hears. No member acknowledges a site with an earlier list.
 *
 * A step also needs fresh answers from a majority of the list that it creates, so that it never ends a working majority.
 *
 * New members found a registry only if nothing shows that one exists. A member of an existing one answers them with `Unlisted`. They
 * may reach none, so a member without state counts only when all sites have answered it, however long that takes.
 *
 * Each member sends its whole `Statement` whenever that changes, and repeats it. A statement stays true of the past, so late and lost
 * ones do no harm. In booth's protocol, and for manual tickets, members only compare their settings.
 *
 * The parts are `ticket/members/sessions`, which exchanges the statements, and `ticket/members/ballots`, which chooses the next list.
 * `ticket/models/members` checks `oneListPerVersion`, `ownerIsListed` and `oneOwner`.
 */

const file = 'spec/ticket/members/registry-members.mu'
const { delay, int, max, valueAt } = partialOps(file)

const restate$ = maker<Named>('kind')
const Agreement$ = maker<Agreement>('version', 'members', 'promised', 'accepted')
const MemberSettings$ = maker<MemberSettings>(
  'members',
  'expire',
  'acquireAfter',
  'tickets',
  'registry',
  'manual',
  'fractions',
)
const MembersForced$ = maker<MembersForced>('kind', 'missing', 'wasDue')
const ElectorateChanged$ = maker<ElectorateChanged>('kind', 'electorate')
const Unlisted$ = maker<Unlisted>('kind')
const CheckLease$ = maker<CheckLease>('kind')
const LeaseFacts$ = maker<LeaseFacts>('promisee', 'blank', 'ownedTerm', 'version', 'stopTime', 'mayLinger')
const ContactsChanged$ = maker<ContactsChanged>('kind', 'addresses')
const ModesCompared$ = maker<ModesCompared>('kind', 'differ')
const MemberStatement$ = maker<MemberStatement>('kind', 'statement', 'challenge', 'echo', 'asks')
const AskStatement$ = maker<AskStatement>('kind')
const Ballot$ = maker<Ballot>('number', 'members')
const Statement$ = maker<Statement>('settings', 'agreement', 'stored', 'settled', 'ownedTerm')
const Electorate$ = maker<Electorate>(
  'version',
  'voters',
  'sites',
  'candidates',
  'basis',
  'incarnation',
  'peers',
  'unheard',
  'contradicted',
)
const KnownPeer$ = maker<KnownPeer>(
  'incarnation',
  'hasList',
  'expire',
  'acquireAfter',
  'hasOtherUnit',
  'ownedTerm',
  'hasFractions',
  'steady',
)
const Challenge$ = maker<Challenge>('incarnation', 'count')

export interface RegistryMembersConfig {
  /** The interval between statements while one is awaited, and otherwise. */
  readonly busyInterval: number
  readonly idleInterval: number
  /** Whether the member floats, and keeps its agreement in its site's cluster. */
  readonly storesInCluster: boolean
  /**
   * Without the roll call, a member that has answered once counts for good. That only allows more steps, and needs far fewer states.
   */
  readonly callsRoll: boolean
}

export interface RegistryMembersState {
  readonly agreement: Agreement
  /** It has no members before `MemberStarted`. */
  readonly settings: MemberSettings
  readonly inCluster: Agreement | null
  readonly actsForSite: boolean
  /** The members of the file were changed while this member had no list. */
  readonly wasEdited: boolean
  /**
   * A floating member has found a confirmed list in its cluster. It is blank at each start, but its site is not without state.
   */
  readonly hasInherited: boolean
  /** What the other members, `Ticket` and the host were last told. */
  readonly stated: Statement | null
  readonly published: Electorate | null
  readonly contacts: SortedMap<NodeId, string>
  readonly modesDiffered: boolean
  /** The incarnations of this member, and of the peers that have a session. */
  readonly ownProcess: number
  readonly processes: SortedMap<NodeId, number>
  readonly statements: SortedMap<NodeId, Statement>
  /** The count of the current challenge to each peer, and the latest challenge from each. */
  readonly sessions: SortedMap<NodeId, number>
  readonly echoes: SortedMap<NodeId, Challenge>
  /** The peers that answer, but make no statement, as boothd does. */
  readonly unversioned: SortedSet<NodeId>
  readonly unanswered: SortedSet<NodeId>
  /**
   * The peers that have answered with `Unlisted`, and have made no statement since. The `objectors` have not missed a roll call.
   */
  readonly unlistedBy: SortedSet<NodeId>
  readonly objectors: SortedSet<NodeId>
  /** Within a step: the peers that wait for a statement, and those whose own is wanted. */
  readonly owed: SortedSet<NodeId>
  readonly polled: SortedSet<NodeId>
  readonly isBusy: boolean
  /**
   * A member begins at most one ballot between two repeats of its statement, so that rival proposers do not flood the network.
   */
  readonly mayPropose: boolean
  readonly armed: SortedSet<Named>
}

type RegistryMembersGiven = Given<RegistryMembersConfig>
type RegistryMembersReading = Reading<RegistryMembersConfig, RegistryMembersState>
type RegistryMembersWork = Work<RegistryMembersConfig, RegistryMembersState>

const restate: Named = restate$({ kind: 'restate' })

/** The state before `start`. */
function fresh({ config }: RegistryMembersGiven): RegistryMembersState {
  return {
    agreement: Agreement$({ version: noVersion, members: emptyMap<NodeId, Seat>(), promised: null, accepted: null }),
    settings: MemberSettings$({
      members: emptyMap<NodeId, Seat>(),
      expire: 0,
      acquireAfter: 0,
      tickets: 0,
      registry: true,
      manual: false,
      fractions: false,
    }),
    inCluster: null,
    actsForSite: !config.storesInCluster,
    wasEdited: false,
    hasInherited: false,
    stated: null,
    published: null,
    contacts: emptyMap<NodeId, string>(),
    modesDiffered: false,
    ownProcess: 0,
    processes: emptyMap<NodeId, number>(),
    statements: emptyMap<NodeId, Statement>(),
    sessions: emptyMap<NodeId, number>(),
    echoes: emptyMap<NodeId, Challenge>(),
    unversioned: emptySet<NodeId>(),
    unanswered: emptySet<NodeId>(),
    unlistedBy: emptySet<NodeId>(),
    objectors: emptySet<NodeId>(),
    owed: emptySet<NodeId>(),
    polled: emptySet<NodeId>(),
    isBusy: false,
    mayPropose: true,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: RegistryMembersState): Open<RegistryMembersState> {
  return {
    agreement: state.agreement,
    settings: state.settings,
    inCluster: state.inCluster,
    actsForSite: state.actsForSite,
    wasEdited: state.wasEdited,
    hasInherited: state.hasInherited,
    stated: state.stated,
    published: state.published,
    contacts: state.contacts,
    modesDiffered: state.modesDiffered,
    ownProcess: state.ownProcess,
    processes: state.processes,
    statements: state.statements,
    sessions: state.sessions,
    echoes: state.echoes,
    unversioned: state.unversioned,
    unanswered: state.unanswered,
    unlistedBy: state.unlistedBy,
    objectors: state.objectors,
    owed: state.owed,
    polled: state.polled,
    isBusy: state.isBusy,
    mayPropose: state.mayPropose,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<RegistryMembersWork> {
  return match<string, Reaction<RegistryMembersWork>>(name)
    .with('start', () => () => {})
    .with('MemberStarted', () => (x, { body }) => onMemberStarted(x, body as MemberStarted))
    .with('SettingsReloaded', () => (x, { body }) => onSettingsReloaded(x, body as SettingsReloaded))
    .with('AgreementStored', () => (x, { body }) => onAgreementStored(x, body as AgreementStored))
    .with('Standing', () => (x, { body }) => onCandidacyChanged(x, body as CandidacyChanged))
    .with('Elected', () => x => onElected(x))
    .with('ForceMembers', () => x => onForceMembers(x))
    .with('LeaseChecked', () => (x, { body }) => onLeaseChecked(x, body as LeaseChecked))
    .with('AskStatement', () => (x, { from }) => onAskStatement(x, from))
    .with('Unlisted', () => (x, { from }) => onUnlisted(x, from))
    .with('MemberStatement', () => (x, { body, from }) => onMemberStatement(x, body as MemberStatement, from))
    .with('MyIndex', () => (x, { body, from }) => onMyIndex(x, body as MyIndex, from))
    .with('Heartbeat', () => (x, { body, from }) => onHeartbeat(x, body as Heartbeat, from))
    .with('restate', () => x => onRestate(x))
    .otherwise(() => ignoring('not handled here'))
}

function onMemberStarted(
  x: RegistryMembersWork,
  { settings: given2, incarnation, restored, wasInUse, sibling, isAdded }: MemberStarted,
): void {
  const { config, state } = x
  state.settings = x.wrote(50, given2)
  state.ownProcess = x.wrote(51, incarnation)
  state.agreement = x.wrote(52, restored ?? state.agreement)
  if (x.asked(53, config.storesInCluster)) {
    state.inCluster = x.wrote(54, restored)
  }
  if (x.asked(55, wasInUse)) {
    found(x, firstVersion, state.settings.members)
  }
  state.hasInherited = x.wrote(56, config.storesInCluster && state.agreement.version >= firstVersion)
  if (sibling !== null) {
    if (x.asked(57, isAdded && isAgreed(x) && !same(state.agreement.members, sibling))) {
      adopt(x, tentativeVersion, sibling)
    }
    found(x, tentativeVersion, sibling)
  } else {}
  review(x)
}

function onSettingsReloaded(x: RegistryMembersWork, { settings: given2 }: SettingsReloaded): void {
  const { state } = x
  if (x.asked(58, agreesOnList(given2) && !isAgreed(x) && !same(given2.members, state.settings.members))) {
    state.wasEdited = x.wrote(59, true)
  }
  state.settings = x.wrote(60, given2)
  state.mayPropose = x.wrote(61, true)
  review(x)
}

function onAgreementStored(x: RegistryMembersWork, { agreement: stored }: AgreementStored): void {
  const { state } = x
  state.inCluster = x.wrote(62, stored)
  review(x)
}

function onCandidacyChanged(x: RegistryMembersWork, { principal }: CandidacyChanged): void {
  const { state } = x
  if (!x.asked(63, principal !== state.actsForSite)) return x.refuse(63) // nothing has changed
  state.actsForSite = x.wrote(64, principal)
  state.polled = x.wrote(65, keysOf(state.contacts))
  review(x)
}

function onElected(x: RegistryMembersWork): void {
  const { state } = x
  found(x, tentativeVersion, state.settings.members)
  review(x)
}

/** The version skips one, which the absent members may have chosen. */
function onForceMembers(x: RegistryMembersWork): void {
  const { state } = x
  const missing = without(without(sitesOf(state.settings.members), sharingFile(x)), state.unversioned)
  const isDue = agreesOnList(state.settings) &&
    (!same(state.agreement.members, state.settings.members) ||
      state.statements.values.some(it => !same(it.agreement.members, state.settings.members)))
  if (x.asked(66, isDue && size(missing) === 0)) {
    adopt(
      x,
      int(
        max(
          concat(
            List.of<number>(state.agreement.version),
            new List<number>(state.statements.values.map(it2 => it2.agreement.version)),
          ),
          '125:13',
        ) +
          2,
        '125:13',
      ),
      state.settings.members,
    )
  }
  x.emit(MembersForced$({ kind: 'MembersForced', missing: isDue ? missing : emptySet<NodeId>(), wasDue: isDue }))
  review(x)
}

function onLeaseChecked(x: RegistryMembersWork, { facts }: LeaseChecked): void {
  const { state } = x
  learnList(x)
  if (x.asked(67, isAgreed(x) && state.actsForSite)) {
    takePartInBallot(x, facts)
  }
  publish(x, facts)
  // nothing has changed for the election
  if (!x.asked(68, !same(state.published, electorateNow(x)))) return x.refuse(68)
  state.published = x.wrote(69, electorateNow(x))
  x.emit(ElectorateChanged$({ kind: 'ElectorateChanged', electorate: electorateNow(x) }))
}

/** spec/ticket/members/sessions.mu */
function onAskStatement(x: RegistryMembersWork, peer: NodeId): void {
  const { state } = x
  if (x.asked(70, has(keysOf(state.contacts), peer))) {
    state.owed = x.wrote(71, union(state.owed, setOf<NodeId>([peer])))
    askPeer(x, peer)
  } else if (x.asked(72, isAgreed(x))) {
    x.send(Unlisted$({ kind: 'Unlisted' }), peer)
  }
}

/** spec/ticket/members/sessions.mu */
function onUnlisted(x: RegistryMembersWork, peer: NodeId): void {
  const { state } = x
  // the sender is no member, or has listed this one since
  if (!x.asked(73, has(without(keysOf(state.contacts), keysOf(state.statements)), peer))) return x.refuse(73)
  state.unlistedBy = x.wrote(74, union(state.unlistedBy, setOf<NodeId>([peer])))
  state.objectors = x.wrote(75, union(state.objectors, setOf<NodeId>([peer])))
  state.unanswered = x.wrote(76, without(state.unanswered, setOf<NodeId>([peer])))
  review(x)
}

/** spec/ticket/members/sessions.mu */
function onMemberStatement(
  x: RegistryMembersWork,
  { statement, challenge, echo, asks }: MemberStatement,
  peer: NodeId,
): void {
  const { self, state } = x
  // the sender is no other member
  if (!x.asked(77, has(keysOf(state.contacts), peer) && peer !== self)) return x.refuse(77)
  state.echoes = x.wrote(78, put(state.echoes, peer, challenge))
  const isKnown = get(state.processes, peer) === challenge.incarnation
  const isFresh: boolean = echo !== null
    ? same(echo, challengeTo(x, peer)) || isKnown && echo.incarnation === state.ownProcess
    : false
  if (x.asked(79, !isFresh)) {
    state.polled = x.wrote(80, union(state.polled, setOf<NodeId>([peer])))
  } else if (x.asked(
    81,
    !isKnown ||
      statement.agreement.version >=
        valueAt(state.statements, peer, 'spec/ticket/members/sessions.mu:60:61').agreement.version,
  )) {
    if (x.asked(82, !isKnown)) {
      state.sessions = x.wrote(
        83,
        put(state.sessions, peer, int(challengeTo(x, peer).count + 1, 'spec/ticket/members/sessions.mu:61:42')),
      )
    }
    state.unanswered = x.wrote(84, without(state.unanswered, setOf<NodeId>([peer])))
    state.unlistedBy = x.wrote(85, without(state.unlistedBy, setOf<NodeId>([peer])))
    state.processes = x.wrote(86, put(state.processes, peer, challenge.incarnation))
    state.statements = x.wrote(87, put(state.statements, peer, statement))
    state.unversioned = x.wrote(88, without(state.unversioned, setOf<NodeId>([peer])))
  }
  if (x.asked(89, asks)) {
    state.owed = x.wrote(90, union(state.owed, setOf<NodeId>([peer])))
  }
  review(x)
}

/** spec/ticket/members/sessions.mu */
function onMyIndex(x: RegistryMembersWork, { incarnation }: MyIndex, peer: NodeId): void {
  notice(x, peer, incarnation)
}

/** spec/ticket/members/sessions.mu */
function onHeartbeat(x: RegistryMembersWork, { incarnation }: Heartbeat, peer: NodeId): void {
  const { state } = x
  if (!x.asked(91, has(keysOf(state.contacts), peer))) return x.refuse(91) // the sender is no member
  if (x.asked(92, incarnation === 0 && agreesOnList(state.settings) && !isAgreed(x))) {
    found(x, firstVersion, state.settings.members)
    review(x)
  }
  notice(x, peer, incarnation)
}

/** spec/ticket/members/sessions.mu */
function onRestate(x: RegistryMembersWork): void {
  const { config, self, state } = x
  state.polled = x.wrote(93, keysOf(state.contacts))
  state.objectors = x.wrote(94, without(state.objectors, state.unanswered))
  if (x.asked(95, config.callsRoll)) {
    state.unanswered = x.wrote(96, without(keysOf(state.contacts), setOf<NodeId>([self])))
  }
  state.mayPropose = x.wrote(97, true)
  review(x)
}

/** Stores a first list. */
function found(x: RegistryMembersWork, version: number, members: SortedMap<NodeId, Seat>): void {
  const { state } = x
  // there is a list, or none is needed
  if (!x.asked(0, isStarted(x) && agreesOnList(state.settings) && !isAgreed(x))) return
  adopt(x, version, members)
}

function adopt(x: RegistryMembersWork, version: number, members: SortedMap<NodeId, Seat>): void {
  const { state } = x
  state.agreement = x.wrote(1, Agreement$({ version, members, promised: null, accepted: null }))
  state.wasEdited = x.wrote(2, false)
  state.mayPropose = x.wrote(3, true)
}

/** Acts on all that is known. The state of the lease is read first, in the same step. */
function review(x: RegistryMembersWork): void {
  const { state } = x
  if (!x.asked(4, isStarted(x))) return // the host has not given the settings yet
  if (x.asked(5, agreesOnList(state.settings))) {
    x.emit(CheckLease$({ kind: 'CheckLease' }))
  } else {
    publish(
      x,
      LeaseFacts$({ promisee: null, blank: false, ownedTerm: null, version: null, stopTime: null, mayLinger: false }),
    )
  }
}

/** Two lists have the same version only if they were founded apart. The operator then chooses one, by the file. */
function learnList(x: RegistryMembersWork): void {
  const { state } = x
  for (const [peer, it] of pairs(state.statements)) {
    const theirs = it.agreement
    const isLater = theirs.version > state.agreement.version &&
      isRelated(theirs.members, peer, state.agreement, state.settings.members)
    const isChosen = isAgreed(x) &&
      theirs.version === state.agreement.version &&
      !same(theirs.members, state.agreement.members) &&
      same(theirs.members, state.settings.members)
    if (x.asked(6, isLater || isChosen)) {
      adopt(x, theirs.version, theirs.members)
    }
  }
  const registryExists = keepKeys(state.statements, sitesOf(state.settings.members)).values.some(
    it2 => it2.agreement.version >= firstVersion
  )
  if (x.asked(7, subset(keysOf(state.settings.members), sharingFile(x)) && !registryExists)) {
    found(x, firstVersion, state.settings.members)
  }
}

function publish(x: RegistryMembersWork, facts: LeaseFacts): void {
  const { self, state } = x
  const proposed = given(inForce(x).promised, it => it !== null ? it.members : emptyMap<NodeId, Seat>())
  const addresses = mapValues(merge(merge(proposed, inForce(x).members), state.settings.members), seat => seat.address)
  const added = without(keysOf(addresses), keysOf(state.contacts))
  if (x.asked(8, !same(addresses, state.contacts))) {
    x.emit(ContactsChanged$({ kind: 'ContactsChanged', addresses }))
  }
  sendStatement(x, statementWith(x, facts), added)
  state.contacts = x.wrote(9, addresses)
  state.unanswered = x.wrote(10, without(union(state.unanswered, added), setOf<NodeId>([self])))
  forgetStrangers(x)
  if (x.asked(11, modesDiffer(x) !== state.modesDiffered)) {
    x.emit(ModesCompared$({ kind: 'ModesCompared', differ: modesDiffer(x) }))
  }
  state.modesDiffered = x.wrote(12, modesDiffer(x))
  scheduleRepeat(x, size(state.unanswered) !== 0 || agreesOnList(state.settings) && (facts.blank || isChanging(x)))
}

/**
 * Compares the sender of a message of the ticket protocol with what is known about it.
 * (spec/ticket/members/sessions.mu)
 */
function notice(x: RegistryMembersWork, peer: NodeId, incarnation: number): void {
  const { state } = x
  if (!x.asked(13, has(keysOf(state.contacts), peer))) return // the sender is no member
  const it = get(state.statements, peer)
  matched: {
    if (it === null) {
      if (x.asked(14, incarnation !== 0)) {
        askPeer(x, peer)
        break matched
      }
    }
    if (it !== null) {
      if (x.asked(15, incarnation !== 0)) {
        if (x.asked(
          16,
          valueAt(state.processes, peer, 'spec/ticket/members/sessions.mu:90:12') !== incarnation ||
            agreesOnList(state.settings) && !knownPeer(x, peer, it).hasList,
        )) {
          askPeer(x, peer)
        }
        break matched
      }
    }
    if (it !== null) {
      if (x.asked(17, !agreesOnList(it.settings))) {
        // such a member names no incarnation
        break matched
      }
    }
    {
      if (x.asked(18, has(state.unversioned, peer))) {
        if (!x.asked(19, has(state.unanswered, peer))) return // it is known to make no statement
        state.unanswered = x.wrote(20, without(state.unanswered, setOf<NodeId>([peer])))
        review(x)
        break matched
      }
    }
    {
      state.unversioned = x.wrote(21, union(state.unversioned, setOf<NodeId>([peer])))
      state.statements = x.wrote(22, dropKeys(state.statements, setOf<NodeId>([peer])))
      state.processes = x.wrote(23, dropKeys(state.processes, setOf<NodeId>([peer])))
      state.echoes = x.wrote(24, dropKeys(state.echoes, setOf<NodeId>([peer])))
      askPeer(x, peer)
      break matched
    }
  }
}

/** spec/ticket/members/sessions.mu */
function askPeer(x: RegistryMembersWork, peer: NodeId): void {
  const { state } = x
  state.polled = x.wrote(25, union(state.polled, setOf<NodeId>([peer])))
  review(x)
}

/** spec/ticket/members/sessions.mu */
function scheduleRepeat(x: RegistryMembersWork, busy: boolean): void {
  const { config, state } = x
  if (x.asked(26, busy !== state.isBusy || !has(state.armed, restate))) {
    x.arm(restate, delay(busy ? config.busyInterval : config.idleInterval, 'spec/ticket/members/sessions.mu:125:7'))
  }
  state.isBusy = x.wrote(27, busy)
}

/** spec/ticket/members/sessions.mu */
function sendStatement(x: RegistryMembersWork, own: Statement, added: SortedSet<NodeId>): void {
  const { self, state } = x
  const asked = without(union(state.polled, added), setOf<NodeId>([self]))
  const told = union(
    state.owed,
    same(state.stated, own) ? intersect(keysOf(state.echoes), asked) : keysOf(state.echoes),
  )
  state.stated = x.wrote(28, own)
  state.owed = x.wrote(29, emptySet<NodeId>())
  state.polled = x.wrote(30, emptySet<NodeId>())
  if (!x.asked(31, state.actsForSite)) return // another partition may act for this site
  for (const peer of told.items) {
    x.send(
      MemberStatement$({
        kind: 'MemberStatement',
        statement: own,
        challenge: challengeTo(x, peer),
        echo: get(state.echoes, peer),
        asks: has(asked, peer),
      }),
      peer,
    )
  }
  if (x.asked(32, !subset(asked, told))) {
    x.send(AskStatement$({ kind: 'AskStatement' }), without(asked, told))
  }
}

/** spec/ticket/members/sessions.mu */
function forgetStrangers(x: RegistryMembersWork): void {
  const { state } = x
  state.statements = x.wrote(33, keepKeys(state.statements, keysOf(state.contacts)))
  state.processes = x.wrote(34, keepKeys(state.processes, keysOf(state.contacts)))
  state.echoes = x.wrote(35, keepKeys(state.echoes, keysOf(state.contacts)))
  state.unversioned = x.wrote(36, intersect(state.unversioned, keysOf(state.contacts)))
  state.unanswered = x.wrote(37, intersect(state.unanswered, keysOf(state.contacts)))
  state.unlistedBy = x.wrote(38, intersect(state.unlistedBy, keysOf(state.contacts)))
  state.objectors = x.wrote(39, intersect(state.objectors, state.unlistedBy))
}

/** spec/ticket/members/ballots.mu */
function takePartInBallot(x: RegistryMembersWork, facts: LeaseFacts): void {
  const { state } = x
  state.agreement = x.wrote(
    40,
    alter(state.agreement, {
      promised: highest(
        concat(
          List.of<Ballot | null>(state.agreement.promised),
          new List<Ballot | null>(current(x, facts).values.map(it => it.agreement.promised)),
        ),
      ),
    }),
  )
  const earlier = highest(new List<Ballot | null>(current(x, facts).values.map(it2 => it2.agreement.accepted)))
  propose(x, earlier !== null ? earlier.members : wantedStep(x, facts))
  if (!x.asked(41, state.agreement.promised !== null)) return // no change is in progress
  const ballot = state.agreement.promised
  if (ballot !== null) {
    const isPrepared = isQuorum(
      x,
      setOf<NodeId>(pairs(binding(x, facts)).filter(([n, it3]) => same(it3.promised, ballot)).map(([n, it3]) => n)),
    ) &&
      same((earlier ?? ballot).members, ballot.members)
    if (x.asked(
      42,
      (isPrepared || same(earlier, ballot)) && mayAccept(x, ballot, facts) && hasMajority(x, ballot, facts),
    )) {
      state.agreement = x.wrote(43, alter(state.agreement, { accepted: ballot }))
    }
    if (x.asked(44, isQuorum(x, acceptorsOf(x, ballot, facts)))) {
      adopt(x, int(state.agreement.version + 1, 'spec/ticket/members/ballots.mu:45:53'), ballot.members)
    }
  } else {}
}

/** spec/ticket/members/ballots.mu */
function propose(x: RegistryMembersWork, next: SortedMap<NodeId, Seat> | null): void {
  const { state } = x
  if (!x.asked(45, next !== null)) return // there is nothing to propose, or a ballot has just begun
  if (next !== null) {
    if (!x.asked(46, state.mayPropose)) return // there is nothing to propose, or a ballot has just begun
    const before2 = state.agreement.promised ?? Ballot$({ number: 0, members: emptyMap<NodeId, Seat>() })
    if (!x.asked(47, !same(before2.members, next))) return // that list is being voted on
    state.agreement = x.wrote(
      48,
      alter(state.agreement, {
        promised: Ballot$({ number: int(before2.number + 1, 'spec/ticket/members/ballots.mu:59:47'), members: next }),
      }),
    )
    state.mayPropose = x.wrote(49, false)
  } else {}
}

function isStarted({ state }: RegistryMembersReading): boolean {
  return size(state.settings.members) !== 0
}

function isAgreed({ state }: RegistryMembersReading): boolean {
  return agreesOnList(state.settings) && state.agreement.version !== noVersion
}

function inForce(x: RegistryMembersReading): Agreement {
  const { state } = x
  return isAgreed(x)
    ? state.agreement
    : Agreement$({ version: noVersion, members: state.settings.members, promised: null, accepted: null })
}

function statementWith(x: RegistryMembersReading, facts: LeaseFacts): Statement {
  const { config, state } = x
  return Statement$({
    settings: alter(state.settings, { acquireAfter: Math.max(state.settings.acquireAfter, facts.stopTime ?? 0) }),
    agreement: inForce(x),
    stored: (!config.storesInCluster || same(state.inCluster, state.agreement)) && !facts.mayLinger,
    settled: (facts.version ?? state.agreement.version) === state.agreement.version && !backsFormerOwner(x, facts),
    ownedTerm: facts.ownedTerm,
  })
}

/**
 * After a restart, a member keeps its promise for a whole lease. Until then, its vote is of no use to a later owner. It may not have
 * heard of that owner yet, so the promise counts as current only if its site has stated the latest lease.
 */
function backsFormerOwner(x: RegistryMembersReading, facts: LeaseFacts): boolean {
  const { state } = x
  const site = facts.promisee
  if (site !== null) return !has(state.unversioned, site) && site !== latestOwner(x)
  return false
}

function latestOwner({ state }: RegistryMembersReading): NodeId | null {
  return last(
    new List<NodeId>(
      sortBy(
        pairs(state.statements).filter(([n, it]) => it.ownedTerm !== null),
        ([n, it]) => [it.ownedTerm ?? 0, n],
      ).map(([n, it]) => n),
    ),
  )
}

function sharingFile({ self, state }: RegistryMembersReading): SortedSet<NodeId> {
  return union(
    setOf<NodeId>([self]),
    setOf<NodeId>(
      pairs(state.statements).filter(([n, it]) => same(it.settings.members, state.settings.members)).map(
        ([n, it]) => n
      ),
    ),
  )
}

/** A member that makes no statement is a boothd. A manual ticket is the same in both protocols. */
function modesDiffer({ state }: RegistryMembersReading): boolean {
  return agreesOnList(state.settings) && size(state.unversioned) !== 0 ||
    state.statements.values.some(
      it => it.settings.manual !== state.settings.manual || agreesOnList(it.settings) !== agreesOnList(state.settings)
    )
}

function electorateNow(x: RegistryMembersReading): Electorate {
  const { state } = x
  const members = inForce(x).members
  return Electorate$({
    version: state.agreement.version,
    voters: keysOf(members),
    sites: sitesOf(members),
    candidates: given(
      state.agreement.accepted,
      it => it !== null ? intersect(ownersOf(members), ownersOf(it.members)) : ownersOf(members),
    ),
    basis: basis(x),
    incarnation: state.ownProcess,
    peers: mapValues(state.statements, (it2, n) => knownPeer(x, n, it2)),
    unheard: unheard(x),
    contradicted: size(state.objectors) !== 0,
  })
}

/**
 * The members that keep one without state waiting. A site that is not steady may rely on a promise that has no end. The list in
 * force may be that of a retired member, so the file counts too.
 */
function unheard(x: RegistryMembersReading): SortedSet<NodeId> {
  const { self, state } = x
  const sites2 = union(sitesOf(inForce(x).members), sitesOf(state.settings.members))
  const heard = union(
    union(setOf<NodeId>([self]), state.unversioned),
    setOf<NodeId>(
      pairs(state.statements).filter(([n, it]) => it.stored && same(it.agreement.members, inForce(x).members)).map(
        ([n, it]) => n
      ),
    ),
  )
  return state.hasInherited ? state.unlistedBy : union(state.unlistedBy, without(sites2, heard))
}

/**
 * A member of booth's protocol stores no list, so the file has to be trusted. Two of three members may
 * begin without the third. In a larger file, those that answer may be the newcomers to a registry that runs without them.
 * An edit, or a member with another file, shows that the members are changing, so such a registry may exist too.
 */
function basis(x: RegistryMembersReading): Basis {
  const { state } = x
  return size(state.unlistedBy) !== 0 && state.agreement.version < firstVersion
    ? 'Doubtful'
    : isAgreed(x) || subset(sitesOf(state.settings.members), sharingFile(x)) || size(state.unversioned) !== 0
        ? 'Shared'
        : meets(sitesOf(state.settings.members), without(keysOf(state.statements), sharingFile(x)))
            ? 'Doubtful'
            : state.statements.values.some(it => !it.settings.registry)
                ? 'Shared'
                : size(state.settings.members) > 3
                    ? 'Doubtful'
                    : state.wasEdited ||
                        meets(keysOf(state.settings.members), without(keysOf(state.statements), sharingFile(x)))
                        ? 'Doubtful'
                        : 'OwnFile'
}

function knownPeer(x: RegistryMembersReading, peer: NodeId, it: Statement): KnownPeer {
  const { state } = x
  return KnownPeer$({
    incarnation: valueAt(state.processes, peer, '240:20'),
    hasList: agreesOnList(it.settings)
      ? isAgreed(x) && hasSameList(it.agreement, state.agreement)
      : same(it.settings.members, inForce(x).members),
    expire: it.settings.expire,
    acquireAfter: it.settings.acquireAfter,
    hasOtherUnit: it.settings.fractions !== state.settings.fractions,
    ownedTerm: it.ownedTerm,
    hasFractions: it.settings.fractions,
    steady: it.stored,
  })
}

/** spec/ticket/members/sessions.mu */
function challengeTo({ state }: RegistryMembersReading, peer: NodeId): Challenge {
  return Challenge$({ incarnation: state.ownProcess, count: get(state.sessions, peer) ?? 0 })
}

/** spec/ticket/members/ballots.mu */
function isChanging({ state }: RegistryMembersReading): boolean {
  return !same(state.agreement.members, state.settings.members) ||
    state.agreement.version < firstVersion ||
    state.agreement.promised !== null
}

/** The statements about the list in force, including this member's. (spec/ticket/members/ballots.mu) */
function current(x: RegistryMembersReading, facts: LeaseFacts): SortedMap<NodeId, Statement> {
  const { self, state } = x
  return merge(
    keepPairs(state.statements, (n, it) => hasSameList(it.agreement, state.agreement)),
    mapOf<NodeId, Statement>([[self, statementWith(x, facts)]]),
  )
}

/** Only the agreements that would outlast a crash count towards a majority. (spec/ticket/members/ballots.mu) */
function binding(x: RegistryMembersReading, facts: LeaseFacts): SortedMap<NodeId, Agreement> {
  return mapOf<NodeId, Agreement>(
    pairs(current(x, facts)).filter(([n, it]) => it.stored).map(([n, it]) => [n, it.agreement] as const),
  )
}

/** spec/ticket/members/ballots.mu */
function acceptorsOf(x: RegistryMembersReading, ballot: Ballot, facts: LeaseFacts): SortedSet<NodeId> {
  return setOf<NodeId>(pairs(binding(x, facts)).filter(([n, it]) => same(it.accepted, ballot)).map(([n, it]) => n))
}

/** spec/ticket/members/ballots.mu */
function isQuorum({ state }: RegistryMembersReading, voters: SortedSet<NodeId>): boolean {
  return 2 * size(intersect(voters, keysOf(state.agreement.members))) > size(state.agreement.members)
}

/**
 * The sites that have the right to own the ticket, and lose it with this list.
 * (spec/ticket/members/ballots.mu)
 */
function retiredBy({ state }: RegistryMembersReading, next: SortedMap<NodeId, Seat>): SortedSet<NodeId> {
  return without(ownersOf(state.agreement.members), ownersOf(next))
}

/** The sites that this member knows to have a lease. (spec/ticket/members/ballots.mu) */
function holders({ self, state }: RegistryMembersReading, facts: LeaseFacts): SortedSet<NodeId> {
  return only(keysOf(state.agreement.members), n => facts.promisee === n || n === self && facts.version !== null)
}

/**
 * The step towards this member's file, if it may begin. A step that changes nothing ends a ballot that is no longer wanted.
 * (spec/ticket/members/ballots.mu)
 */
function wantedStep(x: RegistryMembersReading, facts: LeaseFacts): SortedMap<NodeId, Seat> | null {
  const { state } = x
  const next = nextList(state.agreement.members, state.settings.members)
  const isReady = size(awaitedFor(statementWith(x, facts), current(x, facts))) === 0 &&
    !meets(retiredBy(x, next), holders(x, facts))
  return isChanging(x) && isReady ? next : null
}

/**
 * Whether a majority of the ballot's list can vote, and has answered both the ballot and the latest roll call. A list without one
 * could neither renew the lease nor be changed again. (spec/ticket/members/ballots.mu)
 */
function hasMajority(x: RegistryMembersReading, ballot: Ballot, facts: LeaseFacts): boolean {
  const { state } = x
  const ready = setOf<NodeId>(
    pairs(current(x, facts)).filter(([n, it]) => same(it.agreement.promised, ballot) && it.settled).map(([n, it]) => n),
  )
  return 2 * size(without(intersect(keysOf(ballot.members), union(ready, state.unversioned)), state.unanswered)) >
    size(ballot.members)
}

/**
 * A site that has accepted its own removal has no lease. A blank member may have promised one to any other.
 * (spec/ticket/members/ballots.mu)
 */
function mayAccept(x: RegistryMembersReading, ballot: Ballot, facts: LeaseFacts): boolean {
  const { self } = x
  const suspects = without(retiredBy(x, ballot.members), acceptorsOf(x, ballot, facts))
  return !meets(suspects, holders(x, facts)) && (!facts.blank || subset(suspects, setOf<NodeId>([self])))
}

const settings: Settings<RegistryMembersConfig> = {
  fields: [
    { name: 'busyInterval', shape: { kind: 'duration' }, optional: true },
    { name: 'idleInterval', shape: { kind: 'duration' }, optional: true },
    { name: 'storesInCluster', shape: { kind: 'bool' }, optional: true },
    { name: 'callsRoll', shape: { kind: 'bool' }, optional: true, deployed: true },
  ],
  defaults: {
    busyInterval: () => 5000,
    idleInterval: () => 60000,
    storesInCluster: () => false,
    callsRoll: () => true,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 135, column: 10, text: 'isStarted() and agreesOnList(settings) and not isAgreed()', reason: 'there is a list, or none is needed' },
  /* 1 */ { kind: 'assign', file, line: 140, column: 5, text: 'agreement := Agreement(version, members)', field: 'agreement' },
  /* 2 */ { kind: 'assign', file, line: 141, column: 5, text: 'wasEdited := false', field: 'wasEdited' },
  /* 3 */ { kind: 'assign', file, line: 142, column: 5, text: 'mayPropose := true', field: 'mayPropose' },
  /* 4 */ { kind: 'when', file, line: 147, column: 10, text: 'isStarted()', reason: 'the host has not given the settings yet' },
  /* 5 */ { kind: 'if', file, line: 148, column: 8, text: 'agreesOnList(settings)' },
  /* 6 */ { kind: 'if', file, line: 170, column: 10, text: 'isLater or isChosen' },
  /* 7 */ { kind: 'if', file, line: 173, column: 8, text: 'keys(settings.members) subset sharingFile() and not registryExists' },
  /* 8 */ { kind: 'if', file, line: 182, column: 8, text: 'addresses != contacts' },
  /* 9 */ { kind: 'assign', file, line: 185, column: 5, text: 'contacts := addresses', field: 'contacts' },
  /* 10 */ { kind: 'assign', file, line: 186, column: 5, text: 'unanswered := unanswered + added - { self }', field: 'unanswered' },
  /* 11 */ { kind: 'if', file, line: 188, column: 8, text: 'modesDiffer() != modesDiffered' },
  /* 12 */ { kind: 'assign', file, line: 189, column: 5, text: 'modesDiffered := modesDiffer()', field: 'modesDiffered' },
  /* 13 */ { kind: 'when', file: 'spec/ticket/members/sessions.mu', line: 86, column: 10, text: 'peer in keys(contacts)', reason: 'the sender is no member' },
  /* 14 */ { kind: 'where', file: 'spec/ticket/members/sessions.mu', line: 88, column: 18, text: 'incarnation != 0' },
  /* 15 */ { kind: 'where', file: 'spec/ticket/members/sessions.mu', line: 89, column: 22, text: 'incarnation != 0' },
  /* 16 */ { kind: 'if', file: 'spec/ticket/members/sessions.mu', line: 90, column: 12, text: 'processes[peer] != incarnation or agreesOnList(settings) and not knownPeer(peer, it).hasList' },
  /* 17 */ { kind: 'where', file: 'spec/ticket/members/sessions.mu', line: 94, column: 22, text: 'not agreesOnList(it.settings)' },
  /* 18 */ { kind: 'where', file: 'spec/ticket/members/sessions.mu', line: 95, column: 15, text: 'peer in unversioned' },
  /* 19 */ { kind: 'when', file: 'spec/ticket/members/sessions.mu', line: 96, column: 14, text: 'peer in unanswered', reason: 'it is known to make no statement' },
  /* 20 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 97, column: 9, text: 'unanswered := unanswered - { peer }', field: 'unanswered' },
  /* 21 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 101, column: 9, text: 'unversioned := unversioned + { peer }', field: 'unversioned' },
  /* 22 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 102, column: 9, text: 'statements := statements - { peer }', field: 'statements' },
  /* 23 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 103, column: 9, text: 'processes := processes - { peer }', field: 'processes' },
  /* 24 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 104, column: 9, text: 'echoes := echoes - { peer }', field: 'echoes' },
  /* 25 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 111, column: 5, text: 'polled := polled + { peer }', field: 'polled' },
  /* 26 */ { kind: 'if', file: 'spec/ticket/members/sessions.mu', line: 124, column: 8, text: 'busy != isBusy or not armed(restate)' },
  /* 27 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 127, column: 5, text: 'isBusy := busy', field: 'isBusy' },
  /* 28 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 133, column: 5, text: 'stated := Some(own)', field: 'stated' },
  /* 29 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 134, column: 5, text: 'owed := {}', field: 'owed' },
  /* 30 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 135, column: 5, text: 'polled := {}', field: 'polled' },
  /* 31 */ { kind: 'when', file: 'spec/ticket/members/sessions.mu', line: 136, column: 10, text: 'actsForSite', reason: 'another partition may act for this site' },
  /* 32 */ { kind: 'if', file: 'spec/ticket/members/sessions.mu', line: 145, column: 8, text: 'not asked subset told' },
  /* 33 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 149, column: 5, text: 'statements := statements & keys(contacts)', field: 'statements' },
  /* 34 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 150, column: 5, text: 'processes := processes & keys(contacts)', field: 'processes' },
  /* 35 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 151, column: 5, text: 'echoes := echoes & keys(contacts)', field: 'echoes' },
  /* 36 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 152, column: 5, text: 'unversioned := unversioned & keys(contacts)', field: 'unversioned' },
  /* 37 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 153, column: 5, text: 'unanswered := unanswered & keys(contacts)', field: 'unanswered' },
  /* 38 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 154, column: 5, text: 'unlistedBy := unlistedBy & keys(contacts)', field: 'unlistedBy' },
  /* 39 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 155, column: 5, text: 'objectors := objectors & unlistedBy', field: 'objectors' },
  /* 40 */ { kind: 'assign', file: 'spec/ticket/members/ballots.mu', line: 34, column: 5, text: 'agreement.promised := highest([agreement.promised] + [it.agreement.promised for _, it in current(facts)])', field: 'agreement' },
  /* 41 */ { kind: 'when', file: 'spec/ticket/members/ballots.mu', line: 38, column: 10, text: 'agreement.promised is Some(ballot)', reason: 'no change is in progress' },
  /* 42 */ { kind: 'if', file: 'spec/ticket/members/ballots.mu', line: 42, column: 8, text: '(isPrepared or earlier == Some(ballot)) and mayAccept(ballot, facts) and hasMajority(ballot, facts)' },
  /* 43 */ { kind: 'assign', file: 'spec/ticket/members/ballots.mu', line: 43, column: 7, text: 'agreement.accepted := Some(ballot)', field: 'agreement' },
  /* 44 */ { kind: 'if', file: 'spec/ticket/members/ballots.mu', line: 45, column: 8, text: 'isQuorum(acceptorsOf(ballot, facts))' },
  /* 45 */ { kind: 'when', file: 'spec/ticket/members/ballots.mu', line: 56, column: 10, text: 'next is Some(members) and mayPropose', reason: 'there is nothing to propose, or a ballot has just begun' },
  /* 46 */ { kind: 'when', file: 'spec/ticket/members/ballots.mu', line: 56, column: 36, text: 'mayPropose', reason: 'there is nothing to propose, or a ballot has just begun' },
  /* 47 */ { kind: 'when', file: 'spec/ticket/members/ballots.mu', line: 58, column: 10, text: 'before.members != members', reason: 'that list is being voted on' },
  /* 48 */ { kind: 'assign', file: 'spec/ticket/members/ballots.mu', line: 59, column: 5, text: 'agreement.promised := Some(Ballot(number: before.number + 1, members: members))', field: 'agreement' },
  /* 49 */ { kind: 'assign', file: 'spec/ticket/members/ballots.mu', line: 60, column: 5, text: 'mayPropose := false', field: 'mayPropose' },
  /* 50 */ { kind: 'assign', file, line: 79, column: 5, text: 'settings := given', field: 'settings' },
  /* 51 */ { kind: 'assign', file, line: 80, column: 5, text: 'ownProcess := incarnation', field: 'ownProcess' },
  /* 52 */ { kind: 'assign', file, line: 81, column: 5, text: 'agreement := restored ?? agreement', field: 'agreement' },
  /* 53 */ { kind: 'if', file, line: 82, column: 8, text: 'config.storesInCluster' },
  /* 54 */ { kind: 'assign', file, line: 82, column: 33, text: 'inCluster := restored', field: 'inCluster' },
  /* 55 */ { kind: 'if', file, line: 83, column: 8, text: 'wasInUse' },
  /* 56 */ { kind: 'assign', file, line: 84, column: 5, text: 'hasInherited := config.storesInCluster and agreement.version >= firstVersion', field: 'hasInherited' },
  /* 57 */ { kind: 'if', file, line: 86, column: 10, text: 'isAdded and isAgreed() and agreement.members != members' },
  /* 58 */ { kind: 'if', file, line: 94, column: 8, text: 'agreesOnList(given) and not isAgreed() and given.members != settings.members' },
  /* 59 */ { kind: 'assign', file, line: 95, column: 7, text: 'wasEdited := true', field: 'wasEdited' },
  /* 60 */ { kind: 'assign', file, line: 97, column: 5, text: 'settings := given', field: 'settings' },
  /* 61 */ { kind: 'assign', file, line: 98, column: 5, text: 'mayPropose := true', field: 'mayPropose' },
  /* 62 */ { kind: 'assign', file, line: 102, column: 5, text: 'inCluster := Some(stored)', field: 'inCluster' },
  /* 63 */ { kind: 'when', file, line: 106, column: 10, text: 'principal != actsForSite', reason: 'nothing has changed' },
  /* 64 */ { kind: 'assign', file, line: 107, column: 5, text: 'actsForSite := principal', field: 'actsForSite' },
  /* 65 */ { kind: 'assign', file, line: 108, column: 5, text: 'polled := keys(contacts)', field: 'polled' },
  /* 66 */ { kind: 'if', file, line: 124, column: 8, text: 'isDue and missing == {}' },
  /* 67 */ { kind: 'if', file, line: 153, column: 8, text: 'isAgreed() and actsForSite' },
  /* 68 */ { kind: 'when', file, line: 155, column: 10, text: 'published != Some(electorateNow())', reason: 'nothing has changed for the election' },
  /* 69 */ { kind: 'assign', file, line: 156, column: 5, text: 'published := Some(electorateNow())', field: 'published' },
  /* 70 */ { kind: 'if', file: 'spec/ticket/members/sessions.mu', line: 36, column: 8, text: 'peer in keys(contacts)' },
  /* 71 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 37, column: 7, text: 'owed := owed + { peer }', field: 'owed' },
  /* 72 */ { kind: 'if', file: 'spec/ticket/members/sessions.mu', line: 39, column: 15, text: 'isAgreed()' },
  /* 73 */ { kind: 'when', file: 'spec/ticket/members/sessions.mu', line: 45, column: 10, text: 'peer in keys(contacts) - keys(statements)', reason: 'the sender is no member, or has listed this one since' },
  /* 74 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 46, column: 5, text: 'unlistedBy := unlistedBy + { peer }', field: 'unlistedBy' },
  /* 75 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 47, column: 5, text: 'objectors := objectors + { peer }', field: 'objectors' },
  /* 76 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 48, column: 5, text: 'unanswered := unanswered - { peer }', field: 'unanswered' },
  /* 77 */ { kind: 'when', file: 'spec/ticket/members/sessions.mu', line: 53, column: 10, text: 'peer in keys(contacts) and peer != self', reason: 'the sender is no other member' },
  /* 78 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 54, column: 5, text: 'echoes[peer] := challenge', field: 'echoes' },
  /* 79 */ { kind: 'if', file: 'spec/ticket/members/sessions.mu', line: 58, column: 8, text: 'not isFresh' },
  /* 80 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 59, column: 7, text: 'polled := polled + { peer }', field: 'polled' },
  /* 81 */ { kind: 'if', file: 'spec/ticket/members/sessions.mu', line: 60, column: 15, text: 'not isKnown or statement.agreement.version >= statements[peer].agreement.version' },
  /* 82 */ { kind: 'if', file: 'spec/ticket/members/sessions.mu', line: 61, column: 10, text: 'not isKnown' },
  /* 83 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 61, column: 24, text: 'sessions[peer] := challengeTo(peer).count + 1', field: 'sessions' },
  /* 84 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 62, column: 7, text: 'unanswered := unanswered - { peer }', field: 'unanswered' },
  /* 85 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 63, column: 7, text: 'unlistedBy := unlistedBy - { peer }', field: 'unlistedBy' },
  /* 86 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 64, column: 7, text: 'processes[peer] := challenge.incarnation', field: 'processes' },
  /* 87 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 65, column: 7, text: 'statements[peer] := statement', field: 'statements' },
  /* 88 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 66, column: 7, text: 'unversioned := unversioned - { peer }', field: 'unversioned' },
  /* 89 */ { kind: 'if', file: 'spec/ticket/members/sessions.mu', line: 68, column: 8, text: 'asks' },
  /* 90 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 68, column: 15, text: 'owed := owed + { peer }', field: 'owed' },
  /* 91 */ { kind: 'when', file: 'spec/ticket/members/sessions.mu', line: 75, column: 10, text: 'peer in keys(contacts)', reason: 'the sender is no member' },
  /* 92 */ { kind: 'if', file: 'spec/ticket/members/sessions.mu', line: 77, column: 8, text: 'incarnation == 0 and agreesOnList(settings) and not isAgreed()' },
  /* 93 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 116, column: 5, text: 'polled := keys(contacts)', field: 'polled' },
  /* 94 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 117, column: 5, text: 'objectors := objectors - unanswered', field: 'objectors' },
  /* 95 */ { kind: 'if', file: 'spec/ticket/members/sessions.mu', line: 118, column: 8, text: 'config.callsRoll' },
  /* 96 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 118, column: 27, text: 'unanswered := keys(contacts) - { self }', field: 'unanswered' },
  /* 97 */ { kind: 'assign', file: 'spec/ticket/members/sessions.mu', line: 119, column: 5, text: 'mayPropose := true', field: 'mayPropose' },
]

const rules: Rules<RegistryMembersConfig, RegistryMembersState> = {
  state: [
    { name: 'agreement', shape: AgreementShape, durable: true },
    { name: 'settings', shape: MemberSettingsShape, durable: false },
    { name: 'inCluster', shape: { kind: 'option', of: AgreementShape }, durable: false },
    { name: 'actsForSite', shape: { kind: 'bool' }, durable: false },
    { name: 'wasEdited', shape: { kind: 'bool' }, durable: false },
    { name: 'hasInherited', shape: { kind: 'bool' }, durable: false },
    { name: 'stated', shape: { kind: 'option', of: StatementShape }, durable: false },
    { name: 'published', shape: { kind: 'option', of: ElectorateShape }, durable: false },
    { name: 'contacts', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } }, durable: false },
    { name: 'modesDiffered', shape: { kind: 'bool' }, durable: false },
    { name: 'ownProcess', shape: { kind: 'int' }, durable: false },
    { name: 'processes', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'statements', shape: { kind: 'map', key: { kind: 'node' }, of: StatementShape }, durable: false },
    { name: 'sessions', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'echoes', shape: { kind: 'map', key: { kind: 'node' }, of: ChallengeShape }, durable: false },
    { name: 'unversioned', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'unanswered', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'unlistedBy', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'objectors', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'owed', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'polled', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'isBusy', shape: { kind: 'bool' }, durable: false },
    { name: 'mayPropose', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<RegistryMembersState, Open<RegistryMembersState>>(before, write),
}

export const RegistryMembers: Machine<RegistryMembersConfig, RegistryMembersState, {
  hears: MemberStarted | SettingsReloaded | AgreementStored | CandidacyChanged | Elected | ForceMembers | LeaseChecked,
  emits: CheckLease | ContactsChanged | ModesCompared | MembersForced | ElectorateChanged,
  messages: AskStatement | Unlisted | MemberStatement | MyIndex | Heartbeat,
}> = {
  kind: 'machine',
  name: 'RegistryMembers',
  module: 'ticket/members/registry-members',
  hash: $hashes['ticket/members/registry-members.RegistryMembers'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [{ kind: 'record', name: 'restate', tag: true, fields: [] }],
  receives: [AskStatementShape, UnlistedShape, MemberStatementShape, MyIndexShape, HeartbeatShape],
  hears: [
    MemberStartedShape,
    SettingsReloadedShape,
    AgreementStoredShape,
    CandidacyChangedShape,
    ElectedShape,
    ForceMembersShape,
    LeaseCheckedShape,
  ],
  sends: [MemberStatementShape, AskStatementShape, UnlistedShape],
  emits: [CheckLeaseShape, ContactsChangedShape, ModesComparedShape, MembersForcedShape, ElectorateChangedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
