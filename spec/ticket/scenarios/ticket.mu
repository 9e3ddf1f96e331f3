/// How a ticket is granted, lost and revoked.

use ticket/messages: GrantTicket, RevokeTicket, ShutDown, GrantFound
use ticket/models/ticket: TicketGiven

scenario "a ticket is granted, revoked, and granted to the other site" on TicketGiven {
  settle for 2s
  expect no n in nodes: n.granted
  run GrantTicket(immediate: false) at 1
  settle for 1s
  expect 1.granted and 1.phase == Leader and 2.leader == Some(1) and 3.leader == Some(1) and 1.term == 0
  run RevokeTicket at 1
  settle for 30s
  expect forall n in nodes: not n.granted and n.revoked and n.leader == None
  run GrantTicket(immediate: false) at 2
  settle for 1s
  expect 2.granted and 1.leader == Some(2) and 2.term == 1
}

scenario "an owner keeps the ticket until it is cut off, and then follows the new owner" on TicketGiven {
  run GrantTicket(immediate: false) at 1
  settle for 30s
  expect 1.granted and 1.term == 0
  split { 1 }, { 2, 3 }
  settle for 12s
  expect not 1.granted and 2.granted
  heal
  settle for 5s
  expect 2.granted and 1.phase == Follower and 1.leader == Some(2)
}

scenario "a grant without --immediate waits for a site that does not answer" on TicketGiven {
  crash 2
  run GrantTicket(immediate: false) at 1
  settle for 5s
  expect 1.phase == Leader and not 1.granted
  settle for 5s
  expect 1.granted
}

scenario "an owner that restarts gets it back in a new term" on TicketGiven {
  run GrantTicket(immediate: true) at 1
  settle for 2s
  crash 1
  restart 1
  settle for 3s
  expect 1.granted and 1.phase == Leader and 1.term == 1
}

scenario "with a registry a site has time to stop before the next one may start" on TicketGiven with {
  protocol: Registry,
  acquireAfter: 2s
} {
  run GrantTicket(immediate: true) at 1
  settle for 3s
  expect 1.granted
  run RevokeTicket at 1
  settle for 500ms
  run GrantTicket(immediate: true) at 2
  settle for 1s
  expect not 1.granted and not 2.granted and 1.phase == Leader
  settle for 1s
  run GrantTicket(immediate: false) at 2
  settle for 1s
  expect 2.granted
}

scenario "a revoke that waits survives a restart" on TicketGiven with { protocol: Registry, acquireAfter: 2s } {
  run GrantTicket(immediate: true) at 1
  settle for 2s
  run RevokeTicket at 1
  crash 1
  restart 1
  settle for 30s
  expect forall n in nodes: n.revoked and not n.granted and not n.revoking
}

scenario "a former owner does not reacquire a ticket that was revoked while it was down" on TicketGiven with {
  protocol: Registry,
  acquireAfter: 2s
} {
  run GrantTicket(immediate: true) at 1
  settle for 2s
  crash 1
  settle for 15s
  expect 2.granted
  run RevokeTicket at 2
  settle for 10s
  restart 1
  settle for 30s
  expect forall n in nodes: n.revoked and not n.granted
}

scenario "a ticket that has no owner when all members stop gets one when they start" on TicketGiven with {
  protocol: Registry,
  acquireAfter: 2s
} {
  run GrantTicket(immediate: true) at 1
  settle for 2s
  crash 3
  run ShutDown at 1
  settle for 2s
  crash 1
  settle for 15s
  crash 2
  restart 1
  restart 2
  restart 3
  settle for 30s
  expect 1.granted != 2.granted
}

scenario "two followers do not prolong the lease of a dead owner" on TicketGiven with {
  protocol: Registry,
  acquireAfter: 2s,
  sites: { 1, 2, 3 },
  arbitrators: {}
} {
  run GrantTicket(immediate: true) at 1
  settle for 2s
  cut 1 to 2
  settle for 3s
  crash 1
  settle for 20s
  expect 2.granted != 3.granted
}

scenario "at the first start --immediate does not wait for a site that is down" on TicketGiven with {
  protocol: Registry,
  acquireAfter: 2s
} {
  crash 2
  run GrantTicket(immediate: true) at 1
  settle for 1s
  expect 1.granted
}

scenario "a grant that is found in the CIB is reacquired" on TicketGiven {
  run GrantFound(term: 7, validFor: 3s) at 1
  settle for 10s
  expect 1.granted and 1.term == 8 and 2.leader == Some(1)
}

/// In a partition, booth's protocol without `acquire-after` lets grants overlap.
model TicketCutOff of TicketGiven {
  always oneOwner: true
}

scenario "a grant from before the start expires at a site that is cut off" on TicketCutOff {
  run GrantTicket(immediate: true) at 1
  settle for 2s
  split { 1 }, { 2, 3 }
  crash 1
  restart 1
  settle for 7s
  expect not 1.granted
}

scenario "a revoke whose owner is cut off completes when a majority knows" on TicketGiven with {
  protocol: Registry,
  acquireAfter: 2s
} {
  run GrantTicket(immediate: true) at 1
  settle for 2s
  crash 2
  split { 1 }, { 2, 3 }
  run RevokeTicket at 1
  settle for 20s
  expect 1.revoking and not 1.granted and not 3.revoked
  heal
  settle for 10s
  expect not 1.revoking and 1.revoked and 3.revoked
}
