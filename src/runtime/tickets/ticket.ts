import type { Answered, DrainTicket, TicketState, WriteTicket } from '../../../gen/ticket.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import type { Assembly, ServedHost } from '../daemon/daemon.ts'
import { type Cib, type Grant, openWriter } from './cib.ts'

export interface TicketOptions {
  readonly addresses: ReadonlyMap<NodeId, string>
  /** Absent at an arbitrator, and at a site without a cluster. */
  readonly cib?: () => Cib
  /** How long an operator waits for the end of an election. */
  readonly patience: number
}

export type TicketStatus = {
  readonly ticket: string
  readonly leader: string | null
  readonly term: number
  readonly granted: boolean
  readonly state: string
  /** A revoke or a shutdown waits for the resources to stop. */
  readonly releasing: boolean
}

/** A `Result` of the spec. */
export type Answer = { readonly result: string; readonly owner?: string }

export interface Ticket {
  readonly status: () => TicketStatus
  readonly grant: (immediate: boolean) => Promise<Answer>
  readonly revoke: () => Promise<Answer>
  /** Resolves when the member may exit. */
  readonly shutDown: () => Promise<void>
}

/** After this long a revoke answers `Revoking`, and continues. */
const revokeMs = 60_000

/** Connects the machine of one ticket to the site's CIB and to operators. */
export function serveTicket(ticket: string, host: ServedHost, daemon: Assembly, options: TicketOptions): Ticket {
  const { clock } = daemon.system
  const state = (): TicketState => host.state()[0] as TicketState
  const nameOf = (id: NodeId): string => options.addresses.get(id) ?? String(id)
  const waiting = new Set<(answer?: Answer) => void>()
  let exit: (() => void) | undefined
  const writer =
    options.cib &&
    openWriter(ticket, {
      cib: options.cib,
      clock,
      log: text => daemon.log('cib', `${ticket}: ${text}`),
      report: status => host.hear(rec({ kind: 'SiteReported', status })),
      found: ({ term, expires }) =>
        host.hear(rec({ kind: 'GrantFound', term, validFor: Math.max(0, Math.floor(expires * 1000 - clock.wall())) })),
    })

  function write(wanted: Grant['state'], { term, validFor }: DrainTicket | WriteTicket): void {
    const { leader: owner, active, leaving } = state()
    const texts = {
      granted: 'granted here',
      standby: `waiting for its resources to stop${leaving ? ' (a second SIGTERM exits without a handover)' : ''}`,
      revoked: `not granted here; owner: ${owner === null ? 'none' : nameOf(owner)}`,
    }
    daemon.log('ticket', `${ticket}: ${texts[wanted]}, term ${term}`)
    const until = Math.floor(host.stepTime() + validFor)
    const expires = Math.floor((clock.wall() + until - clock.now()) / 1000)
    writer?.write({ state: wanted, owner, term, expires, until, awaited: active && wanted !== 'granted' })
  }

  const handlers: Readonly<Record<string, (signal: never) => void>> = {
    WriteTicket: (signal: WriteTicket) => write(signal.granted ? 'granted' : 'revoked', signal),
    DrainTicket: (signal: DrainTicket) => write('standby', signal),
    Answered: ({ result }: Answered) => {
      const answer = { result: result.kind, ...(result.kind === 'Redirect' && { owner: nameOf(result.owner) }) }
      for (const take of waiting) take(answer)
    },
    MayExit: () => exit?.(),
  }
  host.serve([
    {
      hears: kind => handlers[kind] as ((signal: Named) => void) | undefined,
      close: () => {
        for (const take of waiting) take()
        return writer?.close()
      },
    },
  ])

  /** The first of the `final` results, or `interim` after `ms`. Other results answer other operators. */
  function operate(signal: Named, final: readonly string[], interim: string, ms: number): Promise<Answer> {
    return new Promise(resolve => {
      const take = (answer?: Answer): void => {
        if (answer && !final.includes(answer.result)) return
        waiting.delete(take)
        cancel()
        resolve(answer ?? { result: interim })
      }
      const cancel = clock.after(ms, () => take())
      waiting.add(take)
      host.hear(signal)
    })
  }

  return {
    status: () => {
      const { leader, term, granted, phase, revoking, leaving } = state()
      const owner = leader === null ? null : nameOf(leader)
      return { ticket, leader: owner, term, granted, state: phase, releasing: revoking || leaving }
    },
    grant: immediate =>
      operate(
        rec({ kind: 'GrantTicket', immediate }),
        ['Success', 'Pending', 'Overgrant', 'NoSite', 'Revoking'],
        'More',
        options.patience,
      ),
    revoke: () => operate(rec({ kind: 'RevokeTicket' }), ['Success', 'Idle', 'Redirect'], 'Revoking', revokeMs),
    shutDown: () =>
      new Promise(resolve => {
        exit = resolve
        host.hear(rec({ kind: 'ShutDown' }))
      }),
  }
}
