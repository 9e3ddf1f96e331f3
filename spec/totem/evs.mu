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
/// 5. Token loss, a join or a message from another ring starts Gather again.
///
/// Invariants, with their property names and some of the models in totem/models that check them:
///
/// - A ring id has one membership, and a node's ring sequence numbers rise, even across crashes: `sameMembers` and `rises`, in `Evs2`,
///   `Evs2Crash` and `Evs2Split`.
/// - Members deliver each message at most once and in order. Members that move to the next ring together have delivered the same
///   messages: `once`, `ordered` and `atomic`, in `Order2`, `OrderSplit` and `Formed3Crash`.
/// - A message is released only when every member has received it: `releasedByAll`, in all models derived from `RingRules`.
/// - Connected nodes form one ring soon after the last fault: `formsSoon` and `settles`, in the simulations `Steps` and `Storm`.
///
/// The *aru* ("all received up to") is the highest sequence number up to which a node has every message. A *visit* is one receipt of
/// the token, and the *hop* counts how often the token has been forwarded (corosync's `token_seq`).
///
/// Not modelled: the pause timer (a host that was suspended drains its socket itself), the interface check, the heartbeat (off by
/// default), wrapping sequence numbers (a ring ends long before 2^31 messages), the random delay before a join (`send_join`, 0 by
/// default), and the opposite byte order inside stored messages.
///
/// Deliberate differences from corosync:
///
/// - Commit drops a multicast of the ring being formed, which no member can have sent yet. corosync stores it with the old ring's.
/// - Unless `answersStaleJoins` is set, two kinds of join get no answer, because the answers can livelock
///   (src/docs/check/findings.md): a join whose only news is the failed set of another ring, and a join that lists this node as failed
///   but predates its ring.

use totem/types: Ring, Body, Mcasted, Send, SendTogether, Delivered, Moved, Installed, SyncDone, Leave

/// The reason for entering Gather, in the order of corosync's numbers.
type Cause =
  | ConsensusTimeout
  | TokenLostInOperational
  | TokenLostInGather
  | TokenLostInCommit
  | TokenLostInRecovery
  | FailedToReceive
  | ForeignInOperational
  | ForeignInGather
  | MergeInOperational
  | MergeInGather
  | MergeDuringJoin
  | JoinInOperational
  | JoinInCommit
  | JoinInRecovery
  | InterfaceUp

/// A retransmission request for one multicast.
type Missing = { ring: Ring, seq: int }
/// One member's entry in the commit token: its old ring, its aru and last delivered message there, and whether it has received all of
/// that ring's messages.
type Entry = { oldRing: Ring, aru: int, delivered: int, received: bool }

/// The regular token. `seq` is the highest sequence number assigned. `aru` starts at -1, below every sequence number, and `aruBy` is
/// the member that set it below `seq`. `missing` lists the retransmission requests. `fcc` (flow control count) counts the messages
/// sent in the last rotation, and `backlog` those still queued. `moreOld` is corosync's `retrans_flg`: a member still has messages of
/// an old ring to retransmit.
message Token(
  ring: Ring,
  seq: int,
  hop: int,
  aru: int,
  aruBy: Node?,
  missing: list<Missing>,
  fcc: int,
  backlog: int,
  moreOld: bool
)
/// A numbered message. A retransmission is identical to the original.
message Mcast(of: Mcasted)
/// A proposed membership: the nodes that the sender knows (`proc`), and those among them that it considers failed.
message Join(proc: set<Node>, failed: set<Node>, ringSeq: int, leaving: bool)
/// Travels twice around the new ring. `index` counts the members that have added their entry.
message CommitToken(ring: Ring, hop: int, moreOld: bool, members: list<Node>, entries: list<Entry>, index: int)
message MergeDetect(ring: Ring)
message HoldCancel(ring: Ring)

/// The last token that this node forwarded, regular or commit, which it keeps for retransmission.
type Saved = Nothing | Ringing(token: Token) | Forming(token: CommitToken, next: Node)

