// Written by `npm run gen` from spec/cluster/models/ticket-members.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { emptySet } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type ApplyRequest,
  ApplyRequestShape,
  type ClusterRequest,
  type SubmitRequest,
  SubmitRequestShape,
} from '../../cluster/messages.ts'
import { $hashes } from '../../hashes.ts'

/** What a site knows of its ticket member, and tickets that an operator handles without one. */

const file = 'spec/cluster/models/ticket-members.mu'

/** An operator's commands. */
export type GiveTicket = Rec & { readonly kind: 'GiveTicket' }

export type TakeTicket = Rec & { readonly kind: 'TakeTicket' }

export type ActivateTicket = Rec & { readonly kind: 'ActivateTicket' }

export const GiveTicketShape: RecordShape = { kind: 'record', name: 'GiveTicket', tag: true, fields: [] }

export const TakeTicketShape: RecordShape = { kind: 'record', name: 'TakeTicket', tag: true, fields: [] }

export const ActivateTicketShape: RecordShape = { kind: 'record', name: 'ActivateTicket', tag: true, fields: [] }

const SetTicket$ = maker<ClusterRequest>('kind', 'ticket', 'granted', 'standby')
const SubmitRequest$ = maker<SubmitRequest>('kind', 'id', 'order')
const SetTicketStandby$ = maker<ClusterRequest>('kind', 'ticket', 'on')

export interface TicketOperatorConfig {}

export interface TicketOperatorState {
  /** The grant has been revoked since it was given. */
  readonly taken: boolean
  readonly armed: SortedSet<Named>
}

type TicketOperatorGiven = Given<TicketOperatorConfig>
type TicketOperatorReading = Reading<TicketOperatorConfig, TicketOperatorState>
type TicketOperatorWork = Work<TicketOperatorConfig, TicketOperatorState>

/** The state before `start`. */
function fresh(): TicketOperatorState {
  return {
    taken: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: TicketOperatorState): Open<TicketOperatorState> {
  return {
    taken: state.taken,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<TicketOperatorWork> {
  return match<string, Reaction<TicketOperatorWork>>(name)
    .with('start', () => () => {})
    .with('GiveTicket', () => x => onGiveTicket(x))
    .with('TakeTicket', () => x => onTakeTicket(x))
    .with('ActivateTicket', () => x => onActivateTicket(x))
    .with('Obey', () => (x, { body }) => onApplyRequest(x, body as ApplyRequest))
    .otherwise(() => ignoring('not handled here'))
}

function onGiveTicket(x: TicketOperatorWork): void {
  x.emit(SubmitRequest$({
    kind: 'Ask',
    id: 1,
    order: SetTicket$({ kind: 'SetTicket', ticket: 'shop', granted: true, standby: false }),
  }))
}

function onTakeTicket(x: TicketOperatorWork): void {
  x.emit(SubmitRequest$({
    kind: 'Ask',
    id: 2,
    order: SetTicket$({ kind: 'SetTicket', ticket: 'shop', granted: false, standby: false }),
  }))
}

function onActivateTicket(x: TicketOperatorWork): void {
  x.emit(SubmitRequest$({
    kind: 'Ask',
    id: 3,
    order: SetTicketStandby$({ kind: 'SetTicketStandby', ticket: 'shop', on: false }),
  }))
}

function onApplyRequest(x: TicketOperatorWork, { order, from: from2 }: ApplyRequest): void {
  const { state } = x
  matched: {
    if (order.kind === 'SetTicket') {
      const { granted } = order
      if (x.asked(0, !granted || from2 === 1)) {
        state.taken = x.wrote(1, !granted)
        break matched
      }
    }
    {
      break matched
    }
  }
}

const settings: Settings<TicketOperatorConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'where', file, line: 28, column: 47, text: 'not granted or from == 1' },
  /* 1 */ { kind: 'assign', file, line: 28, column: 75, text: 'taken := not granted', field: 'taken' },
]

const rules: Rules<TicketOperatorConfig, TicketOperatorState> = {
  state: [
    { name: 'taken', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<TicketOperatorState, Open<TicketOperatorState>>(before, write),
}

export const TicketOperator: Machine<TicketOperatorConfig, TicketOperatorState, {
  hears: GiveTicket | TakeTicket | ActivateTicket | ApplyRequest,
  emits: SubmitRequest,
  messages: never,
}> = {
  kind: 'machine',
  name: 'TicketOperator',
  module: 'cluster/models/ticket-members',
  hash: $hashes['cluster/models/ticket-members.TicketOperator'],
  imports: '34b7ea468d70df3c',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [GiveTicketShape, TakeTicketShape, ActivateTicketShape, ApplyRequestShape],
  sends: [],
  emits: [SubmitRequestShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
