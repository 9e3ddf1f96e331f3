import type { NodeId } from '../../core/machine.ts'
import { sequenceOf } from '../../formats/corosync-messages.ts'
import { listed } from '../../report/check-text.ts'
import type { Answer } from '../answers/answer.ts'
import type { LogText } from '../lines.ts'
import { overheard } from '../overheard.ts'
import { withoutOverlap } from '../overlap.ts'
import { ringTellers, type Teller } from '../tellers.ts'
import type { Entry } from '../timeline/entry.ts'
import type { Statement, Told } from '../told.ts'
import { adviceFor } from './advice.ts'
import { causesOf } from './causes.ts'
import type { Chapter, IncidentEvent, Part } from './chapter.ts'
import { type Episode, episodes, type Sign } from './episodes.ts'
import { interleaved } from './interleave.ts'
import { layersOf } from './layers.ts'
import { nodes, sayWhat } from './words.ts'

/** The history and diagnosis of a cluster, reconstructed from its logs. */
export interface Incident {
  readonly tellers: readonly {
    readonly node: NodeId
    readonly maybe: readonly NodeId[]
    readonly known: boolean
    readonly host?: string
  }[]
  /** The events in ring order. Those of one ring are sorted by how long they preceded its formation. */
  readonly events: readonly IncidentEvent[]
  /** Explanations of fencings, resets, and moves of resources or tickets, the most severe first. */
  readonly answers: readonly Answer[]
  /** The typed events behind the answers, by time. */
  readonly timeline: readonly Entry[]
  readonly causes: readonly Statement[]
  readonly advice: readonly Statement[]
  /** The number of earlier rings and events that were dropped from very long logs. */
  readonly dropped: number
}

export function incidentOf(given: readonly Teller[]): Promise<Incident> {
  return incidentReader(given).incident()
}

/** `rings` shares the lines of each node with another reader, which must finish before `incident` is called. */
export function incidentReader(given: readonly Teller[]): {
  readonly rings: readonly { readonly teller: Teller; readonly texts: readonly LogText[] }[]
  readonly incident: () => Promise<Incident>
} {
  const rings = ringTellers(given).map(ringReader)
  return { rings, incident: () => incidentFrom(given, rings) }
}

function ringReader(teller: Teller) {
  const { hear, all } = episodes()
  let tellsLinks = false
  const { texts, finish } = overheard(withoutOverlap(teller.logs), (line, file) => {
    tellsLinks ||= line.found?.subsystem === 'KNET'
    hear(line, file)
  })
  return { teller, texts, told: () => finish().then(() => ({ ...all(), tellsLinks })) }
}

async function incidentFrom(
  given: readonly Teller[],
  rings: readonly ReturnType<typeof ringReader>[],
): Promise<Incident> {
  const tellers = rings.map(({ teller }) => teller)
  const chapters: Chapter[] = []
  let dropped = 0
  for (const ring of rings) {
    const { node, logs, known } = ring.teller
    const self = known ? `node ${node}` : (logs[0]?.host ?? 'this node')
    const told = await ring.told()
    dropped += told.dropped
    addTo(chapters, { node, self, host: logs[0]?.host, tellsLinks: told.tellsLinks }, told.episodes)
  }
  placeNameless(chapters)
  chapters.sort((a, b) => a.order - b.order)
  const layers = layersOf(given, chapters)
  return {
    tellers: tellers.map(({ node, maybe, known, logs: [log] }) => ({
      node,
      maybe,
      known,
      ...(log?.host !== undefined && { host: log.host }),
    })),
    events: interleaved(
      chapters.flatMap(one => eventsOf(one, tellers.length > 1)),
      layers,
      tellers,
    ),
    answers: layers.answers,
    timeline: layers.timeline.filter(({ kind }) => kind !== 'node-id'),
    causes: causesOf(chapters),
    advice: adviceFor(chapters, layers),
    dropped: dropped + layers.dropped,
  }
}

/** Adds a node's episodes to the chapters, ordered by ring sequence. One without a ring id follows the last that has one. */
function addTo(
  chapters: Chapter[],
  who: Pick<Part, 'node' | 'self' | 'host' | 'tellsLinks'>,
  all: readonly Episode[],
): void {
  let order = 0
  let before: readonly NodeId[] = []
  let quorate: boolean | undefined
  let last: Part | undefined
  for (const [i, episode] of all.entries()) {
    const name = episode.ring?.name
    order = Math.max(order + 1e-6, name === undefined ? 0 : sequenceOf(name))
    const part: Part = { ...who, episode, before, quorate, previous: all[i - 1] }
    if (last) last.next = part
    last = part
    const same = name === undefined ? undefined : chapters.find(({ ring }) => ring === name)
    if (same) same.parts.push(part)
    else chapters.push({ order, ...(name !== undefined && { ring: name }), parts: [part], fenced: new Map() })
    before = episode.members ?? (episode.ring ? [] : before)
    quorate = episode.quorum?.has ?? quorate
  }
}

