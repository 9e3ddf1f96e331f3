/// corosync's cfg service. An operator reloads the configuration on all members, kills a member, or shuts this node down if its clients
/// agree. The *host* is the daemon that runs this machine. It gives each client a unique number, and handles files, keys and its own exit.
///
/// Messages. Members multicast `ReloadConfig`, `KillNode` and `ShutdownNode`. Only members that run corosync itself send
/// `ActivateCrypto`. The delivery of these messages produces the `…Ordered` signals, which are commands to the host.
///
/// In a normal shutdown, a client sends `AskShutdown`, and each tracker (a client that asked to be consulted) receives
/// `ShutdownProposed`. When all have agreed, the node multicasts `ShutdownNode`, and emits `ShutdownOrdered` on its delivery.
///
/// Invariants (corosync/models/cfg): a vetoable shutdown needs the consent of every other tracker (`vetoHolds`, in `CfgShutdown`), a
/// kill hits only its target (`onlyTheTarget`, in `CfgRing`), and answers reach the client that asked (`rightAnswer`, in both).

use totem/types: Multicast, Deliver, Regular
use totem/sync: Hold
use corosync/config-version: cmapService

/// The modes of corosync_cfg_try_shutdown(3). Trackers can veto a `Vetoable` shutdown, are asked but cannot veto with `Regardless`, and
/// are not asked with `Immediate`.
type ShutdownMode = Vetoable | Regardless | Immediate

type CfgCall = KillCall | ReloadCall | ShutdownCall | ReplyCall
type CfgResult = CfgOk | NoSuchMember | TooManyReloads | ReloadRejected | Vetoed | AlreadyProposed | NothingProposed

/// From a client. Each is answered once, unless the client disconnects first.
signal AskKill(client: int, node: Node, reason: text)
signal AskReload(client: int)
signal AskShutdown(client: int, mode: ShutdownMode, timeout: duration)
signal ReplyToShutdown(client: int, agrees: bool)
signal CfgAnswered(client: int, call: CfgCall, result: CfgResult)

/// From a client: start or stop consulting it before a shutdown. `CfgClientGone` reports that it has disconnected.
signal TrackShutdowns(client: int)
signal UntrackShutdowns(client: int)
signal CfgClientGone(client: int)
/// To a tracker.
signal ShutdownProposed(client: int, mode: ShutdownMode)

/// To the host: reload the configuration. The host answers with `ReloadEnded` if a local client waits for the result.
signal ReloadOrdered(from: Node, client: int?)
signal ReloadEnded(client: int, succeeded: bool)
/// To the host: encrypt with the key that the last reload read.
signal KeyChangeOrdered
/// To the host: exit at once, without leaving the ring, so that the others treat this node as lost.
signal KillOrdered(from: Node, reason: text)
/// To the host: stop as on SIGTERM.
signal ShutdownOrdered
/// To the operator.
signal ShutdownAnnounced(node: Node)
signal ShutdownVetoed(refused: int, silent: int)

/// A shutdown that waits for the replies of the `silent` trackers.
type ShutdownProposal = { client: int, mode: ShutdownMode, silent: set<int>, refused: set<int> }

/// The limit on this node's undelivered reload requests, which would otherwise accumulate while no ring is installed.
const mostReloads: int = 16

