// Written by `npm run gen` from spec/policy/unpack/history.mu. Do not edit.

import {
  alter,
  append,
  concat,
  emptySet,
  first,
  given,
  has,
  includes,
  indices,
  last,
  negate,
  only,
  put,
  size,
  sortBy,
  toSet,
  union,
} from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import type { RecordShape } from '../../../src/core/shape.ts'
import { List, type Rec, maker, setOf } from '../../../src/core/value.ts'
import { ensureAction, monitorKey, taskKey } from '../../policy/actions/actions.ts'
import { addScore } from '../../policy/assign/node-scores.ts'
import { type Cib, type History, type OpHistoryEntry, type ResourceEntry, formerOperations } from '../../policy/cib.ts'
import {
  exitNotRunning,
  showsHealthy,
  statusDone,
  statusPending,
  taskDemote,
  taskMigrateFrom,
  taskMonitor,
  taskPromote,
  taskStart,
  taskStop,
} from '../../policy/ocf.ts'
import { infinity } from '../../policy/scores.ts'
import {
  type Resource,
  type SchedulerState,
  SchedulerStateShape,
  activeNodeOf,
  allNamed,
  noIndices,
  promoted,
  started,
  stopped,
  topOf,
  unknown_,
} from '../../policy/state.ts'
import { markActive } from '../../policy/unpack/migrations.ts'
import { type HistoryReplay, isProbe, unpackEntry } from '../../policy/unpack/operations.ts'
import { applyOnFail, recoverFromOfflineNode } from '../../policy/unpack/recovery.ts'
import {
  containerOf,
  finishRemoteNodes,
  isHistoryReadable,
  linkRemovedGuests,
  unpackRemoteAttributes,
  updateFromConnection,
} from '../../policy/unpack/remotes.ts'
import { unpackResource } from '../../policy/unpack/resources.ts'
import { type NameValueSet, scoreValue } from '../../policy/values.ts'

/**
 * Unpacks the operation history in the CIB's status section, to find each resource's current role, active nodes and failures.
 * This implements "Resource History" in Pacemaker Explained, the matching of anonymous clone instances to history, and
 * stop-orphan-resources. unpack/operations.mu interprets the individual entries.
 */

const file = 'spec/policy/unpack/history.mu'
const { int, itemAt, nested, replaceAt, round } = partialOps(file)

export type ResourceLookup = Rec & { readonly work: SchedulerState; readonly resource: number | null }

export const ResourceLookupShape: RecordShape = {
  kind: 'record',
  name: 'Found',
  source: 'ResourceLookup',
  tag: false,
  fields: [
    { name: 'work', shape: SchedulerStateShape },
    { name: 'resource', shape: { kind: 'option', of: { kind: 'int' } } },
  ],
}

const ResourceLookup$ = maker<ResourceLookup>('work', 'resource')
const ResourceEntry$ = maker<ResourceEntry>(
  'name',
  'sort',
  'parent',
  'members',
  'class',
  'provider',
  'type',
  'meta',
  'operations',
)
const HistoryReplay$ = maker<HistoryReplay>('work', 'r', 'h', 'remedy', 'failure')

/**
 * Reads the history of all nodes that may be running resources. Offline cluster nodes are skipped if both fencing and shutdown
 * locks are disabled.
 */
export function unpackHistory(work: SchedulerState): SchedulerState {
  let work2: SchedulerState = work
  let unread: List<number> = new List<number>(
    sortBy(indices(work2.cib.nodes).items, h => [scoreValue(itemAt(work2.hosts, h, '25:66').attributes, '#state', 0)]),
  )
  work2 = alter(work2, {
    losses: new List<number>(unread.items.filter(h2 => itemAt(work2.hosts, h2, '26:49').cause !== null)),
  })
  let more: boolean = true as boolean
  for (let turn = 0; more; turn++) {
    round(turn, 1000, '29:3')
    more = false as boolean
    for (const h3 of unread.items) {
      const readable: boolean = (itemAt(work2.hosts, h3, '33:12').reach === 'Member'
        ? work2.options.fencing || work2.options.shutdownLock !== null || itemAt(work2.hosts, h3, '34:77').online
        : isHistoryReadable(work2, h3)) as boolean
      if (readable && itemAt(work2.cib.nodes, h3, '36:23').peer !== null) {
        work2 = unpackNodeHistory(work2, h3)
        unread = new List<number>(unread.items.filter(o => o !== h3))
        more = true as boolean
      }
    }
  }
  if (work2.options.fencing) {
    for (const h4 of unread.items) {
      work2 = unpackNodeHistory(work2, h4)
    }
    unread = new List<number>(unread.items.filter(h5 => itemAt(work2.cib.nodes, h5, '45:40').peer === null))
  }
  for (const c of work2.broken.items) {
    work2 = stopContainer(work2, c)
  }
  work2 = finishRemoteNodes(markProbedStopped(work2), unread)
  return work2
}

