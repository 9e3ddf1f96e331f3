/// Totem's packing layer (corosync's totempg.c). It packs and fragments the payloads of services into ring messages, and reassembles
/// them. With `config.wire`, small messages share a packet and large ones span several. Without it, as in most models, payloads pass
/// through unencoded.
///
/// A normal run: a service emits `Multicast`. The machine encodes the payload and queues packets with `Send` or `SendTogether`. At
/// each member the ring emits `Delivered`, and the machine emits `Deliver` for each completed message. It also passes the ring's
/// configurations up as `Transitional` and `Regular`.
///
/// Invariant: messages arrive whole and without gaps (`whole` and `unbroken`, in the simulation `ClustersTalk` of corosync/models).
///
/// The open packet is the last one in the ring's queue. Small messages are added to it until it is sent. A large message starts a new
/// packet, whereas corosync fills the open one first. The receiver accepts both forms.
///
/// Not modelled: Totem's group names, which appear only in the encoding.

use totem/delivery-queue: RingEvent, longestStall
use totem/evs/messages: Sequenced
use totem/types: Ring, SequencedMessage, Body, Send, SendTogether, Delivered, TransitionalInstalled, Installed,
  SyncDone, Multicast, Deliver, Straggling, Transitional, Regular, Payload, Bytes

/// Encodes a service's message, preceded by its group names.
extern fn encoded(payload: Payload): Bytes
/// Decodes a message. The list is empty if no service of this node knows the message.
extern fn decoded(message: Bytes): list<Payload>
extern fn sizeOf(bytes: Bytes): int
/// Returns the bytes from offset `from` up to, but excluding, `upTo`.
extern fn cut(bytes: Bytes, from: int, upTo: int): Bytes
extern fn joined(parts: list<Bytes>): Bytes

/// A sender's partly received message: its fragments, their total size, and the continuation number that the next packet must have.
/// While `skipping`, the sender's packets are discarded.
type Assembly = { parts: list<Bytes>, bytes: int, next: int, skipping: bool }

/// The largest message in bytes, including its group names. Reassembly discards a longer one.
const maxMessageBytes: int = 1_114_112

fn emptyAssembly(next: int, skipping: bool): Assembly = Assembly(parts: [], bytes: 0, next: next, skipping: skipping)

/// Returns the bytes available in a packet for pieces and their length fields. It subtracts the packet header and two multicast
/// headers, since recovery encapsulates one multicast in another.
fn packetCapacity(netmtu: int): int = netmtu - 2 * 45 - 8

/// A packet whose last piece is complete: its pieces, its continuation number, and the size of the pieces with their length fields.
type Packed = { pieces: list<Bytes>, continues: int, bytes: int }

fn body(packet: Packed): Body = Packet(packet.pieces, 0, packet.continues)

/// A packet without its content. Decisions depend only on this, so that traces can mask the messages of applications.
fn outline(given: Body): list<int> = match given {
  Packet(pieces, goesOn, continues) => [goesOn, continues] + [sizeOf(one) for one in pieces]
  _ => []
}

