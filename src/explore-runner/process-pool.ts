import { type ChildProcess, fork } from 'node:child_process'
import { existsSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { fileURLToPath } from 'node:url'

type Answer<R> = { readonly done: R } | { readonly failed: string }

/** The maximum size of a pool, however many processors there are. */
export const maxProcesses = 8

/** Worker processes that take jobs in the order of their submission. */
export interface Pool<J, R> {
  /** Resolves to `undefined` if the job was never started. An error in the job rejects it. */
  readonly submit: (job: J) => Promise<{ readonly done: R } | undefined>
  readonly close: () => void
}

interface PoolOptions {
  /** A module that calls `serve`. */
  readonly worker: URL
  /** There is at most one process per processor. */
  readonly processes: number
  /** No job starts once it holds. */
  readonly ended: () => boolean
}

interface Submitted<J, R> {
  readonly job: J
  readonly resolve: (result: { readonly done: R } | undefined) => void
  readonly reject: (error: Error) => void
}

/** Returns `undefined` if the jobs are to run in this process. */
export function openPool<J, R>({ worker, processes, ended }: PoolOptions): Pool<J, R> | undefined {
  const file = fileURLToPath(worker)
  const size = Math.min(processes, availableParallelism(), maxProcesses)
  // The compiled worker does not exist when the program runs from its sources.
  if (size < 2 || !existsSync(file)) return undefined
  const waiting: Submitted<J, R>[] = []
  const running = new Map<ChildProcess, Submitted<J, R>>()
  const children = Array.from({ length: size }, spawn)

  function spawn(): ChildProcess {
    const child = fork(file, { serialization: 'advanced', stdio: ['ignore', 'ignore', 'pipe', 'ipc'] })
    // A pipe keeps the child from seeing a terminal, on which the children's progress lines would overwrite each other.
    child.stderr?.pipe(process.stderr)
    child.on('message', (answer: Answer<R>) => {
      if ('failed' in answer) running.get(child)?.reject(new Error(answer.failed))
      else running.get(child)?.resolve(answer)
      running.delete(child)
      assign()
    })
    const onExit = (how: string): void => running.get(child)?.reject(new Error(`a search process exited: ${how}`))
    child.on('error', error => onExit(error.message))
    child.once('exit', (code, signal) => onExit(signal ?? `exit code ${code}`))
    return child
  }

  function assign(): void {
    if (ended()) for (const one of waiting.splice(0)) one.resolve(undefined)
    for (const child of children) {
      const next = running.has(child) ? undefined : waiting.shift()
      if (!next) continue
      running.set(child, next)
      child.send({ job: next.job })
    }
  }

  return {
    submit: job => {
      const result = new Promise<{ readonly done: R } | undefined>((resolve, reject) => {
        waiting.push({ job, resolve, reject })
      })
      // The caller may still await an earlier result when this one is rejected.
      result.catch(() => undefined)
      assign()
      return result
    },
    close: () => {
      waiting.length = 0
      for (const child of children) child.kill()
    },
  }
}

/** Yields the results of the jobs in order, each as soon as it and all earlier ones are done. Without a pool, `work` runs them. */
export async function* mapInProcesses<J, R>(
  jobs: readonly J[],
  { work, worker, processes, ended }: PoolOptions & { readonly work: (job: J) => Promise<R> },
): AsyncGenerator<R> {
  const pool = openPool<J, R>({ worker, processes: Math.min(processes, jobs.length), ended })
  if (!pool) {
    for (const job of jobs) {
      if (ended()) return
      yield await work(job)
    }
    return
  }
  try {
    for (const submitted of jobs.map(pool.submit)) {
      const result = await submitted
      if (!result) return
      yield result.done
    }
  } finally {
    pool.close()
  }
}

/** The main loop of a worker process: it runs each job that it receives, until its parent disconnects. */
export function serve<J, R>(work: (job: J) => Promise<R>): void {
  process.on('message', async ({ job }: { readonly job: J }) => {
    let answer: Answer<R>
    try {
      answer = { done: await work(job) }
    } catch (error) {
      answer = { failed: error instanceof Error ? error.message : String(error) }
    }
    process.send?.(answer)
  })
  process.once('disconnect', () => process.exit())
  // The parent also receives SIGINT and shuts the pool down. A running search ends by itself.
  process.on('SIGINT', () => undefined)
}
