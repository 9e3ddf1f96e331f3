/// The rules of Gather, Commit and Recovery, one node at a time. The scenarios play the other nodes.

use totem/types: Ring, Installed, TransitionalInstalled, Delivered, Leave
use totem/evs/messages: Entry, Token, Mcast, Join, CommitToken, MergeDetect, HoldCancel, GatherEntered
use totem/models/scripted: ScriptedMember, ScriptedRepresentative, ScriptedRing
use totem/scenarios/token-rules: formed, foreign, idle, note

const all: set<Node> = { 1, 2, 3 }
const proposal: Join = Join(proc: all, failed: {}, ringSeq: 1, leaving: false)
const accusing: Join = proposal with { failed: { 3 } }

fn booted(n: Node): Entry = Entry(oldRing: Ring(rep: n, seq: 1), aru: 0, delivered: 0, received: true)

/// The first commit token after this many hops.
fn commitAt(hop: int): CommitToken =
  CommitToken(
    formed,
    hop,
    moreOld: false,
    members: [1, 2, 3],
    entries: take([booted(n) for n in all], hop),
    index: min(hop, 3)
  )

scenario "a member joins, commits, recovers for four visits and installs" on ScriptedMember {
  expect sent(Join) == [proposal with { proc: { 2 } }] and receivers(Join) == all
  expect emitted(GatherEntered) == [GatherEntered(InterfaceUp)]
  forge proposal from 1 to 2
  expect sent(Join) == [proposal] and emitted(GatherEntered) == [GatherEntered(MergeDuringJoin)]
  settle for 101ms
  expect sent(Join) == [proposal, proposal]
  forge proposal from 1 to 2
  forge proposal from 3 to 2
  forge commitAt(1) with { members: [1, 2] } from 1 to 2
  forge commitAt(1) with { ring: Ring(rep: 1, seq: 1) } from 1 to 2
  forge commitAt(1) with { index: 2 } from 1 to 2
  forge commitAt(4) from 1 to 2
  expect 2.phase == Gather
  forge commitAt(1) from 1 to 2
  expect sent(CommitToken) == [commitAt(2)] and receivers(CommitToken) == { 3 } and 2.stored == 9
  settle for 2s
  expect sent(CommitToken) == [commitAt(2), commitAt(2)] and sent(Join) == []
  forge commitAt(4) with { ring: foreign } from 1 to 2
  forge commitAt(4) with { index: 2 } from 1 to 2
  forge commitAt(2) with { index: 3 } from 1 to 2
  forge proposal from 1 to 2
  expect 2.phase == Commit
  forge commitAt(4) from 1 to 2
  expect sent(CommitToken) == [commitAt(5)] and receivers(CommitToken) == { 3 }
  settle for 2s
  expect sent(CommitToken) == [commitAt(5), commitAt(5)]
  forge commitAt(4) from 1 to 2
  expect sent(Token) == []
  forge proposal from 1 to 2
  forge idle with { hop: 0 } from 1 to 2
  expect sent(Token) == [idle with { hop: 1 }]
  forge idle with { hop: 3 } from 1 to 2
  forge idle with { hop: 6 } from 1 to 2
  expect 2.phase == Recovery
  forge idle with { hop: 9 } from 1 to 2
  expect emitted(TransitionalInstalled) == [TransitionalInstalled(formed, members: {})]
  expect emitted(Installed) == [Installed(formed, members: all)]
  run Leave at 2
  expect sent(Join) == [Join(proc: { 1, 3 }, failed: { 2 }, ringSeq: 9, leaving: true)] and receivers(Join) == { 1, 3 }
}

