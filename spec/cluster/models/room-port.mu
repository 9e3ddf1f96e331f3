/// A member's side of `cluster/models/abstract-ring`: its ring, its quorum and its fence devices.

use totem/types: Ring, Multicast, SyncDone, Regular, RenewRing, Transitional
use votequorum/messages: QuorumChanged, Settings, Tally, TieBreaker, VotesCounted, fewestVotes, listedVotes
use cluster/properties: ChangesOwed
use cluster/disruptions: ContactLost
use cluster/controller: ReadyToExit
use cluster/messages: ControllerMessage, Announce, Announced
use cluster/stacks: read
use cluster/fence-levels: Device, Level, Topology
use cluster/fencer: QueryTopology, TopologyResult, CallFenceAgent, FenceAgentResult
use cluster/models/abstract-ring: Carry, CarryOffer, Ordered, Formed, Ready, Synced, Here, Welcome, Switch, Switched,
  Disconnect, Connect, KillDaemon, Renew, JoinRing, Booted, DaemonExited, Kill, Revote, FailCall
use cluster/models/quorum-files: nodeIds, settingsFor

machine RoomPort {
  config {
    room: Node
    quorum: int
    /// The number of members that must have been in one ring before there is quorum, as with `wait_for_all`.
    all: int = 0
    /// The number of nodes, if it follows from neither of these.
    nodes: int = 0
    /// It is false in a model that breaks an assumption of the second guarantee.
    owesChanges: bool = true
    /// A quorum device votes for the ring with this node, which therefore has quorum whatever its size.
    favoured: Node? = None
    /// Half of the `nodes` have quorum if they include the highest.
    breaksTies: bool = false
    /// `last_man_standing` or `allow_downscale` is set. Neither lowers the quorum in these models.
    mayShrink: bool = false
    /// Otherwise the daemon waits for `JoinRing`.
    joinsAtStart: bool = true
    /// The fence device reports its success after a delay.
    slow: bool = false
    /// The fence device acts after a delay.
    lagging: bool = false
    /// Nodes from which `spare` works, and `switch` does not.
    unwired: set<Node> = {}
    /// `switch` can also unfence a node, which takes time.
    unfences: bool = false
    /// `switch` only isolates a machine, which keeps running. Its topology is `storageSwitch`.
    isolates: bool = false
    topology: Topology = Topology(levels: [], devices: devices)
    /// The stack has `ControllerWords`, quorum may change within a ring, and the topology comes late.
    general: bool = false
  }
  state {
    welcomed: bool = false
    complete: bool = false
    current: Ring = Ring(rep: self, seq: 0)
    /// With `general`: the latest verdict on this ring, whether `Revote` has reversed it, and the targets of the calls in flight.
    ringVerdict: QuorumChanged? = None
    isRevoted: bool = false
    fenceCalls: set<Node> = {}
    /// Within a step: a `Claimed` whose offer follows.
    heldClaim: ControllerMessage? = None
  }
  timer surveys(node: Node) = 1s
  timer switches(node: Node) = 1s
  timer tells(node: Node) = 1s

  on start {
    if config.joinsAtStart { send Here to config.room }
  }
  on JoinRing { send Here to config.room }
  on RenewRing { send Renew to config.room }
  on Welcome(boots) {
    welcomed := true
    emit Booted(boots)
  }
  on Announce(msg) {
    if not config.general { carry(msg) }
  }
  on Multicast(payload) {
    when payload is GroupMcast(_, _, body, _) and config.general else "it is no message of a controller"
    for msg in read(body) { carry(msg) }
  }
  routine carry(msg: ControllerMessage) {
    if heldClaim is Some(claim) {
      send CarryOffer(claim, offer: msg) to config.room
    } else if not msg is Claimed(_, _) {
      send Carry(msg) to config.room
    }
    heldClaim := if msg is Claimed(_, _) then Some(msg) else None
  }
  on Ordered(words, transitional) {
    when welcomed else "the input is for an earlier incarnation"
    if transitional { emit Transitional(ring: current, members: { self }) }
    for said in words { emit Announced(msg: said.msg, from: said.from) }
  }
  on Formed(ring, members, along) {
    when welcomed else "the input is for an earlier incarnation"
    emit Transitional(ring: current, members: along + { self })
    current := ring
    ringVerdict := None
    emit Regular(ring, members: members)
    send Ready(ring) to config.room
    if ring.seq == 1 { emit ChangesOwed(now: config.owesChanges) }
  }
  on Synced(members) {
    when welcomed else "the input is for an earlier incarnation"
    let votes = size(members)
    complete := complete or votes >= config.all
    let enough =
      complete and (votes >= config.quorum or winsTie(members) or exists n in members: Some(n) == config.favoured)
    announce(
      QuorumChanged(
        quorate: enough != isRevoted,
        members: members,
        total: votes,
        quorum: config.quorum,
        expected: 2 * config.quorum - 1
      )
    )
    emit SyncDone(ring: current)
  }
  fn winsTie(members: set<Node>): bool =
    config.breaksTies and 2 * size(members) == config.nodes and nodeIds[config.nodes - 1] in members
  on Revote {
    isRevoted := not isRevoted
    if ringVerdict is Some(it) { announce(it with { quorate: not it.quorate }) }
  }
  routine announce(now: QuorumChanged) {
    if config.general { ringVerdict := Some(now) }
    if now.quorate and isRevoted { emit ChangesOwed(now: false) }
    emit VotesCounted(
      tally: Tally(
        votes: { n: 1 for n in now.members },
        total: now.total,
        quorum: now.quorum,
        expected: now.expected,
        tieBreaker: tieBreaker(),
        listed: listedVotes(quorumSettings()),
        fewest: fewestVotes(quorumSettings(), config.quorum, tieBreaker(), config.mayShrink)
      )
    )
    emit QuorumChanged(now.quorate, members: now.members, total: now.total, quorum: now.quorum, expected: now.expected)
  }

  /// The file that gives this quorum.
  fn quorumSettings(): Settings {
    let count =
      if config.nodes > 0 then config.nodes
      else if config.favoured != None then config.quorum
      else max(config.all, 2 * config.quorum - 1)
    return settingsFor(count, config.quorum, config.favoured != None)
  }
  fn tieBreaker(): TieBreaker = if config.breaksTies then Highest else Off

  on QueryTopology(node) {
    if config.general {
      arm surveys(node)
    } else {
      emit TopologyResult(node, topology: config.topology)
    }
  }
  on surveys(node) { emit TopologyResult(node, topology: config.topology) }
  on FailCall(acts) {
    when fenceCalls != {} else "no call is in flight"
    let node = min(fenceCalls)
    fenceCalls := fenceCalls - { node }
    cancel tells(node)
    if not acts { cancel switches(node) }
    emit FenceAgentResult(device: "switch", node: node, done: false)
  }
  on CallFenceAgent(device, node, action) {
    if device == "switch" and config.isolates {
      if action == "on" {
        send Connect(node) to config.room
      } else {
        send Disconnect(node) to config.room
      }
    } else if device == "switch" and action != "on" and self not in config.unwired {
      if config.general { fenceCalls := fenceCalls + { node } }
      if config.lagging { arm switches(node) } else { send Switch(node) to config.room }
    } else if device == "switch" and action == "on" and config.unfences {
      arm tells(node)
    } else {
      emit FenceAgentResult(
        device: device,
        node: node,
        done: device == "foreign" and action != "list" or device == "spare" and self in config.unwired
      )
    }
  }
  on switches(node) { send Switch(node) to config.room }
  on Switched(node) {
    when welcomed else "the input is for an earlier incarnation"
    when node in fenceCalls or not config.general else "the call has failed"
    if config.slow { arm tells(node) } else { succeed(node) }
  }
  on tells(node) { succeed(node) }
  routine succeed(node: Node) {
    fenceCalls := fenceCalls - { node }
    emit FenceAgentResult(device: "switch", node: node, done: true)
  }

  on KillDaemon { end() }
  on Kill {
    if welcomed { emit ContactLost(machines: { self }) }
    end()
  }
  on ReadyToExit { end() }
  routine end() {
    when welcomed else "the input is for an earlier incarnation"
    emit DaemonExited
  }
}

/// The device `switch` works. `broken` always fails. `foreign` has no host list and is wired to another machine, which it reboots with
/// success.
const working: Device = Device(
  name: "switch",
  check: None,
  listed: Some(true),
  actions: Some({ "off", "on", "reboot" }),
  elsewhere: false,
  unfences: false
)
const devices: list<Device> = [
  working with { name: "broken" },
  working with { name: "foreign", listed: None, actions: Some({ "list" }) },
  working
]

const twoSupplies: Topology = Topology(
  levels: [Level(index: 1, selector: "", byName: true, devices: ["spare", "switch"])],
  devices: [working with { name: "spare" }, working]
)
const outdatedList: Topology = Topology(levels: [], devices: [working with { name: "foreign" }, working])
const storageSwitch: Topology = Topology(
  levels: [],
  devices: [working with { actions: Some({ "off", "on" }), unfences: true }]
)
