// Written by `npm run gen` from spec/cluster/inheritance.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  among,
  append,
  concat,
  drop,
  emptySet,
  first,
  has,
  only,
  pairs,
  size,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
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
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, mapOf, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { type ActiveSinceBoot, ActiveSinceBootShape } from '../cluster/gate/roles.ts'
import {
  type StoppingWithoutCib,
  StoppingWithoutCibShape,
  type TicketStopsFound,
  TicketStopsFoundShape,
  searchForCib,
} from '../cluster/inheritance/without-cib.ts'
import {
  type Finished,
  FinishedShape,
  type Inherited,
  InheritedShape,
  type RunInherited,
  RunInheritedShape,
  type Synchronized,
  SynchronizedShape,
} from '../cluster/messages.ts'
import { type Instance, InstanceShape, type Job, JobShape, failed, isProbe, sameResource } from '../cluster/outcomes.ts'
import { type ResetUnproven, ResetUnprovenShape } from '../cluster/rejoining.ts'
import { type CibWanted, CibWantedShape, type Described, DescribedShape } from '../cluster/replication/introductions.ts'
import { $hashes } from '../hashes.ts'
import {
  exitOk,
  roleShownBy,
  taskDemote,
  taskMigrateFrom,
  taskMigrateTo,
  taskPromote,
  taskStart,
} from '../policy/ocf.ts'
import { promoted, started } from '../policy/state.ts'

/**
 * Decides what a daemon inherits from its predecessor on the same machine.
 *
 * The runtime keeps its records by one rule. Each is written to memory-backed storage before the effect that depends on it, and to the
 * state folder in the background. A successor in the same boot therefore finds it whatever the state of the disk, and after a reset
 * nothing is active or in flight. What the records do not prove counts as unknown.
 *
 * The machine `Inheritance` tells the controller. The functions decide what has to be known before any machine can run.
 * cluster/models/inheritance loses and ages each file. It checks that a successor looks for every active resource (`findsActive`), that
 * it believes only in real resets (`resetIsReal`), and that it trusts only a complete state (`stateIsComplete`).
 */

const file = 'spec/cluster/inheritance.mu'
const { delay, int, itemAt } = partialOps(file)

/**
 * The boot of the machine in which a record was made. It is unknown if the record is missing, or if the system has no boot ids.
 */
export type RecordedBoot = 'ThisBoot' | 'EarlierBoot' | 'UnknownBoot'

/** The record of a resource that may be active. `changed`: it ran with other parameters than the stored CIB has. */
export type ActiveRecord = Rec & { readonly probe: Job; readonly changed: boolean; readonly boot: RecordedBoot }

/**
 * From the runtime, at startup.
 *
 * - `lastStart`: the boot in which the previous daemon started.
 * - `remembered`: the instances that only the gate has known, as recorded in `rememberedIn`.
 * - `starts`: the number of earlier starts, according to the stored state.
 * - `finishedStart`: the number of the last start whose daemon saved its whole state before it ended, or 0. The runtime removes that
 * record before a daemon runs, since the count begins again if the state is lost.
 */
export type RecordsFound = Rec & {
  readonly kind: 'RecordsFound'
  readonly lastStart: RecordedBoot
  readonly active: SortedSet<ActiveRecord>
  readonly remembered: SortedSet<Instance>
  readonly rememberedIn: RecordedBoot
  readonly starts: number
  readonly finishedStart: number
}

/**
 * The stored state may lack the last steps of the previous daemon, because a failing disk cannot record its own failure.
 */
export type StateMayBeOutdated = Rec & { readonly kind: 'StateMayBeOutdated' }

/** `StateMissing` and `StateOfOtherUser` make the node start without its state (see `cluster/stored-state`). */
export type FolderVerdict = 'FolderUsable' | 'StateMissing' | 'StateOfOtherUser'

export const RecordedBootShape: EnumShape = {
  kind: 'enum',
  name: 'RecordedBoot',
  cases: [{ name: 'ThisBoot', fields: [] }, { name: 'EarlierBoot', fields: [] }, { name: 'UnknownBoot', fields: [] }],
}

