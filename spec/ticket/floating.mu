/// A floating member is a resource of its site's cluster. It starts without stored state on any node, and renews the lease that it
/// finds in the cluster. It takes part in the protocol only while its partition is the principal one (see `isPrincipal` in
/// `ticket/candidacy`).
