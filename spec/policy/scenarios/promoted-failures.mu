/// Failed and pending operations of promotable clones.

use policy/models/plans: Planning, Schedule, chains
use policy/ocf: exitError, exitFailedPromoted, exitOk, statusPending, taskDemote, taskMonitor, taskPromote, taskStart
use policy/scenarios/setups: leading, roleMonitors, stateful
use policy/scores: infinity
use policy/state: promoted

scenario "a pending promotion is not repeated" on Planning {
  run Schedule(
    stateful()
      + [
        Runs("p", "n1"),
        Ended("p", "n1", taskPromote, 0, statusPending),
        Ended("p", "n2", taskStart, 0, statusPending)
      ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "p", "n2")]])
  expect 1.scores == { "p": [11, 0, -infinity, 6] } and 1.promotions == [10, 5]
}

scenario "on-fail=demote demotes and promotes again" on Planning {
  run Schedule(
    leading()
      + [OnFail("p", taskMonitor, 10, promoted, "demote"), Exited("p", "n1", taskMonitor, 10, exitFailedPromoted)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Pseudo(Demoted, "m"), Pseudo(Promote, "m")],
        [Do(Demote, "p", "n1"), Do(Promote, "p", "n1"), Pseudo(Promoted, "m")],
        [Pseudo(Promote, "m"), Do(Promote, "p", "n1")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m")]
      ]
    )
  expect 1.scores == { "p": [11, -infinity, 0, 6] } and 1.promotions == [10, 5] and 1.urgent == 2
}

scenario "after on-fail=demote, a demotion completes the recovery" on Planning {
  run Schedule(
    leading()
      + [
        OnFail("p", taskMonitor, 10, promoted, "demote"),
        Exited("p", "n1", taskMonitor, 10, exitFailedPromoted),
        Exited("p", "n1", taskDemote, 0, exitOk)
      ]
  ) at 1
  expect 1.plan == chains([[Pseudo(Promote, "m"), Do(Promote, "p", "n1"), Pseudo(Promoted, "m")]])
  expect 1.scores == { "p": [11, 0, -infinity, 6] } and 1.promotions == [10, 5] and 1.urgent == 1
}

scenario "a failed promoted instance is demoted, restarted and promoted" on Planning {
  run Schedule(leading() + roleMonitors() + [Exited("p", "n1", taskMonitor, 10, exitFailedPromoted)]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Do(Stop, "p", "n1"), Pseudo(Stopped, "m"), Pseudo(Start, "m")],
        [Do(Demote, "p", "n1"), Pseudo(Demoted, "m"), Pseudo(Stop, "m"), Do(Stop, "p", "n1"), Do(Start, "p", "n1")],
        [Do(Demote, "p", "n1"), Do(Promote, "p", "n1"), Every(10, "p", "n1")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m"), Pseudo(Start, "m"), Do(Start, "p", "n1"), Pseudo(Running, "m")],
        [Do(Start, "p", "n1"), Do(Promote, "p", "n1"), Pseudo(Promoted, "m")],
        [Do(Start, "p", "n1"), Every(10, "p", "n1")],
        [Pseudo(Demoted, "m"), Pseudo(Promote, "m"), Do(Promote, "p", "n1")],
        [Pseudo(Stop, "m"), Pseudo(Stopped, "m"), Pseudo(Promote, "m")],
        [Pseudo(Start, "m"), Pseudo(Running, "m"), Pseudo(Promote, "m")]
      ]
    )
  expect 1.scores == { "p": [11, -infinity, 0, 6] } and 1.promotions == [10, 5] and 1.urgent == 4
}

scenario "after a failed promotion, another instance is promoted" on Planning {
  run Schedule(stateful() + [Runs("p", "n1"), Runs("p", "n2"), Exited("p", "n1", taskPromote, 0, exitError)]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Do(Stop, "p", "n1"), Pseudo(Stopped, "m"), Pseudo(Start, "m")],
        [Do(Demote, "p", "n1"), Pseudo(Demoted, "m"), Pseudo(Stop, "m"), Do(Stop, "p", "n1"), Do(Start, "p", "n1")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m"), Pseudo(Start, "m"), Do(Start, "p", "n1"), Pseudo(Running, "m")],
        [Pseudo(Demoted, "m"), Pseudo(Promote, "m"), Do(Promote, "p", "n2"), Pseudo(Promoted, "m")],
        [Pseudo(Stop, "m"), Pseudo(Stopped, "m"), Pseudo(Promote, "m")],
        [Pseudo(Start, "m"), Pseudo(Running, "m"), Pseudo(Promote, "m")]
      ]
    )
  expect 1.scores == { "p": [11, -infinity, 0, 6] } and 1.promotions == [-infinity, 5] and 1.urgent == 4
}

scenario "a failed demotion is followed by a stop" on Planning {
  run Schedule(leading() + [Exited("p", "n1", taskDemote, 0, exitError)]) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Stop, "m"), Do(Stop, "p", "n1"), Pseudo(Stopped, "m"), Pseudo(Start, "m"), Do(Start, "p", "n1")],
        [Do(Stop, "p", "n1"), Do(Start, "p", "n1"), Pseudo(Running, "m"), Pseudo(Promote, "m")],
        [Do(Start, "p", "n1"), Do(Promote, "p", "n1"), Pseudo(Promoted, "m")],
        [Pseudo(Stop, "m"), Pseudo(Stopped, "m"), Pseudo(Promote, "m"), Do(Promote, "p", "n1")],
        [Pseudo(Start, "m"), Pseudo(Running, "m")]
      ]
    )
  expect 1.scores == { "p": [11, -infinity, 0, 6] } and 1.promotions == [10, 5] and 1.urgent == 3
}

scenario "a failed demotion inherits on-fail from the promoted monitor" on Planning {
  run Schedule(
    leading() + [OnFail("p", taskMonitor, 10, promoted, "block"), Exited("p", "n1", taskDemote, 0, exitError)]
  ) at 1
  expect 1.plan == {}
  expect 1.scores == { "p": [-infinity, -infinity, 0, 6] } and 1.promotions == [infinity, 5]
}
