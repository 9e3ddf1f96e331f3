import { type Peer, type Replica, replicasIn, type Side } from './drbd-replicas.ts'
import { type Problem, type StatusText, type Trouble, trouble } from './trouble.ts'

/** The outputs about one volume, and the words for it. */
export interface Volume {
  readonly replicas: readonly Replica[]
  /** The resource, for the states that all its volumes share. */
  readonly resource: string
  readonly name: string
  /** The argument of drbdadm. */
  readonly word: string
  /** Names the nodes: `alpha and beta`. */
  readonly nodes: (...sides: readonly Side[]) => string
}

const mostReplicas = 16

export const isConnected = ({ connection }: Peer): boolean => connection === 'Connected'
export const isCurrent = ({ disk }: Side): boolean => disk === 'UpToDate'

/** Groups the outputs of all hosts by volume. In one file, the last output of a host is taken for the present one. */
export function volumesIn(texts: readonly StatusText[]): Replica[][] {
  const all = texts.flatMap(replicasIn)
  const named = new Map(all.filter(one => one.resource && one.minor).map(one => [one.minor, one]))
  // `drbdadm status` has no minor number, and /proc/drbd no name. If each lists all volumes, and has only one, that is the same.
  const [only, another] = new Map(
    all.filter(one => one.resource).map(one => [`${one.resource}/${one.volume}`, one]),
  ).values()
  const [minor, second] = new Set(all.flatMap(one => one.minor ?? []))
  const listsAll =
    texts.some(({ text }) => /^[> ]{0,12}version: 8/m.test(text)) &&
    !texts.some(({ text }) => /drbd\w+ status +\S/.test(text))
  if (listsAll && only && !another && !only.table && minor && !second) named.set(minor, only)
  const volumes = new Map<string, Replica[]>()
  for (const one of all) {
    const { resource, volume = '0' } = one.resource ? one : (named.get(one.minor) ?? one)
    // The init script gives all volumes of a resource the same name.
    const isSibling = volumes.get(`${resource}/${volume}`)?.some(other => isOtherDevice(one, other))
    const key = resource && !isSibling ? `${resource}/${volume}` : `${one.minor}`
    const group = volumes.get(key)?.slice(1 - mostReplicas) ?? []
    volumes.set(key, [...group, { ...one, resource: isSibling ? undefined : resource, volume }])
  }
  return [...volumes.values()].map(group => {
    const hosted = group.map(one => ({ ...one, host: one.host ?? hostOf(one, group) }))
    return hosted.filter(one => !hosted.some(other => other !== one && replaces(other, one)))
  })
}

function isOtherDevice(a: Replica, b: Replica): boolean {
  return a.host === b.host && a.at.file === b.at.file && !!a.minor && !!b.minor && a.minor !== b.minor
}

/** Without a prompt, a node is the one that its peers list and that it does not list itself. */
function hostOf({ peers }: Replica, group: readonly Replica[]): string | undefined {
  const lacking = (some: readonly Peer[], others: readonly Peer[]) => {
    const names = new Set(others.map(({ host }) => host))
    return some.filter(({ host }) => host && !names.has(host))
  }
  const views = group.filter(other => !other.table && lacking(peers, other.peers).length > 0)
  const [only, another] = new Set(views.flatMap(other => lacking(other.peers, peers).map(({ host }) => host)))
  return another ? undefined : only
}

/** A node's own output is preferred to LINSTOR's record of it, and a whole output to one that is cut off before its peers. */
function replaces(a: Replica, b: Replica): boolean {
  if (!isSameHost(a, b)) return false
  const rank = ({ table, peers }: Replica) => (table ? 1 : peers.length > 0 ? 2 : 0)
  if (rank(a) !== rank(b)) return rank(a) > rank(b)
  return a.at.file === b.at.file && a.at.line > b.at.line
}

const shortNames = new WeakMap<Side, string>()

/** The names are compared for each pair of outputs, so they are cached. */
function shortName(side: Side): string {
  const name = shortNames.get(side) ?? (side.host ?? '').toLowerCase().replace(/\.[a-z].*/, '')
  shortNames.set(side, name)
  return name
}

export function isSameHost(a: Side, b: Side): boolean {
  return a.host !== undefined && b.host !== undefined && shortName(a) === shortName(b)
}

/** Returns the peer of `from` that stands for the node of `to`. DRBD 8 has only one, and does not name it. */
export function peerFor(from: Replica, to: Replica): Peer | undefined {
  if (from === to || isSameHost(from, to)) return undefined
  return from.peers.find(one => (one.host ? isSameHost(one, to) : !from.table))
}

/** Returns one entry at the line of the first side, or none without a side. */
export function entry(
  severity: Trouble['severity'],
  [first]: readonly Side[],
  meaning: string,
  next?: string,
  data: Problem = {},
): Trouble[] {
  return first ? [{ ...trouble(severity, first.at, meaning, next), kind: 'drbd', ...data }] : []
}

/** Returns one output of each volume if all volumes are connected and UpToDate everywhere, and otherwise none. */
export function healthyReplicas(texts: readonly StatusText[]): Replica[] {
  const volumes = volumesIn(texts)
  const isHealthy = (one: Replica) =>
    isCurrent(one) && one.peers.length > 0 && one.peers.every(peer => isConnected(peer) && isCurrent(peer))
  return volumes.flat().every(isHealthy) ? volumes.flatMap(all => all.slice(0, 1)) : []
}
