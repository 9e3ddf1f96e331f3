import type { RunHandler as RunSignal } from '../../../gen/ticket/candidacy.ts'
import type { SeveralOwners } from '../../../gen/ticket/manual.ts'
import type { MembersForced } from '../../../gen/ticket/members/signals.ts'
import {
  type Answered,
  type ConsentAnswered,
  covers,
  type Declined,
  type DrainTicket,
  type StopNeed,
  type WriteTicket,
} from '../../../gen/ticket/messages.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import type { TicketConf } from '../../formats/booth/tickets.ts'
import type { Assembly, ServedHost } from '../daemon/daemon.ts'
import { tryToReport } from '../daemon/reporting.ts'
import { savedOn } from '../host/background-saves.ts'
import { awaitWithTimeout } from '../host/clock.ts'
import type { Log } from '../host/log.ts'
import { withReading } from '../host/readings.ts'
import type { Cib } from './cib.ts'
import { cibCalls } from './cib-calls.ts'
import type { MembersStatus } from './members/status.ts'
import type { Site } from './site.ts'
import { type Bid, type TicketStatus, ticketStatus } from './status.ts'
import { createTicketLog } from './ticket-log.ts'
import { type TicketView, viewOf } from './view.ts'

export interface TicketOptions {
  readonly addresses: ReadonlyMap<NodeId, string>
  /** Absent at an arbitrator, and at a site without a cluster. */
  readonly cib?: () => Cib
  /** The member is a resource of that cluster. */
  readonly floating?: boolean
  /** That cluster reports its need. */
  readonly measures?: boolean
  readonly handler?: RunHandler
  /** How many milliseconds a grant request waits for the end of an election. */
  readonly patience: number
}

interface HandlerCall {
  readonly ticket: string
  /** A program or a folder of programs, followed by the arguments. */
  readonly command: readonly string[]
  /** The end of the lease in seconds since 1970, or 0. */
  readonly expires: number
  readonly signal: AbortSignal
  /** For the trace. The code is `null` if a signal has ended a program. */
  readonly onExit?: (code: number | null) => void
}

/** Runs a ticket's `before-acquire-handler`. Resolves with the cause if it fails. */
export type RunHandler = (call: HandlerCall) => Promise<string | undefined>

/** A `Result` or an `Obstacle` of the spec, or `Released`, `Releasing`, or `NotStored` or `NotSaved` with its `cause`. */
export type Answer = {
  readonly result: string
  readonly owner?: string
  readonly cause?: string
  readonly unchanged?: true
}

export interface Ticket {
  readonly status: () => TicketStatus
  readonly grant: (immediate: boolean) => Promise<Answer>
  readonly revoke: () => Promise<Answer>
  readonly release: () => Promise<Answer>
  readonly confirmSiteOff: () => Promise<Answer>
  /** Whether the site's cluster may replace the CIB of this epoch by one with that need. */
  readonly consent: (need: StopNeed, epoch: number) => Promise<boolean>
  readonly forceMembers: () => Promise<Answer>
  readonly setBid: (bid: Bid | undefined) => Promise<Answer>
  readonly attributes: () => ReadonlyMap<string, string>
  /** Rejects when the site has too many. */
  readonly setAttribute: (name: string, value: string | undefined) => Promise<Answer>
  /** Resolves when the member may exit. */
  readonly shutDown: () => Promise<void>
}

/** After this long a revoke answers `Revoking`, and continues. */
const revokeMs = 60_000
/** The attributes have to fit into a cluster property. */
const maxAttributes = 128
const obstacles = [
  'NoBid',
  'NoQuorum',
  'HandlerFailed',
  'PrerequisiteFailed',
  'ModesDiffer',
  'StopsTooSlowly',
  'NotFloating',
  'SitesSilent',
]

