/// The grant in the CIB of this site, and whether resources that depend on it may be active. `ticket/cib-writer` performs the writes,
/// and decides when the resources have stopped.
