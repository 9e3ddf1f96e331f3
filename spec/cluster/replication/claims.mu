/// Keeps what this node can claim under `cluster/authority`, and applies that rule on each ring.
///
/// A member's `Claim` precedes its `RevisionOffer`, so it needs no round of its own, and a failover waits for no disk. The runtime hands
/// the heirs to the next daemon only if they are certain to be the latest: through memory, or after a stop that has saved everything.

use totem/types: RenewRing
use policy/unpack/options: usesUnfencing
use votequorum/messages: AuthorityChanged, SetExpectedVotes
use cluster/authority: Authority, Claim, Partition, RingVerdict, authorityOf, couldActWithout, ignoresQuorum,
  prevailing, unchallenged, verdictOn
use cluster/messages: Announce, ringNodesOf
use cluster/revisions: Revision, older

/// To the runtime, and from it at startup. The heirs hold only for a node that has at least this `revision`.
signal HeirsChanged(heirs: set<Node>, revision: Revision)
signal HeirsFound(heirs: set<Node>, revision: Revision)

part of Replicator {
  durable {
    /// The folder has been empty or damaged, and this node has not been in a quorate ring with the newest CIB since.
    lacksState: bool = false
  }
  state {
    isWitness: bool = false
    /// This node has asked to shut down. The others may have recorded its shutdown, and would then not fence it.
    isLeaving: bool = false
    heirs: set<Node> = {}
    overriddenOn: int? = None
    /// The members' claims on this ring, until it has chosen its configuration.
    claims: map<Node, Claim> = {}
    /// Its `absentHeirs` lose each node that is found to be down.
    ringVerdict: RingVerdict = unchallenged
  }

  fn ignores(): bool = ignoresQuorum(configuration().cluster.cib)
  fn authority(): Authority = authorityOf(writable, false, ringVerdict, ringVerdict.absentHeirs)
  fn mayAct(): bool = phase == Accepting and authority() == MayAct
  fn hasRivals(): bool = authority() is HasRivals(_)
  /// Whether the nodes apart from `some` members could be quorate.
  fn areDispensable(some: set<Node>): bool =
    if ringVotes is Some(tally) then couldActWithout(some, ringNodesOf(configuration().cluster), tally, ignores())
    else false

  on HeirsFound(heirs: found, revision: least) {
    if not lacksState and not older(revision(), least) { setHeirs(found) }
  }
  routine setHeirs(now: set<Node>) {
    when now != heirs else "the value is unchanged"
    heirs := now
    emit HeirsChanged(heirs, revision: revision())
  }
  routine forgetStanding() {
    lacksState := true
    isWitness := false
    setHeirs({})
  }

  routine offerClaim() {
    when ringVotes is Some(tally) and (not isWitness or areDispensable(replicas) or overriddenOn != None)
      else "it would change no verdict"
    emit Announce(
      msg: Claimed(ring: synced, claim: Claim(hasState: not lacksState, isWitness, heirs, tally, overriddenOn))
    )
  }

  fn overrides(): set<int> = { claim.overriddenOn ?? 0 for _, claim in claims where claim.overriddenOn != None }
  /// The members whose revisions an override has made void.
  fn overruled(): set<Node> {
    let madeOn = { n: one.revision.ring.seq for n, one in commitOffers - outsiders where one.revision.epoch > 0 }
    let winners = prevailing(claims, madeOn)
    return if winners == {} then {} else replicas - winners
  }

  /// Runs when the ring has chosen its configuration. The `strangers` have come with a CIB of another origin, so their claims are void.
  routine judgeRing(nodes: set<Node>, strangers: set<Node>) {
    if self in strangers { forgetStanding() }
    if ringVotes is Some(tally) {
      for n in strangers {
        let theirs = if get(claims, n) is Some(claim) then claim.tally else tally
        claims[n] := Claim(hasState: false, isWitness: false, heirs: {}, tally: theirs)
      }
    }
    let partition = Partition(
      members: replicas,
      nodes: nodes,
      ignoresQuorum: ignores(),
      isFounding: strangers == replicas,
      claims: claims
    )
    ringVerdict := verdictOn(partition)
    overriddenOn := if nodes subset replicas then None else last([seq for seq in overrides() by seq])
    // The newcomers can gain authority only after this node's report, and so after this.
    if ringVerdict.hasNewest and (hasQuorum or ignores()) {
      lacksState := false
      setHeirs(replicas + ringVerdict.absentHeirs)
    } else if heirs != {} {
      setHeirs(heirs + replicas)
    }
  }

  /// Runs after each event of the controller. Of the members that shut down together, the last remains as the heir.
  routine noteAwake(awake: set<Node>) {
    let before = authority()
    let hasShrunk = not ringVerdict.absentHeirs subset awake
    ringVerdict.absentHeirs := ringVerdict.absentHeirs & awake
    let staying = replicas & awake + ringVerdict.absentHeirs
    if writable and staying != {} { setHeirs(staying) }
    if authority() != before {
      noteAuthority(before == MayAct)
    } else if hasShrunk {
      recountDisks()
    }
  }

  routine noteAuthority(hadIt: bool) {
    if mayAct() != hadIt { emit AuthorityChanged(ring: synced, mayAct: mayAct()) }
    if writable { lacksState := false }
    if mayAct() and not isLeaving { isWitness := true }
    // A node that a fabric device has isolated stays up, so it cannot tell whether it has been fenced meanwhile.
    if not writable and usesUnfencing(configuration().cluster.cib) { isWitness := false }
    resumeRequests()
  }

  /// By lowering the expected votes until the members have quorum, the operator declares that no absent node matters.
  on SetExpectedVotes(expected) {
    when ringVotes is Some(tally) and hasChosen and (not ringVerdict.hasNewest or ringVerdict.isContested)
      else "the ring waits for no absent node"
    when expected == tally.total or expected > tally.total and expected < min(2 * tally.total, tally.expected)
      else "the operator still expects other nodes"
    emit Announce(msg: WaitOverridden(ring: synced))
  }
  routine overrideWait(from: Node) {
    lacksState := false
    overriddenOn := Some(synced.seq)
    setHeirs(replicas)
    ringVerdict.absentHeirs := {}
    if from == self { emit RenewRing }
  }
}
