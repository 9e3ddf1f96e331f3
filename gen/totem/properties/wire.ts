// Written by `npm run gen` from spec/totem/properties/wire.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  alter,
  emptyMap,
  emptySet,
  get,
  has,
  includes,
  indices,
  keepPairs,
  keysOf,
  merge,
  pairs,
  put,
  size,
  toSet,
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
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import {
  type CommitToken,
  CommitTokenShape,
  type Entry,
  EntryShape,
  type Join,
  JoinShape,
  type Token,
  TokenShape,
} from '../../totem/evs/messages.ts'
import { type Ring, RingShape, type SequencedMessage, SequencedMessageShape } from '../../totem/types.ts'

/**
 * Properties that a packet capture of every correct run of Totem satisfies.
 *
 * A capture may lack datagrams. Each property therefore depends only on the datagrams present, and holds however many are missing,
 * unless its comment states a further assumption. All properties take the order of the capture as the order of events, so captures
 * merged from several machines by their clocks may show false violations.
 *
 * The monitor does not check that a node's `ordinal` rises with the sequence numbers, although it does in all our captures. A message
 * that was queued during a membership change is sent after the later messages of service synchronisation.
 */

const file = 'spec/totem/properties/wire.mu'
const { int, itemAt, max, min, mod, range, round, valueAt } = partialOps(file)

/**
 * A datagram was sent by the node that the signal is `at`. `dest` is None until the receiver has sent a datagram itself. Each
 * retransmission is a signal too.
 */
export type TokenSent = Rec & { readonly kind: 'TokenSent'; readonly token: Token; readonly dest: NodeId | null }

/**
 * `at` is the node that sent this copy, which need not be the originator. `path` identifies the destination address.
 */
export type McastSent = Rec & { readonly kind: 'McastSent'; readonly of: SequencedMessage; readonly path: number }

export type JoinSent = Rec & { readonly kind: 'JoinSent'; readonly join: Join }

export type CommitTokenSent = Rec & {
  readonly kind: 'CommitTokenSent'
  readonly token: CommitToken
  readonly dest: NodeId | null
}

export type MergeDetectSent = Rec & { readonly kind: 'MergeDetectSent'; readonly ring: Ring }

export type HoldCancelSent = Rec & { readonly kind: 'HoldCancelSent'; readonly ring: Ring }

/** A datagram arrived at a node. These signals occur only if the capture shows both ends of the path. */
export type TokenArrived = Rec & { readonly kind: 'TokenArrived'; readonly token: Token }

export type McastArrived = Rec & { readonly kind: 'McastArrived'; readonly of: SequencedMessage }

export type SentToken = Rec & { readonly token: Token; readonly sender: NodeId; readonly dest: NodeId | null }

/** The observations about one ring. An initial value of 0 or -1 means that nothing was seen yet. */
export type ObservedRing = Rec & {
  readonly born: number
  readonly members: List<NodeId>
  readonly entries: List<Entry>
  readonly tokens: SortedMap<number, SentToken>
  readonly top: number
  readonly hops: SortedMap<NodeId, number>
  readonly own: SortedMap<NodeId, number>
  readonly mcasts: SortedMap<number, SequencedMessage>
  readonly visit: SortedMap<number, number>
  readonly moreOldAt: number
  readonly recovered: number
  readonly lastOld: number
  readonly firstPlain: number | null
}

export const TokenSentShape: RecordShape = {
  kind: 'record',
  name: 'TokenSent',
  tag: true,
  fields: [{ name: 'token', shape: TokenShape }, { name: 'dest', shape: { kind: 'option', of: { kind: 'node' } } }],
}

export const McastSentShape: RecordShape = {
  kind: 'record',
  name: 'McastSent',
  tag: true,
  fields: [{ name: 'of', shape: SequencedMessageShape }, { name: 'path', shape: { kind: 'int' } }],
}

export const JoinSentShape: RecordShape = {
  kind: 'record',
  name: 'JoinSent',
  tag: true,
  fields: [{ name: 'join', shape: JoinShape }],
}

export const CommitTokenSentShape: RecordShape = {
  kind: 'record',
  name: 'CommitTokenSent',
  tag: true,
  fields: [
    { name: 'token', shape: CommitTokenShape },
    { name: 'dest', shape: { kind: 'option', of: { kind: 'node' } } },
  ],
}

