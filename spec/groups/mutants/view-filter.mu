/// Faults that filters of this kind had or might have. Each is caught by the property that it names.

use groups/models/unstable-messages: Viewed2Loses
use groups/models/view-filter-fencing: Views3Fenced
use groups/view-filter: ViewFilter
use groups/views: Views
use groups/models/view-filter: Views2Of3, Views3, Views3Crashes, Views2Survivors, Views3Leave, Views3Says, Views4,
  Views4Twice, Pair
use groups/models/view-filter-operations: Views3EmptyFirst, Views3Opened, PairFences
use groups/models/views: Viewed2Says
use groups/models/view-filter-delayed: Late2, Late2Leaves, Late2Resets, Late2Says

/// A node that was in the view is taken back, whatever it did in the meantime.
mutant IdIsEnough of ViewFilter on Views4 {
  change `and reports[n].company == reports[one].company` to ``
  caught by oneOrigin
}

/// Only the last ring is considered, so different parts that were blocked together become one part.
mutant LastRingIsEnough of ViewFilter on Views4Twice {
  change `f.company & (along + { self })` to `along`
  caught by oneOrigin
}

/// The verdict does not wait for all reports.
mutant DecidesEarly of ViewFilter on Views3 {
  change `when members subset keys(x.reports) else "some members have not reported"` to ``
  caught by advances
}

/// Reports outlive the ring that they are about.
mutant KeepsReports of ViewFilter on Late2 {
  change `filters[group].exchange := Exchange(at: filters[group].exchange.at, named: named)` to ``
  caught by joinedClean
}

/// A report of an exchange that is over counts in the next one.
mutant TakesOldReports of ViewFilter on Late2Says {
  change `when r.at == filters[group].exchange.at else "the message belongs to another exchange"` to ``
  caught by primary
}

/// A view is installed as soon as any node has stored it.
mutant InstallsAtOnce of ViewFilter on Late2Resets {
  change `if members subset ready {` to `if ready != {} {`
  caught by oneView
}

/// Messages of the last generation are still taken while the next one is agreed on.
mutant TakesOldMessages of ViewFilter on Late2Says {
  change `when isInView(f) else` to `when f.standing == Active else`
  caught by receivesWhenOpen
}

/// A node reports without waiting for the ring's quorum result.
mutant DoesNotWaitForQuorum of ViewFilter on Views3 {
  change `when verdict is Some(quorate) else "the ring's quorum is not known yet"` to `let quorate = verdict ?? true`
  caught by primary
}

/// A restarted process is mistaken for its previous incarnation.
mutant IgnoresIncarnation of ViewFilter on Late2Resets {
  change `let included = get(coming.members, self) == Some(filters[group].incarnation)
    if included {` to `let included = self in keys(coming.members)
    if included {`
  caught by itself
}

/// A process that left rejoins as clean, although it still has its state.
mutant LeavingCleans of ViewFilter on Views3Leave {
  change `standing: Active, view: own` to `standing: Clean, view: own`
  caught by joinedClean
}

/// Two processes that rejoin with the same view form one part, although they may have missed different messages.
mutant ReturnsInCompany of ViewFilter on Views2Survivors {
  change `company: { self }` to `company: {}`
  caught by oneOrigin
}

/// Generations come from each node's own clock.
mutant WallClock of ViewFilter on Views3 {
  change `return most + 1` to `return max([r.incarnation for r in values(x.reports)])`
  caught by rises
}

/// After an even split, both halves are evicted.
mutant BothEvict of ViewFilter on Views4 {
  change `None => Waits(if size(parts(x)) == 1 then Behind else SeveralDirty)` to `None => Goes(viewOf(x,
    (x.reports[min(active(x))].view ?? viewOf(x, x.at, {}, {})).id.lineage, {}, {}))`
  caught by someoneStays
}

/// Each node of a pair continues without confirmation that the other is fenced.
mutant PairGoesOn of ViewFilter on Pair {
  change `not uniqueQuorum and` to `false and`
  caught by oneView
}

/// A sole stale node continues from its old view after the more advanced nodes have restarted.
mutant NoMemory of ViewFilter on Views3Crashes {
  change `Some(m) => isLaterThan(m.view, latest(x, part))` to `Some(m) => false`
  caught by fromTheLast
}

