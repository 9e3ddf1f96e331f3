/// The nodes of the CIB follow the nodelist of corosync.conf, where that says `dynamic: 1`.
///
/// Each node reads its own file, and tells the ring what it lists. All members then decide the same at the same place of the ring's
/// order, so nobody acts for the others, and no death leaves a change half done. A node is added when it is listed and has joined. It
/// is removed when a reload has taken it off the list and it is known to run nothing; never because it is down.

use totem/types: Ring, Regular, SyncDone
use policy/cib: NodeEntry

/// What one file says, as a whole and by node id. `version` is `totem.config_version`; no `ids` means no nodelist.
type Listing = { dynamic: bool, version: int, ids: set<Node> }

/// What a member tells the ring. `delisted`: nodes that a reload in this life took off its list. `entry`: itself, as a CIB has nodes.
type Snapshot = { ring: Ring, listing: Listing, delisted: set<Node>, entry: NodeEntry? }

/// The nodes of the CIB by their names, and those that are away and known to run nothing.
type Roster = { quorate: bool, names: map<Node, text>, gone: set<Node> }

/// Why the CIB does not follow the nodelist for a node.
type Obstacle = Mismatch | Unlisted | NameTaken | StillOnline | Unclean | NotDynamic

/// From the host: the file was read anew.
signal Relisted(listing: Listing, succeeded: bool)
/// To all members in the ring's order. And back.
signal ShareNodelist(snapshot: Snapshot)
signal NodelistShared(snapshot: Snapshot, from: Node)
/// From the controller, whenever it may have changed. And back.
signal RosterIs(roster: Roster)
signal Amend(added: map<Node, NodeEntry>, removed: set<Node>)
/// To the host: exchange datagrams with these nodes from now on.
signal PeersAre(peers: set<Node>)
/// To the operator, once for each obstacle.
signal Deferred(node: Node, obstacle: Obstacle)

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
    /// Absent until this ring has its CIB.
    roster: Roster? = None
    obstacles: map<Node, Obstacle> = {}
  }

  // ---------------------------------------------------------------- this node's file

  on Regular(ring, members) {
    installed := ring
    joined := members
    snapshots := {}
    roster := None
    reach()
  }
  on SyncDone(ring) {
    when ring == installed else "of an earlier ring"
    if listing.dynamic { share() }
  }

  on Relisted(listing: now, succeeded) {
    when succeeded else "what was read before goes on"
    when now != listing else "it says the same"
    let before = listing
    listing := now
    when before.dynamic or now.dynamic else "the mode is off"
    delisted := if now.ids == {} then {} else delisted + before.ids - now.ids
    reach()
    share()
  }

  routine share() {
    emit ShareNodelist(snapshot: Snapshot(ring: installed, listing: listing, delisted: delisted, entry: config.entry))
  }

  /// A delisted member is heard until it leaves: cutting it off would get it fenced.
  routine reach() {
    let peers = listing.ids + reached & joined
    when listing.dynamic and listing.ids != {} and peers != reached else "they stay"
    reached := peers
    emit PeersAre(peers)
  }

  // ---------------------------------------------------------------- what all members decide alike

  on NodelistShared(snapshot, from) {
    when snapshot.ring == installed else "of an earlier ring"
    snapshots[from] := snapshot
    decide()
  }
  on RosterIs(roster: now) {
    when roster != Some(now) else "it is as it was"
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
    if added != {} or removed != {} { emit Amend(added, removed) }
  }

  /// Files of an older version have no say.
  fn newest(): set<set<Node>> =
    { s.listing.ids for _, s in snapshots where no _, o in snapshots: o.listing.version > s.listing.version }
  /// Where there is no nodelist, every node counts as listed.
  fn listedByAll(node: Node): bool = forall ids in newest(): ids == {} or node in ids
  fn listedByNone(node: Node): bool = forall ids in newest(): ids != {} and node not in ids

  /// Only who is on this ring has been seen: a join before a node was removed does not bring it back.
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

  /// A delisting is used up with the node that it was about.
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
