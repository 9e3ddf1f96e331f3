import { listed } from '../../report/check-text.ts'
import { groupedBy } from '../grouped.ts'
import { type Fact, type FactKind, isOfFenceDevice, minute, skew } from './fact.ts'

/** A resource that was started or promoted while the node that had it was cut off. */
interface Overlap {
  /** The earlier start, on the node that was cut off. */
  readonly held: Fact
  readonly start: Fact
  /** The fact by which the new node had lost the old one. */
  readonly loss: Fact
  /** The fact after which one of the two no longer had the resource. */
  end?: Fact
}

/** After these, nothing is known to run on their node. */
export const endsAll: readonly FactKind[] = [
  'boot',
  'zeros',
  'started',
  'fenced',
  'fence-received',
  'self-reset',
  'watchdog-expired',
  'panic',
  'host-shutdown',
]

/**
 * Adds the facts about resources that run on both sides of a partition, which no daemon logs until the sides meet again. It takes the
 * results that each node has logged itself, so the logs of both sides are needed.
 */
export function withDoubleStarts(facts: readonly Fact[]): readonly Fact[] {
  const fencings = facts.filter(({ kind }) => /^fence(?:d|-wanted|-requested)$/.test(kind))
  const signs = signsOfSurvival(facts)
  const isReal = ({ held, start, loss, end }: Overlap): boolean =>
    (end?.at ?? Infinity) > start.at + skew &&
    signs.some(({ host, at }) => host === held.node && at > held.at && Math.abs(at - loss.at) < minute / 4) &&
    // A cluster with fencing starts only fence devices before it has the result.
    !fencings.some(({ at }) => at >= loss.at - skew && at < loss.at + 2 * minute)
  const splits: Overlap[][] = []
  for (const one of overlapsIn(facts).filter(isReal)) {
    const last = splits.at(-1)
    if (last?.some(({ end }) => !end || end.at > one.start.at)) last.push(one)
    else splits.push([one])
  }
  const behind = groupedBy(splits.flatMap(factsOf), ({ told }) => told)
  return facts.flatMap(one => [one, ...(behind.get(one.told)?.splice(0) ?? [])])
}

/** Finds the facts by which a host kept its resources: its own loss of other nodes, and a stop of its daemons during maintenance. */
function signsOfSurvival(facts: readonly Fact[]): Fact[] {
  const unmanaged = new Set<string>()
  return facts.filter(({ kind, name, value, node, host, resource, reason = '' }) => {
    if (kind === 'attribute' && !resource && name?.startsWith('maintenance')) {
      if (value === 'on' || value === 'true') unmanaged.add(node)
      else unmanaged.delete(node)
    }
    if (kind === 'node-shutdown') return node === host && (unmanaged.has(node) || unmanaged.has('the cluster'))
    return kind === 'node-lost' || reason.endsWith(' active at shutdown')
  })
}

/** Returns the beginning of a split, which names the node that had the most resources, and its end if it has one. */
function factsOf(overlaps: readonly Overlap[]): Fact[] {
  const [most = []] = [...groupedBy(overlaps, ({ held }) => held.node).values()].sort((a, b) => b.length - a.length)
  const [first] = most
  if (!first) return []
  const same = most.filter(({ start }) => start.action === first.start.action)
  const names = (detail: 'resource' | 'node') =>
    listed([...new Set(same.flatMap(({ start }) => start[detail] ?? []))], 4)
  const { resource, ...start } = first.start
  const beginning: Fact = {
    ...start,
    kind: 'started-twice',
    node: first.held.node,
    name: names('resource'),
    to: names('node'),
  }
  const ends = overlaps.flatMap(({ end }) => end ?? [])
  if (ends.length < overlaps.length) return [beginning]
  const { program, host, told, at } = ends.reduce((a, b) => (b.at > a.at ? b : a))
  return [beginning, { ...beginning, kind: 'overlap-ended', program, host, told, at }]
}

function overlapsIn(facts: readonly Fact[]): Overlap[] {
  const all: Overlap[] = []
  const found = facts.filter(({ kind }) => kind === 'running' || kind === 'active-twice')
  let lasting: Overlap[] = []
  /** The starts and promotions that are in effect, by action and resource, and then by node. */
  const active = new Map<string, Map<string, Fact>>()
  /** The losses that are in effect, by host and lost node. */
  const apart = new Map<string, Fact>()
  /** The keys of `active` that had several nodes at the last loss. */
  let clones = new Set<string>()

  function begin(start: Fact): void {
    const key = `${start.action} ${start.resource}`
    const holders = active.get(key) ?? new Map<string, Fact>()
    const held = [...holders.values()].find(({ node }) => node !== start.node)
    const loss = held && !clones.has(key) && apart.get(`${start.node} ${held.node}`)
    if (loss) {
      const overlap = { held, start, loss }
      all.push(overlap)
      lasting.push(overlap)
    }
    active.set(key, holders.set(start.node, start))
  }

  function finish(end: Fact, keys: Iterable<string>): void {
    for (const key of keys) active.get(key)?.delete(end.node)
    const isActive = ({ action, resource, node }: Fact) => active.get(`${action} ${resource}`)?.has(node)
    for (const one of lasting) if (!isActive(one.held) || !isActive(one.start)) one.end = end
    lasting = lasting.filter(one => !one.end)
  }

  /** Resources outlast a restart of the daemons alone, and the probes then find them. */
  function endedBy({ kind, node, at }: Fact): string[] {
    const probes = kind === 'started' ? found.filter(one => one.at >= at && one.at < at + minute) : []
    const kept = new Set(probes.flatMap(one => (one.kind === 'active-twice' || one.node === node ? one.resource : [])))
    return [...active.keys()].filter(key => !kept.has(key.replace(/^\w+ /, '')))
  }

  for (const fact of facts) {
    const { kind, action, resource, node, host } = fact
    if (kind === 'node-lost' && lasting.length === 0)
      clones = new Set([...active].flatMap(([key, holders]) => (holders.size > 1 ? key : [])))
    if (kind === 'node-lost') apart.set(`${host} ${node}`, fact)
    if (kind === 'node-joined') apart.delete(`${host} ${node}`)
    if (kind === 'gap' || kind === 'dropped') apart.clear()
    if (endsAll.includes(kind)) finish(fact, endedBy(fact))
    if (kind !== 'operation-done' || node !== host || isOfFenceDevice(fact)) continue
    if (action === 'start' || action === 'promote') begin(fact)
    else finish(fact, [`promote ${resource}`, ...(action === 'stop' ? [`start ${resource}`] : [])])
  }
  return all
}
