import type { RunHandler as RunSignal } from '../../../gen/ticket/candidacy.ts'
import type { SeveralOwners } from '../../../gen/ticket/manual.ts'
import type { Answered, Declined, DrainTicket, WriteTicket } from '../../../gen/ticket.ts'
import type { Named, NodeId } from '../../core/machine.ts'
import { rec } from '../../core/value.ts'
import type { Assembly, ServedHost } from '../daemon/daemon.ts'
import { type Cib, type Grant, openWriter } from './cib.ts'
import { surveyMs } from './configure.ts'
import { narration } from './narration.ts'
import type { Site } from './site.ts'
import { type TicketView, viewOf } from './view.ts'

export interface TicketOptions {
  readonly addresses: ReadonlyMap<NodeId, string>
  /** Absent at an arbitrator, and at a site without a cluster. */
  readonly cib?: () => Cib
  /** The member is a resource of that cluster. */
  readonly floating?: boolean
  readonly handler?: RunHandler
  /** How long an operator waits for the end of an election. */
  readonly patience: number
}

export interface HandlerCall {
  readonly ticket: string
  /** The end of the lease in seconds since 1970, or 0. */
  readonly expires: number
  readonly signal: AbortSignal
}

/** Runs a ticket's `before-acquire-handler`. Resolves with why it failed, if it did. */
export type RunHandler = (call: HandlerCall) => Promise<string | undefined>

export type Bid = { readonly value: number; readonly failback: boolean }

export type TicketStatus = {
  readonly ticket: string
  readonly leader: string | null
  readonly term: number
  readonly granted: boolean
  readonly state: string
  /** A revoke, a release or a shutdown waits for the resources to stop. */
  readonly releasing: boolean
  readonly manual: boolean
  readonly revoked: boolean
  /** The end of the owner's lease as this member knows it, in milliseconds since 1970. */
  readonly expires: number | null
  /** Until when a grant waits for a site that does not answer, likewise. */
  readonly pendingUntil: number | null
  /** It is granted here, and the CIB has that, or there is no CIB. */
  readonly committed: boolean
  /** Further sites that have a manual ticket. */
  readonly otherOwners: readonly string[]
  readonly bid: Bid | null
  /** Why this site would not take the ticket in an election. */
  readonly obstacle: string | null
}

/** A `Result` or an `Obstacle` of the spec, or `Released`, `Releasing`, or `NotStored` with its `cause`. */
export type Answer = { readonly result: string; readonly owner?: string; readonly cause?: string }

export interface Ticket {
  readonly status: () => TicketStatus
  readonly grant: (immediate: boolean) => Promise<Answer>
  readonly revoke: () => Promise<Answer>
  readonly release: () => Promise<Answer>
  readonly setBid: (bid: Bid | undefined) => Promise<Answer>
  readonly attributes: () => ReadonlyMap<string, string>
  /** Rejects when the site has too many. */
  readonly setAttribute: (name: string, value: string | undefined) => Promise<Answer>
  /** Resolves when the member may exit. */
  readonly shutDown: () => Promise<void>
}

/** After this long a revoke answers `Revoking`, and continues. */
const revokeMs = 60_000
/** They have to fit into a cluster property. */
export const mostAttributes = 128
const obstacles = ['NoBid', 'NoQuorum', 'HandlerFailed', 'PrerequisiteFailed']

