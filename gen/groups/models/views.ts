// Written by `npm run gen` from spec/groups/models/views.mu. Do not edit.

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
  type ViewEvent,
  ViewEventShape,
  type ViewFinalize,
  ViewFinalizeShape,
  type ViewJoin,
  ViewJoinShape,
  type ViewLeave,
  ViewLeaveShape,
  type ViewSend,
  ViewSendShape,
} from '../../groups/views.ts'
import { $hashes } from '../../hashes.ts'
import { type ViewId, ViewIdShape } from '../../totem/types.ts'

/**
 * A group with views on nodes that run `Sync`, votequorum and the filter, with a client that joins and leaves. The sequencer of
 * groups/models/cpg replaces the ring.
 */

const file = 'spec/groups/models/views.mu'

/** Inputs from the environment, one for each request of the client. */
export type Come = Rec & { readonly kind: 'Come' }

export type Depart = Rec & { readonly kind: 'Depart' }

export type HangUp = Rec & { readonly kind: 'HangUp' }

export type Speak = Rec & { readonly kind: 'Speak' }

export type Resume = Rec & { readonly kind: 'Resume' }

export const ComeShape: RecordShape = { kind: 'record', name: 'Come', tag: true, fields: [] }

export const DepartShape: RecordShape = { kind: 'record', name: 'Depart', tag: true, fields: [] }

export const HangUpShape: RecordShape = { kind: 'record', name: 'HangUp', tag: true, fields: [] }

export const SpeakShape: RecordShape = { kind: 'record', name: 'Speak', tag: true, fields: [] }

export const ResumeShape: RecordShape = { kind: 'record', name: 'Resume', tag: true, fields: [] }

const ViewJoin$ = maker<ViewJoin>('kind', 'client', 'group', 'view', 'opens')
const ViewLeave$ = maker<ViewLeave>('kind', 'client')
const ViewFinalize$ = maker<ViewFinalize>('kind', 'client')
const ViewSend$ = maker<ViewSend>('kind', 'client', 'body', 'size')

export interface AttendantConfig {}

export interface AttendantState {
  readonly known: ViewId | null
  readonly armed: SortedSet<Named>
}

type AttendantGiven = Given<AttendantConfig>
type AttendantReading = Reading<AttendantConfig, AttendantState>
type AttendantWork = Work<AttendantConfig, AttendantState>

/** The state before `start`. */
function fresh(): AttendantState {
  return {
    known: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: AttendantState): Open<AttendantState> {
  return {
    known: state.known,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<AttendantWork> {
  return match<string, Reaction<AttendantWork>>(name)
    .with('start', () => () => {})
    .with('Come', () => x => onCome(x))
    .with('Resume', () => x => onResume(x))
    .with('Depart', () => x => onDepart(x))
    .with('HangUp', () => x => onHangUp(x))
    .with('Speak', () => x => onSpeak(x))
    .with('ViewEvent', () => (x, { body }) => onViewEvent(x, body as ViewEvent))
    .otherwise(() => ignoring('not handled here'))
}

function onCome(x: AttendantWork): void {
  x.emit(ViewJoin$({ kind: 'ViewJoin', client: 1, group: 'g', view: null, opens: false }))
}

function onResume(x: AttendantWork): void {
  const { state } = x
  x.emit(ViewJoin$({ kind: 'ViewJoin', client: 1, group: 'g', view: state.known, opens: false }))
}

function onDepart(x: AttendantWork): void {
  x.emit(ViewLeave$({ kind: 'ViewLeave', client: 1 }))
}

function onHangUp(x: AttendantWork): void {
  x.emit(ViewFinalize$({ kind: 'ViewFinalize', client: 1 }))
}

function onSpeak(x: AttendantWork): void {
  x.emit(ViewSend$({ kind: 'ViewSend', client: 1, body: 'x', size: 1 }))
}

function onViewEvent(x: AttendantWork, { event }: ViewEvent): void {
  const { state } = x
  if (!x.asked(0, event.kind === 'Installs')) return x.refuse(0) // no view
  if (event.kind === 'Installs') {
    const { view } = event
    state.known = x.wrote(1, view.id)
  } else {}
}

const settings: Settings<AttendantConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 30, column: 10, text: 'event is Installs(view)', reason: 'no view' },
  /* 1 */ { kind: 'assign', file, line: 31, column: 5, text: 'known := Some(view.id)', field: 'known' },
]

const rules: Rules<AttendantConfig, AttendantState> = {
  state: [
    { name: 'known', shape: { kind: 'option', of: ViewIdShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<AttendantState, Open<AttendantState>>(before, write),
}

/** A client that joins without state, and may rejoin with its state after a leave. */
export const Attendant: Machine<AttendantConfig, AttendantState, {
  hears: Come | Resume | Depart | HangUp | Speak | ViewEvent,
  emits: ViewJoin | ViewLeave | ViewFinalize | ViewSend,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Attendant',
  module: 'groups/models/views',
  hash: $hashes['groups/models/views.Attendant'],
  imports: 'f120716c0654e864',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [ComeShape, ResumeShape, DepartShape, HangUpShape, SpeakShape, ViewEventShape],
  sends: [],
  emits: [ViewJoinShape, ViewLeaveShape, ViewFinalizeShape, ViewSendShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
