/// Faults in running resources on satellites.

use cluster/controller: Controller
use cluster/fencer: Fencer
use cluster/remote-executor: RemoteExecutor
use cluster/models/remote-fencing: RemoteFencedAcrossRings, RemoteFencedAgain, RemoteFencedOnce
use cluster/models/remote-recovery: RemoteSettles
use cluster/models/remote-splits: RemotePairSplits, RemoteRivalMinority
use cluster/remote-nodes: RemoteNodes
use cluster/models/remote: RemoteFormerParent, RemoteInFlight, RemoteLeaves, RemoteLoss, RemoteOrphaned,
  RemoteReturnsAfterOrder, RemoteUnrelated

/// A satellite is fenced because its parent has died.
mutant RemoteWithoutGrace of RemoteNodes on RemoteOrphaned {
  change `overdue := agreed` to `overdue := if agreed == None then None else Some(satellites)`
  caught by untouched
}

/// An unreachable satellite is assumed to be cleanly down.
mutant RemoteLostIsDown of Controller on RemoteLoss {
  change `asLost(replica.cluster.cib.nodes[h])` to `asFenced(replica.cluster.cib.nodes[h])`
  caught by nothingRefused
}

/// A transition that continues without a satellite fences it within its grace period.
mutant RemoteFencedInGrace of Controller on RemoteUnrelated {
  change `cib := asLastReported(cib, hostsAmong(input.cluster, input.inGracePeriod))` to ``
  caught by patient
}

/// The transition waits for a result that a broken connection has lost.
mutant RemoteActionLost of Controller on RemoteInFlight {
  change `if hostOf(steps[min(ids)]) == Some(h) { finish(ids) }` to ``
  caught by recovers
}

/// The report lacks the actions in flight, so they are sent again.
mutant RemoteActionTwice of RemoteExecutor on RemoteInFlight {
  change `own := withPendingOperation(own, job)` to ``
  caught by startedOnce
}

/// New parameters are forgotten with the next report.
mutant RemoteKeepsParameters of RemoteExecutor on RemoteInFlight {
  change `own := withOutdatedParameters(own, changed)` to ``
  caught by restarted
}

/// The answer of a slow device counts, although the satellite has booted and runs the resource again.
mutant RemoteFencedLate of Fencer on RemoteReturnsAfterOrder {
  change `on Reappeared(node) { when node in keys(attempts)` to `on Reappeared(node) { when false`
  caught by once
}

/// A satellite is accepted while a device reboots it, so it is lost and fenced a second time.
mutant AcceptsSatelliteBeingFenced of RemoteNodes on RemoteFencedOnce {
  change `where isHeld(satellite)` to `where false`
  caught by fencedOnce
}

/// A new ring forgets the call in flight, and accepts the satellite before the device has switched it off.
mutant ForgetsEarlierCalls of RemoteNodes on RemoteFencedAcrossRings {
  change `earlierCalls[from] := calls` to ``
  caught by notWhileCalled
}

/// A satellite exits without stopping its resources.
mutant RemoteLeavesAtOnce of RemoteExecutor on RemoteLeaves {
  change `sendReport(ShutdownWanted)` to `leave()`
  caught by unfenced
}

/// A satellite that was switched off after it had reconnected gets another grace period.
mutant GrantsSecondGrace of RemoteNodes on RemoteFencedAgain {
  change `switchedOff := switchedOff + { node }` to ``
  caught by prompt
}

/// The satellite executes a command of an earlier session.
mutant ObeysEarlierSession of RemoteExecutor on RemoteFormerParent {
  change `sessionValid and currentParent == Some(peer) and session == Some(theirs)` to `true`
  caught by startedOnce
}

/// The grace period passes while the winner fences the satellite's parent, and the satellite gets no other.
mutant RemoteGraceSpentOnRival of Controller on RemotePairSplits {
  change `when missing != {} else "no satellite waits for its fencing"` to `when false`
  caught by untouched
}

/// The agent on a satellite never learns that its restart was abandoned.
mutant RemoteNeverSettles of RemoteExecutor on RemoteSettles {
  change `emit SettlingOrdered(job, notice)` to ``
  caught by keptOrTakenBack
}

/// A new session forgets the restarts that were promised in the last one.
mutant RemoteForgetsPromises of RemoteExecutor on RemoteSettles {
  change `if promisedStops != {} {` to `if false {`
  caught by keptOrTakenBack
}

/// A partition fences a satellite that it could not serve yet.
mutant RemoteFencedUnserved of Controller on RemoteRivalMinority {
  change `actions := withoutUnservedSatellites(actions)` to ``
  caught by untouched
}
