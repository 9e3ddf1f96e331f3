import type { CandidacyState } from '../../../gen/ticket/candidacy.ts'
import type { ManualTicketState } from '../../../gen/ticket/manual.ts'
import type { TicketState } from '../../../gen/ticket.ts'
import type { NodeId } from '../../core/machine.ts'
import type { Host } from '../host/host.ts'

/** What a member knows of a ticket, whether that is automatic or manual. */
export interface TicketView {
  readonly manual: boolean
  /** Several only of a manual ticket; this site first. */
  readonly owners: readonly NodeId[]
  readonly term: number
  readonly granted: boolean
  readonly phase: string
  /** Resources that depend on it may be active here. */
  readonly active: boolean
  /** It has lost its owner, and an election is due. */
  readonly vacant: boolean
  readonly revoked: boolean
  readonly revoking: boolean
  readonly leaving: boolean
  readonly releasing: boolean
  readonly candidacy: CandidacyState
}

export function viewOf({ node, state }: Pick<Host, 'node' | 'state'>): TicketView {
  const candidacy = state()[1] as CandidacyState
  if (node.stack.machines[0]?.name === 'Ticket') {
    const ticket = state()[0] as TicketState
    return { ...ticket, manual: false, owners: ticket.leader === null ? [] : [ticket.leader], candidacy }
  }
  const { owners, term, revoking } = state()[0] as ManualTicketState
  const granted = owners.has(node.self)
  return {
    ...{
      manual: true,
      term,
      granted,
      revoking,
      active: revoking,
      vacant: false,
      revoked: false,
      leaving: false,
      releasing: false,
    },
    owners: owners.items.toSorted((a, b) => Number(b === node.self) - Number(a === node.self)),
    phase: granted ? 'Leader' : owners.size > 0 ? 'Follower' : 'Init',
    candidacy,
  }
}
