/// Faults around a fence device that only isolates.

use cluster/controller: Controller
use cluster/inheritance: Inheritance
use cluster/models/fabric: FabricPairRestarts, FabricPairTwice

/// A lone node trusts a fencing that has preceded its own unfencing, so both nodes of a split pair end up connected.
mutant TrustsEarlierFencing of Controller on FabricPairTwice {
  change `markUnfenced(h) repeatFencings()` to `markUnfenced(h)`
  caught by once
}

/// A restarted daemon takes its machine for reset, and is unfenced under the resource that it has inherited.
mutant AssumesReset of Inheritance on FabricPairRestarts {
  change `exists one in active: one.boot == ThisBoot` to `false`
  change `lastStart != EarlierBoot or sameBoot` to `false`
  caught by once
}