export const ActiveRecordShape: RecordShape = {
  kind: 'record',
  name: 'ActiveRecord',
  tag: false,
  fields: [
    { name: 'probe', shape: JobShape },
    { name: 'changed', shape: { kind: 'bool' } },
    { name: 'boot', shape: RecordedBootShape },
  ],
}

export const RecordsFoundShape: RecordShape = {
  kind: 'record',
  name: 'RecordsFound',
  tag: true,
  fields: [
    { name: 'lastStart', shape: RecordedBootShape },
    { name: 'active', shape: { kind: 'set', of: ActiveRecordShape } },
    { name: 'remembered', shape: { kind: 'set', of: InstanceShape } },
    { name: 'rememberedIn', shape: RecordedBootShape },
    { name: 'starts', shape: { kind: 'int' } },
    { name: 'finishedStart', shape: { kind: 'int' } },
  ],
}

export const StateMayBeOutdatedShape: RecordShape = {
  kind: 'record',
  name: 'StateMayBeOutdated',
  tag: true,
  fields: [],
}

export const FolderVerdictShape: EnumShape = {
  kind: 'enum',
  name: 'FolderVerdict',
  cases: [
    { name: 'FolderUsable', fields: [] },
    { name: 'StateMissing', fields: [] },
    { name: 'StateOfOtherUser', fields: [] },
  ],
}

const cibSearch$ = maker<Named>('kind')
const ResetUnproven$ = maker<ResetUnproven>('kind')
const StateMayBeOutdated$ = maker<StateMayBeOutdated>('kind')
const Inherited$ = maker<Inherited>('kind', 'probes', 'sameBoot')
const Instance$ = maker<Instance>('name', 'number')
const ActiveSinceBoot$ = maker<ActiveSinceBoot>('kind', 'instances')
const StoppingWithoutCib$ = maker<StoppingWithoutCib>('kind', 'names')
const RunInherited$ = maker<RunInherited>('kind', 'job')

export const switchOn: string = 'on'

/** It allows for a new ring and the start of a fencing, and is less than the 90 s for which systemd waits. */
export const absenceAfterHalt: number = 60000

export function mayBeThisBoot(boot: RecordedBoot): boolean {
  return boot !== 'EarlierBoot'
}

/**
 * Whether an agent must not start if its record cannot be written. A successor that missed it could allow a second instance.
 */
export function needsRecord(task: string): boolean {
  return among<string>(task, taskStart, taskPromote, taskMigrateTo, taskMigrateFrom, switchOn)
}

/**
 * Whether an action whose process is not recorded may still be in flight: the daemon has died just when it began the action.
 * `timeLeft` is in milliseconds. `hasCandidate`: some process that has started since may be its agent.
 */
export function mayBeInFlight(timeLeft: number, hasCandidate: boolean): boolean {
  return timeLeft > 0 || hasCandidate
}

/**
 * `wasUsed`: the folder has files that only a running node writes. `takenOverBy`: the last node id that found it without its own state.
 */
export function verdictOnFolder(
  node: NodeId,
  hasState: boolean,
  wasUsed: boolean,
  takenOverBy: NodeId | null,
): FolderVerdict {
  return !hasState
    ? wasUsed ? 'StateMissing' : 'FolderUsable'
    : (takenOverBy ?? node) !== node ? 'StateOfOtherUser' : 'FolderUsable'
}

/**
 * How long a daemon stays away from the ring if its predecessor halted `since` ago. Otherwise it could return before the others have
 * fenced it, and hold up their transitions again and again.
 */
export function absenceLeft(since: number, nodes: number): number {
  return nodes > 1 ? Math.max(0, int(absenceAfterHalt - since, '91:83')) : 0
}

export interface InheritanceConfig {}

export interface InheritanceState {
  /** The rounds that have not begun, and the operations in flight. */
  readonly stopRounds: List<SortedSet<Job>>
  readonly inRound: SortedSet<Job>
  /** The nodelist has other ring nodes. */
  readonly hasPeers: boolean
  readonly isSearching: boolean
  readonly armed: SortedSet<Named>
}

type InheritanceGiven = Given<InheritanceConfig>
type InheritanceReading = Reading<InheritanceConfig, InheritanceState>
type InheritanceWork = Work<InheritanceConfig, InheritanceState>

