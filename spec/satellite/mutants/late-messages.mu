/// Faults in the handling of messages from earlier sessions.

use satellite/parent: Parent
use satellite/satellite: Satellite
use satellite/models/late-messages: SessionsHalfOpen, SessionsKilled

/// A restarted satellite accepts any epoch.
mutant ForgetsEpochAtRestart of Satellite on SessionsKilled {
  change `precedes(reached, theirs)` to `(firstEpoch == None or precedes(reached, theirs))`
  caught by later
}

/// The satellite delivers what a former parent had sent.
mutant HearsFormerParent of Satellite on SessionsHalfOpen {
  change `messageId) from peer in Bound { when parent == Some(peer)` to `messageId) from peer in Bound { when true`
  caught by onwards
}

/// A parent resumes a session that has ended before its `Bind` is delivered.
mutant ResumesEndedSession of Parent on SessionsKilled {
  change `parent == self and get(sessions, satellite) is Some(_)` to `parent == self`
  caught by breach
}
