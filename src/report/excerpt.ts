import type { Named, NodeId } from '../core/machine.ts'
import type { NodeState } from '../core/stack.ts'
import { same } from '../core/value.ts'
import type { Step } from '../history/step.ts'

export interface ExcerptOptions {
  readonly since?: number | undefined
  readonly allSteps?: boolean
}

export interface Excerpted {
  /** Its position among all steps. */
  readonly order: number
  readonly step: Step
  /** The step that sent its message. */
  sender?: Excerpted | undefined
  /** The messages that it sent, and that no trace shows as received. */
  missed?: { readonly to: NodeId; readonly message: Named }[]
}

/** The messages in flight from one node to another. */
interface Link {
  readonly to: NodeId
  readonly sent: { readonly by: Excerpted; readonly message: Named }[]
  /** When messages of each kind were noted as missed, since the last one that arrived. */
  readonly missed: Map<string, number[]>
}

interface Lane {
  stretch: object
  /** The kinds of step that were kept since the last turning point. */
  readonly seen: Set<string>
  readonly links: Map<NodeId, Link>
}

/** The fields of signals and timers that tell steps of one kind apart. */
interface Payload extends Named {
  readonly job?: { readonly canonical: string; readonly interval: number; readonly expected: number }
  readonly ending?: { readonly status: number; readonly code: number }
}

export const maxSteps = 10_000
const maxInFlight = 256
/** A message that has not arrived after this time is missed. A few of each kind, this far apart, stand for all. */
const overdueMs = 2000
const mostMissed = 3
const promptMs = 20

/**
 * Selects the steps of a long run that are worth drawing, in bounded memory. After each turning point, it keeps a node's first step of
 * each kind, and the step that sent its message. The rotation of the token and recurring monitors then appear once. Of too many steps it
 * keeps the latest, unless the beginning or all steps were asked for.
 */
export class Excerpt {
  /** The number of steps, up to `cutAt`. */
  total = 0
  /** The time of the first step beyond the limit. */
  cutAt: number | undefined
  /** Whether the earliest steps were dropped. */
  isTail = false
  readonly #options: ExcerptOptions
  readonly #lanes = new Map<NodeId, Lane>()
  #kept = new Set<Excerpted>()
  #last: Excerpted | undefined

  constructor(options: ExcerptOptions) {
    this.#options = options
  }

  add(step: Step): void {
    if (this.#kept.size >= maxSteps) this.#overflow(step.time)
    if (this.cutAt !== undefined) return
    const { self } = step.node
    const lane = this.#lanes.get(self) ?? { stretch: step.stretch, seen: new Set(), links: new Map() }
    this.#lanes.set(self, lane)
    if (this.#options.allSteps || lane.stretch !== step.stretch || isTurningPoint(step)) lane.seen.clear()
    lane.stretch = step.stretch
    const own: Excerpted = { order: this.total++, step }
    const [sender, kind] = [this.#arrived(step), kindOf(step)]
    this.#last = own
    if (!lane.seen.has(kind)) {
      lane.seen.add(kind)
      own.sender = sender
      this.#kept.add(sender ?? own).add(own)
    }
    for (const { effect } of step.result?.effects ?? [])
      if (effect.kind === 'send') for (const to of effect.to) this.#sent(lane, to, own, effect.message)
  }

  /** A replay that `isRejected` ends with the step that matters most. */
  steps(isRejected = false): Excerpted[] {
    for (const { links } of this.#lanes.values())
      for (const link of links.values()) this.#expire(link, Number.POSITIVE_INFINITY)
    if (this.#last && isRejected) this.#kept.add(this.#last)
    return [...this.#kept].sort((a, b) => a.order - b.order)
  }

  #overflow(time: number): void {
    if (this.#options.allSteps || this.#options.since !== undefined) {
      this.cutAt ??= time
      return
    }
    const all = [...this.#kept].sort((a, b) => a.order - b.order)
    for (const one of all.slice(0, maxSteps / 10)) one.sender = undefined
    this.#kept = new Set(all.slice(maxSteps / 10))
    this.isTail = true
  }

  #sent({ links }: Lane, to: NodeId, by: Excerpted, message: Named): void {
    const link: Link = links.get(to) ?? { to, sent: [], missed: new Map() }
    links.set(to, link)
    this.#expire(link, by.step.time - overdueMs)
    if (link.sent.push({ by, message }) > maxInFlight) link.sent.shift()
  }

  #expire({ to, sent, missed }: Link, before: number): void {
    for (let first = sent[0]; first && first.by.step.time < before; first = sent[0]) {
      sent.shift()
      const { by, message } = first
      const times = missed.get(message.kind) ?? []
      if (!this.#lanes.has(to) || times.length >= mostMissed || by.step.time < (times.at(-1) ?? -Infinity) + overdueMs)
        continue
      missed.set(message.kind, [...times, by.step.time])
      by.missed = [...(by.missed ?? []), { to, message }]
      this.#kept.add(by)
    }
  }

  #arrived({ node, input, time }: Step): Excerpted | undefined {
    if (input?.kind !== 'message') return undefined
    const link = this.#lanes.get(input.from)?.links.get(node.self)
    const isEqual = (one: Link['sent'][number]): boolean => same(one.message, input.message)
    // An equal message that has been in flight for long was lost, and this one is its retransmission.
    const prompt = link?.sent.findIndex(one => one.by.step.time > time - promptMs && isEqual(one)) ?? -1
    const at = prompt < 0 ? (link?.sent.findIndex(isEqual) ?? -1) : prompt
    if (!link || at < 0) return undefined
    if (link.missed.size > 0) link.missed.clear()
    return link.sent.splice(at, 1)[0]?.by
  }
}

/** A reconfiguration, a change of phase, or an operation on a resource that does not recur. */
function isTurningPoint({ before, result }: Step): boolean {
  if (!before || !result) return true
  for (const { machine } of result.parts) if (phaseOf(before, machine) !== phaseOf(result.state, machine)) return true
  return result.effects.some(({ effect }) => effect.kind === 'emit' && (effect.signal as Payload).job?.interval === 0)
}

export function phaseOf(state: NodeState, machine: number): string | undefined {
  return (state[machine] as { readonly phase?: string } | undefined)?.phase
}

function kindOf({ input, result }: Step): string {
  if (!input || input.kind === 'start') return input?.kind ?? 'stop'
  let kind = payloadKind(
    input.kind === 'message' ? input.message : input.kind === 'signal' ? input.signal : input.timer,
  )
  for (const { effect } of result?.effects ?? []) if (effect.kind === 'emit') kind += ` ${payloadKind(effect.signal)}`
  return kind
}

/** The recurring monitors of all resources are one kind, as long as they succeed. */
function payloadKind({ kind, job, ending }: Payload): string {
  const isRoutine = !job || (job.interval > 0 && (!ending || (ending.status === 0 && ending.code === job.expected)))
  return isRoutine ? kind : `${kind} ${job.canonical} ${ending?.status} ${ending?.code}`
}
