/// The invariants of virtual synchrony, as monitors.
///
/// - VS1: all processes that continue into a view come from one view, through the same rings (`oneOrigin`).
/// - VS2: a view id names one view, and a process installs views in rising order (`oneView`, `rises`).
/// - VS3: processes that move between the same two views received the same messages, each in its own view (`sameMessages`,
///   `inItsView`).
/// - VS4: only a clean process joins, and an evicted one restarts first (`joinedClean`, `evictedForGood`; in models `itself`,
///   `staysOut`).
/// - VS5: views are installed only with quorum, and each continues the latest one (`primary`, `overlaps`, `advances`, `fromTheLast`).
/// - VS6: messages flow only while a view is open, and none is lost silently (`saysWhenOpen`, `receivesWhenOpen`, `inTurn`; in models
///   `nothingLost`).
/// - VS7, VS8: a process sees all membership events in one order, even if quorum is reported separately (`oneView`, `inOrder`).
/// - VS9: if one node considers another foreign, the reverse holds too (`symmetric`).
