/// The invariant for a packet capture of booth: a ticket never has two owners. A site owns it from the moment at which a majority has
/// acknowledged its heartbeat, for a whole lease or until it gives the ticket up. Times are those of the capture.

use totem/recording: Unrecorded
use ticket/messages: WriteTicket, DrainTicket, Delegate

/// The first signal: the number of members that send in the capture, and the longest lease in it. A manual ticket has no lease.
signal TicketWatched(members: int, lease: duration?)
signal HeartbeatSent
/// Emitted at the member that acknowledges.
signal HeartbeatAcked(owner: Node, time: duration)
/// Emitted at a member that sends a revoke or announces a release.
signal TicketGivenBack

monitor TicketLaws {
  state {
    members: int = 0
    lease: duration? = None
    acked: map<Node, set<Node>> = {}
    /// The end of each owner's lease, or `None` for a manual ticket.
    owners: map<Node, duration?> = {}
  }

  on TicketWatched(members: count, lease: longest) at node {
    members := count
    lease := longest
  }
  on HeartbeatSent at node { acked[node] := { node } }
  on HeartbeatAcked(owner, time) at node {
    acked[owner] := (get(acked, owner) ?? { owner }) + { node }
    when 2 * size(acked[owner]) > members else "no majority yet"
    owners := { n: until for n, until in owners where n == owner or until == None or until ?? 0s > time }
    assert oneOwner: keys(owners) subset { owner }
    owners[owner] := match lease {
      None => None
      Some(long) => Some(time + long)
    }
  }
  on TicketGivenBack at node { owners := owners - { node } }
}

/// From `muster conform`, ahead of the signals of a recorded step: its time, by the clock of its node.
signal RecordedAt(time: duration)

/// For the traces of members. A site has the ticket until its member revokes it or the lease that it wrote ends, whether the member
/// runs, is paused or has died.
monitor GrantsApart {
  state {
    now: duration = 0s
    until: map<Node, duration> = {}
  }
  on RecordedAt(time) at node { now := time }
  on DrainTicket(validFor) at node { until[node] := now + validFor }
  on WriteTicket(granted, validFor) at node {
    until := until - { node }
    when granted else "the ticket is revoked at that site"
    assert oneOwner: forall _, end in until: end <= now
    until[node] := now + validFor
  }
  /// An operator has confirmed that the site with a hold is off. If it is not, its next renewal violates the property.
  on Delegate(command) at node {
    if command == ToEndHold { until := until & { node } }
  }
  on Unrecorded at node { until := until - { node } }
}
