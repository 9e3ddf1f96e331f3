/// Live migration, and its recovery at each step.

use policy/models/plans: Planning, Schedule, chains
use policy/ocf: exitError, exitNotRunning, exitOk, exitUnknown, statusPending, taskDemote, taskMigrateFrom,
  taskMigrateTo, taskMonitor, taskPromote, taskStart, taskStop
use policy/state: unknown
use policy/scenarios/setups: disabled, fails, leading, mobile, pair, standby, stateful
use policy/scores: infinity

scenario "a resource migrates after its probe" on Planning {
  run Schedule(mobile() + [Monitored("a", 10, unknown), Unprobed("a", "n2")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n2"), Do(MigrateTo, "a", "n1"), Do(MigrateFrom, "a", "n2"), Do(Stop, "a", "n1")],
        [Do(Monitor, "a", "n2"), Pseudo(Start, "a"), Every(10, "a", "n2")],
        [Do(Stop, "a", "n1"), Pseudo(Start, "a")],
        [Do(MigrateFrom, "a", "n2"), Pseudo(Start, "a")]
      ]
    )
  expect 1.scores == { "a": [0, 10] }
}

scenario "a failed resource does not migrate" on Planning {
  run Schedule(mobile() + [fails("a", "n1")]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n2")]])
  expect 1.scores == { "a": [0, 10] }
}

scenario "a partial migration continues" on Planning {
  run Schedule(mobile() + [Migrated("a", taskMigrateTo, exitOk), ThirdNode, Unprobed("a", "n3")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n3"), Do(MigrateFrom, "a", "n2"), Do(Stop, "a", "n1"), Pseudo(Start, "a")],
        [Do(Monitor, "a", "n3"), Pseudo(Start, "a")],
        [Do(MigrateFrom, "a", "n2"), Pseudo(Start, "a")]
      ]
    )
  expect 1.scores == { "a": [0, 10, 0] }
}

scenario "a partial migration to a node in standby is abandoned" on Planning {
  run Schedule(
    mobile() + [Migrated("a", taskMigrateTo, exitOk), Migrated("a", taskMigrateFrom, exitUnknown), standby("n2")]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n2"), Do(Start, "a", "n1")],
        [Do(Stop, "a", "n2"), Do(Start, "a", "n1")],
        [Do(Stop, "a", "n1"), Do(Start, "a", "n1")]
      ]
    )
  expect 1.scores == { "a": [0, 10] }
}

scenario "a partial migration to a lost node is recovered" on Planning {
  run Schedule(mobile() + [Migrated("a", taskMigrateTo, exitOk), NodeLost("n2")]) at 1
  expect 1.plan == chains([[OnNode(Fence, "n2"), Do(Start, "a", "n1")], [Do(Stop, "a", "n1"), Do(Start, "a", "n1")]])
  expect 1.scores == { "a": [0, 10] } and Because("n2", Departed) in 1.reasons
}

scenario "a partial migration from a lost node is recovered" on Planning {
  run Schedule(mobile() + [Migrated("a", taskMigrateTo, exitOk), NodeLost("n1")]) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(Fence, "n1"), Pseudo(Stop, "a"), Do(Start, "a", "n2")],
        [OnNode(Fence, "n1"), Do(Start, "a", "n2")],
        [Do(Stop, "a", "n2"), Do(Start, "a", "n2")]
      ]
    )
  expect 1.scores == { "a": [0, 10] } and Because("n1", Departed) in 1.reasons
}

scenario "a pending migration from a lost node is stopped on its target" on Planning {
  run Schedule(mobile() + [Migrated("a", taskMigrateTo, exitUnknown), NodeLost("n1")]) at 1
  expect 1.plan
    == chains(
      [
        [OnNode(Fence, "n1"), Pseudo(Stop, "a"), Do(Start, "a", "n2")],
        [OnNode(Fence, "n1"), Do(Start, "a", "n2")],
        [Do(Stop, "a", "n2"), Do(Start, "a", "n2")]
      ]
    )
  expect 1.scores == { "a": [0, 10] } and Because("n1", Departed) in 1.reasons
}

scenario "a dangling migration needs only the stop on its source" on Planning {
  run Schedule(mobile() + [Migrated("a", taskMigrateTo, exitOk), Migrated("a", taskMigrateFrom, exitOk)]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1")]])
  expect 1.scores == { "a": [0, 10] }
}

scenario "a complete migration needs nothing" on Planning {
  run Schedule(
    mobile()
      + [
        Migrated("a", taskMigrateTo, exitOk),
        Migrated("a", taskMigrateFrom, exitOk),
        Exited("a", "n1", taskStop, 0, exitOk)
      ]
  ) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [0, 10] }
}

