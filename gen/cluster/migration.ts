// Written by `npm run gen` from spec/cluster/migration.mu. Do not edit.

import { $delegated } from '../../src/core/delegation.ts'
import {
  alter,
  among,
  concat,
  dropKeys,
  emptyMap,
  emptySet,
  first,
  get,
  given,
  has,
  includes,
  indices,
  intersect,
  keepKeys,
  keepPairs,
  keysOf,
  last,
  mapValues,
  pairs,
  put,
  size,
  union,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, same, setOf } from '../../src/core/value.ts'
import { isActionEntry, lastAction, mayRun, showsFailure } from '../cluster/history-entries.ts'
import {
  type AgentResult,
  type Job,
  type NodeHistory,
  awaitsReload,
  historyOf,
  isObsolete,
  nodeHistoryOf,
  outcomesOf,
  sameResource,
  valueOne,
  withOutcomes,
  withOutdatedParameters,
  withReloadDue,
} from '../cluster/outcomes.ts'
import { withNodeHistory } from '../cluster/peers.ts'
import { lineage } from '../cluster/recovery.ts'
import { mustProbeFirst } from '../cluster/rejoining.ts'
import {
  type Step,
  type StepCommand,
  hostOf,
  jobOf,
  probedResource,
  runScheduler,
  taskOf,
  withSuccessors,
} from '../cluster/steps.ts'
import { dependencies, dependentsOfAll } from '../cluster/ticket-loss.ts'
import { monitorKey } from '../policy/actions/actions.ts'
import type { Cib, History, OpHistoryEntry, ResourceEntry } from '../policy/cib.ts'
import { waitsTransitively } from '../policy/graph/synapses.ts'
import {
  exitNotRunning,
  exitOk,
  statusDone,
  statusPending,
  taskExpect,
  taskMigrateFrom,
  taskMigrateTo,
  taskMonitor,
  taskStart,
  taskStop,
} from '../policy/ocf.ts'
import type { Transition } from '../policy/scheduler.ts'
import { type SchedulerState, activeNodeOf } from '../policy/state.ts'
import { isSatellite } from '../policy/unpack/nodes.ts'
import { type NameValueSet, type Rule, type Value, boolValue } from '../policy/values.ts'

/**
 * Live migration. `migrate_to` is the only action that activates a resource on a node other than the one that runs the action. After
 * an interruption, the target's history may therefore show a running resource as stopped. The members may not even know of the
 * migration, since the source may be the only node that reached that step.
 *
 * A migratable resource is therefore *in doubt* on each new ring, and while a migration is incomplete. Before it is activated
 * anywhere, it is probed again, after every possible source has become idle or been fenced. `Migration` and the models derived from it
 * (cluster/models/migration) check this as `once`.
 *
 * The resource arrives with the agent and parameters that it has on the source, even if the CIB changes meanwhile. Only those can find
 * and stop it. A migration therefore begins with the operation `expect` on the target, which records them there (see
 * `cluster/agent-calls`). `MigrationRedefined` checks that.
 */

const file = 'spec/cluster/migration.mu'
const { int, itemAt, min, replaceAt, valueAt } = partialOps(file)

/** The node names of a migration's source and target, as histories record them. */
export type Route = Rec & { readonly source: string; readonly target: string }

export const RouteShape: RecordShape = {
  kind: 'record',
  name: 'Route',
  tag: false,
  fields: [{ name: 'source', shape: { kind: 'text' } }, { name: 'target', shape: { kind: 'text' } }],
}

const FenceNode$ = maker<StepCommand>('kind', 'host', 'action')
const RunOperation$ = maker<StepCommand>('kind', 'host', 'job')
const Step$ = maker<Step>('deed', 'action', 'after', 'begun')
const Known$ = maker<Rule>('kind', 'holds')
const NameValueSet$ = maker<NameValueSet>('rule', 'values')
const Route$ = maker<Route>('source', 'target')

export function allows(blocks: List<NameValueSet>): boolean {
  return blocks.items.some(b => boolValue(b.values, 'allow-migrate', false))
}

