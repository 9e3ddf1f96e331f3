// Written by `npm run gen` from spec/ticket/cib-writer.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { alter, emptySet, has } from '../../src/core/ops.ts'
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
import { type Rec, type SortedSet, maker } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'
import {
  type DrainTicket,
  DrainTicketShape,
  type HandGrantFound,
  HandGrantFoundShape,
  type MayExit,
  MayExitShape,
  type SiteReported,
  SiteReportedShape,
  type SiteStatus,
  type SiteUnavailable,
  SiteUnavailableShape,
  type WriteTicket,
  WriteTicketShape,
} from '../ticket/messages.ts'
import { type ClockStepped, ClockSteppedShape } from '../totem/clock.ts'

/**
 * Keeps the CIB of a site at the latest request of `Ticket` or `ManualTicket`, and decides when the resources of the ticket have stopped.
 *
 * The host makes one call at a time, and reports what it saw. A write is repeated until it succeeds. A grant is also repeated
 * afterwards, because a cluster that restarts forgets it, but never beyond its lease. A handover has two writes: standby stops the
 * resources without the loss policy, and the revocation follows when they have stopped.
 *
 * The machine sends no messages. In a normal run, `WriteTicket` or `DrainTicket` leads to `WriteCib`, the host answers with
 * `CibWritten`, and `SiteReported` follows once the resources have stopped. The models derived from `SitesKill` and `OutageRules`
 * check that the service never runs at two sites (`once`).
 */

const file = 'spec/ticket/cib-writer.mu'
const { delay, unmatched } = partialOps(file)

export type TicketEntry = 'Granted' | 'Standby' | 'Revoked'

/**
 * The record that a Muster node writes about one ticket when it shuts down cleanly; `cluster/departure` computes it. `rebooted`: the
 * machine has booted since then.
 */
export type Shutdown = Rec & {
  readonly activeHere: boolean
  readonly activeElsewhere: boolean
  readonly lastNode: boolean
  readonly rebooted: boolean
}

export type WriteOutcome =
  | Rec & { readonly kind: 'WriteFailed' }
  | Rec & { readonly kind: 'NoSocket'; readonly shutdown: Shutdown | null }
  | Rec & { readonly kind: 'NodeWrote'; readonly stopped: boolean }
  | Rec & { readonly kind: 'PacemakerWrote'; readonly dcState: string | null; readonly stopped: boolean }
  | Rec & { readonly kind: 'CommandWrote' }
  | Rec & { readonly kind: 'GrantedByHand' }

/** Why the node beside this member has no socket. */
export type NodeAbsence = 'ExitedUncleanly' | 'LeftActive' | 'LeftOthers' | 'SiteDown' | 'NeverReached'

/**
 * To the host at the start: look for a grant in the CIB, and report it with `GrantFound`. Then `CibRead` follows.
 */
export type ReadCib = Rec & { readonly kind: 'ReadCib' }

export type CibRead = Rec & { readonly kind: 'CibRead' }

/**
 * To the host. `repeated`: the lease is that of the previous call. `observe`: find out whether the resources have stopped.
 * `sparesHandGrant`: change nothing if the ticket was granted by hand, because its revocation could fence healthy nodes.
 */
export type WriteCib = Rec & {
  readonly kind: 'WriteCib'
  readonly entry: TicketEntry
  readonly owner: NodeId | null
  readonly term: number
  readonly validFor: number
  readonly repeated: boolean
  readonly observe: boolean
  readonly sparesHandGrant: boolean
}

export type CibWritten = Rec & { readonly kind: 'CibWritten'; readonly outcome: WriteOutcome }

/**
 * To the host, after `MayExit`: the last request has been passed on, so the member may exit once that call has ended.
 */
export type WritesDone = Rec & { readonly kind: 'WritesDone' }

/** `validFor` is used only for a revocation, where it describes the lease of another site. */
export type WriteRequest = Rec & {
  readonly entry: TicketEntry
  readonly owner: NodeId | null
  readonly term: number
  readonly validFor: number
  readonly awaited: boolean
}

export const TicketEntryShape: EnumShape = {
  kind: 'enum',
  name: 'TicketEntry',
  cases: [{ name: 'Granted', fields: [] }, { name: 'Standby', fields: [] }, { name: 'Revoked', fields: [] }],
}

