// Written by `npm run gen` from spec/cluster/provenance.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import {
  among,
  emptySet,
  keepKeys,
  keepPairs,
  keysOf,
  meets,
  pairs,
  size,
  subset,
  valuesOf,
} from '../../src/core/ops.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, setOf } from '../../src/core/value.ts'

/**
 * Which of the members' state folders belong to this cluster. Revisions (`cluster/revisions`) order the configurations of one cluster,
 * and say nothing about those of another.
 *
 * A cluster is identified by a random value that its first CIB gets, and that every change inherits. That shows whether two folders
 * belong together. To show which one is foreign, each folder also records the files under which it last served, its *home*.
 * Where the evidence decides nothing, the ring waits for more members or for the operator.
 *
 * cluster/models/life-cycle checks that a foreign folder never wins (`ownCibOnly`), and that a node does not return to its first CIB
 * after damage (`neverFirstAgain`).
 */

/**
 * `name` is `totem.cluster_name`. The other fields are digests: of the ring's keys, of the nodelist, and of the names of the resources
 * in the first CIB. That last one is empty if there are none.
 */
export type Home = Rec & {
  readonly name: string
  readonly keys: SortedSet<string>
  readonly nodes: string
  readonly firstCib: string
}

/**
 * How a folder's home compares with the node's present files. `NoHome`: it has none, being new or of an earlier release.
 * `OtherNodes`: only the nodelist differs. `Moved`: the name or the key does. `FarMoved`: so does another of these three.
 */
export type Fit = 'AtHome' | 'NoHome' | 'OtherNodes' | 'Moved' | 'FarMoved'

/**
 * `NoCib`: the node has only its first CIB. `LostCib`: likewise, but it once had another. `FirstCibUsed`: a quorate ring has used a
 * first CIB. `ChangedCib`: the CIB has been changed since.
 */
export type Holding = 'NoCib' | 'LostCib' | 'FirstCibUsed' | 'ChangedCib'

/**
 * A member's account of its folder. `cluster` is empty if the CIB is too old to have an identity. `nodes` are the ring nodes of that CIB.
 */
export type Provenance = Rec & {
  readonly cluster: string
  readonly holding: Holding
  readonly fit: Fit
  readonly firstCib: string
  readonly nodes: SortedSet<NodeId>
}

export const HomeShape: RecordShape = {
  kind: 'record',
  name: 'Home',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'keys', shape: { kind: 'set', of: { kind: 'text' } } },
    { name: 'nodes', shape: { kind: 'text' } },
    { name: 'firstCib', shape: { kind: 'text' } },
  ],
}

export const FitShape: EnumShape = {
  kind: 'enum',
  name: 'Fit',
  cases: [
    { name: 'AtHome', fields: [] },
    { name: 'NoHome', fields: [] },
    { name: 'OtherNodes', fields: [] },
    { name: 'Moved', fields: [] },
    { name: 'FarMoved', fields: [] },
  ],
}

export const HoldingShape: EnumShape = {
  kind: 'enum',
  name: 'Holding',
  cases: [
    { name: 'NoCib', fields: [] },
    { name: 'LostCib', fields: [] },
    { name: 'FirstCibUsed', fields: [] },
    { name: 'ChangedCib', fields: [] },
  ],
}

export const ProvenanceShape: RecordShape = {
  kind: 'record',
  name: 'Provenance',
  tag: false,
  fields: [
    { name: 'cluster', shape: { kind: 'text' } },
    { name: 'holding', shape: HoldingShape },
    { name: 'fit', shape: FitShape },
    { name: 'firstCib', shape: { kind: 'text' } },
    { name: 'nodes', shape: { kind: 'set', of: { kind: 'node' } } },
  ],
}

const Fit$Moved$FarMoved = setOf<Fit>(['Moved', 'FarMoved'])
const Holding$FirstCibUsed$ChangedCib = setOf<Holding>(['FirstCibUsed', 'ChangedCib'])

/** `named` is the CIB's property `cluster-name`, which is the only evidence in a folder without a home. */
export function fitOf(recorded: Home | null, now: Home, named: string): Fit {
  if (recorded === null) return named === '' || now.name === '' || named === now.name ? 'NoHome' : 'Moved'
  return fitAfter(recorded.name !== now.name, !meets(recorded.keys, now.keys), recorded.nodes !== now.nodes)
}

