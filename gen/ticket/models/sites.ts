// Written by `npm run gen` from spec/ticket/models/sites.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptySet, has } from '../../../src/core/ops.ts'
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
import type { EnumShape, RecordShape } from '../../../src/core/shape.ts'
import { type Rec, type SortedSet, maker } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import { web } from '../../cluster/models/world.ts'
import {
  type Activated,
  ActivatedShape,
  type Deactivated,
  DeactivatedShape,
  type PoweredOff,
  PoweredOffShape,
} from '../../cluster/properties.ts'
import { $hashes } from '../../hashes.ts'
import {
  type CibWritten,
  CibWrittenShape,
  type Shutdown,
  type WriteCib,
  WriteCibShape,
  type WriteOutcome,
} from '../../ticket/cib-writer.ts'
import { type GrantTicket, GrantTicketShape, type MayExit, MayExitShape } from '../../ticket/messages.ts'

/**
 * Two sites and an arbitrator, checked by where the service runs. Nodes 1 to 3 are the members; 4 and 5 are the clusters of sites 1
 * and 2, and fail separately from them. A search begins with the service running at site 1, and ends when site 2 has started it.
 */

const file = 'spec/ticket/models/sites.mu'
const { delay, int, mod } = partialOps(file)

/** The state of the ticket in a cluster: granted, in standby or revoked. */
export type Wish = 'Run' | 'Standby' | 'Stop'

/**
 * A call to the cluster's node, and its answer. `call` changes after each timeout, and so distinguishes a late answer from the current
 * one.
 */
export type CibWrite = Rec & {
  readonly kind: 'CibWrite'
  readonly wish: Wish
  readonly validFor: number
  readonly call: number
}

export type CibStopped = Rec & { readonly kind: 'CibStopped'; readonly call: number; readonly stopped: boolean }

/** The node has shut down, and has recorded whether it left the service running. */
export type CibClosed = Rec & { readonly kind: 'CibClosed'; readonly call: number; readonly running: boolean }

export type CibSurvey = Rec & { readonly kind: 'CibSurvey' }

export type CibSurveyed = Rec & { readonly kind: 'CibSurveyed'; readonly granted: boolean; readonly up: boolean }

export type PowerFails = Rec & { readonly kind: 'PowerFails' }

export type ProcessEnds = Rec & { readonly kind: 'ProcessEnds' }

/** At a cluster: maintenance mode begins or ends; its node is shut down; it is started again. */
export type Maintain = Rec & { readonly kind: 'Maintain'; readonly on: boolean }

export type StopNode = Rec & { readonly kind: 'StopNode' }

export type StartNode = Rec & { readonly kind: 'StartNode' }

export const WishShape: EnumShape = {
  kind: 'enum',
  name: 'Wish',
  cases: [{ name: 'Run', fields: [] }, { name: 'Standby', fields: [] }, { name: 'Stop', fields: [] }],
}

export const CibWriteShape: RecordShape = {
  kind: 'record',
  name: 'CibWrite',
  tag: true,
  fields: [
    { name: 'wish', shape: WishShape },
    { name: 'validFor', shape: { kind: 'duration' } },
    { name: 'call', shape: { kind: 'int' } },
  ],
}

export const CibStoppedShape: RecordShape = {
  kind: 'record',
  name: 'CibStopped',
  tag: true,
  fields: [{ name: 'call', shape: { kind: 'int' } }, { name: 'stopped', shape: { kind: 'bool' } }],
}

export const CibClosedShape: RecordShape = {
  kind: 'record',
  name: 'CibClosed',
  tag: true,
  fields: [{ name: 'call', shape: { kind: 'int' } }, { name: 'running', shape: { kind: 'bool' } }],
}

export const CibSurveyShape: RecordShape = { kind: 'record', name: 'CibSurvey', tag: true, fields: [] }

