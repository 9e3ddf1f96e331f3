/// The fencer of node 1, and node 2, which leaves and returns. Level 1 is its management board, level 2 its two power supplies.

use types: Ring, Regular
use cluster/fence-levels: Level, Topology
use models/cluster-world: working
use cluster/fencer: Fencer, Request, FencingWanted, FencingOver, Rejoined, Survey, Surveyed, Shoot, Shot

/// Choices of the world: the node leaves the ring or is back; the call that is under way fails.
signal Flap
signal Refuse

machine Switches {
  state {
    away: bool = false
    /// It has been without power since it was last on the ring.
    dead: bool = false
    off: set<text> = {}
    /// The device that was called last, and whether it did what it was told.
    called: text = ""
    worked: bool = false
    believed: bool = false
  }
  timer acts(action: text) = 1s
  timer answers = 1s

  on start { install() }
  on Flap {
    // A member that loses its power leaves the ring, and is still off.
    let restarted = dead
    away := not away
    dead := dead and away
    believed := false
    off := {}
    install()
    if not away { emit Rejoined(node: 2, restarted: restarted) }
  }
  routine install() {
    emit Regular(ring: Ring(rep: self, seq: 1), members: if away then { 1 } else { 1, 2 })
    if away {
      emit FencingWanted(
        node: 2,
        request: Request(name: "b", action: "reboot", timeout: 1_000, delay: 5_000, barred: {}, succeeded: {})
      )
    }
  }
  on Survey(node) {
    let board = Level(index: 1, selector: "b", byName: true, devices: ["board"])
    let levels = [board with { index: 2, devices: ["left", "right"] }, board]
    emit Surveyed(
      node,
      topology: Topology(levels: levels, devices: [working with { name: d } for d in ["left", "right", "board"]])
    )
  }

  on Shoot(device, action) {
    called := device
    worked := true
    arm acts(action)
  }
  on Refuse { worked := false }
  on acts(action) {
    if worked {
      off := if action == "off" then off + { called } else off - { called }
      dead := dead or called == "board" or off == { "left", "right" }
    }
    arm answers
  }
  on answers { emit Shot(device: called, node: 2, done: worked) }
  on FencingOver(done) { believed := done }
}

stack Fencers = Fencer, Switches

monitor Levels {
  state {
    boardFailed: bool = false
  }
  on Shot(device, done) at node {
    if device == "board" { boardFailed := not done }
  }
  on Shoot(device) at node { assert lowestFirst: device == "board" or boardFailed }
}

model FencerLevels {
  nodes 1 of Fencers
  world {
    operator Flap at any node <= 3
    operator Refuse at any node <= 3
  }
  monitors Levels
  always reallyFenced: 1.believed implies 1.dead
  sometimes afterRejoining: 1.believed and not 1.away
  sometimes bySupplies: 1.believed and 1.called == "right" and 1.off == {}
  sometimes staysOff: 1.believed and 1.off == { "left", "right" }
  expect holds, distinct 868
}
