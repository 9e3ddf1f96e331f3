// Written by `npm run gen` from spec/totem/knet.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  append,
  concat,
  drop,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  includes,
  keepPairs,
  keysOf,
  mapValues,
  negate,
  pairs,
  put,
  size,
  sortBy,
  union,
  valuesOf,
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
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'

/**
 * The links below a ring, compatible on the wire with kronosnet (libknet 1.x). `Links` tracks which links are up, chooses links for
 * each message and discards duplicates. `PathMtu` finds the largest datagram of each path, and `Rekeying` chooses the key. The host
 * does the encoding and cryptography: it passes a frame in as a signal (ping, pong, data or probe) after decrypting it and checking
 * its address. Retransmission is left to Totem.
 *
 * A normal run: each node pings every peer on every link. After enough pongs the link is up, and the search for its MTU starts.
 * `Submit` numbers a message, and `Carry` names its paths. The receiver answers `GotData` with `Accepted`, or with `Discarded` for a
 * duplicate. A link whose pongs stop goes down, and messages take the next one.
 *
 * Invariants, with their property names and models (totem/models/knet):
 *
 * - No message is accepted twice, and no new one is discarded: `neverTwice` and `noneLost`, in `KnetLossy`, `KnetWraps` and
 * `KnetRestart`. `KnetReplay` and `KnetShortLife` show the exceptions around a restart.
 * - A peer notices a restart at the second ping at the latest: `noticed`, in `KnetNoticesRestart`.
 * - Messages take only links that are up, and a working link comes up: `oneThatIsUp` in `KnetPassive`, `comesUp` in `KnetComesUp`.
 * - A search on a stable path finds its exact MTU: `exact`, in `KnetMtu`.
 * - Peers can decrypt each other's frames throughout a key change: `noGap`, in `KnetRekey`.
 */

const file = 'spec/totem/knet.mu'
const { delay, div, int, itemAt, maxOf, min, mod, valueAt } = partialOps(file)

/** One link to one peer. */
export type Path = Rec & { readonly peer: NodeId; readonly link: number }

/** A link comes up after `pongCount` + 1 pongs. `leastMtu` and `mostMtu` are sizes of IP packets, in bytes. */
export type LinkOptions = Rec & {
  readonly priority: number
  readonly interval: number
  readonly timeout: number
  readonly pongCount: number
  readonly leastMtu: number
  readonly mostMtu: number
}

/** Which of the links that are up a message takes: the best one, all, or each in turn. */
export type LinkMode = 'Passive' | 'Active' | 'RoundRobin'

/** The reason for discarding a frame. */
export type Discard = 'Duplicate' | 'StalePong' | 'Unreachable'

/** Down: send a message to these peers. `Carry` answers with its sequence number and its paths. */
export type Submit = Rec & { readonly kind: 'Submit'; readonly receivers: SortedSet<NodeId> }

export type Carry = Rec & { readonly kind: 'Carry'; readonly seq: number; readonly paths: List<Path> }

/** Up: a whole message. It is `Accepted` or `Discarded`. */
export type GotData = Rec & { readonly kind: 'GotData'; readonly path: Path; readonly seq: number }

export type Accepted = Rec & { readonly kind: 'Accepted' }

export type Discarded = Rec & { readonly kind: 'Discarded'; readonly reason: Discard }

/**
 * `stamp` rises from ping to ping, and comes back in the pong. `seq` is the number of the sender's last message, or 0.
 * `timed` marks a ping that a timer caused, as opposed to one that follows every `stride` messages.
 */
export type SendPing = Rec & {
  readonly kind: 'SendPing'
  readonly path: Path
  readonly stamp: number
  readonly seq: number
  readonly timed: boolean
}

export type GotPing = Rec & {
  readonly kind: 'GotPing'
  readonly path: Path
  readonly stamp: number
  readonly seq: number
}

export type SendPong = Rec & { readonly kind: 'SendPong'; readonly path: Path; readonly stamp: number }

export type GotPong = Rec & { readonly kind: 'GotPong'; readonly path: Path; readonly stamp: number }

/** Down: the host has configured other peers, links or options. */
export type Relinked = Rec & { readonly kind: 'Relinked' }

export type LinkUp = Rec & { readonly kind: 'LinkUp'; readonly path: Path }

export type LinkDown = Rec & { readonly kind: 'LinkDown'; readonly path: Path }

/** Output: the peer has restarted its numbering, so the host must discard its earlier fragments. */
export type Renumbered = Rec & { readonly kind: 'Renumbered'; readonly peer: NodeId }

/**
 * An inclusive range of sequence numbers that were not received. Most never arrive, since a sender has one counter for all its peers.
 */
export type Gap = Rec & { readonly low: number; readonly high: number }

/**
 * All numbers up to `newest` were received, except for the gaps. Unlike the numbers on the wire, these do not wrap.
 */
export type Seen = Rec & { readonly newest: number; readonly gaps: List<Gap> }

/** Only a pong with a stamp above `answered` counts. `misses` counts the timeouts since the last pong. */
export type Health = Rec & { readonly pongs: number; readonly answered: number; readonly misses: number }

/** The contents of a peer's latest ping. */
export type Heartbeat = Rec & { readonly stamp: number; readonly seq: number }

/** `bytes` is the size of the whole IP packet. */
export type SendProbe = Rec & { readonly kind: 'SendProbe'; readonly path: Path; readonly bytes: number }

export type GotProbe = Rec & { readonly kind: 'GotProbe'; readonly path: Path; readonly bytes: number }

export type SendProbeReply = Rec & { readonly kind: 'SendProbeReply'; readonly path: Path; readonly bytes: number }

export type GotProbeReply = Rec & { readonly kind: 'GotProbeReply'; readonly path: Path; readonly bytes: number }

/** Output: a search has ended with a different MTU. */
export type MtuChanged = Rec & { readonly kind: 'MtuChanged'; readonly path: Path; readonly bytes: number }

/**
 * A binary search: size `good` passes, `bad` does not, and `trying` is being probed. `before` was the MTU when the search began.
 */
export type Search = Rec & {
  readonly good: number
  readonly bad: number
  readonly trying: number
  readonly before: number
}

/**
 * Down: the host has read another key, cipher or hash. Each such generation has the next number; the first is 0.
 */
export type KeyLoaded = Rec & { readonly kind: 'KeyLoaded' }

/** Down: a message on the ring has announced that every member has loaded the new generation. */
export type KeyActivated = Rec & { readonly kind: 'KeyActivated' }

/** Up: a peer's frame was decrypted with this generation. */
export type KeyUsed = Rec & { readonly kind: 'KeyUsed'; readonly peer: NodeId; readonly generation: number }

/** Output: from now on the host decrypts only with the newest generation. */
export type KeysRetired = Rec & { readonly kind: 'KeysRetired' }

export const PathShape: RecordShape = {
  kind: 'record',
  name: 'Path',
  tag: false,
  fields: [{ name: 'peer', shape: { kind: 'node' } }, { name: 'link', shape: { kind: 'int' } }],
}

export const LinkOptionsShape: RecordShape = {
  kind: 'record',
  name: 'LinkOptions',
  tag: false,
  fields: [
    { name: 'priority', shape: { kind: 'int' } },
    { name: 'interval', shape: { kind: 'duration' } },
    { name: 'timeout', shape: { kind: 'duration' } },
    { name: 'pongCount', shape: { kind: 'int' } },
    { name: 'leastMtu', shape: { kind: 'int' } },
    { name: 'mostMtu', shape: { kind: 'int' } },
  ],
}

