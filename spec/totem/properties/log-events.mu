/// The signals that corosync's log lines are parsed into. The monitor in `totem/properties/logs` checks them.
