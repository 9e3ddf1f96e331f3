// Written by `npm run gen` from spec/ticket/properties/convergence.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, meets, size } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker, same } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type Answered, AnsweredShape, type Result, type WriteTicket, WriteTicketShape } from '../../ticket/messages.ts'

/**
 * The liveness guarantee of tickets: once faults end, all members agree on the owner, and the service runs at one site if any site can
 * run it. `ActiveOnce` in `cluster/properties` states that it never runs at two.
 *
 * Assumptions:
 *
 * - A majority of the members is up and connected, and has its state. Other members, and the clusters of sites, may stay down. For a
 * manual ticket all members are up and have read their clusters, since they believe only a site's report about itself.
 * - A site can run the service if its member is up, its cluster has quorum, it does not bid 0, and its `attr-prereq` and
 * `before-acquire-handler` pass.
 * - The ticket is in use: a grant has succeeded, and no revoke was requested since. A manual ticket never fails over.
 * - No owner has to keep the ticket for safety. It has to while its resources may be active and it cannot see them stop: its cluster
 * node was killed or lost quorum under the running member, left the resources running, or left other nodes behind; or a
 * stop has failed and fencing still fails.
 */

const file = 'spec/ticket/properties/convergence.mu'

/** From the simulation, when faults have ended long enough ago and the assumptions hold. */
export type TicketSettled = Rec & {
  readonly kind: 'TicketSettled'
  readonly owners: SortedSet<NodeId | null>
  readonly inUse: boolean
  readonly able: SortedSet<NodeId>
  readonly serving: SortedSet<NodeId>
}