export const LinkModeShape: EnumShape = {
  kind: 'enum',
  name: 'LinkMode',
  cases: [{ name: 'Passive', fields: [] }, { name: 'Active', fields: [] }, { name: 'RoundRobin', fields: [] }],
}

export const DiscardShape: EnumShape = {
  kind: 'enum',
  name: 'Discard',
  cases: [{ name: 'Duplicate', fields: [] }, { name: 'StalePong', fields: [] }, { name: 'Unreachable', fields: [] }],
}

export const SubmitShape: RecordShape = {
  kind: 'record',
  name: 'Submit',
  tag: true,
  fields: [{ name: 'receivers', shape: { kind: 'set', of: { kind: 'node' } } }],
}

export const CarryShape: RecordShape = {
  kind: 'record',
  name: 'Carry',
  tag: true,
  fields: [{ name: 'seq', shape: { kind: 'int' } }, { name: 'paths', shape: { kind: 'list', of: PathShape } }],
}

export const GotDataShape: RecordShape = {
  kind: 'record',
  name: 'GotData',
  tag: true,
  fields: [{ name: 'path', shape: PathShape }, { name: 'seq', shape: { kind: 'int' } }],
}

export const AcceptedShape: RecordShape = { kind: 'record', name: 'Accepted', tag: true, fields: [] }

export const DiscardedShape: RecordShape = {
  kind: 'record',
  name: 'Discarded',
  tag: true,
  fields: [{ name: 'reason', shape: DiscardShape }],
}

export const SendPingShape: RecordShape = {
  kind: 'record',
  name: 'SendPing',
  tag: true,
  fields: [
    { name: 'path', shape: PathShape },
    { name: 'stamp', shape: { kind: 'int' } },
    { name: 'seq', shape: { kind: 'int' } },
    { name: 'timed', shape: { kind: 'bool' } },
  ],
}

export const GotPingShape: RecordShape = {
  kind: 'record',
  name: 'GotPing',
  tag: true,
  fields: [
    { name: 'path', shape: PathShape },
    { name: 'stamp', shape: { kind: 'int' } },
    { name: 'seq', shape: { kind: 'int' } },
  ],
}

export const SendPongShape: RecordShape = {
  kind: 'record',
  name: 'SendPong',
  tag: true,
  fields: [{ name: 'path', shape: PathShape }, { name: 'stamp', shape: { kind: 'int' } }],
}

export const GotPongShape: RecordShape = {
  kind: 'record',
  name: 'GotPong',
  tag: true,
  fields: [{ name: 'path', shape: PathShape }, { name: 'stamp', shape: { kind: 'int' } }],
}

export const RelinkedShape: RecordShape = { kind: 'record', name: 'Relinked', tag: true, fields: [] }

export const LinkUpShape: RecordShape = {
  kind: 'record',
  name: 'LinkUp',
  tag: true,
  fields: [{ name: 'path', shape: PathShape }],
}

export const LinkDownShape: RecordShape = {
  kind: 'record',
  name: 'LinkDown',
  tag: true,
  fields: [{ name: 'path', shape: PathShape }],
}

export const RenumberedShape: RecordShape = {
  kind: 'record',
  name: 'Renumbered',
  tag: true,
  fields: [{ name: 'peer', shape: { kind: 'node' } }],
}

export const GapShape: RecordShape = {
  kind: 'record',
  name: 'Gap',
  tag: false,
  fields: [{ name: 'low', shape: { kind: 'int' } }, { name: 'high', shape: { kind: 'int' } }],
}

export const SeenShape: RecordShape = {
  kind: 'record',
  name: 'Seen',
  tag: false,
  fields: [{ name: 'newest', shape: { kind: 'int' } }, { name: 'gaps', shape: { kind: 'list', of: GapShape } }],
}

export const HealthShape: RecordShape = {
  kind: 'record',
  name: 'Health',
  tag: false,
  fields: [
    { name: 'pongs', shape: { kind: 'int' } },
    { name: 'answered', shape: { kind: 'int' } },
    { name: 'misses', shape: { kind: 'int' } },
  ],
}

export const HeartbeatShape: RecordShape = {
  kind: 'record',
  name: 'Heartbeat',
  tag: false,
  fields: [{ name: 'stamp', shape: { kind: 'int' } }, { name: 'seq', shape: { kind: 'int' } }],
}

export const SendProbeShape: RecordShape = {
  kind: 'record',
  name: 'SendProbe',
  tag: true,
  fields: [{ name: 'path', shape: PathShape }, { name: 'bytes', shape: { kind: 'int' } }],
}

export const GotProbeShape: RecordShape = {
  kind: 'record',
  name: 'GotProbe',
  tag: true,
  fields: [{ name: 'path', shape: PathShape }, { name: 'bytes', shape: { kind: 'int' } }],
}

export const SendProbeReplyShape: RecordShape = {
  kind: 'record',
  name: 'SendProbeReply',
  tag: true,
  fields: [{ name: 'path', shape: PathShape }, { name: 'bytes', shape: { kind: 'int' } }],
}

export const GotProbeReplyShape: RecordShape = {
  kind: 'record',
  name: 'GotProbeReply',
  tag: true,
  fields: [{ name: 'path', shape: PathShape }, { name: 'bytes', shape: { kind: 'int' } }],
}

export const MtuChangedShape: RecordShape = {
  kind: 'record',
  name: 'MtuChanged',
  tag: true,
  fields: [{ name: 'path', shape: PathShape }, { name: 'bytes', shape: { kind: 'int' } }],
}

export const SearchShape: RecordShape = {
  kind: 'record',
  name: 'Search',
  tag: false,
  fields: [
    { name: 'good', shape: { kind: 'int' } },
    { name: 'bad', shape: { kind: 'int' } },
    { name: 'trying', shape: { kind: 'int' } },
    { name: 'before', shape: { kind: 'int' } },
  ],
}

export const KeyLoadedShape: RecordShape = { kind: 'record', name: 'KeyLoaded', tag: true, fields: [] }

export const KeyActivatedShape: RecordShape = { kind: 'record', name: 'KeyActivated', tag: true, fields: [] }

export const KeyUsedShape: RecordShape = {
  kind: 'record',
  name: 'KeyUsed',
  tag: true,
  fields: [{ name: 'peer', shape: { kind: 'node' } }, { name: 'generation', shape: { kind: 'int' } }],
}

export const KeysRetiredShape: RecordShape = { kind: 'record', name: 'KeysRetired', tag: true, fields: [] }

