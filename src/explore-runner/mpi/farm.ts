import { setImmediate, setTimeout } from 'node:timers/promises'
import { endAll, interrupted, isEnding } from '../drive.ts'
import type { Mailbox } from './mailbox.ts'
import { type Order, pollEvery, type Reply, type Work } from './task.ts'

export interface FarmOptions<R> {
  /** Returns the name of a limit once all jobs must end. */
  readonly ended?: () => false | string
  /** Whether a result makes all later jobs unnecessary. */
  readonly isLast?: (result: R) => boolean
}

/** Runs on rank 0 and distributes independent jobs: it gives the next job to any free rank, and also runs jobs itself. */
export class Farm<J, R> {
  readonly #mailbox: Mailbox<Order, Reply>
  readonly #jobs: Iterator<J>
  readonly #options: FarmOptions<R>
  /** The number of unanswered jobs of each other rank. */
  readonly #outstanding = new Map<number, number>()
  readonly #results = new Map<number, R>()
  #next = 0
  #last = Number.POSITIVE_INFINITY
  #stopped: { readonly after: number; readonly why: string } | undefined

  constructor(mailbox: Mailbox<Order, Reply>, size: number, jobs: Iterable<J>, options: FarmOptions<R>) {
    this.#mailbox = mailbox
    this.#jobs = jobs[Symbol.iterator]()
    this.#options = options
    for (let rank = 1; rank < size; rank++) this.#outstanding.set(rank, 0)
  }

  /** Returns the results of the jobs that were started, in job order. */
  async run(work: Work<J, R>, timedOut: (waited: number) => boolean): Promise<R[]> {
    const timer = setInterval(() => this.#poll(), pollEvery).unref()
    for (let own = this.#take(); own; own = this.#take()) {
      const { index, job } = own
      this.#poll()
      this.#record(
        index,
        await work(job, () => this.#stopped !== undefined && index > this.#stopped.after && this.#stopped.why),
      )
      await setImmediate()
    }
    const begun = performance.now()
    while ([...this.#outstanding.values()].some(jobs => jobs > 0) && !timedOut(performance.now() - begun))
      await setTimeout(pollEvery)
    clearInterval(timer)
    const wanted = [...this.#results].filter(([index]) => index <= this.#last)
    return wanted.sort(([a], [b]) => a - b).map(([, result]) => result)
  }

  #poll(): void {
    for (const { from, message } of this.#mailbox.take()) {
      this.#outstanding.set(from, (this.#outstanding.get(from) as number) - 1)
      if ('result' in message) this.#record(message.index, message.result as R)
      if (message.ending) endAll()
    }
    const why = isEnding() ? interrupted : this.#options.ended?.()
    if (why) this.#stop(-1, why)
    // Each rank gets a second job in advance, because rank 0 may be busy when the first one finishes.
    for (const depth of [1, 2])
      for (const [rank, jobs] of this.#outstanding) {
        const one = jobs < depth && this.#take()
        if (!one) continue
        this.#mailbox.send(rank, { kind: 'job', ...one })
        this.#outstanding.set(rank, jobs + 1)
      }
  }

  #take(): { readonly index: number; readonly job: J } | undefined {
    const next = this.#stopped ? undefined : this.#jobs.next()
    return next && !next.done ? { index: this.#next++, job: next.value } : undefined
  }

  #record(index: number, result: R): void {
    this.#results.set(index, result)
    if (!this.#options.isLast?.(result)) return
    this.#last = Math.min(this.#last, index)
    this.#stop(index, 'an earlier result')
  }

  #stop(after: number, why: string): void {
    if (this.#stopped && this.#stopped.after <= after) return
    this.#stopped = { after, why }
    for (const rank of this.#outstanding.keys()) this.#mailbox.send(rank, { kind: 'stop', after, why })
  }
}
