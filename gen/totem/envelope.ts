// Written by `npm run gen` from spec/totem/envelope.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  concat,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  get,
  has,
  includes,
  put,
  size,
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
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'

/**
 * Replay protection for datagrams that are encrypted and authenticated (`Sealed`, as in AEAD interfaces). The machine decides when to
 * challenge a peer and which datagrams to admit. The host does the cryptography, and passes in the authenticated content of each
 * datagram: a `Hello` of the handshake, or `Data`.
 *
 * A normal run:
 *
 * 1. At process start a node draws a random session number.
 * 2. The first `Outgoing` for a peer sends a `Hello` with a random challenge. The peer answers it and adds its own challenge.
 * 3. A correct answer proves the peer's session (`SessionProved`). The protocol needs no clocks.
 * 4. Data is then encrypted for both session numbers and a counter. The receiver checks the counter against a sliding window.
 *
 * Invariants, checked in `Envelope2`, `Envelope2Reboot`, `Envelope2Rekey` and `Envelope3` (totem/models/envelope):
 *
 * - No datagram is admitted twice (`once`), and no counter is used twice under one key (`counterOnce`).
 * - No datagram for an earlier incarnation of the receiver is admitted (`ofThisLife`).
 * - No datagram from an earlier incarnation of the sender is admitted once a later one is proved (`ofItsLatest`, `onwards`).
 * - Liveness, in `EnvelopeHeals`: both nodes eventually prove their current sessions (`acquainted`).
 */

const file = 'spec/totem/envelope.mu'
const { int, itemAt, range, valueAt } = partialOps(file)

/** The values that a data datagram is bound to: the key id, both nodes, both sessions, and the sender's counter. */
export type Sealed = Rec & {
  readonly key: number
  readonly sender: NodeId
  readonly receiver: NodeId
  readonly sending: string
  readonly receiving: string
  readonly counter: number
}

/**
 * The authenticated content of a datagram. `Data` holds None if it does not decrypt under the sender's last proved session and this
 * node's session. `Garbled` is malformed or has an invalid tag.
 */
export type Content =
  | Rec & {
    readonly kind: 'Hello'
    readonly receiver: NodeId
    readonly session: string
    readonly challenge: string | null
    readonly answer: string | null
  }
  | Rec & { readonly kind: 'Data'; readonly of: Sealed | null }
  | Rec & { readonly kind: 'Garbled' }

/** The reason why a datagram is not passed up. `Greeting` is no error: the handshake has consumed the datagram. */
export type Reason = 'Greeting' | 'UnknownKey' | 'NotAuthentic' | 'SentAgain' | 'NotOfASession'

/**
 * The use of a random number: this incarnation's session, or a challenge for a peer. `answer` is the peer's own challenge, if any.
 */
export type Purpose =
  | Rec & { readonly kind: 'Session' }
  | Rec & { readonly kind: 'Challenge'; readonly peer: NodeId; readonly answer: string | null }

/** Down: the host has data for a peer. `Seal` follows, unless the peer has not proved its session yet. */
export type Outgoing = Rec & { readonly kind: 'Outgoing'; readonly receiver: NodeId }

/** Up: a datagram that claims this sender and key. `Admitted` or `Dropped` follows. */
export type Arrived = Rec & {
  readonly kind: 'Arrived'
  readonly sender: NodeId
  readonly key: number
  readonly content: Content
}

/** Replaces the key ids. The first key encrypts, and all keys decrypt. */
export type Rekey = Rec & { readonly kind: 'Rekey'; readonly keys: List<number> }

/** Output: asks the host for a fresh random number, which arrives as `Drawn`. */
export type Draw = Rec & { readonly kind: 'Draw'; readonly purpose: Purpose }

export type Drawn = Rec & { readonly kind: 'Drawn'; readonly purpose: Purpose; readonly value: string }

