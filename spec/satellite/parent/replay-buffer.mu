/// The replay buffer of `Parent` (satellite/parent), and the forwarding of group traffic. Every parent logs the events for all
/// satellites, not only for its own, so that it can replay the missed events to a satellite that it adopts. A satellite whose position is
/// no longer in the log is notified of a gap.