export const CibSurveyedShape: RecordShape = {
  kind: 'record',
  name: 'CibSurveyed',
  tag: true,
  fields: [{ name: 'granted', shape: { kind: 'bool' } }, { name: 'up', shape: { kind: 'bool' } }],
}

export const PowerFailsShape: RecordShape = { kind: 'record', name: 'PowerFails', tag: true, fields: [] }

export const ProcessEndsShape: RecordShape = { kind: 'record', name: 'ProcessEnds', tag: true, fields: [] }

export const MaintainShape: RecordShape = {
  kind: 'record',
  name: 'Maintain',
  tag: true,
  fields: [{ name: 'on', shape: { kind: 'bool' } }],
}

export const StopNodeShape: RecordShape = { kind: 'record', name: 'StopNode', tag: true, fields: [] }

export const StartNodeShape: RecordShape = { kind: 'record', name: 'StartNode', tag: true, fields: [] }

const unanswered$ = maker<Named>('kind')
const NodeWrote$ = maker<WriteOutcome>('kind', 'stopped')
const CibWritten$ = maker<CibWritten>('kind', 'outcome')
const CibWrite$ = maker<CibWrite>('kind', 'wish', 'validFor', 'call')
const Shutdown$ = maker<Shutdown>('activeHere', 'activeElsewhere', 'lastNode', 'rebooted')
const NoSocket$ = maker<WriteOutcome>('kind', 'shutdown')
const WriteFailed$ = maker<WriteOutcome>('kind')
const ProcessEnds$ = maker<ProcessEnds>('kind')
const lease$ = maker<Named>('kind')
const stopped$ = maker<Named>('kind')
const fenced$ = maker<Named>('kind')
const CibClosed$ = maker<CibClosed>('kind', 'call', 'running')
const CibStopped$ = maker<CibStopped>('kind', 'call', 'stopped')
const CibSurveyed$ = maker<CibSurveyed>('kind', 'granted', 'up')
const Deactivated$ = maker<Deactivated>('kind', 'role')
const Activated$ = maker<Activated>('kind', 'role', 'most')
const PoweredOff$ = maker<PoweredOff>('kind', 'machine')
const GrantTicket$ = maker<GrantTicket>('kind', 'immediate')

export interface CibWriterConfig {
  readonly cluster: NodeId
  readonly timeout: number
}

export interface CibWriterState {
  readonly begun: boolean
  readonly call: number
  /**
   * The ticket is revoked and nothing is active. Further revocations change nothing, and are answered here to save states.
   */
  readonly vacant: boolean
  readonly revoking: boolean
  readonly armed: SortedSet<Named>
}

type CibWriterGiven = Given<CibWriterConfig>
type CibWriterReading = Reading<CibWriterConfig, CibWriterState>
type CibWriterWork = Work<CibWriterConfig, CibWriterState>

const unanswered: Named = unanswered$({ kind: 'unanswered' })

