/// Packing, reassembly and the synchronisation of services. The scenarios play the ring.

use totem/types: Ring, Body, Bytes, Payload, SequencedMessage, Send, SendTogether, Deliver, Multicast, Straggling,
  Regular, Transitional, SyncDone
use totem/sync: Turn, Activate
use totem/totempg: encoded, cut, joined, sizeOf
use totem/models/scripted: ScriptedPacking, ScriptedSync
use totem/scenarios/token-rules: formed, foreign, note

/// These take 40 and 200 bytes.
const short: Payload = Barrier(Ring(rep: 1, seq: 5))
const long: Payload = GroupMcast(group: "g", pid: 1, body: "three parts", size: 11)

/// The three fragments of `long`, from 0.
fn piece(i: int): Bytes = cut(encoded(long), 98 * i, min(98 * (i + 1), sizeOf(encoded(long))))
fn shorts(count: int): Body = Packet([encoded(short) for _ in [1 .. count]], 0, 0)
fn carrying(body: Body): SequencedMessage = note(1, 2) with { body: body }
fn fragment(i: int, goesOn: int, continues: int): SequencedMessage = carrying(Packet([piece(i)], goesOn, continues))

scenario "small messages share a packet until it is full or sent" on ScriptedPacking {
  run Multicast(short) at 1
  expect emitted(Send) == [Send(shorts(1), urgent: true)]
  run Sequenced(note(1, 1)) at 1
  run Multicast(short) at 1
  expect emitted(SendTogether) == [SendTogether(before: shorts(1), alone: shorts(1), both: shorts(2), urgent: true)]
  run Multicast(short) at 1
  expect emitted(Send) == [Send(shorts(1), urgent: true)]
  run Sequenced(carrying(shorts(1))) at 1
  run Multicast(short) at 1
  expect size(emitted(Send)) == 1
  run SyncDone(formed) at 1
  run Multicast(short) at 1
  expect emitted(Send) == [Send(shorts(1), urgent: false)]
  run TransitionalInstalled(foreign, { 1 }) at 1
  expect emitted(Transitional) == [Transitional(foreign, { 1 })]
  run Installed(foreign, { 1 }) at 1
  expect emitted(Regular) == [Regular(foreign, { 1 })]
  run Multicast(short) at 1
  expect emitted(Send) == [Send(shorts(1), urgent: true)]
  run Multicast(long) at 1
  expect [carrying(s.body) for s in emitted(Send)] == [fragment(0, 1, 0), fragment(1, 2, 1), fragment(2, 0, 2)]
  run Delivered(carrying(shorts(2))) at 1
  expect emitted(Deliver) == [Deliver(short, from: 2), Deliver(short, from: 2)]
}

scenario "two messages fill a packet to the byte" on ScriptedPacking with { netmtu: 182 } {
  run Multicast(short) at 1
  run Multicast(short) at 1
  expect size(emitted(SendTogether)) == 1
}

scenario "without the wire format, payloads pass through" on ScriptedPacking with { wire: false } {
  run Installed(formed, { 1 }) at 1
  run Multicast(long) at 1
  expect emitted(Send) == [Send(Plain(long), urgent: true)]
  run Sequenced(carrying(Plain(long))) at 1
  run Delivered(carrying(Plain(long))) at 1
  expect emitted(Deliver) == [Deliver(long, from: 2)]
  run Delivered(carrying(Old(note(1, 2)))) at 1
  expect emitted(Deliver) == []
}

scenario "a message is completed on the next ring, unless its sender was away" on ScriptedPacking {
  run SyncDone(formed) at 1
  // corosync begins a large message in the open packet.
  run Delivered(carrying(Packet([encoded(short), piece(0)], 1, 0))) at 1
  expect emitted(Deliver) == [Deliver(short, from: 2)]
  run Installed(formed, { 1, 2 }) at 1
  run Delivered(carrying(shorts(1))) at 1
  run SyncDone(formed) at 1
  run Delivered(fragment(1, 2, 1)) at 1
  run Delivered(fragment(2, 0, 2)) at 1
  expect emitted(Deliver) == [Deliver(long, from: 2)] and [s.now for s in emitted(Straggling)] == [true, false]
  expect 1.straggling == { 1 }
  run Delivered(fragment(0, 3, 0)) at 1
  run Installed(formed, { 1 }) at 1
  run Installed(foreign, { 1, 2 }) at 1
  run SyncDone(foreign) at 1
  run Delivered(fragment(1, 4, 3)) at 1
  run Delivered(carrying(Packet([piece(2), encoded(short)], 0, 4))) at 1
  expect emitted(Deliver) == []
  run Installed(foreign, { 1, 2 }) at 1
  run SyncDone(foreign) at 1
  run Delivered(fragment(0, 5, 0)) at 1
  expect emitted(Straggling) == [] and 1.straggling == { 1 }
}

scenario "fragments of an earlier synchronisation, and of an endless message, are dropped" on ScriptedPacking {
  run Delivered(fragment(0, 1, 0)) at 1
  run Delivered(fragment(1, 2, 1)) at 1
  run Installed(formed, { 1, 2 }) at 1
  run Delivered(fragment(2, 0, 2)) at 1
  expect emitted(Deliver) == []
  run Delivered(carrying(Packet([joined([piece(0) for _ in [1 .. 6_000]])], 1, 0))) at 1
  run Delivered(carrying(Packet([joined([piece(0) for _ in [1 .. 6_000]])], 2, 1))) at 1
  expect 1.openDuringSync[2].parts == []
  run Delivered(carrying(shorts(1))) at 1
  expect size(emitted(Deliver)) == 1
}

scenario "each service of any member has a turn, which ends with the barriers of all" on ScriptedSync {
  run Regular(foreign, { 1, 2 }) at 1
  run Deliver(ServiceBuild(foreign, { 9 }), from: 2) at 1
  run Hold(2) at 1
  run Regular(formed, { 1, 2 }) at 1
  expect emitted(Multicast) == [Multicast(ServiceBuild(formed, { 2 }))]
  run Deliver(ServiceBuild(formed, { 2 }), from: 1) at 1
  run Deliver(ServiceBuild(foreign, { 9 }), from: 2) at 1
  run Deliver(Barrier(formed), from: 2) at 1
  run Hold(9) at 1
  run Release(9) at 1
  run Deliver(ServiceBuild(formed, { 5 }), from: 2) at 1
  expect emitted(Turn) == [Turn(2)] and emitted(Multicast) == [Multicast(Barrier(formed))]
  run Release(2) at 1
  expect emitted(Multicast) == []
  run Hold(9) at 1
  run Release(9) at 1
  expect emitted(Multicast) == []
  run Hold(5) at 1
  run Deliver(Barrier(formed), from: 1) at 1
  run Deliver(Barrier(foreign), from: 2) at 1
  run Deliver(Note(1), from: 2) at 1
  run Deliver(Barrier(formed), from: 2) at 1
  expect emitted(Activate) == [Activate(2)] and emitted(Turn) == [Turn(5)] and emitted(Multicast) == []
  run Release(5) at 1
  expect emitted(Multicast) == [Multicast(Barrier(formed))]
  run Deliver(Barrier(formed), from: 2) at 1
  run Deliver(Barrier(formed), from: 1) at 1
  expect emitted(Activate) == [Activate(5)] and emitted(SyncDone) == [SyncDone(formed)] and 1.phase == Idle
}
