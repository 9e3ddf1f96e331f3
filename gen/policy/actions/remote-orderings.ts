// Written by `npm run gen` from spec/policy/actions/remote-orderings.mu. Do not edit.

import { alter, emptySet, indices, reverse, size, union } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { EnumShape } from '../../../src/core/shape.ts'
import { type SortedSet, maker, setOf } from '../../../src/core/value.ts'
import { addOrdering, appendAction, taskKey } from '../../policy/actions/actions.ts'
import type { Cause } from '../../policy/actions/causes.ts'
import { type OrderingEnd, type OrderingFlag, type SchedulerState, activeNodeOf, stopped } from '../../policy/state.ts'
import { containerOf, markUnclean } from '../../policy/unpack/remotes.ts'
import { textValue } from '../../policy/values.ts'

/**
 * Orders the actions on remote and guest nodes after the start of the node's connection resource or before its stop, and fences
 * remote nodes whose connection is unrecoverable. These are the implicit orderings of Pacemaker Remote.
 */

const file = 'spec/policy/actions/remote-orderings.mu'
const { itemAt, replaceAt } = partialOps(file)

/**
 * The state of a connection in this transition: it stays up (`StaysUp`), must be started first (`MustStart`), must be recovered
 * first (`MustRecover`), stops cleanly (`StopsCleanly`), or is unrecoverable (`Unrecoverable`).
 */
export type ConnectionState = 'Holds' | 'Comes' | 'Renews' | 'Ends' | 'Breaks'

export const ConnectionStateShape: EnumShape = {
  kind: 'enum',
  name: 'Contact',
  source: 'ConnectionState',
  cases: [
    { name: 'Holds', source: 'StaysUp', fields: [] },
    { name: 'Comes', source: 'MustStart', fields: [] },
    { name: 'Renews', source: 'MustRecover', fields: [] },
    { name: 'Ends', source: 'StopsCleanly', fields: [] },
    { name: 'Breaks', source: 'Unrecoverable', fields: [] },
  ],
}

const OneAction$ = maker<OrderingEnd>('kind', 'action')
const ByKey$ = maker<OrderingEnd>('kind', 'resource', 'key')
const UnrecoverableWhileActive$ = maker<Cause>('kind')
const UnrecoverableWhileUnprobed$ = maker<Cause>('kind')

const Bond$After = setOf<OrderingFlag>(['After'])
const Bond$OnlyOrder$Blocks = setOf<OrderingFlag>(['OnlyOrder', 'Blocks'])
const Bond$OnlyOrder = setOf<OrderingFlag>(['OnlyOrder'])
const Bond$Implies = setOf<OrderingFlag>(['Implies'])
const Bond$Implied = setOf<OrderingFlag>(['Implied'])
const Bond$Blocks = setOf<OrderingFlag>(['Blocks'])

/** Classifies the connection resource `r` of node `h`. */
export function connectionStateOf(work: SchedulerState, r: number, h: number): ConnectionState {
  const resource = itemAt(work.resources, r, '20:18')
  const currentNode = activeNodeOf(work, r)
  const onUncleanNode: boolean = currentNode !== null ? itemAt(work.hosts, currentNode, '23:16').unclean : false
  if (resource.next === stopped || resource.place === null) {
    if (onUncleanNode) {
      return 'Breaks'
    }
    if (!resource.failed) {
      return 'Ends'
    }
    const awaitsReconnect = resource.next === stopped && resource.pause > 0 && itemAt(work.hosts, h, '31:95').fenced
    const shutsDown = textValue(itemAt(work.hosts, h, '33:31').attributes, 'shutdown', '0') !== '0'
    return awaitsReconnect && !shutsDown ? 'Comes' : 'Breaks'
  }
  if (currentNode === null) {
    return 'Comes'
  }
  if (currentNode !== null) {
    if (onUncleanNode || !itemAt(work.hosts, currentNode, '38:40').online) {
      return 'Renews'
    }
  }
  {
    return size(resource.active) > 1 && resource.migration !== null ? 'Renews' : 'Holds'
  }
}

/** Whether `h` is a remote node whose connection is unrecoverable. */
export function isUnrecoverable(work: SchedulerState, h: number): boolean {
  const r = itemAt(work.hosts, h, '44:64').connection
  if (r !== null) return itemAt(work.hosts, h, '45:14').reach === 'Remote' && connectionStateOf(work, r, h) === 'Breaks'
  return false
}

/** Adds the orderings for all actions. A connection's fail count is cleared before the connection starts. */
export function orderRemoteActions(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  if (!work2.hosts.items.some(node => node.connection !== null)) {
    return work2
  }
  for (const a of reverse(indices(work2.actions)).items) {
    const action = itemAt(work2.actions, a, '53:18')
    const r = action.resource
    matched: {
      if (r !== null) {
        if (action.task === 'ClearFailures' && itemAt(work2.resources, r, '55:54').connects !== null) {
          work2 = addOrdering(
            work2,
            OneAction$({ kind: 'Done', action: a }),
            ByKey$({ kind: 'Any', resource: r, key: taskKey('Start') }),
            Bond$After,
          )
          break matched
        }
      }
      if (r !== null) {
        if (!action.pseudo) {
          const h = action.host
          if (h !== null) {
            const c = itemAt(work2.hosts, h, '62:12').connection
            if (c !== null) {
              work2 = orderRemoteAction(work2, a, r, h, c)
            } else {}
          } else {}
          break matched
        }
      }
      {
        // the action uses no remote connection
        break matched
      }
    }
  }
  return work2
}

/**
 * Adds the maintenance_update pseudo-action if the maintenance state of a remote or guest node differs from node_in_maintenance in
 * its `node_state`.
 */
