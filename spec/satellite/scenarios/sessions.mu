/// The exact messages and signals of a parent, node 1, when it claims, loses and retries satellites.

use totem/types: SyncDone
use satellite/satellite: NumberedMessage, Lost
use satellite/messages: ParentDeliver
use satellite/models/bench: Transmit, InstallRing, ringId, pos, inGroup, ParentBench

scenario "a parent claims, binds and releases a satellite" on ParentBench {
  settle for 100ms
  expect Transcript.recent
    == {
      1: [
        Summarises(0),
        SendsTable(1, true),
        Casts(Claim({ 3 })),
        CastsBind(3),
        About("adopted", 3),
        About("linked", 3)
      ],
      3: [Greets(pos(1, 2)), Snapshot(pos(1, 1), {}, 0, false)]
    }
  run Transmit(Departs) at 3
  run Transmit(Departs) at 5
  settle for 100ms
  expect Transcript.recent
    == {
      1: [Casts(SatelliteShutdown(3, pos(1, 2))), About("unlinked", 3), About("left", 3)],
      3: [Releases],
      5: [Releases]
    }
  expect 1.known[3].gone and 1.load == { 1: 0 }
  settle for 4900ms
  settle for 100ms
  expect Transcript.recent == { 1: [Casts(Retry({ 3 }, true)), Casts(Claim({ 3 }))], 3: [Greets(pos(1, 6))] }
}

scenario "messages of other sessions change nothing" on ParentBench with { Parent { satellites: anyParent([3, 5]) } } {
  settle for 100ms
  run Transmit(Welcomes(pos(1, 1), 1, None, {})) at 3
  run Transmit(Refuses(pos(1, 1))) at 3
  run Transmit(IsAhead(pos(1, 1), pos(9, 0))) at 3
  run Transmit(Outbox(pos(1, 1), 0, [])) at 3
  run Transmit(Submits(1, ShutdownNode)) at 3
  run Transmit(Submits(1, Note(7))) at 5
  run Transmit(Outbox(pos(1, 1), 0, [])) at 6
  run Lost(6) at 1
  run SyncDone(ringId(0)) at 1
  run ParentDeliver(Unbind(3, pos(1, 2)), from: 2) at 1
  run ParentDeliver(Claim({ 3 }), from: 2) at 1
  run ParentDeliver(EpochRejected(3, pos(1, 1), pos(9, 0)), from: 1) at 1
  run ParentDeliver(Retry({ 3, 6 }, true), from: 1) at 1
  run ParentDeliver(RemoveSatellites({ 6 }), from: 2) at 1
  run ParentDeliver(ParentQuorum(false), from: 2) at 1
  run ParentDeliver(SatelliteMulticast(3, 2, NumberedMessage(1, Note(7))), from: 1) at 1
  run ParentDeliver(SatelliteMulticast(3, 1, NumberedMessage(2, Note(7))), from: 1) at 1
  settle for 100ms
  expect Transcript.recent == {}
  expect 1.sessions[3].outbox == None and 1.known[3].owner == Held(1, pos(1, 2))
  run Transmit(Refuses(pos(1, 2))) at 5
  run Transmit(Refuses(pos(1, 2))) at 6
  settle for 100ms
  expect Transcript.recent == { 1: [Casts(Unbind(5, pos(1, 2))), About("lost", 5)], 5: [Releases], 6: [Releases] }
}

scenario "a lost satellite leaves its group, and returns with a gap" on ParentBench {
  settle for 100ms
  run Transmit(Submits(1, ProcJoin("g", 1))) at 3
  settle for 100ms
  run Lost(3) at 1
  settle for 100ms
  expect Transcript.recent
    == {
      1: [
        About("unlinked", 3),
        Casts(Unbind(3, pos(1, 2))),
        About("orphaned", 3),
        About("lost", 3),
        Delivers(ProcLeave("g", 1, NodeDown), 3)
      ]
    }
  expect 1.directory.byNode == {} and 1.directory.byGroup == {}
  settle for 5s
  run Transmit(Outbox(pos(1, 2), 0, [NumberedMessage(1, ProcJoin("g", 1)), NumberedMessage(2, ProcJoin("h", 1))])) at 3
  run Transmit(Welcomes(pos(1, 10), 1, Some(pos(1, 1)), {})) at 3
  settle for 100ms
  expect Transcript.recent
    == {
      1: [CastsBind(3), Delivers(ProcJoin("g", 1), 3), About("adopted", 3), About("linked", 3)],
      3: [Snapshot(pos(1, 13), { 3: inGroup("g") }, 1, true)]
    }
}

