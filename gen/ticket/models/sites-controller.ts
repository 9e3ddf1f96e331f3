// Written by `npm run gen` from spec/ticket/models/sites-controller.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet } from '../../../src/core/ops.ts'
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
import { type SortedSet, maker } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type ClusterRequest,
  ClusterRequestShape,
  type RequestAnswered,
  RequestAnsweredShape,
  type SubmitRequest,
  SubmitRequestShape,
  type TicketStopped,
  TicketStoppedShape,
} from '../../cluster/messages.ts'
import { answersStopped, entryAfter, ticketOrder } from '../../cluster/ticket-requests.ts'
import { $hashes } from '../../hashes.ts'
import { type CibStopped, CibStoppedShape, type CibWrite, CibWriteShape } from '../../ticket/models/sites.ts'

/** The two sites of `sites`, with the real controller stack on the one node of site 1. Node 6 is its ring. */

const file = 'spec/ticket/models/sites-controller.mu'
const { int } = partialOps(file)

const SubmitRequest$ = maker<SubmitRequest>('kind', 'id', 'order')
const CibStopped$ = maker<CibStopped>('kind', 'call', 'stopped')

export interface TicketRequestsConfig {}

export interface TicketRequestsState {
  readonly requests: number
  /** The call that waits for its order, and that order. */
  readonly call: number
  readonly order: ClusterRequest | null
  readonly vacant: boolean
  readonly armed: SortedSet<Named>
}

type TicketRequestsGiven = Given<TicketRequestsConfig>
type TicketRequestsReading = Reading<TicketRequestsConfig, TicketRequestsState>
type TicketRequestsWork = Work<TicketRequestsConfig, TicketRequestsState>

/** The state before `start`. */
function fresh(): TicketRequestsState {
  return {
    requests: 0,
    call: 0,
    order: null,
    vacant: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: TicketRequestsState): Open<TicketRequestsState> {
  return {
    requests: state.requests,
    call: state.call,
    order: state.order,
    vacant: state.vacant,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<TicketRequestsWork> {
  return match<string, Reaction<TicketRequestsWork>>(name)
    .with('start', () => () => {})
    .with('CibWrite', () => (x, { body, from }) => onCibWrite(x, body as CibWrite, from))
    .with('TicketStopped', () => x => onTicketStopped(x))
    .with('Answer', () => (x, { body }) => onRequestAnswered(x, body as RequestAnswered))
    .otherwise(() => ignoring('not handled here'))
}

function onCibWrite(x: TicketRequestsWork, { wish, validFor, call: theirs }: CibWrite, member: NodeId): void {
  const { state } = x
  const next = ticketOrder('shop', wish !== 'Stop', wish === 'Standby', validFor)
  state.call = x.wrote(0, theirs)
  state.order = x.wrote(1, next)
  state.requests = x.wrote(2, int(state.requests + 1, '32:17'))
  if (x.asked(3, entryAfter(next) === false)) {
    state.vacant = x.wrote(4, false)
  }
  x.emit(SubmitRequest$({ kind: 'Ask', id: state.requests, order: next }))
}

function onTicketStopped(x: TicketRequestsWork): void {
  const { state } = x
  state.vacant = x.wrote(5, true)
}

function onRequestAnswered(x: TicketRequestsWork, { id, done: done2 }: RequestAnswered): void {
  const { state } = x
  if (!x.asked(6, state.order !== null)) return x.refuse(6) // the member times out
  const it = state.order
  if (it !== null) {
    if (!x.asked(7, done2 && id === state.requests)) return x.refuse(7) // the member times out
    x.send(CibStopped$({ kind: 'CibStopped', call: state.call, stopped: answersStopped(it, state.vacant) ?? false }), 1)
    state.order = x.wrote(8, null)
  } else {}
}

const settings: Settings<TicketRequestsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 30, column: 5, text: 'call := theirs', field: 'call' },
  /* 1 */ { kind: 'assign', file, line: 31, column: 5, text: 'order := Some(next)', field: 'order' },
  /* 2 */ { kind: 'assign', file, line: 32, column: 5, text: 'requests := requests + 1', field: 'requests' },
  /* 3 */ { kind: 'if', file, line: 33, column: 8, text: 'entryAfter(next) == Some(false)' },
  /* 4 */ { kind: 'assign', file, line: 33, column: 42, text: 'vacant := false', field: 'vacant' },
  /* 5 */ { kind: 'assign', file, line: 36, column: 22, text: 'vacant := true', field: 'vacant' },
  /* 6 */ { kind: 'when', file, line: 38, column: 10, text: 'order is Some(it) and done and id == requests', reason: 'the member times out' },
  /* 7 */ { kind: 'when', file, line: 38, column: 32, text: 'done and id == requests', reason: 'the member times out' },
  /* 8 */ { kind: 'assign', file, line: 40, column: 5, text: 'order := None', field: 'order' },
]

const rules: Rules<TicketRequestsConfig, TicketRequestsState> = {
  state: [
    { name: 'requests', shape: { kind: 'int' }, durable: false },
    { name: 'call', shape: { kind: 'int' }, durable: false },
    { name: 'order', shape: { kind: 'option', of: ClusterRequestShape }, durable: false },
    { name: 'vacant', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<TicketRequestsState, Open<TicketRequestsState>>(before, write),
}

/** The request `resources-ticket` on a node's control socket. */
export const TicketRequests: Machine<TicketRequestsConfig, TicketRequestsState, {
  hears: TicketStopped | RequestAnswered,
  emits: SubmitRequest,
  messages: CibWrite | CibStopped,
}> = {
  kind: 'machine',
  name: 'TicketRequests',
  module: 'ticket/models/sites-controller',
  hash: $hashes['ticket/models/sites-controller.TicketRequests'],
  imports: '29df42c1901e69cd',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [CibWriteShape],
  hears: [TicketStoppedShape, RequestAnsweredShape],
  sends: [CibStoppedShape],
  emits: [SubmitRequestShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
