/// What one member of an installed ring does with a token. The scenarios play the other members.

use totem/types: Ring, Body, SequencedMessage, Delivered, Send, SendTogether, SyncDone
use totem/evs/messages: RetransmitRequest, Token, Mcast, MergeDetect, HoldCancel, GatherEntered, RingExhausted
use totem/models/scripted: ScriptedRing

/// The three nodes of `ScriptedRing` form this ring.
const formed: Ring = Ring(rep: 1, seq: 9)
const foreign: Ring = Ring(rep: 1, seq: 77)
const idle: Token = Token(
  formed,
  seq: 0,
  hop: 100,
  aru: 0,
  aruBy: None,
  missing: [],
  fcc: 0,
  backlog: 0,
  moreOld: false
)

fn plain(id: int): Body = Plain(Note(id))
fn note(seq: int, from: Node): SequencedMessage =
  SequencedMessage(formed, seq, ordinal: 0, from, safe: false, body: plain(seq))
fn requests(seqs: list<int>): list<RetransmitRequest> = [RetransmitRequest(formed, seq) for seq in seqs]

scenario "a token is forwarded once, repeated, and then missed" on ScriptedRing {
  settle for 1s
  crash 1
  crash 3
  forge idle with { ring: foreign } from 1 to 2
  forge idle with { seq: 16_384 } from 1 to 2
  forge idle from 1 to 2
  expect sent(Token) == [idle with { hop: 101 }] and receivers(Token) == { 3 }
  forge idle from 1 to 2
  expect sent(Token) == []
  settle for 700ms
  expect sent(Token) == [] and sent(MergeDetect) == []
  settle for 2299ms
  expect size(sent(Token)) == 4 and 2.phase == Operational
  settle for 2ms
  expect emitted(GatherEntered) == [GatherEntered(TokenLostInOperational)]
}

scenario "flow control limits a visit by the window and by the share of the backlog" on ScriptedRing {
  settle for 1s
  crash 1
  crash 3
  run Send(plain(2), urgent: false) at 2
  run Send(plain(0), urgent: true) at 2
  run SendTogether(before: plain(0), alone: plain(0), both: plain(1), urgent: true) at 2
  run SyncDone(foreign) at 2
  forge idle from 1 to 2
  expect sent(Mcast) == [Mcast(note(1, 2))] and receivers(Mcast) == { 1, 2, 3 }
  expect emitted(Delivered) == [Delivered(note(1, 2))]
  expect sent(Token) == [idle with { hop: 101, seq: 1, aru: 1, fcc: 1, backlog: 1 }]
  run Send(plain(3), urgent: true) at 2
  run SyncDone(formed) at 2
  run SendTogether(before: plain(0), alone: plain(4), both: plain(0), urgent: false) at 2
  run Send(plain(5), urgent: false) at 2
  run Send(plain(6), urgent: false) at 2
  forge idle with { hop: 103, seq: 1, fcc: 11, backlog: 1 } from 1 to 2
  expect sent(Token) == [idle with { hop: 104, seq: 1, aru: 1, fcc: 10, backlog: 5 }]
  forge idle with { hop: 106, seq: 1, backlog: 50 } from 1 to 2
  expect sent(Mcast) == [Mcast(note(2, 2) with { ordinal: 1 })]
  // A retransmission takes one of the two free places.
  forge idle with { hop: 109, seq: 2, fcc: 8, backlog: 500, missing: requests([2]) } from 1 to 2
  expect [m.of.body for m in sent(Mcast)] == [plain(2), plain(3)]
  expect sent(Token) == [idle with { hop: 110, seq: 3, aru: 3, fcc: 9, backlog: 499 }]
  // A slow member could not store more.
  forge idle with { hop: 112, seq: 16_371 } from 1 to 2
  expect sent(Mcast) == []
  forge idle with { hop: 115, seq: 16_370 } from 1 to 2
  expect [m.of.body for m in sent(Mcast)] == [plain(4), plain(5), plain(6)] and 2.urgent == []
  expect [t.missing for t in sent(Token)] == [requests([4 .. 33])]
}

