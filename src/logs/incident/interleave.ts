import type { Teller } from '../tellers.ts'
import { type Entry, type EntryKind, sameHost } from '../timeline/entry.ts'
import { say } from '../timeline/say.ts'
import type { IncidentEvent } from './chapter.ts'
import type { Layers } from './layers.ts'

/** These events repeat the ring events, or matter only within the chain of an answer. */
const routine: readonly EntryKind[] = [
  'node-id',
  'input-saved',
  'configured',
  'quorum-gained',
  'qnetd-undecided',
  'qnetd-decided',
  'node-joined',
  'agent-output',
  'servant-well',
  'watchdog-armed',
  'unplaceable',
]

/** Inserts the events of other programs by timestamp between the ring events, which keep their order. */
export function interleaved(
  rings: readonly IncidentEvent[],
  { timeline, clock, answers }: Layers,
  tellers: readonly Teller[],
): IncidentEvent[] {
  const toldAt = new Map<string, number>()
  // A posted excerpt may have nothing but a routine line.
  const cited = new Set(answers.flatMap(({ chain: [first] }) => first?.told ?? []))
  const entries = timeline.filter(entry => {
    if (entry.program === 'corosync' || (routine.includes(entry.kind) && !cited.has(entry.told))) return false
    const text = say(entry)
    const last = toldAt.get(text)
    toldAt.set(text, entry.at)
    return last === undefined || entry.at - last > 10_000
  })
  const events: IncidentEvent[] = []
  let next = 0
  for (const ring of rings) {
    const [told] = ring.told
    const at = clock(told)
    for (let entry = entries[next]; entry; entry = entries[++next]) {
      const tied = entry.at === at && entry.told.file === told?.file
      if (tied ? entry.told.line > told.line : entry.at >= at) break
      events.push(eventOf(entry, tellers))
    }
    events.push(ring)
  }
  return [...events, ...entries.slice(next).map(entry => eventOf(entry, tellers))]
}

function eventOf(entry: Entry, tellers: readonly Teller[]): IncidentEvent {
  const { time, at } = entry.told
  const by = tellers.flatMap(({ node, logs }) => (sameHost(logs[0]?.host, entry.host) ? [node] : []))
  return {
    ...(time !== undefined && { time }),
    ...(at !== undefined && { at }),
    by,
    text: say(entry),
    told: [entry.told],
  }
}