const Gap$ = maker<Gap>('low', 'high')
const Seen$ = maker<Seen>('newest', 'gaps')
const beat$ = maker<Beat>('kind', 'link')
const pong$ = maker<Pong>('kind', 'path')
const trust$ = maker<Trust>('kind', 'peer')
const reordering$ = maker<Reordering>('kind', 'peer')
const Path$ = maker<Path>('peer', 'link')
const Discarded$ = maker<Discarded>('kind', 'reason')
const Health$ = maker<Health>('pongs', 'answered', 'misses')
const SendPong$ = maker<SendPong>('kind', 'path', 'stamp')
const Renumbered$ = maker<Renumbered>('kind', 'peer')
const Heartbeat$ = maker<Heartbeat>('stamp', 'seq')
const Carry$ = maker<Carry>('kind', 'seq', 'paths')
const Accepted$ = maker<Accepted>('kind')
const SendPing$ = maker<SendPing>('kind', 'path', 'stamp', 'seq', 'timed')
const LinkUp$ = maker<LinkUp>('kind', 'path')
const LinkDown$ = maker<LinkDown>('kind', 'path')
const reply$ = maker<Reply>('kind', 'path')
const again$ = maker<Again>('kind', 'path')
const SendProbeReply$ = maker<SendProbeReply>('kind', 'path', 'bytes')
const Search$ = maker<Search>('good', 'bad', 'trying', 'before')
const MtuChanged$ = maker<MtuChanged>('kind', 'path', 'bytes')
const SendProbe$ = maker<SendProbe>('kind', 'path', 'bytes')
const linger$ = maker<Named>('kind')
const KeysRetired$ = maker<KeysRetired>('kind')

/** At least this many gaps are kept. A late message from a dropped gap is treated as a duplicate. */
export const mostGaps: number = 64

/** How far `seq` is ahead of `base` on a circle of `numbers`; negative when it is behind. */
export function ahead(seq: number, base: number, numbers: number): number {
  return int(
    mod(int(int(seq - base, '64:53') + div(numbers, 2, '64:66'), '64:53'), numbers, '64:52') - div(numbers, 2, '64:95'),
    '64:52',
  )
}

export function isNew(seen: Seen, n: number): boolean {
  return n > seen.newest || seen.gaps.items.some(gap => gap.low <= n && n <= gap.high)
}

export function newestGaps(gaps: List<Gap>): List<Gap> {
  return size(gaps) > int(2 * mostGaps, '69:19') ? drop(gaps, int(size(gaps) - mostGaps, '69:48')) : gaps
}

/** Advances the window to `n`, and records all numbers passed as a gap. */
export function withGapUpTo(seen: Seen, n: number): Seen {
  return Seen$({
    newest: n,
    gaps: newestGaps(append(seen.gaps, Gap$({ low: int(seen.newest + 1, '72:99'), high: n }))),
  })
}

/** Records the receipt of the new number `n`. */
export function withReceived(seen: Seen, n: number): Seen {
  if (n === int(seen.newest + 1, '76:11')) {
    return alter(seen, { newest: n })
  }
  if (n > seen.newest) {
    return alter(withGapUpTo(seen, int(n - 1, '77:49')), { newest: n })
  }
  const below = new List<Gap>(
    seen.gaps.items.filter(gap => gap.low < n).map(
      gap => Gap$({ low: gap.low, high: Math.min(gap.high, int(n - 1, '78:43')) })
    ),
  )
  const above = new List<Gap>(
    seen.gaps.items.filter(gap2 => gap2.high > n).map(
      gap2 => Gap$({ low: Math.max(gap2.low, int(n + 1, '79:33')), high: gap2.high })
    ),
  )
  return alter(seen, { gaps: newestGaps(concat(below, above)) })
}

export interface LinksConfig {
  /** The other nodes. */
  readonly peers: SortedSet<NodeId>
  readonly links: SortedMap<number, LinkOptions>
  readonly mode: LinkMode
  /** A link goes down after this many unanswered pings, spread over its timeout. libknet sends one or two. */
  readonly tries: number
  /** Multiplies `tries` for the last link to a peer: there is no link to switch to, and the peer may only be busy. */
  readonly lastChance: number
  /** Sequence numbers wrap here. */
  readonly numbers: number
  /**
   * The node pings all peers after every `stride` messages. The protocol assumes that fewer messages than this overtake a ping.
   */
  readonly stride: number
  /** The initial stamp. A host without persistent state passes its monotonic clock in microseconds. */
  readonly epoch: number
}

export interface LinksState {
  /** The stamp of the last ping. It counts pings, not time. */
  readonly clock: number
  /** The value of `clock` at process start. Pongs to an earlier incarnation do not count. */
  /** startStamp */ readonly born: number
  readonly seq: number
  readonly health: SortedMap<Path, Health>
  /** By peer: the links that are up, the one to take next first. */
  readonly usable: SortedMap<NodeId, List<number>>
  /** lastPing */ readonly heard: SortedMap<NodeId, Heartbeat>
  readonly windows: SortedMap<NodeId, Seen>
  /** By peer whose latest ping was behind its messages: the newest message when its pings fell behind. */
  readonly overtaking: SortedMap<NodeId, number>
  readonly armed: SortedSet<Named>
}

type LinksGiven = Given<LinksConfig>
type LinksReading = Reading<LinksConfig, LinksState>
type LinksWork = Work<LinksConfig, LinksState>

/** Both timers are armed with durations from their link's options, not with these defaults. */
type Beat = Rec & { readonly kind: 'beat'; readonly link: number }
const beat = (link: number): Beat => beat$({ kind: 'beat', link })

type Pong = Rec & { readonly kind: 'pong'; readonly path: Path }
const pong = (path: Path): Pong => pong$({ kind: 'pong', path })

/**
 * While this timer runs, the peer's stamps must rise. Afterwards any stamp is accepted, since a reboot resets the peer's clock.
 */
type Trust = Rec & { readonly kind: 'trust'; readonly peer: NodeId }
const trust = (peer: NodeId): Trust => trust$({ kind: 'trust', peer })

/** While this timer runs, a ping that is behind the peer's messages may only have been overtaken by them. */
type Reordering = Rec & { readonly kind: 'reordering'; readonly peer: NodeId }
const reordering = (peer: NodeId): Reordering => reordering$({ kind: 'reordering', peer })

