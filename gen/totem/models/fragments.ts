// Written by `npm run gen` from spec/totem/models/fragments.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
import { append, emptySet, size } from '../../../src/core/ops.ts'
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
import { List, type SortedSet, maker } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type Say, SayShape } from '../../totem/models/evs-order.ts'
import {
  type Deliver,
  DeliverShape,
  type Multicast,
  MulticastShape,
  type Payload,
  PayloadShape,
  type Regular,
  RegularShape,
  type SyncDone,
  SyncDoneShape,
  type Transitional,
  TransitionalShape,
} from '../../totem/types.ts'

/**
 * A message of three fragments and a small one behind it, on the wire, while the ring breaks between any two of their packets.
 */

const file = 'spec/totem/models/fragments.mu'

const GroupMcast$ = maker<Payload>('kind', 'group', 'pid', 'body', 'size')
const ReloadConfig$ = maker<Payload>('kind')
const SyncDone$ = maker<SyncDone>('kind', 'ring')
const Multicast$ = maker<Multicast>('kind', 'payload')

export const letters: List<Payload> = List.of<Payload>(
  GroupMcast$({ kind: 'GroupMcast', group: 'g', pid: 1, body: 'three parts', size: 11 }),
  ReloadConfig$({ kind: 'ReloadConfig' }),
)

export interface CorrespondentConfig {}

export interface CorrespondentState {
  readonly together: boolean
  readonly wrote: boolean
  readonly read: List<Payload>
  /** The nodes have not moved through all configurations together, so they need not deliver the same messages. */
  readonly parted: boolean
  readonly armed: SortedSet<Named>
}

type CorrespondentGiven = Given<CorrespondentConfig>
type CorrespondentReading = Reading<CorrespondentConfig, CorrespondentState>
type CorrespondentWork = Work<CorrespondentConfig, CorrespondentState>

/** The state before `start`. */
function fresh(): CorrespondentState {
  return {
    together: false,
    wrote: false,
    read: List.of<Payload>(),
    parted: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: CorrespondentState): Open<CorrespondentState> {
  return {
    together: state.together,
    wrote: state.wrote,
    read: state.read,
    parted: state.parted,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<CorrespondentWork> {
  return match<string, Reaction<CorrespondentWork>>(name)
    .with('start', () => () => {})
    .with('Transitional', () => (x, { body }) => onTransitional(x, body as Transitional))
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Say', () => x => onSay(x))
    .with('Deliver', () => (x, { body }) => onDeliver(x, body as Deliver))
    .otherwise(() => ignoring('not handled here'))
}

function onTransitional(x: CorrespondentWork, { members }: Transitional): void {
  const { state } = x
  state.parted = x.wrote(0, state.parted || state.together && size(members) === 1)
}

function onRegular(x: CorrespondentWork, { ring, members }: Regular): void {
  const { state } = x
  state.together = x.wrote(1, size(members) === 2)
  x.emit(SyncDone$({ kind: 'SyncDone', ring }))
}

function onSay(x: CorrespondentWork): void {
  const { state } = x
  if (!x.asked(2, state.together && !state.parted)) return x.refuse(2) // it waits for the other node
  state.wrote = x.wrote(3, true)
  for (const letter of letters.items) {
    x.emit(Multicast$({ kind: 'Multicast', payload: letter }))
  }
}

function onDeliver(x: CorrespondentWork, { payload }: Deliver): void {
  const { state } = x
  state.read = x.wrote(4, append(state.read, payload))
}

const settings: Settings<CorrespondentConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 20, column: 30, text: 'parted := parted or together and size(members) == 1', field: 'parted' },
  /* 1 */ { kind: 'assign', file, line: 22, column: 5, text: 'together := size(members) == 2', field: 'together' },
  /* 2 */ { kind: 'when', file, line: 26, column: 10, text: 'together and not parted', reason: 'it waits for the other node' },
  /* 3 */ { kind: 'assign', file, line: 27, column: 5, text: 'wrote := true', field: 'wrote' },
  /* 4 */ { kind: 'assign', file, line: 30, column: 25, text: 'read := append(read, payload)', field: 'read' },
]

const rules: Rules<CorrespondentConfig, CorrespondentState> = {
  state: [
    { name: 'together', shape: { kind: 'bool' }, durable: false },
    { name: 'wrote', shape: { kind: 'bool' }, durable: false },
    { name: 'read', shape: { kind: 'list', of: PayloadShape }, durable: false },
    { name: 'parted', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<CorrespondentState, Open<CorrespondentState>>(before, write),
}

export const Correspondent: Machine<CorrespondentConfig, CorrespondentState, {
  hears: Transitional | Regular | Say | Deliver,
  emits: SyncDone | Multicast,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Correspondent',
  module: 'totem/models/fragments',
  hash: $hashes['totem/models/fragments.Correspondent'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [TransitionalShape, RegularShape, SayShape, DeliverShape],
  sends: [],
  emits: [SyncDoneShape, MulticastShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
