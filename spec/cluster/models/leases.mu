/// Checks tickets within one site: the dependent resources stop when a lease expires or the ticket is revoked.

