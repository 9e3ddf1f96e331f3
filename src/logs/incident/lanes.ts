import type { NodeId } from '../../core/machine.ts'
import type { Card, LaneAnswer, Lanes, Row } from '../../report/lanes.ts'
import { duration } from '../duration.ts'
import type { ReplayedAnswer } from '../replay/replay.ts'
import { replayText } from '../replay/text.ts'
import type { Teller } from '../tellers.ts'
import { sameHost } from '../timeline/entry.ts'
import { say } from '../timeline/say.ts'
import { type Clock, clockFor } from '../timeline/timeline.ts'
import type { Statement, Told } from '../told.ts'
import type { Incident } from './incident.ts'
import { clockOf, nodes } from './words.ts'

/** Larger numbers make a browser slow, or do not fit on a screen. */
const most = { rows: 4_000, answers: 50, lanes: 32, places: 4 }

/** The events that one or several nodes logged at one time. */
interface Moment {
  readonly at: number
  readonly time: string
  readonly cards: { readonly node: string; readonly kind: string; readonly text: string; readonly told: Told[] }[]
}

/** Lays out an incident chronologically, with each event in the lane of the node that it concerns. */
export function lanesOf(
  title: string,
  incident: Incident,
  tellers: readonly Teller[],
  unread: readonly string[],
): Lanes {
  const names = namesOf(tellers)
  const answers = incident.answers.slice(0, most.answers)
  const links = answers.flatMap(({ chain }) => chain)
  const clock = clockFor([...incident.timeline.map(({ told }) => told), ...incident.events.flatMap(({ told }) => told)])
  const told = [...ringMoments(incident, names, clock), ...programMoments(incident, clock)]
  const all = [...told, ...uncovered(links, told, clock)].sort((a, b) => a.at - b.at)
  const cited = new Set(links.flatMap(link => link.told.map(placeOf)))
  const shown = all.filter((one, i) => i >= all.length - most.rows || placesIn(one).some(place => cited.has(place)))
  const lanes = lanesFor(shown, names)
  const rowOf = new Map(shown.flatMap((one, row) => placesIn(one).map(place => [place, row] as const)))
  const steps = new Map<string, Card['steps'][number][]>()
  for (const [i, { chain }] of answers.entries())
    for (const [
      k,
      {
        role,
        told: [first],
      },
    ] of chain.entries())
      if (first && role !== 'outage')
        steps.set(placeOf(first), [...(steps.get(placeOf(first)) ?? []), { answer: i, step: k, role }])
  const rows = shown.map(({ at, time, cards }, i): Row => {
    const pause = at - (shown[i - 1]?.at ?? at)
    return {
      time: clockOf(time),
      ...(pause >= 5_000 && time !== '' && { pause: spanOf(pause) }),
      cards: cards.map(({ node, told: lines, ...card }) => ({
        ...card,
        lane: lanes.indexOf(node),
        places: places(lines),
        steps: lines.flatMap(one => steps.get(placeOf(one)) ?? []),
      })),
    }
  })
  const leftOut = [
    [incident.answers.length - answers.length, 'further answers are not shown: muster conform --json has them'],
    [all.length - shown.length, 'earlier events are not shown: muster conform --json has them'],
    [incident.dropped, 'earlier events were not kept: give a shorter span of the logs to see them'],
  ] as const
  return {
    title,
    lanes: lanes.labels,
    rows,
    answers: answers.map(one => answerOf(one, rowOf)),
    causes: incident.causes.map(cite),
    advice: incident.advice.map(cite),
    notes: [...unread, ...leftOut.flatMap(([count, text]) => (count > 0 ? `${count} ${text}.` : []))],
  }
}

/** Names the nodes. On stderr corosync logs no host name, but Pacemaker logs the names of the node ids. */
function namesOf(tellers: readonly Teller[]): Map<NodeId, { readonly name: string; readonly label: string }> {
  const files = new Set(tellers.flatMap(({ logs }) => logs.map(log => log.programs)))
  const ids = [...files].flatMap(({ entries }) => entries.filter(({ kind }) => kind === 'node-id'))
  return new Map(
    tellers.flatMap(({ node, known, logs }) => {
      if (node === 0) return []
      const host = logs[0]?.host ?? (known ? ids.find(({ value }) => Number(value) === node)?.node : undefined)
      const name = host ?? (known ? `node ${node}` : (logs[0]?.text.file ?? ''))
      return [[node, { name, label: known && host ? `${host} (node ${node})` : name }] as const]
    }),
  )
}

