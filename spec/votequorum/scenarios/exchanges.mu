/// The exact outputs of votequorum on new rings, and for the requests of operators.

use totem/types: Deliver, Regular
use totem/sync: Turn, SyncTurn, Activate
use votequorum/messages: RingQuorum, VoteCount, GetQuorum, GetInfo, SetExpectedVotes, SetNodeVotes, CancelWaitForAll,
  Reload, ShutDown
use votequorum/models/bench: Collect, Echo, FormRing, ringNumber, nodeInfo, deviceInfo, nodelist, FirstOfThree

scenario "a ring is decided only when every member has reported" on FirstOfThree {
  run GetQuorum at 1
  run Collect at 1
  expect 1.outputs == [Shows(0, false), Counts(VoteCount(1, 2, 3, 3), { 1: Member }, None)]
  run FormRing(1, { 1 }, 3) at 1
  expect 1.outputs
    == [
      Shows(0, false),
      Casts(nodeInfo(1, 1, 3, { First })),
      ListsNodes({ 1 }),
      Decides(false, 1, 2, 3),
      Shows(1, false)
    ]
  run Regular(ringNumber(2), { 1, 2 }) at 1
  run Deliver(nodeInfo(2, 1, 3, {}), from: 2) at 1
  run Collect at 1
  expect 1.outputs == [Shows(1, false), Casts(nodeInfo(1, 1, 3, {})), ListsNodes({ 1, 2 })]
  run GetQuorum at 1
  run Collect at 1
  expect 1.outputs
    == [
      Shows(1, false),
      Counts(VoteCount(1, 2, 3, 3), { 1: Member, 2: Member }, Some(RingQuorum(ringNumber(2), { 1, 2 }, false)))
    ]
  run Echo at 1
  run GetQuorum at 1
  run Collect at 1
  expect 1.outputs
    == [
      Decides(true, 2, 2, 3),
      Shows(2, true),
      Shows(2, true),
      Counts(VoteCount(2, 2, 3, 3), { 1: Member, 2: Member }, None)
    ]
  run FormRing(3, { 1 }, 3) at 1
  expect take(1.outputs, 2) == [Shows(2, true), Casts(nodeInfo(1, 1, 3, { Quorate }))]
}

scenario "a node with enough votes reports no quorum before its first ring" on FirstOfThree with {
  Votequorum { votes: { 1: 1 } }
} {
  run Regular(ringNumber(1), { 1 }) at 1
  run Collect at 1
  expect 1.outputs
    == [
      Decides(true, 1, 1, 1),
      Shows(0, false),
      Shows(0, false),
      Casts(nodeInfo(1, 1, 1, { First, Quorate })),
      ListsNodes({ 1 })
    ]
}

scenario "a node that speaks at once ignores turns" on FirstOfThree {
  run SyncTurn at 1
  run Turn(5) at 1
  run Activate(5) at 1
  run Collect at 1
  expect 1.outputs == []
}

scenario "a node may wait for its turn" on FirstOfThree with { Votequorum { speaking: InTurn } } {
  run FormRing(1, { 1 }, 3) at 1
  run SyncTurn at 1
  run Collect at 1
  expect 1.outputs == [Casts(nodeInfo(1, 1, 3, { First })), ListsNodes({ 1 })]
}

scenario "only the synchronisation of service 5 counts" on FirstOfThree with { Votequorum { speaking: Synchronised } } {
  run FormRing(1, { 1, 2 }, 3) at 1
  run Turn(4) at 1
  run Activate(4) at 1
  run Collect at 1
  expect 1.outputs == []
  run Turn(5) at 1
  run Echo at 1
  run Collect at 1
  expect 1.outputs == [Casts(nodeInfo(1, 1, 3, { Quorate })), ListsNodes({ 1, 2 })]
  run Activate(5) at 1
  run Collect at 1
  expect 1.outputs == [Decides(true, 2, 2, 3), Shows(1, true)]
}

scenario "queries tell members from departing, dead and unknown nodes" on FirstOfThree {
  run FormRing(1, { 1, 2, 3 }, 3) at 1
  run FormRing(2, { 1, 2 }, 3) at 1
  run GetInfo(None) at 1
  run GetInfo(Some(3)) at 1
  run GetInfo(Some(4)) at 1
  run Collect at 1
  expect 1.outputs == [Describes(1, Member, 1, 2), Describes(3, Dead, 1, 2), KnowsNot(4)]
  run Deliver(nodeInfo(2, 1, 3, { Leaving }), from: 2) at 1
  run GetInfo(Some(2)) at 1
  run Collect at 1
  expect 1.outputs == [Describes(2, Departing, 1, 1)]
  run FormRing(3, { 1 }, 3) at 1
  run GetInfo(Some(2)) at 1
  run Collect at 1
  expect 1.outputs == [Describes(2, Dead, 1, 1)]
  run Regular(ringNumber(4), { 1, 3 }) at 1
  run Collect at 1
  run GetInfo(Some(3)) at 1
  run Collect at 1
  expect 1.outputs == [Describes(3, Dead, 1, 1)]
  run Deliver(nodeInfo(3, 1, 3, {}), from: 3) at 1
  expect 1.departed == {}
}

