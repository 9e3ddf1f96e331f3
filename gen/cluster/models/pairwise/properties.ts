// Written by `npm run gen` from spec/cluster/models/pairwise/properties.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../../src/core/machine.ts'
import { among, emptyMap, emptySet, get, has, put, union } from '../../../../src/core/ops.ts'
import { partialOps } from '../../../../src/core/partial.ts'
import { quickStep } from '../../../../src/core/quick.ts'
import {
  type Reaction,
  type Rules,
  type Settings,
  configure,
  firstState,
  ignoring,
  takeStep,
} from '../../../../src/core/reduce.ts'
import { type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../../src/core/work.ts'
import { type Announce, AnnounceShape, type ControllerMessage } from '../../../cluster/messages.ts'
import {
  type AgentBegan,
  AgentBeganShape,
  type AgentFailed,
  AgentFailedShape,
  type Disturbed,
  DisturbedShape,
} from '../../../cluster/models/pairwise/world.ts'
import { isProbe } from '../../../cluster/outcomes.ts'
import { $hashes } from '../../../hashes.ts'
import { taskDemote, taskMigrateTo, taskNotify, taskPromote, taskStart, taskStop } from '../../../policy/ocf.ts'

/**
 * What every generated model is checked for: the guarantees of `cluster/properties`, and that the cluster comes to rest, but not too
 * early. The sixth guarantee is left out, because no promotion score is transient here.
 */

const file = 'spec/cluster/models/pairwise/properties.mu'
const { int } = partialOps(file)

const PauseOver$ = maker<ControllerMessage>('kind')

export interface RestraintConfig {}

export interface RestraintState {
  /** The notifications since the last event or other action. */
  readonly notifications: number
  /** The machines on which `web` has been started or promoted since the last event. */
  readonly activated: SortedMap<string, SortedSet<NodeId>>
  /** The failed promotions of each machine since the last errand, fault or pause. */
  readonly attempts: SortedMap<NodeId, number>
  /** If a migration has begun since the last event: the resources that have been stopped after it. */
  readonly stops: SortedSet<string> | null
  readonly armed: SortedSet<Named>
}

type RestraintGiven = Given<RestraintConfig>
type RestraintReading = Reading<RestraintConfig, RestraintState>
type RestraintWork = Work<RestraintConfig, RestraintState>

/** The state before `start`. */
function fresh(): RestraintState {
  return {
    notifications: 0,
    activated: emptyMap<string, SortedSet<NodeId>>(),
    attempts: emptyMap<NodeId, number>(),
    stops: null,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: RestraintState): Open<RestraintState> {
  return {
    notifications: state.notifications,
    activated: state.activated,
    attempts: state.attempts,
    stops: state.stops,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<RestraintWork> {
  return match<string, Reaction<RestraintWork>>(name)
    .with('start', () => () => {})
    .with('Disturbed', () => (x, { at }) => onDisturbed(x, at))
    .with('Announce', () => (x, { body, at }) => onAnnounce(x, body as Announce, at))
    .with('AgentFailed', () => (x, { body, at }) => onAgentFailed(x, body as AgentFailed, at))
    .with('AgentBegan', () => (x, { body, at }) => onAgentBegan(x, body as AgentBegan, at))
    .otherwise(() => ignoring('not handled here'))
}

function onDisturbed(x: RestraintWork, node: NodeId): void {
  const { state } = x
  noteEvent(x)
  state.attempts = x.wrote(3, emptyMap<NodeId, number>())
}

function onAnnounce(x: RestraintWork, { word: msg }: Announce, node: NodeId): void {
  const { state } = x
  // the message is no event
  if (!x.asked(
    4,
    same(msg, PauseOver$({ kind: 'PromotionDue' })) || msg.kind === 'Ticks' || msg.kind === 'StatusReport',
  )) return x.refuse(4)
  noteEvent(x)
  state.attempts = x.wrote(5, emptyMap<NodeId, number>())
}

function onAgentFailed(x: RestraintWork, { machine, job }: AgentFailed, node: NodeId): void {
  const { state } = x
  noteEvent(x)
  if (x.asked(6, job.task === taskPromote)) {
    state.attempts = x.wrote(7, put(state.attempts, machine, int((get(state.attempts, machine) ?? 0) + 1, '41:55')))
  }
}

function onAgentBegan(x: RestraintWork, { machine, job, healthy }: AgentBegan, node: NodeId): void {
  const { state } = x
  state.notifications = x.wrote(8, job.task === taskNotify ? int(state.notifications + 1, '50:53') : 0)
  x.assert(9, 'makesProgress', state.notifications <= 24)
  x.assert(10, 'staysLive', job.task !== taskStart || !has(state.stops ?? emptySet<string>(), job.name))
  const names = state.stops
  matched: {
    if (names !== null) {
      if (x.asked(11, job.task === taskStop)) {
        state.stops = x.wrote(12, union(names, setOf<string>([job.name])))
        break matched
      }
    }
    {
      break matched
    }
  }
  if (!x.asked(13, job.name === 'web')) return x.refuse(13) // it is another resource
  if (x.asked(14, job.task === taskMigrateTo)) {
    state.stops = x.wrote(15, emptySet<string>())
  }
  if (x.asked(16, isProbe(job))) {
    noteEvent(x)
  }
  if (x.asked(17, among<string>(job.task, taskStart, taskPromote))) {
    const key = job.task
    state.activated = x.wrote(
      18,
      put(state.activated, key, union(get(state.activated, job.task) ?? emptySet<NodeId>(), setOf<NodeId>([machine]))),
    )
  }
  const undone = get(mapOf<string, string>([[taskStop, taskStart], [taskDemote, taskPromote]]), job.task) ?? ''
  x.assert(19, 'comesToRest', !healthy || !has(get(state.activated, undone) ?? emptySet<NodeId>(), machine))
  x.assert(20, 'backsOff', job.task !== taskPromote || (get(state.attempts, machine) ?? 0) < 2)
}

function noteEvent(x: RestraintWork): void {
  const { state } = x
  state.notifications = x.wrote(0, 0)
  state.activated = x.wrote(1, emptyMap<string, SortedSet<NodeId>>())
  state.stops = x.wrote(2, null)
}

const settings: Settings<RestraintConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 44, column: 5, text: 'notifications := 0', field: 'notifications' },
  /* 1 */ { kind: 'assign', file, line: 45, column: 5, text: 'activated := {}', field: 'activated' },
  /* 2 */ { kind: 'assign', file, line: 46, column: 5, text: 'stops := None', field: 'stops' },
  /* 3 */ { kind: 'assign', file, line: 32, column: 5, text: 'attempts := {}', field: 'attempts' },
  /* 4 */ { kind: 'when', file, line: 35, column: 10, text: 'msg == PauseOver or msg is ClockTick(_) or msg is StatusReport(_, _, _)', reason: 'the message is no event' },
  /* 5 */ { kind: 'assign', file, line: 37, column: 5, text: 'attempts := {}', field: 'attempts' },
  /* 6 */ { kind: 'if', file, line: 41, column: 8, text: 'job.task == taskPromote' },
  /* 7 */ { kind: 'assign', file, line: 41, column: 34, text: 'attempts[machine] := (get(attempts, machine) ?? 0) + 1', field: 'attempts' },
  /* 8 */ { kind: 'assign', file, line: 50, column: 5, text: 'notifications := if job.task == taskNotify then notifications + 1 else 0', field: 'notifications' },
  /* 9 */ { kind: 'assert', file, line: 51, column: 27, text: 'notifications <= 24' },
  /* 10 */ { kind: 'assert', file, line: 52, column: 23, text: 'job.task != taskStart or job.name not in stops ?? {}' },
  /* 11 */ { kind: 'where', file, line: 53, column: 33, text: 'job.task == taskStop' },
  /* 12 */ { kind: 'assign', file, line: 53, column: 56, text: 'stops := Some(names + { job.name })', field: 'stops' },
  /* 13 */ { kind: 'when', file, line: 54, column: 10, text: 'job.name == "web"', reason: 'it is another resource' },
  /* 14 */ { kind: 'if', file, line: 55, column: 8, text: 'job.task == taskMigrateTo' },
  /* 15 */ { kind: 'assign', file, line: 55, column: 36, text: 'stops := Some({})', field: 'stops' },
  /* 16 */ { kind: 'if', file, line: 56, column: 8, text: 'isProbe(job)' },
  /* 17 */ { kind: 'if', file, line: 57, column: 8, text: 'job.task in { taskStart, taskPromote }' },
  /* 18 */ { kind: 'assign', file, line: 58, column: 7, text: 'activated[job.task] := (get(activated, job.task) ?? {}) + { machine }', field: 'activated' },
  /* 19 */ { kind: 'assert', file, line: 61, column: 25, text: 'not healthy or machine not in get(activated, undone) ?? {}' },
  /* 20 */ { kind: 'assert', file, line: 62, column: 22, text: 'job.task != taskPromote or get(attempts, machine) ?? 0 < 2' },
]

const rules: Rules<RestraintConfig, RestraintState> = {
  state: [
    { name: 'notifications', shape: { kind: 'int' }, durable: false },
    {
      name: 'activated',
      shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'attempts', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'stops', shape: { kind: 'option', of: { kind: 'set', of: { kind: 'text' } } }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<RestraintState, Open<RestraintState>>(before, write),
}

export const Restraint: Machine<RestraintConfig, RestraintState> = {
  kind: 'monitor',
  name: 'Restraint',
  module: 'cluster/models/pairwise/properties',
  hash: $hashes['cluster/models/pairwise/properties.Restraint'],
  imports: '8434f3413d7ff133',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [DisturbedShape, AnnounceShape, AgentFailedShape, AgentBeganShape],
  sends: [],
  emits: [],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
