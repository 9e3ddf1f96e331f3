// Written by `npm run gen` from spec/policy/unpack/nodes.mu. Do not edit.

import { alter, emptySet, has, merge } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedMap, compare, maker, mapOf } from '../../../src/core/value.ts'
import type { Cause } from '../../policy/actions/causes.ts'
import type { Cib, NodeEntry, NodeStateEntry, ResourceEntry } from '../../policy/cib.ts'
import type { NodeKind, Options, SchedulerNode } from '../../policy/state.ts'
import {
  type Value,
  boolValue,
  emptyContext,
  merged,
  scoreValue,
  textValue,
  utilizationOf,
} from '../../policy/values.ts'

/**
 * Determines whether each cluster node is online, pending, in standby, shutting down or unclean, from its `node_state` and
 * attributes. This implements "Node State" in Pacemaker Explained, with startup-fencing and node-pending-timeout. unpack/remotes.mu
 * does the same for remote and guest nodes.
 */

const file = 'spec/policy/unpack/nodes.mu'
const { int, itemAt } = partialOps(file)

const Value$ = maker<Value>('text', 'truth', 'score', 'ms', 'number', 'thousandths')
const SchedulerNode$ = maker<SchedulerNode>(
  'name',
  'reach',
  'connection',
  'closed',
  'importance',
  'score',
  'attributes',
  'online',
  'unclean',
  'cause',
  'shutdown',
  'standby',
  'failStandby',
  'maintenance',
  'pending',
  'heard',
  'fenced',
  'renewed',
  'maintained',
  'absent',
  'load',
  'free',
)
const Inquorate$ = maker<Cause>('kind')
const ControllerDown$ = maker<Cause>('kind')
const NeverSeen$ = maker<Cause>('kind')
const Rejected$ = maker<Cause>('kind')
const Requested$ = maker<Cause>('kind')
const JoinTimedOut$ = maker<Cause>('kind')
const Departed$ = maker<Cause>('kind')
const UnknownState$ = maker<Cause>('kind')

export function unpackNodes(cib: Cib, options: Options): List<SchedulerNode> {
  return new List<SchedulerNode>(cib.nodes.items.map(n => unpackNode(cib, options, n)))
}

/**
 * Whether a node is a satellite: a remote node without a connection resource. Satellites are Muster's extension to Pacemaker. A
 * satellite joins, leaves and is lost like a cluster node, but does not run fence devices.
 */
export function isSatellite(node: NodeEntry): boolean {
  return node.permanent.items.some(block => has(block.values, '#satellite'))
}

/**
 * A node's attributes; transient ones override permanent ones. A satellite's `#kind` is satellite in its `NodeEntry`, and becomes
 * remote only here. A version of Muster without satellites therefore takes it for a cluster node, and fences it when it is lost
 * instead of assuming that it is stopped.
 */
export function attributesOf(node: NodeEntry): SortedMap<string, Value> {
  const all = merge(merged(node.permanent, emptyContext), merged(node.transient, emptyContext))
  const remote = Value$({ text: 'remote', truth: null, score: null, ms: null, number: null, thousandths: null })
  return isSatellite(node) ? merge(all, mapOf<string, Value>([['#kind', remote]])) : all
}

export function unpackNode(cib: Cib, options: Options, n: NodeEntry): SchedulerNode {
  const attributes = attributesOf(n)
  const kind: NodeKind = (isSatellite(n) ? 'Member' : nodeKindOf(textValue(attributes, '#kind', 'cluster'))) as NodeKind
  const fresh = SchedulerNode$({
    name: n.name,
    reach: kind,
    connection: null,
    closed: kind === 'Guest' && cib.resources.items.some(e => e.name === n.name && inBundle(cib, e)),
    importance: 0,
    score: scoreValue(attributes, '#score', 0),
    attributes,
    online: false,
    unclean: options.startupFencing && kind === 'Member',
    cause: null,
    shutdown: false,
    standby: false,
    failStandby: false,
    maintenance: false,
    pending: false,
    heard: false,
    fenced: compare(textValue(attributes, '#fenced', '0'), '0') > 0,
    renewed: false,
    maintained: false,
    absent: emptySet<number>(),
    load: 0,
    free: utilizationOf(attributes),
  })
  const p = n.peer
  if (p !== null) {
    if (kind === 'Member') {
      return unpackNodeState(cib, options, fresh, p)
    }
  }
  {
    return fresh
  }
}

