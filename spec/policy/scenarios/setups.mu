/// The facts that several scenarios of the scheduler share.
///
/// The scenarios in this folder expect the graph, scores and reasons that crm_simulate of Pacemaker 3.0.0 gives for the same CIB,
/// unless their file says otherwise. `chains` and the variables of `Planner` are described in policy/models/plans.

use policy/models/facts: Fact
use policy/ocf: exitError, taskAsyncmon
use policy/state: promoted, unpromoted, unknown

/// The monitored primitive a runs on n1.
fn single(): list<Fact> = [Primitives(["a"]), Monitored("a", 10, unknown), Runs("a", "n1")]

/// The primitives a and b run on n1, and prefer to stay.
fn pair(): list<Fact> =
  [Primitives(["a", "b"]), DefaultIf(Known(true), "resource-stickiness", Number(1)), Runs("a", "n1"), Runs("b", "n1")]

/// The primitive a has started on n1, prefers n2, and can migrate.
fn mobile(): list<Fact> = [Primitives(["a"]), Meta("a", "allow-migrate", Yes), Prefers("a", "n2", 10), Runs("a", "n1")]

fn grouped(): list<Fact> = [GroupOf("g", ["a", "b"]), Runs("a", "n1"), Runs("b", "n1")]

fn cloned(): list<Fact> = [CloneOf("c", "a"), Runs("a", "n1"), Runs("a", "n2")]

/// The promotable clone m of p has its best promotion score on n1.
fn stateful(): list<Fact> = [PromotableOf("m", "p"), PromotionScore("p", "n1", 10), PromotionScore("p", "n2", 5)]

fn leading(): list<Fact> = stateful() + [Leads("p", "n1"), Runs("p", "n2")]

fn roleMonitors(): list<Fact> = [Monitored("p", 10, promoted), Monitored("p", 20, unpromoted)]

/// The primitive a prefers the remote node r.
fn remote(): list<Fact> = [RemoteNode("r"), Primitives(["a"]), Prefers("a", "r", 10)]

/// The primitive a prefers the guest node v, which runs in the resource vm.
fn guest(): list<Fact> = [GuestNode("v", "vm"), Primitives(["a"]), Prefers("a", "v", 10)]

/// The first replica of the bundle x runs on n1, and the second on n2.
fn replica(): list<Fact> = [Runs("x-podman-0", "n1"), Runs("x-0", "n1")]
fn replicas(): list<Fact> = replica() + [Runs("x-podman-1", "n2"), Runs("x-1", "n2")]

fn capacities(strategy: text, one: int, other: int): list<Fact> =
  [
    Property("placement-strategy", Word(strategy)),
    NodeAttribute("n1", "#utilization:cpu", Number(one)),
    NodeAttribute("n2", "#utilization:cpu", Number(other))
  ]

fn uses(name: text, amount: int): Fact = Meta(name, "#utilization:cpu", Number(amount))
fn standby(node: text): Fact = NodeAttribute(node, "standby", Yes)
fn shutdown(node: text): Fact = NodeAttribute(node, "shutdown", Number(900))
fn disabled(name: text): Fact = Meta(name, "target-role", Word("stopped"))
fn unmanaged(name: text): Fact = Meta(name, "is-managed", No)
fn withoutFencing(): Fact = Property("stonith-enabled", No)

/// The agent has reported a failure outside any operation.
fn fails(name: text, node: text): Fact = Exited(name, node, taskAsyncmon, 0, exitError)

/// The primitive a needs the ticket. Its absence is needed by b, or by the promoted role of m.
fn opposites(): list<Fact> = [Primitives(["a", "b"]), NeedsTicket("a", unknown, ""), NeedsNoTicket("b", unknown, "")]
fn oppositeRole(): list<Fact> = [NeedsTicket("a", unknown, ""), NeedsNoTicket("m", promoted, "")]
