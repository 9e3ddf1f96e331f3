import type { Clock } from '../host/clock.ts'
import { rateLimitedWarn } from '../host/rate-limit.ts'
import type { Arrival } from './delivery.ts'

/** After a restart or a change of the key, a peer's datagrams may fail for a moment. */
const patienceMs = 5_000
const mostSources = 256

/** Returns a function that is told of each datagram, and warns of an address from which none is authentic for a while. */
export function keyWatch(
  log: (text: string) => void,
  clock: Pick<Clock, 'now'>,
): (source: string, arrival: Arrival) => void {
  const warn = rateLimitedWarn(log, clock)
  const failingSince = new Map<string, number>()
  return (source, arrival) => {
    if (arrival !== 'not authentic' && arrival !== 'unknown key') return void failingSince.delete(source)
    const [since, now] = [failingSince.get(source), clock.now()]
    if (since !== undefined && now - since < patienceMs) return
    if (failingSince.size >= mostSources) failingSince.clear()
    failingSince.set(source, now)
    if (since !== undefined)
      warn('key', `cannot authenticate the packets from ${source}: compare the authkey and the crypto settings`)
  }
}
