// Written by `npm run gen` from spec/policy/remotes.mu. Do not edit.

import { alter, append, given, has, includes, indices, negate, pairs, size, take } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, compare } from '../../src/core/value.ts'
import type { Cause } from '../policy/causes.ts'
import type { Failures, Promotion } from '../policy/cib.ts'
import { preferOne } from '../policy/preferences.ts'
import { infinity } from '../policy/scores.ts'
import { type Host, type Options, type Resource, type Work_, allNamed, started, stopped } from '../policy/state.ts'
import { merged, nobody, truth, word } from '../policy/values.ts'

/**
 * The state of Pacemaker Remote nodes, which follows from that of their connection resource (ocf:pacemaker:remote) and, for a
 * guest node, its container. This file also marks nodes of any kind as unclean, and decides whether they can be fenced
 * (fence-remote-without-quorum).
 */

const file = 'spec/policy/remotes.mu'
const { itemAt, replaceAt } = partialOps(file)

/** The resource that runs a guest node, or None for other nodes. (spec/policy/remotes.mu:12) */
export function containerOf(work: Work_, h: number): number | null {
  const r = itemAt(work.hosts, h, '12:50').connection
  if (r !== null) return itemAt(work.resources, r, '13:14').container
  return null
}

/**
 * Whether actions can run on a node: it is online, or it is a guest that needs no reset and so comes up with its container.
 * (spec/policy/remotes.mu:18)
 */
export function reachable(h: Host): boolean {
  return h.online || h.reach === 'Guest' && !h.renewed
}

/**
 * Whether the history of a remote or guest node can be read yet: its connection, and any container, must be known to be started.
 * With shutdown locks, a remote node's history is always read. (spec/policy/remotes.mu:24)
 */
export function legible(work: Work_, h: number): boolean {
  const r = itemAt(work.hosts, h, '24:46').connection
  if (r === null) return false
  const c = itemAt(work.resources, r, '26:20').container
  if (c !== null) return itemAt(work.resources, r, '27:16').role === started &&
    itemAt(work.resources, c, '27:54').role === started
  return itemAt(work.resources, r, '28:13').role === started || work.options.shutdownLock !== null
}

/** Updates a node's state from that of its connection. (spec/policy/remotes.mu:33) */
export function reached(given2: Work_, h: number): Work_ {
  const r = itemAt(given2.hosts, h, '33:47').connection
  if (r === null) return given2
  return withHost(
    given2,
    h,
    byConnection(given2, itemAt(given2.hosts, h, '35:53'), itemAt(given2.resources, r, '35:69')),
  )
}

/**
 * A node is online if its connection is started, and neither that nor its container has failed or stopped. A guest needs a reset
 * if its container has failed or its connection runs on a lost node. (spec/policy/remotes.mu:40)
 */
export function byConnection(work: Work_, host: Host, connection: Resource): Host {
  const up = connection.role === started
  const seen = alter(host, { online: host.online || up, shutdown: host.shutdown || up && connection.next === stopped })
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
  const lost2 = size(inside) !== 0 &&
    size(connection.active) === 1 &&
    connection.active.items.every(n => itemAt(work.hosts, n, '55:42').unclean && !itemAt(work.hosts, n, '55:72').online)
  return lost2 ? alter(seen, { online: false, renewed: true }) : seen
}

/**
 * Marks a remote or guest node as seen, and applies its attributes. An unmanaged connection puts the node in maintenance.
 * (spec/policy/remotes.mu:60)
 */
export function heard(given2: Work_, h: number): Work_ {
  const host = itemAt(given2.hosts, h, '61:14')
  const managed: boolean = given(
    host.connection,
    it => it !== null ? itemAt(given2.resources, it, '63:16').managed : true,
  )
  const clean = host.renewed ? host : alter(host, { unclean: false, heard: true })
  return withHost(
    given2,
    h,
    alter(clean, {
      shutdown: host.shutdown || word(host.attributes, 'shutdown', '0') !== '0',
      standby: truth(host.attributes, 'standby', false),
      maintained: compare(word(host.attributes, '#maintained', '0'), '0') > 0,
      maintenance: truth(host.attributes, 'maintenance', false) || !managed,
    }),
  )
}

