/// A fault of votequorum that shows as a step which the controller's abstract ring cannot take.

use votequorum/votequorum: Votequorum
use cluster/models/ring-refinement: TotemCrashes

/// A node that is left alone keeps its quorum.
mutant ClingsToQuorum of Votequorum on TotemCrashes {
  change `let now = enough or` to `let now = enough or quorate or`
  caught by room
}
