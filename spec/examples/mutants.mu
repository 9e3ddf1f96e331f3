/// A fault of two-phase commit that shows as a step which the abstract model cannot take.

use examples/two-phase: Manager
use examples/transaction-commit: TwoPhaseCommits

mutant CommitsEarly of Manager on TwoPhaseCommits {
  change `prepared == config.resources` to `prepared != {}`
  caught by atomic
}