/** spec/policy/remotes.mu:79 */
export function withHost(work: Work_, h: number, host: Host): Work_ {
  let work2: Work_ = work
  work2 = alter(work2, { hosts: replaceAt(work2.hosts, h, host, '79:53') })
  return work2
}

/**
 * Stops the connections of nodes that are shutting down, and sets the state of the nodes whose history was `unread`.
 * (spec/policy/remotes.mu:82)
 */
export function withConnections(given2: Work_, unread: List<number>): Work_ {
  let work: Work_ = given2
  for (const h of indices(given2.hosts).items) {
    const r = itemAt(work.hosts, h, '85:11').connection
    if (r !== null) {
      if (itemAt(work.hosts, h, '87:12').shutdown) {
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '87:37'), { next: stopped }),
            '87:37',
          ),
        })
      }
      if (includes(unread, h)) {
        work = reached(unheard(work, h), h)
      }
    } else {
      // it is on the ring
    }
  }
  return work
}

/** Discards a node's transient attributes, promotion scores and fail counts. (spec/policy/remotes.mu:97) */
export function unheard(work: Work_, h: number): Work_ {
  let work2: Work_ = work
  const node = itemAt(work2.cib.nodes, h, '98:14')
  work2 = alter(work2, {
    cib: alter(work2.cib, {
      nodes: replaceAt(
        work2.cib.nodes,
        h,
        alter(node, { promotions: List.of<Promotion>(), failures: List.of<Failures>() }),
        '99:3',
      ),
    }),
  })
  work2 = alter(work2, {
    hosts: replaceAt(
      work2.hosts,
      h,
      alter(itemAt(work2.hosts, h, '100:3'), { attributes: merged(node.permanent, nobody) }),
      '100:3',
    ),
  })
  return work2
}

/**
 * Recognises a guest node that was removed from the configuration, once both its connection and its container exist as
 * resources. (spec/policy/remotes.mu:105)
 */
export function withFormerGuests(given2: Work_): Work_ {
  let work: Work_ = given2
  for (const h2 of indices(given2.hosts).items.filter(
    h => itemAt(given2.hosts, h, '110:11').reach === 'Remote' && itemAt(given2.hosts, h, '110:46').connection !== null
  )) {
    const r = itemAt(given2.hosts, h2, '112:13').connection ?? 0
    for (const name3 of pairs(itemAt(given2.hosts, h2, '113:38').attributes).filter(
      ([name2, v]) => v.text === '#launcher'
    ).map(([name2, v]) => name2)) {
      for (const c of take(allNamed(work, name3), 1).items) {
        work = alter(work, {
          hosts: replaceAt(work.hosts, h2, alter(itemAt(work.hosts, h2, '115:9'), { reach: 'Guest' }), '115:9'),
        })
        work = alter(work, {
          resources: replaceAt(work.resources, r, alter(itemAt(work.resources, r, '116:9'), { container: c }), '116:9'),
        })
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            c,
            alter(itemAt(work.resources, c, '117:9'), {
              contents: append(itemAt(work.resources, c, '117:46').contents, r),
            }),
            '117:9',
          ),
        })
      }
    }
  }
  return work
}

/**
 * Marks a node as unclean, so that it is fenced. For a guest node, its managed container is marked as failed instead.
 * (spec/policy/remotes.mu:127)
 */
