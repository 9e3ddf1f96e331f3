/// Scenarios for the failover of satellites from one parent to another.

use satellite/satellite: LeaveParent, Lost, SteerSatellites
use satellite/models/fleet: SatellitesDrained, SatellitesFull, SatellitesGrouped, SatellitesLastResort, SatellitesLeave,
  SatellitesMoved, AskDrain, AskMove, AskRebalance
use satellite/models/rings: SatellitesAmnesia, SatellitesLapse
use satellite/models/satellite: Satellites32, SatellitesCut, SatellitesPart, SatellitesRestart, IsolateParent, Reunite,
  SendNote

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

scenario "a satellite is not quorate while no partition is, and is adopted again after the merge" on SatellitesLapse {
  settle for 1s
  expect 3 in keys(Forwarded.quorate)
  run IsolateParent(alone: 2) at 4
  settle
  expect 3.parent == None and Forwarded.quorate == {}
  run Reunite at 4
  settle
  expect 3.parent == Some(1) and 3 in keys(Forwarded.quorate)
}

scenario "a satellite whose connection closes loses quorum until it is adopted again, and misses nothing" on SatellitesCut {
  settle for 1s
  cut 1 to 4
  cut 4 to 1
  run Lost(peer: 1) at 4
  expect 4 not in keys(Forwarded.quorate)
  run SendNote at 4
  run SendNote at 5
  run Lost(peer: 4) at 1
  settle for 1s
  run Lost(peer: 4) at 1
  settle for 1s
  expect 4.parent == Some(3) and 4 in keys(Forwarded.quorate)
  expect Beyond.heard[4] == Beyond.heard[5] and size(Beyond.heard[4]) == 2
}

scenario "after a restart of all parents, satellites are adopted again and told of the gap" on SatellitesRestart {
  settle for 1s
  run SendNote at 2
  settle for 1s
  crash 1
  run Lost(peer: 1) at 2
  run Lost(peer: 1) at 3
  run SendNote at 2
  restart 1
  settle
  expect keys(Forwarded.quorate) == { 2, 3 } and Beyond.missing == { 2, 3 }
  expect [note.id for note in Beyond.heard[2]] == [1, 2]
  run SendNote at 2
  settle for 1s
  expect last(Beyond.heard[3]) == last(Beyond.heard[2]) and size(Beyond.heard[2]) == 3
}

scenario "a ring that has lost its state adopts a satellite from a later ring" on SatellitesAmnesia {
  settle for 1s
  expect 2.latest.seq == 5
  crash 1
  run Lost(peer: 1) at 2
  restart 1
  settle for 1s
  expect 2.latest.seq == 1 and 2 in keys(Forwarded.quorate)
}

scenario "the satellite of a dead parent stays in its group" on SatellitesGrouped {
  settle for 1s
  expect 3.parent == Some(1)
  crash 1
  run Lost(peer: 1) at 3
  run Lost(peer: 1) at 5
  settle for 30s
  expect 3.parent == Some(2) and Presence.members[2] == { 3, 4 } and Presence.departed == {}
}

scenario "the satellite of a dead parent is not adopted beyond the survivor's capacity" on SatellitesFull {
  settle for 1s
  expect 3.parent == Some(1)
  crash 1
  run Lost(peer: 1) at 3
  run Lost(peer: 1) at 5
  settle for 30s
  expect 3.parent == None and 2.open == { 4 } and Presence.members[2] == { 4 }
}

scenario "a satellite that dies leaves its group" on SatellitesGrouped {
  settle for 1s
  expect Presence.members[2] == { 3, 4 }
  crash 3
  run Lost(peer: 3) at 1
  settle for 1s
  run Lost(peer: 3) at 1
  run Lost(peer: 3) at 2
  settle for 30s
  expect Presence.members[2] == { 4 } and Presence.members[4] == { 4 }
}

scenario "a satellite that shuts down leaves its group at once" on SatellitesLeave {
  settle for 1s
  expect Presence.members[4] == { 3, 4 }
  run LeaveParent at 3
  settle for 100ms
  expect Presence.stopped == { 3 } and Presence.members[4] == { 4 }
}

// ---------------------------------------------------------------- commands

scenario "a satellite that is moved loses no message and stays in its group" on SatellitesMoved {
  settle for 1s
  expect 3.parent == Some(1)
  run AskMove(parent: 2) at 1
  run SendNote at 3
  run SendNote at 4
  settle for 1s
  expect 3.parent == Some(2) and Presence.departed == {}
  expect Beyond.heard[3] == Beyond.heard[4] and size(Beyond.heard[3]) == 2
}

scenario "a drained parent hands over its satellites, and a rebalance gives it none" on SatellitesDrained {
  settle for 1s
  expect 1.open == { 3 }
  run AskDrain at 1
  settle for 1s
  expect 1.open == {} and 2.open == { 3, 4 } and Presence.departed == {}
  run AskRebalance at 1
  settle for 1s
  expect 1.open == {} and 2.open == { 3, 4 }
}

scenario "a drained parent adopts the satellites that no other parent can take" on SatellitesLastResort {
  settle for 1s
  run AskDrain at 1
  settle for 1s
  expect 1.open == {}
  crash 2
  run Lost(peer: 2) at 3
  run Lost(peer: 2) at 4
  run Lost(peer: 2) at 5
  settle for 1s
  expect 1.open == { 3, 4 } and Presence.departed == {}
}

scenario "a satellite returns to its preferred parent only with a rebalance" on SatellitesPart {
  settle for 1s
  run IsolateParent(alone: 1) at 6
  settle for 1s
  run Reunite at 6
  settle for 60s
  expect 1.phase == Acting and 4.parent == Some(3)
  run SteerSatellites(request: 1, command: Rebalance) at 1
  settle for 1s
  expect 4.parent == Some(1) and 5.parent == Some(2)
}
