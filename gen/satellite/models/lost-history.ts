// Written by `npm run gen` from spec/satellite/models/lost-history.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { append, dropKeys, emptyMap, emptySet, get, put, union, without } from '../../../src/core/ops.ts'
import { quickStep } from '../../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  onlyFor,
  takeStep,
} from '../../../src/core/reduce.ts'
import { List, type SortedMap, type SortedSet, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type Deliver, DeliverShape, type Regular, RegularShape } from '../../totem/types.ts'

/**
 * Models in which a message was delivered on a ring that the present parents know nothing of. If its sender is a satellite that has not
 * got it back, the satellite sends it again.
 */

const file = 'spec/satellite/models/lost-history.mu'

export interface OnThisRingConfig {}

export interface OnThisRingState {
  readonly notes: SortedMap<NodeId, List<number>>
  readonly sawLeave: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type OnThisRingGiven = Given<OnThisRingConfig>
type OnThisRingReading = Reading<OnThisRingConfig, OnThisRingState>
type OnThisRingWork = Work<OnThisRingConfig, OnThisRingState>

/** The state before `start`. */
function fresh(): OnThisRingState {
  return {
    notes: emptyMap<NodeId, List<number>>(),
    sawLeave: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: OnThisRingState): Open<OnThisRingState> {
  return {
    notes: state.notes,
    sawLeave: state.sawLeave,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<OnThisRingWork> {
  return match<string, Reaction<OnThisRingWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { at }) => onRegular(x, at))
    .with('Deliver', () => onlyFor(
      'payload',
      ['Note', 'ProcLeave'],
      'the payload is no note or leave',
      (x, { body, at }) => onDeliver(x, body as Deliver, at),
    ))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: OnThisRingWork, node: NodeId): void {
  const { state } = x
  state.notes = x.wrote(0, dropKeys(state.notes, setOf<NodeId>([node])))
  state.sawLeave = x.wrote(1, without(state.sawLeave, setOf<NodeId>([node])))
}

function onDeliver(x: OnThisRingWork, { payload }: Deliver, node: NodeId): void {
  const { state } = x
  if (payload.kind === 'Note') {
    const { id } = payload
    state.notes = x.wrote(2, put(state.notes, node, append(get(state.notes, node) ?? List.of<number>(), id)))
  } else if (payload.kind === 'ProcLeave') {
    state.sawLeave = x.wrote(3, union(state.sawLeave, setOf<NodeId>([node])))
  } else {
    x.ignore('the payload is no note or leave')
  }
}

const settings: Settings<OnThisRingConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 85, column: 5, text: 'notes := notes - { node }', field: 'notes' },
  /* 1 */ { kind: 'assign', file, line: 86, column: 5, text: 'sawLeave := sawLeave - { node }', field: 'sawLeave' },
  /* 2 */ { kind: 'assign', file, line: 90, column: 19, text: 'notes[node] := append(get(notes, node) ?? [], id)', field: 'notes' },
  /* 3 */ { kind: 'assign', file, line: 91, column: 29, text: 'sawLeave := sawLeave + { node }', field: 'sawLeave' },
]

const rules: Rules<OnThisRingConfig, OnThisRingState> = {
  state: [
    {
      name: 'notes',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'list', of: { kind: 'int' } } },
      durable: false,
    },
    { name: 'sawLeave', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<OnThisRingState, Open<OnThisRingState>>(before, write),
}

/** What each node has delivered since its ring was installed: the notes, and whether a process has left. */
export const OnThisRing: Machine<OnThisRingConfig, OnThisRingState> = {
  kind: 'monitor',
  name: 'OnThisRing',
  module: 'satellite/models/lost-history',
  hash: $hashes['satellite/models/lost-history.OnThisRing'],
  imports: '19016c7af28e51ff',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [RegularShape, DeliverShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
