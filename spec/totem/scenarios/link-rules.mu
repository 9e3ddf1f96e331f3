/// The rules of knet's links, MTU search and key change. The scenarios play the host and the peer.

use totem/knet: Path, Gap, Seen, Carry, Accepted, Discarded, SendPing, SendPong, LinkUp, LinkDown, Renumbered,
  SendProbe, SendProbeReply, MtuChanged, KeysRetired
use totem/models/scripted: ScriptedKnet

const spare: Path = Path(peer: 2, link: 0)
const best: Path = Path(peer: 2, link: 1)

scenario "a link needs two fresh pongs, and the last one is given up four times as late" on ScriptedKnet {
  expect emitted(SendPing)
    == [SendPing(spare, stamp: 1, seq: 0, timed: true), SendPing(best, stamp: 2, seq: 0, timed: true)]
  run GotPong(spare, stamp: 3) at 1
  expect emitted(Discarded) == [Discarded(StalePong)]
  run GotPong(spare, stamp: 1) at 1
  run GotPong(spare, stamp: 1) at 1
  run GotPong(spare, stamp: 2) at 1
  expect emitted(LinkUp) == [LinkUp(spare)]
  run GotPong(best, stamp: 1) at 1
  run GotPong(best, stamp: 2) at 1
  run Submit({ 2 }) at 1
  expect emitted(Carry) == [Carry(seq: 1, paths: [best])]
  settle for 1947ms
  expect size(emitted(SendPing)) == 6 and emitted(LinkDown) == []
  settle for 2ms
  expect emitted(LinkDown) == [LinkDown(spare)]
  run GotPong(spare, stamp: 8) at 1
  expect emitted(Discarded) == [Discarded(StalePong)]
  settle for 2842ms
  expect emitted(LinkDown) == []
  settle for 2ms
  expect emitted(LinkDown) == [LinkDown(best)]
  settle for 1min
  expect emitted(LinkDown) == [] and emitted(SendProbe) == [] and size(emitted(SendPing)) == 120 and 1.mtu == {}
  crash 1
  restart 1
  run GotPong(spare, stamp: 1) at 1
  expect emitted(Discarded) == [Discarded(StalePong)] and 1.clock > 120
}

scenario "data is discarded until a pong has arrived, and then brings the link up" on ScriptedKnet {
  run GotData(spare, seq: 1) at 1
  expect emitted(Discarded) == [Discarded(Unreachable)]
  run Relinked at 1
  expect size(emitted(SendPing)) == 2
  run Submit({ 2, 3 }) at 1
  expect emitted(Carry) == [Carry(seq: 0, paths: [])] and emitted(SendPing) == []
  run GotPong(spare, stamp: 1) at 1
  run GotData(spare, seq: 1) at 1
  expect emitted(LinkUp) == [LinkUp(spare)] and emitted(Accepted) == [Accepted]
  run GotPong(spare, stamp: 2) at 1
  expect emitted(LinkUp) == []
  run Submit({ 2 }) at 1
  run Submit({ 2 }) at 1
  run Submit({ 2 }) at 1
  run Submit({ 2 }) at 1
  expect emitted(Carry) == [Carry(seq: 4, paths: [spare])]
  expect [p.timed for p in emitted(SendPing)] == [false, false]
  // Node 3 stands for a peer that a reload has removed.
  run GotPong(Path(peer: 3, link: 0), stamp: 1) at 1
  run GotPong(Path(peer: 3, link: 0), stamp: 2) at 1
  run Relinked at 1
  expect emitted(LinkDown) == [LinkDown(Path(peer: 3, link: 0))] and keys(1.health) == { spare }
}

