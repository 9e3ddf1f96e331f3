import { type ChildProcess, fork } from 'node:child_process'
import { existsSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'

/** The messages to and from a worker process. */
interface Order<J> {
  readonly index: number
  readonly job: J
}
type Answer<R> = { readonly index: number; readonly done: R } | { readonly index: number; readonly failed: string }

/** The maximum size of a pool, however many processors there are. */
export const maxProcesses = 8

/**
 * Yields the results of the jobs in order, each as soon as it and all earlier ones are done. With several processes, the jobs run in
 * parallel in `worker`, a module that calls `serve`; otherwise `work` runs them in this process, with the same results. There is at
 * most one process per processor, and no job starts once `ended` holds. An error in a job is rethrown.
 */
export async function* mapInProcesses<J, R>(
  jobs: readonly J[],
  {
    work,
    worker,
    processes,
    ended,
  }: {
    readonly work: (job: J) => Promise<R>
    readonly worker: URL
    readonly processes: number
    readonly ended: () => boolean
  },
): AsyncGenerator<R> {
  const file = fileURLToPath(worker)
  const poolSize = Math.min(processes, jobs.length, availableParallelism(), maxProcesses)
  // The compiled worker does not exist when the program runs from its sources.
  if (poolSize < 2 || !existsSync(file)) {
    for (const job of jobs) {
      if (ended()) return
      yield await work(job)
    }
    return
  }
  const pool = new Pool<J, R>(file, poolSize, jobs, ended)
  try {
    for (let index = 0; index < jobs.length; index++) {
      const result = await pool.result(index)
      if (!result) return
      yield result.done
    }
  } finally {
    pool.close()
  }
}

class Pool<J, R> {
  readonly #jobs: readonly J[]
  readonly #ended: () => boolean
  readonly #children: readonly ChildProcess[]
  readonly #results: readonly PromiseWithResolvers<{ readonly done: R } | undefined>[]
  #next = 0

  constructor(file: string, processes: number, jobs: readonly J[], ended: () => boolean) {
    this.#jobs = jobs
    this.#ended = ended
    this.#results = jobs.map(() => resolvers())
    this.#children = Array.from({ length: processes }, () => this.#spawn(file))
  }

  /** Resolves to `undefined` if the job was never started. */
  result(index: number): Promise<{ readonly done: R } | undefined> {
    return (this.#results[index] as PromiseWithResolvers<{ readonly done: R } | undefined>).promise
  }

  close(): void {
    for (const child of this.#children) child.kill()
  }

  #spawn(file: string): ChildProcess {
    const child = fork(file, { serialization: 'advanced', stdio: ['ignore', 'ignore', 'pipe', 'ipc'] })
    // A pipe keeps the child from seeing a terminal, on which the children's progress lines would overwrite each other.
    child.stderr?.pipe(process.stderr)
    let current = this.#assignNext(child)
    child.on('message', (answer: Answer<R>) => {
      const { resolve, reject } = this.#results[answer.index] as PromiseWithResolvers<{ readonly done: R } | undefined>
      if ('failed' in answer) reject(new Error(answer.failed))
      else resolve({ done: answer.done })
      current = this.#assignNext(child)
    })
    const onExit = (how: string) => this.#results[current ?? -1]?.reject(new Error(`a search process exited: ${how}`))
    child.once('error', error => onExit(error.message))
    child.once('exit', (code, signal) => onExit(signal ?? `exit code ${code}`))
    return child
  }

  /** Gives a process the next job, if there is one. */
  #assignNext(child: ChildProcess): number | undefined {
    if (this.#ended()) {
      for (let index = this.#next; index < this.#jobs.length; index++) this.#results[index]?.resolve(undefined)
      this.#next = this.#jobs.length
    }
    if (this.#next === this.#jobs.length) return undefined
    const index = this.#next++
    child.send({ index, job: this.#jobs[index] } as Order<J>)
    return index
  }
}

interface PromiseWithResolvers<T> {
  readonly promise: Promise<T>
  readonly resolve: (value: T) => void
  readonly reject: (error: Error) => void
}

function resolvers<T>(): PromiseWithResolvers<T> {
  let settle: Pick<PromiseWithResolvers<T>, 'resolve' | 'reject'> | undefined
  const promise = new Promise<T>((resolve, reject) => {
    settle = { resolve, reject }
  })
  // Avoid an unhandled rejection while the caller still awaits an earlier result.
  promise.catch(() => undefined)
  return { promise, ...(settle as Pick<PromiseWithResolvers<T>, 'resolve' | 'reject'>) }
}

/** The main loop of a worker process: it runs each job that it receives, until its parent disconnects. */
export function serve<J, R>(work: (job: J) => Promise<R>): void {
  process.on('message', async ({ index, job }: Order<J>) => {
    let answer: Answer<R>
    try {
      answer = { index, done: await work(job) }
    } catch (error) {
      answer = { index, failed: error instanceof Error ? error.message : String(error) }
    }
    process.send?.(answer)
  })
  process.once('disconnect', () => process.exit())
  // The parent also receives SIGINT and shuts the pool down. A running search ends by itself.
  process.on('SIGINT', () => undefined)
}
