import {
  agreesOnList,
  awaitedFor,
  differences,
  hasSameList,
  type MemberSettings,
  type Setting,
  type Statement,
  sitesOf,
} from '../../../../gen/ticket/members/lists.ts'
import { plural } from '../../../core/lists.ts'
import type { NodeId } from '../../../core/machine.ts'
import { mapOf, same } from '../../../core/value.ts'
import type { TicketView } from '../view.ts'

type MemberList = MemberSettings['members']

/** A setting that another member has differently. */
export type Difference = {
  readonly member: string
  readonly setting: string
  readonly text: string
}

/** The members of one ticket, as this member knows them. */
export type MembersStatus = {
  /** The members whose votes count. */
  readonly sites: readonly string[]
  readonly arbitrators: readonly string[]
  /** Whether the members have agreed on that list. If not, it is that of this member's file. */
  readonly agreed: boolean
  /** Why the members of this member's file are not in force yet. */
  readonly pending: string | null
  readonly differences: readonly Difference[]
  /** The members that run boothd, and so compare nothing. */
  readonly unchecked: readonly string[]
  /** The members whose votes count, and that do not answer. */
  readonly silent: readonly string[]
  /** Whether the others are a majority. A manual ticket needs none. */
  readonly majority: boolean
  /** What keeps the ticket from having an owner, or has cost it redundancy, each with its remedy. */
  readonly warnings: readonly string[]
}

const settings: Readonly<Record<Setting, readonly [name: string, value?: (of: Statement) => string]>> = {
  Members: ['the members of booth.conf', of => listText(addressesIn(of.settings.members))],
  AgreedMembers: ['the stored members', of => listText(addressesIn(of.agreement.members))],
  TicketNames: ['the tickets of booth.conf'],
  RegistryMode: ['--booth-protocol', of => (of.settings.registry ? 'off' : 'on')],
  TicketMode: ['mode', of => (of.settings.manual ? 'manual' : 'automatic')],
  Expire: ['expire', of => `${of.settings.expire / 1000} s`],
}

export function membersStatus(view: TicketView, self: NodeId, unheard: readonly NodeId[] = []): MembersStatus | null {
  const { stated: own, statements, unversioned, contacts } = view.members
  if (!own) return null
  const nameOf = (id: NodeId): string => contacts.get(id) ?? String(id)
  const differing = ([id, theirs]: readonly [NodeId, Statement]): Difference[] =>
    differences(own, theirs, id).items.map(one => {
      const [[setting, value], member] = [settings[one], nameOf(id)]
      const values = value ? ` (there: ${value(theirs)}; here: ${value(own)})` : ''
      return { member, setting, text: `${member} differs in ${setting}${values}` }
    })
  const voters = own.agreement.members
  const silent = unheard
    .filter(id => voters.has(id))
    .map(nameOf)
    .sort()
  const majority = view.manual || 2 * (voters.size - silent.length) > voters.size
  return {
    ...addressesIn(voters),
    agreed: own.agreement.version > 0,
    pending: same(own.agreement.members, own.settings.members)
      ? whyUnfounded(view, self, own, nameOf)
      : whyPending(view, self, own, nameOf),
    differences: [...statements].flatMap(differing),
    unchecked: agreesOnList(own.settings) ? unversioned.items.map(nameOf) : [],
    silent,
    majority,
    warnings: [
      ...silent.map(one => `${one} does not answer. Start its member, repair the network, or replace it in booth.conf`),
      ...(majority ? [] : [minorityText(own, silent.length)]),
      ...foundingWarnings(view, nameOf),
    ],
  }
}

function minorityText({ agreement: { members }, settings }: Statement, silent: number): string {
  const last = agreesOnList(settings) ? 'and run muster ticket force-members' : 'one at a time'
  return (
    `no majority: ${silent} of ${members.size} members do not answer, so no owner can be elected or renew its lease here. ` +
    `If they are lost for good and their sites run nothing, replace them in booth.conf, restart the members with it, ${last}`
  )
}

function foundingWarnings({ members, blank }: TicketView, nameOf: (id: NodeId) => string): string[] {
  const { unlistedBy, published } = members
  const awaited = blank && unlistedBy.size === 0 ? (published?.unheard.items ?? []).map(nameOf) : []
  return [
    ...unlistedBy.items.map(
      id =>
        `${nameOf(id)} belongs to a registry that does not list this member. Give all its members the same booth.conf, and reload them`,
    ),
    ...(awaited.length === 0
      ? []
      : [
          `this member has no state, so it waits for an answer from ${awaited.sort().join(' and ')}, with a running cluster and no hold. ` +
            'If you have made sure that no other site runs the service, use muster ticket grant --immediate',
        ]),
  ]
}

export function listText({ sites, arbitrators }: Pick<MembersStatus, 'sites' | 'arbitrators'>): string {
  const part = (role: string, some: readonly string[]): string[] =>
    some.length === 0 ? [] : [`${plural(some.length, role)} ${some.join(' ')}`]
  return [...part('site', sites), ...part('arbitrator', arbitrators)].join(', ')
}

function addressesIn(members: MemberList): Pick<MembersStatus, 'sites' | 'arbitrators'> {
  const sites = sitesOf(members)
  const those = (areSites: boolean): string[] =>
    [...members].flatMap(([id, seat]) => (sites.has(id) === areSites ? [seat.address] : [])).sort()
  return { sites: those(true), arbitrators: those(false) }
}

function whyUnfounded(
  { members }: TicketView,
  self: NodeId,
  own: Statement,
  nameOf: (id: NodeId) => string,
): string | null {
  if (members.published?.basis !== 'Doubtful' || members.unlistedBy.size > 0) return null
  const lacksFile = (id: NodeId): boolean =>
    id !== self && !same(members.statements.get(id)?.settings.members ?? null, own.settings.members)
  const sites = sitesOf(own.settings.members).items.filter(lacksFile).map(nameOf).sort()
  return `this member has stored no list yet, and has to hear from ${sites.join(' and ')} with the same file`
}

function whyPending(view: TicketView, self: NodeId, own: Statement, nameOf: (id: NodeId) => string): string {
  const { statements, unversioned } = view.members
  const all = mapOf([...statements, [self, own] as const])
  const retired = view.owners.find(id => !sitesOf(own.settings.members).has(id))
  const isSettledElsewhere = [...statements].some(
    ([, { settings }]) => !settings.members.has(self) && same(settings.members, own.agreement.members),
  )
  if (isSettledElsewhere) return 'the others do not list this member. If it is retired, stop it'
  const causeAt = (id: NodeId): string => {
    const theirs = all.get(id)
    if (unversioned.has(id)) return 'has to be upgraded'
    if (!theirs) return 'has not answered; start or reload it with this file'
    const unlike = differences(own, theirs, id)
    if (unlike.has('Members') || unlike.has('TicketNames')) return 'has another file; make them equal and reload'
    if (!agreesOnList(theirs.settings)) return 'needs the same protocol and mode'
    if (!hasSameList(own.agreement, theirs.agreement)) return 'has not confirmed the last step'
    return theirs.stored
      ? 'has to renew its lease, stop its resources, or wait out a promise to a former owner'
      : 'has not stored the last step in its cluster, holds the ticket, or waits for its cluster'
  }
  const causes = awaitedFor(own, all).items.map(id => `${nameOf(id)} ${causeAt(id)}`)
  if (causes.length > 0) return causes.sort().join('. ')
  if (retired !== undefined) return `${nameOf(retired)} still owns the ticket; move it with muster ticket release`
  return 'a majority of the present members has to accept the next step. If that is lost for good, see muster ticket force-members'
}