/** The primitives for which `allow-migrate` may be true, on themselves, on a parent or in the defaults. */
export function migratable(cib: Cib): SortedSet<string> {
  const all = allows(cib.resourceDefaults)
  if (!all && !cib.resources.items.some(r => allows(r.meta))) {
    return emptySet<string>()
  }
  return setOf<string>(
    indices(cib.resources).items.filter(
      e => itemAt(cib.resources, e, '40:11').sort === 'Primitive' &&
        (all || lineage(cib, e).items.some(p => allows(itemAt(cib.resources, p, '40:97').meta)))
    ).map(e => itemAt(cib.resources, e, '38:5').name),
  )
}

export function concerns(step: Step, names: SortedSet<string>): boolean {
  const it = step.deed
  if (it.kind === 'Runs') {
    const { job } = it
    return has(names, job.name)
  }
  return false
}

/** Whether a step is a probe added by `withReprobes`, rather than an action of the scheduler's graph. */
export function isReprobe(step: Step): boolean {
  return step.action < 0
}

/** Whether there is an unclean node that this transition does not fence. It may still be migrating a resource. */
export function hasUnfenced(steps: SortedMap<number, Step>, work: SchedulerState): boolean {
  return work.options.fencing &&
    indices(work.hosts).items.some(
      h => itemAt(work.hosts, h, '56:7').unclean &&
        !steps.values.some(s => same(s.deed, FenceNode$({ kind: 'Fences', host: h, action: work.options.fenceAction })))
    )
}

/**
 * Adds probes before each activation of a resource that is in doubt. If an unclean node remains unfenced, the activations and their
 * successors are dropped instead.
 */
export function withReprobes(
  given2: SortedMap<number, Step>,
  work: SchedulerState,
  doubted: SortedSet<string>,
): SortedMap<number, Step> {
  if (size(doubted) === 0) {
    return given2
  }
  const activations = setOf<number>(
    pairs(given2).filter(
      ([id, s]) => concerns(s, doubted) && among<string>(taskOf(s), taskStart, taskMigrateTo, taskMigrateFrom)
    ).map(([id, s]) => id),
  )
  const early = dropKeys(given2, withSuccessors(given2, activations))
  if (hasUnfenced(given2, work)) {
    return early
  }
  const fencing = setOf<number>(
    pairs(early).filter(
      ([id2, s2]) => s2.deed.kind === 'Fences' && !given(s2.deed, it => it.kind === 'Fences' && it.action === 'on')
    ).map(([id2, s2]) => id2),
  )
  const probes = setOf<Job>(
    indices(work.resources).items.filter(
      r => has(doubted, itemAt(work.resources, r, '73:11').name) && !itemAt(work.resources, r, '73:53').removed
    ).map(r => jobOf(work, r, taskMonitor, monitorKey(0))),
  )
  const byName = stepsByName(given2)
  let steps: SortedMap<number, Step> = given2
  let id3: number = int((last(keysOf(given2)) ?? 0) + 1, '77:12')
  for (const probe of probes.items) {
    const own = get(byName, probe.name) ?? emptySet<number>()
    const ahead = keepPairs(keepKeys(early, own), (i, s3) => probedResource(s3) !== null || taskOf(s3) === taskStop)
    for (const h of indices(work.hosts).items) {
      if (seemsInactive(work, h, probe, ahead) && !isArriving(work, h, probe)) {
        steps = put(
          steps,
          id3,
          Step$({
            deed: RunOperation$({ kind: 'Runs', host: h, job: probe }),
            action: -1,
            after: union(fencing, keysOf(ahead)),
            begun: false,
          }),
        )
        for (const a of intersect(own, activations).items) {
          steps = put(
            steps,
            a,
            alter(valueAt(steps, a, '91:38'), { after: union(valueAt(steps, a, '91:56').after, setOf<number>([id3])) }),
          )
        }
        id3 = int(id3 + 1, '92:15')
      }
    }
  }
  return steps
}

/** Whether the last action was a probe that failed with the same result. */
export function repeatsFailedProbe(previous: OpHistoryEntry | null, ending: AgentResult): boolean {
  if (previous !== null) return previous.task === taskMonitor &&
    showsFailure(previous) &&
    previous.status === ending.status &&
    previous.code === ending.code
  return false
}

