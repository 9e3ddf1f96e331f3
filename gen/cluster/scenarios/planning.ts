// Written by `npm run gen` from spec/cluster/scenarios/planning.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { alter, concat } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker, mapOf } from '../../../src/core/value.ts'
import type { Cluster } from '../../cluster/messages.ts'
import { monitored, promotable, set, sized, value } from '../../cluster/models/cibs.ts'
import { besideSatellite } from '../../cluster/models/remote-world.ts'
import { startOrder } from '../../cluster/models/settling.ts'
import type { Among, Colocation, Constraint, Operation, Party, ResourceEntry } from '../../policy/cib.ts'
import { stopped } from '../../policy/state.ts'
import type { Block, Value } from '../../policy/values.ts'

/** What one controller executes for less common CIBs. Its agents end at once. */

const file = 'spec/cluster/scenarios/planning.mu'
const { itemAt, replaceAt } = partialOps(file)

const Party$ = maker<Party>('resource', 'role')
const Colocation$ = maker<Colocation>('name', 'dependent', 'primary', 'score', 'attribute', 'influence')
const Ordered$ = maker<Constraint>('kind', '_1')
const Together$ = maker<Constraint>('kind', '_1')
const Among$ = maker<Among>('order', 'firstSet', 'nextSet', 'neighbours')
const OrderedAmong$ = maker<Constraint>('kind', '_1')
const Operation$ = maker<Operation>('name', 'interval', 'role', 'values', 'blocks')

/**
 * Node 2 is a satellite, from which `web` is banned. The group of `db` may run there. `link` chooses a constraint between the two.
 * (spec/cluster/scenarios/planning.mu:16)
 */
export function linked(link: number): Cluster {
  let cluster: Cluster = alter(monitored(besideSatellite(1)), { hosts: mapOf<NodeId, number>([[2, 0], [1, 1]]) })
  const web = itemAt(besideSatellite(1).cib.resources, 0, '18:13')
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      resources: concat(
        cluster.cib.resources,
        List.of<ResourceEntry>(
          alter(web, { name: 'all', sort: 'Group', members: List.of<number>(2) }),
          alter(web, { name: 'db', parent: 1 }),
        ),
      ),
    }),
  })
  const order = startOrder(0, 2)
  const near = Colocation$({
    name: 'near',
    dependent: Party$({ resource: 1, role: 0 }),
    primary: Party$({ resource: 0, role: 0 }),
    score: 5,
    attribute: '#uname',
    influence: null,
  })
  const links = List.of<List<Constraint>>(
    List.of<Constraint>(Ordered$({ kind: 'Ordered', _1: order })),
    List.of<Constraint>(Together$({ kind: 'Together', _1: near })),
    List.of<Constraint>(
      OrderedAmong$({ kind: 'OrderedAmong', _1: Among$({ order, firstSet: null, nextSet: null, neighbours: true }) }),
    ),
    List.of<Constraint>(),
  )
  cluster = alter(cluster, {
    cib: alter(cluster.cib, { constraints: concat(cluster.cib.constraints, itemAt(links, link, '37:56')) }),
  })
  return cluster
}

/** spec/cluster/scenarios/planning.mu:41 */
export function withoutOperations(given2: Cluster): Cluster {
  let given3: Cluster = given2
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      resources: replaceAt(
        given3.cib.resources,
        0,
        alter(itemAt(given3.cib.resources, 0, '41:46'), { operations: List.of<Operation>() }),
        '41:46',
      ),
    }),
  })
  return given3
}

/** Two instances of a unique clone fit on the node. (spec/cluster/scenarios/planning.mu:68) */
export function twoUnique(): Cluster {
  let cluster: Cluster = promotable(sized(1), false)
  const two = alter(value('2', null, null), { score: 2, number: 2 })
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      resources: replaceAt(
        cluster.cib.resources,
        0,
        alter(itemAt(cluster.cib.resources, 0, '71:3'), {
          meta: set(
            mapOf<string, Value>(
              [['globally-unique', value('true', true, null)], ['clone-max', two], ['clone-node-max', two]],
            ),
          ),
        }),
        '71:3',
      ),
    }),
  })
  return cluster
}

/**
 * A red node is left, and a monitor without a timeout checks that `web` stays stopped.
 * (spec/cluster/scenarios/planning.mu:88)
 */
export function withHealthStrategy(): Cluster {
  let cluster: Cluster = sized(1)
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      settings: concat(
        set(mapOf<string, Value>([['node-health-strategy', value('migrate-on-red', null, null)]])),
        cluster.cib.settings,
      ),
    }),
  })
  cluster = alter(cluster, {
    cib: alter(cluster.cib, {
      resources: replaceAt(
        cluster.cib.resources,
        0,
        alter(itemAt(cluster.cib.resources, 0, '91:3'), {
          operations: List.of<Operation>(
            Operation$({
              name: 'monitor',
              interval: 1000,
              role: stopped,
              values: mapOf<string, Value>([['timeout', value('0', null, 0)]]),
              blocks: List.of<Block>(),
            }),
          ),
        }),
        '91:3',
      ),
    }),
  })
  return cluster
}
