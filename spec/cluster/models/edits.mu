/// Compare-and-swap edits by several writers, across membership changes. Only replication runs, which keeps the state space small.

use votequorum/messages: QuorumChanged
use cluster/properties: ChangesKept
use cluster/messages: SubmitRequest, RequestAnswered, FirstCib, Serving, Synchronized
use cluster/edits: Content, Edit, EditDescription
use cluster/nodelist: Roster, RosterChanged
use cluster/replication: CibStore, Replicator, SaveCib, Stale
use cluster/replication/storage: NoSpace
use cluster/revisions: Revision
use cluster/models/cibs: bare
use cluster/models/abstract-ring: Rooms, Gone, Part
use cluster/models/editor: PromptDisk
use cluster/models/room-port: RoomPort

signal Write

type Verdict = Open | Written | Outdated | Unconfirmed | Refused

/// Submits one edit of the revision that its node has stored. It also stands in for a controller with fencing switched off.
machine Writer {
  config {
    count: int
  }
  state {
    hasQuorum: bool = false
    present: set<Node> = {}
    read: list<Revision> = []
    /// The nodes that made the edits of the stored configuration.
    authors: list<Node> = []
    baseEpoch: int? = None
    verdict: Verdict = Open
  }
  on start { emit FirstCib(cluster: bare(config.count)) }
  on QuorumChanged(quorate, members) {
    hasQuorum := quorate
    present := members
  }
  on Synchronized(verdict: ofRing) {
    emit Serving(quorate: hasQuorum and ofRing.hasNewest)
    emit RosterChanged(roster: Roster(quorate: false, names: {}, gone: {}, awake: present))
  }
  on SaveCib(stored) {
    read := take(stored.current.lineage, 1)
    authors := [e.origin for e in stored.current.edits.history]
  }
  on Write {
    when baseEpoch == None and read != [] else "it has written, or has nothing to edit"
    baseEpoch := Some(read[0].epoch)
    let content: Content = Rewritten(source: if self == 1 then "first" else "second")
    let remark = EditDescription(at: 0, summary: "", undo: "", bytes: 0)
    emit SubmitRequest(
      id: 1,
      order: Revise(
        edit: Edit(token: "", base: read[0], content: content, changed: {}, resolves: false, remark: remark)
      )
    )
  }
  on Stale { verdict := Outdated }
  on NoSpace(refused) {
    if refused { verdict := Refused }
  }
  on RequestAnswered(done) {
    if verdict == Open { verdict := if done then Written else Unconfirmed }
  }
}

stack Writers = RoomPort, CibStore, PromptDisk, Replicator, Writer

/// Two nodes write, and the third is cut off at any moment, so that requests are repeated.
model TwoWriters {
  nodes members: 3 of Writers {
    RoomPort { room: 4, quorum: 2 },
    Writer { count: 3 },
    Replicator { comparesDigests: false }
  }
  nodes room: 1 of Rooms
  world {
    links stream, notice Gone
    operator Write at { 1, 2 } <= 2
    operator Part(alone in { 3 }) at room <= 1
  }
  monitors ChangesKept
  begins settled: forall n in members: n.writable and size(n.replicas) == 3
  always oneWinner: 1.verdict == Written and 2.verdict == Written implies 1.baseEpoch != 2.baseEpoch
  always appliedOnce: forall n in members: size(n.authors) == size(toSet(n.authors))
  always staleHadNoEffect: forall n in members: n.verdict == Outdated implies n.id not in n.authors
  always writtenStays: forall n in members: n.verdict == Written implies n.id in n.authors
  sometimes loses: 1.verdict == Outdated and 2.verdict == Written
  expect holds
}
