/// Mutants of `Satellite`, `Parent` and `RemoteNodes`. Each comment describes the injected bug.

use satellite/satellite: Satellite
use satellite/parent: Parent
use cluster/remote-nodes: RemoteNodes
use satellite/models/reports: RemoteNoted
use satellite/models/satellite: SatellitesAdopted, SatellitesRestart, SatellitesRetold, Satellites32, SatellitesCut,
  SatellitesReboot, SatellitesPart, SatellitesForget, SatellitesTwice
use satellite/models/fleet: SatellitesMoved, SatellitesDrained, SatellitesGrouped, SatellitesFull, SatellitesLastResort,
  SatellitesMerged, SatellitesStraggle, SatellitesLeave, SatellitesStrange, SatellitesAdmitted, SatellitesReturn,
  SatellitesReloads, SatellitesRelisted
use satellite/models/rings: SatellitesAmnesia, SatellitesRecur, SatellitesRivals, SatellitesAmnesiaCut, SatellitesLapse

/// A satellite accepts a claim with an outdated epoch.
mutant TakesOldClaims of Satellite on SatellitesTwice {
  change `precedes(reached, theirs)` to `true`
  caught by later
}

/// A satellite does not retain a message until it is delivered back.
mutant ForgetsWhatItSent of Satellite on Satellites32 {
  change `outbox := append(outbox, numbered)` to ``
  caught by kept
}

/// The number of a satellite's last delivered message is not carried over to the next ring.
mutant ForgetsWhatWasTold of Parent on Satellites32 {
  change `k with { owner: ownerAfterSync(s, k.owner),` to `k with { deliveredUpTo: 0, owner: ownerAfterSync(s,
    k.owner),`
  caught by whole
}

/// The replay repeats the last event that the satellite has received.
mutant RepeatsTheLast of Parent on Satellites32 {
  change `drop(replayBuffer, received)` to `drop(replayBuffer, received - 1)`
  caught by onwards
}

/// A parent claims and keeps satellites without quorum.
mutant NeedsNoQuorum of Parent on SatellitesPart {
  change `forall _, summary in reports: summary.quorate` to `true`
  caught by quorate
}

/// A parent opens a session when it sends its claim, instead of when the claim is delivered.
mutant ClaimsAtOnce of Parent on SatellitesTwice {
  change `emit ParentMulticast(Claim(batch))` to `
    for s in batch {
      sessions[s] := Session(epoch: here(), incarnation: 0, last: None, outbox: None)
      send Hello(epoch: here()) to s
    }
    emit ParentMulticast(Claim(batch))`
  caught by claimed
}

/// A satellite that has missed events is not notified of the gap.
mutant HidesGaps of Parent on SatellitesForget {
  change `snapshot(satellite, last is Some(_))` to `snapshot(satellite, false)`
  caught by unbroken
}

/// A satellite that has lost its parent stays quorate.
mutant QuorateAlone of Satellite on SatellitesPart {
  change `reportQuorum(false)` to ``
  caught by isolated
}

/// A satellite that is adopted again on the same ring waits for a snapshot that never comes.
mutant QuorumOnlyByRoster of Satellite on SatellitesCut {
  change `if parent == None and theirs.ring == latest { reportQuorum(true) }` to ``
  caught by regains
}

/// A claim alone makes a satellite quorate, even if it does not know the parent's ring.
mutant QuorumByClaim of Satellite on SatellitesReboot {
  change `parent == None and theirs.ring == latest` to `parent == None`
  caught by ofQuorateRing
}

/// Restarted parents wait for a satellite's first message, which was delivered long ago.
mutant CountsFromOne of Parent on SatellitesRestart {
  change `if restarted or aheadOfTable then acknowledged else prior.deliveredUpTo` to `if restarted then 0 else
    prior.deliveredUpTo`
  caught by heard
}

/// A satellite delivers the duplicates that restarted parents forward. They do so if the sender does not send
/// `SentEarlier`.
mutant DeliversAgain of Satellite on SatellitesRetold {
  change `isDuplicate(get(deliveredIds, from), messageId, payload)` to `false`
  change `sentUpTo > acknowledged` to `false`
  caught by once
}

/// A parent multicasts a satellite's message before it knows the satellite's incarnation, and gets no `SentEarlier`.
mutant TellsBeforeWelcome of Parent on SatellitesRestart {
  change `session.incarnation > 0` to `true`
  change `Some(outbox with { acknowledged: upTo })` to `Some(outbox)`
  caught by once
}

/// Each parent records itself as the sender of every claim.
mutant ClaimIsOurs of Parent on SatellitesCut {
  change `known[satellite].owner := Claimed(parent: from,` to `known[satellite].owner := Claimed(parent: self,`
  caught by agreed
}

/// A parent continues to serve a satellite that has moved.
mutant ServesTheMoved of Parent on SatellitesDrained {
  change `close(satellite) handingOver := handingOver + { satellite }` to `handingOver := handingOver + { satellite }`
  caught by serves
}

/// A satellite that moves is released before the next parent has it.
mutant ReleasesFirst of Parent on SatellitesMoved {
  change `close(satellite) handingOver := handingOver + { satellite }` to `release(satellite)`
  caught by seamless
}

/// A satellite counts itself among the members.
mutant CountsItself of Satellite on SatellitesCut {
  change `members: members, quorate: quorate` to `members: members + { self }, quorate: quorate`
  caught by uncounted
}

/// A member of the ring is claimed as a satellite.
mutant ClaimsAMember of Parent on SatellitesAdmitted {
  change `if satellite in members {` to `if false {`
  caught by disjoint
}

