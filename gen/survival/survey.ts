// Written by `npm run gen` from spec/survival/survey.mu. Do not edit.

import {
  alter,
  emptyMap,
  emptySet,
  get,
  indices,
  merge,
  pairs,
  put,
  size,
  toSet,
  union,
  without,
} from '../../src/core/ops.ts'
import { partialOps } from '../../src/core/partial.ts'
import type { RecordShape } from '../../src/core/shape.ts'
import { List, type Rec, type SortedMap, type SortedSet, maker, mapOf, setOf } from '../../src/core/value.ts'
import { taskMonitor } from '../policy/ocf.ts'
import { infinity } from '../policy/scores.ts'
import {
  type Replica,
  type Resource,
  type SchedulerNode,
  type SchedulerState,
  available,
  promoted,
  topOf,
} from '../policy/state.ts'
import { failureTimeoutOf } from '../policy/unpack/failures.ts'
import { lacksFenceDevice } from '../policy/unpack/options.ts'
import { textValue } from '../policy/values.ts'
import { type Goal, type Outage, OutageShape, outagesOf } from '../survival/lacks.ts'

/**
 * The summary of a scheduler run: where each resource is active, and which resources are not running. `muster check CIB.xml` stores
 * these summaries while it explores sequences of failures. Nodes (`h`) and resources (`r`) are indices into the scheduler's state.
 */

const file = 'spec/survival/survey.mu'
const { itemAt } = partialOps(file)

/** A primitive with all its instances. */
export type Service = Rec & {
  readonly instance: number
  readonly top: string
  readonly cloned: boolean
  readonly promotable: boolean
  readonly auxiliary: boolean
  readonly contained: boolean
  readonly critical: boolean
  readonly threshold: number
  readonly expires: boolean
  /** failuresMatter */ readonly remembers: boolean
  readonly hosts: SortedSet<number>
  /** promotedHosts */ readonly leaders: SortedSet<number>
}

/**
 * The primitives by name, and the nodes that can run resources. `outages` is computed only if the cluster is quiescent (the scheduler
 * plans no change) and can start resources, which requires a node and, if fencing is enabled, a fence device.
 */
export type Survey = Rec & {
  readonly services: SortedMap<string, Service>
  readonly available: SortedSet<number>
  /** outages */ readonly lacks: List<Outage>
}

export const ServiceShape: RecordShape = {
  kind: 'record',
  name: 'Service',
  tag: false,
  fields: [
    { name: 'instance', shape: { kind: 'int' } },
    { name: 'top', shape: { kind: 'text' } },
    { name: 'cloned', shape: { kind: 'bool' } },
    { name: 'promotable', shape: { kind: 'bool' } },
    { name: 'auxiliary', shape: { kind: 'bool' } },
    { name: 'contained', shape: { kind: 'bool' } },
    { name: 'critical', shape: { kind: 'bool' } },
    { name: 'threshold', shape: { kind: 'int' } },
    { name: 'expires', shape: { kind: 'bool' } },
    { name: 'remembers', source: 'failuresMatter', shape: { kind: 'bool' } },
    { name: 'hosts', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'leaders', source: 'promotedHosts', shape: { kind: 'set', of: { kind: 'int' } } },
  ],
}

export const SurveyShape: RecordShape = {
  kind: 'record',
  name: 'Survey',
  tag: false,
  fields: [
    { name: 'services', shape: { kind: 'map', key: { kind: 'text' }, of: ServiceShape } },
    { name: 'available', shape: { kind: 'set', of: { kind: 'int' } } },
    { name: 'lacks', source: 'outages', shape: { kind: 'list', of: OutageShape } },
  ],
}

const Survey$ = maker<Survey>('services', 'available', 'lacks')
const Service$ = maker<Service>(
  'instance',
  'top',
  'cloned',
  'promotable',
  'auxiliary',
  'contained',
  'critical',
  'threshold',
  'expires',
  'remembers',
  'hosts',
  'leaders',
)
const Goal$ = maker<Goal>('name', 'leads')

export function surveyOf(work: SchedulerState, quiescent: boolean): Survey {
  const services = servicesOf(work)
  return Survey$({
    services,
    available: setOf<number>(
      indices(work.hosts).items.filter(
        h => available(itemAt(work.hosts, h, '42:65')) && !itemAt(work.hosts, h, '42:88').closed
      ),
    ),
    lacks: quiescent && !lacksFenceDevice(work.options) && size(work.hosts) !== 0
      ? outagesOf(work, missingGoals(work, services))
      : List.of<Outage>(),
  })
}

