// Written by `npm run gen` from spec/cluster/inheritance.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { among, emptySet, size, union } from '../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker, mapOf, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { type ActiveSinceBoot, ActiveSinceBootShape } from '../cluster/gate/roles.ts'
import { type Inherited, InheritedShape } from '../cluster/messages.ts'
import { type Instance, InstanceShape, type Job, JobShape } from '../cluster/outcomes.ts'
import { type ResetUnproven, ResetUnprovenShape } from '../cluster/rejoining.ts'
import { $hashes } from '../hashes.ts'
import type { Cib } from '../policy/cib.ts'
import { taskMigrateFrom, taskMigrateTo, taskPromote, taskStart } from '../policy/ocf.ts'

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
const { int } = partialOps(file)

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

const ResetUnproven$ = maker<ResetUnproven>('kind')
const StateMayBeOutdated$ = maker<StateMayBeOutdated>('kind')
const Inherited$ = maker<Inherited>('kind', 'probes', 'sameBoot')
const Instance$ = maker<Instance>('name', 'number')
const ActiveSinceBoot$ = maker<ActiveSinceBoot>('kind', 'instances')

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
 * Whether a successor supplies this CIB if its ring has none. Otherwise that is left to the operator. But resources outlive a damaged
 * folder, and a site that waited could not stop them before another site takes over their ticket.
 */
export function keepsCibInMemory(cib: Cib): boolean {
  return cib.constraints.items.some(c => c.kind === 'Needs' || c.kind === 'Unowned')
}

/**
 * How long a daemon stays away from the ring if its predecessor halted `since` ago. Otherwise it could return before the others have
 * fenced it, and hold up their transitions again and again.
 */
export function absenceLeft(since: number, nodes: number): number {
  return nodes > 1 ? Math.max(0, int(absenceAfterHalt - since, '94:83')) : 0
}

export interface InheritanceConfig {}

export interface InheritanceState {
  readonly armed: SortedSet<Named>
}

type InheritanceGiven = Given<InheritanceConfig>
type InheritanceReading = Reading<InheritanceConfig, InheritanceState>
type InheritanceWork = Work<InheritanceConfig, InheritanceState>

/** The state before `start`. */
function fresh(): InheritanceState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: InheritanceState): Open<InheritanceState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<InheritanceWork> {
  return match<string, Reaction<InheritanceWork>>(name)
    .with('start', () => () => {})
    .with('RecordsFound', () => (x, { body }) => onRecordsFound(x, body as RecordsFound))
    .otherwise(() => ignoring('not handled here'))
}

function onRecordsFound(
  x: InheritanceWork,
  { lastStart, active, remembered, rememberedIn, starts, finishedStart }: RecordsFound,
): void {
  const sameBoot = active.items.some(one => one.boot === 'ThisBoot')
  if (x.asked(0, lastStart !== 'EarlierBoot' || sameBoot)) {
    x.emit(ResetUnproven$({ kind: 'ResetUnproven' }))
  }
  if (x.asked(1, finishedStart !== starts)) {
    x.emit(StateMayBeOutdated$({ kind: 'StateMayBeOutdated' }))
  }
  if (x.asked(2, size(active) !== 0)) {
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
  if (x.asked(3, size(instances) !== 0)) {
    x.emit(ActiveSinceBoot$({ kind: 'ActiveSinceBoot', instances }))
  }
}

const settings: Settings<InheritanceConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 48, column: 8, text: 'lastStart != EarlierBoot or sameBoot' },
  /* 1 */ { kind: 'if', file, line: 49, column: 8, text: 'finishedStart != starts' },
  /* 2 */ { kind: 'if', file, line: 51, column: 8, text: 'active != {}' },
  /* 3 */ { kind: 'if', file, line: 57, column: 8, text: 'instances != {}' },
]

const rules: Rules<InheritanceConfig, InheritanceState> = {
  state: [],
  fresh,
  react,
  draft: (before, write) => produce<InheritanceState, Open<InheritanceState>>(before, write),
}

export const Inheritance: Machine<InheritanceConfig, InheritanceState, {
  hears: RecordsFound,
  emits: ResetUnproven | StateMayBeOutdated | Inherited | ActiveSinceBoot,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Inheritance',
  module: 'cluster/inheritance',
  hash: $hashes['cluster/inheritance.Inheritance'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [RecordsFoundShape],
  sends: [],
  emits: [ResetUnprovenShape, StateMayBeOutdatedShape, InheritedShape, ActiveSinceBootShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
