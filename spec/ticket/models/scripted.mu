/// Single machines for scenarios that play the other members and the host. Node 1 is the one under test.

use totem/models/scripted: Mutes
use ticket/candidacy: Candidacy, Prerequisite
use ticket/cib-writer: TicketWriter
use ticket/config-replication: ConfigReplica
use ticket/forwarder: Forwarder
use ticket/manual: ManualTicket
use ticket/site-status: SiteSurvey
use ticket/models/ticket: Tickets

/// The owner of a registry counts 98 s of its lease.
model ScriptedRegistry {
  nodes tested: 1 of Tickets {
    sites: { 1, 2 },
    arbitrators: { 3 },
    protocol: Registry,
    expire: 100s,
    renewalFreq: 50s,
    retries: 2,
    acquireAfter: 20s,
    drift: 100,
    inquires: false
  }
  nodes others: 2 of Mutes
  world {
    links datagram, delay 0s .. 0s
    clocks timed, tick 1s
  }
}
model ScriptedBooth of ScriptedRegistry {
  nodes tested { protocol: Booth, likeBoothd: true }
}
model ScriptedBidder of ScriptedRegistry {
  nodes tested { assisted: true, reports: true }
}
model ScriptedFloater of ScriptedBidder {
  nodes tested { floating: true, inquires: true }
}
model ScriptedAmongFour of ScriptedRegistry {
  nodes tested { arbitrators: { 3, 4 } }
  nodes others: 3 of Mutes
}
model ScriptedArbitrator of ScriptedRegistry {
  nodes tested { sites: { 2, 3 }, arbitrators: { 1 } }
}

stack ManualOnly = ManualTicket

model ScriptedManual {
  nodes tested: 1 of ManualOnly { sites: nodes, retries: 2, reports: true }
  nodes others: 2 of Mutes
  world {
    links datagram
  }
}

stack Assistants = Candidacy, Forwarder, TicketWriter, SiteSurvey, ConfigReplica

model ScriptedAssistants {
  nodes tested: 1 of Assistants {
    Forwarder { retries: 2 },
    TicketWriter { enabled: true },
    ConfigReplica { sites: { 1, 2 } }
  }
  nodes others: 2 of Mutes
  world {
    clocks timed, tick 1s
  }
}
/// An election needs the attribute `data` to be `current`, and an operator's grant needs it not to be `lost`.
model ScriptedPrerequisites of ScriptedAssistants {
  nodes tested {
    Candidacy {
      prerequisites: [
        Prerequisite(byOperator: false, name: "data", equal: true, value: "current"),
        Prerequisite(byOperator: true, name: "data", equal: false, value: "lost")
      ]
    }
  }
}
