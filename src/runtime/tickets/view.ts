import type { CandidacyState } from '../../../gen/ticket/candidacy.ts'
import type { TicketWriterState } from '../../../gen/ticket/cib-writer.ts'
import type { ManualTicketState } from '../../../gen/ticket/manual.ts'
import type { RegistryMembersState } from '../../../gen/ticket/members/registry-members.ts'
import { beyond, type Hold, type LongPromise, type StopNeed } from '../../../gen/ticket/messages.ts'
import type { SiteSurveyState } from '../../../gen/ticket/site-status.ts'
import type { TicketConfig, TicketState } from '../../../gen/ticket/ticket.ts'
import type { NodeId } from '../../core/machine.ts'
import type { Host } from '../host/host.ts'

/** A member's state for one ticket, in the same form for automatic and manual tickets. */
export interface TicketView {
  readonly manual: boolean
  /** Only a manual ticket can have several owners. This site comes first. */
  readonly owners: readonly NodeId[]
  readonly term: number
  readonly granted: boolean
  readonly phase: string
  /** Resources that depend on the ticket may be active here. */
  readonly active: boolean
  /** The ticket has lost its owner, and an election is due. */
  readonly vacant: boolean
  readonly revoked: boolean
  readonly revoking: boolean
  readonly leaving: boolean
  readonly releasing: boolean
  /** The latest term with an owner, or -1. */
  readonly lastOwned: number
  /** The sites whose answer a grant waits for. */
  readonly unanswered: readonly NodeId[]
  /** The member may have forgotten a promise. */
  readonly blank: boolean
  /** The hold that this member has promised to another site. */
  readonly held: Hold | null
  /** At the owner: whether a majority has stored the hold that it needs, or null if it needs none. */
  readonly isHeld: boolean | null
  /** What this site's CIB needs, once its cluster has answered. */
  readonly measured: StopNeed | null
  /** An operator's grant waits for that answer, or for those of other members. */
  readonly grantWaits: boolean
  /** What a floating member has to store in its cluster, and whether that is known to be there. */
  readonly promise: LongPromise | null
  readonly storedPromise: LongPromise | null
  readonly candidacy: CandidacyState
  readonly writer: TicketWriterState
  readonly survey: SiteSurveyState
  readonly members: RegistryMembersState
}

/** The states of the machines, in the order of the stacks in `spec/ticket/stacks.mu`. */
type MemberState = readonly [unknown, CandidacyState, unknown, TicketWriterState, SiteSurveyState, RegistryMembersState]

export function viewOf({ node, state }: Pick<Host, 'node' | 'state'>): TicketView {
  const [, candidacy, , writer, survey, members] = state() as unknown as MemberState
  if (node.stack.machines[0]?.name === 'Ticket') {
    const ticket = state()[0] as TicketState
    // This runs at each step, and a copy of all the ticket's variables would cost more than most steps.
    const { leader, term, granted, phase, active, vacant, revoked, revoking, leaving, releasing, lastOwned } = ticket
    const { floating, expire, acquireAfter } = (node.contexts[0] as { config: unknown }).config as TicketConfig
    return {
      manual: false,
      term,
      granted,
      revoking,
      active,
      vacant,
      revoked,
      leaving,
      releasing,
      lastOwned,
      unanswered: ticket.unanswered.items,
      blank: members.settings.registry && !ticket.complete,
      held: ticket.held,
      isHeld: ticket.asksForHold ? 2 * (ticket.holders.size + 1) > members.agreement.members.size : null,
      measured: ticket.measured,
      grantWaits: ticket.grantWaits,
      promise: floating ? beyond(expire + acquireAfter, ticket.promisedFor, ticket.held) : null,
      storedPromise: ticket.storedPromise,
      owners: leader === null ? [] : [leader],
      phase,
      candidacy,
      writer,
      survey,
      members,
    }
  }
  const { owners, term, revoking } = state()[0] as ManualTicketState
  const granted = owners.has(node.self)
  return {
    manual: true,
    term,
    granted,
    revoking,
    active: revoking,
    vacant: false,
    revoked: false,
    leaving: false,
    releasing: false,
    lastOwned: -1,
    unanswered: [],
    blank: false,
    held: null,
    isHeld: null,
    measured: null,
    grantWaits: false,
    promise: null,
    storedPromise: null,
    owners: owners.items.toSorted((a, b) => Number(b === node.self) - Number(a === node.self)),
    phase: granted ? 'Leader' : owners.size > 0 ? 'Follower' : 'Init',
    candidacy,
    writer,
    survey,
    members,
  }
}
