// Written by `npm run gen` from spec/ticket/config-replication.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../src/core/machine.ts'
import { emptyMap, emptySet, get, has, keysOf, pairs, put, union } from '../../src/core/ops.ts'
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
import { type Rec, type SortedMap, type SortedSet, maker, mapOf } from '../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../src/core/work.ts'
import { $hashes } from '../hashes.ts'

/**
 * Decides which site may overwrite another site's copy of the resources that depend on a ticket.
 *
 * Each copy has a version vector. A site counts an edit whenever its CIB differs from the copy that it last read or wrote, and a copy
 * replaces only those whose edits it includes. Late and repeated offers therefore need no sequence numbers, and a site that takes the
 * ticket over with an old copy cannot undo the edits that it missed.
 *
 * `ticket/config-exchange` orders the steps of an exchange, and this machine answers each with `Decided`.
 *
 * Invariants: no edit is lost unless an operator forces it (`noEditLost`, in `ConfigTwoSites`, `ConfigThreeSites` and `ConfigForced`),
 * and copies go only from the owner to sites that accept them (`onlyOwnerSends`, `ownerKeepsItsCopy` and `optedIn`, in
 * `ConfigDirection`).
 */

const file = 'spec/ticket/config-replication.mu'
const { int } = partialOps(file)

/**
 * A member that loses its state folder becomes another author, so that its new edits do not pass for known ones.
 */
export type Author = Rec & { readonly site: NodeId; readonly folder: string }

export type Verdict = 'Proceed' | 'InSync' | 'Conflict' | 'NotOwner' | 'NotAccepted' | 'NothingDepends'

/**
 * The CIB's record of its copy, reported each time that the CIB is read. Another member process of this site may have written it.
 */
export type Recall = Rec & {
  readonly kind: 'Recall'
  readonly version: SortedMap<Author, number>
  readonly recorded: number
}

/**
 * `owner` is the ticket's, as far as this member knows. `commanded`: an operator asked. `local` has just been read from the CIB.
 */
export type Publish = Rec & {
  readonly kind: 'Publish'
  readonly owner: NodeId | null
  readonly commanded: boolean
  readonly local: number
}

export type Admit = Rec & {
  readonly kind: 'Admit'
  readonly sender: NodeId
  readonly owner: NodeId | null
  readonly accepts: boolean
}

export type Compare = Rec & {
  readonly kind: 'Compare'
  readonly version: SortedMap<Author, number>
  readonly offered: number
  readonly local: number
}

/** The offer and its record are in the CIB, which had not changed since it was read for `Compare`. */
export type Stored = Rec & {
  readonly kind: 'Stored'
  readonly version: SortedMap<Author, number>
  readonly offered: number
}

/** A receiver's answer. `force`: the operator discards that site's edits. */
export type Acknowledged = Rec & {
  readonly kind: 'Acknowledged'
  readonly verdict: Verdict
  readonly version: SortedMap<Author, number>
  readonly force: boolean
}

/** The result of each signal above but `Recall`, with this site's version. */
export type Decided = Rec & {
  readonly kind: 'Decided'
  readonly verdict: Verdict
  readonly version: SortedMap<Author, number>
}

export const AuthorShape: RecordShape = {
  kind: 'record',
  name: 'Author',
  tag: false,
  fields: [{ name: 'site', shape: { kind: 'node' } }, { name: 'folder', shape: { kind: 'text' } }],
}

export const VerdictShape: EnumShape = {
  kind: 'enum',
  name: 'Verdict',
  cases: [
    { name: 'Proceed', fields: [] },
    { name: 'InSync', fields: [] },
    { name: 'Conflict', fields: [] },
    { name: 'NotOwner', fields: [] },
    { name: 'NotAccepted', fields: [] },
    { name: 'NothingDepends', fields: [] },
  ],
}

export const RecallShape: RecordShape = {
  kind: 'record',
  name: 'Recall',
  tag: true,
  fields: [
    { name: 'version', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } } },
    { name: 'recorded', shape: { kind: 'int' } },
  ],
}

export const PublishShape: RecordShape = {
  kind: 'record',
  name: 'Publish',
  tag: true,
  fields: [
    { name: 'owner', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'commanded', shape: { kind: 'bool' } },
    { name: 'local', shape: { kind: 'int' } },
  ],
}

export const AdmitShape: RecordShape = {
  kind: 'record',
  name: 'Admit',
  tag: true,
  fields: [
    { name: 'sender', shape: { kind: 'node' } },
    { name: 'owner', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'accepts', shape: { kind: 'bool' } },
  ],
}

export const CompareShape: RecordShape = {
  kind: 'record',
  name: 'Compare',
  tag: true,
  fields: [
    { name: 'version', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } } },
    { name: 'offered', shape: { kind: 'int' } },
    { name: 'local', shape: { kind: 'int' } },
  ],
}

export const StoredShape: RecordShape = {
  kind: 'record',
  name: 'Stored',
  tag: true,
  fields: [
    { name: 'version', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } } },
    { name: 'offered', shape: { kind: 'int' } },
  ],
}

