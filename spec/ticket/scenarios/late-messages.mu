/// Late messages and lost state folders, with real members. Each `forge` delivers a message that its sender could have sent earlier.

use ticket/messages: Update, VoteFor, Revoke, Ack, GrantTicket, ReleaseTicket
use ticket/members/lists: Statement, MemberSettings, Agreement
use ticket/members/messages: MemberStatement, Challenge
use ticket/models/member-host: three, listOf
use ticket/models/member-storms: ThreeMembers
use ticket/models/late-messages: LateStorm

/// The statement with which the first process of site 1 has answered the first challenge of a member's first process.
fn firstAnswer(): MemberStatement =
  MemberStatement(
    statement: Statement(
      settings: MemberSettings(members: listOf(three), expire: 20s, acquireAfter: 2s),
      agreement: Agreement(version: 2, members: listOf(three)),
      steady: true,
      settled: true,
      ownedTerm: Some(0)
    ),
    challenge: Challenge(incarnation: 1_000, count: 0),
    echo: Some(Challenge(incarnation: 1_000, count: 0)),
    asks: false
  )

scenario "a late update does not make a wiped member's vote count" on ThreeMembers with {
  Ticket { volatile: true },
  MemberHost { wipes: true }
} {
  settle for 3s
  run ReleaseTicket at 1
  settle for 8s
  expect 2.granted
  split { 1, 3 }, { 2 }
  crash 1
  crash 3
  restart 3
  forge firstAnswer() from 1 to 3
  forge Update(term: 0, validFor: 20s) from 1 to 3
  settle for 1s
  expect 3.leader == Some(1) and not 3.complete
}

scenario "a wiped member's vote counts once it has heard from the owner" on ThreeMembers with {
  Ticket { volatile: true },
  MemberHost { wipes: true }
} {
  settle for 3s
  crash 3
  restart 3
  settle for 100ms
  expect 3.complete and 3.promisee == Some(1)
}

scenario "the release or revoke of a dead process does not end its successor's lease" on ThreeMembers with {
  Ticket { volatile: true },
  MemberHost { wipes: true }
} {
  settle for 3s
  crash 1
  restart 1
  settle for 5s
  expect 1.granted and 2.Ticket.term == 1
  forge firstAnswer() from 1 to 2
  forge VoteFor(leader: None, term: 1, incarnation: 1_000) from 1 to 2
  forge Revoke(term: 1, drained: true, incarnation: 1_000) from 1 to 2
  expect 2.promisee == Some(1)
  run ReleaseTicket at 1
  settle for 8s
  expect 2.granted
}

scenario "a wiped site does not count the answers to its earlier process" on ThreeMembers with {
  Ticket { volatile: true },
  MemberHost { wipes: true }
} {
  settle for 3s
  split { 1 }, { 2, 3 }
  crash 1
  settle for 30s
  expect 2.granted
  restart 1
  run GrantTicket(immediate: true) at 1
  forge VoteFor(leader: Some(1), term: 0) from 2 to 1
  expect 1.Ticket.phase == Leader
  forge Ack(OfHeartbeat, leader: Some(1), term: 0, round: 1_002, blank: false) from 2 to 1
  forge Ack(OfHeartbeat, leader: Some(1), term: 0, round: 2, blank: false) from 2 to 1
  expect not 1.confirmed
}

scenario "a member that is wiped during a rival's first heartbeat is not counted by both sites" on LateStorm with {
  Ticket { volatile: true, expire: 60s, renewalFreq: 20s, retries: 8, drift: 1_000 },
  FirstGrant { grants: false }
} {
  settle for 70s
  split { 1, 3, 4 }, { 2, 5 }
  run GrantTicket(immediate: true) at 1
  settle for 3s
  cut 1 to 3
  settle for 53s
  run GrantTicket(immediate: false) at 2
  forge VoteFor(leader: Some(2), term: 0) from 3 to 2
  settle for 2_500ms
  expect 1.granted and 2.acked == { 2, 5 }
  crash 5
  heal
  split { 1, 4, 5 }, { 2, 3 }
  restart 5
  settle for 10s
  expect 1.granted and 3.promisee == Some(2) and not 2.confirmed
}
