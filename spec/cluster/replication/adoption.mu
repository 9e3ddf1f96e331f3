/// The choice of a new ring's configuration among those that its members offer, and its installation on each member.

use cluster/authority: heedingQuorum
use cluster/messages: Configuration, Announce, Synchronized, ringNodesOf
use cluster/edit-turns: EpochsDropped
use cluster/properties: Superseded
use cluster/replication: Discarded, effective, mostDiscarded, redefined
use cluster/previous-release: isPreviousProtocol
use cluster/revisions: descends, older, sharedEpoch

part of Replicator {
  fn allHaveIt(): bool =
    outsiders == {}
      and forall n, offer in offers: offer.revision == offers[self].revision and get(digests, n) == get(digests, self)

  /// The member with the newest revision. In a tie, a member that has `served` wins: after a split, that is the side that was not
  /// fenced.
  fn newest(): Node {
    let excluded = outsiders + withAbandonedChanges() + overruled()
    var best = min(replicas - excluded)
    for n, offer in offers - excluded {
      let other = offers[best]
      if older(other.revision, offer.revision)
        or not older(offer.revision, other.revision) and offer.served and not other.served {
        best := n
      }
    }
    return best
  }

  /// Installs the configuration that the ring has chosen, and preserves the local one if it conflicts. A configuration is *imported* if it
  /// was stored by an earlier release that kept no lineage. Two of these cannot be compared, and do not count as a conflict.
  /// `sender` is the member that had it, or `None` if it is the operator's.
  routine adopt(given: Configuration, sender: Node?) {
    let strangers = if sender is Some(n) then strangersTo(n, given) else replicas
    let mayStay = presumeActive(given, strangers)
    when mayStay else "a member has to leave first"
    let foreign = isForeignTo(sender ?? self)
    let before = configuration()
    let shared = if foreign then 0 else sharedEpoch(before.lineage, given.lineage)
    if shared < revision().epoch { emit EpochsDropped(after: shared, through: revision().epoch) }
    if foreign {
      setAside()
      store(given)
    } else if given != before {
      let untraced = before.imported == Some(revision()) and given.imported != None
      let conflict = not untraced and not descends(given.lineage, revision()) and not onlyUndoesAbandoned(given)
      if conflict { preserve(before) }
      emit Superseded(old: revision(), new: given.lineage[0], preserved: before in discarded)
      store(given)
    }
    judgeRing(ringNodesOf(given.cluster), strangers)
    adoptCommitState()
    claims := {}
    for one in discarded { emit Discarded(configuration: one) }
    if discarded != [] {
      emit Announce(msg: ConflictReport(revisions: [d.lineage[0] for d in discarded]))
    }
    founders := foundingNodes()
    let now = correct(given, founders)
    var cluster = effective(now)
    if not ringVerdict.hasNewest { cluster.cib := heedingQuorum(cluster.cib) }
    let changed = if foreign then { r.name for r in before.cluster.cib.resources } else redefined(before, given)
    emit Synchronized(cluster, changed, verdict: ringVerdict, hasPreviousRelease: isPreviousProtocol(protocol))
  }
  routine preserve(loser: Configuration) { discarded := take([loser] + discarded, mostDiscarded) }
}
