/// Faults of the cfg service.

use corosync/cfg: Cfg
use corosync/models/cfg: CfgShutdown, CfgRing
use corosync/models/config-version: OutdatedFile, VersionRaised

/// A tracker that hangs is taken to agree.
mutant SilenceIsConsent of Cfg on CfgShutdown {
  change `open.refused + open.silent == {}` to `open.refused == {}`
  caught by vetoHolds
}

/// A client that begins to track during a proposal is not waited for.
mutant ForgetsLateTracker of Cfg on CfgShutdown {
  change `open.silent + { client }` to `open.silent`
  caught by vetoHolds
}

/// The node shuts down for an operator who has pressed Ctrl-C.
mutant KeepsOrphanedProposal of Cfg on CfgShutdown {
  change `Some(open) where open.client == client => withdraw()` to `Some(open) where open.client < 0 => withdraw()`
  caught by rightAnswer
}

/// Every member follows one that shuts down.
mutant AllShutDown of Cfg on CfgRing {
  change `if peer == self { emit ShutdownOrdered }` to `emit ShutdownOrdered`
  caught by onlyIfGranted
}

/// The node that sent a kill dies of it.
mutant KillsTheSender of Cfg on CfgRing {
  change `if node == self {` to `if peer == self {`
  caught by onlyTheTarget
}

/// Versions are not compared, as up to 0.7.0. The outdated node ends its `wait_for_all`.
mutant IgnoresConfigVersion of Cfg on OutdatedFile {
  change `version > configVersion` to `false`
  caught by staysOut, uncounted
}

/// The outdated node exchanges votes until its daemon has exited.
mutant VotesWhileExiting of Cfg on OutdatedFile {
  change `emit Hold(service: cpgService)` to ``
  caught by staysOut, uncounted
}

/// A running member exits because a reload has reached another one first.
mutant ComparesOnEveryRing of Cfg on VersionRaised {
  change `admission := Admitted` to `admission := Unchecked`
  caught by stays
}
