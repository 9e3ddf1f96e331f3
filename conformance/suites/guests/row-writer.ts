import { setTimeout as sleep } from 'node:timers/promises'
import type { Guests } from '../../lab/guests/lab.ts'
import { dialect } from '../agents/postgresql.ts'
import { Session } from '../agents/session.ts'
import { patienceMs } from './postgresql-recipe.ts'
import { serviceAddress } from './scenario.ts'

/** A client outside the guests, which inserts up to ten numbered rows a second into PostgreSQL at the floating address. */
export class RowWriter {
  readonly acknowledged: number[] = []
  readonly #lab: Guests
  #longestGap = 0
  #closed = false

  constructor(lab: Guests) {
    this.#lab = lab
    void this.#write()
  }

  /** Runs `step`, and waits for more rows. Returns the longest time between two acknowledged rows meanwhile, in seconds. */
  async outageOf(step: () => Promise<unknown>): Promise<number> {
    await this.#moreRows()
    this.#longestGap = 0
    await step()
    await this.#moreRows()
    return this.#longestGap / 1000
  }

  /** The acknowledged rows that the database lacks. */
  async lost(): Promise<number[]> {
    const expected = [...this.acknowledged]
    const session = this.#connect()
    const answer = await session.ask(dialect.rows, 60).finally(() => session.close())
    this.#lab.expect('the database lists its rows', answer !== undefined)
    const stored = new Set(answer?.split(',').map(Number))
    return expected.filter(row => !stored.has(row))
  }

  close(): void {
    this.#closed = true
  }

  #moreRows(): Promise<void> {
    const enough = this.acknowledged.length + 20
    return this.#lab.until('the database acknowledges rows', () => this.acknowledged.length >= enough, patienceMs)
  }

  #connect(): Session {
    return new Session(this.#lab.namespace, dialect.client(serviceAddress))
  }

  async #write(): Promise<void> {
    const session = this.#connect()
    let last: number | undefined
    for (let row = 1; !this.#closed; row++) {
      const done = dialect.succeeded((await session.ask(dialect.insert(row))) ?? '')
      if (done) {
        const now = performance.now()
        this.acknowledged.push(row)
        this.#longestGap = Math.max(this.#longestGap, now - (last ?? now))
        last = now
      } else session.close()
      await sleep(done ? 100 : 300)
    }
    session.close()
  }
}
