/// Changes of a registry's members and settings, with the real `Ticket`.

use ticket/messages: GrantTicket, ReleaseTicket, WriteTicket
use ticket/members/signals: ForceMembers, MembersForced, MembersUnsettled
use ticket/models/member-host: EditFile, three, five, newcomers, otherArbitrator, withoutFirst, listOf
use ticket/models/member-storms: ThreeMembers, SlowOwner, MemberStorm

scenario "new members count only when all have the file, and the ticket stays" on MemberStorm {
  settle for 30s
  run EditFile(members: five) at 2
  settle for 10s
  split { 1, 3 }, { 2, 4, 5 }
  settle for 60s
  expect 1.granted and not 2.granted and not 4.granted
  run GrantTicket(immediate: true) at 4
  expect emitted(MembersUnsettled) == [MembersUnsettled]
  heal
  run EditFile(members: five) at 1
  run EditFile(members: five) at 3
  settle for 30s
  expect 1.granted and no w in emitted(WriteTicket): w.awaited
  expect forall n in nodes: n.agreement.members == listOf(five)
  crash 1
  crash 2
  settle for 40s
  expect 4.granted
}

scenario "the owner is retired only after it has released the ticket" on ThreeMembers {
  settle for 5s
  run EditFile(members: withoutFirst) at 2
  run EditFile(members: withoutFirst) at 3
  settle for 60s
  expect 1.granted and 2.agreement.members == listOf(three)
  run ReleaseTicket at 1
  settle for 20s
  expect 2.granted and forall n in nodes: n.agreement.members == listOf(withoutFirst)
}

scenario "a wiped site takes the list in force instead of its file" on MemberStorm with {
  Ticket { volatile: true },
  MemberHost { wipes: true }
} {
  settle for 30s
  run EditFile(members: five) at 2
  crash 2
  restart 2
  settle for 1s
  split { 1, 3 }, { 2, 4, 5 }
  settle for 90s
  expect 1.granted and not 2.granted and not 4.granted and 2.agreement.members == listOf(three)
}

scenario "an operator replaces a majority that is lost" on MemberStorm {
  settle for 30s
  crash 1
  crash 3
  run EditFile(members: newcomers) at 2
  settle for 40s
  run ForceMembers at 2
  expect emitted(MembersForced) == [MembersForced(missing: { 4 })]
  run EditFile(members: newcomers) at 4
  run EditFile(members: newcomers) at 5
  settle for 40s
  expect no n in alive: n.granted
  run ForceMembers at 2
  settle for 20s
  expect exists n in alive: n.granted
}

scenario "a promise covers the owner's acquire-after, also across a restart" on SlowOwner {
  settle for 5s
  split { 1 }, { 2, 3 }
  crash 2
  crash 3
  restart 2
  restart 3
  settle for 75s
  expect not 2.granted
  settle for 15s
  expect 2.granted
}

scenario "a wiped member waits for the longest lease that it hears of" on SlowOwner with {
  Ticket { volatile: true },
  FirstGrant { grants: false }
} {
  settle for 75s
  expect not 3.complete
  settle for 10s
  expect 3.complete
}

scenario "a wiped site and new members that have heard of no registry wait for the other site" on MemberStorm with {
  Ticket { volatile: true },
  MemberHost { wipes: true }
} {
  settle for 30s
  split { 1, 3 }, { 2 }, { 4, 5 }
  run EditFile(members: five) at 2
  crash 2
  settle for 1s
  heal
  split { 1, 3 }, { 2, 4, 5 }
  restart 2
  run GrantTicket(immediate: false) at 2
  settle for 90s
  expect 1.granted and not 2.granted and 2.grantWaits
  heal
  settle for 30s
  expect 1.granted and 2.leader == Some(1) and not 2.grantWaits
}

scenario "a wiped site whose members were reloaded waits for the other site" on MemberStorm with {
  Ticket { volatile: true },
  MemberHost { wipes: true }
} {
  settle for 30s
  split { 1, 3 }, { 2 }, { 4 }, { 5 }
  crash 2
  restart 2
  run EditFile(members: otherArbitrator) at 2
  run EditFile(members: otherArbitrator) at 5
  heal
  split { 1, 3 }, { 2, 5 }, { 4 }
  run GrantTicket(immediate: false) at 2
  settle for 90s
  expect 1.granted and not 2.granted and 2.grantWaits
}

scenario "a wiped site wins no election with the vote of a member that has another file" on MemberStorm with {
  Ticket { volatile: true },
  MemberHost { wipes: true }
} {
  settle for 30s
  split { 1, 3 }, { 2 }, { 4 }, { 5 }
  run EditFile(members: otherArbitrator) at 2
  crash 2
  restart 2
  settle for 40s
  run GrantTicket(immediate: false) at 2
  heal
  split { 1, 3 }, { 2, 5 }, { 4 }
  settle for 90s
  expect 1.granted and not 2.granted and 2.grantWaits
}
