/// Faults in the agreement on the time, and in shutdown locks.

use cluster/controller: Controller
use cluster/models/time: BanExpires, BanExpiresUnderFaults, ExpiryDuringFencing, JuniorClockAhead, SeniorClockAhead,
  LockExpires, LockHolds, WrongClockJoins

/// A new cluster evaluates its rules as of 1970 until the first reading arrives.
mutant SchedulesBeforeReading of Controller on BanExpires {
  change `awaitingTime := calendarOf(cib) != None` to `awaitingTime := false`
  caught by clockWasRead
}

/// The clock is read only after a new ring or a change.
mutant NeverRechecks of Controller on BanExpires {
  change `if phase == Acting { requestReading() }` to ``
  caught by followsClock
}

/// A new ring forgets the time, so the slower clock of the survivor brings the ban back.
mutant ForgetsTheTime of Controller on BanExpiresUnderFaults {
  change `time := adopted.time` to `time := None`
  caught by staysExpired
}

/// A node that has just booted gives the time.
mutant LowestIdKeepsTime of Controller on WrongClockJoins {
  change `by reports[n].since, n` to `by n`
  caught by staysBanned
}

/// The locks end with the ring that the node leaves.
mutant ForgetsTheLocks of Controller on LockHolds {
  change `locks := adopted.locks` to `locks := {}`
  caught by staysLocked
}

/// `shutdown-lock-limit` has no effect.
mutant LockNeverExpires of Controller on LockExpires {
  change `unlock(expiredAt(replica.cluster.cib, locks, now.utc))` to ``
  caught by expires
}

/// The end of a lock causes no transition.
mutant UnlocksSilently of Controller on LockExpires {
  change `abortTransition("a shutdown lock has ended")` to ``
  caught by runsUnlessLocked
}

/// The failure of a stop expires while its node is being fenced, which withdraws the fencing.
mutant ExpiryWithdrawsFencing of Controller on ExpiryDuringFencing {
  change `nextExpiry != None and idle()` to `nextExpiry != None`
  change `<= now and idle()` to `<= now`
  caught by awaitsFencing
}

/// Every failure on a node whose clock is behind expires at once, so its dead resource is never recovered.
mutant TrustsSlowClock of Controller on ExpiryDuringFencing {
  change `notBackdated(job, ending)` to `ending`
  caught by actsOnFailure
}

/// The result of any node advances the cluster's time.
mutant AnyClockCounts of Controller on JuniorClockAhead {
  change `bool = node == senior()` to `bool = true`
  caught by seniorsTime
}

/// A failure keeps the date that it got from the senior's wrong clock.
mutant KeepsWrongDate of Controller on SeniorClockAhead {
  change `corrected < date` to `false`
  caught by ownDate
}
