/// The election of an owner, as in Raft: a candidate needs the votes of a majority in its term. It concedes to a voter with a higher
/// bid. The winner does not have the grant yet: it must first obtain a lease (`ticket/lease`).