scenario "the expected votes must cover the votes present, and keep quorum" on FirstOfThree {
  run FormRing(1, { 1, 2 }, 3) at 1
  run SetExpectedVotes(1) at 1
  run SetExpectedVotes(4) at 1
  run Collect at 1
  expect 1.outputs == [Answers(SetExpected, InvalidParameter), Answers(SetExpected, InvalidParameter)]
  run SetExpectedVotes(2) at 1
  expect 1.highestExpected == 2
  run Echo at 1
  run Collect at 1
  expect 1.outputs == [Answers(SetExpected, Ok), Casts(Reconfigure(Some(1), ExpectedVotes(2))), Expects(2)]
  run Deliver(Reconfigure(Some(2), ExpectedVotes(0)), from: 2) at 1
  run Collect at 1
  expect 1.outputs == [Expects(2)]
  run Deliver(Reconfigure(Some(2), ExpectedVotes(1)), from: 2) at 1
  run Collect at 1
  expect 1.outputs == [Expects(1), Expects(2)]
}

scenario "an inquorate node accepts any expected votes" on FirstOfThree {
  run FormRing(1, { 1 }, 3) at 1
  run SetExpectedVotes(9) at 1
  run Echo at 1
  run Collect at 1
  expect 1.outputs == [Answers(SetExpected, Ok), Casts(Reconfigure(Some(1), ExpectedVotes(9))), Expects(9)]
  run SetExpectedVotes(1) at 1
  run Collect at 1
  run Echo at 1
  run Collect at 1
  expect 1.outputs == [Expects(1), Decides(true, 1, 1, 1), Shows(1, true)]
}

scenario "a node without votes cannot expect none" on FirstOfThree with { Votequorum { votes: { 1: 0, 2: 1 } } } {
  run SetExpectedVotes(0) at 1
  run Collect at 1
  expect 1.outputs == [Answers(SetExpected, InvalidParameter)]
}

scenario "the votes of a node change only if quorum stays in reach" on FirstOfThree {
  run FormRing(1, { 1, 2, 3 }, 3) at 1
  run FormRing(2, { 1, 2 }, 3) at 1
  run SetNodeVotes(4, 1) at 1
  run SetNodeVotes(2, 0) at 1
  run SetNodeVotes(3, -1) at 1
  run Collect at 1
  expect 1.outputs
    == [Answers(SetVotes, NameNotFound), Answers(SetVotes, InvalidParameter), Answers(SetVotes, InvalidParameter)]
  run SetNodeVotes(3, 0) at 1
  run GetInfo(Some(3)) at 1
  run Collect at 1
  expect 1.outputs == [Answers(SetVotes, Ok), Casts(Reconfigure(Some(3), NodeVotes(0))), Describes(3, Dead, 0, 2)]
  run Deliver(Reconfigure(Some(4), NodeVotes(5)), from: 2) at 1
  run Deliver(Reconfigure(Some(2), NodeVotes(0)), from: 2) at 1
  run Collect at 1
  expect 1.outputs == [Decides(false, 1, 2, 3), Shows(2, false)]
}

scenario "with two_node, quorum must be at least half of the votes" on FirstOfThree with {
  Votequorum { votes: { 1: 1, 2: 1 }, twoNode: true }
} {
  run FormRing(1, { 1, 2 }, 2) at 1
  run SetNodeVotes(2, 3) at 1
  run SetNodeVotes(2, 2) at 1
  run Collect at 1
  expect 1.outputs
    == [Answers(SetVotes, InvalidParameter), Answers(SetVotes, Ok), Casts(Reconfigure(Some(2), NodeVotes(2)))]
}

scenario "cancelling wait_for_all gives a majority its quorum" on FirstOfThree with {
  Votequorum { waitForAll: Some(true) }
} {
  run FormRing(1, { 1, 2 }, 3) at 1
  expect 1.mine.flags == { WaitingForAll }
  run CancelWaitForAll at 1
  run Echo at 1
  run Collect at 1
  expect 1.outputs == [Casts(Reconfigure(Some(1), WaitForAllCancelled)), Decides(true, 2, 2, 3), Shows(1, true)]
  expect 1.mine.flags == { Quorate }
}

scenario "an inquorate node adopts the expected votes of a quorate one, and stops waiting" on FirstOfThree with {
  Votequorum { expectedVotes: Some(7), waitForAll: Some(true) }
} {
  run FormRing(1, { 1, 2 }, 3) at 1
  run Deliver(nodeInfo(2, 1, 3, { Quorate, WaitingForAll }), from: 2) at 1
  expect 1.waiting and 1.mine.expected == 3 and 1.quorum == 2
  run Deliver(nodeInfo(2, 1, 3, { Quorate }), from: 2) at 1
  expect not 1.waiting
  run Deliver(nodeInfo(1, 1, 3, {}), from: 1) at 1
  run Collect at 1
  expect 1.outputs == [Decides(true, 2, 2, 3), Shows(1, true)]
}

