/// Live migration of a guest from node 1 to node 2. `4.starts` counts how often the guest was booted.

use cluster/models/abstract-ring: Gone, Part
use cluster/models/migration: Migration, MigrationFails, MigrationSourceLost, MigrationTargetLost
use cluster/models/world: Command
use cluster/models/agents: Fail

scenario "a guest leaves a node in standby without a restart" on Migration {
  settle
  expect 4.guests == { 1 }
  run Command(wish: Standby) at 1
  settle
  expect 4.guests == { 2 } and 4.starts == 1 and 2.idle
}

scenario "a failed migration is recovered by a stop and a start" on MigrationFails {
  settle
  run Fail at 4
  run Command(wish: Standby) at 1
  settle
  expect size(4.guests) == 1 and 1 not in 4.guests and 4.starts == 2 and not 4.overlooked
}

scenario "the source of a migration is cut off, and the guest starts only after it is fenced" on MigrationSourceLost {
  settle
  run Command(wish: Standby) at 1
  settle for 500ms
  run Part(alone: 1) at 4
  settle
  expect 4.starts == 1
  run Gone(peer: 1) at 4
  settle
  expect 4.guests == { 2 } and 4.starts == 2 and not 4.overlooked
}

scenario "the target of a migration is cut off, and the guest starts only after it is fenced" on MigrationTargetLost {
  settle
  run Command(wish: Standby) at 1
  settle for 500ms
  run Part(alone: 2) at 4
  settle
  expect 4.starts == 1
  run Gone(peer: 2) at 4
  settle
  expect 4.guests == { 3 } and 4.starts == 2 and not 4.overlooked
}
