/// Watchdog fencing of node 1. `believes` says that a node counts it as fenced, and so would recover its resources.

use cluster/models/watchdog: WatchdogCondemned, WatchdogDeparts, WatchdogLate, WatchdogSpares, WatchdogSplit,
  DaemonDies, Depart, FenceSelf, Stall

scenario "a node without a majority is reset before the others count it as fenced" on WatchdogSplit {
  settle
  expect 1.Watchdog.phase == Armed
  split { 1 }, { 2, 3 }
  settle for 6s
  expect not 1.up and not 3.believes
  settle
  expect 3.believes
}

scenario "a node whose daemon dies is reset before the others count it as fenced" on WatchdogLate {
  settle
  run DaemonDies at 1
  split { 1 }, { 2, 3 }
  settle for 6s
  expect not 1.up and not 3.believes
  settle for 20s
  expect 3.believes
}

scenario "a node whose daemon hangs is reset, although it is still in the ring" on WatchdogLate {
  settle
  run Stall at 1
  settle for 6s
  expect not 1.up and not 3.believes
  settle for 30s
  expect 3.believes
}

scenario "a node that no device can fence after a failed stop resets itself" on WatchdogCondemned {
  settle
  run FenceSelf at 1
  settle for 5s
  expect not 1.up and not 3.believes
  settle
  expect 3.believes
}

scenario "a node that stays with the majority is not reset" on WatchdogSpares {
  settle
  split { 1, 2 }, { 3 }
  settle for 60s
  expect 1.up and 1.Watchdog.phase == Armed
}

scenario "a clean shutdown stops the watchdog" on WatchdogDeparts {
  settle
  expect 1.Watchdog.phase == Armed
  run Depart(vacant: true) at 1
  settle for 1s
  split { 1 }, { 2, 3 }
  settle for 60s
  expect 1.up and 1.Watchdog.phase == Disarmed
}