/** Schedules a stop of a container on its current node. */
export function stopContainer(work: SchedulerState, container: number): SchedulerState {
  const h = activeNodeOf(work, container)
  if (h !== null) return ensureAction(work, container, taskKey('Stop'), h, false).work
  return work
}

export function unpackNodeHistory(given2: SchedulerState, h: number): SchedulerState {
  const p = itemAt(given2.cib.nodes, h, '58:77').peer
  if (p === null) return given2
  return unpackResourceHistories(
    itemAt(given2.hosts, h, '62:10').reach === 'Member'
      ? given2
      : unpackRemoteAttributes(updateFromConnection(given2, h), h),
    h,
    p.histories,
  )
}

/**
 * Reads all resource histories of one node. Those with only a negative probe take a fast path (see `markProbedStopped`).
 */
export function unpackResourceHistories(work: SchedulerState, h: number, histories: List<History>): SchedulerState {
  let work2: SchedulerState = work
  let absent: List<number> = List.of<number>()
  const failing = setOf<string>(itemAt(work2.cib.nodes, h, '71:35').failures.items.map(f => f.name))
  for (const history of histories.items) {
    const named = allNamed(work2, history.name)
    if (size(named) === 1 &&
      isNegativeProbe(history.outcomes) &&
      !has(failing, history.name) &&
      allowsFastPath(itemAt(work2.resources, itemAt(named, 0, '77:41'), '77:26'), history)) {
      absent = append(absent, itemAt(named, 0, '78:32'))
    } else if (size(history.outcomes) !== 0) {
      work2 = unpackResourceHistory(work2, h, history)
    }
  }
  work2 = alter(work2, {
    hosts: replaceAt(work2.hosts, h, alter(itemAt(work2.hosts, h, '83:3'), { absent: toSet(absent) }), '83:3'),
  })
  work2 = linkRemovedGuests(work2)
  return work2
}

/** Whether a history is a single probe that found the resource stopped, as nearly all are in a large cluster. */
export function isNegativeProbe(entries: List<OpHistoryEntry>): boolean {
  return size(entries) === 1 &&
    entries.items.every(o => isProbe(o) && o.status === statusDone && o.code === exitNotRunning && !o.latest)
}

/** Whether a negative probe would change nothing about a resource except to mark it as probed. */
export function allowsFastPath(resource: Resource, history: History): boolean {
  return resource.sort === 'Primitive' &&
    resource.unique &&
    resource.number === history.number &&
    resource.next === resource.target &&
    !resource.failed &&
    resource.migration === null &&
    size(resource.contents) === 0
}

/** Marks the resources of the fast path as probed, in one pass. */
export function markProbedStopped(given2: SchedulerState): SchedulerState {
  const nodes = setOf<number>(
    indices(given2.hosts).items.filter(h => size(itemAt(given2.hosts, h, '104:55').absent) !== 0),
  )
  if (size(nodes) === 0) {
    return given2
  }
  return alter(given2, {
    resources: new List<Resource>(
      indices(given2.resources).items.map(
        r => alter(itemAt(given2.resources, r, '108:7'), {
          probed: union(
            itemAt(given2.resources, r, '109:17').probed,
            only(nodes, h2 => has(itemAt(given2.hosts, h2, '109:75').absent, r)),
          ),
        })
      ),
    ),
  })
}

