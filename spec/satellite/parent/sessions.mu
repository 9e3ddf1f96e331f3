/// The sessions of `Parent` (satellite/parent) with its own satellites. Sessions are local state. The parent multicasts each event of a
/// session that affects ownership, and the table changes when that message is delivered.
