// Written by `npm run gen` from spec/policy/unpack/remotes.mu. Do not edit.

import { alter, append, given, has, includes, indices, negate, pairs, size, take } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, compare } from '../../../src/core/value.ts'
import type { Cause } from '../../policy/actions/causes.ts'
import { addNodeScore } from '../../policy/assign/node-scores.ts'
import type { FailCountEntry, Promotion } from '../../policy/cib.ts'
import { infinity } from '../../policy/scores.ts'
import {
  type Options,
  type Resource,
  type SchedulerNode,
  type SchedulerState,
  allNamed,
  started,
  stopped,
} from '../../policy/state.ts'
import { boolValue, emptyContext, merged, textValue } from '../../policy/values.ts'

/**
 * The state of Pacemaker Remote nodes, which follows from that of their connection resource (ocf:pacemaker:remote) and, for a
 * guest node, its container. This file also marks nodes of any kind as unclean, and decides whether they can be fenced
 * (fence-remote-without-quorum).
 */

const file = 'spec/policy/unpack/remotes.mu'
const { itemAt, replaceAt } = partialOps(file)

/** The resource that runs a guest node, or None for other nodes. */
export function containerOf(work: SchedulerState, h: number): number | null {
  const r = itemAt(work.hosts, h, '12:60').connection
  if (r !== null) return itemAt(work.resources, r, '13:14').container
  return null
}

/**
 * Whether actions can run on a node: it is online, or it is a guest that needs no reset and so comes up with its container.
 */
export function reachable(h: SchedulerNode): boolean {
  return h.online || h.reach === 'Guest' && !h.renewed
}

/**
 * Whether the history of a remote or guest node can be read yet: its connection, and any container, must be known to be started.
 * With shutdown locks, a remote node's history is always read.
 */
export function isHistoryReadable(work: SchedulerState, h: number): boolean {
  const r = itemAt(work.hosts, h, '24:66').connection
  if (r === null) return false
  const c = itemAt(work.resources, r, '26:20').container
  if (c !== null) return itemAt(work.resources, r, '27:16').role === started &&
    itemAt(work.resources, c, '27:54').role === started
  return itemAt(work.resources, r, '28:13').role === started || work.options.shutdownLock !== null
}

/** Updates a node's state from that of its connection. */
export function updateFromConnection(given2: SchedulerState, h: number): SchedulerState {
  const r = itemAt(given2.hosts, h, '33:80').connection
  if (r === null) return given2
  return setNode(
    given2,
    h,
    stateFromConnection(given2, itemAt(given2.hosts, h, '35:59'), itemAt(given2.resources, r, '35:75')),
  )
}

/**
 * A node is online if its connection is started, and neither that nor its container has failed or stopped. A guest needs a reset
 * if its container has failed or its connection runs on a lost node.
 */
export function stateFromConnection(work: SchedulerState, node: SchedulerNode, connection: Resource): SchedulerNode {
  const up = connection.role === started
  const seen = alter(node, { online: node.online || up, shutdown: node.shutdown || up && connection.next === stopped })
  const inside = given(
    connection.container,
    it => it !== null ? List.of<Resource>(itemAt(work.resources, it, '44:17')) : List.of<Resource>(),
  )
  if (inside.items.some(c => c.failed)) {
    return alter(seen, { online: false, renewed: true })
  }
  if (connection.failed) {
    return alter(seen, { online: false })
  }
  if (connection.role === stopped || inside.items.some(c2 => c2.role === stopped)) {
    return alter(seen, { online: false, renewed: false })
  }
  const lost = size(inside) !== 0 &&
    size(connection.active) === 1 &&
    connection.active.items.every(n => itemAt(work.hosts, n, '55:42').unclean && !itemAt(work.hosts, n, '55:72').online)
  return lost ? alter(seen, { online: false, renewed: true }) : seen
}

/**
 * Marks a remote or guest node as seen, and applies its attributes. An unmanaged connection puts the node in maintenance.
 */
