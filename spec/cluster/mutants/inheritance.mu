/// Faults in what a daemon concludes from its predecessor's records.

use cluster/inheritance: Inheritance
use cluster/models/inheritance: DamagedRecords, SickDiskRestarts

/// An instance that only the gate has known is forgotten.
mutant ForgetsRemembered of Inheritance on SickDiskRestarts {
  change `if mayBeThisBoot(rememberedIn) then remembered` to `if false then remembered`
  caught by findsActive
}

/// A missing record of the last start counts as one of an earlier boot.
mutant PresumesReset of Inheritance on SickDiskRestarts {
  change `lastStart != EarlierBoot or sameBoot` to `sameBoot`
  caught by resetIsReal
}

/// A missing mark of an orderly end goes unnoticed.
mutant TrustsUnfinishedState of Inheritance on SickDiskRestarts {
  change `finishedStart != starts` to `finishedStart > starts`
  caught by stateIsComplete
}

/// A state file of an earlier start counts as complete.
mutant TrustsOlderState of Inheritance on DamagedRecords {
  change `finishedStart != starts` to `finishedStart < starts`
  caught by noticesOlderState
}
