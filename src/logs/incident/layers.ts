import type { Answer } from '../answers/answer.ts'
import { answersOf } from '../answers/answers.ts'
import { type Departure, fencingBefore, fencingsIn } from '../answers/fencings.ts'
import type { Teller } from '../tellers.ts'
import { completed } from '../timeline/complete.ts'
import { type Entry, unnamedHost } from '../timeline/entry.ts'
import { type Clock, clockFor, timelineOf, within } from '../timeline/timeline.ts'
import type { Told } from '../told.ts'
import type { Chapter, Part } from './chapter.ts'
import { signs } from './signs.ts'

/** The timeline and the answers that the logs of other programs add to corosync's rings. */
export interface Layers {
  readonly timeline: readonly Entry[]
  readonly answers: readonly Answer[]
  readonly clock: Clock
  readonly dropped: number
}

/** Also marks, in each chapter, the nodes that left because they were fenced. */
export function layersOf(tellers: readonly Teller[], chapters: readonly Chapter[]): Layers {
  const files = [...new Set(tellers.flatMap(({ logs }) => logs.map(log => log.programs)))]
  const read = completed(files.flatMap(({ entries }) => entries))
  const parts = chapters.flatMap(chapter => chapter.parts)
  const clock = clockFor([...read.map(({ told }) => told), ...parts.flatMap(({ episode }) => episode.end ?? [])])
  if (read.length === 0) return { timeline: [], answers: [], clock, dropped: 0 }
  // On stderr corosync logs no host name, but Pacemaker logs the names of the node ids.
  for (const part of parts)
    if (tellers.some(({ node, known }) => known && node === part.node))
      part.host ??= read.find(({ kind, value }) => kind === 'node-id' && Number(value) === part.node)?.node
  const timeline = timelineOf([...read, ...parts.flatMap(ringEntries), ...tellers.flatMap(nameEntries)], clock)
  for (const part of parts.filter(({ next }) => !next?.episode.ring)) {
    const from = clock(part.episode.end)
    const [lost] = within(timeline, {
      kinds: ['corosync-lost'],
      node: part.host ?? '',
      from,
      until: Number.MAX_SAFE_INTEGER,
    })
    if (lost) part.outlived = lost.told
  }
  const fencings = fencingsIn(timeline)
  const departures: Departure[] = []
  const absent = new Map<number, readonly number[]>()
  for (const chapter of chapters)
    for (const part of chapter.parts) {
      const { left, joined } = part.episode
      const before = absent.get(part.node) ?? []
      absent.set(
        part.node,
        [...new Set([...before, ...left])].filter(id => !joined.includes(id)),
      )
      const departure = departureOf(part, before, clock)
      if (!departure) continue
      departures.push(departure)
      for (const { id, entry } of fencingBefore(departure, fencings, timeline))
        chapter.fenced.set(id, {
          text: `Node ${id} (${entry.node}) left while it was being fenced: the loss of contact follows from the fencing, and is not its cause.`,
          told: [entry.told, departure.first.told],
        })
    }
  const dropped = files.reduce((sum, file) => sum + file.dropped, 0)
  return { timeline, answers: answersOf(timeline, fencings, departures), clock, dropped }
}

function departureOf(part: Part, absent: readonly number[], clock: Clock): Departure | undefined {
  const { left, ring, end } = part.episode
  const formed = ring?.told ?? end
  if (left.length === 0 || formed?.at === undefined) return undefined
  const down = signs(part, 'link').filter(({ what }) => !what.up && left.includes(what.node))
  // A symptom that is older than two minutes belongs to an earlier problem.
  const recent = [...down, ...signs(part, 'late'), ...signs(part, 'lost')]
    .flatMap(({ first, last }) => [first, last])
    .filter(told => clock(formed) - clock(told) < 120_000)
  const [told = formed] = recent.sort((a, b) => clock(a) - clock(b) || a.line - b.line)
  return { ids: left, witness: part.host, absent, first: { at: clock(told), told }, formed: clock(formed) }
}

function entryOf(host: string | undefined, told: Told, more: Pick<Entry, 'kind' | 'span' | 'value'>): Entry {
  return { node: host ?? unnamedHost, host: host ?? unnamedHost, program: 'corosync', told, at: 0, ...more }
}

/** The timeline entries for those corosync events that can trigger a reset or a move. */
function ringEntries(part: Part): Entry[] {
  const { quorum } = part.episode
  return [
    ...signs(part, 'waits').flatMap(({ what: { limit }, first }) =>
      limit === undefined
        ? entryOf(part.host, first, { kind: 'inquorate', value: 'wait_for_all' })
        : entryOf(part.host, first, { kind: 'device-awaited', span: `${limit}ms` }),
    ),
    ...signs(part, 'stalled').map(({ what, first }) =>
      entryOf(part.host, first, { kind: 'stalled', span: `${Math.round(what.ms)}ms` }),
    ),
    ...(quorum ? [entryOf(part.host, quorum.told, { kind: quorum.has ? 'quorum-gained' : 'quorum-lost' })] : []),
  ]
}

function nameEntries({ node, known, logs: [log] }: Teller): Entry[] {
  if (!known || log?.host === undefined) return []
  return [entryOf(log.host, { file: log.text.file, line: 1 }, { kind: 'node-id', value: String(node) })]
}
