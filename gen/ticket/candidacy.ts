// Written by `npm run gen` from spec/ticket/candidacy.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { dropKeys, emptyMap, emptySet, first, get, given, has, intersect, merge, size } from '../../src/core/ops.ts'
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
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import { type Bid, BidShape, type Offer } from '../ticket/bids.ts'
import {
  type CandidacyChanged,
  CandidacyChangedShape,
  type CheckEligibility,
  CheckEligibilityShape,
  type EligibilityChecked,
  EligibilityCheckedShape,
  type ModesCompared,
  ModesComparedShape,
  type Obstacle,
  ObstacleShape,
  type Renewing,
  RenewingShape,
  type SiteMeasured,
  SiteMeasuredShape,
  type StopNeed,
  covers,
} from '../ticket/messages.ts'

/**
 * Decides whether a site may own a ticket, and computes its offer. The inputs are the operator's bid, the site's attributes, its
 * `before-acquire-handler` and the state of its cluster. The machine sends no messages.
 *
 * In a normal run, `Ticket` or `ManualTicket` emits `CheckEligibility` before an election or a grant. This machine surveys the cluster
 * and runs the handler if necessary, and answers with `EligibilityChecked`. It reports changes of the offer with `CandidacyChanged`.
 *
 * Invariants: at most one partition of a site acts for it (`onePrincipal`, in `SiteSplits`), and a site that bids 0 is never granted
 * the ticket (`neverToBidZero`, in `RegistryWithdrawsEarly`).
 */

const file = 'spec/ticket/candidacy.mu'
const { int, min, mod, unmatched } = partialOps(file)

/** An `attr-prereq`. It applies to grants by an operator, or else to elections. */
export type Prerequisite = Rec & {
  readonly byOperator: boolean
  readonly name: string
  readonly equal: boolean
  readonly value: string
}

/**
 * The partition of the cluster node beside this member. `configured`: all nodes of the site. `fencing`: `stonith-enabled`.
 * `needsQuorum`: `no-quorum-policy` is not `ignore`. `maintenance`: `maintenance-mode`.
 */
export type Partition = Rec & {
  readonly members: SortedSet<NodeId>
  readonly configured: SortedSet<NodeId>
  readonly quorate: boolean
  readonly fencing: boolean
  readonly needsQuorum: boolean
  readonly maintenance: boolean
}

export type SetBid = Rec & { readonly kind: 'SetBid'; readonly bid: Bid | null }

export type SetAttribute = Rec & { readonly kind: 'SetAttribute'; readonly name: string; readonly value: string | null }

/** Sent to a floating member at its start: the bid and the attributes that its predecessor left in the cluster. */
export type Restore = Rec & {
  readonly kind: 'Restore'
  readonly bid: Bid | null
  readonly attributes: SortedMap<string, string>
}

/** To the host, before an election: ask the cluster now. */
export type SurveyCluster = Rec & { readonly kind: 'SurveyCluster' }

/**
 * The answer. It also comes regularly while the site bids, its member floats or its cluster is `unavailable`. `None` if the node
 * does not answer.
 * `leftActive`: it has shut down, and left resources of the ticket active.
 */
export type PartitionIs = Rec & {
  readonly kind: 'PartitionIs'
  readonly partition: Partition | null
  readonly leftActive: boolean
}

/** `run` distinguishes the result from that of an earlier run. */
export type RunHandler = Rec & { readonly kind: 'RunHandler'; readonly run: number }

export type KillHandler = Rec & { readonly kind: 'KillHandler' }

export type HandlerEnded = Rec & { readonly kind: 'HandlerEnded'; readonly run: number; readonly passed: boolean }

export const PrerequisiteShape: RecordShape = {
  kind: 'record',
  name: 'Prerequisite',
  tag: false,
  fields: [
    { name: 'byOperator', shape: { kind: 'bool' } },
    { name: 'name', shape: { kind: 'text' } },
    { name: 'equal', shape: { kind: 'bool' } },
    { name: 'value', shape: { kind: 'text' } },
  ],
}

