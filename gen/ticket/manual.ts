// Written by `npm run gen` from spec/ticket/manual.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  among,
  emptyMap,
  emptySet,
  first,
  has,
  keysOf,
  size,
  subset,
  toList,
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
import { $hashes } from '../hashes.ts'
import { type MemberStarted, MemberStartedShape } from '../ticket/members/signals.ts'
import {
  type Ack,
  AckShape,
  type Answered,
  AnsweredShape,
  type AskStatus,
  AskStatusShape,
  type CandidacyChanged,
  CandidacyChangedShape,
  type CheckEligibility,
  CheckEligibilityShape,
  type Declined,
  DeclinedShape,
  type Delegate,
  DelegateShape,
  type DrainTicket,
  DrainTicketShape,
  type EligibilityChecked,
  EligibilityCheckedShape,
  type Forward,
  ForwardShape,
  type Forwarded,
  ForwardedShape,
  type GrantFound,
  GrantFoundShape,
  type GrantTicket,
  GrantTicketShape,
  type Heartbeat,
  HeartbeatShape,
  type MayExit,
  MayExitShape,
  type MyIndex,
  MyIndexShape,
  type Obstacle,
  type Rejected,
  RejectedShape,
  type Renewing,
  RenewingShape,
  type Request,
  RequestShape,
  type Result,
  type Resume,
  ResumeShape,
  type Revoke,
  type RevokeCompleted,
  RevokeCompletedShape,
  RevokeShape,
  type RevokeTicket,
  RevokeTicketShape,
  type SearchEnded,
  SearchEndedShape,
  type ShutDown,
  ShutDownShape,
  type SiteReported,
  SiteReportedShape,
  type Update,
  UpdateShape,
  type WriteTicket,
  WriteTicketShape,
} from '../ticket/messages.ts'

/**
 * A ticket with `mode = manual`. It has no election, no lease and no failover: a grant takes effect at once, and lasts until it is
 * revoked. The messages are those of `Ticket`, without the votes. A member is a site or an arbitrator.
 *
 * In a normal run, an operator grants the ticket (`GrantTicket`), all other sites answer that they do not have it, `Candidacy` finds
 * the site eligible, and the site writes the grant to its CIB. It then announces itself with periodic `Heartbeat`s. After `RevokeTicket` it waits for its resources to stop,
 * and sends `Revoke`.
 *
 * A site answers only once its member has looked for the grant in its cluster, which `ManualForgotten` checks. It does not answer
 * while it waits for answers itself, so at most one of two simultaneous grants succeeds (`ManualGrantedTwice`).
 * With `--immediate` a site asks no other. The machine reports the two owners that this can cause with `SeveralOwners`.
 * `ConvergesManual` checks that the members eventually agree on the owner (`agreed`).
 */

const file = 'spec/ticket/manual.mu'
const { delay, int, min } = partialOps(file)

/** This member knows of more than one site that claims the ticket. */
export type SeveralOwners = Rec & { readonly kind: 'SeveralOwners'; readonly owners: SortedSet<NodeId> }

export const SeveralOwnersShape: RecordShape = {
  kind: 'record',
  name: 'SeveralOwners',
  tag: true,
  fields: [{ name: 'owners', shape: { kind: 'set', of: { kind: 'node' } } }],
}

const retryTimeout$ = maker<Named>('kind')
const answers$ = maker<Named>('kind')
const renew$ = maker<Named>('kind')
const silence$ = maker<Named>('kind')
const AskStatus$ = maker<AskStatus>('kind', 'round')
const MayExit$ = maker<MayExit>('kind')
const Renewing$ = maker<Renewing>('kind')
const MyIndex$ = maker<MyIndex>('kind', 'leader', 'term', 'validFor', 'vacant', 'lastOwned', 'incarnation', 'round')
const Overgrant$ = maker<Result>('kind')
const Answered$ = maker<Answered>('kind', 'result')
const Rejected$ = maker<Rejected>('kind', 'result', 'leader', 'term', 'validFor')
const Ack$ = maker<Ack>('kind', 'request', 'leader', 'term', 'round', 'blank', 'offer', 'holds')
const NoSite$ = maker<Result>('kind')
const Success$ = maker<Result>('kind')
const NoQuorum$ = maker<Obstacle>('kind')
const Declined$ = maker<Declined>('kind', 'obstacle')
const SitesSilent$ = maker<Obstacle>('kind', 'sites')
const Revoking$ = maker<Result>('kind')
const Idle$ = maker<Result>('kind')
const Delegate$ = maker<Delegate>('kind', 'command', 'owners', 'term')
const Revoke$ = maker<Revoke>('kind', 'term', 'drained', 'incarnation')
const Forwarded$ = maker<Forwarded>('kind', 'command', 'progress')
const WriteTicket$ = maker<WriteTicket>('kind', 'granted', 'owner', 'term', 'validFor', 'awaited')
const SeveralOwners$ = maker<SeveralOwners>('kind', 'owners')
const Heartbeat$ = maker<Heartbeat>('kind', 'term', 'validFor', 'round', 'incarnation', 'holds')
const CheckEligibility$ = maker<CheckEligibility>('kind', 'byOperator')
const DrainTicket$ = maker<DrainTicket>('kind', 'term', 'validFor')
const RevokeCompleted$ = maker<RevokeCompleted>('kind')

