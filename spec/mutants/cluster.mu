/// Faults of the controller.

use cluster: Controller
use cluster/fencer: Fencer
use models/fencer: FencerLevels
use models/cluster: ClusterCatchesUp, ClusterPart, ClusterOrders, ClusterWatched

/// A device that could not fence is believed all the same.
mutant BelievesEveryDevice of Fencer on ClusterPart {
  change `done or not attempt.calls[0].required` to `true`
  caught by once
}

/// Whoever is not heard is taken for dead.
mutant TakesSilenceForDeath of Controller on ClusterPart {
  change `else absent(known)` to `else down(known)`
  caught by once
}

/// The first member's CIB goes on, whoever is furthest.
mutant FirstCibGoesOn of Controller on ClusterOrders {
  change `earlier(reports[best].place, report.place)` to `false`
  caught by kept
}

/// Two monitors of one resource run at once.
mutant WatchesTwice of Controller on ClusterWatched {
  change `exists j in running: sameResource(j, job) and not gives(j, job)` to `false`
  caught by oneAtATime
}

/// One partition acts as if it had quorum.
mutant ActsWithoutQuorum of Controller on ClusterPart {
  change `cluster.cib.quorate := quorum()
    cluster.cib.coordinator` to `cluster.cib.quorate := true
    cluster.cib.coordinator`
  caught by withQuorum
}

/// What a failed start means is judged by the CIB that each member has at that moment.
mutant JudgesByOldCib of Controller on ClusterCatchesUp {
  change `l.ending, startIsFatal(cluster)` to `l.ending, startIsFatal(replica.cluster)`
  caught by agreed
}

/// A node that was fenced, came back and is lost again is taken for dead, since the device said it late.
mutant BelievesLateNews of Fencer on FencerLevels {
  change `attempts[node].void := true` to `attempts[node].void := false`
  caught by reallyFenced
}

/// One of two power supplies is taken for its whole level.
mutant StopsAtFirstDevice of Fencer on FencerLevels {
  change `not (attempt.void and c.required)` to `not c.required`
  caught by reallyFenced
}