export const PartitionShape: RecordShape = {
  kind: 'record',
  name: 'Partition',
  tag: false,
  fields: [
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'configured', shape: { kind: 'set', of: { kind: 'node' } } },
    { name: 'quorate', shape: { kind: 'bool' } },
    { name: 'fencing', shape: { kind: 'bool' } },
    { name: 'needsQuorum', shape: { kind: 'bool' } },
    { name: 'maintenance', shape: { kind: 'bool' } },
  ],
}

export const SetBidShape: RecordShape = {
  kind: 'record',
  name: 'SetBid',
  tag: true,
  fields: [{ name: 'bid', shape: { kind: 'option', of: BidShape } }],
}

export const SetAttributeShape: RecordShape = {
  kind: 'record',
  name: 'SetAttribute',
  tag: true,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'value', shape: { kind: 'option', of: { kind: 'text' } } },
  ],
}

export const RestoreShape: RecordShape = {
  kind: 'record',
  name: 'Restore',
  tag: true,
  fields: [
    { name: 'bid', shape: { kind: 'option', of: BidShape } },
    { name: 'attributes', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'text' } } },
  ],
}

export const SurveyClusterShape: RecordShape = { kind: 'record', name: 'SurveyCluster', tag: true, fields: [] }

export const PartitionIsShape: RecordShape = {
  kind: 'record',
  name: 'PartitionIs',
  tag: true,
  fields: [
    { name: 'partition', shape: { kind: 'option', of: PartitionShape } },
    { name: 'leftActive', shape: { kind: 'bool' } },
  ],
}

export const RunHandlerShape: RecordShape = {
  kind: 'record',
  name: 'RunHandler',
  tag: true,
  fields: [{ name: 'run', shape: { kind: 'int' } }],
}

export const KillHandlerShape: RecordShape = { kind: 'record', name: 'KillHandler', tag: true, fields: [] }

export const HandlerEndedShape: RecordShape = {
  kind: 'record',
  name: 'HandlerEnded',
  tag: true,
  fields: [{ name: 'run', shape: { kind: 'int' } }, { name: 'passed', shape: { kind: 'bool' } }],
}

const deadline$ = maker<Named>('kind')
const recent$ = maker<Named>('kind')
const probe$ = maker<Named>('kind')
const report$ = maker<Named>('kind')
const NotFloating$ = maker<Obstacle>('kind')
const StopNeed$ = maker<StopNeed>('time', 'holds')
const StopsTooSlowly$ = maker<Obstacle>('kind', 'need')
const SurveyCluster$ = maker<SurveyCluster>('kind')
const KillHandler$ = maker<KillHandler>('kind')
const NoQuorum$ = maker<Obstacle>('kind')
const HandlerFailed$ = maker<Obstacle>('kind')
const CandidacyChanged$ = maker<CandidacyChanged>('kind', 'offer', 'value', 'willing', 'principal', 'obstacle')
const EligibilityChecked$ = maker<EligibilityChecked>('kind', 'obstacle', 'available')
const RunHandler$ = maker<RunHandler>('kind', 'run')
const Bid$ = maker<Bid>('value', 'failback')
const NoBid$ = maker<Obstacle>('kind')
const ModesDiffer$ = maker<Obstacle>('kind')
const PrerequisiteFailed$ = maker<Obstacle>('kind', 'name')
const Offer$ = maker<Offer>('value', 'failback', 'nodes')

/**
 * Whether this partition may act for its site. With fencing the cluster starts its member once only. Without, it takes more than half
 * of the nodes, or half with the lowest id: no two partitions have that, whatever their quorum options.
 */
export function isPrincipal(p: Partition): boolean {
  const share = 2 * size(intersect(p.members, p.configured)) - size(p.configured)
  return p.fencing ||
    p.quorate && (share > 0 || share === 0 && p.members.items.some(n => n === min(p.configured, '46:94')))
}

export function canRun(p: Partition): boolean {
  return p.quorate || !p.needsQuorum
}

/** The first prerequisite that fails. A missing attribute fails every `eq` test, and passes every `ne` test. */
export function unmet(
  prerequisites: List<Prerequisite>,
  attributes: SortedMap<string, string>,
  byOperator: boolean,
): string | null {
  return first(
    new List<string>(
      prerequisites.items.filter(
        p => p.byOperator === byOperator && get(attributes, p.name) === p.value !== p.equal
      ).map(p => p.name),
    ),
  )
}

