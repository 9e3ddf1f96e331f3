/// What `muster conform` tells monitors about incomplete traces.
///
/// Where a trace continues from a snapshot, `Unrecorded` is followed by a signal `ResumedM` for each machine `M`, if a monitor handles it.
/// The fields of that signal get the values of the machine's fields of the same names.

/// The node may have taken, or may yet take, steps that no trace has. A monitor must forget what those could change. One that does
/// not handle this signal is not checked beyond a gap.
signal Unrecorded

/// The node's trace shows that its daemon has exited without a crash.
signal StoppedCleanly
