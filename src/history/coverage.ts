/* Finds what the traces lack, so that no conclusion claims more than they show. */
import type { Entry, Key, Period } from './entries.ts'
import { type History, isOfTicket } from './history.ts'
import { latestAt, overlapping, union, within, without } from './periods.ts'

/** A part of the traces that is missing. Without `from` or `until`, it reaches beyond them. */
export interface Lack {
  /** A machine, or the nodes of a site. */
  readonly name: string
  readonly from?: number | undefined
  readonly until?: number | undefined
}

/** A period in which a node may have run resources, although no trace shows it. */
export interface BlindSpot extends Period {
  readonly lack: Lack
}

/** A trace is written once a second, so a node may be heard for a moment after its last recorded step. */
export const toleranceMs = 2000
/** An idle ring takes a step at least this often. */
const idleMs = 10_000
const shutdownMs = 30 * 60_000
const fencingMs = 120_000

/** The traces that are missing, and those that end early for no known reason. */
export function lacksOf(history: History): Lack[] {
  const { machines, nameOf } = history
  const absent = machines.filter(one => history.all('traced', one.key).length === 0)
  const sites = sitesWithoutRing(history)
  const names = [
    ...absent.filter(one => !sites.includes(one.key)).map(one => nameOf(one.key)),
    ...sites.map(one => `the nodes of site ${nameOf(one)}`),
  ]
  const early = machines.flatMap(({ key, recording, kind }) => {
    const absence = history.absencesOf(key).at(-1)
    if (kind !== 'node' || absence?.until !== history.until || history.all('traced', key).length === 0) return []
    const isOutlasted = history
      .all('traced')
      .some(one => history.ringOf(one.by) === recording && one.until > absence.from + toleranceMs)
    const isEarly = isOutlasted || absence.until - absence.from > idleMs
    return isEarly && !isExplained(history, key, absence) ? lackAt(history, key, absence.from) : []
  })
  return [...names.map(name => ({ name })), ...early]
}

/** The missing part of a machine's trace around this moment. */
export function lackAt(history: History, key: Key, at: number): Lack {
  const lives = history.all('traced', key)
  return { name: history.nameOf(key), from: latestAt(lives, at)?.until, until: lives.find(one => one.at > at)?.at }
}

/** Whether a node's own trace lasts until the node stopped or failed. Otherwise it may have kept running, cut off or unrecorded. */
export function isEndRecorded(history: History, key: Key, absence: Period): boolean {
  const lives = history.all('traced', key)
  const life = latestAt(lives, absence.from)
  if (!life || life.until < absence.from - toleranceMs) return false
  const [from, until] = [life.until - toleranceMs, life.until + toleranceMs]
  return (
    life.isStopped ||
    lives[lives.indexOf(life) + 1]?.isStart === true ||
    within(history.all('halt', key), from, until).length > 0 ||
    history.all('fence-call', key).some(one => one.at <= until && one.until >= from && one.result !== 'failed') ||
    (history.all('contact', key).some(one => one.at <= until && one.until >= from) && isMissed(history, key, absence))
  )
}

/** Whether the ring has lost a silent node, or at least the token. Every member's silence looks alike until the next ring has formed. */
export function isMissed(history: History, key: Key, { from, until }: Period): boolean {
  const losses = history.all('lost', key).filter(one => one.at <= until && !hasLeftCleanly(history, one))
  const isBack = ({ by, at }: Entry): boolean => history.all('contact', key).some(one => one.by === by && one.at > at)
  if (losses.some(one => one.at >= from || !isBack(one))) return true
  const life = latestAt(history.all('traced', key), from)
  if (!life || life.isStopped || life.until < from - toleranceMs) return false
  const ring = history.ringOf(key)
  return within(history.all('gathering'), from + 1, until).some(
    one => one.isTokenLost && history.ringOf(one.by) === ring,
  )
}

/** Whether a node was silent already when the traces begin, so that they do not show since when. */
export function wasNeverHeard(history: History, key: Key, until: number): boolean {
  const signs = [...history.all('traced', key), ...history.all('contact', key)]
  return signs.every(one => one.at > until + toleranceMs || one.until <= one.at)
}