/** Output: the host must send a `Hello` to a peer. */
export type SendHello = Rec & {
  readonly kind: 'Greet'
  readonly key: number
  readonly receiver: NodeId
  readonly session: string
  readonly challenge: string | null
  readonly answer: string | null
}

/** Output: the host must encrypt and authenticate the outgoing data with these values. */
export type Seal = Rec & { readonly kind: 'Seal'; readonly of: Sealed }

export type Admitted = Rec & { readonly kind: 'Admitted'; readonly of: Sealed }

export type Dropped = Rec & { readonly kind: 'Dropped'; readonly reason: Reason }

/** Out: a peer proved a session that it had not proved before. */
export type SessionProved = Rec & { readonly kind: 'Acquainted'; readonly peer: NodeId; readonly session: string }

/**
 * A sliding anti-replay window (RFC 4303, section 3.4.3). `highest` is the highest counter received, and `missing` lists the lower
 * ones in the window that were not received.
 */
export type Window = Rec & { readonly highest: number; readonly missing: List<number> }

export const SealedShape: RecordShape = {
  kind: 'record',
  name: 'Sealed',
  tag: false,
  fields: [
    { name: 'key', shape: { kind: 'int' } },
    { name: 'sender', shape: { kind: 'node' } },
    { name: 'receiver', shape: { kind: 'node' } },
    { name: 'sending', shape: { kind: 'text' } },
    { name: 'receiving', shape: { kind: 'text' } },
    { name: 'counter', shape: { kind: 'int' } },
  ],
}

export const ContentShape: EnumShape = {
  kind: 'enum',
  name: 'Content',
  cases: [
    {
      name: 'Hello',
      fields: [
        { name: 'receiver', shape: { kind: 'node' } },
        { name: 'session', shape: { kind: 'text' } },
        { name: 'challenge', shape: { kind: 'option', of: { kind: 'text' } } },
        { name: 'answer', shape: { kind: 'option', of: { kind: 'text' } } },
      ],
    },
    { name: 'Data', fields: [{ name: 'of', shape: { kind: 'option', of: SealedShape } }] },
    { name: 'Garbled', fields: [] },
  ],
}

export const ReasonShape: EnumShape = {
  kind: 'enum',
  name: 'Reason',
  cases: [
    { name: 'Greeting', fields: [] },
    { name: 'UnknownKey', fields: [] },
    { name: 'NotAuthentic', fields: [] },
    { name: 'SentAgain', fields: [] },
    { name: 'NotOfASession', fields: [] },
  ],
}

export const PurposeShape: EnumShape = {
  kind: 'enum',
  name: 'Purpose',
  cases: [
    { name: 'Session', fields: [] },
    {
      name: 'Challenge',
      fields: [
        { name: 'peer', shape: { kind: 'node' } },
        { name: 'answer', shape: { kind: 'option', of: { kind: 'text' } } },
      ],
    },
  ],
}

export const OutgoingShape: RecordShape = {
  kind: 'record',
  name: 'Outgoing',
  tag: true,
  fields: [{ name: 'receiver', shape: { kind: 'node' } }],
}

export const ArrivedShape: RecordShape = {
  kind: 'record',
  name: 'Arrived',
  tag: true,
  fields: [
    { name: 'sender', shape: { kind: 'node' } },
    { name: 'key', shape: { kind: 'int' } },
    { name: 'content', shape: ContentShape },
  ],
}

export const RekeyShape: RecordShape = {
  kind: 'record',
  name: 'Rekey',
  tag: true,
  fields: [{ name: 'keys', shape: { kind: 'list', of: { kind: 'int' } } }],
}

export const DrawShape: RecordShape = {
  kind: 'record',
  name: 'Draw',
  tag: true,
  fields: [{ name: 'purpose', shape: PurposeShape }],
}

export const DrawnShape: RecordShape = {
  kind: 'record',
  name: 'Drawn',
  tag: true,
  fields: [{ name: 'purpose', shape: PurposeShape }, { name: 'value', shape: { kind: 'text' } }],
}

