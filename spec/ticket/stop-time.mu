/// How long the owner's site needs to stop its resources, and how the promises of the other members come to cover that.
///
/// The host measures the need from the site's CIB. Each heartbeat asks for a promise of a lease and that time, so a majority of
/// acknowledgements covers it. The site's cluster asks for consent before a change that needs more, and gets it once that is covered.
/// A need without a bound is the subject of `ticket/hold`. The models in `ticket/models/stop-time` check both.

use ticket/messages: StopNeed, SiteMeasured, AskConsent, ConsentAnswered, covers, greater

/// The need of a change that the cluster may make to the CIB of this epoch.
type Consent = { need: StopNeed, epoch: int }

fn joined(earlier: Consent?, later: Consent): Consent =
  if earlier is Some(it) then Consent(need: greater(it.need, later.need), epoch: max(it.epoch, later.epoch)) else later

part of Ticket {
  state {
    measured: StopNeed? = None
    requested: Consent? = None
    /// A measurement shows the change only once the CIB has a later epoch.
    allowed: Consent? = None
  }
  state in Leader {
    /// How much longer than `acquireAfter` the promises of a majority outlast the lease.
    coveredExcess: duration = 0s
  }
  timer consent = min(20s, config.timeout * (config.retries + 1))

  fn isMeasured(): bool = not config.measures or measured != None

  fn need(): StopNeed {
    var all = greater(StopNeed(time: config.acquireAfter), measured ?? StopNeed(time: 0s))
    if requested is Some(it) { all := greater(all, it.need) }
    if allowed is Some(it) { all := greater(all, it.need) }
    return all
  }

  /// What a promise adds to the lease. booth's protocol cannot ask for more than the file says.
  fn stopTime(): duration = if promiseCoversStop() then need().time else config.acquireAfter

  fn isCovered(): bool = covers(StopNeed(time: config.acquireAfter + coveredExcess, holds: isHeld()), need())
  routine noteCovered() { coveredExcess := stopTime() - config.acquireAfter }

  /// A resource that a change has deleted may still be stopping, so only an idle cluster needs less time than before.
  on SiteMeasured(need: now, epoch, isIdle) {
    let before = need()
    let isFirst = measured == None
    measured := Some(if isIdle then now else now with { time: max(now.time, (measured ?? now).time) })
    if allowed is Some(it) and epoch > it.epoch { allowed := None }
    when isFirst or need() != before else "nothing has changed"
    announceNeed(before)
    when isFirst else "no election has waited for this"
    if grantWaits {
      elect(Admin)
    } else if granted and phase != Leader and phase != Candidate {
      elect(Reacquire)
    }
  }

  on AskConsent(need: next, epoch) {
    let before = need()
    requested := Some(joined(requested, Consent(need: next, epoch: epoch)))
    arm consent for if promiseCoversStop() then min(20s, config.timeout * (config.retries + 1)) else 0s
    announceNeed(before)
    giveConsent()
  }

  /// A site without active resources needs no promise yet, because its next grant waits for one.
  routine giveConsent() {
    when requested is Some(it) else "no change waits"
    when not active or phase == Leader and isCovered() else "another site could take over too early"
    allowed := Some(joined(allowed, it))
    requested := None
    cancel consent
    emit ConsentAnswered(need: it.need, isGiven: true)
  }

  on consent {
    when requested is Some(it) else "no change waits"
    let before = need()
    requested := None
    emit ConsentAnswered(need: it.need, isGiven: false)
    announceNeed(before)
  }

  /// The new round keeps acknowledgements of an earlier need from counting for this one.
  routine announceNeed(before: StopNeed) {
    when promiseCoversStop() else "the wire has no place for it"
    setHolding(need().holds)
    if armed(hold) and need().time > before.time {
      arm hold for left(hold) + need().time - before.time
    }
    if phase == Leader and need() != before {
      coveredExcess := min(coveredExcess, stopTime() - config.acquireAfter)
      sendHeartbeat()
    }
    if electorate != None { reportLease() }
  }
}
