// Written by `npm run gen` from spec/cluster/cleanup.mu. Do not edit.

import type { NodeId } from '../../src/core/machine.ts'
import { alter, has, indices, meets, union } from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedSet, setOf } from '../../src/core/value.ts'
import {
  type Job,
  type Own,
  hasConfiguredAgent,
  isObsolete,
  jobFor,
  mayRun,
  nodeHistoryOf,
  showsFailure,
  withoutFailures,
} from '../cluster/outcomes.ts'
import { withNodeHistory } from '../cluster/peers.ts'
import { lineage } from '../cluster/recovery.ts'
import { defaultOperationTimeout } from '../cluster/steps.ts'
import type { Cib, Failures, History } from '../policy/cib.ts'

/**
 * Cleanups, as with `crm_resource --cleanup` and `--refresh`.
 *
 * A cleanup clears failures at once, and marks histories as `cleanedUp`. Unlike in Pacemaker, a marked history stays until a new probe
 * replaces it, so the cluster never forgets where a resource runs. The scheduler does not see it, and therefore schedules that probe.
 * `CleanupInFlight` (cluster/models/configuration-changes) and `CleanupOfClone` (cluster/models/ordinary-day) check this.
 */

const file = 'spec/cluster/cleanup.mu'
const { itemAt, min, replaceAt } = partialOps(file)

/**
 * A request for a cleanup. A field that is `None` selects everything. Unless `alone` is set, the request covers the whole group or clone
 * that contains the resource. With `refresh`, resources are probed again even where they have not failed. `task` and `interval` select
 * the failures of one operation. (spec/cluster/cleanup.mu:17)
 */
export type CleanupRequest = Rec & {
  readonly resource: string | null
  readonly node: NodeId | null
  readonly alone: boolean
  readonly refresh: boolean
  readonly task: string | null
  readonly interval: number | null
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

/**
 * The resources that a cleanup covers, or `None` for all. The named one need not be configured any more.
 * (spec/cluster/cleanup.mu:27)
 */
export function resourcesOf(cleanup: CleanupRequest, cib: Cib): SortedSet<string> | null {
  const name2 = cleanup.resource ?? ''
  const named = setOf<number>(
    indices(cib.resources).items.filter(e => itemAt(cib.resources, e, '29:57').name === name2),
  )
  const roots = cleanup.alone ? named : setOf<number>(named.items.map(e2 => min(lineage(cib, e2), '30:50')))
  const below = setOf<string>(
    indices(cib.resources).items.filter(e3 => meets(lineage(cib, e3), roots)).map(
      e3 => itemAt(cib.resources, e3, '31:17').name
    ),
  )
  return cleanup.resource === null ? null : union(below, setOf<string>([name2]))
}

/** spec/cluster/cleanup.mu:35 */
export function selects(cleanup: CleanupRequest, task: string, interval: number): boolean {
  return (cleanup.task ?? task) === task && (cleanup.interval ?? interval) === interval
}

/** spec/cluster/cleanup.mu:37 */
export function covers(names: SortedSet<string> | null, name2: string): boolean {
  return has(names ?? setOf<string>([name2]), name2)
}

/** spec/cluster/cleanup.mu:39 */
export function afterCleanup(own: Own, cleanup: CleanupRequest, names: SortedSet<string> | null): Own {
  return alter(own, {
    failures: new List<Failures>(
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
 * The probes that the controller runs itself, with the agent and parameters of the start. The scheduler's probe would not find a
 * resource whose definition has changed. Nor may the scheduler lose sight of the `pinned` resources, even for a moment.
 * (spec/cluster/cleanup.mu:53)
 */
export function ownProbesDue(own: Own, cib: Cib, pinned: SortedSet<string>): List<Job> {
  return new List<Job>(
    own.histories.items.filter(
      h => h.cleanedUp && (isObsolete(h, cib) || has(pinned, h.name) && mayRun(h.outcomes))
    ).map(h => jobFor(h, 'monitor', defaultOperationTimeout)),
  )
}

/** The CIB without the marked histories of online nodes. (spec/cluster/cleanup.mu:61) */
export function withoutCleanedUp(cib: Cib): Cib {
  let cib2: Cib = cib
  for (const n of indices(cib2.nodes).items) {
    const own = nodeHistoryOf(itemAt(cib2.nodes, n, '63:29'))
    if (own.histories.items.some(h => h.cleanedUp)) {
      const kept = new List<History>(own.histories.items.filter(h2 => !(h2.cleanedUp && hasConfiguredAgent(h2, cib2))))
      cib2 = alter(cib2, {
        nodes: replaceAt(
          cib2.nodes,
          n,
          withNodeHistory(itemAt(cib2.nodes, n, '66:39'), alter(own, { histories: kept })),
          '66:7',
        ),
      })
    }
  }
  return cib2
}
