// Written by `npm run gen` from spec/cluster/properties.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import {
  alter,
  dropKeys,
  emptyMap,
  emptySet,
  get,
  has,
  intersect,
  keepKeys,
  keepPairs,
  keysOf,
  mapValues,
  merge,
  only,
  pairs,
  put,
  size,
  subset,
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
import type { RecordShape } from '../../src/core/shape.ts'
import { type Rec, type SortedMap, type SortedSet, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import {
  type AwaitReset,
  AwaitResetShape,
  type CallFenceAgent,
  CallFenceAgentShape,
  type FencingOver,
  FencingOverShape,
  type ResetOver,
  ResetOverShape,
  selfReset,
} from '../cluster/fencer.ts'
import { type ActivationRefused, ActivationRefusedShape } from '../cluster/gate.ts'
import {
  type Departing,
  DepartingShape,
  type PlanFailed,
  PlanFailedShape,
  type PlansDiffer,
  PlansDifferShape,
  type Serving,
  ServingShape,
} from '../cluster/messages.ts'
import { type Revision, RevisionShape, older } from '../cluster/revisions.ts'
import { $hashes } from '../hashes.ts'
import { type Unrecorded, UnrecordedShape } from '../totem/recording.ts'
import { type Ring, RingShape } from '../totem/types.ts'

/**
 * The guarantees of a cluster, stated over the real state of its machines rather than its nodes' beliefs. Models, the simulation and
 * `muster conform` check these monitors. The environment that simulates or observes the machines emits the signals.
 *
 * src/docs/guarantees.md lists the assumptions, and each has a model that fails without it. Tickets add these:
 *
 * - Across sites: clocks drift by at most a twelfth. A site that loses a ticket involuntarily stops or fences the dependent resources
 * within the sum of its timeouts. That takes a running daemon on each of their machines or a quorate partition that can fence them,
 * and fencing after a stop that fails.
 * - A ticket daemon may lose its state folder, but is not given an old copy of it. A site that runs it as a cluster resource has fencing.
 */

const file = 'spec/cluster/properties.mu'
const { round, valueAt } = partialOps(file)

/**
 * A role of a resource. A promoted instance has both roles. Resources of two sites share a name only if they depend on one ticket.
 */
export type Role = Rec & { readonly resource: string; readonly promoted: boolean }

/**
 * A resource has taken a role on the emitting machine. `most` is 1 for a primitive, and otherwise `clone-max` or `promoted-max`.
 */
export type Activated = Rec & { readonly kind: 'Activated'; readonly role: Role; readonly most: number }

export type Deactivated = Rec & { readonly kind: 'Deactivated'; readonly role: Role }

/** A machine loses its power; `PoweredOn` means that it boots. The death of a daemon causes neither signal. */
export type PoweredOff = Rec & { readonly kind: 'PoweredOff'; readonly machine: NodeId }

export type PoweredOn = Rec & { readonly kind: 'PoweredOn'; readonly machine: NodeId }

/**
 * The nodes of one cluster emit these four signals. `Revised`: a change is stored. `Acknowledged`: its success is reported to the
 * operator. `Superseded`: a new ring replaces the stored configuration, which is `preserved` if it stays on disk and any conflict is
 * reported. `InForce`: a ring has gained the authority to act on a configuration.
 */
export type Revised = Rec & { readonly kind: 'Revised'; readonly revision: Revision; readonly parent: Revision }

/**
 * It has not waited for the disks of the `unstored` members, so these count as members that may have missed the change.
 */
export type Acknowledged = Rec & {
  readonly kind: 'Acknowledged'
  readonly revision: Revision
  readonly unstored: SortedSet<NodeId>
}

export type Superseded = Rec & {
  readonly kind: 'Superseded'
  readonly old: Revision
  readonly new: Revision
  readonly preserved: boolean
}

export type InForce = Rec & { readonly kind: 'InForce'; readonly ring: Ring; readonly revision: Revision }

/**
 * From the environment: whether it can tell that no assumption of this guarantee has been broken. Traces do not show that.
 */
export type ChangesOwed = Rec & { readonly kind: 'ChangesOwed'; readonly now: boolean }

/**
 * Fabric devices have cut all paths of a machine to its storage, or have restored one. The machine keeps running. `clean`: it has
 * rejoined the cluster since it was fenced.
 */
export type Isolated = Rec & { readonly kind: 'Isolated'; readonly machine: NodeId }

export type Reconnected = Rec & { readonly kind: 'Reconnected'; readonly machine: NodeId; readonly clean: boolean }

/**
 * A ring without a majority unfences one of its members, which may undo a concurrent fencing by the other nodes. `once` still applies.
 */
export type Contested = Rec & { readonly kind: 'Contested'; readonly machine: NodeId }

/**
 * The faults ended long enough ago, there is quorum, and some member can fence each lost node. `runnable` gives the number of
 * instances that the CIB and the fail counts allow on the nodes that are up. `idle`: only recurring monitors run, and no transition is
 * open.
 */
export type Quiescent = Rec & {
  readonly kind: 'Quiescent'
  readonly runnable: SortedMap<Role, number>
  readonly idle: boolean
}

/**
 * An agent asks for a transient promotion score for `machine`. The cluster promotes a resource that has no permanent score.
 */
export type ScoreRequested = Rec & {
  readonly kind: 'ScoreRequested'
  readonly resource: string
  readonly machine: NodeId
}

export type PromotedByScore = Rec & { readonly kind: 'PromotedByScore'; readonly resource: string }

export const RoleShape: RecordShape = {
  kind: 'record',
  name: 'Role',
  tag: false,
  fields: [{ name: 'resource', shape: { kind: 'text' } }, { name: 'promoted', shape: { kind: 'bool' } }],
}

export const ActivatedShape: RecordShape = {
  kind: 'record',
  name: 'Activated',
  tag: true,
  fields: [{ name: 'role', shape: RoleShape }, { name: 'most', shape: { kind: 'int' } }],
}

export const DeactivatedShape: RecordShape = {
  kind: 'record',
  name: 'Deactivated',
  tag: true,
  fields: [{ name: 'role', shape: RoleShape }],
}

export const PoweredOffShape: RecordShape = {
  kind: 'record',
  name: 'PoweredOff',
  tag: true,
  fields: [{ name: 'machine', shape: { kind: 'node' } }],
}

export const PoweredOnShape: RecordShape = {
  kind: 'record',
  name: 'PoweredOn',
  tag: true,
  fields: [{ name: 'machine', shape: { kind: 'node' } }],
}

export const RevisedShape: RecordShape = {
  kind: 'record',
  name: 'Revised',
  tag: true,
  fields: [{ name: 'revision', shape: RevisionShape }, { name: 'parent', shape: RevisionShape }],
}

export const AcknowledgedShape: RecordShape = {
  kind: 'record',
  name: 'Acknowledged',
  tag: true,
  fields: [
    { name: 'revision', shape: RevisionShape },
    { name: 'unstored', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

export const SupersededShape: RecordShape = {
  kind: 'record',
  name: 'Superseded',
  tag: true,
  fields: [
    { name: 'old', shape: RevisionShape },
    { name: 'new', shape: RevisionShape },
    { name: 'preserved', shape: { kind: 'bool' } },
  ],
}

export const InForceShape: RecordShape = {
  kind: 'record',
  name: 'InForce',
  tag: true,
  fields: [{ name: 'ring', shape: RingShape }, { name: 'revision', shape: RevisionShape }],
}

export const ChangesOwedShape: RecordShape = {
  kind: 'record',
  name: 'ChangesOwed',
  tag: true,
  fields: [{ name: 'now', shape: { kind: 'bool' } }],
}

export const IsolatedShape: RecordShape = {
  kind: 'record',
  name: 'Isolated',
  tag: true,
  fields: [{ name: 'machine', shape: { kind: 'node' } }],
}

export const ReconnectedShape: RecordShape = {
  kind: 'record',
  name: 'Reconnected',
  tag: true,
  fields: [{ name: 'machine', shape: { kind: 'node' } }, { name: 'clean', shape: { kind: 'bool' } }],
}

export const ContestedShape: RecordShape = {
  kind: 'record',
  name: 'Contested',
  tag: true,
  fields: [{ name: 'machine', shape: { kind: 'node' } }],
}

export const QuiescentShape: RecordShape = {
  kind: 'record',
  name: 'Quiescent',
  tag: true,
  fields: [
    { name: 'runnable', shape: { kind: 'map', key: RoleShape, of: { kind: 'int' } } },
    { name: 'idle', shape: { kind: 'bool' } },
  ],
}

export const ScoreRequestedShape: RecordShape = {
  kind: 'record',
  name: 'ScoreRequested',
  tag: true,
  fields: [{ name: 'resource', shape: { kind: 'text' } }, { name: 'machine', shape: { kind: 'node' } }],
}

export const PromotedByScoreShape: RecordShape = {
  kind: 'record',
  name: 'PromotedByScore',
  tag: true,
  fields: [{ name: 'resource', shape: { kind: 'text' } }],
}

export function placesOf(active: SortedMap<Role, SortedSet<NodeId>>, role: Role): SortedSet<NodeId> {
  return get(active, role) ?? emptySet<NodeId>()
}

export function activated(
  active: SortedMap<Role, SortedSet<NodeId>>,
  role: Role,
  machine: NodeId,
): SortedMap<Role, SortedSet<NodeId>> {
  return merge(
    active,
    mapOf<Role, SortedSet<NodeId>>([[role, union(placesOf(active, role), setOf<NodeId>([machine]))]]),
  )
}

export function deactivated(
  active: SortedMap<Role, SortedSet<NodeId>>,
  roles: SortedSet<Role>,
  machine: NodeId,
): SortedMap<Role, SortedSet<NodeId>> {
  return merge(
    dropKeys(active, roles),
    mapOf<Role, SortedSet<NodeId>>(
      pairs(keepKeys(active, roles)).filter(([r, nodes]) => !same(nodes, setOf<NodeId>([machine]))).map(
        ([r, nodes]) => [r, without(nodes, setOf<NodeId>([machine]))] as const
      ),
    ),
  )
}

export function withinLimit(active: SortedMap<Role, SortedSet<NodeId>>, role: Role, most: number): boolean {
  return size(placesOf(active, role)) <= most
}

export function recovered(
  active: SortedMap<Role, SortedSet<NodeId>>,
  runnable: SortedMap<Role, number>,
  idle: boolean,
): boolean {
  return idle && pairs(runnable).every(([role, count]) => size(placesOf(active, role)) === count)
}

export interface ActiveOnceConfig {}

export interface ActiveOnceState {
  readonly active: SortedMap<Role, SortedSet<NodeId>>
  readonly armed: SortedSet<Named>
}

type ActiveOnceGiven = Given<ActiveOnceConfig>
type ActiveOnceReading = Reading<ActiveOnceConfig, ActiveOnceState>
type ActiveOnceWork = Work<ActiveOnceConfig, ActiveOnceState>

/** The state before `start`. */
function freshOfActiveOnce(): ActiveOnceState {
  return {
    active: emptyMap<Role, SortedSet<NodeId>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfActiveOnce(state: ActiveOnceState): Open<ActiveOnceState> {
  return {
    active: state.active,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfActiveOnce(name: string): Reaction<ActiveOnceWork> {
  return match<string, Reaction<ActiveOnceWork>>(name)
    .with('start', () => () => {})
    .with('Activated', () => (x, { body, at }) => onActivated(x, body as Activated, at))
    .with('Deactivated', () => (x, { body, at }) => onDeactivated(x, body as Deactivated, at))
    .with('PoweredOff', () => (x, { body, at }) => onPoweredOff(x, body as PoweredOff, at))
    .with('Quiescent', () => (x, { body, at }) => onQuiescent(x, body as Quiescent, at))
    .otherwise(() => ignoring('not handled here'))
}

function onActivated(x: ActiveOnceWork, { role, most }: Activated, node: NodeId): void {
  const { state } = x
  state.active = x.wrote(0, activated(state.active, role, node))
  x.assert(1, 'once', withinLimit(state.active, role, most))
}

function onDeactivated(x: ActiveOnceWork, { role }: Deactivated, node: NodeId): void {
  const { state } = x
  state.active = x.wrote(2, deactivated(state.active, setOf<Role>([role, alter(role, { promoted: true })]), node))
}

function onPoweredOff(x: ActiveOnceWork, { machine }: PoweredOff, node: NodeId): void {
  const { state } = x
  state.active = x.wrote(3, deactivated(state.active, keysOf(state.active), machine))
}

function onQuiescent(x: ActiveOnceWork, { runnable, idle }: Quiescent, node: NodeId): void {
  const { state } = x
  x.assert(4, 'recovers', recovered(state.active, runnable, idle))
}

const settingsOfActiveOnce: Settings<ActiveOnceConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfActiveOnce: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 44, column: 5, text: 'active := activated(active, role, node)', field: 'active' },
  /* 1 */ { kind: 'assert', file, line: 45, column: 18, text: 'withinLimit(active, role, most)' },
  /* 2 */ { kind: 'assign', file, line: 48, column: 5, text: 'active := deactivated(active, { role, role with { promoted: true } }, node)', field: 'active' },
  /* 3 */ { kind: 'assign', file, line: 50, column: 36, text: 'active := deactivated(active, keys(active), machine)', field: 'active' },
  /* 4 */ { kind: 'assert', file, line: 51, column: 59, text: 'recovered(active, runnable, idle)' },
]

const rulesOfActiveOnce: Rules<ActiveOnceConfig, ActiveOnceState> = {
  state: [
    {
      name: 'active',
      shape: { kind: 'map', key: RoleShape, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
  ],
  fresh: freshOfActiveOnce,
  react: reactOfActiveOnce,
  draft: (before, write) => produce<ActiveOnceState, Open<ActiveOnceState>>(before, write),
}

export const ActiveOnce: Machine<ActiveOnceConfig, ActiveOnceState> = {
  kind: 'monitor',
  name: 'ActiveOnce',
  module: 'cluster/properties',
  hash: $hashes['cluster/properties.ActiveOnce'],
  imports: 'c58910c95dcac044',
  config: settingsOfActiveOnce.fields,
  phases: [],
  state: rulesOfActiveOnce.state,
  timers: [],
  receives: [],
  hears: [ActivatedShape, DeactivatedShape, PoweredOffShape, QuiescentShape],
  sends: [],
  emits: [],
  sites: sitesOfActiveOnce,
  rules: rulesOfActiveOnce,
  configure: (self, given) => configure(settingsOfActiveOnce, self, given),
  initial: (context, kept) => firstState(rulesOfActiveOnce, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfActiveOnce, context, state, input, watch),
  quick: quickStep(rulesOfActiveOnce, copyOfActiveOnce),
}

export interface SoundPlansConfig {}

export interface SoundPlansState {
  readonly armed: SortedSet<Named>
}

type SoundPlansGiven = Given<SoundPlansConfig>
type SoundPlansReading = Reading<SoundPlansConfig, SoundPlansState>
type SoundPlansWork = Work<SoundPlansConfig, SoundPlansState>

/** The state before `start`. */
function freshOfSoundPlans(): SoundPlansState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSoundPlans(state: SoundPlansState): Open<SoundPlansState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSoundPlans(name: string): Reaction<SoundPlansWork> {
  return match<string, Reaction<SoundPlansWork>>(name)
    .with('start', () => () => {})
    .with('ActivationRefused', () => (x, { at }) => onActivationRefused(x, at))
    .with('PlanFailed', () => (x, { at }) => onPlanFailed(x, at))
    .with('PlansDiffer', () => (x, { at }) => onPlansDiffer(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onActivationRefused(x: SoundPlansWork, node: NodeId): void {
  x.assert(0, 'nothingRefused', false)
}

function onPlanFailed(x: SoundPlansWork, node: NodeId): void {
  x.assert(1, 'plansSucceed', false)
}

function onPlansDiffer(x: SoundPlansWork, node: NodeId): void {
  x.assert(2, 'samePlans', false)
}

const settingsOfSoundPlans: Settings<SoundPlansConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfSoundPlans: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 56, column: 57, text: 'false' },
  /* 1 */ { kind: 'assert', file, line: 57, column: 48, text: 'false' },
  /* 2 */ { kind: 'assert', file, line: 58, column: 46, text: 'false' },
]

const rulesOfSoundPlans: Rules<SoundPlansConfig, SoundPlansState> = {
  state: [],
  fresh: freshOfSoundPlans,
  react: reactOfSoundPlans,
  draft: (before, write) => produce<SoundPlansState, Open<SoundPlansState>>(before, write),
}

/**
 * The gate, the fallback and the comparison of digests would hide the faults of a plan. This monitor reports them.
 */
export const SoundPlans: Machine<SoundPlansConfig, SoundPlansState> = {
  kind: 'monitor',
  name: 'SoundPlans',
  module: 'cluster/properties',
  hash: $hashes['cluster/properties.SoundPlans'],
  imports: 'c58910c95dcac044',
  config: settingsOfSoundPlans.fields,
  phases: [],
  state: rulesOfSoundPlans.state,
  timers: [],
  receives: [],
  hears: [ActivationRefusedShape, PlanFailedShape, PlansDifferShape],
  sends: [],
  emits: [],
  sites: sitesOfSoundPlans,
  rules: rulesOfSoundPlans,
  configure: (self, given) => configure(settingsOfSoundPlans, self, given),
  initial: (context, kept) => firstState(rulesOfSoundPlans, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSoundPlans, context, state, input, watch),
  quick: quickStep(rulesOfSoundPlans, copyOfSoundPlans),
}

export interface NoFailedPlanConfig {}

export interface NoFailedPlanState {
  readonly armed: SortedSet<Named>
}

type NoFailedPlanGiven = Given<NoFailedPlanConfig>
type NoFailedPlanReading = Reading<NoFailedPlanConfig, NoFailedPlanState>
type NoFailedPlanWork = Work<NoFailedPlanConfig, NoFailedPlanState>

/** The state before `start`. */
function freshOfNoFailedPlan(): NoFailedPlanState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfNoFailedPlan(state: NoFailedPlanState): Open<NoFailedPlanState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfNoFailedPlan(name: string): Reaction<NoFailedPlanWork> {
  return match<string, Reaction<NoFailedPlanWork>>(name)
    .with('start', () => () => {})
    .with('PlanFailed', () => (x, { at }) => onPlanFailedOfNoFailedPlan(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onPlanFailedOfNoFailedPlan(x: NoFailedPlanWork, node: NodeId): void {
  x.assert(0, 'plansSucceed', false)
}

const settingsOfNoFailedPlan: Settings<NoFailedPlanConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfNoFailedPlan: readonly Site[] = [
  /* 0 */ { kind: 'assert', file, line: 63, column: 48, text: 'false' },
]

const rulesOfNoFailedPlan: Rules<NoFailedPlanConfig, NoFailedPlanState> = {
  state: [],
  fresh: freshOfNoFailedPlan,
  react: reactOfNoFailedPlan,
  draft: (before, write) => produce<NoFailedPlanState, Open<NoFailedPlanState>>(before, write),
}

/**
 * For models in which the gate may refuse, or plans may differ. Without it, the controller would survive a runtime error unnoticed.
 */
export const NoFailedPlan: Machine<NoFailedPlanConfig, NoFailedPlanState> = {
  kind: 'monitor',
  name: 'NoFailedPlan',
  module: 'cluster/properties',
  hash: $hashes['cluster/properties.NoFailedPlan'],
  imports: 'c58910c95dcac044',
  config: settingsOfNoFailedPlan.fields,
  phases: [],
  state: rulesOfNoFailedPlan.state,
  timers: [],
  receives: [],
  hears: [PlanFailedShape],
  sends: [],
  emits: [],
  sites: sitesOfNoFailedPlan,
  rules: rulesOfNoFailedPlan,
  configure: (self, given) => configure(settingsOfNoFailedPlan, self, given),
  initial: (context, kept) => firstState(rulesOfNoFailedPlan, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfNoFailedPlan, context, state, input, watch),
  quick: quickStep(rulesOfNoFailedPlan, copyOfNoFailedPlan),
}

export interface ChangesKeptConfig {}

export interface ChangesKeptState {
  readonly parents: SortedMap<Revision, Revision>
  readonly acknowledged: SortedSet<Revision>
  /** By node, the acknowledged changes that did not wait for its disk. */
  readonly unawaited: SortedMap<NodeId, SortedSet<Revision>>
  readonly isOwed: boolean
  readonly armed: SortedSet<Named>
}

type ChangesKeptGiven = Given<ChangesKeptConfig>
type ChangesKeptReading = Reading<ChangesKeptConfig, ChangesKeptState>
type ChangesKeptWork = Work<ChangesKeptConfig, ChangesKeptState>

/** The state before `start`. */
function freshOfChangesKept(): ChangesKeptState {
  return {
    parents: emptyMap<Revision, Revision>(),
    acknowledged: emptySet<Revision>(),
    unawaited: emptyMap<NodeId, SortedSet<Revision>>(),
    isOwed: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfChangesKept(state: ChangesKeptState): Open<ChangesKeptState> {
  return {
    parents: state.parents,
    acknowledged: state.acknowledged,
    unawaited: state.unawaited,
    isOwed: state.isOwed,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfChangesKept(name: string): Reaction<ChangesKeptWork> {
  return match<string, Reaction<ChangesKeptWork>>(name)
    .with('start', () => () => {})
    .with('ChangesOwed', () => (x, { body, at }) => onChangesOwed(x, body as ChangesOwed, at))
    .with('Revised', () => (x, { body, at }) => onRevised(x, body as Revised, at))
    .with('Acknowledged', () => (x, { body, at }) => onAcknowledged(x, body as Acknowledged, at))
    .with('Superseded', () => (x, { body, at }) => onSuperseded(x, body as Superseded, at))
    .with('InForce', () => (x, { body, at }) => onInForce(x, body as InForce, at))
    .with('Unrecorded', () => (x, { at }) => onUnrecorded(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onChangesOwed(x: ChangesKeptWork, { now }: ChangesOwed, node: NodeId): void {
  const { state } = x
  state.isOwed = x.wrote(0, now)
}

function onRevised(x: ChangesKeptWork, { revision, parent }: Revised, node: NodeId): void {
  const { state } = x
  state.parents = x.wrote(1, put(state.parents, revision, parent))
}

function onAcknowledged(x: ChangesKeptWork, { revision, unstored }: Acknowledged, node: NodeId): void {
  const { state } = x
  if (x.asked(2, !has(state.acknowledged, revision))) {
    state.unawaited = x.wrote(
      3,
      merge(
        state.unawaited,
        mapOf<NodeId, SortedSet<Revision>>(
          unstored.items.map(
            n => [n, union(get(state.unawaited, n) ?? emptySet<Revision>(), setOf<Revision>([revision]))] as const
          ),
        ),
      ),
    )
  }
  state.acknowledged = x.wrote(4, union(state.acknowledged, setOf<Revision>([revision])))
}

function onSuperseded(x: ChangesKeptWork, { old, new: new2, preserved }: Superseded, node: NodeId): void {
  const { state } = x
  // nothing that was acknowledged is lost
  if (!x.asked(5, lacks(x, new2, intersect(state.acknowledged, changesIn(x, old))))) return x.refuse(5)
  const isOlder = subset(changesIn(x, new2), changesIn(x, old))
  // the acknowledgement rests on other disks
  if (!x.asked(
    6,
    !isOlder ||
      lacks(
        x,
        new2,
        intersect(without(state.acknowledged, get(state.unawaited, node) ?? emptySet<Revision>()), changesIn(x, old)),
      ),
  )) return x.refuse(6)
  x.assert(7, 'neverReverted', !isOlder)
  x.assert(8, 'loserKept', preserved)
}

function onInForce(x: ChangesKeptWork, { ring, revision }: InForce, node: NodeId): void {
  const { state } = x
  x.assert(9, 'neverMissed', !state.isOwed || !lacks(x, revision, only(state.acknowledged, c => c.ring.seq < ring.seq)))
}

function onUnrecorded(x: ChangesKeptWork, node: NodeId): void {
  x.ignore('`lacks` allows for unknown revisions')
}

function changesIn({ state }: ChangesKeptReading, revision: Revision): SortedSet<Revision> {
  let all: SortedSet<Revision> = setOf<Revision>([revision])
  let at2: Revision = revision
  for (let turn = 0; has(keysOf(state.parents), at2); turn++) {
    round(turn, 1000000, '91:5')
    at2 = valueAt(state.parents, at2, '92:13')
    all = union(all, setOf<Revision>([at2]))
  }
  return only(all, r => r.epoch > 0)
}

/**
 * Whether a revision provably lacks one of these changes. Its ancestors may be unknown, if a trace omits the nodes that made them.
 */
function lacks(x: ChangesKeptReading, revision: Revision, changes: SortedSet<Revision>): boolean {
  const { state } = x
  const known = changesIn(x, revision)
  return without(changes, known).items.some(
    c => !without(known, keysOf(state.parents)).items.some(r => r.epoch > c.epoch)
  )
}

const settingsOfChangesKept: Settings<ChangesKeptConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfChangesKept: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 103, column: 33, text: 'isOwed := now', field: 'isOwed' },
  /* 1 */ { kind: 'assign', file, line: 104, column: 42, text: 'parents[revision] := parent', field: 'parents' },
  /* 2 */ { kind: 'if', file, line: 106, column: 8, text: 'revision not in acknowledged' },
  /* 3 */ { kind: 'assign', file, line: 107, column: 7, text: 'unawaited := unawaited + { n: (get(unawaited, n) ?? {}) + { revision } for n in unstored }', field: 'unawaited' },
  /* 4 */ { kind: 'assign', file, line: 109, column: 5, text: 'acknowledged := acknowledged + { revision }', field: 'acknowledged' },
  /* 5 */ { kind: 'when', file, line: 112, column: 10, text: 'lacks(new, acknowledged & changesIn(old))', reason: 'nothing that was acknowledged is lost' },
  /* 6 */ { kind: 'when', file, line: 115, column: 10, text: 'not isOlder or lacks(new, (acknowledged - (get(unawaited, node) ?? {})) & changesIn(old))', reason: 'the acknowledgement rests on other disks' },
  /* 7 */ { kind: 'assert', file, line: 117, column: 27, text: 'not isOlder' },
  /* 8 */ { kind: 'assert', file, line: 118, column: 23, text: 'preserved' },
  /* 9 */ { kind: 'assert', file, line: 121, column: 25, text: 'not isOwed or not lacks(revision, { c for c in acknowledged where c.ring.seq < ring.seq })' },
]

const rulesOfChangesKept: Rules<ChangesKeptConfig, ChangesKeptState> = {
  state: [
    { name: 'parents', shape: { kind: 'map', key: RevisionShape, of: RevisionShape }, durable: false },
    { name: 'acknowledged', shape: { kind: 'set', of: RevisionShape }, durable: false },
    {
      name: 'unawaited',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: RevisionShape } },
      durable: false,
    },
    { name: 'isOwed', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfChangesKept,
  react: reactOfChangesKept,
  draft: (before, write) => produce<ChangesKeptState, Open<ChangesKeptState>>(before, write),
}

export const ChangesKept: Machine<ChangesKeptConfig, ChangesKeptState> = {
  kind: 'monitor',
  name: 'ChangesKept',
  module: 'cluster/properties',
  hash: $hashes['cluster/properties.ChangesKept'],
  imports: 'c58910c95dcac044',
  config: settingsOfChangesKept.fields,
  phases: [],
  state: rulesOfChangesKept.state,
  timers: [],
  receives: [],
  hears: [ChangesOwedShape, RevisedShape, AcknowledgedShape, SupersededShape, InForceShape, UnrecordedShape],
  sends: [],
  emits: [],
  sites: sitesOfChangesKept,
  rules: rulesOfChangesKept,
  configure: (self, given) => configure(settingsOfChangesKept, self, given),
  initial: (context, kept) => firstState(rulesOfChangesKept, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfChangesKept, context, state, input, watch),
  quick: quickStep(rulesOfChangesKept, copyOfChangesKept),
}

export interface NoRevivalConfig {}

export interface NoRevivalState {
  readonly used: SortedMap<number, Revision>
  /** The last ring on which each running daemon has had authority. */
  readonly latest: SortedMap<NodeId, number>
  readonly isOwed: boolean
  readonly armed: SortedSet<Named>
}

type NoRevivalGiven = Given<NoRevivalConfig>
type NoRevivalReading = Reading<NoRevivalConfig, NoRevivalState>
type NoRevivalWork = Work<NoRevivalConfig, NoRevivalState>

/** The state before `start`. */
function freshOfNoRevival(): NoRevivalState {
  return {
    used: emptyMap<number, Revision>(),
    latest: emptyMap<NodeId, number>(),
    isOwed: true,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfNoRevival(state: NoRevivalState): Open<NoRevivalState> {
  return {
    used: state.used,
    latest: state.latest,
    isOwed: state.isOwed,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfNoRevival(name: string): Reaction<NoRevivalWork> {
  return match<string, Reaction<NoRevivalWork>>(name)
    .with('start', () => () => {})
    .with('ChangesOwed', () => (x, { body, at }) => onChangesOwedOfNoRevival(x, body as ChangesOwed, at))
    .with('crash', () => (x, { at }) => onCrash(x, at))
    .with('InForce', () => (x, { body, at }) => onInForceOfNoRevival(x, body as InForce, at))
    .otherwise(() => ignoring('not handled here'))
}

function onChangesOwedOfNoRevival(x: NoRevivalWork, { now }: ChangesOwed, node: NodeId): void {
  const { state } = x
  state.isOwed = x.wrote(0, now)
}

function onCrash(x: NoRevivalWork, node: NodeId): void {
  const { state } = x
  state.latest = x.wrote(1, dropKeys(state.latest, setOf<NodeId>([node])))
}

function onInForceOfNoRevival(x: NoRevivalWork, { ring, revision }: InForce, node: NodeId): void {
  const { state } = x
  if (x.asked(2, !has(state.latest, node))) {
    state.used = x.wrote(3, keepPairs(state.used, (seq, earlier) => seq <= ring.seq))
  }
  for (const [seq2, earlier2] of pairs(state.used)) {
    const isKept = seq2 >= ring.seq || same(revision, earlier2) || revision.ring.seq >= seq2
    x.assert(
      4,
      'neverRevived',
      !state.isOwed || isKept || older(revision, earlier2) && get(state.latest, node) !== seq2,
    )
  }
  const key = ring.seq
  state.used = x.wrote(5, put(state.used, key, revision))
  state.latest = x.wrote(6, put(state.latest, node, ring.seq))
}

const settingsOfNoRevival: Settings<NoRevivalConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfNoRevival: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 135, column: 33, text: 'isOwed := now', field: 'isOwed' },
  /* 1 */ { kind: 'assign', file, line: 136, column: 22, text: 'latest := latest - { node }', field: 'latest' },
  /* 2 */ { kind: 'if', file, line: 139, column: 8, text: 'node not in latest' },
  /* 3 */ { kind: 'assign', file, line: 140, column: 7, text: 'used := { seq: earlier for seq, earlier in used where seq <= ring.seq }', field: 'used' },
  /* 4 */ { kind: 'assert', file, line: 144, column: 28, text: 'not isOwed or isKept or older(revision, earlier) and get(latest, node) != Some(seq)' },
  /* 5 */ { kind: 'assign', file, line: 146, column: 5, text: 'used[ring.seq] := revision', field: 'used' },
  /* 6 */ { kind: 'assign', file, line: 147, column: 5, text: 'latest[node] := ring.seq', field: 'latest' },
]

const rulesOfNoRevival: Rules<NoRevivalConfig, NoRevivalState> = {
  state: [
    { name: 'used', shape: { kind: 'map', key: { kind: 'int' }, of: RevisionShape }, durable: false },
    { name: 'latest', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } }, durable: false },
    { name: 'isOwed', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfNoRevival,
  react: reactOfNoRevival,
  draft: (before, write) => produce<NoRevivalState, Open<NoRevivalState>>(before, write),
}

/**
 * A ring with authority uses the revision of each earlier one, or a revision that was made since. It may fall back to an older one only
 * if none of its daemons has used the newer, which may then be on no disk. `neverMissed` applies to that case.
 */
export const NoRevival: Machine<NoRevivalConfig, NoRevivalState> = {
  kind: 'monitor',
  name: 'NoRevival',
  module: 'cluster/properties',
  hash: $hashes['cluster/properties.NoRevival'],
  imports: 'c58910c95dcac044',
  config: settingsOfNoRevival.fields,
  phases: [],
  state: rulesOfNoRevival.state,
  timers: [],
  receives: [],
  hears: [ChangesOwedShape, InForceShape, { kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites: sitesOfNoRevival,
  rules: rulesOfNoRevival,
  configure: (self, given) => configure(settingsOfNoRevival, self, given),
  initial: (context, kept) => firstState(rulesOfNoRevival, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfNoRevival, context, state, input, watch),
  quick: quickStep(rulesOfNoRevival, copyOfNoRevival),
}

export interface FencedIsOffConfig {}

export interface FencedIsOffState {
  readonly off: SortedSet<NodeId>
  readonly isolated: SortedSet<NodeId>
  /** The machines that count as fenced only because they are isolated. */
  readonly confined: SortedSet<NodeId>
  /**
   * For each fencer, the targets for which it has called a device. `survivors` holds those that have not been off since.
   */
  readonly targets: SortedMap<NodeId, SortedSet<NodeId>>
  readonly survivors: SortedMap<NodeId, SortedSet<NodeId>>
  readonly armed: SortedSet<Named>
}

type FencedIsOffGiven = Given<FencedIsOffConfig>
type FencedIsOffReading = Reading<FencedIsOffConfig, FencedIsOffState>
type FencedIsOffWork = Work<FencedIsOffConfig, FencedIsOffState>

/** The state before `start`. */
function freshOfFencedIsOff(): FencedIsOffState {
  return {
    off: emptySet<NodeId>(),
    isolated: emptySet<NodeId>(),
    confined: emptySet<NodeId>(),
    targets: emptyMap<NodeId, SortedSet<NodeId>>(),
    survivors: emptyMap<NodeId, SortedSet<NodeId>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfFencedIsOff(state: FencedIsOffState): Open<FencedIsOffState> {
  return {
    off: state.off,
    isolated: state.isolated,
    confined: state.confined,
    targets: state.targets,
    survivors: state.survivors,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfFencedIsOff(name: string): Reaction<FencedIsOffWork> {
  return match<string, Reaction<FencedIsOffWork>>(name)
    .with('start', () => () => {})
    .with('Shoot', () => (x, { body, at }) => onCallFenceAgent(x, body as CallFenceAgent, at))
    .with('PoweredOff', () => (x, { body, at }) => onPoweredOffOfFencedIsOff(x, body as PoweredOff, at))
    .with('PoweredOn', () => (x, { body, at }) => onPoweredOn(x, body as PoweredOn, at))
    .with('Isolated', () => (x, { body, at }) => onIsolated(x, body as Isolated, at))
    .with('Contested', () => (x, { body, at }) => onContested(x, body as Contested, at))
    .with('Reconnected', () => (x, { body, at }) => onReconnected(x, body as Reconnected, at))
    .with('FencingOver', () => (x, { body, at }) => onFencingOver(x, body as FencingOver, at))
    .with('crash', () => (x, { at }) => onCrashOfFencedIsOff(x, at))
    .otherwise(() => ignoring('not handled here'))
}

function onCallFenceAgent(x: FencedIsOffWork, { node: target }: CallFenceAgent, node: NodeId): void {
  const { state } = x
  // a further call of the same fencing
  if (!x.asked(0, !has(get(state.targets, node) ?? emptySet<NodeId>(), target))) return x.refuse(0)
  state.targets = x.wrote(
    1,
    put(state.targets, node, union(get(state.targets, node) ?? emptySet<NodeId>(), setOf<NodeId>([target]))),
  )
  state.survivors = x.wrote(
    2,
    put(
      state.survivors,
      node,
      without(union(get(state.survivors, node) ?? emptySet<NodeId>(), setOf<NodeId>([target])), state.off),
    ),
  )
}

function onPoweredOffOfFencedIsOff(x: FencedIsOffWork, { machine }: PoweredOff, node: NodeId): void {
  const { state } = x
  state.off = x.wrote(3, union(state.off, setOf<NodeId>([machine])))
  state.confined = x.wrote(4, without(state.confined, setOf<NodeId>([machine])))
  state.survivors = x.wrote(5, mapValues(state.survivors, alive => without(alive, setOf<NodeId>([machine]))))
}

function onPoweredOn(x: FencedIsOffWork, { machine }: PoweredOn, node: NodeId): void {
  const { state } = x
  state.off = x.wrote(6, without(state.off, setOf<NodeId>([machine])))
}

function onIsolated(x: FencedIsOffWork, { machine }: Isolated, node: NodeId): void {
  const { state } = x
  state.isolated = x.wrote(7, union(state.isolated, setOf<NodeId>([machine])))
}

function onContested(x: FencedIsOffWork, { machine }: Contested, node: NodeId): void {
  const { state } = x
  state.survivors = x.wrote(8, mapValues(state.survivors, alive => without(alive, setOf<NodeId>([machine]))))
}

function onReconnected(x: FencedIsOffWork, { machine, clean }: Reconnected, node: NodeId): void {
  const { state } = x
  x.assert(9, 'staysIsolated', clean || !has(state.confined, machine))
  state.isolated = x.wrote(10, without(state.isolated, setOf<NodeId>([machine])))
  state.confined = x.wrote(11, without(state.confined, setOf<NodeId>([machine])))
}

function onFencingOver(
  x: FencedIsOffWork,
  { node: target, action, done: done2, succeeded }: FencingOver,
  node: NodeId,
): void {
  const { state } = x
  const hit = without(get(state.targets, node) ?? emptySet<NodeId>(), get(state.survivors, node) ?? emptySet<NodeId>())
  if (x.asked(12, done2 && action !== 'on' && !has(union(hit, state.off), target) && !has(succeeded, selfReset))) {
    x.assert(13, 'reallyOff', has(state.isolated, target))
    state.confined = x.wrote(14, union(state.confined, setOf<NodeId>([target])))
  }
  state.targets = x.wrote(
    15,
    put(state.targets, node, without(get(state.targets, node) ?? emptySet<NodeId>(), setOf<NodeId>([target]))),
  )
}

function onCrashOfFencedIsOff(x: FencedIsOffWork, node: NodeId): void {
  const { state } = x
  state.targets = x.wrote(16, dropKeys(state.targets, setOf<NodeId>([node])))
  state.survivors = x.wrote(17, dropKeys(state.survivors, setOf<NodeId>([node])))
}

const settingsOfFencedIsOff: Settings<FencedIsOffConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfFencedIsOff: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 171, column: 10, text: 'target not in get(targets, node) ?? {}', reason: 'a further call of the same fencing' },
  /* 1 */ { kind: 'assign', file, line: 172, column: 5, text: 'targets[node] := (get(targets, node) ?? {}) + { target }', field: 'targets' },
  /* 2 */ { kind: 'assign', file, line: 173, column: 5, text: 'survivors[node] := (get(survivors, node) ?? {}) + { target } - off', field: 'survivors' },
  /* 3 */ { kind: 'assign', file, line: 176, column: 5, text: 'off := off + { machine }', field: 'off' },
  /* 4 */ { kind: 'assign', file, line: 177, column: 5, text: 'confined := confined - { machine }', field: 'confined' },
  /* 5 */ { kind: 'assign', file, line: 178, column: 5, text: 'survivors := { n: alive - { machine } for n, alive in survivors }', field: 'survivors' },
  /* 6 */ { kind: 'assign', file, line: 180, column: 35, text: 'off := off - { machine }', field: 'off' },
  /* 7 */ { kind: 'assign', file, line: 181, column: 34, text: 'isolated := isolated + { machine }', field: 'isolated' },
  /* 8 */ { kind: 'assign', file, line: 183, column: 5, text: 'survivors := { n: alive - { machine } for n, alive in survivors }', field: 'survivors' },
  /* 9 */ { kind: 'assert', file, line: 186, column: 27, text: 'clean or machine not in confined' },
  /* 10 */ { kind: 'assign', file, line: 187, column: 5, text: 'isolated := isolated - { machine }', field: 'isolated' },
  /* 11 */ { kind: 'assign', file, line: 188, column: 5, text: 'confined := confined - { machine }', field: 'confined' },
  /* 12 */ { kind: 'if', file, line: 192, column: 8, text: 'done and action != "on" and target not in hit + off and selfReset not in succeeded' },
  /* 13 */ { kind: 'assert', file, line: 193, column: 25, text: 'target in isolated' },
  /* 14 */ { kind: 'assign', file, line: 194, column: 7, text: 'confined := confined + { target }', field: 'confined' },
  /* 15 */ { kind: 'assign', file, line: 196, column: 5, text: 'targets[node] := (get(targets, node) ?? {}) - { target }', field: 'targets' },
  /* 16 */ { kind: 'assign', file, line: 199, column: 5, text: 'targets := targets - { node }', field: 'targets' },
  /* 17 */ { kind: 'assign', file, line: 200, column: 5, text: 'survivors := survivors - { node }', field: 'survivors' },
]

const rulesOfFencedIsOff: Rules<FencedIsOffConfig, FencedIsOffState> = {
  state: [
    { name: 'off', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'isolated', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'confined', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    {
      name: 'targets',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    {
      name: 'survivors',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
  ],
  fresh: freshOfFencedIsOff,
  react: reactOfFencedIsOff,
  draft: (before, write) => produce<FencedIsOffState, Open<FencedIsOffState>>(before, write),
}

export const FencedIsOff: Machine<FencedIsOffConfig, FencedIsOffState> = {
  kind: 'monitor',
  name: 'FencedIsOff',
  module: 'cluster/properties',
  hash: $hashes['cluster/properties.FencedIsOff'],
  imports: 'c58910c95dcac044',
  config: settingsOfFencedIsOff.fields,
  phases: [],
  state: rulesOfFencedIsOff.state,
  timers: [],
  receives: [],
  hears: [
    CallFenceAgentShape,
    PoweredOffShape,
    PoweredOnShape,
    IsolatedShape,
    ContestedShape,
    ReconnectedShape,
    FencingOverShape,
    { kind: 'record', name: 'crash', tag: true, fields: [] },
  ],
  sends: [],
  emits: [],
  sites: sitesOfFencedIsOff,
  rules: rulesOfFencedIsOff,
  configure: (self, given) => configure(settingsOfFencedIsOff, self, given),
  initial: (context, kept) => firstState(rulesOfFencedIsOff, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfFencedIsOff, context, state, input, watch),
  quick: quickStep(rulesOfFencedIsOff, copyOfFencedIsOff),
}

export interface ResetInTimeConfig {}

export interface ResetInTimeState {
  /** The machines that may run resources. */
  readonly served: SortedSet<NodeId>
  /** For each fencer, the machines in `served` whose reset it awaits, and that have not been off since. */
  readonly unreset: SortedMap<NodeId, SortedSet<NodeId>>
  readonly departed: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type ResetInTimeGiven = Given<ResetInTimeConfig>
type ResetInTimeReading = Reading<ResetInTimeConfig, ResetInTimeState>
type ResetInTimeWork = Work<ResetInTimeConfig, ResetInTimeState>

/** The state before `start`. */
function freshOfResetInTime(): ResetInTimeState {
  return {
    served: emptySet<NodeId>(),
    unreset: emptyMap<NodeId, SortedSet<NodeId>>(),
    departed: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfResetInTime(state: ResetInTimeState): Open<ResetInTimeState> {
  return {
    served: state.served,
    unreset: state.unreset,
    departed: state.departed,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfResetInTime(name: string): Reaction<ResetInTimeWork> {
  return match<string, Reaction<ResetInTimeWork>>(name)
    .with('start', () => () => {})
    .with('Serving', () => (x, { body, at }) => onServing(x, body as Serving, at))
    .with('PoweredOff', () => (x, { body, at }) => onPoweredOffOfResetInTime(x, body as PoweredOff, at))
    .with('Departing', () => (x, { body, at }) => onDeparting(x, body as Departing, at))
    .with('crash', () => (x, { at }) => onCrashOfResetInTime(x, at))
    .with('AwaitReset', () => (x, { body, at }) => onAwaitReset(x, body as AwaitReset, at))
    .with('ResetOver', () => (x, { body, at }) => onResetOver(x, body as ResetOver, at))
    .otherwise(() => ignoring('not handled here'))
}

function onServing(x: ResetInTimeWork, { quorate }: Serving, node: NodeId): void {
  const { state } = x
  if (x.asked(2, quorate && !has(state.departed, node))) {
    state.served = x.wrote(3, union(state.served, setOf<NodeId>([node])))
  }
}

function onPoweredOffOfResetInTime(x: ResetInTimeWork, { machine }: PoweredOff, node: NodeId): void {
  clear(x, machine)
}

function onDeparting(x: ResetInTimeWork, { vacant }: Departing, node: NodeId): void {
  const { state } = x
  if (!x.asked(4, vacant)) return x.refuse(4) // it leaves something running
  state.departed = x.wrote(5, union(state.departed, setOf<NodeId>([node])))
  clear(x, node)
}

function onCrashOfResetInTime(x: ResetInTimeWork, node: NodeId): void {
  const { state } = x
  state.departed = x.wrote(6, without(state.departed, setOf<NodeId>([node])))
}

function onAwaitReset(x: ResetInTimeWork, { node: target }: AwaitReset, node: NodeId): void {
  const { state } = x
  state.unreset = x.wrote(
    7,
    put(
      state.unreset,
      node,
      union(get(state.unreset, node) ?? emptySet<NodeId>(), intersect(state.served, setOf<NodeId>([target]))),
    ),
  )
}

function onResetOver(x: ResetInTimeWork, { node: target, done: done2 }: ResetOver, node: NodeId): void {
  const { state } = x
  x.assert(8, 'wasReset', !done2 || !has(valueAt(state.unreset, node, '232:48'), target))
}

function clear(x: ResetInTimeWork, machine: NodeId): void {
  const { state } = x
  state.served = x.wrote(0, without(state.served, setOf<NodeId>([machine])))
  state.unreset = x.wrote(1, mapValues(state.unreset, all => without(all, setOf<NodeId>([machine]))))
}

const settingsOfResetInTime: Settings<ResetInTimeConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfResetInTime: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 225, column: 5, text: 'served := served - { machine }', field: 'served' },
  /* 1 */ { kind: 'assign', file, line: 226, column: 5, text: 'unreset := { n: all - { machine } for n, all in unreset }', field: 'unreset' },
  /* 2 */ { kind: 'if', file, line: 215, column: 8, text: 'quorate and node not in departed' },
  /* 3 */ { kind: 'assign', file, line: 215, column: 43, text: 'served := served + { node }', field: 'served' },
  /* 4 */ { kind: 'when', file, line: 219, column: 10, text: 'vacant', reason: 'it leaves something running' },
  /* 5 */ { kind: 'assign', file, line: 220, column: 5, text: 'departed := departed + { node }', field: 'departed' },
  /* 6 */ { kind: 'assign', file, line: 223, column: 22, text: 'departed := departed - { node }', field: 'departed' },
  /* 7 */ { kind: 'assign', file, line: 229, column: 5, text: 'unreset[node] := (get(unreset, node) ?? {}) + served & { target }', field: 'unreset' },
  /* 8 */ { kind: 'assert', file, line: 232, column: 22, text: 'not done or target not in unreset[node]' },
]

const rulesOfResetInTime: Rules<ResetInTimeConfig, ResetInTimeState> = {
  state: [
    { name: 'served', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    {
      name: 'unreset',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'node' } } },
      durable: false,
    },
    { name: 'departed', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfResetInTime,
  react: reactOfResetInTime,
  draft: (before, write) => produce<ResetInTimeState, Open<ResetInTimeState>>(before, write),
}

/**
 * Checks that a node has been reset when it counts as fenced by its watchdog. The reset may precede the wait for it, and a node that
 * has shut down without active resources needs no reset.
 */
export const ResetInTime: Machine<ResetInTimeConfig, ResetInTimeState> = {
  kind: 'monitor',
  name: 'ResetInTime',
  module: 'cluster/properties',
  hash: $hashes['cluster/properties.ResetInTime'],
  imports: 'c58910c95dcac044',
  config: settingsOfResetInTime.fields,
  phases: [],
  state: rulesOfResetInTime.state,
  timers: [],
  receives: [],
  hears: [
    ServingShape,
    PoweredOffShape,
    DepartingShape,
    AwaitResetShape,
    ResetOverShape,
    { kind: 'record', name: 'crash', tag: true, fields: [] },
  ],
  sends: [],
  emits: [],
  sites: sitesOfResetInTime,
  rules: rulesOfResetInTime,
  configure: (self, given) => configure(settingsOfResetInTime, self, given),
  initial: (context, kept) => firstState(rulesOfResetInTime, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfResetInTime, context, state, input, watch),
  quick: quickStep(rulesOfResetInTime, copyOfResetInTime),
}

export interface FreshScoresConfig {}

export interface FreshScoresState {
  readonly scored: SortedMap<NodeId, SortedSet<string>>
  readonly armed: SortedSet<Named>
}

type FreshScoresGiven = Given<FreshScoresConfig>
type FreshScoresReading = Reading<FreshScoresConfig, FreshScoresState>
type FreshScoresWork = Work<FreshScoresConfig, FreshScoresState>

/** The state before `start`. */
function freshOfFreshScores(): FreshScoresState {
  return {
    scored: emptyMap<NodeId, SortedSet<string>>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfFreshScores(state: FreshScoresState): Open<FreshScoresState> {
  return {
    scored: state.scored,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfFreshScores(name: string): Reaction<FreshScoresWork> {
  return match<string, Reaction<FreshScoresWork>>(name)
    .with('start', () => () => {})
    .with('ScoreRequested', () => (x, { body, at }) => onScoreRequested(x, body as ScoreRequested, at))
    .with('crash', () => (x, { at }) => onCrashOfFreshScores(x, at))
    .with('PromotedByScore', () => (x, { body, at }) => onPromotedByScore(x, body as PromotedByScore, at))
    .otherwise(() => ignoring('not handled here'))
}

function onScoreRequested(x: FreshScoresWork, { resource, machine }: ScoreRequested, node: NodeId): void {
  const { state } = x
  state.scored = x.wrote(
    0,
    put(state.scored, machine, union(get(state.scored, machine) ?? emptySet<string>(), setOf<string>([resource]))),
  )
}

function onCrashOfFreshScores(x: FreshScoresWork, node: NodeId): void {
  const { state } = x
  state.scored = x.wrote(1, dropKeys(state.scored, setOf<NodeId>([node])))
}

function onPromotedByScore(x: FreshScoresWork, { resource }: PromotedByScore, node: NodeId): void {
  const { state } = x
  x.assert(2, 'freshScore', has(get(state.scored, node) ?? emptySet<string>(), resource))
}

const settingsOfFreshScores: Settings<FreshScoresConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfFreshScores: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 261, column: 5, text: 'scored[machine] := (get(scored, machine) ?? {}) + { resource }', field: 'scored' },
  /* 1 */ { kind: 'assign', file, line: 263, column: 22, text: 'scored := scored - { node }', field: 'scored' },
  /* 2 */ { kind: 'assert', file, line: 264, column: 61, text: 'resource in get(scored, node) ?? {}' },
]

const rulesOfFreshScores: Rules<FreshScoresConfig, FreshScoresState> = {
  state: [
    {
      name: 'scored',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'set', of: { kind: 'text' } } },
      durable: false,
    },
  ],
  fresh: freshOfFreshScores,
  react: reactOfFreshScores,
  draft: (before, write) => produce<FreshScoresState, Open<FreshScoresState>>(before, write),
}

export const FreshScores: Machine<FreshScoresConfig, FreshScoresState> = {
  kind: 'monitor',
  name: 'FreshScores',
  module: 'cluster/properties',
  hash: $hashes['cluster/properties.FreshScores'],
  imports: 'c58910c95dcac044',
  config: settingsOfFreshScores.fields,
  phases: [],
  state: rulesOfFreshScores.state,
  timers: [],
  receives: [],
  hears: [ScoreRequestedShape, PromotedByScoreShape, { kind: 'record', name: 'crash', tag: true, fields: [] }],
  sends: [],
  emits: [],
  sites: sitesOfFreshScores,
  rules: rulesOfFreshScores,
  configure: (self, given) => configure(settingsOfFreshScores, self, given),
  initial: (context, kept) => firstState(rulesOfFreshScores, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfFreshScores, context, state, input, watch),
  quick: quickStep(rulesOfFreshScores, copyOfFreshScores),
}