export const SendHelloShape: RecordShape = {
  kind: 'record',
  name: 'Greet',
  source: 'SendHello',
  tag: true,
  fields: [
    { name: 'key', shape: { kind: 'int' } },
    { name: 'receiver', shape: { kind: 'node' } },
    { name: 'session', shape: { kind: 'text' } },
    { name: 'challenge', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'answer', shape: { kind: 'option', of: { kind: 'text' } } },
  ],
}

export const SealShape: RecordShape = {
  kind: 'record',
  name: 'Seal',
  tag: true,
  fields: [{ name: 'of', shape: SealedShape }],
}

export const AdmittedShape: RecordShape = {
  kind: 'record',
  name: 'Admitted',
  tag: true,
  fields: [{ name: 'of', shape: SealedShape }],
}

export const DroppedShape: RecordShape = {
  kind: 'record',
  name: 'Dropped',
  tag: true,
  fields: [{ name: 'reason', shape: ReasonShape }],
}

export const SessionProvedShape: RecordShape = {
  kind: 'record',
  name: 'Acquainted',
  source: 'SessionProved',
  tag: true,
  fields: [{ name: 'peer', shape: { kind: 'node' } }, { name: 'session', shape: { kind: 'text' } }],
}

export const WindowShape: RecordShape = {
  kind: 'record',
  name: 'Window',
  tag: false,
  fields: [
    { name: 'highest', shape: { kind: 'int' } },
    { name: 'missing', shape: { kind: 'list', of: { kind: 'int' } } },
  ],
}

const Window$ = maker<Window>('highest', 'missing')
const patience$ = maker<Patience>('kind', 'peer')
const Session$ = maker<Purpose>('kind')
const Draw$ = maker<Draw>('kind', 'purpose')
const Sealed$ = maker<Sealed>('key', 'sender', 'receiver', 'sending', 'receiving', 'counter')
const Seal$ = maker<Seal>('kind', 'of')
const Dropped$ = maker<Dropped>('kind', 'reason')
const Challenge$ = maker<Purpose>('kind', 'peer', 'answer')
const SendHello$ = maker<SendHello>('kind', 'key', 'receiver', 'session', 'challenge', 'answer')
const SessionProved$ = maker<SessionProved>('kind', 'peer', 'session')
const Admitted$ = maker<Admitted>('kind', 'of')

/** The empty window. Counters begin at 1. */
export const unused: Window = Window$({ highest: 0, missing: List.of<number>() })

/**
 * Tests whether a counter is new. A counter that is `width` or more below the highest is refused, since it may be a replay.
 */
export function admits(window: Window, width: number, counter: number): boolean {
  if (counter > window.highest) {
    return true
  }
  return counter > int(window.highest - width, '63:20') && includes(window.missing, counter)
}

/**
 * Records an admitted counter. Counters that have left the window are pruned only when `missing` has reached `width` entries, so the
 * list stays shorter than twice `width`.
 */
export function withCounter(window: Window, width: number, counter: number): Window {
  const missing = window.missing
  if (counter < window.highest) {
    return alter(window, { missing: new List<number>(missing.items.filter(n => n !== counter)) })
  }
  if (counter === int(window.highest + 1, '74:17')) {
    return alter(window, { highest: counter })
  }
  const kept = size(missing) < width
    ? missing
    : new List<number>(missing.items.filter(n2 => n2 > int(counter - width, '75:87')))
  return Window$({
    highest: counter,
    missing: concat(
      kept,
      range(
        int(Math.max(window.highest, int(counter - width, '76:72')) + 1, '76:52'),
        int(counter - 1, '76:96'),
        '76:51',
      ),
    ),
  })
}

export type SessionsPhase = 'Starting' | 'Running'

export interface SessionsConfig {
  /** The nodes to communicate with. Other senders get no answer. */
  readonly peers: SortedSet<NodeId>
  readonly keys: List<number>
  /** The shortest interval between two unsolicited `Hello`s to one peer. */
  readonly patience: number
  /** The size of the anti-replay window. */
  readonly width: number
}

