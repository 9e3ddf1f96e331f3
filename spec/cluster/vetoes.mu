/// Operations that a node refuses to run, and reports as "not configured".
///
/// An earlier release may have stored a CIB with a feature that is unsafe in Muster. A resource that uses it has a *veto*, which is the
/// reason as text. Such a resource neither starts nor is promoted, and as a fence device it is not called. It is still monitored and
/// stopped.

use policy/ocf: taskPromote, taskStart
use policy/cib: ResourceEntry

/// The veto on the named resource, or else on its nearest ancestor that has one.
fn vetoOn(name: text, resources: list<ResourceEntry>, vetoes: map<text, text>): text? =
  inheritedVeto(first([i for i in indices(resources) where resources[i].name == name]), resources, vetoes)

fn inheritedVeto(at: int?, resources: list<ResourceEntry>, vetoes: map<text, text>): text? = match at {
  Some(i) where resources[i].name in keys(vetoes) => get(vetoes, resources[i].name)
  Some(i) => inheritedVeto(resources[i].parent, resources, vetoes)
  None => None
}

fn isSubjectToVeto(task: text): bool = task == taskStart or task == taskPromote

/// A satellite receives the veto and the parameters with each operation. Without the parameters it can run no task at all.
fn satelliteRefusal(task: text, hasParameters: bool, veto: text?): text? =
  if not hasParameters then Some("its parameters did not arrive") else if isSubjectToVeto(task) then veto else None
