/// A floating member is a resource of its site's cluster. It starts without stored state on any node, and renews the lease that it
/// finds in the cluster. It takes part in the protocol only while its partition is the principal one (see `isPrincipal` in
/// `ticket/candidacy`).

use ticket/messages: AskStatus, Resume

part of Ticket {
  on Resume(term: last, revoked: wasRevoked, revoking: wasRevoking, validFor, inUse) {
    when config.floating and not resumed else "the member has its own state"
    resumed := true
    revoked := wasRevoked
    revoking := wasRevoking
    vacant := inUse and not revoked
    if inUse or revoked { lastOwned := last }
    if revoked {
      term := last
      committed := last
      arm stopping
    }
    active := true
    if principal { joinProtocol() }
    if principal and validFor > 0s and not revoked {
      // A member promises no lease to another site while its own site has the grant, so no promise was forgotten.
      markComplete()
      granted := true
      vacant := true
      arm inherited for min(config.expire, validFor)
      elect(Reacquire)
    } else {
      writeGrant(false)
    }
  }

  /// Joins the protocol as a blank member: one that may have forgotten a lease that it promised. Without fencing, the member of another
  /// partition may have promised leases until it noticed the split. A second `acquireAfter` covers that time.
  routine joinProtocol() {
    become Init
    complete := false
    if not revoked { committed := -1 }
    arm restartWait for config.expire + 2 * config.acquireAfter
    if active { arm hold }
    send AskStatus to others()
    arm retryTimeout
    inquireLater()
  }

  /// Leaves the protocol without notifying the other members, because the principal partition may continue with the same lease.
  routine leaveProtocol() {
    become Init
    resetForOwner(None)
    cancel restartWait
    writeGrant(false)
  }
}
