// Written by `npm run gen` from spec/cluster/models/cibs.mu. Do not edit.

import type { NodeId } from '../../../src/core/machine.ts'
import { alter, append, concat, emptyMap, indices, keepPairs, size, take } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedMap, maker, mapOf } from '../../../src/core/value.ts'
import type { Cluster } from '../../cluster/messages.ts'
import type {
  Cib,
  Constraint,
  FailCountEntry,
  Location,
  NodeEntry,
  Operation,
  Order,
  Promotion,
  ResourceEntry,
  Ticket,
} from '../../policy/cib.ts'
import { taskMonitor, taskPromote, taskStart } from '../../policy/ocf.ts'
import { promotableRoles, promoted, unknown_ } from '../../policy/state.ts'
import type { NameValueSet, Rule, Value } from '../../policy/values.ts'

/** Small CIBs for the controller's models. */

const file = 'spec/cluster/models/cibs.mu'
const { int, itemAt, replaceAt } = partialOps(file)

const Known$ = maker<Rule>('kind', 'holds')
const Value$ = maker<Value>('text', 'truth', 'score', 'ms', 'number', 'thousandths')
const NameValueSet$ = maker<NameValueSet>('rule', 'values')
const NodeEntry$ = maker<NodeEntry>('name', 'permanent', 'transient', 'failures', 'promotions', 'health', 'peer')
const Operation$ = maker<Operation>('name', 'interval', 'role', 'values', 'blocks')
const ResourceEntry$ = maker<ResourceEntry>(
  'name',
  'sort',
  'parent',
  'members',
  'class',
  'provider',
  'type',
  'meta',
  'operations',
)
const Cib$ = maker<Cib>(
  'now',
  'quorate',
  'panics',
  'coordinator',
  'settings',
  'resourceDefaults',
  'operationDefaults',
  'nodes',
  'resources',
  'constraints',
  'tickets',
)
const Cluster$ = maker<Cluster>('source', 'cib', 'hosts')
const Promotion$ = maker<Promotion>('name', 'number', 'score')
const Ticket$ = maker<Ticket>('ticket', 'resource', 'role', 'loss')
const RscTicket$ = maker<Constraint>('kind', '_1')
const Order$ = maker<Order>('name', 'first', 'firstTask', 'next', 'nextTask', 'strength', 'symmetrical', 'requireAll')
const RscOrder$ = maker<Constraint>('kind', '_1')
const Attribute$ = maker<Rule>('kind', 'name', 'test', 'than', 'as')
const Location$ = maker<Location>('name', 'resource', 'role', 'rule', 'score', 'attribute', 'discovery')
const RscLocation$ = maker<Constraint>('kind', '_1')

export const whenever: Rule = Known$({ kind: 'Known', holds: true })

export const fourHosts: SortedMap<NodeId, number> = mapOf<NodeId, number>([[1, 0], [2, 1], [3, 2], [4, 3]])

export function value(t: string, truth: boolean | null, ms: number | null): Value {
  return Value$({ text: t, truth, score: null, ms, number: null, thousandths: null })
}

export function set(values: SortedMap<string, Value>): List<NameValueSet> {
  return List.of<NameValueSet>(NameValueSet$({ rule: whenever, values }))
}

export function trialNode(name2: string): NodeEntry {
  return NodeEntry$({
    name: name2,
    permanent: set(mapOf<string, Value>([['#uname', value(name2, null, null)]])),
    transient: List.of<NameValueSet>(),
    failures: List.of<FailCountEntry>(),
    promotions: List.of<Promotion>(),
    health: List.of<Value>(),
    peer: null,
  })
}

