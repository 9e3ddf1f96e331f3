/// Keeps the CIB's node list equal to the nodelist of corosync.conf, if that file sets `dynamic: 1`.
///
/// Each node reads its own file, and multicasts the contents (`ShareNodelist`) on each new ring and after each reload. All members then
/// make the same decision at the same point of the total order (`AmendNodes`). No node acts for the others, so a crash cannot leave a
/// change half done. A node is added when it is listed and has joined the ring. It is removed when a reload has delisted it and it is
/// known to run no resources, and never merely because it is down. A cluster's first CIB has all nodes that are listed then (see
/// `cluster/replication/introductions`).
///
/// `NodelistEdits` and `NodelistRestarts` (cluster/models/nodelist) check the conditions for adding (`listedAndSeen`) and removing a
/// node (`onlyByDelisting`, `offlineAndClean`), and that all members decide alike (`decideAlike`).

use totem/types: Ring, Regular, SyncDone
use policy/cib: NodeEntry

/// The nodelist of one corosync.conf. `version` is `totem.config_version`. `ids` is empty if the file has no nodelist.
type Listing = { dynamic: bool, version: int, ids: set<Node> }

/// A member's multicast report. `delisted` holds the nodes that a reload has removed from its list since its daemon started. `entry` is
/// the member's own node entry for the CIB.
type Snapshot = { ring: Ring, listing: Listing, delisted: set<Node>, entry: NodeEntry? }

/// The CIB's view of the nodes. `names` maps their ids to their names. `gone` holds the absent nodes that are known to run no
/// resources. `active` holds the nodes that were seen and may run some, even unmanaged ones. `started`: the startup wait is over.
/// `awake` is as in `cluster/authority`, and a ring with rivals does not count as `quorate`.
type Roster = {
  quorate: bool,
  started: bool = true,
  names: map<Node, text>,
  gone: set<Node>,
  active: set<Node> = {},
  awake: set<Node> = {}
}

/// The reason why a node cannot be added to the CIB or removed from it yet. `Mismatch`: the members' files disagree about it.
/// `Unlisted`, `NameTaken`: it has joined, but is not listed or has another node's name. `StillOnline`, `Unclean`: it is delisted, but is
/// a member or may run resources. `NotDynamic`: it is a member that has not reported a file with `dynamic: 1`.
type Obstacle = Mismatch | Unlisted | NameTaken | StillOnline | Unclean | NotDynamic

/// From the runtime: corosync.conf was reloaded.
signal Relisted(listing: Listing, succeeded: bool)
/// Multicasts a snapshot in the ring's total order. `NodelistShared` delivers it.
signal ShareNodelist(snapshot: Snapshot)
signal NodelistShared(snapshot: Snapshot, from: Node)
/// From the controller, after each event that may have changed the roster. `AmendNodes` asks replication to add and remove nodes.
signal RosterChanged as "RosterIs"(roster: Roster)
signal AmendNodes as "Amend"(added: map<Node, NodeEntry>, removed: set<Node>)
/// To the runtime: exchange datagrams with these nodes from now on.
signal PeersChanged as "PeersAre"(peers: set<Node>)
/// Reports an obstacle to the operator, once each time that it arises.
signal Deferred(node: Node, obstacle: Obstacle)

/// Why a nodelist must not follow another one. `Unjoined` names an added node that is not in the CIB yet.
type UnsafeStep = SeveralNodes | Unjoined(nodes: set<Node>)

/// Checks that a nodelist changes one step at a time, so that each majority of the new list meets each majority of the old one. A node
/// that has never `joined` has no CIB, and must not take the place of one that has. A single node may add two at once.
fn unsafeStep(before: set<Node>, now: set<Node>, joined: set<Node>): UnsafeStep? {
  let removed = before - now
  let most = if size(before) == 1 and removed == {} then 2 else 1
  if size(removed) + size(now - before) > most { return Some(SeveralNodes) }
  return if removed meets joined and not now subset joined then Some(Unjoined(now - joined)) else None
}

