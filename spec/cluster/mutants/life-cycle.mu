/// Faults in knowing which machine is which node, and which folder belongs to the cluster.

use cluster/controller: Controller
use cluster/replication: Replicator
use cluster/models/life-cycle: RebuiltCluster, SuppliedWithoutNode, OldExports, StoredOldName, StoredOtherIds,
  Overhauls, RemovedInMaintenance, ForeignJoiner, ForeignJoinerUnlisted, TwinJoiner, DamagedFolders
use cluster/models/kept-names: KeptNameListed, KeptNameUnlisted, UpgradeAtOnce

/// A restored export keeps its own ids and names.
mutant TrustsExport of Replicator on OldExports {
  change `correct(given, keys(witnessed) & keys(configuration().cluster.hosts))` to `given`
  caught by oneNodeEach
}

/// Two machines act as one node of the stored CIB.
mutant TrustsStoredCib of Replicator on StoredOtherIds {
  change `correct(given, founders)` to `given`
  caught by oneNodeEach
}

/// An absent node is fenced under the name of a retired machine.
mutant NamesOnlyMembers of Replicator on StoredOldName {
  change `[m.file for _, m in namings]` to `[]`
  caught by fencesThatMachine
}

/// A lost machine's successor is fenced in its place.
mutant RenamesLostMachine of Replicator on Overhauls {
  change `agreedNames(witnessed +` to `agreedNames(witnessed & replicas +`
  caught by fencesThatMachine
}

/// A new machine takes the id of one that has not been fenced.
mutant AdmitsSuccessorEarly of Replicator on Overhauls {
  change `rejections(namings)` to `rejections({ n: m with { witnessed: {} } for n, m in namings })`
  caught by once
}

/// A node leaves the CIB while it runs an unmanaged resource.
mutant RemovesWithUnmanaged of Controller on RemovedInMaintenance {
  change `roster.gone - roster.active` to `roster.gone`
  caught by once
}

/// The revisions of two clusters are compared.
mutant ComparesForeignRevisions of Replicator on ForeignJoiner {
  change `offers - excluded` to `offers`
  caught by ownCibOnly
}

/// Clusters are told apart only by their files.
mutant IgnoresClusterIdentity of Replicator on TwinJoiner {
  change `cluster: own.cluster` to `cluster: "any"`
  caught by ownCibOnly
}

/// A foreign folder competes on a ring that lacks an introduction.
mutant OffersForeignRevision of Replicator on ForeignJoinerUnlisted {
  change `unused(self)` to `revision()`
  caught by ownCibOnly
}

/// A damaged folder counts as a new one.
mutant FallsBackOnFirstCib of Replicator on DamagedFolders {
  change `own.damaged` to `false`
  caught by neverFirstAgain
}

/// A supplied CIB is taken without the listed nodes that are absent, so they are never fenced.
mutant SuppliesFewerNodes of Replicator on SuppliedWithoutNode {
  change `correct(given, listedRingNodes())` to `given`
  caught by keepsListed
}

/// With a dynamic nodelist, a first CIB gets only the nodes that join.
mutant FoundsWithoutAbsentNodes of Replicator on RebuiltCluster {
  change `if revision().ring.seq == 0 then listedRingNodes()` to `if false then listedRingNodes()`
  caught by once
}

/// A ring that lacks an introduction forgets the kept names.
mutant ForgetsKeptNames of Replicator on KeptNameUnlisted {
  change `if not identifies() then differing` to `if false then differing`
  caught by keepsStoredName
}

/// The CIB in a folder of release 0.4.2 is corrected like any other.
mutant RenamesEarlierFolder of Replicator on UpgradeAtOnce {
  change `description == None and home == None` to `false`
  caught by keepsStoredName
}

/// A node that has lost its folder brings the nodelist's name back.
mutant NewcomerRenamesItself of Replicator on UpgradeAtOnce {
  change `marked := withKept(marked, keptIn(m.file))` to `marked := marked`
  caught by keepsStoredName
}

/// Such a node is renamed once the other members' files have the kept name.
mutant WitnessesListedName of Replicator on KeptNameListed {
  change `withAllKept(allWitnessed(namings))` to `allWitnessed(namings)`
  caught by keepsStoredName
}