/** Reads one resource's history on a node, and creates an orphan if no resource matches it. */
export function unpackResourceHistory(given2: SchedulerState, h: number, history: History): SchedulerState {
  const found = findResource(given2, h, history)
  const known = given(found.resource, it => it !== null ? found : createOrphan(found.work, history))
  const r = known.resource
  if (r !== null) return replayHistory(known.work, r, h, history)
  return known.work
}

/** The resource that a history belongs to. An instance of an anonymous clone is chosen by node, not by number. */
export function findResource(work: SchedulerState, h: number, history: History): ResourceLookup {
  const named = new List<number>(
    allNamed(work, history.name).items.filter(r => size(itemAt(work.resources, r, '133:62').members) === 0),
  )
  const anonymous = first(new List<number>(named.items.filter(r2 => !itemAt(work.resources, r2, '134:53').unique)))
  if (anonymous !== null) return recordHistoryNumber(
    given(
      itemAt(work.resources, anonymous, '138:15').bundle,
      it =>
        it !== null
          ? ResourceLookup$({
              work,
              resource: first(
                new List<number>(
                  itemAt(work.resources, it, '142:57').replicas.items.filter(p => p.host === h).map(
                    p => p.instance ?? anonymous
                  ),
                ),
              ),
            })
          : findAnonymousInstance(work, topOf(work, anonymous), h, history.name),
    ),
    history,
  )
  return ResourceLookup$({
    work,
    resource: first(
      new List<number>(named.items.filter(r3 => itemAt(work.resources, r3, '149:74').number === history.number)),
    ),
  })
}

/** Records the instance number that history uses, if it differs from the instance's own. */
export function recordHistoryNumber(given2: ResourceLookup, history: History): ResourceLookup {
  let work: SchedulerState = given2.work
  const r = given2.resource
  matched: {
    if (r !== null) {
      if (itemAt(work.resources, r, '156:36').number !== history.number) {
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '157:5'), { renamed: true }),
            '157:5',
          ),
        })
        work = alter(work, {
          resources: replaceAt(
            work.resources,
            r,
            alter(itemAt(work.resources, r, '158:5'), { alias: history.number }),
            '158:5',
          ),
        })
        break matched
      }
    }
    {
      break matched
    }
  }
  return ResourceLookup$({ work, resource: given2.resource })
}

/**
 * Chooses the primitive of an anonymous clone for a history on node `h`: from the instance that is already active there, or else
 * from the first inactive instance, or else from a new orphan instance. An orphan is also used for a second copy on one node, and
 * may be used on an offline or unclean node if the resource needs no fencing, so that the configured instance can start elsewhere.
 */
export function findAnonymousInstance(given2: SchedulerState, clone: number, h: number, name2: string): ResourceLookup {
  let inactive: number | null = null as number | null
  let here: number | null = null as number | null
  let isSecondCopy: boolean = false as boolean
  for (const i of itemAt(given2.resources, clone, '170:12').members.items) {
    if (here === null && !canSkipInstance(itemAt(given2.resources, i, '171:45'), h, inactive !== null)) {
      const r = memberNamed(given2, i, name2)
      const at2 = activeOrPendingNodes(given2, i)
      if (size(at2) !== 0) {
        if (itemAt(at2, 0, '175:12') === h) {
          if (size(itemAt(given2.resources, r, '176:14').active) === 0) {
            here = r
          } else {
            isSecondCopy = true as boolean
          }
        }
      } else if (!isSecondCopy && inactive === null && !itemAt(given2.resources, i, '178:63').blocked) {
        if ((itemAt(given2.resources, r, '179:12').pendingAt ?? h) === h) {
          inactive = r
        }
      }
    }
  }
  const chosen: number | null = (here === null && !isSecondCopy ? inactive : here) as number | null
  const node = itemAt(given2.hosts, h, '184:14')
  const needsOrphan: boolean = chosen !== null
    ? itemAt(given2.resources, chosen, '187:7').needs !== 'Fencing' &&
        (!node.online || node.unclean) &&
        node.reach !== 'Guest' &&
        size(
          new List<number>(
            itemAt(given2.resources, clone, '190:30').members.items.filter(
              i2 => !itemAt(given2.resources, i2, '190:71').removed
            ),
          ),
        ) !==
          size(given2.hosts)
    : true
  if (!needsOrphan) {
    return ResourceLookup$({ work: given2, resource: chosen })
  }
  const entry = itemAt(
    itemAt(given2.cib.resources, itemAt(given2.resources, clone, '195:35').entry, '195:15').members,
    0,
    '195:15',
  )
  const made = size(given2.resources)
  const work = unpackResource(given2, entry, clone, size(itemAt(given2.resources, clone, '197:66').members), true)
  return ResourceLookup$({ work, resource: memberNamed(work, made, name2) })
}

