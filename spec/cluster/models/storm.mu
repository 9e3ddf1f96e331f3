/// Models for walks, with more faults and commands than a search can cover.

use cluster/properties: SoundPlans, ActiveOnce, ChangesKept, FencedIsOff
use cluster/models/abstract-ring: DaemonExited, Part, Tear, LoseToken, Mend, Unplug, Kill, Revote, FailCall
use cluster/models/cibs: monitoredByRole, promotable, sized
use cluster/models/combined-faults: ClusterGuarantees
use cluster/models/contracts/agents: EndCall, TakeEffect, endings
use cluster/models/contracts/controller: Deployed
use cluster/models/contracts/disk: AnswerDisk
use cluster/models/world: Command, OperatorRequest
use cluster/models/agents: Fail, Trials

model ClusterStorm of ClusterGuarantees {
  nodes members {
    RoomPort { lagging: true, slow: true },
    Controller { initial: monitoredByRole(promotable(sized(3), true)) },
    Console { base: monitoredByRole(promotable(sized(3), true)) },
    Trials { instances: 3, prompt: true }
  }
  world {
    timers early <= 20
    gone after DaemonExited
    restarts
    operator Kill at members <= 1
    operator Unplug(node in { 1, 2 }) at room <= 1
    operator Part(alone in { 1, 3 }) at room <= 1
    operator Tear(alone in { 2 }) at room <= 1
    operator LoseToken(node in { 1 }) at room <= 2
    operator Mend at room
    operator Fail at members <= 2
    operator Command(wish in { Redefine, Cleanup, Standby, Shutdown, FenceFirst }) at members <= 3
  }
  monitors ActiveOnce, ChangesKept, FencedIsOff, SoundPlans
}

/// For steered walks: the deployed controller with all the freedom of its neighbours, and any number of faults at any node. `Console` has
/// names for four commands.
model ClusterDeep of ClusterStorm {
  nodes members: 3 of Deployed {
    RoomPort { room: 4, quorum: 2, lagging: true, slow: true, general: true },
    Controller { initial: monitoredByRole(promotable(sized(3), true)) },
    Console { base: monitoredByRole(promotable(sized(3), true)) },
    Trials { instances: 3, prompt: true }
  }
  nodes room { tellsCompanions: true, splitsRounds: true }
  world {
    timers early <= 100
    operator Kill at members
    operator Unplug(node in { 1, 2, 3 }) at room
    operator Part(alone in { 1, 2, 3 }) at room
    operator Tear(alone in { 1, 2, 3 }) at room
    operator LoseToken(node in { 1, 2, 3 }) at room
    operator Fail at members
    operator Command(wish in { Redefine, Restore, Cleanup, Standby, Shutdown, FenceFirst }) at members <= 4
    operator Revote at members
    operator FailCall(acts in { true, false }) at members
    operator AnswerDisk(positive in { true, false }) at members
    operator TakeEffect at members
    operator EndCall(ending in endings(), acted in { true, false }) at members
  }
}