export function unpackRemoteAttributes(given2: SchedulerState, h: number): SchedulerState {
  const node = itemAt(given2.hosts, h, '61:14')
  const managed: boolean = given(
    node.connection,
    it => it !== null ? itemAt(given2.resources, it, '63:16').managed : true,
  )
  const clean = node.renewed ? node : alter(node, { unclean: false, heard: true })
  return setNode(
    given2,
    h,
    alter(clean, {
      shutdown: node.shutdown || textValue(node.attributes, 'shutdown', '0') !== '0',
      standby: boolValue(node.attributes, 'standby', false),
      maintained: compare(textValue(node.attributes, '#maintained', '0'), '0') > 0,
      maintenance: boolValue(node.attributes, 'maintenance', false) || !managed,
    }),
  )
}

export function setNode(work: SchedulerState, h: number, node: SchedulerNode): SchedulerState {
  let work2: SchedulerState = work
  work2 = alter(work2, { hosts: replaceAt(work2.hosts, h, node, '79:71') })
  return work2
}

/**
 * Stops the connections of nodes that are shutting down, and sets the state of the nodes whose history was `unread`.
 */
export function finishRemoteNodes(given2: SchedulerState, unread: List<number>): SchedulerState {
  let work: SchedulerState = given2
  for (const h of indices(given2.hosts).items) {
    const r = itemAt(work.hosts, h, '85:8').connection
    if (r !== null) {
      if (itemAt(work.hosts, h, '86:10').shutdown) {
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '86:35'), { next: stopped }),
            '86:35',
          ),
        })
      }
      if (includes(unread, h)) {
        work = updateFromConnection(discardTransientState(work, h), h)
      }
    } else {}
  }
  return work
}

/** Discards a node's transient attributes, promotion scores and fail counts. */
export function discardTransientState(work: SchedulerState, h: number): SchedulerState {
  let work2: SchedulerState = work
  const node = itemAt(work2.cib.nodes, h, '95:14')
  work2 = alter(work2, {
    cib: alter(work2.cib, {
      nodes: replaceAt(
        work2.cib.nodes,
        h,
        alter(node, { promotions: List.of<Promotion>(), failures: List.of<FailCountEntry>() }),
        '96:3',
      ),
    }),
  })
  work2 = alter(work2, {
    hosts: replaceAt(
      work2.hosts,
      h,
      alter(itemAt(work2.hosts, h, '97:3'), { attributes: merged(node.permanent, emptyContext) }),
      '97:3',
    ),
  })
  return work2
}

/**
 * Recognises a guest node that was removed from the configuration, once both its connection and its container exist as
 * resources. The container's ID is the name of the node attribute whose value is `#launcher`, because values lose their case.
 */
export function linkRemovedGuests(given2: SchedulerState): SchedulerState {
  let work: SchedulerState = given2
  for (const h2 of indices(given2.hosts).items.filter(
    h => itemAt(given2.hosts, h, '104:51').reach === 'Remote' && itemAt(given2.hosts, h, '104:85').connection !== null
  )) {
    const r = itemAt(given2.hosts, h2, '105:13').connection ?? 0
    for (const name3 of pairs(itemAt(given2.hosts, h2, '106:38').attributes).filter(
      ([name2, v]) => v.text === '#launcher'
    ).map(([name2, v]) => name2)) {
      for (const c of take(allNamed(work, name3), 1).items) {
        work = alter(work, {
          hosts: replaceAt(work.hosts, h2, alter(itemAt(work.hosts, h2, '108:9'), { reach: 'Guest' }), '108:9'),
        })
        work = alter(work, {
          resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '109:9'), { container: c }), '109:9'),
        })
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            c,
            alter(itemAt(work.resources, c, '110:9'), {
              contents: append(itemAt(work.resources, c, '110:46').contents, r),
            }),
            '110:9',
          ),
        })
      }
    }
  }
  return work
}

/**
 * Marks a node as unclean, so that it is fenced. For a guest node, its managed container is marked as failed instead.
 */
