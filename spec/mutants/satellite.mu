/// Faults of satellites and their parents.

use satellite: Satellite, Parent
use models/satellite: Satellites32, SatellitesCut, SatellitesReboot, SatellitesPart, SatellitesForget, SatellitesTwice

/// A claim that was overtaken has the satellite all the same.
mutant TakesOldClaims of Satellite on SatellitesTwice {
  change `earlier(bond, theirs)` to `true`
  caught by later
}

/// What was sent is taken for said.
mutant ForgetsWhatItSent of Satellite on Satellites32 {
  change `owed := append(owed, saying)` to ``
  caught by kept
}

/// What a satellite has said already is not carried over to the next ring.
mutant ForgetsWhatWasTold of Parent on Satellites32 {
  change `k with { whose: kept(s, k.whose), tried: {} }` to `k with { whose: kept(s, k.whose), tried: {}, told: 0 }`
  caught by once
}

/// The last news that a satellite had are handed to it again.
mutant RepeatsTheLast of Parent on Satellites32 {
  change `earlier(last, entry.place)` to `not earlier(entry.place, last)`
  caught by once
}

/// A parent claims and keeps satellites without quorum.
mutant NeedsNoQuorum of Parent on SatellitesPart {
  change `forall _, report in reports: report.quorate` to `true`
  caught by quorate
}

/// A parent has a satellite as soon as it asks for it, and not where all hear of the claim.
mutant ClaimsAtOnce of Parent on SatellitesTwice {
  change `if mine != {} { emit Tell(word: Claim(mine)) }` to `
    for s in mine {
      sessions[s] := Session(bond: here(), life: 0, last: None, open: false)
      send Hello(bond: here()) to s
    }
    if mine != {} { emit Tell(word: Claim(mine)) }`
  caught by claimed
}

/// Nobody is told that something is missing.
mutant HidesGaps of Parent on SatellitesForget {
  change `last => snapshot(satellite, last is Some(_))` to `last => snapshot(satellite, false)`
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