export const AcknowledgedShape: RecordShape = {
  kind: 'record',
  name: 'Acknowledged',
  tag: true,
  fields: [
    { name: 'verdict', shape: VerdictShape },
    { name: 'version', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } } },
    { name: 'force', shape: { kind: 'bool' } },
  ],
}

export const DecidedShape: RecordShape = {
  kind: 'record',
  name: 'Decided',
  tag: true,
  fields: [
    { name: 'verdict', shape: VerdictShape },
    { name: 'version', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } } },
  ],
}

const Author$ = maker<Author>('site', 'folder')
const Decided$ = maker<Decided>('kind', 'verdict', 'version')

export const nothing: number = 0

export function includes_(later: SortedMap<Author, number>, earlier: SortedMap<Author, number>): boolean {
  return pairs(earlier).every(([author, count]) => (get(later, author) ?? 0) >= count)
}

export function merged(a: SortedMap<Author, number>, b: SortedMap<Author, number>): SortedMap<Author, number> {
  return mapOf<Author, number>(
    union(keysOf(a), keysOf(b)).items.map(
      author => [author, Math.max(get(a, author) ?? 0, get(b, author) ?? 0)] as const
    ),
  )
}

export interface ConfigReplicaConfig {
  readonly sites: SortedSet<NodeId>
  /** Unique to this process. The nonce of the first start is stored as the id of the state folder. */
  readonly nonce: string
}

export interface ConfigReplicaState {
  readonly folder: string
  readonly known: SortedMap<Author, number>
  readonly digest: number
  readonly armed: SortedSet<Named>
}

type ConfigReplicaGiven = Given<ConfigReplicaConfig>
type ConfigReplicaReading = Reading<ConfigReplicaConfig, ConfigReplicaState>
type ConfigReplicaWork = Work<ConfigReplicaConfig, ConfigReplicaState>

