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
  type Moved,
  MovedShape,
  type Multicast,
  MulticastShape,
  type Payload,
  type Regular,
  RegularShape,
  type Send,
  SendShape,
  type SendTogether,
  SendTogetherShape,
  type Straggling,
  StragglingShape,
  type SyncDone,
  SyncDoneShape,
  type Transitional,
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
const { int, itemAt, round, sum, unmatched } = partialOps(file)

/**
 * A sender's partly received message: its fragments, their total size, and the continuation number that the next packet must have.
 * While `skipping`, the sender's packets are discarded. (spec/totem/totempg.mu:31)
 */
export type Assembly = Rec & {
  readonly parts: List<Bytes>
  readonly bytes: number
  readonly next: number
  readonly skipping: boolean
}

/**
 * A packet whose last piece is complete: its pieces, its continuation number, and the size of the pieces with their length fields.
 * (spec/totem/totempg.mu:43)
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
const Plain$ = maker<Body>('kind', 'payload')
const Send$ = maker<Send>('kind', 'body', 'urgent')
const Deliver$ = maker<Deliver>('kind', 'payload', 'from')
const Straggling$ = maker<Straggling>('kind', 'now')
const Transitional$ = maker<Transitional>('kind', 'ring', 'members')
const Regular$ = maker<Regular>('kind', 'ring', 'members')
const Packed$ = maker<Packed>('pieces', 'continues', 'bytes')
const SendTogether$ = maker<SendTogether>('kind', 'before', 'alone', 'both', 'urgent')

/** The largest message in bytes, including its group names. Reassembly discards a longer one. */
export const maxMessageBytes: number = 1114112

/** Encodes a service's message, preceded by its group names. (spec/totem/totempg.mu:21) */
export function encoded(payload: Payload): Bytes {
  return external('totem/totempg.encoded', payload)
}

/**
 * Decodes a message. The list is empty if no service of this node knows the message.
 * (spec/totem/totempg.mu:23)
 */
export function decoded(message: Bytes): List<Payload> {
  return external('totem/totempg.decoded', message)
}

/** spec/totem/totempg.mu:24 */
export function sizeOf(bytes: Bytes): number {
  return external('totem/totempg.sizeOf', bytes)
}

/** Returns the bytes from offset `from` up to, but excluding, `upTo`. (spec/totem/totempg.mu:26) */
export function cut(bytes: Bytes, from2: number, upTo: number): Bytes {
  return external('totem/totempg.cut', bytes, from2, upTo)
}

/** spec/totem/totempg.mu:27 */
export function joined(parts: List<Bytes>): Bytes {
  return external('totem/totempg.joined', parts)
}

/** spec/totem/totempg.mu:36 */
export function emptyAssembly(next: number, skipping: boolean): Assembly {
  return Assembly$({ parts: List.of<Bytes>(), bytes: 0, next, skipping })
}

/**
 * Returns the bytes available in a packet for pieces and their length fields. It subtracts the packet header and two multicast
 * headers, since recovery encapsulates one multicast in another. (spec/totem/totempg.mu:40)
 */
export function packetCapacity(netmtu: number): number {
  return int(int(netmtu - 2 * 45, '40:39') - 8, '40:39')
}

/** spec/totem/totempg.mu:45 */
export function body_(packet: Packed): Body {
  return Packet$({ kind: 'Packet', pieces: packet.pieces, goesOn: 0, continues: packet.continues })
}

export interface TotempgConfig {
  readonly wire: boolean
  /** The largest packet of the network, in bytes. */
  readonly netmtu: number
}

export interface TotempgState {
  /** The number of the last packet that ended in an incomplete message: 1 to 255. */
  readonly fragment: number
  /**
   * The partly received messages, by sender (the open packet is `last`). Those received during synchronisation are kept separately.
   */
  readonly open: SortedMap<NodeId, Assembly>
  readonly openThen: SortedMap<NodeId, Assembly>
  readonly synchronising: boolean
  /**
   * Members whose next packet may continue a message of an earlier ring. All members see the same packets, so they agree on this
   * set.
   */
  readonly straggling: SortedSet<NodeId>
  /** The last packet in the ring's queue, while a message may still join it. */
  readonly last: Packed | null
  readonly armed: SortedSet<Named>
}