/** Connects the machines of one ticket to the site's CIB, to its handler and to operators. */
export function serveTicket(
  ticket: string,
  host: ServedHost,
  daemon: Assembly,
  options: TicketOptions & { readonly site: Site | undefined },
): Ticket {
  const { clock } = daemon.system
  const view = (): TicketView => viewOf(host)
  const nameOf = (id: NodeId): string => options.addresses.get(id) ?? String(id)
  const log = (event: string, text: string): void => daemon.log(event, `${ticket}: ${text}`)
  const story = narration(host, nameOf, log)
  const waiting = new Set<(answer?: Answer) => void>()
  let exit: (() => void) | undefined
  let running: AbortController | undefined
  let cancelSearch: (() => void) | undefined
  let closed = false
  // A host takes no signal before its first step, which waits for the member's other services.
  let begin = (): void => undefined
  const ready = new Promise<void>(resolve => (begin = resolve))
  const writer =
    options.cib &&
    openWriter(ticket, {
      cib: options.cib,
      clock,
      ready,
      log: text => log('cib', text),
      report: status => host.hear(rec({ kind: 'SiteReported', status })),
      ...(!options.floating && {
        found: ({ term, expires }) =>
          host.hear(
            rec({ kind: 'GrantFound', term, validFor: Math.max(0, Math.floor(expires * 1000 - clock.wall())) }),
          ),
      }),
    })

  function endOf(timer: string): number | null {
    const left = view().manual ? undefined : host.left(0, rec({ kind: timer }))
    return left === undefined ? null : Math.floor(clock.wall() + left)
  }

  function write(wanted: Grant['state'], { term, validFor }: DrainTicket | WriteTicket): void {
    const { owners, active, manual } = view()
    story.write(wanted, term)
    const until = manual ? Number.POSITIVE_INFINITY : Math.floor(host.stepTime() + validFor)
    const expires = manual ? 0 : Math.floor((clock.wall() + until - clock.now()) / 1000)
    const awaited = active && wanted !== 'granted'
    writer?.write({ state: wanted, owner: owners[0] ?? null, term, expires, until, awaited })
  }

  async function runHandler({ run }: RunSignal): Promise<void> {
    running = new AbortController()
    const expires = Math.floor((endOf('expires') ?? 0) / 1000)
    const failure = await options.handler?.({ ticket, expires, signal: running.signal })
    story.handled(failure)
    host.hear(rec({ kind: 'HandlerEnded', run, passed: failure === undefined }))
  }

  function answer(given: Answer): void {
    for (const take of waiting) take(given)
  }

  const handlers: Readonly<Record<string, (signal: never) => void>> = {
    WriteTicket: (signal: WriteTicket) => write(signal.granted ? 'granted' : 'revoked', signal),
    DrainTicket: (signal: DrainTicket) => write('standby', signal),
    Answered: ({ result }: Answered) =>
      answer({ result: result.kind, ...(result.kind === 'Redirect' && { owner: nameOf(result.owner) }) }),
    Declined: ({ obstacle }: Declined) => answer({ result: obstacle.kind, cause: story.obstacleText(obstacle) }),
    RevokeCompleted: () => answer({ result: 'Revoked' }),
    HandedOver: () => answer({ result: 'Released' }),
    SeveralOwners: ({ owners }: SeveralOwners) => story.severalOwners(owners.items),
    RunHandler: (signal: RunSignal) => void runHandler(signal),
    KillHandler: () => running?.abort(),
    MayExit: () => exit?.(),
  }
  host.serve([
    {
      hears: kind => handlers[kind] as ((signal: Named) => void) | undefined,
      observe: step => {
        begin()
        story.observe(step)
      },
      close: () => {
        begin()
        for (const take of waiting) take()
        closed = true
        cancelSearch?.()
        running?.abort()
        return writer?.close()
      },
    },
  ])
  options.site?.attach(ticket, host)
  void ready
    .then(importAttributes)
    .catch((error: Error) => log('cib', `its attributes cannot be read: ${error.message}`))

  if (host.node.stack.name === 'ManualMember' && !options.floating) void ready.then(findManualGrant)

  /** It never expires, so a member that has lost its state has to find it, however long its node is down. */
  async function findManualGrant(): Promise<void> {
    const cib = options.cib?.()
    if (closed || !cib?.survey || cib.read) return
    const found = await cib.survey().catch(() => undefined)
    if (!found?.partition.quorate) cancelSearch = clock.after(surveyMs, findManualGrant)
    else if (Object.hasOwn(found.grants, ticket)) host.hear(rec({ kind: 'GrantFound', term: 0, validFor: 0 }))
    if (closed) cancelSearch?.()
  }

  async function importAttributes(): Promise<void> {
    for (const [name, value] of (await options.cib?.().attributes?.(ticket))?.slice(0, mostAttributes) ?? [])
      if (!view().candidacy.attributes.has(name)) host.hear(rec({ kind: 'SetAttribute', name, value }))
  }

  /** The first of the `final` results, or `interim` after `ms`. Other results answer other operators. */
  function operate(signal: Named, final: readonly string[], interim: string, ms: number): Promise<Answer> {
    return new Promise(resolve => {
      const take = (given?: Answer): void => {
        if (given && !final.includes(given.result)) return
        waiting.delete(take)
        cancel()
        resolve(given ?? { result: interim })
      }
      const cancel = clock.after(ms, () => take())
      waiting.add(take)
      host.hear(signal)
    })
  }

  async function set(signal: Named): Promise<Answer> {
    host.hear(signal)
    const cause = await options.site?.refresh()
    return options.floating && cause !== undefined ? { result: 'NotStored', cause } : { result: 'Success' }
  }

  function status(): TicketStatus {
    const { owners, term, granted, phase, revoking, leaving, releasing, manual, revoked, candidacy } = view()
    const [leader = null, ...otherOwners] = owners.map(nameOf)
    const { bid } = candidacy
    return {
      ...{ ticket, leader, term, granted, state: phase, releasing: revoking || leaving || releasing, manual, revoked },
      ...{ expires: endOf('expires'), pendingUntil: phase === 'Leader' && !granted ? endOf('commit') : null },
      ...{ committed: granted && (writer?.isGranted() ?? true), otherOwners, obstacle: story.obstacle() },
      bid: bid && { value: bid.value, failback: bid.failback },
    }
  }

  const granting = ['Success', 'Pending', 'Overgrant', 'NoSite', 'Revoking', ...obstacles]
  return {
    status,
    grant: immediate => operate(rec({ kind: 'GrantTicket', immediate }), granting, 'More', options.patience),
    revoke: async () => {
      const final = ['Revoked', 'Idle', 'Redirect', 'NoQuorum']
      const given = await operate(rec({ kind: 'RevokeTicket' }), final, 'Revoking', revokeMs)
      return given.result === 'Revoked' ? { result: 'Success' } : given
    },
    release: () =>
      operate(rec({ kind: 'ReleaseTicket' }), ['Released', 'Idle', 'Redirect', 'NoTaker'], 'Releasing', revokeMs),
    setBid: bid => set(rec({ kind: 'SetBid', bid: bid ? rec({ ...bid }) : null })),
    attributes: () => new Map(view().candidacy.attributes),
    setAttribute: async (name, value) => {
      const { attributes } = view().candidacy
      if (value !== undefined && attributes.size >= mostAttributes && !attributes.has(name))
        throw new Error(`${ticket} has ${mostAttributes} attributes already`)
      const done = await set(rec({ kind: 'SetAttribute', name, value: value ?? null }))
      await options
        .cib?.()
        .setAttribute?.(ticket, name, value)
        .catch((error: Error) => log('cib', `its attribute ${name} is not in the CIB: ${error.message}`))
      return done
    },
    shutDown: () =>
      new Promise(resolve => {
        exit = resolve
        host.hear(rec({ kind: 'ShutDown' }))
      }),
  }
}