scenario "a failed migrate_to stops both nodes" on Planning {
  run Schedule(mobile() + [Migrated("a", taskMigrateTo, exitError)]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n2")], [Do(Stop, "a", "n2"), Do(Start, "a", "n2")]])
  expect 1.scores == { "a": [0, 10] }
}

scenario "a failed migrate_from stops both nodes" on Planning {
  run Schedule(mobile() + [Migrated("a", taskMigrateTo, exitOk), Migrated("a", taskMigrateFrom, exitError)]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n2"), Do(Start, "a", "n2")], [Do(Stop, "a", "n1"), Do(Start, "a", "n2")]])
  expect 1.scores == { "a": [0, 10] }
}

scenario "a later probe spares the target of a failed migration" on Planning {
  run Schedule(
    mobile() + [Migrated("a", taskMigrateTo, exitError), Exited("a", "n2", taskMonitor, 0, exitNotRunning)]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n2")]])
  expect 1.scores == { "a": [0, 10] }
}

scenario "a later stop spares the target of a failed migration" on Planning {
  run Schedule(
    mobile()
      + [
        Migrated("a", taskMigrateTo, exitOk),
        Migrated("a", taskMigrateFrom, exitError),
        Exited("a", "n2", taskStop, 0, exitOk)
      ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n2")]])
  expect 1.scores == { "a": [0, 10] }
}

scenario "later operations on both nodes supersede a migration" on Planning {
  run Schedule(
    mobile() + [Migrated("a", taskMigrateTo, exitOk), Exited("a", "n1", taskStop, 0, exitOk), Runs("a", "n2")]
  ) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [0, 10] }
}

scenario "a migration whose source has stopped is recovered on its target" on Planning {
  run Schedule(mobile() + [Migrated("a", taskMigrateTo, exitOk), Exited("a", "n1", taskStop, 0, exitOk)]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n2"), Do(Start, "a", "n2")]])
  expect 1.scores == { "a": [0, 10] }
}

scenario "a migration to an unprobed target begins again" on Planning {
  run Schedule(mobile() + [Migrated("a", taskMigrateTo, exitOk), Unprobed("a", "n2")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Monitor, "a", "n2"), Do(MigrateTo, "a", "n1"), Do(MigrateFrom, "a", "n2"), Do(Stop, "a", "n1")],
        [Do(Monitor, "a", "n2"), Pseudo(Start, "a")],
        [Do(Stop, "a", "n1"), Pseudo(Start, "a")],
        [Do(MigrateFrom, "a", "n2"), Pseudo(Start, "a")]
      ]
    )
  expect 1.scores == { "a": [0, 10] }
}

scenario "ordered resources migrate in turn" on Planning {
  run Schedule(pair() + [DefaultIf(Known(true), "allow-migrate", Yes), Before("a", "b"), standby("n1")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(MigrateTo, "a", "n1"), Do(MigrateFrom, "a", "n2"), Do(MigrateTo, "b", "n1"), Do(MigrateFrom, "b", "n2")],
        [Do(MigrateFrom, "a", "n2"), Do(Stop, "a", "n1"), Pseudo(Start, "a"), Pseudo(Start, "b")],
        [Do(MigrateFrom, "a", "n2"), Pseudo(Start, "a")],
        [Do(MigrateFrom, "b", "n2"), Do(Stop, "b", "n1"), Do(Stop, "a", "n1")],
        [Do(Stop, "b", "n1"), Pseudo(Start, "b")],
        [Do(MigrateFrom, "b", "n2"), Pseudo(Start, "b")]
      ]
    )
  expect 1.scores == { "a": [1, 0], "b": [1, 0] }
}

scenario "a resource cannot migrate if its primary restarts" on Planning {
  run Schedule(pair() + [Meta("b", "allow-migrate", Yes), Before("a", "b"), standby("n1")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "b", "n1"), Do(Stop, "a", "n1"), Do(Start, "a", "n2"), Do(Start, "b", "n2")],
        [Do(Stop, "b", "n1"), Do(Start, "b", "n2")]
      ]
    )
  expect 1.scores == { "a": [1, 0], "b": [1, 0] } and Due("b", "unmigratable", "a", Stop) in 1.reasons
}

scenario "a dependent stops while its primary migrates" on Planning {
  run Schedule(pair() + [Meta("a", "allow-migrate", Yes), Before("a", "b"), standby("n1")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "b", "n1"), Do(MigrateTo, "a", "n1"), Do(MigrateFrom, "a", "n2"), Do(Stop, "a", "n1")],
        [Do(MigrateFrom, "a", "n2"), Pseudo(Start, "a"), Do(Start, "b", "n2")],
        [Do(Stop, "b", "n1"), Do(Stop, "a", "n1"), Pseudo(Start, "a")],
        [Do(Stop, "b", "n1"), Do(Start, "b", "n2")]
      ]
    )
  expect 1.scores == { "a": [1, 0], "b": [1, 0] }
}

