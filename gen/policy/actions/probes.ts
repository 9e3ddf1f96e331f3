// Written by `npm run gen` from spec/policy/actions/probes.mu. Do not edit.

import {
  alter,
  emptySet,
  first,
  get,
  given,
  has,
  includes,
  indices,
  only,
  size,
  sortBy,
  union,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedSet, maker, mapOf, setOf } from '../../../src/core/value.ts'
import { addOrdering, ensureAction, findActions, orderTasks, relate, taskKey } from '../../policy/actions/actions.ts'
import type { Cause } from '../../policy/actions/causes.ts'
import { isUnrecoverable } from '../../policy/actions/remote-orderings.ts'
import { orderAfterUnfencing } from '../../policy/actions/unfencing.ts'
import { connectionTo } from '../../policy/constraints/containers.ts'
import {
  type OrderingEnd,
  type OrderingFlag,
  type SchedulerState,
  assignedNodeOf,
  isClusterNode,
  stopped,
  topOf,
} from '../../policy/state.ts'
import { containerOf, markUnclean } from '../../policy/unpack/remotes.ts'
import { containers } from '../../policy/unpack/replicas.ts'
import { cloneNodeMax } from '../../policy/unpack/resources.ts'
import { boolValue } from '../../policy/values.ts'

/**
 * Schedules probes: a one-time monitor on each online node where a resource's state is unknown, ordered before the resource's
 * start. This implements enable-startup-probes, resource-discovery and the node attribute resource-discovery-enabled.
 */

const file = 'spec/policy/actions/probes.mu'
const { itemAt, nested, replaceAt, valueAt } = partialOps(file)

const ConnectionUnrecoverable$ = maker<Cause>('kind')
const ByKey$ = maker<OrderingEnd>('kind', 'resource', 'key')
const OneAction$ = maker<OrderingEnd>('kind', 'action')

const Bond$After$SameNode = setOf<OrderingFlag>(['After', 'SameNode'])
const Bond$Unsettled = setOf<OrderingFlag>(['Unsettled'])
const Bond$After = setOf<OrderingFlag>(['After'])
const Bond$After$Blocks = setOf<OrderingFlag>(['After', 'Blocks'])

/**
 * Schedules all probes, after restoring the instances of clones to their original order. An offline remote node with an
 * unrecoverable connection is marked for fencing.
 */
export function scheduleProbes(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  if (!work2.options.probes) {
    return work2
  }
  for (const r of work2.top.items) {
    if (itemAt(work2.resources, r, '19:8').sort === 'Clone') {
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '20:7'), {
            members: new List<number>(sortBy(itemAt(work2.resources, r, '20:48').members.items, i => [i])),
          }),
          '20:7',
        ),
      })
    }
  }
  const unprobed = new List<number>(work2.top.items.filter(r2 => !knownEverywhere(work2, r2)))
  const done2 = mapOf<number, SortedSet<number>>(unprobed.items.map(r3 => [r3, nodesAlreadyProbed(work2, r3)] as const))
  for (const h of indices(work2.hosts).items) {
    if (!itemAt(work2.hosts, h, '26:12').online && isUnrecoverable(work2, h)) {
      work2 = markUnclean(work2, h, ConnectionUnrecoverable$({ kind: 'CutOff' }))
    }
    if (itemAt(work2.hosts, h, '29:8').online &&
      !itemAt(work2.hosts, h, '29:37').unclean &&
      !discoveryDisabled(work2, h)) {
      for (const r4 of unprobed.items) {
        if (!has(valueAt(done2, r4, '31:21'), h)) {
          work2 = probe(work2, r4, h)
        }
      }
    }
  }
  return work2
}

/**
 * The nodes on which an anonymous clone of primitives needs no further probe. This avoids searching all instances for each node.
 */
export function nodesAlreadyProbed(work: SchedulerState, r: number): SortedSet<number> {
  const clone = itemAt(work.resources, r, '39:15')
  if (clone.sort !== 'Clone' || clone.unique) {
    return emptySet<number>()
  }
  let nodes: SortedSet<number> = emptySet<number>()
  for (const i of clone.members.items) {
    if (itemAt(work.resources, i, '43:8').sort !== 'Primitive') {
      return emptySet<number>()
    }
    nodes = union(nodes, itemAt(work.resources, i, '44:22').probed)
  }
  return only(nodes, h => !clone.exclusive || get(clone.discovery, h) === 'Exclusive')
}

