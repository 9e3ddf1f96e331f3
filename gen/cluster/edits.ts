// Written by `npm run gen` from spec/cluster/edits.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { alter, append, concat, drop, emptyMap, external, get, merge, size } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf } from '../../src/core/value.ts'
import { type Revision, RevisionShape } from '../cluster/revisions.ts'

/** Compare-and-swap edits of the configuration, and the log of the edits that were applied. */

const file = 'spec/cluster/edits.mu'
const { int, itemAt } = partialOps(file)

export type Content =
  | Rec & { readonly kind: 'Unchanged' }
  | Rec & { readonly kind: 'Rewritten'; readonly source: string }
  | Rec & { readonly kind: 'Delta'; readonly source: string; readonly compiled: string }

/**
 * The description of an edit in the history. `at` is in seconds. `undo` is the delta back to the previous XML, and `bytes` is its size.
 */
export type EditDescription = Rec & {
  readonly at: number
  readonly summary: string
  readonly undo: string
  readonly bytes: number
}

/**
 * An edit that applies only to revision `base`. `token` identifies it among its node's requests, even across restarts. `changed` lists
 * the resources whose parameters it changes. `resolves`: the configurations that were kept on disk after losing a conflict are
 * deleted. The XML includes the standby state of every node, so an edit that changes it clears `Configuration.standby`.
 * Nothing reads `bytes`, but it is part of the wire format.
 */
export type Edit = Rec & {
  readonly token: string
  readonly base: Revision
  readonly content: Content
  readonly changed: SortedSet<string>
  readonly resolves: boolean
  readonly remark: EditDescription
  readonly bytes: number
}

/** The record that the edit with this token produced this epoch. */
export type Receipt = Rec & { readonly token: string; readonly epoch: number }

export type HistoryEntry = Rec & { readonly epoch: number; readonly origin: NodeId; readonly remark: EditDescription }

/**
 * `receipts` holds each node's last edit, so that a repeated request is not applied twice. The log is replicated as part of the
 * configuration, so the two always agree. `history` lists the newest edit first.
 */
export type EditLog = Rec & { readonly receipts: SortedMap<NodeId, Receipt>; readonly history: List<HistoryEntry> }

export const ContentShape: EnumShape = {
  kind: 'enum',
  name: 'Content',
  cases: [
    { name: 'Unchanged', fields: [] },
    { name: 'Rewritten', fields: [{ name: 'source', shape: { kind: 'text' } }] },
    {
      name: 'Delta',
      fields: [{ name: 'source', shape: { kind: 'text' } }, { name: 'compiled', shape: { kind: 'text' } }],
    },
  ],
}

export const EditDescriptionShape: RecordShape = {
  kind: 'record',
  name: 'Remark',
  source: 'EditDescription',
  tag: false,
  fields: [
    { name: 'at', shape: { kind: 'int' } },
    { name: 'summary', shape: { kind: 'text' } },
    { name: 'undo', shape: { kind: 'text' } },
    { name: 'bytes', shape: { kind: 'int' } },
  ],
}

export const EditShape: RecordShape = {
  kind: 'record',
  name: 'Edit',
  tag: false,
  fields: [
    { name: 'token', shape: { kind: 'text' } },
    { name: 'base', shape: RevisionShape },
    { name: 'content', shape: ContentShape },
    { name: 'changed', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'resolves', shape: { kind: 'bool' } },
    { name: 'remark', shape: EditDescriptionShape },
    { name: 'bytes', shape: { kind: 'int' } },
  ],
}

export const ReceiptShape: RecordShape = {
  kind: 'record',
  name: 'Receipt',
  tag: false,
  fields: [{ name: 'token', shape: { kind: 'text' } }, { name: 'epoch', shape: { kind: 'int' } }],
}

export const HistoryEntryShape: RecordShape = {
  kind: 'record',
  name: 'HistoryEntry',
  tag: false,
  fields: [
    { name: 'epoch', shape: { kind: 'int' } },
    { name: 'origin', shape: { kind: 'node' } },
    { name: 'remark', shape: EditDescriptionShape },
  ],
}

export const EditLogShape: RecordShape = {
  kind: 'record',
  name: 'EditLog',
  tag: false,
  fields: [
    { name: 'receipts', shape: { kind: 'map', key: { kind: 'node' }, of: ReceiptShape } },
    { name: 'history', shape: { kind: 'list', of: HistoryEntryShape } },
  ],
}

const EditLog$ = maker<EditLog>('receipts', 'history')
const HistoryEntry$ = maker<HistoryEntry>('epoch', 'origin', 'remark')
const Receipt$ = maker<Receipt>('token', 'epoch')

export const noEdits: EditLog = EditLog$({ receipts: emptyMap<NodeId, Receipt>(), history: List.of<HistoryEntry>() })

export const longestHistory: number = 100

export const mostHistoryBytes: number = 1000000

/**
 * The summary of the values that agents write all the time, such as promotion scores. A rollback leaves those alone.
 */
export const routineSummary: string = 'values that agents have written'

export function tookEffect(log: EditLog, origin: NodeId, edit: Edit): boolean {
  const receipt = get(log.receipts, origin)
  if (receipt !== null) return receipt.token === edit.token
  return false
}

export function isRoutine(entry: HistoryEntry): boolean {
  return entry.remark.summary === routineSummary
}

/** The description that undoes both edits, of which `later` directly follows `earlier`. */
export function joined(later: EditDescription, earlier: EditDescription): EditDescription {
  return external('cluster/edits.joined', later, earlier)
}

/**
 * Puts an entry in front. Of a run of routine edits only the first and the latest have an entry, which show the epochs that it spans.
 */
export function withEntry(history: List<HistoryEntry>, entry: HistoryEntry): List<HistoryEntry> {
  return isRoutine(entry) &&
    size(history) >= 2 &&
    isRoutine(itemAt(history, 0, '56:60')) &&
    isRoutine(itemAt(history, 1, '56:86'))
    ? concat(
        List.of<HistoryEntry>(alter(entry, { remark: joined(entry.remark, itemAt(history, 0, '57:53').remark) })),
        drop(history, 1),
      )
    : concat(List.of<HistoryEntry>(entry), history)
}

/**
 * Adds an edit to the log, and trims the history, in which routine edits do not count. The newest entry is kept whatever its size, so
 * the last edit can always be undone.
 */
export function withEditLogged(log: EditLog, origin: NodeId, edit: Edit, epoch: number): EditLog {
  const newest = HistoryEntry$({ epoch, origin, remark: edit.remark })
  let history: List<HistoryEntry> = List.of<HistoryEntry>()
  let bytes: number = 0
  let counted: number = 0
  for (const entry of withEntry(log.history, newest).items) {
    if (size(history) !== 0) {
      bytes = int(bytes + entry.remark.bytes, '68:33')
    }
    if (counted < longestHistory && bytes <= mostHistoryBytes) {
      history = append(history, entry)
    }
    if (!isRoutine(entry)) {
      counted = int(counted + 1, '70:42')
    }
  }
  return EditLog$({
    receipts: merge(log.receipts, mapOf<NodeId, Receipt>([[origin, Receipt$({ token: edit.token, epoch })]])),
    history,
  })
}
