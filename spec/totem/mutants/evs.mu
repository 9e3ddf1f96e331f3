/// Faults that Totem implementations once had. Each is caught by the property that it names.

use totem/evs: Evs
use totem/models/evs: Evs2Crash

/// A restarted node forgets its last ring sequence number, and creates the same ring id again.
mutant NoBump of Evs on Evs2Crash {
  change `stored := c.ring.seq` to `stored := stored`
  caught by rises
}
