/// Faults that Totem implementations once had, and that need time, several nodes or several failures to appear. Timed simulations
/// detect them. The hashes name corosync's commits.

use totem/evs: Evs
use totem/models/simulated: Drizzle, Steps, Storm

/// The ring of an interrupted recovery is saved as the old ring (ef05817c).
mutant OldRingSavedAgain of Evs on Storm {
  change `if not oldSaved {` to `if true {`
  caught by releasedByAll
}

/// A node that was in another ring in between counts as a transitional member (8671945c).
mutant CompanionsByName of Evs on Storm {
  change `where n in members and e.oldRing == oldRing` to `where n in members`
  caught by cameAlong
}

/// Only messages below the highest received one are requested (084d19cd), so the loss of the last message stalls the ring.
mutant ForgetsTheTail of Evs on Drizzle {
  change `requestMissing(others, t.seq)` to `requestMissing(others, high)`
  caught by stays
}

/// A message stops the token's retransmission (fef25997), also one that was sent before the token.
mutant MessageStopsResend of Evs on Drizzle {
  change `} else {
      storeMessage(of)
      deliver()
    }` to `} else {
      storeMessage(of)
      cancel resend
      deliver()
    }`
  caught by stays
}

/// `moreOld` is never cleared (b4367e60), so recovery never ends.
mutant MoreForEver of Evs on Storm {
  change `t := t with { moreOld: false }` to `t := t with { moreOld: true }`
  caught by settles
}

/// Delivery on the new ring starts at the old ring's aru (a3d98f16), which leaves gaps that no member can fill.
mutant BeginsWithHoles of Evs on Steps {
  change `delivered := max([s for s, m in next] + [0])` to `delivered := oldAru`
  caught by complete
}

/// There is only one queue (40263892), so an application's messages from before a membership change overtake service synchronisation.
mutant OneQueue of Evs on Storm {
  change `if first { urgent := append(urgent, body) } else {` to `if false {} else {`
  change `else if awaitingSync then urgent else queue, allowed)` to `else queue, allowed)`
  caught by servicesFirst
}

/// A leaving node does not list itself as failed (e45bbcc9), so the others wait for it.
mutant LeavesUnnamed of Evs on Steps {
  change `failed: failed + { self },` to `failed: failed,`
  caught by formsSoon
}

/// The members of a commit token are not sorted (9b3782e4), so the nodes disagree on the token's route.
mutant UnsortedCommit of Evs on Steps {
  change `members: toList(candidates())` to `members: reverse(toList(candidates()))`
  caught by formsSoon
}

/// The aru does not advance over a long run of received messages (e48ddf99).
mutant ShortStride of Evs on Drizzle {
  change `while at < high and hasMessage(at + 1)` to `while at < high and high - at < 2 and hasMessage(at + 1)`
  caught by stays
}
