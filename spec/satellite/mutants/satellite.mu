/// Faults of satellites and their parents.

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

/// A claim that was overtaken has the satellite all the same.
mutant TakesOldClaims of Satellite on SatellitesTwice {
  change `earlier(reached, theirs)` to `true`
  caught by later
}

/// What was sent is taken for said.
mutant ForgetsWhatItSent of Satellite on Satellites32 {
  change `owed := append(owed, saying)` to ``
  caught by kept
}

/// What a satellite has said already is not carried over to the next ring.
mutant ForgetsWhatWasTold of Parent on Satellites32 {
  change `k with { whose: kept(s, k.whose),` to `k with { told: 0, whose: kept(s, k.whose),`
  caught by whole
}

/// The last news that a satellite had are handed to it again.
mutant RepeatsTheLast of Parent on Satellites32 {
  change `drop(news, had)` to `drop(news, had - 1)`
  caught by onwards
}

/// A parent claims and keeps satellites without quorum.
mutant NeedsNoQuorum of Parent on SatellitesPart {
  change `forall _, stance in reports: stance.quorate` to `true`
  caught by quorate
}

/// A parent has a satellite as soon as it asks for it, and not where all hear of the claim.
mutant ClaimsAtOnce of Parent on SatellitesTwice {
  change `emit Tell(word: Claim(batch))` to `
    for s in batch {
      sessions[s] := Session(bond: here(), life: 0, last: None, debt: None)
      send Hello(bond: here()) to s
    }
    emit Tell(word: Claim(batch))`
  caught by claimed
}

/// Nobody is told that something is missing.
mutant HidesGaps of Parent on SatellitesForget {
  change `snapshot(satellite, last is Some(_))` to `snapshot(satellite, false)`
  caught by unbroken
}

/// A satellite that has lost its parent stays quorate.
mutant QuorateAlone of Satellite on SatellitesPart {
  change `forward(false)` to ``
  caught by isolated
}

/// A satellite that is adopted again on the same ring waits for a roster that never comes.
mutant QuorumOnlyByRoster of Satellite on SatellitesCut {
  change `if parent == None and theirs.ring == latest { forward(true) }` to ``
  caught by regains
}

/// A claim alone makes a satellite quorate, with whatever ring it knew.
mutant QuorumByClaim of Satellite on SatellitesReboot {
  change `parent == None and theirs.ring == latest` to `parent == None`
  caught by ofQuorateRing
}

/// Parents that have restarted wait for a first saying that came back long ago.
mutant CountsFromOne of Parent on SatellitesRestart {
  change `if anew or doubt then back else prior.told` to `if anew then 0 else prior.told`
  caught by heard
}

/// What restarted parents tell again is delivered again.
mutant DeliversAgain of Satellite on SatellitesRetold {
  change `when not isRepeated(get(heard, from), stamp, payload) else "it was delivered before a gap"` to ``
  caught by once
}

/// A saying is told before the parents know in which life it was said.
mutant TellsBeforeWelcome of Parent on SatellitesRestart {
  change `session.life > 0` to `true`
  caught by once
}

/// Each parent takes a claim for its own.
mutant ClaimIsOurs of Parent on SatellitesCut {
  change `known[satellite].whose := Claimed(parent: from,` to `known[satellite].whose := Claimed(parent: self,`
  caught by agreed
}

/// A parent goes on serving a satellite that has moved.
mutant ServesTheMoved of Parent on SatellitesDrained {
  change `close(satellite) parting := parting + { satellite }` to `parting := parting + { satellite }`
  caught by serves
}

