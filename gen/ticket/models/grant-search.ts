// Written by `npm run gen` from spec/ticket/models/grant-search.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptyMap, emptySet, has, size, union } from '../../../src/core/ops.ts'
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
import { $hashes } from '../../hashes.ts'
import type { Partition } from '../../ticket/candidacy.ts'
import { type GrantFound, GrantFoundShape, type Resume, ResumeShape } from '../../ticket/messages.ts'
import {
  type ClusterGrant,
  type ClusterSurvey,
  type ClusterSurveyed,
  ClusterSurveyedShape,
  type StoredSettings,
  type TakeOver,
  TakeOverShape,
  allowsTakeOver,
} from '../../ticket/site-status.ts'

/**
 * A member without state reads its site's grant while its node joins the cluster. Its surveys may see any moment of that.
 */

const file = 'spec/ticket/models/grant-search.mu'

const progress$ = maker<Named>('kind')
const poll$ = maker<Named>('kind')
const Partition$ = maker<Partition>('members', 'configured', 'quorate', 'fencing', 'needsQuorum', 'maintenance')
const ClusterGrant$ = maker<ClusterGrant>('remaining')
const ClusterSurvey$ = maker<ClusterSurvey>('partition', 'grant', 'synchronized')
const ClusterSurveyed$ = maker<ClusterSurveyed>('kind', 'survey', 'shutdown')
const StoredSettings$ = maker<StoredSettings>(
  'bid',
  'attributes',
  'revoked',
  'revoking',
  'inUse',
  'lastOwned',
  'granted',
  'promise',
)
const TakeOver$ = maker<TakeOver>('kind', 'survey', 'settings')

export interface JoiningNodeConfig {
  readonly granted: boolean
  readonly witness: NodeId
}

export interface JoiningNodeState {
  readonly ring: SortedSet<NodeId>
  /** The nodes with which it has exchanged the status. */
  readonly exchanged: SortedSet<NodeId>
  readonly found: boolean
  readonly armed: SortedSet<Named>
}

type JoiningNodeGiven = Given<JoiningNodeConfig>
type JoiningNodeReading = Reading<JoiningNodeConfig, JoiningNodeState>
type JoiningNodeWork = Work<JoiningNodeConfig, JoiningNodeState>

const progress: Named = progress$({ kind: 'progress' })

const poll: Named = poll$({ kind: 'poll' })

