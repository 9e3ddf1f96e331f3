// Written by `npm run gen` from spec/cluster/ticket-loss.mu. Do not edit.

import {
  alter,
  among,
  append,
  dropKeys,
  emptySet,
  given,
  has,
  indices,
  keepKeys,
  keysOf,
  meets,
  merge,
  only,
  pairs,
  size,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, type SortedMap, type SortedSet, mapOf, setOf } from '../../src/core/value.ts'
import { mayRun, ownOf } from '../cluster/outcomes.ts'
import { updated } from '../cluster/peers.ts'
import { lineage } from '../cluster/recovery.ts'
import { type Step, inFlight, taskOf } from '../cluster/steps.ts'
import type { Cib, History, NodeEntry, Outcome, Ticket } from '../policy/cib.ts'
import { type Work_, promoted, started } from '../policy/state.ts'

/**
 * The loss of a ticket has a deadline, since another site takes over. A transition normally waits for all actions of the last one;
 * the stops and fencing that a lost ticket calls for wait only for actions of the resources concerned.
 */

const file = 'spec/cluster/ticket-loss.mu'
const { int, itemAt, round, valueAt } = partialOps(file)

/** spec/cluster/ticket-loss.mu:11 */
export function dependencies(cib: Cib): List<Ticket> {
  let all: List<Ticket> = List.of<Ticket>()
  for (const constraint of cib.constraints.items) {
    if (constraint.kind === 'Needs') {
      const { _1: t } = constraint
      all = append(all, t)
    } else {
      // it is about no ticket
    }
  }
  return all
}

/** spec/cluster/ticket-loss.mu:22 */
export function dependents(cib: Cib, t: Ticket): SortedSet<string> {
  return setOf<string>(
    indices(cib.resources).items.filter(e => has(lineage(cib, e), t.resource)).map(
      e => itemAt(cib.resources, e, '25:18').name
    ),
  )
}

/** Whether a resource may be active whose ticket is not granted. (spec/cluster/ticket-loss.mu:28) */
export function overdue(cib: Cib): boolean {
  let names: SortedSet<string> = emptySet<string>()
  for (const t of dependencies(cib).items) {
    if (!has(keysOf(cib.tickets), t.ticket)) {
      names = union(names, dependents(cib, t))
    }
  }
  return size(names) !== 0 &&
    cib.nodes.items.some(
      node => ownOf(node).histories.items.some(h => has(names, h.name) && mayRun(atWorst(h.outcomes)))
    )
}

/**
 * Each pending action counts as leaving its resource in the higher of its two roles, so that the graph orders stops behind it.
 * (spec/cluster/ticket-loss.mu:39)
 */
export function assumingActive(cib: Cib): Cib {
  return alter(cib, {
    nodes: new List<NodeEntry>(
      cib.nodes.items.map(
        n => updated(
          n,
          alter(ownOf(n), {
            histories: new List<History>(
              ownOf(n).histories.items.map(h => alter(h, { outcomes: atWorst(h.outcomes) })),
            ),
          }),
        )
      ),
    ),
  })
}

/** spec/cluster/ticket-loss.mu:48 */
export function atWorst(outcomes: List<Outcome>): List<Outcome> {
  return new List<Outcome>(
    outcomes.items.filter(o => o.status !== -1 || o.task !== 'monitor').map(
      o => o.status !== -1
        ? o
        : alter(o, { task: among<string>(o.task, 'promote', 'demote') ? 'promote' : 'start', status: 0, code: 0 })
    ),
  )
}

/**
 * Of a graph, the stops, demotions and fencings that need not wait for the actions in flight, with what precedes them. Notifications
 * of the `earlier` graph stay, under negative numbers: no history shows that they are in flight.
 * (spec/cluster/ticket-loss.mu:59)
 */
export function urgentSteps(
  steps: SortedMap<number, Step>,
  earlier: SortedMap<number, Step>,
  cib: Cib,
): SortedMap<number, Step> {
  let held: SortedSet<number> = setOf<number>(pairs(steps).filter(([id, s]) => mustWait(s, cib)).map(([id, s]) => id))
  let more: SortedSet<number> = held
  const limit = size(steps)
  for (let turn = 0; size(more) !== 0; turn++) {
    round(turn, limit, '62:3')
    more = setOf<number>(
      pairs(dropKeys(steps, held)).filter(([id2, s2]) => meets(s2.after, more)).map(([id2, s2]) => id2),
    )
    held = union(held, more)
  }
  let wanted: SortedSet<number> = emptySet<number>()
  more = setOf<number>(
    pairs(dropKeys(steps, held)).filter(
      ([id3, s3]) => s3.deed.kind === 'Fences' || among<string>(taskOf(s3), 'stop', 'demote')
    ).map(([id3, s3]) => id3),
  )
  const limit2 = size(steps)
  for (let turn2 = 0; size(more) !== 0; turn2++) {
    round(turn2, limit2, '68:3')
    wanted = union(wanted, more)
    more = only(without(keysOf(steps), wanted), id4 => more.items.some(m => has(valueAt(steps, m, '70:79').after, id4)))
  }
  const flying = new List<Step>(inFlight(earlier).items.filter(s4 => taskOf(s4) === 'notify'))
  return merge(
    keepKeys(steps, wanted),
    mapOf<number, Step>(indices(flying).items.map(i => [int(-1 - i, '73:29'), itemAt(flying, i, '73:37')] as const)),
  )
}

/** spec/cluster/ticket-loss.mu:76 */
export function mustWait(step: Step, cib: Cib): boolean {
  const it = step.deed
  if (it.kind === 'Runs') {
    const { host, job } = it
    return !among<string>(job.task, 'stop', 'demote', 'notify') ||
      ownOf(itemAt(cib.nodes, host, '79:28')).histories.items.some(
        h => h.name === job.name &&
          h.outcomes.items.some(o => o.status === -1 && among<string>(o.task, 'stop', 'demote'))
      )
  }
  if (it.kind === 'Releases') return true
  return false
}

/**
 * Whether another site may take over: nothing that needs the ticket is active, unprobed or on a node that is not yet fenced, and
 * what stops along with it has stopped. (spec/cluster/ticket-loss.mu:87)
 */
export function vacated(work: Work_, steps: SortedMap<number, Step>, ticket: string): boolean {
  return work.cib.quorate &&
    !work.hosts.items.some(host => host.unclean) &&
    !steps.values.some(s => among<string>(taskOf(s), 'stop', 'demote')) &&
    dependencies(work.cib).items.every(t => t.ticket !== ticket || isIdle(work, steps, t))
}

/** spec/cluster/ticket-loss.mu:97 */
export function isIdle(work: Work_, steps: SortedMap<number, Step>, t: Ticket): boolean {
  const names = dependents(work.cib, t)
  const least2: number = t.role === promoted ? promoted : started
  return !work.resources.items.some(
    r => has(names, r.name) && size(r.active) !== 0 && (r.role >= least2 || r.failed)
  ) &&
    !steps.values.some(
      s => given(
        s.deed,
        it =>
          it.kind === 'Runs' ? has(names, it.job.name) && it.job.task === 'monitor' && it.job.interval === 0 : false,
      )
    )
}
