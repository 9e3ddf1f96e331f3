// Written by `npm run gen` from spec/cluster/planner/workload.mu. Do not edit.

import { alter, dropKeys, get, indices, keysOf, last, pairs, sortBy, subset } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, maker, mapOf, setOf } from '../../../src/core/value.ts'
import { type Instance, emptyHistory, jobFor, outcome, withUnfencedMark } from '../../cluster/outcomes.ts'
import { asLost, asOnline } from '../../cluster/peers.ts'
import { dependencies } from '../../cluster/ticket-loss.ts'
import type { Cib, History, NodeEntry, OpHistoryEntry, Promotion, ResourceEntry } from '../../policy/cib.ts'
import { exitNotRunning, exitOk, statusDone, taskMonitor, taskPromote, taskStart } from '../../policy/ocf.ts'
import { type Resource, type SchedulerState, promoted } from '../../policy/state.ts'
import type { NameValueSet } from '../../policy/values.ts'
import { longestStall } from '../../totem/delivery-queue.ts'

/**
 * The situations in which a node tries the planner before it accepts a configuration. A node whose plan takes too long
 * halts (see `totem/delivery-queue`), and all members compute the same plans.
 */

const file = 'spec/cluster/planner/workload.mu'
const { int, itemAt, replaceAt } = partialOps(file)

const Promotion$ = maker<Promotion>('name', 'number', 'score')
const Instance$ = maker<Instance>('name', 'number')
const History$ = maker<History>(
  'name',
  'number',
  'class',
  'provider',
  'type',
  'outcomes',
  'changedSinceStart',
  'cleanedUp',
)

/** The steps that a slow machine takes in a millisecond. `npm run bench -- plans` measures what they cost. */
export const stepsPerMillisecond: number = 2000

/**
 * The heartbeats that renew a watchdog's lease wait behind a plan. A plan that fits into the token timeout is always accepted.
 */
export function longestPlan(token: number, consensus: number, hasWatchdog: boolean): number {
  return Math.max(token, hasWatchdog ? Math.min(int(token + consensus, '18:38'), longestStall) : longestStall)
}

export function withoutRestraints(sets: List<NameValueSet>): List<NameValueSet> {
  const restraints = setOf<string>(
    ['target-role', 'is-managed', 'maintenance', 'standby', 'maintenance-mode', 'stop-all-resources'],
  )
  return new List<NameValueSet>(
    sets.items.filter(s => !subset(keysOf(s.values), restraints)).map(
      s => alter(s, { values: dropKeys(s.values, restraints) })
    ),
  )
}

/** All nodes have joined, all tickets are granted, nothing is disabled, and nothing has been probed. */
export function coldStart(cib: Cib): Cib {
  const scores = new List<Promotion>(
    cib.resources.items.filter(r => r.sort === 'Primitive' && isCloned(cib, r.parent)).map(
      r => Promotion$({ name: r.name, number: null, score: 1 })
    ),
  )
  return alter(cib, {
    quorate: true,
    settings: withoutRestraints(cib.settings),
    resourceDefaults: withoutRestraints(cib.resourceDefaults),
    resources: new List<ResourceEntry>(cib.resources.items.map(r2 => alter(r2, { meta: withoutRestraints(r2.meta) }))),
    nodes: new List<NodeEntry>(
      cib.nodes.items.map(
        n => asOnline(alter(n, { permanent: withoutRestraints(n.permanent), promotions: scores }), emptyHistory)
      ),
    ),
    tickets: mapOf<string, boolean>(dependencies(cib).items.map(t => [t.ticket, false] as const)),
  })
}

export function isCloned(cib: Cib, parent: number | null): boolean {
  if (parent !== null) return itemAt(cib.resources, parent, '45:14').sort === 'Clone' ||
    itemAt(cib.resources, parent, '45:51').parent !== null
  return false
}

/** Everything runs where the scheduler has put it in `work`, and the node with the most resources is lost. */
export function failover(work: SchedulerState): Cib {
  let cib: Cib = work.cib
  const primitives = new List<Resource>(work.resources.items.filter(r => r.sort === 'Primitive'))
  const absent = mapOf<Instance, History>(
    primitives.items.map(r2 => [instanceKey(r2), historyAfter(cib, r2, taskMonitor, exitNotRunning)] as const),
  )
  for (const h of indices(cib.nodes).items) {
    const here = mapOf<Instance, History>(
      primitives.items.filter(r3 => r3.place === h).map(
        r3 => [instanceKey(r3), historyAfter(cib, r3, r3.next === promoted ? taskPromote : taskStart, exitOk)] as const
      ),
    )
    cib = alter(cib, {
      nodes: replaceAt(
        cib.nodes,
        h,
        asOnline(
          itemAt(cib.nodes, h, '61:7'),
          withUnfencedMark(
            alter(emptyHistory, {
              histories: new List<History>(pairs(absent).map(([i, probed]) => get(here, i) ?? probed)),
            }),
          ),
        ),
        '60:5',
      ),
    })
  }
  const h2 = last(new List<number>(sortBy(indices(cib.nodes).items, h3 => [itemAt(work.hosts, h3, '65:45').load])))
  if (h2 !== null) {
    cib = alter(cib, { nodes: replaceAt(cib.nodes, h2, asLost(itemAt(cib.nodes, h2, '66:28')), '66:5') })
  } else {}
  return cib
}

export function instanceKey(r: Resource): Instance {
  return Instance$({ name: r.name, number: r.unique ? r.number : null })
}

export function historyAfter(cib: Cib, r: Resource, task: string, code: number): History {
  const entry = itemAt(cib.resources, r.entry, '74:15')
  const blank = History$({
    name: r.name,
    number: instanceKey(r).number,
    class: entry.class,
    provider: entry.provider,
    type: entry.type,
    outcomes: List.of<OpHistoryEntry>(),
    changedSinceStart: null,
    cleanedUp: false,
  })
  return alter(blank, {
    outcomes: List.of<OpHistoryEntry>(outcome(jobFor(blank, task, 0), statusDone, code, cib.now, false)),
  })
}
