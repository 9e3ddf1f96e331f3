/// Faults in the replay protection. They let an adversary who cannot forge tags replay a datagram, reuse a counter, or keep two nodes
/// from ever completing the handshake.

use totem/envelope: Sessions
use totem/models/envelope: Envelope2, Envelope2Patience, Envelope2Reboot, Envelope2Rekey, EnvelopeHeals

/// A session is accepted without proof, so a `Hello` from an earlier incarnation counts as current.
mutant BelievesGreetings of Sessions on Envelope2Reboot {
  change `if answer is Some(_) and answer == get(challenges, peer) {` to `if true {`
  caught by onwards
}

/// Any answer is accepted, regardless of the challenge that it answers.
mutant TakesAnyAnswer of Sessions on Envelope2Reboot {
  change `answer is Some(_) and answer == get(challenges, peer)` to `answer is Some(_)`
  caught by onwards
}

/// An answered challenge stays valid. If two incarnations answer it, the earlier one can be proved after the later.
mutant KeepsChallenge of Sessions on Envelope2Reboot {
  change `challenges := challenges - { peer }` to ``
  caught by onwards
}

/// The window is reset when a peer proves the same session again.
mutant ForgetsWindow of Sessions on Envelope2 {
  change `if get(proved, peer) != Some(theirs) {
        proved[peer] := theirs
        sent[peer] := 0` to `if get(proved, peer) == Some(theirs) { windows[peer] := unused }
      if get(proved, peer) != Some(theirs) {
        proved[peer] := theirs
        sent[peer] := 0`
  caught by once
}

/// The send counter is reset when a peer proves the same session again.
mutant CountsAnew of Sessions on Envelope2 {
  change `if get(proved, peer) != Some(theirs) {
        proved[peer] := theirs
        sent[peer] := 0` to `sent[peer] := 0
      if get(proved, peer) != Some(theirs) {
        proved[peer] := theirs`
  caught by counterOnce
}

/// The window survives into the peer's next session, so its new counters are refused as replays.
mutant KeepsWindow of Sessions on Envelope2Reboot {
  change `windows[peer] := unused` to `windows[peer] := get(windows, peer) ?? unused`
  caught by onlyAgain
}

/// An admitted datagram does not advance the window.
mutant WindowStays of Sessions on Envelope2 {
  change `windows[of.sender] := withCounter(window, config.width, of.counter)` to ``
  caught by once
}

/// A key change resets the send counters, so they are reused if the old key returns.
mutant CountsAnewWithKeys of Sessions on Envelope2Rekey {
  change `keys := next` to `keys := next
    sent := { n: 0 for n, c in sent }`
  caught by counterOnce
}

/// A key change resets the windows, so datagrams under the old key, which is still valid, are admitted again.
mutant ForgetsWindowWithKeys of Sessions on Envelope2Rekey {
  change `keys := next` to `keys := next
    windows := { n: unused for n, w in windows }`
  caught by once
}

/// The receiver does not check which of its incarnations a datagram was encrypted for.
mutant TakesOldSealings of Sessions on Envelope2Reboot {
  change `and of.receiving == session` to ``
  caught by ofThisLife
}

/// The sender of an undecryptable datagram is not challenged, so it keeps using an obsolete session for ever.
mutant AsksNobody of Sessions on EnvelopeHeals {
  change `sendChallenge(peer)
            emit Dropped(reason: NotAuthentic)` to `emit Dropped(reason: NotAuthentic)`
  caught by acquainted
}

/// Every forged datagram triggers a `Hello` to the claimed sender.
mutant GreetsWithoutPatience of Sessions on Envelope2Patience {
  change `when not armed(patience(peer)) else "the peer was challenged too recently"` to ``
  caught by patient
}
