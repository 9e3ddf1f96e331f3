import type { Card, LaneAnswer, Lanes, Row } from '../../report/lanes.ts'
import type { Diagnosis } from '../diagnosis.ts'
import { duration } from '../duration.ts'
import { describe } from '../facts/describe.ts'
import { distinctBy, groupedBy } from '../grouped.ts'
import { textOf } from '../incidents/answer.ts'
import { timeOfLink } from '../incidents/chain.ts'
import { clockOf } from '../incidents/sentences.ts'
import type { ReplayedAnswer } from '../replay/replay.ts'
import { replayText } from '../replay/text.ts'
import { placeOf, type Statement, type Told } from '../told.ts'
import { type Moment, tracksOfLogs } from './tracks.ts'

/** Larger numbers make a browser slow, or do not fit on a screen. */
const most = { rows: 4_000, answers: 50, lanes: 32, places: 4 }

/** Lays out a diagnosis chronologically, with each event in the lane of the node that it concerns. */
export function lanesOf(title: string, diagnosis: Diagnosis, unread: readonly string[]): Lanes {
  const incidents = diagnosis.answers.filter(({ severity }) => severity !== 'note')
  const answers = incidents.slice(0, most.answers)
  const steps = answers.flatMap(({ chain }, answer) =>
    chain.flatMap(({ role, told: [first] }, step) => (first && role !== 'outage' ? { answer, step, role, first } : [])),
  )
  const cited = new Set(steps.map(({ first }) => first))
  const all = momentsOf(diagnosis, cited)
  const shown = all.filter(({ told }, i) => i >= all.length - most.rows || told.some(one => cited.has(one)))
  const { names, labels } = lanesFor(shown, diagnosis)
  const rowOf = new Map(shown.flatMap(({ told }, row) => told.map(one => [placeOf(one), row] as const)))
  const rows = shown.map(({ at, text, told, source, about }, i): Row => {
    const pause = at - (shown[i - 1]?.at ?? at)
    const own = steps.filter(({ first }) => told.includes(first)).map(({ first, ...step }) => step)
    const lanes = new Set(about.map(node => (names.includes(node) ? names.indexOf(node) : names.length)))
    const cardIn = (lane: number): Card => ({ ...cite({ text, told }), kind: source, lane, steps: own })
    const cards = [...lanes].sort((a, b) => a - b).map(cardIn)
    return {
      time: clockOf(told[0]?.time),
      ...(pause >= 5_000 && { pause: duration(Math.round(pause / 1_000) * 1_000) }),
      cards,
    }
  })
  const leftOut = [
    [incidents.length - answers.length, 'further answers are not shown: muster explain --json has them'],
    [all.length - shown.length, 'earlier events are not shown: muster explain --json has them'],
    [diagnosis.dropped, 'earlier events were not kept: give a shorter span of the logs to see them'],
  ] as const
  const notes = [...unread, ...diagnosis.notes, ...leftOut.flatMap(([n, text]) => (n > 0 ? `${n} ${text}.` : []))]
  const advice = diagnosis.advice.map(cite)
  const tracks = tracksOfLogs(shown, names, answers, diagnosis.timeline)
  return {
    title,
    chart: tracks && { tracks },
    lanes: labels,
    rows,
    answers: answers.map(one => answerOf(one, rowOf)),
    advice,
    notes,
  }
}

/** Returns the events, and those cited lines that are no event by themselves. */
function momentsOf({ events, timeline }: Diagnosis, cited: ReadonlySet<Told>): Moment[] {
  const covered = new Set(events.flatMap(({ told }) => told))
  const begun = groupedBy(events, ({ told }) => told[0])
  return distinctBy(timeline, ({ told }) => told).flatMap((fact): Moment[] => {
    const { told, at, program, kind, node } = fact
    if (covered.has(told) || !cited.has(told)) return (begun.get(told) ?? []).map(one => ({ ...one, at }))
    return [{ text: describe(fact), told: [told], source: `${program}: ${kind}`, about: [node], at }]
  })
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
  const { time, what, why, over, unknown, replay } = answer
  const chain = answer.chain.map(link => {
    const rows = link.told.flatMap(one => rowOf.get(placeOf(one)) ?? [])
    return { ...cite(link), role: link.role, inferred: link.inferred === true, time: timeOfLink(link), rows }
  })
  const texts = { what: textOf(what), why: textOf(why), over: textOf(over) }
  return { time: clockOf(time), ...texts, unknown, replay: replay && replayText(replay), chain }
}

function cite({ text, told }: Statement): { readonly text: string; readonly places: readonly string[] } {
  return { text, places: [...new Set(told.map(placeOf))].slice(0, most.places) }
}
