// Written by `npm run gen` from spec/groups/cpg.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  among,
  append,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  indices,
  intersect,
  only,
  pairs,
  put,
  size,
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
  onlyFor,
  takeStep,
} from '../../src/core/reduce.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import { type Activate, ActivateShape, type Turn, TurnShape } from '../totem/sync.ts'
import {
  type CpgReason,
  CpgReasonShape,
  type Deliver,
  DeliverShape,
  type FragmentPosition,
  type GroupPid,
  type Multicast,
  MulticastShape,
  type Payload,
  PayloadShape,
  type Regular,
  RegularShape,
  type Ring,
  RingShape,
  type SyncDone,
  SyncDoneShape,
  type Transitional,
  TransitionalShape,
} from '../totem/types.ts'

/**
 * Closed process groups, as in corosync's cpg.c (cpg_overview(3)). Processes join named groups, and receive membership changes and the
 * members' multicasts, including their own, in the ring's total order.
 *
 * Messages. Nodes multicast `ProcJoin`, `ProcLeave`, `GroupMcast` and fragments, and during a synchronisation `Downlist` and
 * `JoinList`. Clients use the `Cpg…` signals below.
 *
 * A normal run:
 *
 * 1. A client requests `CpgJoin`, and its node multicasts `ProcJoin`. On delivery, each node sends `CpgConfchg` to its members.
 * 2. `CpgMcast` becomes a `GroupMcast`, which each node passes to its members as `CpgDeliver`.
 * 3. On a new ring, each node multicasts its processes in `JoinList`. `Activate` removes the processes of lost nodes and adds new
 * ones.
 *
 * Invariants, checked by `Groups2` and the models derived from it (groups/models/cpg): nodes at the same point of the order know the
 * same processes (`sameProcesses`), each membership change matches its lists (`explained`), and members receive messages once, in one
 * order and without gaps (`once`, `ordered`, `unbroken`).
 *
 * Deliberate differences from corosync:
 *
 * - Lost nodes are computed since the last completed synchronisation, not since the previous ring. A node that was absent during an
 * interrupted synchronisation is therefore reported as left (mutant ForgetsWhoWasAway).
 * - A process that leaves receives its own leave and nothing after it. It may join again.
 * - The leave of an unknown process is not reported.
 * - The totem configuration is reported at each join, without a request.
 * - Requests during a synchronisation wait for its end, whereas corosync makes the client try again.
 * - The fragments of a large message enter the ring's queue together, so a new ring does not interrupt their sender.
 */

const file = 'spec/groups/cpg.mu'
const { int, itemAt, min, sum, unmatched, valueAt } = partialOps(file)

/** A member of a group, as it is reported to clients. */
export type Address = Rec & { readonly node: NodeId; readonly pid: number }

/** A process that joined or left, and the reason. */
export type Change = Rec & { readonly node: NodeId; readonly pid: number; readonly reason: CpgReason }

/** The result of a request. The names are those of cs_error_t. */
export type CpgResult = 'Ok' | 'TryAgain' | 'Exist' | 'NotExist' | 'Busy' | 'TooBig' | 'NotSupported'

/**
 * From a client, which the host identifies by a number: join a group as process `pid`. A client is in one group at a time.
 */
export type CpgJoin = Rec & {
  readonly kind: 'CpgJoin'
  readonly client: number
  readonly group: string
  readonly pid: number
}

export type CpgLeave = Rec & { readonly kind: 'CpgLeave'; readonly client: number }

/** Multicast this to the group; `size` is in bytes. */
export type CpgMcast = Rec & {
  readonly kind: 'CpgMcast'
  readonly client: number
  readonly body: string
  readonly size: number
}

/** A piece of a message, of at most `largest` bytes. */
export type Fragment = Rec & { readonly body: string; readonly size: number }

/** Multicast one message that is too large for `CpgMcast`. */
export type CpgMcastFragments = Rec & {
  readonly kind: 'CpgMcastFragments'
  readonly client: number
  readonly fragments: List<Fragment>
}

/** The client has finalised or disconnected. */
export type CpgFinalize = Rec & { readonly kind: 'CpgFinalize'; readonly client: number }

/** To a client: the result of its last request. */
export type CpgAnswer = Rec & { readonly kind: 'CpgAnswer'; readonly client: number; readonly result: CpgResult }

/** To members: a message, in parts to be put together. */
export type CpgDeliver = Rec & {
  readonly kind: 'CpgDeliver'
  readonly clients: SortedSet<number>
  readonly group: string
  readonly node: NodeId
  readonly pid: number
  readonly parts: List<string>
}

/** To members: the new membership of the group, and the processes that left and joined. */
export type CpgConfchg = Rec & {
  readonly kind: 'CpgConfchg'
  readonly clients: SortedSet<number>
  readonly group: string
  readonly members: SortedSet<Address>
  readonly left: SortedSet<Change>
  readonly joined: SortedSet<Change>
}

/** To members: the ring, once groups are synchronised on it. */
export type CpgTotemConfchg = Rec & {
  readonly kind: 'CpgTotemConfchg'
  readonly clients: SortedSet<number>
  readonly ring: Ring
  readonly members: SortedSet<NodeId>
}

/** A process of a group, by its node and its number there. */
export type Process = Rec & { readonly group: string; readonly node: NodeId; readonly pid: number }

/**
 * The state of a client's membership. `Closed` means that the client has disconnected and its leave is in flight.
 */
export type Membership = 'Joining' | 'Joined' | 'Leaving' | 'Closed'

