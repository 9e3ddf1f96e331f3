// Written by `npm run gen` from spec/policy/unpack/resources.mu. Do not edit.

import { alter, append, emptyMap, emptySet, first, get, has, indices, merge, size } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedMap, maker } from '../../../src/core/value.ts'
import type { Cib, ResourceEntry } from '../../policy/cib.ts'
import { infinity } from '../../policy/scores.ts'
import {
  type Discovery,
  type Host,
  type Need,
  type Options,
  type Replica,
  type Resource,
  type Spot,
  type Work_,
  nothing,
  stopped,
  unknown_,
  unpromoted,
} from '../../policy/state.ts'
import { withReplicas } from '../../policy/unpack/replicas.ts'
import { type Value, merged, nobody, room, score, time, truth, word } from '../../policy/values.ts'

/**
 * Creates resources and clone instances from the CIB. This implements the resource meta-attributes, with their inheritance from
 * parents and rsc_defaults, and the clone options of Pacemaker Explained. Names that begin with # are added by the CIB reader.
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

/**
 * Appends the resource for CIB entry `e`, with all its members or instances.
 * (spec/policy/unpack/resources.mu:11)
 */
export function withResource(
  given2: Work_,
  e: number,
  parent: number | null,
  number2: number | null,
  removed: boolean,
): Work_ {
  return nested(
    () => {
      return withMade(given2, alter(resourceOf(given2, e, parent, number2), { removed }))
    },
    '11:1',
  )
}

/** spec/policy/unpack/resources.mu:14 */
export function withMade(work: Work_, resource: Resource): Work_ {
  return nested(
    () => {
      let work2: Work_ = work
      const r = size(work2.resources)
      work2 = alter(work2, {
        resources: append(work2.resources, resource),
        acts: append(work2.acts, nothing),
        wishes: append(work2.wishes, nothing),
        followers: append(work2.followers, nothing),
      })
      const entry = valueAt(work2.entries, resource.name, '22:15')
      work2 = alter(work2, {
        namesakes: replaceAt(work2.namesakes, entry, append(itemAt(work2.namesakes, entry, '23:35'), r), '23:3'),
      })
      const p = resource.parent
      if (p !== null) {
        work2 = alter(work2, {
          resources: replaceAt(
            work2.resources,
            p,
            alter(itemAt(work2.resources, p, '25:16'), {
              members: append(itemAt(work2.resources, p, '25:52').members, r),
            }),
            '25:16',
          ),
        })
      } else {
        work2 = alter(work2, { top: append(work2.top, r) })
      }
      const h = resource.connects
      if (h !== null) {
        work2 = alter(work2, {
          hosts: replaceAt(work2.hosts, h, alter(itemAt(work2.hosts, h, '29:5'), { connection: r }), '29:5'),
        })
        work2 = alter(work2, {
          hosts: replaceAt(
            work2.hosts,
            h,
            alter(itemAt(work2.hosts, h, '31:5'), {
              unclean: work2.options.startupFencing && itemAt(work2.hosts, h, '31:62').reach === 'Remote',
            }),
            '31:5',
          ),
        })
      } else {}
      const members = itemAt(work2.cib.resources, resource.entry, '33:17').members
      if (resource.sort === 'Clone') {
        const instance = resourceOf(work2, itemAt(members, 0, '35:37'), r, 0)
        for (const i of range(0, int(Math.max(1, instances(work2, r)) - 1, '36:19'), '36:14').items) {
          work2 = withMade(work2, alter(instance, { number: i }))
        }
      } else {
        for (const m of members.items) {
          work2 = withResource(work2, m, r, resource.number, resource.removed)
        }
      }
      work2 = resource.sort === 'Bundle' ? withReplicas(work2, r) : work2
      return work2
    },
    '14:1',
  )
}

/**
 * The initial state of a resource: stopped, unassigned, and allowed on all ordinary nodes if the cluster is symmetric.
 * (spec/policy/unpack/resources.mu:46)
 */
