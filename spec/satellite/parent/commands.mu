/// Reloads and operator commands in `Parent` (satellite/parent). Both are multicast, and change the replicated table only when they are
/// delivered.
