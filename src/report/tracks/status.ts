import type { Cluster, Span, View } from './tracks.ts'

/** The cluster as the nodes of one ring saw it. */
export interface Partition {
  readonly title: string
  readonly quorate: boolean | undefined
  readonly nodes: readonly (readonly [name: string, state: string])[]
  readonly resources: readonly (readonly [name: string, state: string])[]
  readonly tickets: readonly string[]
}

/** The status of each partition that has a trace at this time. A partition knows nothing of a lost node since it last heard it. */
export function statusAt(cluster: Cluster, at: number): Partition[] {
  const covers = ({ from, until }: Span, time = at): boolean => from <= time && time < until
  const { machines } = cluster
  const rings = new Map<string, View[]>()
  for (const view of cluster.views.filter(one => covers(one))) {
    const key = `${machines[view.node]?.site} ${view.ring}`
    rings.set(key, [...(rings.get(key) ?? []), view])
  }
  return [...rings.values()].map(views => {
    const { node, ring, members, quorate } = views.find(one => one.quorate !== undefined) ?? (views[0] as View)
    const site = machines[node]?.site ?? ''
    const nameOf = (one: number): string => machines[one]?.name ?? ''
    /** For each machine of the site, its state, and the time as of which the partition knows its resources. */
    const known = machines.flatMap(({ name, site: own, isSatellite }, one) => {
      if (own !== site) return []
      const parent = cluster.parents.find(it => it.satellite === one && covers(it) && members.includes(it.parent))
      if (members.includes(one) || parent)
        return { one, name, state: parent ? `online, parent ${nameOf(parent.parent)}` : 'online', asOf: at }
      const left = cluster.parents.findLast(it => it.satellite === one && it.until <= at)
      const lost = isSatellite
        ? left && { since: left.until, isClean: false }
        : views.flatMap(it => it.lost).find(it => it.node === one)
      const isFenced = cluster.fencings.some(
        it => it.node === one && members.includes(it.by) && it.at <= at && it.at >= (lost?.since ?? 0),
      )
      if (isFenced || !lost || lost.isClean)
        return { one, name, state: isFenced ? 'offline, fenced' : 'offline', asOf: Number.NaN }
      return { one, name, state: isSatellite ? 'without a parent' : 'UNCLEAN', asOf: lost.since }
    })
    const byIndex = new Map(known.map(one => [one.one, one]))
    const resources = cluster.resources
      .filter(one => one.sites.includes(site))
      .map(({ name, stays }) => {
        const places = stays.flatMap(stay => {
          const host = byIndex.get(stay.node)
          return host && covers(stay, host.asOf)
            ? `${stay.role} on ${host.name}${host.asOf < at ? ` (${host.state})` : ''}`
            : []
        })
        return [name, places.join(', ') || 'stopped'] as const
      })
    const tickets = cluster.grants.filter(one => one.site === site && covers(one)).map(one => one.ticket)
    const title = `${site && `${site}, `}ring ${ring} as ${views.map(one => nameOf(one.node)).join(', ')} saw it`
    return { title, quorate, nodes: known.map(({ name, state }) => [name, state] as const), resources, tickets }
  })
}