export interface CandidacyConfig {
  readonly prerequisites: List<Prerequisite>
  readonly handler: boolean
  /**
   * The timeout of the handler, and the interval at which a bidding site runs it while it does not own the ticket.
   */
  readonly renewalFreq: number
  /** Elections within this time share a run of the handler. */
  readonly fresh: number
  /** Whether the cluster can be surveyed, and for how long each `PartitionIs` counts. */
  readonly watches: boolean
  readonly reportLife: number
  /** Whether the member (the ticket daemon) runs as a resource of its site's cluster; see `ticket/floating`. */
  readonly floating: boolean
  /** In booth's protocol: the time that the other members wait for this site to stop. */
  readonly longestStop: number | null
  /** For models: the bid at the first start. */
  readonly initial: Bid | null
  /** For models: run numbers wrap around at this value. */
  readonly runs: number
}

export interface CandidacyState {
  readonly bid: Bid | null
  readonly attributes: SortedMap<string, string>
  readonly partition: Partition | null
  /**
   * Whether this member acts for its site. If the last survey reported `fencing`, it does so even while its node does not answer.
   */
  readonly principal: boolean
  readonly fencing: boolean
  /**
   * As last reported, no other partition can start a second member: the site has one node, or is in maintenance mode. A principal
   * member then stays so. Its service may be running unmanaged, and would not stop if the lease expired.
   */
  readonly unrivalled: boolean
  readonly modesDiffer: boolean
  /** Why the protocol could not protect this site's resources, as last measured. */
  readonly exposure: Obstacle | null
  /** The last result of the handler. */
  readonly passed: boolean | null
  readonly run: number
  /** The last survey found no cluster that could run resources. */
  readonly unavailable: boolean
  /** `CheckEligibility` waits for a survey. */
  readonly surveying: boolean
  /** `CheckEligibility` waits for the handler. */
  readonly waiting: boolean
  readonly armed: SortedSet<Named>
}

type CandidacyGiven = Given<CandidacyConfig>
type CandidacyReading = Reading<CandidacyConfig, CandidacyState>
type CandidacyWork = Work<CandidacyConfig, CandidacyState>

const deadline: Named = deadline$({ kind: 'deadline' })

const recent: Named = recent$({ kind: 'recent' })

const probe: Named = probe$({ kind: 'probe' })

const report: Named = report$({ kind: 'report' })

