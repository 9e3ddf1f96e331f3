/// How one node describes its state folder, and whom it admits. The scenarios play the host and another member.

use cluster/identity: Naming, NodeName, NodelistFile
use cluster/messages: Drain, Synchronized
use cluster/nodelist: AmendNodes, Deferred, Listing, Roster, ShareNodelist, Snapshot
use cluster/provenance: Home, Provenance
use cluster/replication/introductions: CibWanted, Description, SaveHome, TurnedAway
use cluster/versions: protocolVersion
use cluster/revisions: Revision
use cluster/models/cibs: sized, trialNode, value
use cluster/models/scripted: ScriptedNodelist, ScriptedReplicator, firstRing, nextRing

const shop: Home = Home(name: "shop", keys: { "key" }, nodes: "1", firstCib: "first")
const started: Roster = Roster(quorate: true, started: true, names: { 1: "a" }, gone: {}, active: { 1 })

fn listing(names: map<Node, text>): NodelistFile =
  NodelistFile(
    version: 1,
    dynamic: false,
    names: { n: NodeName(name, key: name, id: value(name, None, None)) for n, name in names }
  )
fn living(home: Home): Description =
  Description(listing({ 1: "a" }), home, cluster: "id", named: "shop", damaged: false)

scenario "a folder that has moved is not used by a node that is alone" on ScriptedReplicator {
  run FirstCib(sized(1)) at 1
  run Described(living(shop)) at 1
  run Regular(firstRing, { 1 }) at 1
  run SyncDone(firstRing) at 1
  settle for 5ms
  expect 1.folders[1].holding == NoCib and size(emitted(Synchronized)) == 1
  run Serving(quorate: true) at 1
  crash 1
  restart 1
  run Described(living(shop with { name: "other" })) at 1
  run Regular(nextRing, { 1 }) at 1
  run SyncDone(nextRing) at 1
  settle for 5ms
  expect 1.folders[1].holding == FirstCibUsed and 1.folders[1].fit == Moved
  run HomeLoaded(shop) at 1
  run Described(living(shop with { nodes: "1 2" })) at 1
  run Regular(nextRing, { 1 }) at 1
  run SyncDone(nextRing) at 1
  settle for 5ms
  expect 1.folders[1].fit == OtherNodes
  run Described(living(shop with { nodes: "1 2", keys: {} }) with { file: listing({ 1: "a", 2: "b" }) }) at 1
  run Regular(nextRing with { seq: 12 }, { 1 }) at 1
  run SyncDone(nextRing with { seq: 12 }) at 1
  settle for 5ms
  expect 1.folders[1].fit == FarMoved and emitted(CibWanted) == [CibWanted] and emitted(Synchronized) == []
  run SubmitRequest(1, RequestShutdown) at 1
  expect emitted(Drain) == [Drain]
}

scenario "a home is recorded once the cluster has started, and again when it changes" on ScriptedReplicator {
  run Described(living(shop)) at 1
  run RosterChanged(started with { started: false }) at 1
  run RosterChanged(started) at 1
  expect emitted(SaveHome) == [SaveHome(shop)]
  run Described(living(shop)) at 1
  expect emitted(SaveHome) == []
  run Described(living(shop with { keys: {} })) at 1
  expect emitted(SaveHome) == [SaveHome(shop with { keys: {} })]
}

scenario "a folder without a home keeps no name if this release has written it" on ScriptedReplicator {
  run FirstCib(sized(1)) at 1
  run Regular(firstRing, { 1 }) at 1
  run SyncDone(firstRing) at 1
  settle for 5ms
  run Serving(quorate: true) at 1
  crash 1
  restart 1
  run Described(living(shop) with { file: listing({ 1: "z" }) }) at 1
  expect 1.home == None and 1.keptNames == {}
}

scenario "two members whose files give them one name are both turned away" on ScriptedReplicator {
  run FirstCib(sized(1)) at 1
  run Described(living(shop)) at 1
  run Regular(firstRing, { 1, 2 }) at 1
  run SyncDone(firstRing) at 1
  run Announced(
    Introduction(
      firstRing,
      Naming(listing({ 2: "a" }), {}, established: false),
      Provenance("", NoCib, NoHome, "first", {}),
      Revision(firstRing, 0)
    ),
    from: 2
  ) at 1
  run Announced(
    RevisionOffer(firstRing, Revision(firstRing, 0), served: false, protocol: protocolVersion),
    from: 2
  ) at 1
  settle for 5ms
  expect emitted(TurnedAway) == [TurnedAway(1, NameInUse(2)), TurnedAway(2, NameInUse(1))]
    and emitted(Synchronized) == []
    and emitted(Drain) == [Drain]
}

fn listed(name: text): Snapshot =
  Snapshot(nextRing, Listing(dynamic: true, version: 1, ids: { 1, 2 }), {}, Some(trialNode(name)))

scenario "a listed node is added once it reports a dynamic nodelist and a free name" on ScriptedNodelist {
  run Regular(nextRing, { 1, 2 }) at 1
  run SyncDone(firstRing) at 1
  expect emitted(ShareNodelist) == []
  run NodelistShared(listed("a"), from: 1) at 1
  run NodelistShared(listed("b") with { ring: firstRing }, from: 2) at 1
  run RosterChanged(started) at 1
  expect emitted(Deferred) == [Deferred(2, NotDynamic)]
  run NodelistShared(listed("a"), from: 2) at 1
  expect emitted(Deferred) == [Deferred(2, NameTaken)] and emitted(AmendNodes) == []
  run NodelistShared(listed("a"), from: 2) at 1
  expect emitted(Deferred) == []
  run NodelistShared(listed("b"), from: 2) at 1
  expect emitted(AmendNodes) == [AmendNodes({ 2: trialNode("b") }, removed: {})]
}
