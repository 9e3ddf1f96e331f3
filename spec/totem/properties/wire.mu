/// Properties that a packet capture of every correct run of Totem satisfies.
///
/// A capture may lack datagrams. Each property therefore depends only on the datagrams present, and holds however many are missing,
/// unless its comment states a further assumption. All properties take the order of the capture as the order of events, so captures
/// merged from several machines by their clocks may show false violations.
///
/// The monitor does not check that a node's `ordinal` rises with the sequence numbers, although it does in all our captures. A message
/// that was queued during a membership change is sent after the later messages of service synchronisation.

use totem/types: Ring, SequencedMessage
use totem/evs/messages: Token, Join, CommitToken, Entry

/// A datagram was sent by the node that the signal is `at`. `dest` is None until the receiver has sent a datagram itself. Each
/// retransmission is a signal too.
signal TokenSent(token: Token, dest: Node?)
/// `at` is the node that sent this copy, which need not be the originator. `path` identifies the destination address.
signal McastSent(of: SequencedMessage, path: int)
signal JoinSent(join: Join)
signal CommitTokenSent(token: CommitToken, dest: Node?)
signal MergeDetectSent(ring: Ring)
signal HoldCancelSent(ring: Ring)
/// A datagram arrived at a node. These signals occur only if the capture shows both ends of the path.
signal TokenArrived(token: Token)
signal McastArrived(of: SequencedMessage)

type SentToken as "Passed" = { token: Token, sender: Node, dest: Node? }

/// The observations about one ring. An initial value of 0 or -1 means that nothing was seen yet.
type ObservedRing as "Watched" = {
  // Numbers the rings in order of first appearance.
  born: int,
  // The members and entries of the ring's commit token. They are empty if none was seen.
  members: list<Node>,
  entries: list<Entry>,
  // The last tokens, by hop, and the highest hop.
  tokens: map<int, SentToken>,
  top: int,
  // The highest hop that each node sent, and the highest number that it gave to a message.
  hops: map<Node, int>,
  own: map<Node, int>,
  // The last messages by number.
  mcasts: map<int, SequencedMessage>,
  // The last sequence number that the holder of the highest token assigned, for each path.
  visit: map<int, int>,
  // The last hop whose token had `moreOld` set.
  moreOldAt: int,
  // The highest `seq` of a token during recovery, and the highest sequence number of an encapsulated old message.
  recovered: int,
  lastOld: int,
  // The lowest sequence number of a message that is not encapsulated.
  firstPlain: int?
}

fn isOld(m: SequencedMessage): bool = m.body is Old(_)

/// Returns the sender of a hop. The representative sends hop 0, and the members follow in ring order. A commit token starts at hop 1.
fn turnOf(members: list<Node>, hop: int): Node = members[hop mod size(members)]

fn sameEntry(a: Entry, b: Entry): bool = a.oldRing == b.oldRing and a.aru == b.aru and a.delivered == b.delivered

