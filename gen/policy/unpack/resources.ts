// Written by `npm run gen` from spec/policy/unpack/resources.mu. Do not edit.

import { alter, append, emptyMap, emptySet, first, get, has, indices, merge, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedMap, maker } from '../../../src/core/value.ts'
import type { Cib, ResourceEntry } from '../../policy/cib.ts'
import { infinity } from '../../policy/scores.ts'
import {
  type Discovery,
  type LocationScores,
  type Options,
  type Replica,
  type Requires,
  type Resource,
  type SchedulerNode,
  type SchedulerState,
  noIndices,
  stopped,
  unknown_,
  unpromoted,
} from '../../policy/state.ts'
import { linkReplicas } from '../../policy/unpack/replicas.ts'
import {
  type Value,
  boolValue,
  durationValue,
  emptyContext,
  merged,
  scoreValue,
  textValue,
  utilizationOf,
} from '../../policy/values.ts'

/**
 * Creates resources and clone instances from the CIB. This implements the resource meta-attributes, with their inheritance from
 * parents and rsc_defaults, and the clone options of Pacemaker Explained. Names that begin with # are added by the CIB reader:
 * `#pause` is reconnect_interval, `#container` is the container's CIB entry, and `#former` marks a removed remote node.
 */

const file = 'spec/policy/unpack/resources.mu'
const { int, itemAt, nested, range, replaceAt, round, valueAt } = partialOps(file)

const Resource$ = maker<Resource>(
  'name',
  'number',
  'renamed',
  'alias',
  'entry',
  'sort',
  'parent',
  'members',
  'class',
  'meta',
  'uses',
  'operations',
  'managed',
  'blocked',
  'maintenance',
  'removed',
  'failed',
  'stops',
  'starting',
  'unique',
  'notify',
  'promotable',
  'migratable',
  'critical',
  'device',
  'connects',
  'pause',
  'container',
  'contents',
  'bundle',
  'replicas',
  'inside',
  'cast',
  'needs',
  'needsUnfencing',
  'lock',
  'ignoresFailures',
  'priority',
  'promotion',
  'stickiness',
  'threshold',
  'target',
  'role',
  'next',
  'active',
  'probed',
  'pendingAt',
  'dangling',
  'migration',
  'locations',
  'exclusive',
  'discovery',
  'scores',
  'counts',
  'place',
  'assigned',
  'busy',
)

/** Appends the resource for CIB entry `e`, with all its members or instances. */
export function unpackResource(
  given2: SchedulerState,
  e: number,
  parent: number | null,
  number2: number | null,
  removed: boolean,
): SchedulerState {
  return nested(
    () => {
      return addResource(given2, alter(resourceOf(given2, e, parent, number2), { removed }))
    },
    '12:1',
  )
}

export function addResource(work: SchedulerState, resource: Resource): SchedulerState {
  return nested(
    () => {
      let work2: SchedulerState = work
      const r = size(work2.resources)
      work2 = alter(work2, {
        resources: append(work2.resources, resource),
        acts: append(work2.acts, noIndices),
        wishes: append(work2.wishes, noIndices),
        followers: append(work2.followers, noIndices),
      })
      const entry = valueAt(work2.entries, resource.name, '23:15')
      work2 = alter(work2, {
        namesakes: replaceAt(work2.namesakes, entry, append(itemAt(work2.namesakes, entry, '24:42'), r), '24:3'),
      })
      const p = resource.parent
      if (p !== null) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            p,
            alter(itemAt(work2.resources, p, '26:16'), {
              members: append(itemAt(work2.resources, p, '26:52').members, r),
            }),
            '26:16',
          ),
        })
      } else {
        work2 = alter(work2, { top: append(work2.top, r) })
      }
      const h = resource.connects
      if (h !== null) {
        work2 = alter(work2, {
          hosts: replaceAt(work2.hosts, h, alter(itemAt(work2.hosts, h, '30:5'), { connection: r }), '30:5'),
        })
        work2 = alter(work2, {
          hosts: replaceAt(
            work2.hosts,
            h,
            alter(itemAt(work2.hosts, h, '32:5'), {
              unclean: work2.options.startupFencing && itemAt(work2.hosts, h, '32:62').reach === 'Remote',
            }),
            '32:5',
          ),
        })
      } else {}
      const members = itemAt(work2.cib.resources, resource.entry, '34:17').members
      if (resource.sort === 'Clone') {
        const instance = resourceOf(work2, itemAt(members, 0, '36:37'), r, 0)
        for (const i of range(0, int(Math.max(1, cloneMax(work2, r)) - 1, '37:19'), '37:14').items) {
          work2 = addResource(work2, alter(instance, { number: i }))
        }
      } else {
        for (const m of members.items) {
          work2 = unpackResource(work2, m, r, resource.number, resource.removed)
        }
      }
      work2 = resource.sort === 'Bundle' ? linkReplicas(work2, r) : work2
      return work2
    },
    '15:1',
  )
}

/**
 * The initial state of a resource: stopped, unassigned, and allowed on all ordinary nodes if the cluster is symmetric.
 */