export const ShutdownShape: RecordShape = {
  kind: 'record',
  name: 'Shutdown',
  tag: false,
  fields: [
    { name: 'activeHere', shape: { kind: 'bool' } },
    { name: 'activeElsewhere', shape: { kind: 'bool' } },
    { name: 'lastNode', shape: { kind: 'bool' } },
    { name: 'rebooted', shape: { kind: 'bool' } },
  ],
}

export const WriteOutcomeShape: EnumShape = {
  kind: 'enum',
  name: 'WriteOutcome',
  cases: [
    { name: 'WriteFailed', fields: [] },
    { name: 'NoSocket', fields: [{ name: 'shutdown', shape: { kind: 'option', of: ShutdownShape } }] },
    { name: 'NodeWrote', fields: [{ name: 'stopped', shape: { kind: 'bool' } }] },
    {
      name: 'PacemakerWrote',
      fields: [
        { name: 'dcState', shape: { kind: 'option', of: { kind: 'text' } } },
        { name: 'stopped', shape: { kind: 'bool' } },
      ],
    },
    { name: 'CommandWrote', fields: [] },
    { name: 'GrantedByHand', fields: [] },
  ],
}

export const NodeAbsenceShape: EnumShape = {
  kind: 'enum',
  name: 'NodeAbsence',
  cases: [
    { name: 'ExitedUncleanly', fields: [] },
    { name: 'LeftActive', fields: [] },
    { name: 'LeftOthers', fields: [] },
    { name: 'SiteDown', fields: [] },
    { name: 'NeverReached', fields: [] },
  ],
}

export const ReadCibShape: RecordShape = { kind: 'record', name: 'ReadCib', tag: true, fields: [] }

export const CibReadShape: RecordShape = { kind: 'record', name: 'CibRead', tag: true, fields: [] }

export const WriteCibShape: RecordShape = {
  kind: 'record',
  name: 'WriteCib',
  tag: true,
  fields: [
    { name: 'entry', shape: TicketEntryShape },
    { name: 'owner', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'term', shape: { kind: 'int' } },
    { name: 'validFor', shape: { kind: 'duration' } },
    { name: 'repeated', shape: { kind: 'bool' } },
    { name: 'observe', shape: { kind: 'bool' } },
    { name: 'sparesHandGrant', shape: { kind: 'bool' } },
  ],
}

export const CibWrittenShape: RecordShape = {
  kind: 'record',
  name: 'CibWritten',
  tag: true,
  fields: [{ name: 'outcome', shape: WriteOutcomeShape }],
}

export const WritesDoneShape: RecordShape = { kind: 'record', name: 'WritesDone', tag: true, fields: [] }

export const WriteRequestShape: RecordShape = {
  kind: 'record',
  name: 'WriteRequest',
  tag: false,
  fields: [
    { name: 'entry', shape: TicketEntryShape },
    { name: 'owner', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'term', shape: { kind: 'int' } },
    { name: 'validFor', shape: { kind: 'duration' } },
    { name: 'awaited', shape: { kind: 'bool' } },
  ],
}

const lease$ = maker<Named>('kind')
const repeat$ = maker<Named>('kind')
const unavailable$ = maker<Named>('kind')
const ReadCib$ = maker<ReadCib>('kind')
const SiteUnavailable$ = maker<SiteUnavailable>('kind')
const WriteRequest$ = maker<WriteRequest>('entry', 'owner', 'term', 'validFor', 'awaited')
const WriteCib$ = maker<WriteCib>(
  'kind',
  'entry',
  'owner',
  'term',
  'validFor',
  'repeated',
  'observe',
  'sparesHandGrant',
)
const WritesDone$ = maker<WritesDone>('kind')
const HandGrantFound$ = maker<HandGrantFound>('kind')
const SiteReported$ = maker<SiteReported>('kind', 'status')

export const saveTimeout: number = 500

/**
 * A grant is written only when the member has saved its state, so that its successor knows of it. The write fails after `saveTimeout`,
 * because a revocation may be next, and that never waits for a disk.
 */
export function needsSave(entry: TicketEntry): boolean {
  return entry === 'Granted'
}

/**
 * Pacemaker's CIB need not show a start that is in flight, so its status counts only while the DC is idle. A file has no controller.
 */
export function statusIsComplete(dcState: string | null): boolean {
  return (dcState ?? 'S_IDLE') === 'S_IDLE'
}

