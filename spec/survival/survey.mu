/// What the search keeps of a run of the policy engine: where everything is, and what is missing.

use policy/unpack/failures: timeoutOf
use policy/unpack/options: unarmed
use policy/scores: infinity
use policy/state: Resource, Work, available, promoted, topOf
use policy/values: word
use survival/lacks: Goal, Lack, lacksOf

/// A primitive with all its instances.
type Service = {
  // its first instance, and the name of its outermost parent
  instance: int,
  top: text,
  cloned: bool,
  promotable: bool,
  // fence devices and connections serve the cluster, and no client
  auxiliary: bool,
  // it ends with the container that it runs in
  contained: bool,
  critical: bool,
  // 0: there is none
  threshold: int,
  expires: bool,
  // a failure that was recovered from still has an effect
  remembers: bool,
  hosts: set<int>,
  leaders: set<int>
}

/// `lacks` is known only of a cluster at rest that can start anything at all.
type Survey = { services: map<text, Service>, available: set<int>, lacks: list<Lack> }

fn surveyOf(work: Work, resting: bool): Survey {
  let services = servicesOf(work)
  return Survey(
    services: services,
    available: { h for h in indices(work.hosts) where available(work.hosts[h]) and not work.hosts[h].closed },
    lacks: if resting and not unarmed(work.options) and work.hosts != [] then lacksOf(work, missing(work, services))
    else []
  )
}

fn servicesOf(work: Work): map<text, Service> {
  var all: map<text, Service> = {}
  for r in indices(work.resources) {
    let resource = work.resources[r]
    if resource.sort == Primitive and not resource.removed {
      let known = get(all, resource.name) ?? serviceOf(work, r)
      let hosts = { h for h in resource.active where work.hosts[h].online } - passing(resource)
      all[resource.name] := known with {
        hosts: known.hosts + hosts,
        leaders: if resource.role == promoted then known.leaders + hosts else known.leaders
      }
    }
  }
  return all
}

/// During a live migration a resource is recorded on both nodes, and runs on one.
fn passing(resource: Resource): set<int> = match resource.migration {
  Some(m) => { m.target }
  None => toSet(resource.dangling)
}

fn serviceOf(work: Work, r: int): Service {
  let resource = work.resources[r]
  let top = work.resources[topOf(work, r)]
  let threshold = if resource.threshold < infinity then resource.threshold else 0
  return Service(
    instance: r,
    top: work.resources[resource.bundle ?? topOf(work, r)].name,
    cloned: top.sort == Clone,
    promotable: top.promotable,
    auxiliary: resource.device or resource.connects != None,
    contained: resource.container != None,
    critical: resource.critical,
    threshold: threshold,
    expires: timeoutOf(work, r) > 0,
    remembers: threshold > 0
      or exists o in resource.operations: o.name == "monitor" and word(o.values, "on-fail", "restart") != "restart",
    hosts: {},
    leaders: {}
  )
}

fn missing(work: Work, services: map<text, Service>): map<Goal, int> =
  {
    Goal(name: name, leads: false): s.instance
    for name, s in services
    where (s.hosts == {} or isStuck(work, s)) and not isSpare(work, s)
  }
    + {
      Goal(name: name, leads: true): s.instance
      for name, s in services
      where s.promotable and s.hosts != {} and s.leaders == {}
    }

/// It failed, and the cluster may not touch it.
fn isStuck(work: Work, service: Service): bool {
  let resource = work.resources[service.instance]
  return
    resource.blocked
      and not service.cloned
      and exists h in service.hosts: exists f in work.cib.nodes[h].failures: f.name == resource.name
}

/// A bundle does with any one replica; its first container stands for all of them.
fn isSpare(work: Work, service: Service): bool {
  let replicas = work.resources[work.resources[service.instance].bundle ?? service.instance].replicas
  if replicas == [] { return false }
  let running = exists p in replicas: work.resources[p.container].active != []
  return if service.cloned then not running else running or replicas[0].container != service.instance
}
