/// Notifications of clones.

use policy/models/plans: Planning, Schedule, chains
use policy/state: unknown
use policy/scenarios/setups: cloned, disabled, fails, leading, replica, standby
use policy/scores: infinity

scenario "a starting instance is notified only afterwards, before monitors and dependents" on Planning {
  run Schedule(
    [
      CloneOf("c", "a"),
      Meta("c", "notify", Yes),
      Monitored("a", 10, unknown),
      Runs("a", "n1"),
      Primitives(["b"]),
      Before("c", "b")
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Notice("pre", Start, "c", ""), Notice("pre", Start, "a", "n1"), Notice("confirmed-pre", Start, "c", "")],
        [Notice("pre", Start, "c", ""), Notice("confirmed-pre", Start, "c", ""), Pseudo(Start, "c")],
        [Pseudo(Start, "c"), Do(Start, "a", "n2"), Pseudo(Running, "c"), Notice("post", Running, "c", "")],
        [Do(Start, "a", "n2"), Every(10, "a", "n2")],
        [Notice("confirmed-pre", Start, "c", ""), Notice("post", Running, "c", ""), Notice("post", Start, "a", "n1")],
        [Notice("post", Running, "c", ""), Notice("post", Start, "a", "n2")],
        [Notice("post", Running, "c", ""), Notice("confirmed-post", Running, "c", ""), Every(10, "a", "n2")],
        [Notice("post", Start, "a", "n1"), Notice("confirmed-post", Running, "c", ""), Do(Start, "b", "n1")],
        [Notice("post", Start, "a", "n2"), Notice("confirmed-post", Running, "c", "")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores == { "a": [1, 0, -infinity, 0] } and 1.urgent == 5
}

scenario "a stopping instance is notified only beforehand" on Planning {
  run Schedule(cloned() + [Meta("c", "notify", Yes), standby("n2")]) at 1
  expect 1.plan
    == chains(
      [
        [Notice("pre", Stop, "c", ""), Notice("pre", Stop, "a", "n1"), Notice("confirmed-pre", Stop, "c", "")],
        [Notice("pre", Stop, "c", ""), Notice("pre", Stop, "a", "n2"), Notice("confirmed-pre", Stop, "c", "")],
        [Notice("pre", Stop, "c", ""), Notice("confirmed-pre", Stop, "c", ""), Pseudo(Stop, "c"), Do(Stop, "a", "n2")],
        [Notice("confirmed-pre", Stop, "c", ""), Notice("post", Stopped, "c", ""), Notice("post", Stop, "a", "n1")],
        [Notice("post", Stop, "a", "n1"), Notice("confirmed-post", Stopped, "c", "")],
        [Do(Stop, "a", "n2"), Pseudo(Stopped, "c"), Notice("post", Stopped, "c", "")],
        [Notice("post", Stopped, "c", ""), Notice("confirmed-post", Stopped, "c", "")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]
      ]
    )
  expect 1.scores == { "a": [1, -infinity, -infinity, -infinity] } and 1.urgent == 4
  expect Because("a", NoNode) in 1.reasons
}

scenario "the survivors are notified of a fenced instance" on Planning {
  run Schedule(cloned() + [Meta("c", "notify", Yes), NodeLost("n2")]) at 1
  expect 1.plan
    == chains(
      [
        [Notice("pre", Stop, "c", ""), Notice("pre", Stop, "a", "n1"), Notice("confirmed-pre", Stop, "c", "")],
        [OnNode(Fence, "n2"), Pseudo(Stop, "c"), Pseudo(Stop, "a"), Pseudo(Stopped, "c")],
        [OnNode(Fence, "n2"), Notice("post", Fence, "a", ""), Notice("post", Stop, "a", "n1")],
        [Notice("post", Fence, "a", ""), Notice("confirmed-post", Fence, "a", "")],
        [OnNode(Fence, "n2"), Pseudo(Stop, "a")],
        [Notice("pre", Stop, "c", ""), Notice("confirmed-pre", Stop, "c", ""), Pseudo(Stop, "c")],
        [Notice("confirmed-pre", Stop, "c", ""), Notice("post", Stopped, "c", ""), Notice("post", Stop, "a", "n1")],
        [Notice("post", Stop, "a", "n1"), Notice("confirmed-post", Fence, "a", "")],
        [Notice("post", Stop, "a", "n1"), Notice("confirmed-post", Stopped, "c", "")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c"), Notice("post", Stopped, "c", "")],
        [Notice("post", Stopped, "c", ""), Notice("confirmed-post", Stopped, "c", "")]
      ]
    )
  expect 1.scores == { "a": [1, -infinity, -infinity, -infinity] } and 1.urgent == 6
  expect Because("n2", Departed) in 1.reasons and Because("a", NoNode) in 1.reasons
}

scenario "a clone that cannot start sends no notifications" on Planning {
  run Schedule([CloneOf("c", "a"), Meta("c", "notify", Yes), Primitives(["b"]), Before("b", "c"), disabled("b")]) at 1
  expect 1.plan == {}
  expect 1.scores == { "a": [0, 0, -infinity, 0], "b": [-infinity, -infinity] }
  expect Due("a", "unrunnable", "b", Start) in 1.reasons
}

scenario "each step of a promoted instance's recovery is notified" on Planning {
  run Schedule(leading() + [Meta("m", "notify", Yes), fails("p", "n1")]) at 1
  expect 1.plan
    == chains(
      [
        [Notice("pre", Demote, "m", ""), Notice("pre", Demote, "p", "n1"), Notice("confirmed-pre", Demote, "m", "")],
        [Notice("pre", Demote, "m", ""), Notice("pre", Demote, "p", "n2"), Notice("confirmed-pre", Demote, "m", "")],
        [Notice("pre", Demote, "m", ""), Notice("confirmed-pre", Demote, "m", ""), Notice("post", Demoted, "m", "")],
        [Notice("confirmed-pre", Demote, "m", ""), Pseudo(Demote, "m"), Do(Demote, "p", "n1"), Do(Stop, "p", "n1")],
        [Do(Demote, "p", "n1"), Pseudo(Demoted, "m"), Notice("post", Demoted, "m", "")],
        [Notice("post", Demoted, "m", ""), Notice("post", Demote, "p", "n1")],
        [Do(Demote, "p", "n1"), Do(Promote, "p", "n1"), Pseudo(Promoted, "m"), Notice("post", Promoted, "m", "")],
        [Notice("post", Demoted, "m", ""), Notice("post", Demote, "p", "n2")],
        [Notice("post", Demoted, "m", ""), Notice("confirmed-post", Demoted, "m", ""), Notice("pre", Stop, "m", "")],
        [Notice("pre", Stop, "m", ""), Notice("pre", Stop, "p", "n1"), Notice("confirmed-pre", Stop, "m", "")],
        [Notice("pre", Stop, "m", ""), Notice("pre", Stop, "p", "n2"), Notice("confirmed-pre", Stop, "m", "")],
        [Notice("post", Demote, "p", "n1"), Notice("confirmed-post", Demoted, "m", ""), Notice("pre", Start, "m", "")],
        [Notice("post", Demote, "p", "n2"), Notice("confirmed-post", Demoted, "m", "")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m"), Pseudo(Stop, "m"), Do(Stop, "p", "n1"), Do(Start, "p", "n1")],
        [Notice("confirmed-post", Demoted, "m", ""), Notice("pre", Promote, "m", "")],
        [Pseudo(Demoted, "m"), Pseudo(Start, "m"), Do(Start, "p", "n1"), Pseudo(Running, "m")],
        [Do(Start, "p", "n1"), Do(Promote, "p", "n1")],
        [Pseudo(Demoted, "m"), Pseudo(Promote, "m"), Do(Promote, "p", "n1")],
        [Notice("pre", Stop, "m", ""), Notice("confirmed-pre", Stop, "m", ""), Notice("post", Stopped, "m", "")],
        [Do(Stop, "p", "n1"), Pseudo(Stopped, "m"), Notice("post", Stopped, "m", ""), Notice("post", Stop, "p", "n2")],
        [Notice("post", Stopped, "m", ""), Notice("confirmed-post", Stopped, "m", ""), Notice("pre", Start, "m", "")],
        [Notice("pre", Start, "m", ""), Notice("pre", Start, "p", "n2"), Notice("confirmed-pre", Start, "m", "")],
        [Notice("post", Stop, "p", "n2"), Notice("confirmed-post", Stopped, "m", ""), Notice("pre", Promote, "m", "")],
        [Notice("pre", Start, "m", ""), Notice("confirmed-pre", Start, "m", ""), Notice("post", Running, "m", "")],
        [Notice("confirmed-pre", Stop, "m", ""), Pseudo(Stop, "m"), Pseudo(Stopped, "m"), Pseudo(Start, "m")],
        [Pseudo(Stopped, "m"), Pseudo(Promote, "m")],
        [Notice("confirmed-pre", Start, "m", ""), Pseudo(Start, "m"), Pseudo(Running, "m")],
        [Pseudo(Running, "m"), Notice("post", Running, "m", ""), Notice("post", Start, "p", "n1")],
        [Notice("post", Running, "m", ""), Notice("post", Start, "p", "n2")],
        [Pseudo(Running, "m"), Pseudo(Promote, "m")],
        [Notice("post", Running, "m", ""), Notice("confirmed-post", Running, "m", "")],
        [Notice("post", Start, "p", "n1"), Notice("confirmed-post", Running, "m", "")],
        [Notice("post", Start, "p", "n2"), Notice("confirmed-post", Running, "m", "")],
        [Notice("confirmed-post", Running, "m", ""), Notice("pre", Promote, "m", "")],
        [Notice("pre", Promote, "m", ""), Notice("pre", Promote, "p", "n1")],
        [Notice("pre", Promote, "m", ""), Notice("pre", Promote, "p", "n2")],
        [Notice("pre", Promote, "m", ""), Notice("confirmed-pre", Promote, "m", "")],
        [Notice("pre", Promote, "p", "n1"), Notice("confirmed-pre", Promote, "m", "")],
        [Notice("pre", Promote, "p", "n2"), Notice("confirmed-pre", Promote, "m", "")],
        [Notice("confirmed-pre", Promote, "m", ""), Notice("post", Promoted, "m", "")],
        [Notice("post", Promoted, "m", ""), Notice("post", Promote, "p", "n1")],
        [Notice("post", Promoted, "m", ""), Notice("post", Promote, "p", "n2")],
        [Notice("post", Promoted, "m", ""), Notice("confirmed-post", Promoted, "m", "")],
        [Notice("post", Promote, "p", "n1"), Notice("confirmed-post", Promoted, "m", "")],
        [Notice("post", Promote, "p", "n2"), Notice("confirmed-post", Promoted, "m", "")],
        [Notice("confirmed-pre", Promote, "m", ""), Pseudo(Promote, "m")]
      ]
    )
  expect 1.scores == { "p": [11, -infinity, 0, 6] } and 1.promotions == [10, 5] and 1.urgent == 19
}

scenario "an instance on a remote node is demoted with notifications" on Planning {
  run Schedule(
    [
      RemoteNode("r"),
      Runs("r", "n1"),
      PromotableOf("m", "p"),
      Meta("m", "clone-max", Number(1)),
      Meta("m", "notify", Yes),
      Leads("p", "r")
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Notice("pre", Demote, "m", ""), Notice("pre", Demote, "p", "r"), Notice("confirmed-pre", Demote, "m", "")],
        [Notice("pre", Demote, "m", ""), Notice("confirmed-pre", Demote, "m", ""), Pseudo(Demote, "m")],
        [Pseudo(Demote, "m"), Do(Demote, "p", "r"), Pseudo(Demoted, "m"), Notice("post", Demoted, "m", "")],
        [Notice("confirmed-pre", Demote, "m", ""), Notice("post", Demoted, "m", ""), Notice("post", Demote, "p", "r")],
        [Notice("post", Demoted, "m", ""), Notice("confirmed-post", Demoted, "m", "")],
        [Notice("post", Demote, "p", "r"), Notice("confirmed-post", Demoted, "m", "")],
        [Pseudo(Demote, "m"), Pseudo(Demoted, "m")]
      ]
    )
  expect 1.scores == { "p": [0, 0, 1], "r": [0, 0, -infinity] } and 1.promotions == [-1] and 1.urgent == 4
}

scenario "a bundled instance is notified" on Planning {
  run Schedule(replica() + [BundleOf(1, false, false, ["a"]), Meta("a", "notify", Yes)]) at 1
  expect 1.plan
    == chains(
      [
        [Notice("pre", Start, "x-clone", ""), Notice("confirmed-pre", Start, "x-clone", ""), Pseudo(Start, "x-clone")],
        [Notice("confirmed-pre", Start, "x-clone", ""), Notice("post", Running, "x-clone", "")],
        [Do(Monitor, "a", "x-0"), Pseudo(Start, "x-clone"), Do(Start, "a", "x-0"), Pseudo(Running, "x-clone")],
        [Pseudo(Start, "x"), Pseudo(Start, "x-clone"), Pseudo(Running, "x-clone")],
        [Pseudo(Running, "x-clone"), Notice("post", Running, "x-clone", ""), Notice("post", Start, "a", "x-0")],
        [Notice("post", Running, "x-clone", ""), Notice("confirmed-post", Running, "x-clone", "")],
        [Notice("post", Start, "a", "x-0"), Notice("confirmed-post", Running, "x-clone", ""), Pseudo(Running, "x")]
      ]
    )
  expect 1.scores == { "a": [infinity], "x-0": [10_000, 0] } and 1.urgent == 5
}

scenario "an instance in maintenance is not notified" on Planning {
  run Schedule(cloned() + [Meta("c", "notify", Yes), NodeAttribute("n1", "maintenance", Yes), standby("n2")]) at 1
  expect 1.plan
    == chains(
      [
        [Notice("pre", Stop, "c", ""), Notice("pre", Stop, "a", "n2"), Notice("confirmed-pre", Stop, "c", "")],
        [Notice("pre", Stop, "c", ""), Notice("confirmed-pre", Stop, "c", ""), Pseudo(Stop, "c"), Do(Stop, "a", "n2")],
        [Notice("confirmed-pre", Stop, "c", ""), Notice("post", Stopped, "c", "")],
        [Do(Stop, "a", "n2"), Pseudo(Stopped, "c"), Notice("post", Stopped, "c", "")],
        [Notice("post", Stopped, "c", ""), Notice("confirmed-post", Stopped, "c", "")],
        [Pseudo(Stop, "c"), Pseudo(Stopped, "c")]
      ]
    )
  expect 1.scores == { "a": [-infinity, -infinity, -infinity, -infinity] } and 1.urgent == 3
  expect Because("a", NoNode) in 1.reasons
}

scenario "an instance whose connection cannot start is not notified" on Planning {
  run Schedule(
    [
      RemoteNode("r"),
      Primitives(["b"]),
      disabled("b"),
      Before("b", "r"),
      CloneOf("c", "a"),
      Meta("c", "notify", Yes),
      Runs("a", "n1")
    ]
  ) at 1
  expect 1.plan
    == chains(
      [
        [Notice("pre", Start, "c", ""), Notice("pre", Start, "a", "n1"), Notice("confirmed-pre", Start, "c", "")],
        [Notice("pre", Start, "c", ""), Notice("confirmed-pre", Start, "c", ""), Pseudo(Start, "c")],
        [Pseudo(Start, "c"), Do(Start, "a", "n2"), Pseudo(Running, "c"), Notice("post", Running, "c", "")],
        [Notice("confirmed-pre", Start, "c", ""), Notice("post", Running, "c", ""), Notice("post", Start, "a", "n1")],
        [Notice("post", Running, "c", ""), Notice("post", Start, "a", "n2")],
        [Notice("post", Running, "c", ""), Notice("confirmed-post", Running, "c", "")],
        [Notice("post", Start, "a", "n1"), Notice("confirmed-post", Running, "c", "")],
        [Notice("post", Start, "a", "n2"), Notice("confirmed-post", Running, "c", "")],
        [Pseudo(Start, "c"), Pseudo(Running, "c")]
      ]
    )
  expect 1.scores
    == {
      "a": [1, 0, 0, -infinity, 0, 0, -infinity, -infinity, 0],
      "b": [-infinity, -infinity, -infinity],
      "r": [0, 0, -infinity]
    }
  expect 1.urgent == 5 and Due("r", "unrunnable", "b", Start) in 1.reasons
  expect Due("a", "unrunnable", "r", Start) in 1.reasons
}
