// Written by `npm run gen` from spec/cluster/cleanup.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import {
  alter,
  emptyMap,
  emptySet,
  has,
  indices,
  intersect,
  meets,
  pairs,
  put,
  size,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, setOf } from '../../src/core/value.ts'
import { mayRun, showsFailure } from '../cluster/history-entries.ts'
import {
  type Instance,
  type Job,
  type NodeHistory,
  adoptingProbeFor,
  jobFor,
  nodeHistoryOf,
  withoutFailures,
  withoutHistory,
} from '../cluster/outcomes.ts'
import { isOnline, withNodeHistory } from '../cluster/peers.ts'
import { lineage } from '../cluster/recovery.ts'
import { defaultOperationTimeout } from '../cluster/steps.ts'
import type { Cib, FailCountEntry, History } from '../policy/cib.ts'
import { taskMonitor } from '../policy/ocf.ts'
import { unpackConfiguration } from '../policy/scheduler.ts'
import { unpackHistory } from '../policy/unpack/history.ts'

/**
 * Cleanups, as with `crm_resource --cleanup` and `--refresh`.
 *
 * A cleanup clears failures at once, and marks histories as `cleanedUp`. Unlike in Pacemaker, a marked history stays until a new probe
 * replaces it, so the cluster never forgets where a resource runs. The scheduler does not see it, and therefore schedules that probe.
 * `CleanupInFlight` (cluster/models/configuration-changes) and `CleanupOfClone` (cluster/models/ordinary-day) check this.
 */

const file = 'spec/cluster/cleanup.mu'
const { $attempt, itemAt, min, replaceAt } = partialOps(file)

/**
 * A request for a cleanup. A field that is `None` selects everything. Unless `alone` is set, the request covers the whole group or clone
 * that contains the resource. With `refresh`, resources are probed again even where they have not failed. `task` and `interval` select
 * the failures of one operation.
 */
export type CleanupRequest = Rec & {
  readonly resource: string | null
  readonly node: NodeId | null
  readonly alone: boolean
  readonly refresh: boolean
  readonly task: string | null
  readonly interval: number | null
}

export type Agent = Rec & {
  readonly resource: string
  readonly class: string
  readonly provider: string
  readonly type: string
}

