// Written by `npm run gen` from spec/cluster/roster.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import {
  concat,
  drop,
  dropKeys,
  emptySet,
  given,
  has,
  indices,
  keepKeys,
  keysOf,
  mapValues,
  merge,
  pairs,
  size,
  take,
  toSet,
  union,
  valuesOf,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, compare, maker, mapOf, setOf } from '../../src/core/value.ts'
import type { Roster } from '../cluster/nodelist.ts'
import { nodeHistoryOf } from '../cluster/outcomes.ts'
import { activeIn, isOnline } from '../cluster/peers.ts'
import { type Cib, type History, type NodeEntry, NodeEntryShape } from '../policy/cib.ts'
import type { Options } from '../policy/state.ts'
import { optionsOf } from '../policy/unpack/options.ts'

/** Maintains the mapping from node ids to the CIB's nodes as `cluster/nodelist` adds and removes nodes. */

const file = 'spec/cluster/roster.mu'
const { itemAt, valueAt } = partialOps(file)

/** The nodes of a CIB, and the index among them of each node id. */
export type NodeMapping = Rec & { readonly nodes: List<NodeEntry>; readonly hosts: SortedMap<NodeId, number> }

export const NodeMappingShape: RecordShape = {
  kind: 'record',
  name: 'Seating',
  source: 'NodeMapping',
  tag: false,
  fields: [
    { name: 'nodes', shape: { kind: 'list', of: NodeEntryShape } },
    { name: 'hosts', shape: { kind: 'map', key: { kind: 'node' }, of: { kind: 'int' } } },
  ],
}

const Roster$ = maker<Roster>('quorate', 'started', 'names', 'gone', 'active', 'awake')
const NodeMapping$ = maker<NodeMapping>('nodes', 'hosts')

/** The input for `cluster/nodelist`: quorum, the nodes' names, and the absent nodes that can safely be removed. */
export function rosterOf(
  cib: Cib,
  hosts: SortedMap<NodeId, number>,
  members: SortedSet<NodeId>,
  started: boolean = true,
): Roster {
  return Roster$({
    quorate: cib.quorate,
    started,
    names: mapValues(hosts, h => itemAt(cib.nodes, h, '19:17').name),
    gone: setOf<NodeId>(
      pairs(dropKeys(hosts, members)).filter(
        ([n, h2]) => runsNothing(itemAt(cib.nodes, h2, '20:61'), optionsOf(cib))
      ).map(([n, h2]) => n),
    ),
    active: union(
      without(members, keysOf(hosts)),
      setOf<NodeId>(
        pairs(hosts).filter(([n2, h3]) => itemAt(cib.nodes, h3, '18:65').peer !== null && mayRunAny(cib, h3)).map(
          ([n2, h3]) => n2
        ),
      ),
    ),
    awake: emptySet<NodeId>(),
  })
}

/** Whether a node is online, or would be fenced before all its resources ran elsewhere. */
export function mayRunAny(cib: Cib, host: number): boolean {
  const node = itemAt(cib.nodes, host, '25:14')
  if (isOnline(node)) {
    return true
  }
  const options = optionsOf(cib)
  return !runsNothing(node, options) || options.fencing && size(activeIn(nodeHistoryOf(node))) !== 0
}

/**
 * Whether an absent node is assumed to run no resources: it was fenced, it shut down, or the cluster would not fence it anyway.
 */
export function runsNothing(node: NodeEntry, options: Options): boolean {
  return !options.fencing || given(node.peer, it => it !== null ? it.expected === 'down' : !options.startupFencing)
}

/** Adds and removes nodes. If the CIB already has an entry with a new node's name, that entry is kept. */
export function withNodesChanged(
  before2: NodeMapping,
  added: SortedMap<NodeId, NodeEntry>,
  removed: SortedSet<NodeId>,
): NodeMapping {
  const vacated = toSet(valuesOf(keepKeys(before2.hosts, removed)))
  let nodes: List<NodeEntry> = new List<NodeEntry>(
    indices(before2.nodes).items.filter(h => !has(vacated, h)).map(h => itemAt(before2.nodes, h, '42:16')),
  )
  for (const entry of added.values) {
    if (!nodes.items.some(e => e.name === entry.name)) {
      const at2 = size(new List<NodeEntry>(nodes.items.filter(e2 => compare(e2.name, entry.name) < 0)))
      nodes = concat(concat(take(nodes, at2), List.of<NodeEntry>(entry)), drop(nodes, at2))
    }
  }
  const hostByName = mapOf<string, number>(
    indices(nodes).items.map(h2 => [itemAt(nodes, h2, '49:22').name, h2] as const),
  )
  const stay = mapValues(
    dropKeys(before2.hosts, removed),
    h3 => valueAt(hostByName, itemAt(before2.nodes, h3, '50:30').name, '50:19'),
  )
  return NodeMapping$({
    nodes,
    hosts: merge(stay, mapValues(added, entry2 => valueAt(hostByName, entry2.name, '51:55'))),
  })
}
