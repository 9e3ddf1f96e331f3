import type { Cib, Constraint, ResourceEntry } from '../../../../gen/policy/cib.ts'
import { optionsOf } from '../../../../gen/policy/options.ts'
import { oppositesIn } from '../../../../gen/policy/unowned.ts'
import { merged, nobody, room } from '../../../../gen/policy/values.ts'
import { setOf } from '../../../core/value.ts'
import { withSection } from '../../../policy/edits/tree.ts'
import { bothWays, reached } from '../linked.ts'
import { reconfigured, type Scope } from './scope.ts'

/**
 * Divides a cluster into parts that no constraint, container or utilization connects. What makes nodes or unfences them is in
 * every part; it fails only in the first, and only there do fence devices stop answering.
 *
 * Not exact: between nodes of equal score Pacemaker chooses by how many resources they have, and a part counts only its own.
 */
export function* partsOf(whole: Scope): Generator<Scope> {
  const { cib } = whole.start
  const entries = cib.resources.items
  const links = bothWays(linksIn(cib))
  const around = (test: (entry: ResourceEntry) => boolean) => reached(links, ...indicesOf(entries, test))
  const shared = around(one => one.type === 'remote' || merged(one.meta, nobody).has('provides'))
  // Each part would be nearly the whole.
  if (2 * shared.size > entries.length) return yield whole
  const part = (own: ReadonlySet<number>): Scope => {
    const names = (all: Iterable<number>) => setOf([...all].map(at => entries[at]?.name ?? ''))
    const kept = names([...own, ...shared])
    const root = withSection(whole.root, 'resources', all =>
      all.filter(one => one.name === 'template' || kept.has(one.attributes.id ?? '')),
    )
    return { ...reconfigured(whole, root), failing: names(own), devices: setOf([]) }
  }
  const taken = new Set([...shared, ...around(one => one.name === whole.devices.items[0])])
  if (taken.size > 0) yield { ...part(taken), devices: whole.devices }
  for (const at of entries.keys()) {
    if (taken.has(at)) continue
    const own = reached(links, at)
    for (const one of own) taken.add(one)
    yield part(own)
  }
}

type Link = readonly [number, number]

function indicesOf(entries: readonly ResourceEntry[], test: (entry: ResourceEntry) => boolean): number[] {
  return entries.flatMap((entry, at) => (test(entry) ? [at] : []))
}

function linksIn(cib: Cib): readonly Link[] {
  const entries = cib.resources.items
  const counted = optionsOf(cib).placement !== 'ByScore'
  const [first = 0, ...rivals] = indicesOf(entries, one => counted && room(merged(one.meta, nobody)).size > 0)
  return [
    ...entries.map(({ parent }, at): Link => [at, parent ?? at]),
    ...entries.map(({ meta }, at): Link => [at, merged(meta, nobody).get('#container')?.number ?? at]),
    ...rivals.map((at): Link => [first, at]),
    ...cib.constraints.items.flatMap(endsOf),
    ...oppositesIn(cib).items.map(({ waiter, other }): Link => [waiter.resource, other.resource]),
  ]
}

function endsOf({ kind, _1: one }: Constraint): Link[] {
  if (kind === 'Together') return [[one.dependent.resource, one.primary.resource]]
  if (kind === 'Ordered') return [[one.first, one.next]]
  return kind === 'OrderedAmong' ? [[one.order.first, one.order.next]] : []
}
