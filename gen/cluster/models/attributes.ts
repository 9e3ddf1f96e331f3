// Written by `npm run gen` from spec/cluster/models/attributes.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, emptySet, union } from '../../../src/core/ops.ts'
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
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import type { Assignment, AttributeUpdate, AttributeValue } from '../../cluster/attribute-values.ts'
import {
  type AttributeUpdated,
  AttributeUpdatedShape,
  type UpdateAttribute,
  UpdateAttributeShape,
} from '../../cluster/attributes.ts'
import { type Announced, AnnouncedShape, type Cluster, type RunAgent, RunAgentShape } from '../../cluster/messages.ts'
import { valueOne } from '../../cluster/outcomes.ts'
import {
  type PromotedByScore,
  PromotedByScoreShape,
  type ScoreRequested,
  ScoreRequestedShape,
} from '../../cluster/properties.ts'
import { $hashes } from '../../hashes.ts'
import type { NodeEntry, Promotion } from '../../policy/cib.ts'
import { taskPromote, taskStart } from '../../policy/ocf.ts'

/**
 * Transient node attributes under the controller: promotion scores across restarts and fencing, dampening, and notifications.
 */

const file = 'spec/cluster/models/attributes.mu'
const { int } = partialOps(file)

export type SetScore = Rec & { readonly kind: 'SetScore'; readonly node: NodeId }

export type SetPing = Rec & { readonly kind: 'SetPing'; readonly private: boolean }

