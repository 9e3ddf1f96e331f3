import { recent } from '../../../../gen/ticket/ticket.ts'
import type { Clock } from '../../host/clock.ts'
import { sizes, staleTimestamp } from '../wire.ts'
import { type ClientRequest, isMutation } from './requests.ts'

interface AccessOptions {
  /** Whether there is an `authfile`. If so, the MAC of each request has already been verified. */
  readonly keyed: boolean
  readonly tls: boolean
  /** Seconds. */
  readonly maxtimeskew: number
}

/** Where a connection comes from: this member's own host, the address of another member, or anywhere else. */
export type Origin = 'local' | 'member' | 'remote'

/** Returns the reason if a request is refused. The reasons are a small fixed set. */
type Authoriser = (request: ClientRequest, bytes: Buffer, origin: Origin) => string | undefined

/** The size of the replay cache. With more changes than this within twice `maxtimeskew`, the oldest could be replayed. */
const replayCacheSize = 10_000

/** Authorises requests. A client may do no more than it could by posing as a member. */
export function createAuthoriser(
  { keyed, tls, maxtimeskew }: AccessOptions,
  { wall }: Pick<Clock, 'wall'>,
): Authoriser {
  const seen = new Set<string>()
  return (request, bytes, origin) => {
    if (tls && isMutation(request) && !keyed) return 'with --tls, changes need an authfile, or muster ticket'
    // A request does not name its member, so one that crossed the network could be replayed at another.
    if (tls && origin !== 'local' && (isMutation(request) || !keyed))
      return "with --tls, it must come from the member's own host"
    if (!keyed)
      return isMutation(request) && origin === 'remote'
        ? "without an authfile, changes must come from a member's address"
        : undefined
    if (!recent(request.stamp.seconds, Math.floor(wall() / 1000), maxtimeskew)) return staleTimestamp
    if (!isMutation(request)) return undefined
    // The last four bytes are padding, which nothing authenticates.
    const mac = bytes.toString('latin1', bytes.length - sizes.mac, bytes.length - 4)
    if (seen.has(mac)) return 'it is a replay'
    seen.add(mac)
    if (seen.size > replayCacheSize) seen.delete(seen.values().next().value as string)
    return undefined
  }
}
