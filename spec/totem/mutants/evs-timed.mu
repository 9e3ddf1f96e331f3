/// Faults of ring formation and recovery that only the timed models notice.

use totem/evs: Evs
use totem/properties/deadlines: FormsAlone
use totem/models/evs-timed: Forms1Killed, Forms2, RecoversSafe2
use totem/models/wide: WideRing

/// The ring's sequence number is not stored, so a restarted node uses it again.
mutant RingSeqNotStored of Evs on Forms1Killed {
  change `stored := c.ring.seq` to ``
  caught by takesTurns, rises
}

/// An idle ring counts a message against its window.
mutant IdleRingUsesWindow of Evs on Forms2 {
  change `max(t.fcc + total - sentLast, 0)` to `max(t.fcc + total - sentLast, 1)`
  caught by windowFree
}

/// The transitional configuration delivers exactly the messages that it should skip.
mutant DeliversOnlyAfterGaps of Evs on RecoversSafe2 {
  change `if m.from in transitional or not gap {` to `if not (m.from in transitional or not gap) {`
  caught by selfDelivered, safeForAll
}

/// A node that counts the others as failed waits for a commit token that only it could create.
mutant WaitsForItself of Evs on FormsAlone {
  change `when self == min(candidates())` to `when self == min(proc)`
  caught by ringForms
}

/// A member does not pass on the old messages of a node that has left.
mutant RecoversOnlyOwn of Evs on WideRing {
  change `where s > low and s <= oldHigh]` to `where s > low and s <= oldHigh and m.from == self]`
  caught by atomic
}
