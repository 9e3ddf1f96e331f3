/// `Ticket` and `RegistryMembers`, each against the contract of the other, and against its own (see `ticket/models/contracts/lease`).

use ticket/members/registry-members: RegistryMembers
use ticket/messages: GrantTicket, ReleaseTicket, RevokeTicket
use ticket/ticket: Ticket
use ticket/models/contracts/lease: AnyLease, AnyList, BoundaryRecord, Lapse, Obtain, Promise, Relinquish, Relist,
  Standing, ToggleBlank, keepsLeaseContract, keepsListContract
use ticket/models/member-host: EditFile, MemberHost, listOf, three
use ticket/models/sites: FirstGrant

// ---------------------------------------------------------------- the member list

stack OverAnyLease = AnyLease, BoundaryRecord, RegistryMembers, MemberHost

fn offered(all: list<OverAnyLease>): map<Node, Standing> =
  {
    n.id: Standing(
      promisee: n.facts.promisee,
      blank: n.facts.blank,
      backs: n.backs,
      lease: if n.facts.version is Some(v) and v > 0 then Some(n.lists[v]) else None
    )
    for n in all
  }

base model ListRules {
  nodes old: 3 of OverAnyLease { MemberHost { first: three }, RegistryMembers { callsRoll: false } }
  world {
    links stream, one order
  }
  begins founded:
    forall n in old:
      n.isAgreed and size(n.statements) == size(old) - 1 and forall _, it in n.statements: it.agreement == n.agreement
  within leaseContract: keepsLeaseContract(offered(nodes))
  always listContract: not keepsLeaseContract(offered(nodes)) or keepsListContract(offered(nodes))
  always wellFormed: forall n in nodes: n.isWellFormed
  always oneListPerVersion:
    forall a, b in nodes: a.agreement.version == b.agreement.version implies a.agreement.members == b.agreement.members
  always ownerIsListed:
    not keepsLeaseContract(offered(nodes))
      or no a, b in nodes:
        a.facts.version ?? 0 > 0
          and b.agreement.version >= a.agreement.version
          and a.id not in keys(b.agreement.members)
}

/// The first of three members is retired, while it may have a lease, and a voter may have forgotten its promise.
model ListShrinks of ListRules {
  world {
    operator Promise(site in { 1 }, answers in { true }) at { 3 } <= 1
    operator Obtain at { 1 } <= 1
    operator ToggleBlank at { 3 } <= 1
    operator Lapse at { 3 } <= 1
    operator Relinquish(stopping in { true, false }) at { 1 } <= 1
    operator EditFile(members in { { 2, 3 } }) at { 2, 3 }
    cuts <= 1
  }
  sometimes retired: 3.agreement.members == listOf({ 2, 3 })
  expect holds
}

/// A single member grows to four, with leases from lists of each size.
model ListGrows of ListRules {
  nodes old: 1 { MemberHost { first: { 1 } } }
  nodes new: 3 of OverAnyLease { MemberHost { first: { 1, 2, 3, 4 } }, RegistryMembers { callsRoll: false } }
  world {
    operator Promise(site in { 1, 2 }, answers in { true }) at any node <= 2
    operator Obtain at { 1, 2 } <= 3
    operator EditFile(members in { { 1, 2, 3, 4 } }) at { 1 }
  }
  begins founded: 1.isAgreed
  sometimes grown: 1.agreement.members == listOf({ 1, 2, 3, 4 })
  expect holds
}

/// A site is retired, and is then to replace the other one together with a new site. That one first hears of a list without them.
model ListReturns of ListRules {
  nodes old: 3
  nodes new: 1 of OverAnyLease { MemberHost { first: { 2, 3, 4 } }, RegistryMembers { callsRoll: false } }
  world {
    operator EditFile(members in { { 1, 3 } }) at { 1, 3 } <= 2
    operator EditFile(members in { { 2, 3, 4 } }) at { 2, 3 } <= 2
  }
  begins founded: forall n in old: n.isAgreed
  always foundedOnce: 4.agreement.version != 2 or 4.agreement.members == listOf(three)
  sometimes returned: 4.agreement.members == listOf({ 2, 3, 4 }) and 4.agreement.version > 3
  expect holds
}

