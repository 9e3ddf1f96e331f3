// Written by `npm run gen` from spec/cluster/previous-release.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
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
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { type SortedMap, type SortedSet, setOf } from '../../src/core/value.ts'
import { type Cluster, ringNodesOf, satellitesOf } from '../cluster/messages.ts'
import { isOnline } from '../cluster/peers.ts'
import { type Step, withPredecessors } from '../cluster/steps.ts'

/**
 * Everything that serves members of release 0.8.0, which has protocol 12. A ring with such a member must decide as that does (see
 * `cluster/versions`). Other modules only pass `hasPreviousRelease` on to these functions, as
 * src/spec-loader/previous-release.test.ts checks.
 */

const file = 'spec/cluster/previous-release.mu'
const { itemAt, valueAt } = partialOps(file)

/**
 * The attribute with the ids of the nodes that a member has last seen with sbd. Release 0.8.0 ignores the daemon of a node that it lacks.
 */
export const sbdIdsAttribute: string = '#sbd-nodes'

export function isPreviousProtocol(protocol: number): boolean {
  return protocol < 13
}

/**
 * Release 0.8.0 takes the absent ring nodes for possible parents of satellites unless they are fewer than the members, even if they
 * have no authority.
 */
export function presumedRivals(hasPreviousRelease: boolean, cluster: Cluster): SortedSet<NodeId> {
  if (!hasPreviousRelease) {
    return emptySet<NodeId>()
  }
  const ringNodes = ringNodesOf(cluster)
  const absent = only(ringNodes, n => !isOnline(itemAt(cluster.cib.nodes, valueAt(cluster.hosts, n, '19:76'), '19:58')))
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

/** Orders the fencing of the satellites that are offline after that of the presumed rivals. */
export function fencingRivalsFirst(
  steps: SortedMap<number, Step>,
  hasPreviousRelease: boolean,
  cluster: Cluster,
): SortedMap<number, Step> {
  let steps2: SortedMap<number, Step> = steps
  if (!hasPreviousRelease) {
    return steps2
  }
  const missing = only(
    satellitesOf(cluster),
    n => !isOnline(itemAt(cluster.cib.nodes, valueAt(cluster.hosts, n, '39:89'), '39:71')),
  )
  if (size(missing) === 0) {
    return steps2
  }
  const ofSatellites = fencingsOf(steps2, cluster, missing)
  const ofRivals = fencingsOf(steps2, cluster, presumedRivals(hasPreviousRelease, cluster))
  for (const id of ofRivals.items) {
    steps2 = put(
      steps2,
      id,
      alter(valueAt(steps2, id, '44:24'), { after: without(valueAt(steps2, id, '44:43').after, ofSatellites) }),
    )
  }
  for (const id2 of without(ofSatellites, withPredecessors(steps2, ofRivals)).items) {
    steps2 = put(
      steps2,
      id2,
      alter(valueAt(steps2, id2, '46:5'), { after: union(valueAt(steps2, id2, '46:24').after, ofRivals) }),
    )
  }
  return steps2
}
