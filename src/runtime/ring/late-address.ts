import type { Clock } from '../host/clock.ts'
import type { Log } from '../host/log.ts'
import type { Datagrams } from './datagrams.ts'
import { type Endpoint, endpoint } from './sockets.ts'

const retryMs = 1000

/** A socket that waits for its address. IP_FREEBIND would need koffi, and would not tell when to read the interface's MTU. */
export interface Waiting {
  /** The subject of the log's lines, such as `link 1`. */
  readonly what: string
  readonly address: string | undefined
  readonly clock: Pick<Clock, 'after'>
  readonly log: Log
}

/** Whether a bind has failed because the machine lacks the address, or the interface that its zone names. */
export function isMissingAddress(error: unknown): boolean {
  const { code, address } = error as { readonly code?: string; readonly address?: string }
  return code === 'EADDRNOTAVAIL' || (address?.includes('%') === true && (code === 'ENODEV' || code === 'EINVAL'))
}

/** Repeats `bind` until it succeeds. Returns a function that ends the attempts, and resolves with the result if there is one. */
export function bindLater<Bound>(
  bind: () => Promise<Bound>,
  { what, address, clock, log }: Waiting,
): () => Promise<Bound | undefined> {
  let attempt: Promise<Bound | undefined> = Promise.resolve(undefined)
  let cancel: (() => void) | undefined
  let reported: string | undefined
  function schedule(): void {
    cancel = clock.after(retryMs, () => {
      attempt = bind().then(succeeded, failed)
    })
  }
  function succeeded(bound: Bound): Bound {
    log('link', `${what} has its address ${address} now`)
    return bound
  }
  function failed(error: Error): undefined {
    if (!isMissingAddress(error) && error.message !== reported) log('link', `${what}: ${error.message}`, 'error')
    reported = error.message
    if (cancel) schedule()
  }
  log('link', `${what} waits for the address ${address}, which this machine does not have`, 'warning')
  schedule()
  return () => {
    cancel?.()
    cancel = undefined
    return attempt
  }
}

/** An endpoint that loses all datagrams until `bind` succeeds, as a network that is down does. */
export function lateEndpoint(
  bind: () => Promise<Endpoint>,
  addresses: Endpoint['addresses'],
  waiting: Waiting,
): Endpoint {
  const unbound = new Error(`${waiting.what} has no address`)
  let bound: Datagrams | undefined
  let receive: Parameters<Datagrams['listen']>[0] | undefined
  const stop = bindLater(async () => {
    const { socket, datagrams } = await bind()
    // Such an error concerns one datagram, and must not end the process.
    socket?.on('error', () => undefined)
    datagrams.listen((datagram, source) => receive?.(datagram, source))
    bound = datagrams
    return datagrams
  }, waiting)
  const datagrams: Datagrams = {
    send: (datagram, address, onSent) => (bound ? bound.send(datagram, address, onSent) : onSent(unbound)),
    listen: onDatagram => {
      receive = onDatagram
    },
    close: async () => (await stop())?.close(),
  }
  return endpoint({ datagrams }, addresses)
}
