// Written by `npm run gen` from spec/cluster/models/sbd.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { dropKeys, emptyMap, emptySet, has, keepKeys, keysOf, only, put, without } from '../../../src/core/ops.ts'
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
import { type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import {
  type SbdDaemon,
  SbdDaemonShape,
  type SbdDisks,
  lastSeen,
  mayCallSbd,
  sbdNodesAfter,
  shareMajority,
  shortestMsgwait,
} from '../../cluster/sbd-fencing.ts'
import { $hashes } from '../../hashes.ts'

/**
 * The timing of fencing by a message on sbd's disk. One node holds the target's sbd, its watchdog and the fencer's wait, so all share a clock.
 *
 * `fence_sbd` writes the message, and reports success after `msgwait`. The target's sbd reads its slot once a second, and resets the machine
 * if it finds the message. It feeds the watchdog for as long as its last read is younger than its I/O timeout plus that second. A target
 * that has lost its disk therefore lasts that much longer than the watchdog's timeout, and `msgwait` has to cover both.
 *
 * The models check that the target has been reset when the fencer reports success (`wasReset`). They assume that a read takes no time or
 * fails, that the watchdog works as `cluster/watchdog` assumes, and that sbd runs on the target (`SbdNotRunning`).
 */

const file = 'spec/cluster/models/sbd.mu'
const { delay, int, valueAt } = partialOps(file)

/** Faults at the target: its sbd hangs or is killed, or its reads of the disk fail from now on. */
export type SbdHangs = Rec & { readonly kind: 'SbdHangs' }

export type DiskLost = Rec & { readonly kind: 'DiskLost' }

/** The fencer writes the message. */
export type WriteMessage = Rec & { readonly kind: 'WriteMessage' }

/** A ring forms of all nodes but this one. */
export type FormRingWithout = Rec & { readonly kind: 'FormRingWithout'; readonly absent: NodeId }

/** The operator stops the sbd of a node, or starts it on one disk. The device writes to the disk "a". */
export type StopSbd = Rec & { readonly kind: 'StopSbd'; readonly node: NodeId }

export type StartSbd = Rec & { readonly kind: 'StartSbd'; readonly node: NodeId; readonly disk: string }

export const SbdHangsShape: RecordShape = { kind: 'record', name: 'SbdHangs', tag: true, fields: [] }

export const DiskLostShape: RecordShape = { kind: 'record', name: 'DiskLost', tag: true, fields: [] }

export const WriteMessageShape: RecordShape = { kind: 'record', name: 'WriteMessage', tag: true, fields: [] }

export const FormRingWithoutShape: RecordShape = {
  kind: 'record',
  name: 'FormRingWithout',
  tag: true,
  fields: [{ name: 'absent', shape: { kind: 'node' } }],
}

export const StopSbdShape: RecordShape = {
  kind: 'record',
  name: 'StopSbd',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }],
}

export const StartSbdShape: RecordShape = {
  kind: 'record',
  name: 'StartSbd',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'disk', shape: { kind: 'text' } }],
}

const SbdDisks$ = maker<SbdDisks>('count', 'uuids')
const nextRead$ = maker<Named>('kind')
const lastRead$ = maker<Named>('kind')
const bite$ = maker<Named>('kind')
const fencerWaits$ = maker<Named>('kind')
const SbdDaemon$ = maker<SbdDaemon>('disks', 'ioTimeout')

export function onDisk(uuid: string): SbdDisks {
  return SbdDisks$({ count: 1, uuids: setOf<string>([uuid]) })
}

export interface SbdTargetConfig {
  /** In seconds. */
  readonly watchdog: number
  readonly ioTimeout: number
  /** By how much `msgwait` exceeds the shortest one that a device accepts. */
  readonly margin: number
  readonly runs: boolean
}

export interface SbdTargetState {
  readonly hasMessage: boolean
  readonly hasDisk: boolean
  readonly isReset: boolean
  readonly countsAsFenced: boolean
  readonly armed: SortedSet<Named>
}

type SbdTargetGiven = Given<SbdTargetConfig>
type SbdTargetReading = Reading<SbdTargetConfig, SbdTargetState>
type SbdTargetWork = Work<SbdTargetConfig, SbdTargetState>

const nextRead: Named = nextRead$({ kind: 'nextRead' })

/** How long a read counts as recent: the I/O timeout, and one round of the loop. */
const lastRead: Named = lastRead$({ kind: 'lastRead' })

const bite: Named = bite$({ kind: 'bite' })

const fencerWaits: Named = fencerWaits$({ kind: 'fencerWaits' })

