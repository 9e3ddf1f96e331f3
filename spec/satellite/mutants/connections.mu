/// One fault for each clause of the satellites' guarantee.

use satellite/parent: Parent
use satellite/satellite: Satellite
use satellite/models/contracts/connections: OnAnyConnection
use satellite/models/satellite: Satellites32
use satellite/models/wide: WideSatellite

/// Each parent assigns a satellite to itself.
mutant AssignsToItself of Parent on Satellites32 {
  change `Some(parent) => setOwner(satellite, AssignedTo(parent))` to `Some(_) => setOwner(satellite, AssignedTo(self))`
  caught by agreed
}

/// The events that a satellite has missed are replayed in reverse.
mutant ReplaysBackwards of Parent on OnAnyConnection {
  change `for entry in later {` to `for entry in reverse(later) {`
  caught by onwards
}

/// A message that a satellite sends again is delivered again.
mutant DeliversResent of Parent on OnAnyConnection {
  change `numbered.number == k.deliveredUpTo + 1` to `numbered.number <= k.deliveredUpTo + 1`
  change `isDuplicate(get(delivered, satellite), messageId, payload)` to `false`
  caught by once
}

/// A satellite gives a new parent its waiting messages in reverse.
mutant ResendsBackwards of Satellite on WideSatellite {
  change `become Bound` to `become Bound
    outbox := [outbox[i] with { payload: reverse(outbox)[i].payload } for i in indices(outbox)]`
  caught by inOrder
}
