/// A floating member is a resource of its site's cluster. It starts without stored state on any node, and renews the lease that it
/// finds in the cluster. It takes part in the protocol only while its partition is the principal one (see `isPrincipal` in
/// `ticket/candidacy`).

use ticket/messages: AskStatus, LongPromise, PromiseStored, Resume, beyond

part of Ticket {
  state {
    /// A floating member has received `Resume`.
    resumed: bool = false
    /// The promise that the cluster is known to have.
    storedPromise: LongPromise? = None
  }

  fn longPromise(): LongPromise? =
    if config.floating then beyond(config.expire + config.acquireAfter, promisedFor, held) else None

  routine forgetStoredPromise() { storedPromise := None }

  on PromiseStored(promise: stored) {
    if stored == longPromise() { storedPromise := stored }
  }

  on Resume(term: last, revoked: wasRevoked, revoking: wasRevoking, validFor, inUse, promise: stored) {
    when config.floating and not resumed else "the member has its own state"
    resumed := true
    restoreHandover(wasRevoked, wasRevoking, inUse)
    if inUse or revoked { resumeTerm(last) }
    if revoked { arm stopping }
    if stored is Some(it) {
      setPromisedFor(max(promisedFor, it.length))
      if validFor == 0s { setHold(it.held) }
    }
    storedPromise := stored
    assumeActive()
    if principal { joinProtocol() }
    if principal and validFor > 0s and not revoked {
      // A member promises no lease to another site while its own site has the grant, so no promise was forgotten.
      markComplete()
      inheritGrant(validFor)
      markVacant()
      elect(Reacquire)
    } else {
      writeGrant(false)
    }
  }

  /// Joins the protocol as a blank member: one that may have forgotten a lease that it promised. Without fencing, the member of another
  /// partition may have promised leases until it noticed the split. A second time to stop covers that.
  routine joinProtocol() {
    become Init
    markBlank()
    if not revoked { reopenTerms() }
    arm restartWait for 2 * promisedFor - config.expire
    if active { arm hold for max(promisedFor, config.expire + stopTime()) }
    send AskStatus to others()
    arm retryTimeout
    inquireLater()
    if held is Some(it) { follow(it.site, it.term, promisedFor, self) }
  }

  /// Leaves the protocol without notifying the other members, because the principal partition may continue with the same lease.
  routine leaveProtocol() {
    become Init
    resetForOwner(None)
    cancel restartWait
    writeGrant(false)
  }
}
