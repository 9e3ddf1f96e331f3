/// A node is removed from the CIB, and added again.

use cluster/models/nodelist: NodelistEdits

scenario "a delisted node stays until it is fenced, and returns only when it is listed again" on NodelistEdits {
  settle for 30s
  expect keys(1.replica.cluster.hosts) == { 1, 2, 3, 4 }
  run Edited(edit: Without) at 1
  settle for 1s
  expect 2.obstacles == { 3: Mismatch }
  run Edited(edit: Newer) at 2
  settle for 1s
  expect 2.obstacles == { 3: StillOnline } and 3 in 2.reached
  crash 3
  settle for 1s
  expect 2.obstacles == { 3: Unclean } and 3 not in 2.reached
  settle for 10s
  expect keys(1.replica.cluster.hosts) == { 1, 2, 4 } and 2.obstacles == {}
  restart 3
  settle for 1s
  expect 2.obstacles == { 3: Unlisted }
  run Edited(edit: With) at 1
  run Edited(edit: With) at 2
  settle for 1s
  expect keys(3.replica.cluster.hosts) == { 1, 2, 3, 4 }
}
