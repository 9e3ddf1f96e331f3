// Written by `npm run gen` from spec/ticket/properties/captures.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  dropKeys,
  emptyMap,
  emptySet,
  get,
  given,
  keepKeys,
  keepPairs,
  keysOf,
  put,
  size,
  subset,
  union,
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
import { type Rec, type SortedMap, type SortedSet, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import {
  type Delegate,
  DelegateShape,
  type DrainTicket,
  DrainTicketShape,
  type WriteTicket,
  WriteTicketShape,
} from '../../ticket/messages.ts'
import { type Unrecorded, UnrecordedShape } from '../../totem/recording.ts'

/**
 * The invariant for a packet capture of booth: a ticket never has two owners. A site owns it from the moment at which a majority has
 * acknowledged its heartbeat, for a whole lease or until it gives the ticket up. Times are those of the capture.
 */

const file = 'spec/ticket/properties/captures.mu'
const { int, valueAt } = partialOps(file)

/**
 * The first signal: the number of members that send in the capture, and the longest lease in it. A manual ticket has no lease.
 */
export type TicketWatched = Rec & {
  readonly kind: 'TicketWatched'
  readonly members: number
  readonly lease: number | null
}

export type HeartbeatSent = Rec & { readonly kind: 'HeartbeatSent' }

/** Emitted at the member that acknowledges. */
export type HeartbeatAcked = Rec & { readonly kind: 'HeartbeatAcked'; readonly owner: NodeId; readonly time: number }

/** Emitted at a member that sends a revoke or announces a release. */
export type TicketGivenBack = Rec & { readonly kind: 'TicketGivenBack' }

/** From `muster conform`, ahead of the signals of a recorded step: its time, by the clock of its node. */
export type RecordedAt = Rec & { readonly kind: 'RecordedAt'; readonly time: number }

export const TicketWatchedShape: RecordShape = {
  kind: 'record',
  name: 'TicketWatched',
  tag: true,
  fields: [
    { name: 'members', shape: { kind: 'int' } },
    { name: 'lease', shape: { kind: 'option', of: { kind: 'duration' } } },
  ],
}

export const HeartbeatSentShape: RecordShape = { kind: 'record', name: 'HeartbeatSent', tag: true, fields: [] }

export const HeartbeatAckedShape: RecordShape = {
  kind: 'record',
  name: 'HeartbeatAcked',
  tag: true,
  fields: [{ name: 'owner', shape: { kind: 'node' } }, { name: 'time', shape: { kind: 'duration' } }],
}

export const TicketGivenBackShape: RecordShape = { kind: 'record', name: 'TicketGivenBack', tag: true, fields: [] }

export const RecordedAtShape: RecordShape = {
  kind: 'record',
  name: 'RecordedAt',
  tag: true,
  fields: [{ name: 'time', shape: { kind: 'duration' } }],
}

export interface TicketLawsConfig {}

export interface TicketLawsState {
  readonly members: number
  readonly lease: number | null
  readonly acked: SortedMap<NodeId, SortedSet<NodeId>>
  /** The end of each owner's lease, or `None` for a manual ticket. */
  readonly owners: SortedMap<NodeId, number | null>
  readonly armed: SortedSet<Named>
}

type TicketLawsGiven = Given<TicketLawsConfig>
type TicketLawsReading = Reading<TicketLawsConfig, TicketLawsState>
type TicketLawsWork = Work<TicketLawsConfig, TicketLawsState>

/** The state before `start`. */
function freshOfTicketLaws(): TicketLawsState {
  return {
    members: 0,
    lease: null,
    acked: emptyMap<NodeId, SortedSet<NodeId>>(),
    owners: emptyMap<NodeId, number | null>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfTicketLaws(state: TicketLawsState): Open<TicketLawsState> {
  return {
    members: state.members,
    lease: state.lease,
    acked: state.acked,
    owners: state.owners,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfTicketLaws(name: string): Reaction<TicketLawsWork> {
  return match<string, Reaction<TicketLawsWork>>(name)
    .with('start', () => () => {})
    .with('TicketWatched', () => (x, { body, at }) => onTicketWatched(x, body as TicketWatched, at))
    .with('HeartbeatSent', () => (x, { at }) => onHeartbeatSent(x, at))
    .with('HeartbeatAcked', () => (x, { body, at }) => onHeartbeatAcked(x, body as HeartbeatAcked, at))
    .with('TicketGivenBack', () => (x, { at }) => onTicketGivenBack(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onTicketWatched(x: TicketLawsWork, { members: count, lease: longest }: TicketWatched, node: NodeId): void {
  const { state } = x
  state.members = x.wrote(0, count)
  state.lease = x.wrote(1, longest)
}

function onHeartbeatSent(x: TicketLawsWork, node: NodeId): void {
  const { state } = x
  state.acked = x.wrote(2, put(state.acked, node, setOf<NodeId>([node])))
}

function onHeartbeatAcked(x: TicketLawsWork, { owner, time }: HeartbeatAcked, node: NodeId): void {
  const { state } = x
  state.acked = x.wrote(
    3,
    put(state.acked, owner, union(get(state.acked, owner) ?? setOf<NodeId>([owner]), setOf<NodeId>([node]))),
  )
  // no majority yet
  if (!x.asked(4, 2 * size(valueAt(state.acked, owner, '31:19')) > state.members)) return x.refuse(4)
  state.owners = x.wrote(5, keepPairs(state.owners, (n, until) => n === owner || until === null || (until ?? 0) > time))
  x.assert(6, 'oneOwner', subset(keysOf(state.owners), setOf<NodeId>([owner])))
  state.owners = x.wrote(
    7,
    put(state.owners, owner, given(state.lease, it => it === null ? null : int(time + it, '36:26'))),
  )
}

function onTicketGivenBack(x: TicketLawsWork, node: NodeId): void {
  const { state } = x
  state.owners = x.wrote(8, dropKeys(state.owners, setOf<NodeId>([node])))
}

const settingsOfTicketLaws: Settings<TicketLawsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfTicketLaws: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 25, column: 5, text: 'members := count', field: 'members' },
  /* 1 */ { kind: 'assign', file, line: 26, column: 5, text: 'lease := longest', field: 'lease' },
  /* 2 */ { kind: 'assign', file, line: 28, column: 30, text: 'acked[node] := { node }', field: 'acked' },
  /* 3 */ { kind: 'assign', file, line: 30, column: 5, text: 'acked[owner] := (get(acked, owner) ?? { owner }) + { node }', field: 'acked' },
  /* 4 */ { kind: 'when', file, line: 31, column: 10, text: '2 * size(acked[owner]) > members', reason: 'no majority yet' },
  /* 5 */ { kind: 'assign', file, line: 32, column: 5, text: 'owners := { n: until for n, until in owners where n == owner or until == None or until ?? 0s > time }', field: 'owners' },
  /* 6 */ { kind: 'assert', file, line: 33, column: 22, text: 'keys(owners) subset { owner }' },
  /* 7 */ { kind: 'assign', file, line: 34, column: 5, text: 'owners[owner] := match lease { None => None Some(long) => Some(time + long) }', field: 'owners' },
  /* 8 */ { kind: 'assign', file, line: 39, column: 32, text: 'owners := owners - { node }', field: 'owners' },
]

const rulesOfTicketLaws: Rules<TicketLawsConfig, TicketLawsState> = {
  state: [
    { name: 'members', shape: { kind: 'int' }, durable: false },
    { name: 'lease', shape: { kind: 'option', of: { kind: 'duration' } }, durable: false },
    {
      name: 'acked',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    {
      name: 'owners',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'option', of: { kind: 'duration' } } },
      durable: false,
    },
  ],
  fresh: freshOfTicketLaws,
  react: reactOfTicketLaws,
  draft: (before, write) => produce<TicketLawsState, Open<TicketLawsState>>(before, write),
}

export const TicketLaws: Machine<TicketLawsConfig, TicketLawsState> = {
  kind: 'monitor',
  name: 'TicketLaws',
  module: 'ticket/properties/captures',
  hash: $hashes['ticket/properties/captures.TicketLaws'],
  config: settingsOfTicketLaws.fields,
  phases: [],
  state: rulesOfTicketLaws.state,
  timers: [],
  receives: [],
  hears: [TicketWatchedShape, HeartbeatSentShape, HeartbeatAckedShape, TicketGivenBackShape],
  sends: [],
  emits: [],
  sites: sitesOfTicketLaws,
  rules: rulesOfTicketLaws,
  configure: (self, given) => configure(settingsOfTicketLaws, self, given),
  initial: (context, kept) => firstState(rulesOfTicketLaws, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfTicketLaws, context, state, input, watch),
  quick: quickStep(rulesOfTicketLaws, copyOfTicketLaws),
}

export interface GrantsApartConfig {}

export interface GrantsApartState {
  readonly now: number
  readonly until: SortedMap<NodeId, number>
  readonly armed: SortedSet<Named>
}

type GrantsApartGiven = Given<GrantsApartConfig>
type GrantsApartReading = Reading<GrantsApartConfig, GrantsApartState>
type GrantsApartWork = Work<GrantsApartConfig, GrantsApartState>

/** The state before `start`. */
function freshOfGrantsApart(): GrantsApartState {
  return {
    now: 0,
    until: emptyMap<NodeId, number>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfGrantsApart(state: GrantsApartState): Open<GrantsApartState> {
  return {
    now: state.now,
    until: state.until,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfGrantsApart(name: string): Reaction<GrantsApartWork> {
  return match<string, Reaction<GrantsApartWork>>(name)
    .with('start', () => () => {})
    .with('RecordedAt', () => (x, { body, at }) => onRecordedAt(x, body as RecordedAt, at))
    .with('DrainTicket', () => (x, { body, at }) => onDrainTicket(x, body as DrainTicket, at))
    .with('WriteTicket', () => (x, { body, at }) => onWriteTicket(x, body as WriteTicket, at))
    .with('Delegate', () => (x, { body, at }) => onDelegate(x, body as Delegate, at))
    .with('Unrecorded', () => (x, { at }) => onUnrecorded(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onRecordedAt(x: GrantsApartWork, { time }: RecordedAt, node: NodeId): void {
  const { state } = x
  state.now = x.wrote(0, time)
}

function onDrainTicket(x: GrantsApartWork, { validFor }: DrainTicket, node: NodeId): void {
  const { state } = x
  state.until = x.wrote(1, put(state.until, node, int(state.now + validFor, '53:53')))
}

function onWriteTicket(x: GrantsApartWork, { granted, validFor }: WriteTicket, node: NodeId): void {
  const { state } = x
  state.until = x.wrote(2, dropKeys(state.until, setOf<NodeId>([node])))
  if (!x.asked(3, granted)) return x.refuse(3) // the ticket is revoked at that site
  x.assert(4, 'oneOwner', state.until.values.every(end => end <= state.now))
  state.until = x.wrote(5, put(state.until, node, int(state.now + validFor, '58:20')))
}

/**
 * An operator has confirmed that the site with a hold is off. If it is not, its next renewal violates the property.
 */
function onDelegate(x: GrantsApartWork, { command }: Delegate, node: NodeId): void {
  const { state } = x
  if (x.asked(6, command === 'ToEndHold')) {
    state.until = x.wrote(7, keepKeys(state.until, setOf<NodeId>([node])))
  }
}

function onUnrecorded(x: GrantsApartWork, node: NodeId): void {
  const { state } = x
  state.until = x.wrote(8, dropKeys(state.until, setOf<NodeId>([node])))
}

const settingsOfGrantsApart: Settings<GrantsApartConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfGrantsApart: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 52, column: 33, text: 'now := time', field: 'now' },
  /* 1 */ { kind: 'assign', file, line: 53, column: 38, text: 'until[node] := now + validFor', field: 'until' },
  /* 2 */ { kind: 'assign', file, line: 55, column: 5, text: 'until := until - { node }', field: 'until' },
  /* 3 */ { kind: 'when', file, line: 56, column: 10, text: 'granted', reason: 'the ticket is revoked at that site' },
  /* 4 */ { kind: 'assert', file, line: 57, column: 22, text: 'forall _, end in until: end <= now' },
  /* 5 */ { kind: 'assign', file, line: 58, column: 5, text: 'until[node] := now + validFor', field: 'until' },
  /* 6 */ { kind: 'if', file, line: 62, column: 8, text: 'command == ToEndHold' },
  /* 7 */ { kind: 'assign', file, line: 62, column: 31, text: 'until := until & { node }', field: 'until' },
  /* 8 */ { kind: 'assign', file, line: 64, column: 27, text: 'until := until - { node }', field: 'until' },
]

const rulesOfGrantsApart: Rules<GrantsApartConfig, GrantsApartState> = {
  state: [
    { name: 'now', shape: { kind: 'duration' }, durable: false },
    { name: 'until', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'duration' } }, durable: false },
  ],
  fresh: freshOfGrantsApart,
  react: reactOfGrantsApart,
  draft: (before, write) => produce<GrantsApartState, Open<GrantsApartState>>(before, write),
}

/**
 * For the traces of members. A site has the ticket until its member revokes it or the lease that it wrote ends, whether the member
 * runs, is paused or has died.
 */
export const GrantsApart: Machine<GrantsApartConfig, GrantsApartState> = {
  kind: 'monitor',
  name: 'GrantsApart',
  module: 'ticket/properties/captures',
  hash: $hashes['ticket/properties/captures.GrantsApart'],
  config: settingsOfGrantsApart.fields,
  phases: [],
  state: rulesOfGrantsApart.state,
  timers: [],
  receives: [],
  hears: [RecordedAtShape, DrainTicketShape, WriteTicketShape, DelegateShape, UnrecordedShape],
  sends: [],
  emits: [],
  sites: sitesOfGrantsApart,
  rules: rulesOfGrantsApart,
  configure: (self, given) => configure(settingsOfGrantsApart, self, given),
  initial: (context, kept) => firstState(rulesOfGrantsApart, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfGrantsApart, context, state, input, watch),
  quick: quickStep(rulesOfGrantsApart, copyOfGrantsApart),
}