export function markUnclean(given2: SchedulerState, h: number, cause: Cause): SchedulerState {
  let work: SchedulerState = given2
  const c = containerOf(given2, h)
  if (c !== null) {
    const container = itemAt(work.resources, c, '124:23')
    if (!container.failed && container.managed) {
      work = alter(work, {
        hosts: replaceAt(work.hosts, h, alter(itemAt(work.hosts, h, '126:9'), { renewed: true }), '126:9'),
      })
      work = alter(work, {
        resources: replaceAt(work.resources, c, alter(itemAt(work.resources, c, '127:9'), { failed: true }), '127:9'),
      })
      work = alter(work, {
        resources: replaceAt(work.resources, c, alter(itemAt(work.resources, c, '128:9'), { stops: true }), '128:9'),
      })
    }
  } else {
    const node = itemAt(work.hosts, h, '132:18')
    if (node.cause === null && (node.reach === 'Remote' || !node.unclean)) {
      work = alter(work, { hosts: replaceAt(work.hosts, h, alter(itemAt(work.hosts, h, '134:9'), { cause }), '134:9') })
      work = alter(work, { losses: append(work.losses, h) })
    }
    work = alter(work, {
      hosts: replaceAt(work.hosts, h, alter(itemAt(work.hosts, h, '137:7'), { unclean: true }), '137:7'),
    })
    if (itemAt(work.hosts, h, '138:10').reach === 'Remote') {
      work = alter(work, {
        hosts: replaceAt(work.hosts, h, alter(itemAt(work.hosts, h, '138:41'), { renewed: true }), '138:41'),
      })
    }
  }
  return work
}

/** Whether a node can be fenced. A guest can if each node that runs its container is online or can be fenced. */
export function mayFence(work: SchedulerState, h: number): boolean {
  const c = containerOf(work, h)
  if (c !== null) return itemAt(work.resources, c, '146:26').active.items.every(
    n => itemAt(work.hosts, n, '146:52').online || mayFenceByDevice(work, work.options, n)
  )
  return mayFenceByDevice(work, work.options, h)
}

/**
 * Whether a fence device may fence a node. Without quorum, unless no-quorum-policy=ignore, only online nodes may be fenced. A
 * remote node also needs fence-remote-without-quorum, or all allowed nodes of its connection online, since another partition may
 * have connected to it.
 */
export function mayFenceByDevice(work: SchedulerState, options: Options, h: number): boolean {
  if (!options.fencing || !options.devices) {
    return false
  }
  if (options.quorate || options.policy === 'Ignore') {
    return true
  }
  return itemAt(work.hosts, h, '157:5').online &&
    given(
      itemAt(work.hosts, h, '158:17').connection,
      it =>
        it !== null
          ? options.fencesRemote ||
              indices(work.hosts).items.every(
                n => itemAt(itemAt(work.resources, it, '161:49').scores, n, '161:49') === null ||
                  itemAt(work.hosts, n, '161:88').online
              )
          : true,
    )
}

/**
 * Bans a resource from remote, guest and satellite nodes. Only cluster nodes can run connections and fence devices.
 */
export function banFromRemoteNodes(given2: SchedulerState, r: number): SchedulerState {
  let work: SchedulerState = given2
  for (const h of indices(given2.hosts).items) {
    if ((itemAt(given2.hosts, h, '172:9').connection !== null ||
      has(itemAt(given2.hosts, h, '172:62').attributes, '#satellite')) &&
      itemAt(itemAt(given2.resources, r, '173:11').scores, h, '173:11') !== null) {
      work = addNodeScore(work, r, h, negate(infinity), 'it has to run on the ring')
    }
  }
  return work
}

/** After a connection is assigned, marks its node as online, or as shutting down if the connection will not run. */
export function updateAssignedConnection(given2: SchedulerState, r: number): SchedulerState {
  const h = itemAt(given2.resources, r, '181:84').connects
  if (h === null) return given2
  return setNode(
    given2,
    h,
    stateAfterAssignment(itemAt(given2.hosts, h, '183:53'), itemAt(given2.resources, r, '183:69')),
  )
}

export function stateAfterAssignment(node: SchedulerNode, connection: Resource): SchedulerNode {
  return connection.place === null || connection.next === stopped
    ? alter(node, { shutdown: true })
    : alter(node, { online: true, unclean: node.unclean && node.heard })
}
