/// Faults in recovery hints and settling stops.

use cluster/controller: Controller
use cluster/executor: Executor
use cluster/models/recovery: RecoveryCounts, RecoverySettles

/// A monitor that fails again before the stop uses up another recovery.
mutant CountsEveryRun of Controller on RecoveryCounts {
  change `mustRecord(own, job, ending)` to `mustRecord(own, job, ending) or failed(job, ending)`
  caught by countsDown
}

/// The stop that announces a restart also clears the record of that announcement.
mutant DropsThePromise of Executor on RecoverySettles {
  change `job.task == taskStop and not announcesRestart(job)` to `job.task == taskStop`
  caught by notLeftWaiting
}

/// Every later transition has another settling stop.
mutant SettlesAgain of Executor on RecoverySettles {
  change `promise(promised - { stop })` to ``
  caught by onlyIfAsked
}

/// A settling stop is recorded, and its failure counts.
mutant RecordsSettling of Executor on RecoverySettles {
  change `job.task != taskSettle` to `true`
  caught by changesNothing
}
