import type { Action, Resource, SchedulerNode, SchedulerState } from '../../gen/policy/state.ts'

/** Role names, indexed by the spec's role numbers. */
const roles = ['Unknown', 'Stopped', 'Started', 'Unpromoted', 'Promoted']

export const roleName = (role: number): string => roles[role] ?? ''
export const resourceAt = (work: SchedulerState, id: number): Resource => work.resources.at(id) as Resource
export const actionAt = (work: SchedulerState, id: number): Action => work.actions.at(id) as Action
export const hostAt = (work: SchedulerState, id: number): SchedulerNode => work.hosts.at(id) as SchedulerNode

export function hostName(work: SchedulerState, id: number | null | undefined): string | undefined {
  return typeof id === 'number' ? hostAt(work, id).name : undefined
}

/** All actions of a resource, including optional ones, in order of creation. */
export function actionsFor(work: SchedulerState, id: number): readonly Action[] {
  return (work.acts.at(id)?.items ?? []).map(action => actionAt(work, action))
}

/** The primitives of a resource. Those of a bundle are listed replica by replica. */
export function primitivesOf(work: SchedulerState, id: number): readonly number[] {
  const { sort, members, replicas } = resourceAt(work, id)
  if (sort === 'Primitive') return [id]
  if (sort !== 'Bundle') return members.items.flatMap(member => primitivesOf(work, member))
  return replicas.items.flatMap(one =>
    [one.address, one.container, one.connection, one.instance].filter(part => part !== null),
  )
}

export function allPrimitives(work: SchedulerState): readonly number[] {
  return work.top.items.flatMap(id => primitivesOf(work, id))
}

/** A resource and its ancestors, innermost first. */
export function lineage(work: SchedulerState, id: number): readonly number[] {
  const { parent } = resourceAt(work, id)
  return parent === null ? [id] : [id, ...lineage(work, parent)]
}

/** The resource that a guest node runs in. */
export function launcherOf(work: SchedulerState, host: number | null): number | null {
  const connection = host === null ? null : hostAt(work, host).connection
  return connection === null ? null : resourceAt(work, connection).container
}

/** Memoises a function. */
export function memoised<K, V>(compute: (key: K) => V): (key: K) => V {
  const known = new Map<K, V>()
  return key => {
    if (!known.has(key)) known.set(key, compute(key))
    return known.get(key) as V
  }
}

/** Groups values by key, and preserves the order of both. */
export function grouped<K, V>(pairs: Iterable<readonly [K, V]>): ReadonlyMap<K, readonly V[]> {
  const groups = new Map<K, V[]>()
  for (const [key, value] of pairs) {
    const group = groups.get(key)
    if (group) group.push(value)
    else groups.set(key, [value])
  }
  return groups
}
