/// The types of transient node attributes, and their conversion to scheduler input.

use policy/cib: NodeEntry, Promotion
use policy/values: NameValueSet, Value, merged, emptyContext

/// `exact` is the text that was set. Specs do not parse text, so the runtime supplies the `parsed` value and the meaning of the name:
/// `master-…` is a `promotion` score, and `#health…` counts towards the node's `health`.
type AttributeValue = { exact: text, parsed: Value, promotion: Promotion? = None, health: bool = false }

/// Queries return the `current` value. The scheduler sees the `written` value, which follows it after the delay `dampen`. A `private`
/// attribute is never written.
type NodeAttribute = { current: AttributeValue?, written: AttributeValue?, private: bool, dampen: duration }

/// Traces record `parsed` in clear, so the runtime masks it for a secret that no rule reads. `Reveal` replaces that mask once a rule
/// does. It has no effect on a value that has changed meanwhile, and is not dampened.
type Assignment = Assign(value: AttributeValue) | Unset | KeepValue | Reveal(value: AttributeValue)
/// Without `dampen`, the attribute keeps its present delay.
type AttributeUpdate = {
  node: Node,
  name: text,
  assignment: Assignment,
  private: bool = false,
  dampen: duration? = None
}

/// A member's own attributes, as it reports them on a new ring. `since` identifies its incarnation: the sequence number of its first ring
/// with other nodes since it started or returned from fencing. `fenced` gives each fenced node's last ring before the fencing.
type AttributeSnapshot = { since: int, attributes: map<text, NodeAttribute>, fenced: map<Node, int> }

fn assigned(current: AttributeValue?, assignment: Assignment): AttributeValue? = match assignment {
  Assign(value) => Some(value)
  Unset => None
  KeepValue => current
  Reveal(value) => if current is Some(held) and held.exact == value.exact then Some(value) else current
}

/// The attribute after an assignment, before any dampening ends.
fn withAssignment(attribute: NodeAttribute, assignment: Assignment): NodeAttribute =
  attribute with {
    current: assigned(attribute.current, assignment),
    written: if assignment is Reveal(_) then assigned(attribute.written, assignment) else attribute.written
  }

/// Predicts the values after some updates. Only an attribute without dampening is written at once.
fn withUpdates(inout table: map<Node, map<text, NodeAttribute>>, updates: list<AttributeUpdate>) {
  for update in [u for u in updates where u.node in keys(table)] {
    var attribute =
      get(table[update.node], update.name)
        ?? NodeAttribute(current: None, written: None, private: update.private, dampen: 0s)
    attribute := withAssignment(attribute, update.assignment)
    attribute.dampen := update.dampen ?? attribute.dampen
    if attribute.dampen == 0s and not attribute.private { attribute.written := attribute.current }
    table[update.node] :=
      if attribute.current == None and attribute.written == None then table[update.node] - { update.name }
      else table[update.node] + { update.name: attribute }
  }
}

fn writtenOf(attributes: map<text, NodeAttribute>): map<text, AttributeValue> {
  var all: map<text, AttributeValue> = {}
  for name, attribute in attributes {
    if attribute.written is Some(value) { all[name] := value }
  }
  return all
}

/// Transient attributes override permanent ones of the same name.
fn withAttributes(inout node: NodeEntry, values: map<text, AttributeValue>) {
  let block = NameValueSet(rule: Known(true), values: { name: v.parsed for name, v in values })
  node.transient := append(node.transient, block)
  for name, value in values {
    if value.promotion is Some(score) { node.promotions := [score] + node.promotions }
    if value.health {
      let old = get(merged(node.permanent, emptyContext), name)
      let at = first([i for i in indices(node.health) where Some(node.health[i]) == old])
      node.health := append([node.health[i] for i in indices(node.health) where Some(i) != at], value.parsed)
    }
  }
}
