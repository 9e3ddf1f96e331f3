/// A bid is the value of a ticket to a site, and is independent of ownership. The highest bid wins an election, then the site with more
/// nodes, then the one that comes first in booth.conf. A site that bids 0 does not get the ticket, and releases one that it owns.

/// `failback`: the site takes the ticket from an owner with a lower bid.
type Bid = { value: int, failback: bool }
/// The bid that a site sends to the other members. Its value is 0 while the site could not take the ticket.
type Offer = { value: int, failback: bool, nodes: int }

/// Whether offer `one` beats `other`. A site without a bid ranks below all positive bids. `precedes`: the first site wins a tie.
fn outbids(one: Offer?, other: Offer?, precedes: bool): bool {
  let none = Offer(value: 0, failback: false, nodes: 0)
  let a = one ?? none
  let b = other ?? none
  return
    a.value > b.value or a.value > 0 and a.value == b.value and (a.nodes > b.nodes or a.nodes == b.nodes and precedes)
}

/// Whether the offer asks for a fail-back from an owner that bids `value`. Node counts are ignored, so that a node that joins or leaves
/// moves no service.
fn reclaims(offer: Offer?, value: int): bool = match offer {
  Some(it) => it.failback and it.value > value
  None => false
}

fn wouldTake(offer: Offer?): bool = match offer {
  Some(it) => it.value > 0
  None => true
}
