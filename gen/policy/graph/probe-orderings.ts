// Written by `npm run gen` from spec/policy/graph/probe-orderings.mu. Do not edit.

import { append, concat, emptySet, has, indices, intersect, size, union, without } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, type SortedSet, maker, same, setOf } from '../../../src/core/value.ts'
import { type Subject, findActions, relate, subject, taskKey } from '../../policy/actions/actions.ts'
import { unfencingKey } from '../../policy/actions/unfencing.ts'
import { compatibleInstance } from '../../policy/assign/assignment.ts'
import { inverse, isStartOrPromote } from '../../policy/constraints/orders.ts'
import { hasInstances } from '../../policy/graph/ordering-flags.ts'
import { actionsAt } from '../../policy/graph/relations.ts'
import {
  type ActionRelation,
  type OrderingFlag,
  OrderingFlagShape,
  type SchedulerState,
  topOf,
  unknown_,
} from '../../policy/state.ts'
import { interleaved } from '../../policy/unpack/resources.ts'

/**
 * Orders actions after probes. A probe may find its resource active, so actions that would then have to wait for its stop, or
 * that would restart another resource needlessly, wait for the probe. Pacemaker adds these orderings implicitly; they have no
 * option.
 */

const file = 'spec/policy/graph/probe-orderings.mu'
const { itemAt, round } = partialOps(file)

/** An ordering of `action` after all probes of `resource`. */
export type ProbeOrdering = Rec & {
  readonly resource: number
  readonly action: number
  /** flags */ readonly bonds: SortedSet<OrderingFlag>
}

export const ProbeOrderingShape: RecordShape = {
  kind: 'record',
  name: 'Caution',
  source: 'ProbeOrdering',
  tag: false,
  fields: [
    { name: 'resource', shape: { kind: 'int' } },
    { name: 'action', shape: { kind: 'int' } },
    { name: 'bonds', source: 'flags', shape: { kind: 'set', of: OrderingFlagShape } },
  ],
}

const ProbeOrdering$ = maker<ProbeOrdering>('resource', 'action', 'bonds')

const Bond$After = setOf<OrderingFlag>(['After'])
const Bond$SameNodeRequired = setOf<OrderingFlag>(['SameNodeRequired'])
const Bond$Room = setOf<OrderingFlag>(['Room'])
const Bond$Unmigrated$SameNode = setOf<OrderingFlag>(['Unmigrated', 'SameNode'])
const Bond$After$Blocks = setOf<OrderingFlag>(['After', 'Blocks'])

export function probesOf(work: SchedulerState, r: number): List<number> {
  return findActions(work, r, taskKey('Monitor'), null)
}

/**
 * Collects the probe orderings. This must precede `propagateActionFlags`, which redirects relations to the completion of a
 * collective. The orderings are added after it, because most of them concern actions that turn out to be optional.
 */
