/// What a site or an arbitrator runs for each ticket.

use ticket: Ticket
use ticket/candidacy: Candidacy
use ticket/forwarder: Forwarder
use ticket/manual: ManualTicket

stack TicketMember = Ticket, Candidacy, Forwarder
stack ManualMember = ManualTicket, Candidacy, Forwarder
