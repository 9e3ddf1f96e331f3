/// Faults that Totem implementations once had, and that another rule or timeout usually masks. Each is checked in a model where the
/// masking comes too late or not at all. The hashes name corosync's commits.

use totem/evs: Evs
use totem/models/evs: Evs2Late
use totem/models/evs-recovery: LateOldMessage, EarlyInstall
use totem/models/evs-interrupted: InterruptedInstall
use totem/models/simulated: Deaf, Drizzle
use totem/models/simulated-rules: Reboots, OneCut, Deaths, Asks

/// Joins that predate the ring, or list this node as failed, break the ring (M02, cfbb021e).
mutant HearsOldJoins of Evs on Evs2Late {
  change `when self not in accused else "the join lists this node as failed"` to ``
  change `when peer not in members or ringSeq >= ring.seq else "the join is older than this node's ring"` to ``
  caught by kept
}

/// An operational ring ignores a join that adds nothing to its sets (M03, d9914003), so a node that restarted quickly stays outside.
mutant IgnoresWhatItKnows of Evs on Reboots {
  change `if phase == Operational { enterGather(JoinInOperational) }` to ``
  caught by formsSoon
}

/// A duplicate token restarts the token timeout (M11, b8878d2e), so token loss goes unnoticed. The join of the first node that notices
/// would mask this fault, so the mutant also ignores that join.
mutant RepeatedTokensCount of Evs on Deaths {
  change `when token.hop > myHop else "a token seen before"` to `if token.hop <= myHop { arm tokenLost }
    when token.hop > myHop else "a token seen before"`
  change `if phase == Operational { enterGather(JoinInOperational) }` to ``
  caught by noticed
}

/// The failed set of a node outside this node's ring is adopted (M13, 95615b2f).
mutant BelievesStrangers of Evs on OneCut {
  change `else if peer in members then accused else {}` to `else accused`
  caught by loyal
}

/// A node that fails to receive does not mark itself as failed, and rejoins the same members at once (M14, 22471e11).
mutant AccusesNobody of Evs on Deaf {
  change `failedToReceive := true
      failed := failed + { self }` to ``
  caught by aloneFirst
}

/// A token with retransmission requests is held despite `cancelHoldOnRetransmit` (M23, f135b680).
mutant HoldsRequests of Evs on Asks {
  change `if config.cancelHoldOnRetransmit and (size(t.missing) > 0 or size(resent) > 0) { held := false }` to ``
  caught by asksAtOnce
}

/// Queued messages are sent on a duplicate or foreign token (M27, 40d636e9). In corosync the fault concerned token callbacks.
mutant ActsOnOldTokens of Evs on Drizzle {
  change `detectIdle(token.seq)
    when` to `detectIdle(token.seq)
    if phase == Operational and (token.ring != ring or token.hop <= myHop) {
      let count = sendNew(token.seq, config.maxMessages)
      lastSeq := token.seq + count
    }
    when`
  caught by inLine
}

/// A node whose Recovery is interrupted spreads its old accusations again, so two rings never merge.
mutant KeepsAccusations of Evs on InterruptedInstall {
  change `meets failed and not` to `meets failed and`
  caught by forgives
}

/// A late message of an interrupted recovery fills a gap among the old ring's messages, and the missing one is never delivered.
mutant MixesRings of Evs on LateOldMessage {
  change `when not oldSaved else` to `when true else`
  caught by storesOneRing
}

/// A recovery waits for a message that it will never accept.
mutant AwaitsNewMessage of Evs on EarlyInstall {
  change `of.seq <= installSeq and` to `of.seq < installSeq and`
  caught by recoveryEnds
}
