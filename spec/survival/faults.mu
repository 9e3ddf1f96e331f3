/// What may happen to a cluster at rest, and what that does to it before it reacts.

use cluster/outcomes: Ending, Job, ended, forgiven, ownOf, runs, sorted, untouched
use cluster/peers: absent, down, present
use policy/cib: Cib, History, NodeEntry, Outcome
use policy/unpack/nodes: isSatellite
use policy/unpack/options: optionsOf
use policy/scores: infinity
use policy/values: Block
use survival/fencer: Fencer
use survival/reaction: knowing, ownAt, withCount
use survival/situation: Defect, Situation, flagged, isUp, kindOf, lacking, members, onRing, recounted, situationOf, yes
use survival/survey: Service, Survey

type Event =
  | NodeLost(host: int)
  | Standby(host: int)
  | Maintenance(host: int)
  // a monitor fails once; or as often as the threshold allows; or once, and then each start, or the stop
  | Fails(name: text, host: int)
  | KeepsFailing(name: text, host: int, times: int)
  | CannotStart(name: text, host: int)
  | CannotStop(name: text, host: int)
  | QuorumLost
  | TicketLost(ticket: text)
  | DeviceSilent(device: text)
  // the ends of faults, which are none themselves
  | NodeBack(host: int)
  | StandbyOver(host: int)
  | MaintenanceOver(host: int)
  | QuorumBack
  | TicketBack(ticket: text)
  | FailuresExpire

/// What does not change. `attributes` are the transient ones that agents set on each node once it is up.
type Site = { fencer: Fencer, attributes: list<list<Block>> }

/// Of these nodes, resources and fence devices.
fn faultsAt(at: Situation, survey: Survey, hosts: set<int>, names: set<text>, devices: set<text>): list<Event> {
  let up = members(at.cib)
  let losable = survey.available + up - (if size(up) > 1 then {} else up)
  var all: list<Event> = [NodeLost(host: h) for h in hosts & losable]
  all := all + [Standby(host: h) for h in hosts & survey.available]
  for name, service in survey.services & names {
    for h in service.hosts & hosts {
      if monitorOf(at, name, h) != None { all := all + failuresOf(name, h, service) }
    }
  }
  all := all + [Maintenance(host: h) for h in hosts & survey.available]
  all := all + [TicketLost(ticket: t) for t in ticketsOf(at.cib) & keys(at.cib.tickets)]
  all := all + [DeviceSilent(device: d) for d in devices - at.silent]
  return if at.cib.quorate and size(up) > 1 then append(all, QuorumLost) else all
}

/// Devices, connections and what ends with its container always stop.
fn failuresOf(name: text, h: int, service: Service): list<Event> {
  let threshold = service.threshold
  var all: list<Event> = [Fails(name: name, host: h)]
  if threshold > 1 { all := append(all, KeepsFailing(name: name, host: h, times: threshold)) }
  all := append(all, CannotStart(name: name, host: h))
  return if service.auxiliary or service.contained then all else append(all, CannotStop(name: name, host: h))
}

fn repairsAt(at: Situation, survey: Survey): list<Event> {
  var all: list<Event> = [NodeBack(host: h) for h in at.away]
  all := all + [StandbyOver(host: h) for h in at.standby] + [MaintenanceOver(host: h) for h in at.maintenance]
  all := all + [TicketBack(ticket: t) for t in at.revoked]
  if at.outvoted { all := append(all, QuorumBack) }
  return if expiring(at, survey) == {} then all else append(all, FailuresExpire)
}

fn isRepair(event: Event): bool =
  event is NodeBack(_)
    or event is StandbyOver(_)
    or event is MaintenanceOver(_)
    or event is TicketBack(_)
    or event == QuorumBack
    or event == FailuresExpire

