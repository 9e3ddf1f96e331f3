/// A model of the reports that a satellite with resources sends to the ring.

use cluster/models/remote: RemoteRules
use cluster/outcomes: emptyHistory

/// Every member stores that the satellite is present before the satellite runs an agent. A member that had not stored this could later
/// regard the satellite as still cleanly down. The search begins at the initial state.
model RemoteNoted of RemoteRules {
  begins runs: true
  always storedByAll:
    forall s in satellite:
      s.RemoteExecutor.own == emptyHistory or forall m in members: get(m.Controller.seen, s.id) ?? 0 > 0
  expect holds
}