export function resourceOf(work: Work_, e: number, parent: number | null, number2: number | null): Resource {
  const entry = itemAt(work.cib.resources, e, '47:15')
  const options = work.options
  const meta = metaOf(work, entry, parent)
  const isUnique: boolean = parent !== null && itemAt(work.resources, parent, '51:19').sort !== 'Bundle'
    ? itemAt(work.resources, parent, '51:55').unique
    : entry.sort !== 'Clone' || unique(work.cib, entry, meta)
  const maintenance = options.maintenance || truth(meta, 'maintenance', false)
  const device = entry.class === 'stonith'
  const connects = nodeOf(work, entry)
  const remote: boolean = connects !== null ? itemAt(work.hosts, connects, '58:16').reach === 'Remote' : false
  const promotable = truth(meta, 'promotable', false) && (entry.sort === 'Clone' || number2 !== null)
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
    uses: entry.sort === 'Primitive' ? room(meta) : emptyMap<string, number>(),
    operations: entry.operations,
    managed: !maintenance && truth(meta, 'is-managed', true),
    blocked: false,
    maintenance,
    removed: false,
    failed: false,
    stops: false,
    starting: false,
    unique: isUnique,
    notify: truth(meta, 'notify', false),
    promotable,
    migratable: truth(meta, 'allow-migrate', remote),
    critical: truth(meta, 'critical', true),
    device,
    connects,
    pause: time(meta, '#pause', 0),
    container: null,
    contents: List.of<number>(),
    bundle: parent !== null
      ? itemAt(work.resources, parent, '93:21').sort === 'Bundle'
          ? parent
          : itemAt(work.resources, parent, '93:71').bundle
      : null,
    replicas: List.of<Replica>(),
    inside: null,
    cast: false,
    needs: needOf(options, word(meta, 'requires', ''), device || connects !== null),
    needsUnfencing: options.unfencing &&
      options.fencing &&
      !device &&
      word(meta, 'requires', connects === null ? 'unfencing' : 'quorum') === 'unfencing',
    lock: null,
    ignoresFailures: false,
    priority: score(meta, 'priority', 0),
    promotion: 0,
    stickiness: score(meta, 'resource-stickiness', number2 !== null ? 1 : 0),
    threshold: thresholdOf(score(meta, 'migration-threshold', infinity)),
    target: targetOf(meta, promotable),
    role: stopped,
    next: targetOf(meta, promotable),
    active: List.of<number>(),
    probed: emptySet<number>(),
    pendingAt: null,
    dangling: List.of<number>(),
    migration: null,
    locations: List.of<Spot>(),
    exclusive: false,
    discovery: emptyMap<number, Discovery>(),
    scores: new List<number | null>(
      work.hosts.items.map(
        node => node.closed || has(node.attributes, '#former') || !options.symmetric && (connects === null || remote)
          ? null
          : node.score
      ),
    ),
    counts: nothing,
    place: null,
    assigned: false,
    busy: false,
  })
}

/**
 * The node of a connection resource, which has the same name as the resource.
 * (spec/policy/unpack/resources.mu:135)
 */
export function nodeOf(work: Work_, entry: ResourceEntry): number | null {
  return entry.type !== 'remote' || entry.provider !== 'pacemaker'
    ? null
    : first(
        new List<number>(
          indices(work.hosts).items.filter(
            h => itemAt(work.hosts, h, '137:52').name === entry.name &&
              itemAt(work.hosts, h, '137:89').reach !== 'Member'
          ),
        ),
      )
}

/** spec/policy/unpack/resources.mu:139 */
export function numberOf(value: Value | null): number | null {
  if (value !== null) return value.number
  return null
}

/**
 * Links each primitive to the container that it runs in. The members of groups and clones inherit the setting.
 * (spec/policy/unpack/resources.mu:145)
 */
export function withContainers(given2: Work_): Work_ {
  let work: Work_ = given2
  for (const r of indices(given2.resources).items) {
    const containerEntry = numberOf(get(itemAt(given2.resources, r, '148:39').meta, '#container'))
    if (containerEntry !== null && size(itemAt(given2.resources, r, '149:35').members) === 0) {
      for (const c of itemAt(given2.namesakes, containerEntry ?? 0, '150:16').items) {
        if (c !== r) {
          work = alter(work, {
            resources: replaceAt(
              work.resources,
              r,
              alter(itemAt(work.resources, r, '152:11'), { container: c }),
              '152:11',
            ),
          })
          work = alter(work, {
            resources: replaceAt(
              work.resources,
              c,
              alter(itemAt(work.resources, c, '153:11'), {
                contents: append(itemAt(work.resources, c, '153:48').contents, r),
              }),
              '153:11',
            ),
          })
        }
      }
    }
  }
  return work
}

/** spec/policy/unpack/resources.mu:161 */
export function thresholdOf(given2: number): number {
  return given2 < 0 ? infinity : given2
}

/**
 * The meta-attributes of a resource. Its own override those of its ancestors, which override rsc_defaults.
 * (spec/policy/unpack/resources.mu:164)
 */
