// Written by `npm run gen` from spec/cluster/planner/rivals.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import {
  alter,
  emptySet,
  given,
  has,
  keepKeys,
  only,
  pairs,
  put,
  size,
  toSet,
  union,
  valuesOf,
  without,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { type SortedMap, type SortedSet, setOf } from '../../../src/core/value.ts'
import { type Cluster, ringNodesOf, satellitesOf } from '../../cluster/messages.ts'
import { isOnline } from '../../cluster/peers.ts'
import { type Step, withPredecessors } from '../../cluster/steps.ts'

/**
 * Keeps a split of the ring from getting a healthy satellite fenced.
 *
 * A partition that has no majority of the ring nodes may have a *rival*: the other half of a pair also has quorum, and may be the
 * satellite's parent. Its silence then proves nothing. So a partition fences the absent ring nodes first, and the controller of the one
 * that survives gives the satellite a new grace period. `RemotePairSplits` (cluster/models/remote-splits) checks that.
 */

const file = 'spec/cluster/planner/rivals.mu'
const { itemAt, valueAt } = partialOps(file)

/** The absent ring nodes, unless they are fewer than the members. */
export function rivalsIn(cluster: Cluster): SortedSet<NodeId> {
  const ringNodes = ringNodesOf(cluster)
  const absent = only(ringNodes, n => !isOnline(itemAt(cluster.cib.nodes, valueAt(cluster.hosts, n, '14:76'), '14:58')))
  return 2 * size(absent) >= size(ringNodes) ? absent : emptySet<NodeId>()
}

/** The steps that switch off or reboot these nodes. */
export function fencingsOf(
  steps: SortedMap<number, Step>,
  cluster: Cluster,
  nodes: SortedSet<NodeId>,
): SortedSet<number> {
  const hosts = toSet(valuesOf(keepKeys(cluster.hosts, nodes)))
  return setOf<number>(
    pairs(steps).filter(
      ([id, s]) => given(s.deed, it => it.kind === 'Fences' ? has(hosts, it.host) && it.action !== 'on' : false)
    ).map(([id, s]) => id),
  )
}

/** Orders the fencing of the satellites that are offline after that of the rivals. */
export function fencingRivalsFirst(steps: SortedMap<number, Step>, cluster: Cluster): SortedMap<number, Step> {
  let steps2: SortedMap<number, Step> = steps
  const missing = only(
    satellitesOf(cluster),
    n => !isOnline(itemAt(cluster.cib.nodes, valueAt(cluster.hosts, n, '33:89'), '33:71')),
  )
  if (size(missing) === 0) {
    return steps2
  }
  const ofSatellites = fencingsOf(steps2, cluster, missing)
  const ofRivals = fencingsOf(steps2, cluster, rivalsIn(cluster))
  for (const id of ofRivals.items) {
    steps2 = put(
      steps2,
      id,
      alter(valueAt(steps2, id, '38:24'), { after: without(valueAt(steps2, id, '38:43').after, ofSatellites) }),
    )
  }
  for (const id2 of without(ofSatellites, withPredecessors(steps2, ofRivals)).items) {
    steps2 = put(
      steps2,
      id2,
      alter(valueAt(steps2, id2, '40:5'), { after: union(valueAt(steps2, id2, '40:24').after, ofRivals) }),
    )
  }
  return steps2
}