/** The state before `start`. */
function freshOfJoiningNode(): JoiningNodeState {
  return {
    ring: setOf<NodeId>([1]),
    exchanged: emptySet<NodeId>(),
    found: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfJoiningNode(state: JoiningNodeState): Open<JoiningNodeState> {
  return {
    ring: state.ring,
    exchanged: state.exchanged,
    found: state.found,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfJoiningNode(name: string): Reaction<JoiningNodeWork> {
  return match<string, Reaction<JoiningNodeWork>>(name)
    .with('start', () => x => onStart(x))
    .with('progress', () => x => onProgress(x))
    .with('poll', () => x => onPoll(x))
    .with('GrantFound', () => x => onGrantFound(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: JoiningNodeWork): void {
  x.arm(progress, 1000)
  x.arm(poll, 1000)
}

function onProgress(x: JoiningNodeWork): void {
  const { state } = x
  if (x.asked(0, !same(state.exchanged, state.ring))) {
    state.exchanged = x.wrote(1, state.ring)
  } else {
    state.ring = x.wrote(2, union(state.ring, has(state.ring, 2) ? setOf<NodeId>([3]) : setOf<NodeId>([2])))
  }
  if (x.asked(3, size(state.exchanged) < 3)) {
    x.arm(progress, 1000)
  }
}

function onPoll(x: JoiningNodeWork): void {
  const { config, state } = x
  const partition = Partition$({
    members: state.ring,
    configured: setOf<NodeId>([1, 2, 3]),
    quorate: size(state.ring) > 1,
    fencing: true,
    needsQuorum: true,
    maintenance: false,
  })
  const grant = config.granted === has(state.exchanged, config.witness) ? ClusterGrant$({ remaining: null }) : null
  x.emit(ClusterSurveyed$({
    kind: 'ClusterSurveyed',
    survey: ClusterSurvey$({ partition, grant, synchronized: same(state.exchanged, state.ring) }),
    shutdown: null,
  }))
  x.arm(poll, 1000)
}

function onGrantFound(x: JoiningNodeWork): void {
  const { state } = x
  state.found = x.wrote(4, true)
}

const settingsOfJoiningNode: Settings<JoiningNodeConfig> = {
  fields: [
    { name: 'granted', shape: { kind: 'bool' }, optional: false },
    { name: 'witness', shape: { kind: 'node' }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfJoiningNode: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 28, column: 8, text: 'exchanged != ring' },
  /* 1 */ { kind: 'assign', file, line: 29, column: 7, text: 'exchanged := ring', field: 'exchanged' },
  /* 2 */ { kind: 'assign', file, line: 31, column: 7, text: 'ring := ring + (if 2 in ring then { 3 } else { 2 })', field: 'ring' },
  /* 3 */ { kind: 'if', file, line: 33, column: 8, text: 'size(exchanged) < 3' },
  /* 4 */ { kind: 'assign', file, line: 41, column: 19, text: 'found := true', field: 'found' },
]

const rulesOfJoiningNode: Rules<JoiningNodeConfig, JoiningNodeState> = {
  state: [
    { name: 'ring', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'exchanged', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'found', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfJoiningNode,
  react: reactOfJoiningNode,
  draft: (before, write) => produce<JoiningNodeState, Open<JoiningNodeState>>(before, write),
}

/**
 * Node 1 of three. Only `witness` knows whether the ticket is `granted`. The others have missed the last grant or revoke.
 */
export const JoiningNode: Machine<JoiningNodeConfig, JoiningNodeState, {
  hears: GrantFound,
  emits: ClusterSurveyed,
  messages: never,
}> = {
  kind: 'machine',
  name: 'JoiningNode',
  module: 'ticket/models/grant-search',
  hash: $hashes['ticket/models/grant-search.JoiningNode'],
  config: settingsOfJoiningNode.fields,
  phases: [],
  state: rulesOfJoiningNode.state,
  timers: [
    { kind: 'record', name: 'progress', tag: true, fields: [] },
    { kind: 'record', name: 'poll', tag: true, fields: [] },
  ],
  receives: [],
  hears: [GrantFoundShape],
  sends: [],
  emits: [ClusterSurveyedShape],
  sites: sitesOfJoiningNode,
  rules: rulesOfJoiningNode,
  configure: (self, given) => configure(settingsOfJoiningNode, self, given),
  initial: (context, kept) => firstState(rulesOfJoiningNode, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfJoiningNode, context, state, input, watch),
  quick: quickStep(rulesOfJoiningNode, copyOfJoiningNode),
}

export interface FloatingStartConfig {}

export interface FloatingStartState {
  /** The members at the takeover. */
  readonly among: SortedSet<NodeId>
  readonly inherited: boolean
  readonly armed: SortedSet<Named>
}

type FloatingStartGiven = Given<FloatingStartConfig>
type FloatingStartReading = Reading<FloatingStartConfig, FloatingStartState>
type FloatingStartWork = Work<FloatingStartConfig, FloatingStartState>

/** The state before `start`. */
function freshOfFloatingStart(): FloatingStartState {
  return {
    among: emptySet<NodeId>(),
    inherited: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfFloatingStart(state: FloatingStartState): Open<FloatingStartState> {
  return {
    among: state.among,
    inherited: state.inherited,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfFloatingStart(name: string): Reaction<FloatingStartWork> {
  return match<string, Reaction<FloatingStartWork>>(name)
    .with('start', () => () => {})
    .with('ClusterSurveyed', () => (x, { body }) => onClusterSurveyed(x, body as ClusterSurveyed))
    .with('Resume', () => (x, { body }) => onResume(x, body as Resume))
    .otherwise(() => ignoring('not handled here'))
}

function onClusterSurveyed(x: FloatingStartWork, { survey }: ClusterSurveyed): void {
  const { state } = x
  matched: {
    if (survey !== null) {
      if (x.asked(0, size(state.among) === 0 && survey.partition.quorate && allowsTakeOver(survey))) {
        state.among = x.wrote(1, survey.partition.members)
        const settings = StoredSettings$({
          bid: null,
          attributes: emptyMap<string, string>(),
          revoked: null,
          revoking: false,
          inUse: false,
          lastOwned: null,
          granted: false,
          promise: null,
        })
        x.emit(TakeOver$({ kind: 'TakeOver', survey, settings }))
        break matched
      }
    }
    {
      break matched
    }
  }
}

function onResume(x: FloatingStartWork, { validFor }: Resume): void {
  const { state } = x
  state.inherited = x.wrote(2, validFor > 0)
}

const settingsOfFloatingStart: Settings<FloatingStartConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfFloatingStart: readonly Site[] = [
  /* 0 */ { kind: 'where', file, line: 71, column: 31, text: 'among == {} and it.partition.quorate and allowsTakeOver(it)' },
  /* 1 */ { kind: 'assign', file, line: 72, column: 7, text: 'among := it.partition.members', field: 'among' },
  /* 2 */ { kind: 'assign', file, line: 77, column: 25, text: 'inherited := validFor > 0s', field: 'inherited' },
]

const rulesOfFloatingStart: Rules<FloatingStartConfig, FloatingStartState> = {
  state: [
    { name: 'among', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'inherited', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfFloatingStart,
  react: reactOfFloatingStart,
  draft: (before, write) => produce<FloatingStartState, Open<FloatingStartState>>(before, write),
}

/** The host of a floating member, which the cluster may start in any quorate ring. */
export const FloatingStart: Machine<FloatingStartConfig, FloatingStartState, {
  hears: ClusterSurveyed | Resume,
  emits: TakeOver,
  messages: never,
}> = {
  kind: 'machine',
  name: 'FloatingStart',
  module: 'ticket/models/grant-search',
  hash: $hashes['ticket/models/grant-search.FloatingStart'],
  config: settingsOfFloatingStart.fields,
  phases: [],
  state: rulesOfFloatingStart.state,
  timers: [],
  receives: [],
  hears: [ClusterSurveyedShape, ResumeShape],
  sends: [],
  emits: [TakeOverShape],
  sites: sitesOfFloatingStart,
  rules: rulesOfFloatingStart,
  configure: (self, given) => configure(settingsOfFloatingStart, self, given),
  initial: (context, kept) => firstState(rulesOfFloatingStart, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfFloatingStart, context, state, input, watch),
  quick: quickStep(rulesOfFloatingStart, copyOfFloatingStart),
}
