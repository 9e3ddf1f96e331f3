import { setTimeout } from 'node:timers/promises'
import { Farm, type FarmOptions } from './farm.ts'
import type { Mailbox } from './mailbox.ts'
import type { Order, RankContext, Reply, Task } from './task.ts'

/** Rank 0, which runs the command. It alone reads the specs and prints results, and it assigns work to the other ranks. */
export class Leader {
  readonly size: number
  readonly #mailbox: Mailbox<Order, Reply>
  readonly #context: RankContext
  readonly #timedOut: (waited: number) => boolean

  constructor(mailbox: Mailbox<Order, Reply>, context: RankContext, timedOut: (waited: number) => boolean) {
    this.size = context.ranks.size
    this.#mailbox = mailbox
    this.#context = context
    this.#timedOut = timedOut
  }

  /** Returns a function that runs one job on all ranks together and returns the result of rank 0. */
  async together<S, J, R>(task: Task<S, J, R>, setup: S): Promise<(job: J, others?: J) => Promise<R>> {
    await this.#broadcast({ kind: 'task', name: task.name, setup })
    const work = await task.prepare(setup, this.#context)
    return async (job, others = job) => {
      await this.#broadcast({ kind: 'job', job: others })
      return work(job, () => false)
    }
  }

  /** Runs each job on one rank. Returns the results of the jobs that were started, in job order. */
  async farm<S, J, R>(task: Task<S, J, R>, setup: S, jobs: Iterable<J>, options: FarmOptions<R> = {}): Promise<R[]> {
    await this.#broadcast({ kind: 'task', name: task.name, setup })
    const work = await task.prepare(setup, this.#context)
    return new Farm(this.#mailbox, this.size, jobs, options).run(work, this.#timedOut)
  }

  /** Warns that rank 0 runs `what` without the other ranks. */
  alone(what: string): void {
    process.stderr.write(`muster: ${what} is not distributed: rank 0 of ${this.size} runs it alone\n`)
  }

  dismiss(): Promise<void> {
    return this.#broadcast({ kind: 'end' })
  }

  async #broadcast(order: Order): Promise<void> {
    if (this.#timedOut(0)) return
    for (let rank = 1; rank < this.size; rank++) this.#mailbox.send(rank, order)
    const begun = performance.now()
    while (this.#mailbox.isSending() && !this.#timedOut(performance.now() - begun)) await setTimeout(1)
  }
}
