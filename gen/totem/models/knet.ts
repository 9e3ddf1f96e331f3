// Written by `npm run gen` from spec/totem/models/knet.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  put,
  size,
  subset,
  toSet,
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
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import {
  type Accepted,
  AcceptedShape,
  type Carry,
  CarryShape,
  type Discarded,
  DiscardedShape,
  type GotData,
  GotDataShape,
  type GotPing,
  GotPingShape,
  type GotPong,
  GotPongShape,
  type GotProbe,
  type GotProbeReply,
  GotProbeReplyShape,
  GotProbeShape,
  type KeyLoaded,
  KeyLoadedShape,
  type KeyUsed,
  KeyUsedShape,
  type KeysRetired,
  KeysRetiredShape,
  type LinkDown,
  LinkDownShape,
  type LinkOptions,
  type LinkUp,
  LinkUpShape,
  type Path,
  PathShape,
  type SendPing,
  SendPingShape,
  type SendPong,
  SendPongShape,
  type SendProbe,
  type SendProbeReply,
  SendProbeReplyShape,
  SendProbeShape,
  type Submit,
  SubmitShape,
} from '../../totem/knet.ts'

/**
 * Models of two nodes over knet. Node 1 sends numbered messages to node 2, while datagrams are lost, a link is cut, or a node
 * restarts. Timers fire in any order, but only while no datagram is in flight, since a datagram is faster than a ping interval.
 */

const file = 'spec/totem/models/knet.mu'
const { int, max } = partialOps(file)

export type KnetPing = Rec & {
  readonly kind: 'KnetPing'
  readonly link: number
  readonly stamp: number
  readonly seq: number
}

export type KnetPong = Rec & { readonly kind: 'KnetPong'; readonly link: number; readonly stamp: number }

export type KnetData = Rec & {
  readonly kind: 'KnetData'
  readonly link: number
  readonly seq: number
  readonly id: number
}

export type Utter = Rec & { readonly kind: 'Utter' }

export type Unplug = Rec & { readonly kind: 'Unplug'; readonly link: number }

export type Replug = Rec & { readonly kind: 'Replug'; readonly link: number }

export type Plugged = Rec & { readonly kind: 'Plugged' }

/** `Uttered`: a message was sent over this many working links. `Reached`: a copy has arrived at the other node. */
export type Uttered = Rec & { readonly kind: 'Uttered'; readonly copies: number }

export type Reached = Rec & { readonly kind: 'Reached'; readonly id: number }

export type KnetProbe = Rec & { readonly kind: 'KnetProbe'; readonly bytes: number }

export type KnetProbeReply = Rec & { readonly kind: 'KnetProbeReply'; readonly bytes: number }

export type Narrow = Rec & { readonly kind: 'Narrow'; readonly bytes: number }

export type KnetSealed = Rec & { readonly kind: 'KnetSealed'; readonly generation: number; readonly spare: boolean }

export type ReadKey = Rec & { readonly kind: 'ReadKey' }

export type Unopened = Rec & { readonly kind: 'Unopened' }

export const KnetPingShape: RecordShape = {
  kind: 'record',
  name: 'KnetPing',
  tag: true,
  fields: [
    { name: 'link', shape: { kind: 'int' } },
    { name: 'stamp', shape: { kind: 'int' } },
    { name: 'seq', shape: { kind: 'int' } },
  ],
}

export const KnetPongShape: RecordShape = {
  kind: 'record',
  name: 'KnetPong',
  tag: true,
  fields: [{ name: 'link', shape: { kind: 'int' } }, { name: 'stamp', shape: { kind: 'int' } }],
}

export const KnetDataShape: RecordShape = {
  kind: 'record',
  name: 'KnetData',
  tag: true,
  fields: [
    { name: 'link', shape: { kind: 'int' } },
    { name: 'seq', shape: { kind: 'int' } },
    { name: 'id', shape: { kind: 'int' } },
  ],
}

export const UtterShape: RecordShape = { kind: 'record', name: 'Utter', tag: true, fields: [] }

export const UnplugShape: RecordShape = {
  kind: 'record',
  name: 'Unplug',
  tag: true,
  fields: [{ name: 'link', shape: { kind: 'int' } }],
}

export const ReplugShape: RecordShape = {
  kind: 'record',
  name: 'Replug',
  tag: true,
  fields: [{ name: 'link', shape: { kind: 'int' } }],
}

export const PluggedShape: RecordShape = { kind: 'record', name: 'Plugged', tag: true, fields: [] }

export const UtteredShape: RecordShape = {
  kind: 'record',
  name: 'Uttered',
  tag: true,
  fields: [{ name: 'copies', shape: { kind: 'int' } }],
}

export const ReachedShape: RecordShape = {
  kind: 'record',
  name: 'Reached',
  tag: true,
  fields: [{ name: 'id', shape: { kind: 'int' } }],
}

export const KnetProbeShape: RecordShape = {
  kind: 'record',
  name: 'KnetProbe',
  tag: true,
  fields: [{ name: 'bytes', shape: { kind: 'int' } }],
}

export const KnetProbeReplyShape: RecordShape = {
  kind: 'record',
  name: 'KnetProbeReply',
  tag: true,
  fields: [{ name: 'bytes', shape: { kind: 'int' } }],
}

export const NarrowShape: RecordShape = {
  kind: 'record',
  name: 'Narrow',
  tag: true,
  fields: [{ name: 'bytes', shape: { kind: 'int' } }],
}

export const KnetSealedShape: RecordShape = {
  kind: 'record',
  name: 'KnetSealed',
  tag: true,
  fields: [{ name: 'generation', shape: { kind: 'int' } }, { name: 'spare', shape: { kind: 'bool' } }],
}