export type Client = Rec & { readonly group: string; readonly pid: number; readonly membership: Membership }

/**
 * A message being reassembled: its parts so far, their size, and the clients that were members at its first fragment.
 */
export type Fragments = Rec & {
  readonly parts: List<string>
  readonly bytes: number
  readonly clients: SortedSet<number>
}

export const AddressShape: RecordShape = {
  kind: 'record',
  name: 'Address',
  tag: false,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'pid', shape: { kind: 'int' } }],
}

export const ChangeShape: RecordShape = {
  kind: 'record',
  name: 'Change',
  tag: false,
  fields: [
    { name: 'node', shape: { kind: 'node' } },
    { name: 'pid', shape: { kind: 'int' } },
    { name: 'reason', shape: CpgReasonShape },
  ],
}

export const CpgResultShape: EnumShape = {
  kind: 'enum',
  name: 'CpgResult',
  cases: [
    { name: 'Ok', fields: [] },
    { name: 'TryAgain', fields: [] },
    { name: 'Exist', fields: [] },
    { name: 'NotExist', fields: [] },
    { name: 'Busy', fields: [] },
    { name: 'TooBig', fields: [] },
    { name: 'NotSupported', fields: [] },
  ],
}

export const CpgJoinShape: RecordShape = {
  kind: 'record',
  name: 'CpgJoin',
  tag: true,
  fields: [
    { name: 'client', shape: { kind: 'int' } },
    { name: 'group', shape: { kind: 'text' } },
    { name: 'pid', shape: { kind: 'int' } },
  ],
}

export const CpgLeaveShape: RecordShape = {
  kind: 'record',
  name: 'CpgLeave',
  tag: true,
  fields: [{ name: 'client', shape: { kind: 'int' } }],
}

export const CpgMcastShape: RecordShape = {
  kind: 'record',
  name: 'CpgMcast',
  tag: true,
  fields: [
    { name: 'client', shape: { kind: 'int' } },
    { name: 'body', shape: { kind: 'text' } },
    { name: 'size', shape: { kind: 'int' } },
  ],
}

export const FragmentShape: RecordShape = {
  kind: 'record',
  name: 'Fragment',
  tag: false,
  fields: [{ name: 'body', shape: { kind: 'text' } }, { name: 'size', shape: { kind: 'int' } }],
}

export const CpgMcastFragmentsShape: RecordShape = {
  kind: 'record',
  name: 'CpgMcastFragments',
  tag: true,
  fields: [
    { name: 'client', shape: { kind: 'int' } },
    { name: 'fragments', shape: { kind: 'list', of: FragmentShape } },
  ],
}

export const CpgFinalizeShape: RecordShape = {
  kind: 'record',
  name: 'CpgFinalize',
  tag: true,
  fields: [{ name: 'client', shape: { kind: 'int' } }],
}

export const CpgAnswerShape: RecordShape = {
  kind: 'record',
  name: 'CpgAnswer',
  tag: true,
  fields: [{ name: 'client', shape: { kind: 'int' } }, { name: 'result', shape: CpgResultShape }],
}

export const CpgDeliverShape: RecordShape = {
  kind: 'record',
  name: 'CpgDeliver',
  tag: true,
  fields: [
    { name: 'clients', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'group', shape: { kind: 'text' } },
    { name: 'node', shape: { kind: 'node' } },
    { name: 'pid', shape: { kind: 'int' } },
    { name: 'parts', shape: { kind: 'list', of: { kind: 'text' } } },
  ],
}

export const CpgConfchgShape: RecordShape = {
  kind: 'record',
  name: 'CpgConfchg',
  tag: true,
  fields: [
    { name: 'clients', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'group', shape: { kind: 'text' } },
    { name: 'members', shape: { kind: 'set', of: AddressShape } },
    { name: 'left', shape: { kind: 'set', of: ChangeShape } },
    { name: 'joined', shape: { kind: 'set', of: ChangeShape } },
  ],
}

