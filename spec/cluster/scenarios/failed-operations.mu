/// Recovery from a failed monitor, start or stop.

use policy/ocf: taskStart
use cluster/models/abstract-ring: Gone
use cluster/models/recovery: RecoveryCounts, Forgive, StepBack
use cluster/models/single-faults: ClusterFailing, ClusterFails
use cluster/models/world: Command
use cluster/models/agents: Die, Fail, web

scenario "a monitor finds the resource stopped, and it restarts in place" on ClusterFails {
  settle
  run Die at 1
  expect ActiveOnce.active == {}
  settle
  expect ActiveOnce.active == { web: { 1 } } and 1.own.failures != [] and FencedIsOff.off == {}
}

scenario "a start fails, and the resource starts on the next node without fencing" on ClusterFailing {
  settle
  run Fail at 2
  run Command(wish: Standby) at 1
  settle
  expect [f.task for f in 2.own.failures] == [taskStart]
  expect ActiveOnce.active == { web: { 3 } } and FencedIsOff.off == {}
}

scenario "a stop fails, and the node is fenced before the resource starts elsewhere" on ClusterFailing {
  settle
  run Fail at 1
  run Command(wish: Standby) at 1
  settle
  expect not 1.up and ActiveOnce.active == { web: { 1 } }
  run Gone(peer: 1) at 4
  settle
  expect FencedIsOff.off == { 1 } and ActiveOnce.active == { web: { 2 } }
}

scenario "a group moves at its migration threshold, and may return only after a cleanup" on RecoveryCounts {
  settle
  run Die at 1
  settle
  run Die at 1
  settle
  expect 1.services == { "base", "service" } and 2.services == {}
  run Die at 1
  settle
  expect 1.services == {} and 2.services == { "base", "service" }
  run StepBack at 2
  settle
  expect 1.services == {} and 2.services == {}
  run Forgive at 1
  settle
  expect 1.services == { "base", "service" }
}
