// Written by `npm run gen` from spec/cluster/peers.mu. Do not edit.

import { alter, given, last, negate, size, sortBy } from '../../src/core/ops.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, maker } from '../../src/core/value.ts'
import { mayRun } from '../cluster/history-entries.ts'
import { type NodeHistory, nodeHistoryOf } from '../cluster/outcomes.ts'
import { type FailCountEntry, type History, HistoryShape, type NodeEntry, type NodeStateEntry } from '../policy/cib.ts'
import type { NameValueSet } from '../policy/values.ts'

/**
 * The state of each node in the status section, and in particular whether an absent node may still have active resources.
 *
 * A node is *clean* if it shut down or was fenced. Members keep this knowledge only in memory, so a starting cluster fences the nodes
 * that it has not seen. On disk they store only the last ring on which each node was seen with a new daemon, or able to start
 * resources (see `cluster/controller/sightings`). That record invalidates any older belief that the node is clean.
 */

/**
 * A member's knowledge of an absent node, as of the ring with sequence number `seq`. `active` holds the resources that may be active
 * there; even a clean shutdown leaves unmanaged resources running.
 */
export type Absence = Rec & { readonly seq: number; readonly clean: boolean; readonly active: List<History> }

export const AbsenceShape: RecordShape = {
  kind: 'record',
  name: 'Absence',
  tag: false,
  fields: [
    { name: 'seq', shape: { kind: 'int' } },
    { name: 'clean', shape: { kind: 'bool' } },
    { name: 'active', shape: { kind: 'list', of: HistoryShape } },
  ],
}

const Absence$ = maker<Absence>('seq', 'clean', 'active')
const NodeStateEntry$ = maker<NodeStateEntry>('member', 'online', 'join', 'expected', 'histories')

/** The histories of the resources that may be active. */
export function activeIn(own: NodeHistory): List<History> {
  return new List<History>(own.histories.items.filter(h => mayRun(h.outcomes)))
}

export function isClean(node: NodeEntry): boolean {
  const p = node.peer
  if (p !== null) return p.expected === 'down'
  return false
}

export function isOnline(node: NodeEntry): boolean {
  const p = node.peer
  if (p !== null) return p.online > 0
  return false
}

export function absenceOf(node: NodeEntry, seq: number): Absence {
  return Absence$({ seq, clean: isClean(node), active: activeIn(nodeHistoryOf(node)) })
}

/**
 * The state of an absent node, from the latest of the members' `absences`. It is clean only if that entry is no older than the last
 * ring on which any member has `seen` it. Without an entry it has no state, and startup fencing applies.
 *
 * Among entries of the same ring, a clean one wins. Among clean entries the one with the fewest active resources wins, and among
 * unclean entries the one with the most.
 */
export function fromAbsences(node: NodeEntry, absences: List<Absence>, seen: number): NodeEntry {
  const a = last(
    new List<Absence>(
      sortBy(absences.items, a2 => [a2.seq, a2.clean, a2.clean ? negate(size(a2.active)) : size(a2.active)]),
    ),
  )
  if (a === null) return alter(node, {
    transient: List.of<NameValueSet>(),
    failures: List.of<FailCountEntry>(),
    peer: null,
  })
  return asOffline(node, a.clean && a.seq >= seen, a.active)
}

export function asOffline(node: NodeEntry, clean: boolean, active: List<History>): NodeEntry {
  return alter(node, {
    transient: List.of<NameValueSet>(),
    failures: List.of<FailCountEntry>(),
    peer: NodeStateEntry$({
      member: 0,
      online: 0,
      join: 'down',
      expected: clean ? 'down' : 'member',
      histories: active,
    }),
  })
}

/** Marks a node as lost. It keeps its history, and is unclean unless it had shut down. */
export function asLost(node: NodeEntry): NodeEntry {
  return alter(node, {
    peer: given(node.peer, it => it !== null ? alter(it, { member: 0, online: 0, join: 'down' }) : null),
  })
}

/** Marks a node as fenced. */
export function asFenced(node: NodeEntry): NodeEntry {
  return asOffline(node, true, List.of<History>())
}

/**
 * Marks a node as shut down. If it left a resource running, the scheduler fences it once that resource is managed again.
 */
export function asShutDown(node: NodeEntry): NodeEntry {
  return asOffline(node, true, activeIn(nodeHistoryOf(node)))
}

/** Marks a node as online, with the history that it reported. */
export function asOnline(node: NodeEntry, own: NodeHistory): NodeEntry {
  return alter(node, {
    transient: own.transient,
    failures: own.failures,
    peer: NodeStateEntry$({ member: 1, online: 1, join: 'member', expected: 'member', histories: own.histories }),
  })
}

/** Replaces the history of an online node. Results that arrive after a node was fenced are ignored. */
export function withNodeHistory(node: NodeEntry, own: NodeHistory): NodeEntry {
  const p = node.peer
  if (p !== null) {
    if (p.online > 0) {
      return alter(node, {
        transient: own.transient,
        failures: own.failures,
        peer: alter(p, { histories: own.histories }),
      })
    }
  }
  {
    return node
  }
}
