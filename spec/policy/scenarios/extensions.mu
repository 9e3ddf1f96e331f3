/// Muster's additions to the scheduler. Pacemaker lacks them, so the expected values follow Muster's manual.

use policy/models/facts: word
use policy/ocf: statusCancelled, taskMonitor
use policy/scores: infinity
use policy/state: ScoreReason
use policy/models/plans: chains, Schedule, Planning
use policy/scenarios/setups: single, pair, stateful, leading, opposites, oppositeRole

scenario "a resource starts without the ticket only once its opposite has stopped" on Planning {
  run Schedule(opposites() + [Runs("a", "n1")]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1")]])
  run Schedule(opposites()) at 1
  expect 1.plan == chains([[Do(Start, "b", "n1")]])
}

scenario "a resource starts with the ticket only once its opposite has stopped" on Planning {
  run Schedule(opposites() + [Runs("b", "n1"), TicketGranted(false)]) at 1
  expect 1.plan == chains([[Do(Stop, "b", "n1")]])
  run Schedule(opposites() + [TicketGranted(false)]) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")]])
}

scenario "a ticket in standby lets neither start" on Planning {
  run Schedule(opposites() + [TicketGranted(true)]) at 1
  expect 1.plan == {}
}

scenario "an active opposite delays a promotion, but demotes no instance" on Planning {
  run Schedule(single() + stateful() + oppositeRole() + [Runs("p", "n1"), Runs("p", "n2")]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1")]])
  run Schedule(single() + leading() + oppositeRole()) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1")]])
}

scenario "a grant demotes the opposite, and then starts the resource" on Planning {
  run Schedule(leading() + oppositeRole() + [Primitives(["a"]), TicketGranted(false)]) at 1
  expect keys(1.plan) == { Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Pseudo(Demoted, "m") }
  run Schedule(
    stateful() + oppositeRole() + [Primitives(["a"]), TicketGranted(false), Runs("p", "n1"), Runs("p", "n2")]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n1")]])
}

scenario "a satellite counts as remote, and runs no fence device" on Planning {
  run Schedule([FenceDevice("f"), Primitives(["a"]), NodeAttribute("n1", "#satellite", Yes), NothingProbed]) at 1
  expect { action for action in keys(1.plan) where action is Do(_, "f", _) }
    == { Do(Monitor, "f", "n2"), Do(Start, "f", "n2") }
  run Schedule(
    [
      Primitives(["a"]),
      NodeAttribute("n2", "#satellite", Yes),
      PrefersIf("a", Attribute("#kind", Equal, word("remote"), Text), 5)
    ]
  ) at 1
  expect 1.plan == chains([[Do(Start, "a", "n2")]])
}

scenario "the controller's comparison of parameters reloads a resource, once it is made" on Planning {
  run Schedule(pair() + [ChangedSinceStart("a", Reloadable), ChangedSinceStart("b", Unrecorded)]) at 1
  expect 1.plan == chains([[Do(Reload, "a", "n1")]])
}

scenario "a monitor that is recorded as cancelled starts again" on Planning {
  run Schedule(single() + [Ended("a", "n1", taskMonitor, 10, statusCancelled)]) at 1
  expect 1.plan == chains([[Every(10, "a", "n1")]])
}

scenario "a date rule has the truth that the controller has given it" on Planning {
  run Schedule(
    [
      Primitives(["a"]),
      PrefersIf("a", Dated(Period(None, None), false), 1),
      PrefersIf("a", Dated(Period(None, None), true), 2)
    ]
  ) at 1
  expect 1.scores == { "a": [2, 2] }
}

scenario "each part of a score is explained" on Planning {
  run Schedule(pair() + [With("b", "a", infinity), Prefers("b", "n1", 4), Prefers("b", "n2", -infinity)]) at 1
  expect 1.parts
    == [
      ScoreReason(0, 0, 1, "stickiness"),
      ScoreReason(0, 0, 5, "colocation"),
      ScoreReason(0, 1, -infinity, "colocation")
    ]
}
