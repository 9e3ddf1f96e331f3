/// Requests and edits at one replica. The scenarios play the controller, the disk and another member.

use cluster/edits: Content, Edit, EditDescription
use cluster/messages: Announce, RequestAnswered, Reconfigured
use cluster/provenance: Home
use cluster/replication: Stale
use cluster/replication/storage: RequestKey
use cluster/replication/introductions: HomeLoaded
use cluster/revisions: Revision
use cluster/versions: protocolVersion
use cluster/models/cibs: sized
use cluster/models/scripted: ScriptedReplicator, firstRing, nextRing

/// Each edit takes more than half of the room for the history.
fn edit(token: text, epoch: int, content: Content): Edit =
  Edit(
    token,
    base: Revision(firstRing, epoch),
    content,
    changed: {},
    resolves: false,
    remark: EditDescription(at: 0, summary: "", undo: "", bytes: 600_000)
  )

scenario "a node makes one edit at a time, and one without a change adds no revision" on ScriptedReplicator {
  run FirstCib(sized(1)) at 1
  run Regular(firstRing, { 1 }) at 1
  run Serving(quorate: true) at 1
  run SubmitRequest(1, Revise(edit("a", 0, Rewritten("first")))) at 1
  run SubmitRequest(1, Barrier) at 1
  expect emitted(Announce) == []
  run Serving(quorate: true) at 1
  expect emitted(Announce) == []
  run SubmitRequest(2, Revise(edit("b", 0, Rewritten("second")))) at 1
  expect emitted(RequestAnswered) == [RequestAnswered(2, done: false)]
  settle for 5ms
  expect emitted(RequestAnswered) == [RequestAnswered(1, done: true)] and 1.configuration.cluster.source == "first"
  run SubmitRequest(3, Revise(edit("b", 0, Rewritten("second")))) at 1
  settle for 5ms
  expect emitted(Stale) == [Stale(3)] and emitted(RequestAnswered) == [RequestAnswered(3, done: false)]
  run Announced(ConflictReport([Revision(nextRing, 1)]), from: 2) at 1
  run SubmitRequest(4, Revise(edit("c", 1, Rewritten("second")))) at 1
  settle for 5ms
  expect keys(1.conflicts) == { 2 }
  run SubmitRequest(5, Revise(edit("d", 2, Rewritten("third")) with { resolves: true })) at 1
  settle for 5ms
  expect 1.conflicts == {} and [h.epoch for h in 1.configuration.edits.history] == [3, 2]
  run Regular(nextRing, { 1 }) at 1
  run Serving(quorate: true) at 1
  run SubmitRequest(6, Revise(edit("e", 3, Unchanged))) at 1
  settle for 5ms
  expect emitted(RequestAnswered) == [RequestAnswered(6, done: true)] and emitted(Reconfigured) == []
  expect 1.revision == Revision(nextRing, 3)
}

scenario "half of a pair does not raise its revision for an edit without a change" on ScriptedReplicator {
  run FirstCib(sized(2)) at 1
  run Regular(firstRing, { 1 }) at 1
  run Serving(quorate: true) at 1
  run SubmitRequest(1, Revise(edit("z", 0, Rewritten("first")))) at 1
  settle for 5ms
  run Regular(nextRing, { 1 }) at 1
  run Serving(quorate: true) at 1
  run SubmitRequest(2, Revise(edit("a", 1, Unchanged))) at 1
  settle for 5ms
  expect emitted(RequestAnswered) == [RequestAnswered(2, done: true)] and 1.revision == Revision(firstRing, 1)
  run SyncDone(nextRing) at 1
  expect last(emitted(Announce))
    == Some(Announce(RevisionOffer(nextRing, Revision(firstRing, 1), served: true, protocol: protocolVersion)))
}

scenario "equal revisions with different texts are synchronised" on ScriptedReplicator {
  run FirstCib(sized(2)) at 1
  run Regular(nextRing, { 1, 2 }) at 1
  run SyncDone(firstRing) at 1
  expect emitted(Announce) == []
  run SyncDone(nextRing) at 1
  settle for 2ms
  run Announced(HasDigest(nextRing, "another"), from: 2) at 1
  run Announced(
    RevisionOffer(nextRing, Revision(firstRing with { seq: 0 }, 0), served: false, protocol: protocolVersion),
    from: 2
  ) at 1
  expect emitted(Announce) == [Announce(CibSync(nextRing, 1.configuration))] and keys(1.digests) == { 1, 2 }
}

const home: Home = Home(name: "shop", keys: {}, nodes: "", firstCib: "")

scenario "the disk is reported when it changes, and the folder remembers its cluster" on ScriptedReplicator {
  run Regular(nextRing, { 1 }) at 1
  run DiskChanged(full: true) at 1
  run DiskChanged(full: true) at 1
  expect emitted(Announce) == []
  run DiskChanged(full: false) at 1
  run StoredChecked(RequestKey(firstRing, asker: 1, id: 1), stored: true) at 1
  expect emitted(Announce) == []
  settle for 2ms
  expect 1.sickDisks == {}
  run SaveHome(home) at 1
  crash 1
  restart 1
  expect emitted(HomeLoaded) == [HomeLoaded(home)]
}
