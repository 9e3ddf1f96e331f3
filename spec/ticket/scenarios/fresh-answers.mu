/// Silence is no proof: founding a registry, the roll call, and an owner whose clocks cannot be trusted.

use totem/clock: ClockStepped
use ticket/messages: Answered, GrantTicket, HandGrantFound, RevokeTicket, WriteTicket
use ticket/members/signals: ForceMembers, MembersForced, MembersUnsettled
use ticket/models/member-host: EditFile, rebuilt
use ticket/models/member-storms: ThreeMembers, MemberStorm

scenario "newcomers that hear of a registry found no other, until it has fallen silent and an operator vouches" on MemberStorm with {
  MemberHost { wipes: true },
  RegistryMembers { callsRoll: true }
} {
  run EditFile(members: rebuilt) at 4
  run EditFile(members: rebuilt) at 5
  crash 4
  crash 5
  restart 4
  restart 5
  run GrantTicket(immediate: false) at 4
  settle for 120s
  expect 1.granted and not 4.granted and 4.unlistedBy == { 1 }
  run GrantTicket(immediate: true) at 4
  expect emitted(MembersUnsettled) == [MembersUnsettled]
  crash 1
  crash 2
  settle for 20s
  expect not 4.granted
  run GrantTicket(immediate: true) at 4
  settle for 6s
  expect 4.granted
}

scenario "newcomers that hear nothing wait until an operator vouches" on MemberStorm with {
  MemberHost { wipes: true }
} {
  split { 1, 2, 3 }, { 4, 5 }
  run EditFile(members: rebuilt) at 4
  run EditFile(members: rebuilt) at 5
  crash 4
  crash 5
  restart 4
  restart 5
  run GrantTicket(immediate: false) at 4
  settle for 120s
  expect 1.granted and not 4.granted and 4.grantWaits
  crash 1
  crash 2
  run GrantTicket(immediate: true) at 4
  settle for 4s
  expect 4.granted
}

scenario "a site that has heard all sites once needs them no longer" on ThreeMembers with {
  FirstGrant { grants: false }
} {
  settle for 30s
  crash 2
  run GrantTicket(immediate: false) at 1
  settle for 30s
  expect 1.granted
}

scenario "an immediate grant ends the wait of a blank site, and that of a confirmed one" on ThreeMembers with {
  FirstGrant { grants: false }
} {
  crash 2
  run GrantTicket(immediate: false) at 1
  settle for 7s
  expect 1.grantWaits and not 1.granted
  run GrantTicket(immediate: true) at 1
  settle for 3s
  expect 1.granted
  run GrantTicket(immediate: true) at 1
  expect emitted(Answered) == [Answered(result: Overgrant)]
  settle for 30s
  run RevokeTicket at 1
  settle for 10s
  run GrantTicket(immediate: false) at 1
  settle for 4s
  expect 1.confirmed and not 1.granted
  run GrantTicket(immediate: true) at 1
  expect 1.granted
}

scenario "the roll call finds a dead member, and its return" on ThreeMembers with {
  RegistryMembers { callsRoll: true }
} {
  settle for 10s
  expect 1.RegistryMembers.unanswered == {}
  crash 3
  settle for 70s
  expect 1.RegistryMembers.unanswered == { 3 }
  restart 3
  settle for 6s
  expect 1.RegistryMembers.unanswered == {}
  run ForceMembers at 1
  expect emitted(MembersForced) == [MembersForced(missing: {}, wasDue: false)]
}

scenario "a restarted member with a promise is not settled until it has heard who owns the ticket" on ThreeMembers {
  settle for 10s
  split { 1, 2 }, { 3 }
  crash 3
  restart 3
  settle for 1s
  expect if 3.stated is Some(own) then not own.settled else false
  heal
  settle for 10s
  expect if 3.stated is Some(own) then own.settled else false
}

scenario "after a step of its clock the owner renews at once" on ThreeMembers {
  settle for 1s
  run ClockStepped at 1
  expect 1.stepped
  settle for 10ms
  expect not 1.stepped and exists w in emitted(WriteTicket): w.granted
}

scenario "a grant by hand that no lease replaces ends after expire" on ThreeMembers with {
  FirstGrant { grants: false }
} {
  split { 1, 3 }, { 2 }
  run HandGrantFound at 2
  settle for 18s
  expect 2.granted
  settle for 4s
  expect not 2.granted
}
