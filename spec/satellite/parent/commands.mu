/// Reloads and operator commands in `Parent` (satellite/parent). Both are multicast, and change the replicated table only when they are
/// delivered.

use satellite/satellite: SatelliteCommand, SatellitesReloaded, SteerSatellites, SatellitesSteered
use satellite/placement: betterParent
use satellite/command-checks: refusalOf
use satellite/messages: ParentMulticast, newEntry, parentOf, inParts

part of Parent {
  on SatellitesReloaded(satellites) in Acting {
    updateConfigured(satellites)
    announceConfiguration()
  }

  on SatellitesReloaded(satellites) in Waiting { updateConfigured(satellites) }

  on SatellitesReloaded(satellites) in Idle {
    updateConfigured(satellites)
    if reportedParents != Some(config.parents) { emit ParentMulticast(RestartSync) }
  }

  /// Stores the reloaded list of satellites, and notes those that the reload removed.
  routine updateConfigured(satellites: map<Node, list<Node>>) {
    unlisted := unlisted + keys(configured) - keys(satellites)
    configured := satellites
  }

  /// Multicasts the differences between the local configuration and the replicated table. Only a reload removes a satellite, so a
  /// parent that starts with an old file removes none.
  routine announceConfiguration() {
    unlisted := unlisted & keys(known)
    let added = { s for s, parents in configured where get(prefers, s) != Some(parents) }
    for some in inParts(added) {
      if some != {} { emit ParentMulticast(AddSatellites(configured & some)) }
    }
    if unlisted != {} { emit ParentMulticast(RemoveSatellites(unlisted)) }
    if reportedParents != Some(config.parents) { emit ParentMulticast(RestartSync) }
  }

  /// Corrects an `AddSatellites` or `RemoveSatellites` of this parent that another reload made obsolete before it was delivered.
  routine correctAnnouncement(satellites: set<Node>) {
    when satellites != {} else "the announcement is still valid"
    unlisted := unlisted + satellites - keys(configured)
    announceConfiguration()
  }

  /// Sets a satellite's preferred parents. A new satellite is added to the table and assigned.
  routine addSatellite(satellite: Node, parents: list<Node>) {
    prefers[satellite] := parents
    when get(known, satellite) == None else "it is known"
    known[satellite] := newEntry()
    assign(satellite)
  }

  /// Releases a satellite, and removes it from the table.
  routine removeSatellite(satellite: Node) {
    when get(known, satellite) is Some(_) else "the satellite was already removed"
    unassign(satellite)
    known := known - { satellite }
    prefers := prefers - { satellite }
    unlisted := unlisted - { satellite }
  }

  on SteerSatellites(request, command) in Acting {
    requests := requests + { request }
    emit ParentMulticast(ParentCommand(request, command: command))
  }

  on SteerSatellites(request) in Waiting {
    emit SatellitesSteered(request, moving: {}, refusal: Some("the ring is changing: try again"))
  }

  on SteerSatellites(request) in Idle {
    emit SatellitesSteered(request, moving: {}, refusal: Some("this partition has no quorum"))
  }

  /// Refuses all local commands that still await their delivery.
  routine abandonRequests() {
    for request in requests {
      emit SatellitesSteered(request, moving: {}, refusal: Some("the ring has changed: try again"))
    }
    requests := {}
  }

  /// Applies an operator's command on every parent. The parent that received the command answers it.
  routine applyCommand(request: int, command: SatelliteCommand, from: Node) {
    let was = known
    var refusal = refusalOf(command, known, room(), drained, keys(reports))
    if refusal == None {
      match command {
        MoveSatellite(s, parent) => if parentOf(ownerOf(s)) != Some(parent) { move(s, parent) }
        DrainParent(parent) => {
          drained := drained + { parent }
          for s, k in known {
            if parentOf(k.owner) == Some(parent) { rebalance(s) }
          }
          if exists s, k in known: k.owner is Held(_, _) and parentOf(k.owner) == Some(parent) {
            refusal := Some("the other parents have no room for all of its satellites")
          }
        }
        UndrainParent(parent) => drained := drained - { parent }
        Rebalance => for s in keys(known) { rebalance(s) }
      }
    }
    when from == self and request in requests else "the command is not awaited on this node"
    requests := requests - { request }
    emit SatellitesSteered(request, moving: { s for s, k in known where k.owner != was[s].owner }, refusal: refusal)
  }

  /// Moves a satellite to a better parent, if there is one. A satellite that is being claimed is skipped; `applyBind` moves it later if
  /// its parent is drained.
  routine rebalance(satellite: Node) { rebalanceAmong(satellite, takers()) }

  routine rebalanceAmong(satellite: Node, parents: set<Node>) {
    when not ownerOf(satellite) is Claimed(_, _) else "the satellite is being claimed"
    when parentOf(ownerOf(satellite)) is Some(holder) else "it is absent"
    when betterParent(room(), parents, prefers[satellite], holder) is Some(parent) else "there is no better parent"
    move(satellite, parent)
  }

  /// Reassigns a satellite. The old parent stops serving it, but keeps the connection until the new parent's claim succeeds or fails.
  routine move(satellite: Node, parent: Node) {
    if get(sessions, satellite) is Some(_) {
      close(satellite)
      handingOver := handingOver + { satellite }
    }
    setOwner(satellite, AssignedTo(parent))
  }
}
