/// Faults that the deployed controller shows against the contracts of its neighbours.

use cluster/controller: Controller
use cluster/fence-scheduler: FenceScheduler
use cluster/fencer: Fencer
use cluster/replication: Replicator
use cluster/models/contracts/controller: DeployedPair, DeployedTrio, OnAnyAgent, OnAnyDevice, OnAnyDisk, OnAnyQuorum

/// A device that has failed counts as having fenced the node.
mutant TrustsFailedDevice of Fencer on DeployedPair {
  change `done or not attempt.calls[0].required` to `true`
  caught by once
}

/// No member takes its turn to fence, so the recovery never begins.
mutant TakesNoTurn of FenceScheduler on DeployedTrio {
  change `takeTurn(node, request.delay)` to ``
  caught by recovers
}

/// A round of fencing that has failed is not repeated.
mutant FencesOneRound of FenceScheduler on OnAnyDevice {
  change `if all[0] == self { arm retry(node) }` to ``
  caught by recovers
}

/// A change of quorum within a ring is not announced.
mutant KeepsQuorumToItself of Controller on OnAnyQuorum {
  change `if self in keys(reports) { announceQuorum() }` to ``
  caught by quorumIsShared
}

/// A change counts as applied although the save of its commit has failed.
mutant IgnoresFailedCheck of Replicator on OnAnyDisk {
  change `if stored then RequestStored(` to `if true then RequestStored(`
  caught by acknowledgedIsSaved
}

/// A stop that has timed out counts as done.
mutant ForgivesTimeout of Controller on OnAnyAgent {
  change `own := afterResult(own, job, ending) emit Announce(msg: OperationResult(job, ending: ending))` to `
    let told = if ending.status == 2 then ending with { status: 0, code: job.expected } else ending
    own := afterResult(own, job, told)
    emit Announce(msg: OperationResult(job, ending: told))`
  caught by stopsAreTrue
}
