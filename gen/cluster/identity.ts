// Written by `npm run gen` from spec/cluster/identity.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import {
  alter,
  append,
  concat,
  dropKeys,
  emptyMap,
  first,
  get,
  has,
  includes,
  indices,
  keepKeys,
  keepPairs,
  keysOf,
  mapValues,
  merge,
  only,
  pairs,
  put,
  size,
  sortBy,
  take,
  union,
  valuesOf,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import type { Roster } from '../cluster/nodelist.ts'
import type { NodeMapping } from '../cluster/roster.ts'
import type { FailCountEntry, NodeEntry, Promotion } from '../policy/cib.ts'
import { isSatellite } from '../policy/unpack/nodes.ts'
import { type NameValueSet, type Rule, type Value, ValueShape } from '../policy/values.ts'

/**
 * Which machine is which node. The ring knows a machine by its node id, whereas constraints, agents and fence devices know it by the
 * name of its entry in the CIB. This module relates the two, with the nodelist of corosync.conf as the authority.
 *
 * Invariant: every machine is exactly one node of the CIB, and fencing that node acts on that machine. cluster/models/life-cycle checks
 * it as `oneNodeEach` and `fencesThatMachine`.
 *
 * 1. A member has the name that its own nodelist gives it. It keeps its id and name until it has shut down or has been fenced, whatever
 * the files say meanwhile. A newcomer that claims either is turned away (`rejections`).
 * 2. Any other id has the name from the members' files with the highest `config_version` (`agreedNames`).
 * 3. Every CIB is corrected to these names before it is used (`reconciled`).
 * 4. Release 0.4.2 let the CIB's name of a node differ from the nodelist's, and constraints and fence devices use the former. Such a
 * node keeps that name for as long as the nodelist's stays as it is (`KeptNames`).
 *
 * The first rule rests on the members' memory. After all of them have restarted, it holds for each machine of the stored CIB (`displaced`).
 */

const file = 'spec/cluster/identity.mu'
const { itemAt, replaceAt, valueAt } = partialOps(file)

/**
 * A node of a nodelist. `key` is its name in lower case, and `id` its attribute `#id`. A node is `unnamed` if the file has only its IP
 * address, which then serves as its name unless the CIB has another for that id. A node with a kept name counts as `unnamed` too.
 */
export type NodeName = Rec & {
  readonly name: string
  readonly key: string
  readonly id: Value
  readonly unnamed: boolean
  readonly satellite: boolean
}

/** The nodelist of one corosync.conf. `version` is `totem.config_version`. */
export type NodelistFile = Rec & {
  readonly version: number
  readonly dynamic: boolean
  readonly names: SortedMap<NodeId, NodeName>
}

/**
 * A member's knowledge of names. `witnessed` holds the machines that were members and may still run resources. `established`: its
 * daemon has been in a quorate cluster whose startup wait was over.
 */
export type Naming = Rec & {
  readonly file: NodelistFile
  readonly witnessed: SortedMap<NodeId, NodeName>
  readonly established: boolean
}

/**
 * Why a member must leave. `IdInUse`, `NameInUse`: another machine has its id or its name. `OutdatedFile`: a newer nodelist gives it
 * another name.
 */
export type Rejection =
  | Rec & { readonly kind: 'IdInUse'; readonly name: string }
  | Rec & { readonly kind: 'NameInUse'; readonly node: NodeId }
  | Rec & { readonly kind: 'OutdatedFile'; readonly name: string }

export const NodeNameShape: RecordShape = {
  kind: 'record',
  name: 'NodeName',
  tag: false,
  fields: [
    { name: 'name', shape: { kind: 'text' } },
    { name: 'key', shape: { kind: 'text' } },
    { name: 'id', shape: ValueShape },
    { name: 'unnamed', shape: { kind: 'bool' } },
    { name: 'satellite', shape: { kind: 'bool' } },
  ],
}

