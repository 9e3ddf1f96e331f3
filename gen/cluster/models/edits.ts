// Written by `npm run gen` from spec/cluster/models/edits.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import { emptyMap, emptySet, size, take } from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedSet, maker } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import type { Content, Edit, EditDescription } from '../../cluster/edits.ts'
import {
  type ClusterRequest,
  type FirstCib,
  FirstCibShape,
  type RequestAnswered,
  RequestAnsweredShape,
  type Serving,
  ServingShape,
  type SubmitRequest,
  SubmitRequestShape,
  type Synchronized,
  SynchronizedShape,
} from '../../cluster/messages.ts'
import { bare } from '../../cluster/models/cibs.ts'
import { type Roster, type RosterChanged, RosterChangedShape } from '../../cluster/nodelist.ts'
import { type SaveCib, SaveCibShape, type Stale, StaleShape } from '../../cluster/replication.ts'
import { type NoSpace, NoSpaceShape } from '../../cluster/replication/storage.ts'
import { type Revision, RevisionShape } from '../../cluster/revisions.ts'
import { $hashes } from '../../hashes.ts'
import { type QuorumChanged, QuorumChangedShape } from '../../votequorum/messages.ts'

/**
 * Compare-and-swap edits by several writers, across membership changes. Only replication runs, which keeps the state space small.
 */

const file = 'spec/cluster/models/edits.mu'
const { itemAt } = partialOps(file)

export type Write = Rec & { readonly kind: 'Write' }

export type Verdict = 'Open' | 'Written' | 'Outdated' | 'Unconfirmed' | 'Refused'

export const WriteShape: RecordShape = { kind: 'record', name: 'Write', tag: true, fields: [] }

export const VerdictShape: EnumShape = {
  kind: 'enum',
  name: 'Verdict',
  cases: [
    { name: 'Open', fields: [] },
    { name: 'Written', fields: [] },
    { name: 'Outdated', fields: [] },
    { name: 'Unconfirmed', fields: [] },
    { name: 'Refused', fields: [] },
  ],
}

const FirstCib$ = maker<FirstCib>('kind', 'cluster')
const Serving$ = maker<Serving>('kind', 'quorate')
const Roster$ = maker<Roster>('quorate', 'started', 'names', 'gone', 'active', 'awake')
const RosterChanged$ = maker<RosterChanged>('kind', 'roster')
const Rewritten$ = maker<Content>('kind', 'source')
const EditDescription$ = maker<EditDescription>('at', 'summary', 'undo', 'bytes')
const Edit$ = maker<Edit>('token', 'base', 'content', 'changed', 'resolves', 'remark', 'bytes')
const Revise$ = maker<ClusterRequest>('kind', 'edit')
const SubmitRequest$ = maker<SubmitRequest>('kind', 'id', 'order')

export interface WriterConfig {
  readonly count: number
}

export interface WriterState {
  readonly hasQuorum: boolean
  readonly present: SortedSet<NodeId>
  readonly read: List<Revision>
  /** The nodes that made the edits of the stored configuration. */
  readonly authors: List<NodeId>
  readonly baseEpoch: number | null
  readonly verdict: Verdict
  readonly armed: SortedSet<Named>
}

type WriterGiven = Given<WriterConfig>
type WriterReading = Reading<WriterConfig, WriterState>
type WriterWork = Work<WriterConfig, WriterState>

/** The state before `start`. */
function fresh(): WriterState {
  return {
    hasQuorum: false,
    present: emptySet<NodeId>(),
    read: List.of<Revision>(),
    authors: List.of<NodeId>(),
    baseEpoch: null,
    verdict: 'Open',
    armed: emptySet(),
  }
}

