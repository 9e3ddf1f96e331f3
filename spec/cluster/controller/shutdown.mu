/// The clean shutdown of a node.
///
/// `RequestShutdown` sets the node's `shutdown` attribute, so the scheduler stops its resources. The transition's `ShutDownNode` step
/// then submits a `Barrier`. When that is answered, all members have recorded the shutdown, and the daemon exits. If the shutdown is
/// blocked, the timer `escalation` makes the daemon exit uncleanly.

