// Written by `npm run gen` from spec/totem/models/evs-stability.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { emptySet, size } from '../../../src/core/ops.ts'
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
import { $hashes } from '../../hashes.ts'
import {
  type AwaitStability,
  AwaitStabilityShape,
  type Body,
  type Delivered,
  DeliveredShape,
  type Installed,
  InstalledShape,
  type MessagesStable,
  MessagesStableShape,
  type Payload,
  type Send,
  SendShape,
  type SyncDone,
  SyncDoneShape,
} from '../../totem/types.ts'

/** A service that waits until all members have received what it has been delivered. */

const file = 'spec/totem/models/evs-stability.mu'

const SyncDone$ = maker<SyncDone>('kind', 'ring')
const Note$ = maker<Payload>('kind', 'id')
const Plain$ = maker<Body>('kind', 'payload')
const Send$ = maker<Send>('kind', 'body', 'urgent')
const AwaitStability$ = maker<AwaitStability>('kind', 'ring')

export interface StabilityWaiterConfig {}

export interface StabilityWaiterState {
  readonly awaitedSeq: number
  readonly stableSeq: number
  readonly armed: SortedSet<Named>
}

type StabilityWaiterGiven = Given<StabilityWaiterConfig>
type StabilityWaiterReading = Reading<StabilityWaiterConfig, StabilityWaiterState>
type StabilityWaiterWork = Work<StabilityWaiterConfig, StabilityWaiterState>

/** The state before `start`. */
function fresh(): StabilityWaiterState {
  return {
    awaitedSeq: 0,
    stableSeq: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: StabilityWaiterState): Open<StabilityWaiterState> {
  return {
    awaitedSeq: state.awaitedSeq,
    stableSeq: state.stableSeq,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<StabilityWaiterWork> {
  return match<string, Reaction<StabilityWaiterWork>>(name)
    .with('start', () => () => {})
    .with('Installed', () => (x, { body }) => onInstalled(x, body as Installed))
    .with('Delivered', () => (x, { body }) => onDelivered(x, body as Delivered))
    .with('MessagesStable', () => x => onMessagesStable(x))
    .otherwise(() => ignoring('not handled here'))
}

function onInstalled(x: StabilityWaiterWork, { ring, members }: Installed): void {
  const { self, state } = x
  x.emit(SyncDone$({ kind: 'SyncDone', ring }))
  state.awaitedSeq = x.wrote(0, 0)
  state.stableSeq = x.wrote(1, 0)
  if (x.asked(2, size(members) === 2 && self === ring.rep)) {
    x.emit(Send$({
      kind: 'Send',
      body: Plain$({ kind: 'Plain', payload: Note$({ kind: 'Note', id: 1 }) }),
      urgent: false,
    }))
  }
}

function onDelivered(x: StabilityWaiterWork, { of: of2 }: Delivered): void {
  const { state } = x
  state.awaitedSeq = x.wrote(3, of2.seq)
  x.emit(AwaitStability$({ kind: 'AwaitStability', ring: of2.ring }))
}

function onMessagesStable(x: StabilityWaiterWork): void {
  const { state } = x
  state.stableSeq = x.wrote(4, state.awaitedSeq)
}

const settings: Settings<StabilityWaiterConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 16, column: 5, text: 'awaitedSeq := 0', field: 'awaitedSeq' },
  /* 1 */ { kind: 'assign', file, line: 17, column: 5, text: 'stableSeq := 0', field: 'stableSeq' },
  /* 2 */ { kind: 'if', file, line: 18, column: 8, text: 'size(members) == 2 and self == ring.rep' },
  /* 3 */ { kind: 'assign', file, line: 23, column: 5, text: 'awaitedSeq := of.seq', field: 'awaitedSeq' },
  /* 4 */ { kind: 'assign', file, line: 26, column: 23, text: 'stableSeq := awaitedSeq', field: 'stableSeq' },
]

const rules: Rules<StabilityWaiterConfig, StabilityWaiterState> = {
  state: [
    { name: 'awaitedSeq', shape: { kind: 'int' }, durable: false },
    { name: 'stableSeq', shape: { kind: 'int' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<StabilityWaiterState, Open<StabilityWaiterState>>(before, write),
}

/** The first node multicasts one message on a ring of two. */
export const StabilityWaiter: Machine<StabilityWaiterConfig, StabilityWaiterState, {
  hears: Installed | Delivered | MessagesStable,
  emits: SyncDone | Send | AwaitStability,
  messages: never,
}> = {
  kind: 'machine',
  name: 'StabilityWaiter',
  module: 'totem/models/evs-stability',
  hash: $hashes['totem/models/evs-stability.StabilityWaiter'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [InstalledShape, DeliveredShape, MessagesStableShape],
  sends: [],
  emits: [SyncDoneShape, SendShape, AwaitStabilityShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
