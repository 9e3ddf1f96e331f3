// Written by `npm run gen` from spec/votequorum/models/primary.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { dropKeys, emptyMap, emptySet, meets, put, size, union, without } from '../../../src/core/ops.ts'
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
import { type SortedMap, type SortedSet, same, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { $hashes } from '../../hashes.ts'
import { type QuorumChanged, QuorumChangedShape } from '../../votequorum/messages.ts'

/**
 * Primary components are the rings that votequorum declares quorate (Moser, Amir, Melliar-Smith, Agarwal: "Extended Virtual
 * Synchrony", 1994, properties 8.1 and 8.2).
 *
 * A majority of a fixed set of votes gives 8.1 (no two primary components at once) and part of 8.2: consecutive primary components
 * share a node. The stronger property that this node knows of the earlier component (`carried`) does not hold. The node may have
 * crashed in between, and votequorum does not store its components, or the earlier ring may have ended before the node learnt that it
 * was primary. An application that keeps state across primary components must track their members itself, as spec/groups/views.mu
 * does.
 */

const file = 'spec/votequorum/models/primary.mu'

export interface PrimaryComponentsConfig {}

export interface PrimaryComponentsState {
  readonly last: SortedSet<NodeId>
  /** The quorate nodes, each with its membership. */
  readonly acting: SortedMap<NodeId, SortedSet<NodeId>>
  readonly armed: SortedSet<Named>
}

type PrimaryComponentsGiven = Given<PrimaryComponentsConfig>
type PrimaryComponentsReading = Reading<PrimaryComponentsConfig, PrimaryComponentsState>
type PrimaryComponentsWork = Work<PrimaryComponentsConfig, PrimaryComponentsState>

/** The state before `start`. */
function freshOfPrimaryComponents(): PrimaryComponentsState {
  return {
    last: emptySet<NodeId>(),
    acting: emptyMap<NodeId, SortedSet<NodeId>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfPrimaryComponents(state: PrimaryComponentsState): Open<PrimaryComponentsState> {
  return {
    last: state.last,
    acting: state.acting,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfPrimaryComponents(name: string): Reaction<PrimaryComponentsWork> {
  return match<string, Reaction<PrimaryComponentsWork>>(name)
    .with('start', () => () => {})
    .with('QuorumChanged', () => (x, { body, at }) => onQuorumChanged(x, body as QuorumChanged, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onQuorumChanged(x: PrimaryComponentsWork, { quorate, members }: QuorumChanged, node: NodeId): void {
  const { state } = x
  state.acting = x.wrote(0, dropKeys(state.acting, setOf<NodeId>([node])))
  if (x.asked(1, quorate)) {
    x.assert(2, 'unique', state.acting.values.every(others => meets(others, members)))
    x.assert(3, 'continuous', size(state.last) === 0 || meets(state.last, members))
    state.last = x.wrote(4, members)
    state.acting = x.wrote(5, put(state.acting, node, members))
  }
}

function onCrash(x: PrimaryComponentsWork, node: NodeId): void {
  const { state } = x
  state.acting = x.wrote(6, dropKeys(state.acting, setOf<NodeId>([node])))
}

const settingsOfPrimaryComponents: Settings<PrimaryComponentsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfPrimaryComponents: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 24, column: 5, text: 'acting := acting - { node }', field: 'acting' },
  /* 1 */ { kind: 'if', file, line: 25, column: 8, text: 'quorate' },
  /* 2 */ { kind: 'assert', file, line: 26, column: 22, text: 'forall n, others in acting: others meets members' },
  /* 3 */ { kind: 'assert', file, line: 27, column: 26, text: 'last == {} or last meets members' },
  /* 4 */ { kind: 'assign', file, line: 28, column: 7, text: 'last := members', field: 'last' },
  /* 5 */ { kind: 'assign', file, line: 29, column: 7, text: 'acting[node] := members', field: 'acting' },
  /* 6 */ { kind: 'assign', file, line: 32, column: 22, text: 'acting := acting - { node }', field: 'acting' },
]

const rulesOfPrimaryComponents: Rules<PrimaryComponentsConfig, PrimaryComponentsState> = {
  state: [
    { name: 'last', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    {
      name: 'acting',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
  ],
  fresh: freshOfPrimaryComponents,
  react: reactOfPrimaryComponents,
  draft: (before, write) => produce<PrimaryComponentsState, Open<PrimaryComponentsState>>(before, write),
}

/** Checks the rings that are primary at some member, in the order in which they are first reported. */
export const PrimaryComponents: Machine<PrimaryComponentsConfig, PrimaryComponentsState> = {
  kind: 'monitor',
  name: 'PrimaryComponents',
  module: 'votequorum/models/primary',
  hash: $hashes['votequorum/models/primary.PrimaryComponents'],
  imports: '96b8a5e8e9d66db5',
  config: settingsOfPrimaryComponents.fields,
  phases: [],
  state: rulesOfPrimaryComponents.state,
  timers: [],
  receives: [],
  hears: [QuorumChangedShape, { kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites: sitesOfPrimaryComponents,
  rules: rulesOfPrimaryComponents,
  configure: (self, given) => configure(settingsOfPrimaryComponents, self, given),
  initial: (context, kept) => firstState(rulesOfPrimaryComponents, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfPrimaryComponents, context, state, input, watch),
  quick: quickStep(rulesOfPrimaryComponents, copyOfPrimaryComponents),
}

export interface CarriedConfig {}

export interface CarriedState {
  readonly last: SortedSet<NodeId>
  readonly told: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type CarriedGiven = Given<CarriedConfig>
type CarriedReading = Reading<CarriedConfig, CarriedState>
type CarriedWork = Work<CarriedConfig, CarriedState>

/** The state before `start`. */
function freshOfCarried(): CarriedState {
  return {
    last: emptySet<NodeId>(),
    told: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfCarried(state: CarriedState): Open<CarriedState> {
  return {
    last: state.last,
    told: state.told,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfCarried(name: string): Reaction<CarriedWork> {
  return match<string, Reaction<CarriedWork>>(name)
    .with('start', () => () => {})
    .with('QuorumChanged', () => (x, { body, at }) => onQuorumChangedOfCarried(x, body as QuorumChanged, at))
    .with('crash', () => (x, { at }) => onCrashOfCarried(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onQuorumChangedOfCarried(x: CarriedWork, { quorate, members }: QuorumChanged, node: NodeId): void {
  const { state } = x
  if (!x.asked(0, quorate)) return x.refuse(0) // it is not primary
  if (x.asked(1, !same(members, state.last))) {
    x.assert(2, 'carried', size(state.last) === 0 || meets(state.told, members))
    state.told = x.wrote(3, emptySet<NodeId>())
    state.last = x.wrote(4, members)
  }
  state.told = x.wrote(5, union(state.told, setOf<NodeId>([node])))
}

function onCrashOfCarried(x: CarriedWork, node: NodeId): void {
  const { state } = x
  state.told = x.wrote(6, without(state.told, setOf<NodeId>([node])))
}

const settingsOfCarried: Settings<CarriedConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfCarried: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 42, column: 10, text: 'quorate', reason: 'it is not primary' },
  /* 1 */ { kind: 'if', file, line: 43, column: 8, text: 'members != last' },
  /* 2 */ { kind: 'assert', file, line: 44, column: 23, text: 'last == {} or told meets members' },
  /* 3 */ { kind: 'assign', file, line: 45, column: 7, text: 'told := {}', field: 'told' },
  /* 4 */ { kind: 'assign', file, line: 46, column: 7, text: 'last := members', field: 'last' },
  /* 5 */ { kind: 'assign', file, line: 48, column: 5, text: 'told := told + { node }', field: 'told' },
  /* 6 */ { kind: 'assign', file, line: 50, column: 22, text: 'told := told - { node }', field: 'told' },
]

const rulesOfCarried: Rules<CarriedConfig, CarriedState> = {
  state: [
    { name: 'last', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'told', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfCarried,
  react: reactOfCarried,
  draft: (before, write) => produce<CarriedState, Open<CarriedState>>(before, write),
}

/**
 * The stronger continuity: each primary component has a member that was notified of the previous one and has not crashed since.
 */
export const Carried: Machine<CarriedConfig, CarriedState> = {
  kind: 'monitor',
  name: 'Carried',
  module: 'votequorum/models/primary',
  hash: $hashes['votequorum/models/primary.Carried'],
  imports: '96b8a5e8e9d66db5',
  config: settingsOfCarried.fields,
  phases: [],
  state: rulesOfCarried.state,
  timers: [],
  receives: [],
  hears: [QuorumChangedShape, { kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites: sitesOfCarried,
  rules: rulesOfCarried,
  configure: (self, given) => configure(settingsOfCarried, self, given),
  initial: (context, kept) => firstState(rulesOfCarried, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfCarried, context, state, input, watch),
  quick: quickStep(rulesOfCarried, copyOfCarried),
}
