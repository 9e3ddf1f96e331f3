/// The runtime's part in a change of the CIB, for models: it sends edits as a daemon does, and confirms them from a healthy disk.

use cluster/edits: Content, Edit, EditDescription
use cluster/messages: Cluster, FirstCib, RequestAnswered, SubmitRequest, booleanValue
use cluster/replication: CibLoaded, SaveCib, Stale, Stored
use cluster/replication/storage: CheckStored, StoredChecked
use cluster/revisions: Revision
use policy/values: NameValueSet
use totem/saves: AwaitSave, SaveEnded
use totem/types: Ring

/// The `Delta` that a daemon sends for this change.
extern fn deltaBetween(before: Cluster, after: Cluster): Content
/// The token of a node's edit with this number.
extern fn tokenOf(count: int): text

/// `Whole` is a new CIB, in which nodes stay in standby. `changed` lists the resources whose parameters differ.
type CibChange = Whole(cluster: Cluster, changed: set<text>) | InStandby(node: Node)

/// Asks for a change, which `RequestAnswered` with the same id ends.
signal ChangeCib(id: int, change: CibChange)

/// The id of the editor's own requests.
const editId: int = -100

fn standby(): NameValueSet = NameValueSet(rule: Known(true), values: { "standby": booleanValue(true) })
fn nodesInStandby(cluster: Cluster): set<Node> =
  { n for n, h in cluster.hosts where standby() in cluster.cib.nodes[h].permanent }
fn withStandby(inout cluster: Cluster, nodes: set<Node>) {
  for _, h in cluster.hosts
    & (
      nodes - nodesInStandby(cluster)
    ) { cluster.cib.nodes[h].permanent := [standby()] + cluster.cib.nodes[h].permanent }
}

/// Stands in for `src/runtime/resources/cib/editor.ts`. It sends one edit at a time, and makes it again if its base was stale.
machine Editor {
  durable {
    /// The number of edits that this node has sent, which gives each its token.
    edits: int = 0
  }
  state {
    /// The replicator's CIB and revision.
    edited: Cluster? = None
    editedRevision: Revision = Revision(ring: Ring(rep: self, seq: 0), epoch: 0)
    changes: list<ChangeCib> = []
    wasStale: bool = false
  }
  on CibLoaded(stored) {
    if stored is Some(it) { follow(it) }
  }
  on FirstCib(cluster) {
    if edited == None { edited := Some(cluster) }
  }
  on SaveCib(stored) { follow(stored) }
  routine follow(stored: Stored) {
    edited := Some(stored.current.cluster)
    editedRevision := stored.current.lineage[0]
  }

  on ChangeCib as wanted {
    changes := append(changes, wanted)
    if size(changes) == 1 { sendEdit() }
  }
  routine sendEdit() {
    when first(changes) is Some(wanted) and edited is Some(before) else "no change is left"
    let after = match wanted.change {
      Whole(cluster, _) => withStandby(cluster, nodesInStandby(before))
      InStandby(node) => withStandby(before, { node })
    }
    edits := edits + 1
    let edit = Edit(
      token: tokenOf(edits),
      base: editedRevision,
      content: deltaBetween(before, after),
      changed: if wanted.change is Whole(_, changed) then changed else {},
      resolves: wanted.change is Whole(_, _),
      remark: EditDescription(at: 0, summary: "", undo: "", bytes: 0)
    )
    emit SubmitRequest(id: editId, order: Revise(edit))
  }
  on Stale { wasStale := true }
  on RequestAnswered(id, done) {
    when id == editId else "it answers another request"
    if not wasStale {
      emit RequestAnswered(id: changes[0].id, done)
      changes := drop(changes, 1)
    }
    wasStale := false
    sendEdit()
  }
}

/// Unlike the contract `AnyDisk`, this disk has saved each step before its effects.
machine PromptDisk {
  on AwaitSave(owner, number) { emit SaveEnded(owner, number, stored: true) }
  on CheckStored(request) { emit StoredChecked(request, stored: true) }
}