/**
 * Adds an `expect` step before each `migrate_to`. It has the action, and therefore the parameters, of the `migrate_from`.
 */
export function withTargetsPrepared(given2: SortedMap<number, Step>, work: SchedulerState): SortedMap<number, Step> {
  let steps: SortedMap<number, Step> = given2
  let id: number = int((last(keysOf(given2)) ?? 0) + 1, '108:12')
  const arriving = mapOf<number | null, Step>(
    given2.values.filter(s => taskOf(s) === taskMigrateFrom).map(
      s => [itemAt(work.actions, s.action, '109:20').resource, s] as const
    ),
  )
  for (const [departure, s2] of pairs(given2)) {
    const arrival = taskOf(s2) === taskMigrateTo
      ? get(arriving, itemAt(work.actions, s2.action, '111:68').resource)
      : null
    if (arrival !== null) {
      const it = arrival.deed
      if (it.kind === 'Runs') {
        const { host: h, job } = it
        steps = put(
          steps,
          id,
          alter(arrival, {
            deed: RunOperation$({ kind: 'Runs', host: h, job: alter(job, { task: taskExpect }) }),
            after: s2.after,
          }),
        )
        steps = put(steps, departure, alter(valueAt(steps, departure, '115:9'), { after: setOf<number>([id]) }))
        id = int(id + 1, '116:15')
      } else {}
    } else {}
  }
  return steps
}

/**
 * Makes the stop on the target of an interrupted migration wait for fencing. The resource could otherwise arrive after that stop, when
 * the target has dropped its record.
 */
export function withTargetsStoppedLast(
  steps: SortedMap<number, Step>,
  work: SchedulerState,
  doubted: SortedSet<string>,
): SortedMap<number, Step> {
  const fencing = setOf<number>(
    pairs(steps).filter(
      ([id, s]) => s.deed.kind === 'Fences' && !given(s.deed, it => it.kind === 'Fences' && it.action === 'on')
    ).map(([id, s]) => id),
  )
  if (size(doubted) === 0 || size(fencing) === 0) {
    return steps
  }
  return mapValues(
    steps,
    s2 => given(
      s2.deed,
      it =>
        it.kind === 'Runs' && (it.job.task === taskStop &&
          has(doubted, it.job.name) &&
          !mayRun(outcomesOf(nodeHistoryOf(itemAt(work.cib.nodes, it.host, '132:49')), it.job)))
          ? alter(s2, { after: union(s2.after, fencing) })
          : s2,
    ),
  )
}

export function stepsByName(steps: SortedMap<number, Step>): SortedMap<string, SortedSet<number>> {
  let all: SortedMap<string, SortedSet<number>> = emptyMap<string, SortedSet<number>>()
  for (const [id, s] of pairs(steps)) {
    const it = s.deed
    if (it.kind === 'Runs') {
      const { job } = it
      const key = job.name
      all = put(all, key, union(get(all, job.name) ?? emptySet<number>(), setOf<number>([id])))
    } else {}
  }
  return all
}

/**
 * Whether a host needs another probe: its history shows the resource as stopped, or it has one of the steps `ahead`. A host with
 * neither a history nor a first probe is excluded from resource discovery.
 */
export function seemsInactive(work: SchedulerState, host: number, probe: Job, ahead: SortedMap<number, Step>): boolean {
  if (!itemAt(work.hosts, host, '150:10').online || itemAt(work.hosts, host, '150:37').unclean) {
    return false
  }
  const outcomes = outcomesOf(nodeHistoryOf(itemAt(work.cib.nodes, host, '151:43')), probe)
  return size(outcomes) !== 0 && !mayRun(outcomes) || ahead.values.some(s => hostOf(s) === host)
}

/**
 * Whether a partial migration to this host continues. The scheduler already counts the resource as active there. If a probe found it
 * before `migrate_from`, the scheduler could take an instance of an anonymous clone for an orphan.
 */
export function isArriving(work: SchedulerState, host: number, probe: Job): boolean {
  return work.resources.items.some(
    r => r.name === probe.name && (!r.unique || r.number === probe.number) && r.place === host && r.migration !== null
  )
}

