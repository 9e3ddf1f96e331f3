/// Faults of votequorum with its deployed settings.

use votequorum/votequorum: Votequorum
use votequorum/models/contracts/quorum: QuorumOfFour, QuorumOfThree

/// The votes that are needed are a majority of those present.
mutant CountsOnlyPresent of Votequorum on QuorumOfThree {
  change `return if mayShrink then needed else max(quorum, needed)` to `return (total() + 2) div 2`
  caught by oneQuorate
}

/// Half of the votes are enough.
mutant BothHalvesQuorate of Votequorum on QuorumOfFour {
  change `let enough = quorum <= total()` to `let enough = 2 * total() >= mine().expected`
  caught by oneQuorate
}

/// The synchronisation ends without a verdict.
mutant EndsSyncSilently of Votequorum on QuorumOfThree {
  change `concludedVotes := None announce()` to `concludedVotes := None`
  caught by decidedInTime
}