scenario "the window keeps its gaps, and begins again when the peer's pings go back" on ScriptedKnet {
  run GotPong(spare, stamp: 1) at 1
  run GotPing(spare, stamp: 10, seq: 1) at 1
  expect emitted(SendPong) == [SendPong(spare, stamp: 10)] and emitted(Renumbered) == [Renumbered(2)]
  run GotData(spare, seq: 2) at 1
  run GotData(spare, seq: 8) at 1
  run GotData(spare, seq: 5) at 1
  run GotData(spare, seq: 3) at 1
  run GotData(spare, seq: 7) at 1
  expect 1.windows[2] == Seen(newest: 8, gaps: [Gap(4, 4), Gap(6, 6)])
  run GotData(spare, seq: 8) at 1
  expect emitted(Discarded) == [Discarded(Duplicate)]
  // A replayed ping, and pings that messages have overtaken, prove no restart.
  run GotPing(spare, stamp: 10, seq: 0) at 1
  run GotPing(spare, stamp: 11, seq: 4) at 1
  settle for 499ms
  run GotPing(spare, stamp: 12, seq: 4) at 1
  expect 1.windows[2].newest == 8
  settle for 2ms
  run GotPing(spare, stamp: 13, seq: 7) at 1
  expect emitted(Renumbered) == [Renumbered(2)] and 1.windows[2] == Seen(newest: 7, gaps: [])
  run GotPing(spare, stamp: 14, seq: 7) at 1
  expect emitted(Renumbered) == []
  run GotPing(spare, stamp: 15, seq: 11) at 1
  expect 1.windows[2] == Seen(newest: 11, gaps: [Gap(8, 11)])
  run GotPing(spare, stamp: 16, seq: 10) at 1
  expect emitted(Renumbered) == [Renumbered(2)]
  settle for 3801ms
  run GotPing(spare, stamp: 1, seq: 0) at 1
  expect emitted(Renumbered) == [Renumbered(2)]
}

scenario "the search for the MTU bisects, and reports only a change" on ScriptedKnet {
  run GotProbe(best, bytes: 5) at 1
  expect emitted(SendProbeReply) == [SendProbeReply(best, bytes: 5)]
  run LinkUp(best) at 1
  expect emitted(SendProbe) == [SendProbe(best, bytes: 1_004)]
  run GotProbeReply(best, bytes: 1_003) at 1
  run GotProbeReply(best, bytes: 1_004) at 1
  expect emitted(MtuChanged) == [MtuChanged(best, bytes: 1_004)] and 1.searches == {}
  settle for 31s
  run GotProbeReply(best, bytes: 1_004) at 1
  expect emitted(MtuChanged) == []
  settle for 32s
  expect [p.bytes for p in emitted(SendProbe)] == [1_004, 1_002] and 1.mtu[best] == 1_000
  run GotProbeReply(best, bytes: 1_002) at 1
  run GotProbeReply(best, bytes: 1_003) at 1
  expect emitted(MtuChanged) == [MtuChanged(best, bytes: 1_003)]
  run LinkUp(spare) at 1
  run LinkDown(spare) at 1
  run LinkDown(best) at 1
  run GotProbeReply(spare, bytes: 1_004) at 1
  settle for 31s
  expect emitted(SendProbe) == []
}

scenario "an old key is retired three seconds after the last peer has left it" on ScriptedKnet {
  run LinkUp(best) at 1
  run KeyActivated at 1
  run LinkDown(best) at 1
  settle for 4s
  expect emitted(KeysRetired) == []
  run KeyLoaded at 1
  run LinkUp(best) at 1
  settle for 4s
  run KeyUsed(peer: 2, generation: 1) at 1
  settle for 2s
  run KeyUsed(peer: 2, generation: 0) at 1
  run LinkUp(spare) at 1
  settle for 1001ms
  expect emitted(KeysRetired) == [KeysRetired] and 1.oldest == 1 and 1.using == {}
  run KeyLoaded at 1
  run KeyActivated at 1
  settle for 4s
  expect 1.oldest == 2
  run KeyLoaded at 1
  run LinkDown(best) at 1
  run LinkDown(spare) at 1
  settle for 4s
  expect 1.oldest == 3
  run KeyLoaded at 1
  settle for 4s
  expect 1.oldest == 4
}
