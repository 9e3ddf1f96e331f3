/// When the parents forget the satellites, and what becomes of the messages that a satellite had sent.

use satellite/satellite: Lost
use satellite/models/bench: Transmit, pos, ParentBench
use satellite/models/deep: SatellitesDeep, SatellitesWeighted
use satellite/models/satellite: SendNote, IsolateParent, Reunite, NoteId

scenario "the parents remember the satellites when one of them restarts at once" on SatellitesDeep {
  settle for 1s
  crash 1
  restart 1
  settle
  expect 5 not in Beyond.missing and 5.parent == Some(2) and 2.known[5].firstEpoch == 5.firstEpoch
}

scenario "a parent with quorum of its own remembers the satellites when the others fail and restart" on SatellitesWeighted {
  settle for 1s
  crash 3
  crash 1
  settle for 1s
  expect Beyond.missing == {}
  restart 1
  settle
  expect Beyond.missing == {} and 4.parent == Some(2) and 5.parent == Some(2)
}

scenario "two parents with a quorum of votes remember the satellites, although one of them was away" on SatellitesWeighted with {
  OrderPort { quorum: 3 }
} {
  settle for 1s
  run IsolateParent(alone: 3) at 6
  settle for 1s
  crash 1
  settle for 1s
  run Reunite at 6
  settle
  expect 5 not in Beyond.missing and 5.parent == Some(2)
}

scenario "a member that is no parent vouches for the table in a failover" on SatellitesDeep with {
  Parent { parents: { 1: 2, 2: 2 } }
} {
  settle for 1s
  crash 1
  settle
  expect Beyond.missing == {} and 4.parent == Some(2)
}

scenario "the only parent remembers the satellites after it was cut off" on SatellitesDeep with {
  Parent { parents: { 1: 2 } }
} {
  settle for 1s
  crash 3
  settle for 1s
  restart 3
  crash 2
  settle for 1s
  run IsolateParent(alone: 1) at 6
  settle for 1s
  run Reunite at 6
  settle for 1s
  expect Beyond.missing == {} and 4.parent == Some(1)
}

scenario "a message that a forgotten ring may have delivered reaches only its sender, and the next one reaches all" on SatellitesDeep {
  settle for 1s
  crash 3
  settle for 1s
  run SendNote at 4
  crash 1
  settle for 1s
  run SendNote at 4
  restart 1
  settle
  expect Beyond.missing == { 4, 5 } and 4.outbox == []
  expect Beyond.heard[4] == [NoteId(4, 1), NoteId(4, 2)] and Beyond.heard[2] == [NoteId(4, 2)]
  // A replay from the old log would hide the gap from a satellite that loses its first snapshot.
  expect forall entry in 2.replayBuffer: entry.sequence.ring == 2.Parent.ring
}

scenario "a replay that lacks a satellite's own messages is a gap" on ParentBench {
  settle for 100ms
  run Lost(3) at 1
  settle for 5100ms
  run Transmit(Outbox(pos(0, 9), 2, [])) at 3
  run Transmit(Welcomes(pos(1, 6), 1, Some(pos(1, 1)), {})) at 3
  settle for 100ms
  run Lost(3) at 1
  settle for 5100ms
  run Transmit(Outbox(pos(0, 9), 0, [])) at 3
  run Transmit(Welcomes(pos(1, 10), 1, Some(pos(1, 1)), {})) at 3
  settle for 100ms
  expect Transcript.recent[3] == [Snapshot(pos(1, 1), {}, 2, true)]
}
