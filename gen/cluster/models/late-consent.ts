// Written by `npm run gen` from spec/cluster/models/late-consent.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { dropKeys, emptyMap, emptySet, has, put, size, without } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { type ConsentAsked, ConsentAskedShape } from '../../cluster/fence-scheduler.ts'
import {
  type CallFenceAgent,
  CallFenceAgentShape,
  type NotSwitchingOff,
  NotSwitchingOffShape,
  type SwitchOnDecided,
  SwitchOnDecidedShape,
} from '../../cluster/fencer.ts'
import { type Acted, ActedShape } from '../../cluster/models/fence-consent.ts'
import {
  type Carried,
  type Deliver,
  DeliverShape,
  type Multicast,
  MulticastShape,
  type View,
  ViewShape,
} from '../../cluster/models/nodelist.ts'
import {
  type DeliverMessage,
  DeliverMessageShape,
  type MulticastMessage,
  MulticastMessageShape,
} from '../../cluster/models/watchdog.ts'
import { $hashes } from '../../hashes.ts'
import { type Regular, RegularShape, type Ring } from '../../totem/types.ts'

/**
 * The consent to calls of `on`, with all that can arrive late from an earlier ring, request or daemon.
 *
 * Totem neither duplicates nor reorders the multicasts of one sender, and those of a killed daemon are delivered before it leaves the
 * ring or never. But a multicast can wait in its sender's queue through any number of rings, and an agent can outlive its daemon.
 */

const file = 'spec/cluster/models/late-consent.mu'
const { int, min, valueAt } = partialOps(file)

const completes$ = maker<Completes>('kind', 'device')
const Acted$ = maker<Acted>('kind', 'device', 'action', 'orphaned')
const Highest$ = maker<Carried>('kind', 'seq')
const Multicast$ = maker<Multicast>('kind', 'payload')
const Word$ = maker<Carried>('kind', 'word')
const DeliverMessage$ = maker<DeliverMessage>('kind', 'payload', 'from')
const Ring$ = maker<Ring>('rep', 'seq')
const Regular$ = maker<Regular>('kind', 'ring', 'members')

export interface SurvivingAgentConfig {}

export interface SurvivingAgentState {
  readonly switchingDevice: string | null
  readonly armed: SortedSet<Named>
}

type SurvivingAgentGiven = Given<SurvivingAgentConfig>
type SurvivingAgentReading = Reading<SurvivingAgentConfig, SurvivingAgentState>
type SurvivingAgentWork = Work<SurvivingAgentConfig, SurvivingAgentState>

type Completes = Rec & { readonly kind: 'completes'; readonly device: string }
const completes = (device: string): Completes => completes$({ kind: 'completes', device })

