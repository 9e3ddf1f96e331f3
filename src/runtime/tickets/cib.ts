import type { SiteStatus } from '../../../gen/ticket.ts'
import type { Clock } from '../host/clock.ts'

/** What a site writes to its CIB about one ticket. */
export interface Grant {
  /** In standby the resources stop without the loss policy, and the lease still runs. */
  readonly state: 'granted' | 'standby' | 'revoked'
  readonly owner: number | null
  readonly term: number
  /** The end of the lease in seconds since 1970, and in milliseconds on the machine's monotonic clock: 0 and infinite if manual. */
  readonly expires: number
  readonly until: number
  /** Whether the member waits for the resources to stop. */
  readonly awaited: boolean
}

/** `Active`: the write is done, and the resources are not known to have stopped. */
export type Written = SiteStatus | 'Active'

/** What a site's cluster says of itself. */
export type Survey = {
  /** A `Partition` of the spec. */
  readonly partition: {
    readonly members: readonly number[]
    readonly configured: readonly number[]
    readonly quorate: boolean
    readonly fencing: boolean
  }
  /** The granted tickets, with the milliseconds left of each lease if it tells them. */
  readonly grants: Readonly<Record<string, number | null>>
  /** Those that `store` has set. */
  readonly properties: Readonly<Record<string, string>>
}

/** The cluster of a site. Calls reject when they fail. */
export interface Cib {
  readonly write: (ticket: string, grant: Grant) => Promise<Written>
  /** The grant that the CIB has, if any. */
  readonly read?: (ticket: string) => Promise<Pick<Grant, 'term' | 'expires'> | undefined>
  /** boothd keeps the attributes of a site in the ticket's state, so either can take over from the other. */
  readonly attributes?: (ticket: string) => Promise<readonly (readonly [string, string])[]>
  readonly setAttribute?: (ticket: string, name: string, value: string | undefined) => Promise<void>
  readonly survey?: () => Promise<Survey>
  /** Sets a cluster property. */
  readonly store?: (name: string, value: string) => Promise<unknown>
  /** A cluster that restarts forgets a grant, so it is repeated after this many milliseconds. */
  readonly repeats?: number
}

export interface WriterOptions {
  /** Asked at each call: a node's state folder may be created after the member starts. */
  readonly cib: () => Cib
  readonly clock: Clock
  readonly log: (text: string) => void
  /** Nothing is read or written before this resolves. */
  readonly ready?: Promise<void>
  /** Without it, the CIB is not read. */
  readonly found?: (grant: Pick<Grant, 'term' | 'expires'>) => void
  readonly report: (status: SiteStatus) => void
}

export interface Writer {
  readonly write: (grant: Grant) => void
  /** Whether the last write that succeeded was a grant. */
  readonly isGranted: () => boolean
  /** Resolves when the latest write has been attempted. */
  readonly close: () => Promise<void>
}

const retryMs = 500

/**
 * Reads the ticket from the CIB, then keeps the CIB at the latest write: one call at a time, repeated until it succeeds and, where that
 * is awaited, the resources have stopped. `CibWriter` in spec/models/sites.mu is its model.
 */
export function openWriter(ticket: string, { cib, clock, log, ready, found, report }: WriterOptions): Writer {
  let latest: Grant | undefined
  let attempted: Grant | undefined
  let queue: Promise<void> = ready ? ready.then(read) : read()
  let cancel: (() => void) | undefined
  let failure: string | undefined
  let grants = 0
  let written: Grant['state'] | undefined
  let closed = false

  async function read(): Promise<void> {
    try {
      const grant = found && (await cib().read?.(ticket))
      if (grant) found?.(grant)
    } catch (error) {
      log(`the CIB cannot be read: ${(error as Error).message}`)
    }
  }

  function write(grant: Grant): void {
    latest = grant
    if (grant.state === 'granted') grants++
    cancel?.()
    queue = queue.then(async () => {
      if (!latest || latest === attempted) return
      const next = latest
      attempted = next
      const pause = await attempt(next).catch((error: Error) => failed(error.message))
      if (pause !== undefined && latest === next && !closed) cancel = clock.after(pause, () => write({ ...next }))
    })
  }

  /** Resolves with the time until the next attempt, if one is due. */
  async function attempt(wanted: Grant): Promise<number | undefined> {
    const [target, before] = [cib(), grants]
    const revoked: Grant = { ...wanted, state: 'revoked' }
    const grant = wanted.until > clock.now() ? wanted : revoked
    let status = await target.write(ticket, grant)
    if (grant.state === 'standby' && status === 'AllStopped') status = await target.write(ticket, revoked)
    // A grant in the meantime outdates the answer.
    if (wanted.awaited && status !== 'Active' && grants === before) report(status)
    if (status === 'NodeShutDown') return failed('no cluster node is running there')
    if (failure !== undefined) log('the CIB write succeeded')
    failure = undefined
    written = grant.state
    if (wanted.state === 'granted') return target.repeats
    return wanted.awaited && status === 'Active' ? retryMs : undefined
  }

  function failed(why: string): number {
    if (why !== failure) log(`the CIB write failed and is repeated: ${why}`)
    failure = why
    return retryMs
  }

  return {
    write,
    isGranted: () => written === 'granted',
    close: () => {
      closed = true
      cancel?.()
      return queue
    },
  }
}
