// Written by `npm run gen` from spec/ticket/models/grant-search.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, has, size, union } from '../../../src/core/ops.ts'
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
import type { Partition } from '../../ticket/candidacy.ts'
import { type GrantFound, GrantFoundShape } from '../../ticket/messages.ts'
import {
  type ClusterGrant,
  type ClusterSurvey,
  type ClusterSurveyed,
  ClusterSurveyedShape,
} from '../../ticket/site-status.ts'

/**
 * A member without state looks for a manual grant while its node joins the cluster. Its surveys may see any moment of that.
 */

const file = 'spec/ticket/models/grant-search.mu'

const progress$ = maker<Named>('kind')
const poll$ = maker<Named>('kind')
const Partition$ = maker<Partition>('members', 'configured', 'quorate', 'fencing', 'needsQuorum', 'maintenance')
const ClusterGrant$ = maker<ClusterGrant>('remaining')
const ClusterSurvey$ = maker<ClusterSurvey>('partition', 'grant', 'synchronized')
const ClusterSurveyed$ = maker<ClusterSurveyed>('kind', 'survey', 'shutdown')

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
function fresh(): JoiningNodeState {
  return {
    ring: setOf<NodeId>([1]),
    exchanged: emptySet<NodeId>(),
    found: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: JoiningNodeState): Open<JoiningNodeState> {
  return {
    ring: state.ring,
    exchanged: state.exchanged,
    found: state.found,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<JoiningNodeWork> {
  return match<string, Reaction<JoiningNodeWork>>(name)
    .with('start', () => x => onStart(x))
    .with('progress', () => x => onProgress(x))
    .with('poll', () => x => onPoll(x))
    .with('GrantFound', () => x => onGrantFound(x))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/ticket/models/grant-search.mu:22 */
function onStart(x: JoiningNodeWork): void {
  x.arm(progress, 1000)
  x.arm(poll, 1000)
}

/** spec/ticket/models/grant-search.mu:26 */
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

/** spec/ticket/models/grant-search.mu:34 */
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

/** spec/ticket/models/grant-search.mu:40 */
function onGrantFound(x: JoiningNodeWork): void {
  const { state } = x
  state.found = x.wrote(4, true)
}

const settings: Settings<JoiningNodeConfig> = {
  fields: [
    { name: 'granted', shape: { kind: 'bool' }, optional: false },
    { name: 'witness', shape: { kind: 'node' }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 27, column: 8, text: 'exchanged != ring' },
  /* 1 */ { kind: 'assign', file, line: 28, column: 7, text: 'exchanged := ring', field: 'exchanged' },
  /* 2 */ { kind: 'assign', file, line: 30, column: 7, text: 'ring := ring + (if 2 in ring then { 3 } else { 2 })', field: 'ring' },
  /* 3 */ { kind: 'if', file, line: 32, column: 8, text: 'size(exchanged) < 3' },
  /* 4 */ { kind: 'assign', file, line: 40, column: 19, text: 'found := true', field: 'found' },
]

const rules: Rules<JoiningNodeConfig, JoiningNodeState> = {
  state: [
    { name: 'ring', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'exchanged', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'found', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<JoiningNodeState, Open<JoiningNodeState>>(before, write),
}

/**
 * Node 1 of three. Only `witness` knows whether the ticket is `granted`. The others have missed the last grant or revoke.
 * (spec/ticket/models/grant-search.mu:8)
 */
export const JoiningNode: Machine<JoiningNodeConfig, JoiningNodeState, {
  hears: GrantFound,
  emits: ClusterSurveyed,
  messages: never,
}> = {
  kind: 'machine',
  name: 'JoiningNode',
  module: 'ticket/models/grant-search',
  hash: '4ecd4e0289b8e796cb2d0efc857957309021368de21f7d8ec51957fb1907aad0',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'progress', tag: true, fields: [] },
    { kind: 'record', name: 'poll', tag: true, fields: [] },
  ],
  receives: [],
  hears: [GrantFoundShape],
  sends: [],
  emits: [ClusterSurveyedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
