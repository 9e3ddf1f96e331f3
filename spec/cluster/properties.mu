/// The guarantees of a cluster, stated over the real state of its machines rather than its nodes' beliefs. Models, the simulation and
/// `muster conform` check these monitors. The environment that simulates or observes the machines emits the signals.
///
/// src/docs/guarantees.md lists the assumptions, and each has a model that fails without it. Tickets add these:
///
/// - Across sites: clocks drift by at most a twelfth. A site that loses a ticket involuntarily stops or fences the dependent resources
///   within the sum of its timeouts. That takes a running daemon on each of their machines or a quorate partition that can fence them,
///   and fencing after a stop that fails.
/// - A ticket daemon may lose its state folder, but is not given an old copy of it. A site that runs it as a cluster resource has fencing.

use totem/recording: Unrecorded
use totem/types: Ring
use cluster/revisions: Revision, older
use cluster/fencer: CallFenceAgent, FencingOver, AwaitReset, ResetOver, selfReset
use cluster/gate: ActivationRefused
use cluster/messages: Departing, PlanFailed, PlansDiffer, Serving

// ---------------------------------------------------------------- 1. Active and promoted no more often than configured

/// A role of a resource. A promoted instance has both roles. Resources of two sites share a name only if they depend on one ticket.
type Role = { resource: text, promoted: bool }
type Activity = map<Role, set<Node>>

/// A resource has taken a role on the emitting machine. `most` is 1 for a primitive, and otherwise `clone-max` or `promoted-max`.
signal Activated(role: Role, most: int)
signal Deactivated(role: Role)
/// A machine loses its power; `PoweredOn` means that it boots. The death of a daemon causes neither signal.
signal PoweredOff(machine: Node)
signal PoweredOn(machine: Node)

fn placesOf(active: Activity, role: Role): set<Node> = get(active, role) ?? {}
fn activated(active: Activity, role: Role, machine: Node): Activity =
  active + { role: placesOf(active, role) + { machine } }
fn deactivated(active: Activity, roles: set<Role>, machine: Node): Activity =
  active - roles + { r: nodes - { machine } for r, nodes in active & roles where nodes != { machine } }

fn withinLimit(active: Activity, role: Role, most: int): bool = size(placesOf(active, role)) <= most

monitor ActiveOnce {
  state {
    active: Activity = {}
  }
  on Activated(role, most) at node {
    active := activated(active, role, node)
    assert once: withinLimit(active, role, most)
  }
  on Deactivated(role) at node {
    active := deactivated(active, { role, role with { promoted: true } }, node)
  }
  on PoweredOff(machine) at node { active := deactivated(active, keys(active), machine) }
  on Quiescent(runnable, idle) at node { assert recovers: recovered(active, runnable, idle) }
}

/// The gate, the fallback and the comparison of digests would hide the faults of a plan. This monitor reports them.
monitor SoundPlans {
  on ActivationRefused at node { assert nothingRefused: false }
  on PlanFailed at node { assert plansSucceed: false }
  on PlansDiffer at node { assert samePlans: false }
}

/// For models in which the gate may refuse, or plans may differ. Without it, the controller would survive a runtime error unnoticed.
monitor NoFailedPlan {
  on PlanFailed at node { assert plansSucceed: false }
}

// ---------------------------------------------------------------- 2. No acknowledged change is reverted

/// The nodes of one cluster emit these four signals. `Revised`: a change is stored. `Acknowledged`: its success is reported to the
/// operator. `Superseded`: a new ring replaces the stored configuration, which is `preserved` if it stays on disk and any conflict is
/// reported. `InForce`: a ring has gained the authority to act on a configuration.
signal Revised(revision: Revision, parent: Revision)
/// It has not waited for the disks of the `unstored` members, so these count as members that may have missed the change.
signal Acknowledged(revision: Revision, unstored: set<Node> = {})
signal Superseded(old: Revision, new: Revision, preserved: bool)
signal InForce(ring: Ring, revision: Revision)
/// From the environment: whether it can tell that no assumption of this guarantee has been broken. Traces do not show that.
signal ChangesOwed(now: bool)