/** A state to write to. */
function copy(state: WriterState): Open<WriterState> {
  return {
    hasQuorum: state.hasQuorum,
    present: state.present,
    read: state.read,
    authors: state.authors,
    baseEpoch: state.baseEpoch,
    verdict: state.verdict,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function react(name: string): Reaction<WriterWork> {
  return match<string, Reaction<WriterWork>>(name)
    .with('start', () => x => onStart(x))
    .with('QuorumChanged', () => (x, { body }) => onQuorumChanged(x, body as QuorumChanged))
    .with('Synchronized', () => (x, { body }) => onSynchronized(x, body as Synchronized))
    .with('SaveCib', () => (x, { body }) => onSaveCib(x, body as SaveCib))
    .with('Write', () => x => onWrite(x))
    .with('Stale', () => x => onStale(x))
    .with('NoSpace', () => (x, { body }) => onNoSpace(x, body as NoSpace))
    .with('Answer', () => (x, { body }) => onRequestAnswered(x, body as RequestAnswered))
    .otherwise(() => ignoring('not handled here'))
}

function onStart(x: WriterWork): void {
  const { config } = x
  x.emit(FirstCib$({ kind: 'FirstCib', cluster: bare(config.count) }))
}

function onQuorumChanged(x: WriterWork, { quorate, members }: QuorumChanged): void {
  const { state } = x
  state.hasQuorum = x.wrote(0, quorate)
  state.present = x.wrote(1, members)
}

function onSynchronized(x: WriterWork, { verdict: ofRing }: Synchronized): void {
  const { state } = x
  x.emit(Serving$({ kind: 'Serving', quorate: state.hasQuorum && ofRing.hasNewest }))
  x.emit(RosterChanged$({
    kind: 'RosterIs',
    roster: Roster$({
      quorate: false,
      started: true,
      names: emptyMap<NodeId, string>(),
      gone: emptySet<NodeId>(),
      active: emptySet<NodeId>(),
      awake: state.present,
    }),
  }))
}

function onSaveCib(x: WriterWork, { stored }: SaveCib): void {
  const { state } = x
  state.read = x.wrote(2, take(stored.current.lineage, 1))
  state.authors = x.wrote(3, new List<NodeId>(stored.current.edits.history.items.map(e => e.origin)))
}

function onWrite(x: WriterWork): void {
  const { self, state } = x
  // it has written, or has nothing to edit
  if (!x.asked(4, state.baseEpoch === null && size(state.read) !== 0)) return x.refuse(4)
  state.baseEpoch = x.wrote(5, itemAt(state.read, 0, '48:23').epoch)
  const content = Rewritten$({ kind: 'Rewritten', source: self === 1 ? 'first' : 'second' })
  const remark = EditDescription$({ at: 0, summary: '', undo: '', bytes: 0 })
  x.emit(SubmitRequest$({
    kind: 'Ask',
    id: 1,
    order: Revise$({
      kind: 'Revise',
      edit: Edit$({
        token: '',
        base: itemAt(state.read, 0, '54:37'),
        content,
        changed: emptySet<string>(),
        resolves: false,
        remark,
        bytes: 0,
      }),
    }),
  }))
}

function onStale(x: WriterWork): void {
  const { state } = x
  state.verdict = x.wrote(6, 'Outdated')
}

function onNoSpace(x: WriterWork, { refused }: NoSpace): void {
  const { state } = x
  if (x.asked(7, refused)) {
    state.verdict = x.wrote(8, 'Refused')
  }
}

function onRequestAnswered(x: WriterWork, { done: done2 }: RequestAnswered): void {
  const { state } = x
  if (x.asked(9, state.verdict === 'Open')) {
    state.verdict = x.wrote(10, done2 ? 'Written' : 'Unconfirmed')
  }
}

const settings: Settings<WriterConfig> = {
  fields: [
    { name: 'count', shape: { kind: 'int' }, optional: false },
  ],
  defaults: {},
  requires: [],
}

const sites: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 35, column: 5, text: 'hasQuorum := quorate', field: 'hasQuorum' },
  /* 1 */ { kind: 'assign', file, line: 36, column: 5, text: 'present := members', field: 'present' },
  /* 2 */ { kind: 'assign', file, line: 43, column: 5, text: 'read := take(stored.current.lineage, 1)', field: 'read' },
  /* 3 */ { kind: 'assign', file, line: 44, column: 5, text: 'authors := [e.origin for e in stored.current.edits.history]', field: 'authors' },
  /* 4 */ { kind: 'when', file, line: 47, column: 10, text: 'baseEpoch == None and read != []', reason: 'it has written, or has nothing to edit' },
  /* 5 */ { kind: 'assign', file, line: 48, column: 5, text: 'baseEpoch := Some(read[0].epoch)', field: 'baseEpoch' },
  /* 6 */ { kind: 'assign', file, line: 58, column: 14, text: 'verdict := Outdated', field: 'verdict' },
  /* 7 */ { kind: 'if', file, line: 60, column: 8, text: 'refused' },
  /* 8 */ { kind: 'assign', file, line: 60, column: 18, text: 'verdict := Refused', field: 'verdict' },
  /* 9 */ { kind: 'if', file, line: 63, column: 8, text: 'verdict == Open' },
  /* 10 */ { kind: 'assign', file, line: 63, column: 26, text: 'verdict := if done then Written else Unconfirmed', field: 'verdict' },
]

const rules: Rules<WriterConfig, WriterState> = {
  state: [
    { name: 'hasQuorum', shape: { kind: 'bool' }, durable: false },
    { name: 'present', shape: { kind: 'set', of: { kind: 'node' } }, durable: false },
    { name: 'read', shape: { kind: 'list', of: RevisionShape }, durable: false },
    { name: 'authors', shape: { kind: 'list', of: { kind: 'node' } }, durable: false },
    { name: 'baseEpoch', shape: { kind: 'option', of: { kind: 'int' } }, durable: false },
    { name: 'verdict', shape: VerdictShape, durable: false },
  ],
  fresh,
  react,
  draft: (before, write) => produce<WriterState, Open<WriterState>>(before, write),
}

/**
 * Submits one edit of the revision that its node has stored. It also stands in for a controller with fencing switched off.
 */
export const Writer: Machine<WriterConfig, WriterState, {
  hears: QuorumChanged | Synchronized | SaveCib | Write | Stale | NoSpace | RequestAnswered,
  emits: FirstCib | Serving | RosterChanged | SubmitRequest,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Writer',
  module: 'cluster/models/edits',
  hash: $hashes['cluster/models/edits.Writer'],
  imports: 'c7f80d9bd8395373',
  config: settings.fields,
  phases: [],
  state: rules.state,
  timers: [],
  receives: [],
  hears: [
    QuorumChangedShape,
    SynchronizedShape,
    SaveCibShape,
    WriteShape,
    StaleShape,
    NoSpaceShape,
    RequestAnsweredShape,
  ],
  sends: [],
  emits: [FirstCibShape, ServingShape, RosterChangedShape, SubmitRequestShape],
  sites,
  rules,
  configure: (self, given) => configure(settings, self, given),
  initial: (context, kept) => firstState(rules, context, kept),
  step: (context, state, input, watch) => takeStep(rules, context, state, input, watch),
  quick: quickStep(rules, copy),
}