export function inBundle(cib: Cib, e: ResourceEntry): boolean {
  const p = e.parent
  if (p !== null) return itemAt(cib.resources, p, '60:14').sort === 'Bundle'
  return false
}

export function nodeKindOf(kind: string): NodeKind {
  return kind === 'remote' ? 'Remote' : kind === 'container' ? 'Guest' : 'Member'
}

/**
 * Applies a cluster node's `node_state`. `p.member` (in_ccm) and `p.online` (crmd) are the times at which the node joined the cluster
 * and the controller group: 0 if it is not in it, and -1 if it never was. With no-quorum-policy=fence, the online nodes of an
 * inquorate partition are unclean.
 */
export function unpackNodeState(cib: Cib, options: Options, fresh: SchedulerNode, p: NodeStateEntry): SchedulerNode {
  const node = alter(fresh, {
    unclean: false,
    shutdown: textValue(fresh.attributes, 'shutdown', '0') !== '0',
    standby: boolValue(fresh.attributes, 'standby', false),
    maintenance: boolValue(fresh.attributes, 'maintenance', false),
  })
  const unpacked = options.fencing ? stateWithFencing(cib, options, node, p) : stateWithoutFencing(node, p)
  return unpacked.online && !options.quorate && options.policy === 'FenceAll'
    ? asUnclean(unpacked, Inquorate$({ kind: 'Inquorate' }))
    : unpacked
}

/** The state of a node when fencing is disabled. */
export function stateWithoutFencing(node: SchedulerNode, p: NodeStateEntry): SchedulerNode {
  if (p.member <= 0) {
    return node
  }
  if (p.online > 0) {
    return alter(node, { online: p.join === 'member' })
  }
  return p.expected === 'member' && !node.shutdown ? asUnclean(node, ControllerDown$({ kind: 'ControllerDown' })) : node
}

/**
 * The state of a node when fencing is enabled. A node that is expected to be a member but has left is unclean; one that is still
 * joining is pending.
 */
export function stateWithFencing(cib: Cib, options: Options, node: SchedulerNode, p: NodeStateEntry): SchedulerNode {
  if (node.shutdown) {
    return alter(node, { online: p.online > 0 })
  }
  if (p.member < 0) {
    return asUnclean(node, NeverSeen$({ kind: 'NeverSeen' }))
  }
  const seen = alter(node, { online: p.member > 0 })
  const terminate = boolValue(
    node.attributes,
    'terminate',
    compare(textValue(node.attributes, 'terminate', '0'), '0') > 0,
  )
  if (p.join === 'nack' || p.join === 'banned') {
    return asUnclean(seen, Rejected$({ kind: 'Rejected' }))
  }
  if (terminate) {
    return p.member <= 0 && p.online <= 0 && p.join === 'down'
      ? seen
      : asUnclean(seen, Requested$({ kind: 'Requested' }))
  }
  if ((p.expected ?? 'down') === 'down') {
    const late = options.pending > 0 &&
      p.member > 0 &&
      p.online <= 0 &&
      cib.now >= int(p.member + options.pending, '104:84')
    if (late) {
      return asUnclean(seen, JoinTimedOut$({ kind: 'JoinTimedOut' }))
    }
    const joining = p.member > 0 || p.online > 0
    return alter(seen, { standby: seen.standby || joining, pending: joining })
  }
  if (p.member <= 0) {
    return asUnclean(seen, Departed$({ kind: 'Departed' }))
  }
  if (p.online <= 0) {
    return asUnclean(seen, ControllerDown$({ kind: 'ControllerDown' }))
  }
  if (p.join === 'member') {
    return seen
  }
  return p.join === 'pending' || p.join === 'down'
    ? alter(seen, { standby: true, pending: true })
    : asUnclean(seen, UnknownState$({ kind: 'UnknownState' }))
}

/** Marks a node as unclean, keeping the first cause. */
export function asUnclean(node: SchedulerNode, cause: Cause): SchedulerNode {
  return alter(node, { unclean: true, cause: node.cause ?? cause })
}