/** The state before `start`. */
function freshOfCibWriter(): CibWriterState {
  return {
    begun: false,
    call: 0,
    vacant: false,
    revoking: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfCibWriter(state: CibWriterState): Open<CibWriterState> {
  return {
    begun: state.begun,
    call: state.call,
    vacant: state.vacant,
    revoking: state.revoking,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfCibWriter(name: string): Reaction<CibWriterWork> {
  return match<string, Reaction<CibWriterWork>>(name)
    .with('start', () => x => onStart(x))
    .with('WriteCib', () => (x, { body }) => onWriteCib(x, body as WriteCib))
    .with('CibStopped', () => (x, { body, from }) => onCibStopped(x, body as CibStopped, from))
    .with('CibClosed', () => (x, { body, from }) => onCibClosed(x, body as CibClosed, from))
    .with('unanswered', () => x => onUnanswered(x))
    .with('MayExit', () => x => onMayExit(x))
    .otherwise(() => ignoring('not handled here'))
}

/** Nothing runs when the sites are first set up. */
function onStart(x: CibWriterWork): void {
  const { state } = x
  state.vacant = x.wrote(1, !state.begun)
  state.begun = x.wrote(2, true)
}

function onWriteCib(x: CibWriterWork, { entry, validFor }: WriteCib): void {
  const { config, state } = x
  state.revoking = x.wrote(3, entry === 'Revoked')
  state.vacant = x.wrote(4, state.vacant && state.revoking)
  if (x.asked(5, state.vacant)) {
    x.emit(CibWritten$({ kind: 'CibWritten', outcome: NodeWrote$({ kind: 'NodeWrote', stopped: true }) }))
  } else {
    const wish: Wish = (state.revoking ? 'Stop' : entry === 'Granted' ? 'Run' : 'Standby') as Wish
    x.send(
      CibWrite$({ kind: 'CibWrite', wish, validFor: state.revoking ? 0 : validFor, call: state.call }),
      config.cluster,
    )
    x.arm(unanswered, config.timeout)
  }
}

function onCibStopped(x: CibWriterWork, { call: theirs, stopped: stopped2 }: CibStopped, cluster: NodeId): void {
  const { state } = x
  // the call has timed out
  if (!x.asked(6, theirs === state.call && has(state.armed, unanswered))) return x.refuse(6)
  state.vacant = x.wrote(7, state.revoking && stopped2)
  answer(x, NodeWrote$({ kind: 'NodeWrote', stopped: stopped2 }))
}

function onCibClosed(x: CibWriterWork, { call: theirs, running }: CibClosed, cluster: NodeId): void {
  const { state } = x
  // the call has timed out
  if (!x.asked(8, theirs === state.call && has(state.armed, unanswered))) return x.refuse(8)
  answer(
    x,
    NoSocket$({
      kind: 'NoSocket',
      shutdown: Shutdown$({ activeHere: running, activeElsewhere: false, lastNode: true, rebooted: false }),
    }),
  )
}

function onUnanswered(x: CibWriterWork): void {
  const { state } = x
  state.call = x.wrote(9, mod(int(state.call + 1, '70:14'), 2, '70:13'))
  answer(x, WriteFailed$({ kind: 'WriteFailed' }))
}

function onMayExit(x: CibWriterWork): void {
  x.emit(ProcessEnds$({ kind: 'ProcessEnds' }))
}

function answer(x: CibWriterWork, outcome: WriteOutcome): void {
  const { state } = x
  x.cancel(unanswered)
  state.revoking = x.wrote(0, false)
  x.emit(CibWritten$({ kind: 'CibWritten', outcome }))
}

const settingsOfCibWriter: Settings<CibWriterConfig> = {
  fields: [
    { name: 'cluster', shape: { kind: 'node' }, optional: false },
    { name: 'timeout', shape: { kind: 'duration' }, optional: true },
  ],
  defaults: {
    timeout: () => 1000,
  },
  requires: [],
}

const sitesOfCibWriter: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 75, column: 5, text: 'revoking := false', field: 'revoking' },
  /* 1 */ { kind: 'assign', file, line: 46, column: 5, text: 'vacant := not begun', field: 'vacant' },
  /* 2 */ { kind: 'assign', file, line: 47, column: 5, text: 'begun := true', field: 'begun' },
  /* 3 */ { kind: 'assign', file, line: 50, column: 5, text: 'revoking := entry is Revoked', field: 'revoking' },
  /* 4 */ { kind: 'assign', file, line: 51, column: 5, text: 'vacant := vacant and revoking', field: 'vacant' },
  /* 5 */ { kind: 'if', file, line: 52, column: 8, text: 'vacant' },
  /* 6 */ { kind: 'when', file, line: 61, column: 10, text: 'theirs == call and armed(unanswered)', reason: 'the call has timed out' },
  /* 7 */ { kind: 'assign', file, line: 62, column: 5, text: 'vacant := revoking and stopped', field: 'vacant' },
  /* 8 */ { kind: 'when', file, line: 66, column: 10, text: 'theirs == call and armed(unanswered)', reason: 'the call has timed out' },
  /* 9 */ { kind: 'assign', file, line: 70, column: 5, text: 'call := (call + 1) mod 2', field: 'call' },
]

const rulesOfCibWriter: Rules<CibWriterConfig, CibWriterState> = {
  state: [
    { name: 'begun', shape: { kind: 'bool' }, durable: true },
    { name: 'call', shape: { kind: 'int' }, durable: false },
    { name: 'vacant', shape: { kind: 'bool' }, durable: false },
    { name: 'revoking', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfCibWriter,
  react: reactOfCibWriter,
  draft: (before, write) => produce<CibWriterState, Open<CibWriterState>>(before, write),
}

/** The control socket between `TicketWriter` and the cluster. */
export const CibWriter: Machine<CibWriterConfig, CibWriterState, {
  hears: WriteCib | MayExit,
  emits: CibWritten | ProcessEnds,
  messages: CibStopped | CibClosed | CibWrite,
}> = {
  kind: 'machine',
  name: 'CibWriter',
  module: 'ticket/models/sites',
  hash: $hashes['ticket/models/sites.CibWriter'],
  imports: 'be55fa6753450456',
  config: settingsOfCibWriter.fields,
  phases: [],
  state: rulesOfCibWriter.state,
  timers: [{ kind: 'record', name: 'unanswered', tag: true, fields: [] }],
  receives: [CibStoppedShape, CibClosedShape],
  hears: [WriteCibShape, MayExitShape],
  sends: [CibWriteShape],
  emits: [CibWrittenShape, ProcessEndsShape],
  sites: sitesOfCibWriter,
  rules: rulesOfCibWriter,
  configure: (self, given) => configure(settingsOfCibWriter, self, given),
  initial: (context, kept) => firstState(rulesOfCibWriter, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfCibWriter, context, state, input, watch),
  quick: quickStep(rulesOfCibWriter, copyOfCibWriter),
}

export interface SiteClusterConfig {
  readonly member: NodeId
  /** The longest stop. A stop that fails is one that outlasts the search. */
  readonly stop: number
  /** Whether the constraint has `loss-policy=fence`. */
  readonly fences: boolean
  /** The delay of a write, of which neither the member nor the cluster is aware. */
  readonly lag: number
}

export interface SiteClusterState {
  readonly running: boolean
  readonly maintenance: boolean
  readonly wish: Wish
  /** The node is shutting down, or has. It stays in the model to play its missing socket. */
  readonly leaving: boolean
  readonly armed: SortedSet<Named>
}

type SiteClusterGiven = Given<SiteClusterConfig>
type SiteClusterReading = Reading<SiteClusterConfig, SiteClusterState>
type SiteClusterWork = Work<SiteClusterConfig, SiteClusterState>

const lease: Named = lease$({ kind: 'lease' })

const stopped: Named = stopped$({ kind: 'stopped' })

const fenced: Named = fenced$({ kind: 'fenced' })

/** The state before `start`. */
function freshOfSiteCluster(): SiteClusterState {
  return {
    running: false,
    maintenance: false,
    wish: 'Stop',
    leaving: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSiteCluster(state: SiteClusterState): Open<SiteClusterState> {
  return {
    running: state.running,
    maintenance: state.maintenance,
    wish: state.wish,
    leaving: state.leaving,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSiteCluster(name: string): Reaction<SiteClusterWork> {
  return match<string, Reaction<SiteClusterWork>>(name)
    .with('start', () => x => onStartOfSiteCluster(x))
    .with('CibWrite', () => (x, { body, from }) => onCibWrite(x, body as CibWrite, from))
    .with('CibSurvey', () => (x, { from }) => onCibSurvey(x, from))
    .with('lease', () => x => onLease(x))
    .with('stopped', () => x => onStopped(x))
    .with('Maintain', () => (x, { body }) => onMaintain(x, body as Maintain))
    .with('StopNode', () => x => onStopNode(x))
    .with('StartNode', () => x => onStartNode(x))
    .with('fenced', () => x => onFenced(x))
    .with('PowerFails', () => x => onPowerFails(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStartOfSiteCluster(x: SiteClusterWork): void {
  act(x)
}

function onCibWrite(x: SiteClusterWork, { wish: next, validFor, call }: CibWrite, member: NodeId): void {
  const { config, state } = x
  if (x.asked(8, hasLeft(x))) {
    x.send(CibClosed$({ kind: 'CibClosed', call, running: state.running }), config.member)
  } else {
    state.wish = x.wrote(9, validFor > 0 ? next : 'Stop')
    if (x.asked(10, state.wish === 'Stop')) {
      x.cancel(lease)
    } else {
      x.arm(lease, delay(int(validFor + config.lag, '113:61'), '113:47'))
    }
    act(x)
    x.send(CibStopped$({ kind: 'CibStopped', call, stopped: state.wish !== 'Run' && !state.running }), member)
  }
}

function onCibSurvey(x: SiteClusterWork, member: NodeId): void {
  const { state } = x
  x.send(CibSurveyed$({ kind: 'CibSurveyed', granted: state.wish !== 'Stop', up: !hasLeft(x) }), member)
}

function onLease(x: SiteClusterWork): void {
  const { state } = x
  state.wish = x.wrote(11, 'Stop')
  act(x)
}

function onStopped(x: SiteClusterWork): void {
  const { state } = x
  state.running = x.wrote(12, false)
  x.cancel(fenced)
  x.emit(Deactivated$({ kind: 'Deactivated', role: web }))
  act(x)
}

function onMaintain(x: SiteClusterWork, { on: enabled }: Maintain): void {
  const { state } = x
  if (!x.asked(13, !hasLeft(x))) return x.refuse(13) // no node takes the command
  state.maintenance = x.wrote(14, enabled)
  act(x)
}

function onStopNode(x: SiteClusterWork): void {
  const { state } = x
  state.leaving = x.wrote(15, true)
  act(x)
}

function onStartNode(x: SiteClusterWork): void {
  const { state } = x
  if (!x.asked(16, hasLeft(x))) return x.refuse(16) // it is still shutting down
  state.leaving = x.wrote(17, false)
  state.wish = x.wrote(18, 'Stop')
  x.cancel(lease)
  act(x)
}

function onFenced(x: SiteClusterWork): void {
  powerOff(x)
}

function onPowerFails(x: SiteClusterWork): void {
  powerOff(x)
}

function act(x: SiteClusterWork): void {
  const { config, state } = x
  if (!x.asked(0, !state.maintenance)) return // the service is unmanaged
  if (x.asked(1, state.wish === 'Run' && !state.leaving)) {
    if (x.asked(2, !state.running)) {
      x.emit(Activated$({ kind: 'Activated', role: web, most: 1 }))
    }
    state.running = x.wrote(3, true)
  } else if (x.asked(4, state.running)) {
    if (x.asked(5, !has(state.armed, stopped))) {
      x.arm(stopped, 0, config.stop)
    }
    if (x.asked(6, state.wish === 'Stop' && config.fences && !has(state.armed, fenced))) {
      x.arm(fenced, 1000)
    }
  }
}

function powerOff(x: SiteClusterWork): void {
  const { self, state } = x
  state.running = x.wrote(7, false)
  x.emit(PoweredOff$({ kind: 'PoweredOff', machine: self }))
  x.emit(ProcessEnds$({ kind: 'ProcessEnds' }))
}

function hasLeft({ state }: SiteClusterReading): boolean {
  return state.leaving && (state.maintenance || !state.running)
}

const settingsOfSiteCluster: Settings<SiteClusterConfig> = {
  fields: [
    { name: 'member', shape: { kind: 'node' }, optional: false },
    { name: 'stop', shape: { kind: 'duration' }, optional: true },
    { name: 'fences', shape: { kind: 'bool' }, optional: true },
    { name: 'lag', shape: { kind: 'duration' }, optional: true },
  ],
  defaults: {
    stop: () => 1000,
    fences: () => false,
    lag: () => 0,
  },
  requires: [],
}

const sitesOfSiteCluster: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 124, column: 10, text: 'not maintenance', reason: 'the service is unmanaged' },
  /* 1 */ { kind: 'if', file, line: 125, column: 8, text: 'wish == Run and not leaving' },
  /* 2 */ { kind: 'if', file, line: 126, column: 10, text: 'not running' },
  /* 3 */ { kind: 'assign', file, line: 127, column: 7, text: 'running := true', field: 'running' },
  /* 4 */ { kind: 'if', file, line: 128, column: 15, text: 'running' },
  /* 5 */ { kind: 'if', file, line: 129, column: 10, text: 'not armed(stopped)' },
  /* 6 */ { kind: 'if', file, line: 130, column: 10, text: 'wish == Stop and config.fences and not armed(fenced)' },
  /* 7 */ { kind: 'assign', file, line: 158, column: 5, text: 'running := false', field: 'running' },
  /* 8 */ { kind: 'if', file, line: 109, column: 8, text: 'hasLeft()' },
  /* 9 */ { kind: 'assign', file, line: 112, column: 7, text: 'wish := if validFor > 0s then next else Stop', field: 'wish' },
  /* 10 */ { kind: 'if', file, line: 113, column: 10, text: 'wish == Stop' },
  /* 11 */ { kind: 'assign', file, line: 120, column: 5, text: 'wish := Stop', field: 'wish' },
  /* 12 */ { kind: 'assign', file, line: 134, column: 5, text: 'running := false', field: 'running' },
  /* 13 */ { kind: 'when', file, line: 140, column: 10, text: 'not hasLeft()', reason: 'no node takes the command' },
  /* 14 */ { kind: 'assign', file, line: 141, column: 5, text: 'maintenance := enabled', field: 'maintenance' },
  /* 15 */ { kind: 'assign', file, line: 145, column: 5, text: 'leaving := true', field: 'leaving' },
  /* 16 */ { kind: 'when', file, line: 149, column: 10, text: 'hasLeft()', reason: 'it is still shutting down' },
  /* 17 */ { kind: 'assign', file, line: 150, column: 5, text: 'leaving := false', field: 'leaving' },
  /* 18 */ { kind: 'assign', file, line: 151, column: 5, text: 'wish := Stop', field: 'wish' },
]

const rulesOfSiteCluster: Rules<SiteClusterConfig, SiteClusterState> = {
  state: [
    { name: 'running', shape: { kind: 'bool' }, durable: true },
    { name: 'maintenance', shape: { kind: 'bool' }, durable: true },
    { name: 'wish', shape: WishShape, durable: false },
    { name: 'leaving', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfSiteCluster,
  react: reactOfSiteCluster,
  draft: (before, write) => produce<SiteClusterState, Open<SiteClusterState>>(before, write),
}

/** A cluster with one service. A crash is that of its daemon: the service keeps running. */
export const SiteCluster: Machine<SiteClusterConfig, SiteClusterState, {
  hears: Maintain | StopNode | StartNode | PowerFails,
  emits: Activated | PoweredOff | ProcessEnds | Deactivated,
  messages: CibWrite | CibSurvey | CibClosed | CibStopped | CibSurveyed,
}> = {
  kind: 'machine',
  name: 'SiteCluster',
  module: 'ticket/models/sites',
  hash: $hashes['ticket/models/sites.SiteCluster'],
  imports: 'be55fa6753450456',
  config: settingsOfSiteCluster.fields,
  phases: [],
  state: rulesOfSiteCluster.state,
  timers: [
    { kind: 'record', name: 'lease', tag: true, fields: [] },
    { kind: 'record', name: 'stopped', tag: true, fields: [] },
    { kind: 'record', name: 'fenced', tag: true, fields: [] },
  ],
  receives: [CibWriteShape, CibSurveyShape],
  hears: [MaintainShape, StopNodeShape, StartNodeShape, PowerFailsShape],
  sends: [CibClosedShape, CibStoppedShape, CibSurveyedShape],
  emits: [ActivatedShape, PoweredOffShape, ProcessEndsShape, DeactivatedShape],
  sites: sitesOfSiteCluster,
  rules: rulesOfSiteCluster,
  configure: (self, given) => configure(settingsOfSiteCluster, self, given),
  initial: (context, kept) => firstState(rulesOfSiteCluster, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSiteCluster, context, state, input, watch),
  quick: quickStep(rulesOfSiteCluster, copyOfSiteCluster),
}

export interface FirstGrantConfig {
  readonly grants: boolean
  /** The one site that grants, where several have this machine. */
  readonly at: NodeId | null
}

export interface FirstGrantState {
  readonly done: boolean
  readonly armed: SortedSet<Named>
}

type FirstGrantGiven = Given<FirstGrantConfig>
type FirstGrantReading = Reading<FirstGrantConfig, FirstGrantState>
type FirstGrantWork = Work<FirstGrantConfig, FirstGrantState>

/** The state before `start`. */
function freshOfFirstGrant(): FirstGrantState {
  return {
    done: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfFirstGrant(state: FirstGrantState): Open<FirstGrantState> {
  return {
    done: state.done,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfFirstGrant(name: string): Reaction<FirstGrantWork> {
  return match<string, Reaction<FirstGrantWork>>(name)
    .with('start', () => x => onStartOfFirstGrant(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStartOfFirstGrant(x: FirstGrantWork): void {
  const { config, self, state } = x
  if (x.asked(0, config.grants && (config.at ?? self) === self && !state.done)) {
    x.emit(GrantTicket$({ kind: 'GrantTicket', immediate: true }))
  }
  state.done = x.wrote(1, true)
}

const settingsOfFirstGrant: Settings<FirstGrantConfig> = {
  fields: [
    { name: 'grants', shape: { kind: 'bool' }, optional: true },
    { name: 'at', shape: { kind: 'option', of: { kind: 'node' } }, optional: true },
  ],
  defaults: {
    grants: () => true,
    at: () => null,
  },
  requires: [],
}

const sitesOfFirstGrant: readonly Site[] = [
  /* 0 */ { kind: 'if', file, line: 175, column: 8, text: 'config.grants and config.at ?? self == self and not done' },
  /* 1 */ { kind: 'assign', file, line: 178, column: 5, text: 'done := true', field: 'done' },
]

const rulesOfFirstGrant: Rules<FirstGrantConfig, FirstGrantState> = {
  state: [
    { name: 'done', shape: { kind: 'bool' }, durable: true },
  ],
  fresh: freshOfFirstGrant,
  react: reactOfFirstGrant,
  draft: (before, write) => produce<FirstGrantState, Open<FirstGrantState>>(before, write),
}

/** Grants the ticket once, when the sites are first set up. */
export const FirstGrant: Machine<FirstGrantConfig, FirstGrantState, {
  hears: never,
  emits: GrantTicket,
  messages: never,
}> = {
  kind: 'machine',
  name: 'FirstGrant',
  module: 'ticket/models/sites',
  hash: $hashes['ticket/models/sites.FirstGrant'],
  imports: 'be55fa6753450456',
  config: settingsOfFirstGrant.fields,
  phases: [],
  state: rulesOfFirstGrant.state,
  timers: [],
  receives: [],
  hears: [],
  sends: [],
  emits: [GrantTicketShape],
  sites: sitesOfFirstGrant,
  rules: rulesOfFirstGrant,
  configure: (self, given) => configure(settingsOfFirstGrant, self, given),
  initial: (context, kept) => firstState(rulesOfFirstGrant, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfFirstGrant, context, state, input, watch),
  quick: quickStep(rulesOfFirstGrant, copyOfFirstGrant),
}
