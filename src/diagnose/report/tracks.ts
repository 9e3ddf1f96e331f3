import { inLanes, type LooseBar } from '../../report/tracks/layout.ts'
import type { Mark, Shown, Track, Tracks } from '../../report/tracks/tracks.ts'
import type { Diagnosis } from '../diagnosis.ts'
import type { Fact } from '../facts/fact.ts'
import type { Answer } from '../incidents/answer.ts'
import { placeOf, type Told } from '../told.ts'

/** An event with its position in the timeline. */
export type Moment = Pick<Diagnosis['events'][number], 'text' | 'told' | 'source' | 'about'> & { readonly at: number }

const mostFlags = 4

/** Logs show events but no states, so a node's track has only marks. Returns nothing if the lines have no times. */
export function tracksOfLogs(
  moments: readonly Moment[],
  names: readonly string[],
  answers: readonly Answer[],
  timeline: readonly Fact[],
): Tracks | undefined {
  const timed = moments.filter(({ at, told }) => Number.isFinite(at) && told[0]?.at !== undefined)
  const [first, last] = [timed[0], timed.at(-1)]
  if (!first || !last || last.at <= first.at) return undefined
  const times = new Map(timeline.map(({ told, at }) => [told, at]))
  const timeOf = (told: Told | undefined): number | undefined => (told?.at === undefined ? undefined : times.get(told))
  const nodes = names.flatMap((name, colour): Track | [] => {
    const marks = timed.filter(({ about }) => about.includes(name)).map(markOf)
    return marks.length > 0 ? { section: 'Nodes', name, note: '', colour, bars: [], marks } : []
  })
  const outages = answers.flatMap(({ chain }) =>
    chain.flatMap(({ role, text, told }): LooseBar[] => {
      const [from, until] = told.map(timeOf)
      if (role !== 'outage' || from === undefined || until === undefined) return []
      return [
        {
          from,
          until,
          look: 'outage',
          label: `down ${text.replace(/ from the event.*/, '')}`,
          details: { title: text },
        },
      ]
    }),
  )
  const shown = answers.map(({ chain, what, severity }): Shown | undefined => {
    const links = chain.flatMap(({ role, text, told }, step) => {
      const at = timeOf(told[0])
      return at === undefined || role === 'outage' || role === 'context' ? [] : { role, at, text, number: step + 1 }
    })
    // The first trigger and decision, and the last fencing and recovery, stand for the others.
    const events = links.filter(
      ({ role }, i) =>
        i === links[/trigger|decision/.test(role) ? 'findIndex' : 'findLastIndex'](one => one.role === role),
    )
    const [from, until] = [links[0]?.at, links.at(-1)?.at]
    if (from === undefined || until === undefined) return undefined
    const flags = events.slice(0, mostFlags).map(({ role, ...flag }) => flag)
    return {
      from,
      until,
      sentence: what[0]?.text ?? '',
      severity: severity === 'fault' ? 'outage' : 'minor',
      events: flags,
      outages: [],
    }
  })
  const incidents = shown.filter(one => one !== undefined).sort((a, b) => a.from - b.from)
  const service: Track = { section: 'Service', name: 'outages', note: 'estimated', bars: inLanes(outages), marks: [] }
  const tracks = outages.length > 0 ? [...nodes, service] : nodes
  return {
    from: first.at,
    until: last.at,
    clock: 'by the logs',
    tracks,
    incidents,
    opening: incidents.indexOf(shown[0] as Shown),
  }
}

function markOf({ at, text, told, source }: Moment): Mark {
  const isFailure = /fail|lost|timeout|error|died|fenced$|panic|-down$/.test(source.replace(/.*: /, ''))
  const sign = isFailure
    ? 'failure'
    : / was (?:started|promoted) on /.test(text)
      ? 'start'
      : / was (?:stopped|demoted) on /.test(text)
        ? 'stop'
        : 'event'
  return { at, sign, details: { title: text, rows: told.slice(0, 4).map(one => ['Line', placeOf(one)]) } }
}
