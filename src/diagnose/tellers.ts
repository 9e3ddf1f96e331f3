import type { NodeId } from '../core/machine.ts'
import type { CorosyncConf } from '../formats/corosync-conf.ts'
import type { HostLog } from './survey.ts'

/** The logs of one node, in the order in which they were given. */
export interface Teller {
  readonly logs: readonly HostLog[]
  readonly node: NodeId
  /** The candidates for `node`, if the lines do not identify it. */
  readonly maybe: readonly NodeId[]
  /** Whether the node is identified. If not, `node` is any id that is consistent with the logs. */
  readonly known: boolean
}

/** A log, with its node id if the user specified one. */
export interface GivenLog {
  readonly log: HostLog
  readonly told: NodeId | undefined
}

/** Returns a lookup of node ids by the names and addresses of the nodelist. A host name may lack its domain. */
export function namesIn(conf: CorosyncConf | undefined): (host: string | undefined) => NodeId | undefined {
  const all = (conf?.nodes ?? []).flatMap(({ id, name, address }) =>
    [...(name ? [name] : []), address].map(one => [one.toLowerCase(), id] as const),
  )
  const exact = new Map(all)
  const short = new Map(all.filter(([name]) => !/^[\d.]+$|:/.test(name)).map(([name, id]) => [bare(name), id]))
  return host => (host === undefined ? undefined : (exact.get(host.toLowerCase()) ?? short.get(bare(host))))
}
function bare(host: string): string {
  return (host.toLowerCase().split('.')[0] as string) || host
}

interface Group {
  readonly logs: HostLog[]
  node: NodeId | undefined
  readonly maybe: ReadonlySet<NodeId> | undefined
  readonly others: ReadonlySet<NodeId>
}

/** Determines which node wrote each log. If no consistent assignment exists, `unknown` is a log without a node. */
export function tellersOf(
  given: readonly GivenLog[],
  nodeOf: (host: string | undefined) => NodeId | undefined,
): { readonly tellers: readonly Teller[]; readonly unknown?: HostLog } {
  const groups: Group[] = []
  const ringless = given.flatMap(({ log }) => (log.ringless ? [log] : []))
  for (const { log, told } of given) {
    if (log.ringless) continue
    const node = told ?? nodeOf(log.host) ?? log.node
    const same = groups.find(one =>
      node === undefined ? log.host !== undefined && one.logs[0]?.host === log.host : one.node === node,
    )
    if (same) same.logs.push(log)
    else groups.push({ logs: [log], node, maybe: log.maybe, others: log.others })
  }
  const taken = new Set(groups.flatMap(({ node }) => node ?? []))
  const open = groups.filter(({ node }) => node === undefined)
  const choices = open.map(({ maybe }) => [...(maybe ?? [])].filter(id => !taken.has(id)).sort((a, b) => a - b))
  const chosen = chooseEach(
    open.map(({ maybe, others }, i) =>
      maybe ? (choices[i] ?? []) : freeIds(open.length, id => taken.has(id) || others.has(id)),
    ),
  )
  if (!chosen)
    return { tellers: [], unknown: (open.find((_, i) => choices[i]?.length === 0) ?? open[0])?.logs[0] as HostLog }
  const tellers = groups.map((group): Teller => {
    const at = open.indexOf(group)
    const maybe = at < 0 || (choices[at]?.length === 1 && group.maybe) ? [] : (choices[at] ?? [])
    return {
      logs: group.logs,
      node: group.node ?? (chosen[at] as NodeId),
      maybe,
      known: at < 0 || (group.maybe !== undefined && maybe.length === 0),
    }
  })
  return { tellers: ringless.length > 0 ? [...tellers, { logs: ringless, node: 0, maybe: [], known: false }] : tellers }
}

/** Takes each log for that of an unidentified node. A diagnosis needs no node ids, but the check of the protocol does. */
export function separately(given: readonly GivenLog[]): Teller[] {
  return given.map(({ log }, i) => ({ logs: [log], node: i + 1, maybe: [], known: false }))
}

/** Omits the logs without corosync lines, which have no node id and are grouped as node 0. */
export function ringTellers(tellers: readonly Teller[]): Teller[] {
  return tellers.filter(({ node }) => node !== 0)
}

/** Returns the lowest unused ids. A log without member lists fits any node that it does not name as a peer. */
function freeIds(count: number, used: (id: NodeId) => boolean): NodeId[] {
  const ids: NodeId[] = []
  for (let id = 1; ids.length < count; id++) if (!used(id)) ids.push(id)
  return ids
}

/** Assigns distinct ids by bipartite matching. Any matching will do, since interchangeable nodes were always in one ring. */
function chooseEach(choices: readonly (readonly NodeId[])[]): NodeId[] | undefined {
  const holders = new Map<NodeId, number>()
  function place(i: number, tried: Set<NodeId>): boolean {
    for (const id of choices[i] ?? []) {
      if (tried.has(id)) continue
      tried.add(id)
      const holder = holders.get(id)
      if (holder !== undefined && !place(holder, tried)) continue
      holders.set(id, i)
      return true
    }
    return false
  }
  if (!choices.every((_, i) => place(i, new Set()))) return undefined
  const byPlace = new Map([...holders].map(([id, i]) => [i, id]))
  return choices.map((_, i) => byPlace.get(i) as NodeId)
}
