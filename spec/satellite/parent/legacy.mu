/// Coexistence of `Parent` (satellite/parent) with parents that use the earlier protocol, during a rolling upgrade. The two protocols
/// share no state, so the old parents are made to release their satellites.
