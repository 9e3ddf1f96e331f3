/// Votequorum against any client: each request of votequorum(3) at any member, with the answer and the effect that it documents.

use totem/sync: Sync
use totem/types: Deliver, Flag, Leave, Multicast, Regular, Ring
use votequorum/messages: Answer, Answered, CancelWaitForAll, Device, GetInfo, Info, NodeListChanged, deviceFlags,
  PollDevice, RegisterDevice, Reload, RenameDevice, SetDeviceVotes, SetExpectedVotes, SetMasterWins, SetNodeVotes,
  Settings, ShutDown, UnregisterDevice
use votequorum/votequorum: Votequorum
use votequorum/models/conf: Formed
use votequorum/models/contracts/quorum: QuorumContract

type VoteCall =
  | SetsExpected(votes: int)
  | SetsVotes(node: Node, votes: int)
  | SetsDeviceVotes(votes: int)
  | Registers(name: text)
  | Unregisters(name: text)
  | Renames(old: text, new: text)
  | Polls(name: text, casts: bool, isCurrent: bool)
  | LetsMasterWin(name: text)
  | Reloads(votes: map<Node, int>, expected: int?, twoNode: bool, hasDevice: bool)
  | EndsWait
  | Stops
signal MakeCall(call: VoteCall)
signal Calling(call: VoteCall)

const oneVote: Device = Device(votes: Some(1), timeout: 10s, syncTimeout: 30s)

/// Makes the call between two queries of its own node. The second query sees only what has happened before any delivery.
machine VoteClient {
  state {
    present: Ring = Ring(rep: self, seq: 0)
    prior: Info? = None
    answers: list<Answer> = []
    mayExit: bool = false
  }
  on Regular(ring) { present := ring }
  on Info as info { prior := Some(info) }
  on Answered(answer) { answers := append(answers, answer) }
  on Leave { mayExit := true }
  on MakeCall(call) {
    answers := []
    emit Calling(call)
    emit GetInfo(about: None)
    match call {
      SetsExpected(votes) => emit SetExpectedVotes(expected: votes)
      SetsVotes(node, votes) => emit SetNodeVotes(node, votes)
      SetsDeviceVotes(votes) => emit SetDeviceVotes(votes)
      Registers(name) => emit RegisterDevice(name)
      Unregisters(name) => emit UnregisterDevice(name)
      Renames(old, new) => emit RenameDevice(old, new)
      Polls(name, casts, isCurrent) => emit PollDevice(
        name,
        casts,
        if isCurrent then present else present with { seq: -1 }
      )
      LetsMasterWin(name) => emit SetMasterWins(name, true)
      Reloads(votes, expected, twoNode, hasDevice) => emit Reload(
        Settings(votes, expected, twoNode, if hasDevice then Some(oneVote) else None),
        true
      )
      EndsWait => emit CancelWaitForAll
      Stops => emit ShutDown
    }
  }
}

stack VoteClients = Sync, Votequorum, VoteClient

/// The call of the latest step, until a timer or a new ring changes the state.
monitor LatestCall {
  state {
    caller: Node? = None
    call: VoteCall = EndsWait
  }
  on Calling(call: made) at node {
    caller := Some(node)
    call := made
  }
  on NodeListChanged at node { caller := None }
  on crash at node { caller := None }
}

/// The answer that the manual gives a call, where that depends only on what the client could query.
fn documented(call: VoteCall, before: Info): Answer? {
  let isRegistered = DeviceRegistered in before.flags
  return match call {
    Registers(name) =>
      Some(if name == "" then InvalidParameter else if before.deviceName ?? name == name then Ok else Exists)
    Unregisters(name) => Some(forDevice(name, before))
    Renames(old, new) => Some(if isRegistered and new == "" then InvalidParameter else forDevice(old, before))
    Polls(name, _, isCurrent) => Some(if isRegistered and not isCurrent then WrongRing else forDevice(name, before))
    LetsMasterWin(name) => Some(forDevice(name, before))
    SetsExpected(votes) where before.twoNode => if votes < max(1, before.total) then Some(InvalidParameter) else None
    SetsExpected(votes) =>
      Some(
        if votes < max(1, before.total) or before.quorate and 2 * before.total <= votes then InvalidParameter else Ok
      )
    SetsVotes(_, votes) where votes < 0 => None
    SetsDeviceVotes(votes) where votes < 0 => Some(InvalidParameter)
    Reloads(votes, expected, _, _) => Some(if votes == {} and expected == None then InvalidParameter else Ok)
    _ => None
  }
}
fn forDevice(name: text, before: Info): Answer =
  if DeviceRegistered not in before.flags then NotExist
  else if before.deviceName == Some(name) then Ok
  else InvalidParameter

fn flagsOf(n: VoteClients, about: Node): set<Flag> = n.known[about].flags