/** Connects the machines of one ticket to the site's CIB, to its handler and to operators. */
export function serveTicket(
  { name: ticket, handler: command }: TicketConf,
  host: ServedHost,
  daemon: Assembly,
  options: TicketOptions & { readonly site: Site | undefined; readonly members: () => MembersStatus | null },
): Ticket {
  const { clock } = daemon.system
  const view = (): TicketView => viewOf(host)
  const nameOf = (id: NodeId): string => options.addresses.get(id) ?? String(id)
  const log: Log = (event, text, severity) => daemon.log(event, `${ticket}: ${text}`, severity)
  const ticketLog = createTicketLog(host, nameOf, log)
  const waiting = new Set<(answer?: Answer) => void>()
  const consents = new Map<(isGiven: boolean) => void, StopNeed>()
  const onWritten: (() => void)[] = []
  let exit: (() => void) | undefined
  let running: AbortController | undefined
  // A host accepts no signal before its first step, which waits for the member's other services.
  let begin = (): void => undefined
  const ready = new Promise<void>(resolve => (begin = resolve))

  function deadlineOf(timer: string): number | null {
    const left = view().manual ? undefined : host.left(0, rec({ kind: timer }))
    return left === undefined ? null : Math.floor(clock.wall() + left)
  }

  async function runHandler({ run }: RunSignal): Promise<void> {
    running = new AbortController()
    const expires = Math.floor((deadlineOf('expires') ?? 0) / 1000)
    const exits: number[] = []
    const onExit = (code: number | null): void => void exits.push(code ?? -1)
    const failure = await options.handler?.({ ticket, command, expires, signal: running.signal, onExit })
    ticketLog.handled(failure)
    host.sendSignal(
      withReading(rec({ kind: 'HandlerEnded', run, passed: failure === undefined }), 'handler', { exits }),
    )
  }

  const notSaved = (): Answer => ({ result: 'NotSaved', cause: host.disk.failure() ?? '' })

  function answer(given: Answer): void {
    const asked = [...waiting]
    host.disk.whenSaved(isSaved => {
      for (const take of asked) take(isSaved ? given : notSaved())
    })
  }

  const handlers: Readonly<Record<string, (signal: never) => void>> = {
    WriteTicket: (signal: WriteTicket) => ticketLog.write(signal.granted ? 'granted' : 'revoked', signal.term),
    DrainTicket: (signal: DrainTicket) => ticketLog.write('standby', signal.term),
    Answered: ({ result }: Answered) =>
      answer({ result: result.kind, ...(result.kind === 'Redirect' && { owner: nameOf(result.owner) }) }),
    Declined: ({ obstacle }: Declined) => answer({ result: obstacle.kind, cause: ticketLog.obstacleText(obstacle) }),
    MembersUnsettled: () => answer({ result: 'MembersUnsettled' }),
    MembersForced: ({ missing, wasDue }: MembersForced) =>
      answer(
        missing.size === 0
          ? { result: wasDue ? 'Forced' : 'Unchanged' }
          : { result: 'SitesMissing', cause: missing.items.map(nameOf).join(', ') },
      ),
    HandGrantFound: () =>
      log('cib', 'it was granted by hand. Unless this site gets a lease within expire, its resources stop', 'warning'),
    RevokeCompleted: () => answer({ result: 'Revoked' }),
    HoldEnded: () => answer({ result: 'HoldEnded' }),
    ConsentAnswered: ({ need, isGiven }: ConsentAnswered) => {
      for (const [resolve, asked] of consents)
        if (covers(need, asked) && consents.delete(resolve)) host.disk.whenSaved(isSaved => resolve(isGiven && isSaved))
    },
    HandedOver: () => answer({ result: 'Released' }),
    SeveralOwners: ({ owners }: SeveralOwners) => ticketLog.severalOwners(owners.items),
    RunHandler: (signal: RunSignal) => void runHandler(signal),
    KillHandler: () => running?.abort(),
    // `close` waits for the call in progress.
    WritesDone: () => exit?.(),
  }
  host.serve([
    {
      handlerFor: kind => handlers[kind] as ((signal: Named) => void) | undefined,
      observe: step => {
        begin()
        if (onWritten.length > 0 && view().writer.committed) for (const resolve of onWritten.splice(0)) resolve()
        tryToReport(log, () => ticketLog.observe(step))
      },
      close: () => {
        begin()
        for (const take of waiting) take()
        for (const resolve of consents.keys()) resolve(false)
        running?.abort()
      },
    },
  ])
  if (options.cib)
    host.serve([cibCalls(ticket, host, { cib: options.cib, clock, log: text => log('cib', text, 'warning') })])
  options.site?.attach(ticket, host)
  void ready
    .then(importAttributes)
    .catch((error: Error) => log('cib', `its attributes cannot be read: ${error.message}`, 'warning'))

  async function importAttributes(): Promise<void> {
    for (const [name, value] of (await options.cib?.().attributes?.(ticket))?.slice(0, maxAttributes) ?? [])
      if (!view().candidacy.attributes.has(name)) host.sendSignal(rec({ kind: 'SetAttribute', name, value }))
  }

  /** Sends an operator's command. Resolves with the first `final` result, or after `ms` with `Pending` if that has come, and else with `interim`. */
  function sendCommand(signal: Named, final: readonly string[], interim: string, ms: number): Promise<Answer> {
    let latest = interim
    return new Promise(resolve => {
      const take = (given?: Answer): void => {
        if (given?.result === 'Pending') latest = given.result
        if (given && ![...final, 'NotSaved'].includes(given.result)) return
        waiting.delete(take)
        cancel()
        resolve(given ?? { result: latest })
      }
      const cancel = clock.after(ms, () => take())
      waiting.add(take)
      host.sendSignal(signal)
    })
  }

  async function set(signal: Named): Promise<Answer> {
    host.sendSignal(signal)
    return (await savedOn(host.disk)) ? stored() : notSaved()
  }

  /** A floating member keeps its settings in the cluster, so a change succeeds only once it is there. */
  async function stored(): Promise<Answer> {
    const cause = await options.site?.refresh()
    return options.floating && cause !== undefined ? { result: 'NotStored', cause } : { result: 'Success' }
  }

  /** A floating member stores the outcome first. Otherwise its successor would act on the previous command. */
  const whenStored = (given: Answer): Answer | Promise<Answer> =>
    given.result === 'Success' && options.floating ? stored() : given

  const status = (): TicketStatus =>
    ticketStatus(view(), {
      ticket,
      self: host.node.self,
      hasCib: options.cib !== undefined,
      nameOf,
      deadlineOf,
      obstacle: ticketLog.obstacle(),
      members: options.members(),
    })

  /** A grant is done only when it is in the CIB. */
  async function grant(immediate: boolean): Promise<Answer> {
    const signal = rec({ kind: 'GrantTicket', immediate })
    const given = await sendCommand(signal, granting, 'More', options.patience).then(whenStored)
    if (given.result === 'More' && options.measures && !view().manual && !view().measured)
      return { result: 'NoCluster' }
    if (given.result !== 'Success') return given
    const written = new Promise<void>(resolve => onWritten.push(resolve))
    if (!status().committed) await awaitWithTimeout(clock, options.patience, written)
    return status().committed ? given : { result: 'NotWritten' }
  }

  function consent(need: StopNeed, epoch: number): Promise<boolean> {
    return new Promise(resolve => {
      consents.set(resolve, need)
      host.sendSignal(rec({ kind: 'AskConsent', need, epoch }))
    })
  }

  const granting = ['Success', 'Overgrant', 'NoSite', 'Revoking', 'MembersUnsettled', ...obstacles]
  return {
    status,
    grant,
    consent,
    confirmSiteOff: async () => {
      const { leader, members, state, granted } = status()
      if (state === 'Leader' && !granted)
        return {
          result: 'Refused',
          cause:
            'this site waits for an answer, and knows of no hold. If the other site is off, use muster ticket grant --immediate',
        }
      if (leader !== null && members && !members.silent.includes(leader))
        return {
          result: 'Refused',
          cause: `its owner ${leader} has answered recently. If it is off, repeat this when muster ticket list shows no answer from it`,
        }
      const final = ['HoldEnded', 'Overgrant', 'Redirect']
      const given = await sendCommand(rec({ kind: 'ConfirmSiteOff' }), final, 'Redirect', revokeMs)
      return given.result === 'Redirect' ? { ...given, result: 'HoldRemains' } : given
    },
    revoke: async () => {
      const final = ['Revoked', 'Idle', 'Redirect', 'NoQuorum']
      const given = await sendCommand(rec({ kind: 'RevokeTicket' }), final, 'Revoking', revokeMs)
      if (given.result !== 'Revoked') return given
      // The revoke of an automatic ticket need not be stored first, since a majority of members knows of it.
      return view().manual ? whenStored({ result: 'Success' }) : { result: 'Success' }
    },
    release: () =>
      sendCommand(rec({ kind: 'ReleaseTicket' }), ['Released', 'Idle', 'Redirect', 'NoTaker'], 'Releasing', revokeMs),
    forceMembers: async () => {
      const given = await sendCommand(
        rec({ kind: 'ForceMembers' }),
        ['Forced', 'Unchanged', 'SitesMissing'],
        'More',
        options.patience,
      )
      if (given.result === 'Unchanged') return { result: 'Success', unchanged: true }
      return given.result === 'Forced' ? stored() : given
    },
    setBid: bid => set(rec({ kind: 'SetBid', bid: bid ? rec({ ...bid }) : null })),
    attributes: () => new Map(view().candidacy.attributes),
    setAttribute: async (name, value) => {
      const { attributes } = view().candidacy
      if (value !== undefined && attributes.size >= maxAttributes && !attributes.has(name))
        throw new Error(`${ticket} has ${maxAttributes} attributes already`)
      const done = await set(rec({ kind: 'SetAttribute', name, value: value ?? null }))
      await options
        .cib?.()
        .setAttribute?.(ticket, name, value)
        .catch((error: Error) => log('cib', `its attribute ${name} is not in the CIB: ${error.message}`, 'warning'))
      return done
    },
    shutDown: () =>
      new Promise(resolve => {
        exit = resolve
        host.sendSignal(rec({ kind: 'ShutDown' }))
      }),
  }
}
