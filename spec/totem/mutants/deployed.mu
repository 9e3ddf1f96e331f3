/// One fault for each clause of Totem's guarantee, with the deployed settings.

use totem/evs: Evs
use totem/models/evs-formed: OrderDeployed
use totem/models/evs-timed: ReformsDeployed

/// A message that has overtaken another is delivered at once.
mutant DeliversOvertaker of Evs on OrderDeployed {
  change `routine deliver() {` to `routine deliver() {
    if delivered + 1 not in store and delivered + 2 in store { deliverMessage(store[delivered + 2]) }`
  caught by complete
}

/// A node announces a ring with itself as the only member.
mutant InstallsAlone of Evs on ReformsDeployed {
  change `emit Installed(ring, members: members)` to `emit Installed(ring, members: { self })`
  caught by sameMembers
}