/// For steered walks: four members with any files, and with all faults.
model ListDeep of ListRules {
  nodes old: 3
  nodes new: 1 of OverAnyLease { MemberHost { first: { 1, 2, 3, 4 } }, RegistryMembers { callsRoll: false } }
  world {
    links datagram, lossy, duplicating <= 100
    partitions
    crashes
    restarts
    reboots
    operator Promise(site in { 1, 2, 4 }, answers in { true, false }) at any node
    operator Obtain at { 1, 2, 4 }
    operator ToggleBlank at any node
    operator Lapse at any node
    operator Relinquish(stopping in { true, false }) at { 1, 2, 4 }
    operator EditFile(members in { { 1, 2, 3 }, { 1, 2, 3, 4 }, { 2, 3, 4 }, { 1, 3 } }) at any node
  }
  begins founded: forall n in old: n.isAgreed
}

// ---------------------------------------------------------------- the lease

stack OverAnyList = Ticket, BoundaryRecord, AnyList, FirstGrant

/// A member that is down is bound by what it has stored.
fn actual(all: list<OverAnyList>): map<Node, Standing> =
  {
    n.id: Standing(
      promisee: if n.up then n.promisee else n.leader,
      blank: n.isBlank,
      backs: n.backs,
      lease: if n.up and n.Ticket.phase == Leader and n.confirmed then Some(n.lists[n.leaseVersion]) else None
    )
    for n in all
  }

base model LeaseContractRules {
  nodes 3 of OverAnyList {
    Ticket {
      sites: { 1, 2 },
      arbitrators: { 3 },
      protocol: Registry,
      expire: 4s,
      renewalFreq: 2s,
      timeout: 1s,
      retries: 0,
      acquireAfter: 1s,
      drift: 1_000_000,
      rounds: 9
    },
    AnyList { first: three, sites: { 1, 2 } },
    FirstGrant { at: Some(1) }
  }
  world {
    links stream, delay 0s .. 0s
    clocks timed, tick 1s
    operator Relist(voters in {
      { 1 },
      { 1, 2 },
      { 2, 3 }
    }, retiring in { {} }, peersHaveIt in { true }) at { 1, 2 } <= 1
    operator Relist(voters in { three }, retiring in { {}, { 1 } }, peersHaveIt in { true, false }) at any node <= 1
  }
  begins granted: 1.granted and 1.asked == None
  within early: forall n in nodes: n.term <= 1 and n.round <= 3
  always leaseContract: keepsLeaseContract(actual(nodes))
  always grantNeedsLease: forall n in alive: n.granted implies actual(nodes)[n.id].lease != None
  sometimes renewed: 1.leaseVersion == 3
}

/// The lists of three members change to any of one to three voters, while the owner renews its lease.
model LeaseOnAnyList of LeaseContractRules {
  expect holds
}

/// For steered walks: four members with any lists, delays and faults.
model LeaseDeep of LeaseContractRules {
  nodes 4 { Ticket { arbitrators: { 3, 4 }, expire: 8s, renewalFreq: 3s, timeout: 2s, retries: 1, rounds: 1_000_000 } }
  world {
    links datagram, lossy, duplicating <= 100
    partitions
    crashes
    restarts
    reboots
    operator Relist(voters in {
      { 1 },
      { 1, 2 },
      { 2, 3 },
      three,
      { 1, 2, 3, 4 }
    }, retiring in { {}, { 1 } }, peersHaveIt in { true, false }) at any node
    operator ReleaseTicket at { 1, 2 }
    operator RevokeTicket at { 1, 2 }
    operator GrantTicket(immediate in { false }) at { 1, 2 }
  }
  within early: true
}