export const CleanupRequestShape: RecordShape = {
  kind: 'record',
  name: 'CleanupRequest',
  tag: false,
  fields: [
    { name: 'resource', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'node', shape: { kind: 'option', of: { kind: 'node' } } },
    { name: 'alone', shape: { kind: 'bool' } },
    { name: 'refresh', shape: { kind: 'bool' } },
    { name: 'task', shape: { kind: 'option', of: { kind: 'text' } } },
    { name: 'interval', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

export const AgentShape: RecordShape = {
  kind: 'record',
  name: 'Agent',
  tag: false,
  fields: [
    { name: 'resource', shape: { kind: 'text' } },
    { name: 'class', shape: { kind: 'text' } },
    { name: 'provider', shape: { kind: 'text' } },
    { name: 'type', shape: { kind: 'text' } },
  ],
}

const Agent$ = maker<Agent>('resource', 'class', 'provider', 'type')
const Instance$ = maker<Instance>('name', 'number')

/** The resources that a cleanup covers, or `None` for all. The named one need not be configured any more. */
export function resourcesOf(cleanup: CleanupRequest, cib: Cib): SortedSet<string> | null {
  const name2 = cleanup.resource ?? ''
  const named = setOf<number>(
    indices(cib.resources).items.filter(e => itemAt(cib.resources, e, '32:57').name === name2),
  )
  const roots = cleanup.alone ? named : setOf<number>(named.items.map(e2 => min(lineage(cib, e2), '33:50')))
  const below = setOf<string>(
    indices(cib.resources).items.filter(e3 => meets(lineage(cib, e3), roots)).map(
      e3 => itemAt(cib.resources, e3, '34:17').name
    ),
  )
  return cleanup.resource === null ? null : union(below, setOf<string>([name2]))
}

export function selects(cleanup: CleanupRequest, task: string, interval: number): boolean {
  return (cleanup.task ?? task) === task && (cleanup.interval ?? interval) === interval
}

export function covers(names: SortedSet<string> | null, name2: string): boolean {
  return has(names ?? setOf<string>([name2]), name2)
}

export function afterCleanup(own: NodeHistory, cleanup: CleanupRequest, names: SortedSet<string> | null): NodeHistory {
  return alter(own, {
    failures: new List<FailCountEntry>(
      own.failures.items.filter(f => !(covers(names, f.name) && selects(cleanup, f.task, f.interval))),
    ),
    histories: new List<History>(
      own.histories.items.map(
        h => covers(names, h.name) &&
          (cleanup.refresh || h.outcomes.items.some(o => showsFailure(o) && selects(cleanup, o.task, o.interval)))
          ? alter(withoutFailures(h), { cleanedUp: true })
          : h
      ),
    ),
  })
}

/**
 * The inactive resources that a change of the configuration manages again. No monitor has watched them, and an operator may have started
 * them by hand. The end of maintenance mode does not count, as in Pacemaker: the operator asks for a refresh.
 */
export function inactiveAndManagedAgain(before2: Cib, now: Cib): SortedSet<string> {
  const unmanaged = setOf<string>(
    unpackConfiguration(before2).resources.items.filter(r => !r.managed && !r.maintenance).map(r => r.name),
  )
  if (size(unmanaged) === 0) {
    return emptySet<string>()
  }
  const resources = unpackHistory(unpackConfiguration(now)).resources
  return without(
    intersect(unmanaged, setOf<string>(resources.items.filter(r2 => r2.managed).map(r2 => r2.name))),
    setOf<string>(resources.items.filter(r3 => size(r3.active) !== 0).map(r3 => r3.name)),
  )
}

/** Marks the histories that show these resources as stopped, so that they are probed again. Their failures stay. */
export function withStoppedInDoubt(own: NodeHistory, names: SortedSet<string>): NodeHistory {
  return alter(own, {
    histories: new List<History>(
      own.histories.items.map(h => has(names, h.name) && !mayRun(h.outcomes) ? alter(h, { cleanedUp: true }) : h),
    ),
  })
}

/** The marked histories of a node whose resource is configured, with the same agent. */
export function markedAndConfigured(own: NodeHistory, cib: Cib): SortedSet<Instance> {
  const marked = new List<History>(own.histories.items.filter(h => h.cleanedUp))
  if (size(marked) === 0) {
    return emptySet<Instance>()
  }
  const agents = agentsIn(cib)
  return setOf<Instance>(marked.items.filter(h2 => has(agents, agentOf(h2))).map(h2 => instanceOf(h2)))
}

export function agentsIn(cib: Cib): SortedSet<Agent> {
  return setOf<Agent>(
    cib.resources.items.map(r => Agent$({ resource: r.name, class: r.class, provider: r.provider, type: r.type })),
  )
}

export function agentOf(h: History): Agent {
  return Agent$({ resource: h.name, class: h.class, provider: h.provider, type: h.type })
}

/**
 * For each online host, the inactive resources that the CIB now defines with another agent. Their histories and fail counts are deleted
 * before the scheduler runs. It would delete them too, but in a graph that already places the resources by those fail counts, and
 * starts them without a probe by the new agent. `NewAgentProbed` (cluster/models/settling) checks that.
 */
export function replacedAgents(cib: Cib): SortedMap<number, SortedSet<string>> {
  const agents = agentsIn(cib)
  const names = setOf<string>(cib.resources.items.map(r => r.name))
  let replaced: SortedMap<number, SortedSet<string>> = emptyMap<number, SortedSet<string>>()
  for (const n of indices(cib.nodes).items) {
    const others = new List<History>(
      nodeHistoryOf(itemAt(cib.nodes, n, '93:44')).histories.items.filter(
        h => has(names, h.name) && !has(agents, agentOf(h))
      ),
    )
    const inactive = without(
      setOf<string>(others.items.map(h2 => h2.name)),
      setOf<string>(others.items.filter(h3 => mayRun(h3.outcomes)).map(h3 => h3.name)),
    )
    if (size(inactive) !== 0 && isOnline(itemAt(cib.nodes, n, '95:36'))) {
      replaced = put(replaced, n, inactive)
    }
  }
  return replaced
}

export function withoutReplacedAgents(cib: Cib): Cib {
  let cib2: Cib = cib
  for (const [n, names] of pairs(replacedAgents(cib2))) {
    for (const name2 of names.items) {
      cib2 = alter(cib2, {
        nodes: replaceAt(
          cib2.nodes,
          n,
          withNodeHistory(
            itemAt(cib2.nodes, n, '102:39'),
            withoutHistory(nodeHistoryOf(itemAt(cib2.nodes, n, '102:82')), name2),
          ),
          '102:7',
        ),
      })
    }
  }
  return cib2
}

export function instanceOf(h: History): Instance {
  return Instance$({ name: h.name, number: h.number })
}

/**
 * The probes that the controller runs itself, with the agent and parameters of the start. The scheduler's probe would not find a
 * resource whose definition has changed. Nor may the scheduler lose sight of the `pinned` resources, even for a moment.
 *
 * An operator may have restarted an unmanaged resource by hand to apply new parameters. Its probe therefore tries those first, and the
 * resource counts as running with them if they find it, as in Pacemaker. `RefreshedAfterRestartByHand` (cluster/models/settling) checks that.
 */
export function ownProbesDue(host: number, cib: Cib, pinned: SortedSet<string>): List<Job> {
  const own = nodeHistoryOf(itemAt(cib.nodes, host, '114:27'))
  const configured = markedAndConfigured(own, cib)
  const due = new List<History>(
    own.histories.items.filter(
      h => h.cleanedUp &&
        mayRun(h.outcomes) &&
        (h.changedSinceStart !== null || !has(configured, instanceOf(h)) || has(pinned, h.name))
    ),
  )
  const changed = setOf<string>(
    due.items.filter(h2 => h2.changedSinceStart !== null && has(configured, instanceOf(h2))).map(h2 => h2.name),
  )
  const byHand = size(changed) === 0
    ? emptySet<string>()
    : intersect(changed, $attempt<SortedSet<string>>(() => unmanagedOn(host, cib)) ?? emptySet<string>())
  return new List<Job>(
    due.items.map(
      h3 => has(byHand, h3.name)
        ? adoptingProbeFor(h3, defaultOperationTimeout)
        : jobFor(h3, taskMonitor, defaultOperationTimeout)
    ),
  )
}

export function unmanagedOn(host: number, cib: Cib): SortedSet<string> {
  const work = unpackConfiguration(cib)
  return setOf<string>(
    work.resources.items.filter(r => !r.managed || itemAt(work.hosts, host, '133:66').maintenance).map(r => r.name),
  )
}

export function inMaintenanceOn(host: number, cib: Cib): SortedSet<string> {
  const work = unpackConfiguration(cib)
  return setOf<string>(
    work.resources.items.filter(r => r.maintenance || itemAt(work.hosts, host, '138:66').maintenance).map(r => r.name),
  )
}

/** The CIB without the marked histories that the scheduler has to probe. */
export function withoutCleanedUp(cib: Cib): Cib {
  let cib2: Cib = cib
  for (const n of indices(cib2.nodes).items) {
    const own = nodeHistoryOf(itemAt(cib2.nodes, n, '144:29'))
    const hidden = markedAndConfigured(own, cib2)
    if (size(hidden) !== 0) {
      cib2 = alter(cib2, {
        nodes: replaceAt(
          cib2.nodes,
          n,
          withNodeHistory(
            itemAt(cib2.nodes, n, '148:9'),
            alter(own, { histories: new List<History>(own.histories.items.filter(h => !has(hidden, instanceOf(h)))) }),
          ),
          '147:7',
        ),
      })
    }
  }
  return cib2
}

/**
 * Whether a history that awaits its probe still has a failure. The scheduler sees that only after the probe, and may then clear it.
 */
export function hidesFailure(cib: Cib): boolean {
  return cib.nodes.items.some(
    node => nodeHistoryOf(node).histories.items.some(h => h.cleanedUp && h.outcomes.items.some(o => o.latest))
  )
}
