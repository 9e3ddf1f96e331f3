// Written by `npm run gen` from spec/totem/totempg.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  append,
  concat,
  drop,
  emptyMap,
  emptySet,
  external,
  get,
  given,
  has,
  indices,
  keepKeys,
  put,
  size,
  take,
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
import { List, type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import {
  type DeliveriesStalled,
  DeliveriesStalledShape,
  type Dequeued,
  DequeuedShape,
  type LookAhead,
  LookAheadShape,
  type PayloadQueued,
  PayloadQueuedShape,
  type RingEvent,
  RingEventShape,
  type TakeDeliveries,
  TakeDeliveriesShape,
  longestStall,
} from '../totem/delivery-queue.ts'
import { type Sequenced, SequencedShape } from '../totem/evs/messages.ts'
import {
  type Body,
  type Bytes,
  BytesShape,
  type Deliver,
  DeliverShape,
  type Delivered,
  DeliveredShape,
  type Installed,
  InstalledShape,
  type Multicast,
  MulticastShape,
  type Payload,
  type Regular,
  RegularShape,
  type Ring,
  type Send,
  SendShape,
  type SendTogether,
  SendTogetherShape,
  type SequencedMessage,
  type Straggling,
  StragglingShape,
  type SyncDone,
  SyncDoneShape,
  type Transitional,
  type TransitionalInstalled,
  TransitionalInstalledShape,
  TransitionalShape,
} from '../totem/types.ts'

/**
 * Totem's packing layer (corosync's totempg.c). It packs and fragments the payloads of services into ring messages, and reassembles
 * them. With `config.wire`, small messages share a packet and large ones span several. Without it, as in most models, payloads pass
 * through unencoded.
 *
 * A normal run: a service emits `Multicast`. The machine encodes the payload and queues packets with `Send` or `SendTogether`. At
 * each member the ring emits `Delivered`, and the machine emits `Deliver` for each completed message. It also passes the ring's
 * configurations up as `Transitional` and `Regular`.
 *
 * Invariant: messages arrive whole and without gaps (`whole` and `unbroken`, in the simulation `ClustersTalk` of corosync/models).
 *
 * The open packet is the last one in the ring's queue. Small messages are added to it until it is sent. A large message starts a new
 * packet, whereas corosync fills the open one first. The receiver accepts both forms.
 *
 * Not modelled: Totem's group names, which appear only in the encoding.
 */

const file = 'spec/totem/totempg.mu'
const { delay, div, int, itemAt, round, sum, unmatched } = partialOps(file)

/**
 * A sender's partly received message: its fragments, their total size, and the continuation number that the next packet must have.
 * While `skipping`, the sender's packets are discarded.
 */
export type Assembly = Rec & {
  readonly parts: List<Bytes>
  readonly bytes: number
  readonly next: number
  readonly skipping: boolean
}

/**
 * A packet whose last piece is complete: its pieces, its continuation number, and the size of the pieces with their length fields.
 */
export type Packed = Rec & { readonly pieces: List<Bytes>; readonly continues: number; readonly bytes: number }

export const AssemblyShape: RecordShape = {
  kind: 'record',
  name: 'Assembly',
  tag: false,
  fields: [
    { name: 'parts', shape: { kind: 'list', of: BytesShape } },
    { name: 'bytes', shape: { kind: 'int' } },
    { name: 'next', shape: { kind: 'int' } },
    { name: 'skipping', shape: { kind: 'bool' } },
  ],
}

export const PackedShape: RecordShape = {
  kind: 'record',
  name: 'Packed',
  tag: false,
  fields: [
    { name: 'pieces', shape: { kind: 'list', of: BytesShape } },
    { name: 'continues', shape: { kind: 'int' } },
    { name: 'bytes', shape: { kind: 'int' } },
  ],
}

const Assembly$ = maker<Assembly>('parts', 'bytes', 'next', 'skipping')
const Packet$ = maker<Body>('kind', 'pieces', 'goesOn', 'continues')
const stallWarning$ = maker<Named>('kind')
const deliveryStall$ = maker<Named>('kind')
const Plain$ = maker<Body>('kind', 'payload')
const Send$ = maker<Send>('kind', 'body', 'urgent')
const Dequeued$ = maker<Dequeued>('kind', 'event')
const Transitional$ = maker<Transitional>('kind', 'ring', 'members')
const DeliveriesStalled$ = maker<DeliveriesStalled>('kind', 'full')
const MessageEvent$ = maker<RingEvent>('kind', 'message')
const TransitionalEvent$ = maker<RingEvent>('kind', 'ring', 'members')
const RegularEvent$ = maker<RingEvent>('kind', 'ring', 'members')
const Packed$ = maker<Packed>('pieces', 'continues', 'bytes')
const SendTogether$ = maker<SendTogether>('kind', 'before', 'alone', 'both', 'urgent')
const PayloadQueued$ = maker<PayloadQueued>('kind', 'payload')
const Deliver$ = maker<Deliver>('kind', 'payload', 'from')
const Straggling$ = maker<Straggling>('kind', 'now')
const Regular$ = maker<Regular>('kind', 'ring', 'members')

/** The largest message in bytes, including its group names. Reassembly discards a longer one. */
export const maxMessageBytes: number = 1114112

/** Encodes a service's message, preceded by its group names. */
export function encoded(payload: Payload): Bytes {
  return external('totem/totempg.encoded', payload)
}

/** Decodes a message. The list is empty if no service of this node knows the message. */
export function decoded(message: Bytes): List<Payload> {
  return external('totem/totempg.decoded', message)
}

export function sizeOf(bytes: Bytes): number {
  return external('totem/totempg.sizeOf', bytes)
}

/** Returns the bytes from offset `from` up to, but excluding, `upTo`. */
export function cut(bytes: Bytes, from2: number, upTo: number): Bytes {
  return external('totem/totempg.cut', bytes, from2, upTo)
}

export function joined(parts: List<Bytes>): Bytes {
  return external('totem/totempg.joined', parts)
}

export function emptyAssembly(next: number, skipping: boolean): Assembly {
  return Assembly$({ parts: List.of<Bytes>(), bytes: 0, next, skipping })
}

/**
 * Returns the bytes available in a packet for pieces and their length fields. It subtracts the packet header and two multicast
 * headers, since recovery encapsulates one multicast in another.
 */
export function packetCapacity(netmtu: number): number {
  return int(int(netmtu - 2 * 45, '41:39') - 8, '41:39')
}

export function body_(packet: Packed): Body {
  return Packet$({ kind: 'Packet', pieces: packet.pieces, goesOn: 0, continues: packet.continues })
}

/**
 * A packet without its content. Decisions depend only on this, so that traces can mask the messages of applications.
 */
export function outline(given2: Body): List<number> {
  if (given2.kind === 'Packet') {
    const { pieces, goesOn, continues } = given2
    return concat(List.of<number>(goesOn, continues), new List<number>(pieces.items.map(one => sizeOf(one))))
  }
  return List.of<number>()
}

export interface TotempgConfig {
  readonly wire: boolean
  /** The largest packet of the network, in bytes. */
  readonly netmtu: number
  /** Whether `totem/delivery-queue` applies, and its limits. Daemons that run resources set this. */
  readonly queues: boolean
  readonly stallLimit: number
  readonly queueBytes: number
}

export interface TotempgState {
  /** The number of the last packet that ended in an incomplete message: 1 to 255. */
  readonly fragment: number
  /**
   * The partly received messages, by sender (the open packet is `last`). Those received during synchronisation are kept separately.
   */
  readonly open: SortedMap<NodeId, Assembly>
  /** openDuringSync */ readonly openThen: SortedMap<NodeId, Assembly>
  readonly synchronising: boolean
  /**
   * Members whose next packet may continue a message of an earlier ring. All members see the same packets, so they agree on this
   * set.
   */
  readonly straggling: SortedSet<NodeId>
  /** The last packet in the ring's queue, while a message may still join it. */
  readonly last: Packed | null
  readonly undelivered: List<RingEvent>
  readonly undeliveredBytes: number
  readonly looksAhead: boolean
  readonly armed: SortedSet<Named>
}

type TotempgGiven = Given<TotempgConfig>
type TotempgReading = Reading<TotempgConfig, TotempgState>
type TotempgWork = Work<TotempgConfig, TotempgState>

/**
 * The second half of the limit is timed apart. A machine that was paused for longer thus still has time to empty its queue.
 */
const stallWarning: Named = stallWarning$({ kind: 'stallWarning' })

const deliveryStall: Named = deliveryStall$({ kind: 'deliveryStall' })

/** The state before `start`. */
function fresh(): TotempgState {
  return {
    fragment: 0,
    open: emptyMap<NodeId, Assembly>(),
    openThen: emptyMap<NodeId, Assembly>(),
    synchronising: true,
    straggling: emptySet<NodeId>(),
    last: null,
    undelivered: List.of<RingEvent>(),
    undeliveredBytes: 0,
    looksAhead: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: TotempgState): Open<TotempgState> {
  return {
    fragment: state.fragment,
    open: state.open,
    openThen: state.openThen,
    synchronising: state.synchronising,
    straggling: state.straggling,
    last: state.last,
    undelivered: state.undelivered,
    undeliveredBytes: state.undeliveredBytes,
    looksAhead: state.looksAhead,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<TotempgWork> {
  return match<string, Reaction<TotempgWork>>(name)
    .with('start', () => () => {})
    .with('Multicast', () => (x, { body }) => onMulticast(x, body as Multicast))
    .with('Sequenced', () => (x, { body }) => onSequenced(x, body as Sequenced))
    .with('LookAhead', () => x => onLookAhead(x))
    .with('TakeDeliveries', () => (x, { body }) => onTakeDeliveries(x, body as TakeDeliveries))
    .with('Dequeued', () => (x, { body }) => onDequeued(x, body as Dequeued))
    .with('stallWarning', () => x => onStallWarning(x))
    .with('deliveryStall', () => x => onDeliveryStall(x))
    .with('Delivered', () => (x, { body }) => onDelivered(x, body as Delivered))
    .with('Moved', () => (x, { body }) => onTransitionalInstalled(x, body as TransitionalInstalled))
    .with('Installed', () => (x, { body }) => onInstalled(x, body as Installed))
    .with('SyncDone', () => x => onSyncDone(x))
    .otherwise(() => ignoring('not handled here'))
}

function onMulticast(x: TotempgWork, { payload }: Multicast): void {
  const { config, state } = x
  if (x.asked(27, config.wire)) {
    sendBytes(x, encoded(payload))
  } else {
    x.emit(Send$({ kind: 'Send', body: Plain$({ kind: 'Plain', payload }), urgent: state.synchronising }))
  }
}

/**
 * The ring has sent the open packet, so no more messages can be added to it. An earlier packet with its outline closes it too.
 */
function onSequenced(x: TotempgWork, { of: of2 }: Sequenced): void {
  const { config, state } = x
  if (!x.asked(28, config.wire)) return x.refuse(28) // nothing is packed
  if (!x.asked(29, state.last !== null)) return x.refuse(29) // another one
  const open = state.last
  if (open !== null) {
    if (!x.asked(30, same(outline(of2.body), outline(body_(open))))) return x.refuse(30) // another one
    state.last = x.wrote(31, null)
  } else {}
}

/** spec/totem/delivery-queue.mu */
function onLookAhead(x: TotempgWork): void {
  const { state } = x
  if (!x.asked(32, !state.looksAhead)) return x.refuse(32) // all payloads have been shown
  state.looksAhead = x.wrote(33, true)
  for (const event of state.undelivered.items) {
    showQueued(x, event)
  }
}

/** spec/totem/delivery-queue.mu */
function onTakeDeliveries(x: TotempgWork, { count, waited }: TakeDeliveries): void {
  const { config, state } = x
  if (!x.asked(34, size(state.undelivered) !== 0)) return x.refuse(34) // the queue is empty
  state.looksAhead = x.wrote(35, false)
  const taken = take(state.undelivered, count)
  state.undelivered = x.wrote(36, drop(state.undelivered, count))
  state.undeliveredBytes = x.wrote(
    37,
    size(state.undelivered) === 0
      ? 0
      : int(
          state.undeliveredBytes - sum(taken.items.map(event => bytesOf(event)), 'spec/totem/delivery-queue.mu:65:77'),
          'spec/totem/delivery-queue.mu:65:58',
        ),
  )
  let isDirect: boolean = !state.synchronising
  for (const event2 of taken.items) {
    matched: {
      if (event2.kind === 'MessageEvent') {
        const { message } = event2
        if (x.asked(38, isDirect)) {
          passMessage(x, message)
          break matched
        }
      }
      {
        isDirect = false as boolean
        x.emit(Dequeued$({ kind: 'Dequeued', event: event2 }))
        break matched
      }
    }
  }
  const untilWarning = int(
    Math.min(
      config.stallLimit,
      int(
        int(config.stallLimit * 2, 'spec/totem/delivery-queue.mu:77:47') - waited,
        'spec/totem/delivery-queue.mu:77:47',
      ),
    ) -
      div(config.stallLimit, 2, 'spec/totem/delivery-queue.mu:77:81'),
    'spec/totem/delivery-queue.mu:77:24',
  )
  if (x.asked(39, size(state.undelivered) === 0)) {
    x.cancel(stallWarning)
    x.cancel(deliveryStall)
  } else if (x.asked(40, untilWarning > 0 || !has(state.armed, deliveryStall))) {
    x.cancel(deliveryStall)
    x.arm(stallWarning, delay(Math.max(0, untilWarning), 'spec/totem/delivery-queue.mu:83:7'))
  }
}

/** spec/totem/delivery-queue.mu */
function onDequeued(x: TotempgWork, { event }: Dequeued): void {
  if (event.kind === 'MessageEvent') {
    const { message } = event
    passMessage(x, message)
  } else if (event.kind === 'TransitionalEvent') {
    const { ring, members } = event
    x.emit(Transitional$({ kind: 'Transitional', ring, members }))
  } else {
    const { ring: ring2, members: members2 } = event
    passRegular(x, ring2, members2)
  }
}

/** spec/totem/delivery-queue.mu */
function onStallWarning(x: TotempgWork): void {
  const { config } = x
  x.arm(
    deliveryStall,
    delay(div(config.stallLimit, 2, 'spec/totem/delivery-queue.mu:40:25'), 'spec/totem/delivery-queue.mu:95:21'),
  )
}

/** spec/totem/delivery-queue.mu */
function onDeliveryStall(x: TotempgWork): void {
  x.emit(DeliveriesStalled$({ kind: 'DeliveriesStalled', full: false }))
}

function onDelivered(x: TotempgWork, { of: of2 }: Delivered): void {
  const { config } = x
  if (x.asked(41, config.queues)) {
    enqueue(x, MessageEvent$({ kind: 'MessageEvent', message: of2 }))
  } else {
    passMessage(x, of2)
  }
}

function onTransitionalInstalled(x: TotempgWork, { ring, members }: TransitionalInstalled): void {
  const { config } = x
  if (x.asked(42, config.queues)) {
    enqueue(x, TransitionalEvent$({ kind: 'TransitionalEvent', ring, members }))
  } else {
    x.emit(Transitional$({ kind: 'Transitional', ring, members }))
  }
}

/** The ring emits this after the last message of the old ring. */
function onInstalled(x: TotempgWork, { ring, members }: Installed): void {
  const { config } = x
  if (x.asked(43, config.queues)) {
    enqueue(x, RegularEvent$({ kind: 'RegularEvent', ring, members }))
  } else {
    passRegular(x, ring, members)
  }
}

function onSyncDone(x: TotempgWork): void {
  const { state } = x
  state.synchronising = x.wrote(44, false)
  state.last = x.wrote(45, null)
}

/**
 * Adds a message to the open packet if it fits. Otherwise it sends one new packet, or several that are chained by fragment numbers.
 */
function sendBytes(x: TotempgWork, message: Bytes): void {
  const { config, state } = x
  const most = int(packetCapacity(config.netmtu) - 2, '90:16')
  const size2 = sizeOf(message)
  const open = state.last
  matched: {
    if (open !== null) {
      if (x.asked(0, int(int(open.bytes + 2, '93:24') + size2, '93:24') <= packetCapacity(config.netmtu))) {
        const both = Packed$({
          pieces: append(open.pieces, message),
          continues: open.continues,
          bytes: int(int(open.bytes + 2, '94:73') + size2, '94:73'),
        })
        x.emit(SendTogether$({
          kind: 'SendTogether',
          before: body_(open),
          alone: Packet$({ kind: 'Packet', pieces: List.of<Bytes>(message), goesOn: 0, continues: 0 }),
          both: body_(both),
          urgent: state.synchronising,
        }))
        state.last = x.wrote(1, both)
        break matched
      }
    }
    {
      let at2: number = 0
      let continues: number = 0
      for (let turn = 0; x.asked(2, int(at2 + most, '101:15') < size2); turn++) {
        round(turn, 10000, '101:9')
        state.fragment = x.wrote(3, state.fragment === 255 ? 1 : int(state.fragment + 1, '102:54'))
        x.emit(Send$({
          kind: 'Send',
          body: Packet$({
            kind: 'Packet',
            pieces: List.of<Bytes>(cut(message, at2, int(at2 + most, '103:52'))),
            goesOn: state.fragment,
            continues,
          }),
          urgent: state.synchronising,
        }))
        continues = state.fragment
        at2 = int(at2 + most, '105:17')
      }
      const end = Packed$({
        pieces: List.of<Bytes>(cut(message, at2, size2)),
        continues,
        bytes: int(int(2 + size2, '107:63') - at2, '107:63'),
      })
      x.emit(Send$({ kind: 'Send', body: body_(end), urgent: state.synchronising }))
      state.last = x.wrote(4, end)
      break matched
    }
  }
}

/** spec/totem/delivery-queue.mu */
function enqueue(x: TotempgWork, event: RingEvent): void {
  const { config, state } = x
  if (x.asked(5, size(state.undelivered) === 0)) {
    x.arm(
      stallWarning,
      delay(div(config.stallLimit, 2, 'spec/totem/delivery-queue.mu:39:24'), 'spec/totem/delivery-queue.mu:43:28'),
    )
  }
  state.undelivered = x.wrote(6, append(state.undelivered, event))
  state.undeliveredBytes = x.wrote(
    7,
    int(state.undeliveredBytes + bytesOf(event), 'spec/totem/delivery-queue.mu:45:25'),
  )
  if (x.asked(8, state.undeliveredBytes > config.queueBytes)) {
    x.emit(DeliveriesStalled$({ kind: 'DeliveriesStalled', full: true }))
  }
  if (x.asked(9, state.looksAhead)) {
    showQueued(x, event)
  }
}

/** spec/totem/delivery-queue.mu */
function showQueued(x: TotempgWork, event: RingEvent): void {
  if (!x.asked(10, event.kind === 'MessageEvent')) return // it is a configuration
  if (event.kind === 'MessageEvent') {
    const { message } = event
    for (const payload of wholePayloads(message.body).items) {
      x.emit(PayloadQueued$({ kind: 'PayloadQueued', payload }))
    }
  } else {}
}

function passMessage(x: TotempgWork, of2: SequencedMessage): void {
  const { state } = x
  const it = of2.body
  matched: {
    if (it.kind === 'Plain') {
      const { payload } = it
      x.emit(Deliver$({ kind: 'Deliver', payload, from: of2.from }))
      break matched
    }
    if (it.kind === 'Packet') {
      const { pieces, goesOn, continues } = it
      if (x.asked(11, has(state.straggling, of2.from) && !state.synchronising)) {
        if (x.asked(12, continues === 0 || goesOn === 0)) {
          state.straggling = x.wrote(13, without(state.straggling, setOf<NodeId>([of2.from])))
        }
        if (x.asked(14, continues !== 0)) {
          x.emit(Straggling$({ kind: 'Straggling', now: true }))
        }
        assemble(x, of2.from, pieces, goesOn, continues)
        if (x.asked(15, continues !== 0)) {
          x.emit(Straggling$({ kind: 'Straggling', now: false }))
        }
        break matched
      }
    }
    if (it.kind === 'Packet') {
      const { pieces: pieces2, goesOn: goesOn2, continues: continues2 } = it
      assemble(x, of2.from, pieces2, goesOn2, continues2)
      break matched
    }
    if (it.kind === 'Old') {
      // the ring unwraps encapsulated messages itself
      break matched
    }
    unmatched('150:5')
  }
}

/**
 * Reassembles and delivers a packet's messages. If the beginning of its first piece is missing, the whole packet is discarded, and
 * the sender's next packets too, up to one whose `goesOn` is at most 1 (corosync's rule). A packet that continues nothing is accepted.
 */
function assemble(x: TotempgWork, peer: NodeId, pieces: List<Bytes>, goesOn: number, continues: number): void {
  const { state } = x
  const known = get(state.synchronising ? state.openThen : state.open, peer)
  const before2 = continues === 0 ? emptyAssembly(0, false) : known ?? emptyAssembly(0, false)
  let after: Assembly = before2
  if (x.asked(16, before2.skipping)) {
    after = emptyAssembly(0, goesOn > 1)
  } else if (x.asked(17, continues !== before2.next)) {
    after = emptyAssembly(0, goesOn !== 0)
  } else {
    const whole = goesOn === 0 ? pieces : take(pieces, size(pieces) - 1)
    for (const i of indices(whole).items) {
      const message: Bytes = i === 0
        ? joined(append(before2.parts, itemAt(whole, 0, '177:66')))
        : itemAt(whole, i, '177:82')
      for (const payload of decoded(message).items) {
        x.emit(Deliver$({ kind: 'Deliver', payload, from: peer }))
      }
    }
    const rest = goesOn === 0 ? List.of<Bytes>() : drop(pieces, size(pieces) - 1)
    const held = size(whole) === 0 ? before2 : emptyAssembly(0, false)
    const bytes = int(held.bytes + sum(rest.items.map(one => sizeOf(one)), '182:32'), '182:19')
    after = bytes > maxMessageBytes
      ? emptyAssembly(0, true)
      : Assembly$({ parts: concat(held.parts, rest), bytes, next: goesOn, skipping: false })
  }
  if (x.asked(18, state.synchronising)) {
    state.openThen = x.wrote(19, put(state.openThen, peer, after))
  } else {
    state.open = x.wrote(20, put(state.open, peer, after))
  }
}

function passRegular(x: TotempgWork, installed: Ring, members: SortedSet<NodeId>): void {
  const { config, state } = x
  state.last = x.wrote(21, null)
  state.synchronising = x.wrote(22, true)
  state.open = x.wrote(23, keepKeys(state.open, members))
  state.openThen = x.wrote(24, emptyMap<NodeId, Assembly>())
  if (x.asked(25, config.wire)) {
    state.straggling = x.wrote(26, members)
  }
  x.emit(Regular$({ kind: 'Regular', ring: installed, members }))
}

/** An estimate of the memory that an event takes. */
function bytesOf(event: RingEvent): number {
  if (event.kind === 'MessageEvent') {
    const { message } = event
    return int(
      500 +
        given(message.body, it => it.kind === 'Packet' ? sum(it.pieces.items.map(one => sizeOf(one)), '128:59') : 0),
      '128:7',
    )
  }
  return 500
}

function wholePayloads(given2: Body): List<Payload> {
  let all: List<Payload> = List.of<Payload>()
  if (given2.kind === 'Plain') {
    const { payload } = given2
    all = List.of<Payload>(payload)
  } else if (given2.kind === 'Packet') {
    const { pieces, goesOn, continues } = given2
    for (const i of indices(pieces).items) {
      if ((i > 0 || continues === 0) && (int(i + 1, '137:43') < size(pieces) || goesOn === 0)) {
        all = concat(all, decoded(itemAt(pieces, i, '138:32')))
      }
    }
  } else {
    all = List.of<Payload>()
  }
  return all
}

const settings: Settings<TotempgConfig> = {
  fields: [
    { name: 'wire', shape: { kind: 'bool' }, optional: true },
    { name: 'netmtu', shape: { kind: 'int' }, optional: true },
    { name: 'queues', shape: { kind: 'bool' }, optional: true },
    { name: 'stallLimit', shape: { kind: 'duration' }, optional: true },
    { name: 'queueBytes', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    wire: () => false,
    netmtu: () => 1500,
    queues: () => false,
    stallLimit: () => longestStall,
    queueBytes: () => 268435456,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'where', file, line: 93, column: 24, text: 'open.bytes + 2 + size <= packetCapacity(config.netmtu)' },
  /* 1 */ { kind: 'assign', file, line: 96, column: 9, text: 'last := Some(both)', field: 'last' },
  /* 2 */ { kind: 'while', file, line: 101, column: 15, text: 'at + most < size' },
  /* 3 */ { kind: 'assign', file, line: 102, column: 11, text: 'fragment := if fragment == 255 then 1 else fragment + 1', field: 'fragment' },
  /* 4 */ { kind: 'assign', file, line: 109, column: 9, text: 'last := Some(end)', field: 'last' },
  /* 5 */ { kind: 'if', file: 'spec/totem/delivery-queue.mu', line: 43, column: 8, text: 'undelivered == []' },
  /* 6 */ { kind: 'assign', file: 'spec/totem/delivery-queue.mu', line: 44, column: 5, text: 'undelivered := append(undelivered, event)', field: 'undelivered' },
  /* 7 */ { kind: 'assign', file: 'spec/totem/delivery-queue.mu', line: 45, column: 5, text: 'undeliveredBytes := undeliveredBytes + bytesOf(event)', field: 'undeliveredBytes' },
  /* 8 */ { kind: 'if', file: 'spec/totem/delivery-queue.mu', line: 46, column: 8, text: 'undeliveredBytes > config.queueBytes' },
  /* 9 */ { kind: 'if', file: 'spec/totem/delivery-queue.mu', line: 47, column: 8, text: 'looksAhead' },
  /* 10 */ { kind: 'when', file: 'spec/totem/delivery-queue.mu', line: 56, column: 10, text: 'event is MessageEvent(message)', reason: 'it is a configuration' },
  /* 11 */ { kind: 'where', file, line: 152, column: 47, text: 'of.from in straggling and not synchronising' },
  /* 12 */ { kind: 'if', file, line: 153, column: 12, text: 'continues == 0 or goesOn == 0' },
  /* 13 */ { kind: 'assign', file, line: 153, column: 44, text: 'straggling := straggling - { of.from }', field: 'straggling' },
  /* 14 */ { kind: 'if', file, line: 154, column: 12, text: 'continues != 0' },
  /* 15 */ { kind: 'if', file, line: 156, column: 12, text: 'continues != 0' },
  /* 16 */ { kind: 'if', file, line: 170, column: 8, text: 'before.skipping' },
  /* 17 */ { kind: 'if', file, line: 172, column: 15, text: 'continues != before.next' },
  /* 18 */ { kind: 'if', file, line: 186, column: 8, text: 'synchronising' },
  /* 19 */ { kind: 'assign', file, line: 186, column: 24, text: 'openDuringSync[peer] := after', field: 'openThen' },
  /* 20 */ { kind: 'assign', file, line: 186, column: 63, text: 'open[peer] := after', field: 'open' },
  /* 21 */ { kind: 'assign', file, line: 201, column: 5, text: 'last := None', field: 'last' },
  /* 22 */ { kind: 'assign', file, line: 202, column: 5, text: 'synchronising := true', field: 'synchronising' },
  /* 23 */ { kind: 'assign', file, line: 203, column: 5, text: 'open := open & members', field: 'open' },
  /* 24 */ { kind: 'assign', file, line: 204, column: 5, text: 'openDuringSync := {}', field: 'openThen' },
  /* 25 */ { kind: 'if', file, line: 205, column: 8, text: 'config.wire' },
  /* 26 */ { kind: 'assign', file, line: 205, column: 22, text: 'straggling := members', field: 'straggling' },
  /* 27 */ { kind: 'if', file, line: 81, column: 8, text: 'config.wire' },
  /* 28 */ { kind: 'when', file, line: 116, column: 10, text: 'config.wire', reason: 'nothing is packed' },
  /* 29 */ { kind: 'when', file, line: 117, column: 10, text: 'last is Some(open) and outline(of.body) == outline(body(open))', reason: 'another one' },
  /* 30 */ { kind: 'when', file, line: 117, column: 33, text: 'outline(of.body) == outline(body(open))', reason: 'another one' },
  /* 31 */ { kind: 'assign', file, line: 118, column: 5, text: 'last := None', field: 'last' },
  /* 32 */ { kind: 'when', file: 'spec/totem/delivery-queue.mu', line: 51, column: 10, text: 'not looksAhead', reason: 'all payloads have been shown' },
  /* 33 */ { kind: 'assign', file: 'spec/totem/delivery-queue.mu', line: 52, column: 5, text: 'looksAhead := true', field: 'looksAhead' },
  /* 34 */ { kind: 'when', file: 'spec/totem/delivery-queue.mu', line: 61, column: 10, text: 'undelivered != []', reason: 'the queue is empty' },
  /* 35 */ { kind: 'assign', file: 'spec/totem/delivery-queue.mu', line: 62, column: 5, text: 'looksAhead := false', field: 'looksAhead' },
  /* 36 */ { kind: 'assign', file: 'spec/totem/delivery-queue.mu', line: 64, column: 5, text: 'undelivered := drop(undelivered, count)', field: 'undelivered' },
  /* 37 */ { kind: 'assign', file: 'spec/totem/delivery-queue.mu', line: 65, column: 5, text: 'undeliveredBytes := if undelivered == [] then 0 else undeliveredBytes - sum(bytesOf(event) for event in taken)', field: 'undeliveredBytes' },
  /* 38 */ { kind: 'where', file: 'spec/totem/delivery-queue.mu', line: 70, column: 37, text: 'isDirect' },
  /* 39 */ { kind: 'if', file: 'spec/totem/delivery-queue.mu', line: 78, column: 8, text: 'undelivered == []' },
  /* 40 */ { kind: 'if', file: 'spec/totem/delivery-queue.mu', line: 81, column: 15, text: 'untilWarning > 0s or not armed(deliveryStall)' },
  /* 41 */ { kind: 'if', file, line: 147, column: 8, text: 'config.queues' },
  /* 42 */ { kind: 'if', file, line: 190, column: 8, text: 'config.queues' },
  /* 43 */ { kind: 'if', file, line: 198, column: 8, text: 'config.queues' },
  /* 44 */ { kind: 'assign', file, line: 209, column: 5, text: 'synchronising := false', field: 'synchronising' },
  /* 45 */ { kind: 'assign', file, line: 210, column: 5, text: 'last := None', field: 'last' },
]

const rules: Rules<TotempgConfig, TotempgState> = {
  state: [
    { name: 'fragment', shape: { kind: 'int' }, durable: false },
    { name: 'open', shape: { kind: 'map', key: { kind: 'node' }, of: AssemblyShape }, durable: false },
    {
      name: 'openThen',
      source: 'openDuringSync',
      shape: { kind: 'map', key: { kind: 'node' }, of: AssemblyShape },
      durable: false,
    },
    { name: 'synchronising', shape: { kind: 'bool' }, durable: false },
    { name: 'straggling', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'last', shape: { kind: 'option', of: PackedShape }, durable: false },
    { name: 'undelivered', shape: { kind: 'list', of: RingEventShape }, durable: false },
    { name: 'undeliveredBytes', shape: { kind: 'int' }, durable: false },
    { name: 'looksAhead', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<TotempgState, Open<TotempgState>>(before, write),
}

export const Totempg: Machine<TotempgConfig, TotempgState, {
  hears: Multicast
    | Sequenced
    | LookAhead
    | TakeDeliveries
    | Dequeued
    | Delivered
    | TransitionalInstalled
    | Installed
    | SyncDone,
  emits: SendTogether
    | Send
    | DeliveriesStalled
    | PayloadQueued
    | Deliver
    | Straggling
    | Regular
    | Dequeued
    | Transitional,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Totempg',
  module: 'totem/totempg',
  hash: $hashes['totem/totempg.Totempg'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'stallWarning', tag: true, fields: [] },
    { kind: 'record', name: 'deliveryStall', tag: true, fields: [] },
  ],
  receives: [],
  hears: [
    MulticastShape,
    SequencedShape,
    LookAheadShape,
    TakeDeliveriesShape,
    DequeuedShape,
    DeliveredShape,
    TransitionalInstalledShape,
    InstalledShape,
    SyncDoneShape,
  ],
  sends: [],
  emits: [
    SendTogetherShape,
    SendShape,
    DeliveriesStalledShape,
    PayloadQueuedShape,
    DeliverShape,
    StragglingShape,
    RegularShape,
    DequeuedShape,
    TransitionalShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