/** Orders the episodes before a node's first ring by timestamp, relative to the rings that other nodes logged. */
function placeNameless(chapters: Chapter[]): void {
  const rings = chapters.filter(one => one.ring !== undefined).sort((a, b) => a.order - b.order)
  for (const one of chapters) {
    const at = one.parts[0]?.episode.signs[0]?.first.at
    if (one.order >= 1 || at === undefined) continue
    const before = rings.findLast(({ parts }) => (parts[0]?.episode.ring?.told.at ?? Number.POSITIVE_INFINITY) <= at)
    if (before) one.order += before.order
  }
}

function eventsOf({ parts }: Chapter, several: boolean): IncidentEvent[] {
  const signs = parts.flatMap(({ node, episode }) =>
    worthTelling(episode).map((sign, i) => ({
      node,
      told: sign.first,
      text: sayWhat(sign.what, sign),
      // Clocks differ between nodes, so times are taken relative to the formation of the ring.
      early:
        sign.first.at !== undefined && episode.ring?.told.at !== undefined ? sign.first.at - episode.ring.told.at : i,
    })),
  )
  signs.sort((a, b) => a.early - b.early)
  const events: IncidentEvent[] = []
  for (const { node, told, text } of signs) {
    const known = events.findIndex(one => one.text === text && !one.by.includes(node))
    const same = events[known]
    if (same) events[known] = { ...same, by: [...same.by, node], told: [...same.told, told] }
    else events.push({ ...timeOf(told), by: [node], text, told: [told] })
  }
  const own = several
    ? events.map(one => ({ ...one, text: `${nodes([...one.by].sort((a, b) => a - b))}: ${one.text}` }))
    : events
  return [...own, ...ringEvent(parts)]
}

/** Omits the interface coming up at a start, and a late token that arrived before the timeout. */
function worthTelling({ signs, ring, left }: Episode): readonly Sign[] {
  const has = (kind: string) => signs.some(({ what }) => what.kind === kind)
  return signs.filter(({ what }) => {
    if (what.kind === 'interface') return !(what.up && has('started'))
    return what.kind !== 'late' || !ring || left.length > 0 || has('lost')
  })
}

function timeOf(told: Told | undefined): Pick<IncidentEvent, 'time' | 'at'> {
  return { ...(told?.time !== undefined && { time: told.time }), ...(told?.at !== undefined && { at: told.at }) }
}

function ringEvent(parts: readonly Part[]): IncidentEvent[] {
  const telling = parts.filter(
    ({ episode }) => episode.ring ?? episode.members ?? (episode.left.length > 0 || episode.joined.length > 0),
  )
  const [first] = telling
  if (!first) return []
  const { episode } = first
  const told = episode.ring?.told ?? episode.end
  const members = telling.map(one => one.episode.members).find(one => one !== undefined)
  const quorum = telling
    .map(({ episode: { quorum } }) => (quorum?.apart ? undefined : quorum?.has))
    .find(one => one !== undefined)
  const text = [sayRing(telling, members), sayQuorum(first, members, quorum)].filter(Boolean).join('; ')
  return [
    {
      ...timeOf(told),
      by: telling.map(({ node }) => node),
      text,
      told: telling.flatMap(one => one.episode.ring?.told ?? []),
      ...(members && { members }),
      ...(quorum !== undefined && { quorate: quorum }),
      ...(episode.left.length > 0 && { left: episode.left }),
    },
  ]
}

function sayRing(parts: readonly Part[], members: readonly NodeId[] | undefined): string {
  const [first] = parts as readonly [Part, ...Part[]]
  const { joined, left, failed } = first.episode
  const back = left.filter(id => joined.includes(id))
  const gone = left.filter(id => !joined.includes(id))
  const came = joined.filter(id => !left.includes(id) && !(members?.length === 1 && members[0] === id))
  const silent = gone.filter(id => failed?.includes(id))
  const orderly = gone.filter(id => failed && !failed.includes(id))
  const unclear = failed ? [] : gone
  const said = [
    ...(silent.length > 0 ? [`${nodes(silent)} left uncleanly`] : []),
    ...(orderly.length > 0 ? [`${nodes(orderly)} left cleanly`] : []),
    ...(unclear.length > 0 ? [`${nodes(unclear)} left`] : []),
    ...(back.length > 0 ? [`${nodes(back)} left and rejoined`] : []),
    ...(came.length > 0 ? [`${nodes(came)} joined`] : []),
  ]
  const here = members && (members.length === 1 ? `node ${members[0]} is alone` : `${nodes(members)} are members`)
  if (said.length === 0) return here ? `a ring forms: ${here}` : 'a ring forms'
  return here ? `${listed(said)}: ${here}` : listed(said)
}

function sayQuorum({ episode, before, quorate }: Part, members: readonly NodeId[] | undefined, now?: boolean): string {
  if (now !== undefined) return now ? 'quorum is acquired' : 'quorum is lost'
  if (!episode.settled || episode.left.length === 0 || !members) return ''
  if (episode.quorum?.apart) return ''
  if (quorate === false) return 'still without quorum'
  const all = new Set([...before, ...members, ...episode.left])
  // corosync logs only changes of quorum, so a minority may have lost it before the log begins.
  const unknown = quorate === undefined && 2 * members.length < all.size
  return `${members.length} of ${all.size} remain, and ${unknown ? 'this log does not show whether they have quorum' : 'quorum is retained'}`
}