/// A satellite that moves is released before the next parent has it.
mutant ReleasesFirst of Parent on SatellitesMoved {
  change `close(satellite) parting := parting + { satellite }` to `release(satellite)`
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

/// Claims do not wait for earlier ones.
mutant ClaimsAll of Parent on SatellitesAdmitted {
  change `config.window - size(pending)` to `size(queue)`
  caught by bounded
}

/// A satellite leaves its groups whenever it changes its parent.
mutant LeavesOnFailover of Parent on SatellitesGrouped {
  change `if anew or doubt or prior.gone {` to `if true {`
  caught by stays
}

/// A satellite that no parent can take stays in its groups.
mutant NeverDown of Parent on SatellitesFull {
  change `dismiss(satellite) known[satellite].gone := true` to `known[satellite].gone := true`
  caught by down
}

/// The satellites that a parent keeps over a new ring are not counted.
mutant Overfills of Parent on SatellitesFull {
  change `load[parent] := load[parent] + 1` to ``
  caught by withinCapacity
}

/// Anybody can release a satellite.
mutant ObeysStrangers of Satellite on SatellitesStrange {
  change `Release from peer in Bound { when parent == Some(peer)` to `Release from peer in Bound { when true`
  caught by unmoved
}

/// A satellite stops before the ring has heard of it.
mutant LeavesUnheard of Satellite on SatellitesLeave {
  change `arm farewell` to `emit ParentLeft`
  caught by known
}

/// Nobody adopts the satellites of a dead parent.
mutant AdoptsNobody of Parent on SatellitesAdopted {
  change `if k.tried == {} { place(s) } else { retryLater() }` to `if k.life == 0 { place(s) }`
  caught by adopted
}

/// Places are counted from the installation of a ring, although its members deliver different messages at first.
mutant CountsStragglers of Parent on SatellitesMerged {
  change `if index < 0 { index := 0 }` to `if index < 0 { index := index - unsynchronised }`
  caught by agreed
}

/// A delivery to only some members is counted after they have agreed on places.
mutant CountsLateStragglers of Parent on SatellitesStraggle {
  change `straggling and index >= 0` to `false`
  caught by agreed
}

/// Parents that have lost their state are refused until their ring ids have caught up.
mutant WaitsForRingIds of Satellite on SatellitesAmnesia {
  change `if other == None and not leaving { send Ahead(bond: theirs, reached: reached) to peer }` to ``
  caught by welcome
}

/// A ring whose id recurs takes a satellite back in the order.
mutant GoesBackWithTheRing of Satellite on SatellitesRecur {
  change `if earlier(bond, last ?? bond) then last ?? bond else bond` to `bond`
  caught by onwards
}

/// A satellite whose bond does not name the ring waits for a roster that never comes.
mutant LeadsWithoutRoster of Parent on SatellitesAmnesiaCut {
  change `if lead > 0 { snapshot(satellite, false) }` to ``
  caught by adopted
}

/// A parent is not told that its rival has taken a satellite, and holds it for good.
mutant LeavesParentUntold of Satellite on SatellitesRivals {
  change `if other != None { send Taken(bond: bond) to other ?? peer }` to ``
  caught by adopted
}

/// A parent that was away shows its groups a satellite that has never left.
mutant ReturnsWithoutGap of Parent on SatellitesReturn {
  change `if theirs.told > ours.told or theirs.born != ours.born { show(s, {}) }` to ``
  caught by noHiddenGap
}

/// A reload is lost if it undoes one of which the ring has not heard yet.
mutant ReloadOvertaken of Parent on SatellitesReloads {
  change `when satellites != {} else "our word still holds"` to `when false`
  caught by comes
}

/// A satellite that is taken from the list stays.
mutant NeverUnlists of Parent on SatellitesReloads {
  change `if unlisted != {} { emit Tell(word: Unlists(unlisted)) }` to ``
  caught by goes
}

/// What a satellite said before it was taken from the list is delivered again when it is back.
mutant ForgetsTheUnlisted of Parent on SatellitesRelisted {
  change `known := known - { satellite }` to `
    known := known - { satellite }
    delivered := delivered - { satellite }`
  caught by once
}

/// A satellite joins its groups again whenever it changes its parent.
mutant JoinsAgain of Parent on SatellitesGrouped {
  change `if anew or doubt or prior.gone { dismiss(satellite)` to `if true {`
  caught by joinsOnce
}

/// A parent without quorum forgets that its groups have seen a satellite leave.
mutant LeavesAgain of Parent on SatellitesReturn {
  change `directory := withOwn(directory, satellite, now)` to ``
  caught by leavesOnce
}

/// An agent is called on a satellite before every member has stored that it is back.
mutant BackUnnoted of RemoteNodes on RemoteNoted {
  change `silent := peers` to `silent := {}`
  caught by storedByAll
}

/// What was said on a ring without quorum is missing at the satellites of a parent that was not there, and nobody says so.
mutant HidesLapse of Parent on SatellitesLapse {
  change `lapsed := Some(here())` to ``
  caught by unbroken
}

/// A drained parent adopts no satellite, even if no other parent is left.
mutant DrainsForGood of Parent on SatellitesLastResort {
  change `reserves() - tried` to `takers() - tried`
  caught by stays
}
