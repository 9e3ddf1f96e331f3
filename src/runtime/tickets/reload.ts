import { isDeepStrictEqual } from 'node:util'
import { match } from 'ts-pattern'
import { mayRemoveTicket, type UnsafeStep, whyUnsafe } from '../../../gen/ticket/members/lists.ts'
import type { NodeId } from '../../core/machine.ts'
import { setOf } from '../../core/value.ts'
import type { BoothConf, Member } from '../../formats/booth/booth-conf.ts'
import { renewalOf, type TicketConf } from '../../formats/booth/tickets.ts'
import { memberListOf } from './configure.ts'
import type { TicketView } from './view.ts'

/** What a running member takes from an edited booth.conf. */
interface ReloadPlan {
  /** The members and tickets of the file, with all other settings as they were. */
  readonly conf: BoothConf
  /** The changed settings that take effect only at a restart. */
  readonly needsRestart: readonly string[]
}

const ticketSettings: Readonly<Record<string, (ticket: TicketConf) => unknown>> = {
  expire: one => one.expire,
  'acquire-after': one => one.acquireAfter,
  'renewal-freq': renewalOf,
  timeout: one => one.timeout,
  retries: one => one.retries,
  mode: one => one.manual,
  'before-acquire-handler': one => one.handler,
  'attr-prereq': one => one.prerequisites,
}

/** Throws, with the safe step, if the member must not take the file. */
export function planReload(
  running: BoothConf,
  file: BoothConf,
  self: NodeId,
  views: ReadonlyMap<string, TicketView>,
): ReloadPlan {
  const ownIn = ({ members }: BoothConf): Member | undefined => members.find(one => one.id === self)
  const refusal = ownRefusal(ownIn(running), ownIn(file)) ?? ticketRefusal(running, file, views)
  if (refusal) throw new Error(`${file.file}: ${refusal}`)
  const kept = (ticket: TicketConf): TicketConf => running.tickets.find(one => one.name === ticket.name) ?? ticket
  const globalSettings: Readonly<Record<string, (conf: BoothConf) => unknown>> = {
    port: one => [one.port, ownIn(one)?.port],
    name: one => one.name,
    authfile: one => one.authfile,
    maxtimeskew: one => one.maxtimeskew,
    'the unit of times (whole seconds or milliseconds)': one => one.fractions,
  }
  const { port } = ownIn(running) as Member
  return {
    conf: { ...running, members: file.members.map(one => ({ ...one, port })), tickets: file.tickets.map(kept) },
    needsRestart: [
      ...changed(globalSettings, running, file),
      ...file.tickets.flatMap(one => changed(ticketSettings, kept(one), one).map(key => `${key} of ${one.name}`)),
    ],
  }
}

function changed<T>(settings: Readonly<Record<string, (of: T) => unknown>>, before: T, now: T): string[] {
  return Object.entries(settings).flatMap(([name, read]) => (isDeepStrictEqual(read(before), read(now)) ? [] : [name]))
}

function ownRefusal(before: Member | undefined, now: Member | undefined): string | undefined {
  if (!now) return 'it does not list this member. To retire this one, reload the others and then stop it'
  return now.role === before?.role ? undefined : `this member needs a restart to change its role to ${now.role}`
}

function ticketRefusal(
  running: BoothConf,
  file: BoothConf,
  views: ReadonlyMap<string, TicketView>,
): string | undefined {
  const nameOf = (id: NodeId): string =>
    [...file.members, ...running.members].find(one => one.id === id)?.address ?? String(id)
  for (const [ticket, { owners, vacant, revoking, members }] of views) {
    const stays = file.tickets.some(one => one.name === ticket)
    if (!stays && !mayRemoveTicket(setOf(owners), vacant, revoking))
      return `it removes the ticket ${ticket}, which is in use. First run muster ticket revoke ${ticket}`
    const unsafe = stays && members.stated && whyUnsafe(members.stated, memberListOf(file), setOf(owners))
    if (unsafe) return unsafeText(unsafe, ticket, views.get(ticket)?.manual ? 'revoke' : 'release', nameOf)
  }
  return undefined
}

function unsafeText(step: UnsafeStep, ticket: string, handOver: string, nameOf: (id: NodeId) => string): string {
  const names = (ids: Iterable<NodeId>): string => [...ids].map(nameOf).sort().join(', ')
  return match(step)
    .with(
      { kind: 'RetiresOwner' },
      ({ site }) =>
        `it retires the site ${nameOf(site)}, which owns ${ticket}. First run muster ticket ${handOver} ${ticket}`,
    )
    .with(
      { kind: 'NewMajority' },
      ({ added }) =>
        `its new members (${names(added)}) would be a majority by themselves. First add only one of them, at all members. If a majority is lost for good, restart with this file instead, and see muster ticket force-members`,
    )
    .with(
      { kind: 'SeveralAtOnce' },
      ({ changed: ids }) =>
        `it adds or removes ${names(ids)} at once, which allows two majorities in booth's protocol. Change one of them, at all members, and then the next`,
    )
    .exhaustive()
}
