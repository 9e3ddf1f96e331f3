/// The tickets of a site. A grant is a lease that every member times for itself, so it ends without the ticket process, and with the
/// last daemon that heard it: it is never stored. Revocations are, so that a node that missed one cannot bring the grant back.
///
/// The node that is asked counts from then. The others count from delivery, which is in the same ring, and so at most a token timeout later.

use types: Ring, Regular
use cluster: Grant, Place, Announce, Announced, Ask, Obey, Synchronized, TicketsAre, earlier

signal LeaseExpired(ticket: text)

machine Leases {
  durable {
    revoked: map<text, Place> = {}
  }
  state {
    /// The grants that this node vouches for on a new ring.
    held: map<text, Grant> = {}
    /// What the members of this ring agree on.
    grants: map<text, Grant> = {}
    revocations: map<text, Place> = {}
    position: Place = Place(ring: Ring(rep: self, seq: 0), index: 0)
  }
  timer expires(ticket: text) = 600s

  on Regular(ring) { position := Place(ring: ring, index: 0) }

  /// Ahead of the controller's report, so that the tickets are known before the first transition.
  on Synchronized {
    grants := {}
    revocations := {}
    publish()
    if held != {} or revoked != {} {
      emit Announce(word: Holds(ring: position.ring, grants: held, revoked: revoked))
    }
  }

  on Announced(word) {
    match word {
      Holds(ring, theirs, over) where ring == position.ring => merge(theirs, over)
      Expired(ring, ticket, place) where ring == position.ring => merge({}, { ticket: place })
      _ => ignore "it is for another machine, or of an earlier ring"
    }
  }

  routine merge(theirs: map<text, Grant>, over: map<text, Place>) {
    revocations :=
      revocations + { t: p for t, p in over where t not in keys(revocations) or earlier(revocations[t], p) }
    grants := valid(
      grants + { t: g for t, g in theirs where t not in keys(grants) or earlier(grants[t].place, g.place) }
    )
    // Whoever missed a renewal does not know when the lease ends.
    held := valid({ t: g for t, g in held where t not in keys(grants) or not earlier(g.place, grants[t].place) })
    held := valid({ t: g for t, g in grants where not g.leased } + held)
    publish()
  }
  fn valid(
    some: map<text, Grant>
  ): map<text, Grant> = { t: g for t, g in some where t not in keys(revocations) or earlier(revocations[t], g.place) }
  routine publish() { emit TicketsAre(tickets: { t: g.standby for t, g in grants }) }

  on Ask(order) {
    match order {
      LeaseTicket(ticket, validFor, _) => arm expires(ticket) for validFor
      _ => ignore "it is no lease"
    }
  }

  on Obey(order, from) {
    match order {
      LeaseTicket(ticket, validFor, standby) => {
        grant(ticket, standby, true)
        if from != self { arm expires(ticket) for validFor }
        if not armed(expires(ticket)) { expire(ticket) }
      }
      SetTicket(ticket, granted, standby) => if granted {
        grant(ticket, standby, false)
      } else {
        revoke(ticket)
      }
      _ => ignore "it is about no ticket"
    }
  }

  routine grant(ticket: text, standby: bool, leased: bool) {
    position.index := position.index + 1
    held[ticket] := Grant(place: position, standby: standby, leased: leased)
    merge(held & { ticket }, {})
  }

  routine revoke(ticket: text) {
    // A site without the ticket hears so again and again, and need not write each time.
    if ticket in keys(grants) or ticket not in keys(revoked) or revoked[ticket].ring != position.ring {
      revoked[ticket] := position
    }
    merge({}, { ticket: position })
  }

  on expires(ticket) { expire(ticket) }
  routine expire(ticket: text) {
    when ticket in keys(held) and held[ticket].leased else "it was revoked, or granted without an end"
    emit LeaseExpired(ticket)
    emit Announce(word: Expired(ring: position.ring, ticket: ticket, place: held[ticket].place))
    held := held - { ticket }
  }
}