export function hasLeftCleanly(history: History, { node, since, at }: Entry<'lost'>): boolean {
  const life = latestAt(history.all('traced', node), since)
  if (life?.isStopped && life.until <= at + 1000) return true
  const asked = within(history.all('shutdown', node), Math.max(since - shutdownMs, life?.at ?? 0), at).length > 0
  return asked && within(history.all('fencing', node), since, at + fencingMs).length === 0
}

/** Whether the trace of a lost node ends when its ring last heard it, as after a power loss, a crash or a kill. */
export function hasFailed(history: History, { node, since, at }: Entry<'lost'>): boolean {
  const life = latestAt(history.all('traced', node), since)
  return life !== undefined && life.until < at && Math.abs(life.until - since) <= toleranceMs
}

/** Whether the ring that the recorder formed next has decided that it had quorum. */
export function hasQuorumAfter(history: History, { by, at }: Entry): boolean {
  const life = latestAt(history.all('traced', by), at)
  const decided = within(history.all('ring', by), at, life?.until ?? at).find(one => one.decided !== undefined)?.decided
  return latestAt(history.all('quorum', by), decided ?? at)?.quorate === true
}

/** A partition with quorum learns of every start. While no trace shows one, the absent nodes may have formed it. */
export function blindSpotsOf(history: History, ring: string): BlindSpot[] {
  const nodes = history.machines.filter(one => one.recording === ring && one.kind === 'node').map(one => one.key)
  const observed = union(nodes.flatMap(key => quoratePeriodsOf(history, key)))
  return nodes.flatMap(key =>
    history
      .absencesOf(key)
      .filter(one => !isExplained(history, key, one))
      .flatMap(one => without(one, observed).map(part => ({ ...part, lack: lackAt(history, key, one.from) }))),
  )
}

/** The sites whose nodes have no trace, and that may have held a ticket in this period. */
export function unseenSitesIn(history: History, period: Period): Lack[] {
  if (!history.machines.some(isOfTicket)) return history.rings.length > 1 ? [] : [{ name: 'another site' }]
  const mayHaveHeld = (key: Key): boolean =>
    overlapping(history.absencesOf(key), period).some(
      one => Math.min(one.until, period.until) - Math.max(one.from, period.from) > idleMs || one.from <= period.from,
    ) || history.all('lease', key).some(one => one.at < period.until && one.until > period.from)
  const sites = sitesWithoutRing(history).filter(mayHaveHeld)
  return sites.map(one => ({ name: `the nodes of site ${history.nameOf(one)}` }))
}

/** A member is matched to its ring by a grant, so the others count only if there are fewer rings than sites. */
function sitesWithoutRing(history: History): Key[] {
  const members = history.machines.filter(one => one.kind === 'member')
  if (new Set(members.map(one => one.name)).size <= history.rings.length) return []
  const matched = new Set(members.flatMap(one => (history.ringOf(one.key) === undefined ? [] : one.name)))
  return [...new Map(members.map(one => [one.name, one.key]))].flatMap(([name, key]) => (matched.has(name) ? [] : key))
}

/** The node had not started, had stopped or failed, or was fenced. */
function isExplained(history: History, key: Key, absence: Period): boolean {
  const { from, until } = absence
  const isBeforeStart = from <= history.from && history.all('traced', key)[0]?.isStart === true
  const isFenced = within(history.all('fencing', key), from, until).some(one => one.isDone)
  const hasLeft = within(history.all('lost', key), from, until).some(one => hasLeftCleanly(history, one))
  return isBeforeStart || isFenced || hasLeft || isEndRecorded(history, key, absence)
}

function quoratePeriodsOf(history: History, key: Key): Period[] {
  return history
    .all('traced', key)
    .flatMap(({ at, until }) =>
      within(history.all('quorum', key), at, until).flatMap((one, i, all) =>
        one.quorate ? { from: one.at, until: all[i + 1]?.at ?? until } : [],
      ),
    )
}
