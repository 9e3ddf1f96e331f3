import type { Named, NodeId } from '../../core/machine.ts'
import type { NodeState } from '../../core/stack.ts'
import { key } from '../../core/value.ts'
import { keepsOrder, type TWorld } from '../../lang/typed.ts'
import type { Host } from '../host/host.ts'

/** The clauses of a world that determine how messages wait. */
export type LinkRules = Pick<TWorld, 'transport' | 'lossy'>

interface InboxOptions {
  readonly links: LinkRules
  /** The host of the current incarnation. */
  readonly host: () => Host | undefined
  /** Runs `act` after a delay, as an input of the node. */
  readonly after: (ms: number, act: () => void) => void
  /** Called if a message does not fit, and the model does not permit its loss. */
  readonly halt: (why: Error) => void
}

/** Inputs from one sender, of which only the first can be handled: an ordered link, or else the copies of one message. */
interface Lane {
  readonly from: NodeId
  readonly entries: Entry[]
  /** The state in which the first entry was last deferred. */
  deferredIn: NodeState | undefined
}

interface Entry {
  readonly kind: 'message' | 'notice'
  readonly body: Named
  readonly bytes: number
}

const maxBytesPerSender = 16 * 2 ** 20
/** The least size that an entry is charged. It also bounds the number of conditions that are evaluated after a step. */
const minEntryBytes = 1024
/** A condition that reads `left(t)` can become true without a step, so it is evaluated at this interval. */
const pollMs = 10

/**
 * Holds the messages that `await` defers, which the model regards as still in flight. The owner passes all messages through it, and
 * calls `takeNext` after each step. Only `onDeferred` may be called within a step.
 */
export class Inbox {
  readonly #options: InboxOptions
  readonly #lanes = new Map<string, Lane>()
  readonly #bytes = new Map<NodeId, number>()
  #deferrals = 0
  /** The host for which a poll is scheduled. */
  #polled: Host | undefined

  constructor(options: InboxOptions) {
    this.#options = options
  }

  /** Hands a message to the host, or holds it. */
  deliver(from: NodeId, message: Named): void {
    const { transport } = this.#options.links
    const text = key(message)
    const name = keepsOrder(transport) ? `${from}` : `${from} ${text}`
    if (transport === 'soup' && this.#lanes.has(name)) return
    this.#add(name, from, { kind: 'message', body: message, bytes: Math.max(text.length, minEntryBytes) })
  }

  /** Hands over the notice of a broken connection, after the messages of that connection. */
  notify(from: NodeId, notice: Named): void {
    this.#add(`${from}`, from, { kind: 'notice', body: notice, bytes: minEntryBytes })
  }

  /** Loses the inputs of one sender, or of all. */
  drop(from?: NodeId): void {
    for (const [name, lane] of this.#lanes) {
      if (from !== undefined && lane.from !== from) continue
      this.#lanes.delete(name)
      this.#bytes.delete(lane.from)
    }
  }

  /** Lets the host handle one held input, and returns whether it did. */
  takeNext(): boolean {
    const state = this.#options.host()?.state()
    for (const [name, lane] of this.#lanes) {
      const entry = lane.entries[0] as Entry
      if (lane.deferredIn === state || !this.#offer(lane, entry)) continue
      lane.entries.shift()
      this.#bytes.set(lane.from, (this.#bytes.get(lane.from) ?? 0) - entry.bytes)
      // The lane moves to the end, so that a busy sender cannot starve the others.
      this.#lanes.delete(name)
      if (lane.entries.length > 0) this.#lanes.set(name, lane)
      return true
    }
    return false
  }

  /** The host's option of the same name. */
  readonly onDeferred = (readsTimer: boolean): void => {
    this.#deferrals++
    const host = this.#options.host()
    if (!readsTimer || this.#polled === host) return
    this.#polled = host
    this.#options.after(pollMs, () => {
      this.#polled = undefined
      for (const lane of this.#lanes.values()) lane.deferredIn = undefined
    })
  }

  #add(name: string, from: NodeId, entry: Entry): void {
    const lane: Lane = this.#lanes.get(name) ?? { from, entries: [], deferredIn: undefined }
    if (lane.entries.length === 0 && this.#offer(lane, entry)) return
    const bytes = (this.#bytes.get(from) ?? 0) + entry.bytes
    if (bytes <= maxBytesPerSender) {
      lane.entries.push(entry)
      this.#lanes.set(name, lane)
      this.#bytes.set(from, bytes)
    } else if (this.#options.links.lossy === 0)
      this.#options.halt(
        new Error(
          `\`await\` defers too many messages from node ${from}, and the links may not lose ${entry.body.kind}`,
        ),
      )
  }

  /** Returns whether the entry was consumed. */
  #offer(lane: Lane, { kind, body }: Entry): boolean {
    const host = this.#options.host()
    const before = this.#deferrals
    if (kind === 'message') host?.deliver(lane.from, body)
    else host?.sendSignal(body)
    lane.deferredIn = this.#deferrals === before ? undefined : host?.state()
    return lane.deferredIn === undefined
  }
}
