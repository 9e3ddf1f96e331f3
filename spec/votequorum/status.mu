/// The part of `Votequorum` that answers status queries, such as those of corosync-quorumtool. It changes no state.
