import type { Card, LaneAnswer, Lanes, Row } from '../../report/lanes.ts'
import type { Diagnosis } from '../diagnosis.ts'
import { duration } from '../duration.ts'
import { timeOfLink } from '../incidents/chain.ts'
import { clockOf } from '../incidents/sentences.ts'
import type { ReplayedAnswer } from '../replay/replay.ts'
import { replayText } from '../replay/text.ts'
import type { Statement, Told } from '../told.ts'

/** Larger numbers make a browser slow, or do not fit on a screen. */
const most = { rows: 4_000, answers: 50, lanes: 32, places: 4 }

/** An event with its position in the timeline. */
type Moment = Pick<Diagnosis['events'][number], 'text' | 'told' | 'source' | 'about'> & { readonly at: number }

/** Lays out a diagnosis chronologically, with each event in the lane of the node that it concerns. */
export function lanesOf(title: string, diagnosis: Diagnosis, unread: readonly string[]): Lanes {
  const answers = diagnosis.answers.filter(({ severity }) => severity !== 'note').slice(0, most.answers)
  const steps = answers.flatMap(({ chain }, answer) =>
    chain.flatMap(({ role, told: [first] }, step) => (first && role !== 'outage' ? { answer, step, role, first } : [])),
  )
  const all = momentsOf(diagnosis, answers)
  const cited = new Set(steps.map(({ first }) => first))
  const shown = all.filter(({ told }, i) => i >= all.length - most.rows || told.some(one => cited.has(one)))
  const { names, labels } = lanesFor(shown, diagnosis)
  const rowOf = new Map(shown.flatMap(({ told }, row) => told.map(one => [placeOf(one), row] as const)))
  const rows = shown.map(({ at, text, told, source, about }, i): Row => {
    const pause = at - (shown[i - 1]?.at ?? at)
    const own = steps.filter(({ first }) => told.includes(first)).map(({ first, ...step }) => step)
    const lanes = new Set(about.map(node => (names.includes(node) ? names.indexOf(node) : names.length)))
    const cardIn = (lane: number): Card => ({ ...cite({ text, told }), kind: source, lane, steps: own })
    const cards = [...lanes].sort((a, b) => a - b).map(cardIn)
    return { time: clockOf(told[0]?.time), ...(pause >= 5_000 && { pause: spanOf(pause) }), cards }
  })
  const leftOut = [
    [diagnosis.answers.length - answers.length, 'further answers are not shown: muster explain --json has them'],
    [all.length - shown.length, 'earlier events are not shown: muster explain --json has them'],
    [diagnosis.dropped, 'earlier events were not kept: give a shorter span of the logs to see them'],
  ] as const
  const omissions = leftOut.flatMap(([count, text]) => (count > 0 ? `${count} ${text}.` : []))
  const notes = [...unread, ...diagnosis.notes, ...omissions]
  const advice = diagnosis.advice.map(cite)
  return { title, lanes: labels, rows, answers: answers.map(one => answerOf(one, rowOf)), advice, notes }
}

/** Returns the events, and the links of chains that rest on a line which is no event by itself. */
function momentsOf({ events, timeline }: Diagnosis, answers: readonly ReplayedAnswer[]): Moment[] {
  const links = answers.flatMap(({ chain }) => chain)
  const facts = new Map(timeline.map(fact => [fact.told, fact]))
  const covered = new Set(events.flatMap(({ told }) => told))
  const further = links.flatMap(({ text, told: [first] }) => {
    const fact = first && !covered.has(first) ? facts.get(first) : undefined
    if (!fact) return []
    covered.add(fact.told)
    return { text, told: [fact.told], source: `${fact.program}: ${fact.kind}`, about: [fact.node] }
  })
  const placed = [...events, ...further].map(one => ({ one, fact: one.told[0] && facts.get(one.told[0]) }))
  return placed
    .sort((a, b) => (a.fact?.order ?? 0) - (b.fact?.order ?? 0))
    .map(({ one, fact }) => ({ ...one, at: fact?.at ?? 0 }))
}

/** Each node has a lane, in the order of their names. Those beyond the limit share the last one. */
function lanesFor(moments: readonly Moment[], { tellers }: Diagnosis): { names: string[]; labels: string[] } {
  const all = [...new Set(moments.flatMap(({ about }) => about))]
  const names = all.sort((a, b) => a.localeCompare(b, 'en', { numeric: true })).slice(0, most.lanes)
  const labels = names.map(name => {
    const teller = tellers.find(({ host, known }) => known && host?.split('.')[0] === name.split('.')[0])
    return teller ? `${name} (node ${teller.node})` : name
  })
  return { names, labels: all.length > names.length ? [...labels, 'others'] : labels }
}

function answerOf(answer: ReplayedAnswer, rowOf: ReadonlyMap<string, number>): LaneAnswer {
  const { time, text, unknown, replay } = answer
  const chain = answer.chain.map(link => {
    const rows = link.told.flatMap(one => rowOf.get(placeOf(one)) ?? [])
    return { ...cite(link), role: link.role, inferred: link.inferred === true, time: timeOfLink(link), rows }
  })
  return { time: clockOf(time), text, unknown, replay: replay && replayText(replay), chain }
}

function spanOf(ms: number): string {
  if (ms < 120_000) return duration(Math.round(ms / 1000) * 1000)
  const minutes = Math.round(ms / 60_000)
  if (minutes < 120) return `${minutes} min`
  return minutes < 2_880 ? `${Math.round(minutes / 60)} h` : `${Math.round(minutes / 1_440)} days`
}

function cite({ text, told }: Statement): { readonly text: string; readonly places: readonly string[] } {
  return { text, places: [...new Set(told.map(placeOf))].slice(0, most.places) }
}

function placeOf({ file, line }: Told): string {
  return `${file}:${line}`
}