machine Cfg {
  config {
    /// `totem.config_version` at the start, or 0 if the file has none. See `corosync/config-version`.
    configVersion: int = 0
  }
  state {
    joined: set<Node> = {}
    trackers: set<int> = {}
    proposal: ShutdownProposal? = None
    /// The requests that this node has multicast and not yet delivered: a shutdown, kills of these nodes, and reloads for these
    /// clients.
    departing: bool = false
    killing: set<Node> = {}
    reloaders: list<int> = []
  }
  timer replies = 5s

  on Regular(members) {
    joined := members
    if admission == Refused { emit Hold(service: cmapService) }
  }

  include corosync/config-version

  on Deliver(payload, from: peer) {
    match payload {
      KillNode(node, reason) => {
        if peer == self { killing := killing - { node } }
        if node == self { emit KillOrdered(from: peer, reason: reason) }
      }
      ShutdownNode => {
        emit ShutdownAnnounced(node: peer)
        if peer == self { emit ShutdownOrdered }
      }
      ReloadConfig => {
        // A node's own messages are delivered in the order in which it sent them.
        emit ReloadOrdered(from: peer, client: if peer == self then first(reloaders) else None)
        if peer == self { reloaders := drop(reloaders, 1) }
      }
      ActivateCrypto => emit KeyChangeOrdered
      ConfigVersion(version, reloaded) where not reloaded => compareVersion(peer, version)
      _ => ignore "of another service"
    }
  }

  on AskKill(client, node, reason) {
    emit CfgAnswered(client, call: KillCall, result: if node in joined then CfgOk else NoSuchMember)
    when node in joined else "the node is not a member, and the kill would hit it when it joins"
    when node not in killing else "its kill is under way"
    killing := killing + { node }
    emit Multicast(payload: KillNode(node, reason))
  }

  on AskReload(client) {
    if size(reloaders) < mostReloads {
      reloaders := append(reloaders, client)
      emit Multicast(payload: ReloadConfig)
    } else {
      emit CfgAnswered(client, call: ReloadCall, result: TooManyReloads)
    }
  }
  on ReloadEnded(client, succeeded) {
    emit CfgAnswered(client, call: ReloadCall, result: if succeeded then CfgOk else ReloadRejected)
  }

  // ---------------------------------------------------------------- shutdown

  on AskShutdown(client, mode, timeout) {
    if mode == Immediate {
      depart(client)
    } else if proposal != None {
      emit CfgAnswered(client, call: ShutdownCall, result: AlreadyProposed)
    } else {
      let asked = trackers - { client }
      for tracker in asked { emit ShutdownProposed(client: tracker, mode) }
      arm replies for timeout
      review(ShutdownProposal(client, mode, silent: asked, refused: {}))
    }
  }

  on TrackShutdowns(client) {
    when client not in trackers else "it tracks already"
    trackers := trackers + { client }
    when proposal is Some(open) and open.client != client else "no other client has proposed a shutdown"
    proposal := Some(open with { silent: open.silent + { client } })
    emit ShutdownProposed(client, mode: open.mode)
  }

  /// Unlike in corosync, only a tracker's first reply counts: a second one cannot stand in for another tracker's.
  on ReplyToShutdown(client, agrees) {
    emit CfgAnswered(client, call: ReplyCall, result: if proposal == None then NothingProposed else CfgOk)
    when proposal is Some(open) and client in open.silent else "it was not asked, or has replied"
    let refused = if agrees then open.refused else open.refused + { client }
    review(open with { silent: open.silent - { client }, refused: refused })
  }

  on UntrackShutdowns(client) { untrack(client) }
  on CfgClientGone(client) {
    match proposal {
      Some(open) where open.client == client => withdraw()
      _ => ignore "it has proposed nothing"
    }
    untrack(client)
  }

  /// A client that stops tracking has no objection, even if it had refused.
  routine untrack(client: int) {
    trackers := trackers - { client }
    when proposal is Some(open) else "no decision is pending"
    review(open with { silent: open.silent - { client }, refused: open.refused - { client } })
  }

  /// A tracker that does not reply in time counts as a veto.
  on replies {
    when proposal is Some(open) else "it is cancelled with the proposal"
    decide(open)
  }

  /// Stores the proposal, and decides it once every tracker has replied.
  routine review(open: ShutdownProposal) {
    proposal := Some(open)
    if open.silent == {} { decide(open) }
  }

  routine decide(open: ShutdownProposal) {
    withdraw()
    if open.mode == Regardless or open.refused + open.silent == {} {
      depart(open.client)
    } else {
      emit ShutdownVetoed(refused: size(open.refused), silent: size(open.silent))
      emit CfgAnswered(client: open.client, call: ShutdownCall, result: Vetoed)
    }
  }

  routine withdraw() {
    proposal := None
    cancel replies
  }

  /// Multicasts `ShutdownNode`. The node stops only when that message is delivered, so that the other members can log why it leaves.
  routine depart(client: int) {
    emit CfgAnswered(client, call: ShutdownCall, result: CfgOk)
    when not departing else "it is announced already"
    departing := true
    emit Multicast(payload: ShutdownNode)
  }
}
