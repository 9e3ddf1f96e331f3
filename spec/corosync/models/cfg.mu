/// The cfg service with clients that ask, reply, stay silent and disconnect in any order.

use totem/types: Multicast, Deliver, Regular
use corosync/cfg: Cfg, ShutdownMode, AskKill, AskReload, AskShutdown, ReplyToShutdown, CfgAnswered, TrackShutdowns,
  UntrackShutdowns, CfgClientGone, KillOrdered, ReloadOrdered, ShutdownOrdered

/// A client's next action. Clients are synchronous: one that waits for an answer can only disconnect.
type CfgAction as "CfgDeed" = Tracks | Untracks | Agrees | Refuses | Disconnects | Proposes | Forces | Reloads
signal ClientActs(client: int, deed: CfgAction)
signal OperatorKills(node: Node)

/// The clients of one node and their observations. The properties rely on these, not on the state of `Cfg`.
machine CfgClients {
  state {
    gone: set<int> = {}
    tracking: set<int> = {}
    /// The clients that wait for the answer to a shutdown, and those that wait for a reload.
    proposers: map<int, ShutdownMode> = {}
    reloading: set<int> = {}
    /// The clients that have agreed since the current proposal was opened.
    agreed: set<int> = {}
    granted: bool = false
    overruled: bool = false
    vetoed: bool = false
    misdirected: bool = false
    stopped: bool = false
    view: set<Node> = {}
    /// Members that the operator of this node has asked to kill.
    targets: set<Node> = {}
    killers: set<Node> = {}
  }

  on ClientActs(client, deed) {
    when client not in gone else "its number is not used again"
    when deed == Disconnects or client not in keys(proposers) + reloading else "it waits"
    match deed {
      Tracks => {
        tracking := tracking + { client }
        emit TrackShutdowns(client)
      }
      Untracks => {
        tracking := tracking - { client }
        emit UntrackShutdowns(client)
      }
      Agrees => {
        agreed := agreed + { client }
        emit ReplyToShutdown(client, agrees: true)
      }
      Refuses => emit ReplyToShutdown(client, agrees: false)
      Disconnects => {
        gone := gone + { client }
        tracking := tracking - { client }
        proposers := proposers - { client }
        emit CfgClientGone(client)
      }
      Proposes => propose(client, Vetoable)
      Forces => propose(client, Regardless)
      Reloads => {
        reloading := reloading + { client }
        emit AskReload(client)
      }
    }
  }
  routine propose(client: int, mode: ShutdownMode) {
    if proposers == {} { agreed := {} }
    proposers[client] := mode
    emit AskShutdown(client, mode, timeout: 5s)
  }

  on CfgAnswered(client, call, result) {
    when call == ShutdownCall else "only shutdowns are followed"
    if client not in proposers {
      misdirected := true
    } else if result == CfgOk {
      granted := true
      if proposers[client] == Vetoable and not tracking - { client } subset agreed {
        overruled := true
      }
    } else if result == Vetoed {
      vetoed := true
      if proposers[client] == Regardless { misdirected := true }
    }
    proposers := proposers - { client }
  }
  on ShutdownOrdered { stopped := true }
  on ReloadOrdered(from, client) {
    when client is Some(one) else "another node asked"
    if one not in reloading or from != self { misdirected := true }
    reloading := reloading - { one }
  }

  on Regular(members) { view := members }
  on OperatorKills(node) {
    if node in view { targets := targets + { node } }
    emit AskKill(client: 0, node, reason: "")
  }
  on KillOrdered(from) { killers := killers + { from } }
}

stack CfgServed = Cfg, CfgClients

/// Three clients of one node.
model CfgShutdown {
  nodes 1 of CfgServed
  world {
    views Regular, Multicast, Deliver
    operator ClientActs(client in 1 .. 3, deed in {
      Tracks,
      Untracks,
      Agrees,
      Refuses,
      Disconnects,
      Proposes,
      Forces
    }) at any node
  }
  /// A shutdown that can be vetoed is granted only if every other tracker has agreed to it.
  always vetoHolds: forall n in nodes: not n.overruled
  always rightAnswer: forall n in nodes: not n.misdirected
  always onlyIfGranted: forall n in nodes: n.stopped implies n.granted
  /// A client waits only for a proposal that is open.
  always answered: forall n in nodes: n.proposers != {} implies n.proposal != None
  sometimes vetoes: exists n in nodes: n.vetoed
  sometimes stops: exists n in nodes: n.stopped and n.tracking != {}
  expect holds
}

/// Kills, reloads and shutdowns on a ring that splits.
model CfgRing {
  nodes 3 of CfgServed
  world {
    views Regular, Multicast, Deliver
    partitions <= 1
    operator OperatorKills(node in { 1, 3 }) at any node <= 1
    operator ClientActs(client in { 1 }, deed in { Proposes, Reloads }) at any node <= 2
  }
  /// A node is killed only by one that had it as a member, and meant it.
  always onlyTheTarget: forall a, b in nodes: b.id in a.killers implies a.id in b.targets
  always onlyMembers: forall n in nodes: n.killing subset n.targets
  always onlyIfGranted: forall n in nodes: n.stopped implies n.granted
  always rightAnswer: forall n in nodes: not n.misdirected
  always reloadsAnswered: forall n in nodes: n.reloading == toSet(n.reloaders)
  sometimes kills: exists n in nodes: n.killers - { n.id } != {}
  expect holds
}