export function servicesOf(work: SchedulerState): SortedMap<string, Service> {
  let all: SortedMap<string, Service> = emptyMap<string, Service>()
  for (const r of indices(work.resources).items) {
    const resource = itemAt(work.resources, r, '52:20')
    if (resource.sort === 'Primitive' && !resource.removed) {
      const known = get(all, resource.name) ?? serviceOf(work, r)
      const hosts = without(
        setOf<number>(resource.active.items.filter(h => itemAt(work.hosts, h, '55:54').online)),
        migrationDuplicates(resource),
      )
      const key = resource.name
      all = put(
        all,
        key,
        alter(known, {
          hosts: union(known.hosts, hosts),
          leaders: resource.role === promoted ? union(known.leaders, hosts) : known.leaders,
        }),
      )
    }
  }
  return all
}

/**
 * The nodes on which a resource is recorded only because of a live migration. It is then recorded on both nodes, but runs on one.
 * The duplicate is the target of a partial migration, or the source of a dangling one.
 */
export function migrationDuplicates(resource: Resource): SortedSet<number> {
  const m = resource.migration
  if (m !== null) return setOf<number>([m.target])
  return toSet(resource.dangling)
}

export function serviceOf(work: SchedulerState, r: number): Service {
  const resource = itemAt(work.resources, r, '73:18')
  const top = itemAt(work.resources, topOf(work, r), '74:13')
  const threshold: number = resource.threshold < infinity ? resource.threshold : 0
  return Service$({
    instance: r,
    top: itemAt(work.resources, resource.bundle ?? topOf(work, r), '78:10').name,
    cloned: top.sort === 'Clone',
    promotable: top.promotable,
    auxiliary: resource.device || resource.connects !== null,
    contained: resource.container !== null,
    critical: resource.critical,
    threshold,
    expires: failureTimeoutOf(work, r) > 0,
    remembers: threshold > 0 ||
      resource.operations.items.some(
        o => o.name === taskMonitor && textValue(o.values, 'on-fail', 'restart') !== 'restart'
      ),
    hosts: emptySet<number>(),
    leaders: emptySet<number>(),
  })
}

/** The goals that are not met, each with the first instance of its primitive. */
export function missingGoals(work: SchedulerState, services: SortedMap<string, Service>): SortedMap<Goal, number> {
  return merge(
    mapOf<Goal, number>(
      pairs(services).filter(([name2, s]) => (size(s.hosts) === 0 || isStuck(work, s)) && !isSpare(work, s)).map(
        ([name2, s]) => [Goal$({ name: name2, leads: false }), s.instance] as const
      ),
    ),
    mapOf<Goal, number>(
      pairs(services).filter(([name3, s2]) => s2.promotable && size(s2.hosts) !== 0 && size(s2.leaders) === 0).map(
        ([name3, s2]) => [Goal$({ name: name3, leads: true }), s2.instance] as const
      ),
    ),
  )
}

/** Whether the resource has failed and is blocked, so that the cluster may not recover it. */
export function isStuck(work: SchedulerState, service: Service): boolean {
  const resource = itemAt(work.resources, service.instance, '109:18')
  return resource.blocked &&
    !service.cloned &&
    service.hosts.items.some(
      h => itemAt(work.cib.nodes, h, '113:50').failures.items.some(f => f.name === resource.name)
    )
}

/**
 * Whether this resource of a bundle may be inactive without counting as an outage. One running container is enough for a bundle, and
 * only the primitive inside it, which is cloned, must then run too. If no container runs, only the first one counts as an outage.
 */
export function isSpare(work: SchedulerState, service: Service): boolean {
  const replicas = itemAt(
    work.resources,
    itemAt(work.resources, service.instance, '119:33').bundle ?? service.instance,
    '119:18',
  ).replicas
  if (size(replicas) === 0) {
    return false
  }
  const running = replicas.items.some(p => size(itemAt(work.resources, p.container, '121:39').active) !== 0)
  return service.cloned ? !running : running || itemAt(replicas, 0, '122:61').container !== service.instance
}