fn befallen(at: Situation, survey: Survey, site: Site, event: Event): Situation = match event {
  NodeLost(h) => if h in onRing(at.cib) then parted(at, members(at.cib) - { h }) else disconnected(at, survey, h)
  NodeBack(h) => returned(at, site, h)
  Standby(h) => marked(at with { standby: at.standby + { h } }, h, "standby", true)
  StandbyOver(h) => marked(at with { standby: at.standby - { h } }, h, "standby", false)
  Maintenance(h) => marked(at with { maintenance: at.maintenance + { h } }, h, "maintenance", true)
  MaintenanceOver(h) => marked(at with { maintenance: at.maintenance - { h } }, h, "maintenance", false)
  Fails(name, h) => crashed(at, name, h)
  KeepsFailing(name, h, times) => knowing(at, h, withCount(ownAt(crashed(at, name, h), h), name, times))
  CannotStart(name, h) => crashed(broken(at, name, { h }, "start"), name, h)
  CannotStop(name, h) => crashed(broken(at, name, { h }, "stop"), name, h)
  FailuresExpire => cleaned(at, expiring(at, survey))
  QuorumLost => recounted(at with { outvoted: true })
  QuorumBack => recounted(at with { outvoted: false })
  TicketLost(t) => at with { revoked: at.revoked + { t }, cib: at.cib with { tickets: at.cib.tickets - { t } } }
  TicketBack(t) => at with { revoked: at.revoked - { t }, cib: at.cib with { tickets: at.cib.tickets + { t: false } } }
  DeviceSilent(d) => at with { silent: at.silent + { d } }
}

// ------------------------------------------------------------------ where a search begins

/// The cluster as its CIB records it, once what was under way is over.
fn asRecorded(cib: Cib): Situation =
  situationOf(
    cib with { nodes: [rested(n) for n in cib.nodes] }
  ) with { silent: { r.name for r in cib.resources where r.class == "stonith" and failedEverywhere(cib, r.name) } }

/// A device that no node could start will not answer either.
fn failedEverywhere(cib: Cib, name: text): bool =
  members(cib) != {}
    and forall h in members(cib): exists f in cib.nodes[h].failures: f.name == name and f.count >= infinity

/// With all nodes up and all tickets granted. Failures, standby and maintenance stay.
fn gathered(inout at: Situation, site: Site) {
  let satellites = { h for h in indices(at.cib.nodes) where isSatellite(at.cib.nodes[h]) }
  for h in onRing(at.cib) + satellites {
    if not isUp(at.cib.nodes[h]) { at := returned(at, site, h) }
  }
  for h in onRing(at.cib)
    + satellites {
    at.cib.nodes[h] := present(
      at.cib.nodes[h],
      ownAt(
        at,
        h
      ) with { transient: lacking(at.cib.nodes[h].transient + site.attributes[h], { "shutdown", "terminate" }) }
    )
  }
  at.cib.tickets := { t: false for t in ticketsOf(at.cib) }
  at.cib.panics := true
  recounted(at)
}

/// The same state under another configuration, which may have fewer resources. If it has lost its fence devices, the engine is told
/// of a watchdog instead: whether a fencing succeeds is the fencer's to say.
fn confined(at: Situation, other: Cib): Situation {
  let gone = { r.name for r in at.cib.resources } - { r.name for r in other.resources }
  let armed = optionsOf(at.cib).devices and not optionsOf(other).devices
  let watchdog = Block(rule: Known(holds: true), values: { "have-watchdog": yes })
  return at with {
    cib: at.cib with {
      settings: if armed then [watchdog] + other.settings else other.settings,
      resourceDefaults: other.resourceDefaults,
      resources: other.resources,
      constraints: other.constraints,
      nodes: [unaware(n, gone) for n in at.cib.nodes]
    }
  }
}

fn unaware(node: NodeEntry, names: set<text>): NodeEntry =
  node with {
    failures: [f for f in node.failures where f.name not in names],
    promotions: [p for p in node.promotions where p.name not in names],
    peer: match node.peer {
      Some(p) => Some(p with { histories: [h for h in p.histories where h.name not in names] })
      None => None
    }
  }

fn ticketsOf(cib: Cib): set<text> {
  var all: set<text> = {}
  for c in cib.constraints {
    match c {
      Unowned(t) => all := all + { t.ticket }
      Needs(t) => all := all + { t.ticket }
      _ => ignore "it names none"
    }
  }
  return all
}

/// The numbers of past calls mean nothing beside what comes now; the order says enough.
fn rested(node: NodeEntry): NodeEntry = match node.peer {
  Some(p) =>
    node with {
      peer: Some(p with { histories: [h with { outcomes: [over(o) for o in h.outcomes] } for h in p.histories] })
    }
  None => node
}
fn over(o: Outcome): Outcome =
  if o.status == -1 then o with { status: 0, code: max(o.expected, 0), call: 0 } else o with { call: 0 }

