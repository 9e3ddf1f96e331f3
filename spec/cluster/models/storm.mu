/// A model for walks, with more faults and commands than a search can cover.

use cluster/models/abstract-ring: Part, Tear, LoseToken, Unplug, Kill, Revote, FailCall, DaemonExited, Mend
use cluster/models/cibs: monitoredByRole, promotable, sized
use cluster/models/contracts/agents: EndCall, TakeEffect, endings
use cluster/models/contracts/controller: Deployed
use cluster/models/contracts/disk: AnswerDisk
use cluster/models/world: Command, OperatorRequest
use cluster/models/agents: Fail
use cluster/properties: ActiveOnce, ChangesKept, FencedIsOff, SoundPlans
use cluster/models/combined-faults: ClusterGuarantees

/// For steered walks: the deployed controller with all the freedom of its neighbours, and any number of faults at any node. `Console` has
/// names for four commands.
model ClusterDeep of ClusterGuarantees {
  nodes members: 3 of Deployed {
    RoomPort { room: 4, quorum: 2, lagging: true, slow: true, general: true },
    Controller { initial: monitoredByRole(promotable(sized(3), true)) },
    Console { base: monitoredByRole(promotable(sized(3), true)) },
    Trials { instances: 3, prompt: true }
  }
  nodes room { tellsCompanions: true, splitsRounds: true }
  world {
    timers early <= 100
    gone after DaemonExited
    restarts
    operator Mend at room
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
  monitors ActiveOnce, ChangesKept, FencedIsOff, SoundPlans
}