/**
 * Whether `findAnonymousInstance` can skip a primitive instance: it is active elsewhere, or it is inactive and an inactive one was
 * already `found`.
 */
export function canSkipInstance(instance: Resource, h: number, found: boolean): boolean {
  return size(instance.members) === 0 &&
    (size(instance.active) === 0 ? found && instance.pendingAt === null : itemAt(instance.active, 0, '205:81') !== h)
}

export function memberNamed(work: SchedulerState, r: number, name2: string): number {
  return size(itemAt(work.resources, r, '208:6').members) === 0
    ? r
    : first(
        new List<number>(
          itemAt(work.resources, r, '209:26').members.items.filter(
            m => itemAt(work.resources, m, '209:58').name === name2
          ),
        ),
      ) ??
        r
}

/** The nodes on which a resource is active or has a pending operation. */
export function activeOrPendingNodes(work: SchedulerState, r: number): List<number> {
  return nested(
    () => {
      const resource = itemAt(work.resources, r, '213:18')
      if (size(resource.members) === 0) {
        const h = resource.pendingAt
        if (h !== null) {
          if (!includes(resource.active, h)) {
            return append(resource.active, h)
          }
        }
        {
          return resource.active
        }
      }
      let all: List<number> = List.of<number>()
      for (const m of resource.members.items) {
        all = concat(all, activeOrPendingNodes(work, m))
      }
      return all
    },
    '212:1',
  )
}

/**
 * Creates an orphan for a history that matches no configured resource. It is banned everywhere, or left unmanaged if
 * stop-orphan-resources is false.
 */
export function createOrphan(given2: SchedulerState, history: History): ResourceLookup {
  if (allNamed(given2, history.name).items.some(r => size(itemAt(given2.resources, r, '228:49').members) !== 0)) {
    return ResourceLookup$({ work: given2, resource: null })
  }
  let work: SchedulerState = given2
  if (!has(work.entries, history.name)) {
    const key = history.name
    work = alter(work, { entries: put(work.entries, key, size(work.cib.resources)) })
  }
  work = alter(work, { namesakes: append(work.namesakes, noIndices) })
  work = alter(work, {
    cib: alter(work.cib, { resources: append(work.cib.resources, orphanEntry(work.cib, history)) }),
  })
  const r2 = size(work.resources)
  work = unpackResource(work, size(work.cib.resources) - 1, null, history.number, true)
  const h = itemAt(work.resources, r2, '237:6').connects
  if (h !== null) {
    work = alter(work, {
      hosts: replaceAt(work.hosts, h, alter(itemAt(work.hosts, h, '237:48'), { shutdown: true }), '237:48'),
    })
  } else {}
  if (work.options.stopRemoved) {
    work = addScore(work, r2, null, negate(infinity), 'it is not configured any more')
  } else {
    work = alter(work, {
      resources: replaceAt(work.resources, r2, alter(itemAt(work.resources, r2, '241:5'), { managed: false }), '241:5'),
    })
  }
  return ResourceLookup$({ work, resource: r2 })
}

export function orphanEntry(cib: Cib, history: History): ResourceEntry {
  return ResourceEntry$({
    name: history.name,
    sort: 'Primitive',
    parent: null,
    members: List.of<number>(),
    class: history.class,
    provider: history.provider,
    type: history.type,
    meta: List.of<NameValueSet>(),
    operations: formerOperations(cib, history.name),
  })
}

/**
 * Replays a resource's operations on one node and applies the result. The resource keeps its highest role across all nodes.
 */
