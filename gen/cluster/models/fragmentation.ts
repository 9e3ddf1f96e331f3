// Written by `npm run gen` from spec/cluster/models/fragmentation.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, union } from '../../../src/core/ops.ts'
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
import { type SortedSet, maker, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type Announce,
  AnnounceShape,
  type Announced,
  AnnouncedShape,
  type ControllerMessage,
  type SequenceNumber,
} from '../../cluster/messages.ts'
import { $hashes } from '../../hashes.ts'
import { type Regular, RegularShape, type Ring, RingShape } from '../../totem/types.ts'

/** Fragmented controller messages, with interrupted membership changes. */

const file = 'spec/cluster/models/fragmentation.mu'

const SequenceNumber$ = maker<SequenceNumber>('ring', 'index')
const Expired$ = maker<ControllerMessage>('kind', 'ring', 'ticket', 'place')
const Announce$ = maker<Announce>('kind', 'word')

export interface AnnouncerConfig {}

export interface AnnouncerState {
  readonly current: Ring | null
  readonly heard: SortedSet<NodeId>
  readonly together: SortedSet<NodeId>
  readonly garbled: boolean
  readonly armed: SortedSet<Named>
}

type AnnouncerGiven = Given<AnnouncerConfig>
type AnnouncerReading = Reading<AnnouncerConfig, AnnouncerState>
type AnnouncerWork = Work<AnnouncerConfig, AnnouncerState>

/** The state before `start`. */
function fresh(): AnnouncerState {
  return {
    current: null,
    heard: emptySet<NodeId>(),
    together: emptySet<NodeId>(),
    garbled: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: AnnouncerState): Open<AnnouncerState> {
  return {
    current: state.current,
    heard: state.heard,
    together: state.together,
    garbled: state.garbled,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<AnnouncerWork> {
  return match<string, Reaction<AnnouncerWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body }) => onRegular(x, body as Regular))
    .with('Announced', () => (x, { body }) => onAnnounced(x, body as Announced))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: AnnouncerWork, { ring, members }: Regular): void {
  const { state } = x
  state.current = x.wrote(0, ring)
  state.together = x.wrote(1, members)
  state.heard = x.wrote(2, emptySet<NodeId>())
  x.emit(Announce$({
    kind: 'Announce',
    word: Expired$({ kind: 'Expired', ring, ticket: '', place: SequenceNumber$({ ring, index: 0 }) }),
  }))
}

function onAnnounced(x: AnnouncerWork, { word: msg, from: from2 }: Announced): void {
  const { state } = x
  matched: {
    if (msg.kind === 'Expired') {
      const { ring, place } = msg
      if (x.asked(3, same(place.ring, ring))) {
        if (x.asked(4, same(ring, state.current))) {
          state.heard = x.wrote(5, union(state.heard, setOf<NodeId>([from2])))
        }
        break matched
      }
    }
    {
      state.garbled = x.wrote(6, true)
      break matched
    }
  }
}

const settings: Settings<AnnouncerConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 17, column: 5, text: 'current := Some(ring)', field: 'current' },
  /* 1 */ { kind: 'assign', file, line: 18, column: 5, text: 'together := members', field: 'together' },
  /* 2 */ { kind: 'assign', file, line: 19, column: 5, text: 'heard := {}', field: 'heard' },
  /* 3 */ { kind: 'where', file, line: 24, column: 37, text: 'place.ring == ring' },
  /* 4 */ { kind: 'if', file, line: 24, column: 62, text: 'Some(ring) == current' },
  /* 5 */ { kind: 'assign', file, line: 25, column: 9, text: 'heard := heard + { from }', field: 'heard' },
  /* 6 */ { kind: 'assign', file, line: 27, column: 12, text: 'garbled := true', field: 'garbled' },
]

const rules: Rules<AnnouncerConfig, AnnouncerState> = {
  state: [
    { name: 'current', shape: { kind: 'option', of: RingShape }, durable: false },
    { name: 'heard', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'together', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'garbled', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<AnnouncerState, Open<AnnouncerState>>(before, write),
}

/**
 * Multicasts one message on each ring. Both of its fragments contain the ring id, so a mixture of two messages is detected.
 */
export const Announcer: Machine<AnnouncerConfig, AnnouncerState, {
  hears: Regular | Announced,
  emits: Announce,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Announcer',
  module: 'cluster/models/fragmentation',
  hash: $hashes['cluster/models/fragmentation.Announcer'],
  imports: '6eae2e9acae675ed',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [RegularShape, AnnouncedShape],
  sends: [],
  emits: [AnnounceShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
