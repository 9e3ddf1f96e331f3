// Written by `npm run gen` from spec/cluster/recovery.mu. Do not edit.

import {
  among,
  append,
  emptyMap,
  emptySet,
  has,
  indices,
  meets,
  only,
  put,
  size,
  toSet,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { EnumShape, RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../src/core/value.ts'
import { type Job, JobShape, isProbe, sameResource } from '../cluster/outcomes.ts'
import { jobOf } from '../cluster/steps.ts'
import type { Cib, ResourceEntry } from '../policy/cib.ts'
import { taskMonitor, taskPromote, taskStart, taskStop } from '../policy/ocf.ts'
import type { Transition } from '../policy/scheduler.ts'
import { infinity } from '../policy/scores.ts'
import type { Action, Resource, SchedulerState, Task } from '../policy/state.ts'
import { failureTimeoutOf, unexpiredFailCount } from '../policy/unpack/failures.ts'
import { boolValue, emptyContext, merged } from '../policy/values.ts'

/**
 * Recovery hints. A stop operation informs its agent whether a start will follow, and how many more failures the node is allowed. The
 * hints are derived from the computed transition, and do not change it. `RecoveryCounts` and `RecoverySettles`
 * (cluster/models/recovery) check them.
 */

const file = 'spec/cluster/recovery.mu'
const { int, itemAt, min, nested, round, valueAt } = partialOps(file)

/** Where the transition starts the resource after the stop. */
export type Intent = 'Local' | 'Elsewhere' | 'Nowhere'

/**
 * The hint for one stop. `left` is the number of recoveries left on this node, or `None` if no counted failure caused the stop.
 */
export type RecoveryHint = Rec & { readonly planned: Intent; readonly left: number | null }

/** A resource operation in the graph. */
export type Planned = Rec & { readonly resource: number; readonly host: number; readonly job: Job }

/**
 * A resource that is stopped because it failed, and the CIB entries of the primitives that are stopped because they depend on it.
 */
export type Cause = Rec & { readonly resource: number; readonly left: number; readonly dependents: SortedSet<number> }

export const IntentShape: EnumShape = {
  kind: 'enum',
  name: 'Intent',
  cases: [{ name: 'Local', fields: [] }, { name: 'Elsewhere', fields: [] }, { name: 'Nowhere', fields: [] }],
}

export const RecoveryHintShape: RecordShape = {
  kind: 'record',
  name: 'Notice',
  source: 'RecoveryHint',
  tag: false,
  fields: [{ name: 'planned', shape: IntentShape }, { name: 'left', shape: { kind: 'option', of: { kind: 'int' } } }],
}

export const PlannedShape: RecordShape = {
  kind: 'record',
  name: 'Planned',
  tag: false,
  fields: [
    { name: 'resource', shape: { kind: 'int' } },
    { name: 'host', shape: { kind: 'int' } },
    { name: 'job', shape: JobShape },
  ],
}

export const CauseShape: RecordShape = {
  kind: 'record',
  name: 'Cause',
  tag: false,
  fields: [
    { name: 'resource', shape: { kind: 'int' } },
    { name: 'left', shape: { kind: 'int' } },
    { name: 'dependents', shape: { kind: 'set', of: { kind: 'int' } } },
  ],
}

const Planned$ = maker<Planned>('resource', 'host', 'job')
const RecoveryHint$ = maker<RecoveryHint>('planned', 'left')
const Cause$ = maker<Cause>('resource', 'left', 'dependents')

export function plannedIn(transition: Transition, task: Task, called: string): List<Planned> {
  const work = transition.work
  return new List<Planned>(
    transition.synapses.items.map(s => itemAt(work.actions, s.action, '28:15')).filter(
      a => a.task === task && isReal(a)
    ).map(
      a => Planned$({ resource: a.resource ?? 0, host: a.host ?? 0, job: jobOf(work, a.resource ?? 0, called, a.key) })
    ),
  )
}

export function isReal(action: Action): boolean {
  return !action.pseudo && action.resource !== null && action.host !== null
}

/**
 * The hint for each stop on a host. A resource that is stopped because of another's failure inherits that resource's count.
 */
export function recoveryHintsOn(transition: Transition, host: number): SortedMap<Job, RecoveryHint> {
  const work = transition.work
  const stops = new List<Planned>(plannedIn(transition, 'Stop', taskStop).items.filter(s => s.host === host))
  if (size(stops) === 0) {
    return emptyMap<Job, RecoveryHint>()
  }
  const starts = plannedIn(transition, 'Start', taskStart)
  const causes = causesOf(work, stops)
  const held = heldForRestart(work.cib, host)
  let notices: SortedMap<Job, RecoveryHint> = emptyMap<Job, RecoveryHint>()
  for (const stop of stops.items) {
    const planned: Intent = (has(held, stop.job.name) ? 'Local' : intentOf(starts, stop.job, host)) as Intent
    const tries = new List<number>(
      causes.items.filter(
        c => c.resource === stop.resource || has(c.dependents, itemAt(work.resources, stop.resource, '48:44').entry)
      ).map(c => c.left),
    )
    const left: number | null = (size(tries) === 0
      ? null
      : planned === 'Local' ? min(tries, '50:76') : 0) as number | null
    const key = stop.job
    notices = put(notices, key, RecoveryHint$({ planned, left }))
  }
  return notices
}

/** Any instance of an anonymous clone counts as the same resource, since its agent cannot tell them apart. */
export function intentOf(starts: List<Planned>, job: Job, host: number): Intent {
  const hosts = setOf<number>(starts.items.filter(s => sameResource(s.job, job)).map(s => s.host))
  return has(hosts, host) ? 'Local' : size(hosts) === 0 ? 'Nowhere' : 'Elsewhere'
}

/**
 * The resources that an operator's restart stops on this host, and those that depend on them. A restart is two changes of the CIB, so no
 * transition has both its stop and its start. The value of the internal meta-attribute `#restart` is a node's name, or empty for all.
 */
export function heldForRestart(cib: Cib, host: number): SortedSet<string> {
  const marked = setOf<number>(
    indices(cib.resources).items.filter(
      e => itemAt(cib.resources, e, '68:27').meta.items.some(
        pairs2 => has(pairs2.values, '#restart') &&
          among<string>(valueAt(pairs2.values, '#restart', '69:38').text, '', itemAt(cib.nodes, host, '69:77').name)
      )
    ),
  )
  if (size(marked) === 0) {
    return emptySet<string>()
  }
  const all = toSet(indices(cib.resources))
  let held: SortedSet<number> = only(all, e2 => meets(lineage(cib, e2), marked))
  for (const e3 of held.items) {
    held = union(held, dependentsAmong(cib, e3, without(all, held)))
  }
  return setOf<string>(held.items.map(e4 => itemAt(cib.resources, e4, '75:12').name))
}

export function causesOf(work: SchedulerState, stops: List<Planned>): List<Cause> {
  const stopping = setOf<number>(stops.items.map(s => itemAt(work.resources, s.resource, '84:20').entry))
  let causes: List<Cause> = List.of<Cause>()
  for (const stop of stops.items) {
    const left = recoveriesLeft(work, stop.resource, stop.host)
    if (left !== null) {
      const dependents = dependentsAmong(work.cib, itemAt(work.resources, stop.resource, '88:50').entry, stopping)
      causes = append(causes, Cause$({ resource: stop.resource, left, dependents }))
    } else {}
  }
  return causes
}

/** `migration-threshold` minus the fail count on this node, which includes the current failure. */
export function recoveriesLeft(work: SchedulerState, r: number, host: number): number | null {
  const resource = itemAt(work.resources, r, '97:18')
  const count = unexpiredFailCount(work, r, host, failureTimeoutOf(work, r)).count
  if (!resource.failed || count === 0) {
    return null
  }
  const unlimited = resource.threshold === 0 || resource.threshold >= infinity && count < infinity
  return unlimited ? infinity : Math.max(0, int(resource.threshold - count, '101:54'))
}

/** The entries in `among` that are ordered after a primitive, directly or through other entries in `among`. */
export function dependentsAmong(cib: Cib, entry: number, among2: SortedSet<number>): SortedSet<number> {
  let found: SortedSet<number> = emptySet<number>()
  let latest: SortedSet<number> = setOf<number>([entry])
  for (let turn = 0; size(latest) !== 0; turn++) {
    round(turn, 100000, '108:3')
    let behind: SortedSet<number> = emptySet<number>()
    for (const e of latest.items) {
      behind = union(behind, orderedBehind(cib, e))
    }
    latest = only(without(among2, found), e2 => meets(lineage(cib, e2), behind))
    found = union(found, latest)
  }
  return found
}

/**
 * The later members of the entry's ordered group, and the resources that a mandatory ordering starts after the entry or its parents.
 */
export function orderedBehind(cib: Cib, entry: number): SortedSet<number> {
  const own = lineage(cib, entry)
  let behind: SortedSet<number> = emptySet<number>()
  for (const parent of own.items.map(e => itemAt(cib.resources, e, '121:18'))) {
    if (parent.sort === 'Group' && boolValue(merged(parent.meta, emptyContext), 'ordered', true)) {
      behind = union(behind, setOf<number>(parent.members.items.filter(m => m > entry)))
    }
  }
  for (const constraint of cib.constraints.items) {
    matched: {
      if (constraint.kind === 'Ordered') {
        const { _1: o } = constraint
        if (has(own, o.first) && o.strength === 'Mandatory') {
          if (among<string>(o.firstTask, taskStart, taskPromote) && o.nextTask === taskStart) {
            behind = union(behind, setOf<number>([o.next]))
          }
          break matched
        }
      }
      {
        break matched
      }
    }
  }
  return behind
}

/** A resource's entry and the entries of all groups and clones that contain it. */
export function lineage(cib: Cib, entry: number): SortedSet<number> {
  return nested(
    () => {
      const parent = itemAt(cib.resources, entry, '137:52').parent
      if (parent === null) return setOf<number>([entry])
      return union(setOf<number>([entry]), lineage(cib, parent))
    },
    '137:1',
  )
}

/**
 * The settling stops that are due. A settling stop repeats the stop of an inactive resource, to inform its agent that an announced
 * restart on this node has been abandoned. `promised` holds the stops that announced one.
 */
export function settlingStopsDue(
  transition: Transition,
  host: number,
  promised: SortedSet<Job>,
): SortedMap<Job, RecoveryHint> {
  if (size(promised) === 0) {
    return emptyMap<Job, RecoveryHint>()
  }
  const starts = plannedIn(transition, 'Start', taskStart)
  const probes = new List<Planned>(
    plannedIn(transition, 'Monitor', taskMonitor).items.filter(p => p.host === host && isProbe(p.job)),
  )
  const held = heldForRestart(transition.work.cib, host)
  return mapOf<Job, RecoveryHint>(
    promised.items.filter(
      job => intentOf(starts, job, host) !== 'Local' &&
        !has(held, job.name) &&
        mayStop(transition.work, job, host) &&
        !probes.items.some(p2 => sameResource(p2.job, job))
    ).map(job => [job, RecoveryHint$({ planned: intentOf(starts, job, host), left: 0 })] as const),
  )
}

/**
 * Whether the resource is managed and inactive on the host, and the host is online, clean and not in maintenance.
 */
export function mayStop(work: SchedulerState, job: Job, host: number): boolean {
  const node = itemAt(work.hosts, host, '163:14')
  const instances = new List<Resource>(
    work.resources.items.filter(r => r.name === job.name && (job.number === null || r.number === job.number)),
  )
  return node.online &&
    !node.unclean &&
    !node.maintenance &&
    !work.options.maintenance &&
    instances.items.every(r2 => r2.managed && !has(toSet(r2.active), host))
}
