/// A member without state reads its site's grant while its node joins the cluster. Its surveys may see any moment of that.

use ticket/candidacy: Partition
use ticket/messages: GrantFound, Resume
use ticket/site-status: ClusterGrant, ClusterSurvey, ClusterSurveyed, SiteSurvey, StoredSettings, TakeOver,
  allowsTakeOver

/// Node 1 of three. Only `witness` knows whether the ticket is `granted`. The others have missed the last grant or revoke.
machine JoiningNode {
  config {
    granted: bool
    witness: Node
  }
  state {
    ring: set<Node> = { 1 }
    /// The nodes with which it has exchanged the status.
    exchanged: set<Node> = {}
    found: bool = false
  }
  timer progress = 1s
  timer poll = 1s

  on start {
    arm progress
    arm poll
  }
  on progress {
    if exchanged != ring {
      exchanged := ring
    } else {
      ring := ring + (if 2 in ring then { 3 } else { 2 })
    }
    if size(exchanged) < 3 { arm progress }
  }
  on poll {
    let partition = Partition(ring, { 1, 2, 3 }, quorate: size(ring) > 1, fencing: true)
    let grant = if config.granted == (config.witness in exchanged) then Some(ClusterGrant(remaining: None)) else None
    emit ClusterSurveyed(Some(ClusterSurvey(partition, grant, synchronized: exchanged == ring)))
    arm poll
  }
  on GrantFound { found := true }
}

stack SearchingMember = SiteSurvey, JoiningNode

/// Grants are not stored, so a quorum of restarted nodes does not know of one.
model GrantSearch {
  nodes member: 1 of SearchingMember {
    SiteSurvey { manual: true, searches: true },
    JoiningNode { granted: true, witness: 3 }
  }
  fair strong timers
  always concludesTruly: forall n in member: n.searching or n.found == n.JoiningNode.config.granted
  always eventually concludes: not 1.searching
  expect holds
}

/// Revocations are stored, so each quorum has a witness.
model RevokedGrantSearch of GrantSearch {
  nodes member { JoiningNode { granted: false, witness: 2 } }
}

/// The host of a floating member, which the cluster may start in any quorate ring.
machine FloatingStart {
  state {
    /// The members at the takeover.
    among: set<Node> = {}
    inherited: bool = false
  }
  on ClusterSurveyed(survey) {
    if survey is Some(it) and among == {} and it.partition.quorate and allowsTakeOver(it) {
      among := it.partition.members
      let settings = StoredSettings(None, {}, None, revoking: false, inUse: false, lastOwned: None, granted: false)
      emit TakeOver(survey: it, settings: settings)
    }
  }
  on Resume(validFor) { inherited := validFor > 0s }
}

stack InheritingMember = SiteSurvey, JoiningNode, FloatingStart

/// A floating member inherits a grant that any member of the ring knows of.
model GrantTakeOver {
  nodes member: 1 of InheritingMember { JoiningNode { granted: true, witness: 3 } }
  fair strong timers
  always inheritsTruly: forall n in member: 3 in n.among implies n.inherited
  always eventually takesOver: 1.among != {}
  sometimes inherits: 1.inherited
  expect holds
}