export interface ManualTicketConfig {
  readonly sites: SortedSet<NodeId>
  readonly arbitrators: SortedSet<NodeId>
  readonly renewalFreq: number
  readonly timeout: number
  readonly retries: number
  /**
   * Whether the site's cluster reports the stop of the ticket's resources (`SiteReported`). If not, a revoke completes at once.
   */
  readonly reports: boolean
  /**
   * Whether the member runs as a resource of its site's cluster. It then discards the stored owners at start, and learns from
   * `Resume` whether its site has the grant.
   */
  readonly floating: boolean
  /** Whether `SiteSurvey` looks for the grant in the site's cluster, from the start until `SearchEnded`. */
  readonly searches: boolean
  /** The address of each member, for reports about traces. The protocol does not use it. */
  readonly addresses: SortedMap<NodeId, string>
}

export interface ManualTicketState {
  /** The sites that have the ticket, as far as this member knows. */
  readonly owners: SortedSet<NodeId>
  readonly term: number
  readonly revoking: boolean
  readonly asked: Request | null
  readonly acked: SortedSet<NodeId>
  readonly retry: number
  /**
   * Each grant asks with a new number, because an answer to an earlier question may be older than the other site's own grant.
   */
  readonly round: number
  /** A grant waits for the answers of these sites, and then for `EligibilityChecked`. */
  readonly unheard: SortedSet<NodeId>
  readonly consulting: boolean
  /**
   * Whether this member's partition of the cluster may act for the site. If not, the ticket is not granted in its CIB.
   */
  readonly principal: boolean
  /** The site's cluster may have a grant that this member has forgotten. */
  readonly isUnsure: boolean
  readonly armed: SortedSet<Named>
}

type ManualTicketGiven = Given<ManualTicketConfig>
type ManualTicketReading = Reading<ManualTicketConfig, ManualTicketState>
type ManualTicketWork = Work<ManualTicketConfig, ManualTicketState>

const retryTimeout: Named = retryTimeout$({ kind: 'again' })

const answers: Named = answers$({ kind: 'answers' })

/** The owner sends heartbeats at least as often as boothd does. */
const renew: Named = renew$({ kind: 'renew' })

/** A revoke is repeated only `retries` times, so a member asks an owner whose heartbeats have stopped. */
const silence: Named = silence$({ kind: 'silence' })