scenario "a satellite that is ahead raises the ring offset" on ParentBench with {
  Parent { satellites: anyParent([5]) }
} {
  settle for 100ms
  run Transmit(IsAhead(pos(1, 2), pos(7, 0))) at 5
  settle for 100ms
  expect Transcript.recent
    == { 1: [Casts(EpochRejected(5, pos(1, 2), pos(7, 0))), Casts(Claim({ 5 }))], 5: [Releases, Greets(pos(8, 4))] }
  run InstallRing(2, { 1 }, true) at 1
  settle for 100ms
  expect Transcript.recent == { 1: [Summarises(0), Casts(Claim({ 5 }))], 5: [Releases, Greets(pos(9, 2))] }
}

scenario "a satellite is bound only once it has reported its outbox" on ParentBench with {
  Parent { satellites: anyParent([3, 5]) }
} {
  settle for 100ms
  run Transmit(Welcomes(pos(1, 2), 4, None, {})) at 5
  settle for 100ms
  expect Transcript.recent == {}
  run Transmit(Outbox(pos(1, 2), 0, [])) at 5
  run Transmit(Welcomes(pos(1, 2), 4, None, {})) at 5
  settle for 100ms
  expect Transcript.recent[1] == [CastsBind(5), About("adopted", 5), About("linked", 5)]
}

scenario "claims wait until half of the window is free, or none has progressed for a second" on ParentBench with {
  Parent { satellites: anyParent([5, 6, 7, 8]), window: 2 }
} {
  settle for 500ms
  expect 1.pending == { 5, 6 }
  run Lost(5) at 1
  settle for 100ms
  expect Transcript.recent
    == { 1: [Casts(Unbind(5, pos(1, 2))), About("lost", 5), Casts(Claim({ 7 }))], 7: [Greets(pos(1, 4))] }
  settle for 900ms
  settle for 100ms
  expect Transcript.recent == { 1: [Casts(Claim({ 8 }))], 8: [Greets(pos(1, 5))] }
}

scenario "many absent satellites are retried in turn, and thoroughly in every fourth pass" on ParentBench with {
  Parent { satellites: anyParent([5, 6]), retries: 1 }
} {
  settle for 100ms
  run Lost(5) at 1
  run Lost(6) at 1
  settle for 5s
  settle for 100ms
  expect Transcript.recent == { 1: [Casts(Retry({ 5 }, false)), Casts(Claim({ 5 }))], 5: [Greets(pos(1, 6))] }
  run Lost(5) at 1
  settle for 100ms
  expect Transcript.recent == { 1: [Casts(Unbind(5, pos(1, 6)))] }
  settle for 4800ms
  settle for 100ms
  expect Transcript.recent == { 1: [Casts(Retry({ 6 }, false)), Casts(Claim({ 6 }))], 6: [Greets(pos(1, 9))] }
  run Lost(6) at 1
  settle for 5s
  expect Transcript.recent[1][0] == Casts(Retry({ 5 }, false))
  run Lost(5) at 1
  settle for 5s
  run Lost(6) at 1
  settle for 5s
  run Lost(5) at 1
  settle for 5s
  run Lost(6) at 1
  settle for 5s
  expect Transcript.recent[1][0] == Casts(Retry({ 5 }, true))
  run Lost(5) at 1
  settle for 5s
  run Lost(6) at 1
  settle for 5s
  expect Transcript.recent[1][0] == Casts(Retry({ 5 }, false)) and 1.sweep == 0
}

scenario "satellites that return hasten and widen the next retry" on ParentBench with {
  Parent { satellites: anyParent([2, 5, 6, 7, 8]), retries: 2 }
} {
  settle for 100ms
  run Lost(2) at 1
  run Lost(5) at 1
  run Lost(6) at 1
  run Lost(7) at 1
  run Lost(8) at 1
  settle for 5100ms
  run Transmit(Outbox(pos(1, 9), 0, [])) at 2
  run Transmit(Welcomes(pos(1, 9), 1, None, {})) at 2
  settle for 100ms
  run Transmit(Outbox(pos(1, 9), 0, [])) at 5
  run Transmit(Welcomes(pos(1, 9), 1, None, {})) at 5
  settle for 100ms
  expect 1.returnedCount == 2
  settle for 100ms
  expect Transcript.recent[1] == [Casts(Retry({ 6, 7, 8 }, false)), Casts(Claim({ 6, 7, 8 }))] and 1.returnedCount == 0
  settle for 4900ms
  settle for 100ms
  expect Transcript.recent == {}
}

scenario "a full parent does not retry" on ParentBench with {
  Parent { satellites: anyParent([3, 5]), parents: { 1: 1 } }
} {
  settle for 5s
  settle for 100ms
  expect Transcript.recent == {}
  expect 1.open == { 3 } and 1.known[5].gone
}

scenario "a satellite with the id of a member is not claimed" on ParentBench with {
  Parent { satellites: anyParent([1]) }
} {
  settle for 100ms
  expect Transcript.recent == { 1: [Summarises(0), SendsTable(1, true), About("id taken", 1)] }
}
