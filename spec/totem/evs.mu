/// The Totem single-ring protocol of corosync 3.1. It agrees on a membership (a *ring*) and delivers multicasts in one total order,
/// with extended virtual synchrony (EVS). Where corosync differs from the paper (Amir, Moser, Melliar-Smith, Agarwal, Ciarfella: "The
/// Totem Single-Ring Ordering and Membership Protocol", 1995), this machine follows corosync. The exception is safe delivery (`safe`),
/// whose flag corosync transmits but ignores.
///
/// Messages (`totem/evs/messages`). `Token` circulates and grants the right to send, and `Mcast` carries a numbered message. `Join`
/// proposes a membership, and `CommitToken` confirms it. `MergeDetect` announces a ring to other partitions. `HoldCancel` asks the
/// representative (the member with the lowest id) to release an idle token. The layer above uses the signals of `totem/types`.
///
/// A normal run:
///
/// 1. Gather (`totem/evs/gather`). Each node sends `Join` with its sets `proc` and `failed`, until all candidates send the same sets.
/// 2. Commit (`totem/evs/commit`). The representative sends a `CommitToken` around the candidates. Each stores the new ring sequence
///    number and adds the state of its old ring. The second rotation shows all entries to all members.
/// 3. Recovery (`totem/evs/recovery`). Members of the same old ring retransmit the messages that some of them lack. Each then delivers
///    the old ring's remaining messages, the transitional configuration and the regular configuration.
/// 4. Operational (this file and `totem/evs/delivery`). The token holder retransmits requested messages, requests its own missing
///    ones, and numbers and sends new ones. Every member delivers messages in the order of their numbers.
/// 5. Token loss, a join, a message from another ring or a counter that reaches `renewAt` starts Gather again.
///
/// Invariants, with their property names and some of the models in totem/models that check them:
///
/// - A ring id has one membership, and a node's ring sequence numbers rise, even across crashes: `sameMembers` and `rises`, in `Evs2`,
///   `Evs2Crash` and `Evs2Split`.
/// - Members deliver each message at most once and in order. Members that move to the next ring together have delivered the same
///   messages: `once`, `ordered` and `atomic`, in `Order2`, `OrderSplit` and `Formed3Crash`.
/// - A message is released only when every member has received it: `releasedByAll`, in all models derived from `RingRules`.
/// - No counter outgrows its field on the wire: `countersFit`, in `RenewsByHops` and `RenewsByMessages`.
/// - Connected nodes form one ring soon after the last fault: `formsSoon` and `settles`, in the simulations `Steps` and `Storm`.
///
/// The *aru* ("all received up to") is the highest sequence number up to which a node has every message. A *visit* is one receipt of
/// the token, and the *hop* counts how often the token has been forwarded (corosync's `token_seq`).
///
/// Not modelled: the pause timer (a host that was suspended drains its socket itself), the interface check, the heartbeat (off by
/// default), the random delay before a join (`send_join`, 0 by default), and the opposite byte order inside stored messages.
///
/// Deliberate differences from corosync:
///
/// - Counters never wrap. The members form a new ring before that, on which they begin at 0. To corosync this is an ordinary join.
/// - Commit drops a multicast of the ring being formed, which no member can have sent yet. corosync stores it with the old ring's.
/// - A node gives up a Recovery that waits for a new message of the ring, where corosync waits until it fails to receive.
/// - Unless `answersStaleJoins` is set, two kinds of join get no answer, because the answers can livelock
///   (src/docs/findings.md): a join whose only news is the failed set of another ring, and a join that lists this node as failed
///   but predates its ring. For the same reason, a node whose Recovery is interrupted drops accusations that the sender has dropped.

use totem/types: Ring, Body, SequencedMessage, Leave, RenewRing
use totem/evs/messages: RetransmitRequest, Entry, Token, Mcast, Join, HoldCancel, SavedToken, Sequenced, RingExhausted,
  ringSuccessor

