import { plain } from './escape.ts'
import type { Story } from './story.ts'

/** The regular expression with which ShiViz parses an event: its text on one line, its host and vector clock on the next. */
const parser = '(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})'

/** A story as a ShiViz log: the regular expression, an empty line, and then two lines per event. */
export function shiviz(story: Story): string {
  const host = (index: number) => `node${story.nodes[index]}`
  const clocks = story.nodes.map(() => new Map<string, number>())
  /** The vector clock of each step, which the receivers of its messages merge into their own. */
  const sent = new Map<number, ReadonlyMap<string, number>>()
  const lines: string[] = []
  for (const [i, step] of story.steps.entries()) {
    if (step.at === undefined || step.kind === 'lose') continue
    const clock = clocks[step.at] as Map<string, number>
    const known = step.takes && sent.get(step.takes.sent)
    for (const [name, value] of known ?? []) clock.set(name, Math.max(clock.get(name) ?? 0, value))
    clock.set(host(step.at), (clock.get(host(step.at)) ?? 0) + 1)
    sent.set(i, new Map(clock))
    lines.push(oneLine(step.text), `${host(step.at)} ${JSON.stringify(Object.fromEntries(clock))}`)
  }
  return `${parser}\n\n${lines.join('\n')}\n`
}

function oneLine(text: string): string {
  return plain(text).replace(/\s+/g, ' ')
}
