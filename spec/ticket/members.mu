/// What a site or an arbitrator runs for each ticket.

use ticket: Ticket
use ticket/candidacy: Candidacy
use ticket/cib-writer: TicketWriter
use ticket/forwarder: Forwarder
use ticket/manual: ManualTicket
use ticket/survey: SiteSurvey

stack TicketMember = Ticket, Candidacy, Forwarder, TicketWriter, SiteSurvey
stack ManualMember = ManualTicket, Candidacy, Forwarder, TicketWriter, SiteSurvey