export function scheduleMaintenanceUpdate(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  if (!work2.hosts.items.some(node => node.reach !== 'Member' && node.maintenance !== node.maintained)) {
    return work2
  }
  const a = size(work2.actions)
  work2 = appendAction(work2, null, taskKey('Maintained'), null, false)
  work2 = alter(work2, {
    actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '77:3'), { pseudo: true }), '77:3'),
  })
  return work2
}

/** Orders action `a` of resource `r` on the remote or guest node `h`. */
export function orderRemoteAction(
  given2: SchedulerState,
  a: number,
  r: number,
  h: number,
  connection: number,
): SchedulerState {
  let work: SchedulerState = given2
  if (itemAt(given2.actions, a, '83:6').task === 'Start') {
    for (const b of itemAt(given2.acts, r, '85:14').items) {
      if (itemAt(given2.actions, b, '86:10').task === 'Stop' && itemAt(given2.actions, b, '86:44').host !== h) {
        work = addOrdering(
          work,
          ByKey$({ kind: 'Any', resource: connection, key: taskKey('Start') }),
          OneAction$({ kind: 'Done', action: b }),
          Bond$After,
        )
      }
    }
  }
  const c = containerOf(work, h)
  if (c !== null) return orderOnGuestNode(work, a, connection, c)
  return orderOnRemoteNode(work, a, h, connection)
}

/** Orders an action after the start of a connection or container. An unrunnable start blocks it. */
export function orderAfterStart(
  work: SchedulerState,
  connection: number,
  a: number,
  orderFlags: SortedSet<OrderingFlag>,
): SchedulerState {
  return addOrdering(
    work,
    ByKey$({ kind: 'Any', resource: connection, key: taskKey('Start') }),
    OneAction$({ kind: 'Done', action: a }),
    union(Bond$OnlyOrder$Blocks, orderFlags),
  )
}

/** Orders an action before the stop of a connection. */
export function orderBeforeStop(
  work: SchedulerState,
  a: number,
  connection: number,
  orderFlags: SortedSet<OrderingFlag>,
): SchedulerState {
  return addOrdering(
    work,
    OneAction$({ kind: 'Done', action: a }),
    ByKey$({ kind: 'Any', resource: connection, key: taskKey('Stop') }),
    union(Bond$OnlyOrder, orderFlags),
  )
}

/** Orders an action on a remote node. A stop or migration that needs an unrecoverable connection causes fencing. */
export function orderOnRemoteNode(given2: SchedulerState, a: number, h: number, connection: number): SchedulerState {
  const action = itemAt(given2.actions, a, '112:16')
  const state2 = connectionStateOf(given2, connection, h)
  const stops = itemAt(given2.resources, connection, '114:15').next === stopped
  if (action.key.interval > 0) {
    return orderAfterStart(given2, connection, a, Bond$Implies)
  }
  const it = action.task
  if (it === 'Start') return orderAfterStart(
    given2,
    connection,
    a,
    state2 === 'Breaks' ? Bond$Implies : emptySet<OrderingFlag>(),
  )
  if (it === 'Promote') return orderAfterStart(
    given2,
    connection,
    a,
    state2 === 'Breaks' ? Bond$Implies : emptySet<OrderingFlag>(),
  )
  if (it === 'Demote') return state2 === 'Renews' || state2 === 'Comes'
    ? orderAfterStart(given2, connection, a, emptySet<OrderingFlag>())
    : given2
  return action.task === 'Stop' || action.task === 'MigrateTo' || action.task === 'MigrateFrom'
    ? state2 === 'Breaks'
        ? markUnclean(given2, h, UnrecoverableWhileActive$({ kind: 'CutOffActive' }))
        : state2 === 'Holds' || stops
            ? orderBeforeStop(given2, a, connection, Bond$Implied)
            : orderAfterStart(given2, connection, a, emptySet<OrderingFlag>())
    : orderOtherAction(given2, a, h, connection, state2)
}

/**
 * Orders probes, notifications and other actions. If a probe needs an unrecoverable connection, the resource's state cannot be
 * determined, so the node is fenced.
 */
export function orderOtherAction(
  given2: SchedulerState,
  a: number,
  h: number,
  connection: number,
  state2: ConnectionState,
): SchedulerState {
  const work = state2 === 'Breaks' && itemAt(given2.actions, a, '133:35').task === 'Monitor'
    ? markUnclean(given2, h, UnrecoverableWhileUnprobed$({ kind: 'CutOffUnprobed' }))
    : given2
  return activeNodeOf(work, connection) !== null && state2 === 'Ends'
    ? orderBeforeStop(work, a, connection, Bond$Blocks)
    : orderAfterStart(work, connection, a, emptySet<OrderingFlag>())
}

/** Orders an action on a guest node relative to its connection and container. */
export function orderOnGuestNode(
  given2: SchedulerState,
  a: number,
  connection: number,
  container: number,
): SchedulerState {
  const task = itemAt(given2.actions, a, '144:14').task
  if (itemAt(given2.actions, a, '145:6').key.interval > 0) {
    return task === 'Monitor' ? orderAfterStart(given2, connection, a, Bond$Implies) : given2
  }
  if (task === 'Start' || task === 'Promote') {
    return orderAfterStart(orderAfterStart(given2, container, a, Bond$Implies), connection, a, emptySet<OrderingFlag>())
  }
  if (task === 'Stop' || task === 'Demote' || task === 'MigrateTo' || task === 'MigrateFrom') {
    return itemAt(given2.resources, container, '153:15').failed
      ? given2
      : orderBeforeStop(given2, a, connection, emptySet<OrderingFlag>())
  }
  return orderAfterStart(given2, connection, a, emptySet<OrderingFlag>())
}
