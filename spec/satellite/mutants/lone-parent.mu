/// Mutants of `Parent` that show without a second parent. Each comment describes the injected bug.

use satellite/parent: Parent
use satellite/models/lone-parent: ParentRetries, ParentStaleReports

/// A pass over the absent satellites does not end with a batch that is exactly full.
mutant RetriesPastTheEnd of Parent on ParentRetries {
  change `size(ahead) > most` to `size(ahead) >= most`
  caught by retriesSome
}

/// A report of any ring or round counts.
mutant CountsStaleReports of Parent on ParentStaleReports {
  change `since == round and source == None` to `since == round or source == None`
  caught by currentReports
}