/// An evicted process takes part again without a restart.
mutant EvictionIsForgotten of ViewFilter on Views3 {
  change `standing := Evicted` to `standing := Clean`
  caught by joinedClean
}

/// A leave that was in flight during an eviction cancels the eviction, so the process can rejoin with its state.
mutant LeavingForgives of ViewFilter on Late2Leaves {
  change `if filters[group].standing != Evicted {` to `if true {`
  caught by staysOut
}

/// Half of the participants continue, together with nodes that store no views.
mutant HalfTakesPart of ViewFilter on Views2Of3 {
  change `2 * size(members) > size(all)` to `members != {}`
  caught by oneView
}

/// Members of a node's own last view are never foreign to it, although it may be foreign to them.
mutant JudgesByOwnView of ViewFilter on Views3 {
  change `n not in partOf(x, node)` to `match x.reports[node].view { None => true Some(v) => n not in keys(v.members) }`
  caught by symmetric
}

/// A message is multicast although no view is open.
mutant SaysWhileBlocked of ViewFilter on Views3Says {
  change `and isInView(f) and not closing` to `and not closing`
  caught by saysWhenOpen
}

/// The pending messages of an evicted process are dropped without a report.
mutant LosesInSilence of ViewFilter on Views3Says {
  change `if filters[group].pending != [] {` to `if false {`
  caught by nothingLost
}

/// Two exchanges on one ring have the same stamp.
mutant OneRound of ViewFilter on Views3Leave {
  change `filters[group].exchange.at.round := filters[group].exchange.at.round + 1` to ``
  caught by inOrder
}

/// Flow control never releases the bytes of delivered messages.
mutant OwesForEver of Views on Viewed2Says {
  change `from == self and group in owing` to `false`
  caught by owed
}

/// An empty process that comes first after a restart of all nodes makes the others discard their stored state.
mutant EmptyFirstEvicts of ViewFilter on Views3EmptyFirst {
  change `cause == WasNotNamed or v.id.lineage == coming.id.lineage` to `true`
  caught by keepsState
}

/// The survivor of a pair stays blocked although it has fenced the other node.
mutant IgnoresFencing of ViewFilter on PairFences {
  change `if not rivals subset x.down {` to `if rivals != {} {`
  caught by unblocks
}

/// A restarted node fences the other, and continues from its own view, although the other has installed later ones.
mutant FencingUndoesViews of ViewFilter on PairFences {
  change `if not rivals subset x.witnessed { return Waits(Behind) }` to ``
  caught by oneView
}

/// A fencing still counts after its target has returned.
mutant FencedForEver of ViewFilter on PairFences {
  change `downNodes := {}` to ``
  caught by oneView
}

/// A node that learns of a group from another node's report does not report itself.
mutant OpensInSilence of ViewFilter on Views3Opened {
  change `if members != {} { beginRing(group) }` to ``
  caught by ends
}

/// A message is delivered as soon as it is ordered, as up to 0.7.0.
mutant DeliversUnstable of Views on Viewed2Loses {
  change `arrivals == [] and not message is App(_, _)` to `arrivals == []`
  caught by reachesSurvivors
}

/// The messages that wait when the ring ends are delivered, as in Totem's transitional configuration.
mutant DeliversAtRingEnd of ViewFilter on Viewed2Loses {
  change `if stable {` to `if true {`
  caught by reachesSurvivors
}

/// A process continues without a message that the lost one has received.
mutant DropsWithheld of ViewFilter on Viewed2Loses {
  change `passToProcess(group, one.from, last.id, one.body)` to ``
  caught by reachesSurvivors
}

/// A view does not wait for fencing, as up to 0.7.0.
mutant ViewBeforeFencing of ViewFilter on Views3Fenced {
  change `config.awaitsFencing and lost` to `false and lost`
  caught by afterFencing
}

/// After the processes have restarted, the new lineage does not wait for the members of the old one.
mutant ForgetsLostMembers of ViewFilter on Views3Fenced {
  change `missing(filters[group].exchange) + coming.left` to `coming.left`
  caught by afterFencing
}

/// Authority outlasts its ring.
mutant KeepsAuthority of ViewFilter on Views3Fenced {
  change `authorisedRing == Some(filterRing)` to `authorisedRing != None`
  caught by withAuthority
}
