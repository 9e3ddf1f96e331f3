/// A site in which the promoted role of `web` needs the ticket, and `replica` needs its absence. Unpromoted instances run beside `replica`.

use cluster/models/pairwise/features: Features, clusterWith
use cluster/models/pairwise/properties: Pairwise

const restarting: Features = Features(promotion: "score", ticket: "opposite role", change: "restart", slowNode: 2)

/// One edit moves `replica`, and restarts the unpromoted instances. Then the ticket is granted and revoked.
model OppositeRole of Pairwise {
  nodes members { Controller { initial: clusterWith(restarting, false) }, DirectedHost { features: restarting } }
  nodes room { Director { features: restarting } }
}

const migrating: Features = restarting with { migration: true, change: "none" }

/// `replica` migrates, while the only instance moves by stop and start.
model OppositeRoleMigrates of Pairwise {
  nodes members { Controller { initial: clusterWith(migrating, false) }, DirectedHost { features: migrating } }
  nodes room { Director { features: migrating } }
}
