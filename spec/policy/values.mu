/// Name-value sets of the CIB, and the rules that decide when they apply. This implements node attribute, resource and operation
/// expressions ("Rules" in Pacemaker Explained). The CIB reader parses the values beforehand.

use policy/dates: DateExpression

/// A value in lower case, with each interpretation that it permits: as a boolean, a score, a duration in milliseconds, its
/// leading integer (`number`), and a decimal number times 1,000 (`thousandths`).
type Value = { text: text, truth: bool?, score: int?, ms: int?, number: int?, thousandths: int? }

/// The `type` of a comparison: string, integer or number. Values that cannot be parsed so are compared as strings.
type ComparisonType as "Kind" = Text | Whole | Decimal

type Test = Defined | Undefined | Equal | Unequal | Less | AtMost | More | AtLeast

/// A rule or expression. `Known` is a constant. `than` is the value to compare with. `Dated` is a date expression with its truth at
/// the scheduler's time, which the CIB reader or the controller sets.
type Rule =
  | All(parts: list<Rule>)
  | Any(parts: list<Rule>)
  | Known(holds: bool)
  | Attribute(name: text, test: Test, than: Value, as: ComparisonType)
  | Agent(class: text?, provider: text?, type: text?)
  | Operation(name: text, interval: int?)
  | Dated(expression: DateExpression, holds: bool)

/// The context in which a rule is evaluated: node attributes, a resource agent and an operation.
type RuleContext as "About" = {
  attributes: map<text, Value>,
  class: text,
  provider: text,
  type: text,
  operation: text,
  interval: int
}

/// A name-value set, which applies if its rule holds.
type NameValueSet as "Block" = { rule: Rule, values: map<text, Value> }

/// The empty context.
const emptyContext: RuleContext = RuleContext(
  attributes: {},
  class: "",
  provider: "",
  type: "",
  operation: "",
  interval: 0
)

fn holds(rule: Rule, context: RuleContext): bool = match rule {
  All(parts) => forall p in parts: holds(p, context)
  Any(parts) => exists p in parts: holds(p, context)
  Known(known) => known
  Dated(_, known) => known
  Attribute(name, test, than, as) => passesTest(get(context.attributes, name), test, than, as)
  Agent(class, provider, type) =>
    class ?? context.class == context.class
      and provider ?? context.provider == context.provider
      and type ?? context.type == context.type
  Operation(name, interval) => name == context.operation and interval ?? context.interval == context.interval
}

/// Evaluates a rule for a node. A single attribute expression, the usual case, needs no context to be built.
fn holdsOn(rule: Rule, attributes: map<text, Value>): bool = match rule {
  Attribute(name, test, than, as) => passesTest(get(attributes, name), test, than, as)
  _ => holds(rule, emptyContext with { attributes: attributes })
}

fn passesTest(value: Value?, test: Test, than: Value, as: ComparisonType): bool = match value {
  None => test == Undefined or test == Unequal
  Some(v) => match test {
    Defined => true
    Undefined => false
    Equal => compareValues(v, than, as) == 0
    Unequal => compareValues(v, than, as) != 0
    Less => compareValues(v, than, as) < 0
    AtMost => compareValues(v, than, as) <= 0
    More => compareValues(v, than, as) > 0
    AtLeast => compareValues(v, than, as) >= 0
  }
}

/// Compares two values; the result is negative if `a` is less.
fn compareValues(a: Value, b: Value, as: ComparisonType): int {
  let x = if as == Whole then a.number else if as == Decimal then a.thousandths else None
  let y = if as == Whole then b.number else if as == Decimal then b.thousandths else None
  if x != None and y != None { return (x ?? 0) - (y ?? 0) }
  return if a.text == b.text then 0 else if a.text < b.text then -1 else 1
}

/// Merges the sets whose rules hold. The first set that defines a name gives its value.
fn merged(valueSets: list<NameValueSet>, context: RuleContext): map<text, Value> {
  var all: map<text, Value> = {}
  for valueSet in valueSets {
    if holds(valueSet.rule, context) { all := valueSet.values + all }
  }
  return all
}

/// Extracts the utilization attributes, which are stored among other values with the prefix `#utilization:`.
fn utilizationOf(values: map<text, Value>): map<text, int> =
  { name: v.number ?? 0 for name, v in values where name > "#utilization:" and name < "#utilization;" }

/// Reads a boolean, with a default. `scoreValue`, `durationValue` (in milliseconds) and `textValue` (as text) do the same for their
/// types.
fn boolValue(values: map<text, Value>, name: text, otherwise: bool): bool = match get(values, name) {
  Some(v) => v.truth ?? otherwise
  None => otherwise
}

fn scoreValue(values: map<text, Value>, name: text, otherwise: int): int = match get(values, name) {
  Some(v) => v.score ?? otherwise
  None => otherwise
}

fn durationValue(values: map<text, Value>, name: text, otherwise: int): int = match get(values, name) {
  Some(v) => v.ms ?? otherwise
  None => otherwise
}

fn textValue(values: map<text, Value>, name: text, otherwise: text): text = match get(values, name) {
  Some(v) => v.text
  None => otherwise
}
