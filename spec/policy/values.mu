/// Values of a CIB, and the rules that say when they count.

/// One value, in lower case, and in each way that it can be read in: `number` is what it begins with, `thousandths` what it is as a
/// decimal.
type Value = { text: text, truth: bool?, score: int?, ms: int?, number: int?, thousandths: int? }

/// As what two values are compared, where both can be read so.
type Kind = Text | Whole | Decimal

type Test = Defined | Undefined | Equal | Unequal | Less | AtMost | More | AtLeast

/// `Known` is what was found out before: whether a date is past, for example.
type Rule =
  | All(parts: list<Rule>)
  | Any(parts: list<Rule>)
  | Known(holds: bool)
  | Attribute(name: text, test: Test, than: Value, as: Kind)
  | Agent(class: text?, provider: text?, type: text?)
  | Operation(name: text, interval: int?)

/// What a rule is asked about.
type About = { attributes: map<text, Value>, class: text, provider: text, type: text, operation: text, interval: int }

/// A set of values that counts when its rule holds. Of several sets the first that names a value gives it.
type Block = { rule: Rule, values: map<text, Value> }

const nobody: About = About(attributes: {}, class: "", provider: "", type: "", operation: "", interval: 0)

fn holds(rule: Rule, about: About): bool = match rule {
  All(parts) => forall p in parts: holds(p, about)
  Any(parts) => exists p in parts: holds(p, about)
  Known(known) => known
  Attribute(name, test, than, as) => passes(get(about.attributes, name), test, than, as)
  Agent(class, provider, type) =>
    class ?? about.class == about.class
      and provider ?? about.provider == about.provider
      and type ?? about.type == about.type
  Operation(name, interval) => name == about.operation and interval ?? about.interval == about.interval
}

/// Of a node. Most rules ask for its name, and nothing else.
fn holdsOn(rule: Rule, attributes: map<text, Value>): bool = match rule {
  Attribute(name, test, than, as) => passes(get(attributes, name), test, than, as)
  _ => holds(rule, nobody with { attributes: attributes })
}

fn passes(value: Value?, test: Test, than: Value, as: Kind): bool = match value {
  None => test == Undefined or test == Unequal
  Some(v) => match test {
    Defined => true
    Undefined => false
    Equal => order(v, than, as) == 0
    Unequal => order(v, than, as) != 0
    Less => order(v, than, as) < 0
    AtMost => order(v, than, as) <= 0
    More => order(v, than, as) > 0
    AtLeast => order(v, than, as) >= 0
  }
}

/// Below 0 when `a` comes first.
fn order(a: Value, b: Value, as: Kind): int {
  let x = if as == Whole then a.number else if as == Decimal then a.thousandths else None
  let y = if as == Whole then b.number else if as == Decimal then b.thousandths else None
  if x != None and y != None { return (x ?? 0) - (y ?? 0) }
  return if a.text == b.text then 0 else if a.text < b.text then -1 else 1
}

fn merged(blocks: list<Block>, about: About): map<text, Value> {
  var all: map<text, Value> = {}
  for block in blocks {
    if holds(block.rule, about) { all := block.values + all }
  }
  return all
}

/// Utilization stands among other values, with `#utilization:` before its name.
fn room(
  values: map<text, Value>
): map<text, int> = {
  name: v.number ?? 0
  for name, v in values
  where name > "#utilization:" and name < "#utilization;"
}

fn truth(values: map<text, Value>, name: text, otherwise: bool): bool = match get(values, name) {
  Some(v) => v.truth ?? otherwise
  None => otherwise
}

fn score(values: map<text, Value>, name: text, otherwise: int): int = match get(values, name) {
  Some(v) => v.score ?? otherwise
  None => otherwise
}

fn time(values: map<text, Value>, name: text, otherwise: int): int = match get(values, name) {
  Some(v) => v.ms ?? otherwise
  None => otherwise
}

fn word(values: map<text, Value>, name: text, otherwise: text): text = match get(values, name) {
  Some(v) => v.text
  None => otherwise
}
