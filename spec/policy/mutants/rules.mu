/// One fault of the scheduler for each clause of its guarantee.

use policy/models/small-cibs: CibChooser, PolicyDependent

/// A location constraint adds no score.
mutant IgnoresBans of CibChooser on PolicyDependent {
  change `if addScores and l.scores[h] != Some(0)` to `if false`
  caught by mandatoryLocations
}

/// A mandatory colocation with a clone allows the nodes that have no instance.
mutant ColocatesAnywhere of CibChooser on PolicyDependent {
  change `if given.resources[clone].promotable and c.primaryRole != unknown { if not resource.assigned {` to `
    if true { if true { return ColocationResult(work: given, delta: 0) } if not resource.assigned {`
  caught by mandatoryColocations
}

/// A mandatory ordering does not order the stops.
mutant StopsInAnyOrder of CibChooser on PolicyDependent {
  change `then { After, ThenImpliesFirst } else { After }` to `then {} else {}`
  caught by mandatoryOrders
}

/// A start does not wait for the fencing.
mutant StartsBeforeFencing of CibChooser on PolicyDependent {
  change `if action.requires == Fencing { work := relate(work, fencing, a, { After }) }` to ``
  caught by fencingBeforeStart
}
