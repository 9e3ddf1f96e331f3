import { MessageChannel, type MessagePort, receiveMessageOnPort, Worker } from 'node:worker_threads'
import type { ScoutPort } from '../explore/packed/scout.ts'
import type { Source } from '../spec-loader/load.ts'

export interface ScoutData {
  readonly sources: readonly Source[]
  readonly model: string
  readonly port: MessagePort
}

export interface Scout extends ScoutPort {
  readonly close: () => void
}

/** A shorter search would end before the scout has loaded the specs. */
const startAfterMs = 100

/** Creates the scout for a model of these specs. If its thread runs out of memory, the search only gets slower. */
export function scoutOf(sources: readonly Source[], model: string): Scout {
  const { port1: own, port2: port } = new MessageChannel()
  const startAt = Date.now() + startAfterMs
  let worker: Worker | undefined
  const start = (): Worker =>
    new Worker(new URL('./scout-worker.js', import.meta.url), {
      workerData: { sources, model, port } satisfies ScoutData,
      transferList: [port],
    }).on('error', (error: NodeJS.ErrnoException) => {
      if (error.code !== 'ERR_WORKER_OUT_OF_MEMORY') throw error
    })
  return {
    batchSize: 256,
    send: request => own.postMessage(request),
    receive: () => {
      if (Date.now() >= startAt) worker ??= start()
      return receiveMessageOnPort(own)?.message
    },
    close: () => {
      own.close()
      void worker?.terminate()
    },
  }
}