scenario "the representative starts both tokens, and each has the whole timeout" on ScriptedRepresentative {
  forge proposal with { ringSeq: 5 } from 2 to 1
  forge proposal from 2 to 1
  forge proposal with { leaving: true } from 3 to 1
  expect 1.phase == Gather
  forge proposal from 3 to 1
  expect sent(CommitToken) == [commitAt(1)]
  forge commitAt(3) from 3 to 1
  settle for 2s
  forge commitAt(6) from 3 to 1
  expect sent(Token) == [idle with { hop: 0, aru: -1, aruBy: Some(1) }] and receivers(Token) == { 2 }
  forge commitAt(6) from 3 to 1
  expect sent(Token) == []
  settle for 700ms
  expect sent(Token) == []
  settle for 2299ms
  expect size(sent(Token)) == 4 and 1.phase == Recovery
  settle for 2ms
  expect emitted(GatherEntered) == [GatherEntered(TokenLostInRecovery)]
}

scenario "a commit token that does not come, or does not return, starts Gather again" on ScriptedMember {
  forge proposal from 1 to 2
  forge commitAt(1) from 1 to 2
  settle for 3001ms
  expect emitted(GatherEntered) == [GatherEntered(TokenLostInCommit)]
  forge proposal from 1 to 2
  forge proposal from 3 to 2
  settle for 6500ms
  expect emitted(GatherEntered) == []
  forge proposal from 1 to 2
  settle for 100ms
  expect emitted(GatherEntered) == [GatherEntered(ConsensusTimeout), GatherEntered(TokenLostInGather)]
  expect 2.failed == { 3 }
}

scenario "only a current join of a future member interrupts Commit and Recovery" on ScriptedRepresentative {
  forge proposal with { proc: { 1, 2 } } from 2 to 1
  forge proposal with { proc: { 1, 2 }, ringSeq: 20 } from 2 to 1
  expect 1.ring.seq == 24
  forge proposal with { ringSeq: 30 } from 3 to 1
  expect 1.phase == Commit
  forge proposal with { proc: { 2 }, ringSeq: 24 } from 2 to 1
  expect emitted(GatherEntered) == [GatherEntered(JoinInCommit)]
  forge proposal with { proc: { 1, 2 } } from 2 to 1
  expect [c.entries[0] for c in sent(CommitToken)] == [booted(1)] and 1.ring.seq == 34
  forge commitAt(2) with { ring: 1.ring, members: [1, 2] } from 2 to 1
  forge proposal with { ringSeq: 40 } from 3 to 1
  expect 1.phase == Recovery
  forge proposal with { ringSeq: 34 } from 2 to 1
  expect last(emitted(GatherEntered)) == Some(GatherEntered(JoinInRecovery)) and 1.proc == all
  forge proposal from 2 to 1
  forge proposal from 3 to 1
  expect 1.ring.seq == 44
  forge proposal with { failed: { 1 }, ringSeq: 44 } from 2 to 1
  expect 1.failed == { 2 }
}

scenario "an accusation counts only if it is current, and of another node only from a member" on ScriptedMember {
  forge proposal from 1 to 2
  forge proposal with { failed: { 3 } } from 1 to 2
  expect sent(Join) == []
  forge proposal with { failed: { 2 }, ringSeq: 0 } from 1 to 2
  expect sent(Join) == []
  forge proposal with { failed: { 2 } } from 1 to 2
  expect sent(Join) == [proposal with { failed: { 1 } }]
  forge proposal with { proc: all + { 4 } } from 1 to 2
  expect sent(Join) == []
}

scenario "corosync answers every join that differs" on ScriptedMember with { Evs { answersStaleJoins: true } } {
  forge proposal from 1 to 2
  forge proposal with { proc: { 1 } } from 1 to 2
  expect sent(Join) == []
  forge proposal with { failed: { 3 } } from 1 to 2
  expect sent(Join) == [proposal]
  forge proposal with { failed: { 2 }, ringSeq: 0 } from 1 to 2
  expect 2.failed == { 1 }
}