monitor WireLaws {
  state {
    rings: map<Ring, ObservedRing> = {}
    ringsSeen as "met": int = 0
    /// The highest ring sequence number in each node's joins. The node has left that ring and all earlier ones permanently.
    leftAt: map<Node, int> = {}
    /// The highest ring sequence number that each node has sent.
    highestSent as "said": map<Node, int> = {}
  }

  fn watched(ring: Ring): ObservedRing =
    get(rings, ring)
      ?? ObservedRing(
        born: ringsSeen,
        members: [],
        entries: [],
        tokens: {},
        top: -1,
        hops: {},
        own: {},
        mcasts: {},
        visit: {},
        moreOldAt: 0,
        recovered: 0,
        lastOld: 0,
        firstPlain: None
      )

  fn mayBeOf(node: Node, members: list<Node>): bool = members == [] or node in members
  /// Whether `node` may have been sent the token of this hop.
  fn mayHold(w: ObservedRing, hop: int, node: Node): bool {
    let given = get(w.tokens, hop)
    return match given {
      None => true
      Some(p) => p.dest == None or p.dest == Some(node)
    }
  }
  /// Returns the receiver of the highest token seen.
  fn holder(w: ObservedRing): Node? {
    let given = get(w.tokens, w.top)
    return match given {
      None => None
      Some(p) => if w.members != [] then Some(turnOf(w.members, w.top + 1)) else p.dest
    }
  }
  /// Returns the `seq` of the token of this hop, or -1 if that token is unknown.
  fn countOf(w: ObservedRing, hop: int): int {
    let given = get(w.tokens, hop)
    return match given {
      None => -1
      Some(p) => p.token.seq
    }
  }
  /// Returns the hop up to which all sequence numbers belong to encapsulated old messages. A member stays in Recovery for its first
  /// four visits, and for four more after a token with `moreOld`.
  fn recoveryUntil(w: ObservedRing): int = if w.members == [] then -1 else w.moreOldAt + 4 * size(w.members)

  // ---------------------------------------------------------------- the token

  on TokenSent(token, dest) at node {
    let w = watched(token.ring)
    // A node never returns to a ring that it left with a join.
    assert leftForGood: token.ring.seq > get(leftAt, node) ?? -1
    // The sender holds the token: the hop matches its position in the ring, and the previous hop was sent to it.
    assert holdsToken: (w.members == [] or turnOf(w.members, token.hop) == node) and mayHold(w, token.hop - 1, node)
    assert startedByRep: token.hop == 0 implies node == token.ring.rep
    assert passedToNext: w.members == [] or dest == None or dest == Some(turnOf(w.members, token.hop + 1))
    // A retransmitted token is unchanged, and a node never retransmits a token after sending a later one.
    assert oneToken: isSame(w, token, node)
    assert hopsRise: token.hop >= get(w.hops, node) ?? 0
    assert seqNeverFalls: inLine(w, token)
    assert aruBelowSeq: token.aru <= token.seq
    // A token's `seq` covers all messages of its sender, and the sender originated every message that was numbered during its visit.
    assert countsOwn: get(w.own, node) ?? 0 <= token.seq
    assert numberedByHolder:
      countOf(w, token.hop - 1) < 0
        or forall s in [countOf(w, token.hop - 1) + 1 .. min(token.seq, countOf(w, token.hop - 1) + 1_000)]:
          madeBy(w, s, node)
    var next = w with { hops: w.hops + { node: token.hop } }
    if token.hop not in w.tokens {
      let all = if size(w.tokens) < 128 then w.tokens else { h: p for h, p in w.tokens where h > w.top - 64 }
      next := next with { tokens: all + { token.hop: SentToken(token, sender: node, dest) } }
    }
    if token.moreOld { next := next with { moreOldAt: max(w.moreOldAt, token.hop) } }
    if token.hop <= recoveryUntil(next) {
      next := next with { recovered: max(w.recovered, token.seq) }
    }
    if token.hop > w.top { next := next with { top: token.hop, visit: {} } }
    // No new message has a sequence number that was assigned during recovery.
    assert recoveredFirst: next.firstPlain ?? next.recovered + 1 > next.recovered
    storeRing(token.ring, next)
    noteRingSeq(node, token.ring.seq)
  }

  fn isSame(w: ObservedRing, token: Token, node: Node): bool {
    let given = get(w.tokens, token.hop)
    return match given {
      None => true
      Some(p) => p.token == token and p.sender == node
    }
  }
  /// Tests whether the token's `seq` is at least that of earlier hops, and at most that of later ones.
  fn inLine(w: ObservedRing, token: Token): bool {
    if token.hop > w.top { return countOf(w, w.top) <= token.seq }
    return forall h, p in w.tokens: if h < token.hop then p.token.seq <= token.seq else p.token.seq >= token.seq
  }
  fn madeBy(w: ObservedRing, seq: int, node: Node): bool {
    let m = get(w.mcasts, seq)
    return match m {
      None => true
      Some(one) => one.from == node
    }
  }

  on TokenArrived(token) at node {
    let known = get(rings, token.ring)
    when known is Some(w) else "a ring that is over, or was never seen"
    assert arrivesAsSent: token.hop not in w.tokens or sentAs(w, token)
  }
  fn sentAs(w: ObservedRing, token: Token): bool = w.tokens[token.hop].token == token

  // ---------------------------------------------------------------- messages

  on McastSent(of, path) at node {
    let w = watched(of.ring)
    assert leftForGood: of.ring.seq > get(leftAt, node) ?? -1
    assert ofTheRing: mayBeOf(node, w.members) and mayBeOf(of.from, w.members)
    // A sequence number identifies one message, whichever node retransmits it.
    assert oneMessage: get(w.mcasts, of.seq) ?? of == of
    let isNew = of.seq not in w.mcasts
    // A sequence number is never among those that another node assigned during its visit.
    assert numberedByHolder:
      not isNew
        or forall h, p in w.tokens:
          p.sender == of.from or p.token.seq < of.seq or h - 1 not in w.tokens or countOf(w, h - 1) >= of.seq
    // Within a visit, new messages are sent in order. This property assumes that the capture never lacks five consecutive rotations,
    // after which a message may be requested and retransmitted.
    let fresh = holder(w) == Some(node) and of.from == node and of.seq > countOf(w, w.top)
    assert sentInOrder: not fresh or get(w.visit, path) ?? 0 <= of.seq
    var next = w
    if fresh { next := next with { visit: w.visit + { path: of.seq } } }
    if isNew {
      let edge = if size(w.mcasts) < 1_024 then -1 else max(keys(w.mcasts)) - 512
      let all = if edge < 0 then w.mcasts else { s: m for s, m in w.mcasts where s > edge }
      next := next with {
        mcasts: all + { of.seq: of },
        own: w.own + { of.from: max(get(w.own, of.from) ?? 0, of.seq) }
      }
      if isOld(of) {
        next := next with { lastOld: max(w.lastOld, of.seq) }
      } else {
        next := next with { firstPlain: Some(min(w.firstPlain ?? of.seq, of.seq)) }
      }
      // A fragmented message continues in its originator's next packet. This is checked where all messages in between were captured.
      assert piecesGoOn:
        isContinued(lastBefore(w.mcasts, of), Some(of)) and isContinued(Some(of), firstAfter(w.mcasts, of))
      // No new message has a number that recovery assigned, and no encapsulated old message follows a new one.
      assert recoveredFirst: next.firstPlain ?? next.recovered + 1 > next.recovered
      assert oldComesFirst: next.firstPlain ?? next.lastOld + 1 > next.lastOld
    }
    storeRing(of.ring, next)
    noteRingSeq(node, of.ring.seq)
  }

  /// These return the originator's previous and next message, if all messages in between were captured.
  fn lastBefore(all: map<int, SequencedMessage>, of: SequencedMessage): SequencedMessage? {
    var seq = of.seq - 1
    while isOfAnother(all, seq, of.from) limit 2_000 { seq := seq - 1 }
    return get(all, seq)
  }
  fn firstAfter(all: map<int, SequencedMessage>, of: SequencedMessage): SequencedMessage? {
    var seq = of.seq + 1
    while isOfAnother(all, seq, of.from) limit 2_000 { seq := seq + 1 }
    return get(all, seq)
  }
  fn isOfAnother(all: map<int, SequencedMessage>, seq: int, node: Node): bool {
    let m = get(all, seq)
    return match m {
      None => false
      Some(one) => one.from != node
    }
  }
  /// Only an announced continuation is required. An unannounced one is allowed, since a message may have begun on an older ring.
  fn isContinued(first: SequencedMessage?, second: SequencedMessage?): bool =
    goesOn(first) == 0 or second == None or continues(second) == goesOn(first)
  fn goesOn(m: SequencedMessage?): int = match m {
    None => 0
    Some(one) => match one.body {
      Packet(_, goesOn, _) => goesOn
      _ => 0
    }
  }
  fn continues(m: SequencedMessage?): int = match m {
    None => 0
    Some(one) => match one.body {
      Packet(_, _, continues) => continues
      _ => 0
    }
  }

  on McastArrived(of) at node {
    let known = get(rings, of.ring)
    when known is Some(w) else "a ring that is over, or was never seen"
    assert arrivesAsSent: get(w.mcasts, of.seq) ?? of == of
  }

  // ---------------------------------------------------------------- membership

  on JoinSent(join) at node {
    // A node stores a ring sequence number before sending it, and increments it at each start.
    assert ringSeqNeverFalls: join.ringSeq >= get(highestSent, node) ?? 0
    assert speaksOfItself: if join.leaving then node not in join.proc and node in join.failed else node in join.proc
    noteRingSeq(node, join.ringSeq)
    if get(leftAt, node) ?? -1 < join.ringSeq {
      leftAt[node] := join.ringSeq
      forget()
    }
  }

  on CommitTokenSent(token, dest) at node {
    let w = watched(token.ring)
    let count = size(token.members)
    assert leftForGood: token.ring.seq > get(leftAt, node) ?? -1
    assert lowestIsRep: token.members[0] == token.ring.rep
    // A ring id has one set of members.
    assert oneMembership: w.members == [] or w.members == token.members
    // The lowest member creates the commit token. Each member adds its entry in ring order, and a second rotation follows.
    assert madeByLowest: token.index == 1 and token.hop <= 1 implies node == token.members[0]
    assert byPosition: token.hop >= 1 and turnOf(token.members, token.hop - 1) == node
    assert filledByPosition: token.index == min(token.hop, count)
    assert passedToNext: dest == None or dest == Some(turnOf(token.members, token.hop))
    assert entriesStay:
      forall i in indices(token.entries): i >= size(w.entries) or sameEntry(token.entries[i], w.entries[i])
    assert ringIsNew: forall e in token.entries: e.oldRing.seq < token.ring.seq
    storeRing(
      token.ring,
      w with {
        members: token.members,
        entries: if size(token.entries) > size(w.entries) then token.entries else w.entries
      }
    )
    noteRingSeq(node, token.ring.seq)
  }

  on MergeDetectSent(ring) at node {
    assert leftForGood: ring.seq > get(leftAt, node) ?? -1
    assert spokenByRep: node == ring.rep
    noteRingSeq(node, ring.seq)
  }
  /// A node may send this for a ring that it has left, since it does not know whether the token is still held there.
  on HoldCancelSent(ring) at node { assert ofTheRing: mayBeOf(node, watched(ring).members) }

  // ---------------------------------------------------------------- bookkeeping

  routine noteRingSeq(node: Node, seq: int) {
    if get(highestSent, node) ?? -1 < seq { highestSent[node] := seq }
  }

  /// Stores a ring's record. At most 32 rings are kept, because no join ends a ring whose members have all crashed.
  routine storeRing(ring: Ring, w: ObservedRing) {
    if ring not in rings {
      ringsSeen := ringsSeen + 1
      if size(rings) >= 32 {
        let oldest = min([one.born for r, one in rings])
        rings := { r: one for r, one in rings where one.born != oldest }
      }
    }
    rings[ring] := w
  }

  /// Drops each ring that all its members have left. If the members are unknown, the representative alone counts.
  routine forget() {
    rings := {
      r: w
      for r, w in rings
      where exists n in toSet(if w.members == [] then [r.rep] else w.members): get(leftAt, n) ?? -1 < r.seq
    }
  }
}