export function replayHistory(work: SchedulerState, r: number, h: number, history: History): SchedulerState {
  let work2: SchedulerState = work
  const before2 = itemAt(work2.resources, r, '261:16').role
  work2 = alter(work2, {
    resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '262:3'), { role: unknown_ }), '262:3'),
  })
  let replay: HistoryReplay = HistoryReplay$({ work: work2, r, h, remedy: 'ignore', failure: null })
  for (const o of history.outcomes.items) {
    replay = unpackEntry(replay, o)
  }
  work2 = recordActiveMonitors(replay.work, r, h, history.outcomes)
  work2 = applyResourceState(work2, r, h, replay.remedy)
  const target = itemAt(work2.resources, r, '267:16').target
  const next = itemAt(work2.resources, r, '268:14').next
  if (target !== unknown_ && (next === unknown_ || target < next)) {
    work2 = alter(work2, {
      resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '270:5'), { next: target }), '270:5'),
    })
  }
  if (before2 > itemAt(work2.resources, r, '272:15').role) {
    work2 = alter(work2, {
      resources: replaceAt(
        work2.resources,
        r,
        alter(itemAt(work2.resources, r, '272:40'), { role: before2 }),
        '272:40',
      ),
    })
  }
  return work2
}

/** Creates optional actions for the recurring monitors that have been running since the last start. */
export function recordActiveMonitors(
  work: SchedulerState,
  r: number,
  h: number,
  entries: List<OpHistoryEntry>,
): SchedulerState {
  let work2: SchedulerState = work
  if (!itemAt(work2.hosts, h, '277:10').online) {
    return work2
  }
  const since = lastStartIndex(entries)
  for (const i of indices(entries).items) {
    const o = itemAt(entries, i, '280:13')
    if (i >= since &&
      o.interval > 0 &&
      o.status !== statusPending &&
      o.task === taskMonitor &&
      !isCancelled(entries, o)) {
      work2 = ensureAction(work2, r, monitorKey(o.interval), h, true).work
    }
  }
  return work2
}

/** Whether a recurring operation is recorded as cancelled (execution status 1), without a later result. */
export function isCancelled(entries: List<OpHistoryEntry>, o: OpHistoryEntry): boolean {
  return o.interval > 0 &&
    last(
      new List<number>(entries.items.filter(e => e.task === o.task && e.interval === o.interval).map(e => e.status)),
    ) ===
      1
}

/**
 * The index at which the history of the current run begins. Without a recorded start, a promotion, demotion or successful
 * monitor implies one.
 */
export function lastStartIndex(entries: List<OpHistoryEntry>): number {
  let stop: number = -1
  let start: number = -1
  let monitor: number = -1
  let change: number = -1
  for (const i of indices(entries).items) {
    const o = itemAt(entries, i, '303:13')
    if (o.task === taskStop && o.status === statusDone) {
      stop = i
    } else if (o.task === taskStart || o.task === taskMigrateFrom) {
      start = i
    } else if (monitor <= stop && o.task === taskMonitor) {
      if (showsHealthy(o.code)) {
        monitor = i
      }
    } else if (o.task === taskPromote || o.task === taskDemote) {
      change = i
    }
  }
  const begin: number = start !== -1 ? start : change !== -1 ? change : monitor
  return begin < stop ? Math.max(begin, int(stop + 1, '315:42')) : begin
}

/**
 * Applies the result of a node's history: records where the resource is probed and active, and schedules recovery by `onFail`.
 * On an unclean node, fencing replaces that recovery.
 */