scenario "a node of another ring becomes a candidate, once" on ScriptedMember {
  settle for 100ms
  forge MergeDetect(2.ring) from 1 to 2
  expect 2.phase == Operational
  forge MergeDetect(foreign) from 1 to 2
  expect emitted(GatherEntered) == [GatherEntered(MergeInOperational)] and 2.proc == { 1, 2 }
  forge MergeDetect(foreign) from 1 to 2
  expect sent(Join) == []
  forge MergeDetect(2.ring) from 3 to 2
  forge HoldCancel(foreign) from 3 to 2
  forge MergeDetect(foreign) from 3 to 2
  expect emitted(GatherEntered) == [GatherEntered(MergeInGather)] and 2.proc == all
  settle for 4s
  forge Mcast(note(1, 1)) from 1 to 2
  expect emitted(GatherEntered) == [GatherEntered(ForeignInOperational)] and 2.proc == { 1, 2 }
  forge Mcast(note(1, 1)) from 1 to 2
  expect sent(Join) == []
  forge Mcast(note(1, 3)) from 1 to 2
  expect emitted(GatherEntered) == [GatherEntered(ForeignInGather)] and 2.proc == all
}

const next: Ring = Ring(rep: 1, seq: 13)
fn recovering(): Token = idle with { ring: next }
const withoutThree: Join = proposal with { failed: { 3 }, ringSeq: 9 }
/// Both members have delivered message 1, and lack a later one.
const lacking: Entry = Entry(oldRing: Ring(rep: 1, seq: 9), aru: 1, delivered: 1, received: false)
const regrouped: CommitToken = CommitToken(next, hop: 1, moreOld: false, members: [1, 2], entries: [lacking], index: 1)

fn resent(seq: int, old: int, from: Node): Mcast = Mcast(note(seq, 1) with { ring: next, body: Old(note(old, from)) })

// Message 3 is lost for good. Of the later ones, only those of the members that remain may be delivered.
scenario "recovery exchanges the old messages, and skips a lost member's after a gap" on ScriptedRing {
  settle for 1s
  crash 1
  crash 3
  forge Mcast(note(1, 3)) from 3 to 2
  forge Mcast(note(4, 3)) from 3 to 2
  forge proposal from 1 to 2
  forge proposal with { failed: { 2 }, ringSeq: 9 } from 1 to 2
  expect 2.phase == Operational
  forge withoutThree from 1 to 2
  expect sent(Join) == [withoutThree]
  forge Mcast(note(5, 1)) from 1 to 2
  forge regrouped from 1 to 2
  expect [c.entries for c in sent(CommitToken)] == [[lacking, lacking]]
  forge regrouped with { hop: 3, entries: [lacking, lacking], index: 2 } from 1 to 2
  forge recovering() with { hop: 0, seq: 2 } from 1 to 2
  expect [m.of.body for m in sent(Mcast)] == [Old(note(4, 3)), Old(note(5, 1))]
  forge Mcast(resent(1, 3, 3).of with { ring: foreign }) from 1 to 2
  forge Mcast(note(1, 1) with { ring: next }) from 1 to 2
  forge resent(1, 2, 3) from 1 to 2
  forge resent(1, 3, 3) from 1 to 2
  forge resent(16_385, 3, 3) from 1 to 2
  forge recovering() with { hop: 2, seq: 4 } from 1 to 2
  forge recovering() with { hop: 4, seq: 4 } from 1 to 2
  forge recovering() with { hop: 6, seq: 4 } from 1 to 2
  forge resent(2, 6, 3) from 1 to 2
  forge recovering() with { hop: 8, seq: 4 } from 1 to 2
  expect 2.phase == Recovery
  forge recovering() with { hop: 10, seq: 4 } from 1 to 2
  expect emitted(Delivered) == [Delivered(note(2, 3)), Delivered(note(5, 1))]
  expect emitted(TransitionalInstalled) == [TransitionalInstalled(next, members: { 1, 2 })]
  expect 2.store == {} and 2.released == 4 and 2.proc == { 1, 2 } and 2.failed == {}
  forge Mcast(note(5, 1) with { ring: next }) from 1 to 2
  expect size(emitted(Delivered)) == 1
  forge resent(6, 3, 3) from 1 to 2
  expect emitted(Delivered) == []
}

