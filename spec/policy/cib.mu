/// What the policy engine decides about: a CIB as it was read. Nodes are named by their place in the order of their names,
/// resources by theirs in the configuration, with members behind their parent.

use policy/values: Block, Rule, Value

type Sort = Primitive | Group | Clone | Bundle

/// An operation as configured; `role` is a role's number (see `state`), 0 without one. `values` are its own attributes.
type Operation = { name: text, interval: int, role: int, values: map<text, Value>, blocks: list<Block> }

type ResourceEntry = {
  name: text,
  sort: Sort,
  parent: int?,
  members: list<int>,
  class: text,
  provider: text,
  type: text,
  meta: list<Block>,
  operations: list<Operation>
}

/// What was recorded of one action. `code` is its exit code, `expected` the one that it was to have, -1 if that is not known.
/// `latest` is set for the failure that is kept beside newer successes.
type Outcome = {
  task: text,
  interval: int,
  status: int,
  code: int,
  expected: int,
  call: int,
  changed: int?,
  latest: bool,
  source: text?,
  target: text?,
  parameters: Change
}

/// Whether an action ran with the parameters that it has today: all but secret ones, for example. What changed may need a restart;
/// of some actions nothing was kept to compare with.
type Change = Same | Secret | Unrecorded | Reloadable | Restarting

/// The history of a resource on a node, oldest first. Instances of a clone have a number.
type History = { name: text, number: int?, class: text, provider: text, type: text, outcomes: list<Outcome> }

/// How often an operation of a resource failed on a node, and when it last did. The operation and the agent's `reason` are for
/// operators: the scheduler adds the counts up.
type Failures = {
  name: text,
  number: int?,
  count: int,
  last: int?,
  task: text = "",
  interval: int = 0,
  reason: text = ""
}

/// How much an agent would like to be promoted on a node.
type Promotion = { name: text, number: int?, score: int }

/// What the membership knows of a node. `member` and `online` are when it began (0: it is not; -1: it never was).
type Peer = { member: int, online: int, join: text, expected: text?, histories: list<History> }

type NodeEntry = {
  name: text,
  permanent: list<Block>,
  transient: list<Block>,
  failures: list<Failures>,
  promotions: list<Promotion>,
  // what agents think of its health: red, yellow, green, or a score
  health: list<Value>,
  peer: Peer?
}

/// One end of a constraint; a role's number, 0 without one.
type Party = { resource: int, role: int }

/// `node` and `score`, or a rule with its score, which may be the value of an attribute.
type Location = { name: text, resource: int, role: int, rule: Rule, score: int, attribute: text?, discovery: text }
type Colocation = { name: text, dependent: Party, primary: Party, score: int, attribute: text, influence: bool? }
type Strength = Mandatory | Optional | Serialize
/// Of `least` instances of a clone that comes first; 0: of all.
type Order = {
  name: text,
  first: int,
  firstTask: text,
  next: int,
  nextTask: text,
  strength: Strength,
  symmetrical: bool?,
  requireAll: bool
}
/// An order between members of two sets, where one member is enough of the set that is named: of `firstSet` on the way up, of
/// `nextSet` on the way down. Otherwise it counts only for `neighbours`, the members at which the sets meet.
type Among = { order: Order, firstSet: text?, nextSet: text?, neighbours: bool }
type Ticket = { ticket: text, resource: int, role: int, loss: text }
type Constraint =
  | Places(Location)
  | Together(Colocation)
  | Ordered(Order)
  | OrderedAmong(Among)
  | Needs(Ticket)
  | Unowned(Ticket)

type Cib = {
  now: int,
  quorate: bool,
  panics: bool,
  coordinator: int?,
  settings: list<Block>,
  resourceDefaults: list<Block>,
  operationDefaults: list<Block>,
  nodes: list<NodeEntry>,
  resources: list<ResourceEntry>,
  constraints: list<Constraint>,
  // Tickets that are granted; with true, they are on standby.
  tickets: map<text, bool>
}
