/// What waits for a save, and what does not. The scenarios play the disk and the other members.

use totem/saves: AwaitSave
use totem/types: Ring
use votequorum/messages: QuorumChanged, Tally
use cluster/authority: unchallenged
use cluster/controller: Controller
use cluster/executor: Executor
use cluster/leases: LeaseExpired
use cluster/messages: Announce, ControllerMessage, RequestAnswered, StateAge, noKnowledge
use cluster/peers: Absence, isClean
use cluster/replication: CibStore, Replicator
use cluster/replication/storage: isQuorumOf
use cluster/scenarios/controller-rules: newcomer
use cluster/revisions: CommitState, Revision
use cluster/models/cibs: bare
use cluster/models/scripted: Loopback, ScriptedServices, firstRing, nextRing
use cluster/models/agents: Trials

stack DisklessController = Loopback, Controller, Executor, Trials
model SavingController {
  nodes 1 of DisklessController { Controller { initial: bare(3) } }
}
stack DisklessReplicator = Loopback, CibStore, Replicator
model SavingReplicator {
  nodes 1 of DisklessReplicator
}

fn hasReport(all: list<Announce>): bool = exists one in all: one.msg is StatusReport(_, _, _)

scenario "a ring that lacks a node waits for the save of a newcomer, but not for that of a loss" on SavingController {
  run QuorumChanged(true, { 1, 2 }, 2, 2, 3) at 1
  run Regular(firstRing, { 1, 2 }) at 1
  run Synchronized(bare(3), {}, unchallenged) at 1
  expect emitted(AwaitSave) == [AwaitSave("Controller", firstRing.seq)] and not hasReport(emitted(Announce))
  expect get(1.seen, 2) == Some(firstRing.seq)
  run SaveEnded("CibStore", firstRing.seq, true) at 1
  expect not hasReport(emitted(Announce))
  run SaveEnded("Controller", firstRing.seq, true) at 1
  expect hasReport(emitted(Announce))
  run Transitional(nextRing, { 1 }) at 1
  run Regular(nextRing, { 1 }) at 1
  run Synchronized(bare(3), {}, unchallenged) at 1
  expect emitted(AwaitSave) == [] and hasReport(emitted(Announce))
}

scenario "a whole ring acts at once, and the next one waits for the save that it has begun" on SavingController {
  run QuorumChanged(true, { 1, 2, 3 }, 3, 2, 3) at 1
  run Regular(firstRing, { 1, 2, 3 }) at 1
  run Synchronized(bare(3), {}, unchallenged) at 1
  expect hasReport(emitted(Announce))
  run Transitional(nextRing, { 1, 2 }) at 1
  run Regular(nextRing, { 1, 2 }) at 1
  run Synchronized(bare(3), {}, unchallenged) at 1
  expect not hasReport(emitted(Announce))
  run SaveEnded("Controller", firstRing.seq, false) at 1
  expect hasReport(emitted(Announce))
  // Node 2 has restarted between two rings.
  run Transitional(Ring(1, 99), { 1 }) at 1
  run Regular(Ring(1, 99), { 1, 2 }) at 1
  run Synchronized(bare(3), {}, unchallenged) at 1
  expect emitted(AwaitSave) == [AwaitSave("Controller", 99)]
}

scenario "a ring without quorum saves nothing, and announces a late quorum when it has saved its newcomer" on SavingController {
  run Regular(firstRing, { 1, 2 }) at 1
  run Synchronized(bare(3), {}, unchallenged) at 1
  expect emitted(AwaitSave) == [] and hasReport(emitted(Announce)) and 1.seen == {}
  settle for 5ms
  run QuorumChanged(true, { 1, 2 }, 2, 2, 3) at 1
  expect emitted(AwaitSave) == [AwaitSave("Controller", firstRing.seq)] and emitted(Announce) == []
  run SaveEnded("Controller", firstRing.seq, true) at 1
  expect emitted(Announce) == [Announce(HasQuorum(true))]
}

scenario "a revocation that a node has missed is confirmed only when it is saved" on SavingReplicator {
  run FirstCib(bare(2)) at 1
  run Regular(firstRing, { 1 }) at 1
  run Serving(quorate: true) at 1
  run SubmitRequest(1, SetTicket("a", false, false)) at 1
  run SubmitRequest(2, SetTicket("b", false, false)) at 1
  settle for 5ms
  expect emitted(RequestAnswered) == []
  run SaveEnded("Leases", firstRing.seq, true) at 1
  run SaveEnded("Leases", firstRing.seq, false) at 1
  settle for 5ms
  expect emitted(RequestAnswered) == [RequestAnswered(1, done: true), RequestAnswered(2, done: false)]
}