export function fitAfter(renamed: boolean, rekeyed: boolean, relisted: boolean): Fit {
  return !renamed && !rekeyed
    ? relisted ? 'OtherNodes' : 'AtHome'
    : relisted || renamed && rekeyed ? 'FarMoved' : 'Moved'
}

export function hasMoved(one: Provenance): boolean {
  return among<Fit>(one.fit, 'Moved', 'FarMoved')
}

export function hasCib(one: Provenance): boolean {
  return among<Holding>(one.holding, 'FirstCibUsed', 'ChangedCib')
}

/**
 * Whether `one` has nothing to defend against `other`. Nodes that have lost their disks may have started again from the first CIB,
 * and then take the CIB of a node that still has it.
 */
export function yields(one: Provenance, other: Provenance): boolean {
  return one.cluster === '' || one.holding !== 'ChangedCib' && one.fit === 'NoHome'
    ? !hasMoved(other)
    : one.holding !== 'ChangedCib' && other.fit === 'AtHome' && among<string>(one.firstCib, '', other.firstCib)
}

export function related(a: Provenance, b: Provenance): boolean {
  return a.cluster === b.cluster || yields(a, b) || yields(b, a)
}

export function allRelated(folders: SortedMap<NodeId, Provenance>): boolean {
  return valuesOf(folders).items.every(a => valuesOf(folders).items.every(b => related(a, b)))
}

/**
 * The members whose revisions are compared, or none if the ring must wait. `established` are the members of a running cluster, and
 * `listed` is the number of nodes in the nodelist.
 */
export function rightful(
  folders: SortedMap<NodeId, Provenance>,
  established: SortedSet<NodeId>,
  listed: number,
): SortedSet<NodeId> {
  const blank = setOf<NodeId>(pairs(folders).filter(([n, one]) => one.holding === 'NoCib').map(([n, one]) => n))
  const founders = 2 * size(blank) > listed || 2 * size(blank) === listed && size(folders) >= listed
    ? blank
    : emptySet<NodeId>()
  const majority = setOf<NodeId>(
    pairs(folders).filter(([n2, one2]) => isConfirmed(one2, folders, listed)).map(([n2, one2]) => n2),
  )
  let pool: SortedMap<NodeId, Provenance> = keepPairs(folders, (n3, one3) => one3.holding !== 'LostCib')
  for (const preferred of List.of<SortedSet<NodeId>>(
    established,
    setOf<NodeId>(pairs(pool).filter(([n4, one4]) => one4.fit === 'AtHome').map(([n4, one4]) => n4)),
    majority,
    founders,
  ).items) {
    if (!allRelated(pool) && meets(preferred, keysOf(pool))) {
      pool = keepPairs(pool, (n5, one5) => keepKeys(pool, preferred).values.some(other => related(one5, other)))
    }
  }
  if (meets(established, keysOf(pool))) {
    return setOf<NodeId>(pairs(pool).filter(([n6, one6]) => one6.fit !== 'FarMoved').map(([n6, one6]) => n6))
  }
  const unconfirmed = !meets(majority, keysOf(pool)) && pool.values.every(one7 => hasMoved(one7))
  const damaged = folders.values.some(one8 => one8.holding === 'LostCib')
  const fallsBack = damaged && 2 * size(blank) <= listed && !pool.values.some(one9 => hasCib(one9))
  return unconfirmed || fallsBack || !allRelated(pool) ? emptySet<NodeId>() : keysOf(pool)
}

/**
 * Whether most nodes have folders of this cluster, as after a change of its name or key during a shutdown. If more has changed, all its
 * nodes must be here: some of them alone may be old machines in a new cluster.
 */
export function isConfirmed(one: Provenance, folders: SortedMap<NodeId, Provenance>, listed: number): boolean {
  const kin = setOf<NodeId>(
    pairs(folders).filter(([n, other]) => hasCib(other) && other.cluster === one.cluster).map(([n, other]) => n),
  )
  return 2 * size(kin) > listed && (one.fit !== 'FarMoved' || subset(one.nodes, kin) || size(kin) >= listed)
}
