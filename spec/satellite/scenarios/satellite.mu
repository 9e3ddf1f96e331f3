/// The exact messages and signals of a satellite, node 1, whose parents are 2 and 3.

use totem/types: Multicast
use satellite/satellite: NumberedMessage, MessageId, Lost, LeaveParent
use satellite/models/bench: Transmit, pos, messageNumber, inGroup, SatelliteBench

scenario "a satellite sends its messages after the first snapshot, and again to the next parent" on SatelliteBench {
  run Multicast(ProcJoin("g", 1)) at 1
  run Transmit(Greets(pos(1, 2))) at 2
  settle for 100ms
  expect Transcript.recent
    == {
      1: [About("attached", 2)],
      2: [Outbox(pos(1, 2), 0, [NumberedMessage(1, ProcJoin("g", 1))]), Welcomes(pos(1, 2), 1, None, {})]
    }
  run Transmit(Snapshot(pos(1, 1), { 2: inGroup("g") }, 0, false)) at 2
  settle for 100ms
  expect Transcript.recent
    == {
      1: [
        Signals("transitional"),
        Signals("regular"),
        Delivers(JoinList(inGroup("g")), 2),
        Signals("groups"),
        Signals("quorate"),
        Signals("synchronised")
      ],
      2: [Submits(1, ProcJoin("g", 1))]
    }
  expect 1.members == { 2 } and 1.last == Some(pos(1, 1))
  run Multicast(Note(7)) at 1
  run Transmit(Forwards(pos(1, 5), ProcJoin("g", 1), 1, 1)) at 2
  run Transmit(Forwards(pos(1, 6), Note(8), 4, 2)) at 2
  settle for 100ms
  expect Transcript.recent
    == {
      1: [Signals("reached"), Delivers(ProcJoin("g", 1), 1), Signals("reached"), Delivers(Note(8), 4)],
      2: [Submits(2, Note(7))]
    }
  run Transmit(Greets(pos(1, 7))) at 3
  settle for 100ms
  expect Transcript.recent
    == {
      1: [About("attached", 3)],
      2: [Refuses(pos(1, 2))],
      3: [Outbox(pos(1, 2), 1, []), Welcomes(pos(1, 7), 1, Some(pos(1, 6)), inGroup("g")), Submits(2, Note(7))]
    }
  run Transmit(Snapshot(pos(1, 8), {}, 2, false)) at 3
  settle for 100ms
  expect Transcript.recent == { 1: [Delivers(Note(7), 1), Signals("groups"), Signals("quorate")] }
}

scenario "a gap surrounds the messages that were delivered during it" on SatelliteBench {
  run Transmit(Greets(pos(1, 2))) at 2
  run Transmit(Snapshot(pos(1, 1), {}, 0, false)) at 2
  run Multicast(Note(7)) at 1
  settle for 100ms
  run Transmit(Snapshot(pos(1, 8), {}, 1, true)) at 2
  settle for 100ms
  expect Transcript.recent
    == {
      1: [
        Signals("missed"),
        Delivers(Note(7), 1),
        Signals("missed"),
        Signals("transitional"),
        Signals("regular"),
        Signals("groups"),
        Signals("quorate"),
        Signals("synchronised")
      ]
    }
}

scenario "a satellite heeds only its parent" on SatelliteBench {
  run Transmit(Greets(pos(1, 2))) at 2
  run Transmit(Snapshot(pos(1, 1), {}, 0, false)) at 2
  settle for 100ms
  run Transmit(Forwards(pos(1, 5), Note(7), 3, 0)) at 3
  run Transmit(Relays(pos(1, 6), Note(7), 4, messageNumber(1))) at 3
  run Transmit(Snapshot(pos(1, 7), {}, 0, true)) at 3
  run Transmit(Marks(pos(1, 8))) at 3
  run Transmit(Releases) at 3
  run Lost(3) at 1
  settle for 100ms
  expect Transcript.recent == {}
  expect 1.last == Some(pos(1, 1))
  run Transmit(Releases) at 2
  run Transmit(Releases) at 2
  settle for 100ms
  expect Transcript.recent == { 1: [Signals("detached"), Signals("inquorate")] }
  run Transmit(Greets(pos(1, 3))) at 3
  settle for 100ms
  expect Transcript.recent
    == {
      1: [Signals("quorate"), About("attached", 3)],
      3: [Outbox(pos(1, 2), 0, []), Welcomes(pos(1, 3), 1, Some(pos(1, 1)), {})]
    }
}