export interface SessionsState {
  readonly phase: SessionsPhase
  readonly keys: List<number>
  readonly session: string
  /** By peer: the session that it proved last, and the challenge that it must answer to prove one. */
  readonly proved: SortedMap<NodeId, string>
  readonly challenges: SortedMap<NodeId, string>
  /** By peer: the last counter sent in its session, and the window of the counters received from it. */
  readonly sent: SortedMap<NodeId, number>
  readonly windows: SortedMap<NodeId, Window>
  readonly armed: SortedSet<Named>
}

type SessionsGiven = Given<SessionsConfig>
type SessionsReading = Reading<SessionsConfig, SessionsState>
type SessionsWork = Work<SessionsConfig, SessionsState>

type Patience = Rec & { readonly kind: 'patience'; readonly peer: NodeId }
const patience = (peer: NodeId): Patience => patience$({ kind: 'patience', peer })

/** The state before `start`. */
function fresh({ config }: SessionsGiven): SessionsState {
  return {
    phase: 'Starting',
    keys: config.keys,
    session: '',
    proved: emptyMap<NodeId, string>(),
    challenges: emptyMap<NodeId, string>(),
    sent: emptyMap<NodeId, number>(),
    windows: emptyMap<NodeId, Window>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: SessionsState): Open<SessionsState> {
  return {
    phase: state.phase,
    keys: state.keys,
    session: state.session,
    proved: state.proved,
    challenges: state.challenges,
    sent: state.sent,
    windows: state.windows,
    armed: state.armed,
  }
}

/** Fields that are tied to other phases go back to what they were at first; whether any was not there. */
function settle(state: Open<SessionsState>, first: SessionsState): boolean {
  const { phase } = state
  let settled = false
  if (phase !== 'Running' && !same(state.session, first.session)) {
    state.session = first.session
    settled = true
  }
  if (phase !== 'Running' && !same(state.proved, first.proved)) {
    state.proved = first.proved
    settled = true
  }
  if (phase !== 'Running' && !same(state.challenges, first.challenges)) {
    state.challenges = first.challenges
    settled = true
  }
  if (phase !== 'Running' && !same(state.sent, first.sent)) {
    state.sent = first.sent
    settled = true
  }
  if (phase !== 'Running' && !same(state.windows, first.windows)) {
    state.windows = first.windows
    settled = true
  }
  return settled
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string, phase: SessionsPhase): Reaction<SessionsWork> {
  return match<string, Reaction<SessionsWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Drawn', () => match<SessionsPhase, Reaction<SessionsWork>>(phase)
      .with('Starting', () => (x, { body }) => onDrawnInStarting(x, body as Drawn))
      .with('Running', () => (x, { body }) => onDrawnInRunning(x, body as Drawn))
      .exhaustive())
    .with('Rekey', () => (x, { body }) => onRekey(x, body as Rekey))
    .with('Outgoing', () => match<SessionsPhase, Reaction<SessionsWork>>(phase)
      .with('Starting', () => ignoring('it has no session yet'))
      .with('Running', () => (x, { body }) => onOutgoing(x, body as Outgoing))
      .exhaustive())
    .with('patience', () => match<SessionsPhase, Reaction<SessionsWork>>(phase)
      .with('Starting', () => ignoring('it has no session yet'))
      .with('Running', () => ignoring('from now on another greeting may go out'))
      .exhaustive())
    .with('Arrived', () => match<SessionsPhase, Reaction<SessionsWork>>(phase)
      .with('Running', () => (x, { body }) => onArrivedInRunning(x, body as Arrived))
      .with('Starting', () => x => onArrivedInStarting(x))
      .exhaustive())
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: SessionsWork): void {
  x.emit(Draw$({ kind: 'Draw', purpose: Session$({ kind: 'Session' }) }))
}

