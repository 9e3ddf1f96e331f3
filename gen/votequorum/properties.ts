// Written by `npm run gen` from spec/votequorum/properties.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { dropKeys, emptyMap, emptySet, get, given, put } from '../../src/core/ops.ts'
import { quickStep } from '../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../src/core/reduce.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, maker, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import { type Unrecorded, UnrecordedShape } from '../totem/recording.ts'
import { type Regular, RegularShape, type Ring, RingShape } from '../totem/types.ts'
import {
  type QuorumChanged,
  QuorumChangedShape,
  type QuorumReported,
  QuorumReportedShape,
} from '../votequorum/messages.ts'

/**
 * The invariant on the quorum state that a node reports to its clients. Models, simulations and `muster conform` check it.
 */

const file = 'spec/votequorum/properties.mu'

/**
 * A node's latest quorum decision. `ring` is `None` under an abstract membership, where no machine installs a ring.
 */
export type Judgement = Rec & {
  readonly ring: Ring | null
  readonly members: SortedSet<NodeId>
  readonly quorate: boolean
}

export const JudgementShape: RecordShape = {
  kind: 'record',
  name: 'Judgement',
  tag: false,
  fields: [
    { name: 'ring', shape: { kind: 'option', of: RingShape } },
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'quorate', shape: { kind: 'bool' } },
  ],
}

const Judgement$ = maker<Judgement>('ring', 'members', 'quorate')

export interface QuorumOfItsRingConfig {}

export interface QuorumOfItsRingState {
  readonly installed: SortedMap<NodeId, Ring>
  readonly latest: SortedMap<NodeId, Judgement>
  readonly armed: SortedSet<Named>
}

type QuorumOfItsRingGiven = Given<QuorumOfItsRingConfig>
type QuorumOfItsRingReading = Reading<QuorumOfItsRingConfig, QuorumOfItsRingState>
type QuorumOfItsRingWork = Work<QuorumOfItsRingConfig, QuorumOfItsRingState>

/** The state before `start`. */
function fresh(): QuorumOfItsRingState {
  return {
    installed: emptyMap<NodeId, Ring>(),
    latest: emptyMap<NodeId, Judgement>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: QuorumOfItsRingState): Open<QuorumOfItsRingState> {
  return {
    installed: state.installed,
    latest: state.latest,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<QuorumOfItsRingWork> {
  return match<string, Reaction<QuorumOfItsRingWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body, at }) => onRegular(x, body as Regular, at))
    .with('QuorumChanged', () => (x, { body, at }) => onQuorumChanged(x, body as QuorumChanged, at))
    .with('QuorumReported', () => (x, { body, at }) => onQuorumReported(x, body as QuorumReported, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .with('Unrecorded', () => (x, { at }) => onUnrecorded(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: QuorumOfItsRingWork, { ring }: Regular, node: NodeId): void {
  const { state } = x
  state.installed = x.wrote(2, put(state.installed, node, ring))
}

function onQuorumChanged(x: QuorumOfItsRingWork, { quorate, members }: QuorumChanged, node: NodeId): void {
  const { state } = x
  state.latest = x.wrote(3, put(state.latest, node, Judgement$({ ring: get(state.installed, node), members, quorate })))
}

function onQuorumReported(x: QuorumOfItsRingWork, { verdict }: QuorumReported, node: NodeId): void {
  const { state } = x
  if (!x.asked(4, verdict.quorate)) return x.refuse(4) // the ring is not reported as quorate
  x.assert(
    5,
    'decidedOnItsRing',
    given(
      get(state.latest, node),
      it =>
        it === null
          ? !same(get(state.installed, node), verdict.ring)
          : it.quorate && same(it.members, verdict.members) && same(it.ring ?? verdict.ring, verdict.ring),
    ),
  )
}

function onCrash(x: QuorumOfItsRingWork, node: NodeId): void {
  forget(x, node)
}

function onUnrecorded(x: QuorumOfItsRingWork, node: NodeId): void {
  forget(x, node)
}

function forget(x: QuorumOfItsRingWork, node: NodeId): void {
  const { state } = x
  state.installed = x.wrote(0, dropKeys(state.installed, setOf<NodeId>([node])))
  state.latest = x.wrote(1, dropKeys(state.latest, setOf<NodeId>([node])))
}

const settings: Settings<QuorumOfItsRingConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 31, column: 5, text: 'installed := installed - { node }', field: 'installed' },
  /* 1 */ { kind: 'assign', file, line: 32, column: 5, text: 'latest := latest - { node }', field: 'latest' },
  /* 2 */ { kind: 'assign', file, line: 16, column: 30, text: 'installed[node] := ring', field: 'installed' },
  /* 3 */ { kind: 'assign', file, line: 18, column: 5, text: 'latest[node] := Judgement(ring: get(installed, node), members: members, quorate: quorate)', field: 'latest' },
  /* 4 */ { kind: 'when', file, line: 21, column: 10, text: 'verdict.quorate', reason: 'the ring is not reported as quorate' },
  /* 5 */ { kind: 'assert', file, line: 22, column: 30, text: 'match get(latest, node) { None => get(installed, node) != Some(verdict.ring) Some(j) => j.quorate and j.members == verdict.members and j.ring ?? verdict.ring == verdict.ring }' },
]

const rules: Rules<QuorumOfItsRingConfig, QuorumOfItsRingState> = {
  state: [
    { name: 'installed', shape: { kind: 'map', key: { kind: 'node' }, of: RingShape }, durable: false },
    { name: 'latest', shape: { kind: 'map', key: { kind: 'node' }, of: JudgementShape }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<QuorumOfItsRingState, Open<QuorumOfItsRingState>>(before, write),
}

/** A ring is reported as quorate only by a decision on that ring, never by the decision on its predecessor. */
export const QuorumOfItsRing: Machine<QuorumOfItsRingConfig, QuorumOfItsRingState> = {
  kind: 'monitor',
  name: 'QuorumOfItsRing',
  module: 'votequorum/properties',
  hash: $hashes['votequorum/properties.QuorumOfItsRing'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [
    RegularShape,
    QuorumChangedShape,
    QuorumReportedShape,
    UnrecordedShape,
    { kind: 'record', name: 'crash', tag: true, fields: [] },
  ],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
