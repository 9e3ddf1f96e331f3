/// Faults that the links below a ring may have.

use totem/knet: Links, PathMtu, Rekeying
use totem/models/knet: KnetLossy, KnetLate, KnetWraps, KnetRestart, KnetNoticesRestart, KnetActive, KnetPassive,
  KnetComesUp, KnetMtu, KnetRekey

/// The copy from the second link is delivered too.
mutant MarksNothing of Links on KnetActive {
  change `windows[peer] := withReceived(windows[peer], n)` to ``
  caught by neverTwice
}

/// A message that was overtaken is taken for a duplicate.
mutant KnowsNoGaps of Links on KnetLossy {
  change `isNew(windows[peer], n)` to `n > windows[peer].newest`
  caught by noneLost
}

/// A late ping from before the first message looks like a restart, and clears the window.
mutant BelievesOldPings of Links on KnetLate {
  change `stamp > lastPing[peer].stamp` to `true`
  caught by neverTwice
}

/// The messages of a restarted peer are mistaken for those of its previous incarnation.
mutant MissesRestarts of Links on KnetRestart {
  change `if hasRestarted(peer, theirs)` to `if peer not in lastPing`
  caught by noneLost
}

/// Pings are compared only with each other. After a short incarnation, as many messages are discarded as it had sent.
mutant ComparesOnlyPings of Links on KnetNoticesRestart {
  change `if isStillBehind(peer, theirs) and not armed(reordering(peer)) { return true }` to ``
  caught by noticed
}

/// Numbers are compared as if they did not wrap.
mutant NeverWraps of Links on KnetWraps {
  change `let n = windows[peer].newest + lead(peer, theirs)` to `let n = theirs`
  caught by noneLost
}

/// `active` sends one copy only.
mutant SendsOneCopy of Links on KnetActive {
  change `config.mode == Active or` to ``
  caught by carried
}

/// A link that is down is still taken.
mutant KeepsDeadLink of Links on KnetPassive {
  change `where link != path.link` to ``
  caught by oneThatIsUp
}

/// After one pong timeout, all further pongs are ignored.
mutant StaysDown of Links on KnetComesUp {
  change `answered: clock` to `answered: clock + 100`
  caught by comesUp
}

/// A path that became narrower keeps its MTU.
mutant NeverShrinks of PathMtu on KnetMtu {
  change `if search.trying <= mtu[path] { mtu[path] := search.good }` to ``
  caught by exact
}

/// The old key is retired although a peer has not loaded the new one.
mutant RetiresAlone of Rekeying on KnetRekey {
  change `if not allFollow()` to `if false`
  caught by noGap
}
