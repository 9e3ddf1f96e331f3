import type { Event } from '../trace/format.ts'
import type { Excerpt, Excerpted } from './excerpt.ts'
import type { NodeSnapshot, Story, StoryStep } from './story.ts'
import { storyOfTrace } from './story-of-trace.ts'

/** A moment at which the drawing of a node breaks off. */
export interface Mark {
  readonly node: number
  readonly time: number
  readonly text: string
}

type Row = Excerpted & { readonly mark?: string }

const longestText = 400

/** Converts an excerpt to a `Story` that stays small: a picture has only the fields that changed, and long values are cut. */
export function storyOfExcerpt(title: string, excerpt: Excerpt, marks: readonly Mark[]): Story {
  const rows: Row[] = excerpt.steps()
  const headers = excerpt.headers()
  for (const { node, time, text } of marks.filter(mark => headers.some(one => one.node === mark.node))) {
    const event: Event = { node, time, index: 0, input: { kind: 'stop' }, effects: [], digest: '' }
    rows.splice(rows.findLastIndex(one => one.event.time <= time) + 1, 0, { order: -1, event, phase: '', mark: text })
  }
  const places = new Map<number | undefined, number>(rows.map((row, i) => [row.order, i]))
  const story = storyOfTrace(title, headers, rows.map(eventOf))
  const latest = [...story.start]
  const steps = story.steps.map(({ takes, ...step }, i): StoryStep => {
    const { event, sender, mark } = rows[i] as Row
    const sent = places.get(sender)
    const pictures = step.pictures.map(one => {
      const before = event.input.kind === 'start' ? {} : (latest[one.node] as NodeSnapshot).fields
      const changed = Object.entries(one.fields).filter(([name, value]) => before[name] !== value)
      latest[one.node] = one
      return {
        ...one,
        fields: Object.fromEntries(changed.map(([name, value]) => [name, cut(value)])),
        partial: event.input.kind !== 'start',
      }
    })
    return {
      ...step,
      text: `${clockOf(event.time)} node ${event.node}: ${mark ?? cut(summaryOf(step.text))}`,
      changes: mark ? [] : step.changes.map(one => one.split(' → ').map(cut).join(' → ')),
      sends: step.sends.map(one => ({ ...one, name: cut(one.name) })),
      pictures,
      ...(takes && sent !== undefined && { takes: { ...takes, sent, name: cut(takes.name) } }),
    }
  })
  return { ...story, steps }
}

/** One phase colours the lane, and those of the other machines are ordinary fields. */
function eventOf({ event, fields = {}, phase }: Row): Event {
  const renamed = Object.entries(fields).map(([name, value]) => [name.replace(/\.phase$/, ' phase'), value])
  return { ...event, changed: { ...Object.fromEntries(renamed), phase } }
}

/** Leaves out the fields of a received message and the details of a job, so that the result of a step fits in its row. */
function summaryOf(text: string): string {
  return text
    .replace(/^node \d+: /, '')
    .replace(/^(receives \w+)\(.*?[)…](?= from \d+(?:, emits |$))/, '$1')
    .replace(
      /job: \(name: ([^,]*), number: (?:None|(\d+)), [^()]*?task: ([^,]*), [^()]*\)/g,
      (_, name, number, task) => `${task} of ${name}${number ? `:${number}` : ''}`,
    )
}

const clockOf = (time: number): string => new Date(time % 86_400_000).toISOString().slice(11)

const cut = (text: string): string => (text.length > longestText ? `${text.slice(0, longestText)}…` : text)
