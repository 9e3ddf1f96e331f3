/// Reloads. A change of parameters restarts a resource, unless its agent can reload every changed parameter. Only the node that runs
/// the resource knows the agent and the old parameters, so the controller waits for that node's comparison before it runs the
/// scheduler.

use cluster/outcomes: Instance, nodeHistoryOf, runs
use cluster/peers: withNodeHistory
use policy/cib: History, NodeEntry

fn instanceOf(h: History): Instance = Instance(name: h.name, number: h.number)

/// Whether an OCF resource is running with other parameters than the CIB has.
fn isOutdated(h: History): bool =
  h.class == "ocf"
    and (exists o in h.entries: o.parameters == Restarting and o.interval == 0 and not o.isLastFailure)
    and runs(h.entries)

fn outdatedOn(node: NodeEntry): set<Instance> =
  { instanceOf(h) for h in nodeHistoryOf(node).histories where isOutdated(h) }

/// Marks these instances so that the scheduler reloads them instead of restarting them.
fn withReloads(node: NodeEntry, reloadable: set<Instance>): NodeEntry {
  if reloadable == {} { return node }
  let own = nodeHistoryOf(node)
  return withNodeHistory(
    node,
    own with { histories: [if instanceOf(h) in reloadable then reloading(h) else h for h in own.histories] }
  )
}

fn reloading(h: History): History =
  h with { entries: [if o.parameters == Restarting then o with { parameters: Reloadable } else o for o in h.entries] }
