/// Faults in the dating of a fencing.

use cluster/controller: Controller
use cluster/models/returns: CompanionsFenced

/// The ring of a minority counts as a sighting, and so undoes the fencing of its other member.
mutant FencesCompanionAgain of Controller on CompanionsFenced {
  change `quorate or quorumPolicyOf(replica.cluster.cib) == "ignore"` to `true`
  caught by oneFencingPerLoss
}
