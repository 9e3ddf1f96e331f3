/// Messages in both directions, through a broken connection and the loss of a parent.

use satellite/models/contracts/connections: ConnectionRules
use satellite/models/satellite: SendTwoNotes

/// The satellite and the second parent send two messages each. A connection breaks and the first parent crashes, each at any moment.
base model WideSatelliteRules of ConnectionRules {
  nodes satellites { AnyConnection { late: {} } }
  world {
    cuts <= 1
    crashes <= 1 at parents
    operator SendTwoNotes at { 3 } <= 1
    operator SendTwoNotes at { 2 } <= 1
  }
  /// The other cuts and crashes do not touch the satellite's connection. A cut in one direction breaks both.
  within ownParent:
    2.up
      and connected(1, 2)
      and connected(2, 1)
      and connected(1, 3)
      and connected(2, 3)
      and (connected(3, 2) or not 1.up)
}
model WideSatellite of WideSatelliteRules {
  expect holds
}

/// For the nightly run: a connection may break twice.
model WiderSatellite of WideSatelliteRules {
  world { cuts <= 2 }
}
