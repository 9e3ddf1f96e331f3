/// Which transient attributes can affect a plan. A change of any other needs no new one, and does not abort the transition.
/// The test `attribute-reads` plans random CIBs with and without such an attribute, and compares the graphs.

use policy/cib: Cib, Constraint
use policy/values: NameValueSet, Rule
use cluster/attribute-values: AttributeValue

/// The scheduler reads these by name, and so it does those that begin with `#`.
const builtInNames: set<text> = { "maintenance", "resource-discovery-enabled", "shutdown", "standby", "terminate" }

fn ruleReads(rule: Rule, name: text): bool = match rule {
  All(parts) => exists part in parts: ruleReads(part, name)
  Any(parts) => exists part in parts: ruleReads(part, name)
  Attribute(read, _, _, _) => read == name
  _ => false
}

fn setsRead(sets: list<NameValueSet>, name: text): bool = exists one in sets: ruleReads(one.rule, name)

fn constraintReads(constraint: Constraint, name: text): bool = match constraint {
  RscLocation(location) => location.attribute == Some(name) or ruleReads(location.rule, name)
  RscColocation(colocation) => colocation.attribute == name
  _ => false
}

fn isRead(cib: Cib, name: text): bool =
  name in builtInNames
    or name >= "#" and name < "$"
    or setsRead(cib.settings + cib.resourceDefaults + cib.operationDefaults, name)
    or (exists constraint in cib.constraints: constraintReads(constraint, name))
    or exists r in cib.resources: setsRead(r.meta, name) or exists op in r.operations: setsRead(op.blocks, name)

fn affectsPlan(cib: Cib, was: map<Node, map<text, AttributeValue>>, now: map<Node, map<text, AttributeValue>>): bool {
  for node in keys(was) + keys(now) {
    let old = get(was, node) ?? {}
    let new = get(now, node) ?? {}
    for name, value in old + new {
      if get(old, name) != get(new, name) and (value.promotion != None or isRead(cib, name)) {
        return true
      }
    }
  }
  return false
}
