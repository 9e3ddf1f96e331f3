/// The commands and reloads of a parent, node 1, beside parent 2.

use satellite/satellite: OutboxState, Lost, SatellitesReloaded, SteerSatellites
use satellite/messages: Handshake, ParentDeliver
use satellite/models/bench: Transmit, InstallRing, ringId, pos, newcomer, ParentBench

scenario "a command that cannot be carried out is refused with its reason" on ParentBench with {
  Parent { satellites: anyParent([3, 5]) }
} {
  settle for 100ms
  run SteerSatellites(1, MoveSatellite(9, 1)) at 1
  settle for 100ms
  expect last(Transcript.recent[1]) == Some(Answers({}, "there is no such satellite"))
  run SteerSatellites(1, MoveSatellite(5, 1)) at 1
  settle for 100ms
  expect last(Transcript.recent[1]) == Some(Answers({}, "the satellite has no parent now"))
  run SteerSatellites(1, MoveSatellite(3, 1)) at 1
  settle for 100ms
  expect last(Transcript.recent[1]) == Some(Answers({}, ""))
  run SteerSatellites(1, MoveSatellite(3, 2)) at 1
  settle for 100ms
  expect last(Transcript.recent[1]) == Some(Answers({}, "that node is not a parent on this ring"))
  run SteerSatellites(1, DrainParent(2)) at 1
  settle for 100ms
  expect last(Transcript.recent[1]) == Some(Answers({}, "that node is not a parent on this ring"))
  run SteerSatellites(1, DrainParent(1)) at 1
  settle for 100ms
  expect last(Transcript.recent[1]) == Some(Answers({}, "there is no other parent"))
  expect 1.drained == {} and 1.requests == {}
  run SteerSatellites(1, Rebalance) at 1
  run ParentDeliver(ParentCommand(1, Rebalance), from: 2) at 1
  run InstallRing(2, { 1, 2 }, true) at 1
  run SteerSatellites(2, Rebalance) at 1
  settle for 100ms
  expect Transcript.recent
    == {
      1: [
        Casts(ParentCommand(1, Rebalance)),
        Answers({}, "the ring has changed: try again"),
        Summarises(0),
        Answers({}, "the ring is changing: try again")
      ]
    }
}

scenario "a drained or full parent takes no satellite" on ParentBench with {
  Parent { satellites: anyParent([3, 4]) }
} {
  settle for 100ms
  run InstallRing(2, { 1, 2 }, true) at 1
  run ParentDeliver(SyncSummary(ringId(2), 0, newcomer() with { capacity: 1 }), from: 2) at 1
  settle for 100ms
  run ParentDeliver(ParentCommand(1, DrainParent(2)), from: 2) at 1
  run SteerSatellites(1, MoveSatellite(3, 2)) at 1
  settle for 100ms
  expect last(Transcript.recent[1]) == Some(Answers({}, "that parent is drained"))
  run ParentDeliver(ParentCommand(1, UndrainParent(2)), from: 2) at 1
  run SteerSatellites(1, DrainParent(1)) at 1
  settle for 100ms
  expect last(Transcript.recent[1]) == Some(Answers({ 3 }, "the other parents have no room for all of its satellites"))
  run SteerSatellites(1, MoveSatellite(4, 2)) at 1
  settle for 100ms
  expect last(Transcript.recent[1]) == Some(Answers({}, "that parent is full"))
  run InstallRing(3, { 1, 2 }, true) at 1
  run ParentDeliver(SyncSummary(ringId(3), 0, newcomer()), from: 2) at 1
  settle for 100ms
  expect Transcript.recent
    == {
      1: [Summarises(0), SendsTable(2, true), About("unlinked", 4)],
      3: [Releases],
      4: [Snapshot(pos(3, 1), {}, 0, false)]
    }
  expect 1.load == { 1: 0, 2: 2 } and 1.handingOver == { 4 }
  run Lost(4) at 1
  expect 1.handingOver == {}
}

scenario "a rebalance evens out the load, and the old parent releases after the new bind" on ParentBench with {
  Parent { satellites: anyParent([3, 4, 5]) }
} {
  settle for 100ms
  run Lost(5) at 1
  settle for 100ms
  run InstallRing(2, { 1, 2 }, true) at 1
  run ParentDeliver(SyncSummary(ringId(2), 0, newcomer()), from: 2) at 1
  settle for 100ms
  run SteerSatellites(1, Rebalance) at 1
  settle for 100ms
  expect Transcript.recent == { 1: [Casts(ParentCommand(1, Rebalance)), About("unlinked", 3), Answers({ 3 }, "")] }
  run ParentDeliver(Claim({ 3 }), from: 2) at 1
  run ParentDeliver(Bind(3, pos(2, 3), Handshake(1, {}, true, OutboxState(pos(1, 2), 0, []))), from: 2) at 1
  settle for 100ms
  expect Transcript.recent == { 1: [About("adopted", 3)], 3: [Releases] }
  run ParentDeliver(Retry({ 5 }, false), from: 1) at 1
  expect 1.known[5].tried == { 2 }
  run SteerSatellites(1, Rebalance) at 1
  settle for 100ms
  expect last(Transcript.recent[1]) == Some(Answers({}, ""))
}

scenario "a satellite that is bound by a drained parent moves on, and returns as a last resort" on ParentBench with {
  Parent { satellites: anyParent([5]) }
} {
  settle for 100ms
  run InstallRing(2, { 1, 2 }, true) at 1
  run ParentDeliver(SyncSummary(ringId(2), 0, newcomer()), from: 2) at 1
  settle for 100ms
  run SteerSatellites(1, DrainParent(1)) at 1
  settle for 100ms
  expect last(Transcript.recent[1]) == Some(Answers({}, ""))
  run Transmit(Outbox(pos(2, 2), 0, [])) at 5
  run Transmit(Welcomes(pos(2, 2), 1, None, {})) at 5
  settle for 100ms
  run ParentDeliver(Claim({ 5 }), from: 2) at 1
  run ParentDeliver(Unbind(5, pos(2, 5)), from: 2) at 1
  settle for 100ms
  expect Transcript.recent == { 1: [Casts(Claim({ 5 }))], 5: [Releases, Greets(pos(2, 7))] }
}

scenario "a reload adds and removes satellites" on ParentBench {
  settle for 100ms
  run SatellitesReloaded({ 5: [2] }) at 1
  settle for 100ms
  expect Transcript.recent
    == {
      1: [Casts(AddSatellites({ 5: [2] })), Casts(RemoveSatellites({ 3 })), Casts(Claim({ 5 })), About("unlinked", 3)],
      3: [Releases],
      5: [Greets(pos(1, 6))]
    }
  expect 1.prefers == { 5: [2] } and 1.unlisted == {}
  run ParentDeliver(AddSatellites({ 5: [], 6: [] }), from: 2) at 1
  settle for 100ms
  expect Transcript.recent == { 1: [Casts(Claim({ 6 })), Casts(Unbind(6, pos(1, 8))), About("lost", 6)] }
  run InstallRing(2, { 1 }, true) at 1
  run SatellitesReloaded({}) at 1
  settle for 100ms
  expect keys(1.known) == { 6 } and 1.pending == {}
}
