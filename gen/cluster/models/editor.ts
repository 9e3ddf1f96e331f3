// Written by `npm run gen` from spec/cluster/models/editor.mu. Do not edit.

import { produce } from 'immer'
import { match } from 'ts-pattern'
import type { Machine, Named, NodeId, Site } from '../../../src/core/machine.ts'
import {
  alter,
  append,
  concat,
  drop,
  emptySet,
  external,
  first,
  given,
  includes,
  keepKeys,
  pairs,
  size,
  without,
} from '../../../src/core/ops.ts'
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
import { List, type Rec, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import type { Given, Open, Reading, Work } from '../../../src/core/work.ts'
import type { Content, Edit, EditDescription } from '../../cluster/edits.ts'
import {
  type Cluster,
  type ClusterRequest,
  ClusterShape,
  type FirstCib,
  FirstCibShape,
  type RequestAnswered,
  RequestAnsweredShape,
  type SubmitRequest,
  SubmitRequestShape,
  booleanValue,
} from '../../cluster/messages.ts'
import {
  type CibLoaded,
  CibLoadedShape,
  type SaveCib,
  SaveCibShape,
  type Stale,
  StaleShape,
  type Stored,
} from '../../cluster/replication.ts'
import {
  type CheckStored,
  CheckStoredShape,
  type StoredChecked,
  StoredCheckedShape,
} from '../../cluster/replication/storage.ts'
import { type Revision, RevisionShape } from '../../cluster/revisions.ts'
import { $hashes } from '../../hashes.ts'
import type { NameValueSet, Rule, Value } from '../../policy/values.ts'
import { type AwaitSave, AwaitSaveShape, type SaveEnded, SaveEndedShape } from '../../totem/saves.ts'
import type { Ring } from '../../totem/types.ts'

/**
 * The runtime's part in a change of the CIB, for models: it sends edits as a daemon does, and confirms them from a healthy disk.
 */

const file = 'spec/cluster/models/editor.mu'
const { int, itemAt, replaceAt } = partialOps(file)

/** `Whole` is a new CIB, in which nodes stay in standby. `changed` lists the resources whose parameters differ. */
export type CibChange =
  | Rec & { readonly kind: 'Whole'; readonly cluster: Cluster; readonly changed: SortedSet<string> }
  | Rec & { readonly kind: 'InStandby'; readonly node: NodeId }

/** Asks for a change, which `RequestAnswered` with the same id ends. */
export type ChangeCib = Rec & { readonly kind: 'ChangeCib'; readonly id: number; readonly change: CibChange }

export const CibChangeShape: EnumShape = {
  kind: 'enum',
  name: 'CibChange',
  cases: [
    {
      name: 'Whole',
      fields: [
        { name: 'cluster', shape: ClusterShape },
        { name: 'changed', shape: { kind: 'set', of: { kind: 'text' } } },
      ],
    },
    { name: 'InStandby', fields: [{ name: 'node', shape: { kind: 'node' } }] },
  ],
}

export const ChangeCibShape: RecordShape = {
  kind: 'record',
  name: 'ChangeCib',
  tag: true,
  fields: [{ name: 'id', shape: { kind: 'int' } }, { name: 'change', shape: CibChangeShape }],
}

const Known$ = maker<Rule>('kind', 'holds')
const NameValueSet$ = maker<NameValueSet>('rule', 'values')
const Ring$ = maker<Ring>('rep', 'seq')
const Revision$ = maker<Revision>('ring', 'epoch')
const RequestAnswered$ = maker<RequestAnswered>('kind', 'id', 'done')
const EditDescription$ = maker<EditDescription>('at', 'summary', 'undo', 'bytes')
const Edit$ = maker<Edit>('token', 'base', 'content', 'changed', 'resolves', 'remark', 'bytes')
const Revise$ = maker<ClusterRequest>('kind', 'edit')
const SubmitRequest$ = maker<SubmitRequest>('kind', 'id', 'order')
const SaveEnded$ = maker<SaveEnded>('kind', 'owner', 'number', 'stored')
const StoredChecked$ = maker<StoredChecked>('kind', 'request', 'stored')

/** The id of the editor's own requests. */
export const editId: number = -100

/** The `Delta` that a daemon sends for this change. */
export function deltaBetween(before2: Cluster, after: Cluster): Content {
  return external('cluster/models/editor.deltaBetween', before2, after)
}

/** The token of a node's edit with this number. */
export function tokenOf(count: number): string {
  return external('cluster/models/editor.tokenOf', count)
}

export function standby(): NameValueSet {
  return NameValueSet$({
    rule: Known$({ kind: 'Known', holds: true }),
    values: mapOf<string, Value>([['standby', booleanValue(true)]]),
  })
}

export function nodesInStandby(cluster: Cluster): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(cluster.hosts).filter(([n, h]) => includes(itemAt(cluster.cib.nodes, h, '28:52').permanent, standby())).map(
      ([n, h]) => n
    ),
  )
}

