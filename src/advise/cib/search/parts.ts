import type { Cib, Constraint, ResourceEntry } from '../../../../gen/policy/cib.ts'
import { oppositesIn } from '../../../../gen/policy/constraints/unowned.ts'
import { optionsOf } from '../../../../gen/policy/unpack/options.ts'
import { emptyContext, merged, utilizationOf } from '../../../../gen/policy/values.ts'
import { tags } from '../../../../gen/tags.ts'
import { setOf } from '../../../core/value.ts'
import { withSection } from '../../../policy/edits/tree.ts'
import { edgesOf, reachable, undirected } from '../graph.ts'
import { reconfigured, type Scope } from './scope.ts'

/**
 * Divides a cluster into parts that no constraint, container or utilization connects. Remote connections and unfencing devices are in
 * every part, but fail only in the first, which is also the only one in which fence devices stop responding. A clone with many
 * dependents does not connect them: each of their parts gets a copy of it.
 *
 * This is not exact: Pacemaker breaks ties between nodes by their number of resources, and a part counts only its own.
 */
export function* partsOf(whole: Scope): Generator<Scope> {
  const division = divisionOf(whole)
  if (!division) return yield whole
  const { shared, connectedTo, part } = division
  const entries = whole.start.cib.resources.items
  const taken = new Set([...shared, ...connectedTo(indicesOf(entries, one => one.name === whole.devices.items[0]))])
  if (taken.size > 0) yield { ...part(taken), devices: whole.devices }
  for (const at of entries.keys()) {
    if (taken.has(at)) continue
    const members = connectedTo([at])
    for (const one of members) taken.add(one)
    yield part(members)
  }
}

/** Resources are given by their index. */
interface Division {
  /** The resources that are in every part. */
  readonly shared: ReadonlySet<number>
  readonly connectedTo: (resources: readonly number[]) => ReadonlySet<number>
  readonly part: (members: ReadonlySet<number>) => Scope
}

/** Returns `undefined` if so many resources are shared that each part would be almost the whole cluster. */
export function divisionOf(whole: Scope): Division | undefined {
  const { cib } = whole.start
  const entries = cib.resources.items
  const onBase = linksToBases(cib)
  const cut = new Set(onBase.map(String))
  const own = linksIn(cib).filter(one => !cut.has(String(one)))
  const links = undirected(own)
  const needs = edgesOf([...own, ...own.map(([a, b]): Link => [b, a]), ...onBase])
  const connectedTo = (resources: readonly number[]): ReadonlySet<number> => reachable(links, ...resources)
  const shared = reachable(
    needs,
    ...connectedTo(indicesOf(entries, one => one.type === 'remote' || merged(one.meta, emptyContext).has('provides'))),
  )
  if (2 * shared.size > entries.length) return undefined
  const part = (members: ReadonlySet<number>): Scope => {
    const needed = reachable(needs, ...members)
    const names = (all: Iterable<number>) => setOf([...all].map(at => entries[at]?.name ?? ''))
    const kept = names([...needed, ...shared])
    const root = withSection(whole.root, 'resources', all =>
      all.filter(one => one.name === 'template' || kept.has(one.attributes.id ?? '')),
    )
    return {
      ...reconfigured(whole, root),
      failing: names([...needed].filter(at => members.has(at) || !shared.has(at))),
      devices: setOf([]),
    }
  }
  return { shared, connectedTo, part }
}

type Link = readonly [number, number]

function indicesOf(entries: readonly ResourceEntry[], test: (entry: ResourceEntry) => boolean): number[] {
  return entries.flatMap((entry, at) => (test(entry) ? [at] : []))
}

function linksIn(cib: Cib): readonly Link[] {
  const entries = cib.resources.items
  const counted = optionsOf(cib).placement !== 'ByScore'
  const [first = 0, ...rivals] = indicesOf(
    entries,
    one => counted && utilizationOf(merged(one.meta, emptyContext)).size > 0,
  )
  return [
    ...entries.map(({ parent }, at): Link => [at, parent ?? at]),
    ...entries.map(({ meta }, at): Link => [at, merged(meta, emptyContext).get('#container')?.number ?? at]),
    ...rivals.map((at): Link => [first, at]),
    ...cib.constraints.items.flatMap(endsOf),
    ...oppositesIn(cib).items.map(({ waiter, other }): Link => [waiter.resource, other.resource]),
  ]
}

/** With at least this many dependents of a clone, exploring them separately is faster. */
const manyDependents = 4

/** The links from dependents to widely used plain clones, which run on every node they can regardless of those dependents. */
function linksToBases({ resources: { items: entries }, constraints }: Cib): readonly Link[] {
  const isBase = (at: number) => {
    const entry = entries[at]
    if (entry?.sort !== 'Clone') return false
    const meta = merged(entry.meta, emptyContext)
    return !['clone-max', 'clone-min', 'promotable', 'globally-unique'].some(name => meta.has(name))
  }
  const all = constraints.items.flatMap(endsOf).filter(([, base]) => isBase(base))
  const dependents = edgesOf(all.map(([dependent, base]) => [base, dependent] as const))
  return all.filter(([, base]) => new Set(dependents.get(base)).size >= manyDependents)
}

/** The dependent resource, then the one that it depends on. */
function endsOf({ kind, _1: one }: Constraint): Link[] {
  if (kind === tags.RscColocation) return [[one.dependent.resource, one.primary.resource]]
  if (kind === tags.RscOrder) return [[one.next, one.first]]
  return kind === tags.RscSetOrder ? [[one.order.next, one.order.first]] : []
}
