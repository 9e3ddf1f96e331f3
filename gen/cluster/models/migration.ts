// Written by `npm run gen` from spec/cluster/models/migration.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { alter, among, concat, emptySet, first, has, pairs, size, take, union, without } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type Cluster,
  type Ended,
  EndedShape,
  type Planned,
  PlannedShape,
  type Run,
  RunShape,
} from '../../cluster/messages.ts'
import { set, sized, trial, value } from '../../cluster/models/cibs.ts'
import { type Fail, FailShape } from '../../cluster/models/world.ts'
import { type Ending, type Job, JobShape } from '../../cluster/outcomes.ts'
import { type PoweredOff, PoweredOffShape, type PoweredOn, PoweredOnShape } from '../../cluster/properties.ts'
import type { Operation, ResourceEntry } from '../../policy/cib.ts'
import type { Value } from '../../policy/values.ts'

/**
 * Live migration under faults. The guest travels over a network of its own, which works while the ring is partitioned.
 */

const file = 'spec/cluster/models/migration.mu'
const { int, itemAt, replaceAt } = partialOps(file)

/** spec/cluster/models/migration.mu:15 */
export type GuestCall = Rec & { readonly kind: 'GuestCall'; readonly job: Job; readonly target: NodeId }

/** spec/cluster/models/migration.mu:16 */
export type GuestResult = Rec & { readonly kind: 'GuestResult'; readonly job: Job; readonly code: number }

export const GuestCallShape: RecordShape = {
  kind: 'record',
  name: 'GuestCall',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }, { name: 'target', shape: { kind: 'node' } }],
}

export const GuestResultShape: RecordShape = {
  kind: 'record',
  name: 'GuestResult',
  tag: true,
  fields: [{ name: 'job', shape: JobShape }, { name: 'code', shape: { kind: 'int' } }],
}

const GuestResult$ = maker<GuestResult>('kind', 'job', 'code')
const copies$ = maker<Copies>('kind', 'job')
const GuestCall$ = maker<GuestCall>('kind', 'job', 'target')
const Ending$ = maker<Ending>('status', 'code', 'at', 'reason')
const Ended$ = maker<Ended>('kind', 'job', 'ending')

/** spec/cluster/models/migration.mu:18 */
export function migrating(given2: Cluster): Cluster {
  return alter(given2, {
    cib: alter(given2.cib, {
      resourceDefaults: set(mapOf<string, Value>([['allow-migrate', value('true', true, null)]])),
    }),
  })
}

/** The guest has another agent, and node 1 is in standby. (spec/cluster/models/migration.mu:150) */
export function withNewAgent(given2: Cluster): Cluster {
  let cluster: Cluster = given2
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      resources: replaceAt(
        cluster.cib.resources,
        0,
        alter(itemAt(cluster.cib.resources, 0, '152:3'), { type: 'Other' }),
        '152:3',
      ),
    }),
  })
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      nodes: replaceAt(
        cluster.cib.nodes,
        0,
        alter(itemAt(cluster.cib.nodes, 0, '153:3'), {
          permanent: concat(
            set(mapOf<string, Value>([['standby', value('true', true, null)]])),
            itemAt(given2.cib.nodes, 0, '153:91').permanent,
          ),
        }),
        '153:3',
      ),
    }),
  })
  return cluster
}

/**
 * The guest as the only instance of an anonymous clone, with a monitor. It starts on node 2, and moves to node 1, whose history the
 * scheduler reads first. (spec/cluster/models/migration.mu:170)
 */
export function guestClone(count: number): Cluster {
  const cib = trial(take(List.of<string>('b', 'a', 'c'), count), true, List.of<number>(10000))
  const guest = itemAt(cib.resources, 0, '172:15')
  const meta = set(mapOf<string, Value>([['clone-max', alter(value('1', null, null), { score: 1 })]]))
  const clone = alter(guest, {
    name: 'guests',
    sort: 'Clone',
    members: List.of<number>(1),
    meta,
    operations: List.of<Operation>(),
  })
  return migrating(
    alter(sized(count), { cib: alter(cib, { resources: List.of<ResourceEntry>(clone, alter(guest, { parent: 0 })) }) }),
  )
}

