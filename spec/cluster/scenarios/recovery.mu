/// The recovery hints that the second member of a group receives while the first member fails.

use policy/ocf: taskMonitor, taskStart
use cluster/recovery: RecoveryHint
use cluster/models/recovery: RecoverySettles
use cluster/models/agents: Die, Ruin

scenario "a dependent inherits the count of the failed resource, and gets a hint that it moves" on RecoverySettles {
  settle
  run Die at 1
  settle
  expect 1.told["service"] == RecoveryHint(planned: Local, left: Some(2))
  run Die at 1
  settle
  expect 1.told["service"] == RecoveryHint(planned: Local, left: Some(1))
  run Die at 1
  settle
  expect 1.told["service"] == RecoveryHint(planned: Elsewhere, left: Some(0)) and "service" in 2.services
}

scenario "a restart fails with nowhere to go, and a settling stop informs the dependent" on RecoverySettles {
  settle
  run StepBack at 2
  run Ruin at 1
  run Die at 1
  settle
  expect 1.told["service"] == RecoveryHint(planned: Nowhere, left: Some(0)) and 1.services == {}
  expect [f.task for f in 1.own.failures where f.name == "base"] == [taskMonitor, taskStart]
    and size(1.own.failures) == 2
}

scenario "a move that no failure causes has no count" on RecoverySettles {
  settle
  run StepBack at 1
  settle
  expect 1.told["service"] == RecoveryHint(planned: Elsewhere, left: None)
}