/**
 * The steps that continue a migration after one of its halves has succeeded: `migrate_from`, and then the stop on the source. They run even
 * after an abort, which must not leave the resource paused. Until that stop, the scheduler would neither migrate nor reload it.
 */
export function continuations(steps: SortedMap<number, Step>, job: Job, source: number | null): SortedSet<number> {
  return job.task === taskMigrateTo
    ? arrivals(steps, job)
    : setOf<number>(pairs(steps).filter(([id, s]) => stopsOn(s, job, source)).map(([id, s]) => id))
}

export function arrivals(steps: SortedMap<number, Step>, job: Job): SortedSet<number> {
  return setOf<number>(
    pairs(steps).filter(([id, s]) => taskOf(s) === taskMigrateFrom && concerns(s, setOf<string>([job.name]))).map(
      ([id, s]) => id
    ),
  )
}

export function stopsOn(step: Step, job: Job, host: number | null): boolean {
  const it = step.deed
  if (it.kind === 'Runs') {
    const { host: h, job: other } = it
    return other.task === taskStop && sameResource(other, job) && h === host
  }
  return false
}

/**
 * Whether a step stops a resource on the source of a migration that an earlier transition has completed. The scheduler neither reloads
 * nor migrates the resource in that graph, so another one has to follow. `MigrationReloadsAborted` checks that.
 */
export function endsDanglingMigration(steps: SortedMap<number, Step>, work: SchedulerState): boolean {
  return steps.values.some(
    s => taskOf(s) === taskStop && s.action >= 0 && itemAt(work.actions, s.action, '178:69').aborts
  )
}

/**
 * The same if the source is fenced, or if a stop ends a failed migration. The scheduler may count that as two instances of a clone.
 */
export function endsBrokenMigration(steps: SortedMap<number, Step>, work: SchedulerState): boolean {
  return steps.values.some(
    s => given(
      s.deed,
      it =>
        it.kind === 'Fences'
          ? it.action !== 'on' && work.resources.items.some(r => includes(r.dangling, it.host))
          : it.kind === 'Runs' && it.job.task === taskStop
              ? outcomesOf(nodeHistoryOf(itemAt(work.cib.nodes, it.host, '186:46')), it.job).items.some(
                  o => isActionEntry(o) && o.target !== null && showsFailure(o)
                )
              : false,
    )
  )
}

/**
 * Disables migration where a resource must move by stop and start. A resource that depends on a ticket could arrive unnoticed in a
 * partition that has just lost the ticket. A resource with another agent, or changed parameters that it cannot reload, must restart anyway.
 * Satellites do not record migrations, so nothing migrates in a cluster that has any. Nor does anything migrate while a returning node
 * may still be isolated, because the scheduler does not order a migration after the unfencing of its target.
 */
export function withSafeMigrations(cib: Cib): Cib {
  if (size(migratable(cib)) === 0) {
    return cib
  }
  let barred: SortedSet<string> = dependentsOfAll(cib, dependencies(cib))
  if (cib.nodes.items.some(node => isSatellite(node) || mustProbeFirst(nodeHistoryOf(node)))) {
    barred = migratable(cib)
  }
  for (const node2 of cib.nodes.items) {
    barred = union(
      barred,
      setOf<string>(
        nodeHistoryOf(node2).histories.items.filter(h => isObsolete(h, cib) && !awaitsReload(h, cib)).map(h => h.name),
      ),
    )
  }
  return withoutMigrationOf(cib, barred)
}

/**
 * The scheduler would migrate a promoted instance without waiting for its demotion. Pacemaker supports no such migration either.
 */
export function withoutPromotableMigrations(cib: Cib): Cib {
  const names = migratable(cib)
  const barred = setOf<string>(
    (size(names) === 0 ? List.of<number>() : indices(cib.resources)).items.filter(
      e => has(names, itemAt(cib.resources, e, '214:11').name) &&
        isPromotableClone(cib, itemAt(cib.resources, min(lineage(cib, e), '214:83'), '214:69'))
    ).map(e => itemAt(cib.resources, e, '212:5').name),
  )
  return size(barred) === 0 ? cib : withoutMigrationOf(cib, barred)
}

