// Written by `npm run gen` from spec/totem/models/deep.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, Site } from '../../../src/core/machine.ts'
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
import { $hashes } from '../../hashes.ts'
import { type Say, SayShape } from '../../totem/models/evs-order.ts'
import {
  type Body,
  type Installed,
  InstalledShape,
  type Payload,
  type Send,
  SendShape,
  type SyncDone,
  SyncDoneShape,
} from '../../totem/types.ts'

/** A model for steered walks, which reach the recovery of a ring after many faults. */

const file = 'spec/totem/models/deep.mu'
const { int } = partialOps(file)

const Note$ = maker<Payload>('kind', 'id')
const Plain$ = maker<Body>('kind', 'payload')
const Send$ = maker<Send>('kind', 'body', 'urgent')
const SyncDone$ = maker<SyncDone>('kind', 'ring')

export interface FreeTalkerConfig {}

export interface FreeTalkerState {
  readonly said: number
  readonly armed: SortedSet<Named>
}

type FreeTalkerGiven = Given<FreeTalkerConfig>
type FreeTalkerReading = Reading<FreeTalkerConfig, FreeTalkerState>
type FreeTalkerWork = Work<FreeTalkerConfig, FreeTalkerState>

/** The state before `start`. */
function fresh(): FreeTalkerState {
  return {
    said: 0,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: FreeTalkerState): Open<FreeTalkerState> {
  return {
    said: state.said,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<FreeTalkerWork> {
  return match<string, Reaction<FreeTalkerWork>>(name)
    .with('start', () => () => {})
    .with('Say', () => x => onSay(x))
    .with('Installed', () => (x, { body }) => onInstalled(x, body as Installed))
    .otherwise(() => ignoring('not handled here'))
}

function onSay(x: FreeTalkerWork): void {
  const { state } = x
  state.said = x.wrote(0, int(state.said + 1, '17:13'))
  x.emit(Send$({
    kind: 'Send',
    body: Plain$({ kind: 'Plain', payload: Note$({ kind: 'Note', id: state.said }) }),
    urgent: false,
  }))
}

function onInstalled(x: FreeTalkerWork, { ring }: Installed): void {
  x.emit(SyncDone$({ kind: 'SyncDone', ring }))
}

const settings: Settings<FreeTalkerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 17, column: 5, text: 'said := said + 1', field: 'said' },
]

const rules: Rules<FreeTalkerConfig, FreeTalkerState> = {
  state: [
    { name: 'said', shape: { kind: 'int' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<FreeTalkerState, Open<FreeTalkerState>>(before, write),
}

/** A service that multicasts on any ring, also in a partition. */
export const FreeTalker: Machine<FreeTalkerConfig, FreeTalkerState, {
  hears: Say | Installed,
  emits: Send | SyncDone,
  messages: never,
}> = {
  kind: 'machine',
  name: 'FreeTalker',
  module: 'totem/models/deep',
  hash: $hashes['totem/models/deep.FreeTalker'],
  imports: 'eb2133938c53ab09',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [SayShape, InstalledShape],
  sends: [],
  emits: [SendShape, SyncDoneShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
