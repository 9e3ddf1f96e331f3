import type { Process } from '../world.ts'

/** The size of libuv's pool, which makes all calls to the file system that a daemon does not wait for. */
const threads = 4

interface Pool {
  busy: number
  readonly waiting: (() => void)[]
}

const pools = new WeakMap<Process, Pool>()

/** Runs `call` on a thread of the process's pool, as soon as one is free. */
export async function inPool(process: Process, call: () => Promise<void>): Promise<void> {
  const pool = pools.get(process) ?? { busy: 0, waiting: [] }
  pools.set(process, pool)
  if (pool.busy < threads) pool.busy++
  else await new Promise<void>(resolve => pool.waiting.push(resolve))
  try {
    await call()
  } finally {
    const next = pool.waiting.shift()
    if (next) next()
    else pool.busy--
  }
}
