/// The scheduler's input: a parsed CIB. A node is referred to by its index in name order. A resource is referred to by its index
/// in configuration order, in which members follow their parent.

use policy/dates: DateExpression, LocalTime
use policy/values: NameValueSet, Rule, Value

/// The variant of a resource.
type ResourceVariant as "Sort" = Primitive | Group | Clone | Bundle

/// A configured `op`. `role` is a role constant of state.mu, or 0 for none. `values` are its XML attributes, `blocks` its meta_attributes.
type Operation = { name: text, interval: int, role: int, values: map<text, Value>, blocks: list<NameValueSet> }

type ResourceEntry = {
  name: text,
  variant as "sort": ResourceVariant,
  parent: int?,
  members: list<int>,
  class: text,
  provider: text,
  type: text,
  meta: list<NameValueSet>,
  operations: list<Operation>
}

/// One entry of operation history (`lrm_rsc_op`). `code` is the agent's exit code and `expected` the expected one, or -1 if
/// unknown. `status` is the execution status, `call` the call ID and `changed` last-rc-change. `isLastFailure` marks the last_failure
/// entry. `source` and `target` are the nodes of a migration.
type OpHistoryEntry as "Outcome" = {
  task: text,
  interval: int,
  status: int,
  code: int,
  expected: int,
  call: int,
  changed: int?,
  isLastFailure as "latest": bool,
  source: text?,
  target: text?,
  parameters: ParameterChange
}

/// How the current parameters compare with an operation's recorded digests: unchanged, different only in private parameters, no
/// digest recorded, changed so that a reload suffices, or changed so that a restart is needed.
type ParameterChange as "Change" = Same | Secret | Unrecorded | Reloadable | Restarting

/// The operation history of a resource on a node, oldest first. `number` is the instance number of a clone instance.
///
/// Only Muster's controller sets the last two fields (see `cluster/outcomes`). `changedSinceStart` compares the parameters that the resource
/// runs with to the configured ones: it is `None` if they are equal, and `Unrecorded` until they have been compared. `cleanedUp`: an
/// operator has asked for another probe.
type History = {
  name: text,
  number: int?,
  class: text,
  provider: text,
  type: text,
  entries as "outcomes": list<OpHistoryEntry>,
  changedSinceStart: ParameterChange? = None,
  cleanedUp: bool = false
}

/// The fail count of one operation on a node, and the time of its last failure. The operation and the agent's exit `reason` are
/// only for display: the scheduler adds the counts up.
type FailCountEntry as "Failures" = {
  name: text,
  number: int?,
  count: int,
  last: int?,
  task: text = "",
  interval: int = 0,
  reason: text = ""
}

/// A promotion score that an agent has set on a node.
type Promotion = { name: text, number: int?, score: int }

/// A node's `node_state`. `member` and `online` are the times at which it joined the cluster and the controller group (0: it is
/// not in it; -1: it never was).
type NodeStateEntry as "Peer" = { member: int, online: int, join: text, expected: text?, histories: list<History> }

/// A node with its attributes and status. `failures`, `promotions` and `health` are parsed copies of some of those attributes.
type NodeEntry = {
  name: text,
  permanent: list<NameValueSet>,
  transient: list<NameValueSet>,
  failures: list<FailCountEntry>,
  promotions: list<Promotion>,
  // the values of its #health attributes: red, yellow, green or a score
  health: list<Value>,
  nodeState as "peer": NodeStateEntry?
}

/// One side of a colocation. `role` is 0 if none is given.
type ColocationSide as "Party" = { resource: int, role: int }

/// A location constraint; the form with `node` is also expressed as a rule. `attribute` is the rule's score-attribute.
type Location = { name: text, resource: int, role: int, rule: Rule, score: int, attribute: text?, discovery: text }
type ColocationConstraint as "Colocation" = {
  name: text,
  dependent: ColocationSide,
  primary: ColocationSide,
  score: int,
  attribute: text,
  influence: bool?
}
/// The `kind` of an ordering constraint.
type OrderKind as "Strength" = Mandatory | Optional | Serialize
/// An ordering constraint; `next` is Pacemaker's "then". Without `requireAll`, one instance of a `first` clone suffices.
type Order = {
  name: text,
  first: int,
  firstTask: text,
  next: int,
  nextTask: text,
  kind as "strength": OrderKind,
  symmetrical: bool?,
  requireAll: bool
}
/// An ordering between members of two resource sets. `firstSet` and `nextSet` are the IDs of sets with require-all=false, which matter
/// for a start or promote in the forward and the inverse ordering respectively. Otherwise only `neighbours` are ordered: a sequential
/// set takes part with its member nearest to the other set, and any other set with all its members.
type SetOrder as "Among" = { order: Order, firstSet: text?, nextSet: text?, neighbours: bool }
/// A ticket constraint (`rsc_ticket`); `loss` is its loss-policy.
type Ticket = { ticket: text, resource: int, role: int, loss: text }
/// All date expressions of a CIB, the resources whose parameters depend on one, and the time at which they were evaluated.
type Calendar = { dates: set<DateExpression>, parameters: set<text>, time: LocalTime }
/// The stop or the demotion of all instances of a primitive.
type Lowering = { name: text, task: text }
/// A change that has deleted resources which may still be active (see `cluster/deletions`).
///
/// - `operations`: the deleted primitives, each with its former stop and demote operations.
/// - `awaits`: for each lowering, those that had to end before it.
/// - `created`: the primitives that the change has added. They may be the deleted ones under other names.
/// - `deferred`: the remaining primitives that may need what the deleted ones occupy.
/// - `tickets`: the tickets on which the deleted ones depended.
type Deletion = {
  operations: map<text, list<Operation>>,
  awaits: map<Lowering, set<Lowering>>,
  created: set<text>,
  deferred: set<text>,
  tickets: set<text>
}
/// A constraint, named after its XML element. `Unowned` is an extension of Muster (see constraints/unowned.mu). `DateRules` is only for
/// its controller (see `cluster/calendar`), and comes last. It is no field of `Cib`, so that a CIB which an earlier release has stored keeps its format.
/// `Deleted` occurs only in the controller's replica, and at most once.
type Constraint =
  | RscLocation as "Places"(Location)
  | RscColocation as "Together"(ColocationConstraint)
  | RscOrder as "Ordered"(Order)
  | RscSetOrder as "OrderedAmong"(SetOrder)
  | RscTicket as "Needs"(Ticket)
  | Unowned(Ticket)
  | DateRules(Calendar)
  | Deleted(set<Deletion>)

/// `panics` is no-quorum-panic, `coordinator` is the DC, and `settings` are the cluster options.
type Cib = {
  now: int,
  quorate: bool,
  panics: bool,
  coordinator: int?,
  settings: list<NameValueSet>,
  resourceDefaults: list<NameValueSet>,
  operationDefaults: list<NameValueSet>,
  nodes: list<NodeEntry>,
  resources: list<ResourceEntry>,
  constraints: list<Constraint>,
  // the granted tickets; the value is true if the ticket is in standby
  tickets: map<text, bool>
}

fn deletionsIn(cib: Cib): set<Deletion> {
  for constraint in cib.constraints {
    if constraint is Deleted(deletions) { return deletions }
  }
  return {}
}

/// The stop and demote operations that a deleted resource had.
fn formerOperations(cib: Cib, name: text): list<Operation> =
  first([one.operations[name] for one in deletionsIn(cib) where name in one.operations]) ?? []
