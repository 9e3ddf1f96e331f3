/// Node 1 fences node 2, which leaves and rejoins the ring. Level 1 is the target's management board, and level 2 its two power
/// supplies.

use totem/types: Ring, Regular
use cluster/properties: FencedIsOff, Isolated, PoweredOff, PoweredOn, Reconnected
use cluster/fence-levels: Device, Level, Topology
use cluster/fencer: Fencer, Request, FencingWanted, FencingOver, Rejoined, QueryTopology, TopologyResult,
  CallFenceAgent, CallRevoked, FenceAgentResult, RebootBegan, RebootSettled, SwitchedOffLate, TargetRuns
use cluster/models/room-port: working

/// Environment inputs. `Flap`: the target leaves the ring or rejoins it. `Refuse`: the device call in progress fails.
signal Flap
signal Refuse

machine Switches {
  state {
    away: bool = false
    /// The target has lost its power since it could last start a resource.
    dead: bool = false
    /// The controller starts nothing on a target that has restarted.
    held: bool = false
    returned: bool = false
    off: set<text> = {}
    /// The device that was called last. `worked` records whether that call succeeds.
    called: text = ""
    worked: bool = false
    believed: bool = false
  }
  timer acts(action: text) = 1s
  timer answers = 1s
  timer replies = 1s

  fn aboutToReboot(): bool = armed(acts("reboot"))

  on start { install() }
  on Flap {
    // A member that loses its power leaves the ring, and is still off.
    let restarted = dead
    away := not away
    dead := dead and (away or held)
    returned := restarted and not away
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
  on QueryTopology(node) {
    let board = Level(index: 1, selector: "b", byName: true, devices: ["board"])
    let levels = [board with { index: 2, devices: ["left", "right"] }, board]
    emit TopologyResult(
      node,
      topology: Topology(levels: levels, devices: [working with { name: d } for d in ["left", "right", "board"]])
    )
  }

  on CallFenceAgent(device, action) {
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
  on answers { emit FenceAgentResult(device: called, node: 2, done: worked) }
  on RebootBegan { held := true }
  on RebootSettled {
    held := false
    if returned { dead := false }
  }
  on SwitchedOffLate { arm replies }
  on replies { emit TargetRuns(node: 2) }
  on FencingOver(done) { believed := done }
}

stack Fencers = Fencer, Switches

monitor Levels {
  state {
    boardFailed: bool = false
  }
  on FenceAgentResult(device, done) at node {
    if device == "board" { boardFailed := not done }
  }
  on CallFenceAgent(device) at node { assert lowestFirst: device == "board" or boardFailed }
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
  expect holds
}

/// A device that waits for its delay before it acts.
machine DelayedBoard {
  state {
    revoked: bool = false
  }
  on CallFenceAgent { revoked := false }
  on CallRevoked {
    revoked := true
    emit Refuse
  }
}

stack DelayedFencers = Fencer, Switches, DelayedBoard

/// A target that returns during the delay of its device is not rebooted.
model FencerDelayed {
  nodes 1 of DelayedFencers
  world {
    operator Flap at any node <= 3
  }
  always sparesMember: not 1.away and 1.aboutToReboot implies not 1.worked
  always reallyFenced: 1.believed implies 1.dead
  sometimes spared: 1.revoked
  expect holds
}

// ---------------------------------------------------------------- two fencers of one target

/// A call of a power switch, and its answer.
message SwitchSupply(device: text, action: text)
message SupplySwitched(device: text)

/// Node 3, which runs while at least one of its two supplies has power.
machine Supplies {
  state {
    unpowered: set<text> = {}
  }
  on SwitchSupply(device, action) from peer {
    unpowered := if action == "off" then unpowered + { device } else unpowered - { device }
    if unpowered == { "left", "right" } {
      emit PoweredOff(machine: self)
    } else {
      emit PoweredOn(machine: self)
    }
    send SupplySwitched(device) to peer
  }
}

/// Environment inputs. `TakeTurn`: this fencer gets its turn. `Merge`: a new ring that includes the target makes its attempt void.
signal TakeTurn
signal Merge

machine SupplyClient {
  on TakeTurn {
    let request = Request(name: "c", action: "reboot", timeout: 1_000, delay: 0, barred: {}, succeeded: {})
    emit FencingWanted(node: 3, request: request)
  }
  on Merge { emit Regular(ring: Ring(rep: 1, seq: 1), members: { 1, 2, 3 }) }
  on QueryTopology(node) {
    let level = Level(index: 1, selector: "c", byName: true, devices: ["left", "right"])
    emit TopologyResult(
      node,
      topology: Topology(levels: [level], devices: [working with { name: d } for d in level.devices])
    )
  }
  on CallFenceAgent(device, action) { send SwitchSupply(device, action: action) to 3 }
  on SupplySwitched(device) { emit FenceAgentResult(device: device, node: 3, done: true) }
}

stack SupplyFencers = Fencer, SupplyClient
stack SuppliedNode = Supplies

/// An attempt outlasts its ring, so two nodes can fence one target at the same time, even from different partitions. One fencer's `on`
/// must not fall between the other's two `off` calls while the target has power. These fencers ask for no consent, which
/// is safe for two attempts.
model FencersOverlap {
  nodes fencers: 2 of SupplyFencers
  nodes target: 1 of SuppliedNode
  world {
    links stream
    operator TakeTurn at fencers <= 2
    operator Merge at fencers <= 2
  }
  monitors FencedIsOff
  sometimes bothFence: forall n in fencers: n.attempts != {}
  expect holds
}

// ---------------------------------------------------------------- the abilities of devices

/// `Supply` is a power switch. The others are storage switches, each of which shows in another way that it must stay off.
type Ability = Supply | Provides | Automatic | OnTarget | LacksOn | RebootsByOff | NoMetadata

fn deviceWith(name: text, ability: Ability): Device {
  let device = working with { name: name }
  return match ability {
    Supply => device
    Provides => device with { unfences: true }
    Automatic => device with { automatic: true }
    OnTarget => device with { onTarget: Some({ "on" }) }
    LacksOn => device with { actions: Some({ "off" }) }
    RebootsByOff => device with { remapped: Some({ "reboot": "off" }) }
    NoMetadata => device with { actions: None }
  }
}
const fabricAbilities: set<Ability> = { Provides, Automatic, OnTarget, LacksOn, RebootsByOff, NoMetadata }

/// Environment input: node 2 has two paths to its storage, and its level may also have a switch for one of its two power supplies.
signal Wire(left: Ability, right: Ability, supply: bool)

machine Fabric {
  state {
    level: list<Device> = []
    closed: set<text> = {}
    failing: bool = false
  }
  timer switches(device: text, action: text) = 1s

  on Wire(left, right, supply) {
    level :=
      [deviceWith("left", left), deviceWith("right", right)] + (if supply then [deviceWith("supply", Supply)] else [])
  }
  on TakeTurn {
    emit FencingWanted(
      node: 2,
      request: Request(name: "b", action: "reboot", timeout: 1_000, delay: 0, barred: {}, succeeded: {})
    )
  }
  on QueryTopology(node) {
    let levels = [Level(index: 1, selector: "b", byName: true, devices: [d.name for d in level])]
    emit TopologyResult(node, topology: Topology(levels: levels, devices: level))
  }
  on CallFenceAgent(device, action) { arm switches(device, action) }
  on Refuse { failing := true }
  on switches(device, action) {
    if not failing {
      closed := if action == "off" then closed + { device } else closed - { device }
    }
    if { "left", "right" } subset closed {
      emit Isolated(machine: 2)
    } else {
      emit Reconnected(machine: 2, clean: false)
    }
    emit FenceAgentResult(device: device, node: 2, done: not failing)
    failing := false
  }
}

stack FabricFencers = Fencer, Fabric

/// A frozen node is fenced twice through a level with storage switches of any two kinds, and never gets its storage back.
model FencerAbilities {
  nodes 1 of FabricFencers
  world {
    initially Wire(left in fabricAbilities, right in fabricAbilities, supply in { true, false }) at any node
    operator TakeTurn at any node <= 2
    operator Refuse at any node <= 1
  }
  monitors FencedIsOff
  sometimes restoresSupply: FencedIsOff.confined == { 2 } and size(1.level) == 3 and "supply" not in 1.closed
  expect holds
}
