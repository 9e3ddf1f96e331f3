/// Faults of process groups.

use groups/cpg: Cpg
use groups/models/cpg: Groups2, Groups2Away

/// Only the last transitional configuration counts. A node that was absent during an interrupted synchronisation is treated as a
/// continuous member, although its messages were missed.
mutant ForgetsWhoWasAway of Cpg on Groups2Away {
  change `along := along & came` to `along := came`
  caught by unbroken
}

/// Messages are multicast during a synchronisation. A process that joins after its node's `JoinList` is in no list.
mutant SpeaksWhileSynchronising of Cpg on Groups2 {
  change `if synchronised { emit` to `if true { emit`
  caught by sameProcesses
}

/// A client gets messages as soon as it has asked to come in.
mutant TooEarly of Cpg on Groups2 {
  change `one.group == group and one.membership in { Joined, Leaving }` to `one.group == group`
  caught by member
}
