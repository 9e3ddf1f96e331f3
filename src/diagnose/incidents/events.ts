import type { NodeId } from '../../core/machine.ts'
import { nodeOf } from '../../formats/corosync-messages.ts'
import { describe } from '../facts/describe.ts'
import { type Fact, isMarker, second } from '../facts/fact.ts'
import type { Told } from '../told.ts'
import { timed } from './sentences.ts'

/** One line of the timeline, for a fact that one or several nodes logged. */
export interface LoggedEvent {
  readonly time?: string | undefined
  /** The time in milliseconds, by the clock of the first node that logged the event. */
  readonly at?: number | undefined
  /** The nodes that logged the event, as far as their ids are known. */
  readonly by: NodeId[]
  readonly text: string
  readonly told: Told[]
  /** The program that wrote it first, and the kind of fact. */
  readonly source: string
  /** The nodes that the event is about. */
  readonly about: string[]
  /** For a ring: its members, the members of the previous ring that it lacks, and a change of quorum that came with it. */
  readonly members?: readonly NodeId[] | undefined
  readonly left?: readonly NodeId[] | undefined
  quorate?: boolean
}

/** These facts repeat others, or matter only within the chain of an answer. */
const routine =
  /^(?:input-saved|reformed|operation-begun|configured|running|not-running|reported|setting|servant-well|watchdog-armed|unplace\w+|unlinked|agent-warning|remark|corosync-regained|replica-quorate|card-up|qnetd-(?:un)?decided)$/

/** Lists the facts in words. Equal events within ten seconds are merged, and so are the views of one ring. */
export function eventsIn(facts: readonly Fact[], names: ReadonlyMap<NodeId, string>): LoggedEvent[] {
  const ids = new Map([...names].map(([id, name]) => [name, id]))
  const events = new Set<LoggedEvent>()
  const recent = new Map<string, { readonly event: LoggedEvent; readonly at: number }>()
  const rings: typeof recent = new Map()
  for (const fact of facts) {
    const { kind, program, host, told, at, ring, repeats } = fact
    const lastRing = rings.get(host)
    const isOfRing = lastRing !== undefined && at - lastRing.at < 2 * second
    if (isMarker(fact) || routine.test(kind) || program === 'status') continue
    if (isOfRing && /^node-(?:lost|joined)$/.test(kind)) continue
    if (isOfRing && program === 'corosync' && kind.startsWith('quorum-'))
      lastRing.event.quorate = kind === 'quorum-gained'
    const text =
      describe(fact) + (repeats ? `, at least ${repeats.times} times${timed('until', { told: repeats.last })}` : '')
    const key = ring?.id ?? text
    const known = recent.get(key)
    const event = known && at - known.at <= 10 * second ? known.event : eventOf(fact, text)
    if (!events.has(event)) recent.set(key, { event, at })
    events.add(event)
    if (ring) rings.set(host, { event, at })
    const id = ids.get(host) ?? nodeOf(/^node (\d+)$/.exec(host)?.[1])
    if (id !== undefined && !event.by.includes(id)) event.by.push(id)
    const about = /^link-/.test(kind) ? host : fact.node
    if (!event.about.includes(about)) event.about.push(about)
    event.told.push(told)
  }
  return [...events]
}

function eventOf({ told: { time, at }, program, kind, ring: { members, left } = {} }: Fact, text: string): LoggedEvent {
  const source = `${program}: ${kind}`
  return { time, at, by: [], text, told: [], source, about: [], members, left: left?.length ? left : undefined }
}
