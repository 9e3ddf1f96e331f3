/// The summary of a scheduler run: where each resource is active, and which resources are not running. `muster check CIB.xml` stores
/// these summaries while it explores sequences of failures. Nodes (`h`) and resources (`r`) are indices into the scheduler's state.

use policy/ocf: taskMonitor
use policy/unpack/failures: failureTimeoutOf
use policy/unpack/options: lacksFenceDevice
use policy/scores: infinity
use policy/state: Resource, SchedulerState, available, promoted, topOf
use policy/values: textValue
use survival/lacks: Goal, Outage, outagesOf

/// A primitive with all its instances.
type Service = {
  // The index of its first instance, and the name of its outermost parent.
  instance: int,
  top: text,
  cloned: bool,
  promotable: bool,
  // It is a fence device or a remote connection, which serves the cluster and no client.
  auxiliary: bool,
  // It stops together with the container in which it runs.
  contained: bool,
  // Its `critical` meta-attribute.
  critical: bool,
  // Its migration-threshold, or 0 if it has none. `expires` is true if it has a failure-timeout.
  threshold: int,
  expires: bool,
  // A failure still affects the resource after recovery, through the threshold or a monitor's on-fail.
  failuresMatter as "remembers": bool,
  hosts: set<int>,
  promotedHosts as "leaders": set<int>
}

/// The primitives by name, and the nodes that can run resources. `outages` is computed only if the cluster is quiescent (the scheduler
/// plans no change) and can start resources, which requires a node and, if fencing is enabled, a fence device.
type Survey = { services: map<text, Service>, available: set<int>, outages as "lacks": list<Outage> }

fn surveyOf(work: SchedulerState, quiescent: bool): Survey {
  let services = servicesOf(work)
  return Survey(
    services: services,
    available: { h for h in indices(work.nodes) where available(work.nodes[h]) and not work.nodes[h].isBundleNode },
    outages: if quiescent and not lacksFenceDevice(work.options) and work.nodes != []
      then outagesOf(work, missingGoals(work, services))
    else []
  )
}

fn servicesOf(work: SchedulerState): map<text, Service> {
  var all: map<text, Service> = {}
  for r in indices(work.resources) {
    let resource = work.resources[r]
    if resource.variant == Primitive and not resource.removed {
      let known = get(all, resource.name) ?? serviceOf(work, r)
      let hosts = { h for h in resource.active where work.nodes[h].online } - migrationDuplicates(resource)
      all[resource.name] := known with {
        hosts: known.hosts + hosts,
        promotedHosts: if resource.role == promoted then known.promotedHosts + hosts else known.promotedHosts
      }
    }
  }
  return all
}

/// The nodes on which a resource is recorded only because of a live migration. It is then recorded on both nodes, but runs on one.
/// The duplicate is the target of a partial migration, or the source of a dangling one.
fn migrationDuplicates(resource: Resource): set<int> = match resource.migration {
  Some(m) => { m.target }
  None => toSet(resource.dangling)
}

fn serviceOf(work: SchedulerState, r: int): Service {
  let resource = work.resources[r]
  let top = work.resources[topOf(work, r)]
  let threshold = if resource.threshold < infinity then resource.threshold else 0
  return Service(
    instance: r,
    top: work.resources[resource.bundle ?? topOf(work, r)].name,
    cloned: top.variant == Clone,
    promotable: top.promotable,
    auxiliary: resource.isFenceDevice or resource.remoteNode != None,
    contained: resource.container != None,
    critical: resource.critical,
    threshold: threshold,
    expires: failureTimeoutOf(work, r) > 0,
    failuresMatter: threshold > 0
      or exists o in resource.operations:
        o.name == taskMonitor and textValue(o.values, "on-fail", "restart") != "restart",
    hosts: {},
    promotedHosts: {}
  )
}

/// The goals that are not met, each with the first instance of its primitive.
fn missingGoals(work: SchedulerState, services: map<text, Service>): map<Goal, int> =
  {
    Goal(name: name, needsPromotion: false): s.instance
    for name, s in services
    where (s.hosts == {} or isStuck(work, s)) and not isSpare(work, s)
  }
    + {
      Goal(name: name, needsPromotion: true): s.instance
      for name, s in services
      where s.promotable and s.hosts != {} and s.promotedHosts == {}
    }

/// Whether the resource has failed and is blocked, so that the cluster may not recover it.
fn isStuck(work: SchedulerState, service: Service): bool {
  let resource = work.resources[service.instance]
  return
    resource.blocked
      and not service.cloned
      and exists h in service.hosts: exists f in work.cib.nodes[h].failures: f.name == resource.name
}

/// Whether this resource of a bundle may be inactive without counting as an outage. One running container is enough for a bundle, and
/// only the primitive inside it, which is cloned, must then run too. If no container runs, only the first one counts as an outage.
fn isSpare(work: SchedulerState, service: Service): bool {
  let replicas = work.resources[work.resources[service.instance].bundle ?? service.instance].replicas
  if replicas == [] { return false }
  let running = exists p in replicas: work.resources[p.container].active != []
  return if service.cloned then not running else running or replicas[0].container != service.instance
}
