/// Records in `seen` the rings on which nodes may start resources, and decides when the controller waits for its save (see `totem/saves`).
///
/// A ring without quorum is not recorded, unless the policy ignores quorum. Its number says nothing about time: the majority may fence
/// its members afterwards, and dates that by an earlier ring. `CompanionsFenced` (cluster/models/returns) checks that.
///
/// An absent node may believe that a newcomer is clean, and only `seen` refutes that after a restart (see `cluster/peers`). A ring that
/// lacks a node therefore acts only when its members have saved their latest newcomer. The loss of a node alone needs no save, so a
/// failover does not wait for a disk. Nor does a ring wait for a disk that fails, which `believedAbsences` makes up for.

use totem/saves: AwaitSave, SaveEnded
use cluster/messages: RemotesSeen, StateAge, StateSetAside, Announce, ringNodesOf
use cluster/inheritance: StateMayBeOutdated
use cluster/peers: Absence, isClean
use cluster/gate/limits: quorumPolicyOf

/// A daemon is `Recognised` once it has been in a quorate ring without unclean nodes. Until then, another partition may not know of it.
type Standing = Unrecognised | WhileQuorate | Recognised

part of Controller {
  durable {
    /// Local. For each node, the sequence number of the last ring on which it may have started a resource (see `cluster/peers`).
    seen: map<Node, int> = {}
  }
  state {
    /// Local. For each node, the sequence number of the ring from which the replica's information about it dates.
    asOf: map<Node, int> = {}
    /// Local. `StateMayBeOutdated` has come, so `seen` may lack the last rings of the previous daemon.
    mayBeOutdated: bool = false
    /// Local. Whether other nodes would have to fence this one before they start anything without it.
    standing: Standing = Unrecognised
    /// Local. The members that have been with this node on every ring since it last recorded a newcomer.
    companions: set<Node> = {}
    /// Local. The sequence number of that ring, until the record is saved.
    unsavedSighting: int? = None
    /// Local. Quorum has come after this node's report, and is announced when the save has ended.
    quorumAwaitsSave: bool = false
  }
  state in Waiting {
    /// Local. This node's report is sent when the save has ended.
    reportAwaitsSave: bool = false
  }

  routine recordMembers() {
    when quorate or quorumPolicyOf(replica.cluster.cib) == "ignore" else "a newcomer can start nothing on this ring"
    seen := seen + { n: ring.seq for n in members }
    when not members subset companions else "no newcomer has to be saved"
    companions := members
    unsavedSighting := Some(ring.seq)
    emit AwaitSave(owner: "Controller", number: ring.seq)
  }

  fn mustAwaitSave(): bool = unsavedSighting != None and not ringNodesOf(replica.cluster) subset members

  /// Sends the status report, or has it wait for the save.
  routine reportWhenSaved() {
    recordMembers()
    reportAwaitsSave := mustAwaitSave()
    if not reportAwaitsSave { sendStatusReport() }
  }

  /// Announces a change of quorum since the report. A loss never waits.
  routine announceQuorum() {
    recordMembers()
    quorumAwaitsSave := quorate and mustAwaitSave()
    if not quorumAwaitsSave { emit Announce(msg: HasQuorum(quorate)) }
  }

  on SaveEnded(owner, number) {
    when owner == "Controller" and unsavedSighting == Some(number) else "it is not the save of the latest newcomer"
    unsavedSighting := None
    if reportAwaitsSave { reportWhenSaved() } else if quorumAwaitsSave { announceQuorum() }
  }

  on StateSetAside(established) {
    if not established { seen := {} }
  }

  /// That a node was lost is news only as far as it may have started something. It must not outdate a fencing by another partition.
  fn dateOfAbsence(node: Node, clean: bool): int =
    if clean then get(asOf, node) ?? 0 else min(get(asOf, node) ?? 0, get(seen, node) ?? 0)

  /// Stores on disk that these satellites may start resources on this ring, which invalidates any older belief that they are clean.
  on RemotesSeen(nodes) in Acting {
    seen := seen + { n: ring.seq for n in nodes }
    asOf := asOf + { n: ring.seq for n in nodes }
  }

  routine keepCompanions(along: set<Node>) { companions := companions & along }
  routine forgetDelayedReport() {
    reportAwaitsSave := false
    quorumAwaitsSave := false
  }

  // ---------------------------------------------------------------- the reports of a new ring

  routine mergeSightings() {
    // A new daemon outdates what was known of the previous one, also on a ring without quorum.
    seen := seen + { n: r.since for n, r in reports where r.since > get(seen, n) ?? 0 }
    asOf := seen + { n: ring.seq for n in members }
    for n in keys(replica.cluster.hosts) - members {
      seen[n] := max([get(r.seen, n) ?? 0 for _, r in reports])
      asOf[n] := max(append([a.seq for a in absencesOf(n)], seen[n]))
    }
  }
  fn absencesOf(node: Node): list<Absence> = [r.absences[node] for _, r in reports where node in keys(r.absences)]

  on StateMayBeOutdated { mayBeOutdated := true }
  fn stateAge(): StateAge =
    if quorumPolicyOf(replica.cluster.cib) == "ignore" then AsSaved
    else if standing != Unrecognised then SinceQuorum
    else if mayBeOutdated and not hadQuorum then MayBeOutdated
    else AsSaved
  /// Runs after each event.
  routine reviewStanding() {
    when standing != Recognised else "it cannot change"
    let absent = replica.cluster.hosts & (ringNodesOf(replica.cluster) - members)
    standing :=
      if not quorum() then Unrecognised
      else if forall _, h in absent: isClean(replica.cluster.cib.nodes[h]) then Recognised
      else WhileQuorate
  }

  /// A member may have forgotten that it has seen this node again, and so cannot refute a belief that the node is clean. The belief then
  /// counts only if that member shares it, or if some daemon has a `standing`, and so cannot have missed that return.
  fn believedAbsences(node: Node): list<Absence> {
    let unrefuted =
      (no _, known in knowledge: known.stateAge == SinceQuorum)
        and exists n, r in reports:
          knowledge[n].stateAge == MayBeOutdated and not (node in r.absences and r.absences[node].clean)
    return [a with { clean: a.clean and not unrefuted } for a in absencesOf(node)]
  }
}