export function withStandby(cluster: Cluster, nodes: SortedSet<NodeId>): Cluster {
  let cluster2: Cluster = cluster
  for (const h of keepKeys(cluster2.hosts, without(nodes, nodesInStandby(cluster2))).values) {
    cluster2 = alter(cluster2, {
      cib: alter(cluster2.cib, {
        nodes: replaceAt(
          cluster2.cib.nodes,
          h,
          alter(itemAt(cluster2.cib.nodes, h, '33:9'), {
            permanent: concat(List.of<NameValueSet>(standby()), itemAt(cluster2.cib.nodes, h, '33:57').permanent),
          }),
          '33:9',
        ),
      }),
    })
  }
  return cluster2
}

export interface EditorConfig {}

export interface EditorState {
  /** The number of edits that this node has sent, which gives each its token. */
  readonly edits: number
  /** The replicator's CIB and revision. */
  readonly edited: Cluster | null
  readonly editedRevision: Revision
  readonly changes: List<ChangeCib>
  readonly wasStale: boolean
  readonly armed: SortedSet<Named>
}

type EditorGiven = Given<EditorConfig>
type EditorReading = Reading<EditorConfig, EditorState>
type EditorWork = Work<EditorConfig, EditorState>

/** The state before `start`. */
function freshOfEditor({ self }: EditorGiven): EditorState {
  return {
    edits: 0,
    edited: null,
    editedRevision: Revision$({ ring: Ring$({ rep: self, seq: 0 }), epoch: 0 }),
    changes: List.of<ChangeCib>(),
    wasStale: false,
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfEditor(state: EditorState): Open<EditorState> {
  return {
    edits: state.edits,
    edited: state.edited,
    editedRevision: state.editedRevision,
    changes: state.changes,
    wasStale: state.wasStale,
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfEditor(name: string): Reaction<EditorWork> {
  return match<string, Reaction<EditorWork>>(name)
    .with('start', () => () => {})
    .with('CibLoaded', () => (x, { body }) => onCibLoaded(x, body as CibLoaded))
    .with('FirstCib', () => (x, { body }) => onFirstCib(x, body as FirstCib))
    .with('SaveCib', () => (x, { body }) => onSaveCib(x, body as SaveCib))
    .with('ChangeCib', () => (x, { body }) => onChangeCib(x, body as ChangeCib))
    .with('Stale', () => x => onStale(x))
    .with('Answer', () => (x, { body }) => onRequestAnswered(x, body as RequestAnswered))
    .otherwise(() => ignoring('not handled here'))
}

function onCibLoaded(x: EditorWork, { stored }: CibLoaded): void {
  if (stored !== null) {
    follow(x, stored)
  } else {}
}

function onFirstCib(x: EditorWork, { cluster }: FirstCib): void {
  const { state } = x
  if (x.asked(5, state.edited === null)) {
    state.edited = x.wrote(6, cluster)
  }
}

function onSaveCib(x: EditorWork, { stored }: SaveCib): void {
  follow(x, stored)
}

function onChangeCib(x: EditorWork, wanted: ChangeCib): void {
  const { state } = x
  state.changes = x.wrote(7, append(state.changes, wanted))
  if (x.asked(8, size(state.changes) === 1)) {
    sendEdit(x)
  }
}

function onStale(x: EditorWork): void {
  const { state } = x
  state.wasStale = x.wrote(9, true)
}

function onRequestAnswered(x: EditorWork, { id, done: done2 }: RequestAnswered): void {
  const { state } = x
  if (!x.asked(10, id === editId)) return x.refuse(10) // it answers another request
  if (x.asked(11, !state.wasStale)) {
    x.emit(RequestAnswered$({ kind: 'Answer', id: itemAt(state.changes, 0, '86:32').id, done: done2 }))
    state.changes = x.wrote(12, drop(state.changes, 1))
  }
  state.wasStale = x.wrote(13, false)
  sendEdit(x)
}

function follow(x: EditorWork, stored: Stored): void {
  const { state } = x
  state.edited = x.wrote(0, stored.current.cluster)
  state.editedRevision = x.wrote(1, itemAt(stored.current.lineage, 0, '58:23'))
}

function sendEdit(x: EditorWork): void {
  const { state } = x
  if (!x.asked(2, first(state.changes) !== null)) return // no change is left
  const wanted = first(state.changes)
  if (wanted !== null) {
    if (!x.asked(3, state.edited !== null)) return // no change is left
    const before2 = state.edited
    if (before2 !== null) {
      const after = given(
        wanted.change,
        it =>
          it.kind === 'Whole'
            ? withStandby(it.cluster, nodesInStandby(before2))
            : withStandby(before2, setOf<NodeId>([it.node])),
      )
      state.edits = x.wrote(4, int(state.edits + 1, '71:14'))
      const edit = Edit$({
        token: tokenOf(state.edits),
        base: state.editedRevision,
        content: deltaBetween(before2, after),
        changed: given(wanted.change, it2 => it2.kind === 'Whole' ? it2.changed : emptySet<string>()),
        resolves: wanted.change.kind === 'Whole',
        remark: EditDescription$({ at: 0, summary: '', undo: '', bytes: 0 }),
        bytes: 0,
      })
      x.emit(SubmitRequest$({ kind: 'Ask', id: editId, order: Revise$({ kind: 'Revise', edit }) }))
    } else {}
  } else {}
}

const settingsOfEditor: Settings<EditorConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfEditor: readonly Site[] = [
  /* 0 */ { kind: 'assign', file, line: 57, column: 5, text: 'edited := Some(stored.current.cluster)', field: 'edited' },
  /* 1 */ { kind: 'assign', file, line: 58, column: 5, text: 'editedRevision := stored.current.lineage[0]', field: 'editedRevision' },
  /* 2 */ { kind: 'when', file, line: 66, column: 10, text: 'first(changes) is Some(wanted) and edited is Some(before)', reason: 'no change is left' },
  /* 3 */ { kind: 'when', file, line: 66, column: 45, text: 'edited is Some(before)', reason: 'no change is left' },
  /* 4 */ { kind: 'assign', file, line: 71, column: 5, text: 'edits := edits + 1', field: 'edits' },
  /* 5 */ { kind: 'if', file, line: 53, column: 8, text: 'edited == None' },
  /* 6 */ { kind: 'assign', file, line: 53, column: 25, text: 'edited := Some(cluster)', field: 'edited' },
  /* 7 */ { kind: 'assign', file, line: 62, column: 5, text: 'changes := append(changes, wanted)', field: 'changes' },
  /* 8 */ { kind: 'if', file, line: 63, column: 8, text: 'size(changes) == 1' },
  /* 9 */ { kind: 'assign', file, line: 82, column: 14, text: 'wasStale := true', field: 'wasStale' },
  /* 10 */ { kind: 'when', file, line: 84, column: 10, text: 'id == editId', reason: 'it answers another request' },
  /* 11 */ { kind: 'if', file, line: 85, column: 8, text: 'not wasStale' },
  /* 12 */ { kind: 'assign', file, line: 87, column: 7, text: 'changes := drop(changes, 1)', field: 'changes' },
  /* 13 */ { kind: 'assign', file, line: 89, column: 5, text: 'wasStale := false', field: 'wasStale' },
]

const rulesOfEditor: Rules<EditorConfig, EditorState> = {
  state: [
    { name: 'edits', shape: { kind: 'int' }, durable: true },
    { name: 'edited', shape: { kind: 'option', of: ClusterShape }, durable: false },
    { name: 'editedRevision', shape: RevisionShape, durable: false },
    { name: 'changes', shape: { kind: 'list', of: ChangeCibShape }, durable: false },
    { name: 'wasStale', shape: { kind: 'bool' }, durable: false },
  ],
  fresh: freshOfEditor,
  react: reactOfEditor,
  draft: (before, write) => produce<EditorState, Open<EditorState>>(before, write),
}

/**
 * Stands in for `src/runtime/resources/cib/editor.ts`. It sends one edit at a time, and makes it again if its base was stale.
 */
export const Editor: Machine<EditorConfig, EditorState, {
  hears: CibLoaded | FirstCib | SaveCib | ChangeCib | Stale | RequestAnswered,
  emits: SubmitRequest | RequestAnswered,
  messages: never,
}> = {
  kind: 'machine',
  name: 'Editor',
  module: 'cluster/models/editor',
  hash: $hashes['cluster/models/editor.Editor'],
  imports: '68a324a2bc9528be',
  config: settingsOfEditor.fields,
  phases: [],
  state: rulesOfEditor.state,
  timers: [],
  receives: [],
  hears: [CibLoadedShape, FirstCibShape, SaveCibShape, ChangeCibShape, StaleShape, RequestAnsweredShape],
  sends: [],
  emits: [SubmitRequestShape, RequestAnsweredShape],
  sites: sitesOfEditor,
  rules: rulesOfEditor,
  configure: (self, given) => configure(settingsOfEditor, self, given),
  initial: (context, kept) => firstState(rulesOfEditor, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfEditor, context, state, input, watch),
  quick: quickStep(rulesOfEditor, copyOfEditor),
}

export interface PromptDiskConfig {}

export interface PromptDiskState {
  readonly armed: SortedSet<Named>
}

type PromptDiskGiven = Given<PromptDiskConfig>
type PromptDiskReading = Reading<PromptDiskConfig, PromptDiskState>
type PromptDiskWork = Work<PromptDiskConfig, PromptDiskState>

/** The state before `start`. */
function freshOfPromptDisk(): PromptDiskState {
  return {
    armed: emptySet(),
  }
}

/** A state to write to. */
function copyOfPromptDisk(state: PromptDiskState): Open<PromptDiskState> {
  return {
    armed: state.armed,
  }
}

/** Which handler takes an input of this name, or why none does. */
function reactOfPromptDisk(name: string): Reaction<PromptDiskWork> {
  return match<string, Reaction<PromptDiskWork>>(name)
    .with('start', () => () => {})
    .with('AwaitSave', () => (x, { body }) => onAwaitSave(x, body as AwaitSave))
    .with('CheckStored', () => (x, { body }) => onCheckStored(x, body as CheckStored))
    .otherwise(() => ignoring('not handled here'))
}

function onAwaitSave(x: PromptDiskWork, { owner, number: number2 }: AwaitSave): void {
  x.emit(SaveEnded$({ kind: 'SaveEnded', owner, number: number2, stored: true }))
}

function onCheckStored(x: PromptDiskWork, { request }: CheckStored): void {
  x.emit(StoredChecked$({ kind: 'StoredChecked', request, stored: true }))
}

const settingsOfPromptDisk: Settings<PromptDiskConfig> = {
  fields: [],
  defaults: {},
  requires: [],
}

const sitesOfPromptDisk: readonly Site[] = []

const rulesOfPromptDisk: Rules<PromptDiskConfig, PromptDiskState> = {
  state: [],
  fresh: freshOfPromptDisk,
  react: reactOfPromptDisk,
  draft: (before, write) => produce<PromptDiskState, Open<PromptDiskState>>(before, write),
}

/** Unlike the contract `AnyDisk`, this disk has saved each step before its effects. */
export const PromptDisk: Machine<PromptDiskConfig, PromptDiskState, {
  hears: AwaitSave | CheckStored,
  emits: SaveEnded | StoredChecked,
  messages: never,
}> = {
  kind: 'machine',
  name: 'PromptDisk',
  module: 'cluster/models/editor',
  hash: $hashes['cluster/models/editor.PromptDisk'],
  imports: '68a324a2bc9528be',
  config: settingsOfPromptDisk.fields,
  phases: [],
  state: rulesOfPromptDisk.state,
  timers: [],
  receives: [],
  hears: [AwaitSaveShape, CheckStoredShape],
  sends: [],
  emits: [SaveEndedShape, StoredCheckedShape],
  sites: sitesOfPromptDisk,
  rules: rulesOfPromptDisk,
  configure: (self, given) => configure(settingsOfPromptDisk, self, given),
  initial: (context, kept) => firstState(rulesOfPromptDisk, context, kept),
  step: (context, state, input, watch) => takeStep(rulesOfPromptDisk, context, state, input, watch),
  quick: quickStep(rulesOfPromptDisk, copyOfPromptDisk),
}