export function applyResourceState(work: SchedulerState, r: number, h: number, onFail: string): SchedulerState {
  let work2: SchedulerState = work
  const node = itemAt(work2.hosts, h, '321:14')
  const isActive = itemAt(work2.resources, r, '322:18').role > stopped
  if (itemAt(work2.resources, r, '323:6').role !== unknown_) {
    work2 = markProbed(work2, r, h)
  }
  if (isActive && !node.online && !node.maintenance && itemAt(work2.resources, r, '324:64').managed) {
    work2 = recoverFromOfflineNode(work2, r, h)
  }
  const recovery: string = itemAt(work2.hosts, h, '327:21').unclean ? 'ignore' : onFail
  work2 = applyOnFail(work2, r, h, recovery, isActive)
  const n = itemAt(work2.resources, r, '329:6').connects
  matched: {
    if (n !== null) {
      if (itemAt(work2.resources, r, '329:50').failed && itemAt(work2.hosts, n, '329:79').unclean) {
        work2 = alter(work2, {
          hosts: replaceAt(work2.hosts, n, alter(itemAt(work2.hosts, n, '330:5'), { heard: true }), '330:5'),
        })
        break matched
      }
    }
    {
      break matched
    }
  }
  if (isActive) {
    work2 = markActive(onFail === 'ignore' ? addNodePriority(work2, r, h) : work2, r, h)
    if (recovery !== 'ignore') {
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '335:7'), { failed: true }), '335:7'),
      })
      if (recovery !== 'demote' && recovery !== 'block') {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            r,
            alter(itemAt(work2.resources, r, '336:57'), { stops: true }),
            '336:57',
          ),
        })
      }
    }
  } else {
    for (const a of itemAt(work2.acts, r, '339:14').items) {
      if (itemAt(work2.actions, a, '340:10').task === 'Stop' && itemAt(work2.actions, a, '340:43').host === h) {
        work2 = alter(work2, {
          actions: replaceAt(work2.actions, a, alter(itemAt(work2.actions, a, '341:9'), { optional: true }), '341:9'),
        })
      }
    }
    if (itemAt(work2.resources, r, '344:8').alias !== null && itemAt(work2.resources, r, '344:44').number !== null) {
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '345:7'), { renamed: false }),
          '345:7',
        ),
      })
      work2 = alter(work2, {
        resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '346:7'), { alias: null }), '346:7'),
      })
    }
  }
  work2 = given(
    itemAt(work2.resources, r, '349:17').migration,
    it =>
      it !== null && (it.source === h &&
        itemAt(work2.resources, r, '350:37').role === stopped &&
        size(itemAt(work2.resources, r, '350:75').active) !== 0)
        ? setRole(work2, r, started)
        : work2,
  )
  return work2
}

/**
 * Adds a resource's priority, plus 1 if it is promoted, to its node's total for priority-fencing-delay. A guest's resources
 * count for the node of its container.
 */
export function addNodePriority(work: SchedulerState, r: number, h: number): SchedulerState {
  let work2: SchedulerState = work
  const resource = itemAt(work2.resources, r, '359:18')
  if (resource.priority === 0) {
    return work2
  }
  const nodes = given(
    containerOf(work2, h),
    it => it !== null ? itemAt(work2.resources, it, '362:16').active : List.of<number>(h),
  )
  for (const n of nodes.items) {
    work2 = alter(work2, {
      hosts: replaceAt(
        work2.hosts,
        n,
        alter(itemAt(work2.hosts, n, '366:5'), {
          importance: int(
            int(itemAt(work2.hosts, n, '366:31').importance + resource.priority, '366:31') +
              (resource.role === promoted ? 1 : 0),
            '366:31',
          ),
        }),
        '366:5',
      ),
    })
  }
  return work2
}

export function setRole(work: SchedulerState, r: number, role: number): SchedulerState {
  let work2: SchedulerState = work
  work2 = alter(work2, {
    resources: replaceAt(work2.resources, r, alter(itemAt(work2.resources, r, '370:61'), { role }), '370:61'),
  })
  return work2
}

/** Marks a resource as probed on a node. For an anonymous instance, its ancestors are marked too. */
export function markProbed(work: SchedulerState, r: number, h: number): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      work2 = alter(work2, {
        resources: replaceAt(
          work2.resources,
          r,
          alter(itemAt(work2.resources, r, '374:3'), {
            probed: union(itemAt(work2.resources, r, '374:31').probed, setOf<number>([h])),
          }),
          '374:3',
        ),
      })
      work2 = given(
        itemAt(work2.resources, r, '375:17').parent,
        it => it !== null && !itemAt(work2.resources, r, '376:23').unique ? markProbed(work2, it, h) : work2,
      )
      return work2
    },
    '373:1',
  )
}
