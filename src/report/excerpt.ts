import { changedTo } from '../trace/events.ts'
import type { Event, Header } from '../trace/format.ts'
import type { Window } from '../trace/segments.ts'
import type { Json } from '../trace/values.ts'

export interface ExcerptOptions extends Window {
  readonly allSteps?: boolean
}

export interface Excerpted {
  /** Its position among all events. */
  readonly order: number
  readonly event: Event
  /** The phase of the node's lowest machine that has phases. */
  readonly phase: string
  /** The whole values of the fields that have changed since the node's last step that has these. */
  fields?: Readonly<Record<string, Json>>
  /** The `order` of the step that sent its message. */
  sender?: number | undefined
}

interface Lane {
  readonly header: Header
  readonly values: Map<string, Json>
  readonly unshown: Set<string>
  /** The kinds of step that were kept since the last turning point. */
  readonly seen: Set<string>
  readonly latestSenders: Excerpted[]
}

/** The fields of signals, messages and timers that tell steps of one kind apart. */
interface Payload {
  readonly kind: string
  readonly job?: { readonly interval?: number }
  readonly ending?: { readonly status: number; readonly code: number }
}

const maxSteps = 10_000
const maxSenders = 64

/**
 * Selects the steps of a long run that are worth drawing, in bounded memory. After each turning point, it keeps a node's first step of
 * each kind, and the step that sent its message. The rotation of the token and recurring monitors then appear once.
 */
export class Excerpt {
  /** The number of events in the window, up to `cutAt`. */
  total = 0
  /** The time of the first step beyond the limit. */
  cutAt: number | undefined
  readonly #options: ExcerptOptions
  readonly #lanes = new Map<number, Lane>()
  readonly #kept = new Set<Excerpted>()

  constructor(options: ExcerptOptions) {
    this.#options = options
  }

  add(event: Event, header: Header): void {
    if (this.#kept.size >= maxSteps) this.cutAt ??= event.time
    if (this.cutAt !== undefined) return
    const { values, unshown, seen, latestSenders } = this.#laneOf(event, header)
    for (const [field, change] of Object.entries(event.changed ?? {})) {
      const value = changedTo(values.get(field), change)
      // A difference to an unknown value tells nothing.
      if (value !== change && !values.has(field) && header.resumes) continue
      values.set(field, value)
      unshown.add(field)
    }
    if (event.time < (this.#options.since ?? -Infinity)) return
    const lowest = header.machines.find(one => values.has(`${one.name}.phase`))
    const step: Excerpted = { order: this.total++, event, phase: String(values.get(`${lowest?.name}.phase`) ?? '') }
    if (this.#options.allSteps || isTurningPoint(event)) seen.clear()
    const kind = kindOf(event)
    if (!seen.has(kind)) {
      seen.add(kind)
      step.fields = Object.fromEntries([...unshown].map(field => [field, values.get(field) as Json]))
      unshown.clear()
      const sender = this.#senderOf(event)
      step.sender = sender?.order
      this.#kept.add(step).add(sender ?? step)
    }
    if (event.effects.some(one => one.kind === 'send') && latestSenders.push(step) > maxSenders) latestSenders.shift()
  }

  steps(): Excerpted[] {
    return [...this.#kept].sort((a, b) => a.order - b.order)
  }

  headers(): Header[] {
    return [...this.#lanes.values()].map(one => one.header)
  }

  #laneOf({ node, index }: Event, header: Header): Lane {
    const known = this.#lanes.get(node)
    if (known?.header === header) return known
    const values = new Map<string, Json>()
    for (const [machine, fields] of Object.entries(header.resumes?.index === index ? header.resumes.state : {}))
      for (const [field, value] of Object.entries(fields)) values.set(`${machine}.${field}`, value)
    const lane: Lane = { header, values, unshown: new Set(values.keys()), seen: new Set(), latestSenders: [] }
    this.#lanes.set(node, lane)
    return lane
  }

  #senderOf({ node, input }: Event): Excerpted | undefined {
    if (input.kind !== 'message') return undefined
    const message = JSON.stringify(input.message)
    return this.#lanes
      .get(input.from)
      ?.latestSenders.findLast(({ event }) =>
        event.effects.some(
          one => one.kind === 'send' && one.to.includes(node) && JSON.stringify(one.message) === message,
        ),
      )
  }
}

/** A reconfiguration, a change of phase, or an operation on a resource that does not recur. */
function isTurningPoint({ input, effects, changed = {} }: Event): boolean {
  return (
    input.kind === 'configure' ||
    Object.keys(changed).some(field => field.endsWith('.phase')) ||
    effects.some(one => one.kind === 'emit' && payloadOf(one)?.job?.interval === 0)
  )
}

function kindOf({ input, effects }: Event): string {
  const parts = [input, ...effects.filter(one => one.kind === 'emit')].map(one => {
    const { kind, job, ending } = payloadOf(one) ?? { kind: one.kind }
    return job ? JSON.stringify([kind, job, ending?.status, ending?.code]) : kind
  })
  return [...new Set(parts)].join()
}

function payloadOf(part: object): Payload | undefined {
  const { message, signal, timer } = part as Readonly<Record<string, Payload | undefined>>
  return message ?? signal ?? timer
}
