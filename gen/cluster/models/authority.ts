// Written by `npm run gen` from spec/cluster/models/authority.mu. Do not edit.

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
import { type Announce, AnnounceShape, type FirstCib, FirstCibShape } from '../../cluster/messages.ts'
import { type ChangesOwed, ChangesOwedShape } from '../../cluster/properties.ts'
import {
  type HeirsChanged,
  HeirsChangedShape,
  type HeirsFound,
  HeirsFoundShape,
} from '../../cluster/replication/claims.ts'
import { $hashes } from '../../hashes.ts'
import { type SetExpectedVotes, SetExpectedVotesShape } from '../../votequorum/messages.ts'

/**
 * Checks `cluster/authority`: whichever nodes are lost, a ring that acts has each acknowledged change (`neverMissed`), and none is ever
 * kept aside. cluster/mutants/authority leaves out each clause.
 */

const file = 'spec/cluster/models/authority.mu'

/** An operator ends the wait for absent nodes, and so accepts the loss of their changes. */
export type Override = Rec & { readonly kind: 'Override' }

export const OverrideShape: RecordShape = { kind: 'record', name: 'Override', tag: true, fields: [] }

const HeirsFound$ = maker<HeirsFound>('kind', 'heirs', 'revision')
const SetExpectedVotes$ = maker<SetExpectedVotes>('kind', 'expected')
const ChangesOwed$ = maker<ChangesOwed>('kind', 'now')

export interface HeirsRecordConfig {}

export interface HeirsRecordState {
  readonly recorded: HeirsChanged | null
  readonly armed: SortedSet<Named>
}

type HeirsRecordGiven = Given<HeirsRecordConfig>
type HeirsRecordReading = Reading<HeirsRecordConfig, HeirsRecordState>
type HeirsRecordWork = Work<HeirsRecordConfig, HeirsRecordState>

/** The state before `start`. */
function freshOfHeirsRecord(): HeirsRecordState {
  return {
    recorded: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfHeirsRecord(state: HeirsRecordState): Open<HeirsRecordState> {
  return {
    recorded: state.recorded,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfHeirsRecord(name: string): Reaction<HeirsRecordWork> {
  return match<string, Reaction<HeirsRecordWork>>(name)
    .with('start', () => () => {})
    .with('HeirsChanged', () => (x, { body }) => onHeirsChanged(x, body as HeirsChanged))
    .with('FirstCib', () => x => onFirstCib(x))
    .otherwise(() => ignoring('not handled here'))
}

function onHeirsChanged(x: HeirsRecordWork, now: HeirsChanged): void {
  const { state } = x
  state.recorded = x.wrote(0, now)
}

function onFirstCib(x: HeirsRecordWork): void {
  const { state } = x
  const it = state.recorded
  if (it !== null) {
    x.emit(HeirsFound$({ kind: 'HeirsFound', heirs: it.heirs, revision: it.revision }))
  } else {}
}

const settingsOfHeirsRecord: Settings<HeirsRecordConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfHeirsRecord: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 26, column: 28, text: 'recorded := Some(now)', field: 'recorded' },
]

const rulesOfHeirsRecord: Rules<HeirsRecordConfig, HeirsRecordState> = {
  state: [
    { name: 'recorded', shape: { kind: 'option', of: HeirsChangedShape }, durable: true },
  ],
  fresh: freshOfHeirsRecord,
  react: reactOfHeirsRecord,
  draft: (before, write) => produce<HeirsRecordState, Open<HeirsRecordState>>(before, write),
}

/** Stands in for the runtime's record of the heirs, at its most generous: the next daemon always finds it. */
export const HeirsRecord: Machine<HeirsRecordConfig, HeirsRecordState, {
  hears: HeirsChanged | FirstCib,
  emits: HeirsFound,
  messages: never,
}> = {
  kind: 'machine',
  name: 'HeirsRecord',
  module: 'cluster/models/authority',
  hash: $hashes['cluster/models/authority.HeirsRecord'],
  imports: '47f8315ab365130b',
  config: settingsOfHeirsRecord.fields,
  phases: [],
  state: rulesOfHeirsRecord.state,
  timers: [],
  receives: [],
  hears: [HeirsChangedShape, FirstCibShape],
  sends: [],
  emits: [HeirsFoundShape],
  sites: sitesOfHeirsRecord,
  rules: rulesOfHeirsRecord,
  configure: (self, given) => configure(settingsOfHeirsRecord, self, given),
  initial: (context, kept) => firstState(rulesOfHeirsRecord, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfHeirsRecord, context, state, input, watch),
  quick: quickStep(rulesOfHeirsRecord, copyOfHeirsRecord),
}

export interface OverriderConfig {}

export interface OverriderState {
  readonly hasOverridden: boolean
  readonly armed: SortedSet<Named>
}

type OverriderGiven = Given<OverriderConfig>
type OverriderReading = Reading<OverriderConfig, OverriderState>
type OverriderWork = Work<OverriderConfig, OverriderState>

/** The state before `start`. */
function freshOfOverrider(): OverriderState {
  return {
    hasOverridden: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfOverrider(state: OverriderState): Open<OverriderState> {
  return {
    hasOverridden: state.hasOverridden,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfOverrider(name: string): Reaction<OverriderWork> {
  return match<string, Reaction<OverriderWork>>(name)
    .with('start', () => () => {})
    .with('Override', () => x => onOverride(x))
    .with('Announce', () => (x, { body }) => onAnnounce(x, body as Announce))
    .otherwise(() => ignoring('not handled here'))
}

function onOverride(x: OverriderWork): void {
  x.emit(SetExpectedVotes$({ kind: 'SetExpectedVotes', expected: 1 }))
}

function onAnnounce(x: OverriderWork, { word: msg }: Announce): void {
  const { state } = x
  if (!x.asked(0, msg.kind === 'WaitOverridden')) return x.refuse(0) // it is another message
  state.hasOverridden = x.wrote(1, true)
  x.emit(ChangesOwed$({ kind: 'ChangesOwed', now: false }))
}

const settingsOfOverrider: Settings<OverriderConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfOverrider: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 41, column: 10, text: 'msg is WaitOverridden(_)', reason: 'it is another message' },
  /* 1 */ { kind: 'assign', file, line: 42, column: 5, text: 'hasOverridden := true', field: 'hasOverridden' },
]

const rulesOfOverrider: Rules<OverriderConfig, OverriderState> = {
  state: [
    { name: 'hasOverridden', shape: { kind: 'bool' }, durable: true },
  ],
  fresh: freshOfOverrider,
  react: reactOfOverrider,
  draft: (before, write) => produce<OverriderState, Open<OverriderState>>(before, write),
}

export const Overrider: Machine<OverriderConfig, OverriderState, {
  hears: Override | Announce,
  emits: SetExpectedVotes | ChangesOwed,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Overrider',
  module: 'cluster/models/authority',
  hash: $hashes['cluster/models/authority.Overrider'],
  imports: '47f8315ab365130b',
  config: settingsOfOverrider.fields,
  phases: [],
  state: rulesOfOverrider.state,
  timers: [],
  receives: [],
  hears: [OverrideShape, AnnounceShape],
  sends: [],
  emits: [SetExpectedVotesShape, ChangesOwedShape],
  sites: sitesOfOverrider,
  rules: rulesOfOverrider,
  configure: (self, given) => configure(settingsOfOverrider, self, given),
  initial: (context, kept) => firstState(rulesOfOverrider, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfOverrider, context, state, input, watch),
  quick: quickStep(rulesOfOverrider, copyOfOverrider),
}