machine Totempg {
  config {
    wire: bool = false
    /// The largest packet of the network, in bytes.
    netmtu: int = 1_500
    /// Whether `totem/delivery-queue` applies, and its limits. Daemons that run resources set this.
    queues: bool = false
    stallLimit: duration = longestStall
    queueBytes: int = 268_435_456
  }
  state {
    /// The number of the last packet that ended in an incomplete message: 1 to 255.
    fragment: int = 0
    /// The partly received messages, by sender (the open packet is `last`). Those received during synchronisation are kept separately.
    open: map<Node, Assembly> = {}
    openDuringSync as "openThen": map<Node, Assembly> = {}
    synchronising: bool = true
    /// Members whose next packet may continue a message of an earlier ring. All members see the same packets, so they agree on this
    /// set.
    straggling: set<Node> = {}
    /// The last packet in the ring's queue, while a message may still join it.
    last: Packed? = None
  }

  // ---------------------------------------------------------------- down

  on Multicast(payload) {
    if config.wire {
      sendBytes(encoded(payload))
    } else {
      emit Send(body: Plain(payload), urgent: synchronising)
    }
  }

  /// Adds a message to the open packet if it fits. Otherwise it sends one new packet, or several that are chained by fragment numbers.
  routine sendBytes(message: Bytes) {
    let most = packetCapacity(config.netmtu) - 2
    let size = sizeOf(message)
    match last {
      Some(open) where open.bytes + 2 + size <= packetCapacity(config.netmtu) => {
        let both = Packed(append(open.pieces, message), open.continues, open.bytes + 2 + size)
        emit SendTogether(before: body(open), alone: Packet([message], 0, 0), both: body(both), urgent: synchronising)
        last := Some(both)
      }
      _ => {
        var at = 0
        var continues = 0
        while at + most < size limit 10_000 {
          fragment := if fragment == 255 then 1 else fragment + 1
          emit Send(body: Packet([cut(message, at, at + most)], fragment, continues), urgent: synchronising)
          continues := fragment
          at := at + most
        }
        let end = Packed([cut(message, at, size)], continues, 2 + size - at)
        emit Send(body: body(end), urgent: synchronising)
        last := Some(end)
      }
    }
  }

  /// The ring has sent the open packet, so no more messages can be added to it. An earlier packet with its outline closes it too.
  on Sequenced(of) {
    when config.wire else "nothing is packed"
    when last is Some(open) and outline(of.body) == outline(body(open)) else "another one"
    last := None
  }

  // ---------------------------------------------------------------- up

  include totem/delivery-queue

  /// An estimate of the memory that an event takes.
  fn bytesOf(event: RingEvent): int = match event {
    MessageEvent(message) =>
      500 + (if message.body is Packet(pieces, _, _) then sum(sizeOf(one) for one in pieces) else 0)
    _ => 500
  }

  fn wholePayloads(given: Body): list<Payload> {
    var all: list<Payload> = []
    match given {
      Plain(payload) => all := [payload]
      Packet(pieces, goesOn, continues) => for i in indices(pieces) {
        if (i > 0 or continues == 0) and (i + 1 < size(pieces) or goesOn == 0) {
          all := all + decoded(pieces[i])
        }
      }
      Old(_) => all := []
    }
    return all
  }

  on Delivered(of) {
    if config.queues { enqueue(MessageEvent(of)) } else { passMessage(of) }
  }
  routine passMessage(of: SequencedMessage) {
    match of.body {
      Plain(payload) => emit Deliver(payload, from: of.from)
      Packet(pieces, goesOn, continues) where of.from in straggling and not synchronising => {
        if continues == 0 or goesOn == 0 { straggling := straggling - { of.from } }
        if continues != 0 { emit Straggling(now: true) }
        assemble(of.from, pieces, goesOn, continues)
        if continues != 0 { emit Straggling(now: false) }
      }
      Packet(pieces, goesOn, continues) => assemble(of.from, pieces, goesOn, continues)
      Old(_) => ignore "the ring unwraps encapsulated messages itself"
    }
  }

  /// Reassembles and delivers a packet's messages. If the beginning of its first piece is missing, the whole packet is discarded, and
  /// the sender's next packets too, up to one whose `goesOn` is at most 1 (corosync's rule). A packet that continues nothing is accepted.
  routine assemble(peer: Node, pieces: list<Bytes>, goesOn: int, continues: int) {
    let known = get(if synchronising then openDuringSync else open, peer)
    // A sender that restarted in the middle of a message may be a member of both rings, and never sends the rest.
    let before = if continues == 0 then emptyAssembly(0, false) else known ?? emptyAssembly(0, false)
    var after = before
    if before.skipping {
      after := emptyAssembly(0, goesOn > 1)
    } else if continues != before.next {
      after := emptyAssembly(0, goesOn != 0)
    } else {
      let whole = if goesOn == 0 then pieces else take(pieces, size(pieces) - 1)
      for i in indices(whole) {
        let message = if i == 0 then joined(append(before.parts, whole[0])) else whole[i]
        for payload in decoded(message) { emit Deliver(payload, from: peer) }
      }
      let rest = if goesOn == 0 then [] else drop(pieces, size(pieces) - 1)
      let held = if whole == [] then before else emptyAssembly(0, false)
      let bytes = held.bytes + sum([sizeOf(one) for one in rest])
      after :=
        if bytes > maxMessageBytes then emptyAssembly(0, true) else Assembly(held.parts + rest, bytes, goesOn, false)
    }
    if synchronising { openDuringSync[peer] := after } else { open[peer] := after }
  }

  on TransitionalInstalled(ring, members) {
    if config.queues {
      enqueue(TransitionalEvent(ring, members))
    } else {
      emit Transitional(ring, members)
    }
  }
  /// The ring emits this after the last message of the old ring.
  on Installed(ring, members) {
    if config.queues { enqueue(RegularEvent(ring, members)) } else { passRegular(ring, members) }
  }
  routine passRegular(installed: Ring, members: set<Node>) {
    last := None
    synchronising := true
    open := open & members
    openDuringSync := {}
    if config.wire { straggling := members }
    emit Regular(ring: installed, members)
  }
  on SyncDone {
    synchronising := false
    last := None
  }
}
