/// The part of `Votequorum` that serves a quorum device (corosync-qdevice): registration, polls, master_wins and the poll timeout.