scenario "a reload multicasts the votes that it has changed" on FirstOfThree {
  run FormRing(1, { 1, 2 }, 3) at 1
  run Reload(nodelist({ 1: 1, 2: 1, 3: 1 }), true) at 1
  run Collect at 1
  expect 1.outputs == [Answers(ReadConfig, Ok), Casts(nodeInfo(1, 1, 3, { Quorate }))]
  run Reload(nodelist({ 1: 2, 2: 1, 3: 1 }), true) at 1
  run Collect at 1
  expect 1.outputs
    == [
      Answers(ReadConfig, Ok),
      Casts(nodeInfo(1, 2, 4, { Quorate })),
      Casts(Reconfigure(Some(1), NodeVotes(2))),
      Casts(Reconfigure(Some(1), ExpectedVotes(4)))
    ]
  expect 1.floor == 4
}

scenario "an unusable reload changes nothing" on FirstOfThree with { Votequorum { device: deviceWith(None) } } {
  run Reload(nodelist({ 1: 1 }), false) at 1
  run Collect at 1
  expect 1.outputs == [Answers(ReadConfig, InvalidParameter)]
  run Reload(nodelist({}), true) at 1
  run Collect at 1
  expect 1.outputs == [Answers(ReadConfig, InvalidParameter), Casts(nodeInfo(1, 1, 5, { First })), Casts(deviceInfo(2))]
}

scenario "a reload may not disable the tie-breaker of last_man_standing" on FirstOfThree with {
  Votequorum { votes: { 1: 1, 2: 1 }, lastManStanding: true, tieBreaker: Lowest }
} {
  run Reload(nodelist({ 1: 1, 2: 1, 3: 1 }), true) at 1
  run Collect at 1
  expect 1.outputs == [Answers(ReadConfig, InvalidParameter), Casts(nodeInfo(1, 1, 2, { First }))]
}

scenario "a reload that removes two_node ends its wait" on FirstOfThree with {
  Votequorum { votes: { 1: 1, 2: 1 }, twoNode: true }
} {
  run Reload(nodelist({ 1: 1, 2: 1 }), true) at 1
  run Collect at 1
  expect 1.outputs == [Answers(ReadConfig, Ok), Casts(nodeInfo(1, 1, 2, { First }))]
}

scenario "a node shuts down at once" on FirstOfThree {
  run ShutDown at 1
  run Collect at 1
  expect 1.outputs == [Exits]
}

scenario "with allow_downscale, a node first announces that it leaves" on FirstOfThree with {
  Votequorum { allowDownscale: true }
} {
  run FormRing(1, { 1, 2, 3 }, 3) at 1
  run ShutDown at 1
  run Collect at 1
  expect 1.outputs == [Casts(nodeInfo(1, 1, 3, { Quorate, Leaving }))]
  run Echo at 1
  run Collect at 1
  expect 1.outputs == [Exits]
}

scenario "allow_downscale goes down to the expected votes that an operator has set" on FirstOfThree with {
  Votequorum { allowDownscale: true }
} {
  run FormRing(1, { 1, 2, 3 }, 3) at 1
  run Deliver(Reconfigure(Some(2), ExpectedVotes(2)), from: 2) at 1
  run Deliver(nodeInfo(3, 1, 3, { Leaving }), from: 3) at 1
  expect 1.mine.expected == 2
}

scenario "tracked votes outlast a restart, and cannot be lowered" on FirstOfThree with {
  Votequorum { expectedVotesTracking: true }
} {
  run FormRing(1, { 1, 2, 3, 4 }, 3) at 1
  crash 1
  restart 1
  expect 1.mine.expected == 4 and 1.quorum == 3 and 1.floor == 4
  run SetExpectedVotes(1) at 1
  run Echo at 1
  expect 1.mine.expected == 4 and not 1.quorate
}

scenario "corosync keeps tracked votes across a reload, but not a restart" on FirstOfThree with {
  Votequorum { expectedVotesTracking: true, promises: Corosync31, expectedVotes: Some(7) }
} {
  run FormRing(1, { 1, 2, 3, 4 }, 3) at 1
  run Reload(nodelist({ 1: 1, 2: 8 }), true) at 1
  expect 1.mine.expected == 4
  crash 1
  restart 1
  expect 1.mine.expected == 3
}

scenario "a member with two votes ends last_man_standing and its window" on FirstOfThree with {
  Votequorum { lastManStanding: true }
} {
  run FormRing(1, { 1, 2, 3 }, 3) at 1
  run FormRing(2, { 1, 2 }, 3) at 1
  run Deliver(nodeInfo(2, 2, 3, {}), from: 2) at 1
  settle for 11s
  expect 1.mine.expected == 3 and not 1.lastManActive
}

scenario "last_man_standing needs a loss, and quorum at the end of its window" on FirstOfThree with {
  Votequorum { lastManStanding: true }
} {
  run FormRing(1, { 1, 2 }, 3) at 1
  settle for 11s
  expect 1.mine.expected == 3
  run FormRing(2, { 1, 2, 3 }, 3) at 1
  run FormRing(3, { 1, 2 }, 3) at 1
  run FormRing(4, { 1 }, 3) at 1
  settle for 11s
  expect 1.mine.expected == 3 and not 1.quorate
}