const cibSearch: Named = cibSearch$({ kind: 'cibSearch' })

/** The state before `start`. */
function fresh(): InheritanceState {
  return {
    stopRounds: List.of<SortedSet<Job>>(),
    inRound: emptySet<Job>(),
    hasPeers: true,
    isSearching: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: InheritanceState): Open<InheritanceState> {
  return {
    stopRounds: state.stopRounds,
    inRound: state.inRound,
    hasPeers: state.hasPeers,
    isSearching: state.isSearching,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<InheritanceWork> {
  return match<string, Reaction<InheritanceWork>>(name)
    .with('start', () => () => {})
    .with('RecordsFound', () => (x, { body }) => onRecordsFound(x, body as RecordsFound))
    .with('TicketStopsFound', () => (x, { body }) => onTicketStopsFound(x, body as TicketStopsFound))
    .with('Described', () => (x, { body }) => onDescribed(x, body as Described))
    .with('CibWanted', () => x => onCibWanted(x))
    .with('cibSearch', () => x => onCibSearch(x))
    .with('Synchronized', () => x => onSynchronized(x))
    .with('Finished', () => (x, { body }) => onFinished(x, body as Finished))
    .otherwise(() => ignoring('not handled here'))
}

function onRecordsFound(
  x: InheritanceWork,
  { lastStart, active, remembered, rememberedIn, starts, finishedStart }: RecordsFound,
): void {
  const sameBoot = active.items.some(one => one.boot === 'ThisBoot')
  if (x.asked(4, lastStart !== 'EarlierBoot' || sameBoot)) {
    x.emit(ResetUnproven$({ kind: 'ResetUnproven' }))
  }
  if (x.asked(5, finishedStart !== starts)) {
    x.emit(StateMayBeOutdated$({ kind: 'StateMayBeOutdated' }))
  }
  if (x.asked(6, size(active) !== 0)) {
    x.emit(Inherited$({
      kind: 'Inherited',
      probes: mapOf<Job, boolean>(active.items.map(one2 => [one2.probe, one2.changed] as const)),
      sameBoot,
    }))
  }
  const instances = union(
    setOf<Instance>(
      active.items.filter(one3 => mayBeThisBoot(one3.boot)).map(
        one3 => Instance$({ name: one3.probe.name, number: one3.probe.number })
      ),
    ),
    mayBeThisBoot(rememberedIn) ? remembered : emptySet<Instance>(),
  )
  if (x.asked(7, size(instances) !== 0)) {
    x.emit(ActiveSinceBoot$({ kind: 'ActiveSinceBoot', instances }))
  }
}

/** spec/cluster/inheritance/without-cib.mu */
function onTicketStopsFound(x: InheritanceWork, { stops, probes }: TicketStopsFound): void {
  const { state } = x
  let due: SortedSet<string> = emptySet<string>()
  for (const round2 of stops.items) {
    let jobs: SortedSet<Job> = emptySet<Job>()
    for (const one of round2.items) {
      jobs = union(
        jobs,
        setOf<Job>(
          probes.items.filter(p => p.name === one.name).map(
            p => alter(p, { task: one.task, timeout: one.timeout, expected: exitOk })
          ),
        ),
      )
    }
    state.stopRounds = x.wrote(8, append(state.stopRounds, jobs))
    due = union(due, setOf<string>(jobs.items.map(job => job.name)))
  }
  state.stopRounds = x.wrote(
    9,
    size(due) === 0
      ? List.of<SortedSet<Job>>()
      : concat(List.of<SortedSet<Job>>(only(probes, p2 => has(due, p2.name))), state.stopRounds),
  )
}

/** spec/cluster/inheritance/without-cib.mu */
function onDescribed(x: InheritanceWork, { description }: Described): void {
  const { state } = x
  state.hasPeers = x.wrote(
    10,
    size(new List<NodeId>(pairs(description.file.names).filter(([n, one]) => !one.satellite).map(([n, one]) => n))) > 1,
  )
}

/** spec/cluster/inheritance/without-cib.mu */
function onCibWanted(x: InheritanceWork): void {
  const { state } = x
  // nothing has to stop, or this has been seen on an earlier ring
  if (!x.asked(11, size(state.stopRounds) !== 0 && !state.isSearching)) return x.refuse(11)
  state.isSearching = x.wrote(12, true)
  if (x.asked(13, state.hasPeers)) {
    x.arm(cibSearch, delay(searchForCib, 'spec/cluster/inheritance/without-cib.mu:58:19'))
  } else {
    beginStops(x)
  }
}

/** spec/cluster/inheritance/without-cib.mu */
function onCibSearch(x: InheritanceWork): void {
  beginStops(x)
}

/** spec/cluster/inheritance/without-cib.mu */
function onSynchronized(x: InheritanceWork): void {
  const { state } = x
  state.stopRounds = x.wrote(14, List.of<SortedSet<Job>>())
  state.inRound = x.wrote(15, emptySet<Job>())
  x.cancel(cibSearch)
}

/** spec/cluster/inheritance/without-cib.mu */
function onFinished(x: InheritanceWork, { job, ending }: Finished): void {
  const { state } = x
  if (!x.asked(16, has(state.inRound, job))) return x.refuse(16) // the operation is the controller's
  state.inRound = x.wrote(17, without(state.inRound, setOf<Job>([job])))
  if (x.asked(18, isProbe(job) && !failed(job, ending))) {
    const role = roleShownBy(ending.code)
    state.stopRounds = x.wrote(
      19,
      new List<SortedSet<Job>>(
        state.stopRounds.items.map(round2 => only(round2, j => !sameResource(j, job) || role >= roleEndedBy(j))),
      ),
    )
  }
  if (x.asked(20, size(state.inRound) === 0)) {
    beginRound(x)
  }
}

/** spec/cluster/inheritance/without-cib.mu */
function beginStops(x: InheritanceWork): void {
  const { state } = x
  x.emit(StoppingWithoutCib$({
    kind: 'StoppingWithoutCib',
    names: setOf<string>(
      itemAt(state.stopRounds, 0, 'spec/cluster/inheritance/without-cib.mu:68:58').items.map(job => job.name),
    ),
  }))
  beginRound(x)
}

/** spec/cluster/inheritance/without-cib.mu */
function beginRound(x: InheritanceWork): void {
  const { state } = x
  state.stopRounds = x.wrote(0, new List<SortedSet<Job>>(state.stopRounds.items.filter(round2 => size(round2) !== 0)))
  if (!x.asked(1, first(state.stopRounds) !== null)) return // all have ended
  const round3 = first(state.stopRounds)
  if (round3 !== null) {
    state.inRound = x.wrote(2, round3)
    state.stopRounds = x.wrote(3, drop(state.stopRounds, 1))
    for (const job of round3.items) {
      x.emit(RunInherited$({ kind: 'RunInherited', job }))
    }
  } else {}
}

/** spec/cluster/inheritance/without-cib.mu */
function roleEndedBy(job: Job): number {
  return job.task === taskDemote ? promoted : started
}

const settings: Settings<InheritanceConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file: 'spec/cluster/inheritance/without-cib.mu', line: 72, column: 5, text: 'stopRounds := [round for round in stopRounds where round != {}]', field: 'stopRounds' },
  /* 1 */ { kind: 'when', file: 'spec/cluster/inheritance/without-cib.mu', line: 73, column: 10, text: 'first(stopRounds) is Some(round)', reason: 'all have ended' },
  /* 2 */ { kind: 'assign', file: 'spec/cluster/inheritance/without-cib.mu', line: 74, column: 5, text: 'inRound := round', field: 'inRound' },
  /* 3 */ { kind: 'assign', file: 'spec/cluster/inheritance/without-cib.mu', line: 75, column: 5, text: 'stopRounds := drop(stopRounds, 1)', field: 'stopRounds' },
  /* 4 */ { kind: 'if', file, line: 47, column: 8, text: 'lastStart != EarlierBoot or sameBoot' },
  /* 5 */ { kind: 'if', file, line: 48, column: 8, text: 'finishedStart != starts' },
  /* 6 */ { kind: 'if', file, line: 50, column: 8, text: 'active != {}' },
  /* 7 */ { kind: 'if', file, line: 56, column: 8, text: 'instances != {}' },
  /* 8 */ { kind: 'assign', file: 'spec/cluster/inheritance/without-cib.mu', line: 46, column: 7, text: 'stopRounds := append(stopRounds, jobs)', field: 'stopRounds' },
  /* 9 */ { kind: 'assign', file: 'spec/cluster/inheritance/without-cib.mu', line: 49, column: 5, text: 'stopRounds := if due == {} then [] else [{ p for p in probes where p.name in due }] + stopRounds', field: 'stopRounds' },
  /* 10 */ { kind: 'assign', file: 'spec/cluster/inheritance/without-cib.mu', line: 52, column: 5, text: 'hasPeers := size([n for n, one in description.file.names where not one.satellite]) > 1', field: 'hasPeers' },
  /* 11 */ { kind: 'when', file: 'spec/cluster/inheritance/without-cib.mu', line: 56, column: 10, text: 'stopRounds != [] and not isSearching', reason: 'nothing has to stop, or this has been seen on an earlier ring' },
  /* 12 */ { kind: 'assign', file: 'spec/cluster/inheritance/without-cib.mu', line: 57, column: 5, text: 'isSearching := true', field: 'isSearching' },
  /* 13 */ { kind: 'if', file: 'spec/cluster/inheritance/without-cib.mu', line: 58, column: 8, text: 'hasPeers' },
  /* 14 */ { kind: 'assign', file: 'spec/cluster/inheritance/without-cib.mu', line: 62, column: 5, text: 'stopRounds := []', field: 'stopRounds' },
  /* 15 */ { kind: 'assign', file: 'spec/cluster/inheritance/without-cib.mu', line: 63, column: 5, text: 'inRound := {}', field: 'inRound' },
  /* 16 */ { kind: 'when', file: 'spec/cluster/inheritance/without-cib.mu', line: 80, column: 10, text: 'job in inRound', reason: 'the operation is the controller\'s' },
  /* 17 */ { kind: 'assign', file: 'spec/cluster/inheritance/without-cib.mu', line: 81, column: 5, text: 'inRound := inRound - { job }', field: 'inRound' },
  /* 18 */ { kind: 'if', file: 'spec/cluster/inheritance/without-cib.mu', line: 82, column: 8, text: 'isProbe(job) and not failed(job, ending)' },
  /* 19 */ { kind: 'assign', file: 'spec/cluster/inheritance/without-cib.mu', line: 84, column: 7, text: 'stopRounds := [ { j for j in round where not sameResource(j, job) or role >= roleEndedBy(j) } for round in stopRounds ]', field: 'stopRounds' },
  /* 20 */ { kind: 'if', file: 'spec/cluster/inheritance/without-cib.mu', line: 89, column: 8, text: 'inRound == {}' },
]

const rules: Rules<InheritanceConfig, InheritanceState> = {
  state: [
    { name: 'stopRounds', shape: { kind: 'list', of: { kind: 'set', of: JobShape } }, durable: false },
    { name: 'inRound', shape: { kind: 'set', of: JobShape }, durable: false },
    { name: 'hasPeers', shape: { kind: 'bool' }, durable: false },
    { name: 'isSearching', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<InheritanceState, Open<InheritanceState>>(before, write),
}

export const Inheritance: Machine<InheritanceConfig, InheritanceState, {
  hears: RecordsFound | TicketStopsFound | Described | CibWanted | Synchronized | Finished,
  emits: StoppingWithoutCib | RunInherited | ResetUnproven | StateMayBeOutdated | Inherited | ActiveSinceBoot,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Inheritance',
  module: 'cluster/inheritance',
  hash: $hashes['cluster/inheritance.Inheritance'],
  imports: '3384b8f0e09f4a02',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [{ kind: 'record', name: 'cibSearch', tag: true, fields: [] }],
  receives: [],
  hears: [RecordsFoundShape, TicketStopsFoundShape, DescribedShape, CibWantedShape, SynchronizedShape, FinishedShape],
  sends: [],
  emits: [
    StoppingWithoutCibShape,
    RunInheritedShape,
    ResetUnprovenShape,
    StateMayBeOutdatedShape,
    InheritedShape,
    ActiveSinceBootShape,
  ],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
