/// A healthy satellite beside a pair whose ring splits.

use cluster/properties: SoundPlans, ActiveOnce
use cluster/models/abstract-ring: DaemonExited, Part
use cluster/models/remote: RemoteRules
use cluster/models/remote-world: OnSatellite, withSatellite

/// Both halves have quorum, and reach the satellite. The device may take longer than the grace period, and either half may win.
/// A parent serves the satellite only after it has fenced the other half.
model RemotePairSplits of RemoteRules {
  nodes satellite { Outpost { contested: true } }
  nodes members { RoomPort { quorum: 1, all: 2, lagging: true } }
  world {
    gone after DaemonExited
    operator Part(alone in { 3, 4 }) at room <= 1
  }
  monitors ActiveOnce, OnSatellite, SoundPlans
  always untouched: not OnSatellite.stopped and not OnSatellite.shot
  sometimes adopted: exists m in members: m.up and m.Controller.members == { m.id } and m.Controller.idle and m.open
  expect holds
}

/// The satellite's parent is cut off from two other nodes, and could be quorate alone. The two have no authority until they have fenced it.
model RemoteRivalMinority of RemotePairSplits {
  nodes members: 3 { RoomPort { all: 3 }, Controller { initial: withSatellite(3) }, Console { base: withSatellite(3) } }
  world {
    operator Part(alone in { 3 }) at room <= 1
  }
  sometimes adopted: exists m in members: m.up and size(m.Controller.members) == 2 and m.Controller.idle and m.open
  expect holds
}