function onDrawnInStarting(x: SessionsWork, { purpose, value }: Drawn): void {
  const { state } = x
  if (!x.asked(13, purpose.kind === 'Session')) return x.refuse(13) // no challenge is drawn before the session
  x.become(14, 'Running')
  state.session = x.wrote(15, value)
}

function onDrawnInRunning(x: SessionsWork, { purpose, value }: Drawn): void {
  const { state } = x
  if (purpose.kind === 'Session') {
    x.ignore('a node has one session')
  } else {
    const { peer, answer } = purpose
    state.challenges = x.wrote(16, put(state.challenges, peer, value))
    sendHello(x, peer, answer, true)
  }
}

function onRekey(x: SessionsWork, { keys: next }: Rekey): void {
  const { state } = x
  state.keys = x.wrote(17, next)
}

function onOutgoing(x: SessionsWork, { receiver: peer }: Outgoing): void {
  const { self, state } = x
  if (!x.asked(18, isPeer(x, peer))) return x.refuse(18) // no peer
  if (!x.asked(19, size(state.keys) !== 0)) return x.refuse(19) // there is no key to seal with
  const theirs = get(state.proved, peer)
  if (theirs === null) {
    sendChallenge(x, peer)
  } else {
    const counter = int(valueAt(state.sent, peer, '173:23') + 1, '173:23')
    state.sent = x.wrote(20, put(state.sent, peer, counter))
    x.emit(Seal$({
      kind: 'Seal',
      of: Sealed$({
        key: itemAt(state.keys, 0, '175:35'),
        sender: self,
        receiver: peer,
        sending: state.session,
        receiving: theirs,
        counter,
      }),
    }))
  }
}

function onArrivedInRunning(x: SessionsWork, { sender, key, content }: Arrived): void {
  const { self, state } = x
  if (x.asked(21, !includes(state.keys, key))) {
    x.emit(Dropped$({ kind: 'Dropped', reason: 'UnknownKey' }))
  } else if (x.asked(22, !isPeer(x, sender))) {
    x.emit(Dropped$({ kind: 'Dropped', reason: 'NotAuthentic' }))
  } else {
    matched: {
      if (content.kind === 'Hello') {
        const { receiver, session: theirs, challenge, answer } = content
        if (x.asked(23, receiver === self)) {
          receiveHello(x, sender, theirs, challenge, answer)
          x.emit(Dropped$({ kind: 'Dropped', reason: 'Greeting' }))
          break matched
        }
      }
      if (content.kind === 'Data') {
        const { of: of2 } = content
        open(x, sender, key, of2)
        break matched
      }
      {
        x.emit(Dropped$({ kind: 'Dropped', reason: 'NotAuthentic' }))
        break matched
      }
    }
  }
}

function onArrivedInStarting(x: SessionsWork): void {
  x.emit(Dropped$({ kind: 'Dropped', reason: 'NotOfASession' }))
}

/**
 * Sends a `Hello` with an answer, a challenge (if `asks`) or both. The same challenge is repeated until it is answered.
 */
function sendHello(x: SessionsWork, peer: NodeId, answer: string | null, asks: boolean): void {
  const { state } = x
  if (!x.asked(0, first(state.keys) !== null)) return // there is no key to greet with
  const key = first(state.keys)
  if (key !== null) {
    if (x.asked(1, asks && !has(state.challenges, peer))) {
      x.emit(Draw$({ kind: 'Draw', purpose: Challenge$({ kind: 'Challenge', peer, answer }) }))
    } else {
      const challenge: string | null = (asks ? get(state.challenges, peer) : null) as string | null
      x.emit(SendHello$({ kind: 'Greet', key, receiver: peer, session: state.session, challenge, answer }))
    }
  } else {}
}

/** Sends an unsolicited challenge. The rate limit keeps forged datagrams from causing a flood of them. */
function sendChallenge(x: SessionsWork, peer: NodeId): void {
  const { config, state } = x
  if (!x.asked(2, !has(state.armed, patience(peer)))) return // the peer was challenged too recently
  x.arm(patience(peer), config.patience)
  sendHello(x, peer, null, true)
}

