import { groupedBy } from '../grouped.ts'
import { type Fact, minute, second, unnamedHost } from './fact.ts'

const byId = /^(?:node |nodes-|num-|status-|node_state\[@id=')(\d+)(?:'\])?$/
const fields = ['host', 'node', 'by', 'to'] as const
const mostNames = 1_000

/**
 * Gives each node one name in all facts: its name in the cluster instead of its short host name or its id, as far as the facts
 * connect them. Returns also the names by id.
 */
export function named(given: readonly Fact[]): { readonly facts: Fact[]; readonly ids: ReadonlyMap<number, string> } {
  const whole = withoutCutNames(given)
  const spelling = spellings(new Set(whole.flatMap(one => fields.flatMap(field => one[field] ?? []))))
  const spelt = whole.map(one => renamed(one, name => spelling.get(name)))
  const ids = namesById(spelt)
  // The rings of different sites have the same ids, and each of Muster's logs says which node has one there.
  const joins = spelt.filter(
    ({ kind, program, node }) => kind === 'node-joined' && program === 'muster' && !byId.test(node),
  )
  const inFile = new Map(joins.map(({ told, value, node }) => [`${value} ${told.file}`, node]))
  const nameIn = (file: string) => (name: string) => {
    const id = byId.exec(name)?.[1]
    return id && (inFile.get(`${id} ${file}`) ?? ids.get(Number(id)) ?? `node ${id}`)
  }
  return { facts: spelt.map(one => renamed(one, nameIn(one.told.file))), ids }
}

/** Drops the facts whose line ends with the beginning of another name, since that line may have been cut off. */
function withoutCutNames(facts: readonly Fact[]): Fact[] {
  const whole = new Set(facts.flatMap(one => [one.host, one.node === one.tail ? one.host : one.node]))
  const names = [...new Set([...whole, ...facts.flatMap(({ tail }) => tail ?? [])])].slice(0, mostNames)
  const cut = new Set(
    names.filter(tail => names.some(one => one.startsWith(tail) && /[^.]/.test(one[tail.length] ?? ''))),
  )
  return facts.filter(({ tail }) => tail === undefined || whole.has(tail) || !cut.has(tail))
}

function renamed(fact: Fact, nameOf: (name: string) => string | undefined): Fact {
  const copy = { ...fact }
  for (const field of fields) {
    const name = fact[field]
    if (name !== undefined) copy[field] = nameOf(name) ?? name
  }
  return copy
}

/** Syslog has the short name, and maybe in other case, where the cluster may have the full one. */
function spellings(names: ReadonlySet<string>): Map<string, string> {
  const short = (name: string) => (/^[\d.]+$| /.test(name) ? name : name.toLowerCase().replace(/\..*/, ''))
  const spelling = new Map<string, string>()
  for (const alike of groupedBy(names, short).values()) {
    const full = alike.filter(one => one.includes('.'))
    if (new Set(full.map(one => one.toLowerCase())).size > 1) continue
    for (const one of alike) spelling.set(one, full[0] ?? alike[0] ?? one)
  }
  return spelling
}

/** Finds the ids that lines state, and those that follow when a ring and the cluster manager report one unknown node each. */
function namesById(facts: readonly Fact[]): Map<number, string> {
  const ids = new Map<number, string>()
  const bind = (id: number, name: string): void => {
    if (!ids.has(id) && !byId.test(name) && !name.includes(' ') && name !== unnamedHost) ids.set(id, name)
  }
  const reports = facts.filter(({ kind }) =>
    /^(?:node-(?:lost|joined|id)|fence-(?:wanted|requested)|fenced)$/.test(kind),
  )
  const unlinked = facts.filter(({ kind }) => kind === 'unlinked')
  // The cluster manager's name of a node is preferred to its host name.
  for (const kind of ['node-joined', 'node-lost', 'node-id'])
    for (const one of reports) if (one.kind === kind && one.value) bind(Number(one.value), one.node)
  for (const { ring: { left = [], joined = [], members = [] } = {}, host, at } of facts) {
    // A node logs itself as joined on its first ring.
    const changed = left.length > 0 ? left : members.length > 1 ? joined : []
    const [id, another] = changed.filter(one => !ids.has(one))
    if (id === undefined || another !== undefined) continue
    const near = (kind: string, from: number) =>
      reports.filter(
        one => one.kind.startsWith(kind) && one.host === host && one.at >= from && one.at <= at + 20 * second,
      )
    const stated = near(left.length > 0 ? 'node-lost' : 'node-joined', at - second)
    // In a rolling restart, the next node may follow within seconds.
    const prompt = stated.filter(one => one.at <= at + second && left.length > 0)
    const found =
      prompt.length > 0 ? prompt : stated.length > 0 || left.length === 0 ? stated : near('fence', at - minute)
    const bound = new Set([...ids.values(), host])
    const [name, other] = new Set(found.map(({ node }) => node).filter(one => !bound.has(one)))
    if (name !== undefined && other === undefined) bind(id, name)
  }
  // The HA manager of Proxmox VE reports a loss by name within half a minute after knet has lost the last link.
  for (const { kind, program, node, host, at } of reports) {
    if (kind !== 'node-lost' || program !== 'pve-ha-crm' || [...ids.values()].includes(node)) continue
    const isNear = (one: Fact) => one.host === host && Math.abs(one.at - at) <= minute / 2
    const [id, another] = new Set(unlinked.filter(isNear).map(one => Number(byId.exec(one.node)?.[1])))
    const isOnly = !reports.some(one => one.kind === kind && one.node !== node && isNear(one))
    if (id !== undefined && another === undefined && isOnly) bind(id, node)
  }
  return ids
}
