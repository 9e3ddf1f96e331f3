/// Checks changes of the configuration under faults: an acknowledged change is not lost, and new parameters take effect.