scenario "a missing message is requested, and released after two complete rotations" on ScriptedRing {
  settle for 1s
  crash 1
  crash 3
  forge Mcast(note(2, 1)) from 1 to 2
  forge Mcast(note(2, 3)) from 1 to 2
  forge Mcast(note(16_385, 1)) from 1 to 2
  forge idle with { seq: 2, aru: 2, aruBy: Some(3) } from 1 to 2
  expect sent(Token) == [idle with { hop: 101, seq: 2, aruBy: Some(2) }]
  forge idle with { hop: 103, seq: 2, missing: [RetransmitRequest(foreign, 2)] } from 1 to 2
  expect [t.missing for t in sent(Token)] == [[RetransmitRequest(foreign, 2)] + requests([1])] and sent(Mcast) == []
  forge idle with { hop: 106, seq: 2, aruBy: Some(3), missing: requests([1, 2]) } from 1 to 2
  expect sent(Token) == [idle with { hop: 107, seq: 2, aruBy: Some(3), missing: requests([1]), fcc: 1 }]
  expect sent(Mcast) == [Mcast(note(2, 1))]
  forge Mcast(note(1, 1)) from 1 to 2
  expect emitted(Delivered) == [Delivered(note(1, 1)), Delivered(note(2, 1))] and 2.missed == {}
  forge idle with { hop: 109, seq: 2, aruBy: Some(2) } from 1 to 2
  expect sent(Token) == [idle with { hop: 110, seq: 2, aru: 2 }]
  forge idle with { hop: 112, seq: 2, aru: 2 } from 1 to 2
  expect keys(2.store) == { 1, 2 }
  forge idle with { hop: 115, seq: 2, aru: 2 } from 1 to 2
  forge Mcast(note(2, 1)) from 1 to 2
  forge Mcast(note(16_386, 1)) from 1 to 2
  expect keys(2.store) == { 16_386 }
}

scenario "a member that fails to receive leaves the ring" on ScriptedRing with { failToReceive: 2 } {
  settle for 1s
  crash 1
  crash 3
  forge idle with { seq: 1 } from 1 to 2
  forge idle with { hop: 103, seq: 1 } from 1 to 2
  expect 2.phase == Operational
  forge idle with { hop: 106, seq: 1 } from 1 to 2
  expect emitted(GatherEntered) == [GatherEntered(FailedToReceive)] and 2.failed == { 2 } and sent(Token) == []
  settle for 4s
  expect 2.phase == Operational and 2.members == { 2 } and not 2.failedToReceive
}

scenario "the representative holds an idle token until a member asks for it" on ScriptedRing with {
  seqnoUnchanged: 1
} {
  settle for 5s
  crash 2
  crash 3
  forge Mcast(note(1, 2)) from 2 to 1
  forge idle with { seq: 1 } from 3 to 1
  settle for 700ms
  expect sent(Token) == [] and sent(MergeDetect) == []
  forge idle with { hop: 103, seq: 1 } from 3 to 1
  expect size(sent(Token)) == 1
  settle for 100ms
  forge idle with { hop: 106, seq: 1 } from 3 to 1
  expect sent(Token) == []
  settle for 101ms
  expect sent(MergeDetect) == [MergeDetect(formed)] and sent(Token) == []
  settle for 461ms
  expect size(sent(Token)) == 1
  forge idle with { hop: 109, seq: 1 } from 3 to 1
  forge HoldCancel(foreign) from 2 to 1
  expect sent(Token) == []
  forge HoldCancel(formed) from 2 to 1
  expect size(sent(Token)) == 1
  settle for 700ms
  expect sent(Token) == []
  forge idle with { hop: 112, seq: 1 } from 3 to 1
  expect size(sent(Token)) == 1
  forge idle with { hop: 115, seq: 2 } from 3 to 1
  settle for 700ms
  expect sent(MergeDetect) == []
}

scenario "a member asks once for a held token when it has something to send" on ScriptedRing with {
  seqnoUnchanged: 1
} {
  settle for 5s
  crash 1
  crash 3
  run SyncDone(formed) at 2
  expect sent(HoldCancel) == []
  run Send(plain(1), urgent: false) at 2
  expect sent(HoldCancel) == [HoldCancel(formed)]
  run Send(plain(2), urgent: false) at 2
  expect sent(HoldCancel) == []
  settle for 2ms
  expect sent(Token) == []
  forge idle with { fcc: 10 } from 1 to 2
  run SendTogether(plain(2), plain(3), plain(4), urgent: false) at 2
  expect size(sent(HoldCancel)) == 1 and 2.queue == [plain(1), plain(4)]
  forge idle with { hop: 103, fcc: 10 } from 1 to 2
  run SyncDone(formed) at 2
  expect size(sent(HoldCancel)) == 1
}

scenario "a token with a request is not held" on ScriptedRing with { seqnoUnchanged: 0, cancelHoldOnRetransmit: true } {
  settle for 5s
  crash 2
  crash 3
  forge idle with { missing: requests([1]) } from 3 to 1
  expect size(sent(Token)) == 1
  forge Mcast(note(1, 2)) from 2 to 1
  forge idle with { hop: 103, missing: requests([1]) } from 3 to 1
  expect size(sent(Token)) == 1
  forge idle with { hop: 106 } from 3 to 1
  expect sent(Token) == []
  forge idle with { hop: 2_000_000_000 } from 3 to 1
  expect emitted(RingExhausted) == [RingExhausted(formed)] and sent(Token) == [] and 1.phase == Gather
}
