/// The state exchange of a parent, node 1, with parent 2, and changes of quorum.

use totem/types: Transitional
use votequorum/messages: QuorumChanged
use satellite/satellite: Lost, SatellitesReloaded, SteerSatellites
use satellite/messages: SatelliteTable, ParentDeliver, newEntry, emptyTable
use satellite/models/bench: Transmit, InstallRing, ringId, pos, inGroup, newcomer, ParentBench

scenario "only the reports of this ring and round count" on ParentBench {
  settle for 100ms
  run InstallRing(2, { 1, 2 }, true) at 1
  run ParentDeliver(SyncSummary(ringId(1), 0, newcomer()), from: 2) at 1
  run ParentDeliver(SyncSummary(ringId(2), 5, newcomer()), from: 2) at 1
  settle for 100ms
  expect Transcript.recent == { 1: [Summarises(0)] }
  run ParentDeliver(SyncSummary(ringId(2), 0, newcomer()), from: 2) at 1
  run ParentDeliver(SyncSummary(ringId(2), 0, newcomer()), from: 2) at 1
  settle for 100ms
  expect Transcript.recent == { 1: [SendsTable(1, true)], 3: [Snapshot(pos(2, 1), {}, 0, false)] }
  expect 1.load == { 1: 1, 2: 0 } and 1.transitionalSet == {}
}

scenario "a parent adopts the later table, once all its parts have arrived" on ParentBench {
  settle for 100ms
  run Transmit(Submits(1, ProcJoin("g", 1))) at 3
  settle for 100ms
  run InstallRing(3, { 1, 2 }, true) at 1
  run ParentDeliver(SyncSummary(ringId(3), 0, newcomer() with { at: pos(2, 9), openSessions: { 2, 5 } }), from: 2) at 1
  settle for 100ms
  run ParentDeliver(TablePart(ringId(2), 0, emptyTable, true), from: 2) at 1
  run ParentDeliver(TablePart(ringId(3), 1, emptyTable, true), from: 2) at 1
  run ParentDeliver(TablePart(ringId(3), 0, emptyTable, true), from: 1) at 1
  run ParentDeliver(
    TablePart(ringId(3), 0, SatelliteTable({ 3: newEntry() with { gone: true, tried: { 2 } } }, { 3: [] }, {}), false),
    from: 2
  ) at 1
  settle for 100ms
  expect Transcript.recent == {}
  run ParentDeliver(
    TablePart(
      ringId(3),
      0,
      SatelliteTable(
        { 5: newEntry() with { owner: Held(2, pos(2, 2)), processes: inGroup("g") } },
        { 5: [2] },
        { 1, 9 }
      ),
      true
    ),
    from: 2
  ) at 1
  settle for 100ms
  expect Transcript.recent
    == {
      1: [Delivers(ProcLeave("g", 1, NodeDown), 3), Delivers(ProcJoin("g", 1), 5), About("unlinked", 3)],
      3: [Releases]
    }
  expect 1.prefers == { 3: [], 5: [2] } and 1.drained == { 1 } and 1.directory.byNode == { 5: inGroup("g") }
  expect size(1.replayBuffer) == 1 and 1.dropped == pos(3, 0)
  settle for 4900ms
  settle for 100ms
  expect Transcript.recent == { 1: [Casts(Retry({ 3 }, true))] }
}

scenario "a parent without quorum releases its satellites, and gives them up after ten seconds" on ParentBench {
  settle for 100ms
  run Transmit(Submits(1, ProcJoin("g", 1))) at 3
  settle for 100ms
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  run QuorumChanged(false, { 1 }, 1, 2, 2) at 1
  run SteerSatellites(1, Rebalance) at 1
  settle for 100ms
  expect Transcript.recent
    == {
      1: [
        Casts(ParentQuorum(false)),
        Casts(ParentCommand(1, Rebalance)),
        About("unlinked", 3),
        Answers({}, "the ring has changed: try again")
      ],
      3: [Releases]
    }
  expect 1.known[3].owner == NoParent and 1.requests == {}
  run ParentDeliver(ParentQuorum(false), from: 1) at 1
  run SatellitesReloaded({ 3: [1] }) at 1
  run SteerSatellites(2, Rebalance) at 1
  settle for 100ms
  expect Transcript.recent == { 1: [Answers({}, "this partition has no quorum")] }
  settle for 9800ms
  settle for 100ms
  expect Transcript.recent == { 1: [Delivers(ProcLeave("g", 1, NodeDown), 3)] }
  expect 1.known[3].gone and 1.replayBuffer == []
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  settle for 100ms
  expect Transcript.recent
    == {
      1: [
        Casts(ParentQuorum(true)),
        Summarises(12),
        SendsTable(1, true),
        Casts(Claim({ 3 })),
        Casts(AddSatellites({ 3: [1] }))
      ],
      3: [Greets(pos(1, 18))]
    }
}

scenario "a loss of quorum during the exchange counts" on ParentBench {
  settle for 100ms
  run InstallRing(2, { 1, 2 }, true) at 1
  run ParentDeliver(SyncSummary(ringId(2), 0, newcomer()), from: 2) at 1
  run ParentDeliver(ParentQuorum(false), from: 2) at 1
  settle for 100ms
  expect Transcript.recent == { 1: [Summarises(0), SendsTable(1, true), About("unlinked", 3)], 3: [Releases] }
  run ParentDeliver(RestartSync, from: 2) at 1
  settle for 100ms
  expect Transcript.recent == { 1: [Summarises(1)] }
}

scenario "a connection that breaks after the report is given up after the exchange" on ParentBench {
  settle for 100ms
  run InstallRing(2, { 1, 2 }, true) at 1
  run Lost(3) at 1
  settle for 100ms
  run ParentDeliver(SyncSummary(ringId(2), 0, newcomer()), from: 2) at 1
  settle for 100ms
  expect Transcript.recent == { 1: [SendsTable(1, true), Casts(Unbind(3, pos(1, 2))), About("orphaned", 3)] }
  expect 1.known[3].owner == AssignedTo(2)
}

scenario "an exchange that ends in a transitional configuration names its partition" on ParentBench {
  settle for 100ms
  run InstallRing(2, { 1 }, true) at 1
  run Transitional(ringId(3), { 1, 2 }) at 1
  settle for 100ms
  expect Transcript.recent == { 1: [Summarises(0)], 3: [Snapshot(pos(2, 1) with { part: Some(1) }, {}, 0, false)] }
  expect 1.transitionalSet == { 1 }
}

scenario "a parent that has just raised its ring offset still has the latest table" on ParentBench with {
  Parent { satellites: anyParent([5]) }
} {
  settle for 100ms
  run ParentDeliver(EpochRejected(5, pos(1, 2), pos(7, 0)), from: 1) at 1
  run InstallRing(2, { 1, 2 }, true) at 1
  run ParentDeliver(SyncSummary(ringId(2), 0, newcomer()), from: 2) at 1
  settle for 100ms
  expect SendsTable(1, true) in Transcript.recent[1]
}
