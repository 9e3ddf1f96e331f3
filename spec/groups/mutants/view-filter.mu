/// Faults that filters of this kind had or might have. Each is caught by the property that it names.

use groups/view-filter: ViewFilter
use groups/views: Views
use groups/models/view-filter: Views2Of3, Views3, Views3Crashes, Views2Survivors, Views3Leave, Views3Says, Views4,
  Views4Twice, Pair
use groups/models/views: Viewed2Says
use groups/models/view-filter-delayed: Late2, Late2Leaves, Late2Resets, Late2Says

/// A node that was in the view is taken back, whatever it did in the meantime.
mutant IdIsEnough of ViewFilter on Views4 {
  change `and reports[n].company == reports[one].company` to ``
  caught by oneOrigin
}

/// Only the last ring is considered, so different parts that were blocked together become one part.
mutant LastRingIsEnough of ViewFilter on Views4Twice {
  change `company := company & (along + { self })` to `company := along`
  caught by oneOrigin
}

/// The verdict does not wait for all reports.
mutant DecidesEarly of ViewFilter on Views3 {
  change `when members subset keys(reports) else "some members have not reported"` to ``
  caught by advances
}

/// Reports outlive the ring that they are about.
mutant KeepsReports of ViewFilter on Late2 {
  change `become Exchanging
    reports := {}` to `become Exchanging`
  caught by joinedClean
}

/// A report of an exchange that is over counts in the next one.
mutant TakesOldReports of ViewFilter on Late2Says {
  change `when r.at == at else "the message belongs to another exchange"` to ``
  caught by primary
}

/// A view is installed as soon as any node has stored it.
mutant InstallsAtOnce of ViewFilter on Late2Resets {
  change `if members subset ready {` to `if ready != {} {`
  caught by oneView
}

/// Messages of the last generation are still taken while the next one is agreed on.
mutant TakesOldMessages of ViewFilter on Late2Says {
  change `when phase == Stable and standing == Active else "no view is open"` to `when standing == Active else
    "no view is open"`
  caught by receivesWhenOpen
}

/// A node reports without waiting for the ring's quorum result.
mutant DoesNotWaitForQuorum of ViewFilter on Views3 {
  change `when verdict is Some(quorate) else "the ring's quorum is not known yet"` to `let quorate = verdict ?? true`
  caught by primary
}

/// A restarted process is mistaken for its previous incarnation.
mutant IgnoresIncarnation of ViewFilter on Late2Resets {
  change `if get(coming.members, self) == Some(incarnation) {` to `if self in keys(coming.members) {`
  caught by itself
}

/// A process that left rejoins as clean, although it still has its state.
mutant LeavingCleans of ViewFilter on Views3Leave {
  change `when standing == Left else "only a process that left can rejoin"
    standing := Active` to `when standing == Left else "only a process that left can rejoin"
    standing := Clean`
  caught by joinedClean
}

/// Two processes that rejoin with the same view form one part, although they may have missed different messages.
mutant ReturnsInCompany of ViewFilter on Views2Survivors {
  change `company := { self }` to `company := {}`
  caught by oneOrigin
}

/// Generations come from each node's own clock.
mutant WallClock of ViewFilter on Views3 {
  change `return most + 1` to `return incarnation`
  caught by rises
}

/// After an even split, both halves are evicted.
mutant BothEvict of ViewFilter on Views4 {
  change `None => Waits(if size(parts()) == 1 then Behind else SeveralDirty)` to `None => Goes(viewOf(at, {}, {}))`
  caught by someoneStays
}

/// Each node of a pair continues without confirmation that the other is fenced.
mutant PairGoesOn of ViewFilter on Pair {
  change `not config.uniqueQuorum and` to `false and`
  caught by oneView
}

/// A sole stale node continues from its old view after the more advanced nodes have restarted.
mutant NoMemory of ViewFilter on Views3Crashes {
  change `Some(m) => isLaterThan(m.view, latest(part))` to `Some(m) => false`
  caught by fromTheLast
}

/// An evicted process takes part again without a restart.
mutant EvictionIsForgotten of ViewFilter on Views3 {
  change `standing := Evicted` to `standing := Clean`
  caught by joinedClean
}

/// A leave that was in flight during an eviction cancels the eviction, so the process can rejoin with its state.
mutant LeavingForgives of ViewFilter on Late2Leaves {
  change `if standing != Evicted {` to `if true {`
  caught by staysOut
}

/// Half of the participants continue, together with nodes that store no views.
mutant HalfTakesPart of ViewFilter on Views2Of3 {
  change `2 * size(members) > size(all)` to `members != {}`
  caught by oneView
}

/// Members of a node's own last view are never foreign to it, although it may be foreign to them.
mutant JudgesByOwnView of ViewFilter on Views3 {
  change `n not in partOf(self)` to `match view { None => true Some(v) => n not in keys(v.members) }`
  caught by symmetric
}

/// A message is multicast although no view is open.
mutant SaysWhileBlocked of ViewFilter on Views3Says {
  change `Some(v) where phase == Stable and not closing =>` to `Some(v) where not closing =>`
  caught by saysWhenOpen
}

/// The pending messages of an evicted process are dropped without a report.
mutant LosesInSilence of ViewFilter on Views3Says {
  change `if pending != [] { emit Dropped(bodies: pending) }` to ``
  caught by nothingLost
}

/// Two exchanges on one ring have the same stamp.
mutant OneRound of ViewFilter on Views3Leave {
  change `at := at with { round: at.round + 1 }` to ``
  caught by inOrder
}

/// Flow control never releases the bytes of delivered messages.
mutant OwesForEver of Views on Viewed2Says {
  change `if from == self { owed := drop(owed, 1) }` to ``
  caught by owed
}