export function knownEverywhere(work: SchedulerState, r: number): boolean {
  return nested(
    () => {
      const it = itemAt(work.resources, r, '49:64').sort
      if (it === 'Primitive') return size(itemAt(work.resources, r, '50:21').probed) === size(work.hosts)
      if (it === 'Group') return itemAt(work.resources, r, '51:24').members.items.every(m => knownEverywhere(work, m))
      return false
    },
    '49:1',
  )
}

/**
 * Whether resource-discovery-enabled=false disables probes on a node. It applies to guests, and to remote nodes if fencing is
 * enabled.
 */
export function discoveryDisabled(work: SchedulerState, h: number): boolean {
  const node = itemAt(work.hosts, h, '58:14')
  return !isClusterNode(node) &&
    (node.reach === 'Guest' || work.options.fencing) &&
    !boolValue(node.attributes, 'resource-discovery-enabled', true)
}

/** Schedules the probes of a resource and its members on one node. */
export function probe(given2: SchedulerState, r: number, h: number): SchedulerState {
  return nested(
    () => {
      const resource = itemAt(given2.resources, r, '67:18')
      if (resource.sort === 'Clone' && resource.exclusive && (get(resource.discovery, h) ?? 'Always') !== 'Exclusive') {
        let work: SchedulerState = given2
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '71:5'), {
              scores: replaceAt(itemAt(work.resources, r, '71:5').scores, h, null, '71:5'),
            }),
            '71:5',
          ),
        })
        return work
      }
      if (resource.sort === 'Clone' && !resource.unique) {
        return probe(given2, anyInstance(given2, r, h), h)
      }
      if (resource.sort === 'Bundle') {
        return probeBundle(given2, r, h)
      }
      if (size(resource.members) === 0) {
        return needsNoProbe(given2, r, h) ? given2 : probePrimitive(given2, r, h)
      }
      let work2: SchedulerState = given2
      for (const m of resource.members.items) {
        work2 = probe(work2, m, h)
      }
      return work2
    },
    '66:1',
  )
}

export function probeBundle(work: SchedulerState, bundle: number, h: number): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      for (const p of itemAt(work2.resources, bundle, '87:12').replicas.items) {
        const a = p.address
        if (a !== null) {
          work2 = probe(work2, a, h)
        } else {}
        const i = p.instance
        matched: {
          if (i !== null) {
            if (p.host === h) {
              work2 = probe(work2, i, h)
              break matched
            }
          }
          {
            break matched
          }
        }
        work2 = orderProbeBeforeReplicas(probe(work2, p.container, h), bundle, p.container, h)
        const c = p.connection
        if (c !== null) {
          work2 = orderProbeAfterContainer(probe(work2, c, h), p.container, c, h)
        } else {}
      }
      return work2
    },
    '86:1',
  )
}

/**
 * If only one replica may run per node, orders the probe of a container before the starts of the others on that node.
 */
export function orderProbeBeforeReplicas(
  given2: SchedulerState,
  bundle: number,
  container: number,
  h: number,
): SchedulerState {
  if (cloneNodeMax(given2, bundle) > 1 || size(findActions(given2, container, taskKey('Monitor'), h)) === 0) {
    return given2
  }
  let work: SchedulerState = given2
  for (const other of containers(given2, bundle).items) {
    if (other !== container) {
      work = orderTasks(work, container, 'Monitor', other, 'Start', Bond$After$SameNode)
    }
  }
  return work
}

/** Orders the probe of a replica's connection after the start of its container. */
export function orderProbeAfterContainer(
  given2: SchedulerState,
  container: number,
  connection: number,
  h: number,
): SchedulerState {
  let work: SchedulerState = given2
  for (const a of findActions(given2, connection, taskKey('Monitor'), h).items) {
    work = addOrdering(
      work,
      ByKey$({ kind: 'Any', resource: container, key: taskKey('Start') }),
      OneAction$({ kind: 'Done', action: a }),
      Bond$Unsettled,
    )
  }
  return work
}

/**
 * The one instance of an anonymous clone to probe on a node: one already probed there, one assigned there, or the first.
 */
export function anyInstance(work: SchedulerState, clone: number, h: number): number {
  const all = itemAt(work.resources, clone, '127:13').members
  const seen = first(new List<number>(all.items.filter(i => probedOn(work, i, h))))
  return seen ??
    first(new List<number>(all.items.filter(i2 => assignedNodeOf(work, i2) === h))) ??
    itemAt(all, 0, '129:86')
}