// ------------------------------------------------------------------ nodes

/// The part of a cluster that has these nodes, once it hears none of the others.
fn parted(given: Situation, side: set<int>): Situation {
  let others = members(given.cib) - side
  var at = given with { away: given.away + others }
  for h in others { at.cib.nodes[h] := absent(at.cib.nodes[h]) }
  return recounted(at)
}

/// The connection to a node beyond the ring fails. A guest comes back with its container; a remote node stays away.
fn disconnected(inout at: Situation, survey: Survey, h: int) {
  let node = at.cib.nodes[h]
  // No resource connects it: it is lost as a member is.
  if isSatellite(node) {
    at.cib.nodes[h] := absent(node)
    at := at with { away: at.away + { h } }
    return
  }
  for name, service in survey.services & { node.name } {
    for n in service.hosts { at := crashed(at, name, n) }
  }
  if not optionsOf(at.cib).fencing { at.cib.nodes[h] := down(node) }
  at :=
    if kindOf(node) == "remote" then broken(at with { away: at.away + { h } }, node.name, onRing(at.cib), "start")
    else at
}

/// It remembers nothing. Whoever brings a remote node back cleans up its connection.
fn returned(given: Situation, site: Site, h: int): Situation {
  let node = given.cib.nodes[h]
  var at = given with {
    away: given.away - { h },
    defects: { d for d in given.defects where d.host != h and d.name != node.name }
  }
  at.cib.nodes[h] := present(
    node with { promotions: [] },
    untouched with { transient: lacking(site.attributes[h], { "shutdown", "terminate", "standby", "#node-unfenced" }) }
  )
  return if kindOf(node) == "cluster" then recounted(at) else cleaned(at, { node.name })
}

fn marked(inout at: Situation, h: int, name: text, raised: bool) {
  at.cib.nodes[h] := flagged(at.cib.nodes[h], name, raised)
}

// ------------------------------------------------------------------ resources

fn broken(at: Situation, name: text, hosts: set<int>, task: text): Situation =
  at with { defects: at.defects + { Defect(name: name, host: h, task: task) for h in hosts } }

/// The monitor that would notice a failure. A connection that breaks is noticed without one.
fn monitorOf(
  at: Situation,
  name: text,
  h: int
): Job? = match first([one for one in ownAt(at, h).histories where one.name == name and runs(one.outcomes)]) {
  Some(history) => match last([o for o in history.outcomes where o.interval > 0 and not o.latest and o.expected != 7]) {
    Some(o) => Some(monitoring(history, o.interval, max(0, o.expected)))
    None => if history.type == "remote" then Some(monitoring(history, 30_000, 0)) else None
  }
  None => None
}

fn monitoring(of: History, interval: int, expected: int): Job =
  Job(
    notifies: None,
    name: of.name,
    number: of.number,
    class: of.class,
    provider: of.provider,
    type: of.type,
    task: "monitor",
    interval: interval,
    timeout: 0,
    expected: expected
  )

/// With the exit code for a generic error, or for that of a promoted instance.
fn crashed(at: Situation, name: text, h: int): Situation = match monitorOf(at, name, h) {
  Some(job) =>
    knowing(
      at,
      h,
      ended(
        sorted(ownAt(at, h)),
        job,
        Ending(status: 0, code: if job.expected == 8 then 9 else 1, at: at.cib.now),
        false
      )
    )
  None => at
}

/// A failed stop does not expire.
fn expiring(at: Situation, survey: Survey): set<text> =
  {
    name
    for name, s in survey.services
    where s.expires
      and (no d in at.defects: d.name == name and d.task == "stop")
      and exists n in at.cib.nodes: isUp(n) and exists f in n.failures: f.name == name
  }

/// As after `crm_resource --cleanup`.
fn cleaned(inout at: Situation, names: set<text>) {
  for h in indices(at.cib.nodes) {
    for name in names
      & { f.name for f in ownOf(at.cib.nodes[h]).failures } {
      knowing(at, h, forgiven(ownAt(at, h), name))
    }
  }
}
