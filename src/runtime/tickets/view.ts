import type { CandidacyState } from '../../../gen/ticket/candidacy.ts'
import type { TicketWriterState } from '../../../gen/ticket/cib-writer.ts'
import type { ManualTicketState } from '../../../gen/ticket/manual.ts'
import type { RegistryMembersState } from '../../../gen/ticket/members/registry-members.ts'
import type { SiteSurveyState } from '../../../gen/ticket/site-status.ts'
import type { TicketState } from '../../../gen/ticket/ticket.ts'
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
    owners: owners.items.toSorted((a, b) => Number(b === node.self) - Number(a === node.self)),
    phase: granted ? 'Leader' : owners.size > 0 ? 'Follower' : 'Init',
    candidacy,
    writer,
    survey,
    members,
  }
}