monitor ChangesKept {
  state {
    parents: map<Revision, Revision> = {}
    acknowledged: set<Revision> = {}
    /// By node, the acknowledged changes that did not wait for its disk.
    unawaited: map<Node, set<Revision>> = {}
    isOwed: bool = false
  }

  fn changesIn(revision: Revision): set<Revision> {
    var all = { revision }
    var at = revision
    while at in keys(parents) limit 1_000_000 {
      at := parents[at]
      all := all + { at }
    }
    return { r for r in all where r.epoch > 0 }
  }
  /// Whether a revision provably lacks one of these changes. Its ancestors may be unknown, if a trace omits the nodes that made them.
  fn lacks(revision: Revision, changes: set<Revision>): bool {
    let known = changesIn(revision)
    return exists c in changes - known: no r in known - keys(parents): r.epoch > c.epoch
  }

  on ChangesOwed(now) at node { isOwed := now }
  on Revised(revision, parent) at node { parents[revision] := parent }
  on Acknowledged(revision, unstored) at node {
    if revision not in acknowledged {
      unawaited := unawaited + { n: (get(unawaited, n) ?? {}) + { revision } for n in unstored }
    }
    acknowledged := acknowledged + { revision }
  }
  on Superseded(old, new, preserved) at node {
    when lacks(new, acknowledged & changesIn(old)) else "nothing that was acknowledged is lost"
    let isOlder = changesIn(new) subset changesIn(old)
    // After a restart, such a node cannot know of the commit. `neverMissed` still applies to it.
    when not isOlder or lacks(new, (acknowledged - (get(unawaited, node) ?? {})) & changesIn(old))
      else "the acknowledgement rests on other disks"
    assert neverReverted: not isOlder
    assert loserKept: preserved
  }
  on InForce(ring, revision) at node {
    assert neverMissed: not isOwed or not lacks(revision, { c for c in acknowledged where c.ring.seq < ring.seq })
  }
  on Unrecorded at node { ignore "`lacks` allows for unknown revisions" }
}

/// A ring with authority uses the revision of each earlier one, or a revision that was made since. It may fall back to an older one only
/// if none of its daemons has used the newer, which may then be on no disk. `neverMissed` applies to that case.
monitor NoRevival {
  state {
    used: map<int, Revision> = {}
    /// The last ring on which each running daemon has had authority.
    latest: map<Node, int> = {}
    isOwed: bool = true
  }
  on ChangesOwed(now) at node { isOwed := now }
  on crash at node { latest := latest - { node } }
  on InForce(ring, revision) at node {
    // After a crash, the numbers may continue below that of a ring which no disk has stored.
    if node not in latest {
      used := { seq: earlier for seq, earlier in used where seq <= ring.seq }
    }
    for seq, earlier in used {
      let isKept = seq >= ring.seq or revision == earlier or revision.ring.seq >= seq
      assert neverRevived: not isOwed or isKept or older(revision, earlier) and get(latest, node) != Some(seq)
    }
    used[ring.seq] := revision
    latest[node] := ring.seq
  }
}

// ---------------------------------------------------------------- 3. A fenced node stays off or isolated

/// Fabric devices have cut all paths of a machine to its storage, or have restored one. The machine keeps running. `clean`: it has
/// rejoined the cluster since it was fenced.
signal Isolated(machine: Node)
signal Reconnected(machine: Node, clean: bool)
/// A ring without a majority unfences one of its members, which may undo a concurrent fencing by the other nodes. `once` still applies.
signal Contested(machine: Node)