export function absenceBy(shutdown: Shutdown | null, reached: boolean): NodeAbsence {
  if (shutdown === null) {
    return reached ? 'ExitedUncleanly' : 'NeverReached'
  }
  if (shutdown !== null) {
    if (shutdown.activeElsewhere || shutdown.activeHere && !shutdown.rebooted) {
      return 'LeftActive'
    }
  }
  if (shutdown !== null) {
    return shutdown.lastNode ? 'SiteDown' : 'LeftOthers'
  }
  return unmatched('75:65')
}

export function statusWithoutNode(absence: NodeAbsence): SiteStatus | null {
  if (absence === 'ExitedUncleanly') return null
  if (absence === 'LeftActive') return 'LeftRunning'
  if (absence === 'SiteDown') return 'AllStopped'
  return 'NodeShutDown'
}

export interface TicketWriterConfig {
  /** Whether the member has a CIB. */
  readonly enabled: boolean
  /** Whether to look for a grant before the first write. */
  readonly reads: boolean
  /** A manual ticket has no lease. */
  readonly leased: boolean
  readonly retry: number
  /** How often a grant is repeated to a Muster node, and to Pacemaker. */
  readonly nodeRefresh: number
  readonly pacemakerRefresh: number
  /**
   * How long an owner waits for a site that is shut down, before `SiteUnavailable` asks it to release the ticket. It is also the time
   * for the resources of a grant by hand to stop.
   */
  readonly patience: number
}

export interface TicketWriterState {
  /** The latest request, until it needs no further call. */
  readonly wanted: WriteRequest | null
  /** `wanted` has not been passed to the host yet. */
  readonly pending: boolean
  readonly reading: boolean
  /** The call in progress, and whether it is followed by a report. */
  readonly calling: TicketEntry | null
  readonly reporting: boolean
  /** For status reports: whether the last write that succeeded was a grant. */
  readonly committed: boolean
  /** Whether the cluster has answered since this member started. */
  readonly reached: boolean
  readonly absence: NodeAbsence | null
  /** `HandGrantFound` has been emitted. */
  readonly foundHandGrant: boolean
  /** The latest request is the standby that ends such a grant. */
  readonly endsHandGrant: boolean
  /**
   * The clock has stepped since the latest request. Its grant is not repeated, because the cluster would take that for a renewal.
   */
  readonly outdated: boolean
  /** `MayExit` has come, and `WritesDone` is due. */
  readonly exiting: boolean
  readonly armed: SortedSet<Named>
}

type TicketWriterGiven = Given<TicketWriterConfig>
type TicketWriterReading = Reading<TicketWriterConfig, TicketWriterState>
type TicketWriterWork = Work<TicketWriterConfig, TicketWriterState>

const lease: Named = lease$({ kind: 'lease' })

const repeat: Named = repeat$({ kind: 'repeat' })

const unavailable: Named = unavailable$({ kind: 'unavailable' })

