/// The lease of the owner. A renewal has two steps: a majority acknowledges a `Heartbeat`, which extends the owner's lease, and an
/// `Update` then announces that lease. When the lease expires, the sites start an election.
