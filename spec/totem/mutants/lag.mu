/// Faults of the reservation of ring numbers, and of the queue above the ring.

use totem/evs: Evs
use totem/totempg: Totempg
use totem/models/lag: HungDisks, SlowDisks, StalledNode

/// Each ring after the first ones waits for a save, as it did up to 0.5.0.
mutant RingWaitsForDisk of Evs on HungDisks {
  change `reserved := stored` to `reserved := 13`
  caught by numbersLeft
}

/// All nodes reserve equally many numbers, so the return of one exhausts those of the others.
mutant EqualReservations of Evs on HungDisks {
  change `where n >= self })` to `where n == self })`
  caught by numbersLeft
}

/// A reservation counts before it is saved.
mutant UsesUnsavedNumbers of Evs on SlowDisks {
  change `or seq <= reserved` to `or seq <= stored`
  caught by createsReserved
}

/// A live ring hides a controller that stands still.
mutant StallGoesUnnoticed of Totempg on StalledNode {
  change `if undelivered == [] { arm stallWarning }` to ``
  caught by toldOrHalted
}
