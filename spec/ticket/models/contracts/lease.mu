/// The contracts between `Ticket` and `RegistryMembers`: the lease, and the member list. Each is one predicate. A model of its provider
/// has it as an invariant. A model of the other machine offers every change, and has the predicate as a bound.

use ticket/members/signals: Electorate, ElectorateChanged, LeaseFacts, CheckLease, LeaseChecked, KnownPeer
use ticket/messages: Heartbeat

/// What a member has at the boundary. `lease` lists the voters by which it holds a lease. It `backs` the sites whose request it was
/// allowed to answer, for as long as its promise has lasted since.
type Standing as "BoundaryStanding" = { promisee: Node?, blank: bool, backs: set<Node>, lease: set<Node>? }

/// Whether every majority of the one list meets every majority of the other.
fn majoritiesMeet(a: set<Node>, b: set<Node>): bool = size(a) div 2 + size(b) div 2 + 2 > size(a + b)

/// The contract of the lease: a majority of its voters backs an owner, and no other site has a lease from a list that meets theirs.
fn keepsLeaseContract(all: map<Node, Standing>): bool =
  forall site, own in all:
    if own.lease is Some(voters)
      then own.promisee == None
        and 2 * size({ v for v in voters where v == site or isBacking(all[v], site) }) > size(voters)
        and no other, theirs in all:
          other != site and theirs.lease != None and majoritiesMeet(voters, theirs.lease ?? {})
    else true
fn isBacking(voter: Standing, site: Node): bool = site in voter.backs and (voter.blank or voter.promisee == Some(site))

/// The contract of the member list: each electorate is well formed, and any two leases are from lists whose majorities meet.
fn keepsListContract(all: map<Node, Standing>): bool =
  forall _, a in all, _, b in all: a.lease == None or b.lease == None or majoritiesMeet(a.lease ?? {}, b.lease ?? {})
fn mayFollow(before: Electorate?, now: Electorate): bool =
  now.candidates subset now.sites
    and now.sites subset now.voters
    and if before is Some(it) and it.version > 0
      then it.version < now.version or it.version == now.version and it.voters == now.voters
    else true

/// From `AnyLease`, in place of a heartbeat.
signal LeaseAsked(site: Node)

/// Records the history that the contracts refer to. It has no effect on the other machines.
machine BoundaryRecord {
  durable {
    lists: map<int, set<Node>> = {}
    backs: set<Node> = {}
    isWellFormed: bool = true
  }
  state {
    view: Electorate? = None
  }
  on ElectorateChanged(electorate) {
    isWellFormed := isWellFormed and mayFollow(view, electorate)
    view := Some(electorate)
    lists[electorate.version] := electorate.voters
  }
  on Heartbeat from site { emit LeaseAsked(site) }
  on LeaseAsked(site) {
    when view is Some(it) and site in it.candidates else "the site may not own the ticket"
    if get(it.peers, site) is Some(peer) and peer.hasList { backs := backs + { site } }
  }
  on LeaseChecked(facts) {
    if not facts.blank { backs := { site for site in backs where facts.promisee == Some(site) } }
  }
}

// ---------------------------------------------------------------- any lease

/// From the environment: this member is bound to a site, and may have answered its request; it is free again; it forgets or recalls its
/// promise; it obtains or renews a lease; its lease ends, and its resources may still be stopping.
signal Promise(site: Node, answers: bool)
signal Lapse
signal ToggleBlank
signal Obtain
signal Relinquish(stopping: bool)

machine AnyLease {
  durable {
    facts: LeaseFacts = LeaseFacts(blank: false)
  }
  state {
    known: Electorate? = None
  }
  on CheckLease { emit LeaseChecked(facts) }
  on ElectorateChanged(electorate) { known := Some(electorate) }
  on Promise(site, answers) {
    when site != self else "a site promises itself nothing"
    facts.promisee := Some(site)
    if answers { emit LeaseAsked(site) }
  }
  on Lapse { facts.promisee := None }
  on ToggleBlank { facts := facts with { blank: not facts.blank, promisee: None } }
  on Obtain {
    when known is Some(it) and it.basis == Shared and self in it.candidates else "this site may not ask"
    facts.version := Some(it.version)
    facts.ownedTerm := Some(0)
    emit LeaseChecked(facts)
  }
  on Relinquish(stopping) {
    when facts.version != None else "there is no lease"
    facts.ownedTerm := None
    facts.version := if stopping then Some(0) else None
  }
}

// ---------------------------------------------------------------- any member list

/// From the environment: the member has these voters, of which all sites but `retiring` may own. Its peers have the list too, or not.
signal Relist(voters: set<Node>, retiring: set<Node>, peersHaveIt: bool)

/// It omits two things: no member loses its state folder, and all have the same times in their files.
machine AnyList {
  config {
    first: set<Node>
    sites: set<Node>
  }
  durable {
    version: int = 2
    listed: Relist = Relist(voters: config.first, retiring: {}, peersHaveIt: true)
  }
  on start { publish() }
  on Relist as now {
    when now != listed else "nothing changes"
    if now.voters != listed.voters { version := version + 1 }
    listed := now
    emit CheckLease
    publish()
  }
  routine publish() {
    let peer = KnownPeer(
      incarnation: 0,
      hasList: listed.peersHaveIt,
      expire: 0s,
      acquireAfter: 0s,
      hasOtherUnit: false,
      ownedTerm: None
    )
    emit ElectorateChanged(
      electorate: Electorate(
        version: version,
        voters: listed.voters,
        sites: listed.voters & config.sites,
        candidates: listed.voters & config.sites - listed.retiring,
        basis: Shared,
        incarnation: 0,
        peers: { n: peer for n in listed.voters - { self } }
      )
    )
  }
}