const unedited: CommitState = CommitState(
  Revision(firstRing, 0),
  committed: Revision(firstRing, 0),
  usedOn: firstRing.seq
)

scenario "a restarted node may have used its CIB on a later ring, so an uncommitted change is dropped" on SavingReplicator {
  run FirstCib(bare(2)) at 1
  run Regular(firstRing, { 1 }) at 1
  run Serving(quorate: true) at 1
  run Regular(nextRing, { 1, 2 }) at 1
  run Announced(CommitOffer(nextRing, unedited with { revision: Revision(firstRing, 1) }), from: 2) at 1
  run SyncDone(nextRing) at 1
  settle for 5ms
  expect 1.withAbandonedChanges == {}
  run CommitStateLoaded(unedited) at 1
  run SyncDone(nextRing) at 1
  settle for 5ms
  expect 1.withAbandonedChanges == { 2 }
}

scenario "a lease is timed from its arrival, however long it has waited behind a plan" on ScriptedServices {
  run Regular(firstRing, { 1, 2 }) at 1
  run TakeDeliveries(1, waited: 7s) at 1
  run ApplyRequest(LeaseTicket("a", 10s, false), from: 2) at 1
  settle for 2900ms
  expect emitted(LeaseExpired) == []
  settle for 200ms
  expect emitted(LeaseExpired) == [LeaseExpired("a")]
}

/// The report of node 2, whose daemon has seen node 3 shut down.
fn believer(age: StateAge): ControllerMessage =
  StatusReport(
    firstRing,
    newcomer() with { absences: { 3: Absence(seq: 2, clean: true, active: []) } },
    noKnowledge with { stateAge: age }
  )

scenario "a daemon that may have forgotten a node's return does not take that node for clean" on SavingController {
  run StateMayBeOutdated at 1
  run Regular(firstRing, { 1, 2 }) at 1
  run Synchronized(bare(3), {}, unchallenged) at 1
  settle for 5ms
  run Announced(believer(AsSaved), from: 2) at 1
  expect 1.phase == Acting and not isClean(1.replica.cluster.cib.nodes[2])
}

scenario "it does if the witness has had quorum, since the others would have fenced that" on SavingController {
  run StateMayBeOutdated at 1
  run Regular(firstRing, { 1, 2 }) at 1
  run Synchronized(bare(3), {}, unchallenged) at 1
  settle for 5ms
  run Announced(believer(SinceQuorum), from: 2) at 1
  expect isClean(1.replica.cluster.cib.nodes[2])
}

scenario "so does a daemon whose predecessor has saved all" on SavingController {
  run Regular(firstRing, { 1, 2 }) at 1
  run Synchronized(bare(3), {}, unchallenged) at 1
  settle for 5ms
  run Announced(believer(AsSaved), from: 2) at 1
  expect isClean(1.replica.cluster.cib.nodes[2])
}

const weighted: Tally = Tally(
  votes: { 1: 3, 2: 1, 3: 1 },
  total: 5,
  quorum: 3,
  expected: 5,
  tieBreaker: Off,
  listed: 5,
  fewest: 3
)
const withDevice: Tally = Tally(
  votes: { 1: 1, 2: 1 },
  total: 3,
  quorum: 2,
  expected: 3,
  tieBreaker: Off,
  listed: 2,
  fewest: 1
)
const tied: Tally = Tally(
  votes: { 1: 1, 2: 1 },
  total: 2,
  quorum: 2,
  expected: 2,
  tieBreaker: Lowest,
  listed: 2,
  fewest: 1
)

scenario "disks count by their nodes' votes" on SavingReplicator {
  expect isQuorumOf(weighted, { 1 }) and not isQuorumOf(weighted, { 2, 3 })
  expect isQuorumOf(withDevice, { 2 })
    and not isQuorumOf(withDevice, {})
    and not isQuorumOf(withDevice with { total: 2 }, { 2 })
  expect isQuorumOf(tied, { 1 }) and not isQuorumOf(tied, { 2 })
}

scenario "a daemon that loses its quorum before the absent nodes are fenced vouches for nothing" on SavingController {
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  run Regular(firstRing, { 1 }) at 1
  run Synchronized(bare(2), {}, unchallenged) at 1
  run SaveEnded("Controller", firstRing.seq, true) at 1
  settle for 5ms
  expect 1.stateAge == SinceQuorum
  run QuorumChanged(false, { 1 }, 1, 2, 2) at 1
  settle for 5ms
  expect 1.stateAge == AsSaved
  run QuorumChanged(true, { 1 }, 1, 1, 1) at 1
  settle for 5ms
  run Announced(Fenced(2, done: true, succeeded: {}), from: 1) at 1
  run QuorumChanged(false, { 1 }, 1, 2, 2) at 1
  settle for 5ms
  expect 1.stateAge == SinceQuorum
}
