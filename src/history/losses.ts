/* Words the loss of nodes: who fell silent, who was cut off, and who lost quorum by it. */
import { groupedBy, listed } from '../core/lists.ts'
import type { Clause } from './clause.ts'
import { hasFailed, hasQuorumAfter, isEndRecorded, wasNeverHeard } from './coverage.ts'
import type { Entry, Key } from './entries.ts'
import type { History } from './history.ts'
import { decisionToFence, faultsIn, type Incident } from './incidents.ts'
import { exactly, momentOf } from './moments.ts'
import { latestAt, overlapping, within } from './periods.ts'

type Loss = Entry<'lost'>

/** The silence of a node that has halted, or whose fencing has begun, needs no mention. */
export type KindOfLoss = 'fenced' | 'halted' | 'stalled' | 'cut' | 'silent'

export function lossesOf(history: History, incident: Incident): Clause[] {
  const { nameOf } = history
  const victims = victimsOf(history, incident)
  const kinds = groupedBy(victims, one => kindOfLoss(history, incident, one))
  const clause = (kind: KindOfLoss, text: (names: string, some: readonly Loss[], first: Loss) => string): Clause[] => {
    const some = kinds.get(kind) ?? []
    const names = listed(
      some.map(one => nameOf(one.node)),
      4,
    )
    return some.slice(0, 1).map(entry => ({ entry, moment: momentOf(history, entry), text: text(names, some, entry) }))
  }
  const cutText = (names: string, some: readonly Loss[], first: Loss): string => {
    const isRing = history.machine(first.node).kind === 'node'
    const others = isRing ? listed(ringAfter(history, first).map(nameOf), 4) : 'the ring'
    return `${names} ${some.length > 1 ? 'were' : 'was'} cut off from ${others}`
  }
  const silentText = (names: string, some: readonly Loss[], first: Loss): string => {
    // A side that loses quorum cannot tell whether the others have failed, unless their own traces end.
    if (!hasQuorumAfter(history, first) && some.every(one => history.all('traced', one.node).length === 0))
      return `${nameOf(first.by)} lost contact with ${names} and had no quorum`
    if (some.every(({ node, since }) => wasNeverHeard(history, node, since)))
      return `${names} had already fallen silent`
    return `${names} fell silent${some.every(one => hasFailed(history, one)) ? asInCrash : ''}`
  }
  const inquorate = (kinds.get('cut') ?? []).flatMap(
    ({ node, since }) =>
      within(history.all('quorum', node), since, incident.until + 2000).find(one => !one.quorate) ?? [],
  )
  const withoutQuorum = `${listed(
    inquorate.map(one => nameOf(one.by)),
    4,
  )} lost quorum`
  return [
    ...clause('silent', silentText),
    ...clause('cut', cutText),
    ...inquorate
      .slice(0, 1)
      .map((entry): Clause => ({ entry, moment: momentOf(history, entry), text: withoutQuorum, isReaction: true })),
    ...clause('stalled', names => `${names} dropped out of the ring`).map(
      (one): Clause => ({ ...one, moment: exactly(one.entry.at), isReaction: true }),
    ),
    ...unseenLossesOf(history, incident, new Set(victims.map(one => one.node))),
  ]
}

const asInCrash = ' (as in a power loss or crash)'

/** Both sides of a partition lose each other. The incident is told from the side that has fenced, has quorum, or is larger. */
function victimsOf(history: History, incident: Incident): Loss[] {
  const fenced = fencedIn(incident)
  const rank = (one: Loss): number =>
    1e6 * Number(!fenced.has(one.by)) + 1e3 * Number(hasQuorumAfter(history, one)) + ringAfter(history, one).length
  const victims = new Map<Key, Loss>()
  const witnesses = new Set<Key>()
  for (const one of faultsIn(incident, 'lost').sort((a, b) => rank(b) - rank(a))) {
    if (victims.has(one.by) || victims.has(one.node) || witnesses.has(one.node)) continue
    victims.set(one.node, one)
    witnesses.add(one.by)
  }
  return [...victims.values()]
}

export function kindOfLoss(history: History, incident: Incident, { node, since, at }: Loss): KindOfLoss {
  if ((decisionToFence(history, node, at)?.at ?? at) < since) return 'fenced'
  if (within(history.all('fence-call', node), incident.from, since).length > 0) return 'fenced'
  if (history.all('halt', node).some(one => Math.abs(one.at - since) < 5000)) return 'halted'
  if (within(history.all('stall', node), since - 2000, at).length > 0) return 'stalled'
  const life = latestAt(history.all('traced', node), since)
  return life && life.until > since + Math.min(2000, (at - since) / 2) ? 'cut' : 'silent'
}

/** A whole site, or a single node, has no peer that could have lost it. */
function unseenLossesOf(history: History, incident: Incident, victims: ReadonlySet<Key>): Clause[] {
  const { nameOf } = history
  const restarts = faultsIn(incident, 'traced').map(entry => ({
    entry,
    moment: momentOf(history, entry),
    text: `${nameOf(entry.by)} fell silent${asInCrash}`,
  }))
  const told = new Set([...victims, ...fencedIn(incident), ...restarts.map(one => one.entry.by)])
  const ends = incident.outages.flatMap(({ left, from }): Clause[] => {
    const entry = latestAt(history.all('traced', left), from)
    const [absence] = overlapping(history.absencesOf(left), { from, until: from + 1 })
    if (!entry || told.has(left) || absence?.from !== from) return []
    const text = isEndRecorded(history, left, absence)
      ? `${nameOf(left)} ${entry.isStopped ? 'was shut down' : 'fell silent'}`
      : `the trace of ${nameOf(left)} ended without a stop`
    return [{ entry, moment: exactly(from), text }]
  })
  return [...restarts, ...ends]
}

function fencedIn(incident: Incident): Set<Key> {
  return new Set(faultsIn(incident, 'fencing').flatMap(one => (one.isDone ? one.node : [])))
}

function ringAfter(history: History, { by, at }: Entry): readonly Key[] {
  return within(history.all('ring', by), at, history.until)[0]?.members ?? [by]
}
