/// Converts a survey of the site's cluster into signals for the other machines of a member: the partition of its node (`PartitionIs`),
/// a manual grant that the member has forgotten (`GrantFound`), and the settings and lease that a floating member inherits (`Restore`
/// and `Resume`). It sends no messages. `GrantSearch`, `RegistryMoves` and the models derived from `OutageRules` include it.

use ticket/messages: GrantFound, LongPromise, Resume, SearchEnded, WriteTicket
use ticket/bids: Bid
use ticket/candidacy: Partition, PartitionIs, Restore, canRun
use ticket/cib-writer: Shutdown, absenceBy

/// A grant in the cluster. A Muster node times its lease itself, and does not report the remainder.
type ClusterGrant = { remaining: duration? }
/// A node has quorum before it is `synchronized` with the other members. Until then, a grant may be missing or outdated.
type ClusterSurvey = { partition: Partition, grant: ClusterGrant?, synchronized: bool = true }

/// The state that a floating member stores in a cluster property. `revoked` is the term that a revoke ended, and `lastOwned` the latest
/// term with an owner. `granted` is for manual tickets, whose grant must survive a restart of the cluster.
type StoredSettings = {
  bid: Bid?,
  attributes: map<text, text>,
  revoked: int?,
  revoking: bool,
  inUse: bool,
  lastOwned: int?,
  granted: bool,
  promise: LongPromise? = None
}

/// From the host; `None` if the cluster does not answer. `shutdown` is then the record that its node has left, if any.
signal ClusterSurveyed(survey: ClusterSurvey?, shutdown: Shutdown? = None)
/// From the host, once, at the start of a floating member, with the first survey that `allowsTakeOver`.
signal TakeOver(survey: ClusterSurvey, settings: StoredSettings)

/// A floating member reads its site's grant only once, so it starts when its node knows what the other members know.
fn allowsTakeOver(survey: ClusterSurvey): bool = survey.synchronized

/// Longer than any lease. `Ticket` shortens it to `expire`.
const unknownLease: duration = 1_000h

machine SiteSurvey {
  config {
    manual: bool = false
    /// Whether to look for a manual grant. It never expires, so a member without its state must find it, however long its node is down.
    searches: bool = false
  }
  state {
    searching: bool = config.searches
  }

  routine endSearch() {
    searching := false
    emit SearchEnded
  }

  on ClusterSurveyed(survey, shutdown) {
    match survey {
      None => emit PartitionIs(partition: None, leftActive: absenceBy(shutdown, true) == LeftActive)
      Some(it) => {
        emit PartitionIs(partition: Some(it.partition))
        when searching and it.synchronized and canRun(it.partition) else "the node may have missed a grant or a revoke"
        if it.grant != None { emit GrantFound(term: 0, validFor: 0s) }
        // An absent node may be the last to know of the grant, and bring it back.
        if it.grant != None or it.partition.configured subset it.partition.members { endSearch() }
      }
    }
  }
  /// The member's own grant ends the search. Otherwise a survey in progress could bring that grant back after a revoke.
  on WriteTicket(granted) {
    if granted and searching { endSearch() }
  }

  on TakeOver(survey, settings) {
    let validFor = match survey.grant {
      Some(grant) => if config.manual then unknownLease else grant.remaining ?? unknownLease
      None => if config.manual and settings.granted then unknownLease else 0s
    }
    emit PartitionIs(partition: Some(survey.partition))
    emit Restore(bid: settings.bid, attributes: settings.attributes)
    emit Resume(
      term: settings.revoked ?? settings.lastOwned ?? -1,
      revoked: settings.revoked != None,
      revoking: settings.revoking,
      validFor: validFor,
      inUse: settings.inUse,
      promise: settings.promise
    )
  }
}
