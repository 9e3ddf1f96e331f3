/// The machines that a site or an arbitrator runs for each ticket.

use ticket/ticket: Ticket
use ticket/candidacy: Candidacy
use ticket/cib-writer: TicketWriter
use ticket/forwarder: Forwarder
use ticket/manual: ManualTicket
use ticket/members/registry-members: RegistryMembers
use ticket/site-status: SiteSurvey

stack TicketMember = Ticket, Candidacy, Forwarder, TicketWriter, SiteSurvey, RegistryMembers
stack ManualMember = ManualTicket, Candidacy, Forwarder, TicketWriter, SiteSurvey, RegistryMembers