export function lost(given2: Work_, h: number, cause: Cause): Work_ {
  let work: Work_ = given2
  const c = containerOf(given2, h)
  if (c !== null) {
    const container = itemAt(work.resources, c, '131:23')
    if (!container.failed && container.managed) {
      work = alter(work, {
        hosts: replaceAt(work.hosts, h, alter(itemAt(work.hosts, h, '133:9'), { renewed: true }), '133:9'),
      })
      work = alter(work, {
        resources: replaceAt(work.resources, c, alter(itemAt(work.resources, c, '134:9'), { failed: true }), '134:9'),
      })
      work = alter(work, {
        resources: replaceAt(work.resources, c, alter(itemAt(work.resources, c, '135:9'), { stops: true }), '135:9'),
      })
    }
  } else {
    const host = itemAt(work.hosts, h, '139:18')
    if (host.cause === null && (host.reach === 'Remote' || !host.unclean)) {
      work = alter(work, { hosts: replaceAt(work.hosts, h, alter(itemAt(work.hosts, h, '141:9'), { cause }), '141:9') })
      work = alter(work, { losses: append(work.losses, h) })
    }
    work = alter(work, {
      hosts: replaceAt(work.hosts, h, alter(itemAt(work.hosts, h, '144:7'), { unclean: true }), '144:7'),
    })
    if (itemAt(work.hosts, h, '145:10').reach === 'Remote') {
      work = alter(work, {
        hosts: replaceAt(work.hosts, h, alter(itemAt(work.hosts, h, '145:42'), { renewed: true }), '145:42'),
      })
    }
  }
  return work
}

/**
 * Whether a node can be fenced. A guest can if each node that runs its container is online or can be fenced.
 * (spec/policy/remotes.mu:152)
 */
export function mayFence(work: Work_, h: number): boolean {
  const c = containerOf(work, h)
  if (c !== null) return itemAt(work.resources, c, '153:26').active.items.every(
    n => itemAt(work.hosts, n, '153:52').online || byDevice(work, work.options, n)
  )
  return byDevice(work, work.options, h)
}

/**
 * Whether a fence device may fence a node. Without quorum, unless no-quorum-policy=ignore, only online nodes may be fenced. A
 * remote node also needs fence-remote-without-quorum, or all allowed nodes of its connection online, since another partition may
 * have connected to it. (spec/policy/remotes.mu:160)
 */
export function byDevice(work: Work_, options: Options, h: number): boolean {
  if (!options.fencing || !options.devices) {
    return false
  }
  if (options.quorate || options.policy === 'Ignore') {
    return true
  }
  return itemAt(work.hosts, h, '164:5').online &&
    given(
      itemAt(work.hosts, h, '165:17').connection,
      it =>
        it !== null
          ? options.fencesRemote ||
              indices(work.hosts).items.every(
                n => itemAt(itemAt(work.resources, it, '168:49').scores, n, '168:49') === null ||
                  itemAt(work.hosts, n, '168:88').online
              )
          : true,
    )
}

/**
 * Bans a resource from remote, guest and satellite nodes. Only cluster nodes can run connections and fence devices.
 * (spec/policy/remotes.mu:176)
 */
export function onRing(given2: Work_, r: number): Work_ {
  let work: Work_ = given2
  for (const h of indices(given2.hosts).items) {
    if ((itemAt(given2.hosts, h, '179:9').connection !== null ||
      has(itemAt(given2.hosts, h, '179:62').attributes, '#satellite')) &&
      itemAt(itemAt(given2.resources, r, '180:11').scores, h, '180:11') !== null) {
      work = preferOne(work, r, h, negate(infinity), 'it has to run on the ring')
    }
  }
  return work
}

/**
 * After a connection is assigned, marks its node as online, or as shutting down if the connection will not run.
 * (spec/policy/remotes.mu:188)
 */
export function connected(given2: Work_, r: number): Work_ {
  const h = itemAt(given2.resources, r, '188:49').connects
  if (h === null) return given2
  return withHost(given2, h, expected(itemAt(given2.hosts, h, '190:42'), itemAt(given2.resources, r, '190:58')))
}

/** spec/policy/remotes.mu:193 */
export function expected(host: Host, connection: Resource): Host {
  return connection.place === null || connection.next === stopped
    ? alter(host, { shutdown: true })
    : alter(host, { online: true, unclean: host.unclean && host.heard })
}