/// What an accepted call of `caller` has done at the member `n` of its ring. As in corosync, a device that is renamed in one partition
/// keeps its old name in the other.
fn hasEffect(call: VoteCall, caller: VoteClients, n: VoteClients): bool = match call {
  SetsExpected(votes) =>
    n.known[n.id].expected == max(votes, sum([s.votes for _, s in n.known where s.member]) + n.deviceVotes)
  SetsVotes(node, votes) => node not in n.known or n.known[node].votes == votes
  SetsDeviceVotes(votes) => n.deviceVotes == votes
  Registers(name) =>
    caller.deviceName == Some(name) and n.deviceName != None and DeviceRegistered in flagsOf(n, caller.id)
  Unregisters(_) => not flagsOf(n, caller.id) meets { DeviceRegistered, DeviceAlive, DeviceCastsVote, DeviceMasterWins }
  Renames(old, new) => caller.deviceName == Some(new) and n.deviceName != Some(old)
  Polls(_, casts, _) => DeviceAlive in flagsOf(n, caller.id) and (DeviceCastsVote in flagsOf(n, caller.id)) == casts
  LetsMasterWin(_) => caller.masterWins and DeviceMasterWins in flagsOf(n, caller.id)
  Reloads(votes, _, _, _) => caller.settings.votes == votes and n.known[caller.id].votes == get(votes, caller.id) ?? 1
  _ => true
}

fn isUnchanged(n: VoteClients, before: Info): bool =
  n.known[n.id].votes == before.votes
    and n.known[n.id].flags == before.flags
    and n.deviceVotes == before.deviceVotes
    and n.deviceName == before.deviceName
    and n.quorate == before.quorate

fn callers(all: list<VoteClients>, caller: Node?): list<VoteClients> =
  [n for n in all where Some(n.id) == caller and not n.syncing]

base model CallRules {
  nodes 2 of VoteClients { Votequorum { votes: { n: 1 for n in nodes }, steadyDevice: true } }
  world {
    views Regular, Multicast, Deliver
  }
  monitors Formed, QuorumContract, LatestCall
  always answeredOnce:
    forall n in callers(alive, LatestCall.caller):
      size(n.answers) == (if LatestCall.call in { EndsWait, Stops } then 0 else 1)
  always answeredAsDocumented:
    forall n in callers(alive, LatestCall.caller):
      n.answers == [Access] and not n.operable
        or if n.prior is Some(it) and documented(LatestCall.call, it) != None
          then first(n.answers) == documented(LatestCall.call, it)
        else true
  always acceptedHasEffect:
    forall c in callers(alive, LatestCall.caller), n in alive:
      c.answers == [Ok] and n.id in c.current implies hasEffect(LatestCall.call, c, n)
  always refusedHasNone:
    forall n in callers(alive, LatestCall.caller):
      if n.prior is Some(it) and n.answers != [] and n.answers != [Ok] then isUnchanged(n, it) else true
  always stopLeaves: forall n in callers(alive, LatestCall.caller): LatestCall.call != Stops or n.mayExit
  always waitEnds:
    forall n in callers(alive, LatestCall.caller): LatestCall.call != EndsWait or n.quorate == (n.total >= n.quorum)
  always toldTruly: forall n in alive: n.syncing or get(QuorumContract.verdicts, n.id) ?? false == n.quorate
  always flagsAreShared:
    forall a, b in alive:
      a.syncing or b.id not in a.current or flagsOf(a, b.id) & deviceFlags == flagsOf(b, b.id) & deviceFlags
  always infoIsTrue:
    forall n in alive:
      if n.prior is Some(it) then it.node == n.id and it.total >= it.votes and it.highestExpected >= it.expected
      else true
}

/// Any three calls about a device.
model DeviceCalls of CallRules {
  nodes { Votequorum { device: Some(oneVote) } }
  world {
    partitions <= 1
    operator MakeCall(call in {
      Registers("q"),
      Registers("r"),
      Registers(""),
      Unregisters("q"),
      Unregisters("r"),
      Renames("q", "r"),
      Renames("r", ""),
      Polls("q", true, true),
      Polls("q", false, true),
      Polls("r", true, false),
      LetsMasterWin("q"),
      SetsDeviceVotes(-1),
      SetsDeviceVotes(2)
    }) at any node <= 3
  }
  expect holds
}

/// Any two calls about votes, at three members that wait for all.
model VoteCalls of CallRules {
  nodes 3 { Votequorum { waitForAll: Some(true) } }
  world {
    crashes <= 1
    operator MakeCall(call in {
      SetsExpected(0),
      SetsExpected(2),
      SetsExpected(3),
      SetsExpected(4),
      SetsExpected(6),
      SetsVotes(1, 0),
      SetsVotes(3, 2),
      SetsVotes(2, -1),
      SetsVotes(9, 1),
      Reloads({}, None, false, false),
      Reloads({ 1: 2, 2: 1 }, None, false, false),
      Reloads({}, Some(3), false, false),
      Reloads({ 1: 1, 2: 1 }, None, true, true),
      Reloads({ 1: 1, 2: 1 }, None, false, true),
      Registers("q"),
      EndsWait,
      Stops
    }) at { 1, 2 } <= 2
  }
  always onlyUsableDevice: forall n in alive: n.operable == (n.settings.device == None or not n.settings.twoNode)
  expect holds
}