/** The state before `start`. */
function freshOfSbdTarget(): SbdTargetState {
  return {
    hasMessage: false,
    hasDisk: true,
    isReset: false,
    countsAsFenced: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSbdTarget(state: SbdTargetState): Open<SbdTargetState> {
  return {
    hasMessage: state.hasMessage,
    hasDisk: state.hasDisk,
    isReset: state.isReset,
    countsAsFenced: state.countsAsFenced,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSbdTarget(name: string): Reaction<SbdTargetWork> {
  return match<string, Reaction<SbdTargetWork>>(name)
    .with('start', () => x => onStart(x))
    .with('nextRead', () => x => onNextRead(x))
    .with('lastRead', () => ignoring('the next round of the loop no longer feeds the watchdog'))
    .with('bite', () => x => onBite(x))
    .with('SbdHangs', () => x => onSbdHangs(x))
    .with('DiskLost', () => x => onDiskLost(x))
    .with('WriteMessage', () => x => onWriteMessage(x))
    .with('fencerWaits', () => x => onFencerWaits(x))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: SbdTargetWork): void {
  const { config } = x
  if (!x.asked(0, config.runs)) return x.refuse(0) // the machine runs no sbd
  x.arm(nextRead, 1000)
  x.arm(lastRead, delay(int(int(config.ioTimeout + 1, '35:21') * 1000, '35:20'), '42:5'))
  x.arm(bite, delay(int(config.watchdog * 1000, '36:16'), '43:5'))
}

function onNextRead(x: SbdTargetWork): void {
  const { config, state } = x
  if (!x.asked(1, !state.isReset)) return x.refuse(1) // the machine is down
  if (x.asked(2, state.hasDisk)) {
    x.arm(lastRead, delay(int(int(config.ioTimeout + 1, '35:21') * 1000, '35:20'), '47:18'))
  }
  if (x.asked(3, state.hasDisk && state.hasMessage)) {
    state.isReset = x.wrote(4, true)
  }
  if (x.asked(5, has(state.armed, lastRead))) {
    x.arm(bite, delay(int(config.watchdog * 1000, '36:16'), '49:26'))
  }
  x.arm(nextRead, 1000)
}

function onBite(x: SbdTargetWork): void {
  const { state } = x
  state.isReset = x.wrote(6, true)
}

function onSbdHangs(x: SbdTargetWork): void {
  x.cancel(nextRead)
}

function onDiskLost(x: SbdTargetWork): void {
  const { state } = x
  state.hasDisk = x.wrote(7, false)
}

function onWriteMessage(x: SbdTargetWork): void {
  const { config, state } = x
  state.hasMessage = x.wrote(8, true)
  x.arm(
    fencerWaits,
    delay(
      int(int(shortestMsgwait(config.watchdog, 1, config.ioTimeout) + config.margin, '37:24') * 1000, '37:23'),
      '59:5',
    ),
  )
}

function onFencerWaits(x: SbdTargetWork): void {
  const { state } = x
  state.countsAsFenced = x.wrote(9, true)
}

const settingsOfSbdTarget: Settings<SbdTargetConfig> = {
  fields: [
    { name: 'watchdog', shape: { kind: 'int' }, optional: true },
    { name: 'ioTimeout', shape: { kind: 'int' }, optional: true },
    { name: 'margin', shape: { kind: 'int' }, optional: true },
    { name: 'runs', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    watchdog: () => 5,
    ioTimeout: () => 3,
    margin: () => 0,
    runs: () => true,
  },
  requires: [],
}

const sitesOfSbdTarget: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 40, column: 10, text: 'config.runs', reason: 'the machine runs no sbd' },
  /* 1 */ { kind: 'when', file, line: 46, column: 10, text: 'not isReset', reason: 'the machine is down' },
  /* 2 */ { kind: 'if', file, line: 47, column: 8, text: 'hasDisk' },
  /* 3 */ { kind: 'if', file, line: 48, column: 8, text: 'hasDisk and hasMessage' },
  /* 4 */ { kind: 'assign', file, line: 48, column: 33, text: 'isReset := true', field: 'isReset' },
  /* 5 */ { kind: 'if', file, line: 49, column: 8, text: 'armed(lastRead)' },
  /* 6 */ { kind: 'assign', file, line: 53, column: 13, text: 'isReset := true', field: 'isReset' },
  /* 7 */ { kind: 'assign', file, line: 55, column: 17, text: 'hasDisk := false', field: 'hasDisk' },
  /* 8 */ { kind: 'assign', file, line: 58, column: 5, text: 'hasMessage := true', field: 'hasMessage' },
  /* 9 */ { kind: 'assign', file, line: 61, column: 20, text: 'countsAsFenced := true', field: 'countsAsFenced' },
]

const rulesOfSbdTarget: Rules<SbdTargetConfig, SbdTargetState> = {
  state: [
    { name: 'hasMessage', shape: { kind: 'bool' }, durable: false },
    { name: 'hasDisk', shape: { kind: 'bool' }, durable: false },
    { name: 'isReset', shape: { kind: 'bool' }, durable: false },
    { name: 'countsAsFenced', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfSbdTarget,
  react: reactOfSbdTarget,
  draft: (before, write) => produce<SbdTargetState, Open<SbdTargetState>>(before, write),
}

export const SbdTarget: Machine<SbdTargetConfig, SbdTargetState, {
  hears: SbdHangs | DiskLost | WriteMessage,
  emits: never,
  messages: never,
}> = {
  kind: 'machine',
  name: 'SbdTarget',
  module: 'cluster/models/sbd',
  hash: $hashes['cluster/models/sbd.SbdTarget'],
  config: settingsOfSbdTarget.fields,
  phases: [],
  state: rulesOfSbdTarget.state,
  timers: [
    { kind: 'record', name: 'nextRead', tag: true, fields: [] },
    { kind: 'record', name: 'lastRead', tag: true, fields: [] },
    { kind: 'record', name: 'bite', tag: true, fields: [] },
    { kind: 'record', name: 'fencerWaits', tag: true, fields: [] },
  ],
  receives: [],
  hears: [SbdHangsShape, DiskLostShape, WriteMessageShape],
  sends: [],
  emits: [],
  sites: sitesOfSbdTarget,
  rules: rulesOfSbdTarget,
  configure: (self, given) => configure(settingsOfSbdTarget, self, given),
  initial: (context, kept) => firstState(rulesOfSbdTarget, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSbdTarget, context, state, input, watch),
  quick: quickStep(rulesOfSbdTarget, copyOfSbdTarget),
}

export interface SbdAnnouncementsConfig {
  /** The operator may also stop the sbd of a node that is cut off. */
  readonly careless: boolean
}

export interface SbdAnnouncementsState {
  readonly members: SortedSet<NodeId>
  readonly running: SortedMap<NodeId, SbdDaemon>
  readonly known: SortedMap<NodeId, SortedMap<NodeId, SbdDaemon>>
  /** The nodes for which some member would call the device. */
  readonly fenceable: SortedSet<NodeId>
  readonly armed: SortedSet<Named>
}

type SbdAnnouncementsGiven = Given<SbdAnnouncementsConfig>
type SbdAnnouncementsReading = Reading<SbdAnnouncementsConfig, SbdAnnouncementsState>
type SbdAnnouncementsWork = Work<SbdAnnouncementsConfig, SbdAnnouncementsState>

/** The state before `start`. */
function freshOfSbdAnnouncements(): SbdAnnouncementsState {
  return {
    members: setOf<NodeId>([1, 2, 3]),
    running: emptyMap<NodeId, SbdDaemon>(),
    known: mapOf<NodeId, SortedMap<NodeId, SbdDaemon>>(
      [[1, emptyMap<NodeId, SbdDaemon>()], [2, emptyMap<NodeId, SbdDaemon>()], [3, emptyMap<NodeId, SbdDaemon>()]],
    ),
    fenceable: emptySet<NodeId>(),
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfSbdAnnouncements(state: SbdAnnouncementsState): Open<SbdAnnouncementsState> {
  return {
    members: state.members,
    running: state.running,
    known: state.known,
    fenceable: state.fenceable,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfSbdAnnouncements(name: string): Reaction<SbdAnnouncementsWork> {
  return match<string, Reaction<SbdAnnouncementsWork>>(name)
    .with('start', () => () => {})
    .with('FormRingWithout', () => (x, { body }) => onFormRingWithout(x, body as FormRingWithout))
    .with('StopSbd', () => (x, { body }) => onStopSbd(x, body as StopSbd))
    .with('StartSbd', () => (x, { body }) => onStartSbd(x, body as StartSbd))
    .otherwise(() => ignoring('not handled here'))
}

function onFormRingWithout(x: SbdAnnouncementsWork, { absent }: FormRingWithout): void {
  const { state } = x
  state.members = x.wrote(2, without(keysOf(state.known), setOf<NodeId>([absent])))
  announce(x)
}

function onStopSbd(x: SbdAnnouncementsWork, { node }: StopSbd): void {
  const { config, state } = x
  // no majority would hear of the stop
  if (!x.asked(3, has(state.members, node) || config.careless)) return x.refuse(3)
  state.running = x.wrote(4, dropKeys(state.running, setOf<NodeId>([node])))
  announce(x)
}

function onStartSbd(x: SbdAnnouncementsWork, { node, disk }: StartSbd): void {
  const { state } = x
  if (!x.asked(5, !has(state.running, node))) return x.refuse(5) // its sbd runs
  state.running = x.wrote(6, put(state.running, node, SbdDaemon$({ disks: onDisk(disk), ioTimeout: 3 })))
  announce(x)
}

function announce(x: SbdAnnouncementsWork): void {
  const { state } = x
  for (const n of state.members.items) {
    state.known = x.wrote(
      0,
      put(
        state.known,
        n,
        sbdNodesAfter(valueAt(state.known, n, '134:50'), state.members, keepKeys(state.running, state.members)),
      ),
    )
  }
  state.fenceable = x.wrote(
    1,
    only(keysOf(state.known), target => state.members.items.some(n2 => fences(x, n2, target))),
  )
}

function fences({ state }: SbdAnnouncementsReading, n: NodeId, target: NodeId): boolean {
  const seen = lastSeen(target, valueAt(state.known, n, '138:33'), keepKeys(state.known, state.members))
  return mayCallSbd('off', seen) && seen.items.every(one => shareMajority(onDisk('a'), one.disks))
}

const settingsOfSbdAnnouncements: Settings<SbdAnnouncementsConfig> = {
  fields: [
    { name: 'careless', shape: { kind: 'bool' }, optional: true },
  ],
  defaults: {
    careless: () => false,
  },
  requires: [],
}

const sitesOfSbdAnnouncements: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 134, column: 24, text: 'known[n] := sbdNodesAfter(known[n], members, running & members)', field: 'known' },
  /* 1 */ { kind: 'assign', file, line: 135, column: 5, text: 'fenceable := { target for target in keys(known) where exists n in members: fences(n, target) }', field: 'fenceable' },
  /* 2 */ { kind: 'assign', file, line: 120, column: 5, text: 'members := keys(known) - { absent }', field: 'members' },
  /* 3 */ { kind: 'when', file, line: 124, column: 10, text: 'node in members or config.careless', reason: 'no majority would hear of the stop' },
  /* 4 */ { kind: 'assign', file, line: 125, column: 5, text: 'running := running - { node }', field: 'running' },
  /* 5 */ { kind: 'when', file, line: 129, column: 10, text: 'node not in running', reason: 'its sbd runs' },
  /* 6 */ { kind: 'assign', file, line: 130, column: 5, text: 'running[node] := SbdDaemon(disks: onDisk(disk), ioTimeout: 3)', field: 'running' },
]

const rulesOfSbdAnnouncements: Rules<SbdAnnouncementsConfig, SbdAnnouncementsState> = {
  state: [
    { name: 'members', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'running', shape: { kind: 'map', key: { kind: 'node' }, of: SbdDaemonShape }, durable: false },
    {
      name: 'known',
      shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'map', key: { kind: 'node' }, of: SbdDaemonShape } },
      durable: false,
    },
    { name: 'fenceable', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
  ],
  fresh: freshOfSbdAnnouncements,
  react: reactOfSbdAnnouncements,
  draft: (before, write) => produce<SbdAnnouncementsState, Open<SbdAnnouncementsState>>(before, write),
}

/** The announcements of three nodes, kept by one machine. The members of a ring hear each other at once. */
export const SbdAnnouncements: Machine<SbdAnnouncementsConfig, SbdAnnouncementsState, {
  hears: FormRingWithout | StopSbd | StartSbd,
  emits: never,
  messages: never,
}> = {
  kind: 'machine',
  name: 'SbdAnnouncements',
  module: 'cluster/models/sbd',
  hash: $hashes['cluster/models/sbd.SbdAnnouncements'],
  config: settingsOfSbdAnnouncements.fields,
  phases: [],
  state: rulesOfSbdAnnouncements.state,
  timers: [],
  receives: [],
  hears: [FormRingWithoutShape, StopSbdShape, StartSbdShape],
  sends: [],
  emits: [],
  sites: sitesOfSbdAnnouncements,
  rules: rulesOfSbdAnnouncements,
  configure: (self, given) => configure(settingsOfSbdAnnouncements, self, given),
  initial: (context, kept) => firstState(rulesOfSbdAnnouncements, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfSbdAnnouncements, context, state, input, watch),
  quick: quickStep(rulesOfSbdAnnouncements, copyOfSbdAnnouncements),
}
