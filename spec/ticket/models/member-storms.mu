/// The real `Ticket` together with `RegistryMembers`, for walks and scenarios. `ticket/models/members` has the exhaustive searches.

use ticket/ticket: Ticket
use ticket/messages: GrantTicket, ReleaseTicket, RevokeTicket
use ticket/members/registry-members: RegistryMembers
use ticket/models/sites: FirstGrant
use ticket/models/member-host: MemberHost, EditFile, three, five, newcomers, listOf

stack WholeMember = Ticket, RegistryMembers, MemberHost, FirstGrant

/// Three members, of which the first is granted the ticket.
model ThreeMembers {
  nodes first: 1 of WholeMember {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      protocol: Registry,
      expire: 20s,
      renewalFreq: 8s,
      timeout: 2s,
      retries: 2,
      acquireAfter: 2s,
      inquires: false
    },
    MemberHost { first: three },
    RegistryMembers { callsRoll: false }
  }
  nodes old: 2 of WholeMember {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      protocol: Registry,
      expire: 20s,
      renewalFreq: 8s,
      timeout: 2s,
      retries: 2,
      acquireAfter: 2s,
      inquires: false
    },
    MemberHost { first: three },
    FirstGrant { grants: false },
    RegistryMembers { callsRoll: false }
  }
  world {
    links datagram, delay 0s .. 0s
    clocks timed, tick 2s
  }
  begins granted: 1.granted and 1.asked == None
  always oneOwner: no a, b in alive: a != b and a.granted and b.granted
}

/// Only the owner's booth.conf has the long `acquire-after` that its stop needs.
model SlowOwner of ThreeMembers {
  nodes first { Ticket { acquireAfter: 60s }, MemberHost { acquireAfter: 60s } }
}

/// Two more members are started, with a file that lists all five. The other files are edited at any time, with all faults and commands.
model MemberStorm of ThreeMembers {
  nodes first: 1
  nodes new: 2 of WholeMember {
    Ticket {
      sites: { 1, 2, 4 },
      arbitrators: { 3, 5 },
      protocol: Registry,
      expire: 20s,
      renewalFreq: 8s,
      timeout: 2s,
      retries: 2,
      acquireAfter: 2s,
      inquires: false
    },
    MemberHost { first: five },
    FirstGrant { grants: false },
    RegistryMembers { callsRoll: false }
  }
  world {
    links datagram, lossy <= 10, duplicating <= 5, delay 0s .. 2s
    partitions <= 2
    kills <= 2
    operator EditFile(members in { five }) at any node
    operator EditFile(members in { three, newcomers }) at any node <= 4
    operator ReleaseTicket at { 1, 2, 4 } <= 2
    operator RevokeTicket at { 1, 2, 4 } <= 1
    operator GrantTicket(immediate in { false }) at { 1, 2, 4 } <= 3
  }
  sometimes grown: 1.agreement.members == listOf(five)
}