function receiveHello(
  x: SessionsWork,
  peer: NodeId,
  theirs: string,
  challenge: string | null,
  answer: string | null,
): void {
  const { state } = x
  if (x.asked(3, answer !== null && answer === get(state.challenges, peer))) {
    state.challenges = x.wrote(4, dropKeys(state.challenges, setOf<NodeId>([peer])))
    if (x.asked(5, get(state.proved, peer) !== theirs)) {
      state.proved = x.wrote(6, put(state.proved, peer, theirs))
      state.sent = x.wrote(7, put(state.sent, peer, 0))
      state.windows = x.wrote(8, put(state.windows, peer, unused))
      x.emit(SessionProved$({ kind: 'Acquainted', peer, session: theirs }))
    }
  }
  if (x.asked(9, challenge !== null)) {
    sendHello(x, peer, challenge, get(state.proved, peer) !== theirs)
  }
}

function open(x: SessionsWork, peer: NodeId, key: number, what: Sealed | null): void {
  const { self, state } = x
  const theirs = get(state.proved, peer)
  if (theirs === null) {
    sendChallenge(x, peer)
    x.emit(Dropped$({ kind: 'Dropped', reason: 'NotOfASession' }))
  } else {
    matched: {
      if (what !== null) {
        if (x.asked(
          10,
          what.key === key &&
            what.sender === peer &&
            what.receiver === self &&
            what.sending === theirs &&
            what.receiving === state.session,
        )) {
          takeOfSessions(x, what)
          break matched
        }
      }
      {
        sendChallenge(x, peer)
        x.emit(Dropped$({ kind: 'Dropped', reason: 'NotAuthentic' }))
        break matched
      }
    }
  }
}

/** Only an authenticated datagram advances the window. */
function takeOfSessions(x: SessionsWork, of2: Sealed): void {
  const { config, state } = x
  const window = valueAt(state.windows, of2.sender, '224:18')
  if (x.asked(11, admits(window, config.width, of2.counter))) {
    const key = of2.sender
    state.windows = x.wrote(12, put(state.windows, key, withCounter(window, config.width, of2.counter)))
    x.emit(Admitted$({ kind: 'Admitted', of: of2 }))
  } else {
    x.emit(Dropped$({ kind: 'Dropped', reason: 'SentAgain' }))
  }
}

function isPeer({ config, self }: SessionsGiven, n: NodeId): boolean {
  return has(config.peers, n) && n !== self
}

