/// Mutants of `Votequorum` that lose a change. Each comment describes the injected bug.

use votequorum/votequorum: Votequorum
use votequorum/models/bench: DeviceRenamed
use votequorum/models/kills: VotersKilledTracking
use votequorum/models/reloads: ReloadsVotes

/// A renamed device keeps its old name.
mutant KeepsOldDeviceName of Votequorum on DeviceRenamed {
  change `deviceName := Some(new)` to ``
  caught by takesNewName
}

/// A node restarts without its tracked votes.
mutant RestartsUntracked of Votequorum on VotersKilledTracking {
  change `known[self].expected := trackedExpected(given())` to ``
  caught by restartsTracked
}

/// A reload leaves the node's own votes as they were.
mutant ReloadKeepsOldVotes of Votequorum on ReloadsVotes {
  change `votes: ownVotes(settings.votes),` to ``
  caught by countsReloaded
}
