/// Faults that Totem implementations once had. Each is caught by the property that it names.

use totem/evs: Evs
use totem/models/evs: Evs2Crash
use totem/models/evs-renewal: RenewsByHops, RenewsByMessages

/// A restarted node forgets its last ring sequence number, and creates the same ring id again.
mutant NoBump of Evs on Evs2Crash {
  change `stored := c.ring.seq` to `stored := stored`
  caught by rises
}

/// Nothing ends a busy ring, so it reaches a message that the wire cannot number, and hangs.
mutant SequenceOverflows of Evs on RenewsByMessages {
  change `max(token.seq, token.hop)` to `token.hop`
  caught by countersFit
}

/// Nothing ends a quiet ring, so its token is lost when the hop no longer fits.
mutant HopOverflows of Evs on RenewsByHops {
  change `max(token.seq, token.hop)` to `token.seq`
  caught by countersFit
}
