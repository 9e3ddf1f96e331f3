/// Builds the scheduler's input from a list of facts, as the CIB reader does from XML.

use policy/cib: Cib, ColocationConstraint, ColocationSide, Constraint, Location, Operation, Order, ResourceEntry,
  ResourceVariant, SetOrder, Ticket
use policy/models/facts: Fact, Setting, numeral, settingValue, word
use policy/models/status: nodeEntries, valueSet
use policy/ocf: taskMonitor, taskStart
use policy/state: unknown
use policy/values: NameValueSet, Rule

fn cibOf(facts: list<Fact>): Cib {
  var cib = Cib(
    now: 1_000,
    quorate: true,
    panics: true,
    coordinator: Some(0),
    settings: [valueSet("have-watchdog", Yes)],
    resourceDefaults: [],
    operationDefaults: [],
    nodes: [],
    resources: [],
    constraints: [],
    tickets: {}
  )
  for fact in facts { declare(cib, fact) }
  for fact in facts {
    setOption(cib, fact)
    cib.constraints := cib.constraints + constraintsOf(cib, fact)
  }
  return cib with { nodes: nodeEntries(cib.resources, facts) }
}

fn entryOf(cib: Cib, name: text): int = size(before([r.name for r in cib.resources], name))

fn declare(inout cib: Cib, fact: Fact) {
  match fact {
    Primitives(names) => for name in names { addEntry(cib, name, Primitive, "") }
    FenceDevice(name) => {
      addEntry(cib, name, Primitive, "")
      cib.resources[entryOf(cib, name)].class := "stonith"
    }
    GroupOf(name, members) => addCollective(cib, name, Group, "", members)
    CloneOf(name, member) => addCollective(cib, name, Clone, "", [member])
    PromotableOf(name, member) => {
      addCollective(cib, name, Clone, "", [member])
      addMeta(cib, name, { "promotable": Yes })
    }
    ClonedGroup(name, group, members) => {
      addEntry(cib, name, Clone, "")
      addCollective(cib, group, Group, name, members)
    }
    RemoteNode(name) => addConnection(cib, name, "")
    GuestNode(name, container) => addGuest(cib, name, container, "")
    BundleOf(replicas, addresses, promotable, members) => addBundle(cib, replicas, addresses, promotable, members)
    _ => ignore "it declares no resource"
  }
}

fn addEntry(inout cib: Cib, name: text, variant: ResourceVariant, parent: text) {
  let p = entryOf(cib, parent)
  if parent != "" {
    cib.resources[p].members := append(cib.resources[p].members, size(cib.resources))
  }
  cib.resources := append(
    cib.resources,
    ResourceEntry(
      name: name,
      variant: variant,
      parent: if parent == "" then None else Some(p),
      members: [],
      class: "ocf",
      provider: "pacemaker",
      type: "Dummy",
      meta: [],
      operations: []
    )
  )
}

fn addCollective(inout cib: Cib, name: text, variant: ResourceVariant, parent: text, members: list<text>) {
  addEntry(cib, name, variant, parent)
  for member in members { addEntry(cib, member, Primitive, name) }
}

fn addConnection(inout cib: Cib, name: text, parent: text) {
  addEntry(cib, name, Primitive, parent)
  cib.resources[entryOf(cib, name)].type := "remote"
  addOperation(cib, name, taskMonitor, 30, unknown, "")
}

fn addGuest(inout cib: Cib, name: text, container: text, parent: text) {
  addEntry(cib, container, Primitive, parent)
  addConnection(cib, name, parent)
  setOption(cib, Inside(name, container))
}

fn addBundle(inout cib: Cib, replicas: int, addresses: bool, promotable: bool, members: list<text>) {
  addEntry(cib, "x", Bundle, "")
  for i in [0 .. replicas - 1] {
    let container = ["x-podman-0", "x-podman-1"][i]
    let connection = ["x-0", "x-1"][i]
    let address = ["x-ip-192.0.2.1", "x-ip-192.0.2.2"][i]
    if members == [] {
      addEntry(cib, container, Primitive, "x")
    } else {
      addGuest(cib, connection, container, "x")
      addMeta(cib, connection, { "#replica": Number(i) })
    }
    addMeta(cib, container, { "#replica": Number(i), "#part": Word("container") })
    addOperation(cib, container, taskMonitor, 60, unknown, "")
    if addresses {
      addEntry(cib, address, Primitive, "x")
      addMeta(cib, address, { "#replica": Number(i), "#part": Word("address") })
      addOperation(cib, address, taskMonitor, 60, unknown, "")
    }
  }
  if members == [] { return }
  let clone = if promotable then "x-master" else "x-clone"
  addCollective(cib, clone, Clone, "x", members)
  addMeta(cib, clone, { "ordered": Yes, "clone-max": Number(replicas), "promotable": if promotable then Yes else No })
}

