/// Faults in the handling of tickets by hand.

use cluster/leases: Leases
use cluster/models/ticket-members: TicketMemberKnown, TicketsByHand

/// Only the nodes that are present when the member appears learn of it.
mutant MemberToldOnce of Leases on TicketMemberKnown {
  change `on ProtocolAgreed { reportMembers() }` to ``
  caught by knownToAll
}

/// The end of a standby grants a ticket that has been revoked meanwhile.
mutant ActivationGrants of Leases on TicketsByHand {
  change `where ticket in grants and not grants[ticket].leased` to ``
  caught by staysRevoked
}