/** The state before `start`. */
function fresh({ config }: CandidacyGiven): CandidacyState {
  return {
    bid: config.initial,
    attributes: emptyMap<string, string>(),
    partition: null,
    principal: !config.floating,
    fencing: false,
    unrivalled: false,
    modesDiffer: false,
    exposure: null,
    passed: null,
    run: 0,
    unavailable: false,
    surveying: false,
    waiting: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: CandidacyState): Open<CandidacyState> {
  return {
    bid: state.bid,
    attributes: state.attributes,
    partition: state.partition,
    principal: state.principal,
    fencing: state.fencing,
    unrivalled: state.unrivalled,
    modesDiffer: state.modesDiffer,
    exposure: state.exposure,
    passed: state.passed,
    run: state.run,
    unavailable: state.unavailable,
    surveying: state.surveying,
    waiting: state.waiting,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<CandidacyWork> {
  return match<string, Reaction<CandidacyWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Restore', () => (x, { body }) => onRestore(x, body as Restore))
    .with('SetBid', () => (x, { body }) => onSetBid(x, body as SetBid))
    .with('SetAttribute', () => (x, { body }) => onSetAttribute(x, body as SetAttribute))
    .with('ModesCompared', () => (x, { body }) => onModesCompared(x, body as ModesCompared))
    .with('SiteMeasured', () => (x, { body }) => onSiteMeasured(x, body as SiteMeasured))
    .with('PartitionIs', () => (x, { body }) => onPartitionIs(x, body as PartitionIs))
    .with('report', () => x => onReport(x))
    .with('Consult', () => (x, { body }) => onCheckEligibility(x, body as CheckEligibility))
    .with('Renewing', () => x => onRenewing(x))
    .with('probe', () => x => onProbe(x))
    .with('HandlerEnded', () => (x, { body }) => onHandlerEnded(x, body as HandlerEnded))
    .with('deadline', () => x => onDeadline(x))
    .with('recent', () => x => onRecent(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: CandidacyWork): void {
  const { config } = x
  if (!x.asked(16, !config.floating)) return x.refuse(16) // the stored state of a floating member may be outdated
  applyBid(x)
}

function onRestore(x: CandidacyWork, { bid: stored, attributes: all }: Restore): void {
  const { state } = x
  state.bid = x.wrote(17, stored)
  state.attributes = x.wrote(18, all)
  applyBid(x)
}

function onSetBid(x: CandidacyWork, { bid: next }: SetBid): void {
  const { state } = x
  state.bid = x.wrote(19, next)
  applyBid(x)
}

function onSetAttribute(x: CandidacyWork, { name: name2, value }: SetAttribute): void {
  const { state } = x
  state.attributes = x.wrote(
    20,
    value !== null
      ? merge(state.attributes, mapOf<string, string>([[name2, value]]))
      : dropKeys(state.attributes, setOf<string>([name2])),
  )
  publish(x)
}

function onModesCompared(x: CandidacyWork, { differ }: ModesCompared): void {
  const { state } = x
  state.modesDiffer = x.wrote(21, differ)
  publish(x)
}

function onSiteMeasured(x: CandidacyWork, { need, outlivesMember }: SiteMeasured): void {
  const { config, state } = x
  const found = given(
    config.longestStop,
    it =>
      it !== null
        ? covers(StopNeed$({ time: it, holds: false }), need) ? null : StopsTooSlowly$({ kind: 'StopsTooSlowly', need })
        : outlivesMember && !config.floating ? NotFloating$({ kind: 'NotFloating' }) : null,
  )
  if (!x.asked(22, !same(found, state.exposure))) return x.refuse(22) // nothing has changed
  state.exposure = x.wrote(23, found)
  publish(x)
}

function onPartitionIs(x: CandidacyWork, { partition: now, leftActive }: PartitionIs): void {
  const { state } = x
  if (x.asked(24, leftActive)) {
    state.unrivalled = x.wrote(25, true)
  }
  if (now !== null) {
    observe(x, now, !canRun(now))
  } else {
    observe(x, now, true)
  }
  if (!x.asked(26, state.surveying)) return x.refuse(26) // no election waits
  state.surveying = x.wrote(27, false)
  checkEligibility(x, false)
}

function onReport(x: CandidacyWork): void {
  const { state } = x
  observe(x, null, state.unavailable)
}

/** A site without a cluster must not win an election, whether it bids or not: the service would run nowhere. */
function onCheckEligibility(x: CandidacyWork, { byOperator }: CheckEligibility): void {
  const { config, state } = x
  state.surveying = x.wrote(
    28,
    config.watches && !byOperator && !config.floating && (state.bid === null || state.partition === null),
  )
  if (x.asked(29, state.surveying)) {
    x.emit(SurveyCluster$({ kind: 'SurveyCluster' }))
  } else {
    checkEligibility(x, byOperator)
  }
}

/** The renewal does not wait for the handler. An owner whose handler fails or hangs releases the ticket cleanly. */
function onRenewing(x: CandidacyWork): void {
  runHandler(x)
}

/** A site that could not take the ticket must not ask for a fail-back. */
function onProbe(x: CandidacyWork): void {
  if (x.asked(30, bidValue(x) > 0)) {
    runHandler(x)
  }
}

function onHandlerEnded(x: CandidacyWork, { run: which, passed: now }: HandlerEnded): void {
  const { state } = x
  if (!x.asked(31, which === state.run && has(state.armed, deadline))) return x.refuse(31) // it was killed
  x.cancel(deadline)
  recordHandlerResult(x, now)
}

function onDeadline(x: CandidacyWork): void {
  x.emit(KillHandler$({ kind: 'KillHandler' }))
  recordHandlerResult(x, false)
}

function onRecent(x: CandidacyWork): void {
  x.ignore('the timer only measures time')
}

function publish(x: CandidacyWork): void {
  const { state } = x
  x.emit(CandidacyChanged$({
    kind: 'Standing',
    offer: offer(x),
    value: bidValue(x),
    willing: !isWithdrawn(x) && (state.passed ?? true),
    principal: state.principal,
    obstacle: !state.principal
      ? NoQuorum$({ kind: 'NoQuorum' })
      : state.passed === false ? HandlerFailed$({ kind: 'HandlerFailed' }) : obstacle(x, false),
  }))
}

function applyBid(x: CandidacyWork): void {
  publish(x)
  if (x.asked(0, bidValue(x) > 0)) {
    runHandler(x)
  }
}

function observe(x: CandidacyWork, now: Partition | null, down: boolean): void {
  const { config, state } = x
  const before2 = state.principal
  if (now !== null) {
    x.arm(report, config.reportLife)
    state.fencing = x.wrote(1, now.fencing)
    state.unrivalled = x.wrote(2, now.maintenance || size(now.configured) === 1)
    state.principal = x.wrote(3, !config.floating || isPrincipal(now) || state.principal && state.unrivalled)
  } else {
    state.principal = x.wrote(4, !config.floating || state.fencing || state.principal && state.unrivalled)
  }
  // nothing has changed
  if (!x.asked(5, !same(now, state.partition) || state.principal !== before2 || down !== state.unavailable)) return
  state.partition = x.wrote(6, now)
  state.unavailable = x.wrote(7, down)
  publish(x)
}

function checkEligibility(x: CandidacyWork, byOperator: boolean): void {
  const { config, state } = x
  if (x.asked(8, obstacle(x, byOperator) !== null || !config.handler)) {
    x.emit(EligibilityChecked$({ kind: 'Consulted', obstacle: obstacle(x, byOperator), available: isAvailable(x) }))
  } else if (x.asked(9, has(state.armed, recent) && !byOperator)) {
    answer(x)
  } else {
    state.waiting = x.wrote(10, true)
    runHandler(x)
  }
}

function answer(x: CandidacyWork): void {
  const { state } = x
  x.emit(EligibilityChecked$({
    kind: 'Consulted',
    obstacle: state.passed ?? false ? null : HandlerFailed$({ kind: 'HandlerFailed' }),
    available: true,
  }))
}

function runHandler(x: CandidacyWork): void {
  const { config, state } = x
  // there is no handler, or it is already running
  if (!x.asked(11, config.handler && !has(state.armed, deadline))) return
  state.run = x.wrote(12, mod(int(state.run + 1, '261:13'), config.runs, '261:12'))
  x.arm(deadline, config.renewalFreq)
  x.emit(RunHandler$({ kind: 'RunHandler', run: state.run }))
}

function recordHandlerResult(x: CandidacyWork, now: boolean): void {
  const { config, state } = x
  state.passed = x.wrote(13, now)
  x.arm(recent, config.fresh)
  x.arm(probe, config.renewalFreq)
  publish(x)
  if (x.asked(14, state.waiting)) {
    answer(x)
  }
  state.waiting = x.wrote(15, false)
}

function bidValue({ state }: CandidacyReading): number {
  return (state.bid ?? Bid$({ value: 0, failback: false })).value
}

function isWithdrawn(x: CandidacyReading): boolean {
  const { state } = x
  return state.bid !== null && bidValue(x) === 0
}

/** Whether the site is surveyed all the time, and not only before elections. */
function isWatched({ config, state }: CandidacyReading): boolean {
  return state.bid !== null || config.floating
}

/** Whether the site has quorum, or is not expected to report it. */
function isServing(x: CandidacyReading): boolean {
  const { config, state } = x
  const p = state.partition
  if (p !== null) return p.quorate
  return !config.watches || !isWatched(x)
}

function isAvailable(x: CandidacyReading): boolean {
  const { config, state } = x
  const p = state.partition
  if (p !== null) return canRun(p)
  return isServing(x) && !(config.watches && state.unavailable)
}

/** The reason, other than the handler, why this site may not own the ticket. */
function obstacle(x: CandidacyReading, byOperator: boolean): Obstacle | null {
  const { config, state } = x
  const name2 = unmet(config.prerequisites, state.attributes, byOperator)
  {
    if (isWithdrawn(x)) {
      return NoBid$({ kind: 'NoBid' })
    }
  }
  {
    if (state.modesDiffer) {
      return ModesDiffer$({ kind: 'ModesDiffer' })
    }
  }
  {
    if (state.exposure !== null) {
      return state.exposure
    }
  }
  {
    if (!isAvailable(x) && (isWatched(x) || !byOperator)) {
      return NoQuorum$({ kind: 'NoQuorum' })
    }
  }
  if (name2 !== null) {
    return PrerequisiteFailed$({ kind: 'PrerequisiteFailed', name: name2 })
  }
  if (name2 === null) {
    return null
  }
  return unmatched('126:46')
}

function offer(x: CandidacyReading): Offer | null {
  const { config, state } = x
  const b = state.bid
  if (b === null) return null
  return Offer$({
    value: obstacle(x, false) === null && (state.passed ?? !config.handler) ? b.value : 0,
    failback: b.failback,
    nodes: given(state.partition, it => it !== null ? size(it.members) : 1),
  })
}

const settings: Settings<CandidacyConfig> = {
  fields: [
    { name: 'prerequisites', shape: { kind: 'list', of: PrerequisiteShape }, optional: true },
    { name: 'handler', shape: { kind: 'bool' }, optional: true },
    { name: 'renewalFreq', shape: { kind: 'duration' }, optional: true },
    { name: 'fresh', shape: { kind: 'duration' }, optional: true },
    { name: 'watches', shape: { kind: 'bool' }, optional: true },
    { name: 'reportLife', shape: { kind: 'duration' }, optional: true },
    { name: 'floating', shape: { kind: 'bool' }, optional: true },
    { name: 'longestStop', shape: { kind: 'option', of: { kind: 'duration' } }, optional: true },
    { name: 'initial', shape: { kind: 'option', of: BidShape }, optional: true },
    { name: 'runs', shape: { kind: 'int' }, optional: true },
  ],
  defaults: {
    prerequisites: () => List.of<Prerequisite>(),
    handler: () => false,
    renewalFreq: () => 300000,
    fresh: () => 55000,
    watches: () => false,
    reportLife: () => 15000,
    floating: () => false,
    longestStop: () => null,
    initial: () => null,
    runs: () => 1000000000,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 185, column: 8, text: 'bidValue() > 0' },
  /* 1 */ { kind: 'assign', file, line: 219, column: 9, text: 'fencing := p.fencing', field: 'fencing' },
  /* 2 */ { kind: 'assign', file, line: 220, column: 9, text: 'unrivalled := p.maintenance or size(p.configured) == 1', field: 'unrivalled' },
  /* 3 */ { kind: 'assign', file, line: 221, column: 9, text: 'principal := not config.floating or isPrincipal(p) or principal and unrivalled', field: 'principal' },
  /* 4 */ { kind: 'assign', file, line: 223, column: 15, text: 'principal := not config.floating or fencing or principal and unrivalled', field: 'principal' },
  /* 5 */ { kind: 'when', file, line: 225, column: 10, text: 'now != partition or principal != before or down != unavailable', reason: 'nothing has changed' },
  /* 6 */ { kind: 'assign', file, line: 226, column: 5, text: 'partition := now', field: 'partition' },
  /* 7 */ { kind: 'assign', file, line: 227, column: 5, text: 'unavailable := down', field: 'unavailable' },
  /* 8 */ { kind: 'if', file, line: 239, column: 8, text: 'obstacle(byOperator) is Some(_) or not config.handler' },
  /* 9 */ { kind: 'if', file, line: 241, column: 15, text: 'armed(recent) and not byOperator' },
  /* 10 */ { kind: 'assign', file, line: 244, column: 7, text: 'waiting := true', field: 'waiting' },
  /* 11 */ { kind: 'when', file, line: 260, column: 10, text: 'config.handler and not armed(deadline)', reason: 'there is no handler, or it is already running' },
  /* 12 */ { kind: 'assign', file, line: 261, column: 5, text: 'run := (run + 1) mod config.runs', field: 'run' },
  /* 13 */ { kind: 'assign', file, line: 275, column: 5, text: 'passed := Some(now)', field: 'passed' },
  /* 14 */ { kind: 'if', file, line: 279, column: 8, text: 'waiting' },
  /* 15 */ { kind: 'assign', file, line: 280, column: 5, text: 'waiting := false', field: 'waiting' },
  /* 16 */ { kind: 'when', file, line: 164, column: 10, text: 'not config.floating', reason: 'the stored state of a floating member may be outdated' },
  /* 17 */ { kind: 'assign', file, line: 168, column: 5, text: 'bid := stored', field: 'bid' },
  /* 18 */ { kind: 'assign', file, line: 169, column: 5, text: 'attributes := all', field: 'attributes' },
  /* 19 */ { kind: 'assign', file, line: 173, column: 5, text: 'bid := next', field: 'bid' },
  /* 20 */ { kind: 'assign', file, line: 177, column: 5, text: 'attributes := match value { Some(text) => attributes + { name: text } None => attributes - { name } }', field: 'attributes' },
  /* 21 */ { kind: 'assign', file, line: 189, column: 5, text: 'modesDiffer := differ', field: 'modesDiffer' },
  /* 22 */ { kind: 'when', file, line: 197, column: 10, text: 'found != exposure', reason: 'nothing has changed' },
  /* 23 */ { kind: 'assign', file, line: 198, column: 5, text: 'exposure := found', field: 'exposure' },
  /* 24 */ { kind: 'if', file, line: 204, column: 8, text: 'leftActive' },
  /* 25 */ { kind: 'assign', file, line: 204, column: 21, text: 'unrivalled := true', field: 'unrivalled' },
  /* 26 */ { kind: 'when', file, line: 209, column: 10, text: 'surveying', reason: 'no election waits' },
  /* 27 */ { kind: 'assign', file, line: 210, column: 5, text: 'surveying := false', field: 'surveying' },
  /* 28 */ { kind: 'assign', file, line: 235, column: 5, text: 'surveying := config.watches and not byOperator and not config.floating and (bid == None or partition == None)', field: 'surveying' },
  /* 29 */ { kind: 'if', file, line: 236, column: 8, text: 'surveying' },
  /* 30 */ { kind: 'if', file, line: 256, column: 8, text: 'bidValue() > 0' },
  /* 31 */ { kind: 'when', file, line: 266, column: 10, text: 'which == run and armed(deadline)', reason: 'it was killed' },
]

const rules: Rules<CandidacyConfig, CandidacyState> = {
  state: [
    { name: 'bid', shape: { kind: 'option', of: BidShape }, durable: true },
    { name: 'attributes', shape: { kind: 'map', key: { kind: 'text' }, of: { kind: 'text' } }, durable: true },
    { name: 'partition', shape: { kind: 'option', of: PartitionShape }, durable: false },
    { name: 'principal', shape: { kind: 'bool' }, durable: false },
    { name: 'fencing', shape: { kind: 'bool' }, durable: false },
    { name: 'unrivalled', shape: { kind: 'bool' }, durable: false },
    { name: 'modesDiffer', shape: { kind: 'bool' }, durable: false },
    { name: 'exposure', shape: { kind: 'option', of: ObstacleShape }, durable: false },
    { name: 'passed', shape: { kind: 'option', of: { kind: 'bool' } }, durable: false },
    { name: 'run', shape: { kind: 'int' }, durable: false },
    { name: 'unavailable', shape: { kind: 'bool' }, durable: false },
    { name: 'surveying', shape: { kind: 'bool' }, durable: false },
    { name: 'waiting', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<CandidacyState, Open<CandidacyState>>(before, write),
}

export const Candidacy: Machine<CandidacyConfig, CandidacyState, {
  hears: Restore
    | SetBid
    | SetAttribute
    | ModesCompared
    | SiteMeasured
    | PartitionIs
    | CheckEligibility
    | Renewing
    | HandlerEnded,
  emits: CandidacyChanged | EligibilityChecked | RunHandler | SurveyCluster | KillHandler,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Candidacy',
  module: 'ticket/candidacy',
  hash: $hashes['ticket/candidacy.Candidacy'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'deadline', tag: true, fields: [] },
    { kind: 'record', name: 'recent', tag: true, fields: [] },
    { kind: 'record', name: 'probe', tag: true, fields: [] },
    { kind: 'record', name: 'report', tag: true, fields: [] },
  ],
  receives: [],
  hears: [
    RestoreShape,
    SetBidShape,
    SetAttributeShape,
    ModesComparedShape,
    SiteMeasuredShape,
    PartitionIsShape,
    CheckEligibilityShape,
    RenewingShape,
    HandlerEndedShape,
  ],
  sends: [],
  emits: [CandidacyChangedShape, EligibilityCheckedShape, RunHandlerShape, SurveyClusterShape, KillHandlerShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