/** A CIB with one resource, `web`, that may run on any node. `watched` lists the intervals of its monitors. */
export function trial(names: List<string>, fencing: boolean, watched: List<number>): Cib {
  return Cib$({
    now: 0,
    quorate: false,
    panics: false,
    coordinator: null,
    settings: set(
      mapOf<string, Value>([['stonith-enabled', value('', fencing, null)], ['have-watchdog', value('', true, null)]]),
    ),
    resourceDefaults: List.of<NameValueSet>(),
    operationDefaults: List.of<NameValueSet>(),
    nodes: new List<NodeEntry>(names.items.map(n => trialNode(n))),
    resources: List.of<ResourceEntry>(
      ResourceEntry$({
        name: 'web',
        sort: 'Primitive',
        parent: null,
        members: List.of<number>(),
        class: 'ocf',
        provider: 'muster',
        type: 'Trial',
        meta: List.of<NameValueSet>(),
        operations: new List<Operation>(
          watched.items.map(
            i => Operation$({
              name: taskMonitor,
              interval: i,
              role: unknown_,
              values: emptyMap<string, Value>(),
              blocks: List.of<NameValueSet>(),
            })
          ),
        ),
      }),
    ),
    constraints: List.of<Constraint>(),
    tickets: emptyMap<string, boolean>(),
  })
}

export function cluster(fencing: boolean, watched: List<number>): Cluster {
  return Cluster$({
    source: '',
    cib: trial(List.of<string>('a', 'b', 'c'), fencing, watched),
    hosts: mapOf<NodeId, number>([[1, 0], [2, 1], [3, 2]]),
  })
}

/** The fenced cluster with one to four nodes. */
export function sized(count: number): Cluster {
  return Cluster$({
    source: '',
    cib: trial(take(List.of<string>('a', 'b', 'c', 'd'), count), true, List.of<number>()),
    hosts: keepPairs(fourHosts, (n, h) => h < count),
  })
}

export function withOption(given2: Cluster, name2: string, on: boolean): Cluster {
  return alter(given2, {
    cib: alter(given2.cib, {
      settings: concat(set(mapOf<string, Value>([[name2, value('', on, null)]])), given2.cib.settings),
    }),
  })
}

/** A cluster without resources, in which only the configuration is left to explore. */
export function bare(count: number): Cluster {
  return alter(sized(count), { cib: alter(sized(count).cib, { resources: List.of<ResourceEntry>() }) })
}

/** `web` as a promotable clone, which every node may promote. */
export function promotable(given2: Cluster, notify: boolean): Cluster {
  const web = itemAt(given2.cib.resources, 0, '74:13')
  const meta = set(mapOf<string, Value>([['promotable', value('', true, null)], ['notify', value('', notify, null)]]))
  return alter(given2, {
    cib: alter(given2.cib, {
      nodes: new List<NodeEntry>(
        given2.cib.nodes.items.map(
          n => alter(n, { promotions: List.of<Promotion>(Promotion$({ name: 'web', number: null, score: 5 })) })
        ),
      ),
      resources: List.of<ResourceEntry>(
        alter(web, { name: 'webs', sort: 'Clone', members: List.of<number>(1), meta }),
        alter(web, { parent: 0 }),
      ),
    }),
  })
}

/** `web` depends on the ticket `shop`. */
export function ticketed(given2: Cluster, loss: string): Cluster {
  return alter(given2, {
    cib: alter(given2.cib, {
      constraints: List.of<Constraint>(
        RscTicket$({ kind: 'Needs', _1: Ticket$({ ticket: 'shop', resource: 0, role: unknown_, loss }) }),
      ),
    }),
  })
}

/** `web` has a recurring monitor. */
export function monitored(given2: Cluster): Cluster {
  return alter(given2, { cib: alter(given2.cib, { resources: cluster(true, List.of<number>(1000)).cib.resources }) })
}