monitor FencedIsOff {
  state {
    off: set<Node> = {}
    isolated: set<Node> = {}
    /// The machines that count as fenced only because they are isolated.
    confined: set<Node> = {}
    /// For each fencer, the targets for which it has called a device. `survivors` holds those that have not been off since.
    targets: map<Node, set<Node>> = {}
    survivors: map<Node, set<Node>> = {}
  }
  on CallFenceAgent(node: target) at node {
    when target not in get(targets, node) ?? {} else "a further call of the same fencing"
    targets[node] := (get(targets, node) ?? {}) + { target }
    survivors[node] := (get(survivors, node) ?? {}) + { target } - off
  }
  on PoweredOff(machine) at node {
    off := off + { machine }
    confined := confined - { machine }
    survivors := { n: alive - { machine } for n, alive in survivors }
  }
  on PoweredOn(machine) at node { off := off - { machine } }
  on Isolated(machine) at node { isolated := isolated + { machine } }
  on Contested(machine) at node {
    survivors := { n: alive - { machine } for n, alive in survivors }
  }
  on Reconnected(machine, clean) at node {
    assert staysIsolated: clean or machine not in confined
    isolated := isolated - { machine }
    confined := confined - { machine }
  }
  on FencingOver(node: target, action, done, succeeded) at node {
    let hit = (get(targets, node) ?? {}) - (get(survivors, node) ?? {})
    if done and action != "on" and target not in hit + off and selfReset not in succeeded {
      assert reallyOff: target in isolated
      confined := confined + { target }
    }
    targets[node] := (get(targets, node) ?? {}) - { target }
  }
  on crash at node {
    targets := targets - { node }
    survivors := survivors - { node }
  }
}

/// Checks that a node has been reset when it counts as fenced by its watchdog. The reset may precede the wait for it, and a node that
/// has shut down without active resources needs no reset.
monitor ResetInTime {
  state {
    /// The machines that may run resources.
    served: set<Node> = {}
    /// For each fencer, the machines in `served` whose reset it awaits, and that have not been off since.
    unreset: map<Node, set<Node>> = {}
    departed: set<Node> = {}
  }
  on Serving(quorate) at node {
    if quorate and node not in departed { served := served + { node } }
  }
  on PoweredOff(machine) at node { clear(machine) }
  on Departing(vacant) at node {
    when vacant else "it leaves something running"
    departed := departed + { node }
    clear(node)
  }
  on crash at node { departed := departed - { node } }
  routine clear(machine: Node) {
    served := served - { machine }
    unreset := { n: all - { machine } for n, all in unreset }
  }
  on AwaitReset(node: target) at node {
    unreset[node] := (get(unreset, node) ?? {}) + served & { target }
  }
  on ResetOver(node: target, done) at node {
    assert wasReset: not done or target not in unreset[node]
  }
}

// ---------------------------------------------------------------- 4. After the faults everything runs, and the cluster is idle

/// The faults ended long enough ago, there is quorum, and some member can fence each lost node. `runnable` gives the number of
/// instances that the CIB and the fail counts allow on the nodes that are up. `idle`: only recurring monitors run, and no transition is
/// open.
signal Quiescent(runnable: map<Role, int>, idle: bool)

fn recovered(active: Activity, runnable: map<Role, int>, idle: bool): bool =
  idle and forall role, count in runnable: size(placesOf(active, role)) == count

// ---------------------------------------------------------------- 5. Nothing healthy is disturbed

// `cluster/disruptions` states this guarantee with its own assumptions, because its monitor runs the scheduler.

// ---------------------------------------------------------------- 6. No promotion on an outdated score

/// An agent asks for a transient promotion score for `machine`. The cluster promotes a resource that has no permanent score.
signal ScoreRequested(resource: text, machine: Node)
signal PromotedByScore(resource: text)

monitor FreshScores {
  state {
    scored: map<Node, set<text>> = {}
  }
  on ScoreRequested(resource, machine) at node {
    scored[machine] := (get(scored, machine) ?? {}) + { resource }
  }
  on crash at node { scored := scored - { node } }
  on PromotedByScore(resource) at node { assert freshScore: resource in get(scored, node) ?? {} }
}
