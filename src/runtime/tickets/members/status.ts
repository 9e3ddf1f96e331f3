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
  /** The members that run boothd or an earlier release, and so compare nothing. */
  readonly unchecked: readonly string[]
}

const settings: Readonly<Record<Setting, readonly [name: string, value?: (of: Statement) => string]>> = {
  Members: ['the members of booth.conf', of => listText(addressesIn(of.settings.members))],
  AgreedMembers: ['the stored members', of => listText(addressesIn(of.agreement.members))],
  TicketNames: ['the tickets of booth.conf'],
  RegistryMode: ['--registry', of => (of.settings.registry ? 'on' : 'off')],
  TicketMode: ['mode', of => (of.settings.manual ? 'manual' : 'automatic')],
  Expire: ['expire', of => `${of.settings.expire / 1000} s`],
  AcquireAfter: ['acquire-after', of => `${of.settings.acquireAfter / 1000} s`],
  TimeUnit: ['the unit of times', of => (of.settings.fractions ? 'milliseconds' : 'whole seconds')],
}

export function membersStatus(view: TicketView, self: NodeId): MembersStatus | null {
  const { stated: own, statements, unversioned, contacts } = view.members
  if (!own) return null
  const nameOf = (id: NodeId): string => contacts.get(id) ?? String(id)
  const differing = ([id, theirs]: readonly [NodeId, Statement]): Difference[] =>
    differences(own, theirs, id).items.map(one => {
      const [[setting, value], member] = [settings[one], nameOf(id)]
      const values = value ? ` (there: ${value(theirs)}; here: ${value(own)})` : ''
      return { member, setting, text: `${member} differs in ${setting}${values}` }
    })
  return {
    ...addressesIn(own.agreement.members),
    agreed: own.agreement.version > 0,
    pending: same(own.agreement.members, own.settings.members)
      ? whyUnfounded(view, self, own, nameOf)
      : whyPending(view, self, own, nameOf),
    differences: [...statements].flatMap(differing),
    unchecked: agreesOnList(own.settings) ? unversioned.items.map(nameOf) : [],
  }
}

export function listText({ sites, arbitrators }: Pick<MembersStatus, 'sites' | 'arbitrators'>): string {
  const part = (role: string, some: readonly string[]): string[] =>
    some.length === 0 ? [] : [`${role}${some.length > 1 ? 's' : ''} ${some.join(' ')}`]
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
  if (members.published?.basis !== 'Doubtful') return null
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
    if (!agreesOnList(theirs.settings)) return 'needs --registry and the same mode'
    if (!hasSameList(own.agreement, theirs.agreement)) return 'has not confirmed the last step'
    return theirs.stored
      ? 'has to renew its lease, or stop its resources'
      : 'has not stored the last step in its cluster'
  }
  const causes = awaitedFor(own, all).items.map(id => `${nameOf(id)} ${causeAt(id)}`)
  if (causes.length > 0) return causes.sort().join('. ')
  if (retired !== undefined) return `${nameOf(retired)} still owns the ticket; move it with muster ticket release`
  return 'a majority of the present members has to accept the next step. If that is lost for good, see muster ticket force-members'
}