scenario "an epoch must be later than every position, and than the epoch before a restart" on SatelliteBench {
  run Transmit(Greets(pos(1, 2))) at 2
  run Transmit(Snapshot(pos(1, 1), {}, 0, false)) at 2
  run Transmit(Marks(pos(1, 9))) at 2
  settle for 100ms
  run Transmit(Greets(pos(1, 9))) at 2
  run Transmit(Greets(pos(1, 8))) at 3
  settle for 100ms
  expect Transcript.recent == { 2: [IsAhead(pos(1, 9), pos(1, 9)), Refuses(pos(1, 9))], 3: [Refuses(pos(1, 8))] }
  crash 1
  restart 1
  run Transmit(Greets(pos(1, 2))) at 3
  run Transmit(Greets(pos(1, 3))) at 3
  settle for 100ms
  expect Transcript.recent
    == {
      1: [About("attached", 3)],
      3: [IsAhead(pos(1, 2), pos(1, 2)), Refuses(pos(1, 2)), Outbox(pos(1, 3), 0, []), Welcomes(pos(1, 3), 2, None, {})]
    }
}

scenario "a relayed message is delivered once, except a join, and its duplicate is a gap" on SatelliteBench {
  run Transmit(Greets(pos(1, 2))) at 2
  run Transmit(Snapshot(pos(1, 1), {}, 0, false)) at 2
  settle for 100ms
  run Transmit(Relays(pos(1, 5), Note(7), 4, messageNumber(2))) at 2
  run Transmit(Relays(pos(1, 6), ProcJoin("g", 1), 4, messageNumber(1))) at 2
  run Transmit(Relays(pos(1, 7), Note(7), 4, messageNumber(2))) at 2
  settle for 100ms
  expect Transcript.recent
    == {
      1: [
        Signals("reached"),
        Delivers(Note(7), 4),
        Signals("reached"),
        Delivers(ProcJoin("g", 1), 4),
        Signals("reached"),
        Signals("missed")
      ]
    }
  expect 1.last == Some(pos(1, 7)) and 1.ownProcesses == {}
  run Transmit(Relays(pos(1, 9), Note(8), 4, MessageId(pos(1, 8), 1))) at 2
  run Transmit(Relays(pos(1, 10), Note(8), 4, MessageId(pos(1, 8), 1))) at 2
  settle for 100ms
  expect Transcript.recent == { 1: [Signals("reached"), Delivers(Note(8), 4), Signals("reached"), Signals("missed")] }
}

scenario "requests of the cfg service stay on the satellite, and a fragment loses its total size" on SatelliteBench {
  run Transmit(Greets(pos(1, 2))) at 2
  run Transmit(Snapshot(pos(1, 1), {}, 0, false)) at 2
  settle for 100ms
  run Multicast(ShutdownNode) at 1
  run Multicast(ReloadConfig) at 1
  run Multicast(KillNode(2, "")) at 1
  run Multicast(GroupFragmentOf(9, "g", 1, FirstFragment, "", 4)) at 1
  settle for 100ms
  expect Transcript.recent
    == {
      1: [Delivers(ShutdownNode, 1), Delivers(ReloadConfig, 1)],
      2: [Submits(1, GroupFragment("g", 1, FirstFragment, "", 4))]
    }
}

scenario "a satellite that leaves waits for its release, and accepts no other parent" on SatelliteBench {
  run Transmit(Greets(pos(1, 2))) at 2
  run Transmit(Snapshot(pos(1, 1), {}, 0, false)) at 2
  settle for 100ms
  run LeaveParent at 1
  run LeaveParent at 1
  run Transmit(Releases) at 2
  run Transmit(Greets(pos(1, 9))) at 3
  settle for 100ms
  expect Transcript.recent
    == { 1: [Signals("detached"), Signals("inquorate"), Signals("left")], 2: [Departs], 3: [Refuses(pos(1, 9))] }
  settle for 1900ms
  settle for 100ms
  expect Transcript.recent == {}
}

scenario "a satellite leaves after two seconds without an answer" on SatelliteBench {
  run Transmit(Greets(pos(1, 2))) at 2
  run Transmit(Snapshot(pos(1, 1), {}, 0, false)) at 2
  settle for 100ms
  run LeaveParent at 1
  settle for 2s
  settle for 100ms
  expect Transcript.recent == { 1: [Signals("left")] }
}

scenario "a satellite without a parent leaves at once" on SatelliteBench {
  run LeaveParent at 1
  settle for 100ms
  expect Transcript.recent == { 1: [Signals("left")] }
}
