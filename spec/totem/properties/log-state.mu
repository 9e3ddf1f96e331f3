/// The records that the monitor in `totem/properties/logs` keeps of each node and ring, and predicates over them.