/// A parent ignores the limit on claims in progress.
mutant ClaimsAll of Parent on SatellitesAdmitted {
  change `config.window - size(pending)` to `size(queue)`
  caught by bounded
}

/// A satellite leaves its groups whenever it changes its parent.
mutant LeavesOnFailover of Parent on SatellitesGrouped {
  change `if restarted or aheadOfTable or prior.gone {` to `if true {`
  caught by stays
}

/// A satellite that no parent can take stays in its groups.
mutant NeverDown of Parent on SatellitesFull {
  change `leaveAllGroups(satellite) known[satellite].gone := true` to `known[satellite].gone := true`
  caught by down
}

/// The satellites that a parent keeps over a new ring are not counted.
mutant Overfills of Parent on SatellitesFull {
  change `load[parent] := load[parent] + 1` to ``
  caught by withinCapacity
}

/// A satellite accepts `Release` from a peer that is not its parent.
mutant ObeysStrangers of Satellite on SatellitesStrange {
  change `Release from peer in Bound { when parent == Some(peer)` to `Release from peer in Bound { when true`
  caught by unmoved
}

/// A satellite stops before the ring has been informed of its shutdown.
mutant LeavesUnheard of Satellite on SatellitesLeave {
  change `arm leaveTimeout` to `emit ParentLeft`
  caught by known
}

/// No parent adopts the satellites of a crashed parent.
mutant AdoptsNobody of Parent on SatellitesAdopted {
  change `if k.tried == {} { assign(s) } else { retryLater() }` to `if k.incarnation == 0 { assign(s) }`
  caught by adopted
}

/// Sequence numbers are counted from the installation of a ring, although its members deliver different messages at first.
mutant CountsStragglers of Parent on SatellitesMerged {
  change `if index < 0 { index := 0 }` to `if index < 0 { index := index - unsynchronised }`
  caught by agreed
}

/// A message that only some members deliver is counted after the state exchange.
mutant CountsLateStragglers of Parent on SatellitesStraggle {
  change `straggling and index >= 0` to `false`
  caught by agreed
}

/// Parents that have lost their state are refused until their ring ids have caught up.
mutant WaitsForRingIds of Satellite on SatellitesAmnesia {
  change `if other == None and not leaving { send StaleEpoch(epoch: theirs, reached: reached) to peer }` to ``
  caught by welcome
}

/// A satellite's sequence number goes backwards when a ring id recurs.
mutant GoesBackWithTheRing of Satellite on SatellitesRecur {
  change `if precedes(sessionEpoch, last ?? sessionEpoch) then last ?? sessionEpoch else sessionEpoch` to `sessionEpoch`
  caught by onwards
}

/// A satellite whose epoch includes a ring offset waits for a snapshot that never comes.
mutant LeadsWithoutRoster of Parent on SatellitesAmnesiaCut {
  change `if ringOffset > 0 { snapshot(satellite, false) }` to ``
  caught by adopted
}

/// A parent is not notified that a rival has claimed its satellite, and holds the satellite for ever.
mutant LeavesParentUntold of Satellite on SatellitesRivals {
  change `if other != None { send SessionRefused(epoch: sessionEpoch) to other ?? peer }` to ``
  caught by adopted
}

/// A parent that rejoins has missed messages of a satellite, but its groups do not see the satellite leave.
mutant ReturnsWithoutGap of Parent on SatellitesReturn {
  change `theirs.deliveredUpTo > ours.deliveredUpTo or theirs.firstEpoch != ours.firstEpoch` to `false`
  caught by noHiddenGap
}

/// A reload is lost if it undoes an earlier one whose announcement has not been delivered yet.
mutant ReloadOvertaken of Parent on SatellitesReloads {
  change `when satellites != {} else "the announcement is still valid"` to `when false`
  caught by comes
}

/// A satellite that a reload removes stays in the table.
mutant NeverUnlists of Parent on SatellitesReloads {
  change `if unlisted != {} { emit ParentMulticast(RemoveSatellites(unlisted)) }` to ``
  caught by goes
}

/// A message that a satellite sent before its removal is delivered again when the satellite is added back, if no `SentEarlier`
/// prevents that.
mutant ForgetsTheUnlisted of Parent on SatellitesRelisted {
  change `known := known - { satellite }` to `
    known := known - { satellite }
    delivered := delivered - { satellite }`
  change `Some(outbox with { acknowledged: upTo })` to `Some(outbox)`
  caught by once
}

/// A satellite joins its groups again whenever it changes its parent.
mutant JoinsAgain of Parent on SatellitesGrouped {
  change `if restarted or aheadOfTable or prior.gone { leaveAllGroups(satellite)` to `if true {`
  caught by joinsOnce
}

/// A parent without quorum forgets that its groups have seen a satellite leave.
mutant LeavesAgain of Parent on SatellitesReturn {
  change `directory := withProcesses(directory, satellite, now)` to ``
  caught by leavesOnce
}

/// An agent is called on a satellite before every member has stored that the satellite has returned.
mutant BackUnnoted of RemoteNodes on RemoteNoted {
  change `silent := peers` to `silent := {}`
  caught by storedByAll
}

/// Satellites miss a message that was delivered on a ring without quorum, and their parent, which was not on that ring, reports no gap.
mutant HidesLapse of Parent on SatellitesLapse {
  change `missedAt := Some(here())` to ``
  caught by unbroken
}

/// A drained parent adopts no satellite, even if no other parent is left.
mutant DrainsForGood of Parent on SatellitesLastResort {
  change `reserves() - tried` to `takers() - tried`
  caught by stays
}
