/// The liveness guarantee of tickets: once faults end, all members agree on the owner, and the service runs at one site if any site can
/// run it. `ActiveOnce` in `cluster/properties` states that it never runs at two.
///
/// Assumptions:
///
/// - A majority of the members is up and connected, and has its state. Other members, and the clusters of sites, may stay down. For a
///   manual ticket all members are up and have read their clusters, since they believe only a site's report about itself.
/// - A site can run the service if its member is up, its cluster has quorum, it does not bid 0, and its `attr-prereq` and
///   `before-acquire-handler` pass.
/// - The ticket is in use: a grant has succeeded, and no revoke was requested since. A manual ticket never fails over.
/// - No owner has to keep the ticket for safety. It has to while its resources may be active and it cannot see them stop: its cluster
///   node was killed or lost quorum under the running member, left the resources running, or left other nodes behind; or a
///   stop has failed and fencing still fails.

use ticket/messages: Answered, WriteTicket

/// `owners` has the owner that each member names.
fn agreeOnOwner(owners: set<Node?>): bool = size(owners) <= 1

/// `able` are the sites that can run the service, and `serving` those that have the ticket in their cluster.
fn isServed(inUse: bool, able: set<Node>, serving: set<Node>): bool = not inUse or able == {} or able meets serving

/// From the simulation, when faults have ended long enough ago and the assumptions hold.
signal TicketSettled(owners: set<Node?>, inUse: bool, able: set<Node>, serving: set<Node>)

monitor TicketConverges {
  on TicketSettled(owners, inUse, able, serving) at node {
    assert agreedOnOwner: agreeOnOwner(owners)
    assert servedSomewhere: isServed(inUse, able, serving)
  }
}

/// For models: whether the ticket is in use.
monitor TicketUse {
  state {
    /// The site of the latest grant that was requested after the latest revoke.
    requestedAt: Node? = None
    inUse: bool = false
  }
  on Answered(result) at node {
    if result == More { requestedAt := Some(node) }
    when result == Revoking else "no revoke has begun"
    requestedAt := None
    inUse := false
  }
  on WriteTicket(granted) at node {
    if granted and requestedAt == Some(node) { inUse := true }
  }
}