fn addMeta(inout cib: Cib, name: text, options: map<text, Setting>) {
  let e = entryOf(cib, name)
  cib.resources[e].meta := [valueSet(option, value) for option, value in options] + cib.resources[e].meta
}

fn addOperation(inout cib: Cib, name: text, task: text, interval: int, role: int, onFail: text) {
  let e = entryOf(cib, name)
  let options = { "on-fail": word(given) for given in [onFail] where given != "" }
  let operation = Operation(name: task, interval: 1_000 * interval, role: role, values: options, blocks: [])
  cib.resources[e].operations := append(cib.resources[e].operations, operation)
}

fn setOption(inout cib: Cib, fact: Fact) {
  match fact {
    WithoutQuorum => cib.quorate := false
    Property(name, value) => cib.settings := [valueSet(name, value)] + cib.settings
    TicketGranted(standby) => cib.tickets["site"] := standby
    Inside(name, container) => addMeta(cib, name, { "#container": Number(entryOf(cib, container)) })
    Meta(name, option, value) => addMeta(cib, name, { option: value })
    DefaultIf(rule, option, value) => {
      let defaults = [NameValueSet(rule: rule, values: { option: settingValue(value) })]
      if option == "on-fail" {
        cib.operationDefaults := cib.operationDefaults + defaults
      } else {
        cib.resourceDefaults := cib.resourceDefaults + defaults
      }
    }
    Monitored(name, interval, role) => addOperation(cib, name, taskMonitor, interval, role, "")
    OnFail(name, task, interval, role, policy) => addOperation(cib, name, task, interval, role, policy)
    _ => ignore "it sets no option"
  }
}

fn constraintsOf(cib: Cib, fact: Fact): list<Constraint> = match fact {
  Prefers(name, node, score) => [RscLocation(locationOf(cib, name, onNode(node), score))]
  PrefersAs(name, role, node, score) => [RscLocation(locationOf(cib, name, onNode(node), score) with { role: role })]
  PrefersIf(name, rule, score) => [RscLocation(locationOf(cib, name, rule, score))]
  PrefersBy(name, key) =>
    [RscLocation(locationOf(cib, name, Attribute(key, Defined, numeral(0), Text), 0) with { attribute: Some(key) })]
  Discovers(name, node, mode) => [RscLocation(locationOf(cib, name, onNode(node), 0) with { discovery: mode })]
  With(dependent, primary, score) => constraintsOf(cib, WithAs(dependent, 0, primary, 0, score, "#uname"))
  WithAs(dependent, dependentRole, primary, primaryRole, score, attribute) =>
    [
      RscColocation(
        ColocationConstraint(
          name: "colocation",
          dependent: ColocationSide(resource: entryOf(cib, dependent), role: dependentRole),
          primary: ColocationSide(resource: entryOf(cib, primary), role: primaryRole),
          score: score,
          attribute: attribute,
          influence: None
        )
      )
    ]
  Before(one, next) => [RscOrder(orderOf(cib, one, next))]
  BeforeAs(one, task, next, nextTask, kind, both) =>
    [
      RscOrder(
        orderOf(cib, one, next) with { firstTask: task, nextTask: nextTask, kind: kind, symmetrical: Some(both) }
      )
    ]
  AnyBefore(firsts, next) =>
    [
      RscSetOrder(SetOrder(order: orderOf(cib, one, next), firstSet: Some("set"), nextSet: None, neighbours: true))
      for one in firsts
    ]
  NeedsTicket(name, role, loss) =>
    [RscTicket(Ticket(ticket: "site", resource: entryOf(cib, name), role: role, loss: loss))]
  NeedsNoTicket(name, role, loss) =>
    [Unowned(Ticket(ticket: "site", resource: entryOf(cib, name), role: role, loss: loss))]
  _ => []
}

fn onNode(node: text): Rule = Attribute("#uname", Equal, word(node), Text)

fn locationOf(cib: Cib, name: text, rule: Rule, score: int): Location =
  Location(
    name: "location",
    resource: entryOf(cib, name),
    role: unknown,
    rule: rule,
    score: score,
    attribute: None,
    discovery: "always"
  )

fn orderOf(cib: Cib, one: text, next: text): Order =
  Order(
    name: "order",
    first: entryOf(cib, one),
    firstTask: taskStart,
    next: entryOf(cib, next),
    nextTask: taskStart,
    kind: Mandatory,
    symmetrical: None,
    requireAll: true
  )
