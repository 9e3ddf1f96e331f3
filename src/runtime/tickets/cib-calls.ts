import {
  type NodeAbsence,
  needsSave,
  saveTimeout,
  type WriteCib,
  type WriteOutcome,
} from '../../../gen/ticket/cib-writer.ts'
import { rec } from '../../core/value.ts'
import type { ServedHost } from '../daemon/daemon.ts'
import type { Service } from '../daemon/service.ts'
import { savedOn } from '../host/background-saves.ts'
import { awaitWithTimeout, type Clock } from '../host/clock.ts'
import type { Cib, Grant } from './cib.ts'
import { viewOf } from './view.ts'

interface CibCallOptions {
  /** Called each time, since a node's state folder may be created after the member starts. */
  readonly cib: () => Cib
  readonly clock: Clock
  readonly log: (text: string) => void
}

const states = { Granted: 'granted', Standby: 'standby', Revoked: 'revoked' } as const

export const absenceTexts: Readonly<Record<NodeAbsence, string>> = {
  ExitedUncleanly: 'its cluster node has exited without a clean shutdown, so resources of the ticket may be active',
  LeftActive: 'its cluster node was shut down and left resources of the ticket active, as in maintenance mode',
  LeftOthers: 'its cluster node was shut down',
  SiteDown: 'all nodes of its cluster were shut down',
  NeverReached: 'no cluster node is running there',
}

/** Makes the calls that the machine `TicketWriter` asks for, and gives it their outcomes. */
export function cibCalls(ticket: string, host: ServedHost, { cib, clock, log }: CibCallOptions): Service {
  let call: Promise<void> = Promise.resolve()
  let lease: Pick<Grant, 'until' | 'expires'> = { until: 0, expires: 0 }
  let failure: string | undefined

  async function read(): Promise<void> {
    try {
      const grant = await cib().read?.(ticket)
      const validFor = grant && Math.max(0, Math.floor(grant.expires * 1000 - clock.wall()))
      if (grant) host.sendSignal(rec({ kind: 'GrantFound', term: grant.term, validFor }))
    } catch (error) {
      log(`the CIB cannot be read: ${(error as Error).message}`)
    }
    host.sendSignal(rec({ kind: 'CibRead' }))
  }

  function leaseOf(validFor: number): typeof lease {
    if (viewOf(host).manual) return { until: Number.POSITIVE_INFINITY, expires: 0 }
    const until = Math.floor(host.stepTime() + validFor)
    return { until, expires: Math.floor((clock.wall() + until - clock.now()) / 1000) }
  }

  async function write({ entry, owner, term, validFor, repeated, observe, sparesHandGrant }: WriteCib): Promise<void> {
    // A cluster recognises a repeated write by its exact times.
    if (!repeated) lease = leaseOf(validFor)
    const grant: Grant = {
      ...lease,
      state: states[entry],
      owner,
      term,
      awaited: observe,
      ...(sparesHandGrant && { sparesHandGrant }),
    }
    let outcome: WriteOutcome = rec({ kind: 'WriteFailed' })
    let cause: string | undefined
    try {
      if (needsSave(entry) && !(await awaitWithTimeout(clock, saveTimeout, savedOn(host.disk))))
        throw new Error('the grant is not saved yet')
      const call = (): Promise<WriteOutcome> => cib().write(ticket, grant)
      outcome = await (host.witness?.ticketWrite(clock.now, call) ?? call())
    } catch (error) {
      cause = (error as Error).message
    }
    host.sendSignal(rec({ kind: 'CibWritten', outcome }))
    const { absence } = viewOf(host).writer
    logChange(cause ?? (absence ? absenceTexts[absence] : undefined))
  }

  function logChange(cause: string | undefined): void {
    if (cause !== failure) log(cause ? `the CIB write failed and is repeated: ${cause}` : 'the CIB write succeeded')
    failure = cause
  }

  return {
    handlerFor: kind => {
      if (kind === 'ReadCib') return () => (call = read())
      return kind === 'WriteCib' ? signal => (call = write(signal as WriteCib)) : undefined
    },
    close: () => call,
  }
}
