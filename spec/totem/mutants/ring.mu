/// Faults that Totem implementations once had, and that the ring's invariants detect. The hashes name corosync's commits.

use totem/evs: Evs
use totem/models/evs: Evs2Duplicating, Evs2Lossy
use totem/models/evs-live: Live2Crash, Live3Crash
use totem/models/simulated: Storm, Squall, Deaf

/// An interrupted recovery also restores the old ring id (6aa47fde), so the node can accept the same commit token twice.
mutant RingIdRestored of Evs on Evs2Lossy {
  change `routine restoreOldRing() {
    aru := oldAru` to `routine restoreOldRing() {
    ring := oldRing
    aru := oldAru`
  caught by neverGoesBack
}

/// A node in Gather still accepts tokens of the interrupted ring (d99fba72), and reports the aru of the previous ring in them. The
/// others conclude that it has messages that it never received. It also stores its new messages among those of the previous ring.
mutant TakesTokensInGather of Evs on Squall {
  change `on Token as token in Recovery, Operational {` to `on Token as token in Gather, Recovery, Operational {`
  change `ignore Token in Gather, Commit because` to `ignore Token in Commit because`
  change `state in Commit, Recovery, Operational {
    joining` to `state in Gather, Commit, Recovery, Operational {
    joining`
  caught by storesOneRing
}

/// The representative sends an initial token for every copy of the commit token that completes the second rotation (4ee84c51).
mutant StartsTwice of Evs on Evs2Duplicating {
  change `when isRep() and not originated else` to `when isRep() else`
  caught by takesTurns
}

/// The token's aru is used before the token is checked (79c60fd0), so a duplicate counts as a second rotation.
mutant NotesBeforeItLooks of Evs on Storm {
  change `detectIdle(token.seq)
    when` to `detectIdle(token.seq)
    let before = lastAru
    lastAru := token.aru
    if phase == Operational { release(min(token.aru, before)) }
    when`
  change `let before = lastAru
    lastAru := token.aru
    // Only` to `// Only`
  caught by releasedByAll
}

/// A node that fails to receive marks another node as failed instead of itself (22471e11, d4db2ea5), and excludes it.
mutant AccusesAnother of Evs on Deaf {
  change `failedToReceive := true
      failed := failed + { self }` to `failedToReceive := true
      failed := failed + { ringSuccessor(joining, self) }`
  caught by backSoon
}

/// The consensus timer is never armed, so Gather waits for a crashed node for ever.
mutant WaitsForTheDead of Evs on Live2Crash, Live3Crash {
  change `arm consensusLost
    sendJoin()` to `sendJoin()`
  caught by oneRing
}
