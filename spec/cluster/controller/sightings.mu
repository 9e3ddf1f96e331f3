/// Records in `seen` the rings on which nodes may start resources, and decides when the controller waits for its save (see `totem/saves`).
///
/// A ring without quorum is not recorded, unless the policy ignores quorum. Its number says nothing about time: the majority may fence
/// its members afterwards, and dates that by an earlier ring. `CompanionsFenced` (cluster/models/returns) checks that.
///
/// An absent node may believe that a newcomer is clean, and only `seen` refutes that after a restart (see `cluster/peers`). A ring that
/// lacks a node therefore acts only when its members have saved their latest newcomer. The loss of a node alone needs no save, so a
/// failover does not wait for a disk.

use totem/saves: AwaitSave, SaveEnded
use cluster/gate/limits: quorumPolicyOf
use cluster/messages: Announce, ringNodesOf

part of Controller {
  state {
    /// The members that have been with this node on every ring since it last recorded a newcomer.
    companions: set<Node> = {}
    /// The sequence number of that ring, until the record is saved.
    unsavedSighting: int? = None
    /// Quorum has come after this node's report, and is announced when the save has ended.
    quorumAwaitsSave: bool = false
  }
  state in Waiting {
    reportAwaitsSave: bool = false
  }

  routine recordMembers() {
    when quorate or quorumPolicyOf(replica.cluster.cib) == "ignore" else "a newcomer can start nothing on this ring"
    seen := seen + { n: ring.seq for n in members }
    when config.awaitsSaves and not members subset companions else "no newcomer has to be saved"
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
}