export function metaOf(work: Work_, entry: ResourceEntry, parent: number | null): SortedMap<string, Value> {
  const context = alter(nobody, { class: entry.class, provider: entry.provider, type: entry.type })
  const inherited = parent !== null ? itemAt(work.resources, parent, '167:16').meta : emptyMap<string, Value>()
  let own: SortedMap<string, Value> = merged(entry.meta, context)
  let ancestor: number | null = entry.parent
  for (let turn = 0; ancestor !== null; turn++) {
    round(turn, 10, '172:3')
    const e = itemAt(work.cib.resources, ancestor ?? 0, '173:13')
    own = merge(merged(e.meta, context), own)
    ancestor = e.parent
  }
  return merge(merge(inherited, merged(work.cib.resourceDefaults, context)), own)
}

/**
 * Whether a clone is globally unique. The default is true if clone-node-max is above 1.
 * (spec/policy/unpack/resources.mu:181)
 */
export function unique(cib: Cib, clone: ResourceEntry, meta: SortedMap<string, Value>): boolean {
  return truth(meta, 'globally-unique', score(meta, 'clone-node-max', 1) > 1) && mayDiffer(cib, clone)
}

/** Only OCF and fence agents support globally unique clones. (spec/policy/unpack/resources.mu:185) */
export function mayDiffer(cib: Cib, entry: ResourceEntry): boolean {
  return nested(
    () => {
      return size(entry.members) === 0
        ? entry.class === 'ocf' || entry.class === 'stonith'
        : entry.members.items.every(m => mayDiffer(cib, itemAt(cib.resources, m, '187:50')))
    },
    '185:1',
  )
}

/**
 * The effective `requires`. Fence devices and connections (`device`) default to quorum, because they cannot wait for fencing.
 * (spec/policy/unpack/resources.mu:190)
 */
export function needOf(options: Options, requires: string, device: boolean): Need {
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

/**
 * The highest role that target-role allows, or `unknown` if there is no limit.
 * (spec/policy/unpack/resources.mu:200)
 */
export function targetOf(meta: SortedMap<string, Value>, promotable: boolean): number {
  const role = word(meta, 'target-role', 'started')
  if (role === 'stopped') {
    return stopped
  }
  return promotable && (role === 'slave' || role === 'unpromoted') ? unpromoted : unknown_
}

/**
 * clone-max, or a bundle's number of replicas. The default is the number of nodes, excluding removed remote nodes and the nodes
 * of bundles that are configured after the clone. (spec/policy/unpack/resources.mu:210)
 */
export function instances(work: Work_, clone: number): number {
  const resource = itemAt(work.resources, clone, '211:18')
  if (resource.sort === 'Bundle') {
    return size(resource.replicas)
  }
  if (has(resource.meta, 'clone-max')) {
    return Math.max(0, score(resource.meta, 'clone-max', 1))
  }
  return Math.max(
    1,
    size(
      new List<Host>(
        work.hosts.items.filter(h => !has(h.attributes, '#former') && (!h.closed || (h.connection ?? clone) < clone)),
      ),
    ),
  )
}

/**
 * clone-node-max, which is 1 for an anonymous clone, or a bundle's replicas-per-host.
 * (spec/policy/unpack/resources.mu:223)
 */
export function perNode(work: Work_, clone: number): number {
  const resource = itemAt(work.resources, clone, '224:18')
  if (resource.sort === 'Bundle') {
    return score(resource.meta, '#replicas-per-host', 1)
  }
  return resource.unique ? Math.max(0, score(resource.meta, 'clone-node-max', 1)) : 1
}

/** spec/policy/unpack/resources.mu:229 */
export function promotions(work: Work_, clone: number): number {
  const meta = itemAt(work.resources, clone, '230:14').meta
  return Math.max(0, score(meta, 'promoted-max', score(meta, 'master-max', 1)))
}

/** spec/policy/unpack/resources.mu:234 */
export function promotionsPerNode(work: Work_, clone: number): number {
  const meta = itemAt(work.resources, clone, '235:14').meta
  return Math.max(0, score(meta, 'promoted-node-max', score(meta, 'master-node-max', 1)))
}

/**
 * Whether the members of a group are colocated. They are colocated and ordered unless its deprecated options disable that.
 * (spec/policy/unpack/resources.mu:240)
 */
export function colocated(work: Work_, group: number): boolean {
  return truth(itemAt(work.resources, group, '240:52').meta, 'collocated', true)
}

/** spec/policy/unpack/resources.mu:241 */
export function ordered(work: Work_, r: number): boolean {
  return truth(
    itemAt(work.resources, r, '241:46').meta,
    'ordered',
    itemAt(work.resources, r, '241:81').sort === 'Group',
  )
}

/** spec/policy/unpack/resources.mu:242 */
export function interleaved(work: Work_, clone: number): boolean {
  return truth(itemAt(work.resources, clone, '242:54').meta, 'interleave', false)
}
