/// How `Parent` (satellite/parent) decides which parent owns each satellite. A satellite passes from `NoParent` through `AssignedTo` and
/// `Claimed` to `Held`. Every parent makes these changes at the same sequence number. A satellite that no parent can adopt is *absent*,
/// and is retried periodically.