machine Evs {
  config {
    /// The nodelist, including this node.
    peers: set<Node>
    token: duration = 3s
    tokenRetransmit: duration = 714ms
    hold: duration = 561ms
    join: duration = 50ms
    consensus: duration = 3600ms
    merge: duration = 200ms
    /// The representative holds an idle token after this many visits (`seqno_unchanged_const`).
    seqnoUnchanged: int = 30
    /// The most messages per visit (`max_messages`) and per rotation (`window_size`), including retransmissions.
    maxMessages: int = 17
    window: int = 50
    /// A message is requested once it has been missing for this many visits (`miss_count_const`).
    missCount: int = 5
    /// A node leaves the ring once it has kept the token's aru from advancing for more visits than this (`fail_recv_const`).
    failToReceive: int = 2_500
    /// A token with requests on it is not held (`cancel_token_hold_on_retransmit`).
    cancelHoldOnRetransmit: bool = false
    /// Stale joins are answered too, and a stalled Recovery continues, as in corosync. Both can livelock.
    answersStaleJoins: bool = false
    /// Every message is delivered only once every member has it. corosync never does this.
    safe: bool = false
    /// A ring is renewed when its token's `seq` or `hop` reaches this value. Both have 32 bits on the wire, and this is below 2^31.
    renewAt: int = 2_000_000_000
    /// The least count of ring sequence numbers that are reserved ahead (see `totem/evs/reservation`). Each ring takes four.
    reserve: int = 0 deployed 64
  }

  require self in config.peers else "this node is not in the nodelist"
  require config.consensus >= config.join else "consensus must not be shorter than join"

  phases Gather, Commit, Recovery, Operational

  durable {
    /// The sequence number of the last ring that this node committed to, or has reserved. It keeps a restarted node from creating a
    /// ring id twice.
    stored: int = 0
  }

  state {
    /// The ring that this node last committed to, whether or not it was installed.
    ring: Ring = Ring(rep: self, seq: 0)
    /// The last installed ring. It and `members` are kept through any number of interrupted membership changes.
    oldRing: Ring = Ring(rep: self, seq: 0)
    /// Commit has copied `ring` to `oldRing`, and must not do so again before a ring is installed.
    oldSaved: bool = false
    members: set<Node> = {}
    /// The highest ring sequence number that this node has seen.
    highestRingSeq as "heardSeq": int = 0
    /// The nodes considered for the next ring, and those among them that are considered failed.
    proc: set<Node> = {}
    failed: set<Node> = {}

    /// The installed ring's messages that are not yet released. All up to `aru` were received, and `high` is the highest received.
    store: map<int, SequencedMessage> = {}
    aru: int = 0
    high: int = 0
    delivered: int = 0
    released: int = 0
    /// Messages that wait for the token: `urgent` holds those of service synchronisation, and `queue` all others.
    urgent: list<Body> = []
    queue: list<Body> = []
    /// The services are still synchronising on this ring, so only `urgent` is sent.
    awaitingSync as "waiting": bool = true
    /// How many messages this node has sent, whatever the ring.
    sentEver: int = 0

    /// The hop and the aru of the last accepted token, and the sequence number of the last received one.
    myHop: int = -1
    lastAru: int = 0
    lastSeq: int = 0
    /// Counts consecutive visits without a new message, up to just above the threshold. `held`: the token is presumed to be held.
    unchanged: int = 0
    held: bool = false
    saved: SavedToken = Nothing
    /// This node's contributions to the token's `fcc` and `backlog` at its last visit.
    sentLast: int = 0
    backlogLast as "waitedLast": int = 0
    /// Counts consecutive visits in which a member's missing message kept the token's aru from advancing.
    aruStalls as "stuck": int = 0
    failedToReceive as "gaveUp": bool = false
    /// Counts, for each sequence number, the visits at which the message was missing.
    missed: map<int, int> = {}
    /// All members of the installed ring have every message up to this sequence number.
    safeUpTo: int = 0
  }
  state in Gather {
    /// The nodes whose join had the same `proc` and `failed` as this node.
    consensus: set<Node> = {}
  }
  // The members of the ring being formed or installed, in the order in which the token visits them.
  state in Commit, Recovery, Operational {
    joining: list<Node> = []
  }
  state in Commit, Recovery {
    /// The values of `aru` and `high` when this node left the old ring, and whether it has all of that ring's messages.
    oldAru: int = 0
    oldHigh: int = 0
    received: bool = true
  }
  state in Recovery {
    entries: list<Entry> = []
    /// This node, as representative, has sent the new ring's first regular token.
    originated: bool = false
    /// The new ring's messages, which Recovery keeps apart from `store`, and the old ring's messages that are still to be
    /// retransmitted.
    recoveryStore as "fresh": map<int, SequencedMessage> = {}
    retransQueue as "owed": list<Body> = []
    /// This node has set the token's `moreOld`.
    hasSetMoreOld as "flagged": bool = false
    /// Count the consecutive visits without `moreOld`, the token's `seq` at the second of them, and the later visits at which the
    /// token's aru has reached that number.
    visitsWithoutOld as "quiet": 0..3 = 0
    installSeq: int = 0
    rotations: 0..2 = 0
  }

  timer tokenLost = config.token
  timer resend = config.tokenRetransmit
  timer holdToken = config.hold
  timer joinAgain = config.join
  timer consensusLost = config.consensus
  timer mergeCheck = config.merge

  /// Returns the members that the next ring would have.
  fn candidates(): set<Node> = proc - failed
  fn isRep(): bool = ring.rep == self
  fn hasMessage(seq: int): bool = if phase == Recovery then seq in recoveryStore else seq in store

  /// The ring sequence number continues above the stored one, so that a restarted node never mistakes its old ring for its current
  /// one.
  on start {
    ring := Ring(rep: self, seq: stored + 1)
    highestRingSeq := stored + 1
    reserveAtStart()
    enterGather(InterfaceUp)
  }

  // ---------------------------------------------------------------- the ring token

  on Token as token in Recovery, Operational {
    detectIdle(token.seq)
    when token.ring == ring else "a token of another ring"
    when token.hop > myHop else "a token seen before"
    // No member can be this far ahead, so the token is not genuine. corosync asserts the same bound.
    when token.seq - aru < 16_384 else "the token's sequence number is too far ahead"
    let exhausted = phase == Operational and max(token.seq, token.hop) >= config.renewAt
    if exhausted { renew() }
    when not exhausted else "the ring is being renewed"
    let before = lastAru
    lastAru := token.aru
    // Only an accepted token releases messages. corosync releases before the checks, so a duplicate counts as a second rotation. In
    // Recovery the token's numbers belong to the new ring, while `store` still holds the old ring's messages.
    if phase == Operational {
      safeUpTo := max(safeUpTo, min(before, token.aru))
      release(min(token.aru, before))
      reportStability()
    }
    let queued = if phase == Recovery then size(retransQueue) else if awaitingSync then size(urgent) else size(queue)
    var t = token
    var allowed = sendAllowance(token, queued)
    // The node first retransmits requested messages, then adds its own requests, and then sends new messages.
    let requested = [m.seq for m in token.missing where m.ring == ring and hasMessage(m.seq)]
    let resent = take(requested, allowed)
    for seq in resent { retransmit(seq) }
    allowed := allowed - size(resent)
    let others = [m for m in t.missing where not (m.ring == ring and m.seq in toSet(resent))]
    let asked = requestMissing(others, t.seq)
    t := t with { missing: asked }
    if config.cancelHoldOnRetransmit and (size(t.missing) > 0 or size(resent) > 0) { held := false }
    // Sending pauses before the unreleased messages would overflow a slow member's receive buffer.
    if released + 16_384 - allowed - config.window < t.seq { allowed := 0 }
    let sent = sendNew(t.seq, allowed)
    let total = size(resent) + sent
    t := t with {
      seq: t.seq + sent,
      fcc: max(t.fcc + total - sentLast, 0),
      backlog: max(t.backlog + queued - backlogLast, 0)
    }
    sentLast := total
    backlogLast := queued
    if aru < t.aru or t.aruBy == Some(self) or t.aruBy == None {
      t := t with { aru: aru, aruBy: if aru == t.seq then None else Some(self) }
    }
    aruStalls := if t.aru == before and t.aruBy != None then aruStalls + 1 else 0
    if aruStalls > config.failToReceive and t.aruBy == Some(self) {
      failedToReceive := true
      failed := failed + { self }
      // corosync omits this, and then mistakes the aru of the ring being formed for that of the old ring.
      if phase == Recovery { restoreOldRing() }
      enterGather(FailedToReceive)
    } else {
      myHop := token.hop
      t := t with { hop: t.hop + 1 }
      if phase == Recovery { t := countRotation(t) }
      saved := Ringing(t)
      let holds = isRep() and held
      if not holds { sendSaved() }
      if phase == Operational { deliver() }
      arm tokenLost
      arm resend
      if holds { arm holdToken }
    }
  }
  ignore Token in Gather, Commit because "tokens are discarded until recovery begins"

  /// Drops the token and proposes the same members. Recovery completes the delivery of the old ring's messages. The causes of Gather are
  /// those of corosync, so this node reports the one that the others will.
  routine renew() {
    emit RingExhausted(ring)
    enterGather(JoinInOperational)
  }

  on RenewRing {
    when phase == Operational else "a new ring is forming already"
    enterGather(JoinInOperational)
  }

  /// Detects an idle ring. As in corosync, it runs before the token is checked, so foreign and duplicate tokens count too.
  routine detectIdle(seq: int) {
    if seq == lastSeq {
      unchanged := min(unchanged + 1, config.seqnoUnchanged + 1)
      if not armed(mergeCheck) { arm mergeCheck }
    } else {
      unchanged := 0
      cancel mergeCheck
      cancel holdToken
    }
    lastSeq := seq
    held := if isRep() then unchanged > config.seqnoUnchanged else unchanged >= config.seqnoUnchanged
  }

  /// Flow control: returns how many messages this visit may send, given the free window and this node's share of the total backlog.
  fn sendAllowance(token: Token, queued: int): int {
    let most = max(min(config.maxMessages, config.window - token.fcc), 0)
    let all = token.backlog + queued - backlogLast
    if all <= 0 { return most }
    let share = config.window * backlogLast div all
    return if share > 0 then min(most, share) else most
  }

  /// Frees the delivered messages that the token's aru has covered on two consecutive visits. No member can request them any more.
  routine release(upTo: int) {
    let edge = min(upTo, delivered)
    when edge > released else "no further message has reached all members"
    store := { seq: m for seq, m in store where seq > edge }
    released := edge
  }

  routine retransmit(seq: int) {
    let m = if phase == Recovery then recoveryStore[seq] else store[seq]
    send Mcast(of: m) to config.peers
  }

  /// Appends this node's retransmission requests to the token's, up to 30 in all. It waits `missCount` visits, as a message may be late.
  routine requestMissing(missing: list<RetransmitRequest>, last: int): list<RetransmitRequest> {
    var asked = missing
    for seq in [s for s in aru + 1 .. last where not hasMessage(s)] {
      if size(asked) < 30 {
        missed[seq] := (get(missed, seq) ?? 0) + 1
        if missed[seq] >= config.missCount and RetransmitRequest(ring: ring, seq: seq) not in asked {
          asked := append(asked, RetransmitRequest(ring: ring, seq: seq))
        }
      }
    }
    return asked
  }

  /// Numbers and sends up to `allowed` queued messages, and returns their count.
  routine sendNew(last: int, allowed: int): int {
    let bodies = take(if phase == Recovery then retransQueue else if awaitingSync then urgent else queue, allowed)
    let count = size(bodies)
    var seq = last
    for body in bodies {
      seq := seq + 1
      let m = SequencedMessage(ring: ring, seq: seq, ordinal: sentEver, from: self, safe: config.safe, body: body)
      sentEver := sentEver + 1
      if phase == Recovery { recoveryStore[seq] := m } else { store[seq] := m }
      emit Sequenced(of: m)
      send Mcast(of: m) to config.peers
    }
    if phase == Recovery {
      retransQueue := drop(retransQueue, count)
    } else if awaitingSync {
      urgent := drop(urgent, count)
    } else {
      queue := drop(queue, count)
    }
    // The node has stored its own messages. Requests for missing ones go up to the token's `seq`, not to `high`.
    if count > 0 { high := seq }
    updateAru()
    return count
  }

  routine updateAru() {
    var at = aru
    while at < high and hasMessage(at + 1) limit 20_000 { at := at + 1 }
    aru := at
    missed := { seq: n for seq, n in missed where seq > at }
  }

  /// Updates `moreOld`, and installs the ring once enough rotations have shown every member that recovery is complete.
  routine countRotation(token: Token): Token {
    var t = token
    if retransQueue != [] {
      if not t.moreOld {
        t := t with { moreOld: true }
        hasSetMoreOld := true
      }
    } else if t.moreOld and hasSetMoreOld {
      t := t with { moreOld: false }
      hasSetMoreOld := false
    }
    let times = if t.moreOld then 0 else min(visitsWithoutOld + 1, 3)
    // After two visits without `moreOld`, the token's `seq` covers every retransmitted message of the old rings.
    if times == 2 { installSeq := t.seq }
    visitsWithoutOld := times
    if visitsWithoutOld >= 2 and installSeq <= aru { received := true }
    rotations := if visitsWithoutOld == 3 and installSeq <= t.aru then rotations + 1 else 0
    if rotations == 2 { enterOperational() }
    return t
  }

  routine sendSaved() {
    match saved {
      Nothing => ignore "there is no token to send"
      Ringing(t) => send t to ringSuccessor(joining, self)
      Forming(c, next) => send c to next
    }
  }

  on holdToken in Operational, Recovery { sendSaved() }
  ignore holdToken in Gather, Commit because "the held token belongs to an abandoned ring"

  on resend in Commit, Recovery, Operational {
    sendSaved()
    arm resend
  }
  ignore resend in Gather because "it is cancelled on the way into Gather"

  on HoldCancel(ring: theirs) in Commit, Recovery, Operational {
    when theirs == ring else "it belongs to another ring"
    unchanged := 0
    if isRep() {
      cancel holdToken
      sendSaved()
    }
  }
  on HoldCancel(ring: theirs) in Gather {
    when theirs == ring else "it belongs to another ring"
    unchanged := 0
  }

  include totem/evs/delivery

  include totem/evs/gather

  include totem/evs/commit

  include totem/evs/recovery

  include totem/evs/reservation

  /// A node that shuts down lists itself as failed, so that the others need not wait for a timeout.
  on Leave {
    releaseReservation()
    send Join(
      proc: proc - { self },
      failed: failed + { self },
      ringSeq: ring.seq,
      leaving: true
    ) to config.peers - { self }
  }
}