export const ReadKeyShape: RecordShape = { kind: 'record', name: 'ReadKey', tag: true, fields: [] }

export const UnopenedShape: RecordShape = { kind: 'record', name: 'Unopened', tag: true, fields: [] }

const LinkOptions$ = maker<LinkOptions>('priority', 'interval', 'timeout', 'pongCount', 'leastMtu', 'mostMtu')
const Plugged$ = maker<Plugged>('kind')
const Submit$ = maker<Submit>('kind', 'receivers')
const KnetData$ = maker<KnetData>('kind', 'link', 'seq', 'id')
const Uttered$ = maker<Uttered>('kind', 'copies')
const KnetPing$ = maker<KnetPing>('kind', 'link', 'stamp', 'seq')
const KnetPong$ = maker<KnetPong>('kind', 'link', 'stamp')
const Path$ = maker<Path>('peer', 'link')
const GotPing$ = maker<GotPing>('kind', 'path', 'stamp', 'seq')
const GotPong$ = maker<GotPong>('kind', 'path', 'stamp')
const Reached$ = maker<Reached>('kind', 'id')
const GotData$ = maker<GotData>('kind', 'path', 'seq')
const LinkUp$ = maker<LinkUp>('kind', 'path')
const KnetProbe$ = maker<KnetProbe>('kind', 'bytes')
const KnetProbeReply$ = maker<KnetProbeReply>('kind', 'bytes')
const GotProbe$ = maker<GotProbe>('kind', 'path', 'bytes')
const GotProbeReply$ = maker<GotProbeReply>('kind', 'path', 'bytes')
const speak$ = maker<Named>('kind')
const KeyLoaded$ = maker<KeyLoaded>('kind')
const KnetSealed$ = maker<KnetSealed>('kind', 'generation', 'spare')
const KeyUsed$ = maker<KeyUsed>('kind', 'peer', 'generation')
const Unopened$ = maker<Unopened>('kind')

export const plainLink: LinkOptions = LinkOptions$({
  priority: 1,
  interval: 1000,
  timeout: 2000,
  pongCount: 0,
  leastMtu: 1,
  mostMtu: 8,
})

export const oneLink: SortedMap<number, LinkOptions> = mapOf<number, LinkOptions>([[0, plainLink]])

export const twoLinks: SortedMap<number, LinkOptions> = mapOf<number, LinkOptions>([[0, plainLink], [1, plainLink]])

export interface CablesConfig {}

export interface CablesState {
  readonly uttered: number
  readonly unplugged: SortedSet<number>
  /** By link: pings sent since it was last plugged in. */
  readonly pings: SortedMap<number, number>
  readonly armed: SortedSet<Named>
}

type CablesGiven = Given<CablesConfig>
type CablesReading = Reading<CablesConfig, CablesState>
type CablesWork = Work<CablesConfig, CablesState>

