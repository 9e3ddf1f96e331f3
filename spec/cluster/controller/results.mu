/// The controller's handling of the results of operations and fencing.
///
/// A node multicasts the results of its own operations. Every member records a delivered result in its replica, finishes the matching
/// step, and aborts the transition if the result was not expected.