/** The state before `start`. */
function fresh(): TicketWriterState {
  return {
    wanted: null,
    pending: false,
    reading: false,
    calling: null,
    reporting: false,
    committed: false,
    reached: false,
    absence: null,
    foundHandGrant: false,
    endsHandGrant: false,
    outdated: false,
    exiting: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: TicketWriterState): Open<TicketWriterState> {
  return {
    wanted: state.wanted,
    pending: state.pending,
    reading: state.reading,
    calling: state.calling,
    reporting: state.reporting,
    committed: state.committed,
    reached: state.reached,
    absence: state.absence,
    foundHandGrant: state.foundHandGrant,
    endsHandGrant: state.endsHandGrant,
    outdated: state.outdated,
    exiting: state.exiting,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<TicketWriterWork> {
  return match<string, Reaction<TicketWriterWork>>(name)
    .with('start', () => x => onStart(x))
    .with('CibRead', () => x => onCibRead(x))
    .with('WriteTicket', () => (x, { body }) => onWriteTicket(x, body as WriteTicket))
    .with('DrainTicket', () => (x, { body }) => onDrainTicket(x, body as DrainTicket))
    .with('ClockStepped', () => x => onClockStepped(x))
    .with('MayExit', () => x => onMayExit(x))
    .with('repeat', () => x => onRepeat(x))
    .with('lease', () => x => onLease(x))
    .with('CibWritten', () => (x, { body }) => onCibWritten(x, body as CibWritten))
    .with('unavailable', () => x => onUnavailable(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: TicketWriterWork): void {
  const { config, state } = x
  if (!x.asked(34, config.enabled && config.reads)) return x.refuse(34) // no grant can be found
  state.reading = x.wrote(35, true)
  x.emit(ReadCib$({ kind: 'ReadCib' }))
}

function onCibRead(x: TicketWriterWork): void {
  const { state } = x
  state.reading = x.wrote(36, false)
  call(x)
}

function onWriteTicket(x: TicketWriterWork, { granted, owner, term, validFor, awaited }: WriteTicket): void {
  const { state } = x
  if (x.asked(37, granted)) {
    state.reporting = x.wrote(38, false)
  }
  request(x, granted ? 'Granted' : 'Revoked', owner, term, validFor, awaited)
}

function onDrainTicket(x: TicketWriterWork, { term, validFor }: DrainTicket): void {
  const { self } = x
  request(x, 'Standby', self, term, validFor, true)
}

function onClockStepped(x: TicketWriterWork): void {
  const { config, state } = x
  state.outdated = x.wrote(39, config.leased)
}

function onMayExit(x: TicketWriterWork): void {
  const { state } = x
  state.exiting = x.wrote(40, true)
  allowExit(x)
}

function onRepeat(x: TicketWriterWork): void {
  call(x)
}

function onLease(x: TicketWriterWork): void {
  x.ignore('the timer only measures time')
}

function onCibWritten(x: TicketWriterWork, { outcome }: CibWritten): void {
  const { config, state } = x
  if (!x.asked(41, state.calling !== null)) return x.refuse(41) // no call is in progress
  const entry = state.calling ?? 'Revoked'
  const reports = state.reporting
  state.calling = x.wrote(42, null)
  state.reporting = x.wrote(43, false)
  noteAbsence(x, outcome)
  if (outcome.kind === 'WriteFailed') {
    x.arm(repeat, config.retry)
  } else if (outcome.kind === 'NoSocket') {
    const { shutdown } = outcome
    report(x, reports, statusWithoutNode(absenceBy(shutdown, state.reached)))
    x.arm(repeat, config.retry)
  } else if (outcome.kind === 'NodeWrote') {
    const { stopped } = outcome
    completeWrite(x, entry, reports, stopped ? 'AllStopped' : null, config.nodeRefresh)
  } else if (outcome.kind === 'PacemakerWrote') {
    const { dcState, stopped: stopped2 } = outcome
    const status: SiteStatus | null = (statusIsComplete(dcState) && stopped2 ? 'AllStopped' : null) as SiteStatus | null
    completeWrite(x, entry, reports, status, config.pacemakerRefresh)
  } else if (outcome.kind === 'CommandWrote') {
    completeWrite(x, entry, reports, 'Unobserved', null)
  } else {
    spareHandGrant(x)
  }
  if (x.asked(44, state.pending)) {
    call(x)
  }
}

function onUnavailable(x: TicketWriterWork): void {
  x.emit(SiteUnavailable$({ kind: 'SiteUnavailable' }))
}

function request(
  x: TicketWriterWork,
  entry: TicketEntry,
  owner: NodeId | null,
  term: number,
  validFor: number,
  awaited: boolean,
): void {
  const { config, state } = x
  if (!x.asked(0, config.enabled)) return // there is no CIB
  // the revocation follows when the resources have stopped
  if (!x.asked(1, !(state.endsHandGrant && entry === 'Revoked' && has(state.armed, lease)))) return
  state.endsHandGrant = x.wrote(2, false)
  state.wanted = x.wrote(
    3,
    WriteRequest$({ entry, owner, term, validFor: entry === 'Revoked' ? validFor : 0, awaited }),
  )
  state.pending = x.wrote(4, true)
  state.outdated = x.wrote(5, false)
  if (x.asked(6, entry !== 'Revoked' && config.leased)) {
    x.arm(lease, delay(validFor, '156:45'))
  } else {
    x.cancel(lease)
  }
  call(x)
}

function call(x: TicketWriterWork): void {
  const { config, state } = x
  if (!x.asked(7, state.calling === null && !state.reading)) return // one call at a time
  if (!x.asked(8, state.wanted !== null)) return // the CIB is up to date
  const it = state.wanted
  if (it !== null) {
    if (!x.asked(9, !state.outdated || it.entry !== 'Granted')) return // the lease has to be renewed first
    const validFor: number = it.entry === 'Revoked' ? it.validFor : x.left('spec/ticket/cib-writer.mu:164:65', lease)
    const entry: TicketEntry = (config.leased && validFor === 0 ? 'Revoked' : it.entry) as TicketEntry
    x.emit(WriteCib$({
      kind: 'WriteCib',
      entry,
      owner: it.owner,
      term: it.term,
      validFor,
      repeated: !state.pending,
      observe: it.awaited,
      sparesHandGrant: config.leased && it.entry === 'Revoked' && !state.reached,
    }))
    state.calling = x.wrote(10, entry)
    state.reporting = x.wrote(11, it.awaited)
    state.pending = x.wrote(12, false)
    x.cancel(repeat)
    allowExit(x)
  } else {}
}

function allowExit(x: TicketWriterWork): void {
  const { state } = x
  // the member stays, or its last revocation has yet to reach the CIB
  if (!x.asked(13, state.exiting && !state.pending)) return
  state.exiting = x.wrote(14, false)
  x.emit(WritesDone$({ kind: 'WritesDone' }))
}

/** A standby stops the resources cleanly. It has a lease, so the loss policy still applies if they do not stop. */
function spareHandGrant(x: TicketWriterWork): void {
  const { config, state } = x
  if (!x.asked(15, state.wanted !== null)) return // a later request follows at once
  const it = state.wanted
  if (it !== null) {
    if (!x.asked(16, !state.pending)) return // a later request follows at once
    if (x.asked(17, state.foundHandGrant)) {
      request(x, 'Standby', it.owner, it.term, config.patience, true)
      state.endsHandGrant = x.wrote(18, true)
    } else {
      state.foundHandGrant = x.wrote(19, true)
      state.wanted = x.wrote(20, null)
      x.emit(HandGrantFound$({ kind: 'HandGrantFound' }))
    }
  } else {}
}

function completeWrite(
  x: TicketWriterWork,
  entry: TicketEntry,
  reports: boolean,
  status: SiteStatus | null,
  refresh: number | null,
): void {
  const { config, state } = x
  state.reached = x.wrote(21, true)
  state.committed = x.wrote(22, entry === 'Granted')
  const revokes = entry === 'Standby' && status === 'AllStopped'
  report(x, reports && !revokes, status)
  if (!x.asked(23, !state.pending)) return // a later request follows at once
  const it = state.wanted
  matched: {
    if (it !== null) {
      if (x.asked(24, revokes)) {
        state.wanted = x.wrote(25, alter(it, { entry: 'Revoked' }))
        x.cancel(lease)
        call(x)
        break matched
      }
    }
    if (it !== null) {
      if (x.asked(26, it.entry === 'Granted' && refresh !== null)) {
        x.arm(repeat, delay(refresh ?? 0, '250:65'))
        break matched
      }
    }
    if (it !== null) {
      if (x.asked(27, it.awaited && status === null)) {
        x.arm(repeat, config.retry)
        break matched
      }
    }
    {
      state.wanted = x.wrote(28, null)
      break matched
    }
  }
}

function report(x: TicketWriterWork, due: boolean, status: SiteStatus | null): void {
  if (!x.asked(29, status !== null)) return // no report is due, or the resources may be active
  if (status !== null) {
    if (!x.asked(30, due)) return // no report is due, or the resources may be active
    x.emit(SiteReported$({ kind: 'SiteReported', status }))
  } else {}
}

function noteAbsence(x: TicketWriterWork, outcome: WriteOutcome): void {
  const { config, state } = x
  state.absence = x.wrote(31, outcome.kind === 'NoSocket' ? absenceBy(outcome.shutdown, state.reached) : null)
  if (x.asked(32, state.absence !== 'SiteDown')) {
    x.cancel(unavailable)
  } else if (x.asked(33, !has(state.armed, unavailable))) {
    x.arm(unavailable, config.patience)
  }
}

const settings: Settings<TicketWriterConfig> = {
  fields: [
    { name: 'enabled', shape: { kind: 'bool' }, optional: true },
    { name: 'reads', shape: { kind: 'bool' }, optional: true },
    { name: 'leased', shape: { kind: 'bool' }, optional: true },
    { name: 'retry', shape: { kind: 'duration' }, optional: true },
    { name: 'nodeRefresh', shape: { kind: 'duration' }, optional: true },
    { name: 'pacemakerRefresh', shape: { kind: 'duration' }, optional: true },
    { name: 'patience', shape: { kind: 'duration' }, optional: true },
  ],
  defaults: {
    enabled: () => false,
    reads: () => false,
    leased: () => true,
    retry: () => 500,
    nodeRefresh: () => 1000,
    pacemakerRefresh: () => 5000,
    patience: () => 600000,
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 149, column: 10, text: 'config.enabled', reason: 'there is no CIB' },
  /* 1 */ { kind: 'when', file, line: 150, column: 10, text: 'not (endsHandGrant and entry == Revoked and armed(lease))', reason: 'the revocation follows when the resources have stopped' },
  /* 2 */ { kind: 'assign', file, line: 152, column: 5, text: 'endsHandGrant := false', field: 'endsHandGrant' },
  /* 3 */ { kind: 'assign', file, line: 153, column: 5, text: 'wanted := Some(WriteRequest(entry, owner, term, if entry == Revoked then validFor else 0s, awaited))', field: 'wanted' },
  /* 4 */ { kind: 'assign', file, line: 154, column: 5, text: 'pending := true', field: 'pending' },
  /* 5 */ { kind: 'assign', file, line: 155, column: 5, text: 'outdated := false', field: 'outdated' },
  /* 6 */ { kind: 'if', file, line: 156, column: 8, text: 'entry != Revoked and config.leased' },
  /* 7 */ { kind: 'when', file, line: 161, column: 10, text: 'calling == None and not reading', reason: 'one call at a time' },
  /* 8 */ { kind: 'when', file, line: 162, column: 10, text: 'wanted is Some(it)', reason: 'the CIB is up to date' },
  /* 9 */ { kind: 'when', file, line: 163, column: 10, text: 'not outdated or it.entry != Granted', reason: 'the lease has to be renewed first' },
  /* 10 */ { kind: 'assign', file, line: 175, column: 5, text: 'calling := Some(entry)', field: 'calling' },
  /* 11 */ { kind: 'assign', file, line: 176, column: 5, text: 'reporting := it.awaited', field: 'reporting' },
  /* 12 */ { kind: 'assign', file, line: 177, column: 5, text: 'pending := false', field: 'pending' },
  /* 13 */ { kind: 'when', file, line: 188, column: 10, text: 'exiting and not pending', reason: 'the member stays, or its last revocation has yet to reach the CIB' },
  /* 14 */ { kind: 'assign', file, line: 189, column: 5, text: 'exiting := false', field: 'exiting' },
  /* 15 */ { kind: 'when', file, line: 227, column: 10, text: 'wanted is Some(it) and not pending', reason: 'a later request follows at once' },
  /* 16 */ { kind: 'when', file, line: 227, column: 33, text: 'not pending', reason: 'a later request follows at once' },
  /* 17 */ { kind: 'if', file, line: 228, column: 8, text: 'foundHandGrant' },
  /* 18 */ { kind: 'assign', file, line: 230, column: 7, text: 'endsHandGrant := true', field: 'endsHandGrant' },
  /* 19 */ { kind: 'assign', file, line: 232, column: 7, text: 'foundHandGrant := true', field: 'foundHandGrant' },
  /* 20 */ { kind: 'assign', file, line: 233, column: 7, text: 'wanted := None', field: 'wanted' },
  /* 21 */ { kind: 'assign', file, line: 239, column: 5, text: 'reached := true', field: 'reached' },
  /* 22 */ { kind: 'assign', file, line: 240, column: 5, text: 'committed := entry == Granted', field: 'committed' },
  /* 23 */ { kind: 'when', file, line: 243, column: 10, text: 'not pending', reason: 'a later request follows at once' },
  /* 24 */ { kind: 'where', file, line: 245, column: 22, text: 'revokes' },
  /* 25 */ { kind: 'assign', file, line: 246, column: 9, text: 'wanted := Some(it with { entry: Revoked })', field: 'wanted' },
  /* 26 */ { kind: 'where', file, line: 250, column: 22, text: 'it.entry == Granted and refresh != None' },
  /* 27 */ { kind: 'where', file, line: 251, column: 22, text: 'it.awaited and status == None' },
  /* 28 */ { kind: 'assign', file, line: 252, column: 12, text: 'wanted := None', field: 'wanted' },
  /* 29 */ { kind: 'when', file, line: 257, column: 10, text: 'status is Some(it) and due', reason: 'no report is due, or the resources may be active' },
  /* 30 */ { kind: 'when', file, line: 257, column: 33, text: 'due', reason: 'no report is due, or the resources may be active' },
  /* 31 */ { kind: 'assign', file, line: 262, column: 5, text: 'absence := match outcome { NoSocket(shutdown) => Some(absenceBy(shutdown, reached)) _ => None }', field: 'absence' },
  /* 32 */ { kind: 'if', file, line: 266, column: 8, text: 'absence != Some(SiteDown)' },
  /* 33 */ { kind: 'if', file, line: 268, column: 15, text: 'not armed(unavailable)' },
  /* 34 */ { kind: 'when', file, line: 132, column: 10, text: 'config.enabled and config.reads', reason: 'no grant can be found' },
  /* 35 */ { kind: 'assign', file, line: 133, column: 5, text: 'reading := true', field: 'reading' },
  /* 36 */ { kind: 'assign', file, line: 137, column: 5, text: 'reading := false', field: 'reading' },
  /* 37 */ { kind: 'if', file, line: 143, column: 8, text: 'granted' },
  /* 38 */ { kind: 'assign', file, line: 143, column: 18, text: 'reporting := false', field: 'reporting' },
  /* 39 */ { kind: 'assign', file, line: 181, column: 21, text: 'outdated := config.leased', field: 'outdated' },
  /* 40 */ { kind: 'assign', file, line: 184, column: 5, text: 'exiting := true', field: 'exiting' },
  /* 41 */ { kind: 'when', file, line: 197, column: 10, text: 'calling != None', reason: 'no call is in progress' },
  /* 42 */ { kind: 'assign', file, line: 200, column: 5, text: 'calling := None', field: 'calling' },
  /* 43 */ { kind: 'assign', file, line: 201, column: 5, text: 'reporting := false', field: 'reporting' },
  /* 44 */ { kind: 'if', file, line: 222, column: 8, text: 'pending' },
]

const rules: Rules<TicketWriterConfig, TicketWriterState> = {
  state: [
    { name: 'wanted', shape: { kind: 'option', of: WriteRequestShape }, durable: false },
    { name: 'pending', shape: { kind: 'bool' }, durable: false },
    { name: 'reading', shape: { kind: 'bool' }, durable: false },
    { name: 'calling', shape: { kind: 'option', of: TicketEntryShape }, durable: false },
    { name: 'reporting', shape: { kind: 'bool' }, durable: false },
    { name: 'committed', shape: { kind: 'bool' }, durable: false },
    { name: 'reached', shape: { kind: 'bool' }, durable: false },
    { name: 'absence', shape: { kind: 'option', of: NodeAbsenceShape }, durable: false },
    { name: 'foundHandGrant', shape: { kind: 'bool' }, durable: false },
    { name: 'endsHandGrant', shape: { kind: 'bool' }, durable: false },
    { name: 'outdated', shape: { kind: 'bool' }, durable: false },
    { name: 'exiting', shape: { kind: 'bool' }, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<TicketWriterState, Open<TicketWriterState>>(before, write),
}

export const TicketWriter: Machine<TicketWriterConfig, TicketWriterState, {
  hears: CibRead | WriteTicket | DrainTicket | ClockStepped | MayExit | CibWritten,
  emits: WriteCib | WritesDone | HandGrantFound | SiteReported | ReadCib | SiteUnavailable,
  messages: never,
}> = {
  kind: 'machine',
  name: 'TicketWriter',
  module: 'ticket/cib-writer',
  hash: $hashes['ticket/cib-writer.TicketWriter'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [
    { kind: 'record', name: 'lease', tag: true, fields: [] },
    { kind: 'record', name: 'repeat', tag: true, fields: [] },
    { kind: 'record', name: 'unavailable', tag: true, fields: [] },
  ],
  receives: [],
  hears: [CibReadShape, WriteTicketShape, DrainTicketShape, ClockSteppedShape, MayExitShape, CibWrittenShape],
  sends: [],
  emits: [WriteCibShape, WritesDoneShape, HandGrantFoundShape, SiteReportedShape, ReadCibShape, SiteUnavailableShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch, left) => takeStep(rules, context, state, input, watch, left),
  quick: quickStep(rules, copy),
}
