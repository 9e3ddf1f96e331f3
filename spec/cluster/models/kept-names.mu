/// The state folders of release 0.4.2, whose CIB could give a node another name than the nodelist (rule 4 of `cluster/identity`).

use cluster/properties: SoundPlans
use cluster/messages: Planned
use cluster/models/life-cycle: InstalledNode, ListStoredName, MachineFenced, firstCib
use cluster/models/nodelist: View, Multicast, Deliver

/// Constraints and fence devices know node 3 as `y`, as in the CIB of release 0.4.2, whereas the nodelist calls it `c`.
monitor StoredNames {
  state {
    fenced: bool = false
  }
  on Planned(cluster) at node {
    when cluster.cib.quorate else "nothing starts without quorum"
    assert keepsStoredName: cluster.cib.nodes[cluster.hosts[3]].name == "y"
  }
  on MachineFenced(name) at node { fenced := fenced or name == "y" }
}

/// Node 3 cannot introduce itself, and then leaves the ring.
model KeptNameUnlisted {
  nodes old: 2 of InstalledNode {
    Installation { export: OldName },
    Controller { initial: firstCib(), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes third: 1 of InstalledNode {
    Installation { export: OldName, listsItself: false },
    Controller { initial: firstCib(), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  world {
    views View, Multicast, Deliver
    schedule {
      crash 3
    }
  }
  monitors StoredNames, SoundPlans
  sometimes fenced: StoredNames.fenced
  expect holds
}

/// All nodes are upgraded at once, and node 3 has lost its folder.
model UpgradeAtOnce {
  nodes old: 2 of InstalledNode {
    Installation { export: OldName, first: Some(EarlierFolder) },
    Controller { initial: firstCib(), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes third: 1 of InstalledNode {
    Installation { first: Some(EmptyFolder) },
    Controller { initial: firstCib(), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  world {
    views View, Multicast, Deliver
    restarts
    schedule {
      crash 1
    }
  }
  monitors StoredNames, SoundPlans
  sometimes learned: 3.keptNames != {}
  expect holds
}

/// Node 3 joins without a folder, and the operator then puts the kept name into each file.
model KeptNameListed {
  nodes old: 2 of InstalledNode {
    Installation { export: OldName, first: Some(EarlierFolder) },
    Controller { initial: firstCib(), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  nodes third: 1 of InstalledNode {
    Installation { first: Some(EmptyFolder) },
    Controller { initial: firstCib(), comparesPlans: false },
    Replicator { comparesDigests: false }
  }
  world {
    views View, Multicast, Deliver
    operator ListStoredName at any node <= 3
  }
  monitors StoredNames, SoundPlans
  sometimes agreed: forall n in nodes: n.listed[3] == "y" and n.keptNames == {}
  expect holds
}
