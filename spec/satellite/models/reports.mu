/// A satellite that runs resources reports to the ring.

use cluster/models/remote: RemoteRules
use cluster/outcomes: untouched

/// From the very start. A member that had not stored the report could later take the satellite for as clean as it was before.
model RemoteNoted of RemoteRules {
  begins runs: true
  always storedByAll:
    forall s in satellite:
      s.RemoteExecutor.own == untouched or forall m in members: get(m.Controller.seen, s.id) != None
  expect holds, distinct 7_379
}
