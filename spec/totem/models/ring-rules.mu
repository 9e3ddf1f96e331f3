/// The invariants of a ring that delivery and recovery rely on. They hold despite loss, delay and crashes. They are predicates over
/// states without history, so checking them adds no states to a model. See Amir, Moser, Melliar-Smith, Agarwal, Ciarfella: "The Totem
/// Single-Ring Ordering and Membership Protocol", 1995, sections 3 and 4.
///
/// A node's `ring` need not be the ring of its messages. A node that has left a ring keeps its id until it commits to the next. After
/// an interrupted membership change it has the new ring's id and the old ring's messages. Sequence numbers are therefore compared
/// between nodes with the same last installed ring, whatever their phases.

use totem/types: Ring, SequencedMessage
use totem/evs: Evs
use totem/evs/messages: Token

/// Returns the node's last installed ring, or its initial ring after a start.
fn installed(n: Evs): Ring = if n.oldSaved then n.oldRing else n.ring
/// Returns the node's aru on that ring. In Recovery, `aru` already refers to the next ring.
fn installedAru(n: Evs): int = if n.phase == Recovery then n.oldAru else n.aru

fn isPlain(m: SequencedMessage): bool = not m.body is Old(_)

/// Returns the regular token that the node last forwarded on its current ring.
fn ringToken(n: Evs): Token? = match n.saved {
  Ringing(t) => if t.ring == n.ring then Some(t) else None
  _ => None
}

/// No new message is sent on a ring until every member has installed it. Otherwise a member's retransmissions of old messages could
/// follow the new one.
fn recoveredFirst(a: Evs, b: Evs): bool =
  a.phase == Operational and b.id in a.members and installed(b).seq < a.ring.seq
    implies no s, m in a.store: m.ring == a.ring and isPlain(m)

/// Every ring numbers its messages from 1, so a message of another ring would take the place of one that is missing.
fn storesOneRing(n: Evs): bool = forall _, m in n.store: m.ring == installed(n)

/// A node forwards the token with the next hop number, and that number determines the sender. A node accepts only rising hops, so each
/// hop of a ring is accepted once, by one node.
fn takesTurns(n: Evs): bool = match ringToken(n) {
  None => true
  Some(t) =>
    t.hop == n.myHop + 1
      and (n.phase != Recovery and n.phase != Operational or n.joining[t.hop mod size(n.joining)] == n.id)
}

/// Within a ring, a later token never has a lower `seq`, and a token's aru never exceeds its `seq`.
fn inLine(a: Evs, b: Evs): bool = match ringToken(a) {
  None => true
  Some(s) => match ringToken(b) {
    None => true
    Some(t) => s.aru <= s.seq and (s.ring != t.ring or s.hop >= t.hop or s.seq <= t.seq)
  }
}

/// Every member has received each message that some member has released or considers safe.
fn releasedByAll(a: Evs, b: Evs): bool = installed(a) == installed(b) implies a.released <= installedAru(b)
fn safeAtAll(a: Evs, b: Evs): bool = installed(a) == installed(b) implies a.safeUpTo <= installedAru(b)

/// A node never returns to an earlier ring sequence number, even after an interrupted membership change. Otherwise it could accept one
/// commit token twice.
fn neverGoesBack(n: Evs): bool =
  (n.reserved > 0 or n.stored <= n.ring.seq) and n.ring.seq <= n.highestRingSeq and installed(n).seq <= n.ring.seq

/// A visit sends at most `maxMessages` messages, and a rotation at most `window`. Retransmissions count too.
fn withinVisit(n: Evs): bool = n.sentLast <= n.config.maxMessages
fn sentOn(n: Evs, ring: Ring): int = if n.ring == ring then n.sentLast else 0

/// A node forms a ring of exactly its agreed candidates, and all nodes with one ring id have the same member list.
fn agreedOn(n: Evs): bool = n.phase != Commit and n.phase != Recovery or { m for m in n.joining } == n.proc - n.failed
fn oneMembership(a: Evs, b: Evs): bool =
  a.joining == [] or b.joining == [] or a.ring != b.ring or a.joining == b.joining

fn ringOf(n: Evs): Ring = n.ring
fn windowOf(n: Evs): int = n.config.window

stack Membership = Evs

/// The base of all ring models. Its invariants apply to any number of nodes and any stack above the ring.
base model RingRules {
  nodes 2 of Membership { peers: nodes, reserve: 0 }
  always recoveredFirst: forall a, b in alive: recoveredFirst(a, b)
  always storesOneRing: forall n in alive: storesOneRing(n)
  always takesTurns: forall n in alive: takesTurns(n)
  always inLine: forall a, b in alive: inLine(a, b)
  always releasedByAll: forall a, b in alive: releasedByAll(a, b)
  always safeAtAll: forall a, b in alive: safeAtAll(a, b)
  always neverGoesBack: forall n in alive: neverGoesBack(n)
  always agreed: forall n in alive: agreedOn(n)
  always oneMembership: forall a, b in alive: oneMembership(a, b)
}

/// Adds the invariants of flow control, for simulations that send enough messages to reach its limits.
base model FlowRules of RingRules {
  world {
    links datagram
    clocks running, every 1s .. 4s
  }
  always withinVisit: forall n in alive: withinVisit(n)
  always withinWindow: forall a in alive: sum([sentOn(b, ringOf(a)) for b in alive]) <= windowOf(a)
}
