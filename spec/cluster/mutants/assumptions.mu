/// Environments that break an assumption of src/docs/guarantees.md.

use cluster/models/ordinary-day: ChangedBack
use cluster/models/agents: Trials

/// The node has no true record of the parameters that its resource runs with.
mutant ParametersUnknown of Trials on ChangedBack {
  change `not outdated()` to `false`
  caught by noNeedlessStop
}
