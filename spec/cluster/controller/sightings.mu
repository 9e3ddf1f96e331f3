/// Decides when the controller waits for the save of `seen` (see `totem/saves`).
///
/// An absent node may believe that a newcomer is clean, and only `seen` refutes that after a restart (see `cluster/peers`). A ring that
/// lacks a node therefore acts only when its members have saved their latest newcomer. The loss of a node alone needs no save, so a
/// failover does not wait for a disk.

use totem/saves: AwaitSave, SaveEnded
use cluster/messages: ringNodesOf

part of Controller {
  state {
    /// The members that have been with this node on every ring since it last recorded a newcomer.
    companions: set<Node> = {}
    /// The sequence number of that ring, until the record is saved.
    unsavedSighting: int? = None
  }
  state in Waiting {
    reportAwaitsSave: bool = false
  }

  routine recordMembers() { seen := seen + { n: ring.seq for n in members } }

  /// Sends the status report, or has it wait for the save.
  routine reportWhenSaved() {
    if config.awaitsSaves and not members subset companions {
      recordMembers()
      companions := members
      unsavedSighting := Some(ring.seq)
      emit AwaitSave(owner: "Controller", number: ring.seq)
    }
    if unsavedSighting != None and not ringNodesOf(replica.cluster) subset members {
      reportAwaitsSave := true
    } else {
      sendStatusReport()
    }
  }

  on SaveEnded(owner, number) {
    when owner == "Controller" and unsavedSighting == Some(number) else "it is not the save of the latest newcomer"
    unsavedSighting := None
    when reportAwaitsSave else "no report has waited for it"
    reportAwaitsSave := false
    sendStatusReport()
  }
}
