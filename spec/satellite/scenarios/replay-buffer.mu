/// What a parent, node 1, logs, forwards and replays.

use totem/types: Deliver, Straggling, Regular
use totem/sync: Turn, Activate
use satellite/satellite: NumberedMessage, Lost
use satellite/messages: ParentDeliver, unsynchronised
use satellite/models/bench: Transmit, InstallRing, ringId, pos, messageNumber, inGroup, bytesTo, ParentBench

scenario "a satellite receives the members and the traffic of its own groups" on ParentBench {
  settle for 100ms
  run Deliver(ProcJoin("g", 1), 1) at 1
  run Deliver(ProcJoin("h", 1), 1) at 1
  run Transmit(Submits(1, ProcJoin("g", 1))) at 3
  settle for 100ms
  expect Transcript.recent
    == {
      1: [Casts(SatelliteMulticast(3, 1, NumberedMessage(1, ProcJoin("g", 1)))), Delivers(ProcJoin("g", 1), 3)],
      3: [Snapshot(pos(1, 5), { 1: inGroup("g") }, 0, false), Relays(pos(1, 6), ProcJoin("g", 1), 3, messageNumber(1))]
    }
  run Deliver(bytesTo("h", 1), 1) at 1
  run Deliver(ReloadConfig, 1) at 1
  run Deliver(bytesTo("g", 1), 1) at 1
  run Deliver(ProcLeave("g", 1, NodeDown), 1) at 1
  settle for 100ms
  expect Transcript.recent
    == { 3: [Forwards(pos(1, 7), bytesTo("g", 1), 1, 0), Forwards(pos(1, 8), ProcLeave("g", 1, NodeDown), 1, 0)] }
  expect 1.directory.byGroup == { "g": { 3 }, "h": { 1 } }
}

scenario "the synchronisation of groups lists the satellites, and replaces the members" on ParentBench with {
  Parent { satellites: anyParent([3, 5]) }
} {
  settle for 100ms
  run Transmit(Submits(1, ProcJoin("g", 1))) at 3
  settle for 100ms
  run Deliver(JoinList(inGroup("h")), 1) at 1
  run Turn(3) at 1
  run Activate(3) at 1
  settle for 100ms
  expect Transcript.recent == {}
  expect 1.directory.byNode == { 3: inGroup("g") }
  run Turn(2) at 1
  run Activate(2) at 1
  settle for 100ms
  expect Transcript.recent == { 1: [Delivers(JoinList(inGroup("g")), 3)] }
  expect 1.directory.byNode == { 1: inGroup("h"), 3: inGroup("g") }
  run Regular(ringId(2), { 1 }) at 1
  run Activate(2) at 1
  expect 1.directory.byNode == { 3: inGroup("g") }
}

scenario "the log keeps its newest entries, and a watermark follows every second one" on ParentBench with {
  Parent { history: 2, mark: 2 }
} {
  settle for 100ms
  run Deliver(Note(7), 1) at 1
  expect size(1.replayBuffer) == 2
  run Deliver(Note(8), 1) at 1
  settle for 100ms
  expect Transcript.recent
    == { 3: [Forwards(pos(1, 4), Note(7), 1, 0), Marks(pos(1, 4)), Forwards(pos(1, 5), Note(8), 1, 0)] }
  expect [entry.sequence.index for entry in 1.replayBuffer] == [4, 5] and 1.dropped == pos(1, 1)
}

scenario "a heavy log is trimmed to a sixteenth below its limit, but keeps its newest entry" on ParentBench with {
  Parent { weight: 160 }
} {
  settle for 100ms
  run Transmit(Submits(1, ProcJoin("g", 1))) at 3
  settle for 100ms
  run Deliver(bytesTo("g", 39), 1) at 1
  run Deliver(bytesTo("g", 1), 1) at 1
  settle for 100ms
  expect Transcript.recent
    == {
      3: [Forwards(pos(1, 7), bytesTo("g", 39), 1, 0), Forwards(pos(1, 8), bytesTo("g", 1), 1, 0), Marks(pos(1, 8))]
    }
  run Deliver(GroupFragment("g", 1, FirstFragment, "", 120), 1) at 1
  expect 1.weight == 160 and 1.unmarkedWeight == 0
  run Deliver(bytesTo("g", 30), 1) at 1
  expect 1.weight == 150 and 1.dropped == pos(1, 8)
  run Deliver(bytesTo("g", 200), 1) at 1
  expect 1.weight == 200 and size(1.replayBuffer) == 1
  run Deliver(bytesTo("g", 1), 1) at 1
  run Straggling(true) at 1
  run Deliver(bytesTo("g", 1), 1) at 1
  expect 1.weight == 0 and 1.unmarked == 0 and 1.unmarkedWeight == 0
  run Straggling(false) at 1
  run Deliver(bytesTo("g", 200), 1) at 1
  expect 1.weight == 200 and size(1.replayBuffer) == 1
}

