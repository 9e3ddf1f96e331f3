/// The state exchange of `Parent` (satellite/parent). On each new ring, every parent multicasts a `SyncSummary`. If the summaries differ,
/// the parent with the latest state multicasts its table in `TablePart`s, and all adopt it. The parents then enter `Acting` if the ring
/// is quorate, and `Idle` otherwise.