export function collectProbeOrderings(work: SchedulerState): List<ProbeOrdering> {
  if (!work.options.probes) {
    return List.of<ProbeOrdering>()
  }
  const probed = new List<boolean>(indices(work.resources).items.map(r => size(probesOf(work, r)) !== 0))
  let all: List<ProbeOrdering> = List.of<ProbeOrdering>()
  if (work.resources.items.some(r2 => size(r2.active) !== 0)) {
    for (const r4 of indices(probed).items.filter(r3 => itemAt(probed, r3, '26:48'))) {
      for (const a of restartsCausedBy(work, r4).items) {
        all = append(all, ProbeOrdering$({ resource: r4, action: a, bonds: Bond$After }))
      }
    }
  }
  for (const o of work.orderings.items) {
    const first2 = subject(work, o.first)
    const r5 = first2.resource
    matched: {
      if (r5 !== null) {
        if (first2.task === 'Stop' && itemAt(probed, r5, '34:61') && !isOwn(work, r5, subject(work, o.next))) {
          const orderFlags = same(o.bonds, Bond$SameNodeRequired) || same(o.bonds, Bond$Room)
            ? o.bonds
            : union(intersect(o.bonds, Bond$Unmigrated$SameNode), Bond$After)
          for (const a2 of actionsAt(work, o.next).items) {
            all = append(all, ProbeOrdering$({ resource: r5, action: a2, bonds: orderFlags }))
          }
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return all
}

/** Whether `next` is an action of `r` itself, or the stop of its container. */
export function isOwn(work: SchedulerState, r: number, next: Subject): boolean {
  return next.resource === r || next.task === 'Stop' && next.resource === itemAt(work.resources, r, '48:70').container
}

/** The stops and demotions of other primitives that a start of `r` could cause through orderings. */
export function restartsCausedBy(work: SchedulerState, r: number): List<number> {
  let frontier: SortedSet<number> = emptySet<number>()
  for (const p of probesOf(work, r).items) {
    frontier = union(
      frontier,
      setOf<number>(itemAt(work.after, p, '54:62').items.map(t => itemAt(work.ties, t, '54:30').next)),
    )
  }
  let seen: SortedSet<number> = frontier
  const limit = size(work.actions)
  for (let turn = 0; size(frontier) !== 0; turn++) {
    round(turn, limit, '57:3')
    let more: SortedSet<number> = emptySet<number>()
    for (const a of frontier.items) {
      more = union(
        more,
        setOf<number>(
          itemAt(work.after, a, '61:50').items.filter(
            t2 => propagatesRestart(work, r, itemAt(work.ties, t2, '61:97'))
          ).map(t2 => itemAt(work.ties, t2, '61:18').next),
        ),
      )
    }
    frontier = without(more, seen)
    seen = union(seen, more)
  }
  let all: List<number> = List.of<number>()
  for (const a2 of seen.items) {
    const task = itemAt(work.actions, a2, '68:16').task
    const s = itemAt(work.actions, a2, '69:8').resource
    matched: {
      if (s !== null) {
        if (s !== r && itemAt(work.resources, s, '71:11').sort === 'Primitive' && isStartOrPromote(task)) {
          all = concat(
            all,
            new List<number>(
              findActions(work, s, taskKey(inverse(task)), null).items.filter(
                b => !itemAt(work.actions, b, '73:93').pseudo
              ),
            ),
          )
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return all
}

/**
 * Whether a restart propagates along a relation: through `FirstImpliesThen`, or from a collective resource to a member.
 */
export function propagatesRestart(work: SchedulerState, r: number, relation: ActionRelation): boolean {
  if (has(relation.bonds, 'Implies')) {
    return true
  }
  const collective = itemAt(work.actions, relation.first, '82:20').resource ?? -1
  const member = itemAt(work.actions, relation.next, '83:16').resource ?? -1
  if (member < 0 ||
    itemAt(work.resources, member, '85:8').parent !== collective ||
    itemAt(work.resources, r, '86:8').parent === collective ||
    hasInstances(work, member)) {
    return false
  }
  return !hasInstances(work, collective) ||
    !interleaved(work, collective) ||
    compatibleInstance(work, r, collective, unknown_, false) === member
}

/** Adds the collected orderings for the actions that are required or marked `alwaysInGraph`. */
export function addProbeOrderings(work: SchedulerState, all: List<ProbeOrdering>): SchedulerState {
  let work2: SchedulerState = work
  for (const c of all.items) {
    const next = itemAt(work2.actions, c.action, '99:16')
    if (!next.optional || next.shown) {
      for (const p of probesOf(work2, c.resource).items) {
        const onOtherNode = next.host !== null && next.host !== itemAt(work2.actions, p, '102:62').host
        const needless: boolean = (onOtherNode
          ? next.task === 'Shutdown' || has(c.bonds, 'SameNode')
          : same(next.key, unfencingKey)) as boolean
        if (!needless) {
          work2 = relate(work2, p, c.action, c.bonds)
        }
      }
    }
  }
  return work2
}

/**
 * If a probe of an active clone is unrunnable, blocks the starts of its inactive instances. Active instances keep running.
 */
export function blockUnprobedInstances(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  for (const p of indices(work2.actions).items.filter(
    a => !itemAt(work2.actions, a, '116:15').runnable &&
      same(itemAt(work2.actions, a, '116:44').key, taskKey('Monitor'))
  )) {
    const clone = topOf(work2, itemAt(work2.actions, p, '118:29').resource ?? 0)
    if (itemAt(work2.resources, clone, '119:8').sort === 'Clone' &&
      size(itemAt(work2.resources, clone, '119:51').active) !== 0) {
      for (const i2 of itemAt(work2.resources, clone, '120:28').members.items.filter(
        i => size(itemAt(work2.resources, i, '120:64').active) === 0
      )) {
        for (const a2 of findActions(work2, i2, taskKey('Start'), null).items) {
          work2 = relate(work2, p, a2, Bond$After$Blocks)
        }
      }
    }
  }
  return work2
}
