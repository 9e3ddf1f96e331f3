/// The stack of most models of the controller, with its disk and an operator. `cluster/models/abstract-ring` has the ring and the fence
/// devices, and `cluster/models/agents` the resources.

use policy/ocf: taskStart
use votequorum/messages: QuorumChanged
use cluster/properties: ChangesOwed
use cluster/cleanup: CleanupRequest
use cluster/controller: Controller
use cluster/messages: Cluster, RunAgent, SubmitRequest, RequestAnswered
use cluster/executor: Executor
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/leases: Leases
use cluster/replication: Replicator, Stored, CibLoaded, SaveCib
use cluster/replication/commits: CommitStateLoaded, SaveCommitState
use cluster/revisions: CommitState
use cluster/models/cibs: cluster, redefined, unmanaged, withOption
use cluster/models/abstract-ring: Kill
use cluster/models/editor: ChangeCib, Editor, PromptDisk
use cluster/models/agents: Trials, OperationsOverlap
use cluster/models/records: Records
use cluster/inheritance: Inheritance
use cluster/models/room-port: RoomPort

/// The daemon is killed, and its disk is blank or has the previous configuration.
signal LoseDisk(blank: bool)

/// A request that an operator can make on a node. `Redefine` changes the parameters of `web`, and `Restore` returns to the
/// first ones and ends maintenance. `Lenient` turns `start-failure-is-fatal` off. `FenceFirst` fences node 1.
type OperatorRequest as "Wish" =
  | Replace
  | Redefine
  | RedefineInMaintenance
  | Restore
  | Unmanage
  | Lenient
  | Maintain
  | Resume
  | Standby
  | Shutdown
  | Cleanup
  | CleanupHere
  | Grant
  | Lease
  | Revoke
  | FenceFirst
signal Command(wish: OperatorRequest)

/// Stands in for `CibStore`. It can lose its contents, or its last write. Unlike the contract `AnyDisk`, it saves with each step.
machine FragileDisk {
  durable {
    latest: Stored? = None
    previous: Stored? = None
    latestCommit: CommitState? = None
  }
  on start {
    emit CibLoaded(stored: latest)
    if latestCommit is Some(commit) { emit CommitStateLoaded(commit) }
  }
  on SaveCommitState(commit) { latestCommit := Some(commit) }
  on SaveCib(stored) {
    previous := latest
    latest := Some(stored)
  }
  on LoseDisk(blank) {
    latest := if blank then None else previous
    if not blank { emit ChangesOwed(now: false) }
    emit Kill
  }
}

/// Submits the operator's requests, and records which of them were acknowledged.
machine Console {
  config {
    base: Cluster = cluster(false, [])
  }
  durable {
    acknowledged: set<OperatorRequest> = {}
  }
  state {
    wishes: list<OperatorRequest> = []
  }
  on Command(wish) {
    wishes := append(wishes, wish)
    let id = size(wishes)
    match wish {
      Replace => replace(config.base with { source: if self == 1 then "first" else "second" })
      Redefine => emit ChangeCib(id, change: Whole(relabelled(), changed: { "web" }))
      RedefineInMaintenance => emit ChangeCib(
        id,
        change: Whole(withOption(relabelled(), "maintenance-mode", true), changed: { "web" })
      )
      Restore => emit ChangeCib(id, change: Whole(config.base, changed: { "web" }))
      Unmanage => replace(unmanaged(config.base))
      Lenient => replace(withOption(config.base, "start-failure-is-fatal", false))
      Maintain => replace(withOption(config.base, "maintenance-mode", true))
      Resume => replace(config.base)
      Standby => emit ChangeCib(id, change: InStandby(self))
      Shutdown => emit SubmitRequest(id, order: RequestShutdown)
      Cleanup => emit SubmitRequest(id, order: CleanUp(CleanupRequest(resource: Some("web"), refresh: true)))
      CleanupHere => emit SubmitRequest(id, order: CleanUp(CleanupRequest(resource: Some("web"), node: Some(self))))
      Grant => emit SubmitRequest(id, order: SetTicket(ticket: "shop", granted: true, standby: false))
      Lease => emit SubmitRequest(id, order: LeaseTicket(ticket: "shop", validFor: 10s, standby: false))
      FenceFirst => emit SubmitRequest(id, order: Fence(node: 1, action: "reboot"))
      Revoke => emit SubmitRequest(id, order: SetTicket(ticket: "shop", granted: false, standby: false))
    }
  }
  /// Each change of parameters has its own label.
  fn relabelled(): Cluster = redefined(config.base, ["a", "b", "c", "d"][size(wishes) - 1])
  routine replace(given: Cluster) {
    emit ChangeCib(id: size(wishes), change: Whole(given, changed: {}))
  }
  on RequestAnswered(id, done) {
    if done and id > 0 { acknowledged := acknowledged + { wishes[id - 1] } }
  }
}

stack Controlled = RoomPort, FragileDisk, PromptDisk, Editor, Replicator, Leases, FenceScheduler, Fencer, Records,
  Inheritance, Controller, Executor, Trials, Console

monitor ExecutorRules {
  state {
    quorate: set<Node> = {}
  }
  on QuorumChanged(quorate: now) at node {
    quorate := if now then quorate + { node } else quorate - { node }
  }
  on RunAgent(job) at node { assert withQuorum: job.task != taskStart or node in quorate }
  on OperationsOverlap at node { assert oneAtATime: false }
}
