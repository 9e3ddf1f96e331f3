// Written by `npm run gen` from spec/policy/unpack/replicas.mu. Do not edit.

import { alter, append, first, indices, last, negate, put } from '../../../src/core/ops.ts'
import { partialOps } from '../../../src/core/partial.ts'
import { List, type SortedMap, maker } from '../../../src/core/value.ts'
import { infinity } from '../../policy/scores.ts'
import type { Replica, SchedulerState } from '../../policy/state.ts'
import { type Value, scoreValue, textValue } from '../../policy/values.ts'

/**
 * Links the parts of a bundle into replicas ("Bundles" in Pacemaker Explained). A replica is a container with an optional IP
 * address, connection resource and instance of the bundled resource. The containers play the part of a clone's instances.
 */

const file = 'spec/policy/unpack/replicas.mu'
const { itemAt, replaceAt } = partialOps(file)

const Replica$ = maker<Replica>('container', 'address', 'connection', 'instance', 'host')

/**
 * Groups the members of a bundle into replicas. The CIB reader creates them, and labels them with `#replica` (a number) and `#part`.
 */
export function linkReplicas(given2: SchedulerState, bundle: number): SchedulerState {
  let work: SchedulerState = given2
  const members = itemAt(given2.resources, bundle, '11:17').members
  const clone = last(new List<number>(members.items.filter(m => itemAt(given2.resources, m, '12:46').sort === 'Clone')))
  for (const m2 of members.items) {
    if (partOf(itemAt(given2.resources, m2, '14:15').meta) === 'container') {
      const number2 = scoreValue(itemAt(given2.resources, m2, '15:31').meta, '#replica', 0)
      const others = new List<number>(
        members.items.filter(o => scoreValue(itemAt(given2.resources, o, '16:57').meta, '#replica', -1) === number2),
      )
      const connection = first(
        new List<number>(others.items.filter(o2 => itemAt(given2.resources, o2, '17:55').connects !== null)),
      )
      const instance: number | null = clone !== null
        ? itemAt(itemAt(given2.resources, clone, '19:25').members, number2, '19:25')
        : null
      const replica = Replica$({
        container: m2,
        address: first(
          new List<number>(others.items.filter(o3 => partOf(itemAt(given2.resources, o3, '24:56').meta) === 'address')),
        ),
        connection,
        instance,
        host: connection !== null ? itemAt(given2.resources, connection, '28:22').connects : null,
      })
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          bundle,
          alter(itemAt(work.resources, bundle, '32:7'), {
            replicas: append(itemAt(work.resources, bundle, '32:49').replicas, replica),
          }),
          '32:7',
        ),
      })
      work = alter(work, {
        resources: replaceAt(
          work.resources,
          m2,
          alter(itemAt(work.resources, m2, '33:7'), { inside: instance }),
          '33:7',
        ),
      })
      work = restrictToBundleNode(work, instance, replica.host)
    }
  }
  if (clone !== null) {
    work = alter(work, {
      resources: replaceAt(
        work.resources,
        clone,
        alter(itemAt(work.resources, clone, '38:5'), {
          notify: itemAt(given2.resources, clone, '38:45').members.items.some(
            i => itemAt(given2.resources, i, '38:73').notify
          ),
        }),
        '38:5',
      ),
    })
  } else {}
  return work
}

export function partOf(meta: SortedMap<string, Value>): string {
  return textValue(meta, '#part', '')
}

/** Restricts a bundled instance, and its probes, to its own bundle node. */
export function restrictToBundleNode(
  work: SchedulerState,
  instance: number | null,
  node: number | null,
): SchedulerState {
  let work2: SchedulerState = work
  if (instance === null || node === null) {
    return work2
  }
  const i = instance ?? 0
  const there = node ?? 0
  work2 = alter(work2, {
    resources: replaceAt(work2.resources, i, alter(itemAt(work2.resources, i, '50:3'), { exclusive: true }), '50:3'),
  })
  work2 = alter(work2, {
    resources: replaceAt(
      work2.resources,
      i,
      alter(itemAt(work2.resources, i, '51:3'), {
        discovery: put(itemAt(work2.resources, i, '51:3').discovery, there, 'Exclusive'),
      }),
      '51:3',
    ),
  })
  work2 = alter(work2, {
    resources: replaceAt(
      work2.resources,
      i,
      alter(itemAt(work2.resources, i, '52:3'), {
        scores: new List<number | null>(indices(work2.hosts).items.map(h => h === there ? 500 : null)),
      }),
      '52:3',
    ),
  })
  const key = itemAt(work2.resources, i, '53:18').parent ?? i
  work2 = alter(work2, {
    resources: replaceAt(
      work2.resources,
      key,
      alter(itemAt(work2.resources, key, '53:3'), {
        scores: replaceAt(itemAt(work2.resources, key, '53:3').scores, there, negate(infinity), '53:3'),
      }),
      '53:3',
    ),
  })
  return work2
}

export function containers(work: SchedulerState, bundle: number): List<number> {
  return new List<number>(itemAt(work.resources, bundle, '56:85').replicas.items.map(p => p.container))
}

/** The containers of a bundle, or the members of any other resource. */
export function instancesIn(work: SchedulerState, r: number): List<number> {
  return itemAt(work.resources, r, '60:6').sort === 'Bundle'
    ? containers(work, r)
    : itemAt(work.resources, r, '60:72').members
}

/** The clone of the resource that runs inside a bundle's containers. */
export function cloneIn(work: SchedulerState, bundle: number): number | null {
  return last(
    new List<number>(
      itemAt(work.resources, bundle, '64:20').members.items.filter(
        m => itemAt(work.resources, m, '64:57').sort === 'Clone'
      ),
    ),
  )
}

/**
 * The resource whose role counts for `r`: the instance inside it if it is a bundle's container, and otherwise `r`.
 */
export function roleHolder(work: SchedulerState, r: number): number {
  return itemAt(work.resources, r, '67:52').inside ?? r
}

/** Maps a bundle node to the node that its container is assigned to. Other nodes map to themselves. */
export function containerNode(work: SchedulerState, h: number | null): number | null {
  if (h !== null) {
    if (itemAt(work.hosts, h, '71:21').closed) {
      const c = itemAt(work.hosts, h, '71:61').connection
      if (c !== null) {
        const container = itemAt(work.resources, c, '72:22').container
        if (container !== null) return itemAt(work.resources, container, '73:26').place
        return h
      }
      return h
    }
  }
  {
    return h
  }
}