/** Sets a meta-attribute of `web`. */
export function withResourceOption(given2: Cluster, name2: string, setting: Value): Cluster {
  let given3: Cluster = given2
  for (const r2 of indices(given3.cib.resources).items.filter(
    r => itemAt(given3.cib.resources, r, '99:11').name === 'web'
  )) {
    given3 = alter(given3, {
      cib: alter(given3.cib, {
        resources: replaceAt(
          given3.cib.resources,
          r2,
          alter(itemAt(given3.cib.resources, r2, '100:7'), {
            meta: concat(
              set(mapOf<string, Value>([[name2, setting]])),
              itemAt(given3.cib.resources, r2, '100:63').meta,
            ),
          }),
          '100:7',
        ),
      }),
    })
  }
  return given3
}

export function unmanaged(given2: Cluster): Cluster {
  return withResourceOption(given2, 'is-managed', value('false', false, null))
}

/** `web` has other parameters. The meta-attribute `definition` labels them (see `cluster/disruptions`). */
export function redefined(given2: Cluster, label: string): Cluster {
  return withResourceOption(given2, 'definition', value(label, null, null))
}

/** Adds the resource `address`, which starts after the promotion of the clone. */
export function withAddress(given2: Cluster): Cluster {
  return withAddressAfter(given2, taskPromote)
}

export function withAddressAfter(given2: Cluster, task: string): Cluster {
  let given3: Cluster = given2
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      resources: append(
        given3.cib.resources,
        alter(itemAt(cluster(true, List.of<number>()).cib.resources, 0, '109:54'), { name: 'address' }),
      ),
    }),
  })
  const order = Order$({
    name: 'order',
    first: 0,
    firstTask: task,
    next: size(given3.cib.resources) - 1,
    nextTask: taskStart,
    strength: 'Mandatory',
    symmetrical: null,
    requireAll: true,
  })
  given3 = alter(given3, {
    cib: alter(given3.cib, { constraints: List.of<Constraint>(RscOrder$({ kind: 'Ordered', _1: order })) }),
  })
  return given3
}

/** Adds an unrelated resource whose start never ends. */
export function withStuck(given2: Cluster): Cluster {
  return alter(given2, {
    cib: alter(given2.cib, {
      resources: append(given2.cib.resources, alter(itemAt(given2.cib.resources, 0, '126:66'), { name: 'stuck' })),
    }),
  })
}

export function withDisabled(given2: Cluster, device: string): Cluster {
  const entry = alter(itemAt(given2.cib.resources, 0, '130:15'), {
    name: device,
    class: 'stonith',
    meta: set(mapOf<string, Value>([['target-role', value('stopped', null, null)]])),
  })
  return alter(given2, { cib: alter(given2.cib, { resources: append(given2.cib.resources, entry) }) })
}

/** Every resource requires unfencing. */
export function requiringUnfencing(given2: Cluster): Cluster {
  let given3: Cluster = given2
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      resourceDefaults: set(mapOf<string, Value>([['requires', value('unfencing', null, null)]])),
    }),
  })
  return given3
}

export function inMaintenance(given2: Cluster, host: number): Cluster {
  let changed: Cluster = given2
  changed = alter(changed, {
    cib: alter(changed.cib, {
      nodes: replaceAt(
        changed.cib.nodes,
        host,
        alter(itemAt(changed.cib.nodes, host, '145:3'), {
          permanent: concat(
            set(mapOf<string, Value>([['maintenance', value('true', true, null)]])),
            itemAt(given2.cib.nodes, host, '146:63').permanent,
          ),
        }),
        '145:3',
      ),
    }),
  })
  return changed
}

export function frozen(given2: Cluster): Cluster {
  return withQuorumPolicy(given2, 'freeze')
}

export function withQuorumPolicy(given2: Cluster, policy: string): Cluster {
  return alter(given2, {
    cib: alter(given2.cib, {
      settings: concat(
        set(mapOf<string, Value>([['no-quorum-policy', value(policy, null, null)]])),
        given2.cib.settings,
      ),
    }),
  })
}