export function probedOn(work: SchedulerState, r: number, h: number): boolean {
  return nested(
    () => {
      return size(itemAt(work.resources, r, '133:6').members) === 0
        ? has(itemAt(work.resources, r, '133:48').probed, h)
        : itemAt(work.resources, r, '134:20').members.items.some(m => probedOn(work, m, h))
    },
    '132:1',
  )
}

/**
 * Whether a primitive needs no probe on a node, because its state is known, it cannot run there, or discovery is disabled.
 */
export function needsNoProbe(work: SchedulerState, r: number, h: number): boolean {
  const resource = itemAt(work.resources, r, '138:18')
  const discovery = get(resource.discovery, h) ?? (itemAt(work.hosts, h, '139:53').closed ? 'Never' : 'Always')
  const exclusive = resource.exclusive || itemAt(work.resources, topOf(work, r), '140:41').exclusive
  const needsClusterNode = resource.device || resource.connects !== null
  if (needsClusterNode && !isClusterNode(itemAt(work.hosts, h, '142:45'))) {
    return true
  }
  if (itemAt(work.hosts, h, '143:6').reach === 'Guest' && connectionTo(work, r) !== null) {
    return true
  }
  const inside = resource.container !== null && resource.connects === null
  return inside ||
    resource.removed ||
    has(resource.probed, h) ||
    discovery === 'Never' ||
    exclusive && discovery !== 'Exclusive'
}

/**
 * Probes a primitive, unless the node is a guest that is stopped or will stop. The resource's start then waits for the
 * container's probe or stop instead.
 */
export function probePrimitive(given2: SchedulerState, r: number, h: number): SchedulerState {
  const c = containerOf(given2, h)
  if (c === null) return addProbe(given2, r, h)
  return itemAt(given2.resources, c, '154:8').role === stopped
    ? orderAfterContainerProbe(given2, c, topOf(given2, r))
    : guestWillStop(given2, c, h)
        ? orderTasks(given2, c, 'Stop', topOf(given2, r), 'Start', Bond$After)
        : addProbe(given2, r, h)
}

/** Orders the start of `r` after the probe of a container whose state on its assigned node is unknown. */
export function orderAfterContainerProbe(work: SchedulerState, container: number, r: number): SchedulerState {
  const h = itemAt(work.resources, container, '164:27').place
  if (h !== null) {
    if (!has(itemAt(work.resources, container, '165:26').probed, h)) {
      return orderTasks(work, container, 'Monitor', r, 'Start', Bond$After)
    }
  }
  {
    return work
  }
}

/**
 * Whether the guest node `h` will stop in this transition, because it or its container `c` fails, stops or moves.
 */
export function guestWillStop(work: SchedulerState, c: number, h: number): boolean {
  const container = itemAt(work.resources, c, '171:19')
  const moves: boolean = given(
    container.place,
    it => it !== null ? container.role > stopped && !includes(container.active, it) : false,
  )
  return itemAt(work.hosts, h, '176:10').renewed ||
    itemAt(work.hosts, h, '176:38').unclean ||
    container.failed ||
    container.next === stopped ||
    moves
}

/**
 * Creates a probe, and orders it before the start and reload of the resource or its clone. An unrunnable probe blocks the start,
 * unless the resource or clone is already active.
 */
export function addProbe(given2: SchedulerState, r: number, h: number): SchedulerState {
  const made = ensureAction(given2, r, taskKey('Monitor'), h, false)
  let work: SchedulerState = orderAfterUnfencing(made.work, r, made.action, 'After')
  if (itemAt(work.actions, made.action, '184:6').optional) {
    const key = made.action
    work = alter(work, {
      actions: replaceAt(work.actions, key, alter(itemAt(work.actions, key, '184:43'), { optional: false }), '184:43'),
    })
  }
  const top = topOf(work, r)
  const toStart: number = itemAt(work.resources, top, '186:20').sort === 'Clone' ? top : r
  const orderFlags = itemAt(work.actions, made.action, '188:8').runnable ||
    size(itemAt(work.resources, toStart, '188:46').active) !== 0
    ? Bond$After
    : Bond$After$Blocks
  work = addOrdering(
    work,
    OneAction$({ kind: 'Done', action: made.action }),
    ByKey$({ kind: 'Any', resource: toStart, key: taskKey('Start') }),
    orderFlags,
  )
  if (size(itemAt(work.resources, toStart, '191:6').active) === 0) {
    return work
  }
  for (const a of findActions(work, toStart, taskKey('Reload'), null).items) {
    work = relate(work, made.action, a, Bond$After)
  }
  return work
}