/** The state before `start`. */
function freshOfSurvivingAgent(): SurvivingAgentState {
  return {
    switchingDevice: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSurvivingAgent(state: SurvivingAgentState): Open<SurvivingAgentState> {
  return {
    switchingDevice: state.switchingDevice,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSurvivingAgent(name: string): Reaction<SurvivingAgentWork> {
  return match<string, Reaction<SurvivingAgentWork>>(name)
    .with('Shoot', () => (x, { body }) => onCallFenceAgent(x, body as CallFenceAgent))
    .with('Acted', () => (x, { body }) => onActed(x, body as Acted))
    .with('start', () => x => onStart(x))
    .with('completes', () => (x, { body }) => onCompletes(x, body as Completes))
    .otherwise(() => ignoring('not handled here'))
}

function onCallFenceAgent(x: SurvivingAgentWork, { device, action }: CallFenceAgent): void {
  const { state } = x
  if (x.asked(0, action === 'on')) {
    state.switchingDevice = x.wrote(1, device)
  }
}

function onActed(x: SurvivingAgentWork, { orphaned }: Acted): void {
  const { state } = x
  if (x.asked(2, !orphaned)) {
    state.switchingDevice = x.wrote(3, null)
  }
}

function onStart(x: SurvivingAgentWork): void {
  const { state } = x
  const device = state.switchingDevice
  if (device !== null) {
    x.arm(completes(device), 1000)
  } else {}
  state.switchingDevice = x.wrote(4, null)
}

function onCompletes(x: SurvivingAgentWork, { device }: Completes): void {
  x.emit(Acted$({ kind: 'Acted', device, action: 'on', orphaned: true }))
}

const settingsOfSurvivingAgent: Settings<SurvivingAgentConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSurvivingAgent: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 21, column: 8, text: 'action == "on"' },
  /* 1 */ { kind: 'assign', file, line: 21, column: 25, text: 'switchingDevice := Some(device)', field: 'switchingDevice' },
  /* 2 */ { kind: 'if', file, line: 24, column: 8, text: 'not orphaned' },
  /* 3 */ { kind: 'assign', file, line: 24, column: 23, text: 'switchingDevice := None', field: 'switchingDevice' },
  /* 4 */ { kind: 'assign', file, line: 28, column: 5, text: 'switchingDevice := None', field: 'switchingDevice' },
]

const rulesOfSurvivingAgent: Rules<SurvivingAgentConfig, SurvivingAgentState> = {
  state: [
    { name: 'switchingDevice', shape: { kind: 'option', of: { kind: 'text' } }, durable: true },
  ],
  fresh: freshOfSurvivingAgent,
  react: reactOfSurvivingAgent,
  draft: (before, write) => produce<SurvivingAgentState, Open<SurvivingAgentState>>(before, write),
}

/** Completes a killed daemon's call of `on`, at any time after the restart. */
export const SurvivingAgent: Machine<SurvivingAgentConfig, SurvivingAgentState, {
  hears: CallFenceAgent | Acted,
  emits: Acted,
  messages: never,
}> = {
  kind: 'machine',
  name: 'SurvivingAgent',
  module: 'cluster/models/late-consent',
  hash: $hashes['cluster/models/late-consent.SurvivingAgent'],
  imports: 'e8c0bdcdc3ffc0b0',
  config: settingsOfSurvivingAgent.fields,
  phases: [],
  state: rulesOfSurvivingAgent.state,
  timers: [{ kind: 'record', name: 'completes', tag: true, fields: [{ name: 'device', shape: { kind: 'text' } }] }],
  receives: [],
  hears: [CallFenceAgentShape, ActedShape],
  sends: [],
  emits: [ActedShape],
  sites: sitesOfSurvivingAgent,
  rules: rulesOfSurvivingAgent,
  configure: (self, given) => configure(settingsOfSurvivingAgent, self, given),
  initial: (context, kept) => firstState(rulesOfSurvivingAgent, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSurvivingAgent, context, state, input, watch),
  quick: quickStep(rulesOfSurvivingAgent, copyOfSurvivingAgent),
}

export interface NumberedRingsConfig {}

export interface NumberedRingsState {
  readonly highest: number
  readonly forming: SortedSet<NodeId>
  readonly silent: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type NumberedRingsGiven = Given<NumberedRingsConfig>
type NumberedRingsReading = Reading<NumberedRingsConfig, NumberedRingsState>
type NumberedRingsWork = Work<NumberedRingsConfig, NumberedRingsState>

/** The state before `start`. */
function freshOfNumberedRings(): NumberedRingsState {
  return {
    highest: 0,
    forming: emptySet<NodeId>(),
    silent: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfNumberedRings(state: NumberedRingsState): Open<NumberedRingsState> {
  return {
    highest: state.highest,
    forming: state.forming,
    silent: state.silent,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfNumberedRings(name: string): Reaction<NumberedRingsWork> {
  return match<string, Reaction<NumberedRingsWork>>(name)
    .with('start', () => () => {})
    .with('View', () => (x, { body }) => onView(x, body as View))
    .with('CastWord', () => (x, { body }) => onMulticastMessage(x, body as MulticastMessage))
    .with('Deliver', () => (x, { body }) => onDeliver(x, body as Deliver))
    .otherwise(() => ignoring('not handled here'))
}

function onView(x: NumberedRingsWork, { members }: View): void {
  const { state } = x
  state.forming = x.wrote(0, members)
  state.silent = x.wrote(1, members)
  x.emit(Multicast$({ kind: 'Multicast', payload: Highest$({ kind: 'Highest', seq: state.highest }) }))
}

function onMulticastMessage(x: NumberedRingsWork, { payload }: MulticastMessage): void {
  x.emit(Multicast$({ kind: 'Multicast', payload: Word$({ kind: 'Word', word: payload }) }))
}

function onDeliver(x: NumberedRingsWork, { payload, from: from2 }: Deliver): void {
  const { state } = x
  if (payload.kind === 'Word') {
    const { word: msg } = payload
    x.emit(DeliverMessage$({ kind: 'GotWord', payload: msg, from: from2 }))
  } else {
    const { seq } = payload
    state.highest = x.wrote(2, Math.max(state.highest, int(seq + 1, '52:33')))
    state.silent = x.wrote(3, without(state.silent, setOf<NodeId>([from2])))
    if (x.asked(4, size(state.silent) === 0)) {
      x.emit(Regular$({
        kind: 'Regular',
        ring: Ring$({ rep: min(state.forming, '55:40'), seq: state.highest }),
        members: state.forming,
      }))
    }
  }
}

const settingsOfNumberedRings: Settings<NumberedRingsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfNumberedRings: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 43, column: 5, text: 'forming := members', field: 'forming' },
  /* 1 */ { kind: 'assign', file, line: 44, column: 5, text: 'silent := members', field: 'silent' },
  /* 2 */ { kind: 'assign', file, line: 52, column: 9, text: 'highest := max(highest, seq + 1)', field: 'highest' },
  /* 3 */ { kind: 'assign', file, line: 53, column: 9, text: 'silent := silent - { from }', field: 'silent' },
  /* 4 */ { kind: 'if', file, line: 54, column: 12, text: 'silent == {}' },
]

const rulesOfNumberedRings: Rules<NumberedRingsConfig, NumberedRingsState> = {
  state: [
    { name: 'highest', shape: { kind: 'int' }, durable: true },
    { name: 'forming', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'silent', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfNumberedRings,
  react: reactOfNumberedRings,
  draft: (before, write) => produce<NumberedRingsState, Open<NumberedRingsState>>(before, write),
}

/** Gives the abstract views increasing ring ids, by which the members recognise late messages. */
export const NumberedRings: Machine<NumberedRingsConfig, NumberedRingsState, {
  hears: View | MulticastMessage | Deliver,
  emits: Multicast | DeliverMessage | Regular,
  messages: never,
}> = {
  kind: 'machine',
  name: 'NumberedRings',
  module: 'cluster/models/late-consent',
  hash: $hashes['cluster/models/late-consent.NumberedRings'],
  imports: 'e8c0bdcdc3ffc0b0',
  config: settingsOfNumberedRings.fields,
  phases: [],
  state: rulesOfNumberedRings.state,
  timers: [],
  receives: [],
  hears: [ViewShape, MulticastMessageShape, DeliverShape],
  sends: [],
  emits: [MulticastShape, DeliverMessageShape, RegularShape],
  sites: sitesOfNumberedRings,
  rules: rulesOfNumberedRings,
  configure: (self, given) => configure(settingsOfNumberedRings, self, given),
  initial: (context, kept) => firstState(rulesOfNumberedRings, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfNumberedRings, context, state, input, watch),
  quick: quickStep(rulesOfNumberedRings, copyOfNumberedRings),
}

export interface FreshConsentConfig {}

export interface FreshConsentState {
  readonly views: SortedMap<NodeId, SortedSet<NodeId>>
  /** For each fencer, the members that have yet to consent. */
  readonly awaited: SortedMap<NodeId, SortedSet<NodeId>>
  readonly armed: SortedSet<Named>
}

type FreshConsentGiven = Given<FreshConsentConfig>
type FreshConsentReading = Reading<FreshConsentConfig, FreshConsentState>
type FreshConsentWork = Work<FreshConsentConfig, FreshConsentState>

/** The state before `start`. */
function freshOfFreshConsent(): FreshConsentState {
  return {
    views: emptyMap<NodeId, SortedSet<NodeId>>(),
    awaited: emptyMap<NodeId, SortedSet<NodeId>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfFreshConsent(state: FreshConsentState): Open<FreshConsentState> {
  return {
    views: state.views,
    awaited: state.awaited,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfFreshConsent(name: string): Reaction<FreshConsentWork> {
  return match<string, Reaction<FreshConsentWork>>(name)
    .with('start', () => () => {})
    .with('Regular', () => (x, { body, at }) => onRegular(x, body as Regular, at))
    .with('ConsentAsked', () => (x, { at }) => onConsentAsked(x, at))
    .with('NotSwitchingOff', () => (x, { body, at }) => onNotSwitchingOff(x, body as NotSwitchingOff, at))
    .with('SwitchOnDecided', () => (x, { body, at }) => onSwitchOnDecided(x, body as SwitchOnDecided, at))
    .otherwise(() => ignoring('not handled here'))
}

function onRegular(x: FreshConsentWork, { members }: Regular, node: NodeId): void {
  const { state } = x
  state.views = x.wrote(0, put(state.views, node, members))
  if (x.asked(1, has(state.awaited, node))) {
    state.awaited = x.wrote(2, put(state.awaited, node, members))
  }
}

function onConsentAsked(x: FreshConsentWork, node: NodeId): void {
  const { state } = x
  state.awaited = x.wrote(3, put(state.awaited, node, valueAt(state.views, node, '75:46')))
}

function onNotSwitchingOff(x: FreshConsentWork, { proposal }: NotSwitchingOff, node: NodeId): void {
  const { state } = x
  if (x.asked(4, has(state.awaited, proposal.fencer))) {
    const key = proposal.fencer
    state.awaited = x.wrote(
      5,
      put(state.awaited, key, without(valueAt(state.awaited, proposal.fencer, '78:35'), setOf<NodeId>([node]))),
    )
  }
}

function onSwitchOnDecided(x: FreshConsentWork, { allowed }: SwitchOnDecided, node: NodeId): void {
  const { state } = x
  x.assert(6, 'consented', !allowed || size(valueAt(state.awaited, node, '82:38')) === 0)
  state.awaited = x.wrote(7, dropKeys(state.awaited, setOf<NodeId>([node])))
}

const settingsOfFreshConsent: Settings<FreshConsentConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfFreshConsent: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 72, column: 5, text: 'views[node] := members', field: 'views' },
  /* 1 */ { kind: 'if', file, line: 73, column: 8, text: 'node in awaited' },
  /* 2 */ { kind: 'assign', file, line: 73, column: 26, text: 'awaited[node] := members', field: 'awaited' },
  /* 3 */ { kind: 'assign', file, line: 75, column: 29, text: 'awaited[node] := views[node]', field: 'awaited' },
  /* 4 */ { kind: 'if', file, line: 77, column: 8, text: 'proposal.fencer in awaited' },
  /* 5 */ { kind: 'assign', file, line: 78, column: 7, text: 'awaited[proposal.fencer] := awaited[proposal.fencer] - { node }', field: 'awaited' },
  /* 6 */ { kind: 'assert', file, line: 82, column: 23, text: 'not allowed or awaited[node] == {}' },
  /* 7 */ { kind: 'assign', file, line: 83, column: 5, text: 'awaited := awaited - { node }', field: 'awaited' },
]

const rulesOfFreshConsent: Rules<FreshConsentConfig, FreshConsentState> = {
  state: [
    {
      name: 'views',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    {
      name: 'awaited',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
  ],
  fresh: freshOfFreshConsent,
  react: reactOfFreshConsent,
  draft: (before, write) => produce<FreshConsentState, Open<FreshConsentState>>(before, write),
}

/** A call of `on` is allowed only when every member has consented to it on the fencer's present ring. */
export const FreshConsent: Machine<FreshConsentConfig, FreshConsentState> = {
  kind: 'monitor',
  name: 'FreshConsent',
  module: 'cluster/models/late-consent',
  hash: $hashes['cluster/models/late-consent.FreshConsent'],
  imports: 'e8c0bdcdc3ffc0b0',
  config: settingsOfFreshConsent.fields,
  phases: [],
  state: rulesOfFreshConsent.state,
  timers: [],
  receives: [],
  hears: [RegularShape, ConsentAskedShape, NotSwitchingOffShape, SwitchOnDecidedShape],
  sends: [],
  emits: [],
  sites: sitesOfFreshConsent,
  rules: rulesOfFreshConsent,
  configure: (self, given) => configure(settingsOfFreshConsent, self, given),
  initial: (context, kept) => firstState(rulesOfFreshConsent, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfFreshConsent, context, state, input, watch),
  quick: quickStep(rulesOfFreshConsent, copyOfFreshConsent),
}