/** The state before `start`. */
function fresh(): ConfigReplicaState {
  return {
    folder: '',
    known: emptyMap<Author, number>(),
    digest: nothing,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: ConfigReplicaState): Open<ConfigReplicaState> {
  return {
    folder: state.folder,
    known: state.known,
    digest: state.digest,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<ConfigReplicaWork> {
  return match<string, Reaction<ConfigReplicaWork>>(name)
    .with('start', () => x => onStart(x))
    .with('Recall', () => (x, { body }) => onRecall(x, body as Recall))
    .with('Publish', () => (x, { body }) => onPublish(x, body as Publish))
    .with('Admit', () => (x, { body }) => onAdmit(x, body as Admit))
    .with('Compare', () => (x, { body }) => onCompare(x, body as Compare))
    .with('Stored', () => (x, { body }) => onStored(x, body as Stored))
    .with('Acknowledged', () => (x, { body }) => onAcknowledged(x, body as Acknowledged))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: ConfigReplicaWork): void {
  const { config, state } = x
  if (x.asked(3, state.folder === '')) {
    state.folder = x.wrote(4, config.nonce)
  }
}

/** An older record, as in a restored backup, is ignored: the restored copy then counts as an edit. */
function onRecall(x: ConfigReplicaWork, { version, recorded }: Recall): void {
  const { state } = x
  if (!x.asked(5, !includes_(state.known, version))) return x.refuse(5) // it is known
  state.known = x.wrote(6, merged(state.known, version))
  state.digest = x.wrote(7, recorded)
}

/** Before the first grant there is no owner, and the operator chooses the source. */
function onPublish(x: ConfigReplicaWork, { owner, commanded, local }: Publish): void {
  const { self } = x
  observe(x, local)
  if (x.asked(8, owner !== self && !(owner === null && commanded))) {
    decide(x, 'NotOwner')
  } else if (x.asked(9, local === nothing)) {
    decide(x, 'NothingDepends')
  } else {
    decide(x, 'Proceed')
  }
}

function onAdmit(x: ConfigReplicaWork, { sender, owner, accepts }: Admit): void {
  const { config } = x
  if (x.asked(10, !accepts)) {
    decide(x, 'NotAccepted')
  } else if (x.asked(11, !has(config.sites, sender) || (owner ?? sender) !== sender)) {
    decide(x, 'NotOwner')
  } else {
    decide(x, 'Proceed')
  }
}

function onCompare(x: ConfigReplicaWork, { version, offered, local }: Compare): void {
  const { state } = x
  observe(x, local)
  if (x.asked(12, offered === state.digest)) {
    state.known = x.wrote(13, merged(state.known, version))
    decide(x, 'InSync')
  } else if (x.asked(14, includes_(version, state.known))) {
    decide(x, 'Proceed')
  } else {
    decide(x, 'Conflict')
  }
}

function onStored(x: ConfigReplicaWork, { version, offered }: Stored): void {
  const { state } = x
  state.known = x.wrote(15, merged(version, state.known))
  state.digest = x.wrote(16, offered)
  decide(x, 'InSync')
}

/**
 * Forcing discards exactly the edits that the receiver reported, and none that it makes before the next offer arrives.
 */
function onAcknowledged(x: ConfigReplicaWork, { verdict, version, force }: Acknowledged): void {
  const { state } = x
  if (x.asked(17, verdict === 'Conflict' && force)) {
    state.known = x.wrote(18, merged(state.known, version))
    countEdit(x)
    decide(x, 'Proceed')
  } else {
    if (x.asked(19, verdict === 'InSync')) {
      state.known = x.wrote(20, merged(state.known, version))
    }
    decide(x, verdict)
  }
}

function observe(x: ConfigReplicaWork, local: number): void {
  const { state } = x
  if (!x.asked(0, local !== state.digest)) return // nothing was edited
  state.digest = x.wrote(1, local)
  countEdit(x)
}

function countEdit(x: ConfigReplicaWork): void {
  const { self, state } = x
  const author = Author$({ site: self, folder: state.folder })
  state.known = x.wrote(2, put(state.known, author, int((get(state.known, author) ?? 0) + 1, '133:22')))
}

function decide(x: ConfigReplicaWork, verdict: Verdict): void {
  const { state } = x
  x.emit(Decided$({ kind: 'Decided', verdict, version: state.known }))
}

const settings: Settings<ConfigReplicaConfig> = {
  fields: [
    { name: 'sites', shape: { kind: 'set', of: { kind: 'node' } }, optional: false },
    { name: 'nonce', shape: { kind: 'text' }, optional: true },
  ],
  defaults: {
    nonce: () => '-',
  },
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'when', file, line: 126, column: 10, text: 'local != digest', reason: 'nothing was edited' },
  /* 1 */ { kind: 'assign', file, line: 127, column: 5, text: 'digest := local', field: 'digest' },
  /* 2 */ { kind: 'assign', file, line: 133, column: 5, text: 'known[author] := (get(known, author) ?? 0) + 1', field: 'known' },
  /* 3 */ { kind: 'if', file, line: 62, column: 8, text: 'folder == ""' },
  /* 4 */ { kind: 'assign', file, line: 62, column: 23, text: 'folder := config.nonce', field: 'folder' },
  /* 5 */ { kind: 'when', file, line: 67, column: 10, text: 'not includes(known, version)', reason: 'it is known' },
  /* 6 */ { kind: 'assign', file, line: 68, column: 5, text: 'known := merged(known, version)', field: 'known' },
  /* 7 */ { kind: 'assign', file, line: 69, column: 5, text: 'digest := recorded', field: 'digest' },
  /* 8 */ { kind: 'if', file, line: 75, column: 8, text: 'owner != Some(self) and not (owner == None and commanded)' },
  /* 9 */ { kind: 'if', file, line: 77, column: 15, text: 'local == nothing' },
  /* 10 */ { kind: 'if', file, line: 86, column: 8, text: 'not accepts' },
  /* 11 */ { kind: 'if', file, line: 88, column: 15, text: 'sender not in config.sites or owner ?? sender != sender' },
  /* 12 */ { kind: 'if', file, line: 97, column: 8, text: 'offered == digest' },
  /* 13 */ { kind: 'assign', file, line: 98, column: 7, text: 'known := merged(known, version)', field: 'known' },
  /* 14 */ { kind: 'if', file, line: 100, column: 15, text: 'includes(version, known)' },
  /* 15 */ { kind: 'assign', file, line: 108, column: 5, text: 'known := merged(version, known)', field: 'known' },
  /* 16 */ { kind: 'assign', file, line: 109, column: 5, text: 'digest := offered', field: 'digest' },
  /* 17 */ { kind: 'if', file, line: 115, column: 8, text: 'verdict == Conflict and force' },
  /* 18 */ { kind: 'assign', file, line: 116, column: 7, text: 'known := merged(known, version)', field: 'known' },
  /* 19 */ { kind: 'if', file, line: 120, column: 10, text: 'verdict == InSync' },
  /* 20 */ { kind: 'assign', file, line: 120, column: 30, text: 'known := merged(known, version)', field: 'known' },
]

const rules: Rules<ConfigReplicaConfig, ConfigReplicaState> = {
  state: [
    { name: 'folder', shape: { kind: 'text' }, durable: true },
    { name: 'known', shape: { kind: 'map', key: AuthorShape, of: { kind: 'int' } }, durable: true },
    { name: 'digest', shape: { kind: 'int' }, durable: true },
  ],
  fresh,
  react,
  draft: (before, write) => produce<ConfigReplicaState, Open<ConfigReplicaState>>(before, write),
}

export const ConfigReplica: Machine<ConfigReplicaConfig, ConfigReplicaState, {
  hears: Recall | Publish | Admit | Compare | Stored | Acknowledged,
  emits: Decided,
  messages: never,
}> = {
  kind: 'machine',
  name: 'ConfigReplica',
  module: 'ticket/config-replication',
  hash: $hashes['ticket/config-replication.ConfigReplica'],
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [RecallShape, PublishShape, AdmitShape, CompareShape, StoredShape, AcknowledgedShape],
  sends: [],
  emits: [DecidedShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