/** The state before `start`. */
function fresh({ config }: ManualTicketGiven): ManualTicketState {
  return {
    owners: emptySet<NodeId>(),
    term: 0,
    revoking: false,
    asked: null,
    acked: emptySet<NodeId>(),
    retry: 0,
    round: 1,
    unheard: emptySet<NodeId>(),
    consulting: false,
    principal: true,
    isUnsure: config.searches,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ManualTicketState): Open<ManualTicketState> {
  return {
    owners: state.owners,
    term: state.term,
    revoking: state.revoking,
    asked: state.asked,
    acked: state.acked,
    retry: state.retry,
    round: state.round,
    unheard: state.unheard,
    consulting: state.consulting,
    principal: state.principal,
    isUnsure: state.isUnsure,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<ManualTicketWork> {
  return match<string, Reaction<ManualTicketWork>>(name)
    .with('start', () => x => onStart(x))
    .with('MemberStarted', () => (x, { body }) => onMemberStarted(x, body as MemberStarted))
    .with('GrantFound', () => (x, { body }) => onGrantFound(x, body as GrantFound))
    .with('SearchEnded', () => x => onSearchEnded(x))
    .with('Resume', () => (x, { body }) => onResume(x, body as Resume))
    .with('ShutDown', () => x => onShutDown(x))
    .with('renew', () => x => onRenew(x))
    .with('again', () => x => onRetryTimeout(x))
    .with('Ack', () => (x, { body, from }) => onAck(x, body as Ack, from))
    .with('Rejected', () => (x, { body, from }) => onRejected(x, body as Rejected, from))
    .with('AskStatus', () => (x, { body, from }) => onAskStatus(x, body as AskStatus, from))
    .with('silence', () => x => onSilence(x))
    .with('MyIndex', () => (x, { body, from }) => onMyIndex(x, body as MyIndex, from))
    .with('Heartbeat', () => (x, { body, from }) => onHeartbeat(x, body as Heartbeat, from))
    .with('Update', () => (x, { body, from }) => onUpdate(x, body as Update, from))
    .with('Revoke', () => (x, { body, from }) => onRevoke(x, body as Revoke, from))
    .with('GrantTicket', () => (x, { body }) => onGrantTicket(x, body as GrantTicket))
    .with('answers', () => x => onAnswers(x))
    .with('Consulted', () => (x, { body }) => onEligibilityChecked(x, body as EligibilityChecked))
    .with('Standing', () => (x, { body }) => onCandidacyChanged(x, body as CandidacyChanged))
    .with('RevokeTicket', () => x => onRevokeTicket(x))
    .with('Forward', () => (x, { body, from }) => onForward(x, body as Forward, from))
    .with('SiteReported', () => (x, { body }) => onSiteReported(x, body as SiteReported))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: ManualTicketWork): void {
  const { config, self, state } = x
  if (x.asked(19, config.floating)) {
    state.owners = x.wrote(20, emptySet<NodeId>())
    state.revoking = x.wrote(21, false)
  }
  if (x.asked(22, granted(x))) {
    serve(x)
  }
  x.send(AskStatus$({ kind: 'AskStatus', round: state.round }), others(x))
  if (x.asked(23, size(without(state.owners, setOf<NodeId>([self]))) !== 0)) {
    x.arm(silence, delay(int(2 * Math.min(config.renewalFreq, 60000), '66:19'), '79:34'))
  }
}

function onMemberStarted(x: ManualTicketWork, { incarnation }: MemberStarted): void {
  const { state } = x
  state.round = x.wrote(24, int(state.round + incarnation, '81:44'))
}

/** The ticket was already granted in the site's CIB when the member started. */
function onGrantFound(x: ManualTicketWork, { term: theirs }: GrantFound): void {
  const { state } = x
  if (!x.asked(25, !granted(x))) return x.refuse(25) // it knows
  state.term = x.wrote(26, Math.max(state.term, theirs))
  acquire(x)
}

function onSearchEnded(x: ManualTicketWork): void {
  const { state } = x
  state.isUnsure = x.wrote(27, false)
}

function onResume(x: ManualTicketWork, { revoking: wasRevoking, validFor }: Resume): void {
  const { state } = x
  if (!x.asked(28, validFor > 0)) return x.refuse(28) // the site does not have the grant
  state.revoking = x.wrote(29, wasRevoking)
  acquire(x)
}

function onShutDown(x: ManualTicketWork): void {
  x.emit(MayExit$({ kind: 'MayExit' }))
}

function onRenew(x: ManualTicketWork): void {
  x.emit(Renewing$({ kind: 'Renewing' }))
  sendHeartbeat(x)
}

function onRetryTimeout(x: ManualTicketWork): void {
  const { config, state } = x
  state.retry = x.wrote(30, int(state.retry + 1, '131:14'))
  if (x.asked(31, state.retry <= config.retries)) {
    sendRequest(x)
  }
}

function onAck(x: ManualTicketWork, { request }: Ack, peer: NodeId): void {
  const { state } = x
  if (!x.asked(32, state.asked === request)) return x.refuse(32) // no such acknowledgement is awaited
  state.acked = x.wrote(33, union(state.acked, setOf<NodeId>([peer])))
  if (x.asked(34, same(state.acked, others(x)))) {
    x.cancel(retryTimeout)
  }
}

function onRejected(x: ManualTicketWork, { leader: owner }: Rejected, peer: NodeId): void {
  const { state } = x
  if (!x.asked(35, granted(x) && owner === peer)) return x.refuse(35) // the rejection names no second owner
  recordOwner(x, peer)
  state.acked = x.wrote(36, union(state.acked, setOf<NodeId>([peer])))
}

function onAskStatus(x: ManualTicketWork, { round: theirs }: AskStatus, peer: NodeId): void {
  const { state } = x
  // this site may be about to have the ticket
  if (!x.asked(37, size(state.unheard) === 0 && !state.consulting)) return x.refuse(37)
  if (!x.asked(38, granted(x) || !state.isUnsure)) return x.refuse(38) // this site's cluster may have the ticket
  x.send(
    MyIndex$({
      kind: 'MyIndex',
      leader: leader(x),
      term: state.term,
      validFor: 0,
      vacant: false,
      lastOwned: null,
      incarnation: 0,
      round: theirs,
    }),
    peer,
  )
}

function onSilence(x: ManualTicketWork): void {
  const { config, self, state } = x
  // no other site is believed to own the ticket
  if (!x.asked(39, size(without(state.owners, setOf<NodeId>([self]))) !== 0)) return x.refuse(39)
  x.send(AskStatus$({ kind: 'AskStatus', round: state.round }), without(state.owners, setOf<NodeId>([self])))
  x.arm(silence, delay(int(2 * Math.min(config.renewalFreq, 60000), '66:19'), '163:5'))
}

/** A member believes only a site's report about itself. */
function onMyIndex(x: ManualTicketWork, { leader: owner, term: theirs, round: answered }: MyIndex, peer: NodeId): void {
  const { state } = x
  if (x.asked(40, owner === peer)) {
    follow(x, peer, theirs)
  } else {
    state.owners = x.wrote(41, without(state.owners, setOf<NodeId>([peer])))
  }
  // no grant waits for this answer
  if (!x.asked(42, has(state.unheard, peer) && among<number>(answered, state.round, 0))) return x.refuse(42)
  state.unheard = x.wrote(
    43,
    size(state.owners) === 0 ? without(state.unheard, setOf<NodeId>([peer])) : emptySet<NodeId>(),
  )
  if (!x.asked(44, size(state.unheard) === 0)) return x.refuse(44) // another site may have the ticket
  x.cancel(answers)
  if (x.asked(45, size(state.owners) === 0)) {
    consult(x)
  } else {
    x.emit(Answered$({ kind: 'Answered', result: Overgrant$({ kind: 'Overgrant' }) }))
  }
}

function onHeartbeat(x: ManualTicketWork, { term: theirs }: Heartbeat, peer: NodeId): void {
  const { self, state } = x
  follow(x, peer, theirs)
  if (x.asked(46, granted(x))) {
    x.send(Rejected$({ kind: 'Rejected', result: 'TermStillValid', leader: self, term: state.term, validFor: 0 }), peer)
  } else {
    x.send(
      Ack$({
        kind: 'Ack',
        request: 'OfHeartbeat',
        leader: peer,
        term: theirs,
        round: 0,
        blank: false,
        offer: null,
        holds: false,
      }),
      peer,
    )
  }
}

function onUpdate(x: ManualTicketWork, { term: theirs }: Update, peer: NodeId): void {
  follow(x, peer, theirs)
  x.send(
    Ack$({
      kind: 'Ack',
      request: 'OfUpdate',
      leader: peer,
      term: theirs,
      round: 0,
      blank: false,
      offer: null,
      holds: false,
    }),
    peer,
  )
}

function onRevoke(x: ManualTicketWork, { term: theirs }: Revoke, peer: NodeId): void {
  const { state } = x
  const known = has(state.owners, peer)
  state.owners = x.wrote(47, without(state.owners, setOf<NodeId>([peer])))
  x.send(
    Ack$({
      kind: 'Ack',
      request: 'OfRevoke',
      leader: leader(x),
      term: theirs,
      round: 0,
      blank: false,
      offer: null,
      holds: false,
    }),
    peer,
  )
  if (x.asked(48, granted(x))) {
    sendHeartbeat(x)
  } else if (x.asked(49, known)) {
    writeGrant(x)
  }
}

function onGrantTicket(x: ManualTicketWork, { immediate }: GrantTicket): void {
  const { config, self, state } = x
  if (x.asked(50, !has(config.sites, self))) {
    x.emit(Answered$({ kind: 'Answered', result: NoSite$({ kind: 'NoSite' }) }))
  } else if (x.asked(51, granted(x) && !state.revoking)) {
    x.emit(Answered$({ kind: 'Answered', result: Success$({ kind: 'Success' }) }))
  } else if (x.asked(52, state.revoking || size(state.owners) !== 0 && !immediate)) {
    x.emit(Answered$({ kind: 'Answered', result: Overgrant$({ kind: 'Overgrant' }) }))
  } else if (x.asked(53, !state.principal)) {
    x.emit(Declined$({ kind: 'Declined', obstacle: NoQuorum$({ kind: 'NoQuorum' }) }))
  } else if (x.asked(54, immediate || same(config.sites, setOf<NodeId>([self])))) {
    consult(x)
  } else {
    state.unheard = x.wrote(55, without(config.sites, setOf<NodeId>([self])))
    state.round = x.wrote(56, int(state.round + 1, '217:16'))
    x.send(AskStatus$({ kind: 'AskStatus', round: state.round }), state.unheard)
    x.arm(answers, config.timeout)
  }
}

function onAnswers(x: ManualTicketWork): void {
  const { state } = x
  x.emit(Declined$({ kind: 'Declined', obstacle: SitesSilent$({ kind: 'SitesSilent', sites: state.unheard }) }))
  state.unheard = x.wrote(57, emptySet<NodeId>())
}

function onEligibilityChecked(x: ManualTicketWork, { obstacle }: EligibilityChecked): void {
  const { state } = x
  if (!x.asked(58, state.consulting)) return x.refuse(58) // no grant waits
  state.consulting = x.wrote(59, false)
  if (obstacle !== null) {
    x.emit(Declined$({ kind: 'Declined', obstacle }))
  } else {
    acquire(x)
    x.emit(Answered$({ kind: 'Answered', result: Success$({ kind: 'Success' }) }))
  }
}

/**
 * Like boothd, an owner whose before-acquire-handler fails gives the ticket up. It does so whenever the site is no longer
 * `willing`.
 */
function onCandidacyChanged(x: ManualTicketWork, { willing, principal: actsForSite }: CandidacyChanged): void {
  const { state } = x
  const changed = actsForSite !== state.principal
  state.principal = x.wrote(60, actsForSite)
  if (!x.asked(61, granted(x))) return x.refuse(61) // this site does not have the ticket
  if (x.asked(62, !willing)) {
    revoke(x)
  } else if (x.asked(63, changed && !state.revoking)) {
    writeGrant(x)
  }
}

function onRevokeTicket(x: ManualTicketWork): void {
  const { state } = x
  if (x.asked(64, granted(x))) {
    revoke(x)
    if (x.asked(65, state.revoking)) {
      x.emit(Answered$({ kind: 'Answered', result: Revoking$({ kind: 'Revoking' }) }))
    }
  } else if (x.asked(66, size(state.owners) === 0)) {
    x.emit(Answered$({ kind: 'Answered', result: Idle$({ kind: 'Idle' }) }))
  } else {
    x.emit(Delegate$({
      kind: 'Delegate',
      command: 'ToRevoke',
      owners: setOf<NodeId>([min(state.owners, '260:50')]),
      term: state.term,
    }))
  }
}

function onForward(x: ManualTicketWork, { command }: Forward, peer: NodeId): void {
  const { state } = x
  if (!x.asked(67, command === 'ToRevoke')) return x.refuse(67) // a manual ticket is not handed over
  if (x.asked(68, granted(x))) {
    revoke(x)
  }
  if (x.asked(69, !granted(x))) {
    x.send(Revoke$({ kind: 'Revoke', term: state.term, drained: true, incarnation: 0 }), peer)
  }
  x.send(Forwarded$({ kind: 'Forwarded', command, progress: granted(x) ? 'Accepted' : 'Completed' }), peer)
}

function onSiteReported(x: ManualTicketWork, { status }: SiteReported): void {
  const { state } = x
  // no revoke waits, or no stop is known
  if (!x.asked(70, state.revoking && (status === 'AllStopped' || status === 'Unobserved'))) return x.refuse(70)
  completeRevoke(x)
}

function acquire(x: ManualTicketWork): void {
  const { self } = x
  recordOwner(x, self)
  serve(x)
}

function serve(x: ManualTicketWork): void {
  const { state } = x
  if (x.asked(0, state.revoking)) {
    drain(x)
  } else {
    writeGrant(x)
  }
  sendHeartbeat(x)
}

function writeGrant(x: ManualTicketWork): void {
  const { config, self, state } = x
  if (!x.asked(1, has(config.sites, self))) return // an arbitrator has no CIB
  x.emit(WriteTicket$({
    kind: 'WriteTicket',
    granted: granted(x) && state.principal,
    owner: leader(x),
    term: state.term,
    validFor: 0,
    awaited: false,
  }))
}

function recordOwner(x: ManualTicketWork, owner: NodeId): void {
  const { config, self, state } = x
  state.owners = x.wrote(2, union(state.owners, setOf<NodeId>([owner])))
  if (x.asked(3, owner !== self && (size(state.owners) === 1 || !has(state.armed, silence)))) {
    x.arm(silence, delay(int(2 * Math.min(config.renewalFreq, 60000), '66:19'), '110:70'))
  }
  if (x.asked(4, size(state.owners) > 1)) {
    x.emit(SeveralOwners$({ kind: 'SeveralOwners', owners: state.owners }))
  }
}

function sendHeartbeat(x: ManualTicketWork): void {
  const { config } = x
  x.arm(renew, delay(Math.min(config.renewalFreq, 60000), '117:5'))
  beginRequest(x, 'OfHeartbeat')
}

function beginRequest(x: ManualTicketWork, request: Request): void {
  const { state } = x
  state.asked = x.wrote(5, request)
  state.acked = x.wrote(6, emptySet<NodeId>())
  state.retry = x.wrote(7, 0)
  sendRequest(x)
}

function sendRequest(x: ManualTicketWork): void {
  const { config, state } = x
  if (x.asked(8, state.asked === 'OfRevoke')) {
    x.send(
      Revoke$({ kind: 'Revoke', term: state.term, drained: true, incarnation: 0 }),
      without(others(x), state.acked),
    )
  } else {
    x.send(
      Heartbeat$({ kind: 'Heartbeat', term: state.term, validFor: 0, round: 0, incarnation: 0, holds: null }),
      without(others(x), state.acked),
    )
  }
  x.arm(retryTimeout, config.timeout)
}

function follow(x: ManualTicketWork, owner: NodeId, theirs: number): void {
  const { self, state } = x
  const known = has(state.owners, owner)
  recordOwner(x, owner)
  state.term = x.wrote(9, Math.max(state.term, theirs))
  if (x.asked(10, !known && !granted(x))) {
    writeGrant(x)
  }
  if (x.asked(11, size(state.owners) > 1)) {
    x.send(AskStatus$({ kind: 'AskStatus', round: state.round }), without(state.owners, setOf<NodeId>([owner, self])))
  }
}

function consult(x: ManualTicketWork): void {
  const { state } = x
  state.unheard = x.wrote(12, emptySet<NodeId>())
  x.cancel(answers)
  state.consulting = x.wrote(13, true)
  x.emit(CheckEligibility$({ kind: 'Consult', byOperator: true }))
}

function revoke(x: ManualTicketWork): void {
  const { state } = x
  if (!x.asked(14, !state.revoking)) return // a revoke is in progress
  state.revoking = x.wrote(15, true)
  drain(x)
}

function drain(x: ManualTicketWork): void {
  const { config, state } = x
  if (x.asked(16, config.reports)) {
    x.emit(DrainTicket$({ kind: 'DrainTicket', term: state.term, validFor: 0 }))
  } else {
    completeRevoke(x)
  }
}

function completeRevoke(x: ManualTicketWork): void {
  const { self, state } = x
  state.revoking = x.wrote(17, false)
  state.owners = x.wrote(18, without(state.owners, setOf<NodeId>([self])))
  x.cancel(renew)
  writeGrant(x)
  beginRequest(x, 'OfRevoke')
  x.emit(RevokeCompleted$({ kind: 'RevokeCompleted' }))
}

function others({ config, self }: ManualTicketGiven): SortedSet<NodeId> {
  return without(union(config.sites, config.arbitrators), setOf<NodeId>([self]))
}

function granted({ self, state }: ManualTicketReading): boolean {
  return has(state.owners, self)
}

function leader(x: ManualTicketReading): NodeId | null {
  const { self, state } = x
  return granted(x) ? self : first(toList(state.owners))
}

const settings: Settings<ManualTicketConfig> = {
  fields: [
    { name: 'sites', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
    { name: 'arbitrators', shape: { kind: 'set', of: { kind: 'node' } }, optional: true },
    { name: 'renewalFreq', shape: { kind: 'duration' }, optional: true },
    { name: 'timeout', shape: { kind: 'duration' }, optional: true },
    { name: 'retries', shape: { kind: 'int' }, optional: true },
    { name: 'reports', shape: { kind: 'bool' }, optional: true },
    { name: 'floating', shape: { kind: 'bool' }, optional: true },
    { name: 'searches', shape: { kind: 'bool' }, optional: true },
    { name: 'addresses', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } }, optional: true },
  ],
  defaults: {
    arbitrators: () => emptySet<NodeId>(),
    renewalFreq: () => 60000,
    timeout: () => 5000,
    retries: () => 10,
    reports: () => false,
    floating: () => false,
    searches: () => false,
    addresses: () => emptyMap<NodeId, string>(),
  },
  requires: [
    {
      holds: ({ config, self }) => has(union(config.sites, config.arbitrators), self),
      reason: 'this node is neither a site nor an arbitrator',
    },
    {
      holds: ({ config }) => subset(keysOf(config.addresses), union(config.sites, config.arbitrators)),
      reason: 'an address belongs to no member',
    },
  ],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 101, column: 8, text: 'revoking' },
  /* 1 */ { kind: 'when', file, line: 105, column: 10, text: 'self in config.sites', reason: 'an arbitrator has no CIB' },
  /* 2 */ { kind: 'assign', file, line: 109, column: 5, text: 'owners := owners + { owner }', field: 'owners' },
  /* 3 */ { kind: 'if', file, line: 110, column: 8, text: 'owner != self and (size(owners) == 1 or not armed(silence))' },
  /* 4 */ { kind: 'if', file, line: 111, column: 8, text: 'size(owners) > 1' },
  /* 5 */ { kind: 'assign', file, line: 125, column: 5, text: 'asked := Some(request)', field: 'asked' },
  /* 6 */ { kind: 'assign', file, line: 126, column: 5, text: 'acked := {}', field: 'acked' },
  /* 7 */ { kind: 'assign', file, line: 127, column: 5, text: 'retry := 0', field: 'retry' },
  /* 8 */ { kind: 'if', file, line: 135, column: 8, text: 'asked == Some(OfRevoke)' },
  /* 9 */ { kind: 'assign', file, line: 178, column: 5, text: 'term := max(term, theirs)', field: 'term' },
  /* 10 */ { kind: 'if', file, line: 179, column: 8, text: 'not known and not granted()' },
  /* 11 */ { kind: 'if', file, line: 181, column: 8, text: 'size(owners) > 1' },
  /* 12 */ { kind: 'assign', file, line: 227, column: 5, text: 'unheard := {}', field: 'unheard' },
  /* 13 */ { kind: 'assign', file, line: 229, column: 5, text: 'consulting := true', field: 'consulting' },
  /* 14 */ { kind: 'when', file, line: 270, column: 10, text: 'not revoking', reason: 'a revoke is in progress' },
  /* 15 */ { kind: 'assign', file, line: 271, column: 5, text: 'revoking := true', field: 'revoking' },
  /* 16 */ { kind: 'if', file, line: 275, column: 8, text: 'config.reports' },
  /* 17 */ { kind: 'assign', file, line: 282, column: 5, text: 'revoking := false', field: 'revoking' },
  /* 18 */ { kind: 'assign', file, line: 283, column: 5, text: 'owners := owners - { self }', field: 'owners' },
  /* 19 */ { kind: 'if', file, line: 73, column: 8, text: 'config.floating' },
  /* 20 */ { kind: 'assign', file, line: 74, column: 7, text: 'owners := {}', field: 'owners' },
  /* 21 */ { kind: 'assign', file, line: 75, column: 7, text: 'revoking := false', field: 'revoking' },
  /* 22 */ { kind: 'if', file, line: 77, column: 8, text: 'granted()' },
  /* 23 */ { kind: 'if', file, line: 79, column: 8, text: 'owners - { self } != {}' },
  /* 24 */ { kind: 'assign', file, line: 81, column: 35, text: 'round := round + incarnation', field: 'round' },
  /* 25 */ { kind: 'when', file, line: 84, column: 10, text: 'not granted()', reason: 'it knows' },
  /* 26 */ { kind: 'assign', file, line: 85, column: 5, text: 'term := max(term, theirs)', field: 'term' },
  /* 27 */ { kind: 'assign', file, line: 88, column: 20, text: 'isUnsure := false', field: 'isUnsure' },
  /* 28 */ { kind: 'when', file, line: 90, column: 10, text: 'validFor > 0s', reason: 'the site does not have the grant' },
  /* 29 */ { kind: 'assign', file, line: 91, column: 5, text: 'revoking := wasRevoking', field: 'revoking' },
  /* 30 */ { kind: 'assign', file, line: 131, column: 5, text: 'retry := retry + 1', field: 'retry' },
  /* 31 */ { kind: 'if', file, line: 132, column: 8, text: 'retry <= config.retries' },
  /* 32 */ { kind: 'when', file, line: 143, column: 10, text: 'asked == Some(request)', reason: 'no such acknowledgement is awaited' },
  /* 33 */ { kind: 'assign', file, line: 144, column: 5, text: 'acked := acked + { peer }', field: 'acked' },
  /* 34 */ { kind: 'if', file, line: 145, column: 8, text: 'acked == others()' },
  /* 35 */ { kind: 'when', file, line: 148, column: 10, text: 'granted() and owner == Some(peer)', reason: 'the rejection names no second owner' },
  /* 36 */ { kind: 'assign', file, line: 150, column: 5, text: 'acked := acked + { peer }', field: 'acked' },
  /* 37 */ { kind: 'when', file, line: 156, column: 10, text: 'unheard == {} and not consulting', reason: 'this site may be about to have the ticket' },
  /* 38 */ { kind: 'when', file, line: 157, column: 10, text: 'granted() or not isUnsure', reason: 'this site\'s cluster may have the ticket' },
  /* 39 */ { kind: 'when', file, line: 161, column: 10, text: 'owners - { self } != {}', reason: 'no other site is believed to own the ticket' },
  /* 40 */ { kind: 'if', file, line: 167, column: 8, text: 'owner == Some(peer)' },
  /* 41 */ { kind: 'assign', file, line: 167, column: 60, text: 'owners := owners - { peer }', field: 'owners' },
  /* 42 */ { kind: 'when', file, line: 169, column: 10, text: 'peer in unheard and answered in { round, 0 }', reason: 'no grant waits for this answer' },
  /* 43 */ { kind: 'assign', file, line: 170, column: 5, text: 'unheard := if owners == {} then unheard - { peer } else {}', field: 'unheard' },
  /* 44 */ { kind: 'when', file, line: 171, column: 10, text: 'unheard == {}', reason: 'another site may have the ticket' },
  /* 45 */ { kind: 'if', file, line: 173, column: 8, text: 'owners == {}' },
  /* 46 */ { kind: 'if', file, line: 185, column: 8, text: 'granted()' },
  /* 47 */ { kind: 'assign', file, line: 197, column: 5, text: 'owners := owners - { peer }', field: 'owners' },
  /* 48 */ { kind: 'if', file, line: 199, column: 8, text: 'granted()' },
  /* 49 */ { kind: 'if', file, line: 199, column: 46, text: 'known' },
  /* 50 */ { kind: 'if', file, line: 205, column: 8, text: 'not self in config.sites' },
  /* 51 */ { kind: 'if', file, line: 207, column: 15, text: 'granted() and not revoking' },
  /* 52 */ { kind: 'if', file, line: 209, column: 15, text: 'revoking or owners != {} and not immediate' },
  /* 53 */ { kind: 'if', file, line: 211, column: 15, text: 'not principal' },
  /* 54 */ { kind: 'if', file, line: 213, column: 15, text: 'immediate or config.sites == { self }' },
  /* 55 */ { kind: 'assign', file, line: 216, column: 7, text: 'unheard := config.sites - { self }', field: 'unheard' },
  /* 56 */ { kind: 'assign', file, line: 217, column: 7, text: 'round := round + 1', field: 'round' },
  /* 57 */ { kind: 'assign', file, line: 224, column: 5, text: 'unheard := {}', field: 'unheard' },
  /* 58 */ { kind: 'when', file, line: 233, column: 10, text: 'consulting', reason: 'no grant waits' },
  /* 59 */ { kind: 'assign', file, line: 234, column: 5, text: 'consulting := false', field: 'consulting' },
  /* 60 */ { kind: 'assign', file, line: 248, column: 5, text: 'principal := actsForSite', field: 'principal' },
  /* 61 */ { kind: 'when', file, line: 249, column: 10, text: 'granted()', reason: 'this site does not have the ticket' },
  /* 62 */ { kind: 'if', file, line: 250, column: 8, text: 'not willing' },
  /* 63 */ { kind: 'if', file, line: 250, column: 41, text: 'changed and not revoking' },
  /* 64 */ { kind: 'if', file, line: 254, column: 8, text: 'granted()' },
  /* 65 */ { kind: 'if', file, line: 256, column: 10, text: 'revoking' },
  /* 66 */ { kind: 'if', file, line: 257, column: 15, text: 'owners == {}' },
  /* 67 */ { kind: 'when', file, line: 264, column: 10, text: 'command == ToRevoke', reason: 'a manual ticket is not handed over' },
  /* 68 */ { kind: 'if', file, line: 265, column: 8, text: 'granted()' },
  /* 69 */ { kind: 'if', file, line: 266, column: 8, text: 'not granted()' },
  /* 70 */ { kind: 'when', file, line: 278, column: 10, text: 'revoking and (status == AllStopped or status == Unobserved)', reason: 'no revoke waits, or no stop is known' },
]

const rules: Rules<ManualTicketConfig, ManualTicketState> = {
  state: [
    { name: 'owners', shape: { kind: 'set', of: { kind: 'node' } }, durable: true },
    { name: 'term', shape: { kind: 'int' }, durable: true },
    { name: 'revoking', shape: { kind: 'bool' }, durable: true },
    { name: 'asked', shape: { kind: 'option', of: RequestShape }, durable: false },
    { name: 'acked', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'retry', shape: { kind: 'int' }, durable: false },
    { name: 'round', shape: { kind: 'int' }, durable: false },
    { name: 'unheard', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'consulting', shape: { kind: 'bool' }, durable: false },
    { name: 'principal', shape: { kind: 'bool' }, durable: false },
    { name: 'isUnsure', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ManualTicketState, Open<ManualTicketState>>(before, write),
}

export const ManualTicket: Machine<ManualTicketConfig, ManualTicketState, {
  hears: MemberStarted
    | GrantFound
    | SearchEnded
    | Resume
    | ShutDown
    | GrantTicket
    | EligibilityChecked
    | CandidacyChanged
    | RevokeTicket
    | SiteReported,
  emits: WriteTicket
    | SeveralOwners
    | CheckEligibility
    | DrainTicket
    | RevokeCompleted
    | MayExit
    | Renewing
    | Answered
    | Declined
    | Delegate,
  messages: Ack | Rejected | AskStatus | MyIndex | Heartbeat | Update | Revoke | Forward | Forwarded,
}> = {
  kind: 'machine',
  name: 'ManualTicket',
  module: 'ticket/manual',
  hash: $hashes['ticket/manual.ManualTicket'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'again', source: 'retryTimeout', tag: true, fields: [] },
    { kind: 'record', name: 'answers', tag: true, fields: [] },
    { kind: 'record', name: 'renew', tag: true, fields: [] },
    { kind: 'record', name: 'silence', tag: true, fields: [] },
  ],
  receives: [
    AckShape,
    RejectedShape,
    AskStatusShape,
    MyIndexShape,
    HeartbeatShape,
    UpdateShape,
    RevokeShape,
    ForwardShape,
  ],
  hears: [
    MemberStartedShape,
    GrantFoundShape,
    SearchEndedShape,
    ResumeShape,
    ShutDownShape,
    GrantTicketShape,
    EligibilityCheckedShape,
    CandidacyChangedShape,
    RevokeTicketShape,
    SiteReportedShape,
  ],
  sends: [RevokeShape, HeartbeatShape, AskStatusShape, MyIndexShape, RejectedShape, AckShape, ForwardedShape],
  emits: [
    WriteTicketShape,
    SeveralOwnersShape,
    CheckEligibilityShape,
    DrainTicketShape,
    RevokeCompletedShape,
    MayExitShape,
    RenewingShape,
    AnsweredShape,
    DeclinedShape,
    DelegateShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