export const TicketSettledShape: RecordShape = {
  kind: 'record',
  name: 'TicketSettled',
  tag: true,
  fields: [
    { name: 'owners', shape: { kind: 'set', of: { kind: 'option', of: { kind: 'node' } } } },
    { name: 'inUse', shape: { kind: 'bool' } },
    { name: 'able', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'serving', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

const More$ = maker<Result>('kind')
const Revoking$ = maker<Result>('kind')

/** `owners` has the owner that each member names. */
export function agreeOnOwner(owners: SortedSet<NodeId | null>): boolean {
  return size(owners) <= 1
}

/** `able` are the sites that can run the service, and `serving` those that have the ticket in their cluster. */
export function isServed(inUse: boolean, able: SortedSet<NodeId>, serving: SortedSet<NodeId>): boolean {
  return !inUse || size(able) === 0 || meets(able, serving)
}

export interface TicketConvergesConfig {}

export interface TicketConvergesState {
  readonly armed: SortedSet<Named>
}

type TicketConvergesGiven = Given<TicketConvergesConfig>
type TicketConvergesReading = Reading<TicketConvergesConfig, TicketConvergesState>
type TicketConvergesWork = Work<TicketConvergesConfig, TicketConvergesState>

/** The state before `start`. */
function freshOfTicketConverges(): TicketConvergesState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfTicketConverges(state: TicketConvergesState): Open<TicketConvergesState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfTicketConverges(name: string): Reaction<TicketConvergesWork> {
  return match<string, Reaction<TicketConvergesWork>>(name)
    .with('start', () => () => {})
    .with('TicketSettled', () => (x, { body, at }) => onTicketSettled(x, body as TicketSettled, at))
    .otherwise(() => ignoring('not handled here'))
}

function onTicketSettled(x: TicketConvergesWork, { owners, inUse, able, serving }: TicketSettled, node: NodeId): void {
  x.assert(0, 'agreedOnOwner', agreeOnOwner(owners))
  x.assert(1, 'servedSomewhere', isServed(inUse, able, serving))
}

const settingsOfTicketConverges: Settings<TicketConvergesConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfTicketConverges: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 28, column: 27, text: 'agreeOnOwner(owners)' },
  /* 1 */ { kind: 'assert', file, line: 29, column: 29, text: 'isServed(inUse, able, serving)' },
]

const rulesOfTicketConverges: Rules<TicketConvergesConfig, TicketConvergesState> = {
  state: [],
  fresh: freshOfTicketConverges,
  react: reactOfTicketConverges,
  draft: (before, write) => produce<TicketConvergesState, Open<TicketConvergesState>>(before, write),
}

export const TicketConverges: Machine<TicketConvergesConfig, TicketConvergesState> = {
  kind: 'monitor',
  name: 'TicketConverges',
  module: 'ticket/properties/convergence',
  hash: $hashes['ticket/properties/convergence.TicketConverges'],
  config: settingsOfTicketConverges.fields,
  phases: [],
  state: rulesOfTicketConverges.state,
  timers: [],
  receives: [],
  hears: [TicketSettledShape],
  sends: [],
  emits: [],
  sites: sitesOfTicketConverges,
  rules: rulesOfTicketConverges,
  configure: (self, given) => configure(settingsOfTicketConverges, self, given),
  initial: (context, kept) => firstState(rulesOfTicketConverges, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfTicketConverges, context, state, input, watch),
  quick: quickStep(rulesOfTicketConverges, copyOfTicketConverges),
}

export interface TicketUseConfig {}

export interface TicketUseState {
  /** The site of the latest grant that was requested after the latest revoke. */
  readonly requestedAt: NodeId | null
  readonly inUse: boolean
  readonly armed: SortedSet<Named>
}

type TicketUseGiven = Given<TicketUseConfig>
type TicketUseReading = Reading<TicketUseConfig, TicketUseState>
type TicketUseWork = Work<TicketUseConfig, TicketUseState>

/** The state before `start`. */
function freshOfTicketUse(): TicketUseState {
  return {
    requestedAt: null,
    inUse: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfTicketUse(state: TicketUseState): Open<TicketUseState> {
  return {
    requestedAt: state.requestedAt,
    inUse: state.inUse,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfTicketUse(name: string): Reaction<TicketUseWork> {
  return match<string, Reaction<TicketUseWork>>(name)
    .with('start', () => () => {})
    .with('Answered', () => (x, { body, at }) => onAnswered(x, body as Answered, at))
    .with('WriteTicket', () => (x, { body, at }) => onWriteTicket(x, body as WriteTicket, at))
    .otherwise(() => ignoring('not handled here'))
}

function onAnswered(x: TicketUseWork, { result }: Answered, node: NodeId): void {
  const { state } = x
  if (x.asked(0, same(result, More$({ kind: 'More' })))) {
    state.requestedAt = x.wrote(1, node)
  }
  if (!x.asked(2, same(result, Revoking$({ kind: 'Revoking' })))) return x.refuse(2) // no revoke has begun
  state.requestedAt = x.wrote(3, null)
  state.inUse = x.wrote(4, false)
}

function onWriteTicket(x: TicketUseWork, { granted }: WriteTicket, node: NodeId): void {
  const { state } = x
  if (x.asked(5, granted && state.requestedAt === node)) {
    state.inUse = x.wrote(6, true)
  }
}

const settingsOfTicketUse: Settings<TicketUseConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfTicketUse: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 41, column: 8, text: 'result == More' },
  /* 1 */ { kind: 'assign', file, line: 41, column: 25, text: 'requestedAt := Some(node)', field: 'requestedAt' },
  /* 2 */ { kind: 'when', file, line: 42, column: 10, text: 'result == Revoking', reason: 'no revoke has begun' },
  /* 3 */ { kind: 'assign', file, line: 43, column: 5, text: 'requestedAt := None', field: 'requestedAt' },
  /* 4 */ { kind: 'assign', file, line: 44, column: 5, text: 'inUse := false', field: 'inUse' },
  /* 5 */ { kind: 'if', file, line: 47, column: 8, text: 'granted and requestedAt == Some(node)' },
  /* 6 */ { kind: 'assign', file, line: 47, column: 48, text: 'inUse := true', field: 'inUse' },
]

const rulesOfTicketUse: Rules<TicketUseConfig, TicketUseState> = {
  state: [
    { name: 'requestedAt', shape: { kind: 'option', of: { kind: 'node' } }, durable: false },
    { name: 'inUse', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfTicketUse,
  react: reactOfTicketUse,
  draft: (before, write) => produce<TicketUseState, Open<TicketUseState>>(before, write),
}

/** For models: whether the ticket is in use. */
export const TicketUse: Machine<TicketUseConfig, TicketUseState> = {
  kind: 'monitor',
  name: 'TicketUse',
  module: 'ticket/properties/convergence',
  hash: $hashes['ticket/properties/convergence.TicketUse'],
  config: settingsOfTicketUse.fields,
  phases: [],
  state: rulesOfTicketUse.state,
  timers: [],
  receives: [],
  hears: [AnsweredShape, WriteTicketShape],
  sends: [],
  emits: [],
  sites: sitesOfTicketUse,
  rules: rulesOfTicketUse,
  configure: (self, given) => configure(settingsOfTicketUse, self, given),
  initial: (context, kept) => firstState(rulesOfTicketUse, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfTicketUse, context, state, input, watch),
  quick: quickStep(rulesOfTicketUse, copyOfTicketUse),
}