scenario "a late message of an interrupted recovery does not fill a gap in the old ring" on ScriptedRing {
  settle for 1s
  crash 1
  crash 3
  forge Mcast(note(1, 3)) from 3 to 2
  forge Mcast(note(3, 3)) from 3 to 2
  forge withoutThree from 1 to 2
  forge regrouped from 1 to 2
  forge regrouped with { hop: 3, entries: [lacking, lacking], index: 2 } from 1 to 2
  settle for 3001ms
  forge resent(2, 3, 3) from 1 to 2
  forge regrouped with { ring: Ring(rep: 1, seq: 17) } from 1 to 2
  expect [c.entries for c in sent(CommitToken)] == [[lacking, lacking]]
}

scenario "a member gives up a recovery that waits for a new message" on ScriptedMember {
  forge proposal from 1 to 2
  forge commitAt(1) from 1 to 2
  forge commitAt(4) from 1 to 2
  forge idle with { hop: 0 } from 1 to 2
  forge idle with { hop: 3, seq: 1 } from 1 to 2
  forge Mcast(note(2, 1)) from 1 to 2
  expect 2.phase == Recovery
  forge Mcast(note(1, 1)) from 1 to 2
  expect emitted(GatherEntered) == [GatherEntered(JoinInRecovery)]
}

scenario "a member flags the old messages that it has yet to send" on ScriptedRing with { maxMessages: 1 } {
  settle for 1s
  crash 1
  crash 3
  forge Mcast(note(1, 3)) from 3 to 2
  forge Mcast(note(3, 3)) from 3 to 2
  forge Mcast(note(4, 3)) from 3 to 2
  forge withoutThree from 1 to 2
  forge regrouped from 1 to 2
  forge regrouped with { hop: 3, entries: [lacking, lacking], index: 2 } from 1 to 2
  forge recovering() with { hop: 0 } from 1 to 2
  expect [t.moreOld for t in sent(Token)] == [true]
  forge recovering() with { hop: 2, seq: 1, moreOld: true } from 1 to 2
  expect [t.moreOld for t in sent(Token)] == [false]
  forge recovering() with { hop: 4, seq: 2, moreOld: true } from 1 to 2
  expect [t.moreOld for t in sent(Token)] == [true]
  fire tokenLost at 2
  expect 2.aru == 1 and 2.high == 4
  forge regrouped with { ring: foreign, entries: [lacking with { aru: 0, received: true }] } from 1 to 2
  expect [c.entries for c in sent(CommitToken)] == [[lacking with { aru: 0 }, lacking]]
  forge regrouped with { ring: foreign, hop: 3, entries: [lacking, lacking], index: 2 } from 1 to 2
  forge withoutThree with { ringSeq: foreign.seq } from 1 to 2
  expect 2.phase == Gather and 2.aru == 1 and 2.high == 4
}

scenario "a node in Recovery drops its accusations once a member has installed the ring and dropped its own" on ScriptedRepresentative {
  forge proposal from 2 to 1
  forge proposal with { failed: { 1 } } from 3 to 1
  forge accusing from 2 to 1
  forge commitAt(2) with { ring: 1.ring, members: [1, 2] } from 2 to 1
  expect 1.phase == Recovery and 1.failed == { 3 }
  forge accusing with { ringSeq: 5 } from 2 to 1
  expect 1.phase == Gather and 1.failed == { 3 }
  forge accusing with { ringSeq: 5 } from 2 to 1
  forge commitAt(2) with { ring: 1.ring, members: [1, 2] } from 2 to 1
  expect 1.phase == Recovery
  forge proposal with { ringSeq: 1.ring.seq } from 2 to 1
  expect 1.phase == Gather and 1.proc == all and 1.failed == {}
}