export const NodelistFileShape: RecordShape = {
  kind: 'record',
  name: 'NodelistFile',
  tag: false,
  fields: [
    { name: 'version', shape: { kind: 'int' } },
    { name: 'dynamic', shape: { kind: 'bool' } },
    { name: 'names', shape: { kind: 'map', key: { kind: 'node' }, of: NodeNameShape } },
  ],
}

export const NamingShape: RecordShape = {
  kind: 'record',
  name: 'Naming',
  tag: false,
  fields: [
    { name: 'file', shape: NodelistFileShape },
    { name: 'witnessed', shape: { kind: 'map', key: { kind: 'node' }, of: NodeNameShape } },
    { name: 'established', shape: { kind: 'bool' } },
  ],
}

export const RejectionShape: EnumShape = {
  kind: 'enum',
  name: 'Rejection',
  cases: [
    { name: 'IdInUse', fields: [{ name: 'name', shape: { kind: 'text' } }] },
    { name: 'NameInUse', fields: [{ name: 'node', shape: { kind: 'node' } }] },
    { name: 'OutdatedFile', fields: [{ name: 'name', shape: { kind: 'text' } }] },
  ],
}

const NameInUse$ = maker<Rejection>('kind', 'node')
const IdInUse$ = maker<Rejection>('kind', 'name')
const OutdatedFile$ = maker<Rejection>('kind', 'name')
const NodeMapping$ = maker<NodeMapping>('nodes', 'hosts')
const Known$ = maker<Rule>('kind', 'holds')
const NameValueSet$ = maker<NameValueSet>('rule', 'values')
const NodeEntry$ = maker<NodeEntry>('name', 'permanent', 'transient', 'failures', 'promotions', 'health', 'peer')
const Value$ = maker<Value>('text', 'truth', 'score', 'ms', 'number', 'thousandths')

export function differ(one: NodeName, other: NodeName): boolean {
  return one.key !== other.key && !one.unnamed && !other.unnamed
}

export function ownNames(namings: SortedMap<NodeId, Naming>): SortedMap<NodeId, NodeName> {
  return mapValues(namings, (naming, n) => valueAt(naming.file.names, n, '43:59'))
}

/** The members that cannot stay on this ring. */
export function rejections(namings: SortedMap<NodeId, Naming>): SortedMap<NodeId, Rejection> {
  let found: SortedMap<NodeId, Rejection> = emptyMap<NodeId, Rejection>()
  for (const n of keysOf(namings).items) {
    const why = first(objectionsTo(n, valueAt(namings, n, '49:30'), valuesOf(dropKeys(namings, setOf<NodeId>([n])))))
    if (why !== null) {
      found = put(found, n, why)
    } else {}
  }
  const staying = ownNames(dropKeys(namings, keysOf(found)))
  for (const [n2, own] of pairs(staying)) {
    const m = first(
      new List<NodeId>(
        pairs(staying).filter(([m2, other]) => m2 < n2 && other.key === own.key).map(([m2, other]) => m2),
      ),
    )
    if (m !== null) {
      found = put(found, n2, NameInUse$({ kind: 'NameInUse', node: m }))
    } else {}
  }
  return found
}

