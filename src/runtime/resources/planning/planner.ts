import { once } from 'node:events'
import path from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { createContext, Script } from 'node:vm'
import type { Worker } from 'node:worker_threads'
import { Controller } from '../../../../gen/cluster/controller.ts'
import type { CostlyCall } from '../../../core/delegation.ts'
import { Breach } from '../../../core/machine.ts'
import { forgetNestedCalls } from '../../../core/partial.ts'
import { stopCounting } from '../../../core/step-budget.ts'
import { List } from '../../../core/value.ts'
import { packageRoot } from '../../../spec-loader/project.ts'
import { transfer } from './transfer.ts'

/** The processors on which a node plans. The cluster simulation replaces them. Both functions pass on the errors of the call. */
export interface Planner {
  /** Computes on this thread, and gives up after `ms`. */
  readonly within: <T>(ms: number, call: CostlyCall<T>) => { readonly result: T } | undefined
  /** `signal` ends the thread, and the promise is then rejected. */
  readonly inThread: <T>(call: CostlyCall<T>, signal?: AbortSignal) => Promise<T>
}

/** `release` identifies the code of the daemon, which an upgrade may have replaced on disk. */
export interface Job {
  readonly name: string
  readonly release: string
  readonly pieces: readonly Uint8Array[]
}

export type Reply =
  | { readonly kind: 'result'; readonly pieces: readonly Uint8Array[] }
  | { readonly kind: 'breach'; readonly where: string; readonly what: string }
  | { readonly kind: 'error'; readonly error: unknown }
  | { readonly kind: 'unable' }

/** A thread waits this long for the next plan, which then finds its code optimised. An idle node has none. */
const idleMs = 30_000
let idle: { readonly worker: Worker; readonly timer: NodeJS.Timeout } | undefined
let timed: { readonly script: Script; readonly context: { compute?: unknown } } | undefined

/** Only `node:vm` can interrupt running code. That is harmless for a pure function, but it skips all `finally` blocks. */
function within<T>(ms: number, { compute }: CostlyCall<T>): { readonly result: T } | undefined {
  timed ??= { script: new Script('compute()'), context: createContext({}) }
  timed.context.compute = compute
  try {
    return { result: timed.script.runInContext(timed.context, { timeout: Math.ceil(ms), displayErrors: false }) }
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_SCRIPT_EXECUTION_TIMEOUT') throw error
    forgetNestedCalls()
    stopCounting()
    return undefined
  } finally {
    timed.context.compute = undefined
  }
}

async function inThread<T>({ name, argument, compute }: CostlyCall<T>, signal?: AbortSignal): Promise<T> {
  const { read, write } = transfer()
  const pieces: Uint8Array[] = []
  await nextTurn()
  for (const piece of write(List.of(argument))) pieces.push(await nextTurn(piece))
  const reply = await ask({ name, release: Controller.hash, pieces }, signal)
  signal?.throwIfAborted()
  // A plan that holds up the token is better than none.
  if (reply.kind === 'unable') return compute()
  if (reply.kind === 'breach') throw new Breach(reply.where, reply.what)
  if (reply.kind === 'error') throw reply.error
  let result: List<unknown> | undefined
  for (const piece of reply.pieces) result = await nextTurn(read(piece))
  return result?.at(0) as T
}

async function ask(job: Job, signal: AbortSignal | undefined): Promise<Reply> {
  let worker: Worker | undefined
  try {
    worker = takeIdle() ?? startWorker()
    worker.ref()
    worker.postMessage(job)
    const [reply] = await once(worker, 'message', { signal })
    worker.unref()
    void takeIdle()?.terminate()
    idle = { worker, timer: setTimeout(() => takeIdle()?.terminate(), idleMs).unref() }
    return reply
  } catch (error) {
    void worker?.terminate()
    const isTooLarge = (error as NodeJS.ErrnoException).code === 'ERR_WORKER_OUT_OF_MEMORY'
    return isTooLarge ? { kind: 'error', error: new RangeError('the planner ran out of memory') } : { kind: 'unable' }
  }
}

function takeIdle(): Worker | undefined {
  const found = idle
  idle = undefined
  clearTimeout(found?.timer)
  return found?.worker
}

/** An import would read its files in libuv's thread pool, which a hung disk may have filled. `require` reads them in the thread. */
function startWorker(): Worker {
  const { Worker } = process.getBuiltinModule('node:worker_threads')
  const file = path.join(packageRoot(), 'dist/src/runtime/resources/planning/thread.js')
  return new Worker(`require(${JSON.stringify(file)})`, { eval: true })
}

export const realPlanner: Planner = { within, inThread }