const settings: Settings<SessionsConfig> = {
  fields: [
    { name: 'peers', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
    { name: 'keys', shape: { kind: 'list', of: { kind: 'int' } }, optional: false },
    { name: 'patience', shape: { kind: 'duration' }, optional: true },
    { name: 'width', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    patience: () => 50,
    width: () => 1024,
  },
  requires: [
    { holds: ({ config }) => config.width >= 1, reason: 'the window must hold at least one counter' },
  ],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 133, column: 10, text: 'first(keys) is Some(key)', reason: 'there is no key to greet with' },
  /* 1 */ { kind: 'if', file, line: 134, column: 8, text: 'asks and peer not in challenges' },
  /* 2 */ { kind: 'when', file, line: 144, column: 10, text: 'not armed(patience(peer))', reason: 'the peer was challenged too recently' },
  /* 3 */ { kind: 'if', file, line: 151, column: 8, text: 'answer is Some(_) and answer == get(challenges, peer)' },
  /* 4 */ { kind: 'assign', file, line: 153, column: 7, text: 'challenges := challenges - { peer }', field: 'challenges' },
  /* 5 */ { kind: 'if', file, line: 155, column: 10, text: 'get(proved, peer) != Some(theirs)' },
  /* 6 */ { kind: 'assign', file, line: 156, column: 9, text: 'proved[peer] := theirs', field: 'proved' },
  /* 7 */ { kind: 'assign', file, line: 157, column: 9, text: 'sent[peer] := 0', field: 'sent' },
  /* 8 */ { kind: 'assign', file, line: 158, column: 9, text: 'windows[peer] := unused', field: 'windows' },
  /* 9 */ { kind: 'if', file, line: 162, column: 8, text: 'challenge is Some(_)' },
  /* 10 */ { kind: 'where', file, line: 207, column: 26, text: 'of.key == key and of.sender == peer and of.receiver == self and of.sending == theirs and of.receiving == session' },
  /* 11 */ { kind: 'if', file, line: 225, column: 8, text: 'admits(window, config.width, of.counter)' },
  /* 12 */ { kind: 'assign', file, line: 226, column: 7, text: 'windows[of.sender] := withCounter(window, config.width, of.counter)', field: 'windows' },
  /* 13 */ { kind: 'when', file, line: 111, column: 10, text: 'purpose is Session', reason: 'no challenge is drawn before the session' },
  /* 14 */ { kind: 'assign', file, line: 112, column: 5, text: 'become Running', field: 'phase' },
  /* 15 */ { kind: 'assign', file, line: 113, column: 5, text: 'session := value', field: 'session' },
  /* 16 */ { kind: 'assign', file, line: 119, column: 9, text: 'challenges[peer] := value', field: 'challenges' },
  /* 17 */ { kind: 'assign', file, line: 125, column: 26, text: 'keys := next', field: 'keys' },
  /* 18 */ { kind: 'when', file, line: 168, column: 10, text: 'isPeer(peer)', reason: 'no peer' },
  /* 19 */ { kind: 'when', file, line: 169, column: 10, text: 'keys != []', reason: 'there is no key to seal with' },
  /* 20 */ { kind: 'assign', file, line: 174, column: 9, text: 'sent[peer] := counter', field: 'sent' },
  /* 21 */ { kind: 'if', file, line: 181, column: 8, text: 'key not in keys' },
  /* 22 */ { kind: 'if', file, line: 183, column: 15, text: 'not isPeer(sender)' },
  /* 23 */ { kind: 'where', file, line: 187, column: 58, text: 'receiver == self' },
]

const rules: Rules<SessionsConfig, SessionsState> = {
  state: [
    { name: 'keys', shape: { kind: 'list', of: { kind: 'int' } }, durable: false },
    { name: 'session', shape: { kind: 'text' }, durable: false, phases: ['Running'] },
    {
      name: 'proved',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } },
      durable: false,
      phases: ['Running'],
    },
    {
      name: 'challenges',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } },
      durable: false,
      phases: ['Running'],
    },
    {
      name: 'sent',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } },
      durable: false,
      phases: ['Running'],
    },
    {
      name: 'windows',
      shape: { kind: 'map', key: { kind: 'node' }, of: WindowShape },
      durable: false,
      phases: ['Running'],
    },
  ],
  fresh,
  react,
  draft: (before, write) => produce<SessionsState, Open<SessionsState>>(before, write),
}

export const Sessions: Machine<SessionsConfig, SessionsState, {
  hears: Drawn | Rekey | Outgoing | Arrived,
  emits: Draw | SendHello | SessionProved | Dropped | Admitted | Seal,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Sessions',
  module: 'totem/envelope',
  hash: $hashes['totem/envelope.Sessions'],
  config: settings.fields,
  phases: ['Starting', 'Running'],
  state: rules.state,
  timers: [{ kind: 'record', name: 'patience', tag: true, fields: [{ name: 'peer', shape: { kind: 'node' } }] }],
  receives: [],
  hears: [DrawnShape, RekeyShape, OutgoingShape, ArrivedShape],
  sends: [],
  emits: [DrawShape, SendHelloShape, SessionProvedShape, DroppedShape, AdmittedShape, SealShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy, settle),
}
