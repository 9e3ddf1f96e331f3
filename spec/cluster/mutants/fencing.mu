/// Faults of watchdog fencing and of the fencing history.

use cluster/fence-history: FenceHistory
use cluster/watchdog: Watchdog, WatchdogWitness
use cluster/models/fence-history: FenceHistories
use cluster/models/watchdog: WatchdogSplit, WatchdogSpares, WatchdogLate, WatchdogDeserted, WatchdogDeparts,
  WatchdogDepartsAlone, WatchdogForcedQuorum, WatchdogUnfit

mutant FeedsWithoutLease of Watchdog on WatchdogSplit {
  change `left(held) > 0s` to `true`
  caught by wasReset
}

mutant NeedsEveryNode of Watchdog on WatchdogSpares {
  change `when isMajority(answered(), terms)` to `when answered() == terms.hosts`
  caught by spared
}

/// The usual rule of thumb, twice the device's timeout.
mutant ForgetsFeedAtClose of Watchdog on WatchdogLate {
  change `deadlineOf(config.lease, config.device)` to `(config.lease + config.device * 2) * 11 div 10`
  caught by wasReset
}

mutant DeadlineWithoutDrift of Watchdog on WatchdogLate {
  change `deadlineOf(config.lease, config.device)` to `config.lease + config.device * 3`
  caught by wasReset
}

mutant DisarmsAtEveryExit of Watchdog on WatchdogDepartsAlone {
  change `if vacant { disarm() }` to `disarm()`
  caught by wasReset
}

mutant ArmsThoughUnfit of Watchdog on WatchdogUnfit {
  change `fits(terms, deadline()) and` to ``
  caught by unused
}

mutant TrustsOldDeadline of WatchdogWitness on WatchdogDeparts {
  change `d.seq >= get(report.seen, n) ?? 0` to `true`
  caught by wasReset
}

mutant WaitsAlone of WatchdogWitness on WatchdogDeserted {
  change `waiting[node] := witnesses` to `waiting[node] := { self }`
  caught by wasReset
}

mutant TrustsAnyQuorum of WatchdogWitness on WatchdogForcedQuorum {
  change `decisive and isMajority(witnesses, rules)` to `decisive`
  caught by wasReset
}

mutant HistoryStaysApart of FenceHistory on FenceHistories {
  change `merge(theirs)` to `merge({})`
  caught by sameHistory
}
