/// A pair whose nodes have different versions of corosync.conf. The sequencer of groups/models/cpg replaces the ring. No host ends a
/// refused node here, so the properties hold however long its exit takes.

use totem/sync: Sync
use votequorum/votequorum: Votequorum
use corosync/cfg: Cfg
use corosync/config-version: ConfigVersionRead
use groups/models/cpg: GroupPort, GroupSequencers, Break, Mend, Reform

stack Versioned = GroupPort, Sync, Votequorum, Cfg

/// The pair has changed from `two_node` to a tie-breaker while the second node was off. The ring splits and merges at any time.
model OutdatedFile {
  nodes current: 1 of Versioned {
    GroupPort { sequencer: 3 },
    Sync { services: { 0, 2, 5 } },
    Votequorum { votes: { 1: 1, 2: 1 }, tieBreaker: Lowest, speaking: Synchronised },
    Cfg { configVersion: 5 }
  }
  nodes outdated: 1 of Versioned {
    GroupPort { sequencer: 3 },
    Sync { services: { 0, 2, 5 } },
    Votequorum { votes: { 1: 1, 2: 1 }, twoNode: true, speaking: Synchronised },
    Cfg { configVersion: 4 }
  }
  nodes sequencer: 1 of GroupSequencers { all: { 1, 2 } }
  world {
    links stream
    operator Break(alone in { 2 }) at sequencer <= 1
    operator Mend at sequencer <= 1
  }
  always staysOut: forall n in outdated: n.waiting and not n.quorate
  always uncounted: forall n in current: 2 not in n.known and n.admission != Refused
  sometimes refused: exists n in outdated: n.admission == Refused
  expect holds
}

/// A reload raises the version on one member before the other, and the ring forms again.
model VersionRaised {
  nodes members: 2 of Versioned {
    GroupPort { sequencer: 3 },
    Sync { services: { 0, 2, 5 } },
    Votequorum { votes: { 1: 1, 2: 1 }, speaking: Synchronised },
    Cfg { configVersion: 4 }
  }
  nodes sequencer: 1 of GroupSequencers { all: { 1, 2 } }
  world {
    links stream
    operator ConfigVersionRead(version in { 5 }) at { 1 } <= 1
    operator Reform at sequencer <= 1
  }
  within running: 1.configVersion == 4 and 3.highest == 1 or forall n in members: n.quorate
  always stays: forall n in members: n.admission != Refused
  sometimes differs: 1.configVersion == 5 and forall n in members: n.Sync.ring.seq == 2 and not n.syncing
  expect holds
}
