/** A client with at most this many bytes of unread output is never throttled. */
const allowance = 128 * 2 ** 10
/** Above these amounts of unread output, for one client and for all together, a client's requests wait until it reads. */
const maxUnread = { client: 2 ** 20, all: 4 * 2 ** 20 } as const
/** Bytes that may have been read beyond the longest request before it is refused. */
const overshoot = 256 * 2 ** 10
/** How long a client may take for a large request while another waits to send one, in milliseconds. */
export const maxTurnMs = 5_000

export interface Consumer {
  /** Bytes of output that the client has not read. */
  readonly unread: () => number
  /** Lets the client send a large request. It owns this buffer until `endTurn`. */
  readonly beginTurn: (memory: Buffer) => void
  /** Called when the client's turn has taken too long. */
  readonly evict: () => void
}

/** Bounds the memory that the clients of one control socket hold together. Large requests are read one at a time. */
export class Quota {
  readonly #consumers = new Set<Consumer>()
  /** The clients with a large request, in order of arrival. It is the first one's turn. */
  readonly #senders = new Set<Consumer>()
  readonly #maxRequestBytes: number
  #timer: NodeJS.Timeout | undefined
  /** Successive turns share this buffer. It is freed after an idle period. */
  #memory: Buffer | undefined
  #idle: NodeJS.Timeout | undefined

  constructor(maxRequestBytes: number) {
    this.#maxRequestBytes = maxRequestBytes
  }

  add(consumer: Consumer): void {
    this.#consumers.add(consumer)
  }

  remove(consumer: Consumer): void {
    this.#consumers.delete(consumer)
    this.endTurn(consumer)
  }

  /** Whether the client's next request may be answered now. If not, it has unread output, so its socket will drain. */
  mayAnswer(consumer: Consumer): boolean {
    const own = consumer.unread()
    if (own <= allowance) return true
    return own <= maxUnread.client && [...this.#consumers].reduce((sum, one) => sum + one.unread(), 0) <= maxUnread.all
  }

  /** Whether more of the client's large request may be read. If not, `beginTurn` is called later. */
  mayRead(consumer: Consumer): boolean {
    if (!this.isSending(consumer)) {
      this.#senders.add(consumer)
      if (this.#senders.size === 1) this.#beginTurn()
    }
    this.#limitTurn()
    return this.#first() === consumer
  }

  /** Whether the client has its turn, or waits for it. */
  isSending(consumer: Consumer): boolean {
    return this.#senders.has(consumer)
  }

  /** The client's request is complete. */
  endTurn(consumer: Consumer): void {
    const hadTurn = this.#first() === consumer
    this.#senders.delete(consumer)
    if (!hadTurn) return
    clearTimeout(this.#timer)
    this.#timer = undefined
    this.#limitTurn()
    this.#beginTurn()
  }

  #beginTurn(): void {
    const consumer = this.#first()
    clearTimeout(this.#idle)
    if (!consumer) {
      this.#idle = setTimeout(() => (this.#memory = undefined), maxTurnMs).unref()
      return
    }
    // Only the pages that are written to take memory.
    this.#memory ??= Buffer.allocUnsafeSlow(this.#maxRequestBytes + overshoot)
    consumer.beginTurn(this.#memory)
  }

  #first(): Consumer | undefined {
    return this.#senders.values().next().value
  }

  #limitTurn(): void {
    if (this.#senders.size < 2) return
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined
      if (this.#senders.size > 1) this.#first()?.evict()
    }, maxTurnMs).unref()
  }
}