export function objectionsTo(node: NodeId, naming: Naming, others: List<Naming>): List<Rejection> {
  const own = valueAt(naming.file.names, node, '61:13')
  const earlier = new List<NodeName>(
    others.items.filter(o => has(o.witnessed, node)).map(o => valueAt(o.witnessed, node, '62:18')),
  )
  if (earlier.items.some(one => !differ(one, own))) {
    return List.of<Rejection>()
  }
  let found: List<Rejection> = new List<Rejection>(
    earlier.items.map(one2 => IdInUse$({ kind: 'IdInUse', name: one2.name })),
  )
  if (naming.established) {
    return found
  }
  for (const other of others.items) {
    const listed = other.file.version >= naming.file.version ? other.file.names : emptyMap<NodeId, NodeName>()
    found = concat(
      found,
      new List<Rejection>(
        pairs(dropKeys(merge(listed, other.witnessed), setOf<NodeId>([node]))).filter(
          ([m, one3]) => one3.key === own.key
        ).map(([m, one3]) => NameInUse$({ kind: 'NameInUse', node: m })),
      ),
    )
    const one4 = get(listed, node)
    matched: {
      if (one4 !== null) {
        if (differ(one4, own) && other.file.version > naming.file.version) {
          found = append(found, OutdatedFile$({ kind: 'OutdatedFile', name: one4.name }))
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return found
}

/** Adds the candidates whose id and name are both free. */
export function withFreeNames(
  names: SortedMap<NodeId, NodeName>,
  candidates: SortedMap<NodeId, NodeName>,
): SortedMap<NodeId, NodeName> {
  let all: SortedMap<NodeId, NodeName> = names
  let taken: SortedSet<string> = setOf<string>(names.values.map(one => one.key))
  for (const [n, one2] of pairs(dropKeys(candidates, keysOf(names)))) {
    if (!has(taken, one2.key)) {
      all = put(all, n, one2)
    }
    taken = union(taken, setOf<string>([one2.key]))
  }
  return all
}

/** The members of a new ring, and the absent machines that any of them has witnessed. */
export function allWitnessed(namings: SortedMap<NodeId, Naming>): SortedMap<NodeId, NodeName> {
  let names: SortedMap<NodeId, NodeName> = ownNames(namings)
  for (const naming of namings.values) {
    names = withFreeNames(names, naming.witnessed)
  }
  return names
}

/** The name of each id. Where files of the same version disagree, the name in the CIB stays. */
export function agreedNames(
  witnessed: SortedMap<NodeId, NodeName>,
  files: List<NodelistFile>,
  cib: NodeMapping,
): SortedMap<NodeId, NodeName> {
  const newest = new List<SortedMap<NodeId, NodeName>>(
    files.items.filter(f => !files.items.some(other => other.version > f.version)).map(f => f.names),
  )
  let names: SortedMap<NodeId, NodeName> = witnessed
  for (const listed of newest.items) {
    names = withFreeNames(
      names,
      keepPairs(
        keepKeys(listed, keysOf(cib.hosts)),
        (n, one) => keyOf(itemAt(cib.nodes, valueAt(cib.hosts, n, '101:77'), '101:67')) === one.key,
      ),
    )
  }
  for (const listed2 of newest.items) {
    names = withFreeNames(names, listed2)
  }
  return names
}

/** The ids to which a nodelist gives another name than the CIB. */
export function misnamed(cib: NodeMapping, names: SortedMap<NodeId, NodeName>): SortedSet<NodeId> {
  return setOf<NodeId>(
    pairs(keepKeys(names, keysOf(cib.hosts))).filter(
      ([n, one]) => !one.unnamed && keyOf(itemAt(cib.nodes, valueAt(cib.hosts, n, '110:87'), '110:77')) !== one.key
    ).map(([n, one]) => n),
  )
}

/** The machines of a CIB that have lost their id to another name, and have no other id. */
export function displaced(cib: NodeMapping, names: SortedMap<NodeId, NodeName>): SortedMap<NodeId, NodeName> {
  const listed = setOf<string>(names.values.map(one => one.key))
  const entries = mapOf<NodeId, NodeEntry>(
    misnamed(cib, names).items.map(n => [n, itemAt(cib.nodes, valueAt(cib.hosts, n, '115:32'), '115:22')] as const),
  )
  return mapOf<NodeId, NodeName>(
    pairs(entries).filter(
      ([n2, entry]) => !has(listed, keyOf(entry)) && isSatellite(entry) === valueAt(names, n2, '119:64').satellite
    ).map(([n2, entry]) => [n2, alter(valueAt(names, n2, '117:8'), { name: entry.name, key: keyOf(entry) })] as const),
  )
}

/** The nodes whose entry a correction would rename, although it belongs to their id alone. */
export function renamable(cib: NodeMapping, names: SortedMap<NodeId, NodeName>): SortedMap<NodeId, string> {
  const differing = mapOf<NodeId, string>(
    pairs(keepKeys(names, keysOf(cib.hosts))).filter(
      ([n, one]) => !one.unnamed && itemAt(cib.nodes, valueAt(cib.hosts, n, '128:41'), '128:31').name !== one.name
    ).map(([n, one]) => [n, one.name] as const),
  )
  if (size(differing) === 0) {
    return emptyMap<NodeId, string>()
  }
  const places = entriesByNode(cib, names)
  return keepPairs(differing, (n2, name2) => get(places, n2) === valueAt(cib.hosts, n2, '132:74'))
}

/** Marks the names that yield to those of the CIB. */
export function withKept(
  names: SortedMap<NodeId, NodeName>,
  kept: SortedMap<NodeId, string>,
): SortedMap<NodeId, NodeName> {
  return merge(
    names,
    mapOf<NodeId, NodeName>(
      pairs(keepKeys(names, keysOf(kept))).filter(([n, one]) => valueAt(kept, n, '137:82') === one.name).map(
        ([n, one]) => [n, alter(one, { unnamed: true })] as const
      ),
    ),
  )
}

/** The names that yield to those of the CIB, as a member has marked them in its file. */
export function keptIn(file2: NodelistFile): SortedMap<NodeId, string> {
  return mapOf<NodeId, string>(
    pairs(file2.names).filter(([n, one]) => one.unnamed).map(([n, one]) => [n, one.name] as const),
  )
}

/**
 * The nodes that a reload would rename although they may run resources. Such a reload is refused. A partition without quorum may have
 * missed the removal of a node that its own file no longer lists, and it can learn of that only by admitting the id's next holder.
 */
export function renamedWhileActive(
  cib: NodeMapping,
  roster: Roster,
  before2: SortedMap<NodeId, NodeName>,
  after: SortedMap<NodeId, NodeName>,
): SortedSet<NodeId> {
  return only(
    without(misnamed(cib, after), without(roster.gone, roster.active)),
    n => !same(get(before2, n), get(after, n)) && (roster.quorate || has(before2, n)),
  )
}

/**
 * The block of a node's attributes with those that the scheduler defines. The block of a standby by command precedes it.
 */
export function builtInBlock(entry: NodeEntry): number {
  return first(
    new List<number>(
      indices(entry.permanent).items.filter(i => has(itemAt(entry.permanent, i, '153:64').values, '#uname')),
    ),
  ) ??
    0
}

export function builtInsOf(entry: NodeEntry): SortedMap<string, Value> {
  return itemAt(entry.permanent, builtInBlock(entry), '154:53').values
}

export function keyOf(entry: NodeEntry): string {
  return valueAt(builtInsOf(entry), '#uname', '155:36').text
}

/**
 * The name that an entry has in the CIB's text, which a correction leaves as it is. It is empty for a new entry.
 */
export function writtenName(entry: NodeEntry): string {
  return (get(builtInsOf(entry), '#written') ?? textual(entry.name)).text
}

/**
 * The entry of each id. Attributes belong to a machine, so an entry goes to the id that has its name. Failing that, it stays with its id.
 */
export function entriesByNode(cib: NodeMapping, names: SortedMap<NodeId, NodeName>): SortedMap<NodeId, number> {
  const byKey = mapOf<string, number>(
    indices(cib.nodes).items.map(h => [keyOf(itemAt(cib.nodes, h, '162:23')), h] as const),
  )
  const listed = setOf<string>(names.values.map(one => one.key))
  let places: SortedMap<NodeId, number> = mapOf<NodeId, number>(
    pairs(names).filter(
      ([n, one2]) => has(byKey, one2.key) &&
        isSatellite(itemAt(cib.nodes, valueAt(byKey, one2.key, '167:54'), '167:44')) === one2.satellite
    ).map(([n, one2]) => [n, valueAt(byKey, one2.key, '165:8')] as const),
  )
  for (const [n2, h2] of pairs(dropKeys(cib.hosts, keysOf(places)))) {
    const sameKind = !has(names, n2) ||
      valueAt(names, n2, '170:38').satellite === isSatellite(itemAt(cib.nodes, h2, '170:72'))
    if (sameKind && !has(listed, keyOf(itemAt(cib.nodes, h2, '171:27'))) && !includes(valuesOf(places), h2)) {
      places = put(places, n2, h2)
    }
  }
  return places
}

/**
 * The CIB's nodes, with one entry for each id and the right name in each. An entry that belongs to no id is dropped, since it could
 * be neither reached nor fenced. The `required` nodes are added if they are missing.
 */
export function reconciled(
  cib: NodeMapping,
  names: SortedMap<NodeId, NodeName>,
  required: SortedSet<NodeId>,
): NodeMapping {
  const places = entriesByNode(cib, names)
  let entries: SortedMap<NodeId, NodeEntry> = mapValues(places, h => itemAt(cib.nodes, h, '180:22'))
  for (const [n, one] of pairs(keepKeys(names, union(union(keysOf(places), keysOf(cib.hosts)), required)))) {
    if (!has(places, n)) {
      entries = put(entries, n, renamed(blankEntry(cib.nodes, one.satellite), one))
    } else if (get(cib.hosts, n) !== get(places, n) ||
      !one.unnamed && valueAt(entries, n, '184:74').name !== one.name) {
      entries = put(entries, n, renamed(valueAt(entries, n, '185:29'), one))
    }
  }
  if (size(entries) === size(cib.nodes) && same(entries, mapValues(cib.hosts, h2 => itemAt(cib.nodes, h2, '188:59')))) {
    return cib
  }
  const order = new List<NodeId>(sortBy(pairs(entries), ([n2, entry]) => [keyOf(entry)]).map(([n2, entry]) => n2))
  return NodeMapping$({
    nodes: new List<NodeEntry>(order.items.map(n3 => valueAt(entries, n3, '192:30'))),
    hosts: mapOf<NodeId, number>(indices(order).items.map(h3 => [itemAt(order, h3, '192:67'), h3] as const)),
  })
}

export function renamed(given2: NodeEntry, now: NodeName): NodeEntry {
  let entry: NodeEntry = alter(given2, { name: now.name })
  const block = builtInBlock(given2)
  entry = alter(entry, {
    permanent: replaceAt(
      entry.permanent,
      block,
      alter(itemAt(entry.permanent, block, '198:3'), {
        values: merge(
          builtInsOf(given2),
          mapOf<string, Value>(
            [['#uname', textual(now.key)], ['#id', now.id], ['#written', textual(writtenName(given2))]],
          ),
        ),
      }),
      '198:3',
    ),
  })
  return entry
}

export function blankEntry(others: List<NodeEntry>, satellite: boolean): NodeEntry {
  let builtIns: SortedMap<string, Value> = mapOf<string, Value>([['#kind', textual('cluster')]])
  if (satellite) {
    builtIns = mapOf<string, Value>([['#kind', textual('satellite')], ['#satellite', textual('true')]])
  }
  for (const other of take(others, 1).items) {
    const name2 = get(builtInsOf(other), '#cluster-name')
    if (name2 !== null) {
      builtIns = merge(builtIns, mapOf<string, Value>([['#cluster-name', name2], ['#site-name', name2]]))
    } else {}
  }
  const permanent = List.of<NameValueSet>(
    NameValueSet$({ rule: Known$({ kind: 'Known', holds: true }), values: builtIns }),
  )
  return NodeEntry$({
    name: '',
    permanent,
    transient: List.of<NameValueSet>(),
    failures: List.of<FailCountEntry>(),
    promotions: List.of<Promotion>(),
    health: List.of<Value>(),
    peer: null,
  })
}

export function textual(given2: string): Value {
  return Value$({ text: given2, truth: null, score: null, ms: null, number: null, thousandths: null })
}
