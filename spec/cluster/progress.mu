/// An index of a transition's steps, so that handling a result does not need a scan of the graph. `ClusterRules`
/// (cluster/models/single-faults) checks that the incrementally updated index equals `indexOf(steps)` (`indexed`).

use policy/ocf: taskStart
use cluster/outcomes: isProbe
use cluster/steps: StepCommand, Step

/// The index.
///
/// - `followers`: for each step, the steps that wait for it.
/// - `flying`: the operations in flight, with the ids of their steps.
/// - `load`: for each host, how many of those count towards its window, the controller's limit on probes and starts in flight per node.
/// - `fences`, `releases`: the fencing steps and the shutdown steps.
type StepIndex = {
  followers: map<int, set<int>>,
  flying: map<StepCommand, set<int>>,
  load: map<int, int>,
  fences: set<int>,
  releases: set<int>
}
const noSteps: StepIndex = StepIndex(followers: {}, flying: {}, load: {}, fences: {}, releases: {})

fn indexOf(steps: map<int, Step>): StepIndex {
  var followers: map<int, list<int>> = {}
  for id, s in steps {
    for other in s.after {
      if other in steps { followers[other] := append(get(followers, other) ?? [], id) }
    }
  }
  var index = StepIndex(
    followers: { id: toSet(all) for id, all in followers },
    flying: {},
    load: {},
    fences: { id for id, s in steps where s.command is FenceNode(_, _) },
    releases: { id for id, s in steps where s.command is ShutDownNode(_) }
  )
  for id, s in steps {
    if s.begun { withBegun(index, id, s.command) }
  }
  return index
}

/// The host whose window an action occupies. Only probes and starts do: other actions are urgent, or follow a probe or a start.
fn windowOf(command: StepCommand): int? = match command {
  RunOperation(h, job) where isProbe(job) or job.task == taskStart => Some(h)
  _ => None
}

fn withLoadChanged(load: map<int, int>, command: StepCommand, more: int): map<int, int> {
  if windowOf(command) == None { return load }
  let host = windowOf(command) ?? 0
  let now = (get(load, host) ?? 0) + more
  return if now == 0 then load - { host } else load + { host: now }
}

/// The index after a step has begun.
fn withBegun(inout index: StepIndex, id: int, command: StepCommand) {
  if command is RunOperation(_, _) {
    index.flying[command] := (get(index.flying, command) ?? {}) + { id }
  }
  index.load := withLoadChanged(index.load, command, 1)
}

/// The index after a step has finished.
fn withoutStep(index: StepIndex, id: int, step: Step): StepIndex {
  let command = step.command
  let others = (get(index.flying, command) ?? {}) - { id }
  return StepIndex(
    followers: index.followers - { id },
    flying: if others == {} then index.flying - { command } else index.flying + { command: others },
    load: if step.begun then withLoadChanged(index.load, command, -1) else index.load,
    fences: index.fences - { id },
    releases: index.releases - { id }
  )
}