/// Output: the node has entered Gather. corosync logs the same event.
signal GatherEntered(cause: Cause)
/// Output: a message has received its sequence number. Monitors treat this as the send event.
signal Sequenced(of: Mcasted)

/// Returns the member that follows `n` on the ring.
fn after(ring: list<Node>, n: Node): Node = first([m for m in ring where m > n]) ?? ring[0]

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
    /// Stale joins are answered too, as in corosync. This can livelock.
    answersStaleJoins: bool = false
    /// Every message is delivered only once every member has it. corosync never does this.
    safe: bool = false
  }

  require self in config.peers else "this node is not in the nodelist"
  require config.consensus >= config.join else "consensus must not be shorter than join"

  phases Gather, Commit, Recovery, Operational

  durable {
    /// The sequence number of the last ring that this node committed to. It keeps a restarted node from creating a ring id twice.
    stored: int = 0
  }

  state {
    ring: Ring = Ring(rep: self, seq: 0)
    /// The last installed ring. It and `members` are kept through any number of interrupted membership changes.
    oldRing: Ring = Ring(rep: self, seq: 0)
    oldSaved: bool = false
    members: set<Node> = {}
    /// The highest ring sequence number that this node has seen.
    heardSeq: int = 0
    /// The nodes considered for the next ring, and those among them that are considered failed.
    proc: set<Node> = {}
    failed: set<Node> = {}

    /// The installed ring's messages that are not yet released. All up to `aru` were received, and `high` is the highest received.
    store: map<int, Mcasted> = {}
    aru: int = 0
    high: int = 0
    delivered: int = 0
    released: int = 0
    /// Messages that wait for the token: `urgent` holds those of service synchronisation, and `queue` all others.
    urgent: list<Body> = []
    queue: list<Body> = []
    /// The services are still synchronising on this ring, so only `urgent` is sent.
    waiting: bool = true
    /// How many messages this node has sent, whatever the ring.
    sentEver: int = 0

    /// The hop and the aru of the last accepted token, and the sequence number of the last received one.
    myHop: int = -1
    lastAru: int = 0
    lastSeq: int = 0
    /// Counts consecutive visits without a new message, up to just above the threshold. `held`: the token is presumed to be held.
    unchanged: int = 0
    held: bool = false
    saved: Saved = Nothing
    /// This node's contributions to the token's `fcc` and `backlog` at its last visit.
    sentLast: int = 0
    waitedLast: int = 0
    /// Counts consecutive visits in which a member's missing message kept the token's aru from advancing.
    stuck: int = 0
    gaveUp: bool = false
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
    /// The values of `aru` and `high` when this node left the old ring.
    oldAru: int = 0
    oldHigh: int = 0
    received: bool = true
  }
  state in Recovery {
    entries: list<Entry> = []
    originated: bool = false
    /// The new ring's messages, which Recovery keeps apart from `store`, and the old ring's messages that are still to be
    /// retransmitted.
    fresh: map<int, Mcasted> = {}
    owed: list<Body> = []
    /// This node has set the token's `moreOld`.
    flagged: bool = false
    /// Count the consecutive visits without `moreOld`, the token's `seq` at the second of them, and the later visits at which the
    /// token's aru has reached that number.
    quiet: 0..3 = 0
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
  fn here(seq: int): bool = if phase == Recovery then seq in fresh else seq in store

  /// The ring sequence number continues above the stored one, so that a restarted node never mistakes its old ring for its current
  /// one.
  on start {
    ring := Ring(rep: self, seq: stored + 1)
    heardSeq := stored + 1
    enterGather(InterfaceUp)
  }

  // ---------------------------------------------------------------- the ring token

  on Token as token in Recovery, Operational {
    noteIdle(token.seq)
    when token.ring == ring else "a token of another ring"
    when token.hop > myHop else "a token seen before"
    // No member can be this far ahead, so the token is not genuine. corosync asserts the same bound.
    when token.seq - aru < 16_384 else "the token's sequence number is too far ahead"
    let before = lastAru
    lastAru := token.aru
    // Only an accepted token releases messages. corosync releases before the checks, so a duplicate counts as a second rotation. In
    // Recovery the token's numbers belong to the new ring, while `store` still holds the old ring's messages.
    if phase == Operational {
      safeUpTo := max(safeUpTo, min(before, token.aru))
      release(min(token.aru, before))
    }
    let queued = if phase == Recovery then size(owed) else if waiting then size(urgent) else size(queue)
    var t = token
    var allowed = mayTransmit(token, queued)
    // The node first retransmits requested messages, then adds its own requests, and then sends new messages.
    let requested = [m.seq for m in token.missing where m.ring == ring and here(m.seq)]
    let resent = take(requested, allowed)
    for seq in resent { sendAgain(seq) }
    allowed := allowed - size(resent)
    let others = [m for m in t.missing where not (m.ring == ring and m.seq in toSet(resent))]
    let asked = askFor(others, t.seq)
    t := t with { missing: asked }
    if config.cancelHoldOnRetransmit and (size(t.missing) > 0 or size(resent) > 0) { held := false }
    // Sending pauses before the unreleased messages would overflow a slow member's receive buffer.
    if released + 16_384 - allowed - config.window < t.seq { allowed := 0 }
    let sent = sendNew(t.seq, allowed)
    let total = size(resent) + sent
    t := t with {
      seq: t.seq + sent,
      fcc: max(t.fcc + total - sentLast, 0),
      backlog: max(t.backlog + queued - waitedLast, 0)
    }
    sentLast := total
    waitedLast := queued
    if aru < t.aru or t.aruBy == Some(self) or t.aruBy == None {
      t := t with { aru: aru, aruBy: if aru == t.seq then None else Some(self) }
    }
    stuck := if t.aru == before and t.aruBy != None then stuck + 1 else 0
    if stuck > config.failToReceive and t.aruBy == Some(self) {
      gaveUp := true
      failed := failed + { self }
      // corosync omits this, and then mistakes the aru of the ring being formed for that of the old ring.
      if phase == Recovery { restoreOld() }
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

  /// Detects an idle ring. As in corosync, it runs before the token is checked, so foreign and duplicate tokens count too.
  routine noteIdle(seq: int) {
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
  fn mayTransmit(token: Token, queued: int): int {
    let most = max(min(config.maxMessages, config.window - token.fcc), 0)
    let all = token.backlog + queued - waitedLast
    if all <= 0 { return most }
    let share = config.window * waitedLast div all
    return if share > 0 then min(most, share) else most
  }

  /// Frees the delivered messages that the token's aru has covered on two consecutive visits. No member can request them any more.
  routine release(upTo: int) {
    let edge = min(upTo, delivered)
    when edge > released else "no further message has reached all members"
    store := { seq: m for seq, m in store where seq > edge }
    released := edge
  }

  routine sendAgain(seq: int) {
    let m = if phase == Recovery then fresh[seq] else store[seq]
    send Mcast(of: m) to config.peers
  }

  /// Appends this node's retransmission requests to the token's. It waits `missCount` visits, since a message may only be late.
  routine askFor(missing: list<Missing>, last: int): list<Missing> {
    var asked = missing
    for seq in [s for s in aru + 1 .. last where not here(s)] {
      if size(asked) < 30 {
        missed[seq] := (get(missed, seq) ?? 0) + 1
        if missed[seq] >= config.missCount and Missing(ring: ring, seq: seq) not in asked {
          asked := append(asked, Missing(ring: ring, seq: seq))
        }
      }
    }
    return asked
  }

  /// Numbers and sends up to `allowed` queued messages, and returns their count.
  routine sendNew(last: int, allowed: int): int {
    let bodies = take(if phase == Recovery then owed else if waiting then urgent else queue, allowed)
    let count = size(bodies)
    var seq = last
    for body in bodies {
      seq := seq + 1
      let m = Mcasted(ring: ring, seq: seq, ordinal: sentEver, from: self, safe: config.safe, body: body)
      sentEver := sentEver + 1
      if phase == Recovery { fresh[seq] := m } else { store[seq] := m }
      emit Sequenced(of: m)
      send Mcast(of: m) to config.peers
    }
    if phase == Recovery {
      owed := drop(owed, count)
    } else if waiting {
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
    while at < high and here(at + 1) limit 20_000 { at := at + 1 }
    aru := at
    missed := { seq: n for seq, n in missed where seq > at }
  }

  /// Updates `moreOld`, and installs the ring once enough rotations have shown every member that recovery is complete.
  routine countRotation(token: Token): Token {
    var t = token
    if owed != [] {
      if not t.moreOld {
        t := t with { moreOld: true }
        flagged := true
      }
    } else if t.moreOld and flagged {
      t := t with { moreOld: false }
      flagged := false
    }
    let times = if t.moreOld then 0 else min(quiet + 1, 3)
    // After two visits without `moreOld`, the token's `seq` covers every retransmitted message of the old rings.
    if times == 2 { installSeq := t.seq }
    quiet := times
    if quiet >= 2 and installSeq <= aru { received := true }
    rotations := if quiet == 3 and installSeq <= t.aru then rotations + 1 else 0
    if rotations == 2 { enterOperational() }
    return t
  }

  routine sendSaved() {
    match saved {
      Nothing => ignore "there is no token to send"
      Ringing(t) => send t to after(joining, self)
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

  on Mcast(of) in Operational {
    if of.ring != ring {
      proc := proc + { of.from }
      enterGather(ForeignInOperational)
    } else {
      keep(of)
      deliver()
    }
  }
  on Mcast(of) in Gather {
    if of.ring != ring {
      when of.from not in proc else "the sender is already a candidate"
      proc := proc + { of.from }
      enterGather(ForeignInGather)
    } else {
      keep(of)
    }
  }
  /// In Recovery, messages of the old ring arrive encapsulated in messages of the new ring.
  on Mcast(of) in Recovery {
    when of.ring == ring else "it belongs to another ring"
    when of.body is Old(_) else "only messages of old rings are sent during recovery"
    if of.seq <= 16_384 and of.seq not in fresh {
      fresh[of.seq] := of
      high := max(high, of.seq)
    }
    updateAru()
  }
  ignore Mcast in Commit because "neither ring takes messages now"

  routine keep(m: Mcasted) {
    if m.seq > released and m.seq <= released + 16_384 and m.seq not in store {
      store[m.seq] := m
      high := max(high, m.seq)
    }
    updateAru()
  }

  /// Delivers messages in order, up to the first gap or the first safe message that some member may still lack.
  routine deliver() {
    while delivered + 1 in store and (not store[delivered + 1].safe or delivered + 1 <= safeUpTo) limit 20_000 {
      delivered := delivered + 1
      handUp(store[delivered])
    }
  }

  routine handUp(m: Mcasted) {
    when not m.body is Old(_) else "an encapsulated message of an old ring is not delivered"
    emit Delivered(of: m)
  }

  on Send(body, urgent: first) {
    if first { urgent := append(urgent, body) } else { queue := append(queue, body) }
    wake()
  }
  on SendTogether(before, alone, both, urgent: first) {
    let pending = if first then urgent else queue
    let next =
      if last(pending) == Some(before) then append(take(pending, size(pending) - 1), both) else append(pending, alone)
    if first { urgent := next } else { queue := next }
    wake()
  }
  /// The services have synchronised on this ring, so the ordinary queue is sent again.
  on SyncDone(ring: done) {
    when done == ring else "the synchronisation belongs to an earlier ring"
    waiting := false
    if queue != [] { wake() }
  }

  /// Asks the representative to release a held token, because this node has a message to send. As in corosync, it runs in any phase.
  routine wake() {
    when held else "the token is not held"
    held := false
    send HoldCancel(ring: ring) to config.peers
  }

  on tokenLost in Operational { enterGather(TokenLostInOperational) }
  on tokenLost in Gather {
    consensusExpired()
    enterGather(TokenLostInGather)
  }
  on tokenLost in Commit { enterGather(TokenLostInCommit) }
  on tokenLost in Recovery {
    restoreOld()
    enterGather(TokenLostInRecovery)
  }

  /// Restores the old ring's counters after an interrupted recovery. The node keeps the new ring id.
  routine restoreOld() {
    aru := oldAru
    high := oldHigh
    missed := {}
  }

  on mergeCheck in Operational {
    when isRep() else "only the representative announces the ring"
    send MergeDetect(ring: ring) to config.peers
  }
  ignore mergeCheck in Gather, Commit, Recovery because "only an installed ring looks for others"

  on MergeDetect(ring: theirs) from peer in Operational {
    when theirs != ring else "it announces this node's own ring"
    proc := proc + { peer }
    enterGather(MergeInOperational)
  }
  on MergeDetect(ring: theirs) from peer in Gather {
    when theirs != ring else "it announces this node's own ring"
    when peer not in proc else "the sender is already a candidate"
    proc := proc + { peer }
    enterGather(MergeInGather)
  }
  ignore MergeDetect in Commit, Recovery because "the ring being formed comes first"

  /// Every transition to Gather calls this routine. It keeps `proc` and `failed`, which are reset when a ring is installed.
  routine enterGather(cause: Cause) {
    become Gather
    proc := proc + { self }
    consensus := { self }
    cancel tokenLost
    cancel resend
    cancel holdToken
    cancel mergeCheck
    arm joinAgain
    arm consensusLost
    sendJoin()
    emit GatherEntered(cause)
  }

  /// Sends the join to the whole nodelist, including this node: a lone node reaches consensus by receiving its own join.
  routine sendJoin() {
    send Join(proc: proc, failed: failed, ringSeq: ring.seq, leaving: false) to config.peers
  }

  on joinAgain in Gather {
    sendJoin()
    arm joinAgain
  }
  ignore joinAgain in Commit, Recovery, Operational because "it is cancelled on the way out of Gather"

  on consensusLost in Gather { consensusExpired() }
  ignore consensusLost in Commit, Recovery, Operational because "it is cancelled on the way out of Gather"

  /// Marks the nodes that did not agree in time as failed. If all agreed, the representative's commit token has not arrived.
  routine consensusExpired() {
    if candidates() subset consensus {
      consensus := { self }
      arm tokenLost
    } else {
      failed := failed + (proc - consensus)
      enterGather(ConsensusTimeout)
    }
  }

  on Join(proc: theirs, failed: accused, ringSeq, leaving) from peer in Operational {
    heardSeq := max(heardSeq, ringSeq)
    when self not in accused else "the join lists this node as failed"
    when peer not in members or ringSeq >= ring.seq else "the join is older than this node's ring"
    processJoin(peer, theirs, accused, ringSeq, leaving)
    if phase == Operational { enterGather(JoinInOperational) }
  }
  on Join(proc: theirs, failed: accused, ringSeq, leaving) from peer in Gather {
    heardSeq := max(heardSeq, ringSeq)
    processJoin(peer, theirs, accused, ringSeq, leaving)
  }
  on Join(proc: theirs, failed: accused, ringSeq, leaving) from peer in Commit {
    heardSeq := max(heardSeq, ringSeq)
    when peer in joining and ringSeq >= ring.seq else "the join is stale or its sender is not in the ring being formed"
    processJoin(peer, theirs, accused, ringSeq, leaving)
    enterGather(JoinInCommit)
  }
  on Join(proc: theirs, failed: accused, ringSeq, leaving) from peer in Recovery {
    heardSeq := max(heardSeq, ringSeq)
    when peer in joining and ringSeq >= ring.seq else "the join is stale or its sender is not in the ring being formed"
    // This comes first: if the join leads to Commit, the node's entry must describe the old ring, not the interrupted one.
    restoreOld()
    processJoin(peer, theirs, accused, ringSeq, leaving)
    enterGather(JoinInRecovery)
  }

  /// Records that the sender agrees, or merges its sets into this node's, or ignores the join. The routine may enter Commit, but a
  /// caller in Commit or Recovery enters Gather afterwards regardless.
  routine processJoin(peer: Node, theirs: set<Node>, accused: set<Node>, ringSeq: int, leaving: bool) {
    if theirs == proc and accused == failed {
      if not leaving { consensus := consensus + { peer } }
      when candidates() subset consensus else "others have yet to agree"
      if gaveUp {
        // A node that failed to receive forms a ring of its own, and merges later.
        proc := { self }
        failed := {}
        startCommit()
      } else {
        when candidates() != {} else "no candidate is left"
        when self == min(candidates()) else "the lowest candidate starts the ring"
        startCommit()
      }
    } else {
      when not (theirs subset proc and accused subset failed) else "the join adds nothing to this node's sets"
      when peer not in failed else "it has failed"
      // A join that lists this node as failed but predates its ring is stale. Marking the sender as failed would repeat the old split.
      let isCurrent = self not in accused or ringSeq >= ring.seq
      when isCurrent or config.answersStaleJoins else "the join lists this node as failed but predates its ring"
      let more = if self in accused then { peer } else if peer in members then accused else {}
      // An answer to a join without news would be answered in turn, and the consensus timeout would never expire.
      let tells = not (theirs subset proc and more subset failed)
      when tells or config.answersStaleJoins else "whom it accuses is no news, as it was not of our ring"
      proc := proc + theirs
      failed := failed + more
      enterGather(MergeDuringJoin)
    }
  }

  routine startCommit() {
    let next = Ring(rep: self, seq: heardSeq + 4)
    enterCommit(CommitToken(ring: next, hop: 0, moreOld: false, members: toList(candidates()), entries: [], index: 0))
  }

  /// Saves the old ring's id if it is not saved yet, adds this node's entry, adopts and stores the new ring id, and forwards the
  /// token.
  routine enterCommit(c: CommitToken) {
    if not oldSaved {
      oldRing := ring
      oldSaved := true
    }
    become Commit
    oldAru := aru
    oldHigh := high
    let mine = Entry(oldRing: oldRing, aru: aru, delivered: delivered, received: aru == high)
    let entries = withOurs(c.entries, mine)
    received := entries[c.index].received
    ring := c.ring
    stored := c.ring.seq
    heardSeq := max(heardSeq, c.ring.seq)
    joining := c.members
    sentLast := 0
    waitedLast := 0
    let token = c with { hop: c.hop + 1, entries: entries, index: c.index + 1 }
    saved := Forming(token, token.members[token.index mod size(token.members)])
    cancel joinAgain
    cancel consensusLost
    arm tokenLost
    arm resend
    sendSaved()
  }

  /// Appends an entry. Among members of the same old ring, it clears `received` for each whose aru is below the highest.
  fn withOurs(entries: list<Entry>, mine: Entry): list<Entry> {
    let all = append(entries, mine)
    let most = max([e.aru for e in all where e.oldRing == mine.oldRing])
    return [if e.oldRing == mine.oldRing and e.aru < most then e with { received: false } else e for e in all]
  }

  on CommitToken as c in Gather {
    when { n for n in c.members } == candidates() else "its members differ from the agreed candidates"
    when c.ring.seq > ring.seq else "an old commit token"
    when c.index == size(c.entries) and c.index < size(c.members) else "the commit token is not on its first rotation"
    enterCommit(c)
  }
  /// The second rotation, when all entries are present. Like corosync, the handler compares only the ring sequence number. Two
  /// representatives may choose the same number, but a node commits only to a number above its ring's, and a token is full only after
  /// all its members have committed to it. A full token with this number therefore belongs to this ring.
  on CommitToken as c in Commit {
    when c.ring.seq == ring.seq else "it belongs to another ring"
    when c.index == size(c.members) and size(c.entries) == size(c.members) else "the commit token lacks entries"
    enterRecovery(c)
  }

  /// Returns the transitional membership: the members of the new ring that come directly from this node's old ring.
  fn moved(): set<Node> =
    { n for n, e in { joining[i]: entries[i] for i in indices(entries) } where n in members and e.oldRing == oldRing }

  /// If a member of the transitional configuration lacks messages, queues all old messages above the lowest aru for retransmission.
  routine enterRecovery(c: CommitToken) {
    let savedAru = oldAru
    let savedHigh = oldHigh
    let hadReceived = received
    become Recovery
    oldAru := savedAru
    oldHigh := savedHigh
    received := hadReceived
    joining := c.members
    entries := c.entries
    let ours = { n: e for n, e in { joining[i]: entries[i] for i in indices(entries) } where n in moved() }
    if exists n, e in ours: not e.received {
      let low = min([e.aru for n, e in ours] + [oldHigh])
      owed := [Old(m) for s, m in store where s > low and s <= oldHigh]
    }
    fresh := {}
    aru := 0
    high := 0
    missed := {}
    stuck := 0
    myHop := -1
    unchanged := 0
    saved := Forming(c with { hop: c.hop + 1 }, after(joining, self))
    arm tokenLost
    arm resend
    sendSaved()
  }
  /// After the second rotation the representative sends the first regular token, once. Like corosync, it does not check the ring id.
  on CommitToken in Recovery {
    when isRep() and not originated else "only the representative starts the ring token, and once"
    originated := true
    flagged := owed != []
    saved := Ringing(
      Token(
        ring: ring,
        seq: 0,
        hop: 0,
        aru: -1,
        aruBy: Some(self),
        missing: [],
        fcc: 0,
        backlog: 0,
        moreOld: owed != []
      )
    )
    arm tokenLost
    arm resend
    sendSaved()
  }
  ignore CommitToken in Operational because "this ring is installed"

  /// Installs the ring. Extended virtual synchrony prescribes this order of delivery: the remaining messages of the old regular
  /// configuration, the transitional configuration, the messages that only its members can deliver, the new regular configuration.
  routine enterOperational() {
    let transitional = moved()
    let list = joining
    let upTo = aru
    let top = high
    let next = fresh
    var old = store
    for s, m in next {
      match m.body {
        Old(inner) where inner.ring == oldRing and inner.seq > released and s <= upTo and inner.seq not in old => {
          old[inner.seq] := inner
        }
        _ => {}
      }
    }
    store := old
    // If a transitional member has delivered a safe message, all members of the old ring have it, so it is safe here too.
    safeUpTo := max([safeUpTo] + [entries[i].delivered for i in indices(entries) where joining[i] in transitional])
    deliver()
    emit Moved(ring, members: transitional)
    waiting := true
    // After a gap, only messages from transitional members are delivered. Before it all are, since a member in another partition may
    // have delivered them as safe.
    var gap = false
    for s, m in { s: m for s, m in old where s > delivered } {
      gap := gap or s > delivered + 1
      delivered := s
      if m.from in transitional or not gap { handUp(m) }
    }
    become Operational
    joining := list
    members := { n for n in list }
    proc := members
    failed := {}
    oldRing := ring
    oldSaved := false
    gaveUp := false
    emit Installed(ring, members: members)
    // The encapsulated old messages are dropped. Delivery on the new ring starts after their sequence numbers.
    store := { s: m for s, m in next where s > top }
    aru := upTo
    high := top
    delivered := max([s for s, m in next] + [0])
    released := delivered
    safeUpTo := 0
    lastAru := 0
  }

  /// A node that shuts down lists itself as failed, so that the others need not wait for a timeout.
  on Leave {
    send Join(
      proc: proc - { self },
      failed: failed + { self },
      ringSeq: ring.seq,
      leaving: true
    ) to config.peers - { self }
  }
}