export const SetScoreShape: RecordShape = {
  kind: 'record',
  name: 'SetScore',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const SetPingShape: RecordShape = {
  kind: 'record',
  name: 'SetPing',
  tag: true,
  fields: [{ name: 'private', shape: { kind: 'bool' } }],
}

const AttributeValue$ = maker<AttributeValue>('exact', 'parsed', 'promotion', 'health')
const Assign$ = maker<Assignment>('kind', 'value')
const AttributeUpdate$ = maker<AttributeUpdate>('node', 'name', 'assignment', 'private', 'dampen')
const PromotedByScore$ = maker<PromotedByScore>('kind', 'resource')
const UpdateAttribute$ = maker<UpdateAttribute>('kind', 'id', 'update')
const ScoreRequested$ = maker<ScoreRequested>('kind', 'resource', 'machine')
const Promotion$ = maker<Promotion>('name', 'number', 'score')

export function unscored(given2: Cluster): Cluster {
  return alter(given2, {
    cib: alter(given2.cib, {
      nodes: new List<NodeEntry>(given2.cib.nodes.items.map(n => alter(n, { promotions: List.of<Promotion>() }))),
    }),
  })
}

export function one(): AttributeValue {
  return AttributeValue$({ exact: '1', parsed: valueOne, promotion: null, health: false })
}

export interface AttributeCallsConfig {
  /** The agent sets its score while it starts. */
  readonly atStart: boolean
}

export interface AttributeCallsState {
  readonly calls: number
  readonly answers: number
  readonly fencedOnce: SortedSet<NodeId>
  readonly notified: boolean
  readonly armed: SortedSet<Named>
}

type AttributeCallsGiven = Given<AttributeCallsConfig>
type AttributeCallsReading = Reading<AttributeCallsConfig, AttributeCallsState>
type AttributeCallsWork = Work<AttributeCallsConfig, AttributeCallsState>

/** The state before `start`. */
function fresh(): AttributeCallsState {
  return {
    calls: 0,
    answers: 0,
    fencedOnce: emptySet<NodeId>(),
    notified: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: AttributeCallsState): Open<AttributeCallsState> {
  return {
    calls: state.calls,
    answers: state.answers,
    fencedOnce: state.fencedOnce,
    notified: state.notified,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<AttributeCallsWork> {
  return match<string, Reaction<AttributeCallsWork>>(name)
    .with('start', () => () => {})
    .with('AttributeUpdated', () => x => onAttributeUpdated(x))
    .with('SetScore', () => (x, { body }) => onSetScore(x, body as SetScore))
    .with('SetPing', () => (x, { body }) => onSetPing(x, body as SetPing))
    .with('Run', () => (x, { body }) => onRunAgent(x, body as RunAgent))
    .with('Announced', () => (x, { body }) => onAnnounced(x, body as Announced))
    .otherwise(() => ignoring('not handled here'))
}

function onAttributeUpdated(x: AttributeCallsWork): void {
  const { state } = x
  state.answers = x.wrote(1, int(state.answers + 1, '50:36'))
}

function onSetScore(x: AttributeCallsWork, { node }: SetScore): void {
  score(x, node)
}

function onSetPing(x: AttributeCallsWork, { private: private2 }: SetPing): void {
  const { self } = x
  update(
    x,
    AttributeUpdate$({
      node: self,
      name: 'pingd',
      assignment: Assign$({ kind: 'Assign', value: one() }),
      private: private2,
      dampen: 5000,
    }),
  )
}

function onRunAgent(x: AttributeCallsWork, { job }: RunAgent): void {
  const { config, self, state } = x
  if (x.asked(2, job.task === taskPromote)) {
    x.emit(PromotedByScore$({ kind: 'PromotedByScore', resource: job.name }))
  }
  if (x.asked(3, job.task === taskStart && config.atStart)) {
    score(x, self)
  }
  if (!x.asked(4, job.notifies !== null)) return x.refuse(4) // the operation is not a post-notification
  const key = job.notifies
  if (key !== null) {
    if (!x.asked(5, key.moment === 'post')) return x.refuse(5) // the operation is not a post-notification
    state.notified = x.wrote(6, true)
  } else {}
}

function onAnnounced(x: AttributeCallsWork, { word: msg }: Announced): void {
  const { state } = x
  if (!x.asked(7, msg.kind === 'Fenced')) return x.refuse(7) // the input does not report a fenced node
  if (msg.kind === 'Fenced') {
    const { node, done: done2 } = msg
    if (!x.asked(8, done2)) return x.refuse(8) // the input does not report a fenced node
    state.fencedOnce = x.wrote(9, union(state.fencedOnce, setOf<NodeId>([node])))
  } else {}
}

function update(x: AttributeCallsWork, given2: AttributeUpdate): void {
  const { state } = x
  state.calls = x.wrote(0, int(state.calls + 1, '42:14'))
  x.emit(UpdateAttribute$({ kind: 'UpdateAttribute', id: state.calls, update: given2 }))
}

function score(x: AttributeCallsWork, node: NodeId): void {
  x.emit(ScoreRequested$({ kind: 'ScoreRequested', resource: 'web', machine: node }))
  const value = alter(one(), { promotion: Promotion$({ name: 'web', number: null, score: 1 }) })
  update(
    x,
    AttributeUpdate$({
      node,
      name: 'master-web',
      assignment: Assign$({ kind: 'Assign', value }),
      private: false,
      dampen: null,
    }),
  )
}

const settings: Settings<AttributeCallsConfig> = {
  fields: [
    { name: 'atStart', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    atStart: () => false,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 42, column: 5, text: 'calls := calls + 1', field: 'calls' },
  /* 1 */ { kind: 'assign', file, line: 50, column: 25, text: 'answers := answers + 1', field: 'answers' },
  /* 2 */ { kind: 'if', file, line: 56, column: 8, text: 'job.task == taskPromote' },
  /* 3 */ { kind: 'if', file, line: 57, column: 8, text: 'job.task == taskStart and config.atStart' },
  /* 4 */ { kind: 'when', file, line: 58, column: 10, text: 'job.notifies is Some(key) and key.qualifier == "post"', reason: 'the operation is not a post-notification' },
  /* 5 */ { kind: 'when', file, line: 58, column: 40, text: 'key.qualifier == "post"', reason: 'the operation is not a post-notification' },
  /* 6 */ { kind: 'assign', file, line: 59, column: 5, text: 'notified := true', field: 'notified' },
  /* 7 */ { kind: 'when', file, line: 62, column: 10, text: 'msg is Fenced(node, done, _) and done', reason: 'the input does not report a fenced node' },
  /* 8 */ { kind: 'when', file, line: 62, column: 43, text: 'done', reason: 'the input does not report a fenced node' },
  /* 9 */ { kind: 'assign', file, line: 63, column: 5, text: 'fencedOnce := fencedOnce + { node }', field: 'fencedOnce' },
]

const rules: Rules<AttributeCallsConfig, AttributeCallsState> = {
  state: [
    { name: 'calls', shape: { kind: 'int' }, durable: false },
    { name: 'answers', shape: { kind: 'int' }, durable: false },
    { name: 'fencedOnce', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'notified', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<AttributeCallsState, Open<AttributeCallsState>>(before, write),
}

/** Simulates the agents' calls of `crm_master` and `attrd_updater`. */
export const AttributeCalls: Machine<AttributeCallsConfig, AttributeCallsState, {
  hears: AttributeUpdated | SetScore | SetPing | RunAgent | Announced,
  emits: UpdateAttribute | ScoreRequested | PromotedByScore,
  messages: never,
}> = {
  kind: 'machine',
  name: 'AttributeCalls',
  module: 'cluster/models/attributes',
  hash: $hashes['cluster/models/attributes.AttributeCalls'],
  imports: '7bbb4debfb79fb21',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [AttributeUpdatedShape, SetScoreShape, SetPingShape, RunAgentShape, AnnouncedShape],
  sends: [],
  emits: [UpdateAttributeShape, ScoreRequestedShape, PromotedByScoreShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
