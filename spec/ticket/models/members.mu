/// Changes of a registry's members, over a lease that is reduced to its promises. It never expires, and is renewed at any time or never.
/// `ticket/models/member-storms` has the same changes with the real `Ticket`.

use ticket/members/signals: Electorate, ElectorateChanged, LeaseFacts, CheckLease, LeaseChecked, ForceMembers
use ticket/members/registry-members: RegistryMembers
use ticket/models/member-host: MemberHost, EditFile, three, five, withoutFirst, withoutSecond, newcomers,
  otherArbitrator, listOf

/// From the environment: a site asks for a lease, or renews it.
signal SeekLease
message AskPromise(version: int)
message GivePromise(version: int)

/// Unlike the contract `AnyLease`, it never expires or forgets a promise. Its models have more members, and races between messages.
machine BareLease {
  durable {
    boundTo: Node? = None
    /// The version of the list whose majority gave this site its lease.
    leasedBy: int? = None
  }
  state {
    view: Electorate? = None
    backers: set<Node> = {}
  }
  fn facts(): LeaseFacts =
    LeaseFacts(
      promisee: if boundTo == Some(self) then None else boundTo,
      version: leasedBy,
      ownedTerm: if leasedBy == None then None else Some(0)
    )

  on CheckLease { emit LeaseChecked(facts: facts()) }
  on ElectorateChanged(electorate) { view := Some(electorate) }
  on SeekLease {
    when view is Some(it)
      and it.basis == Shared
      and self in it.candidates
      and boundTo ?? self == self
      and leasedBy != Some(it.version)
      else "this site may not ask, or need not"
    boundTo := Some(self)
    backers := { self }
    send AskPromise(it.version) to it.voters - { self }
  }
  on AskPromise(version) from site {
    when view is Some(it) and site in it.candidates and boundTo ?? site == site else "this member may not promise"
    when get(it.peers, site) is Some(peer) and peer.hasList else "the site may count another majority"
    boundTo := Some(site)
    send GivePromise(version) to site
  }
  on GivePromise(version) from voter {
    when view is Some(it) and it.version == version and self in it.candidates and backers != {}
      else "the request is over"
    backers := backers + { voter }
    when 2 * size(backers) > size(it.voters) else "there is no majority yet"
    backers := {}
    leasedBy := Some(version)
    emit LeaseChecked(facts: facts())
  }
}

stack BareMember = BareLease, RegistryMembers, MemberHost

base model MemberRules {
  nodes old: 3 of BareMember { MemberHost { first: three }, RegistryMembers { callsRoll: false } }
  world {
    links stream, one order
    operator SeekLease at { 1, 2 } <= 3
  }
  begins founded:
    forall n in old:
      n.isAgreed and size(n.statements) == size(old) - 1 and forall _, it in n.statements: it.agreement == n.agreement
  always oneOwner: no a, b in nodes: a != b and a.leasedBy != None and b.leasedBy != None
  always ownerIsListed:
    no a, b in nodes:
      a.leasedBy != None and b.agreement.version >= a.agreement.version and a.id not in keys(b.agreement.members)
  always oneListPerVersion:
    forall a, b in nodes: a.agreement.version == b.agreement.version implies a.agreement.members == b.agreement.members
}

model WithNewcomers of MemberRules {
  nodes old: 3
  nodes new: 2 of BareMember { MemberHost { first: five }, RegistryMembers { callsRoll: false } }
}

/// A site and an arbitrator are added, and the files are edited in any order. Site 2 may have missed the lease, and
/// the network splits at any time.
model MembersAdded of WithNewcomers {
  world {
    operator EditFile(members in { five }) at old
    schedule {
      cut 1 to 2
      mend 1 to 2
      split { 1, 3 }, { 2, 4, 5 }
    }
  }
  sometimes done: forall n in nodes: n.agreement.members == listOf(five)
  expect holds
}

/// A site and an arbitrator are retired, and do not hear of it.
model MembersRetired of WithNewcomers {
  nodes old { MemberHost { first: five } }
  world {
    operator EditFile(members in { newcomers }) at any node
    schedule {
      split { 1, 3 }, { 2, 4, 5 }
    }
  }
  begins founded: forall n in nodes: n.isAgreed
  sometimes done: 2.agreement.members == listOf(newcomers)
  expect holds
}

/// Each site is retired at the other, while the operator changes the arbitrator's file from one to the other. Messages race.
model MembersDisputed of MemberRules {
  world {
    links stream
    timers early <= 0
    operator SeekLease at { 1, 2 } <= 0
    schedule {
      cut 1 to 2
      run EditFile(members: withoutSecond) at 1
      run EditFile(members: withoutFirst) at 2
      run EditFile(members: withoutSecond) at 3
      run EditFile(members: withoutFirst) at 3
    }
  }
  within fewBallots: forall n in nodes: if n.agreement.promised is Some(it) then it.number <= 2 else true
  sometimes first: 3.agreement.members == listOf(withoutFirst)
  sometimes second: 3.agreement.members == listOf(withoutSecond)
  expect holds
}

/// A site asks for a lease while it is being retired. Messages race.
model MembersLeaseRaces of MemberRules {
  world {
    links stream
    timers early <= 0
    operator SeekLease at { 1 } <= 1
    schedule {
      cut 1 to 2
      run EditFile(members: withoutFirst) at 2
      run EditFile(members: withoutFirst) at 3
    }
  }
  sometimes retired: 3.agreement.members == listOf(withoutFirst)
  sometimes leased: 1.leasedBy != None and 2.agreement.accepted != None
  expect holds
}

/// The arbitrator has died. Its successor makes its statement and dies too, before the second site has the new file.
model SuccessorDies of MemberRules {
  nodes old: 3 { RegistryMembers { callsRoll: true } }
  nodes new: 2 of BareMember { MemberHost { first: otherArbitrator }, RegistryMembers { callsRoll: true } }
  world {
    operator SeekLease at { 1, 2 } <= 0
    schedule {
      crash 3
      run EditFile(members: otherArbitrator) at 1
      crash 5
      run EditFile(members: otherArbitrator) at 2
    }
  }
  always keepsMajority: forall n in old: not n.up or size(n.agreement.members) < 4
  sometimes proposed: 1.agreement.promised != None
  expect holds
}

/// Members are forced into a new list although the others still run.
model MembersForcedWrongly of WithNewcomers {
  world {
    schedule {
      split { 1, 3 }, { 2, 4, 5 }
      run EditFile(members: newcomers) at 2
      run EditFile(members: newcomers) at 4
      run ForceMembers at 2
    }
  }
  always ownerIsListed: true
  expect violated oneOwner
}

/// Every member of a file is new or has lost its state, and none lists a member that knows the registry.
model MembersFoundedTwice of WithNewcomers {
  nodes old { MemberHost { wipes: true } }
  nodes new { MemberHost { first: newcomers } }
  world {
    schedule {
      split { 1, 3 }, { 2 }, { 4, 5 }
      run EditFile(members: newcomers) at 2
      crash 2
      heal
      restart 2
    }
  }
  always ownerIsListed: true
  always oneListPerVersion: true
  expect violated oneOwner
}
