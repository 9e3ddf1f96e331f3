// Written by `npm run gen` from spec/cluster/remote-grace.mu. Do not edit.

import {
  alter,
  among,
  dropKeys,
  emptySet,
  given,
  has,
  indices,
  meets,
  negate,
  pairs,
  size,
  subset,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import { List, type SortedMap, type SortedSet, setOf } from '../../src/core/value.ts'
import { isActionEntry } from '../cluster/history-entries.ts'
import { nodeHistoryOf } from '../cluster/outcomes.ts'
import { asOnline } from '../cluster/peers.ts'
import { type Step, probedResource, taskOf, withSuccessors } from '../cluster/steps.ts'
import type { Cib, Constraint } from '../policy/cib.ts'
import { statusPending, taskMonitor, taskNotify, taskPromote, taskStart } from '../policy/ocf.ts'
import { infinity } from '../policy/scores.ts'
import { type SchedulerState, topOf, unknown_ } from '../policy/state.ts'

/**
 * Restricts a transition while satellites are in their grace period, the time that they have to reconnect before they are fenced.
 *
 * The scheduler sees these satellites as online and in their last known state, as it does before a loss is detected. They may have
 * begun actions since then. The transition therefore acts only on resources that cannot run on them, and that no constraint links to a
 * resource that can.
 */

const file = 'spec/cluster/remote-grace.mu'
const { itemAt, nested, replaceAt, round, valueAt } = partialOps(file)

/** The CIB with these hosts online, in their last known state. */
export function asLastReported(given2: Cib, hosts: SortedSet<number>): Cib {
  let cib: Cib = given2
  for (const h of hosts.items) {
    cib = alter(cib, {
      nodes: replaceAt(
        cib.nodes,
        h,
        asOnline(itemAt(given2.nodes, h, '18:45'), nodeHistoryOf(itemAt(given2.nodes, h, '18:75'))),
        '18:20',
      ),
    })
  }
  return cib
}

/**
 * The steps that do not depend on these hosts. Fencing of other nodes proceeds, unless a notification is among the postponed steps:
 * the notification of the fencing could then be lost.
 */
export function independentOf(
  given2: SortedMap<number, Step>,
  work: SchedulerState,
  hosts: SortedSet<number>,
): SortedMap<number, Step> {
  const free = unrelatedTo(work, hosts)
  const needless = setOf<number>(
    pairs(given2).filter(([id, s]) => isOn(s, hosts) && has(free, probedResource(s) ?? '')).map(([id, s]) => id),
  )
  const steps = dropKeys(given2, needless)
  const waiting = withSuccessors(
    steps,
    setOf<number>(pairs(steps).filter(([id2, s2]) => dependsOn(s2, hosts, free)).map(([id2, s2]) => id2)),
  )
  if (!waiting.items.some(id3 => taskOf(valueAt(steps, id3, '29:31')) === taskNotify)) {
    return dropKeys(steps, waiting)
  }
  return dropKeys(
    steps,
    withSuccessors(
      steps,
      union(
        waiting,
        setOf<number>(pairs(steps).filter(([id4, s3]) => s3.deed.kind === 'Fences').map(([id4, s3]) => id4)),
      ),
    ),
  )
}

/**
 * Removes the starts and promotions of the resources whose probe on one of these hosts has no result. It may have found them active.
 */
export function afterOpenProbes(
  steps: SortedMap<number, Step>,
  cib: Cib,
  hosts: SortedSet<number>,
): SortedMap<number, Step> {
  let probed: SortedSet<string> = emptySet<string>()
  for (const h of hosts.items) {
    probed = union(
      probed,
      setOf<string>(
        nodeHistoryOf(itemAt(cib.nodes, h, '41:36')).histories.items.filter(
          one => one.outcomes.items.some(o => isActionEntry(o) && o.task === taskMonitor && o.status === statusPending)
        ).map(one => one.name),
      ),
    )
  }
  return dropKeys(
    steps,
    withSuccessors(steps, setOf<number>(pairs(steps).filter(([id, s]) => activates(s, probed)).map(([id, s]) => id))),
  )
}

export function activates(step: Step, names: SortedSet<string>): boolean {
  const it = step.deed
  if (it.kind === 'Runs') {
    const { job } = it
    return has(names, job.name) && among<string>(job.task, taskStart, taskPromote)
  }
  return false
}

/** Whether a step needs one of these hosts to take part. Fencing does not, but unfencing does. */
export function isOn(step: Step, hosts: SortedSet<number>): boolean {
  const it = step.deed
  if (it.kind === 'Runs') {
    const { host: h } = it
    return has(hosts, h)
  }
  if (it.kind === 'Ends') {
    const { host: h2 } = it
    return has(hosts, h2)
  }
  if (it.kind === 'Forgives') {
    const { host: h3 } = it
    return has(hosts, h3)
  }
  if (it.kind === 'Forgets') {
    const { host: h4 } = it
    return has(hosts, h4)
  }
  if (it.kind === 'Fences') {
    const { host: h5, action } = it
    return has(hosts, h5) && action === 'on'
  }
  if (it.kind === 'Releases') {
    const { host: h6 } = it
    return has(hosts, h6)
  }
  return false
}

/**
 * Whether a step must wait for these hosts. `free` names the unrelated resources. Probes on other hosts never wait: they change
 * nothing, and a node must not shut down before its probes have run.
 */
export function dependsOn(step: Step, hosts: SortedSet<number>, free: SortedSet<string>): boolean {
  return isOn(step, hosts) ||
    given(
      step.deed,
      it =>
        it.kind === 'Runs'
          ? probedResource(step) === null && !has(free, it.job.name)
          : it.kind === 'Ends'
              ? !has(free, it.job.name)
              : it.kind === 'Forgives' ? !has(free, it.name) : it.kind === 'Forgets' ? !has(free, it.name) : false,
    )
}

/**
 * The resources that are banned from all these hosts, and that no chain of colocations or orderings links to one that is not.
 */
export function unrelatedTo(work: SchedulerState, hosts: SortedSet<number>): SortedSet<string> {
  const cib = work.cib
  const configured = new List<number>(work.top.items.filter(r => !itemAt(work.resources, r, '78:51').removed))
  let apart: SortedSet<number> = setOf<number>(
    configured.items.filter(r2 => hosts.items.every(h => isBarred(work, r2, h))).map(
      r2 => itemAt(work.resources, r2, '79:17').entry
    ),
  )
  const links = setOf<SortedSet<number>>(
    cib.constraints.items.map(c => setOf<number>(partiesTo(c).items.map(e => outermost(cib, e)))),
  )
  const limit = size(configured)
  for (let turn = 0; links.items.some(link => meets(link, apart) && !subset(link, apart)); turn++) {
    round(turn, limit, '81:3')
    for (const link2 of links.items) {
      if (!subset(link2, apart)) {
        apart = without(apart, link2)
      }
    }
  }
  return setOf<string>(
    indices(cib.resources).items.filter(e2 => has(apart, outermost(cib, e2))).map(
      e2 => itemAt(cib.resources, e2, '86:12').name
    ),
  )
}

/** Whether the configuration alone keeps resource `r` off host `h`, whatever the status. */
export function isBarred(work: SchedulerState, r: number, h: number): boolean {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '91:18')
      const uninvited = resource.parent === null &&
        resource.exclusive &&
        !work.locations.items.some(
          l => l.discovery === 'Exclusive' && itemAt(l.scores, h, '95:64') !== null && topOf(work, l.resource) === r
        )
      return resource.device ||
        uninvited ||
        resource.locations.items.some(
          l2 => l2.role === unknown_ && (itemAt(l2.scores, h, '99:65') ?? 0) <= negate(infinity)
        ) ||
        size(resource.members) !== 0 && resource.members.items.every(m => isBarred(work, m, h))
    },
    '90:1',
  )
}

/** The top-level resource that contains entry `e`. */
export function outermost(cib: Cib, e: number): number {
  return nested(
    () => {
      const p = itemAt(cib.resources, e, '104:45').parent
      if (p !== null) return outermost(cib, p)
      return e
    },
    '104:1',
  )
}

/** The resources that a colocation or ordering links. */
export function partiesTo(constraint: Constraint): SortedSet<number> {
  if (constraint.kind === 'Together') {
    const { _1: t } = constraint
    return setOf<number>([t.dependent.resource, t.primary.resource])
  }
  if (constraint.kind === 'Ordered') {
    const { _1: o } = constraint
    return setOf<number>([o.first, o.next])
  }
  if (constraint.kind === 'OrderedAmong') {
    const { _1: a } = constraint
    return setOf<number>([a.order.first, a.order.next])
  }
  return emptySet<number>()
}