export function resourceOf(work: SchedulerState, e: number, parent: number | null, number2: number | null): Resource {
  const entry = itemAt(work.cib.resources, e, '48:15')
  const options = work.options
  const meta = metaOf(work, entry, parent)
  const isUnique: boolean = parent !== null && itemAt(work.resources, parent, '52:19').sort !== 'Bundle'
    ? itemAt(work.resources, parent, '52:58').unique
    : entry.sort !== 'Clone' || isGloballyUnique(work.cib, entry, meta)
  const maintenance = options.maintenance || boolValue(meta, 'maintenance', false)
  const device = entry.class === 'stonith'
  const connects = nodeOf(work, entry)
  const remote: boolean = connects !== null ? itemAt(work.hosts, connects, '59:16').reach === 'Remote' : false
  const promotable = boolValue(meta, 'promotable', false) && (entry.sort === 'Clone' || number2 !== null)
  return Resource$({
    name: entry.name,
    number: number2,
    renamed: false,
    alias: null,
    entry: e,
    sort: entry.sort,
    parent,
    members: List.of<number>(),
    class: entry.class,
    meta,
    uses: entry.sort === 'Primitive' ? utilizationOf(meta) : emptyMap<string, number>(),
    operations: entry.operations,
    managed: !maintenance && boolValue(meta, 'is-managed', true),
    blocked: false,
    maintenance,
    removed: false,
    failed: false,
    stops: false,
    starting: false,
    unique: isUnique,
    notify: boolValue(meta, 'notify', false),
    promotable,
    migratable: boolValue(meta, 'allow-migrate', remote),
    critical: boolValue(meta, 'critical', true),
    device,
    connects,
    pause: durationValue(meta, '#pause', 0),
    container: null,
    contents: List.of<number>(),
    bundle: parent !== null
      ? itemAt(work.resources, parent, '94:21').sort === 'Bundle'
          ? parent
          : itemAt(work.resources, parent, '94:74').bundle
      : null,
    replicas: List.of<Replica>(),
    inside: null,
    cast: false,
    needs: requiresOf(options, textValue(meta, 'requires', ''), device || connects !== null),
    needsUnfencing: options.unfencing &&
      options.fencing &&
      !device &&
      textValue(meta, 'requires', connects === null ? 'unfencing' : 'quorum') === 'unfencing',
    lock: null,
    ignoresFailures: false,
    priority: scoreValue(meta, 'priority', 0),
    promotion: 0,
    stickiness: scoreValue(meta, 'resource-stickiness', number2 !== null ? 1 : 0),
    threshold: thresholdOf(scoreValue(meta, 'migration-threshold', infinity)),
    target: targetRoleOf(meta, promotable),
    role: stopped,
    next: targetRoleOf(meta, promotable),
    active: List.of<number>(),
    probed: emptySet<number>(),
    pendingAt: null,
    dangling: List.of<number>(),
    migration: null,
    locations: List.of<LocationScores>(),
    exclusive: false,
    discovery: emptyMap<number, Discovery>(),
    scores: new List<number | null>(
      work.hosts.items.map(
        node => node.closed || has(node.attributes, '#former') || !options.symmetric && (connects === null || remote)
          ? null
          : node.score
      ),
    ),
    counts: noIndices,
    place: null,
    assigned: false,
    busy: false,
  })
}

/** The node of a connection resource, which has the same name as the resource. */
export function nodeOf(work: SchedulerState, entry: ResourceEntry): number | null {
  return entry.type !== 'remote' || entry.provider !== 'pacemaker'
    ? null
    : first(
        new List<number>(
          indices(work.hosts).items.filter(
            h => itemAt(work.hosts, h, '140:43').name === entry.name &&
              itemAt(work.hosts, h, '140:80').reach !== 'Member'
          ),
        ),
      )
}

export function numberOf(value: Value | null): number | null {
  if (value !== null) return value.number
  return null
}

/** Links each primitive to the container that it runs in. The members of groups and clones inherit the setting. */
export function linkContainers(given2: SchedulerState): SchedulerState {
  let work: SchedulerState = given2
  for (const r of indices(given2.resources).items) {
    const containerEntry = numberOf(get(itemAt(given2.resources, r, '152:39').meta, '#container'))
    if (containerEntry !== null && size(itemAt(given2.resources, r, '153:35').members) === 0) {
      for (const c of itemAt(given2.namesakes, containerEntry ?? 0, '154:16').items) {
        if (c !== r) {
          work = alter(work, {
            resources: replaceAt(
              work.resources,
              r,
              alter(itemAt(work.resources, r, '156:11'), { container: c }),
              '156:11',
            ),
          })
          work = alter(work, {
            resources: replaceAt(
              work.resources,
              c,
              alter(itemAt(work.resources, c, '157:11'), {
                contents: append(itemAt(work.resources, c, '157:48').contents, r),
              }),
              '157:11',
            ),
          })
        }
      }
    }
  }
  return work
}

export function thresholdOf(given2: number): number {
  return given2 < 0 ? infinity : given2
}

