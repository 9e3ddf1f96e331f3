/// Faults of watchdog fencing, of sbd and of the fencing history.

use cluster/fencer: Fencer
use cluster/models/fencer: FencerAbilities, FencerDelayed
use cluster/fence-scheduler: FenceScheduler
use cluster/models/fence-consent: FencersOverlapThrice, SplitReboot, Unfencing, UnfencingOverlaps
use cluster/models/late-consent: ConsentKilled, ConsentLateMessages, ConsentWitnessesKilled
use cluster/fence-history: FenceHistory
use cluster/models/sbd: SbdAnnounced, SbdAnnouncements, SbdSlowReads, SbdTarget
use cluster/watchdog: Watchdog, WatchdogWitness
use cluster/models/fence-history: FenceHistories, FencingOrderDropped
use cluster/models/watchdog: WatchdogSplit, WatchdogSpares, WatchdogLate, WatchdogDeserted, WatchdogDeparts,
  WatchdogDepartsAlone, WatchdogForcedQuorum, WatchdogUnfit

/// The device is fed after the lease has expired.
mutant FeedsWithoutLease of Watchdog on WatchdogSplit {
  change `left(held) > 0s` to `true`
  caught by wasReset
}

/// A lease is renewed only if all nodes answer, rather than a majority.
mutant NeedsEveryNode of Watchdog on WatchdogSpares {
  change `when isMajority(answered(), terms)` to `when answered() == terms.hosts`
  caught by spared
}

/// The deadline is the usual rule of thumb, twice the device's timeout, which omits the feed when the daemon dies.
mutant ForgetsFeedAtClose of Watchdog on WatchdogLate {
  change `deadlineOf(config.lease, config.device)` to `(config.lease + config.device * 2) * 11 div 10`
  caught by wasReset
}

/// The deadline has no margin for clock drift.
mutant DeadlineWithoutDrift of Watchdog on WatchdogLate {
  change `deadlineOf(config.lease, config.device)` to `config.lease + config.device * 3`
  caught by wasReset
}

/// A node disarms its watchdog at shutdown although it leaves resources active.
mutant DisarmsAtEveryExit of Watchdog on WatchdogDepartsAlone {
  change `if vacant { disarm() }` to `disarm()`
  caught by wasReset
}

/// A node arms its watchdog although the cluster cannot use it for fencing.
mutant ArmsThoughUnfit of Watchdog on WatchdogUnfit {
  change `fits(terms, deadline()) and` to ``
  caught by unused
}

/// A deadline stays valid although its node was seen on a later ring.
mutant TrustsOldDeadline of WatchdogWitness on WatchdogDeparts {
  change `d.seq >= get(seen, n) ?? 0` to `true`
  caught by wasReset
}

/// The fencer does not require the other members to wait for the reset.
mutant WaitsAlone of WatchdogWitness on WatchdogDeserted {
  change `waiting[node] := witnesses` to `waiting[node] := { self }`
  caught by wasReset
}

/// A quorate ring relies on watchdogs although it is not a majority.
mutant TrustsAnyQuorum of WatchdogWitness on WatchdogForcedQuorum {
  change `decisive and isMajority(witnesses, rules)` to `decisive`
  caught by wasReset
}

/// Members do not merge their histories on a new ring.
mutant HistoryStaysApart of FenceHistory on FenceHistories {
  change `merge(theirs)` to `merge({})`
  caught by sameHistory
}

/// An operator waits for a fencing that a new ring has dropped.
mutant AwaitsDroppedOrder of FenceHistory on FencingOrderDropped {
  change `unordered := keys(awaited)` to ``
  caught by answered
}

/// A node that was away fences by sbd, although the other member has seen the target end its sbd.
mutant TrustsOldAnnouncement of SbdAnnouncements on SbdAnnounced {
  change `known & members` to `known & { n }`
  caught by runsSbd
}

/// A message counts as fencing although the target's sbd reads another disk.
mutant WritesToOtherDisk of SbdAnnouncements on SbdAnnounced {
  change `shareMajority(onDisk("a"), one.disks)` to `one.disks.count == 1`
  caught by readsDisk
}

/// The device allows only for sbd's default I/O timeout.
mutant AssumesQuickReads of SbdTarget on SbdSlowReads {
  change `shortestMsgwait(config.watchdog, 1, config.ioTimeout)` to `shortestMsgwait(config.watchdog, 1, 3)`
  caught by wasReset
}

/// A node that has returned during the delay of its device is rebooted all the same.
mutant FencesReturnedNode of Fencer on FencerDelayed {
  change `node in members - currentMembers` to `false`
  caught by sparesMember
}

/// A reboot through several devices switches on all that lack `provides=unfencing`, whatever their metadata says.
mutant ReopensFabric of Fencer on FencerAbilities {
  change `callsOf(l, action)` to `callsOf(
    [d with { automatic: false, onTarget: None, remapped: None } for d in l], action)`
  caught by reallyOff
}

/// Calls of `on` need no consent.
mutant SwitchesOnUnasked of FenceScheduler on FencersOverlapThrice {
  change `needsConsent: true` to `needsConsent: false`
  caught by reallyOff
}

/// The members forget the call of a fencer that they lose.
mutant ForgetsLostCall of FenceScheduler on UnfencingOverlaps {
  change `inherit(currentCalls)` to ``
  caught by staysIsolated
}

/// A member that joins does not learn of the calls in flight.
mutant KeepsCallsToItself of FenceScheduler on UnfencingOverlaps {
  change `inherit(if from in newcomers then calls else calls - inheritedCalls)` to ``
  caught by staysIsolated
}

/// A fencer that was cut off counts on a port that the majority has opened again.
mutant TrustsClosedPort of Fencer on UnfencingOverlaps {
  change `and isClosingPorts(node)` to `and false`
  caught by reallyOff
}

/// Only the target tries its unfencing.
mutant OnlyTargetUnfences of FenceScheduler on Unfencing {
  change `[node] + [n for n in joined - { node }]` to `[node]`
  caught by usesAllUsable
}

/// Any member calls an action that is marked `on_target`.
mutant IgnoresOnTarget of Fencer on Unfencing {
  change `node != self and needsTarget` to `false and needsTarget`
  caught by onTarget
}

/// A supply stays off if the member that completes the level cannot reach it.
mutant LeavesSupplyOff of Fencer on SplitReboot {
  change `leftOff(c.device) in succeeded` to `false`
  caught by restored
}

/// The end of a daemon's own call also ends the wait for the call of its predecessor.
mutant EndsOrphanedCall of FenceScheduler on ConsentKilled {
  change `no c in orphanedCalls: c.node == node` to `true`
  caught by staysIsolated
}

/// A restarted daemon forgets the calls to which it has consented.
mutant ForgetsCallsAtRestart of FenceScheduler on ConsentWitnessesKilled {
  change `inherit(storedCalls)` to ``
  caught by staysIsolated
}

/// A consent from an earlier ring counts.
mutant CountsOldConsent of FenceScheduler on ConsentLateMessages {
  change `Some(ring) == formed and own.fencer == self` to `own.fencer == self`
  caught by consented
}