export function isPromotableClone(cib: Cib, entry: ResourceEntry): boolean {
  return entry.sort === 'Clone' &&
    concat(entry.meta, cib.resourceDefaults).items.some(b => boolValue(b.values, 'promotable', false))
}

/** No fence agent and no systemd unit can migrate. Pacemaker tries it, and then recovers from the failure. */
export function withoutImpossibleMigrations(cib: Cib): Cib {
  const barred = intersect(
    migratable(cib),
    setOf<string>(cib.resources.items.filter(r => among<string>(r.class, 'stonith', 'systemd')).map(r => r.name)),
  )
  return size(barred) === 0 ? cib : withoutMigrationOf(cib, barred)
}

/**
 * A probe that finds a resource stopped makes the scheduler forget `on-fail=standby`, whereas a stop does not. The probes for a resource
 * in doubt therefore count as stops.
 */
export function withReprobesAsStops(cib: Cib): Cib {
  let cib2: Cib = cib
  const names = migratable(cib2)
  for (const n of (size(names) === 0 ? List.of<number>() : indices(cib2.nodes)).items) {
    let own: NodeHistory = nodeHistoryOf(itemAt(cib2.nodes, n, '232:29'))
    for (const i2 of indices(own.histories).items.filter(
      i => has(names, itemAt(own.histories, i, '236:13').name) &&
        itemAt(own.histories, i, '236:60').outcomes.items.some(o => o.latest)
    )) {
      own = alter(own, {
        histories: replaceAt(
          own.histories,
          i2,
          alter(itemAt(own.histories, i2, '238:7'), {
            outcomes: new List<OpHistoryEntry>(
              itemAt(own.histories, i2, '242:18').outcomes.items.map(
                o2 => isActionEntry(o2) &&
                  o2.task === taskMonitor &&
                  o2.status === statusDone &&
                  o2.code === exitNotRunning
                  ? alter(o2, { task: taskStop, code: exitOk, expected: exitOk })
                  : o2
              ),
            ),
          }),
          '238:7',
        ),
      })
      cib2 = alter(cib2, {
        nodes: replaceAt(cib2.nodes, n, withNodeHistory(itemAt(cib2.nodes, n, '244:39'), own), '244:7'),
      })
    }
  }
  return cib2
}

/**
 * Removes the route from each failed migration that its nodes have recovered from. The halves of a migration have no times, so the
 * scheduler would otherwise take the resource for active on the other node for ever, and stop a clone's instance there as a second
 * copy. If the guest did arrive there, the probes for a resource in doubt find it.
 */
export function withoutOldRoutes(cib: Cib): Cib {
  let cib2: Cib = cib
  for (const n of indices(cib2.nodes).items) {
    const own = nodeHistoryOf(itemAt(cib2.nodes, n, '254:29'))
    if (own.histories.items.some(h => hasOldRoute(h, cib2))) {
      const histories = new List<History>(
        own.histories.items.map(
          h2 => hasOldRoute(h2, cib2)
            ? alter(h2, {
                outcomes: new List<OpHistoryEntry>(
                  h2.outcomes.items.map(o => o.latest ? alter(o, { source: null, target: null }) : o),
                ),
              })
            : h2
        ),
      )
      cib2 = alter(cib2, {
        nodes: replaceAt(
          cib2.nodes,
          n,
          withNodeHistory(itemAt(cib2.nodes, n, '264:39'), alter(own, { histories })),
          '264:7',
        ),
      })
    }
  }
  return cib2
}

export function hasOldRoute(history: History, cib: Cib): boolean {
  return history.outcomes.items.some(
    o => o.latest &&
      o.target !== null &&
      !endsInMigration(history) &&
      !cib.nodes.items.some(
        n => n.name === o.source &&
          nodeHistoryOf(n).histories.items.some(h => h.name === history.name && endsInMigration(h))
      )
  )
}

export function endsInMigration(history: History): boolean {
  const o = lastAction(history.outcomes)
  if (o !== null) return o.task === taskMigrateTo || o.task === taskMigrateFrom && showsFailure(o)
  return false
}

/**
 * The same for a status that was read from XML, as in a dry run. There, the digest of a start shows that parameters have changed.
 */