export interface HypervisorsConfig {}

export interface HypervisorsState {
  readonly guests: SortedSet<NodeId>
  readonly unpowered: SortedSet<NodeId>
  readonly starts: number
  /** A start found the guest running, which the cluster did not know. */
  readonly overlooked: boolean
  readonly failing: boolean
  readonly armed: SortedSet<Named>
}

type HypervisorsGiven = Given<HypervisorsConfig>
type HypervisorsReading = Reading<HypervisorsConfig, HypervisorsState>
type HypervisorsWork = Work<HypervisorsConfig, HypervisorsState>

/** The state before `start`. */
function freshOfHypervisors(): HypervisorsState {
  return {
    guests: emptySet<NodeId>(),
    unpowered: emptySet<NodeId>(),
    starts: 0,
    overlooked: false,
    failing: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfHypervisors(state: HypervisorsState): Open<HypervisorsState> {
  return {
    guests: state.guests,
    unpowered: state.unpowered,
    starts: state.starts,
    overlooked: state.overlooked,
    failing: state.failing,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfHypervisors(name: string): Reaction<HypervisorsWork> {
  return match<string, Reaction<HypervisorsWork>>(name)
    .with('start', () => () => {})
    .with('Fail', () => x => onFail(x))
    .with('PoweredOff', () => (x, { body }) => onPoweredOff(x, body as PoweredOff))
    .with('PoweredOn', () => (x, { body }) => onPoweredOn(x, body as PoweredOn))
    .with('GuestCall', () => (x, { body, from }) => onGuestCall(x, body as GuestCall, from))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/migration.mu:31 */
function onFail(x: HypervisorsWork): void {
  const { state } = x
  state.failing = x.wrote(0, true)
}

/** spec/cluster/models/migration.mu:32 */
function onPoweredOff(x: HypervisorsWork, { machine }: PoweredOff): void {
  const { state } = x
  state.guests = x.wrote(1, without(state.guests, setOf<NodeId>([machine])))
  state.unpowered = x.wrote(2, union(state.unpowered, setOf<NodeId>([machine])))
}

/** spec/cluster/models/migration.mu:36 */
function onPoweredOn(x: HypervisorsWork, { machine }: PoweredOn): void {
  const { state } = x
  state.unpowered = x.wrote(3, without(state.unpowered, setOf<NodeId>([machine])))
}

/** spec/cluster/models/migration.mu:37 */
function onGuestCall(x: HypervisorsWork, { job, target }: GuestCall, peer: NodeId): void {
  const { state } = x
  if (!x.asked(4, !has(state.unpowered, peer))) return x.refuse(4) // it has no power
  let code: number = 0
  const it = job.task
  if (it === 'start') {
    state.overlooked = x.wrote(5, size(state.guests) !== 0)
    state.guests = x.wrote(6, union(state.guests, setOf<NodeId>([peer])))
    state.starts = x.wrote(7, int(state.starts + 1, '44:19'))
  } else if (it === 'stop') {
    state.guests = x.wrote(8, without(state.guests, setOf<NodeId>([peer])))
  } else if (it === 'migrate_to') {
    if (x.asked(9, has(state.guests, peer) && !has(state.unpowered, target))) {
      state.guests = x.wrote(10, union(without(state.guests, setOf<NodeId>([peer])), setOf<NodeId>([target])))
    } else {
      code = 1
    }
  } else {
    code = has(state.guests, peer) ? 0 : 7
  }
  if (x.asked(11, state.failing && among<string>(job.task, 'migrate_to', 'migrate_from'))) {
    state.failing = x.wrote(12, false)
    code = 1
  }
  x.send(GuestResult$({ kind: 'GuestResult', job, code }), peer)
}

const settingsOfHypervisors: Settings<HypervisorsConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfHypervisors: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 31, column: 13, text: 'failing := true', field: 'failing' },
  /* 1 */ { kind: 'assign', file, line: 33, column: 5, text: 'guests := guests - { machine }', field: 'guests' },
  /* 2 */ { kind: 'assign', file, line: 34, column: 5, text: 'unpowered := unpowered + { machine }', field: 'unpowered' },
  /* 3 */ { kind: 'assign', file, line: 36, column: 27, text: 'unpowered := unpowered - { machine }', field: 'unpowered' },
  /* 4 */ { kind: 'when', file, line: 38, column: 10, text: 'peer not in unpowered', reason: 'it has no power' },
  /* 5 */ { kind: 'assign', file, line: 42, column: 9, text: 'overlooked := guests != {}', field: 'overlooked' },
  /* 6 */ { kind: 'assign', file, line: 43, column: 9, text: 'guests := guests + { peer }', field: 'guests' },
  /* 7 */ { kind: 'assign', file, line: 44, column: 9, text: 'starts := starts + 1', field: 'starts' },
  /* 8 */ { kind: 'assign', file, line: 46, column: 17, text: 'guests := guests - { peer }', field: 'guests' },
  /* 9 */ { kind: 'if', file, line: 47, column: 26, text: 'peer in guests and target not in unpowered' },
  /* 10 */ { kind: 'assign', file, line: 48, column: 9, text: 'guests := guests - { peer } + { target }', field: 'guests' },
  /* 11 */ { kind: 'if', file, line: 54, column: 8, text: 'failing and job.task in { "migrate_to", "migrate_from" }' },
  /* 12 */ { kind: 'assign', file, line: 55, column: 7, text: 'failing := false', field: 'failing' },
]

const rulesOfHypervisors: Rules<HypervisorsConfig, HypervisorsState> = {
  state: [
    { name: 'guests', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'unpowered', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'starts', shape: { kind: 'int' }, durable: false },
    { name: 'overlooked', shape: { kind: 'bool' }, durable: false },
    { name: 'failing', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfHypervisors,
  react: reactOfHypervisors,
  draft: (before, write) => produce<HypervisorsState, Open<HypervisorsState>>(before, write),
}

/**
 * Tracks where the guest really runs. After `Fail`, one half of a migration takes effect but reports a failure.
 * (spec/cluster/models/migration.mu:22)
 */
export const Hypervisors: Machine<HypervisorsConfig, HypervisorsState, {
  hears: Fail | PoweredOff | PoweredOn,
  emits: never,
  messages: GuestCall | GuestResult,
}> = {
  kind: 'machine',
  name: 'Hypervisors',
  module: 'cluster/models/migration',
  hash: '351c311e51152bd92552ef5cdfacce9c5c73f4520cf751f54f09546e5fb43cac',
  config: settingsOfHypervisors.fields,
  phases: [],
  state: rulesOfHypervisors.state,
  timers: [],
  receives: [GuestCallShape],
  hears: [FailShape, PoweredOffShape, PoweredOnShape],
  sends: [GuestResultShape],
  emits: [],
  sites: sitesOfHypervisors,
  rules: rulesOfHypervisors,
  configure: (self, given) => configure(settingsOfHypervisors, self, given),
  initial: (context, kept) => firstState(rulesOfHypervisors, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfHypervisors, context, state, input, watch),
  quick: quickStep(rulesOfHypervisors, copyOfHypervisors),
}

export interface GuestAgentConfig {
  readonly room: NodeId
}

export interface GuestAgentState {
  readonly target: NodeId
  readonly armed: SortedSet<Named>
}

type GuestAgentGiven = Given<GuestAgentConfig>
type GuestAgentReading = Reading<GuestAgentConfig, GuestAgentState>
type GuestAgentWork = Work<GuestAgentConfig, GuestAgentState>

type Copies = Rec & { readonly kind: 'copies'; readonly job: Job }
const copies = (job: Job): Copies => copies$({ kind: 'copies', job })

/** The state before `start`. */
function freshOfGuestAgent({ self }: GuestAgentGiven): GuestAgentState {
  return {
    target: self,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfGuestAgent(state: GuestAgentState): Open<GuestAgentState> {
  return {
    target: state.target,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfGuestAgent(name: string): Reaction<GuestAgentWork> {
  return match<string, Reaction<GuestAgentWork>>(name)
    .with('start', () => () => {})
    .with('Planned', () => (x, { body }) => onPlanned(x, body as Planned))
    .with('Run', () => (x, { body }) => onRun(x, body as Run))
    .with('copies', () => (x, { body }) => onCopies(x, body as Copies))
    .with('GuestResult', () => (x, { body }) => onGuestResult(x, body as GuestResult))
    .otherwise(() => ignoring('not handled here'))
}

/** spec/cluster/models/migration.mu:71 */
function onPlanned(x: GuestAgentWork, { transition, cluster }: Planned): void {
  const { self, state } = x
  const assigned = setOf<number | null>(
    transition.work.resources.items.filter(r => r.sort === 'Primitive').map(r => r.place),
  )
  state.target = x.wrote(
    0,
    first(new List<NodeId>(pairs(cluster.hosts).filter(([n, h]) => has(assigned, h)).map(([n, h]) => n))) ?? self,
  )
}

/** spec/cluster/models/migration.mu:75 */
function onRun(x: GuestAgentWork, { job }: Run): void {
  const { config, self } = x
  if (x.asked(1, job.task === 'migrate_to')) {
    x.arm(copies(job), 1000)
  } else {
    x.send(GuestCall$({ kind: 'GuestCall', job, target: self }), config.room)
  }
}

/** spec/cluster/models/migration.mu:82 */
function onCopies(x: GuestAgentWork, { job }: Copies): void {
  const { config, state } = x
  x.send(GuestCall$({ kind: 'GuestCall', job, target: state.target }), config.room)
}

/** spec/cluster/models/migration.mu:83 */
function onGuestResult(x: GuestAgentWork, { job, code }: GuestResult): void {
  x.emit(Ended$({ kind: 'Ended', job, ending: Ending$({ status: 0, code, at: 0, reason: '' }) }))
}

const settingsOfGuestAgent: Settings<GuestAgentConfig> = {
  fields: [
    { name: 'room', shape: { kind: 'node' }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sitesOfGuestAgent: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 73, column: 5, text: 'target := first([n for n, h in cluster.hosts where Some(h) in assigned]) ?? self', field: 'target' },
  /* 1 */ { kind: 'if', file, line: 76, column: 8, text: 'job.task == "migrate_to"' },
]

const rulesOfGuestAgent: Rules<GuestAgentConfig, GuestAgentState> = {
  state: [
    { name: 'target', shape: { kind: 'node' }, durable: false },
  ],
  fresh: freshOfGuestAgent,
  react: reactOfGuestAgent,
  draft: (before, write) => produce<GuestAgentState, Open<GuestAgentState>>(before, write),
}

/** spec/cluster/models/migration.mu:62 */
export const GuestAgent: Machine<GuestAgentConfig, GuestAgentState, {
  hears: Planned | Run,
  emits: Ended,
  messages: GuestResult | GuestCall,
}> = {
  kind: 'machine',
  name: 'GuestAgent',
  module: 'cluster/models/migration',
  hash: '198bf8b4f8ec9e8ebb5236516f757afa4637d74f6e828d5cac21922a34378bd1',
  config: settingsOfGuestAgent.fields,
  phases: [],
  state: rulesOfGuestAgent.state,
  timers: [{ kind: 'record', name: 'copies', tag: true, fields: [{ name: 'job', shape: JobShape }] }],
  receives: [GuestResultShape],
  hears: [PlannedShape, RunShape],
  sends: [GuestCallShape],
  emits: [EndedShape],
  sites: sitesOfGuestAgent,
  rules: rulesOfGuestAgent,
  configure: (self, given) => configure(settingsOfGuestAgent, self, given),
  initial: (context, kept) => firstState(rulesOfGuestAgent, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfGuestAgent, context, state, input, watch),
  quick: quickStep(rulesOfGuestAgent, copyOfGuestAgent),
}
