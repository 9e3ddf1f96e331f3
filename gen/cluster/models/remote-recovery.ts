// Written by `npm run gen` from spec/cluster/models/remote-recovery.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { alter, concat } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { mapOf } from '../../../src/core/value.ts'
import type { Cluster } from '../../cluster/messages.ts'
import { set, value } from '../../cluster/models/cibs.ts'
import { grouped } from '../../cluster/models/recovery.ts'
import type { Value } from '../../policy/values.ts'

/** Recovery hints on a satellite, for the group of `cluster/models/recovery`. */

const file = 'spec/cluster/models/remote-recovery.mu'
const { itemAt, replaceAt } = partialOps(file)

export function groupedOnSatellite(): Cluster {
  let cluster: Cluster = alter(grouped(), { hosts: mapOf<NodeId, number>([[1, 0], [3, 1]]) })
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      nodes: replaceAt(
        cluster.cib.nodes,
        0,
        alter(itemAt(cluster.cib.nodes, 0, '22:3'), {
          permanent: concat(
            itemAt(cluster.cib.nodes, 0, '22:37').permanent,
            set(mapOf<string, Value>([['#satellite', value('true', null, null)]])),
          ),
        }),
        '22:3',
      ),
    }),
  })
  return cluster
}
