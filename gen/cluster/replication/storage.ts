// Written by `npm run gen` from spec/cluster/replication/storage.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import type { Rec } from '../../../src/core/value.ts'
import type { ClusterRequest } from '../../cluster/messages.ts'
import { type Ring, RingShape } from '../../totem/types.ts'

/**
 * Changes of the configuration while a member's disk is full. A failing disk counts as a full one without a reserve.
 *
 * A node with a full disk keeps running. It stores its state in a preallocated reserve, which also has space for small edits. Before a
 * large edit, and before any edit while a disk is known to be full, the sender asks all members whether they can store it
 * (`SpaceWanted`). If one cannot, the edit is refused without being sent.
 *
 * A configuration may still not fit: the disk can fill up after that check, and a new ring can bring a newer CIB. The member then holds
 * the configuration only in memory, and answers changes with `NotStored` instead of `Applied`, so that they are not acknowledged.
 *
 * `DiskFills` and `DiskIsFull` (cluster/models/full-disk) check that every member has stored an acknowledged edit
 * (`acknowledgedIsStored`), that a refused one has no effect (`refusedHadNoEffect`), and that one which cannot fit is never applied
 * (`neverOnlyInMemory`).
 */

/** Identifies a request on one ring. */
export type RequestKey = Rec & { readonly ring: Ring; readonly asker: NodeId; readonly id: number }

/** From the runtime: this node's disk has become full, or has space again. */
export type DiskChanged = Rec & { readonly kind: 'DiskChanged'; readonly full: boolean }

/** Asks the runtime whether it could store a configuration that is larger by `bytes`. */
export type CheckSpace = Rec & { readonly kind: 'CheckSpace'; readonly request: RequestKey; readonly bytes: number }

export type SpaceChecked = Rec & {
  readonly kind: 'SpaceChecked'
  readonly request: RequestKey
  readonly enough: boolean
}

/** Asks the runtime whether the current configuration is on disk. The answer waits for a save in progress. */
export type CheckStored = Rec & { readonly kind: 'CheckStored'; readonly request: RequestKey }

export type StoredChecked = Rec & {
  readonly kind: 'StoredChecked'
  readonly request: RequestKey
  readonly stored: boolean
}

/**
 * Comes before the `RequestAnswered` to a change for which the disk of `node` has no space. `refused`: it will never take effect.
 */
export type NoSpace = Rec & {
  readonly kind: 'NoSpace'
  readonly id: number
  readonly node: NodeId
  readonly refused: boolean
}

export const RequestKeyShape: RecordShape = {
  kind: 'record',
  name: 'RequestKey',
  tag: false,
  fields: [
    { name: 'ring', shape: RingShape },
    { name: 'asker', shape: { kind: 'node' } },
    { name: 'id', shape: { kind: 'int' } },
  ],
}

export const DiskChangedShape: RecordShape = {
  kind: 'record',
  name: 'DiskChanged',
  tag: true,
  fields: [{ name: 'full', shape: { kind: 'bool' } }],
}

export const CheckSpaceShape: RecordShape = {
  kind: 'record',
  name: 'CheckSpace',
  tag: true,
  fields: [{ name: 'request', shape: RequestKeyShape }, { name: 'bytes', shape: { kind: 'int' } }],
}

export const SpaceCheckedShape: RecordShape = {
  kind: 'record',
  name: 'SpaceChecked',
  tag: true,
  fields: [{ name: 'request', shape: RequestKeyShape }, { name: 'enough', shape: { kind: 'bool' } }],
}

export const CheckStoredShape: RecordShape = {
  kind: 'record',
  name: 'CheckStored',
  tag: true,
  fields: [{ name: 'request', shape: RequestKeyShape }],
}

export const StoredCheckedShape: RecordShape = {
  kind: 'record',
  name: 'StoredChecked',
  tag: true,
  fields: [{ name: 'request', shape: RequestKeyShape }, { name: 'stored', shape: { kind: 'bool' } }],
}

export const NoSpaceShape: RecordShape = {
  kind: 'record',
  name: 'NoSpace',
  tag: true,
  fields: [
    { name: 'id', shape: { kind: 'int' } },
    { name: 'node', shape: { kind: 'node' } },
    { name: 'refused', shape: { kind: 'bool' } },
  ],
}

/** An edit of at most this many bytes fits into an unused reserve. */
export const largestUncheckedEdit: number = 16384

export function changesConfiguration(order: ClusterRequest): boolean {
  return order.kind === 'Revise' || order.kind === 'Configure' || order.kind === 'SetStandby'
}