export const CpgTotemConfchgShape: RecordShape = {
  kind: 'record',
  name: 'CpgTotemConfchg',
  tag: true,
  fields: [
    { name: 'clients', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'ring', shape: RingShape },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

export const ProcessShape: RecordShape = {
  kind: 'record',
  name: 'Process',
  tag: false,
  fields: [
    { name: 'group', shape: { kind: 'text' } },
    { name: 'node', shape: { kind: 'node' } },
    { name: 'pid', shape: { kind: 'int' } },
  ],
}

export const MembershipShape: EnumShape = {
  kind: 'enum',
  name: 'Membership',
  cases: [
    { name: 'Joining', fields: [] },
    { name: 'Joined', fields: [] },
    { name: 'Leaving', fields: [] },
    { name: 'Closed', fields: [] },
  ],
}

export const ClientShape: RecordShape = {
  kind: 'record',
  name: 'Client',
  tag: false,
  fields: [
    { name: 'group', shape: { kind: 'text' } },
    { name: 'pid', shape: { kind: 'int' } },
    { name: 'membership', shape: MembershipShape },
  ],
}

export const FragmentsShape: RecordShape = {
  kind: 'record',
  name: 'Fragments',
  tag: false,
  fields: [
    { name: 'parts', shape: { kind: 'list', of: { kind: 'text' } } },
    { name: 'bytes', shape: { kind: 'int' } },
    { name: 'clients', shape: { kind: 'set', of: { kind: 'int' } } },
  ],
}

const Ring$ = maker<Ring>('rep', 'seq')
const CpgAnswer$ = maker<CpgAnswer>('kind', 'client', 'result')
const Client$ = maker<Client>('group', 'pid', 'membership')
const ProcJoin$ = maker<Payload>('kind', 'group', 'pid')
const ProcLeave$ = maker<Payload>('kind', 'group', 'pid', 'reason')
const GroupMcast$ = maker<Payload>('kind', 'group', 'pid', 'body', 'size')
const GroupFragmentOf$ = maker<Payload>('kind', 'whole', 'group', 'pid', 'place', 'body', 'size')
const Process$ = maker<Process>('group', 'node', 'pid')
const Downlist$ = maker<Payload>('kind', 'before', 'left')
const Multicast$ = maker<Multicast>('kind', 'payload')
const GroupPid$ = maker<GroupPid>('group', 'pid')
const JoinList$ = maker<Payload>('kind', 'processes')
const Change$ = maker<Change>('node', 'pid', 'reason')
const CpgTotemConfchg$ = maker<CpgTotemConfchg>('kind', 'clients', 'ring', 'members')
const Address$ = maker<Address>('node', 'pid')
const CpgConfchg$ = maker<CpgConfchg>('kind', 'clients', 'group', 'members', 'left', 'joined')
const CpgDeliver$ = maker<CpgDeliver>('kind', 'clients', 'group', 'node', 'pid', 'parts')
const Fragments$ = maker<Fragments>('parts', 'bytes', 'clients')

const Membership$Joining$Joined = setOf<Membership>(['Joining', 'Joined'])
const Membership$Joined$Leaving = setOf<Membership>(['Joined', 'Leaving'])
const Membership$Leaving$Closed = setOf<Membership>(['Leaving', 'Closed'])

/** The largest message that a client hands in: libcpg's buffer holds 1 MiB, of which 1 KiB is for headers. */
export const largest: number = 1047552

/** No message that comes in fragments is larger; a longer one is dropped. */
export const largestWhole: number = 16777216

/** The size of a message's headers, in bytes. */
export const overhead: number = 200

/** The number of requests that may wait for the end of a synchronisation. A leave is queued even beyond it. */
export const mostHeld: number = 1000

export function inGroup(all: SortedSet<Process>, group: string): SortedSet<Process> {
  return only(all, p => p.group === group)
}

export interface CpgConfig {
  /** Whether this node has process groups. */
  readonly enabled: boolean
  /** The number of bytes that this node's clients may have in flight before they get `TryAgain`. */
  readonly underWay: number
}

export interface CpgState {
  /** The clients of this node that are in a group, or on their way in or out. */
  readonly clients: SortedMap<number, Client>
  /** The processes of all groups on all nodes. */
  readonly processes: SortedSet<Process>
  readonly ring: Ring
  readonly members: SortedSet<NodeId>
  /** The members at the last completed synchronisation. `along` holds those that were in every ring since. */
  readonly settled: SortedSet<NodeId>
  readonly along: SortedSet<NodeId>
  /** The processes that members have listed in this synchronisation. */
  readonly listed: SortedSet<Process>
  readonly synchronised: boolean
  /** The messages that wait for the end of the synchronisation. */
  readonly held: List<Payload>
  /** The bytes, including overhead, that this node's clients have sent and that have not been delivered back yet. */
  readonly owed: number
  readonly fragments: SortedMap<Process, Fragments>
  readonly armed: SortedSet<Named>
}

type CpgGiven = Given<CpgConfig>
type CpgReading = Reading<CpgConfig, CpgState>
type CpgWork = Work<CpgConfig, CpgState>

/** The state before `start`. */
function fresh({ self }: CpgGiven): CpgState {
  return {
    clients: emptyMap<number, Client>(),
    processes: emptySet<Process>(),
    ring: Ring$({ rep: self, seq: 0 }),
    members: emptySet<NodeId>(),
    settled: emptySet<NodeId>(),
    along: emptySet<NodeId>(),
    listed: emptySet<Process>(),
    synchronised: false,
    held: List.of<Payload>(),
    owed: 0,
    fragments: emptyMap<Process, Fragments>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: CpgState): Open<CpgState> {
  return {
    clients: state.clients,
    processes: state.processes,
    ring: state.ring,
    members: state.members,
    settled: state.settled,
    along: state.along,
    listed: state.listed,
    synchronised: state.synchronised,
    held: state.held,
    owed: state.owed,
    fragments: state.fragments,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<CpgWork> {
  return match<string, Reaction<CpgWork>>(name)
    .with('start', () => () => {})
    .with('CpgJoin', () => (x, { body }) => onCpgJoin(x, body as CpgJoin))
    .with('CpgLeave', () => (x, { body }) => onCpgLeave(x, body as CpgLeave))
    .with('CpgMcast', () => (x, { body }) => onCpgMcast(x, body as CpgMcast))
    .with('CpgMcastFragments', () => (x, { body }) => onCpgMcastFragments(x, body as CpgMcastFragments))
    .with('CpgFinalize', () => (x, { body }) => onCpgFinalize(x, body as CpgFinalize))
    .with('Deliver', () => onlyFor(
      'payload',
      ['ProcJoin', 'ProcLeave', 'JoinList', 'GroupMcast', 'GroupFragment', 'GroupFragmentOf'],
      'the message is for another service, or is a downlist, which each node computes itself',
      (x, { body }) => onDeliver(x, body as Deliver),
    ))
    .with('Transitional', () => (x, { body }) => onTransitional(x, body as Transitional))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Turn', () => (x, { body }) => onTurn(x, body as Turn))
    .with('Activate', () => (x, { body }) => onActivate(x, body as Activate))
    .with('SyncDone', () => x => onSyncDone(x))
    .otherwise(() => ignoring('not handled here'))
}

function onCpgJoin(x: CpgWork, { client, group, pid }: CpgJoin): void {
  const { state } = x
  const result = admission(x, client, group, pid)
  x.emit(CpgAnswer$({ kind: 'CpgAnswer', client, result }))
  if (!x.asked(23, result === 'Ok')) return x.refuse(23) // it may not join now
  state.clients = x.wrote(24, put(state.clients, client, Client$({ group, pid, membership: 'Joining' })))
  sendOrHold(x, ProcJoin$({ kind: 'ProcJoin', group, pid }))
}

function onCpgLeave(x: CpgWork, { client }: CpgLeave): void {
  const { state } = x
  const mine = get(state.clients, client)
  matched: {
    if (mine !== null) {
      if (x.asked(25, mine.membership === 'Joined')) {
        state.clients = x.wrote(
          26,
          put(state.clients, client, alter(valueAt(state.clients, client, '137:9'), { membership: 'Leaving' })),
        )
        sendOrHold(x, ProcLeave$({ kind: 'ProcLeave', group: mine.group, pid: mine.pid, reason: 'ByLeave' }))
        x.emit(CpgAnswer$({ kind: 'CpgAnswer', client, result: 'Ok' }))
        break matched
      }
    }
    if (mine !== null) {
      x.emit(CpgAnswer$({ kind: 'CpgAnswer', client, result: mine.membership === 'Joining' ? 'Busy' : 'NotExist' }))
      break matched
    }
    if (mine === null) {
      x.emit(CpgAnswer$({ kind: 'CpgAnswer', client, result: 'NotExist' }))
      break matched
    }
    unmatched('135:5')
  }
}

function onCpgMcast(x: CpgWork, { client, body: body2, size: bytes }: CpgMcast): void {
  const { state } = x
  const mine = get(state.clients, client)
  matched: {
    if (mine !== null) {
      if (x.asked(27, among<Membership>(mine.membership, 'Joining', 'Joined'))) {
        const result: CpgResult = (bytes > largest ? 'TooBig' : capacity(x, bytes)) as CpgResult
        x.emit(CpgAnswer$({ kind: 'CpgAnswer', client, result }))
        if (!x.asked(28, result === 'Ok')) return x.refuse(28) // the message is too large, or the send queue is full
        state.owed = x.wrote(29, int(int(state.owed + bytes, '152:17') + overhead, '152:17'))
        sendOrHold(x, GroupMcast$({ kind: 'GroupMcast', group: mine.group, pid: mine.pid, body: body2, size: bytes }))
        break matched
      }
    }
    {
      x.emit(CpgAnswer$({ kind: 'CpgAnswer', client, result: 'NotExist' }))
      break matched
    }
  }
}

function onCpgMcastFragments(x: CpgWork, { client, fragments: all }: CpgMcastFragments): void {
  const { state } = x
  const mine = get(state.clients, client)
  matched: {
    if (mine !== null) {
      if (x.asked(30, among<Membership>(mine.membership, 'Joining', 'Joined'))) {
        const whole = sum(all.items.map(one => one.size), '162:21')
        const fits = size(all) > 1 && whole <= largestWhole && all.items.every(one2 => one2.size <= largest)
        const result: CpgResult = (fits ? capacity(x, whole) : 'TooBig') as CpgResult
        x.emit(CpgAnswer$({ kind: 'CpgAnswer', client, result }))
        if (!x.asked(31, result === 'Ok')) return x.refuse(31) // the message is too large, or the send queue is full
        state.owed = x.wrote(32, int(int(state.owed + whole, '167:17') + int(size(all) * overhead, '167:32'), '167:17'))
        for (const i of indices(all).items) {
          const place: FragmentPosition = (i === 0
            ? 'FirstFragment'
            : int(i + 1, '169:60') < size(all) ? 'NextFragment' : 'LastFragment') as FragmentPosition
          sendOrHold(
            x,
            GroupFragmentOf$({
              kind: 'GroupFragmentOf',
              whole,
              group: mine.group,
              pid: mine.pid,
              place,
              body: itemAt(all, i, '170:74').body,
              size: itemAt(all, i, '170:87').size,
            }),
          )
        }
        break matched
      }
    }
    {
      x.emit(CpgAnswer$({ kind: 'CpgAnswer', client, result: 'NotExist' }))
      break matched
    }
  }
}

function onCpgFinalize(x: CpgWork, { client }: CpgFinalize): void {
  const { state } = x
  if (!x.asked(33, get(state.clients, client) !== null)) return x.refuse(33) // it was in no group
  const mine = get(state.clients, client)
  if (mine !== null) {
    if (x.asked(34, mine.membership !== 'Leaving')) {
      sendOrHold(x, ProcLeave$({ kind: 'ProcLeave', group: mine.group, pid: mine.pid, reason: 'ProcDown' }))
    }
    state.clients = x.wrote(
      35,
      put(state.clients, client, alter(valueAt(state.clients, client, '187:5'), { membership: 'Closed' })),
    )
  } else {}
}

function onDeliver(x: CpgWork, { payload, from: peer }: Deliver): void {
  const { config, self, state } = x
  if (payload.kind === 'ProcJoin') {
    const { group, pid } = payload
    enter(x, Process$({ group, node: peer, pid }))
  } else if (payload.kind === 'ProcLeave') {
    const { group: group2, pid: pid2, reason } = payload
    exit(x, Process$({ group: group2, node: peer, pid: pid2 }), reason)
  } else if (payload.kind === 'JoinList') {
    const { processes: theirs } = payload
    if (!x.asked(36, config.enabled)) return x.refuse(36) // there are no process groups here
    state.listed = x.wrote(
      37,
      union(state.listed, setOf<Process>(theirs.items.map(p => Process$({ group: p.group, node: peer, pid: p.pid })))),
    )
  } else if (payload.kind === 'GroupMcast') {
    const { group: group3, pid: pid3, body: body2, size: bytes } = payload
    if (x.asked(38, peer === self)) {
      state.owed = x.wrote(39, Math.max(0, int(int(state.owed - bytes, '229:42') - overhead, '229:42')))
    }
    deliver(x, group3, peer, pid3, List.of<string>(body2), listeners(x, group3))
  } else if (payload.kind === 'GroupFragment') {
    const { group: group4, pid: pid4, place, body: body3, size: bytes2 } = payload
    collect(x, Process$({ group: group4, node: peer, pid: pid4 }), place, body3, bytes2)
  } else if (payload.kind === 'GroupFragmentOf') {
    const { group: group5, pid: pid5, place: place2, body: body4, size: bytes3 } = payload
    collect(x, Process$({ group: group5, node: peer, pid: pid5 }), place2, body4, bytes3)
  } else {
    x.ignore('the message is for another service, or is a downlist, which each node computes itself')
  }
}

function onTransitional(x: CpgWork, { members: came }: Transitional): void {
  const { config, state } = x
  if (!x.asked(40, config.enabled)) return x.refuse(40) // there are no process groups here
  state.along = x.wrote(41, intersect(state.along, came))
}

function onRegular(x: CpgWork, { ring: installed, members: all }: Regular): void {
  const { config, state } = x
  if (!x.asked(42, config.enabled)) return x.refuse(42) // there are no process groups here
  state.ring = x.wrote(43, installed)
  state.members = x.wrote(44, all)
  state.listed = x.wrote(45, emptySet<Process>())
  state.synchronised = x.wrote(46, false)
}

/**
 * Multicasts the nodes that this node lost, for the others' logs, and then its own processes. The service id of CPG is 2.
 */
function onTurn(x: CpgWork, { service }: Turn): void {
  const { config, self, state } = x
  if (!x.asked(47, config.enabled && service === 2)) return x.refuse(47) // another service has its turn
  x.emit(Multicast$({
    kind: 'Multicast',
    payload: Downlist$({ kind: 'Downlist', before: size(state.settled), left: without(state.settled, state.along) }),
  }))
  const own = setOf<GroupPid>(
    state.processes.items.filter(p => p.node === self).map(p => GroupPid$({ group: p.group, pid: p.pid })),
  )
  if (x.asked(48, size(own) !== 0)) {
    x.emit(Multicast$({ kind: 'Multicast', payload: JoinList$({ kind: 'JoinList', processes: own }) }))
  }
}

/**
 * Removes the processes of lost nodes, adds those that members listed, and removes remote ones that no member listed.
 */
function onActivate(x: CpgWork, { service }: Activate): void {
  const { config, self, state } = x
  if (!x.asked(49, config.enabled && service === 2)) return x.refuse(49) // of another service
  const lost = without(state.settled, state.along)
  state.settled = x.wrote(50, state.members)
  state.along = x.wrote(51, state.members)
  remove(x, only(state.processes, p => has(lost, p.node)), 'NodeDown')
  const added = without(only(state.listed, p2 => p2.node !== self), state.processes)
  state.processes = x.wrote(52, union(state.processes, added))
  for (const [c, one] of pairs(state.clients)) {
    if (x.asked(53, isFirstOfGroup(x, c) && size(inGroup(added, one.group)) !== 0)) {
      reportChange(
        x,
        one.group,
        emptySet<Change>(),
        setOf<Change>(
          inGroup(added, one.group).items.map(p3 => Change$({ node: p3.node, pid: p3.pid, reason: 'NodeUp' })),
        ),
      )
    }
  }
  remove(x, without(only(state.processes, p4 => p4.node !== self), state.listed), 'ProcDown')
  state.listed = x.wrote(54, emptySet<Process>())
  const all = setOf<number>(
    pairs(state.clients).filter(([c2, one2]) => among<Membership>(one2.membership, 'Joined', 'Leaving')).map(
      ([c2, one2]) => c2
    ),
  )
  if (x.asked(55, size(all) !== 0)) {
    x.emit(CpgTotemConfchg$({ kind: 'CpgTotemConfchg', clients: all, ring: state.ring, members: state.members }))
  }
}

function onSyncDone(x: CpgWork): void {
  const { config, state } = x
  if (!x.asked(56, config.enabled)) return x.refuse(56) // there are no process groups here
  state.synchronised = x.wrote(57, true)
  for (const payload of state.held.items) {
    x.emit(Multicast$({ kind: 'Multicast', payload }))
  }
  state.held = x.wrote(58, List.of<Payload>())
}

/** Multicasts a message, or holds it until the groups are synchronised on this ring. */
function sendOrHold(x: CpgWork, payload: Payload): void {
  const { state } = x
  if (x.asked(0, state.synchronised)) {
    x.emit(Multicast$({ kind: 'Multicast', payload }))
  } else {
    state.held = x.wrote(1, append(state.held, payload))
  }
}

/** Reports a membership change to the local members. Local clients in `joined` become members here. */
function reportChange(x: CpgWork, group: string, left: SortedSet<Change>, joined: SortedSet<Change>): void {
  const { self, state } = x
  const here = setOf<number>(joined.items.filter(j => j.node === self).map(j => j.pid))
  const fresh2 = setOf<number>(
    pairs(state.clients).filter(
      ([c, one]) => one.group === group && one.membership === 'Joining' && has(here, one.pid)
    ).map(([c, one]) => c),
  )
  for (const c2 of fresh2.items) {
    state.clients = x.wrote(
      2,
      put(state.clients, c2, alter(valueAt(state.clients, c2, '209:22'), { membership: 'Joined' })),
    )
  }
  const recipients = listeners(x, group)
  if (x.asked(3, size(recipients) !== 0)) {
    const members = setOf<Address>(
      inGroup(state.processes, group).items.map(p => Address$({ node: p.node, pid: p.pid })),
    )
    x.emit(CpgConfchg$({ kind: 'CpgConfchg', clients: recipients, group, members, left, joined }))
  }
  if (x.asked(4, size(fresh2) !== 0)) {
    x.emit(CpgTotemConfchg$({ kind: 'CpgTotemConfchg', clients: fresh2, ring: state.ring, members: state.settled }))
  }
}

function enter(x: CpgWork, who: Process): void {
  const { config, state } = x
  if (!x.asked(5, config.enabled)) return // there are no process groups here
  if (!x.asked(6, !has(state.processes, who))) return // it is there already
  state.processes = x.wrote(7, union(state.processes, setOf<Process>([who])))
  reportChange(
    x,
    who.group,
    emptySet<Change>(),
    setOf<Change>([Change$({ node: who.node, pid: who.pid, reason: 'ByJoin' })]),
  )
}

function exit(x: CpgWork, who: Process, reason: CpgReason): void {
  const { self, state } = x
  const gone = setOf<number>(
    pairs(state.clients).filter(
      ([c, one]) => who.node === self &&
        one.group === who.group &&
        one.pid === who.pid &&
        among<Membership>(one.membership, 'Leaving', 'Closed')
    ).map(([c, one]) => c),
  )
  remove(x, setOf<Process>([who]), reason)
  state.clients = x.wrote(8, dropKeys(state.clients, gone))
}

/** Removes processes, and notifies each affected group once. */
function remove(x: CpgWork, gone: SortedSet<Process>, reason: CpgReason): void {
  const { state } = x
  const known = intersect(gone, state.processes)
  state.processes = x.wrote(9, without(state.processes, known))
  state.fragments = x.wrote(10, dropKeys(state.fragments, known))
  for (const [c, one] of pairs(state.clients)) {
    if (x.asked(11, isFirstOfGroup(x, c) && size(inGroup(known, one.group)) !== 0)) {
      reportChange(
        x,
        one.group,
        setOf<Change>(inGroup(known, one.group).items.map(p => Change$({ node: p.node, pid: p.pid, reason }))),
        emptySet<Change>(),
      )
    }
  }
}

/** Delivers a message to the local members, provided that the sender's node has a member in the group. */
function deliver(
  x: CpgWork,
  group: string,
  node: NodeId,
  pid: number,
  parts: List<string>,
  members: SortedSet<number>,
): void {
  const { state } = x
  if (!x.asked(12, size(members) !== 0)) return // nobody here is in this group
  // the sender's node has no member in the group
  if (!x.asked(13, state.processes.items.some(p => p.group === group && p.node === node))) return
  x.emit(CpgDeliver$({ kind: 'CpgDeliver', clients: members, group, node, pid, parts }))
}

/**
 * Reassembles a message, except for clients that joined after its first fragment. `GroupFragment` is a decoded `GroupFragmentOf`.
 */
function collect(x: CpgWork, who: Process, place: FragmentPosition, body2: string, bytes: number): void {
  const { self, state } = x
  if (x.asked(14, who.node === self)) {
    state.owed = x.wrote(15, Math.max(0, int(int(state.owed - bytes, '284:42') - overhead, '284:42')))
  }
  if (!x.asked(16, has(state.processes, who))) return // the sender is not in the group
  if (x.asked(17, place === 'FirstFragment')) {
    state.fragments = x.wrote(
      18,
      put(state.fragments, who, Fragments$({ parts: List.of<string>(body2), bytes, clients: listeners(x, who.group) })),
    )
  } else {
    const before2 = get(state.fragments, who)
    if (before2 === null) {
      // its beginning is missing
    } else {
      const now = Fragments$({
        parts: append(before2.parts, body2),
        bytes: int(before2.bytes + bytes, '292:73'),
        clients: before2.clients,
      })
      state.fragments = x.wrote(19, dropKeys(state.fragments, setOf<Process>([who])))
      if (!x.asked(20, now.bytes <= largestWhole)) return // it is too large
      if (x.asked(21, place === 'LastFragment')) {
        deliver(x, who.group, who.node, who.pid, now.parts, intersect(now.clients, listeners(x, who.group)))
      } else {
        state.fragments = x.wrote(22, put(state.fragments, who, now))
      }
    }
  }
}

function admission({ config, state }: CpgReading, client: number, group: string, pid: number): CpgResult {
  if (!config.enabled) {
    return 'NotSupported'
  }
  if (size(state.held) >= mostHeld) {
    return 'TryAgain'
  }
  if (valuesOf(state.clients).items.some(
    c => c.group === group && c.pid === pid && among<Membership>(c.membership, 'Leaving', 'Closed')
  )) {
    return 'TryAgain'
  }
  if (valuesOf(state.clients).items.some(c2 => c2.group === group && c2.pid === pid)) {
    return 'Exist'
  }
  const mine = get(state.clients, client)
  if (mine === null) return 'Ok'
  return mine.membership === 'Leaving' ? 'Busy' : 'Exist'
}

function capacity({ config, state }: CpgReading, bytes: number): CpgResult {
  const full = state.owed > 0 && int(int(state.owed + bytes, '178:29') + overhead, '178:29') > config.underWay
  return full || size(state.held) >= mostHeld ? 'TryAgain' : 'Ok'
}

/** The local clients that receive the events of a group. */
function listeners({ state }: CpgReading, group: string): SortedSet<number> {
  return setOf<number>(
    pairs(state.clients).filter(
      ([c, one]) => one.group === group && among<Membership>(one.membership, 'Joined', 'Leaving')
    ).map(([c, one]) => c),
  )
}

/** Whether a client is the lowest of its group on this node. Loops use this to visit each group once. */
function isFirstOfGroup({ state }: CpgReading, client: number): boolean {
  return client ===
    min(
      setOf<number>(
        pairs(state.clients).filter(([c, one]) => one.group === valueAt(state.clients, client, '203:64').group).map(
          ([c, one]) => c
        ),
      ),
      '203:15',
    )
}

const settings: Settings<CpgConfig> = {
  fields: [
    { name: 'enabled', shape: { kind: 'bool' }, optional: true },
    { name: 'underWay', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    enabled: () => false,
    underWay: () => 4194304,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 192, column: 8, text: 'synchronised' },
  /* 1 */ { kind: 'assign', file, line: 192, column: 56, text: 'held := append(held, payload)', field: 'held' },
  /* 2 */ { kind: 'assign', file, line: 209, column: 22, text: 'clients[c].membership := Joined', field: 'clients' },
  /* 3 */ { kind: 'if', file, line: 211, column: 8, text: 'recipients != {}' },
  /* 4 */ { kind: 'if', file, line: 215, column: 8, text: 'fresh != {}' },
  /* 5 */ { kind: 'when', file, line: 243, column: 10, text: 'config.enabled', reason: 'there are no process groups here' },
  /* 6 */ { kind: 'when', file, line: 244, column: 10, text: 'who not in processes', reason: 'it is there already' },
  /* 7 */ { kind: 'assign', file, line: 245, column: 5, text: 'processes := processes + { who }', field: 'processes' },
  /* 8 */ { kind: 'assign', file, line: 256, column: 5, text: 'clients := clients - gone', field: 'clients' },
  /* 9 */ { kind: 'assign', file, line: 262, column: 5, text: 'processes := processes - known', field: 'processes' },
  /* 10 */ { kind: 'assign', file, line: 263, column: 5, text: 'fragments := fragments - known', field: 'fragments' },
  /* 11 */ { kind: 'if', file, line: 265, column: 10, text: 'isFirstOfGroup(c) and inGroup(known, one.group) != {}' },
  /* 12 */ { kind: 'when', file, line: 277, column: 10, text: 'members != {}', reason: 'nobody here is in this group' },
  /* 13 */ { kind: 'when', file, line: 278, column: 10, text: 'exists p in processes: p.group == group and p.node == node', reason: 'the sender\'s node has no member in the group' },
  /* 14 */ { kind: 'if', file, line: 284, column: 8, text: 'who.node == self' },
  /* 15 */ { kind: 'assign', file, line: 284, column: 27, text: 'owed := max(0, owed - bytes - overhead)', field: 'owed' },
  /* 16 */ { kind: 'when', file, line: 285, column: 10, text: 'who in processes', reason: 'the sender is not in the group' },
  /* 17 */ { kind: 'if', file, line: 286, column: 8, text: 'place == FirstFragment' },
  /* 18 */ { kind: 'assign', file, line: 287, column: 7, text: 'fragments[who] := Fragments(parts: [body], bytes: bytes, clients: listeners(who.group))', field: 'fragments' },
  /* 19 */ { kind: 'assign', file, line: 293, column: 11, text: 'fragments := fragments - { who }', field: 'fragments' },
  /* 20 */ { kind: 'when', file, line: 294, column: 16, text: 'now.bytes <= largestWhole', reason: 'it is too large' },
  /* 21 */ { kind: 'if', file, line: 295, column: 14, text: 'place == LastFragment' },
  /* 22 */ { kind: 'assign', file, line: 298, column: 13, text: 'fragments[who] := now', field: 'fragments' },
  /* 23 */ { kind: 'when', file, line: 115, column: 10, text: 'result == Ok', reason: 'it may not join now' },
  /* 24 */ { kind: 'assign', file, line: 116, column: 5, text: 'clients[client] := Client(group: group, pid: pid, membership: Joining)', field: 'clients' },
  /* 25 */ { kind: 'where', file, line: 136, column: 24, text: 'mine.membership == Joined' },
  /* 26 */ { kind: 'assign', file, line: 137, column: 9, text: 'clients[client].membership := Leaving', field: 'clients' },
  /* 27 */ { kind: 'where', file, line: 148, column: 24, text: 'mine.membership in { Joining, Joined }' },
  /* 28 */ { kind: 'when', file, line: 151, column: 14, text: 'result == Ok', reason: 'the message is too large, or the send queue is full' },
  /* 29 */ { kind: 'assign', file, line: 152, column: 9, text: 'owed := owed + bytes + overhead', field: 'owed' },
  /* 30 */ { kind: 'where', file, line: 161, column: 24, text: 'mine.membership in { Joining, Joined }' },
  /* 31 */ { kind: 'when', file, line: 166, column: 14, text: 'result == Ok', reason: 'the message is too large, or the send queue is full' },
  /* 32 */ { kind: 'assign', file, line: 167, column: 9, text: 'owed := owed + whole + size(all) * overhead', field: 'owed' },
  /* 33 */ { kind: 'when', file, line: 183, column: 10, text: 'get(clients, client) is Some(mine)', reason: 'it was in no group' },
  /* 34 */ { kind: 'if', file, line: 184, column: 8, text: 'mine.membership != Leaving' },
  /* 35 */ { kind: 'assign', file, line: 187, column: 5, text: 'clients[client].membership := Closed', field: 'clients' },
  /* 36 */ { kind: 'when', file, line: 225, column: 14, text: 'config.enabled', reason: 'there are no process groups here' },
  /* 37 */ { kind: 'assign', file, line: 226, column: 9, text: 'listed := listed + { Process(group: p.group, node: peer, pid: p.pid) for p in theirs }', field: 'listed' },
  /* 38 */ { kind: 'if', file, line: 229, column: 12, text: 'peer == self' },
  /* 39 */ { kind: 'assign', file, line: 229, column: 27, text: 'owed := max(0, owed - bytes - overhead)', field: 'owed' },
  /* 40 */ { kind: 'when', file, line: 308, column: 10, text: 'config.enabled', reason: 'there are no process groups here' },
  /* 41 */ { kind: 'assign', file, line: 309, column: 5, text: 'along := along & came', field: 'along' },
  /* 42 */ { kind: 'when', file, line: 313, column: 10, text: 'config.enabled', reason: 'there are no process groups here' },
  /* 43 */ { kind: 'assign', file, line: 314, column: 5, text: 'ring := installed', field: 'ring' },
  /* 44 */ { kind: 'assign', file, line: 315, column: 5, text: 'members := all', field: 'members' },
  /* 45 */ { kind: 'assign', file, line: 316, column: 5, text: 'listed := {}', field: 'listed' },
  /* 46 */ { kind: 'assign', file, line: 317, column: 5, text: 'synchronised := false', field: 'synchronised' },
  /* 47 */ { kind: 'when', file, line: 322, column: 10, text: 'config.enabled and service == 2', reason: 'another service has its turn' },
  /* 48 */ { kind: 'if', file, line: 325, column: 8, text: 'own != {}' },
  /* 49 */ { kind: 'when', file, line: 330, column: 10, text: 'config.enabled and service == 2', reason: 'of another service' },
  /* 50 */ { kind: 'assign', file, line: 332, column: 5, text: 'settled := members', field: 'settled' },
  /* 51 */ { kind: 'assign', file, line: 333, column: 5, text: 'along := members', field: 'along' },
  /* 52 */ { kind: 'assign', file, line: 336, column: 5, text: 'processes := processes + added', field: 'processes' },
  /* 53 */ { kind: 'if', file, line: 338, column: 10, text: 'isFirstOfGroup(c) and inGroup(added, one.group) != {}' },
  /* 54 */ { kind: 'assign', file, line: 347, column: 5, text: 'listed := {}', field: 'listed' },
  /* 55 */ { kind: 'if', file, line: 349, column: 8, text: 'all != {}' },
  /* 56 */ { kind: 'when', file, line: 353, column: 10, text: 'config.enabled', reason: 'there are no process groups here' },
  /* 57 */ { kind: 'assign', file, line: 354, column: 5, text: 'synchronised := true', field: 'synchronised' },
  /* 58 */ { kind: 'assign', file, line: 356, column: 5, text: 'held := []', field: 'held' },
]

const rules: Rules<CpgConfig, CpgState> = {
  state: [
    { name: 'clients', shape: { kind: 'map', key: { kind: 'int' }, of: ClientShape }, durable: false },
    { name: 'processes', shape: { kind: 'set', of: ProcessShape }, durable: false },
    { name: 'ring', shape: RingShape, durable: false },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'settled', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'along', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'listed', shape: { kind: 'set', of: ProcessShape }, durable: false },
    { name: 'synchronised', shape: { kind: 'bool' }, durable: false },
    { name: 'held', shape: { kind: 'list', of: PayloadShape }, durable: false },
    { name: 'owed', shape: { kind: 'int' }, durable: false },
    { name: 'fragments', shape: { kind: 'map', key: ProcessShape, of: FragmentsShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<CpgState, Open<CpgState>>(before, write),
}

export const Cpg: Machine<CpgConfig, CpgState, {
  hears: CpgJoin
    | CpgLeave
    | CpgMcast
    | CpgMcastFragments
    | CpgFinalize
    | Deliver
    | Transitional
    | Regular
    | Turn
    | Activate
    | SyncDone,
  emits: Multicast | CpgConfchg | CpgTotemConfchg | CpgDeliver | CpgAnswer,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Cpg',
  module: 'groups/cpg',
  hash: $hashes['groups/cpg.Cpg'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [
    CpgJoinShape,
    CpgLeaveShape,
    CpgMcastShape,
    CpgMcastFragmentsShape,
    CpgFinalizeShape,
    DeliverShape,
    TransitionalShape,
    RegularShape,
    TurnShape,
    ActivateShape,
    SyncDoneShape,
  ],
  sends: [],
  emits: [MulticastShape, CpgConfchgShape, CpgTotemConfchgShape, CpgDeliverShape, CpgAnswerShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