/** Sets the promotable clone's target role to unpromoted. */
export function unpromoted(given2: Cluster): Cluster {
  let cib: Cib = given2.cib
  cib = alter(cib, {
    resources: replaceAt(
      cib.resources,
      0,
      alter(itemAt(cib.resources, 0, '159:3'), {
        meta: concat(
          itemAt(cib.resources, 0, '159:28').meta,
          set(mapOf<string, Value>([['target-role', value('unpromoted', null, null)]])),
        ),
      }),
      '159:3',
    ),
  })
  return alter(given2, { cib })
}

/** `web` as a promotable clone whose promoted role depends on the ticket `shop`, with `loss-policy=fence`. */
export function promotionTicketed(given2: Cluster, notify: boolean): Cluster {
  let cluster2: Cluster = promotable(given2, notify)
  cluster2 = alter(cluster2, {
    cib: alter(cluster2.cib, {
      constraints: List.of<Constraint>(
        RscTicket$({ kind: 'Needs', _1: Ticket$({ ticket: 'shop', resource: 0, role: promoted, loss: 'fence' }) }),
      ),
    }),
  })
  return cluster2
}

/** Lowers `clone-max` of the promotable clone to 1. */
export function withOneInstance(given2: Cluster): Cluster {
  let given3: Cluster = given2
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      resources: replaceAt(
        given3.cib.resources,
        0,
        alter(itemAt(given3.cib.resources, 0, '172:3'), {
          meta: concat(
            set(mapOf<string, Value>([['clone-max', alter(value('1', null, null), { score: 1, number: 1 })]])),
            itemAt(given3.cib.resources, 0, '173:93').meta,
          ),
        }),
        '172:3',
      ),
    }),
  })
  return given3
}

/** The first resource prefers the node `b`. */
export function preferringB(given2: Cluster): Cluster {
  return preferring(given2, 0, 'b')
}

export function preferring(given2: Cluster, resource: number, node: string): Cluster {
  let given3: Cluster = given2
  const rule = Attribute$({
    kind: 'Attribute',
    name: '#uname',
    test: 'Equal',
    than: value(node, null, null),
    as: 'Text',
  })
  const location = Location$({
    name: node,
    resource,
    role: unknown_,
    rule,
    score: 100,
    attribute: null,
    discovery: 'always',
  })
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      constraints: append(given3.cib.constraints, RscLocation$({ kind: 'Places', _1: location })),
    }),
  })
  return given3
}

/** The promotable `web` has a monitor for each role. */
export function monitoredByRole(given2: Cluster): Cluster {
  let given3: Cluster = given2
  given3 = alter(given3, {
    cib: alter(given3.cib, {
      resources: replaceAt(
        given3.cib.resources,
        1,
        alter(itemAt(given3.cib.resources, 1, '194:3'), {
          operations: new List<Operation>(
            promotableRoles.items.map(
              role => Operation$({
                name: taskMonitor,
                interval: int(1000 * role, '195:44'),
                role,
                values: emptyMap<string, Value>(),
                blocks: List.of<NameValueSet>(),
              })
            ),
          ),
        }),
        '194:3',
      ),
    }),
  })
  return given3
}

/** Adds an operation with this `on-fail` to the last resource. */
export function withOnFail(cluster2: Cluster, task: string, interval: number, policy: string): Cluster {
  let cluster3: Cluster = cluster2
  const e = size(cluster3.cib.resources) - 1
  const values = mapOf<string, Value>([['on-fail', value(policy, null, null)]])
  cluster3 = alter(cluster3, {
    cib: alter(cluster3.cib, {
      resources: replaceAt(
        cluster3.cib.resources,
        e,
        alter(itemAt(cluster3.cib.resources, e, '204:3'), {
          operations: append(
            itemAt(cluster3.cib.resources, e, '205:5').operations,
            Operation$({ name: task, interval, role: unknown_, values, blocks: List.of<NameValueSet>() }),
          ),
        }),
        '204:3',
      ),
    }),
  })
  return cluster3
}