scenario "a partial migration waits for the stop of a dependent" on Planning {
  run Schedule(
    mobile()
      + [Primitives(["b"]), Runs("b", "n1"), disabled("b"), Before("a", "b"), Migrated("a", taskMigrateTo, exitOk)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Do(Stop, "b", "n1"), Do(MigrateFrom, "a", "n2"), Do(Stop, "a", "n1"), Pseudo(Start, "a")],
        [Do(MigrateFrom, "a", "n2"), Pseudo(Start, "a")],
        [Do(Stop, "b", "n1"), Do(Stop, "a", "n1")]
      ]
    )
  expect 1.scores == { "a": [0, 10], "b": [-infinity, -infinity] } and Because("b", NoNode) in 1.reasons
}

scenario "a resource migrates before the instance below it stops" on Planning {
  run Schedule(mobile() + [CloneOf("c", "b"), Runs("b", "n1"), Runs("b", "n2"), Before("c", "a"), standby("n1")]) at 1
  expect 1.plan
    == chains(
      [
        [Do(MigrateTo, "a", "n1"), Do(MigrateFrom, "a", "n2"), Do(Stop, "a", "n1"), Pseudo(Stop, "c")],
        [Do(Stop, "a", "n1"), Pseudo(Start, "a")],
        [Do(MigrateFrom, "a", "n2"), Pseudo(Start, "a")],
        [Pseudo(Stop, "c"), Do(Stop, "b", "n1"), Pseudo(Stopped, "c")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]
      ]
    )
  expect 1.scores == { "a": [0, 10], "b": [-infinity, -infinity, -infinity, 1] } and 1.urgent == 1
  expect Because("b", NoNode) in 1.reasons
}

scenario "a migration waits for a promotion" on Planning {
  run Schedule(
    mobile()
      + stateful()
      + [Runs("p", "n1"), Runs("p", "n2"), BeforeAs("m", taskPromote, "a", taskStart, Optional, true)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Promote, "m"), Do(Promote, "p", "n1"), Pseudo(Promoted, "m"), Do(MigrateTo, "a", "n1")],
        [Do(MigrateTo, "a", "n1"), Do(MigrateFrom, "a", "n2"), Do(Stop, "a", "n1"), Pseudo(Start, "a")],
        [Do(MigrateFrom, "a", "n2"), Pseudo(Start, "a")],
        [Pseudo(Promoted, "m"), Pseudo(Start, "a")]
      ]
    )
  expect 1.scores == { "a": [0, 10], "p": [11, 0, -infinity, 6] } and 1.promotions == [10, 5] and 1.urgent == 1
}

scenario "a failed migration to a lost node is recovered on its source" on Planning {
  run Schedule(mobile() + [Migrated("a", taskMigrateTo, exitError), NodeLost("n2")]) at 1
  expect 1.plan == chains([[OnNode(Fence, "n2"), Do(Start, "a", "n1")], [Do(Stop, "a", "n1"), Do(Start, "a", "n1")]])
  expect 1.scores == { "a": [0, 10] } and Because("n2", Departed) in 1.reasons
}

scenario "a failed migrate_from spares a source that has stopped" on Planning {
  run Schedule(
    mobile()
      + [
        Migrated("a", taskMigrateTo, exitOk),
        Migrated("a", taskMigrateFrom, exitError),
        Exited("a", "n1", taskStop, 0, exitOk)
      ]
  ) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n2"), Do(Start, "a", "n2")]])
  expect 1.scores == { "a": [0, 10] }
}

scenario "a migration to a lost node starts again on its stopped source" on Planning {
  run Schedule(
    mobile() + [Migrated("a", taskMigrateTo, exitOk), Exited("a", "n1", taskStop, 0, exitOk), NodeLost("n2")]
  ) at 1
  expect 1.plan == chains([[OnNode(Fence, "n2"), Do(Start, "a", "n1")]])
  expect 1.scores == { "a": [0, 10] } and Because("n2", Departed) in 1.reasons
}

scenario "a pending start on the target supersedes a migration" on Planning {
  run Schedule(mobile() + [Migrated("a", taskMigrateTo, exitOk), Ended("a", "n2", taskStart, 0, statusPending)]) at 1
  expect 1.plan == chains([[Do(Stop, "a", "n1"), Do(Start, "a", "n2")], [Do(Stop, "a", "n2"), Do(Start, "a", "n2")]])
  expect 1.scores == { "a": [0, 10] }
}

scenario "a migration waits for a demotion" on Planning {
  run Schedule(
    mobile()
      + leading()
      + [Meta("m", "promoted-max", Number(0)), BeforeAs("m", taskDemote, "a", taskStop, Optional, false)]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Pseudo(Demoted, "m"), Do(MigrateTo, "a", "n1")],
        [Do(MigrateTo, "a", "n1"), Do(MigrateFrom, "a", "n2"), Do(Stop, "a", "n1"), Pseudo(Start, "a")],
        [Do(MigrateFrom, "a", "n2"), Pseudo(Start, "a")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m"), Do(Stop, "a", "n1")]
      ]
    )
  expect 1.scores == { "a": [0, 10], "p": [11, 0, -infinity, 6] } and 1.promotions == [10, 5] and 1.urgent == 1
}
