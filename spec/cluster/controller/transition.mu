/// Computes and executes transitions, like the transition engine of pacemaker-controld.
///
/// `afterEvent` runs after each event. If the transition is aborted and its actions have ended, `computeTransition` runs the scheduler.
/// `advance` then fires the steps whose predecessors have finished. Every member tracks every step, and executes only its own.