/** The state before `start`. */
function freshOfLinks({ config }: LinksGiven): LinksState {
  return {
    clock: config.epoch,
    born: 0,
    seq: 0,
    health: emptyMap<Path, Health>(),
    usable: emptyMap<NodeId, List<number>>(),
    heard: emptyMap<NodeId, Heartbeat>(),
    windows: emptyMap<NodeId, Seen>(),
    overtaking: emptyMap<NodeId, number>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfLinks(state: LinksState): Open<LinksState> {
  return {
    clock: state.clock,
    born: state.born,
    seq: state.seq,
    health: state.health,
    usable: state.usable,
    heard: state.heard,
    windows: state.windows,
    overtaking: state.overtaking,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfLinks(name: string): Reaction<LinksWork> {
  return match<string, Reaction<LinksWork>>(name)
    .with('start', () => x => onStart(x))
    .with('beat', () => (x, { body }) => onBeat(x, body as Beat))
    .with('Relinked', () => x => onRelinked(x))
    .with('GotPong', () => (x, { body }) => onGotPong(x, body as GotPong))
    .with('pong', () => (x, { body }) => onPong(x, body as Pong))
    .with('GotPing', () => (x, { body }) => onGotPing(x, body as GotPing))
    .with('trust', () => ignoring('the timer is only read with armed()'))
    .with('reordering', () => ignoring('the timer is only read with armed()'))
    .with('Submit', () => (x, { body }) => onSubmit(x, body as Submit))
    .with('GotData', () => (x, { body }) => onGotData(x, body as GotData))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: LinksWork): void {
  const { config, state } = x
  state.born = x.wrote(6, state.clock)
  for (const link of keysOf(config.links).items) {
    heartbeat(x, link)
  }
}

function onBeat(x: LinksWork, { link }: Beat): void {
  const { config } = x
  if (!x.asked(7, has(config.links, link))) return x.refuse(7) // the link was removed
  heartbeat(x, link)
}

/** A removed link is no longer pinged, so no timeout would take it down. This handler does. */
function onRelinked(x: LinksWork): void {
  const { config, state } = x
  state.health = x.wrote(8, keepPairs(state.health, (path, known) => isConfigured(x, path)))
  for (const [peer, links] of pairs(state.usable)) {
    for (const link of links.items) {
      if (x.asked(9, !isConfigured(x, Path$({ peer, link })))) {
        markDown(x, Path$({ peer, link }))
      }
    }
  }
  state.usable = x.wrote(10, mapValues(state.usable, links2 => ranked(x, links2)))
  for (const link2 of keysOf(config.links).items) {
    heartbeat(x, link2)
  }
}

function onGotPong(x: LinksWork, { path, stamp }: GotPong): void {
  const { config, state } = x
  const before2 = healthOf(x, path)
  if (x.asked(11, stamp <= before2.answered || stamp > state.clock)) {
    x.emit(Discarded$({ kind: 'Discarded', reason: 'StalePong' }))
  } else {
    const enough = int(valueAt(config.links, path.link, '185:20').pongCount + 1, '185:20')
    state.health = x.wrote(
      12,
      put(
        state.health,
        path,
        Health$({ pongs: Math.min(int(before2.pongs + 1, '186:41'), enough), answered: stamp, misses: 0 }),
      ),
    )
    x.cancel(pong(path))
    if (x.asked(13, valueAt(state.health, path, '188:10').pongs === enough)) {
      markUp(x, path)
    }
  }
}

function onPong(x: LinksWork, { path }: Pong): void {
  const { config, state } = x
  if (!x.asked(14, isConfigured(x, path))) return x.refuse(14) // the link or the peer was removed
  const misses = int(healthOf(x, path).misses + 1, '194:18')
  const allowed: number = same(linksTo(x, path.peer), List.of<number>(path.link))
    ? int(config.tries * config.lastChance, '195:61')
    : config.tries
  if (x.asked(15, misses < allowed)) {
    state.health = x.wrote(16, put(state.health, path, alter(healthOf(x, path), { misses })))
    if (x.asked(17, isUp(x, path))) {
      ping(x, path, true)
    } else {
      x.arm(pong(path), delay(pongTimeout(x, valueAt(config.links, path.link, '201:40')), '201:9'))
    }
  } else {
    state.health = x.wrote(18, put(state.health, path, Health$({ pongs: 0, answered: state.clock, misses: 0 })))
    markDown(x, path)
  }
}

function onGotPing(x: LinksWork, { path, stamp, seq: theirs }: GotPing): void {
  const { config, state } = x
  x.emit(SendPong$({ kind: 'SendPong', path, stamp }))
  const peer = path.peer
  // the ping is older than the peer's last one
  if (!x.asked(
    19,
    !has(state.armed, trust(peer)) || stamp > valueAt(state.heard, peer, '223:44').stamp,
  )) return x.refuse(19)
  if (x.asked(20, hasRestarted(x, peer, theirs))) {
    state.windows = x.wrote(21, put(state.windows, peer, Seen$({ newest: theirs, gaps: List.of<Gap>() })))
    x.emit(Renumbered$({ kind: 'Renumbered', peer }))
  } else if (x.asked(22, lead(x, peer, theirs) >= config.stride)) {
    state.windows = x.wrote(
      23,
      put(
        state.windows,
        peer,
        withGapUpTo(
          valueAt(state.windows, peer, '228:36'),
          int(valueAt(state.windows, peer, '228:51').newest + lead(x, peer, theirs), '228:51'),
        ),
      ),
    )
  }
  if (x.asked(24, lead(x, peer, theirs) >= 0)) {
    state.overtaking = x.wrote(25, dropKeys(state.overtaking, setOf<NodeId>([peer])))
    x.cancel(reordering(peer))
  } else if (x.asked(26, !isStillBehind(x, peer, theirs))) {
    state.overtaking = x.wrote(27, put(state.overtaking, peer, valueAt(state.windows, peer, '234:27').newest))
    x.arm(
      reordering(peer),
      delay(
        div(
          min(new List<number>(valuesOf(config.links).items.map(options => options.interval)), '133:34'),
          2,
          '133:34',
        ),
        '235:7',
      ),
    )
  }
  state.heard = x.wrote(28, put(state.heard, peer, Heartbeat$({ stamp, seq: theirs })))
  x.arm(
    trust(peer),
    delay(int(2 * maxOf(valuesOf(config.links).items, options2 => options2.timeout, [], '131:33'), '131:29'), '238:5'),
  )
}

function onSubmit(x: LinksWork, { receivers }: Submit): void {
  const { config, state } = x
  let paths: List<Path> = List.of<Path>()
  for (const peer of receivers.items) {
    const links = linksTo(x, peer)
    for (const link of links.items) {
      if (x.asked(29, config.mode === 'Active' || link === itemAt(links, 0, '263:45'))) {
        paths = append(paths, Path$({ peer, link }))
      }
    }
    if (x.asked(30, config.mode === 'RoundRobin' && size(links) > 1)) {
      state.usable = x.wrote(31, put(state.usable, peer, append(drop(links, 1), itemAt(links, 0, '266:48'))))
    }
  }
  if (x.asked(32, size(paths) !== 0)) {
    state.seq = x.wrote(33, int(mod(state.seq, int(config.numbers - 1, '270:38'), '270:29') + 1, '270:29'))
  }
  x.emit(Carry$({ kind: 'Carry', seq: state.seq, paths }))
  if (x.asked(34, size(paths) !== 0 && mod(state.seq, config.stride, '272:24') === 0)) {
    for (const link2 of keysOf(config.links).items) {
      pingAll(x, link2, false)
    }
  }
}

function onGotData(x: LinksWork, { path, seq: theirs }: GotData): void {
  const { config, state } = x
  const peer = path.peer
  if (x.asked(35, size(linksTo(x, peer)) === 0 && healthOf(x, path).pongs === 0)) {
    x.emit(Discarded$({ kind: 'Discarded', reason: 'Unreachable' }))
  } else {
    if (x.asked(36, !has(state.windows, peer))) {
      state.windows = x.wrote(
        37,
        put(
          state.windows,
          peer,
          withGapUpTo(Seen$({ newest: int(theirs - config.stride, '283:51'), gaps: List.of<Gap>() }), theirs),
        ),
      )
    }
    const n = int(valueAt(state.windows, peer, '285:15').newest + lead(x, peer, theirs), '285:15')
    if (x.asked(38, isNew(valueAt(state.windows, peer, '286:16'), n))) {
      state.windows = x.wrote(39, put(state.windows, peer, withReceived(valueAt(state.windows, peer, '287:39'), n)))
      if (x.asked(40, size(linksTo(x, peer)) === 0)) {
        markUp(x, path)
      }
      x.emit(Accepted$({ kind: 'Accepted' }))
    } else {
      x.emit(Discarded$({ kind: 'Discarded', reason: 'Duplicate' }))
    }
  }
}

function heartbeat(x: LinksWork, link: number): void {
  const { config } = x
  pingAll(x, link, true)
  x.arm(beat(link), delay(valueAt(config.links, link, '156:24').interval, '156:5'))
}

function pingAll(x: LinksWork, link: number, timed: boolean): void {
  const { config } = x
  for (const peer of config.peers.items) {
    ping(x, Path$({ peer, link }), timed)
  }
}

function ping(x: LinksWork, path: Path, timed: boolean): void {
  const { config, state } = x
  state.clock = x.wrote(0, int(state.clock + 1, '175:14'))
  x.emit(SendPing$({ kind: 'SendPing', path, stamp: state.clock, seq: state.seq, timed }))
  if (x.asked(1, !has(state.armed, pong(path)))) {
    x.arm(pong(path), delay(pongTimeout(x, valueAt(config.links, path.link, '177:63')), '177:32'))
  }
}

function markUp(x: LinksWork, path: Path): void {
  const { state } = x
  if (!x.asked(2, !isUp(x, path))) return // it is up already
  const key = path.peer
  state.usable = x.wrote(3, put(state.usable, key, ranked(x, append(linksTo(x, path.peer), path.link))))
  x.emit(LinkUp$({ kind: 'LinkUp', path }))
}

function markDown(x: LinksWork, path: Path): void {
  const { state } = x
  if (!x.asked(4, isUp(x, path))) return // it is down already
  const key = path.peer
  state.usable = x.wrote(
    5,
    put(state.usable, key, new List<number>(linksTo(x, path.peer).items.filter(link => link !== path.link))),
  )
  x.emit(LinkDown$({ kind: 'LinkDown', path }))
}

/**
 * Returns the wait for one pong. It counts from the ping, not from the last pong, so that a node that was itself delayed does not
 * take the link down.
 */
function pongTimeout({ config }: LinksGiven, options: LinkOptions): number {
  return div(
    Math.max(int(options.timeout - options.interval, '138:9'), div(options.timeout, 2, '138:45')),
    config.tries,
    '138:5',
  )
}

function healthOf({ state }: LinksReading, path: Path): Health {
  return get(state.health, path) ?? Health$({ pongs: 0, answered: state.born, misses: 0 })
}

function linksTo({ state }: LinksReading, peer: NodeId): List<number> {
  return get(state.usable, peer) ?? List.of<number>()
}

function isUp(x: LinksReading, path: Path): boolean {
  return includes(linksTo(x, path.peer), path.link)
}

function isConfigured({ config }: LinksGiven, path: Path): boolean {
  return has(config.peers, path.peer) && has(config.links, path.link)
}

/** Sorts links by descending priority, then by ascending number. Link numbers are below 8. */
function ranked({ config }: LinksGiven, links: List<number>): List<number> {
  return new List<number>(
    sortBy(
      links.items,
      link => [int(link - int(8 * valueAt(config.links, link, '144:82').priority, '144:78'), '144:71')],
    ),
  )
}

function lead({ config, state }: LinksReading, peer: NodeId, theirs: number): number {
  return ahead(theirs, valueAt(state.windows, peer, '243:57').newest, config.numbers)
}

function isStillBehind({ config, state }: LinksReading, peer: NodeId, theirs: number): boolean {
  return has(state.overtaking, peer) && ahead(theirs, valueAt(state.overtaking, peer, '246:42'), config.numbers) < 0
}

/**
 * Frames carry no incarnation number, so a restart is detected by a sequence number that went backwards: from that of the previous
 * ping, or from that of a message which is too old to have overtaken this ping.
 */
function hasRestarted(x: LinksReading, peer: NodeId, theirs: number): boolean {
  const { config, state } = x
  if (!has(state.windows, peer) || lead(x, peer, theirs) < negate(config.stride)) {
    return true
  }
  if (isStillBehind(x, peer, theirs) && !has(state.armed, reordering(peer))) {
    return true
  }
  if (!has(state.heard, peer)) {
    return false
  }
  const before2 = valueAt(state.heard, peer, '254:18').seq
  return theirs === 0 ? before2 !== 0 : ahead(theirs, before2, config.numbers) < 0
}

const settingsOfLinks: Settings<LinksConfig> = {
  fields: [
    { name: 'peers', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
    { name: 'links', shape: { kind: 'map', key: { kind: 'int' }, of: LinkOptionsShape }, optional: false },
    { name: 'mode', shape: LinkModeShape, optional: true },
    { name: 'tries', shape: { kind: 'int' }, optional: true },
    { name: 'lastChance', shape: { kind: 'int' }, optional: true },
    { name: 'numbers', shape: { kind: 'int' }, optional: true },
    { name: 'stride', shape: { kind: 'int' }, optional: true },
    { name: 'epoch', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    mode: () => 'Passive',
    tries: () => 3,
    lastChance: () => 4,
    numbers: () => 65536,
    stride: () => 8191,
    epoch: () => 0,
  },
  requires: [
    { holds: ({ config }) => size(config.links) > 0, reason: 'there is no link' },
    {
      holds: ({ config }) => int(2 * config.stride, '109:11') < config.numbers,
      reason: 'stride must be less than half of the sequence number range',
    },
  ],
}

const sitesOfLinks: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 175, column: 5, text: 'clock := clock + 1', field: 'clock' },
  /* 1 */ { kind: 'if', file, line: 177, column: 8, text: 'not armed(pong(path))' },
  /* 2 */ { kind: 'when', file, line: 210, column: 10, text: 'not isUp(path)', reason: 'it is up already' },
  /* 3 */ { kind: 'assign', file, line: 211, column: 5, text: 'usable[path.peer] := ranked(append(linksTo(path.peer), path.link))', field: 'usable' },
  /* 4 */ { kind: 'when', file, line: 215, column: 10, text: 'isUp(path)', reason: 'it is down already' },
  /* 5 */ { kind: 'assign', file, line: 216, column: 5, text: 'usable[path.peer] := [link for link in linksTo(path.peer) where link != path.link]', field: 'usable' },
  /* 6 */ { kind: 'assign', file, line: 147, column: 5, text: 'startStamp := clock', field: 'born' },
  /* 7 */ { kind: 'when', file, line: 151, column: 10, text: 'link in config.links', reason: 'the link was removed' },
  /* 8 */ { kind: 'assign', file, line: 161, column: 5, text: 'health := { path: known for path, known in health where isConfigured(path) }', field: 'health' },
  /* 9 */ { kind: 'if', file, line: 164, column: 12, text: 'not isConfigured(Path(peer, link))' },
  /* 10 */ { kind: 'assign', file, line: 167, column: 5, text: 'usable := { peer: ranked(links) for peer, links in usable }', field: 'usable' },
  /* 11 */ { kind: 'if', file, line: 182, column: 8, text: 'stamp <= before.answered or stamp > clock' },
  /* 12 */ { kind: 'assign', file, line: 186, column: 7, text: 'health[path] := Health(pongs: min(before.pongs + 1, enough), answered: stamp, misses: 0)', field: 'health' },
  /* 13 */ { kind: 'if', file, line: 188, column: 10, text: 'health[path].pongs == enough' },
  /* 14 */ { kind: 'when', file, line: 193, column: 10, text: 'isConfigured(path)', reason: 'the link or the peer was removed' },
  /* 15 */ { kind: 'if', file, line: 196, column: 8, text: 'misses < allowed' },
  /* 16 */ { kind: 'assign', file, line: 197, column: 7, text: 'health[path] := healthOf(path) with { misses: misses }', field: 'health' },
  /* 17 */ { kind: 'if', file, line: 198, column: 10, text: 'isUp(path)' },
  /* 18 */ { kind: 'assign', file, line: 204, column: 7, text: 'health[path] := Health(pongs: 0, answered: clock, misses: 0)', field: 'health' },
  /* 19 */ { kind: 'when', file, line: 223, column: 10, text: 'not armed(trust(peer)) or stamp > lastPing[peer].stamp', reason: 'the ping is older than the peer\'s last one' },
  /* 20 */ { kind: 'if', file, line: 224, column: 8, text: 'hasRestarted(peer, theirs)' },
  /* 21 */ { kind: 'assign', file, line: 225, column: 7, text: 'windows[peer] := Seen(newest: theirs, gaps: [])', field: 'windows' },
  /* 22 */ { kind: 'if', file, line: 227, column: 15, text: 'lead(peer, theirs) >= config.stride' },
  /* 23 */ { kind: 'assign', file, line: 228, column: 7, text: 'windows[peer] := withGapUpTo(windows[peer], windows[peer].newest + lead(peer, theirs))', field: 'windows' },
  /* 24 */ { kind: 'if', file, line: 230, column: 8, text: 'lead(peer, theirs) >= 0' },
  /* 25 */ { kind: 'assign', file, line: 231, column: 7, text: 'overtaking := overtaking - { peer }', field: 'overtaking' },
  /* 26 */ { kind: 'if', file, line: 233, column: 15, text: 'not isStillBehind(peer, theirs)' },
  /* 27 */ { kind: 'assign', file, line: 234, column: 7, text: 'overtaking[peer] := windows[peer].newest', field: 'overtaking' },
  /* 28 */ { kind: 'assign', file, line: 237, column: 5, text: 'lastPing[peer] := Heartbeat(stamp, seq: theirs)', field: 'heard' },
  /* 29 */ { kind: 'if', file, line: 263, column: 12, text: 'config.mode == Active or link == links[0]' },
  /* 30 */ { kind: 'if', file, line: 265, column: 10, text: 'config.mode == RoundRobin and size(links) > 1' },
  /* 31 */ { kind: 'assign', file, line: 266, column: 9, text: 'usable[peer] := append(drop(links, 1), links[0])', field: 'usable' },
  /* 32 */ { kind: 'if', file, line: 270, column: 8, text: 'paths != []' },
  /* 33 */ { kind: 'assign', file, line: 270, column: 22, text: 'seq := seq mod (config.numbers - 1) + 1', field: 'seq' },
  /* 34 */ { kind: 'if', file, line: 272, column: 8, text: 'paths != [] and seq mod config.stride == 0' },
  /* 35 */ { kind: 'if', file, line: 279, column: 8, text: 'linksTo(peer) == [] and healthOf(path).pongs == 0' },
  /* 36 */ { kind: 'if', file, line: 282, column: 10, text: 'peer not in windows' },
  /* 37 */ { kind: 'assign', file, line: 283, column: 9, text: 'windows[peer] := withGapUpTo(Seen(newest: theirs - config.stride, gaps: []), theirs)', field: 'windows' },
  /* 38 */ { kind: 'if', file, line: 286, column: 10, text: 'isNew(windows[peer], n)' },
  /* 39 */ { kind: 'assign', file, line: 287, column: 9, text: 'windows[peer] := withReceived(windows[peer], n)', field: 'windows' },
  /* 40 */ { kind: 'if', file, line: 289, column: 12, text: 'linksTo(peer) == []' },
]

const rulesOfLinks: Rules<LinksConfig, LinksState> = {
  state: [
    { name: 'clock', shape: { kind: 'int' }, durable: true },
    { name: 'born', source: 'startStamp', shape: { kind: 'int' }, durable: false },
    { name: 'seq', shape: { kind: 'int' }, durable: false },
    { name: 'health', shape: { kind: 'map', key: PathShape, of: HealthShape }, durable: false },
    {
      name: 'usable',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'int' } } },
      durable: false,
    },
    {
      name: 'heard',
      source: 'lastPing',
      shape: { kind: 'map', key: { kind: 'node' }, of: HeartbeatShape },
      durable: false,
    },
    { name: 'windows', shape: { kind: 'map', key: { kind: 'node' }, of: SeenShape }, durable: false },
    { name: 'overtaking', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
  ],
  fresh: freshOfLinks,
  react: reactOfLinks,
  draft: (before, write) => produce<LinksState, Open<LinksState>>(before, write),
}

export const Links: Machine<LinksConfig, LinksState, {
  hears: Relinked | GotPong | GotPing | Submit | GotData,
  emits: SendPing | LinkUp | LinkDown | Discarded | SendPong | Renumbered | Carry | Accepted,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Links',
  module: 'totem/knet',
  hash: $hashes['totem/knet.Links'],
  config: settingsOfLinks.fields,
  phases: [],
  state: rulesOfLinks.state,
  timers: [
    { kind: 'record', name: 'beat', tag: true, fields: [{ name: 'link', shape: { kind: 'int' } }] },
    { kind: 'record', name: 'pong', tag: true, fields: [{ name: 'path', shape: PathShape }] },
    { kind: 'record', name: 'trust', tag: true, fields: [{ name: 'peer', shape: { kind: 'node' } }] },
    { kind: 'record', name: 'reordering', tag: true, fields: [{ name: 'peer', shape: { kind: 'node' } }] },
  ],
  receives: [],
  hears: [RelinkedShape, GotPongShape, GotPingShape, SubmitShape, GotDataShape],
  sends: [],
  emits: [
    SendPingShape,
    LinkUpShape,
    LinkDownShape,
    DiscardedShape,
    SendPongShape,
    RenumberedShape,
    CarryShape,
    AcceptedShape,
  ],
  sites: sitesOfLinks,
  rules: rulesOfLinks,
  configure: (self, given) => configure(settingsOfLinks, self, given),
  initial: (context, kept) => firstState(rulesOfLinks, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfLinks, context, state, input, watch),
  quick: quickStep(rulesOfLinks, copyOfLinks),
}

export interface PathMtuConfig {
  readonly links: SortedMap<number, LinkOptions>
  readonly every: number
}

export interface PathMtuState {
  /** The largest packet to send on each path that is up. */
  readonly mtu: SortedMap<Path, number>
  readonly searches: SortedMap<Path, Search>
  readonly armed: SortedSet<Named>
}

type PathMtuGiven = Given<PathMtuConfig>
type PathMtuReading = Reading<PathMtuConfig, PathMtuState>
type PathMtuWork = Work<PathMtuConfig, PathMtuState>

type Reply = Rec & { readonly kind: 'reply'; readonly path: Path }
const reply = (path: Path): Reply => reply$({ kind: 'reply', path })

type Again = Rec & { readonly kind: 'again'; readonly path: Path }
const again = (path: Path): Again => again$({ kind: 'again', path })

/** The state before `start`. */
function freshOfPathMtu(): PathMtuState {
  return {
    mtu: emptyMap<Path, number>(),
    searches: emptyMap<Path, Search>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfPathMtu(state: PathMtuState): Open<PathMtuState> {
  return {
    mtu: state.mtu,
    searches: state.searches,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfPathMtu(name: string): Reaction<PathMtuWork> {
  return match<string, Reaction<PathMtuWork>>(name)
    .with('start', () => () => {})
    .with('LinkUp', () => (x, { body }) => onLinkUp(x, body as LinkUp))
    .with('again', () => (x, { body }) => onAgain(x, body as Again))
    .with('LinkDown', () => (x, { body }) => onLinkDown(x, body as LinkDown))
    .with('GotProbe', () => (x, { body }) => onGotProbe(x, body as GotProbe))
    .with('GotProbeReply', () => (x, { body }) => onGotProbeReply(x, body as GotProbeReply))
    .with('reply', () => (x, { body }) => onReply(x, body as Reply))
    .otherwise(() => ignoring('not handled here'))
}

function onLinkUp(x: PathMtuWork, { path }: LinkUp): void {
  const { config, state } = x
  state.mtu = x.wrote(4, put(state.mtu, path, valueAt(config.links, path.link, '326:18').leastMtu))
  begin(x, path)
}

function onAgain(x: PathMtuWork, { path }: Again): void {
  begin(x, path)
}

function onLinkDown(x: PathMtuWork, { path }: LinkDown): void {
  const { state } = x
  state.mtu = x.wrote(5, dropKeys(state.mtu, setOf<Path>([path])))
  state.searches = x.wrote(6, dropKeys(state.searches, setOf<Path>([path])))
  x.cancel(reply(path))
  x.cancel(again(path))
}

function onGotProbe(x: PathMtuWork, { path, bytes }: GotProbe): void {
  x.emit(SendProbeReply$({ kind: 'SendProbeReply', path, bytes }))
}

function onGotProbeReply(x: PathMtuWork, { path, bytes }: GotProbeReply): void {
  const { state } = x
  // no probe of this size is under way
  if (!x.asked(
    7,
    has(state.searches, path) && valueAt(state.searches, path, '339:31').trying === bytes,
  )) return x.refuse(7)
  x.cancel(reply(path))
  state.mtu = x.wrote(8, put(state.mtu, path, Math.max(valueAt(state.mtu, path, '341:22'), bytes)))
  narrow(x, path, alter(valueAt(state.searches, path, '342:18'), { good: bytes }))
}

function onReply(x: PathMtuWork, { path }: Reply): void {
  const { state } = x
  const search = valueAt(state.searches, path, '345:18')
  if (x.asked(9, search.trying <= valueAt(state.mtu, path, '346:25'))) {
    state.mtu = x.wrote(10, put(state.mtu, path, search.good))
  }
  narrow(x, path, alter(search, { bad: search.trying }))
}

function begin(x: PathMtuWork, path: Path): void {
  const { config, state } = x
  const options = valueAt(config.links, path.link, '351:19')
  probe(
    x,
    path,
    Search$({
      good: options.leastMtu,
      bad: int(options.mostMtu + 1, '352:53'),
      trying: options.mostMtu,
      before: valueAt(state.mtu, path, '352:107'),
    }),
  )
}

function narrow(x: PathMtuWork, path: Path, search: Search): void {
  const { config, state } = x
  if (x.asked(0, int(search.bad - search.good, '355:8') > 1)) {
    probe(x, path, alter(search, { trying: div(int(search.good + search.bad, '356:42'), 2, '356:41') }))
  } else {
    state.searches = x.wrote(1, dropKeys(state.searches, setOf<Path>([path])))
    x.arm(again(path), config.every)
    if (x.asked(2, valueAt(state.mtu, path, '360:10') !== search.before)) {
      x.emit(MtuChanged$({ kind: 'MtuChanged', path, bytes: valueAt(state.mtu, path, '360:68') }))
    }
  }
}

function probe(x: PathMtuWork, path: Path, search: Search): void {
  const { config, state } = x
  state.searches = x.wrote(3, put(state.searches, path, search))
  x.emit(SendProbe$({ kind: 'SendProbe', path, bytes: search.trying }))
  x.arm(reply(path), delay(valueAt(config.links, path.link, '366:25').timeout, '366:5'))
}

const settingsOfPathMtu: Settings<PathMtuConfig> = {
  fields: [
    { name: 'links', shape: { kind: 'map', key: { kind: 'int' }, of: LinkOptionsShape }, optional: false },
    { name: 'every', shape: { kind: 'duration' }, optional: true },
  ],
  defaults: {
    every: () => 30000,
  },
  requires: [],
}

const sitesOfPathMtu: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 355, column: 8, text: 'search.bad - search.good > 1' },
  /* 1 */ { kind: 'assign', file, line: 358, column: 7, text: 'searches := searches - { path }', field: 'searches' },
  /* 2 */ { kind: 'if', file, line: 360, column: 10, text: 'mtu[path] != search.before' },
  /* 3 */ { kind: 'assign', file, line: 364, column: 5, text: 'searches[path] := search', field: 'searches' },
  /* 4 */ { kind: 'assign', file, line: 326, column: 5, text: 'mtu[path] := config.links[path.link].leastMtu', field: 'mtu' },
  /* 5 */ { kind: 'assign', file, line: 331, column: 5, text: 'mtu := mtu - { path }', field: 'mtu' },
  /* 6 */ { kind: 'assign', file, line: 332, column: 5, text: 'searches := searches - { path }', field: 'searches' },
  /* 7 */ { kind: 'when', file, line: 339, column: 10, text: 'path in searches and searches[path].trying == bytes', reason: 'no probe of this size is under way' },
  /* 8 */ { kind: 'assign', file, line: 341, column: 5, text: 'mtu[path] := max(mtu[path], bytes)', field: 'mtu' },
  /* 9 */ { kind: 'if', file, line: 346, column: 8, text: 'search.trying <= mtu[path]' },
  /* 10 */ { kind: 'assign', file, line: 346, column: 37, text: 'mtu[path] := search.good', field: 'mtu' },
]

const rulesOfPathMtu: Rules<PathMtuConfig, PathMtuState> = {
  state: [
    { name: 'mtu', shape: { kind: 'map', key: PathShape, of: { kind: 'int' } }, durable: false },
    { name: 'searches', shape: { kind: 'map', key: PathShape, of: SearchShape }, durable: false },
  ],
  fresh: freshOfPathMtu,
  react: reactOfPathMtu,
  draft: (before, write) => produce<PathMtuState, Open<PathMtuState>>(before, write),
}

/**
 * Probes the largest size first, and then bisects. Each path has its own search, so an unresponsive path delays no other.
 */
export const PathMtu: Machine<PathMtuConfig, PathMtuState, {
  hears: LinkUp | LinkDown | GotProbe | GotProbeReply,
  emits: MtuChanged | SendProbe | SendProbeReply,
  messages: never,
}> = {
  kind: 'machine',
  name: 'PathMtu',
  module: 'totem/knet',
  hash: $hashes['totem/knet.PathMtu'],
  config: settingsOfPathMtu.fields,
  phases: [],
  state: rulesOfPathMtu.state,
  timers: [
    { kind: 'record', name: 'reply', tag: true, fields: [{ name: 'path', shape: PathShape }] },
    { kind: 'record', name: 'again', tag: true, fields: [{ name: 'path', shape: PathShape }] },
  ],
  receives: [],
  hears: [LinkUpShape, LinkDownShape, GotProbeShape, GotProbeReplyShape],
  sends: [],
  emits: [MtuChangedShape, SendProbeShape, SendProbeReplyShape],
  sites: sitesOfPathMtu,
  rules: rulesOfPathMtu,
  configure: (self, given) => configure(settingsOfPathMtu, self, given),
  initial: (context, kept) => firstState(rulesOfPathMtu, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfPathMtu, context, state, input, watch),
  quick: quickStep(rulesOfPathMtu, copyOfPathMtu),
}

export interface RekeyingConfig {
  /** How long older generations are kept for frames in flight. */
  readonly linger: number
}

export interface RekeyingState {
  readonly oldest: number
  readonly newest: number
  /** The generation to encrypt with for each peer, where it is not `oldest`. */
  readonly using: SortedMap<NodeId, number>
  readonly paths: SortedSet<Path>
  readonly armed: SortedSet<Named>
}

type RekeyingGiven = Given<RekeyingConfig>
type RekeyingReading = Reading<RekeyingConfig, RekeyingState>
type RekeyingWork = Work<RekeyingConfig, RekeyingState>

const linger: Named = linger$({ kind: 'linger' })

/** The state before `start`. */
function freshOfRekeying(): RekeyingState {
  return {
    oldest: 0,
    newest: 0,
    using: emptyMap<NodeId, number>(),
    paths: emptySet<Path>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfRekeying(state: RekeyingState): Open<RekeyingState> {
  return {
    oldest: state.oldest,
    newest: state.newest,
    using: state.using,
    paths: state.paths,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfRekeying(name: string): Reaction<RekeyingWork> {
  return match<string, Reaction<RekeyingWork>>(name)
    .with('start', () => () => {})
    .with('LinkUp', () => (x, { body }) => onLinkUpOfRekeying(x, body as LinkUp))
    .with('LinkDown', () => (x, { body }) => onLinkDownOfRekeying(x, body as LinkDown))
    .with('KeyLoaded', () => x => onKeyLoaded(x))
    .with('KeyActivated', () => x => onKeyActivated(x))
    .with('KeyUsed', () => (x, { body }) => onKeyUsed(x, body as KeyUsed))
    .with('linger', () => x => onLinger(x))
    .otherwise(() => ignoring('not handled here'))
}

function onLinkUpOfRekeying(x: RekeyingWork, { path }: LinkUp): void {
  const { state } = x
  state.paths = x.wrote(3, union(state.paths, setOf<Path>([path])))
  review(x)
}

function onLinkDownOfRekeying(x: RekeyingWork, { path }: LinkDown): void {
  const { state } = x
  state.paths = x.wrote(4, without(state.paths, setOf<Path>([path])))
  review(x)
}

function onKeyLoaded(x: RekeyingWork): void {
  const { state } = x
  state.newest = x.wrote(5, int(state.newest + 1, '408:15'))
  review(x)
}

function onKeyActivated(x: RekeyingWork): void {
  const { state } = x
  if (!x.asked(6, state.oldest < state.newest)) return x.refuse(6) // no new key was loaded
  for (const path of state.paths.items) {
    const key = path.peer
    state.using = x.wrote(7, put(state.using, key, state.newest))
  }
  review(x)
}

function onKeyUsed(x: RekeyingWork, { peer, generation }: KeyUsed): void {
  const { state } = x
  // the peer already uses this generation or a later one
  if (!x.asked(8, generation > (get(state.using, peer) ?? state.oldest))) return x.refuse(8)
  state.using = x.wrote(9, put(state.using, peer, generation))
  review(x)
}

function onLinger(x: RekeyingWork): void {
  const { state } = x
  state.oldest = x.wrote(10, state.newest)
  state.using = x.wrote(11, emptyMap<NodeId, number>())
  x.emit(KeysRetired$({ kind: 'KeysRetired' }))
}

function review(x: RekeyingWork): void {
  const { config, state } = x
  if (!x.asked(0, state.oldest < state.newest)) return // there is one generation
  if (x.asked(1, !allFollow(x))) {
    x.cancel(linger)
  } else if (x.asked(2, !has(state.armed, linger))) {
    x.arm(linger, config.linger)
  }
}

function allFollow({ state }: RekeyingReading): boolean {
  return state.paths.items.every(path => get(state.using, path.peer) === state.newest)
}

const settingsOfRekeying: Settings<RekeyingConfig> = {
  fields: [
    { name: 'linger', shape: { kind: 'duration' }, optional: true },
  ],
  defaults: {
    linger: () => 3000,
  },
  requires: [],
}

const sitesOfRekeying: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 423, column: 10, text: 'oldest < newest', reason: 'there is one generation' },
  /* 1 */ { kind: 'if', file, line: 424, column: 8, text: 'not allFollow()' },
  /* 2 */ { kind: 'if', file, line: 424, column: 50, text: 'not armed(linger)' },
  /* 3 */ { kind: 'assign', file, line: 400, column: 5, text: 'paths := paths + { path }', field: 'paths' },
  /* 4 */ { kind: 'assign', file, line: 404, column: 5, text: 'paths := paths - { path }', field: 'paths' },
  /* 5 */ { kind: 'assign', file, line: 408, column: 5, text: 'newest := newest + 1', field: 'newest' },
  /* 6 */ { kind: 'when', file, line: 412, column: 10, text: 'oldest < newest', reason: 'no new key was loaded' },
  /* 7 */ { kind: 'assign', file, line: 413, column: 25, text: 'using[path.peer] := newest', field: 'using' },
  /* 8 */ { kind: 'when', file, line: 417, column: 10, text: 'generation > get(using, peer) ?? oldest', reason: 'the peer already uses this generation or a later one' },
  /* 9 */ { kind: 'assign', file, line: 418, column: 5, text: 'using[peer] := generation', field: 'using' },
  /* 10 */ { kind: 'assign', file, line: 427, column: 5, text: 'oldest := newest', field: 'oldest' },
  /* 11 */ { kind: 'assign', file, line: 428, column: 5, text: 'using := {}', field: 'using' },
]

const rulesOfRekeying: Rules<RekeyingConfig, RekeyingState> = {
  state: [
    { name: 'oldest', shape: { kind: 'int' }, durable: false },
    { name: 'newest', shape: { kind: 'int' }, durable: false },
    { name: 'using', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'paths', shape: { kind: 'set', of: PathShape }, durable: false },
  ],
  fresh: freshOfRekeying,
  react: reactOfRekeying,
  draft: (before, write) => produce<RekeyingState, Open<RekeyingState>>(before, write),
}

/**
 * Nodes load a new key one by one. The host encrypts for each peer with the newest generation that the peer has used, and also pings
 * with the newest generation of all. Older generations are retired once no reachable peer needs them.
 */
export const Rekeying: Machine<RekeyingConfig, RekeyingState, {
  hears: LinkUp | LinkDown | KeyLoaded | KeyActivated | KeyUsed,
  emits: KeysRetired,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Rekeying',
  module: 'totem/knet',
  hash: $hashes['totem/knet.Rekeying'],
  config: settingsOfRekeying.fields,
  phases: [],
  state: rulesOfRekeying.state,
  timers: [{ kind: 'record', name: 'linger', tag: true, fields: [] }],
  receives: [],
  hears: [LinkUpShape, LinkDownShape, KeyLoadedShape, KeyActivatedShape, KeyUsedShape],
  sends: [],
  emits: [KeysRetiredShape],
  sites: sitesOfRekeying,
  rules: rulesOfRekeying,
  configure: (self, given) => configure(settingsOfRekeying, self, given),
  initial: (context, kept) => firstState(rulesOfRekeying, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfRekeying, context, state, input, watch),
  quick: quickStep(rulesOfRekeying, copyOfRekeying),
}