machine Nodelist {
  config {
    listing: Listing = Listing(dynamic: false, version: 0, ids: {})
    entry: NodeEntry? = None
  }
  state {
    listing: Listing = config.listing
    delisted: set<Node> = {}
    reached: set<Node> = config.listing.ids
    installed: Ring = Ring(rep: self, seq: 0)
    joined: set<Node> = {}
    snapshots: map<Node, Snapshot> = {}
    /// The latest roster, or `None` until the controller acts on this ring.
    roster: Roster? = None
    obstacles: map<Node, Obstacle> = {}
  }

  // ---------------------------------------------------------------- this node's file

  on Regular(ring, members) {
    installed := ring
    joined := members
    snapshots := {}
    roster := None
    updatePeers()
  }
  on SyncDone(ring) {
    when ring == installed else "the input is from an earlier ring"
    if listing.dynamic { share() }
  }

  on Relisted(listing: now, succeeded) {
    when succeeded else "the reload failed, so the previous nodelist still applies"
    when now != listing else "the nodelist is unchanged"
    let before = listing
    listing := now
    when before.dynamic or now.dynamic else "the nodelist is not dynamic"
    delisted := if now.ids == {} then {} else delisted + before.ids - now.ids
    updatePeers()
    share()
  }

  routine share() {
    emit ShareNodelist(snapshot: Snapshot(ring: installed, listing: listing, delisted: delisted, entry: config.entry))
  }

  /// Updates the transport's peers (`reached`). A delisted member stays one until it leaves, because cutting it off would get it fenced.
  routine updatePeers() {
    let peers = listing.ids + reached & joined
    when listing.dynamic and listing.ids != {} and peers != reached else "they stay"
    reached := peers
    emit PeersChanged(peers)
  }

  // ---------------------------------------------------------------- decisions, made alike by all members

  on NodelistShared(snapshot, from) {
    when snapshot.ring == installed else "the input is from an earlier ring"
    snapshots[from] := snapshot
    decide()
  }
  on RosterChanged(roster: now) {
    when roster != Some(now) else "the value is unchanged"
    roster := Some(now)
    decide()
  }

  routine decide() {
    when roster is Some(cib) and cib.quorate else "a CIB changes with quorum only"
    let off = joined - { n for n, s in snapshots where s.listing.dynamic }
    if off == {} { amend(cib) } else if listing.dynamic { defer({ n: NotDynamic for n in off }) }
  }

  routine amend(cib: Roster) {
    let known = keys(cib.names)
    let leaving = { n for n in known where listedByNone(n) and exists _, s in snapshots: n in s.delisted }
    let removed = leaving & cib.gone
    let added = newcomers(cib.names - removed)
    purge(known - removed)
    let disputed = { n for n in known + joined where not listedByAll(n) and not listedByNone(n) }
    let stale = { n for n in known where listedByAll(n) and exists _, s in snapshots: n in s.delisted }
    defer(
      { n: if listedByAll(n) then NameTaken else Unlisted for n in joined - known - keys(added) }
        + { n: if n in joined then StillOnline else Unclean for n in leaving - removed }
        + { n: Mismatch for n in disputed + stale }
    )
    if added != {} or removed != {} { emit AmendNodes(added, removed) }
  }

  /// The nodelists of the files with the highest version. Older files are ignored.
  fn newest(): set<set<Node>> =
    { s.listing.ids for _, s in snapshots where no _, o in snapshots: o.listing.version > s.listing.version }
  /// Where there is no nodelist, every node counts as listed.
  fn listedByAll(node: Node): bool = forall ids in newest(): ids == {} or node in ids
  fn listedByNone(node: Node): bool = forall ids in newest(): ids != {} and node not in ids

  /// The nodes to add. Only members of this ring qualify, so a join from before a node's removal does not bring it back.
  fn newcomers(names: map<Node, text>): map<Node, NodeEntry> {
    var added: map<Node, NodeEntry> = {}
    for n, snapshot in snapshots - keys(names) {
      let taken = toSet(values(names)) + { e.name for _, e in added }
      if snapshot.entry is Some(entry) and listedByAll(n) and entry.name not in taken {
        added[n] := entry
      }
    }
    return added
  }

  /// Forgets the delistings of the nodes that are no longer in the CIB.
  routine purge(kept: set<Node>) {
    delisted := delisted - (snapshots[self].delisted - kept)
    snapshots := { n: s with { delisted: s.delisted & kept } for n, s in snapshots }
  }

  routine defer(now: map<Node, Obstacle>) {
    for node, obstacle in now {
      if get(obstacles, node) != Some(obstacle) { emit Deferred(node, obstacle) }
    }
    obstacles := now
  }
}
