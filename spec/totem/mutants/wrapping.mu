/// Counters that outgrow their fields on the wire.

use totem/evs: Evs
use totem/models/evs-renewal: RenewsByHops, RenewsByMessages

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
