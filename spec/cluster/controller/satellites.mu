/// The controller's handling of satellites that run resources.
///
/// `cluster/remote-nodes` manages their sessions. This part records their state in the replica, passes commands to them, and suspends
/// transitions while their state is not settled.

