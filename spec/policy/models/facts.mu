/// A short notation for the CIBs of models and scenarios: a list of facts, which `cibOf` (policy/models/cibs) turns into a `Cib`.
///
/// Unless the facts say otherwise, the cluster has quorum and fencing by watchdog. Its nodes are n1, which is the DC, and n2. Both are
/// online, and a probe has found each primitive stopped on them. The time is 1,000, and the history is about 100 seconds old.

use policy/cib: OrderKind, ParameterChange
use policy/values: Rule, Value

/// The value of an option or attribute. As a duration, a number counts seconds.
type Setting = Yes | No | Number(int) | Word(text)

/// Roles are the constants of policy/state, and intervals are in seconds.
type Fact =
  // ---- the cluster
  | ThirdNode
  | WithoutQuorum
  | Property(name: text, value: Setting)
  | NodeAttribute(node: text, name: text, value: Setting)
  | TicketGranted(standby: bool)
  // the node has left uncleanly; it has left cleanly; it has this `node_state`
  | NodeLost(node: text)
  | NodeOff(node: text)
  | NodeStatus(node: text, member: int, online: int, join: text, expected: text)
  | NoNodeStatus(node: text)
  // ---- resources; a collective declares its members too
  | Primitives(names: list<text>)
  | FenceDevice(name: text)
  | GroupOf(name: text, members: list<text>)
  | CloneOf(name: text, member: text)
  | PromotableOf(name: text, member: text)
  | ClonedGroup(name: text, group: text, members: list<text>)
  | RemoteNode(name: text)
  | GuestNode(name: text, container: text)
  // the bundle x, with one or two replicas, around at most one primitive
  | BundleOf(replicas: int, addresses: bool, promotable: bool, members: list<text>)
  | Inside(name: text, container: text)
  | Meta(name: text, option: text, value: Setting)
  | DefaultIf(rule: Rule, option: text, value: Setting)
  | Monitored(name: text, interval: int, role: int)
  | OnFail(name: text, task: text, interval: int, role: int, policy: text)
  // ---- constraints
  | Prefers(name: text, node: text, score: int)
  | PrefersAs(name: text, role: int, node: text, score: int)
  | PrefersIf(name: text, rule: Rule, score: int)
  | PrefersBy(name: text, attribute: text)
  | Discovers(name: text, node: text, discovery: text)
  | With(dependent: text, primary: text, score: int)
  | WithAs(dependent: text, dependentRole: int, primary: text, primaryRole: int, score: int, attribute: text)
  | Before(first: text, next: text)
  | BeforeAs(first: text, firstTask: text, next: text, nextTask: text, strength: OrderKind, symmetrical: bool)
  | AnyBefore(firsts: list<text>, next: text)
  | NeedsTicket(name: text, role: int, loss: text)
  | NeedsNoTicket(name: text, role: int, loss: text)
  // ---- history, oldest first; `Runs` and `Leads` (it is promoted) include the recurring monitors of that role
  | NothingProbed
  | Unprobed(name: text, node: text)
  | Runs(name: text, node: text)
  | Leads(name: text, node: text)
  | Exited(name: text, node: text, task: text, interval: int, code: int)
  // an operation with this execution status; -1 is pending
  | Ended(name: text, node: text, task: text, interval: int, status: int)
  // a step of the migration from n1 to n2; the code -1 is pending
  | Migrated(name: text, task: text, code: int)
  | RecordedAs(name: text, node: text, instance: int)
  | Changed(name: text, interval: int, change: ParameterChange)
  | ChangedSinceStart(name: text, change: ParameterChange)
  | AgentChanged(name: text)
  | FailCount(name: text, node: text, count: int)
  | PromotionScore(name: text, node: text, score: int)

fn word(given: text): Value = Value(text: given, truth: None, score: None, ms: None, number: None, thousandths: None)

/// The text of a number tells only whether it is 0.
fn numeral(n: int): Value =
  word(
    if n == 0 then "0" else "1"
  ) with { score: Some(n), ms: Some(1_000 * n), number: Some(n), thousandths: Some(1_000 * n) }

fn settingValue(setting: Setting): Value = match setting {
  Yes => word("true") with { truth: Some(true) }
  No => word("false") with { truth: Some(false) }
  Number(n) => numeral(n)
  Word(given) => word(given)
}
