/// Faults in the rule of authority.

use cluster/controller: Controller
use cluster/replication: Replicator
use cluster/models/authority: EmptyFolderVotes, LoserKeepsChange, PairRestartsAlone, QuorumIgnored, RivalBesideAction,
  SplitDuringShutdown, SplitPairChanges
use cluster/models/life-cycle: ReplacedWhileDown

/// Half of a pair acknowledges a change before it has fenced the other.
mutant AcknowledgesBesideRival of Replicator on SplitPairChanges {
  change `let isContested = isDispensable(p.members, p)` to `let isContested = false`
  change `ringVerdict.absentHeirs == {} or not areDispensable(stored)` to `true`
  caught by neverMissed
}

/// It counts its unconfirmed change as used, so that change wins when the node returns.
mutant RivalUsesChange of Replicator on LoserKeepsChange {
  change `mayIgnore, ringVerdict, ringVerdict.absentHeirs)` to `mayIgnore, ringVerdict, {})`
  caught by neverRevived
}

/// A node that was fenced acts alone on its old CIB.
mutant TrustsRestartedNode of Replicator on SplitPairChanges {
  change `couldActAlone(holders, p) and witnesses != {}` to `couldActAlone(holders, p)`
  caught by neverMissed
}

/// A node with an empty folder completes a quorum.
mutant EmptyFolderVouches of Replicator on EmptyFolderVotes {
  change `hasState: not lacksState` to `hasState: true`
  caught by neverMissed
}

/// It does so on the next ring, when it has stored the outdated CIB.
mutant OutdatedCopyVouches of Replicator on EmptyFolderVotes {
  change `if writable { lacksState := false }` to `lacksState := false`
  caught by neverMissed
}

/// Three nodes trust a witness, although a majority changes the CIB without fencing it first.
mutant TrustsAnyWitness of Replicator on EmptyFolderVotes {
  change `couldActAlone(holders, p) and witnesses != {}` to `witnesses != {}`
  caught by neverMissed
}

/// A node still counts its peer as fenced when that peer has rejoined.
mutant KeepsOldHeirs of Replicator on PairRestartsAlone {
  change `when now != heirs else` to `when now != heirs and size(heirs) != 1 else`
  caught by neverMissed
}

/// A node that shuts down relies on being fenced first, although its peer has recorded the shutdown.
mutant LeavingNodeVouches of Replicator on SplitDuringShutdown {
  change `if order == RequestShutdown {` to `if order == RequestShutdown and wantsCib {`
  caught by aloneWithAll
}

/// With `no-quorum-policy=ignore`, a node that may lack changes fences the one that has them.
mutant IgnoresOutdatedCib of Replicator on QuorumIgnored {
  change `if not ringVerdict.hasNewest {` to `if false {`
  caught by outdatedIsIdle
}

/// The fencing of a rival waits for an agent, which may itself wait for a change.
mutant FencesRivalAfterActions of Controller on RivalBesideAction {
  change `when waiting != {} and` to `when false and`
  caught by resolves
}

/// A starting cluster gives the id of a machine that may run resources to a new one.
mutant RenamesUnfencedMachine of Replicator on ReplacedWhileDown {
  change `kin == {} or isKnown` to `true`
  caught by once
}
