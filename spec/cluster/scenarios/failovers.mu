/// The main failovers of a cluster that runs one resource.

use cluster/models/single-faults: ClusterCrash, ClusterPart, ClusterOrders

scenario "a node dies, and its resource moves" on ClusterCrash {
  settle for 10s
  expect 1.Trials.active and not 2.Trials.active and not 3.Trials.active
  crash 1
  run Gone(peer: 1) at 4
  settle for 10s
  expect 2.Trials.active and not 3.Trials.active
}

scenario "a node that is cut off is fenced before its resource starts elsewhere" on ClusterPart {
  settle for 10s
  run Part(alone: 1) at 4
  settle for 10s
  expect not 1.up and keys(2.attempts) == { 1 } and not 2.Trials.active and not 3.Trials.active
  run Gone(peer: 1) at 4
  settle for 10s
  expect 2.Trials.active and not 3.Trials.active
}

scenario "a ticket is granted with quorum only, and reaches a node that was cut off when it rejoins" on ClusterOrders {
  settle for 10s
  run Part(alone: 1) at 4
  run Command(wish: Grant) at 1
  settle for 10s
  expect 1.replica.cluster.cib.tickets == {}
  run Command(wish: Grant) at 3
  settle for 10s
  expect 2.replica.cluster.cib.tickets == { "shop": false } and 1.replica.cluster.cib.tickets == {}
  run Mend at 4
  settle for 10s
  expect 1.replica.cluster.cib.tickets == { "shop": false }
}