scenario "a returning satellite is sent only its own missed events" on ParentBench with {
  Parent { satellites: anyParent([3, 4]) }
} {
  settle for 100ms
  run Lost(3) at 1
  run Deliver(Note(7), 1) at 1
  run Transmit(Submits(1, ProcJoin("g", 1))) at 4
  settle for 5100ms
  run Transmit(Outbox(pos(1, 2), 0, [])) at 3
  run Transmit(Welcomes(pos(1, 11), 1, Some(pos(1, 1)), {})) at 3
  settle for 100ms
  expect Transcript.recent
    == { 1: [CastsBind(3), About("adopted", 3), About("linked", 3)], 3: [Forwards(pos(1, 5), Note(7), 1, 0)] }
}

scenario "traffic during a state exchange is forwarded after it" on ParentBench {
  settle for 100ms
  run InstallRing(2, { 1 }, true) at 1
  run Deliver(ReloadConfig, 1) at 1
  run Deliver(ProcJoin("g", 1), 1) at 1
  run Deliver(Note(7), 1) at 1
  settle for 100ms
  expect Transcript.recent
    == {
      1: [Summarises(0)],
      3: [Forwards(pos(2, unsynchronised + 2) with { part: Some(1) }, Note(7), 1, 0), Snapshot(pos(2, 1), {}, 0, false)]
    }
  expect 1.directory.byNode == { 1: inGroup("g") } and size(1.replayBuffer) == 3
}

scenario "a message that only some members deliver is a gap" on ParentBench {
  settle for 100ms
  run Straggling(true) at 1
  run Deliver(Note(7), 1) at 1
  run ParentDeliver(RestartSync, from: 1) at 1
  run Straggling(false) at 1
  settle for 100ms
  expect Transcript.recent == { 3: [Snapshot(pos(1, 3), {}, 0, true)] }
  expect 1.dropped == pos(1, 4)
  run ParentDeliver(RestartSync, from: 1) at 1
  settle for 100ms
  run ParentDeliver(RestartSync, from: 1) at 1
  run Straggling(true) at 1
  run Deliver(ProcJoin("g", 1), 1) at 1
  expect size(1.replayBuffer) == 1
  run Deliver(Note(8), 1) at 1
  run ParentDeliver(RestartSync, from: 1) at 1
  run Straggling(false) at 1
  settle for 100ms
  expect Transcript.recent == { 1: [Summarises(8)], 3: [Snapshot(pos(1, 11), {}, 0, true)] }
}

scenario "without quorum, traffic for a satellite discards the log" on ParentBench {
  settle for 100ms
  run InstallRing(2, { 1 }, false) at 1
  settle for 100ms
  run Deliver(ReloadConfig, 1) at 1
  run Deliver(Note(7), 3) at 1
  run Deliver(ProcJoin("g", 1), 1) at 1
  run ParentDeliver(Claim({ 3 }), from: 1) at 1
  expect size(1.replayBuffer) == 1 and 1.directory.byNode == { 1: inGroup("g") }
  run Straggling(true) at 1
  run ParentDeliver(RestartSync, from: 1) at 1
  run Deliver(Note(7), 1) at 1
  settle for 100ms
  expect Transcript.recent == {}
  expect 1.replayBuffer == [] and 1.missedAt == Some(pos(2, 2))
  run Straggling(false) at 1
  run InstallRing(3, { 1 }, true) at 1
  settle for 100ms
  expect 1.reports[1].lastEventAt == pos(2, 2) and 1.missedAt == None
}

scenario "a long log is trimmed to a sixteenth below its limit" on ParentBench with { Parent { history: 16 } } {
  settle for 100ms
  run Transmit(Submits(1, ProcJoin("a", 1))) at 3
  run Transmit(Submits(2, ProcJoin("b", 1))) at 3
  run Transmit(Submits(3, ProcJoin("c", 1))) at 3
  run Transmit(Submits(4, ProcJoin("d", 1))) at 3
  run Transmit(Submits(5, ProcJoin("e", 1))) at 3
  settle for 100ms
  run Lost(3) at 1
  settle for 100ms
  expect size(1.replayBuffer) == 16
  run Deliver(Note(7), 1) at 1
  expect size(1.replayBuffer) == 15
}
