// Written by `npm run gen` from spec/cluster/replication/introductions.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { mapValues } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import type { Rec, SortedMap, SortedSet } from '../../../src/core/value.ts'
import { type NodelistFile, NodelistFileShape, type Rejection, RejectionShape } from '../../cluster/identity.ts'
import { type Cluster, ClusterShape } from '../../cluster/messages.ts'
import { type Home, HomeShape } from '../../cluster/provenance.ts'

/**
 * The members' introductions on a new ring, which apply the rules of `cluster/identity` and `cluster/provenance`.
 *
 * Each member multicasts an `Introduction` before its `RevisionOffer`, so no further round is needed. With the last offer, all
 * members decide alike who must leave, whose revisions count, and which name each id has.
 * The controller gets the corrected CIB at once, also without quorum. The correction becomes a revision when the ring has quorum.
 */

const file = 'spec/cluster/replication/introductions.mu'
const { itemAt } = partialOps(file)

/**
 * What a node knows of itself. `cluster` identifies the cluster of its current CIB, and `named` is that CIB's `cluster-name`.
 * `damaged`: the state folder shows that a stored state was lost.
 */
export type Description = Rec & {
  readonly file: NodelistFile
  readonly home: Home
  readonly cluster: string
  readonly named: string
  readonly damaged: boolean
}

/**
 * From the runtime: before the first ring, and whenever a field changes. A node without a description takes names and folders as given.
 */
export type Described = Rec & { readonly kind: 'Described'; readonly description: Description }

/** From the store at startup, and to it. */
export type HomeLoaded = Rec & { readonly kind: 'HomeLoaded'; readonly home: Home }

export type SaveHome = Rec & { readonly kind: 'SaveHome'; readonly home: Home }

export type KeptNamesLoaded = Rec & { readonly kind: 'KeptNamesLoaded'; readonly kept: SortedMap<NodeId, string> }

export type SaveKeptNames = Rec & { readonly kind: 'SaveKeptNames'; readonly kept: SortedMap<NodeId, string> }

/** From the operator: the CIB for a ring that has none of its own. It needs quorum. */
export type SupplyCib = Rec & { readonly kind: 'SupplyCib'; readonly cluster: Cluster }

/** To the runtime, like the rest below: a member leaves the ring. Nothing happens until it has. */
export type TurnedAway = Rec & { readonly kind: 'TurnedAway'; readonly node: NodeId; readonly why: Rejection }

/** No member's CIB can be trusted. Nothing happens until another member or the operator supplies one. */
export type CibWanted = Rec & { readonly kind: 'CibWanted' }

/** The names of the CIB's nodes before and after a correction. `dropped` are entries that belonged to no id. */
export type NodesCorrected = Rec & {
  readonly kind: 'NodesCorrected'
  readonly before: SortedMap<NodeId, string>
  readonly after: SortedMap<NodeId, string>
  readonly dropped: SortedSet<string>
}

export const DescriptionShape: RecordShape = {
  kind: 'record',
  name: 'Description',
  tag: false,
  fields: [
    { name: 'file', shape: NodelistFileShape },
    { name: 'home', shape: HomeShape },
    { name: 'cluster', shape: { kind: 'text' } },
    { name: 'named', shape: { kind: 'text' } },
    { name: 'damaged', shape: { kind: 'bool' } },
  ],
}

export const DescribedShape: RecordShape = {
  kind: 'record',
  name: 'Described',
  tag: true,
  fields: [{ name: 'description', shape: DescriptionShape }],
}

export const HomeLoadedShape: RecordShape = {
  kind: 'record',
  name: 'HomeLoaded',
  tag: true,
  fields: [{ name: 'home', shape: HomeShape }],
}

export const SaveHomeShape: RecordShape = {
  kind: 'record',
  name: 'SaveHome',
  tag: true,
  fields: [{ name: 'home', shape: HomeShape }],
}

export const KeptNamesLoadedShape: RecordShape = {
  kind: 'record',
  name: 'KeptNamesLoaded',
  tag: true,
  fields: [{ name: 'kept', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } } }],
}

export const SaveKeptNamesShape: RecordShape = {
  kind: 'record',
  name: 'SaveKeptNames',
  tag: true,
  fields: [{ name: 'kept', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } } }],
}

export const SupplyCibShape: RecordShape = {
  kind: 'record',
  name: 'SupplyCib',
  tag: true,
  fields: [{ name: 'cluster', shape: ClusterShape }],
}

export const TurnedAwayShape: RecordShape = {
  kind: 'record',
  name: 'TurnedAway',
  tag: true,
  fields: [{ name: 'node', shape: { kind: 'node' } }, { name: 'why', shape: RejectionShape }],
}

export const CibWantedShape: RecordShape = { kind: 'record', name: 'CibWanted', tag: true, fields: [] }

export const NodesCorrectedShape: RecordShape = {
  kind: 'record',
  name: 'NodesCorrected',
  tag: true,
  fields: [
    { name: 'before', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } } },
    { name: 'after', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'text' } } },
    { name: 'dropped', shape: { kind: 'set', of: { kind: 'text' } } },
  ],
}

export function namesIn(cluster: Cluster): SortedMap<NodeId, string> {
  return mapValues(cluster.hosts, h => itemAt(cluster.cib.nodes, h, '39:54').name)
}