export const MergeDetectSentShape: RecordShape = {
  kind: 'record',
  name: 'MergeDetectSent',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const HoldCancelSentShape: RecordShape = {
  kind: 'record',
  name: 'HoldCancelSent',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }],
}

export const TokenArrivedShape: RecordShape = {
  kind: 'record',
  name: 'TokenArrived',
  tag: true,
  fields: [{ name: 'token', shape: TokenShape }],
}

export const McastArrivedShape: RecordShape = {
  kind: 'record',
  name: 'McastArrived',
  tag: true,
  fields: [{ name: 'of', shape: SequencedMessageShape }],
}

export const SentTokenShape: RecordShape = {
  kind: 'record',
  name: 'Passed',
  source: 'SentToken',
  tag: false,
  fields: [
    { name: 'token', shape: TokenShape },
    { name: 'sender', shape: { kind: 'node' } },
    { name: 'dest', shape: { kind: 'option', of: { kind: 'node' } } },
  ],
}

export const ObservedRingShape: RecordShape = {
  kind: 'record',
  name: 'Watched',
  source: 'ObservedRing',
  tag: false,
  fields: [
    { name: 'born', shape: { kind: 'int' } },
    { name: 'members', shape: { kind: 'list', of: { kind: 'node' } } },
    { name: 'entries', shape: { kind: 'list', of: EntryShape } },
    { name: 'tokens', shape: { kind: 'map', key: { kind: 'int' }, of: SentTokenShape } },
    { name: 'top', shape: { kind: 'int' } },
    { name: 'hops', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
    { name: 'own', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
    { name: 'mcasts', shape: { kind: 'map', key: { kind: 'int' }, of: SequencedMessageShape } },
    { name: 'visit', shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'int' } } },
    { name: 'moreOldAt', shape: { kind: 'int' } },
    { name: 'recovered', shape: { kind: 'int' } },
    { name: 'lastOld', shape: { kind: 'int' } },
    { name: 'firstPlain', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

const SentToken$ = maker<SentToken>('token', 'sender', 'dest')
const ObservedRing$ = maker<ObservedRing>(
  'born',
  'members',
  'entries',
  'tokens',
  'top',
  'hops',
  'own',
  'mcasts',
  'visit',
  'moreOldAt',
  'recovered',
  'lastOld',
  'firstPlain',
)

export function isOld(m: SequencedMessage): boolean {
  return m.body.kind === 'Old'
}

/**
 * Returns the sender of a hop. The representative sends hop 0, and the members follow in ring order. A commit token starts at hop 1.
 */
export function turnOf(members: List<NodeId>, hop: number): NodeId {
  return itemAt(members, mod(hop, size(members), '57:58'), '57:50')
}

export function sameEntry(a: Entry, b: Entry): boolean {
  return same(a.oldRing, b.oldRing) && a.aru === b.aru && a.delivered === b.delivered
}

export interface WireLawsConfig {}

export interface WireLawsState {
  readonly rings: SortedMap<Ring, ObservedRing>
  /** ringsSeen */ readonly met: number
  /**
   * The highest ring sequence number in each node's joins. The node has left that ring and all earlier ones permanently.
   */
  readonly leftAt: SortedMap<NodeId, number>
  /** The highest ring sequence number that each node has sent. */
  /** highestSent */ readonly said: SortedMap<NodeId, number>
  readonly armed: SortedSet<Named>
}

type WireLawsGiven = Given<WireLawsConfig>
type WireLawsReading = Reading<WireLawsConfig, WireLawsState>
type WireLawsWork = Work<WireLawsConfig, WireLawsState>

/** The state before `start`. */
function fresh(): WireLawsState {
  return {
    rings: emptyMap<Ring, ObservedRing>(),
    met: 0,
    leftAt: emptyMap<NodeId, number>(),
    said: emptyMap<NodeId, number>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: WireLawsState): Open<WireLawsState> {
  return {
    rings: state.rings,
    met: state.met,
    leftAt: state.leftAt,
    said: state.said,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<WireLawsWork> {
  return match<string, Reaction<WireLawsWork>>(name)
    .with('start', () => () => {})
    .with('TokenSent', () => (x, { body, at }) => onTokenSent(x, body as TokenSent, at))
    .with('TokenArrived', () => (x, { body, at }) => onTokenArrived(x, body as TokenArrived, at))
    .with('McastSent', () => (x, { body, at }) => onMcastSent(x, body as McastSent, at))
    .with('McastArrived', () => (x, { body, at }) => onMcastArrived(x, body as McastArrived, at))
    .with('JoinSent', () => (x, { body, at }) => onJoinSent(x, body as JoinSent, at))
    .with('CommitTokenSent', () => (x, { body, at }) => onCommitTokenSent(x, body as CommitTokenSent, at))
    .with('MergeDetectSent', () => (x, { body, at }) => onMergeDetectSent(x, body as MergeDetectSent, at))
    .with('HoldCancelSent', () => (x, { body, at }) => onHoldCancelSent(x, body as HoldCancelSent, at))
    .otherwise(() => ignoring('not handled here'))
}

function onTokenSent(x: WireLawsWork, { token, dest }: TokenSent, node: NodeId): void {
  const { state } = x
  const w = watched(x, token.ring)
  x.assert(8, 'leftForGood', token.ring.seq > (get(state.leftAt, node) ?? -1))
  x.assert(
    9,
    'holdsToken',
    (size(w.members) === 0 || turnOf(w.members, token.hop) === node) && mayHold(w, int(token.hop - 1, '125:97'), node),
  )
  x.assert(10, 'startedByRep', !(token.hop === 0) || node === token.ring.rep)
  x.assert(
    11,
    'passedToNext',
    size(w.members) === 0 || dest === null || dest === turnOf(w.members, int(token.hop + 1, '127:92')),
  )
  x.assert(12, 'oneToken', isSame(w, token, node))
  x.assert(13, 'hopsRise', token.hop >= (get(w.hops, node) ?? 0))
  x.assert(14, 'seqNeverFalls', inLine(w, token))
  x.assert(15, 'aruBelowSeq', token.aru <= token.seq)
  x.assert(16, 'countsOwn', (get(w.own, node) ?? 0) <= token.seq)
  x.assert(
    17,
    'numberedByHolder',
    countOf(w, int(token.hop - 1, '136:18')) < 0 ||
      range(
        int(countOf(w, int(token.hop - 1, '137:36')) + 1, '137:25'),
        Math.min(token.seq, int(countOf(w, int(token.hop - 1, '137:84')) + 1000, '137:73')),
        '137:24',
      ).items.every(s => madeBy(w, s, node)),
  )
  let next: ObservedRing = alter(w, { hops: merge(w.hops, mapOf<NodeId, number>([[node, token.hop]])) })
  if (x.asked(18, !has(w.tokens, token.hop))) {
    const all = size(w.tokens) < 128 ? w.tokens : keepPairs(w.tokens, (h, p) => h > int(w.top - 64, '141:98'))
    next = alter(next, {
      tokens: merge(all, mapOf<number, SentToken>([[token.hop, SentToken$({ token, sender: node, dest })]])),
    })
  }
  if (x.asked(19, token.moreOld)) {
    next = alter(next, { moreOldAt: Math.max(w.moreOldAt, token.hop) })
  }
  if (x.asked(20, token.hop <= recoveryUntil(next))) {
    next = alter(next, { recovered: Math.max(w.recovered, token.seq) })
  }
  if (x.asked(21, token.hop > w.top)) {
    next = alter(next, { top: token.hop, visit: emptyMap<number, number>() })
  }
  x.assert(22, 'recoveredFirst', (next.firstPlain ?? int(next.recovered + 1, '150:47')) > next.recovered)
  storeRing(x, token.ring, next)
  noteRingSeq(x, node, token.ring.seq)
}

function onTokenArrived(x: WireLawsWork, { token }: TokenArrived, node: NodeId): void {
  const { state } = x
  const known = get(state.rings, token.ring)
  if (!x.asked(23, known !== null)) return x.refuse(23) // a ring that is over, or was never seen
  if (known !== null) {
    x.assert(24, 'arrivesAsSent', !has(known.tokens, token.hop) || sentAs(known, token))
  } else {}
}

function onMcastSent(x: WireLawsWork, { of: of2, path }: McastSent, node: NodeId): void {
  const { state } = x
  const w = watched(x, of2.ring)
  x.assert(25, 'leftForGood', of2.ring.seq > (get(state.leftAt, node) ?? -1))
  x.assert(26, 'ofTheRing', mayBeOf(node, w.members) && mayBeOf(of2.from, w.members))
  x.assert(27, 'oneMessage', same(get(w.mcasts, of2.seq) ?? of2, of2))
  const isNew = !has(w.mcasts, of2.seq)
  x.assert(
    28,
    'numberedByHolder',
    !isNew ||
      pairs(w.tokens).every(
        ([h, p]) => p.sender === of2.from ||
          p.token.seq < of2.seq ||
          !has(w.tokens, int(h - 1, '195:58')) ||
          countOf(w, int(h - 1, '195:94')) >= of2.seq
      ),
  )
  const fresh2 = holder(w) === node && of2.from === node && of2.seq > countOf(w, w.top)
  x.assert(29, 'sentInOrder', !fresh2 || (get(w.visit, path) ?? 0) <= of2.seq)
  let next: ObservedRing = w
  if (x.asked(30, fresh2)) {
    next = alter(next, { visit: merge(w.visit, mapOf<number, number>([[path, of2.seq]])) })
  }
  if (x.asked(31, isNew)) {
    const edge: number = size(w.mcasts) < 1024 ? -1 : int(max(keysOf(w.mcasts), '203:57') - 512, '203:57')
    const all = edge < 0 ? w.mcasts : keepPairs(w.mcasts, (s, m) => s > edge)
    next = alter(next, {
      mcasts: merge(all, mapOf<number, SequencedMessage>([[of2.seq, of2]])),
      own: merge(w.own, mapOf<NodeId, number>([[of2.from, Math.max(get(w.own, of2.from) ?? 0, of2.seq)]])),
    })
    if (x.asked(32, isOld(of2))) {
      next = alter(next, { lastOld: Math.max(w.lastOld, of2.seq) })
    } else {
      next = alter(next, { firstPlain: Math.min(w.firstPlain ?? of2.seq, of2.seq) })
    }
    x.assert(
      33,
      'piecesGoOn',
      isContinued(lastBefore(w.mcasts, of2), of2) && isContinued(of2, firstAfter(w.mcasts, of2)),
    )
    x.assert(34, 'recoveredFirst', (next.firstPlain ?? int(next.recovered + 1, '218:49')) > next.recovered)
    x.assert(35, 'oldComesFirst', (next.firstPlain ?? int(next.lastOld + 1, '219:48')) > next.lastOld)
  }
  storeRing(x, of2.ring, next)
  noteRingSeq(x, node, of2.ring.seq)
}

function onMcastArrived(x: WireLawsWork, { of: of2 }: McastArrived, node: NodeId): void {
  const { state } = x
  const known = get(state.rings, of2.ring)
  if (!x.asked(36, known !== null)) return x.refuse(36) // a ring that is over, or was never seen
  if (known !== null) {
    x.assert(37, 'arrivesAsSent', same(get(known.mcasts, of2.seq) ?? of2, of2))
  } else {}
}

function onJoinSent(x: WireLawsWork, { join }: JoinSent, node: NodeId): void {
  const { state } = x
  x.assert(38, 'ringSeqNeverFalls', join.ringSeq >= (get(state.said, node) ?? 0))
  x.assert(39, 'speaksOfItself', join.leaving ? !has(join.proc, node) && has(join.failed, node) : has(join.proc, node))
  noteRingSeq(x, node, join.ringSeq)
  if (x.asked(40, (get(state.leftAt, node) ?? -1) < join.ringSeq)) {
    state.leftAt = x.wrote(41, put(state.leftAt, node, join.ringSeq))
    forget(x)
  }
}

function onCommitTokenSent(x: WireLawsWork, { token, dest }: CommitTokenSent, node: NodeId): void {
  const { state } = x
  const w = watched(x, token.ring)
  const count = size(token.members)
  x.assert(42, 'leftForGood', token.ring.seq > (get(state.leftAt, node) ?? -1))
  x.assert(43, 'lowestIsRep', itemAt(token.members, 0, '284:25') === token.ring.rep)
  x.assert(44, 'oneMembership', size(w.members) === 0 || same(w.members, token.members))
  x.assert(45, 'madeByLowest', !(token.index === 1 && token.hop <= 1) || node === itemAt(token.members, 0, '288:78'))
  x.assert(46, 'byPosition', token.hop >= 1 && turnOf(token.members, int(token.hop - 1, '289:65')) === node)
  x.assert(47, 'filledByPosition', token.index === Math.min(token.hop, count))
  x.assert(48, 'passedToNext', dest === null || dest === turnOf(token.members, token.hop))
  x.assert(
    49,
    'entriesStay',
    indices(token.entries).items.every(
      i => i >= size(w.entries) || sameEntry(itemAt(token.entries, i, '293:77'), itemAt(w.entries, i, '293:95'))
    ),
  )
  x.assert(50, 'ringIsNew', token.entries.items.every(e => e.oldRing.seq < token.ring.seq))
  storeRing(
    x,
    token.ring,
    alter(w, { members: token.members, entries: size(token.entries) > size(w.entries) ? token.entries : w.entries }),
  )
  noteRingSeq(x, node, token.ring.seq)
}

function onMergeDetectSent(x: WireLawsWork, { ring }: MergeDetectSent, node: NodeId): void {
  const { state } = x
  x.assert(51, 'leftForGood', ring.seq > (get(state.leftAt, node) ?? -1))
  x.assert(52, 'spokenByRep', node === ring.rep)
  noteRingSeq(x, node, ring.seq)
}

/**
 * A node may send this for a ring that it has left, since it does not know whether the token is still held there.
 */
function onHoldCancelSent(x: WireLawsWork, { ring }: HoldCancelSent, node: NodeId): void {
  x.assert(53, 'ofTheRing', mayBeOf(node, watched(x, ring).members))
}

function noteRingSeq(x: WireLawsWork, node: NodeId, seq: number): void {
  const { state } = x
  if (x.asked(0, (get(state.said, node) ?? -1) < seq)) {
    state.said = x.wrote(1, put(state.said, node, seq))
  }
}

/**
 * Stores a ring's record. At most 32 rings are kept, because no join ends a ring whose members have all crashed.
 */
function storeRing(x: WireLawsWork, ring: Ring, w: ObservedRing): void {
  const { state } = x
  if (x.asked(2, !has(state.rings, ring))) {
    state.met = x.wrote(3, int(state.met + 1, '322:20'))
    if (x.asked(4, size(state.rings) >= 32)) {
      const oldest = min(new List<number>(state.rings.values.map(one => one.born)), '324:22')
      state.rings = x.wrote(5, keepPairs(state.rings, (r, one2) => one2.born !== oldest))
    }
  }
  state.rings = x.wrote(6, put(state.rings, ring, w))
}

/** Drops each ring that all its members have left. If the members are unknown, the representative alone counts. */
function forget(x: WireLawsWork): void {
  const { state } = x
  state.rings = x.wrote(
    7,
    keepPairs(
      state.rings,
      (r, w) => toSet(size(w.members) === 0 ? List.of<NodeId>(r.rep) : w.members).items.some(
        n => (get(state.leftAt, n) ?? -1) < r.seq
      ),
    ),
  )
}

function watched({ state }: WireLawsReading, ring: Ring): ObservedRing {
  return get(state.rings, ring) ??
    ObservedRing$({
      born: state.met,
      members: List.of<NodeId>(),
      entries: List.of<Entry>(),
      tokens: emptyMap<number, SentToken>(),
      top: -1,
      hops: emptyMap<NodeId, number>(),
      own: emptyMap<NodeId, number>(),
      mcasts: emptyMap<number, SequencedMessage>(),
      visit: emptyMap<number, number>(),
      moreOldAt: 0,
      recovered: 0,
      lastOld: 0,
      firstPlain: null,
    })
}

function mayBeOf(node: NodeId, members: List<NodeId>): boolean {
  return size(members) === 0 || includes(members, node)
}

/** Whether `node` may have been sent the token of this hop. */
function mayHold(w: ObservedRing, hop: number, node: NodeId): boolean {
  const given2 = get(w.tokens, hop)
  if (given2 === null) return true
  return given2.dest === null || given2.dest === node
}

/** Returns the receiver of the highest token seen. */
function holder(w: ObservedRing): NodeId | null {
  const given2 = get(w.tokens, w.top)
  if (given2 === null) return null
  return size(w.members) !== 0 ? turnOf(w.members, int(w.top + 1, '103:65')) : given2.dest
}

/** Returns the `seq` of the token of this hop, or -1 if that token is unknown. */
function countOf(w: ObservedRing, hop: number): number {
  const given2 = get(w.tokens, hop)
  if (given2 === null) return -1
  return given2.token.seq
}

/**
 * Returns the hop up to which all sequence numbers belong to encapsulated old messages. A member stays in Recovery for its first
 * four visits, and for four more after a token with `moreOld`.
 */
function recoveryUntil(w: ObservedRing): number {
  return size(w.members) === 0 ? -1 : int(w.moreOldAt + 4 * size(w.members), '116:76')
}

function isSame(w: ObservedRing, token: Token, node: NodeId): boolean {
  const given2 = get(w.tokens, token.hop)
  if (given2 === null) return true
  return same(given2.token, token) && given2.sender === node
}

/** Tests whether the token's `seq` is at least that of earlier hops, and at most that of later ones. */
function inLine(w: ObservedRing, token: Token): boolean {
  if (token.hop > w.top) {
    return countOf(w, w.top) <= token.seq
  }
  return pairs(w.tokens).every(([h, p]) => h < token.hop ? p.token.seq <= token.seq : p.token.seq >= token.seq)
}

function madeBy(w: ObservedRing, seq: number, node: NodeId): boolean {
  const m = get(w.mcasts, seq)
  if (m === null) return true
  return m.from === node
}

function sentAs(w: ObservedRing, token: Token): boolean {
  return same(valueAt(w.tokens, token.hop, '180:52').token, token)
}

/** These return the originator's previous and next message, if all messages in between were captured. */
function lastBefore(all: SortedMap<number, SequencedMessage>, of2: SequencedMessage): SequencedMessage | null {
  let seq: number = int(of2.seq - 1, '227:15')
  for (let turn = 0; isOfAnother(all, seq, of2.from); turn++) {
    round(turn, 2000, '228:5')
    seq = int(seq - 1, '228:63')
  }
  return get(all, seq)
}

function firstAfter(all: SortedMap<number, SequencedMessage>, of2: SequencedMessage): SequencedMessage | null {
  let seq: number = int(of2.seq + 1, '232:15')
  for (let turn = 0; isOfAnother(all, seq, of2.from); turn++) {
    round(turn, 2000, '233:5')
    seq = int(seq + 1, '233:63')
  }
  return get(all, seq)
}

function isOfAnother(all: SortedMap<number, SequencedMessage>, seq: number, node: NodeId): boolean {
  const m = get(all, seq)
  if (m === null) return false
  return m.from !== node
}

/**
 * Only an announced continuation is required. An unannounced one is allowed, since a message may have begun on an older ring.
 */
function isContinued(first2: SequencedMessage | null, second: SequencedMessage | null): boolean {
  return goesOn(first2) === 0 || second === null || continues(second) === goesOn(first2)
}

function goesOn(m: SequencedMessage | null): number {
  if (m === null) return 0
  const it = m.body
  if (it.kind === 'Packet') {
    const { goesOn: goesOn2 } = it
    return goesOn2
  }
  return 0
}

function continues(m: SequencedMessage | null): number {
  if (m === null) return 0
  const it = m.body
  if (it.kind === 'Packet') {
    const { continues: continues2 } = it
    return continues2
  }
  return 0
}

const settings: Settings<WireLawsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 316, column: 8, text: 'get(highestSent, node) ?? -1 < seq' },
  /* 1 */ { kind: 'assign', file, line: 316, column: 45, text: 'highestSent[node] := seq', field: 'said' },
  /* 2 */ { kind: 'if', file, line: 321, column: 8, text: 'ring not in rings' },
  /* 3 */ { kind: 'assign', file, line: 322, column: 7, text: 'ringsSeen := ringsSeen + 1', field: 'met' },
  /* 4 */ { kind: 'if', file, line: 323, column: 10, text: 'size(rings) >= 32' },
  /* 5 */ { kind: 'assign', file, line: 325, column: 9, text: 'rings := { r: one for r, one in rings where one.born != oldest }', field: 'rings' },
  /* 6 */ { kind: 'assign', file, line: 328, column: 5, text: 'rings[ring] := w', field: 'rings' },
  /* 7 */ { kind: 'assign', file, line: 333, column: 5, text: 'rings := { r: w for r, w in rings where exists n in toSet(if w.members == [] then [r.rep] else w.members): get(leftAt, n) ?? -1 < r.seq }', field: 'rings' },
  /* 8 */ { kind: 'assert', file, line: 123, column: 25, text: 'token.ring.seq > get(leftAt, node) ?? -1' },
  /* 9 */ { kind: 'assert', file, line: 125, column: 24, text: '(w.members == [] or turnOf(w.members, token.hop) == node) and mayHold(w, token.hop - 1, node)' },
  /* 10 */ { kind: 'assert', file, line: 126, column: 26, text: 'token.hop == 0 implies node == token.ring.rep' },
  /* 11 */ { kind: 'assert', file, line: 127, column: 26, text: 'w.members == [] or dest == None or dest == Some(turnOf(w.members, token.hop + 1))' },
  /* 12 */ { kind: 'assert', file, line: 129, column: 22, text: 'isSame(w, token, node)' },
  /* 13 */ { kind: 'assert', file, line: 130, column: 22, text: 'token.hop >= get(w.hops, node) ?? 0' },
  /* 14 */ { kind: 'assert', file, line: 131, column: 27, text: 'inLine(w, token)' },
  /* 15 */ { kind: 'assert', file, line: 132, column: 25, text: 'token.aru <= token.seq' },
  /* 16 */ { kind: 'assert', file, line: 134, column: 23, text: 'get(w.own, node) ?? 0 <= token.seq' },
  /* 17 */ { kind: 'assert', file, line: 136, column: 7, text: 'countOf(w, token.hop - 1) < 0 or forall s in [countOf(w, token.hop - 1) + 1 .. min(token.seq, countOf(w, token.hop - 1) + 1_000)]: madeBy(w, s, node)' },
  /* 18 */ { kind: 'if', file, line: 140, column: 8, text: 'token.hop not in w.tokens' },
  /* 19 */ { kind: 'if', file, line: 144, column: 8, text: 'token.moreOld' },
  /* 20 */ { kind: 'if', file, line: 145, column: 8, text: 'token.hop <= recoveryUntil(next)' },
  /* 21 */ { kind: 'if', file, line: 148, column: 8, text: 'token.hop > w.top' },
  /* 22 */ { kind: 'assert', file, line: 150, column: 28, text: 'next.firstPlain ?? next.recovered + 1 > next.recovered' },
  /* 23 */ { kind: 'when', file, line: 177, column: 10, text: 'known is Some(w)', reason: 'a ring that is over, or was never seen' },
  /* 24 */ { kind: 'assert', file, line: 178, column: 27, text: 'token.hop not in w.tokens or sentAs(w, token)' },
  /* 25 */ { kind: 'assert', file, line: 186, column: 25, text: 'of.ring.seq > get(leftAt, node) ?? -1' },
  /* 26 */ { kind: 'assert', file, line: 187, column: 23, text: 'mayBeOf(node, w.members) and mayBeOf(of.from, w.members)' },
  /* 27 */ { kind: 'assert', file, line: 189, column: 24, text: 'get(w.mcasts, of.seq) ?? of == of' },
  /* 28 */ { kind: 'assert', file, line: 193, column: 7, text: 'not isNew or forall h, p in w.tokens: p.sender == of.from or p.token.seq < of.seq or h - 1 not in w.tokens or countOf(w, h - 1) >= of.seq' },
  /* 29 */ { kind: 'assert', file, line: 199, column: 25, text: 'not fresh or get(w.visit, path) ?? 0 <= of.seq' },
  /* 30 */ { kind: 'if', file, line: 201, column: 8, text: 'fresh' },
  /* 31 */ { kind: 'if', file, line: 202, column: 8, text: 'isNew' },
  /* 32 */ { kind: 'if', file, line: 209, column: 10, text: 'isOld(of)' },
  /* 33 */ { kind: 'assert', file, line: 216, column: 9, text: 'isContinued(lastBefore(w.mcasts, of), Some(of)) and isContinued(Some(of), firstAfter(w.mcasts, of))' },
  /* 34 */ { kind: 'assert', file, line: 218, column: 30, text: 'next.firstPlain ?? next.recovered + 1 > next.recovered' },
  /* 35 */ { kind: 'assert', file, line: 219, column: 29, text: 'next.firstPlain ?? next.lastOld + 1 > next.lastOld' },
  /* 36 */ { kind: 'when', file, line: 263, column: 10, text: 'known is Some(w)', reason: 'a ring that is over, or was never seen' },
  /* 37 */ { kind: 'assert', file, line: 264, column: 27, text: 'get(w.mcasts, of.seq) ?? of == of' },
  /* 38 */ { kind: 'assert', file, line: 271, column: 31, text: 'join.ringSeq >= get(highestSent, node) ?? 0' },
  /* 39 */ { kind: 'assert', file, line: 272, column: 28, text: 'if join.leaving then node not in join.proc and node in join.failed else node in join.proc' },
  /* 40 */ { kind: 'if', file, line: 274, column: 8, text: 'get(leftAt, node) ?? -1 < join.ringSeq' },
  /* 41 */ { kind: 'assign', file, line: 275, column: 7, text: 'leftAt[node] := join.ringSeq', field: 'leftAt' },
  /* 42 */ { kind: 'assert', file, line: 283, column: 25, text: 'token.ring.seq > get(leftAt, node) ?? -1' },
  /* 43 */ { kind: 'assert', file, line: 284, column: 25, text: 'token.members[0] == token.ring.rep' },
  /* 44 */ { kind: 'assert', file, line: 286, column: 27, text: 'w.members == [] or w.members == token.members' },
  /* 45 */ { kind: 'assert', file, line: 288, column: 26, text: 'token.index == 1 and token.hop <= 1 implies node == token.members[0]' },
  /* 46 */ { kind: 'assert', file, line: 289, column: 24, text: 'token.hop >= 1 and turnOf(token.members, token.hop - 1) == node' },
  /* 47 */ { kind: 'assert', file, line: 290, column: 30, text: 'token.index == min(token.hop, count)' },
  /* 48 */ { kind: 'assert', file, line: 291, column: 26, text: 'dest == None or dest == Some(turnOf(token.members, token.hop))' },
  /* 49 */ { kind: 'assert', file, line: 293, column: 7, text: 'forall i in indices(token.entries): i >= size(w.entries) or sameEntry(token.entries[i], w.entries[i])' },
  /* 50 */ { kind: 'assert', file, line: 294, column: 23, text: 'forall e in token.entries: e.oldRing.seq < token.ring.seq' },
  /* 51 */ { kind: 'assert', file, line: 306, column: 25, text: 'ring.seq > get(leftAt, node) ?? -1' },
  /* 52 */ { kind: 'assert', file, line: 307, column: 25, text: 'node == ring.rep' },
  /* 53 */ { kind: 'assert', file, line: 311, column: 55, text: 'mayBeOf(node, watched(ring).members)' },
]

const rules: Rules<WireLawsConfig, WireLawsState> = {
  state: [
    { name: 'rings', shape: { kind: 'map', key: RingShape, of: ObservedRingShape }, durable: false },
    { name: 'met', source: 'ringsSeen', shape: { kind: 'int' }, durable: false },
    { name: 'leftAt', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    {
      name: 'said',
      source: 'highestSent',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } },
      durable: false,
    },
  ],
  fresh,
  react,
  draft: (before, write) => produce<WireLawsState, Open<WireLawsState>>(before, write),
}

export const WireLaws: Machine<WireLawsConfig, WireLawsState> = {
  kind: 'monitor',
  name: 'WireLaws',
  module: 'totem/properties/wire',
  hash: $hashes['totem/properties/wire.WireLaws'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [
    TokenSentShape,
    TokenArrivedShape,
    McastSentShape,
    McastArrivedShape,
    JoinSentShape,
    CommitTokenSentShape,
    MergeDetectSentShape,
    HoldCancelSentShape,
  ],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
