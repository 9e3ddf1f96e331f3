import { flag, integer, nullable, optional, text, type Verbs } from './fields.ts'

const ticket = text('a ticket name')

/** An operator's requests to a site or an arbitrator. A cluster node passes those that begin with `ticket-` to its site's member. */
export const ticketVerbs = {
  'ticket-list': {},
  'ticket-grant': { ticket, immediate: optional(flag) },
  'ticket-revoke': { ticket },
  'ticket-release': { ticket },
  'ticket-confirm': { ticket },
  /** A cluster node asks its member before a change of the CIB of `epoch`. `time` is in milliseconds. */
  'ticket-consent': { ticket, time: integer(0, 2 ** 31 - 1), holds: flag, epoch: integer(0, 2 ** 53 - 1) },
  'ticket-force-members': { ticket },
  'ticket-bid': { ticket, value: nullable(integer(0, 2 ** 31 - 1)), failback: optional(flag) },
  'ticket-attributes': { ticket },
  // The lengths are boothd's.
  'ticket-attribute': {
    ticket,
    name: text('1 to 63 printable characters without spaces', /^[^\p{C}\s]{1,63}$/u),
    value: nullable(text('up to 127 printable characters', /^[^\p{C}]{0,127}$/u)),
  },
  /** A booth member's request to its local cluster node. */
  'resources-site': {},
  /** A booth member introduces itself to that node. `control` is its own socket. */
  'resources-member': { ticket, control: text('a path') },
  /** An operator's change of a ticket that has no member. `unmanage` states that it no longer has one. */
  'resources-ticket-by-hand': {
    ticket,
    action: text(
      'grant, revoke, standby, activate or unmanage',
      /^(?:grant|grant-on-standby|revoke|standby|activate|unmanage)$/,
    ),
  },
  /** Replicates a ticket's resources to the other sites. */
  'ticket-replicate': { ticket, dryRun: optional(flag), force: optional(flag) },
} satisfies Verbs