/** The meta-attributes of a resource. Its own override those of its ancestors, which override rsc_defaults. */
export function metaOf(work: SchedulerState, entry: ResourceEntry, parent: number | null): SortedMap<string, Value> {
  const context = alter(emptyContext, { class: entry.class, provider: entry.provider, type: entry.type })
  const inherited = parent !== null ? itemAt(work.resources, parent, '171:16').meta : emptyMap<string, Value>()
  let own: SortedMap<string, Value> = merged(entry.meta, context)
  let ancestor: number | null = entry.parent
  for (let turn = 0; ancestor !== null; turn++) {
    round(turn, 10, '176:3')
    const e = itemAt(work.cib.resources, ancestor ?? 0, '177:13')
    own = merge(merged(e.meta, context), own)
    ancestor = e.parent
  }
  return merge(merge(inherited, merged(work.cib.resourceDefaults, context)), own)
}

/** Whether a clone is globally unique. The default is true if clone-node-max is above 1. */
export function isGloballyUnique(cib: Cib, clone: ResourceEntry, meta: SortedMap<string, Value>): boolean {
  return boolValue(meta, 'globally-unique', scoreValue(meta, 'clone-node-max', 1) > 1) &&
    supportsUniqueClones(cib, clone)
}

/** Only OCF and fence agents support globally unique clones. */
export function supportsUniqueClones(cib: Cib, entry: ResourceEntry): boolean {
  return nested(
    () => {
      return size(entry.members) === 0
        ? entry.class === 'ocf' || entry.class === 'stonith'
        : entry.members.items.every(m => supportsUniqueClones(cib, itemAt(cib.resources, m, '191:61')))
    },
    '189:1',
  )
}

/**
 * The effective `requires`. Fence devices and connections (`device`) default to quorum, because they cannot wait for fencing.
 */
export function requiresOf(options: Options, requires: string, device: boolean): Requires {
  if (requires === 'nothing') {
    return 'Nothing'
  }
  if (requires === 'quorum') {
    return 'Quorum'
  }
  if (requires === 'fencing') {
    return 'Fencing'
  }
  if (device || requires === 'unfencing' && !options.fencing) {
    return 'Quorum'
  }
  if (options.fencing) {
    return 'Fencing'
  }
  return options.policy === 'Ignore' ? 'Nothing' : 'Quorum'
}

/** The highest role that target-role allows, or `unknown` if there is no limit. */
export function targetRoleOf(meta: SortedMap<string, Value>, promotable: boolean): number {
  const role = textValue(meta, 'target-role', 'started')
  if (role === 'stopped') {
    return stopped
  }
  return promotable && (role === 'slave' || role === 'unpromoted') ? unpromoted : unknown_
}

/**
 * clone-max, or a bundle's number of replicas. The default is the number of nodes, excluding removed remote nodes and the nodes
 * of bundles that are configured after the clone.
 */
export function cloneMax(work: SchedulerState, clone: number): number {
  const resource = itemAt(work.resources, clone, '215:18')
  if (resource.sort === 'Bundle') {
    return size(resource.replicas)
  }
  if (has(resource.meta, 'clone-max')) {
    return Math.max(0, scoreValue(resource.meta, 'clone-max', 1))
  }
  return Math.max(
    1,
    size(
      new List<SchedulerNode>(
        work.hosts.items.filter(h => !has(h.attributes, '#former') && (!h.closed || (h.connection ?? clone) < clone)),
      ),
    ),
  )
}

/** clone-node-max, which is 1 for an anonymous clone, or a bundle's replicas-per-host. */
export function cloneNodeMax(work: SchedulerState, clone: number): number {
  const resource = itemAt(work.resources, clone, '232:18')
  if (resource.sort === 'Bundle') {
    return scoreValue(resource.meta, '#replicas-per-host', 1)
  }
  return resource.unique ? Math.max(0, scoreValue(resource.meta, 'clone-node-max', 1)) : 1
}

export function promotedMax(work: SchedulerState, clone: number): number {
  const meta = itemAt(work.resources, clone, '238:14').meta
  return Math.max(0, scoreValue(meta, 'promoted-max', scoreValue(meta, 'master-max', 1)))
}

export function promotedNodeMax(work: SchedulerState, clone: number): number {
  const meta = itemAt(work.resources, clone, '243:14').meta
  return Math.max(0, scoreValue(meta, 'promoted-node-max', scoreValue(meta, 'master-node-max', 1)))
}

/**
 * Whether the members of a group are colocated. They are colocated and ordered unless its deprecated options disable that.
 */
export function colocated(work: SchedulerState, group: number): boolean {
  return boolValue(itemAt(work.resources, group, '248:66').meta, 'collocated', true)
}

export function ordered(work: SchedulerState, r: number): boolean {
  return boolValue(
    itemAt(work.resources, r, '250:13').meta,
    'ordered',
    itemAt(work.resources, r, '250:48').sort === 'Group',
  )
}

export function interleaved(work: SchedulerState, clone: number): boolean {
  return boolValue(itemAt(work.resources, clone, '251:68').meta, 'interleave', false)
}