export function withSafeMigrationsByDigest(cib: Cib): Cib {
  let barred: SortedSet<string> = emptySet<string>()
  for (const node of cib.nodes.items) {
    for (const h of nodeHistoryOf(node).histories.items) {
      const changed = h.outcomes.items.some(
        o => o.interval === 0 && !o.latest && o.parameters !== 'Same' && o.parameters !== 'Reloadable'
      )
      if (changed && mayRun(h.outcomes)) {
        barred = union(barred, setOf<string>([h.name]))
      }
    }
  }
  const safe = withoutMigrationOf(withSafeMigrations(cib), barred)
  return size(migratable(cib)) === 0
    ? safe
    : withoutMigrationOf(safe, deadlockedMigrations($delegated('cluster/steps.runScheduler', runScheduler, safe)))
}

/**
 * The resources whose migration waits for itself. Like Pacemaker's, the scheduler plans that for a resource that is ordered after a
 * restarting clone: the migration waits for the clone's start, and the clone's stop waits for the end of the migration.
 */
export function deadlockedMigrations(transition: Transition): SortedSet<string> {
  const work = transition.work
  return setOf<string>(
    transition.synapses.items.filter(
      s => itemAt(work.actions, s.action, '303:11').task === 'MigrateTo' &&
        s.inputs.items.some(a => waitsTransitively(work, a, s.action))
    ).map(s => itemAt(work.resources, itemAt(work.actions, s.action, '301:20').resource ?? 0, '301:5').name),
  )
}

/** Runs the scheduler. A resource whose migration could never begin moves by stop and start instead. */
export function scheduleWithoutDeadlock(cib: Cib): Transition {
  const transition = $delegated('cluster/steps.runScheduler', runScheduler, cib)
  const barred = deadlockedMigrations(transition)
  return size(barred) === 0
    ? transition
    : $delegated('cluster/steps.runScheduler', runScheduler, withoutMigrationOf(cib, barred))
}

export function withoutMigrationOf(cib: Cib, barred: SortedSet<string>): Cib {
  const never2 = NameValueSet$({
    rule: Known$({ kind: 'Known', holds: true }),
    values: mapOf<string, Value>([['allow-migrate', alter(valueOne, { text: 'false', truth: false })]]),
  })
  return alter(cib, {
    resources: new List<ResourceEntry>(
      cib.resources.items.map(
        r => has(barred, r.name) ? alter(r, { meta: concat(List.of<NameValueSet>(never2), r.meta) }) : r
      ),
    ),
  })
}

/** The route of each `migrate_to` and `migrate_from` step. */
export function routesOf(steps: SortedMap<number, Step>, work: SchedulerState): SortedMap<number, Route> {
  return mapOf<number, Route>(
    pairs(steps).filter(([id, s]) => among<string>(taskOf(s), taskMigrateTo, taskMigrateFrom)).map(
      ([id, s]) => [id, routeOf(work, itemAt(work.actions, s.action, '330:23').resource ?? 0)] as const
    ),
  )
}

export function routeOf(work: SchedulerState, r: number): Route {
  return Route$({
    source: itemAt(work.hosts, activeNodeOf(work, r) ?? 0, '336:13').name,
    target: itemAt(work.hosts, itemAt(work.resources, r, '337:24').place ?? 0, '337:13').name,
  })
}

/**
 * Adds the route to a pending operation. If the parameters changed during the migration, the resource arrives with the old ones.
 */
export function withMigrationRoute(own: NodeHistory, job: Job, route: Route, cib: Cib): NodeHistory {
  const source = first(
    new List<NodeHistory>(cib.nodes.items.filter(n => n.name === route.source).map(n => nodeHistoryOf(n))),
  ) ??
    own
  const old = historyOf(source, job)
  const outcomes = new List<OpHistoryEntry>(
    outcomesOf(own, job).items.map(
      o => o.status === statusPending ? alter(o, { source: route.source, target: route.target }) : o
    ),
  )
  const now = withOutcomes(own, job, outcomes)
  if (awaitsReload(old, cib)) {
    return withReloadDue(now, job)
  }
  return isObsolete(old, cib) ? withOutdatedParameters(now, setOf<string>([job.name])) : now
}