function ringMoments({ events, timeline }: Incident, names: ReturnType<typeof namesOf>, clock: Clock): Moment[] {
  const ofPrograms = new Set(timeline.flatMap(({ program, told }) => (program === 'corosync' ? [] : told)))
  let at = 0
  return events.flatMap(({ by, text, told, time = '', members }) => {
    if (told.some(one => ofPrograms.has(one))) return []
    // An event without a timestamp takes the time of the preceding one.
    if (told[0]?.at !== undefined) at = clock(told[0])
    const who = `${nodes([...by].sort((a, b) => a - b))}: `
    const cards = by.map((node, i) => ({
      node: names.get(node)?.name ?? `node ${node}`,
      kind: members ? 'corosync: membership' : 'corosync',
      text: text.startsWith(who) ? text.slice(who.length) : text,
      told: told.length === by.length ? told.slice(i, i + 1) : [...told],
    }))
    return { at, time, cards }
  })
}

/** Lines about one event that several hosts log within two seconds are merged. */
function programMoments({ timeline }: Incident, clock: Clock): Moment[] {
  const recent = new Map<string, Moment>()
  return timeline.flatMap(entry => {
    if (entry.program === 'corosync') return []
    const [text, at] = [say(entry), clock(entry.told)]
    const same = recent.get(text)
    if (same && at - same.at < 2_000) {
      same.cards[0]?.told.push(entry.told)
      return []
    }
    const card = { node: entry.node, kind: `${entry.program}: ${entry.kind}`, text, told: [entry.told] }
    const moment = { at, time: entry.told.time ?? '', cards: [card] }
    recent.set(text, moment)
    return moment
  })
}

/** A link may rest on a line that is no event by itself, such as the last of many repetitions. */
function uncovered(links: readonly Statement[], moments: readonly Moment[], clock: Clock): Moment[] {
  const covered = new Set(moments.flatMap(placesIn))
  return links.flatMap(({ text, told: [first] }) => {
    if (first?.at === undefined || covered.has(placeOf(first))) return []
    covered.add(placeOf(first))
    return { at: clock(first), time: first.time ?? '', cards: [{ node: elsewhere, kind: '', text, told: [first] }] }
  })
}

const elsewhere = 'others'

/** The nodes with a ring come first, by id. Syslog has the short name where the cluster may have the full one. */
function lanesFor(moments: readonly Moment[], names: ReturnType<typeof namesOf>) {
  const lanes = [...names].sort(([a], [b]) => a - b).map(([, lane]) => lane)
  const told = new Set(moments.flatMap(({ cards }) => cards.map(({ node }) => node)))
  for (const name of [...told].sort((a, b) => a.localeCompare(b, 'en', { numeric: true })))
    if (lanes.length <= most.lanes && name !== elsewhere && !lanes.some(one => sameHost(one.name, name)))
      lanes.push({ name, label: name })
  const own = lanes.slice(0, most.lanes)
  return {
    labels: [
      ...own.map(({ label }) => label),
      ...(lanes.length > own.length || told.has(elsewhere) ? [elsewhere] : []),
    ],
    indexOf(node: string): number {
      const lane = own.findIndex(({ name }) => sameHost(name, node))
      return lane < 0 ? own.length : lane
    },
  }
}

function answerOf(
  { time = '', text, chain, unknown, replay }: ReplayedAnswer,
  rowOf: ReadonlyMap<string, number>,
): LaneAnswer {
  return {
    time: clockOf(time),
    text,
    unknown,
    replay: replay && replayText(replay),
    chain: chain.map(link => ({
      ...cite(link),
      role: link.role,
      inferred: link.inferred === true,
      time: link.role === 'outage' ? '' : (/\d\d:\d\d:\d\d/.exec(link.told[0]?.time ?? '')?.[0] ?? ''),
      rows: link.told.flatMap(one => rowOf.get(placeOf(one)) ?? []),
    })),
  }
}

function spanOf(ms: number): string {
  if (ms < 120_000) return duration(Math.round(ms / 1000) * 1000)
  const minutes = Math.round(ms / 60_000)
  if (minutes < 120) return `${minutes} min`
  return minutes < 2_880 ? `${Math.round(minutes / 60)} h` : `${Math.round(minutes / 1_440)} days`
}

function cite({ text, told }: Statement): { readonly text: string; readonly places: readonly string[] } {
  return { text, places: places(told) }
}

function places(told: readonly Told[]): string[] {
  return [...new Set(told.map(placeOf))].slice(0, most.places)
}

function placesIn({ cards }: Moment): string[] {
  return cards.flatMap(({ told }) => told.map(placeOf))
}

function placeOf({ file, line }: Told): string {
  return `${file}:${line}`
}