/** The state before `start`. */
function freshOfCables(): CablesState {
  return {
    uttered: 0,
    unplugged: emptySet<number>(),
    pings: emptyMap<number, number>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfCables(state: CablesState): Open<CablesState> {
  return {
    uttered: state.uttered,
    unplugged: state.unplugged,
    pings: state.pings,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfCables(name: string): Reaction<CablesWork> {
  return match<string, Reaction<CablesWork>>(name)
    .with('start', () => () => {})
    .with('Unplug', () => (x, { body }) => onUnplug(x, body as Unplug))
    .with('Replug', () => (x, { body }) => onReplug(x, body as Replug))
    .with('Utter', () => x => onUtter(x))
    .with('Carry', () => (x, { body }) => onCarry(x, body as Carry))
    .with('SendPing', () => (x, { body }) => onSendPing(x, body as SendPing))
    .with('SendPong', () => (x, { body }) => onSendPong(x, body as SendPong))
    .with('KnetPing', () => (x, { body, from }) => onKnetPing(x, body as KnetPing, from))
    .with('KnetPong', () => (x, { body, from }) => onKnetPong(x, body as KnetPong, from))
    .with('KnetData', () => (x, { body, from }) => onKnetData(x, body as KnetData, from))
    .otherwise(() => ignoring('not handled here'))
}

function onUnplug(x: CablesWork, { link }: Unplug): void {
  const { state } = x
  state.unplugged = x.wrote(0, union(state.unplugged, setOf<number>([link])))
  state.pings = x.wrote(1, dropKeys(state.pings, setOf<number>([link])))
}

function onReplug(x: CablesWork, { link }: Replug): void {
  const { state } = x
  if (!x.asked(2, has(state.unplugged, link))) return x.refuse(2) // plugged in
  state.unplugged = x.wrote(3, without(state.unplugged, setOf<number>([link])))
  x.emit(Plugged$({ kind: 'Plugged' }))
}

function onUtter(x: CablesWork): void {
  x.emit(Submit$({ kind: 'Submit', receivers: setOf<NodeId>([2]) }))
}

function onCarry(x: CablesWork, { seq, paths }: Carry): void {
  const { state } = x
  if (!x.asked(4, size(paths) !== 0)) return x.refuse(4) // no link is up
  state.uttered = x.wrote(5, int(state.uttered + 1, '44:16'))
  const working = new List<Path>(paths.items.filter(path => !has(state.unplugged, path.link)))
  for (const path2 of working.items) {
    x.send(KnetData$({ kind: 'KnetData', link: path2.link, seq, id: state.uttered }), path2.peer)
  }
  x.emit(Uttered$({ kind: 'Uttered', copies: size(working) }))
}

function onSendPing(x: CablesWork, { path, stamp, seq }: SendPing): void {
  const { state } = x
  if (!x.asked(6, !has(state.unplugged, path.link))) return x.refuse(6) // unplugged
  const key = path.link
  state.pings = x.wrote(7, put(state.pings, key, int((get(state.pings, path.link) ?? 0) + 1, '51:25')))
  x.send(KnetPing$({ kind: 'KnetPing', link: path.link, stamp, seq }), path.peer)
}

function onSendPong(x: CablesWork, { path, stamp }: SendPong): void {
  x.send(KnetPong$({ kind: 'KnetPong', link: path.link, stamp }), path.peer)
}

function onKnetPing(x: CablesWork, { link, stamp, seq }: KnetPing, peer: NodeId): void {
  const { state } = x
  if (!x.asked(8, !has(state.unplugged, link))) return x.refuse(8) // unplugged
  x.emit(GotPing$({ kind: 'GotPing', path: Path$({ peer, link }), stamp, seq }))
}

function onKnetPong(x: CablesWork, { link, stamp }: KnetPong, peer: NodeId): void {
  x.emit(GotPong$({ kind: 'GotPong', path: Path$({ peer, link }), stamp }))
}

function onKnetData(x: CablesWork, { link, seq, id }: KnetData, peer: NodeId): void {
  x.emit(Reached$({ kind: 'Reached', id }))
  x.emit(GotData$({ kind: 'GotData', path: Path$({ peer, link }), seq }))
}

const settingsOfCables: Settings<CablesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfCables: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 32, column: 5, text: 'unplugged := unplugged + { link }', field: 'unplugged' },
  /* 1 */ { kind: 'assign', file, line: 33, column: 5, text: 'pings := pings - { link }', field: 'pings' },
  /* 2 */ { kind: 'when', file, line: 36, column: 10, text: 'link in unplugged', reason: 'plugged in' },
  /* 3 */ { kind: 'assign', file, line: 37, column: 5, text: 'unplugged := unplugged - { link }', field: 'unplugged' },
  /* 4 */ { kind: 'when', file, line: 43, column: 10, text: 'paths != []', reason: 'no link is up' },
  /* 5 */ { kind: 'assign', file, line: 44, column: 5, text: 'uttered := uttered + 1', field: 'uttered' },
  /* 6 */ { kind: 'when', file, line: 50, column: 10, text: 'path.link not in unplugged', reason: 'unplugged' },
  /* 7 */ { kind: 'assign', file, line: 51, column: 5, text: 'pings[path.link] := (get(pings, path.link) ?? 0) + 1', field: 'pings' },
  /* 8 */ { kind: 'when', file, line: 57, column: 10, text: 'link not in unplugged', reason: 'unplugged' },
]

const rulesOfCables: Rules<CablesConfig, CablesState> = {
  state: [
    { name: 'uttered', shape: { kind: 'int' }, durable: true },
    { name: 'unplugged', shape: { kind: 'set', of: { kind: 'int' } }, durable: false },
    { name: 'pings', shape: { kind: 'map', key: { kind: 'int' }, of: { kind: 'int' } }, durable: false },
  ],
  fresh: freshOfCables,
  react: reactOfCables,
  draft: (before, write) => produce<CablesState, Open<CablesState>>(before, write),
}

/** Models the host and its cables. It converts signals to datagrams and back. */
export const Cables: Machine<CablesConfig, CablesState, {
  hears: Unplug | Replug | Utter | Carry | SendPing | SendPong,
  emits: Plugged | Submit | Uttered | GotPing | GotPong | Reached | GotData,
  messages: KnetPing | KnetPong | KnetData,
}> = {
  kind: 'machine',
  name: 'Cables',
  module: 'totem/models/knet',
  hash: $hashes['totem/models/knet.Cables'],
  config: settingsOfCables.fields,
  phases: [],
  state: rulesOfCables.state,
  timers: [],
  receives: [KnetPingShape, KnetPongShape, KnetDataShape],
  hears: [UnplugShape, ReplugShape, UtterShape, CarryShape, SendPingShape, SendPongShape],
  sends: [KnetDataShape, KnetPingShape, KnetPongShape],
  emits: [PluggedShape, SubmitShape, UtteredShape, GotPingShape, GotPongShape, ReachedShape, GotDataShape],
  sites: sitesOfCables,
  rules: rulesOfCables,
  configure: (self, given) => configure(settingsOfCables, self, given),
  initial: (context, kept) => firstState(rulesOfCables, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfCables, context, state, input, watch),
  quick: quickStep(rulesOfCables, copyOfCables),
}

export interface DeliveriesConfig {}

export interface DeliveriesState {
  readonly arriving: number
  readonly delivered: SortedSet<number>
  /** The links that node 2 has up. */
  readonly links: SortedSet<number>
  /** A message was sent, but over no working link. */
  readonly wasted: boolean
  /**
   * `told`: node 2 has received a ping with a non-zero number since node 1's last message. `unnoticed`: node 1 restarted before
   * that.
   */
  readonly told: boolean
  readonly unnoticed: boolean
  readonly lost: boolean
  readonly armed: SortedSet<Named>
}

type DeliveriesGiven = Given<DeliveriesConfig>
type DeliveriesReading = Reading<DeliveriesConfig, DeliveriesState>
type DeliveriesWork = Work<DeliveriesConfig, DeliveriesState>

/** The state before `start`. */
function freshOfDeliveries(): DeliveriesState {
  return {
    arriving: 0,
    delivered: emptySet<number>(),
    links: emptySet<number>(),
    wasted: false,
    told: true,
    unnoticed: false,
    lost: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfDeliveries(state: DeliveriesState): Open<DeliveriesState> {
  return {
    arriving: state.arriving,
    delivered: state.delivered,
    links: state.links,
    wasted: state.wasted,
    told: state.told,
    unnoticed: state.unnoticed,
    lost: state.lost,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfDeliveries(name: string): Reaction<DeliveriesWork> {
  return match<string, Reaction<DeliveriesWork>>(name)
    .with('start', () => () => {})
    .with('Uttered', () => (x, { body, at }) => onUttered(x, body as Uttered, at))
    .with('GotPing', () => (x, { body, at }) => onGotPing(x, body as GotPing, at))
    .with('LinkUp', () => (x, { body, at }) => onLinkUp(x, body as LinkUp, at))
    .with('LinkDown', () => (x, { body, at }) => onLinkDown(x, body as LinkDown, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .with('Reached', () => (x, { body, at }) => onReached(x, body as Reached, at))
    .with('Accepted', () => (x, { at }) => onAccepted(x, at))
    .with('Discarded', () => (x, { body, at }) => onDiscarded(x, body as Discarded, at))
    .otherwise(() => ignoring('not handled here'))
}

function onUttered(x: DeliveriesWork, { copies }: Uttered, node: NodeId): void {
  const { state } = x
  state.told = x.wrote(0, false)
  if (x.asked(1, copies === 0)) {
    state.wasted = x.wrote(2, true)
  }
}

function onGotPing(x: DeliveriesWork, { seq }: GotPing, node: NodeId): void {
  const { state } = x
  if (x.asked(3, node === 2 && seq !== 0)) {
    state.told = x.wrote(4, true)
  }
}

function onLinkUp(x: DeliveriesWork, { path }: LinkUp, node: NodeId): void {
  const { state } = x
  if (x.asked(5, node === 2)) {
    state.links = x.wrote(6, union(state.links, setOf<number>([path.link])))
  }
}

function onLinkDown(x: DeliveriesWork, { path }: LinkDown, node: NodeId): void {
  const { state } = x
  if (x.asked(7, node === 2)) {
    state.links = x.wrote(8, without(state.links, setOf<number>([path.link])))
  }
}

function onCrash(x: DeliveriesWork, node: NodeId): void {
  const { state } = x
  if (x.asked(9, node === 2)) {
    state.links = x.wrote(10, emptySet<number>())
  } else {
    state.unnoticed = x.wrote(11, !state.told)
  }
}

function onReached(x: DeliveriesWork, { id }: Reached, node: NodeId): void {
  const { state } = x
  state.arriving = x.wrote(12, id)
}

function onAccepted(x: DeliveriesWork, node: NodeId): void {
  const { state } = x
  x.assert(13, 'neverTwice', !has(state.delivered, state.arriving))
  state.delivered = x.wrote(14, union(state.delivered, setOf<number>([state.arriving])))
  state.arriving = x.wrote(15, 0)
}

function onDiscarded(x: DeliveriesWork, { reason }: Discarded, node: NodeId): void {
  const { state } = x
  if (x.asked(16, reason !== 'StalePong' && !has(state.delivered, state.arriving) && size(state.links) !== 0)) {
    state.lost = x.wrote(17, true)
  }
  x.assert(18, 'noneLost', !state.lost || state.unnoticed)
  state.arriving = x.wrote(19, 0)
}

const settingsOfDeliveries: Settings<DeliveriesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfDeliveries: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 84, column: 5, text: 'told := false', field: 'told' },
  /* 1 */ { kind: 'if', file, line: 85, column: 8, text: 'copies == 0' },
  /* 2 */ { kind: 'assign', file, line: 85, column: 22, text: 'wasted := true', field: 'wasted' },
  /* 3 */ { kind: 'if', file, line: 88, column: 8, text: 'node == 2 and seq != 0' },
  /* 4 */ { kind: 'assign', file, line: 88, column: 33, text: 'told := true', field: 'told' },
  /* 5 */ { kind: 'if', file, line: 91, column: 8, text: 'node == 2' },
  /* 6 */ { kind: 'assign', file, line: 91, column: 20, text: 'links := links + { path.link }', field: 'links' },
  /* 7 */ { kind: 'if', file, line: 94, column: 8, text: 'node == 2' },
  /* 8 */ { kind: 'assign', file, line: 94, column: 20, text: 'links := links - { path.link }', field: 'links' },
  /* 9 */ { kind: 'if', file, line: 97, column: 8, text: 'node == 2' },
  /* 10 */ { kind: 'assign', file, line: 97, column: 20, text: 'links := {}', field: 'links' },
  /* 11 */ { kind: 'assign', file, line: 97, column: 41, text: 'unnoticed := not told', field: 'unnoticed' },
  /* 12 */ { kind: 'assign', file, line: 100, column: 28, text: 'arriving := id', field: 'arriving' },
  /* 13 */ { kind: 'assert', file, line: 102, column: 24, text: 'arriving not in delivered' },
  /* 14 */ { kind: 'assign', file, line: 103, column: 5, text: 'delivered := delivered + { arriving }', field: 'delivered' },
  /* 15 */ { kind: 'assign', file, line: 104, column: 5, text: 'arriving := 0', field: 'arriving' },
  /* 16 */ { kind: 'if', file, line: 107, column: 8, text: 'reason != StalePong and arriving not in delivered and links != {}' },
  /* 17 */ { kind: 'assign', file, line: 107, column: 76, text: 'lost := true', field: 'lost' },
  /* 18 */ { kind: 'assert', file, line: 108, column: 22, text: 'not lost or unnoticed' },
  /* 19 */ { kind: 'assign', file, line: 109, column: 5, text: 'arriving := 0', field: 'arriving' },
]

const rulesOfDeliveries: Rules<DeliveriesConfig, DeliveriesState> = {
  state: [
    { name: 'arriving', shape: { kind: 'int' }, durable: false },
    { name: 'delivered', shape: { kind: 'set', of: { kind: 'int' } }, durable: false },
    { name: 'links', shape: { kind: 'set', of: { kind: 'int' } }, durable: false },
    { name: 'wasted', shape: { kind: 'bool' }, durable: false },
    { name: 'told', shape: { kind: 'bool' }, durable: false },
    { name: 'unnoticed', shape: { kind: 'bool' }, durable: false },
    { name: 'lost', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfDeliveries,
  react: reactOfDeliveries,
  draft: (before, write) => produce<DeliveriesState, Open<DeliveriesState>>(before, write),
}

export const Deliveries: Machine<DeliveriesConfig, DeliveriesState> = {
  kind: 'monitor',
  name: 'Deliveries',
  module: 'totem/models/knet',
  hash: $hashes['totem/models/knet.Deliveries'],
  config: settingsOfDeliveries.fields,
  phases: [],
  state: rulesOfDeliveries.state,
  timers: [],
  receives: [],
  hears: [
    UtteredShape,
    GotPingShape,
    LinkUpShape,
    LinkDownShape,
    ReachedShape,
    AcceptedShape,
    DiscardedShape,
    { kind: 'record', name: 'crash', tag: true, fields: [] },
  ],
  sends: [],
  emits: [],
  sites: sitesOfDeliveries,
  rules: rulesOfDeliveries,
  configure: (self, given) => configure(settingsOfDeliveries, self, given),
  initial: (context, kept) => firstState(rulesOfDeliveries, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfDeliveries, context, state, input, watch),
  quick: quickStep(rulesOfDeliveries, copyOfDeliveries),
}

export interface OnlyOverLinksThatAreUpConfig {}

export interface OnlyOverLinksThatAreUpState {
  readonly paths: SortedSet<Path>
  readonly armed: SortedSet<Named>
}

type OnlyOverLinksThatAreUpGiven = Given<OnlyOverLinksThatAreUpConfig>
type OnlyOverLinksThatAreUpReading = Reading<OnlyOverLinksThatAreUpConfig, OnlyOverLinksThatAreUpState>
type OnlyOverLinksThatAreUpWork = Work<OnlyOverLinksThatAreUpConfig, OnlyOverLinksThatAreUpState>

/** The state before `start`. */
function freshOfOnlyOverLinksThatAreUp(): OnlyOverLinksThatAreUpState {
  return {
    paths: emptySet<Path>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfOnlyOverLinksThatAreUp(state: OnlyOverLinksThatAreUpState): Open<OnlyOverLinksThatAreUpState> {
  return {
    paths: state.paths,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfOnlyOverLinksThatAreUp(name: string): Reaction<OnlyOverLinksThatAreUpWork> {
  return match<string, Reaction<OnlyOverLinksThatAreUpWork>>(name)
    .with('start', () => () => {})
    .with('LinkUp', () => (x, { body, at }) => onLinkUpOfOnlyOverLinksThatAreUp(x, body as LinkUp, at))
    .with('LinkDown', () => (x, { body, at }) => onLinkDownOfOnlyOverLinksThatAreUp(x, body as LinkDown, at))
    .with('Carry', () => (x, { body, at }) => onCarryOfOnlyOverLinksThatAreUp(x, body as Carry, at))
    .otherwise(() => ignoring('not handled here'))
}

function onLinkUpOfOnlyOverLinksThatAreUp(x: OnlyOverLinksThatAreUpWork, { path }: LinkUp, node: NodeId): void {
  const { state } = x
  state.paths = x.wrote(0, union(state.paths, setOf<Path>([path])))
}

function onLinkDownOfOnlyOverLinksThatAreUp(x: OnlyOverLinksThatAreUpWork, { path }: LinkDown, node: NodeId): void {
  const { state } = x
  state.paths = x.wrote(1, without(state.paths, setOf<Path>([path])))
}

function onCarryOfOnlyOverLinksThatAreUp(x: OnlyOverLinksThatAreUpWork, { paths: taken }: Carry, node: NodeId): void {
  const { state } = x
  x.assert(2, 'oneThatIsUp', size(taken) <= 1 && subset(toSet(taken), state.paths))
}

const settingsOfOnlyOverLinksThatAreUp: Settings<OnlyOverLinksThatAreUpConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfOnlyOverLinksThatAreUp: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 248, column: 29, text: 'paths := paths + { path }', field: 'paths' },
  /* 1 */ { kind: 'assign', file, line: 249, column: 31, text: 'paths := paths - { path }', field: 'paths' },
  /* 2 */ { kind: 'assert', file, line: 251, column: 25, text: 'size(taken) <= 1 and toSet(taken) subset paths' },
]

const rulesOfOnlyOverLinksThatAreUp: Rules<OnlyOverLinksThatAreUpConfig, OnlyOverLinksThatAreUpState> = {
  state: [
    { name: 'paths', shape: { kind: 'set', of: PathShape }, durable: false },
  ],
  fresh: freshOfOnlyOverLinksThatAreUp,
  react: reactOfOnlyOverLinksThatAreUp,
  draft: (before, write) => produce<OnlyOverLinksThatAreUpState, Open<OnlyOverLinksThatAreUpState>>(before, write),
}

export const OnlyOverLinksThatAreUp: Machine<OnlyOverLinksThatAreUpConfig, OnlyOverLinksThatAreUpState> = {
  kind: 'monitor',
  name: 'OnlyOverLinksThatAreUp',
  module: 'totem/models/knet',
  hash: $hashes['totem/models/knet.OnlyOverLinksThatAreUp'],
  config: settingsOfOnlyOverLinksThatAreUp.fields,
  phases: [],
  state: rulesOfOnlyOverLinksThatAreUp.state,
  timers: [],
  receives: [],
  hears: [LinkUpShape, LinkDownShape, CarryShape],
  sends: [],
  emits: [],
  sites: sitesOfOnlyOverLinksThatAreUp,
  rules: rulesOfOnlyOverLinksThatAreUp,
  configure: (self, given) => configure(settingsOfOnlyOverLinksThatAreUp, self, given),
  initial: (context, kept) => firstState(rulesOfOnlyOverLinksThatAreUp, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfOnlyOverLinksThatAreUp, context, state, input, watch),
  quick: quickStep(rulesOfOnlyOverLinksThatAreUp, copyOfOnlyOverLinksThatAreUp),
}

export interface RisesConfig {}

export interface RisesState {
  readonly isUp: boolean
  readonly wasUp: boolean
  readonly armed: SortedSet<Named>
}

type RisesGiven = Given<RisesConfig>
type RisesReading = Reading<RisesConfig, RisesState>
type RisesWork = Work<RisesConfig, RisesState>

/** The state before `start`. */
function freshOfRises(): RisesState {
  return {
    isUp: false,
    wasUp: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRises(state: RisesState): Open<RisesState> {
  return {
    isUp: state.isUp,
    wasUp: state.wasUp,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRises(name: string): Reaction<RisesWork> {
  return match<string, Reaction<RisesWork>>(name)
    .with('start', () => () => {})
    .with('LinkUp', () => (x, { at }) => onLinkUpOfRises(x, at))
    .with('LinkDown', () => (x, { at }) => onLinkDownOfRises(x, at))
    .with('Plugged', () => (x, { at }) => onPlugged(x, at))
    .with('crash', () => (x, { at }) => onCrashOfRises(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onLinkUpOfRises(x: RisesWork, node: NodeId): void {
  const { state } = x
  if (!x.asked(0, node === 1)) return x.refuse(0) // the other end
  state.isUp = x.wrote(1, true)
  state.wasUp = x.wrote(2, true)
}

function onLinkDownOfRises(x: RisesWork, node: NodeId): void {
  const { state } = x
  if (x.asked(3, node === 1)) {
    state.isUp = x.wrote(4, false)
  }
}

function onPlugged(x: RisesWork, node: NodeId): void {
  const { state } = x
  state.wasUp = x.wrote(5, state.isUp)
}

function onCrashOfRises(x: RisesWork, node: NodeId): void {
  const { state } = x
  if (!x.asked(6, node === 1)) return x.refuse(6) // the other end
  state.isUp = x.wrote(7, false)
  state.wasUp = x.wrote(8, false)
}

const settingsOfRises: Settings<RisesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfRises: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 284, column: 10, text: 'node == 1', reason: 'the other end' },
  /* 1 */ { kind: 'assign', file, line: 285, column: 5, text: 'isUp := true', field: 'isUp' },
  /* 2 */ { kind: 'assign', file, line: 286, column: 5, text: 'wasUp := true', field: 'wasUp' },
  /* 3 */ { kind: 'if', file, line: 289, column: 8, text: 'node == 1' },
  /* 4 */ { kind: 'assign', file, line: 289, column: 20, text: 'isUp := false', field: 'isUp' },
  /* 5 */ { kind: 'assign', file, line: 291, column: 24, text: 'wasUp := isUp', field: 'wasUp' },
  /* 6 */ { kind: 'when', file, line: 293, column: 10, text: 'node == 1', reason: 'the other end' },
  /* 7 */ { kind: 'assign', file, line: 294, column: 5, text: 'isUp := false', field: 'isUp' },
  /* 8 */ { kind: 'assign', file, line: 295, column: 5, text: 'wasUp := false', field: 'wasUp' },
]

const rulesOfRises: Rules<RisesConfig, RisesState> = {
  state: [
    { name: 'isUp', shape: { kind: 'bool' }, durable: false },
    { name: 'wasUp', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfRises,
  react: reactOfRises,
  draft: (before, write) => produce<RisesState, Open<RisesState>>(before, write),
}

/** Whether node 1 has had its link up since it started, or since the link was plugged in. */
export const Rises: Machine<RisesConfig, RisesState> = {
  kind: 'monitor',
  name: 'Rises',
  module: 'totem/models/knet',
  hash: $hashes['totem/models/knet.Rises'],
  config: settingsOfRises.fields,
  phases: [],
  state: rulesOfRises.state,
  timers: [],
  receives: [],
  hears: [LinkUpShape, LinkDownShape, PluggedShape, { kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites: sitesOfRises,
  rules: rulesOfRises,
  configure: (self, given) => configure(settingsOfRises, self, given),
  initial: (context, kept) => firstState(rulesOfRises, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRises, context, state, input, watch),
  quick: quickStep(rulesOfRises, copyOfRises),
}

export interface BottleneckConfig {}

export interface BottleneckState {
  readonly width: number
  /** The width has not changed since the last search began. */
  readonly steady: boolean
  readonly armed: SortedSet<Named>
}

type BottleneckGiven = Given<BottleneckConfig>
type BottleneckReading = Reading<BottleneckConfig, BottleneckState>
type BottleneckWork = Work<BottleneckConfig, BottleneckState>

/** The state before `start`. */
function freshOfBottleneck(): BottleneckState {
  return {
    width: 8,
    steady: true,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfBottleneck(state: BottleneckState): Open<BottleneckState> {
  return {
    width: state.width,
    steady: state.steady,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfBottleneck(name: string): Reaction<BottleneckWork> {
  return match<string, Reaction<BottleneckWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Narrow', () => (x, { body }) => onNarrow(x, body as Narrow))
    .with('SendProbe', () => (x, { body }) => onSendProbe(x, body as SendProbe))
    .with('SendProbeReply', () => (x, { body }) => onSendProbeReply(x, body as SendProbeReply))
    .with('KnetProbe', () => (x, { body, from }) => onKnetProbe(x, body as KnetProbe, from))
    .with('KnetProbeReply', () => (x, { body, from }) => onKnetProbeReply(x, body as KnetProbeReply, from))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: BottleneckWork): void {
  const { self } = x
  if (x.asked(0, self === 1)) {
    x.emit(LinkUp$({ kind: 'LinkUp', path: Path$({ peer: 2, link: 0 }) }))
  }
}

function onNarrow(x: BottleneckWork, { bytes }: Narrow): void {
  const { state } = x
  state.width = x.wrote(1, bytes)
  state.steady = x.wrote(2, false)
}

function onSendProbe(x: BottleneckWork, { path, bytes }: SendProbe): void {
  const { state } = x
  if (x.asked(3, bytes === plainLink.mostMtu)) {
    state.steady = x.wrote(4, true)
  }
  if (x.asked(5, bytes <= state.width)) {
    x.send(KnetProbe$({ kind: 'KnetProbe', bytes }), path.peer)
  }
}

function onSendProbeReply(x: BottleneckWork, { path, bytes }: SendProbeReply): void {
  x.send(KnetProbeReply$({ kind: 'KnetProbeReply', bytes }), path.peer)
}

function onKnetProbe(x: BottleneckWork, { bytes }: KnetProbe, peer: NodeId): void {
  x.emit(GotProbe$({ kind: 'GotProbe', path: Path$({ peer, link: 0 }), bytes }))
}

function onKnetProbeReply(x: BottleneckWork, { bytes }: KnetProbeReply, peer: NodeId): void {
  x.emit(GotProbeReply$({ kind: 'GotProbeReply', path: Path$({ peer, link: 0 }), bytes }))
}

const settingsOfBottleneck: Settings<BottleneckConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfBottleneck: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 313, column: 8, text: 'self == 1' },
  /* 1 */ { kind: 'assign', file, line: 316, column: 5, text: 'width := bytes', field: 'width' },
  /* 2 */ { kind: 'assign', file, line: 317, column: 5, text: 'steady := false', field: 'steady' },
  /* 3 */ { kind: 'if', file, line: 320, column: 8, text: 'bytes == plainLink.mostMtu' },
  /* 4 */ { kind: 'assign', file, line: 320, column: 37, text: 'steady := true', field: 'steady' },
  /* 5 */ { kind: 'if', file, line: 321, column: 8, text: 'bytes <= width' },
]

const rulesOfBottleneck: Rules<BottleneckConfig, BottleneckState> = {
  state: [
    { name: 'width', shape: { kind: 'int' }, durable: false },
    { name: 'steady', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfBottleneck,
  react: reactOfBottleneck,
  draft: (before, write) => produce<BottleneckState, Open<BottleneckState>>(before, write),
}

/** The path from node 1 to node 2, which silently drops oversized packets. */
export const Bottleneck: Machine<BottleneckConfig, BottleneckState, {
  hears: Narrow | SendProbe | SendProbeReply,
  emits: LinkUp | GotProbe | GotProbeReply,
  messages: KnetProbe | KnetProbeReply,
}> = {
  kind: 'machine',
  name: 'Bottleneck',
  module: 'totem/models/knet',
  hash: $hashes['totem/models/knet.Bottleneck'],
  config: settingsOfBottleneck.fields,
  phases: [],
  state: rulesOfBottleneck.state,
  timers: [],
  receives: [KnetProbeShape, KnetProbeReplyShape],
  hears: [NarrowShape, SendProbeShape, SendProbeReplyShape],
  sends: [KnetProbeShape, KnetProbeReplyShape],
  emits: [LinkUpShape, GotProbeShape, GotProbeReplyShape],
  sites: sitesOfBottleneck,
  rules: rulesOfBottleneck,
  configure: (self, given) => configure(settingsOfBottleneck, self, given),
  initial: (context, kept) => firstState(rulesOfBottleneck, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfBottleneck, context, state, input, watch),
  quick: quickStep(rulesOfBottleneck, copyOfBottleneck),
}

export interface KeyholderConfig {
  readonly peer: NodeId
}

export interface KeyholderState {
  readonly held: SortedSet<number>
  readonly sealing: number
  readonly armed: SortedSet<Named>
}

type KeyholderGiven = Given<KeyholderConfig>
type KeyholderReading = Reading<KeyholderConfig, KeyholderState>
type KeyholderWork = Work<KeyholderConfig, KeyholderState>

const speak: Named = speak$({ kind: 'speak' })

/** The state before `start`. */
function freshOfKeyholder(): KeyholderState {
  return {
    held: setOf<number>([0]),
    sealing: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfKeyholder(state: KeyholderState): Open<KeyholderState> {
  return {
    held: state.held,
    sealing: state.sealing,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfKeyholder(name: string): Reaction<KeyholderWork> {
  return match<string, Reaction<KeyholderWork>>(name)
    .with('start', () => x => onStartOfKeyholder(x))
    .with('ReadKey', () => x => onReadKey(x))
    .with('KeysRetired', () => x => onKeysRetired(x))
    .with('speak', () => x => onSpeak(x))
    .with('KnetSealed', () => (x, { body, from }) => onKnetSealed(x, body as KnetSealed, from))
    .otherwise(() => ignoring('not handled here'))
}

function onStartOfKeyholder(x: KeyholderWork): void {
  const { config } = x
  x.emit(LinkUp$({ kind: 'LinkUp', path: Path$({ peer: config.peer, link: 0 }) }))
  x.arm(speak, 1000)
}

function onReadKey(x: KeyholderWork): void {
  const { state } = x
  if (!x.asked(0, max(state.held, '367:10') < 2)) return x.refuse(0) // two changes are enough
  state.held = x.wrote(1, union(state.held, setOf<number>([int(max(state.held, '368:22') + 1, '368:22')])))
  x.emit(KeyLoaded$({ kind: 'KeyLoaded' }))
}

function onKeysRetired(x: KeyholderWork): void {
  const { state } = x
  state.sealing = x.wrote(2, max(state.held, '372:16'))
  state.held = x.wrote(3, setOf<number>([state.sealing]))
}

function onSpeak(x: KeyholderWork): void {
  const { config, state } = x
  x.send(KnetSealed$({ kind: 'KnetSealed', generation: state.sealing, spare: false }), config.peer)
  if (x.asked(4, state.sealing !== max(state.held, '377:19'))) {
    x.send(KnetSealed$({ kind: 'KnetSealed', generation: max(state.held, '377:47'), spare: true }), config.peer)
  }
  x.arm(speak, 1000)
}

function onKnetSealed(x: KeyholderWork, { generation, spare }: KnetSealed, peer: NodeId): void {
  const { state } = x
  if (x.asked(5, has(state.held, generation))) {
    state.sealing = x.wrote(6, Math.max(state.sealing, generation))
    x.emit(KeyUsed$({ kind: 'KeyUsed', peer, generation }))
  } else if (x.asked(7, !spare)) {
    x.emit(Unopened$({ kind: 'Unopened' }))
  }
}

const settingsOfKeyholder: Settings<KeyholderConfig> = {
  fields: [
    { name: 'peer', shape: { kind: 'node' }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfKeyholder: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 367, column: 10, text: 'max(held) < 2', reason: 'two changes are enough' },
  /* 1 */ { kind: 'assign', file, line: 368, column: 5, text: 'held := held + { max(held) + 1 }', field: 'held' },
  /* 2 */ { kind: 'assign', file, line: 372, column: 5, text: 'sealing := max(held)', field: 'sealing' },
  /* 3 */ { kind: 'assign', file, line: 373, column: 5, text: 'held := { sealing }', field: 'held' },
  /* 4 */ { kind: 'if', file, line: 377, column: 8, text: 'sealing != max(held)' },
  /* 5 */ { kind: 'if', file, line: 381, column: 8, text: 'generation in held' },
  /* 6 */ { kind: 'assign', file, line: 382, column: 7, text: 'sealing := max(sealing, generation)', field: 'sealing' },
  /* 7 */ { kind: 'if', file, line: 384, column: 15, text: 'not spare' },
]

const rulesOfKeyholder: Rules<KeyholderConfig, KeyholderState> = {
  state: [
    { name: 'held', shape: { kind: 'set', of: { kind: 'int' } }, durable: false },
    { name: 'sealing', shape: { kind: 'int' }, durable: false },
  ],
  fresh: freshOfKeyholder,
  react: reactOfKeyholder,
  draft: (before, write) => produce<KeyholderState, Open<KeyholderState>>(before, write),
}

/**
 * Encrypts and decrypts as the host does. A `spare` datagram is the second copy of a ping, which the peer may be unable to decrypt.
 */
export const Keyholder: Machine<KeyholderConfig, KeyholderState, {
  hears: ReadKey | KeysRetired,
  emits: LinkUp | KeyLoaded | KeyUsed | Unopened,
  messages: KnetSealed,
}> = {
  kind: 'machine',
  name: 'Keyholder',
  module: 'totem/models/knet',
  hash: $hashes['totem/models/knet.Keyholder'],
  config: settingsOfKeyholder.fields,
  phases: [],
  state: rulesOfKeyholder.state,
  timers: [{ kind: 'record', name: 'speak', tag: true, fields: [] }],
  receives: [KnetSealedShape],
  hears: [ReadKeyShape, KeysRetiredShape],
  sends: [KnetSealedShape],
  emits: [LinkUpShape, KeyLoadedShape, KeyUsedShape, UnopenedShape],
  sites: sitesOfKeyholder,
  rules: rulesOfKeyholder,
  configure: (self, given) => configure(settingsOfKeyholder, self, given),
  initial: (context, kept) => firstState(rulesOfKeyholder, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfKeyholder, context, state, input, watch),
  quick: quickStep(rulesOfKeyholder, copyOfKeyholder),
}

export interface OpensConfig {}

export interface OpensState {
  readonly armed: SortedSet<Named>
}

type OpensGiven = Given<OpensConfig>
type OpensReading = Reading<OpensConfig, OpensState>
type OpensWork = Work<OpensConfig, OpensState>

/** The state before `start`. */
function freshOfOpens(): OpensState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfOpens(state: OpensState): Open<OpensState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfOpens(name: string): Reaction<OpensWork> {
  return match<string, Reaction<OpensWork>>(name)
    .with('start', () => () => {})
    .with('Unopened', () => (x, { at }) => onUnopened(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onUnopened(x: OpensWork, node: NodeId): void {
  x.assert(0, 'noGap', false)
}

const settingsOfOpens: Settings<OpensConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfOpens: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 393, column: 39, text: 'false' },
]

const rulesOfOpens: Rules<OpensConfig, OpensState> = {
  state: [],
  fresh: freshOfOpens,
  react: reactOfOpens,
  draft: (before, write) => produce<OpensState, Open<OpensState>>(before, write),
}

export const Opens: Machine<OpensConfig, OpensState> = {
  kind: 'monitor',
  name: 'Opens',
  module: 'totem/models/knet',
  hash: $hashes['totem/models/knet.Opens'],
  config: settingsOfOpens.fields,
  phases: [],
  state: rulesOfOpens.state,
  timers: [],
  receives: [],
  hears: [UnopenedShape],
  sends: [],
  emits: [],
  sites: sitesOfOpens,
  rules: rulesOfOpens,
  configure: (self, given) => configure(settingsOfOpens, self, given),
  initial: (context, kept) => firstState(rulesOfOpens, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfOpens, context, state, input, watch),
  quick: quickStep(rulesOfOpens, copyOfOpens),
}
