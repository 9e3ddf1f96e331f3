/// The controller's handling of requests, and of changes to the configuration, the tickets and the transient attributes.
///
/// All members receive these inputs at the same point of the total order. An input that changes the scheduler's input aborts the
/// transition.

