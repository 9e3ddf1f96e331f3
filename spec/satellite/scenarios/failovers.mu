/// Scenarios for the failover of satellites from one parent to another.

use satellite/models/satellite: Satellites32, SatellitesPart

scenario "a parent dies, another adopts its satellites, and no message is lost" on Satellites32 {
  settle for 1s
  expect 4.parent == Some(1) and 5.parent == Some(2)
  crash 1
  run Lost(peer: 1) at 4
  run Lost(peer: 1) at 6
  run SendNote at 4
  run SendNote at 5
  settle for 1s
  expect 4.parent == Some(3) and 5.parent == Some(2)
  expect Beyond.heard[4] == Beyond.heard[5] and size(Beyond.heard[4]) == 2 and 4.outbox == []
}

scenario "a parent without quorum releases its satellites" on SatellitesPart {
  settle for 1s
  run IsolateParent(alone: 1) at 6
  settle for 1s
  expect 1.phase == Idle and 1.sessions == {} and 4.parent == Some(3)
}
