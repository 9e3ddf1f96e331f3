import { fork } from 'node:child_process'
import { once } from 'node:events'
import { type Crowd, type CrowdOptions, startCrowd } from './crowd.ts'

/** A crowd in a process of its own. Its `stop` is kill -9. */
export interface ForkedCrowd extends Crowd {
  /** SIGSTOP: its satellites no longer read. */
  readonly pause: () => void
}

interface Call {
  readonly number: number
  readonly method: keyof Crowd | 'start'
  readonly given: readonly unknown[]
}

/** Real satellites have their own processors. These share the parents', so the flags reduce the cost of garbage collection. */
const nodeFlags = ['--single-threaded-gc', '--min-semi-space-size=32', '--max-semi-space-size=32']

export async function forkCrowd(options: CrowdOptions): Promise<ForkedCrowd> {
  const child = fork(import.meta.filename, { execArgv: nodeFlags })
  const exited = once(child, 'exit')
  const waiting = new Map<number, (result: never) => void>()
  let calls = 0
  child.on('message', ({ number, result }: { readonly number: number; readonly result: never }) => {
    waiting.get(number)?.(result)
    waiting.delete(number)
  })
  const call = <T>(method: Call['method'], ...given: readonly unknown[]) =>
    new Promise<T>((resolve, reject) => {
      waiting.set(++calls, resolve)
      child.send({ number: calls, method, given } satisfies Call, error => error && reject(error))
    })
  await Promise.race([call('start', options), exited.then(() => Promise.reject(new Error('the satellites exited')))])
  return {
    parents: () => call('parents'),
    members: () => call('members'),
    received: () => call('received'),
    send: (id, text) => call('send', id, text),
    pause: () => void child.kill('SIGSTOP'),
    stop: async () => {
      child.kill('SIGKILL')
      await exited
    },
  }
}

if (process.argv[1] === import.meta.filename) {
  let crowd: Crowd
  process.on('disconnect', () => process.exit())
  process.on('message', async ({ number, method, given }: Call) => {
    if (method === 'start') crowd = await startCrowd(given[0] as CrowdOptions)
    const result = method === 'start' ? null : await Reflect.apply(crowd[method], crowd, given)
    process.send?.({ number, result })
  })
}
