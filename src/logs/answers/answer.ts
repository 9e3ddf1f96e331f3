import { listed } from '../../report/check-text.ts'
import { duration } from '../duration.ts'
import type { Entry } from '../timeline/entry.ts'
import { say } from '../timeline/say.ts'
import { within } from '../timeline/timeline.ts'
import type { Statement } from '../told.ts'

/** An explanation of why something happened to a node, a resource or a ticket. */
export interface Answer {
  readonly kind:
    | 'fencing'
    | 'reset'
    | 'resource'
    | 'move'
    | 'ticket'
    | 'quorum-device'
    | 'host'
    | 'settings'
    | 'cluster'
  readonly time?: string
  /** One or two sentences. */
  readonly text: string
  readonly chain: readonly Link[]
  /** The questions that the input leaves open, each with where to look. */
  readonly unknown: readonly string[]
}

export interface Link extends Statement {
  /** A `context` link was logged at about the same time, but no line names it as a cause. */
  readonly role: 'context' | 'trigger' | 'decision' | 'fencing' | 'recovery' | 'outage'
  /** The link is inferred from the order of the lines, and no line states it. */
  readonly inferred?: true
}

/** An answer with its time. A `minor` one is about an old or routine event, and is sorted after all others. */
export type DatedAnswer = Answer & { readonly at: number; readonly minor?: boolean }

/** The timeline, and the entries that an answer has accounted for. */
export interface Evidence {
  readonly timeline: readonly Entry[]
  readonly used: Set<Entry>
}

export const minute = 60_000
const mostLinks = 8

/** Makes one link for each distinct text of the entries, and marks the entries as used. */
export function links({ used }: Evidence, role: Link['role'], entries: readonly (Entry | undefined)[]): Link[] {
  const byText = new Map<string, Link>()
  for (const entry of entries) {
    if (!entry) continue
    used.add(entry)
    const text = say(entry)
    if (!byText.has(text)) byText.set(text, { role, text, told: [entry.told] })
  }
  const all = [...byText.values()]
  return all.length > mostLinks ? [...all.slice(0, mostLinks - 2), ...all.slice(-2)] : all
}

export function inferred(some: readonly Link[]): Link[] {
  return some.map(link => ({ ...link, inferred: true }))
}

export function dated({ at, told: { time } }: Entry): Pick<DatedAnswer, 'at' | 'time'> {
  return { at, ...(time !== undefined && { time }) }
}

/** The latest host problem of each kind in the two minutes before `until`. */
export function hostTrouble({ timeline }: Evidence, node: string, until: number): Entry[] {
  const kinds = [
    'load',
    'card-down',
    'out-of-memory',
    'lockup',
    'panic',
    'storage-error',
    'task-hung',
    'daemon-died',
    'corosync-lost',
  ] as const
  const all = within(timeline, { kinds, node, from: until - 2 * minute, until })
  return kinds.flatMap(kind => all.findLast(one => one.kind === kind) ?? [])
}

export function outage(
  first: Pick<Entry, 'at' | 'told'>,
  started: readonly Entry[],
  of: 'fault' | 'plan' = 'fault',
): Link[] {
  const last = started.at(-1)
  if (!last || last.at < first.at) return []
  const text = `about ${duration(Math.max(1000, Math.round((last.at - first.at) / 1000) * 1000))} from the ${of === 'plan' ? 'decision' : 'first logged sign'} until ${last.resource} ran again${of === 'plan' ? '' : '; the fault may be older'}`
  return [{ role: 'outage', text, told: [first.told, last.told], inferred: true }]
}

/** A sentence on where resources were started or promoted, to be appended to another. */
export function sayStarted(started: readonly Entry[]): string {
  if (started.length === 0) return ''
  const names = [...new Set(started.map(({ resource }) => resource ?? ''))]
  const nodes = [...new Set(started.map(({ node }) => node))]
  const verb = started.every(({ action }) => action === 'promote') ? 'promoted' : 'started'
  if (names.length > 4) return ` Then ${names.length} resources were ${verb} on ${listed(nodes)}.`
  const places = nodes.map((node, i) => {
    const there = names.filter(name => started.some(one => one.resource === name && one.node === node))
    return `${listed(there)}${i === 0 ? ` ${there.length === 1 ? 'was' : 'were'} ${verb}` : ''} on ${node}`
  })
  return ` Then ${places.join(', and ')}.`
}

/** Turns a clause into a sentence. Only known first words are capitalised, so that names keep their case. */
export function sentence(clause: string): string {
  return `${clause.replace(/^(?:the|this|an|a|no|nobody|fencing|ticket|on|its)\b(?=\s)/, word => word.charAt(0).toUpperCase() + word.slice(1))}.`
}
