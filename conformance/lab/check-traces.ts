import { once } from 'node:events'
import { Worker } from 'node:worker_threads'
import type { Judgement } from '../checker/traces/judgement.ts'

export interface CheckRequest {
  readonly files: readonly string[]
  /** Some nodes ran corosync between a stop and their next start. */
  readonly mixed: boolean
  /** A folder of specs, in place of the shipped ones. */
  readonly spec?: string
}

let thread: Worker | undefined
let latest: Promise<unknown> = Promise.resolve()

/** Checks traces. One thread keeps the specs loaded, while the main thread serves the labs that still run. */
export function checkTraces(request: CheckRequest): Promise<Judgement> {
  const judgement = latest.then(() => askThread(request))
  latest = judgement.catch(() => {
    thread = undefined
  })
  return judgement
}

async function askThread(request: CheckRequest): Promise<Judgement> {
  thread ??= new Worker(new URL('./checker-thread.js', import.meta.url))
  thread.ref()
  thread.postMessage(request)
  const [judgement] = await once(thread, 'message')
  thread.unref()
  return judgement
}
