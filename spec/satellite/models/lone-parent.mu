/// Models of one parent whose satellites never answer.

use satellite/satellite: Lost
use satellite/messages: ParentMessage, ParentMulticast, ParentDeliver
use satellite/models/bench: ParentBench, newcomer, ringId

/// While satellites are absent, no period of the retry timer is wasted.
monitor UsefulRetries {
  on ParentMulticast(content) at node {
    if content is Retry(satellites, _) { assert retriesSome: satellites != {} }
  }
}

/// Two satellites are absent, and only one is tried in each period.
model ParentRetries of ParentBench {
  nodes parent { Parent { satellites: { 5: [], 6: [] }, retries: 1 } }
  world {
    operator Lost(peer in { 5, 6 }) at parent <= 4
    timers early <= 0
  }
  monitors UsefulRetries
  sometimes swept: 1.sweep > 0
  expect holds
}

fn staleReports(): set<ParentMessage> = { SyncSummary(ringId(0), 0, newcomer()), SyncSummary(ringId(1), 7, newcomer()) }

/// A report of another ring or round is delivered at any time.
model ParentStaleReports of ParentBench {
  nodes parent { Parent { satellites: { 5: [] } } }
  world {
    operator ParentDeliver(content in staleReports(), from in { 2 }) at parent <= 2
  }
  monitors UsefulRetries
  always currentReports: 2 not in 1.reports
  sometimes acts: 1.Parent.phase == Acting
  expect holds
}
