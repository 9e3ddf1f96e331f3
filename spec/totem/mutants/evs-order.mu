/// Ordering and recovery faults that Totem implementations once had. The hashes name corosync's commits.

use totem/evs: Evs
use totem/models/evs-stability: Stable2
use totem/models/evs-order: OrderAfterSync, OrderCrash, OrderSplit
use totem/models/evs-formed: Safe3Split

/// The stored ring sequence number is not incremented at start (3675dace). A restarted representative is back in its old ring, which
/// has continued without it.
mutant RingSeqNoBump of Evs on OrderCrash {
  change `ring := Ring(rep: self, seq: stored + 1)` to `ring := Ring(rep: self, seq: stored)`
  change `highestRingSeq := stored + 1` to `highestRingSeq := stored`
  caught by inConfiguration
}

/// A member that lacks messages of its old ring is not marked so in the commit token (6df910fb), and they are not retransmitted.
mutant ReceivedFlagWrong of Evs on OrderSplit {
  change `if e.oldRing == mine.oldRing and e.aru < most then` to `if e.oldRing == mine.oldRing and e.aru > most then`
  caught by atomic
}

/// Messages are released up to the token's `seq`, even if other members lack them.
mutant ReleasesEarly of Evs on OrderSplit {
  change `release(min(token.aru, before))` to `release(token.seq)`
  caught by atomic
}

/// A node ignores which safe messages the other transitional members have delivered. One delivers a message in the regular
/// configuration, and the other later or never.
mutant ForgetsWhatCompanionsKnow of Evs on Safe3Split {
  change `[entries[i].delivered for i in indices(entries) where joining[i] in transitional]` to `[0]`
  caught by atomic
}

/// Messages from nodes in another partition are dropped, although those nodes may have delivered them as safe.
mutant DropsWhatOthersKnow of Evs on Safe3Split {
  change `if m.from in transitional or not gap { deliverMessage(m) }` to `if m.from in transitional {
    deliverMessage(m) }`
  caught by safeForAll
}

/// A safe message is delivered like any other.
mutant NeverWaits of Evs on Safe3Split {
  change `(not store[delivered + 1].safe or delivered + 1 <= safeUpTo)` to `true`
  caught by safeForAll
}

/// A message that is queued after the node's last barrier stays in the queue of the synchronisation until the next ring.
mutant StrandsLateMessage of Evs on OrderAfterSync {
  change `queue := queue + urgent` to ``
  change `urgent := []` to ``
  caught by noneStranded
}

/// A message counts as stable before the token has shown that all members have it.
mutant StableOnDelivery of Evs on Stable2 {
  change `stableAt is Some(seq) and seq <= safeUpTo` to `stableAt is Some(seq) and seq <= delivered`
  caught by stableAtAll
}
