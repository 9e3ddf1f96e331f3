/// What a daemon tells its machines about the clocks of its computer.

/// The wall clock has jumped ahead of the clock that times the timers. Either it was corrected, or the computer was paused while its other
/// clocks stood still, and then every timer is late by the length of that pause. A suspension is no such step: the host counts it.
signal ClockStepped
