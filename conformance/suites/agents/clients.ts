import { setTimeout as sleep } from 'node:timers/promises'
import { addressOf } from '../../lab/bridge.ts'
import type { Host } from '../../lab/hosts/host.ts'
import type { Lab } from '../../lab/hosts/lab.ts'
import { address } from '../services/cib.ts'
import { Session } from './session.ts'

/** How to talk to a database through its own command-line client. */
export interface Dialect {
  readonly client: (address: string) => readonly string[]
  readonly insert: (row: number) => string
  /** A write that waits for no replica, so that it succeeds on a primary that is cut off. */
  readonly probe: string
  readonly succeeded: (answer: string) => boolean
  /** Answered by all rows, with commas between them. */
  readonly rows: string
}

/** A period in which a host was writable: from the answer to its first write until the sending of its last, with none refused. */
interface Term {
  readonly host: Host
  readonly from: number
  until: number
}

/**
 * Clients outside the cluster, which reach both sides of a partition. One inserts rows at the floating address; one for each host
 * tries to write there directly.
 */
export class Clients {
  readonly acknowledged: number[] = []
  readonly #terms: Term[] = []
  readonly #open = new Map<Host, Term>()
  readonly #sessions: Session[] = []
  readonly #lab: Lab
  readonly #dialect: Dialect
  #longestGap = 0
  #closed = false

  /** `target` is called for each row, and returns the address to insert it at. */
  constructor(lab: Lab, dialect: Dialect, target: () => string = () => address) {
    this.#lab = lab
    this.#dialect = dialect
    void this.#insert(target)
    for (const host of lab.hosts) void this.#probe(host)
  }

  /** The host that became writable last. */
  get primary(): Host | undefined {
    return this.#terms.at(-1)?.host
  }

  /** The pairs of hosts that were ever writable at once. */
  get overlaps(): readonly string[] {
    return this.#terms.flatMap((one, at) =>
      this.#terms
        .slice(at + 1)
        .flatMap(later => (later.from < one.until ? [`${one.host.name} and ${later.host.name}`] : [])),
    )
  }

  /** The longest time between two acknowledged rows since the last call, in seconds. */
  takeLongestGap(): number {
    const gap = this.#longestGap
    this.#longestGap = 0
    return gap / 1000
  }

  /** The acknowledged rows that this host lacks. */
  async missingOn(host: Host): Promise<readonly number[]> {
    const expected = [...this.acknowledged]
    const answer = await this.#connect(addressOf(host.id)).ask(this.#dialect.rows, 30)
    const stored = new Set(answer?.split(',').map(Number))
    return expected.filter(row => !stored.has(row))
  }

  close(): void {
    this.#closed = true
    for (const session of this.#sessions) session.close()
  }

  #connect(to: string): Session {
    const session = new Session(this.#lab.bridge.namespace, this.#dialect.client(to))
    this.#sessions.push(session)
    return session
  }

  async #insert(target: () => string): Promise<void> {
    // The constructor returns first.
    await sleep(0)
    const sessions = new Map<string, Session>()
    let last: number | undefined
    for (let row = 1; !this.#closed; row++) {
      const to = target()
      const session = sessions.get(to) ?? this.#connect(to)
      sessions.set(to, session)
      const done = this.#dialect.succeeded((await session.ask(this.#dialect.insert(row))) ?? '')
      if (done) {
        const now = performance.now()
        this.acknowledged.push(row)
        this.#longestGap = Math.max(this.#longestGap, now - (last ?? now))
        last = now
      } else session.close()
      await sleep(done ? 20 : 300)
    }
  }

  async #probe(host: Host): Promise<void> {
    const session = this.#connect(addressOf(host.id))
    while (!this.#closed) {
      const sent = performance.now()
      const answer = await session.ask(this.#dialect.probe)
      const term = this.#open.get(host)
      if (this.#closed) return
      if (this.#dialect.succeeded(answer ?? '')) {
        if (term) term.until = sent
        else this.#begin({ host, from: performance.now(), until: sent })
      } else if (term && (answer !== undefined || !host.powered)) {
        // Silence does not end a term: a primary may only be slow.
        this.#open.delete(host)
        this.#lab.log(`client: ${host.name} is not writable`)
      }
      await sleep(answer === undefined ? 400 : 100)
    }
  }

  #begin(term: Term): void {
    this.#terms.push(term)
    this.#open.set(term.host, term)
    this.#lab.log(`client: ${term.host.name} is writable`)
  }
}