type TotempgGiven = Given<TotempgConfig>
type TotempgReading = Reading<TotempgConfig, TotempgState>
type TotempgWork = Work<TotempgConfig, TotempgState>

/** The state before `start`. */
function fresh(): TotempgState {
  return {
    fragment: 0,
    open: emptyMap<NodeId, Assembly>(),
    openThen: emptyMap<NodeId, Assembly>(),
    synchronising: true,
    straggling: emptySet<NodeId>(),
    last: null,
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
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<TotempgWork> {
  return match<string, Reaction<TotempgWork>>(name)
    .with('start', () => () => {})
    .with('Multicast', () => (x, { body }) => onMulticast(x, body as Multicast))
    .with('Sequenced', () => (x, { body }) => onSequenced(x, body as Sequenced))
    .with('Delivered', () => (x, { body }) => onDelivered(x, body as Delivered))
    .with('Moved', () => (x, { body }) => onMoved(x, body as Moved))
    .with('Installed', () => (x, { body }) => onInstalled(x, body as Installed))
    .with('SyncDone', () => x => onSyncDone(x))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/totem/totempg.mu:69 */
function onMulticast(x: TotempgWork, { payload }: Multicast): void {
  const { config, state } = x
  if (x.asked(10, config.wire)) {
    sendBytes(x, encoded(payload))
  } else {
    x.emit(Send$({ kind: 'Send', body: Plain$({ kind: 'Plain', payload }), urgent: state.synchronising }))
  }
}

/** The ring has sent the open packet, so no more messages can be added to it. (spec/totem/totempg.mu:104) */
function onSequenced(x: TotempgWork, { of: of2 }: Sequenced): void {
  const { config, state } = x
  if (!x.asked(11, config.wire)) return x.refuse(11) // nothing is packed
  if (!x.asked(12, state.last !== null)) return x.refuse(12) // another one
  const open = state.last
  if (open !== null) {
    if (!x.asked(13, same(of2.body, body_(open)))) return x.refuse(13) // another one
    state.last = x.wrote(14, null)
  } else {}
}

/** spec/totem/totempg.mu:112 */
function onDelivered(x: TotempgWork, { of: of2 }: Delivered): void {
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
      if (x.asked(15, has(state.straggling, of2.from) && !state.synchronising)) {
        if (x.asked(16, continues === 0 || goesOn === 0)) {
          state.straggling = x.wrote(17, without(state.straggling, setOf<NodeId>([of2.from])))
        }
        if (x.asked(18, continues !== 0)) {
          x.emit(Straggling$({ kind: 'Straggling', now: true }))
        }
        assemble(x, of2.from, pieces, goesOn, continues)
        if (x.asked(19, continues !== 0)) {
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
      x.ignore('the ring unwraps encapsulated messages itself')
      break matched
    }
    unmatched('113:5')
  }
}

/** spec/totem/totempg.mu:152 */
function onMoved(x: TotempgWork, { ring, members }: Moved): void {
  x.emit(Transitional$({ kind: 'Transitional', ring, members }))
}

/** The ring emits this after the last message of the old ring. (spec/totem/totempg.mu:154) */
function onInstalled(x: TotempgWork, { ring: installed, members }: Installed): void {
  const { config, state } = x
  state.last = x.wrote(20, null)
  state.synchronising = x.wrote(21, true)
  state.open = x.wrote(22, keepKeys(state.open, members))
  state.openThen = x.wrote(23, emptyMap<NodeId, Assembly>())
  if (x.asked(24, config.wire)) {
    state.straggling = x.wrote(25, members)
  }
  x.emit(Regular$({ kind: 'Regular', ring: installed, members }))
}

/** spec/totem/totempg.mu:162 */
function onSyncDone(x: TotempgWork): void {
  const { state } = x
  state.synchronising = x.wrote(26, false)
  state.last = x.wrote(27, null)
}

/**
 * Adds a message to the open packet if it fits. Otherwise it sends one new packet, or several that are chained by fragment numbers.
 * (spec/totem/totempg.mu:78)
 */
function sendBytes(x: TotempgWork, message: Bytes): void {
  const { config, state } = x
  const most = int(packetCapacity(config.netmtu) - 2, '79:16')
  const size2 = sizeOf(message)
  const open = state.last
  matched: {
    if (open !== null) {
      if (x.asked(0, int(int(open.bytes + 2, '82:24') + size2, '82:24') <= packetCapacity(config.netmtu))) {
        const both = Packed$({
          pieces: append(open.pieces, message),
          continues: open.continues,
          bytes: int(int(open.bytes + 2, '83:73') + size2, '83:73'),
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
      for (let turn = 0; x.asked(2, int(at2 + most, '90:15') < size2); turn++) {
        round(turn, 10000, '90:9')
        state.fragment = x.wrote(3, state.fragment === 255 ? 1 : int(state.fragment + 1, '91:54'))
        x.emit(Send$({
          kind: 'Send',
          body: Packet$({
            kind: 'Packet',
            pieces: List.of<Bytes>(cut(message, at2, int(at2 + most, '92:52'))),
            goesOn: state.fragment,
            continues,
          }),
          urgent: state.synchronising,
        }))
        continues = state.fragment
        at2 = int(at2 + most, '94:17')
      }
      const end = Packed$({
        pieces: List.of<Bytes>(cut(message, at2, size2)),
        continues,
        bytes: int(int(2 + size2, '96:63') - at2, '96:63'),
      })
      x.emit(Send$({ kind: 'Send', body: body_(end), urgent: state.synchronising }))
      state.last = x.wrote(4, end)
      break matched
    }
  }
}

/**
 * Reassembles and delivers a packet's messages. If the beginning of its first piece is missing, the whole packet is discarded, and
 * the sender's next packets too, up to one whose `goesOn` is at most 1 (corosync's rule). A packet that continues nothing is accepted.
 * (spec/totem/totempg.mu:128)
 */
function assemble(x: TotempgWork, peer: NodeId, pieces: List<Bytes>, goesOn: number, continues: number): void {
  const { state } = x
  const known = get(state.synchronising ? state.openThen : state.open, peer)
  const before2 = continues === 0 ? emptyAssembly(0, false) : known ?? emptyAssembly(0, false)
  let after: Assembly = before2
  if (x.asked(5, before2.skipping)) {
    after = emptyAssembly(0, goesOn > 1)
  } else if (x.asked(6, continues !== before2.next)) {
    after = emptyAssembly(0, goesOn !== 0)
  } else {
    const whole = goesOn === 0 ? pieces : take(pieces, size(pieces) - 1)
    for (const i of indices(whole).items) {
      const message: Bytes = i === 0
        ? joined(append(before2.parts, itemAt(whole, 0, '140:66')))
        : itemAt(whole, i, '140:82')
      for (const payload of decoded(message).items) {
        x.emit(Deliver$({ kind: 'Deliver', payload, from: peer }))
      }
    }
    const rest = goesOn === 0 ? List.of<Bytes>() : drop(pieces, size(pieces) - 1)
    const held = size(whole) === 0 ? before2 : emptyAssembly(0, false)
    const bytes = int(held.bytes + sum(rest.items.map(one => sizeOf(one)), '145:32'), '145:19')
    after = bytes > maxMessageBytes
      ? emptyAssembly(0, true)
      : Assembly$({ parts: concat(held.parts, rest), bytes, next: goesOn, skipping: false })
  }
  if (x.asked(7, state.synchronising)) {
    state.openThen = x.wrote(8, put(state.openThen, peer, after))
  } else {
    state.open = x.wrote(9, put(state.open, peer, after))
  }
}

const settings: Settings<TotempgConfig> = {
  fields: [
    { name: 'wire', shape: { kind: 'bool' }, optional: true },
    { name: 'netmtu', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    wire: () => false,
    netmtu: () => 1500,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'where', file, line: 82, column: 24, text: 'open.bytes + 2 + size <= packetCapacity(config.netmtu)' },
  /* 1 */ { kind: 'assign', file, line: 85, column: 9, text: 'last := Some(both)', field: 'last' },
  /* 2 */ { kind: 'while', file, line: 90, column: 15, text: 'at + most < size' },
  /* 3 */ { kind: 'assign', file, line: 91, column: 11, text: 'fragment := if fragment == 255 then 1 else fragment + 1', field: 'fragment' },
  /* 4 */ { kind: 'assign', file, line: 98, column: 9, text: 'last := Some(end)', field: 'last' },
  /* 5 */ { kind: 'if', file, line: 133, column: 8, text: 'before.skipping' },
  /* 6 */ { kind: 'if', file, line: 135, column: 15, text: 'continues != before.next' },
  /* 7 */ { kind: 'if', file, line: 149, column: 8, text: 'synchronising' },
  /* 8 */ { kind: 'assign', file, line: 149, column: 24, text: 'openDuringSync[peer] := after', field: 'openThen' },
  /* 9 */ { kind: 'assign', file, line: 149, column: 63, text: 'open[peer] := after', field: 'open' },
  /* 10 */ { kind: 'if', file, line: 70, column: 8, text: 'config.wire' },
  /* 11 */ { kind: 'when', file, line: 105, column: 10, text: 'config.wire', reason: 'nothing is packed' },
  /* 12 */ { kind: 'when', file, line: 106, column: 10, text: 'last is Some(open) and of.body == body(open)', reason: 'another one' },
  /* 13 */ { kind: 'when', file, line: 106, column: 33, text: 'of.body == body(open)', reason: 'another one' },
  /* 14 */ { kind: 'assign', file, line: 107, column: 5, text: 'last := None', field: 'last' },
  /* 15 */ { kind: 'where', file, line: 115, column: 47, text: 'of.from in straggling and not synchronising' },
  /* 16 */ { kind: 'if', file, line: 116, column: 12, text: 'continues == 0 or goesOn == 0' },
  /* 17 */ { kind: 'assign', file, line: 116, column: 44, text: 'straggling := straggling - { of.from }', field: 'straggling' },
  /* 18 */ { kind: 'if', file, line: 117, column: 12, text: 'continues != 0' },
  /* 19 */ { kind: 'if', file, line: 119, column: 12, text: 'continues != 0' },
  /* 20 */ { kind: 'assign', file, line: 155, column: 5, text: 'last := None', field: 'last' },
  /* 21 */ { kind: 'assign', file, line: 156, column: 5, text: 'synchronising := true', field: 'synchronising' },
  /* 22 */ { kind: 'assign', file, line: 157, column: 5, text: 'open := open & members', field: 'open' },
  /* 23 */ { kind: 'assign', file, line: 158, column: 5, text: 'openDuringSync := {}', field: 'openThen' },
  /* 24 */ { kind: 'if', file, line: 159, column: 8, text: 'config.wire' },
  /* 25 */ { kind: 'assign', file, line: 159, column: 22, text: 'straggling := members', field: 'straggling' },
  /* 26 */ { kind: 'assign', file, line: 163, column: 5, text: 'synchronising := false', field: 'synchronising' },
  /* 27 */ { kind: 'assign', file, line: 164, column: 5, text: 'last := None', field: 'last' },
]

const rules: Rules<TotempgConfig, TotempgState> = {
  state: [
    { name: 'fragment', shape: { kind: 'int' }, durable: false },
    { name: 'open', shape: { kind: 'map', key: { kind: 'node' }, of: AssemblyShape }, durable: false },
    { name: 'openThen', shape: { kind: 'map', key: { kind: 'node' }, of: AssemblyShape }, durable: false },
    { name: 'synchronising', shape: { kind: 'bool' }, durable: false },
    { name: 'straggling', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'last', shape: { kind: 'option', of: PackedShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<TotempgState, Open<TotempgState>>(before, write),
}

/** spec/totem/totempg.mu:47 */
export const Totempg: Machine<TotempgConfig, TotempgState, {
  hears: Multicast | Sequenced | Delivered | Moved | Installed | SyncDone,
  emits: SendTogether | Send | Deliver | Straggling | Transitional | Regular,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Totempg',
  module: 'totem/totempg',
  hash: 'af4344991ee3fe003949f80c1a0a23b8fca68c58a4730efe28e0406aa0bf3b87',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [MulticastShape, SequencedShape, DeliveredShape, MovedShape, InstalledShape, SyncDoneShape],
  sends: [],
  emits: [SendTogetherShape, SendShape, DeliverShape, StragglingShape, TransitionalShape, RegularShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
